//! The commands, flags, exit codes and JSON fields of the released `site-gen`. See `tests/compat/README.md`.

use std::process::Output;

use serde_json::Value;

use crate::support::Project;
use crate::support::program::program;

const CLEAN: &str = "# Home\n";

const WARNING: &str = "# Home\n\n[Gone](gone.md)\n";

const ERROR: &str = "# Home\n\n```demo\nid = \"raft-electon\"\n```\n";

fn site(page: &str) -> Project {
    Project::of(&[("content/README.md", page)])
}

fn run(root: &Project, line: &str) -> Output {
    program(root).args(line.split_whitespace()).output().unwrap()
}

fn json(root: &Project, line: &str) -> Vec<Value> {
    let text = String::from_utf8(run(root, line).stdout).unwrap();
    text.lines().map(|line| serde_json::from_str(line).unwrap()).collect()
}

fn assert_fields(object: &Value, strings: &str, numbers: &str) {
    for name in strings.split_whitespace() {
        assert!(object[name].is_string(), "`{name}` in {object}");
    }
    for name in numbers.split_whitespace() {
        assert!(object[name].is_number(), "`{name}` in {object}");
    }
}

#[test]
fn exit_codes() {
    for (page, line, code) in [
        (CLEAN, "", 0),
        (CLEAN, "--version", 0),
        (CLEAN, "-V", 0),
        (CLEAN, "-h", 0),
        (CLEAN, "help build", 0),
        (CLEAN, "build --strict --format human", 0),
        (CLEAN, "renew --content content --strict", 0),
        (CLEAN, "demos --format human", 0),
        (CLEAN, "demos raft-log --format json", 0),
        (CLEAN, "init first", 0),
        (CLEAN, "completions bash", 0),
        (CLEAN, "completions elvish", 0),
        (CLEAN, "completions fish", 0),
        (CLEAN, "completions powershell", 0),
        (CLEAN, "completions zsh", 0),
        (CLEAN, "template", 0),
        (CLEAN, "files", 0),
        (CLEAN, "build . -o public", 0),
        (WARNING, "build", 0),
        (WARNING, "check", 0),
        (WARNING, "build --strict", 1),
        (WARNING, "check --strict", 1),
        (ERROR, "build --demos none", 1),
        (ERROR, "check", 1),
        (CLEAN, "build --config missing.toml", 2),
        (CLEAN, "build --out content", 2),
        (CLEAN, "build --base-url example.org", 2),
        (CLEAN, "build --no-such-flag", 2),
        (CLEAN, "no-such-command", 2),
        (CLEAN, "demos no-such-demo", 2),
        (CLEAN, "completions no-such-shell", 2),
        (CLEAN, "template no-such-template", 2),
        (CLEAN, "new demo Not_A_Name", 2),
        (CLEAN, "new exercise Not_A_Name", 2),
        (CLEAN, "build --date tomorrow", 2),
        (CLEAN, "export no-such-demo --out demos", 2),
    ] {
        assert_eq!(run(&site(page), line).status.code(), Some(code), "site-gen {line} on {page:?}");
    }
}

/// Checks each flag by appending `--help`. Arguments are parsed from left to right, so the command succeeds only if all
/// the preceding flags exist.
#[test]
fn every_command_accepts_its_flags() {
    let source = "--config a --content b --theme c --strict";
    let build = format!("{source} --out d --base-url https://example.org/ --drafts --date 2030-01-31");
    let mut lines = vec![
        format!("check {source} --date 2030-01-31 --format json"),
        format!("files {source} --date 2030-01-31 --drafts --format json"),
        format!("renew {source}"),
    ];
    lines.extend(
        [
            "init a --repository https://example.org/a --revision 0123456789abcdef0123456789abcdef01234567",
            "serve . -o b -p 1",
            "check .",
            "files .",
            "renew .",
            "new demo a --config b",
            "new widget a --config b",
            "new exercise a --config b",
            "template a --config b --theme c",
            "demos --config a --format json",
            "build --versions",
            "init a --layout book",
            "init a --layout reference",
            "export a b --out c --url /d/ --config e",
        ]
        .map(String::from),
    );
    for mode in ["auto", "wasm-pack", "built-in", "none"] {
        lines.push(format!("build {build} --demos {mode} --format json"));
        lines.push(format!("serve {build} --demos {mode} --port 1 --open --host localhost --poll"));
    }
    let root = site(CLEAN);
    for line in lines {
        assert_eq!(run(&root, &format!("{line} --help")).status.code(), Some(0), "site-gen {line}");
    }
    for line in ["serve --no-such-flag --help", "build --demos no-such-mode --drafts --help"] {
        assert_eq!(run(&root, line).status.code(), Some(2), "site-gen {line}");
    }
}

