//! Boa, as a WebAssembly module without imports. `demos-wasm/exercise/src/interpreter.js` is its host.
//!
//! | Export | Meaning |
//! |---|---|
//! | `interpreter_buffer(length) -> address` | Reserves space, into which the host writes the input as UTF-8 |
//! | `interpreter_run() -> address` | Runs the input as a script. The result is empty |
//! | `interpreter_call() -> address` | Calls the function that the last script evaluated to, with the input as a string |
//!
//! An address points to a length, as a little-endian `u32`, followed by `+` and the result, or by `-` and an error.
//! Scripts run in strict mode, and can call the global function `fastJson(value, bytesMax)`.

#![cfg(target_arch = "wasm32")]
#![expect(unsafe_code, reason = "exporting a function takes `unsafe(no_mangle)`")]

mod json;

use std::cell::RefCell;
use std::hint::black_box;
use std::rc::Rc;

use boa_engine::context::time::FixedClock;
use boa_engine::module::IdleModuleLoader;
use boa_engine::{Context, JsNativeError, JsResult, JsString, JsValue, NativeFunction, Source, js_string};

/// Boa's limits on nested calls, and on the values that they hold. Both leave room for the limit in `monitor.js`, which is
/// the same in every engine.
const RECURSION_MAX: usize = 4000;
const STACK_VALUES_MAX: usize = 1 << 20;
/// The free memory to reserve for a typical call, in bytes, because the host must replace any instance whose memory has
/// grown.
const HEADROOM: usize = 384 << 10;

struct Interpreter {
    context: Context,
    /// The value that the last script evaluated to. It is the function that `interpreter_call` invokes.
    entry: JsValue,
}

thread_local! {
    static INTERPRETER: RefCell<Option<Interpreter>> = const { RefCell::new(None) };
    static BUFFER: RefCell<Vec<u8>> = const { RefCell::new(Vec::new()) };
}

impl Interpreter {
    fn new() -> JsResult<Self> {
        let mut context = Context::builder()
            .clock(Rc::new(FixedClock::from_millis(0)))
            .module_loader(Rc::new(IdleModuleLoader))
            .build()?;
        context.strict(true);
        context.runtime_limits_mut().set_stack_size_limit(STACK_VALUES_MAX);
        context.runtime_limits_mut().set_recursion_limit(RECURSION_MAX);
        context.register_global_callable(
            js_string!("fastJson"),
            2,
            NativeFunction::from_fn_ptr(json::fast_json),
        )?;
        Ok(Self { context, entry: JsValue::undefined() })
    }

    fn run(&mut self, input: &str) -> JsResult<String> {
        self.entry = self.context.eval(Source::from_bytes(input))?;
        // Every call starts from a copy of this memory, so collect garbage once now instead of again in each call.
        boa_engine::gc::force_collect();
        drop(black_box(Vec::<u8>::with_capacity(HEADROOM)));
        Ok(String::new())
    }

    fn call(&mut self, input: &str) -> JsResult<String> {
        let argument = JsString::from(input).into();
        let entry = self.entry.as_callable();
        let entry =
            entry.ok_or_else(|| JsNativeError::typ().with_message("the last script is not a function"))?;
        let result = entry.call(&JsValue::undefined(), &[argument], &mut self.context)?;
        Ok(result.to_string(&mut self.context)?.to_std_string_lossy())
    }
}

fn respond(operation: fn(&mut Interpreter, &str) -> JsResult<String>) -> *const u8 {
    let input = BUFFER.take();
    let result = INTERPRETER.with_borrow_mut(|slot| {
        let interpreter = match slot {
            Some(interpreter) => interpreter,
            None => slot.insert(Interpreter::new()?),
        };
        operation(interpreter, &String::from_utf8_lossy(&input))
    });
    let output = match result {
        Ok(text) => format!("+{text}"),
        Err(error) => format!("-{error}"),
    };
    BUFFER.with_borrow_mut(|buffer| {
        buffer.extend(output.len().to_le_bytes());
        buffer.extend(output.as_bytes());
        buffer.as_ptr()
    })
}

#[unsafe(no_mangle)]
extern "C" fn interpreter_buffer(length: usize) -> *mut u8 {
    BUFFER.with_borrow_mut(|buffer| {
        *buffer = vec![0; length];
        buffer.as_mut_ptr()
    })
}

#[unsafe(no_mangle)]
extern "C" fn interpreter_run() -> *const u8 {
    respond(Interpreter::run)
}

#[unsafe(no_mangle)]
extern "C" fn interpreter_call() -> *const u8 {
    respond(Interpreter::call)
}
