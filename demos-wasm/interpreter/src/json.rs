//! A strict `JSON.stringify`, which rejects values that would not survive a round trip instead of silently changing
//! them.

use boa_engine::property::PropertyKey;
use boa_engine::{Context, JsArgs, JsError, JsNativeError, JsObject, JsResult, JsString, JsValue, js_string};

const DEPTH_MAX: usize = 32;
/// The maximum length of the result, in bytes.
const LENGTH_MAX: usize = 16 << 10;

/// Implements the JavaScript function `toJson(value, name)`. Errors refer to the value as `name`, followed by the path
/// to the invalid part.
pub(crate) fn to_json(_: &JsValue, arguments: &[JsValue], context: &mut Context) -> JsResult<JsValue> {
    let mut writer = Writer { name: arguments.get_or_undefined(1), path: Vec::new(), json: String::new() };
    writer.value(arguments.get_or_undefined(0), context)?;
    Ok(JsString::from(writer.json.as_str()).into())
}

struct Writer<'a> {
    name: &'a JsValue,
    path: Vec<PropertyKey>,
    json: String,
}

impl Writer<'_> {
    fn value(&mut self, value: &JsValue, context: &mut Context) -> JsResult<()> {
        if let Some(object) = value.as_object() {
            self.object(&object, context)?;
        } else if let Some(text) = value.as_string() {
            self.string(&text.to_std_string_lossy());
        } else if value.is_null() || value.is_boolean() || value.as_number().is_some_and(f64::is_finite) {
            self.json.push_str(&value.to_string(context)?.to_std_string_lossy());
        } else {
            return Err(self.not_json(&value.display().to_string()));
        }
        if self.json.len() > LENGTH_MAX {
            self.path.clear();
            return Err(self.error(&format!("is larger than {} KB", LENGTH_MAX >> 10)));
        }
        Ok(())
    }

    fn string(&mut self, text: &str) {
        self.json.push_str(&serde_json::Value::from(text).to_string());
    }

    fn object(&mut self, object: &JsObject, context: &mut Context) -> JsResult<()> {
        if self.path.len() == DEPTH_MAX {
            self.path.truncate(1);
            return Err(self.error("contains itself, or is nested too deeply"));
        }
        if object.is_array() {
            return self.array(object, context);
        }
        let plain = context.intrinsics().constructors().object().prototype();
        if object.prototype().is_some_and(|prototype| prototype != plain) {
            let constructor = object.get(js_string!("constructor"), context)?.to_object(context)?;
            let class = constructor.get(js_string!("name"), context)?.to_string(context)?;
            return Err(self.not_json(&format!("a {}", class.to_std_string_lossy())));
        }
        self.json.push('{');
        let start = self.json.len();
        for key in object.own_property_keys(context)? {
            let value = object.get(key.clone(), context)?;
            // Omitting an `undefined` property is safe, because a missing property also reads as `undefined`.
            if value.is_undefined() || matches!(key, PropertyKey::Symbol(_)) {
                continue;
            }
            if self.json.len() > start {
                self.json.push(',');
            }
            self.string(&key_text(&key));
            self.json.push(':');
            self.member(key, &value, context)?;
        }
        self.json.push('}');
        Ok(())
    }

    fn array(&mut self, array: &JsObject, context: &mut Context) -> JsResult<()> {
        self.json.push('[');
        for index in 0..array.get(js_string!("length"), context)?.to_u32(context)? {
            if index > 0 {
                self.json.push(',');
            }
            let value = array.get(index, context)?;
            self.member(index.into(), &value, context)?;
        }
        self.json.push(']');
        Ok(())
    }

    fn member(&mut self, key: PropertyKey, value: &JsValue, context: &mut Context) -> JsResult<()> {
        self.path.push(key);
        self.value(value, context)?;
        self.path.pop();
        Ok(())
    }

    fn not_json(&self, what: &str) -> JsError {
        self.error(&format!(
            "is {what}, but only objects, arrays, strings, finite numbers, Booleans, and null are allowed"
        ))
    }

    fn error(&self, problem: &str) -> JsError {
        let mut path = self.name.as_string().map(|name| name.to_std_string_lossy()).unwrap_or_default();
        for key in &self.path {
            path += &match key {
                PropertyKey::Index(index) => format!("[{}]", index.get()),
                key => format!(".{}", key_text(key)),
            };
        }
        JsNativeError::typ().with_message(format!("{path} {problem}")).into()
    }
}

fn key_text(key: &PropertyKey) -> String {
    match key {
        PropertyKey::String(text) => text.to_std_string_lossy(),
        key => key.to_string(),
    }
}
