//! Tests that symbolic links expose no hidden, withheld, or outside files.

#[cfg(unix)]
use crate::support::Project;
#[cfg(unix)]
use crate::support::generated::{all_rules, holds, with_symlinks};
#[cfg(unix)]
use crate::support::migrated::HUGO;
#[cfg(unix)]
use crate::support::minimal_theme::{page, rules};
#[cfg(unix)]
use crate::support::samples::sandbox;

#[cfg(unix)]
#[test]
fn symbolic_links_cannot_expose_hidden_files() {
    let text = "# A\n\n[x](a.txt) [y](g/config) [z](b.md)";
    let files =
        [("README.md", text), (".env", "hush-hush"), (".git/config", "hush-hush"), (".x/b.md", "hush-hush")];
    let site = with_symlinks(&files, &[("a.txt", ".env"), ("g", ".git"), ("b.md", ".x/b.md")]);
    assert!(!holds(&site, "hush-hush") && all_rules(&site).contains(&"symlink"));
    let files = [("docusaurus.config.js", ""), ("docs/a.md", "# A"), (".private/current/a.md", "hush-hush")];
    assert!(!holds(
        &with_symlinks(&files, &[("i18n/uk/docusaurus-plugin-content-docs", "../../.private")]),
        "hush-hush"
    ));
}

#[cfg(unix)]
#[test]
fn folders_that_link_each_other_twice_do_not_double_the_site() {
    let links =
        (0..11).flat_map(|n| ["a", "b"].map(|name| (format!("d{n}/{name}"), format!("../d{}", n + 1))));
    let links: Vec<_> = links.collect();
    let links: Vec<_> = links.iter().map(|(name, target)| (name.as_str(), target.as_str())).collect();
    let site = with_symlinks(&[("README.md", "# A"), ("d11/x.md", "# X")], &links);
    assert!(site.report.pages < 300 && all_rules(&site).contains(&"symlink"), "{}", site.report.pages);
}

#[cfg(unix)]
#[test]
fn a_symbolic_link_to_a_withheld_page_is_withheld() {
    let project =
        Project::of(&[HUGO, ("content/a.md", ""), ("NEWS.md", "---\ndate: 2099-01-01\n---\nquokka")]);
    project.symlink("content/news.md", "../NEWS.md");
    project.build(&[]);
    assert_eq!(project.files_with("quokka"), [""; 0]);
}

#[cfg(unix)]
#[test]
fn symbolic_links_out_and_in_a_circle_are_reported_and_nothing_behind_them_is_published() {
    use std::os::unix::fs::symlink;
    let secret = Project::of(&[("secret.md", "# Secret\n")]);
    let site = sandbox(&[("content/README.md", "# Home\n"), ("content/a/page.md", "# Page\n")]);
    symlink(secret.path(), site.join("content/out")).unwrap();
    symlink(site.join("content"), site.join("content/a/round")).unwrap();
    let report = site.build_to_disk();
    assert_eq!(report.diagnostics.iter().filter(|diagnostic| diagnostic.rule == "symlink").count(), 2);
    assert_eq!(report.pages, 3);
    assert!(site.files("dist").iter().all(|(_, bytes)| !bytes.windows(6).any(|window| window == b"Secret")));
}

#[cfg(unix)]
#[test]
fn no_symbolic_link_makes_secrets_the_content_or_the_configuration() {
    for (link, target, beside) in [
        ("content", ".git", "README.md"),
        ("website/content", "../../outside", "website/hugo.toml"),
        ("mkdocs.yml", "../outside/config", "docs/index.md"),
    ] {
        let secret = "site_name: secret";
        let root = Project::of(&[(beside, ""), (".git/config", secret), ("../outside/config", secret)]);
        root.symlink(link, target);
        let files = root.generate().output.files;
        assert!(files.values().all(|bytes| !String::from_utf8_lossy(bytes).contains("secret")), "{link}");
    }
}

#[cfg(unix)]
#[test]
fn a_symbolic_link_is_followed_to_a_page_of_the_project_and_to_nothing_else() {
    for (target, is_followed) in
        [("README.md", true), (".notes.md", false), ("key.txt", false), ("../other.md", false)]
    {
        let root = Project::of(&[("site.toml", ""), ("content/a.md", "# A"), (target, "# Linked")]);
        root.symlink("content/index.md", root.join(target));
        let site = root.generate();
        assert_eq!(page(&site, "").contains("Linked"), is_followed, "{target}");
        assert_eq!(rules(&site).contains(&"symlink"), !is_followed, "{target}");
    }
}

#[cfg(unix)]
#[test]
fn no_folder_that_is_found_by_its_name_leads_out_of_the_project() {
    for link in ["content/en", "docs/.vitepress"] {
        let root = Project::of(&[("../outside/config.json", r#"{ "title": "s3cret" }"#)]);
        root.symlink(link, root.join("../outside"));
        let files = root.generate().output.files;
        assert!(files.values().all(|bytes| !String::from_utf8_lossy(bytes).contains("s3cret")), "{link}");
    }
}
