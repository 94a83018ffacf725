//! Tests which output folders are accepted, and what happens to the files that are already in them.

use std::fs;
use std::path::Path;
use std::process::Command;

use site_gen::{BuildOptions, Error, Silent, build};

use crate::support::Project;
use crate::support::program::{exit_code, output_of, run, run_cached, suggested};
use crate::support::samples::{sandbox, site_with_readme};
use crate::support::site_in_memory::assert_contains;

fn site() -> Project {
    Project::of(&[("site.toml", ""), ("content/index.md", "# Harbor\n"), ("content/old.md", "# Old\n")])
}

/// Builds the site with a cache, and returns the messages.
fn run_build(site: &Project) -> String {
    let output = site.command(&["build", "--demos", "none", "--strict"]).output().unwrap();
    assert!(output.status.success(), "{output:?}");
    String::from_utf8(output.stderr).unwrap()
}

/// Returns a command under which Git reads only the test's configuration.
fn isolated(site: &Project, program: &str) -> Command {
    site.write("../gitconfig", "[user]\nname = Ann\nemail = ann@example.org\n");
    let mut command = Command::new(program);
    command.env("GIT_CONFIG_GLOBAL", site.join("../gitconfig")).env("GIT_CONFIG_NOSYSTEM", "1");
    command.env_remove("GIT_CONFIG_COUNT").env("XDG_CONFIG_HOME", site.join(".."));
    command
}

fn git(site: &Project, folder: &str, line: &str) -> String {
    let output = isolated(site, "git").args(line.split(' ')).current_dir(site.join(folder)).output().unwrap();
    assert!(output.status.success(), "{line}: {output:?}");
    String::from_utf8(output.stdout).unwrap()
}

/// Runs a script in the project, after making that a repository, and returns what it printed.
#[cfg(unix)]
fn in_repository(site: &Project, script: &str) -> String {
    let start = "site-gen() { \"$PROGRAM\" \"$@\" --demos none; }
        echo /dist >.gitignore; git init -q; git add .; git commit -qm Start";
    let mut shell = isolated(site, "bash");
    shell.env("PROGRAM", env!("CARGO_BIN_EXE_site-gen")).env("SITE_GEN_CACHE", "");
    shell.env("XDG_DATA_HOME", site.join("../data"));
    let output = shell.args(["-ec", &format!("{start}\n{script}")]).current_dir(site).output().unwrap();
    assert!(output.status.success(), "{output:?}");
    String::from_utf8(output.stdout).unwrap()
}

#[test]
fn a_repository_or_a_worktree_in_the_output_folder_keeps_its_commits() {
    for setup in
        [&["init dist"][..], &["init", "commit --allow-empty -m Start", "worktree add -b pages dist"]]
    {
        let site = site();
        setup.iter().for_each(|line| drop(git(&site, "", line)));
        run_build(&site);
        git(&site, "dist", "add --all");
        git(&site, "dist", "commit -m Publish");
        site.write("content/old.md", "# Old\n\nEdited.\n");
        assert!(!run_build(&site).contains("moved"));
        assert_contains(&git(&site, "dist", "log --oneline"), &["Publish"]);
        assert_contains(&git(&site, "dist", "status --porcelain"), &[" M old/index.html"]);
    }
}

#[test]
fn a_domain_file_is_kept_only_if_the_build_did_not_write_it() {
    let site = site();
    site.write("dist/CNAME", "added.example");
    for text in ["# One", "# Two"] {
        site.write("content/old.md", text);
        run_build(&site);
        assert_eq!(site.read("dist/CNAME"), "added.example");
    }
    site.write("static/CNAME", "source.example");
    assert_contains(&run_build(&site), &["moved `CNAME`"]);
    assert_eq!(site.read("dist/CNAME"), "source.example");
    fs::remove_file(site.join("static/CNAME")).unwrap();
    assert!(!run_build(&site).contains("moved") && !site.join("dist/CNAME").exists());
}

#[test]
fn a_domain_that_the_owner_changed_in_the_output_is_kept() {
    let site = site();
    site.write("static/CNAME", "source.example");
    run_build(&site);
    site.write("dist/CNAME", "changed.example");
    fs::remove_file(site.join("static/CNAME")).unwrap();
    run_build(&site);
    assert_eq!(site.read("dist/CNAME"), "changed.example");
}

