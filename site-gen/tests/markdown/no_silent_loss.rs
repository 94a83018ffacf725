//! Property: every word of a page's visible source text reaches the output, or a diagnostic covers it.
//!
//! A page is a random nesting of the templates below, in which each `@` becomes a unique word. A diagnostic covers a
//! word if it is about lost content and points at the word's line. `FUZZ=500` tries that many pages per dialect.

use std::collections::BTreeSet;

use demos::sim::Rng;
use site_gen::Diagnostic;

use crate::support::page::{File, HUGO_CONFIG, MKDOCS_CONFIG, PLAIN, VITEPRESS_CONFIG, build, html_of};

/// Templates for inline content. A random one replaces each `~` in a block template.
const PHRASES: &[&str] = &[
    "@",
    "@ @",
    "*@* **@**",
    "`@`",
    "`@ | @`",
    "@ | @",
    "[@](https://a.example)",
    "![@](a.png)",
    "[@][@]",
    "[@]",
    "<b>@</b>",
    "<kbd>@</kbd> @",
    "@ <@> @",
    "@ <Your @> @",
    "@ List<X@> @",
    "@ < @ > @",
    "@ <title> @",
    "@ <select> @",
    "@ <svg> @",
    "@ <template> @",
    "@ <button>@</button>",
    "@ <!-- note --> @",
    "@ {@} @",
    "@ {{ @ }} @",
    "@ $5 @ $6 @",
    "@ $\\text{@}$",
    "@ :tada: @",
    "@ ==@== ^^@^^",
    "@ <Badge text=\"@\" />",
    "@ <Term>@</Term>",
    "@ \\* @ &amp; @",
    "@ {{< kbd @ >}}",
    "@ {{< term >}}@{{< /term >}}",
    "@ {% @ %}",
    "@<br>@",
    "import @ @",
    "export @ @",
];

/// Templates for leaf blocks, which contain no other blocks.
const LEAVES: &[&str] = &[
    "~",
    "~\n~",
    "## ~",
    "### @ {@}",
    "@\n---",
    "- ~\n- ~",
    "1. ~",
    "- [ ] ~",
    "@\n: ~",
    "```\n@\n```",
    "```js title=\"@\"\n@\n```",
    "| @ | @ |\n|---|---|\n| ~ | ~ |",
    "@ | @\n--|--\n@ | @ | @",
    "| @ |\n|--|\n| @ |\n~",
    "<div>@</div>\n@",
    "<br>\n@ <i>@</i>",
    "<img src=\"a.png\" alt=\"@\">\n@",
    "<table><tr><td>@<td>@</table>",
    "<details><summary>@</summary>~</details>",
    "<p>@ <a @</p>",
    "<!-- note -->@",
    "<div><script>a <b && c</script>@</div>",
    "<title>\n\n@",
    "<h2>@</h2>\n@",
    "# @",
    "<h1>@</h1>",
    "## @ {@, @}",
    "**@**: @",
    "> **Time**: @\n> **@**: @",
    "<pre>\n@\n\n@\n</pre>",
    "<ul><li>@<li>@</ul>",
    "<iframe src=\"https://a.example\"></iframe>@",
    "<figure><img src=a.png alt=@><figcaption>@</figcaption></figure>",
    "!!! note \"@\" @",
    "::: tip @ {@}\n@\n:::",
    "{{< tab \"@\" >}}@{{< /tab >}}",
    "@\n{: .a }\n@",
    "    @",
    "import A from 'a'\n\n@",
    "$$\n\\text{@}\n$$",
    "> [!NOTE] @\n> ~",
    "> [!TIP]\n> @\n> ===",
    "> **Note**\n> ---\n> @",
    "> **Note**\n~",
    "::: tip @ :::",
    "{{< figure src=\"a.png\" title=\"@\" caption=\"@ \\\"@\\\" @\" attr=\"@\" >}}",
    "{{< highlight sh >}}\n@\n{{< /highlight >}} @",
    "{{< card title=\"@\" subtitle=\"@\" >}}",
    "<LinkCard title=\"@\" description=\"@\" href=\"https://a.example\" />",
    "<Aside>@</Aside> @",
    "{{% note %}}@{{% /note %}} @",
    "/// details\n<summary>@</summary> @\n///",
];

/// Templates for blocks that contain other blocks. Each has the text before the inner blocks, the prefix of their
/// lines, and the text after them.
const CONTAINERS: &[[&str; 3]] = &[
    ["> @\n>\n", "> ", ""],
    ["- @\n\n", "  ", ""],
    ["!!! note \"@\"\n\n", "    ", ""],
    ["??? tip \"@\"\n", "    ", ""],
    ["=== \"@\"\n\n", "    ", ""],
    ["::: warning @\n", "", "\n:::"],
    [":::info[@]\n\n", "", "\n\n:::"],
    ["::: details @\n", "", "\n:::"],
    ["::: steps @\n", "", "\n:::"],
    [":::tabs\n== @\n", "", "\n:::"],
    ["/// note | @\n", "", "\n///"],
    ["/// caption\n", "", "\n///"],
    ["`````admonish tip title=\"@\"\n", "", "\n`````"],
    ["<details>\n<summary>@</summary>\n", "", "\n</details>"],
    ["<div markdown>\n\n", "", "\n\n</div>"],
    ["<Tabs>\n<TabItem label=\"@\">\n", "", "\n</TabItem>\n</Tabs>"],
    ["<Card title=\"@\" description=\"@\">\n", "", "\n</Card>"],
    ["<Wrapper>\n\n", "", "\n\n</Wrapper>"],
    ["{{< callout title=\"@\" >}}\n", "", "\n{{< /callout >}}"],
    ["{{% columns %}}\n", "", "\n{{% /columns %}}"],
    ["{% hint style=\"tip\" %}\n", "", "\n{% endhint %}"],
    ["## Quiz\n\n@?\n\n1. @\n2. @\n\n<details>\n<summary>@</summary>\n\n", "", "\n\n</details>"],
];

