//! The IDs of demos, the labels that pin them, and the links that name them.

use site_gen::Severity;
use site_gen::internal::Generated;

use crate::support::generated::{article, assert_shows, file_text, only, place, site};

/// A page with a copy of the lock demo for each label.
fn locks(text: &str, labels: &[&str]) -> Generated {
    let demos: String =
        labels.iter().map(|label| format!("\n\n```demo {label}\nid = \"lock\"\n```")).collect();
    site("", &format!("{text}{demos}"), &[])
}

fn figure_ids(site: &Generated) -> Vec<&str> {
    let figures = article(site, "index.html").split("<figure class=\"demo\"").skip(1);
    figures.map(|figure| figure.split(" id=\"").nth(1).unwrap().split('"').next().unwrap()).collect()
}

#[test]
fn a_label_in_the_form_of_a_generated_id_pins_it_and_other_figures_skip_it() {
    for (labels, ids) in [
        (["{#lock-3}", "", ""], ["lock-3", "lock", "lock-2"]),
        (["", "", "{#lock}"], ["lock-2", "lock-3", "lock"]),
        (["", "{#lock-2}", ""], ["lock", "lock-2", "lock-3"]),
        (["{#lock-1}", "{#lock-07}", "{#paxos-2}"], ["lock", "lock-2", "lock-3"]),
    ] {
        let site = locks("", &labels);
        assert_eq!(figure_ids(&site), ids);
        for label in labels.iter().filter(|label| !label.is_empty()) {
            let id = format!(" id=\"{}\"", label.trim_matches(['{', '#', '}']));
            assert_eq!(article(&site, "index.html").matches(&id).count(), 1, "{id}");
        }
    }
}

#[test]
fn links_to_the_id_that_a_pin_replaced_still_open_the_figure() {
    let site = locks("[See](#lock-2), [play](#demo:lock-2:free)", &["", "{#lock-7}"]);
    assert_shows(
        &site,
        "<span id=\"lock-2\"></span><figure class=\"demo\" data-former-id=\"lock-2\" id=\"lock-7\"",
    );
    assert_shows(&site, "href=\"#demo:lock-7:free\"");

    let site = locks("<a id=\"lock-2\"></a>", &["", "{#lock-7}"]);
    assert_eq!(article(&site, "index.html").matches("id=\"lock-2\"").count(), 1);
}

#[test]
fn a_repeated_pin_is_reported_on_its_line() {
    let site = locks("Two locks.", &["{#lock-4}", "{#lock-4}"]);
    let note = only(&site.report, "ignored-setting");
    assert_eq!((note.severity, place(note)), (Severity::Note, (9, 10)));
    assert_eq!(figure_ids(&site), ["lock-4", "lock"]);
}

#[test]
fn a_link_can_name_each_copy_of_a_demo_but_no_other() {
    assert_shows(&locks("[Second](#lock-2)", &["", ""]), "href=\"#lock-2\"");
    assert!(only(&locks("[Third](#lock-3)", &["", ""]).report, "dead-anchor").message.contains("#lock-3"));
}

#[test]
fn a_mistyped_flag_in_a_share_link_is_reported() {
    for state in ["free", "seed=2;free;", "try", ""] {
        assert_shows(&locks(&format!("[Play](#demo:lock:{state})"), &[""]), "Play");
    }
    for (state, hint) in [("fre", "`free`"), ("seed=2;Free", "`free`"), ("frozen", "`scenario=frozen`")] {
        let site = locks(&format!("[Play](#demo:lock:{state})"), &[""]);
        let warning = only(&site.report, "dead-anchor");
        assert_eq!(warning.severity, Severity::Warning);
        assert!(warning.hint.as_ref().unwrap().contains(hint), "{warning:?}");
    }
}

#[test]
fn the_playground_links_to_the_id_of_the_first_figure() {
    let site = site("playground = true", "```demo {#lock-2}\nid = \"lock\"\n```", &[]);
    assert!(file_text(&site, "playground/index.html").contains("href=\"../index.html#lock-2\""));
}
