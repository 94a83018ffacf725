//! Reports the CPU time of each build stage, for a cold build and for a second build after it.
//!
//! ```sh
//! cargo run --release -p site-gen --example stages -- site.toml
//! ```

use std::sync::Mutex;

use site_gen::internal::Builder;
use site_gen::{BuildOptions, DemoMode, Progress};

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

/// Returns the CPU time used by this process, in seconds, as reported by Linux. Returns 0 on other systems.
fn used() -> f64 {
    let stat = std::fs::read_to_string("/proc/self/stat").unwrap_or_default();
    let fields = stat.rsplit(')').next().unwrap_or_default().split_whitespace();
    fields.skip(11).take(2).filter_map(|ticks| ticks.parse::<f64>().ok()).sum::<f64>() / 100.0
}

struct Stages(Mutex<(String, f64)>);

impl Progress for Stages {
    fn stage(&self, name: &str) {
        let now = used();
        let (last, since) =
            std::mem::replace(&mut *self.0.lock().expect("no stage panics"), (name.to_owned(), now));
        println!("  {:6.2} {last}", now - since);
    }

    fn note(&self, _text: &str) {}
}

fn main() -> Result<(), site_gen::Error> {
    let config = std::env::args().nth(1).unwrap_or_else(|| "site.toml".to_owned());
    let options = BuildOptions { demos: DemoMode::None, ..BuildOptions::new(config) };
    let mut builder = Builder::default();
    for build in ["cold", "warm", "warm"] {
        println!("{build}");
        let stages = Stages(Mutex::new(("begin".to_owned(), used())));
        let generated = builder.generate(&options, &stages)?;
        stages.stage("end");
        println!("  {} files, made {:?}", generated.output.files.len(), builder.made());
        if build == "cold" {
            generated.output.write(&options.out_dir())?;
            stages.stage("write");
        }
    }
    Ok(())
}
