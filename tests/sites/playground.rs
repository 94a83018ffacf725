//! Tests the playground's pages, their links, and the cases in which the playground is rejected.

use site_gen::internal::{Builder, Generated, generate};
use site_gen::{Severity, Silent};
use whole_site_tests::Project;
use whole_site_tests::links::{dead, values};

const OVERVIEW: &str = "playground/index.html";
const RAFT: &str = "```demo\nid = \"raft-election\"\n```\n\n";
const CLOCKS: &str = "```demo\nid = \"clocks\"\n```\n\n";

/// Creates a site with two lessons and the playground enabled. The entries in `files` add files or replace the
/// defaults.
fn project(files: &[(&str, &str)]) -> Project {
    let folder = Project::of(&[]);
    folder.write("site.toml", "title = \"Course\"\nplayground = true\n");
    folder.write("content/README.md", "# Course\n\n[One](a.md) [Two](deep/b.md)\n");
    folder.write("content/a.md", format!("# One\n\n{RAFT}{RAFT}"));
    folder.write("content/deep/b.md", format!("# Two\n\n{CLOCKS}{RAFT}"));
    files.iter().for_each(|(name, text)| folder.write(name, text));
    folder
}

fn build(files: &[(&str, &str)]) -> Generated {
    project(files).generate()
}

fn page<'a>(site: &'a Generated, url: &str) -> &'a str {
    let errors: Vec<_> = site.report.diagnostics.iter().filter(|it| it.severity == Severity::Error).collect();
    assert!(errors.is_empty(), "{errors:#?}");
    std::str::from_utf8(&site.output.files[url]).unwrap()
}

fn playground_files(site: &Generated) -> Vec<&str> {
    site.output.files.keys().map(String::as_str).filter(|url| url.contains("playground/")).collect()
}

#[test]
fn the_overview_has_one_card_per_used_demo_with_its_lessons_in_reading_order() {
    let site = build(&[]);
    assert_eq!(
        playground_files(&site),
        ["playground/clocks/index.html", OVERVIEW, "playground/raft-election/index.html"]
    );
    let cards = page(&site, OVERVIEW).split("class=\"playground-card\"").skip(1);
    let links: Vec<Vec<String>> =
        cards.map(|card| values(card.split("</main>").next().unwrap(), "href").collect()).collect();
    assert_eq!(
        links,
        [
            vec![
                "raft-election/index.html",
                "../a/index.html#raft-election",
                "../deep/b/index.html#raft-election"
            ],
            vec!["clocks/index.html", "../deep/b/index.html#clocks"],
        ]
    );
    assert!(!page(&site, OVERVIEW).contains("data-demo="), "the overview starts no demo");
    assert_eq!(dead(&site.output), Vec::<String>::new());
}

