//! A fast path for `toJson` in `environment.js`, whose checks would take most of a call's time in the interpreter.

use boa_engine::property::PropertyKey;
use boa_engine::{Context, JsArgs, JsObject, JsResult, JsString, JsValue, js_string};

/// The maximum nesting of objects, as in `environment.js`.
const DEPTH_MAX: usize = 32;

/// Implements the JavaScript function `fastJson(value, bytesMax)`. It returns `undefined` unless the value is plain JSON
/// that fits, and the caller then explains what is wrong.
pub(crate) fn fast_json(_: &JsValue, arguments: &[JsValue], context: &mut Context) -> JsResult<JsValue> {
    let bytes_max = arguments.get_or_undefined(1).to_u32(context)? as usize;
    let mut writer = Writer { context, bytes_max, json: String::new() };
    Ok(match writer.value(arguments.get_or_undefined(0), 0) {
        Some(()) => JsString::from(writer.json.as_str()).into(),
        None => JsValue::undefined(),
    })
}

struct Writer<'a> {
    context: &'a mut Context,
    bytes_max: usize,
    json: String,
}

impl Writer<'_> {
    fn value(&mut self, value: &JsValue, depth: usize) -> Option<()> {
        if let Some(object) = value.as_object().filter(|object| depth < DEPTH_MAX && !object.is_callable()) {
            if object.is_array() { self.array(&object, depth + 1) } else { self.object(&object, depth + 1) }?;
        } else if let Some(text) = value.as_string() {
            self.string(&text.to_std_string().ok()?);
        } else if value.is_null() || value.is_boolean() || value.as_number().is_some_and(f64::is_finite) {
            self.json.push_str(&value.to_string(self.context).ok()?.to_std_string_lossy());
        } else {
            return None;
        }
        (self.json.len() <= self.bytes_max).then_some(())
    }

    fn string(&mut self, text: &str) {
        self.json.push_str(&serde_json::Value::from(text).to_string());
    }

    fn object(&mut self, object: &JsObject, depth: usize) -> Option<()> {
        let plain = self.context.intrinsics().constructors().object().prototype();
        if object.prototype().is_some_and(|prototype| prototype != plain) {
            return None;
        }
        self.json.push('{');
        let start = self.json.len();
        for key in object.own_property_keys(self.context).ok()? {
            let is_enumerable = object.borrow().properties().get(&key)?.enumerable()?;
            let value = object.get(key.clone(), self.context).ok()?;
            if !is_enumerable || value.is_undefined() {
                continue;
            }
            if self.json.len() > start {
                self.json.push(',');
            }
            self.string(&match key {
                PropertyKey::String(text) => text.to_std_string().ok()?,
                PropertyKey::Index(index) => index.get().to_string(),
                PropertyKey::Symbol(_) => return None,
            });
            self.json.push(':');
            self.value(&value, depth)?;
        }
        self.json.push('}');
        Some(())
    }

    fn array(&mut self, array: &JsObject, depth: usize) -> Option<()> {
        self.json.push('[');
        for index in 0..array.get(js_string!("length"), self.context).ok()?.to_u32(self.context).ok()? {
            if index > 0 {
                self.json.push(',');
            }
            let value = array.get(index, self.context).ok()?;
            self.value(&if value.is_undefined() { JsValue::null() } else { value }, depth)?;
        }
        self.json.push(']');
        Some(())
    }
}