#[test]
fn build_flags_take_effect() {
    let root = site(CLEAN);
    for (name, text) in [
        ("other.toml", "title = \"Other title\"\n"),
        ("pages/README.md", "# Pages\n\n[Draft](draft.md)\n"),
        ("pages/draft.md", "---\ndraft: true\n---\n# Draft\n"),
        ("look/templates/head.html", "<meta name=\"from-theme\">"),
    ] {
        root.write(name, text);
    }
    let flags = "--config other.toml --content pages --theme look --out public --drafts";
    assert!(run(&root, &format!("build {flags} --base-url https://example.org/a/")).status.success());
    let page = root.read("public/draft/index.html");
    for expected in ["Other title", "from-theme", "https://example.org/a/draft/"] {
        assert!(page.contains(expected), "{expected} is missing from {page}");
    }
}

#[test]
fn scaffolding_commands_write_to_the_released_paths() {
    let root = Project::of(&[]);
    for (line, file) in [
        ("init", "site.toml"),
        ("new demo ring", "demos/ring/Cargo.toml"),
        ("new widget clock", "widgets/clock/Cargo.toml"),
        ("new exercise echo", "exercises/echo/model.js"),
        ("template page.html", "templates/page.html"),
        ("template style.css", "static/style.css"),
    ] {
        assert_eq!(run(&root, line).status.code(), Some(0), "site-gen {line}");
        assert!(root.join(file).is_file(), "site-gen {line} does not write {file}");
    }
    // This path must stay the same, because authors' demo crates refer to it in their `Cargo.toml`.
    assert!(root.join("demos/.engine/Cargo.toml").is_file());
}

#[test]
fn json_reports() {
    let root = site(ERROR);
    root.write("content/module-1-a.md", "# A\n\n> **Time to Complete**: 1-2 minutes\n\nText.\n");
    let lines = json(&root, "check --format json");
    let error = lines.iter().find(|line| line["severity"] == "error").unwrap();
    assert_fields(error, "file rule message hint", "line column");
    let module = lines.iter().find_map(|line| line.get("module")).unwrap();
    assert_fields(module, "file", "minutes text demos questions");
    assert_eq!(module["promised"], serde_json::json!([1, 2]));
    assert_fields(&lines.last().unwrap()["summary"], "", "pages errors warnings files_written withheld");

    let lines = json(&site(WARNING), "build --format json");
    assert_eq!(lines[0]["severity"], "warning");
    assert!(lines[1]["summary"]["files_written"].as_u64().unwrap() > 0);
}

#[test]
fn json_list_of_files_follows_the_date() {
    let root = site(CLEAN);
    root.write("hugo.toml", "title = \"Hugo\"\n");
    root.write("content/later.md", "---\ntitle: Later\npublishDate: 2030-01-31\n---\n");
    for (date, status, url) in
        [("2030-01-30", "withheld", None), ("2030-02-01", "published", Some("later/index.html"))]
    {
        let files = json(&root, &format!("files --date {date} --format json"));
        let later = files.iter().find(|line| line["file"] == "content/later.md").unwrap();
        assert_eq!(later["status"], status);
        assert_fields(later, "reason", "");
        for name in ["url", "original_url"] {
            assert_eq!(later.get(name), Some(&url.into()), "`{name}` in {later}");
        }
    }
}

#[test]
fn json_list_of_demos() {
    let demos = json(&site(CLEAN), "demos --format json");
    assert!(demos.len() >= 22);

    let raft = demos.iter().find(|demo| demo["id"] == "raft-log").unwrap();
    assert!(raft["options"].as_array().unwrap().iter().any(|option| option["script_default"] == 5));

    for demo in demos {
        assert_fields(&demo, "id title summary source", "");
        assert!(demo["manual_elections"].is_boolean() && demo["cuts"].is_boolean(), "{demo}");
        for option in demo["options"].as_array().unwrap() {
            assert_fields(option, "name unit summary", "");
            match option["type"].as_str().unwrap() {
                "integer" => assert_fields(option, "", "min max default"),
                "flag" => assert!(option["default"].is_boolean(), "{option}"),
                "choice" => assert!(option["values"].as_array().unwrap().contains(&option["default"])),
                other => panic!("unknown option type {other}"),
            }
        }
        for node in demo["nodes"].as_array().unwrap() {
            assert_fields(node, "name", "");
            assert!(node["actions"][0].is_string(), "{node}");
        }
        for scenario in demo["scenarios"].as_array().unwrap() {
            assert_fields(scenario, "id title", "");
            scenario["questions"].as_array().unwrap().iter().for_each(|it| assert_fields(it, "id text", ""));
        }
    }
}
