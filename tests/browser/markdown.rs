//! Tests the layout and behavior of rendered Markdown that can be checked only in a browser. None of these pages has a
//! demo.

use serde_json::{Value, json};
use site_gen::internal::{Mount, Server};
use whole_site_tests::Project;
use whole_site_tests::browser::in_browser;
use whole_site_tests::served;

const MKDOCS: &str = "site_name: Site\ndocs_dir: content\nmarkdown_extensions: [pymdownx.arithmatex]\n";
const IMAGE: &str = "<svg xmlns='http://www.w3.org/2000/svg' width='400' height='200'/>";

/// Serves a site with one page, and returns the server and that page's URL.
fn serve(markdown: &str) -> (Server, String) {
    let site = Project::of(&[
        ("mkdocs.yml", MKDOCS),
        ("site.toml", "layout = 'book'"),
        ("content/index.md", markdown),
        ("content/a.svg", IMAGE),
    ])
    .generate();
    let server = served(&site.output, Mount::untouched("docs"));
    let url = server.url().to_string();
    (server, url)
}

/// A script that collects the text and bounding rectangle of each visible text node in the article into `boxes`.
const TEXT_BOXES: &str = "
    const walker = document.createTreeWalker(document.querySelector('.prose'), NodeFilter.SHOW_TEXT);
    const boxes = [];
    while (walker.nextNode()) {
      const range = document.createRange();
      range.selectNode(walker.currentNode);
      const text = walker.currentNode.data.trim();
      const box = range.getBoundingClientRect();
      if (text && box.width) boxes.push({ text, box });
    }";

#[test]
fn text_after_html_stays_in_the_text_column() {
    let loose = "<img src=a.svg alt=a>\nCaption\n\nText\n\n<div>Box</div>\nAfter\n\nText\n\n<br>\nA <b>bold</b> word\n";
    let (_server, url) = serve(&format!("# Title\n\nText\n\n{loose}\n## Exercise\n\n{loose}"));
    in_browser(|browser| async move {
        browser.resize(1400, 900).await;
        browser.open(&url).await;
        let script = format!(
            "{TEXT_BOXES}
             const column = document.querySelector('.prose > p').getBoundingClientRect();
             const outside = boxes.filter(({{ box }}) => box.left < column.left - 1 || box.right > column.right + 1);
             const bottom = (word) => Math.round(boxes.find(({{ text }}) => text === word).box.bottom);
             return [outside.map(({{ text }}) => text), bottom('bold') === bottom('word')]"
        );
        assert_eq!(browser.script(&script).await, json!([[], true]));
    });
}

#[test]
fn images_have_their_size_and_text_flows_around_them() {
    let (_server, url) = serve(
        "# Title\n\nA <img src=a.svg alt=percent width=25%> <img src=a.svg alt=height height=40>\n\n\
         <img src=a.svg alt=right width=200 align=right>\n\nBeside\n\n## Below\n",
    );
    in_browser(|browser| async move {
        browser.resize(1400, 900).await;
        browser.open(&url).await;
        browser.until("[...document.images].every((image) => image.complete)").await;
        let script = format!(
            "{TEXT_BOXES}
             const image = (alt) => document.querySelector(`[alt=${{alt}}]`).getBoundingClientRect();
             const word = (word) => boxes.find(({{ text }}) => text === word).box;
             const column = document.querySelector('.prose > p').getBoundingClientRect();
             return [
               Math.round(100 * image('percent').width / column.width), image('height').height, image('height').width,
               Math.round(column.right - image('right').right),
               word('Beside').top < image('right').bottom, word('Below').top > image('right').bottom,
             ]"
        );
        assert_eq!(browser.script(&script).await, json!([25, 40, 80, 0, true, true]));
    });
}

#[test]
fn a_link_opens_the_tabs_around_its_target() {
    let (_server, url) = serve(
        "# Title\n\n[Go](#deep)\n\n=== \"A\"\n\n    a\n\n=== \"B\"\n\n    === \"C\"\n\n        c\n\n    === \"D\"\n\n        ## Deep\n",
    );
    in_browser(|browser| async move {
        let is_visible = "document.getElementById('deep').checkVisibility()";
        browser.open(&format!("{url}#deep")).await;
        assert_eq!(browser.script(&format!("return {is_visible}")).await, Value::Bool(true));
        // The link must also work on the second click, which doesn't change the URL.
        browser.open(&url).await;
        for _ in 0..2 {
            browser.click(".tabs > label").await;
            browser.until(&format!("!{is_visible}")).await;
            browser.click(".prose a[href='#deep']").await;
            browser.until(is_visible).await;
        }
    });
}