#[test]
fn a_note_names_the_added_files_that_were_removed_and_is_not_repeated() {
    let site = site();
    run_build(&site);
    site.write("dist/verify.html", "");
    site.write("dist/old/plan.pdf", "");
    site.write("dist/.hg/requires", "mine");
    fs::remove_file(site.join("content/old.md")).unwrap();
    assert_contains(&run_build(&site), &["dist: moved `old/plan.pdf`, `verify.html` from"]);
    assert!(!site.join("dist/old").exists() && site.join("dist/.hg/requires").exists());
    assert!(!run_build(&site).contains("moved"));
}

#[test]
fn an_added_file_is_moved_out_of_the_project_and_the_note_says_where() {
    let site = site();
    run_build(&site);
    for text in ["First draft.", "Second draft."] {
        site.write("dist/notes/thesis.txt", text);
        let report = run_build(&site);
        let folder = Path::new(suggested(&report, "site-gen/removed/"));
        assert_eq!(fs::read_to_string(folder.join("notes/thesis.txt")).unwrap(), text);
        assert!(!site.join("dist/notes").exists());
    }
    assert_eq!(site.files("../data").len(), 2);
}

#[test]
fn a_build_stops_if_an_added_file_cannot_be_moved() {
    let site = site();
    run_build(&site);
    site.write("../data", "A file is in the way.");
    site.write("dist/thesis.txt", "years of work");
    for _ in 0..2 {
        assert_contains(&run_cached(&site, "build --demos none", 2), &["thesis.txt", "move or delete it"]);
        assert_eq!(site.read("dist/thesis.txt"), "years of work");
    }
    fs::remove_file(site.join("dist/thesis.txt")).unwrap();
    run_build(&site);
}

#[test]
fn a_repository_with_other_files_is_still_refused() {
    let site = site();
    site.write("dist/.git/HEAD", "");
    site.write("dist/thesis.txt", "years of work");
    assert!(matches!(
        site_gen::build(&site.options(), &site_gen::Silent),
        Err(site_gen::Error::ForeignOutput { .. })
    ));
}

#[test]
fn the_marker_does_not_reveal_the_names_of_pages() {
    let site = site();
    site.write("content/surprise.md", "---\nunlisted: true\n---\n# Party\n");
    run_build(&site);
    assert!(site.join("dist/surprise").exists() && !site.read("dist/.site-gen").contains("surprise"));
}

#[test]
fn a_repositorys_settings_are_kept_and_other_hidden_files_get_advice_that_works() {
    let site = site();
    run_build(&site);
    let kept = ["dist/.gitattributes", "dist/.gitlab-ci.yml"];
    kept.iter().chain(&["dist/.domains", "dist/old/.htaccess"]).for_each(|name| site.write(name, "mine"));
    let report = run_build(&site);
    assert_contains(&report, &["moved `.domains`, `old/.htaccess` from", "`static/`"]);
    assert!(!report.contains("content folder"), "{report}");
    assert_eq!(kept.map(|name| site.read(name)), ["mine"; 2]);
}

#[cfg(unix)]
#[test]
fn the_output_folder_keeps_its_mode() {
    use std::os::unix::fs::PermissionsExt as _;
    let site = site();
    fs::create_dir(site.join("dist")).unwrap();
    fs::set_permissions(site.join("dist"), fs::Permissions::from_mode(0o2770)).unwrap();
    let permissions = || fs::metadata(site.join("dist")).unwrap().permissions();
    let before = permissions();
    run_build(&site);
    assert_eq!(permissions(), before);
}

#[cfg(unix)]
#[test]
fn a_terminal_in_a_checkout_stays_in_it() {
    let script = "git init -q -b pages dist; cd dist; site-gen build --config ../site.toml
        git branch --show-current; ls index.html";
    assert_eq!(in_repository(&site(), script), "pages\nindex.html\n");
}

