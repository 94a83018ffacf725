//! Tests the previews of footnotes and glossary terms.

use site_gen::internal::Mount;
use whole_site_tests::browser::in_blink_and_webkit;
use whole_site_tests::{Project, served};

const ESCAPE: &str = "\u{e00c}";
const ENTER: &str = "\u{e007}";
const TAB: &str = "\u{e004}";

const IS_CLOSED: &str = "!document.querySelector('.preview')";

/// Returns a condition: the preview has `text`, is inside the window, and doesn't cover `link`.
fn shows(link: &str, text: &str) -> String {
    format!(
        "[...document.querySelectorAll('.preview:popover-open')].some((preview) => {{
           const [box, link] = [preview, document.querySelector('{link}')].map((it) => it.getBoundingClientRect());
           return preview.textContent.includes('{text}') && (box.top >= link.bottom || box.bottom <= link.top)
             && box.left >= 0 && box.top >= 0 && box.right <= innerWidth && box.bottom <= innerHeight;
         }})"
    )
}

#[test]
fn footnotes_and_terms_open_beside_their_links_in_both_directions_and_from_disk() {
    for language in ["en", "ar"] {
        let filler = "Water the beds.\n\n".repeat(40);
        let page = format!(
            "# Garden\n\n[Mulch](terms.md#mulch) helps.[^a] [Next](terms.md)\n\n{filler}[^a]: {}",
            "A long note. ".repeat(200)
        );
        let project = Project::of(&[
            ("site.toml", &format!("language = '{language}'")),
            ("content/index.md", &page),
            ("content/terms.md", "---\nglossary: true\n---\n# Terms\n\n## Mulch\n\nA layer of straw.\n"),
        ]);
        let site = project.generate();
        site.output.write(&project.join("dist")).unwrap();
        let server = served(&site.output, Mount::untouched("docs"));
        let urls =
            &[server.url().to_string(), format!("file://{}/index.html", project.join("dist").display())];

        in_blink_and_webkit(|browser| async move {
            browser.resize_viewport(500, 600).await;
            for url in urls {
                browser.open(url).await;
                assert_eq!(browser.script("return typeof bookPreview").await, "undefined");

                for (link, text) in
                    [("a[data-preview^=_term]", "A layer"), (".footnote-reference a", "A long note")]
                {
                    browser.click(link).await;
                    browser.until(&shows(link, text)).await;
                    browser.click(link).await;
                    browser.until(IS_CLOSED).await;

                    browser.press(ENTER).await;
                    browser.until(&shows(link, text)).await;
                    browser.press(ESCAPE).await;
                    browser.until(&format!("{IS_CLOSED} && document.activeElement.matches('{link}')")).await;
                }

                // Tab leads to the button that closes the preview, and then to the link after the footnote's.
                browser.press(ENTER).await;
                browser.until("document.activeElement.matches('.preview *')").await;
                browser.press(&TAB.repeat(2)).await;
                browser.until(&format!("{IS_CLOSED} && document.activeElement.textContent === 'Next'")).await;
                assert_eq!(browser.url().await, *url);
                browser.expect_no_complaint(url).await;
            }
        });
    }
}
