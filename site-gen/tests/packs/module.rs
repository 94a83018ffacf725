//! Assembles tiny packs that have a fixed behavior for each operation.

use demos::pack::wire;

const I32_CONST: u8 = 0x41;
const END: u8 = 0x0b;
/// The memory address at which the module's responses are stored. Requests are written at address 0.
const DATA: usize = 4_096;

/// A module's response to an operation.
#[derive(Clone)]
pub(crate) enum Behavior {
    Respond(Vec<String>),
    /// Returns this address instead of a response.
    Return(i32),
    Panic(&'static str),
    Loop,
    GrowMemory,
    Recurse,
}

pub(crate) fn ok(fields: &[&str]) -> Behavior {
    Behavior::Respond(["ok"].iter().chain(fields).map(|&field| field.to_owned()).collect())
}

pub(crate) struct Module {
    pub(crate) abi: i32,
    /// The initial size of the memory, in pages of 64 KiB.
    pub(crate) pages: i32,
    pub(crate) has_import: bool,
    /// The behavior of each operation, by name. If an operation has several entries, the last one applies.
    operations: Vec<(&'static str, Behavior)>,
}

impl Module {
    /// Creates a working pack with one demo, whose preview shows `picture`.
    pub(crate) fn new(id: &str, picture: &str) -> Self {
        let manifest = [
            ["demo", id],
            ["title", "Ring <of> nodes"],
            ["summary", "Passes a token."],
            ["a-later-addition", "is skipped"],
            ["option", "nodes"],
            ["option.integer", "3 7 5"],
            ["scenario", "lost-token"],
            ["scenario.title", "The token is lost"],
            ["question", "who"],
            ["question.text", "Who notices?"],
            ["mission", "duplicate"],
            ["mission.title", "Duplicate the token"],
        ];
        let stage = format!("<div class=\"picture\"><svg>{picture}</svg></div>");
        let operations = vec![
            ("manifest", ok(manifest.as_flattened())),
            ("validate", ok(&[])),
            ("preview", ok(&["stage", &stage, "story", "<p>Circulating</p>", "summary", "A ring"])),
            ("duration", ok(&["seconds", "600"])),
            ("inspect", ok(&[])),
            ("migrate", ok(&["outcome", "unchanged"])),
        ];
        Self { abi: 1, pages: 1, has_import: false, operations }
    }

    pub(crate) fn on(mut self, operation: &'static str, behavior: Behavior) -> Self {
        self.operations.push((operation, behavior));
        self
    }

    pub(crate) fn bytes(&self) -> Vec<u8> {
        // The data starts with an empty panic message.
        let (mut data, mut panic, mut call) = (vec![0; 4], constant(DATA), Vec::new());
        let mut store = |bytes: &[u8]| {
            let address = constant(DATA + data.len());
            data.extend(u32::try_from(bytes.len()).unwrap().to_le_bytes());
            data.extend(bytes);
            address
        };
        for (operation, behavior) in self.operations.iter().rev() {
            let code = match behavior {
                Behavior::Respond(fields) => [store(&wire::encode(fields)), vec![0x0f]].concat(), // return
                Behavior::Return(address) => [&[I32_CONST], &signed(*address)[..], &[0x0f]].concat(),
                Behavior::Panic(message) => {
                    panic = store(message.as_bytes());
                    vec![0x00] // unreachable
                }
                // An infinite loop: `loop … br 0`. The unused constants consume fuel but take no time.
                Behavior::Loop => {
                    [&[0x03, 0x40], &[I32_CONST, 0, 0x1a].repeat(5_000)[..], &[0x0c, 0, END]].concat()
                }
                Behavior::GrowMemory => [constant(5_000), vec![0x40, 0, 0x1a]].concat(), // memory.grow, drop
                Behavior::Recurse => vec![0x10, 2, 0x1a], // call pack_call, drop
            };
            // Dispatch on the operation's name: load four bytes of the name from the request, after any `page.` prefix,
            // and compare them as an `i32`.
            let (prefix, name) = operation.strip_prefix("page.").map_or((0, *operation), |name| (5, name));
            let letters = signed(i32::from_le_bytes(*name.as_bytes().first_chunk().unwrap()));
            call.extend(
                [&[I32_CONST, 4 + prefix, 0x28, 0, 0, I32_CONST], &letters[..], &[0x46, 0x04, 0x40]].concat(),
            );
            call.extend(code);
            call.push(END);
        }
        call.push(0x00);
        self.sections([[&[I32_CONST], &signed(self.abi)[..]].concat(), constant(0), call, panic], &data)
    }

    fn sections(&self, functions: [Vec<u8>; 4], data: &[u8]) -> Vec<u8> {
        let section = |id: u8, items: &[Vec<u8>]| {
            [vec![id], sized(&[length(items.len()), items.concat()].concat())].concat()
        };
        let export = |name: &str, kind: u8, index: u8| [sized(name.as_bytes()), vec![kind, index]].concat();
        // Import an immutable `i32` global rather than a function, so that the function indexes don't shift.
        let import = self.has_import.then(|| [sized(b"env"), sized(b"now"), vec![3, 0x7f, 0]].concat());
        let exports = [
            export("memory", 2, 0),
            export("pack_abi", 0, 0),
            export("pack_buffer", 0, 1),
            export("pack_call", 0, 2),
            export("pack_panic", 0, 3),
        ];
        [
            b"\0asm\x01\0\0\0".to_vec(),
            // The function types: `() -> i32` and `(i32) -> i32`.
            section(1, &[vec![0x60, 0, 1, 0x7f], vec![0x60, 1, 0x7f, 1, 0x7f]]),
            section(2, import.as_slice()),
            section(3, &[vec![0], vec![1], vec![0], vec![0]]),
            section(5, &[[vec![0], signed(self.pages)].concat()]),
            section(7, &exports),
            section(10, &functions.map(|code| sized(&[&[0], &code[..], &[END]].concat()))),
            section(11, &[[vec![0], constant(DATA), vec![END], sized(data)].concat()]),
        ]
        .concat()
    }
}

fn constant(value: usize) -> Vec<u8> {
    [vec![I32_CONST], length(value)].concat()
}

fn sized(bytes: &[u8]) -> Vec<u8> {
    [&length(bytes.len()), bytes].concat()
}

/// Encodes a length as LEB128. The signed encoding of a non-negative number is also a valid unsigned encoding.
fn length(value: usize) -> Vec<u8> {
    signed(i32::try_from(value).unwrap())
}

/// Encodes a number as signed LEB128.
fn signed(value: i32) -> Vec<u8> {
    let byte = value.to_le_bytes()[0] & 0x7f;
    if (-64..64).contains(&value) { vec![byte] } else { [vec![byte | 0x80], signed(value >> 7)].concat() }
}
