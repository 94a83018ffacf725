//! Tests that anchors and share links follow content that has moved to another page.

use site_gen::internal::Mount;
use whole_site_tests::browser::in_browser;
use whole_site_tests::exercises::{options, project};
use whole_site_tests::served;

const OLD: &str = "module-1-one/index.html";
const NEW: &str = "deeper/more/index.html";
const ALL: &str = "all/index.html";

/// Each URL, as a page and a fragment, and the URL that it leads to. The old page used to have the figures of the
/// scenarios `election`, `split-vote`, and `partition`, in that order, and a figure of Paxos.
const CASES: [(&str, &str, &str, &str); 11] = [
    (OLD, "kept", OLD, "kept"),
    (OLD, "café", NEW, "caf%C3%A9"),
    (ALL, "c1-café", NEW, "caf%C3%A9"),
    (
        OLD,
        "demo:raft-election:seed=0;scenario=election;at=3",
        NEW,
        "demo:raft-election:seed=0;scenario=election;at=3",
    ),
    (OLD, "demo:raft-election-2:scenario=split-vote", OLD, "demo:raft-election:scenario=split-vote"),
    (OLD, "demo:raft-election-3:scenario=partition", NEW, "demo:raft-election-2:scenario=partition"),
    (OLD, "demo:raft-election-3:scenario=rejoin", OLD, "demo:raft-election:scenario=rejoin"),
    (OLD, "demo:paxos:seed=4", NEW, "demo:paxos:seed=4"),
    (OLD, "demo:unknown:seed=4", OLD, "demo:unknown:seed=4"),
    (ALL, "demo:c1-raft-election-2:scenario=split-vote", ALL, "demo:c1-raft-election:scenario=split-vote"),
    (ALL, "demo:c1-raft-election-3:scenario=partition", NEW, "demo:raft-election-2:scenario=partition"),
];

#[test]
fn anchors_and_share_links_are_forwarded_under_a_sub_path_and_from_disk() {
    let raft =
        |scenario: &str| format!("```demo\nid = \"raft-election\"\nscenario = \"{scenario}\"\n```\n\n");
    let old = format!("# One\n\n## Kept\n\n{}", raft("split-vote"));
    let new = format!(
        "---\nmoved_from: ../module-1-one.md\n---\n# More\n\n## Café\n\n{}{}```demo\nid = \"paxos\"\n```\n",
        raft("election"),
        raft("partition")
    );
    let root = project(&[("content/module-1-one.md", &old), ("content/deeper/more.md", &new)]);
    let site = site_gen::internal::generate(&options(&root), &site_gen::Silent).unwrap();
    site.output.write(&root.path().join("dist")).unwrap();
    let server = served(&site.output, Mount::untouched("docs/v1"));
    let bases = [server.url(), format!("file://{}/dist/", root.path().display())];
    in_browser(|browser| async move {
        for base in bases {
            for (page, fragment, new_page, new_fragment) in CASES {
                let has_arrived = format!("location.href === '{base}{new_page}#{new_fragment}'");
                browser.open(&format!("{base}{page}#{fragment}")).await;
                browser.until(&has_arrived).await;
                browser.open(&format!("{base}{page}")).await;
                browser.script(&format!("setTimeout(() => (location.hash = '{fragment}'))")).await;
                browser.until(&has_arrived).await;
            }
            // A reader who has switched the figure to another scenario stays on the page after a reload.
            let switched = "#demo:raft-election:scenario=partition";
            browser.open(&format!("{base}{OLD}")).await;
            browser.script(&format!("history.replaceState(null, '', '{switched}')")).await;
            browser.reload().await;
            assert_eq!(browser.url().await, format!("{base}{OLD}{switched}"));
            browser.expect_no_complaint(&base).await;
        }
    });
}

#[test]
fn share_links_find_pinned_figures_that_differ_only_in_their_ids() {
    let lock = |label: &str| format!("```demo {label}\nid = \"lock\"\n```\n\n");
    let old = format!("# One\n\n{}{}", lock(""), lock("{#lock-3}"));
    let new = format!("---\nmoved_from: ../module-1-one.md\n---\n# More\n\n{}", lock("{#lock-2}"));
    let root = project(&[("content/module-1-one.md", &old), ("content/deeper/more.md", &new)]);
    let site = site_gen::internal::generate(&options(&root), &site_gen::Silent).unwrap();
    let server = served(&site.output, Mount::untouched("docs/v1"));
    let base = server.url();

    in_browser(|browser| async move {
        for (page, figure, new_page, new_figure) in [
            (OLD, "lock-2", NEW, "lock-2"),
            (OLD, "lock-3", OLD, "lock-3"),
            (ALL, "c1-lock-2", NEW, "lock-2"),
        ] {
            browser.open(&format!("{base}{page}#demo:{figure}:seed=4")).await;
            browser.until(&format!("location.href === '{base}{new_page}#demo:{new_figure}:seed=4'")).await;
        }
    });
}
