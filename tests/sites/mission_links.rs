//! Tests links from the text to a demo's missions and runs.

use site_gen::internal::Generated;
use whole_site_tests::Project;
use whole_site_tests::links::{dead, values};

const LOCK: &str = "```demo\nid = \"lock\"\n```\n\n";
const MISSION: &str = "#mission:lose-an-order-despite-lease-checks";

fn build(home: &str, lesson: &str) -> Generated {
    Project::of(&[
        ("site.toml", "title = \"Course\"\n"),
        ("content/README.md", &format!("# Course\n\n[Locks](locks.md)\n\n{home}")),
        ("content/locks.md", &format!("# Locks\n\n{lesson}")),
    ])
    .generate()
}

/// Returns a page's links to the mission, up to the figure's ID.
fn linked_figures(site: &Generated, url: &str) -> Vec<String> {
    let lock = demos::demos::REGISTRY.iter().find(|demo| demo.info().id == "lock").unwrap();
    let missions = lock.missions();
    let mission = missions.iter().find(|it| it.title == "Lose an order despite lease checks").unwrap();
    let state = format!(":seed=0;scenario={}", mission.id);
    let html = std::str::from_utf8(&site.output.files[url]).unwrap();
    values(html, "href").filter_map(|link| link.strip_suffix(&state).map(str::to_owned)).collect()
}

#[test]
fn a_mission_opens_in_the_nearest_figure_above_its_link_or_else_in_the_first() {
    let link = format!("[Try it]({MISSION})\n\n");
    let site = build(&format!("[Try it](locks.md{MISSION})\n"), &format!("{link}{LOCK}{LOCK}{link}{LOCK}"));
    assert_eq!(linked_figures(&site, "locks/index.html"), ["#demo:lock", "#demo:lock-2"]);
    assert_eq!(linked_figures(&site, "index.html"), ["locks/index.html#demo:lock"]);
    assert_eq!(dead(&site.output), Vec::<String>::new());
}

#[test]
fn a_link_to_an_unknown_mission_is_reported_with_the_missions_that_exist() {
    let showcase = "```demo\nid = \"lock\"\nshowcase = true\n```\n\n";
    for (lesson, hint) in [
        (format!("{LOCK}[Try it](#mission:win)\n"), MISSION),
        (format!("{showcase}[Try it]({MISSION})\n"), "link to a page that shows the mission's demo"),
    ] {
        let diagnostics = build("", &lesson).report.diagnostics;
        let found = diagnostics.iter().find(|it| it.message.contains("does not match any mission")).unwrap();
        assert!(found.hint.as_ref().unwrap().contains(hint), "{found:?}");
    }
}

#[test]
fn a_share_link_keeps_its_state_and_opens_in_the_figure_that_it_names() {
    let run = "#demo:lock-3:seed=0;scenario=free-play;do=6.310.o,w3-take-Order%20x;free";
    // The heading has the ID `lock`, so the figures are `lock-2` and `lock-3`.
    let site =
        build("[Play](locks.md#demo:lock:free)\n", &format!("## Lock\n\n[Look]({run})\n\n{LOCK}{LOCK}"));

    assert_eq!(site.report.diagnostics, []);
    for (url, link) in [("locks/index.html", run), ("index.html", "locks/index.html#demo:lock-2:free")] {
        let html = std::str::from_utf8(&site.output.files[url]).unwrap();
        assert!(values(html, "href").any(|found| found == link), "{url} lacks {link}");
    }
}

#[test]
fn a_share_link_to_a_missing_figure_is_reported_with_the_figures_that_exist() {
    for (figures, hint) in [(LOCK, "starts with `#demo:lock:`"), ("", "a page that shows the demo")] {
        let diagnostics = build("", &format!("{figures}[Play](#demo:paxos:free)\n")).report.diagnostics;
        let found = diagnostics.iter().find(|it| it.rule == "dead-anchor").unwrap();
        assert!(found.hint.as_ref().is_some_and(|text| text.contains(hint)), "{found:?}");
    }
}

#[test]
fn a_share_link_that_its_demo_cannot_open_is_reported() {
    for (state, reason) in [
        ("lock:scenario=pasue", "pasue"),
        ("lock:fencnig=true;free", "fencnig"),
        ("clocks:scenario=blnak", "blnak"),
    ] {
        let site =
            build(&format!("[Play](locks.md#demo:{state})\n"), &(LOCK.replace("lock", "clocks") + LOCK));
        let [found] = &site.report.diagnostics[..] else { panic!("{state}: {:?}", site.report.diagnostics) };
        assert!(found.rule == "dead-anchor" && found.message.contains(reason), "{found:?}");
    }
}