#[cfg(unix)]
#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn the_manuals_recipe_publishes_from_two_clones_and_never_publishes_a_rejected_preview() {
    let manual = fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/../docs/publishing.md")).unwrap();
    let blocks = manual.split("```sh\n").skip(1).map(|block| block.split("```").next().unwrap());
    let [create, check_out, publish] =
        blocks.filter(|block| block.contains("gh-pages")).collect::<Vec<_>>()[..]
    else {
        panic!("the recipe has three steps")
    };
    let script = format!(
        "publish() {{\n{publish}}}
        git clone -q --bare . ../origin; git remote add origin \"$PWD/../origin\"; {create}{check_out} publish
        git clone -q ../origin ../second; cd ../second; echo Second >>content/index.md; {check_out} publish
        cd ../project; echo Third >>content/index.md; site-gen build; publish
        echo '[Rejected](gone.md)' >>content/index.md; site-gen build; publish || echo Refused"
    );
    let site = site();
    assert_contains(&in_repository(&site, &script), &["Refused"]);
    let history = git(&site, "../origin", "log -p gh-pages -- index.md");
    assert_contains(&history, &["+Second", "+Third"]);
    assert!(!history.contains("Rejected"), "{history}");
}

#[test]
fn a_foreign_output_folder_is_refused_before_any_work() {
    let site = sandbox(&[("content/README.md", "# Home\n"), ("dist/thesis.txt", "years of work")]);
    assert!(matches!(build(&site.options(), &Silent), Err(Error::ForeignOutput { .. })));
    assert_eq!(site.files("dist").len(), 1);
}

#[test]
fn an_output_folder_that_holds_the_content_is_refused() {
    let site = sandbox(&[("content/README.md", "# Home\n"), (".site-gen", "")]);
    let options = BuildOptions { out: Some(site.path().to_owned()), ..site.options() };
    assert!(matches!(build(&options, &Silent), Err(Error::OutputOverSource { .. })));
    assert!(site.join("content/README.md").exists());
}

#[test]
fn a_path_through_a_missing_folder_does_not_bypass_the_checks() {
    let site = site_with_readme("# Home\n");
    site.write("notes/mine.txt", "Mine.");
    for out in ["new/../content", "new/../notes"] {
        let output = output_of(site.path(), &["build", "--demos", "none", "--out", out]);
        assert_ne!(exit_code(&output), 0, "{out}");
    }
    assert_eq!([site.read("content/README.md"), site.read("notes/mine.txt")], ["# Home\n", "Mine."]);
}

#[cfg(unix)]
#[test]
fn a_symbolic_link_after_a_missing_folder_is_resolved() {
    let site = sandbox(&[("content/README.md", "# Home\n"), (".site-gen", "")]);
    std::os::unix::fs::symlink(site.path(), site.join("link")).unwrap();
    let options = BuildOptions { out: Some(site.path().join("new/../link")), ..site.options() };
    assert!(matches!(build(&options, &Silent), Err(Error::OutputOverSource { .. })));
}

#[test]
fn a_build_that_fails_leaves_the_last_output_as_it_was() {
    let site = sandbox(&[("content/README.md", "# Home\n")]);
    assert!(site.build_to_disk().files_written > 0);
    let before = site.files("dist");
    site.write("content/bad.md", b"# Bad\n\xFF\n");
    let report = site.build_to_disk();
    assert_eq!((report.errors(), report.files_written), (1, 0));
    assert_eq!(site.files("dist"), before);
}

#[test]
fn an_output_folder_inside_the_static_files_is_refused() {
    let site = site_with_readme("# Home\n");
    site.write("site.toml", "title = \"Home\"\n");
    site.write("static/notes.txt", "notes");
    for out in ["static/out", "static/new/../out"] {
        let output = output_of(site.path(), &["build", "--demos", "none", "--out", out]);
        let message = String::from_utf8_lossy(&output.stderr);
        assert!(exit_code(&output) != 0 && message.contains("would publish the previous one"), "{message}");
    }
    assert!(!site.join("static/out").exists());
    let output = output_of(site.path(), &["build", "--demos", "none", "--out", "static/.out"]);
    assert_eq!(exit_code(&output), 0, "a hidden folder is not published");
}

#[test]
fn the_error_for_an_occupied_output_folder_advises_only_another_folder() {
    let site = Project::of(&[("content/README.md", "# Bread\n"), ("content/rye/README.md", "# Rye\n")]);
    for folder in ["content", "content/rye"] {
        let printed = run(&site, &format!("build --demos none --out {folder}"), 2);
        assert!(printed.trim_end().ends_with("choose another folder with `--out`"), "{printed}");
    }
}

#[test]
fn an_output_folder_is_not_a_site() {
    let site = Project::of(&[("README.md", "# Bread\n")]);
    run(&site, "build --demos none", 0);
    assert_contains(&run(site.join("dist"), "check", 2), &["output of a build", "`..`"]);
}
