//! Generates the logs that `tests/shiviz` reads, using real threads, channels and vector clocks.
//!
//! `cargo run -p demos-wasm --example shiviz_log -- gossip` prints one log. Without a name, all ten are written to
//! `demos-wasm/tests/shiviz/`. The order of lines and the outcome of races vary between runs, but a log's validity
//! doesn't.

#![expect(clippy::unwrap_used, reason = "a small program that can't go on should stop")]

#[path = "../tests/shiviz/program.rs"]
mod program;

fn main() {
    if let Some(name) = std::env::args().nth(1) {
        print!("{}", program::run(&name));
        return;
    }
    for name in program::RUNS {
        let path = format!("{}/tests/shiviz/{name}.log", env!("CARGO_MANIFEST_DIR"));
        std::fs::write(path, program::run(name)).unwrap();
    }
}