/// The diagnostic rules that report content missing from the output.
const LOSS_RULES: [&str; 4] = ["unsupported", "raw-html", "math", "unbalanced-tag"];

const MDBOOK_CONFIG: File<'_> = ("book.toml", "[book]\nsrc = 'content'\n");

const DOCUSAURUS_CONFIG: File<'_> = ("docusaurus.config.js", "");

fn pick<'a, T>(random: &mut Rng, from: &'a [T]) -> &'a T {
    &from[usize::try_from(random.within(&(0..=from.len() as u64 - 1))).unwrap()]
}

/// Generates one to three random block templates, nested at most `depth` levels deep.
fn blocks(random: &mut Rng, depth: usize) -> String {
    let count = random.within(&(1..=3));
    let blocks = (0..count).map(|_| {
        if depth == 0 || random.within(&(0..=2)) > 0 {
            let parts = pick(random, LEAVES).split('~').map(str::to_owned);
            return parts.reduce(|text, part| text + *pick(random, PHRASES) + &part).unwrap();
        }
        let [before, prefix, after] = pick(random, CONTAINERS);
        let inside = blocks(random, depth - 1).replace('\n', &format!("\n{prefix}"));
        format!("{before}{prefix}{inside}{after}")
    });
    blocks.collect::<Vec<_>>().join("\n\n")
}

/// Generates the Markdown page for a seed. Its unique words are `w0x`, `w1x` and so on.
fn page(seed: u64) -> String {
    let template = blocks(&mut Rng::new(seed), 2);
    let mut parts = template.split('@');
    let start = format!("# Title\n\nIntroduction.\n\n{}", parts.next().unwrap());
    parts.enumerate().fold(start, |text, (number, part)| format!("{text}w{number}x{part}")) + "\n"
}

/// Returns the text content of `html`, including the `alt` text of its images.
fn visible_text(html: &str) -> String {
    let parts = html.split('<').map(|part| {
        let (tag, text) = part.split_once('>').unwrap_or(("", part));
        format!("{} {text} ", tag.split_once(" alt=\"").map_or("", |(_, alt)| alt))
    });
    parts.collect()
}

/// Returns the lines of `source` that contain a word that is neither in `html` nor covered by a diagnostic.
fn lines_with_lost_words<'a>(source: &'a str, html: &str, diagnostics: &[&Diagnostic]) -> Vec<&'a str> {
    let text = visible_text(html);
    let losses = diagnostics.iter().filter(|diagnostic| LOSS_RULES.contains(&diagnostic.rule));
    let covered: BTreeSet<usize> = losses.filter_map(|loss| Some(loss.place.as_ref()?.line)).collect();
    let words = (0..).map(|number| format!("w{number}x")).take_while(|word| source.contains(word));
    let lost: Vec<String> = words.filter(|word| !text.contains(word)).collect();
    let lines = (1..).zip(source.lines()).filter(|(number, _)| !covered.contains(number));
    lines.map(|(_, line)| line).filter(|line| lost.iter().any(|word| line.contains(word))).collect()
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn every_visible_word_reaches_the_output_or_a_diagnostic() {
    let count: u64 = std::env::var("FUZZ").ok().and_then(|count| count.parse().ok()).unwrap_or(150);
    let dialects: [(File<'_>, &str); 7] = [
        (PLAIN, "md"),
        (MKDOCS_CONFIG, "md"),
        (HUGO_CONFIG, "md"),
        (MDBOOK_CONFIG, "md"),
        (VITEPRESS_CONFIG, "md"),
        (DOCUSAURUS_CONFIG, "md"),
        (DOCUSAURUS_CONFIG, "mdx"),
    ];
    let mut failures = Vec::new();
    for (dialect, (config, extension)) in (0..).zip(dialects) {
        let seeds = dialect * count..(dialect + 1) * count;
        let pages: Vec<_> =
            seeds.clone().map(|seed| (format!("content/p{seed}.{extension}"), page(seed))).collect();
        let files: Vec<_> = pages.iter().map(|(name, text)| (name.as_str(), text.as_str())).collect();
        let site = build(&[&files[..], &[config, ("site.toml", ""), ("content/a.png", "")]].concat());
        for (seed, (name, source)) in seeds.zip(&pages) {
            let own: Vec<_> = site
                .report
                .diagnostics
                .iter()
                .filter(|found| found.file.replace('\\', "/").ends_with(name))
                .collect();
            let lost = lines_with_lost_words(source, &html_of(&site, &format!("p{seed}")), &own);
            if !lost.is_empty() {
                failures.push(format!("{} {name} loses {lost:?} in {source:?}", config.0));
            }
        }
    }
    failures.sort_by_key(String::len);
    assert!(
        failures.is_empty(),
        "{} pages:\n{}",
        failures.len(),
        failures[..failures.len().min(40)].join("\n")
    );
}
