//! Tests tab groups: their titles, selection, and linking.

use super::{attributes, home_html};
use crate::support::minimal_theme::{HUGO_PAGE, check, check_in};
use crate::support::site_in_memory::{assert_contains, built, native};

/// Builds a one-page site, and returns the labels of the tabs that are initially selected.
fn selected_tabs(name: &str, page: &str) -> Vec<String> {
    let site = built(&[(name, &format!("# Home\n\n{page}\n"))]);
    let html = site.text("index.html");
    assert!(!html.contains("<!--"), "{html}");
    let labels = html.split(" checked><label").skip(1).map(|rest| rest.split_once("</label>").unwrap().0);
    labels.map(|label| label.rsplit('>').next().unwrap().to_owned()).collect()
}

#[test]
fn tabs_are_linked_by_their_key_or_by_the_site() {
    let group = |key: &str| {
        format!(
            "<Tabs{key}>\n<TabItem label=\"A\">\na\n</TabItem>\n<TabItem label=\"B\">\nb\n</TabItem>\n</Tabs>\n\n"
        )
    };
    let groups =
        [" ", " groupId=\"os\"", " syncKey={'pkg'}"].map(group).concat() + ":::tabs key:ab\n== A\na\n:::";
    let html = home_html("", &groups);
    assert_eq!(attributes(&html, "data-link"), ["os", "pkg", "ab"]);
    assert_eq!(
        (html.matches("assets/tabs-").count(), html.matches("type=\"radio\" name=\"_tabs").count()),
        (1, 7)
    );
    assert_eq!(attributes(&home_html("linked_tabs = true", &groups), "data-link"), ["", "os", "pkg", "ab"]);
    assert!(!home_html("", &group("")).contains("assets/tabs-"));
}

#[test]
fn an_npm_block_gets_tabs_for_other_package_managers() {
    let script = "npm i -D buoy\nnpm install\nnpm i -g buoy && npx buoy -D\nnpm run dev -- --open\nnpm audit";
    let site = native("", &format!("```sh npm2yarn\n{script}\n```"), &[]).passing_strict();
    assert_contains(
        &site.words("index.html").replace("&amp;", "&"),
        &[
            "npm npm i -D buoy",
            "Yarn yarn add --dev buoy yarn install yarn global add buoy && yarn dlx buoy -D yarn run dev --open npm audit",
            "pnpm pnpm add --save-dev buoy pnpm install pnpm add -g buoy && pnpm dlx buoy -D",
            "Bun bun add --dev buoy",
        ],
    );
}

#[test]
fn the_tab_that_the_author_chose_is_selected() {
    let tabs = |group: &str, second: &str, inside: &str| {
        format!(
            "<Tabs{group}>\n<TabItem value=\"a\">\n\n{inside}\n\n</TabItem>\n<TabItem value=\"b\"{second}>\n\nTwo.\n\n</TabItem>\n</Tabs>"
        )
    };
    let values = "\n  defaultValue=\"b\"\n  values={[\n    {label: 'Ebb', value: 'a'},\n    {label: 'Flood', value: 'b'},\n  ]}";
    for (page, expected) in [
        (tabs("", "", "One."), &["a"][..]),
        (tabs(values, "", "One."), &["Flood"]),
        (tabs(" defaultValue={'b'}", " label=\"Flood\"", "One."), &["Flood"]),
        (tabs("", " default", "One."), &["b"]),
        (tabs("", " default={false}", "One."), &["a"]),
        (tabs("", " label=\"The default one\"", "One."), &["a"]),
        (tabs(" defaultValue=\"a\"", " default", "One."), &["a"]),
        (tabs("", "", &tabs("", " default", "One.")), &["a", "b"]),
    ] {
        assert_eq!(selected_tabs("index.mdx", &page), expected, "{page}");
    }
    for page in [
        "=== \"Ebb\"\n\n    One.\n\n===+ \"Flood\"\n\n    Two.",
        "/// tab | Ebb\nOne.\n///\n\n/// tab | Flood\n    select: True\n\nTwo.\n///",
    ] {
        assert_eq!(selected_tabs("index.md", page), ["Flood"], "{page}");
    }
}

#[test]
fn tabs_have_their_titles_wherever_those_are_written() {
    let titles = ["One</label>", "Two</label>"];
    check(
        "::::tabs\n=== One\n:::tabs\n== Two\na\n== Three\nb\n:::\n=== Four\nc\n::::\n",
        &titles,
        &["=="],
        &[],
    );
    check(
        "<Tabs values={[{ label: 'One', value: 'a' }]}>\n<TabItem value=\"a\">\na\n</TabItem>\n<TabItem value=\"Two\">\nb\n</TabItem>\n</Tabs>\n",
        &titles,
        &[],
        &[],
    );
    check("== One\n", &["== One"], &[], &[]);
}

#[test]
fn a_tab_with_a_language_holds_code_unless_it_is_said_to_hold_text() {
    let tabs = |pane: &str, tab: &str| {
        format!(
            "{{{{< tabpane {pane} >}}}}\n  {{{{< tab header=\"File:\" disabled=true />}}}}\n  {{{{< tab {tab} >}}}}\n    \
             *one* <two>\n  {{{{< /tab >}}}}\n{{{{< /tabpane >}}}}\n\n**after**\n"
        )
    };
    for (pane, tab) in
        [("", "header=A lang=text"), ("lang=text", "header=A"), ("langEqualsHeader=true", "Text")]
    {
        check_in(
            HUGO_PAGE,
            &tabs(pane, tab),
            &[">*one* &lt;two&gt;", "File:", "<strong>after"],
            &["<em>", "{{"],
            &[],
        );
    }
    check_in(
        HUGO_PAGE,
        &tabs("text=true", "header=A lang=en").replace(" <two>", ""),
        &["<em>one"],
        &["<pre"],
        &[],
    );
}
