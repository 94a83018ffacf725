//! Tests the commands other than `serve`.

mod arguments;
mod build_and_check;
mod cargo_alias;
mod catalog;
mod compat;
mod demo_list;
mod files;
mod grade;
mod init;
mod init_workflow;
mod new_demo;
mod new_exercise;
mod renew;
mod summary;
mod template;

use std::path::Path;
use std::process::Output;

use crate::support::Project;
use crate::support::program::program;

const WORKFLOW: &str = ".github/workflows/pages.yml";

fn run_in(folder: &Path, arguments: &str) -> Output {
    program(folder).args(arguments.split(' ')).output().unwrap()
}

fn stdout(output: Output) -> String {
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).unwrap()
}

fn hosted_repository() -> Project {
    let site = Project::of(&[]);
    for arguments in ["init -q -b trunk", "remote add origin git@github.com:ann/notes.git"] {
        stdout(
            std::process::Command::new("git")
                .args(arguments.split(' '))
                .current_dir(site.path())
                .output()
                .unwrap(),
        );
    }
    site
}
