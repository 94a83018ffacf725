//! Adds limits on running time and call depth to a compiled WebAssembly module. A browser can't interrupt a module, and the size
//! of its stack varies.
//!
//! The result exports two mutable `i32` globals, which the host sets before a call. The module traps when either reaches zero.
//!
//! | Global | Decreases |
//! |---|---|
//! | `remaining_fuel` | By one for each loop iteration, each call of a function that makes calls, and every 32 bytes copied or filled |
//! | `remaining_depth` | By one while a function that makes calls is running, with [`Limits::FuelAndDepth`] |

use std::ops::Range;

use wasm_encoder::{
    BlockType, CodeSection, ConstExpr, Encode, ExportKind, GlobalType, InstructionSink, Module, RawSection,
    SectionId, ValType,
};
use wasmparser::{BinaryReaderError, FunctionBody, Operator, Parser, Payload, SectionLimited, TypeRef};

/// The base-2 logarithm of the number of bytes that can be copied or filled per unit of fuel.
const BYTES_PER_FUEL_LOG2: i32 = 5;

/// The counters that a module updates. Each counter increases the module's size.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Limits {
    Fuel,
    FuelAndDepth,
}

/// The indexes of the global variables that instrumentation adds to the module.
#[derive(Clone, Copy)]
struct Counters {
    fuel: u32,
    depth: u32,
    /// A scratch global that holds a bulk instruction's length operand while fuel is charged for it.
    length: u32,
}

/// The information about a module that is needed to rewrite its code.
#[derive(Default)]
struct Outline {
    globals: u32,
    has_global_section: bool,
    /// For each function with a body, the block type that matches the function's results, or `None` if the function has
    /// several results or one that isn't a number.
    results: Vec<Option<BlockType>>,
}

/// Returns the module with the counters added and set to their maximum. The module must be valid and have at least one
/// export.
///
/// # Errors
/// Returns an error if the module cannot be parsed.
pub(super) fn instrument(wasm: &[u8], limits: Limits) -> Result<Vec<u8>, BinaryReaderError> {
    let outline = outline(wasm)?;
    let counters =
        Counters { fuel: outline.globals, depth: outline.globals + 1, length: outline.globals + 2 };

    let mut module = Module::new();
    let mut code = CodeSection::new();
    for payload in Parser::new(0).parse_all(wasm) {
        match payload? {
            Payload::GlobalSection(globals) => add_globals(&mut module, entries(wasm, &globals)),
            Payload::ExportSection(exports) => {
                // Sections have a fixed order, in which the globals directly precede the exports.
                if !outline.has_global_section {
                    add_globals(&mut module, (0, &[]));
                }
                add_exports(&mut module, entries(wasm, &exports), counters);
            }
            Payload::CodeSectionStart { .. } => {}
            Payload::CodeSectionEntry(body) => {
                // Bodies arrive in order, and `code` has one entry for each earlier body.
                let body_index = code.len() as usize;
                let results = outline.results.get(body_index).copied().flatten();
                code.raw(&rewrite(wasm, &body, results, limits, counters)?);

                let is_last_body = body_index + 1 == outline.results.len();
                if is_last_body {
                    module.section(&code);
                }
            }
            other => {
                if let Some((id, range)) = other.as_section() {
                    module.section(&RawSection { id, data: slice(wasm, range) });
                }
            }
        }
    }

    Ok(module.finish())
}

fn outline(wasm: &[u8]) -> Result<Outline, BinaryReaderError> {
    let mut outline = Outline::default();
    let mut types = Vec::new();

    for payload in Parser::new(0).parse_all(wasm) {
        match payload? {
            Payload::TypeSection(section) => {
                for function in section.into_iter_err_on_gc_types() {
                    types.push(block_type(function?.results()));
                }
            }
            Payload::ImportSection(section) => {
                for import in section.into_imports() {
                    outline.globals += u32::from(matches!(import?.ty, TypeRef::Global(_)));
                }
            }
            Payload::FunctionSection(section) => {
                for index in section {
                    outline.results.push(types.get(index? as usize).copied().flatten());
                }
            }
            Payload::GlobalSection(section) => {
                outline.globals += section.count();
                outline.has_global_section = true;
            }
            _ => {}
        }
    }

    Ok(outline)
}

fn block_type(results: &[wasmparser::ValType]) -> Option<BlockType> {
    Some(match results {
        [] => BlockType::Empty,
        [wasmparser::ValType::I32] => BlockType::Result(ValType::I32),
        [wasmparser::ValType::I64] => BlockType::Result(ValType::I64),
        [wasmparser::ValType::F32] => BlockType::Result(ValType::F32),
        [wasmparser::ValType::F64] => BlockType::Result(ValType::F64),
        _ => return None,
    })
}

