//! Runs the demo without a browser. See `cargo run -- --help`.

fn main() -> std::process::ExitCode {
    demos_engine::cli::main(two_phase_commit::DEMOS)
}