#[test]
fn generated_and_written_navigations_link_to_the_overview() {
    let summary = ("content/SUMMARY.md", "- [Course](README.md)\n- [Two](deep/b.md)\n- [One](a.md)\n");
    for site in [build(&[]), build(&[summary])] {
        let entry = "<li><a href=\"../../playground/index.html\">Playground</a></li></ul>";
        assert!(page(&site, "deep/b/index.html").contains(entry));
        assert!(page(&site, OVERVIEW).contains("aria-current=\"page\">Playground</a>"));
        assert_eq!(page(&site, OVERVIEW).matches("aria-current=\"page\"").count(), 1);
    }
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn a_demo_page_links_to_every_guided_run_and_mission_and_each_link_opens() {
    let fences: Vec<_> = demos::demos::REGISTRY
        .iter()
        .map(|demo| format!("```demo\nid = \"{}\"\n```\n", demo.info().id))
        .collect();
    let site = build(&[("content/a.md", &format!("# One\n\n{}", fences.join("\n")))]);
    for demo in demos::demos::REGISTRY {
        let id = demo.info().id;
        let html = page(&site, &format!("playground/{id}/index.html"));
        assert!(html.contains(&format!("<figure class=\"demo\" id=\"{id}\"")));
        let links: Vec<_> = values(html, "href").filter(|link| link.starts_with("#demo:")).collect();
        let listed = demo.scenarios().len() - demo.run().map_or(0, |figure| figure.superseded_runs().len());
        let free_play = usize::from(demo.run().is_some());
        assert_eq!(links.len(), free_play + listed + demo.missions().len(), "{id}");
        for (_, better) in [("paxos", "overlap"), ("raft-log", "commit")].into_iter().filter(|it| it.0 == id)
        {
            let settings = values(html, "data-settings").next().unwrap();
            assert!(settings.contains(&format!("scenario={better}")), "{id} opens {settings}");
        }
        let mut player = demos::player::open(*demo, id, demos::figure::Settings::default(), None).unwrap();
        for link in links {
            assert!(player.restore(&link[1..]), "{link}");
        }
    }
}

#[test]
fn without_the_key_there_is_no_playground_and_its_url_is_free() {
    let off = ("site.toml", "title = \"Course\"\n");
    let site = build(&[off]);
    assert!(playground_files(&site).is_empty());
    assert!(!page(&site, "a/index.html").contains("Playground"));
    assert!(page(&build(&[off, ("content/playground.md", "# Swings\n")]), OVERVIEW).contains("Swings"));
}

#[test]
fn a_page_file_or_alias_at_a_url_of_the_playground_is_an_error() {
    for (name, text) in [
        ("playground.md", "# Swings\n"),
        ("playground/clocks.md", "# Sundials\n"),
        ("playground", "A file where the folder must be."),
        ("c.md", "---\naliases: [/playground/]\n---\n# Three\n"),
    ] {
        let problems = build(&[(&format!("content/{name}"), text)]).report.diagnostics;
        let mut conflicts =
            problems.iter().filter(|it| it.rule == "same-url" && it.severity == Severity::Error);
        let is_meant = |it: &site_gen::Diagnostic| {
            it.file.replace('\\', "/").ends_with(name) && it.message.contains("playground needs")
        };
        assert!(conflicts.any(is_meant), "{name}: {problems:#?}");
    }
}

#[test]
fn a_site_without_demos_says_so() {
    let site = build(&[("content/a.md", "# One\n"), ("content/deep/b.md", "# Two\n")]);
    assert_eq!(playground_files(&site), [OVERVIEW]);
    assert!(page(&site, OVERVIEW).contains("This site has no demos yet."));
}

#[test]
fn the_overview_appears_in_templates_that_know_nothing_of_it() {
    let site = build(&[
        ("templates/base.html", "<h1>{{ page.title }}</h1>{{ page.html | safe }}"),
        ("templates/page.html", "{% extends \"base.html\" %}"),
        ("templates/index.html", "{% extends \"base.html\" %}"),
    ]);
    let html = page(&site, OVERVIEW);
    assert!(html.starts_with("<h1>Playground</h1>") && html.contains("href=\"clocks/index.html\""), "{html}");
}

#[test]
fn each_language_has_its_own_playground() {
    let site = build(&[
        ("content/uk/README.md", "# Курс\n\n[Один](a.md)\n"),
        ("content/uk/a.md", &format!("# Один\n\n{RAFT}")),
    ]);
    let overview = page(&site, "uk/playground/index.html");
    assert!(overview.contains("<h1>Пісочниця</h1>"));
    assert!(overview.contains("href=\"../a/index.html#raft-election\">Один</a>"));
    assert!(overview.contains("href=\"../../playground/index.html\" lang=\"en\""));
    assert!(page(&site, "uk/playground/clocks/index.html").contains("<html lang=\"uk\""));
    assert!(!page(&site, OVERVIEW).contains("Один"));
    let dead: Vec<_> = dead(&site.output).into_iter().filter(|link| link.contains("playground/")).collect();
    assert_eq!(dead, Vec::<String>::new());
}

#[test]
fn a_warm_build_follows_edits_of_lessons_and_of_the_key() {
    let folder = project(&[]);
    let mut builder = Builder::default();
    builder.generate(&folder.options(), &Silent).unwrap();
    for (name, text, pages) in [
        ("content/a.md", format!("# Renamed\n\n{CLOCKS}"), 3),
        ("content/deep/b.md", "# Two\n".to_owned(), 2),
        ("site.toml", "title = \"Course\"\n".to_owned(), 0),
    ] {
        folder.write(name, text);
        let warm = builder.generate(&folder.options(), &Silent).unwrap();
        assert!(warm.output == generate(&folder.options(), &Silent).unwrap().output, "after editing {name}");
        assert_eq!(playground_files(&warm).len(), pages);
    }
}