/// Returns the bytes at the offsets that the parser has reported for `wasm`.
fn slice(wasm: &[u8], range: Range<u64>) -> &[u8] {
    let index = |offset| usize::try_from(offset).expect("the offset is in a module that is in memory");
    &wasm[index(range.start)..index(range.end)]
}

/// The number of entries in a section, and their bytes.
fn entries<'a, T>(wasm: &'a [u8], section: &SectionLimited<'_, T>) -> (u32, &'a [u8]) {
    (section.count(), slice(wasm, section.original_position()..section.range().end))
}

fn add_globals(module: &mut Module, (count, entries): (u32, &[u8])) {
    let mut section = Vec::new();
    (count + 3).encode(&mut section);
    section.extend(entries);
    for _ in 0..3 {
        GlobalType { val_type: ValType::I32, mutable: true, shared: false }.encode(&mut section);
        ConstExpr::i32_const(i32::MAX).encode(&mut section);
    }
    module.section(&RawSection { id: SectionId::Global.into(), data: &section });
}

fn add_exports(module: &mut Module, (count, entries): (u32, &[u8]), counters: Counters) {
    let mut section = Vec::new();
    (count + 2).encode(&mut section);
    section.extend(entries);
    for (name, global) in [("remaining_fuel", counters.fuel), ("remaining_depth", counters.depth)] {
        name.encode(&mut section);
        ExportKind::Global.encode(&mut section);
        global.encode(&mut section);
    }
    module.section(&RawSection { id: SectionId::Export.into(), data: &section });
}

/// Returns a function's body with accounting added. The original instructions are copied byte for byte. `results` is
/// the function's entry in [`Outline::results`]. Counting depth needs a block of that type, so a function without one
/// counts only fuel.
fn rewrite(
    wasm: &[u8],
    body: &FunctionBody<'_>,
    results: Option<BlockType>,
    limits: Limits,
    counters: Counters,
) -> Result<Vec<u8>, BinaryReaderError> {
    let sites = sites(body)?;
    // Calls to a leaf function aren't counted, because only its loops can run for long and it adds only one stack
    // frame.
    let has_calls = sites.iter().any(|(_, site)| matches!(site, Site::Call | Site::TailCall));
    let needs_depth = has_calls && limits == Limits::FuelAndDepth;
    let depth_block = if needs_depth { results } else { None };

    let mut copied = body.get_operators_reader()?.original_position();
    let mut code = slice(wasm, body.range().start..copied).to_vec();
    if has_calls {
        decrement_or_trap(&mut code, counters.fuel);
    }
    if let Some(results) = depth_block {
        decrement_or_trap(&mut code, counters.depth);
        // Wrap the body in a block, so that a branch out of the function still reaches the code that restores the depth
        // counter.
        InstructionSink::new(&mut code).block(results);
    }

    for (offset, site) in sites {
        code.extend_from_slice(slice(wasm, copied..offset));
        copied = offset;
        match site {
            Site::LoopBody => decrement_or_trap(&mut code, counters.fuel),
            Site::Bulk => charge_length(&mut code, counters),
            Site::Return | Site::TailCall if depth_block.is_some() => increment(&mut code, counters.depth),
            Site::Return | Site::TailCall | Site::Call => {}
        }
    }
    code.extend_from_slice(slice(wasm, copied..body.range().end));

    if depth_block.is_some() {
        increment(&mut code, counters.depth);
        InstructionSink::new(&mut code).end();
    }
    Ok(code)
}

enum Site {
    LoopBody,
    /// A bulk memory instruction, whose fuel cost depends on its length operand.
    Bulk,
    Call,
    TailCall,
    Return,
}

/// The points in a function that affect fuel or depth accounting, with their offsets in the module.
fn sites(body: &FunctionBody<'_>) -> Result<Vec<(u64, Site)>, BinaryReaderError> {
    let mut sites = Vec::new();
    let mut reader = body.get_operators_reader()?;
    let mut follows_small_constant = false;

    while !reader.eof() {
        let (operator, offset) = reader.read_with_offset()?;
        match operator {
            Operator::Loop { .. } => sites.push((reader.original_position(), Site::LoopBody)),
            Operator::MemoryCopy { .. } | Operator::MemoryFill { .. } | Operator::MemoryInit { .. }
                if !follows_small_constant =>
            {
                sites.push((offset, Site::Bulk));
            }
            Operator::Call { .. } | Operator::CallIndirect { .. } => sites.push((offset, Site::Call)),
            Operator::ReturnCall { .. } | Operator::ReturnCallIndirect { .. } => {
                sites.push((offset, Site::TailCall))
            }
            Operator::Return => sites.push((offset, Site::Return)),
            _ => {}
        }
        // A bulk instruction's last operand is its length. With a small constant length, its cost is bounded and isn't
        // charged.
        follows_small_constant = matches!(operator, Operator::I32Const { value: 0..=1024 });
    }

    Ok(sites)
}

