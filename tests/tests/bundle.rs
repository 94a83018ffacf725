//! The demos' bundle: both ways to it give the same bytes, on any machine, and it stays small.

use std::path::Path;
use std::sync::Mutex;

use site_gen::demos::{Bundle, bundle, compile_anew};
use site_gen::{BuildOptions, DemoMode, Progress, Silent};
use whole_site_tests::{book, repository, required_in_ci, workspace_copy};

fn made(root: &Path, demos: DemoMode) -> Bundle {
    let options = BuildOptions { demos, ..BuildOptions::new(root.join("site.toml")) };
    bundle(&options, &Silent).unwrap_or_else(|error| panic!("{error}"))
}

/// Several claims in one test, because each would compile the demos once more. All families are linked from one library.
#[test]
fn a_module_is_the_same_from_another_folder_and_with_wasm_pack_and_a_broken_one_is_told() {
    let elsewhere = workspace_copy(Path::new(env!("CARGO_TARGET_TMPDIR")));
    let (family, published) = (&demos::demos::FAMILIES[0], made(&repository(), DemoMode::BuiltIn));
    let there = compile_anew(elsewhere.path(), family, DemoMode::WasmPack).unwrap_or_else(|error| {
        assert!(error.to_string().contains("on the PATH"), "{error}");
        required_in_ci(&error.to_string());
        compile_anew(elsewhere.path(), family, DemoMode::BuiltIn).unwrap()
    });
    assert!(there.1 == published.files[&published.families[family.name].wasm], "another module");
    assert!(there.0 == compile_anew(&repository(), family, DemoMode::BuiltIn).unwrap().0, "another script");

    std::fs::write(
        elsewhere.path().join("demos-wasm/src/lib.rs"),
        "//! Broken on purpose.\npub fn broken( {",
    )
    .unwrap();
    let error = compile_anew(elsewhere.path(), family, DemoMode::BuiltIn).unwrap_err().to_string();
    assert!(error.contains("demos-wasm/src/lib.rs:2"), "{error}");
}

#[test]
fn the_module_names_no_folder_of_this_machine() {
    let bundle = made(&repository(), DemoMode::BuiltIn);
    let home = std::env::home_dir().unwrap();
    for module in bundle.families.values() {
        let text = String::from_utf8_lossy(&bundle.files[&module.wasm]);
        for folder in [repository(), home.join(".cargo"), home.join(".rustup")] {
            let folder = folder.to_str().unwrap();
            assert!(!text.contains(folder), "`{folder}` is in {}", module.wasm);
        }
    }
}

#[test]
fn every_demo_has_a_family_with_a_module_and_its_page_asks_for_that() {
    let bundle = made(&repository(), DemoMode::BuiltIn);
    for entry in demos::demos::REGISTRY {
        let id = entry.info().id;
        let family = demos::demos::family(id).unwrap_or_else(|| panic!("`{id}` is of no family"));
        let module = &bundle.families[family.name];
        let text = String::from_utf8_lossy(&bundle.files[&module.wasm]);
        assert!(text.contains(id), "`{id}` is not in {}", module.wasm);
        let page = String::from_utf8_lossy(&book().files[&format!("embed/{id}/index.html")]);
        assert!(page.contains(&format!("data-family=\"{}\"", family.name)), "{id}");
        assert!(page.contains(&module.glue) && page.contains(&module.wasm_base64), "{id}");
    }
}

#[test]
fn a_module_holds_no_demo_of_another_family() {
    let bundle = made(&repository(), DemoMode::BuiltIn);
    let sources = |family: &demos::demos::Family| {
        family.entries.iter().map(|entry| entry.info().summary).collect::<Vec<_>>()
    };
    for family in demos::demos::FAMILIES {
        let text = String::from_utf8_lossy(&bundle.files[&bundle.families[family.name].wasm]);
        for other in demos::demos::FAMILIES.iter().filter(|other| other.name != family.name) {
            for summary in sources(other) {
                assert!(!text.contains(summary), "`{summary}` of {} is in {}", other.name, family.name);
            }
        }
    }
}

#[test]
fn the_loader_is_small() {
    let bundle = made(&repository(), DemoMode::BuiltIn);
    assert!(
        bundle.files[&bundle.loader].len() <= 4_096,
        "the loader is on every page with a demo: at most 4,096 bytes"
    );
}

#[test]
fn a_second_bundle_from_the_same_sources_is_not_compiled_again() {
    struct Stages(Mutex<Vec<String>>);
    impl Progress for Stages {
        fn stage(&self, name: &str) {
            self.0.lock().unwrap().push(name.to_owned());
        }
    }

    let first = made(&repository(), DemoMode::BuiltIn);
    let stages = Stages(Mutex::default());
    let options =
        BuildOptions { demos: DemoMode::BuiltIn, ..BuildOptions::new(repository().join("site.toml")) };
    assert!(first == bundle(&options, &stages).unwrap());
    assert_eq!(*stages.0.lock().unwrap(), Vec::<String>::new());
}