#[test]
fn nothing_is_cut_off_in_print() {
    let row = |cell: &str| format!("|{}\n", format!("{cell}|").repeat(12));
    let sum = "a_1 x^2 + ".repeat(24);
    let (_server, url) = serve(&format!(
        "# Title\n\n{}\n\n{}{}{}\n$${sum}z$$\n\n- $$\\begin{{align}} y &= {sum}z \\end{{align}}$$\n\nIn ${sum}z$ line.\n\n<pre>{}</pre>\n",
        "Some prose. ".repeat(40),
        row("heading_number"),
        row("-"),
        row("`some_long_value`"),
        "word ".repeat(60),
    ));
    in_browser(|browser| async move {
        // Use the size of the text area of an A4 page.
        browser.become_phone(628, 900).await;
        browser.open(&url).await;
        browser.script("dispatchEvent(new Event('beforeprint'))").await;
        browser.become_paper().await;
        let script = format!(
            "{TEXT_BOXES}
             return [boxes.length > 200, boxes.filter(({{ box }}) => box.left < -1 || box.right > 629).length]"
        );
        assert_eq!(browser.script(&script).await, json!([true, 0]));
    });
}

#[test]
fn linked_tabs_switch_together_without_moving_and_are_remembered() {
    let group = |lines: usize| {
        let long = "Line\n\n".repeat(lines);
        format!(
            "<Tabs groupId=\"os\">\n<TabItem label=\"A\">\nShort\n</TabItem>\n<TabItem label=\"B\">\n{long}</TabItem>\n</Tabs>\n\n"
        )
    };
    let filler = "Text\n\n".repeat(30);
    let (_server, url) = serve(&format!("# Title\n\n{filler}{}{}{filler}", group(20), group(1)));
    in_browser(|browser| async move {
        browser.open(&url).await;
        let checked = "[...document.querySelectorAll('.tabs > :checked')].map((radio) => radio.id)";
        let script = format!(
            "const label = document.querySelector('[for=\"_tab-2-2\"]');
             label.scrollIntoView({{ block: 'center', behavior: 'instant' }});
             const before = label.getBoundingClientRect().top;
             label.click();
             return [{checked}, Math.abs(label.getBoundingClientRect().top - before) < 2]"
        );
        assert_eq!(browser.script(&script).await, json!([["_tab-1-2", "_tab-2-2"], true]));
        browser.open(&format!("{url}?again")).await;
        assert_eq!(browser.script(&format!("return {checked}")).await, json!(["_tab-1-2", "_tab-2-2"]));
        browser.script("localStorage.clear()").await;
    });
}

#[test]
fn copy_leaves_out_line_numbers_prompts_and_output() {
    let (_server, url) = serve("# Title\n\n```js linenums\na\nb\n```\n\n```console\n$ tide\nhigh\n```\n");
    in_browser(|browser| async move {
        browser.open(&url).await;
        let script = "const copied = [];
             navigator.clipboard.writeText = async (text) => copied.push(text);
             for (const button of document.querySelectorAll('.copy')) button.click();
             return [copied, getComputedStyle(document.querySelector('[data-line]'), '::before').content]";
        assert_eq!(browser.script(script).await, json!([["a\nb", "tide"], "\"1\""]));
    });
}

#[test]
fn tabs_after_a_line_number_are_equally_wide() {
    let (_server, url) = serve("# Title\n\n```text linenums\na\n\ta\n\t\ta\n```\n");
    in_browser(|browser| async move {
        browser.open(&url).await;
        let script =
            "const [zero, one, two] = [...document.querySelectorAll('[data-line]')].map((number, tabs) => {
               const range = new Range();
               range.setStart(number.nextSibling, tabs);
               range.setEnd(number.nextSibling, tabs + 1);
               return range.getBoundingClientRect().left;
             });
             return one > zero && Math.abs(one - zero - (two - one)) < 1";
        assert_eq!(browser.script(script).await, true);
    });
}