/// Emits code that traps unless the counter is positive, and then decrements the counter.
fn decrement_or_trap(code: &mut Vec<u8>, counter: u32) {
    let mut sink = InstructionSink::new(code);
    sink.global_get(counter).i32_const(0).i32_le_s().if_(BlockType::Empty).unreachable().end();
    sink.global_get(counter).i32_const(1).i32_sub().global_set(counter);
}

fn increment(code: &mut Vec<u8>, counter: u32) {
    InstructionSink::new(code).global_get(counter).i32_const(1).i32_add().global_set(counter);
}

/// Emits code that charges fuel for the length on top of the stack, and leaves the length there.
fn charge_length(code: &mut Vec<u8>, Counters { fuel, length, .. }: Counters) {
    let mut sink = InstructionSink::new(code);
    sink.global_set(length).global_get(length);
    sink.global_get(fuel)
        .global_get(length)
        .i32_const(BYTES_PER_FUEL_LOG2)
        .i32_shr_u()
        .i32_sub()
        .global_set(fuel);
    decrement_or_trap(code, fuel);
}

#[cfg(test)]
mod tests {
    use wasm_encoder::{ExportSection, Function, FunctionSection, MemorySection, MemoryType, TypeSection};
    use wasmi::{Engine, Instance, Store, Val};

    use super::*;

    /// Builds a module that exports one function, `f`, which takes and returns an `i32`. `write` emits the function's
    /// body.
    fn module(write: impl Fn(&mut InstructionSink<'_>)) -> Vec<u8> {
        let (mut types, mut function) = (TypeSection::new(), Function::new([]));
        types.ty().function([ValType::I32], [ValType::I32]);
        write(&mut function.instructions());
        function.instructions().end();
        let memory =
            MemoryType { minimum: 1, maximum: None, memory64: false, shared: false, page_size_log2: None };
        let mut module = Module::new();
        module
            .section(&types)
            .section(FunctionSection::new().function(0))
            .section(MemorySection::new().memory(memory));
        module.section(ExportSection::new().export("f", ExportKind::Func, 0));
        module.section(CodeSection::new().function(&function));
        module.finish()
    }

    /// Instruments a module and calls `f`. Returns the result (`None` if the call traps), the remaining fuel, and the
    /// remaining depth.
    fn call(wasm: &[u8], argument: i32, fuel: i32, depth: i32) -> (Option<i32>, i32, i32) {
        let engine = Engine::default();
        let module = wasmi::Module::new(&engine, instrument(wasm, Limits::FuelAndDepth).unwrap()).unwrap();
        let mut store = Store::new(&engine, ());
        let instance = Instance::new(&mut store, &module, &[]).unwrap();
        let globals =
            ["remaining_fuel", "remaining_depth"].map(|name| instance.get_global(&store, name).unwrap());
        globals[0].set(&mut store, Val::I32(fuel)).unwrap();
        globals[1].set(&mut store, Val::I32(depth)).unwrap();
        let result =
            instance.get_typed_func::<i32, i32>(&store, "f").unwrap().call(&mut store, argument).ok();
        let [fuel, depth] = globals.map(|global| global.get(&store).i32().unwrap());
        (result, fuel, depth)
    }

    #[test]
    fn each_iteration_of_a_loop_costs_fuel() {
        let countdown = module(|code| {
            code.loop_(BlockType::Empty)
                .local_get(0)
                .i32_const(1)
                .i32_sub()
                .local_tee(0)
                .br_if(0)
                .end()
                .i32_const(7);
        });
        assert_eq!(call(&countdown, 10, 25, 5), (Some(7), 15, 5));
        assert_eq!(call(&countdown, 26, 25, 5), (None, 0, 5));
    }

    #[test]
    fn recursion_is_limited_and_every_way_out_of_a_function_gives_its_depth_back() {
        let exits: [fn(&mut InstructionSink<'_>); 2] = [|code| _ = code.return_(), |code| _ = code.br(1)];
        for exit in exits {
            let recursive = module(|code| {
                exit(code.local_get(0).i32_eqz().if_(BlockType::Empty).i32_const(7));
                code.end().local_get(0).i32_const(1).i32_sub().call(0);
            });
            assert_eq!(call(&recursive, 9, 100, 10), (Some(7), 90, 10));
            assert_eq!(call(&recursive, 10, 100, 10), (None, 89, 0));
        }
    }

    #[test]
    fn filling_memory_costs_fuel_by_its_length() {
        let fill = module(|code| {
            code.i32_const(0).i32_const(0).local_get(0).memory_fill(0).i32_const(7);
        });
        assert_eq!(call(&fill, 3_200, 1_000, 5), (Some(7), 899, 5));
        assert_eq!(call(&fill, 64_000, 1_000, 5).0, None);
    }

    #[test]
    fn a_truncated_module_is_an_error() {
        let wasm = module(|code| _ = code.local_get(0));
        assert!(instrument(&wasm[..wasm.len() - 1], Limits::Fuel).is_err());
    }
}
