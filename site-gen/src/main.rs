//! The `site-gen` program.

mod cli;

/// The mimalloc allocator, used because a build allocates millions of small strings on all cores.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

fn main() -> std::process::ExitCode {
    cli::run()
}
