//! Tests of Mermaid diagrams: drawings, text alternatives, and diagnostics for diagrams that can't be drawn.

use std::path::Path;

use site_gen::Severity;

use crate::support::generated::{only, place};
use crate::support::minimal_theme::{MKDOCS_PAGE, check_in};
use crate::support::page::{PLAIN, Page};
use crate::support::samples::sandbox;
use crate::support::site_in_memory::{assert_contains, native};

/// The width of the default theme's text column, in CSS pixels.
const COLUMN: f64 = 656.0;

const EVERY_TYPE: [&str; 13] = [
    "flowchart TD\nsubgraph S[Cell]\nA([Leader]) -.->|copy| B[(Log)]\nend\nB ==> C{Done?}",
    "sequenceDiagram\nautonumber\nactor A as Leader\nA->>+B: hi\nalt x\nB--x-A: no\nelse y\nB-)B: self\nend\nNote over A,B: both",
    "stateDiagram-v2\n[*] --> Leader\nstate f <<fork>>\nLeader --> f\nf --> [*]",
    "classDiagram\nNode <|-- \"1\" Leader : extends\nclass Node {\n<<interface>>\n+term: u64\n}",
    "erDiagram\nLeader ||--o{ ENTRY : holds\nENTRY {\nint id PK\nint term\n}",
    "gantt\nLeader :2024-01-01, 3d\nOpen :milestone, 0d",
    "pie\n\"Leader\" : 3\n\"Follower\" : 2",
    "mindmap\n  root\n    Leader\n    Follower",
    "timeline\n2020 : Leader",
    "gitGraph\ncommit\nbranch Leader\ncommit",
    "journey\nsection Vote\nLeader: 5: Me",
    "quadrantChart\nx-axis Slow --> Fast\nLeader: [0.3, 0.6]",
    "xychart-beta\nx-axis [Leader, Follower]\nbar [1, 2]",
];

/// Builds a page with a Mermaid diagram that starts on line 4.
fn page(diagram: &str) -> Page {
    Page::build(
        &[PLAIN, ("content/index.md", "[Page](page.md)")],
        &format!("# Page\n\n```mermaid\n{diagram}\n```\n"),
    )
}

/// Asserts that a diagram is drawn without diagnostics and has this text alternative.
#[track_caller]
fn drawn(diagram: &str, label: &str) -> Page {
    let page = page(diagram);
    page.reports(&[]).has(&[&format!("<svg role=\"img\" aria-label=\"{label}\""), "<summary>As text"]);
    // A color hardcoded by the diagram library would not follow the theme.
    page.lacks("fill=\"#").lacks("stroke=\"#");
    page
}

/// Returns the markup of the first SVG on a page, which excludes the diagram's source text.
fn svg(page: &Page) -> &str {
    let (_, rest) = page.html.split_once("<svg").unwrap_or_else(|| panic!("not drawn: {page:?}"));
    rest.split_once("</svg>").unwrap().0
}

/// Returns the value of the first attribute called `name` in `markup`.
fn attribute<'a>(markup: &'a str, name: &str) -> &'a str {
    markup.split_once(&format!(" {name}=\"")).unwrap().1.split('"').next().unwrap()
}

/// Returns the coordinates of the SVG `<text>` element whose content is exactly `text`.
fn position(page: &Page, text: &str) -> (f64, f64) {
    let (before, _) =
        svg(page).split_once(&format!(">{text}</text>")).unwrap_or_else(|| panic!("no {text}: {page:?}"));
    let element = before.rsplit_once("<text").unwrap().1;
    (attribute(element, "x").parse().unwrap(), attribute(element, "y").parse().unwrap())
}

fn width(page: &Page) -> f64 {
    attribute(svg(page), "width").parse().unwrap()
}

#[test]
fn a_gantt_chart_skips_excluded_days() {
    drawn(
        "gantt\ntitle Upgrade\nexcludes weekends\nsection Staging\nSnapshot :done, a, 2026-03-02, 2d\n\
         Upgrade :active, b, after a, 4d\nsection Live\nDrain :crit, 4d\nOpen :milestone, after a b, 0d",
        "Gantt chart “Upgrade”: Staging; Snapshot, done, 2026-03-02 to 2026-03-04; Upgrade, active, 2026-03-04 to 2026-03-10; \
         Live; Drain, critical, 2026-03-10 to 2026-03-14; Open, milestone, 2026-03-10",
    )
    .has(&["hue-bad", ">2026-03-02</text>"]);
}

#[test]
fn a_transition_counts_once_toward_the_size_limit() {
    let transitions = (0..170).map(|number| format!("s{number} --> s{}\n", number + 1));
    page(&format!("stateDiagram-v2\n{}", String::from_iter(transitions))).reports(&[]).has(&["<svg role"]);
}

#[test]
fn a_gantt_chart_without_years_shows_none() {
    drawn("gantt\ndateFormat MM-DD\nA :04-06, 12d", "Gantt chart: A, Apr 06 to Apr 18")
        .has(&[">Apr 09</text>"]);
}

#[test]
fn a_gantt_chart_follows_the_calendar_and_its_formats() {
    drawn(
        "gantt\ndateFormat DD.MM.YYYY\naxisFormat %d/%m\nA :31.01.2024, 1M\nB :1.5d\nC :01.12.2023, until d\nD :d, 31.12.2023, 1w",
        "Gantt chart: A, 2024-01-31 to 2024-02-29; B, 2024-02-29 to 2024-03-01 12:00; C, 2023-12-01 to 2023-12-31; \
         D, 2023-12-31 to 2024-01-07",
    )
    .has(&[">07/01</text>"]);
    drawn("gantt\ndateFormat HH:mm\nA :17:49, 20m", "Gantt chart: A, 17:49 to 18:09").has(&[">18:01</text>"]);
    drawn("gantt\ndateFormat X\nA :0, 71", "Gantt chart: A, 0 to 71").has(&[">60</text>"]);
}

#[test]
fn a_pie_has_a_legend_with_percentages() {
    drawn(
        "pie showData title Reads\n\"Cache <b>hit</b>: L1\" : 75\n\"Диск & x\" : 25\n\"None\" : 0",
        "Pie chart “Reads”: Cache hit: L1: 75 (75%); Диск &amp; x: 25 (25%); None: 0 (0%)",
    )
    .has(&["hue-1", "hue-2", ">75%</text>", ">25%</text>", ">None [0] (0%)</text>"]);
    drawn("pie\n\"All\" : 3", "Pie chart: All: 100%").has(&["hue-1"]);
    drawn("pie\n\"a\" : 3\n\"a\" : 1", "Pie chart: a: 75%; a: 25%");
}

#[test]
fn a_mind_map_is_read_as_an_outline() {
    drawn(
        "mindmap\n  root((Faults))\n    a[Crash]\n      ::icon(fa fa-bolt)\n      Stop\n      Recover\n    b{{Byzantine}}:::red",
        "Mind map: Faults (Crash (Stop; Recover); Byzantine)",
    );
}

#[test]
fn a_timeline_continues_periods_and_keeps_times_whole() {
    drawn(
        "timeline\ntitle Outage\nsection Night\n02:10 : Alert : Page sent\n : Acknowledged at 02:15\n03:00 : Fixed",
        "Timeline “Outage”: Night; 02:10: Alert, Page sent, Acknowledged at 02:15; 03:00: Fixed",
    );
}

#[test]
fn a_git_graph_has_both_parents_of_a_merge_that_starts_a_branch() {
    let page = drawn(
        "%%{init: {'gitGraph': {'mainBranchName': 'trunk'}}}%%\ngitGraph:\ncommit id: \"a\"\nbranch \"fix it\"\ncommit\n\
         checkout trunk\nbranch release\nmerge \"fix it\" tag: \"v1\"",
        "Git graph: commit a on trunk; commit on fix it; merged branch fix it into release, tagged v1",
    );
    assert_eq!(page.html.matches("stroke-width=\"4\"").count(), 3, "{page:?}");
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn a_diagram_that_would_be_wrong_is_reported_at_its_line() {
    for (diagram, expected) in [
        ("gantt\nA :3d", "5: the first task needs a start date"),
        ("gantt\nA :2023-02-29, 3d", "5: `2023-02-29` is not a date"),
        ("gantt\nA :2024-01-01, soon", "5: `soon` is neither a duration nor a date"),
        ("gantt\nA :2024-01-02, 2024-01-01", "5: `2024-01-01` is neither a duration nor a date after"),
        ("gantt\nA :after b, 1d", "5: no task has the ID `b`"),
        ("gantt\nA :a, after b, 1d\nB :b, after a, 1d", "5: the dates of this task depend on each other"),
        (
            "gantt\nexcludes weekends monday tuesday wednesday thursday friday\nA :2024-01-01, 1d",
            "excludes every weekday",
        ),
        ("pie\n\"a\" : 1\n\"b\" : -1", "6: invalid Mermaid: \"b\" has invalid value"),
        ("pie\n\"a\" : 0", "the diagram is empty"),
        ("mindmap\n  a\n  b", "6: invalid Mermaid: There can be only one root"),
        ("timeline\n: a", "5: invalid Mermaid: event without a preceding task"),
        ("gitGraph\ncommit\nmerge dev", "6: invalid Mermaid: Incorrect usage of \"merge\""),
        ("gitGraph\nrebase main", "5: invalid Mermaid: Unknown statement: rebase"),
        (
            "%% A comment\ngraph TD\nA[\"<b>x</b> #quot;\"]\nA --> B C",
            "7: invalid Mermaid: unexpected identifier",
        ),
        ("graph TX\nA", "4: `TX` is not a direction"),
        ("graph TD", "the diagram is empty"),
        ("grph TD\nA --> B", "4: unsupported diagram type `grph`"),
    ] {
        page(diagram).reports(&[expected]).lacks("<svg");
    }
}

#[test]
fn styling_neither_stops_a_diagram_nor_becomes_part_of_it() {
    for (diagram, label) in [
        (
            "sequenceDiagram\nbox Aqua Front end\nparticipant A\nparticipant B\nend\nlink A: Logs @ https://example.org\n\
             rect rgb(1, 2, 3)\nloop again\nA->>B: ping\nend\nend\nB->>A: pong",
            "Sequence diagram: Front end; A; B; loop; [again]; ping; pong",
        ),
        (
            "stateDiagram-v2\nclassDef bad fill:#f00\nUp:::bad --> Down:::bad : crash",
            "State diagram: Up; crash; Down",
        ),
        (
            "erDiagram\nA:::big ||--o{ B : has\nclassDef big stroke:#f00\nclass B big",
            "Entities and relations: A; has; B",
        ),
        (
            "classDiagram\nA <|-- B\nclick B href \"https://example.org\"\nstyle A fill:#f00",
            "Class diagram: A; B",
        ),
    ] {
        page(diagram).reports(&[]).has(&[&format!("aria-label=\"{label}\"")]).lacks("<a ");
    }
    drawn("flowchart TD\nA --> B\nlinkStyle 7 stroke:red\nclick A go to it", "Flowchart: A; B");
    drawn(
        "%%{init: {'theme': 'dark', 'look': 'handDrawn', 'layout': 'elk'}}%%\ngraph TD\nA --> B",
        "Flowchart: A; B",
    );
    drawn("flowchart TD\nA e1@--> B\ne1@{ animate: true }", "Flowchart: A; B");
}

#[test]
fn a_styling_keyword_can_still_be_a_name() {
    drawn("sequenceDiagram\nbox ->> link: hi", "Sequence diagram: box; link; hi");
    page("classDiagram\nclass A {\nlink String\n}").reports(&[]).has(&["link", "</svg>"]);
}

#[test]
fn styling_statements_are_ignored_in_every_chart() {
    let styling = "style a fill:#f9f\nstyle a stroke: rgb(1, 2, 3), stroke-dasharray: 5, 5;\nclass a, b x\n\
                   classDef x,y fill:#f9f,stroke:#333\nlinkStyle 0,1 stroke-width:2px\nlinkStyle default interpolate basis";
    for (diagram, label) in [
        ("gantt\nA :a, 2024-01-01, 3d", "Gantt chart: A, 2024-01-01 to 2024-01-04"),
        ("pie\n\"a\" : 3", "Pie chart: a: 100%"),
        ("mindmap\n  root\n    a", "Mind map: root (a)"),
        ("timeline\n2020 : a", "Timeline: 2020: a"),
        ("gitGraph\ncommit", "Git graph: commit on main"),
    ] {
        drawn(&format!("{diagram}\n{styling}"), label);
    }
    drawn("gitGraph\ncommit\nclass main undefined", "Git graph: commit on main");
    page("gantt\nstyle a fill:#f9f\nA :3d").reports(&["6: the first task needs a start date"]);
}

#[test]
fn a_chart_label_can_start_with_a_styling_keyword() {
    drawn(
        "gantt\nstyle review : a, 2024-01-01, 3d\nstyle header color: 1d\nstyle page width:after a, 2d\nclass a x :1d",
        "Gantt chart: style review, 2024-01-01 to 2024-01-04; style header color, 2024-01-04 to 2024-01-05; \
         style page width, 2024-01-04 to 2024-01-06; class a x, 2024-01-06 to 2024-01-07",
    );
    drawn(
        "timeline\nclass 2020 : graduation\nstyle guide text: draft",
        "Timeline: class 2020: graduation; style guide text: draft",
    );
    drawn(
        "mindmap\n  root\n    style guide\n    class of 2020",
        "Mind map: root (style guide; class of 2020)",
    );
}

#[test]
fn angle_brackets_that_are_not_html_stay_in_labels() {
    for (diagram, label) in [
        ("mindmap\n  root\n    Option<String>", "Mind map: root (Option&lt;String&gt;)"),
        ("timeline\n2020 : Vec<T> : <B>x</B><BR>y", "Timeline: 2020: Vec&lt;T&gt;, x y"),
        ("gantt\nBox<U> :2024-01-01, 1d", "Gantt chart: Box&lt;U&gt;, 2024-01-01 to 2024-01-02"),
        ("pie\n\"Map<a, Vec<u8>>\" : 1", "Pie chart: Map&lt;a, Vec&lt;u8&gt;&gt;: 100%"),
        ("gitGraph\ncommit id: \"Vec<T>\"", "Git graph: commit Vec&lt;T&gt; on main"),
        (
            "flowchart TD\nA[\"Vec<T>\"] -->|\"Option<String>\"| B[\"<b>Box<U></b>\"]",
            "Flowchart: Vec&lt;T&gt;; Option&lt;String&gt;; Box&lt;U&gt;",
        ),
    ] {
        drawn(diagram, label).has(&["<text", "&lt;", "&gt;", "</text>", "</svg>"]);
    }
}

#[test]
fn a_gantt_chart_converts_offsets_to_utc() {
    drawn(
        "gantt\ndateFormat YYYY-MM-DDTHH:mm:ssZ\nA :2024-02-01T10:00:00Z, 2024-02-01T11:00:00+00:00\n\
         B :2024-02-01T16:30:00+05:30, 2024-02-01T08:00:00-0400",
        "Gantt chart: A, 2024-02-01 10:00 to 2024-02-01 11:00; B, 2024-02-01 11:00 to 2024-02-01 12:00",
    );
    drawn("gantt\nA :2024-02-01T00:30:00+01, 1h", "Gantt chart: A, 2024-01-31 23:30 to 2024-02-01 00:30");
}

#[test]
fn a_chart_statement_can_end_with_a_semicolon() {
    drawn(
        "gantt\ndateFormat DD.MM.YYYY;\nsection C#35;\nA :a, 01.01.2024, 3d;\nB :after a, 2d ;",
        "Gantt chart: C#; A, 2024-01-01 to 2024-01-04; B, 2024-01-04 to 2024-01-06",
    );
    drawn("pie\n\"a\" : 3;", "Pie chart: a: 100%");
    drawn("gitGraph\nbranch dev;\ncommit;", "Git graph: commit on dev");
}

#[test]
fn a_git_graph_ignores_the_legacy_options_block() {
    for options in ["options\n{\n \"nodeSpacing\": 150\n}\nend", "options { \"nodeSpacing\": 150 } end"] {
        drawn(
            &format!("gitGraph:\n{options}\ncommit\nbranch n\ncommit"),
            "Git graph: commit on main; commit on n",
        );
    }
    page("gitGraph\noptions\n{}\ncommit").reports(&["5: invalid Mermaid"]).lacks("<svg");
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn every_type_is_plain_reproducible_svg_in_the_themes_colors() {
    for diagram in EVERY_TYPE {
        let first = page(diagram);
        first.reports(&[]).has(&["<figure class=\"diagram mermaid\">", ">Leader"]);
        for forbidden in [" style=", "<style", " id=", "foreignObject", "url(", "=\"#", "NaN"] {
            assert!(!svg(&first).contains(forbidden), "{forbidden} in {first:?}");
        }
        assert_eq!(first.html, page(diagram).html);
    }
}

#[test]
fn named_colors_become_tints() {
    let page = page(
        "flowchart LR\nA[Ripe]:::one --> B[Unripe]:::two --> C[Other]\nclassDef one fill:lightblue\nclassDef two fill:lightgreen",
    );
    page.reports(&[]).has(&[
        "color=\"#5eb2cd\" class=\"tint",
        "color=\"#49e349\" class=\"tint",
        "class=\"f-surface",
    ]);
}

#[test]
fn an_escaped_newline_breaks_a_label() {
    for diagram in [
        "flowchart LR\nA[Pick\\nfruit] -->|same\\nday| B",
        "stateDiagram-v2\nA : Pick\\nfruit\nA --> B : same\\nday",
    ] {
        let page = page(diagram);
        for (first, second) in [("Pick", "fruit"), ("same", "day")] {
            assert!(position(&page, first).1 + 15.0 < position(&page, second).1, "{page:?}");
        }
    }
}

#[test]
fn newer_syntax_is_drawn() {
    drawn("flowchart LR\nA[Pick] ~~~ B[Sort]", "Flowchart: Pick; Sort").lacks("<path");
    page("flowchart LR\nA@{ shape: cyl, label: \"Cellar\" } --> B[Shop]")
        .reports(&[])
        .has(&[">Cellar</text>"]);
    let both_ways = drawn("sequenceDiagram\nShop<<->>Farm: Agree", "Sequence diagram: Shop; Farm; Agree");
    assert_eq!(both_ways.html.matches("class=\"head").count(), 2);
    let note = page("sequenceDiagram\nShop->>Farm: Order\nNote Right of Farm: Packs it");
    assert!(position(&note, "Packs it").0 > position(&note, "Farm").0);
}

#[test]
fn a_state_shows_its_label_instead_of_its_id() {
    drawn(
        "stateDiagram-v2\nstate \"Waiting for spring\" as W\nstate \"In full blossom\" as B\nW --> B",
        "State diagram: Waiting for spring; In full blossom",
    );
}

#[test]
fn states_after_a_composite_state_are_side_by_side() {
    let page = page(
        "stateDiagram-v2\nSeed --> Tree: planted\nstate Tree {\nYoung --> Old\n}\nTree --> Timber: felled in winter\n\
         Tree --> Compost: blown over",
    );
    let [old, timber, compost] = ["Old", "Timber", "Compost"].map(|state| position(&page, state));
    assert!((timber.0 - compost.0).abs() > 80.0 && timber.1 > old.1 + 40.0, "{page:?}");
}

#[test]
fn a_subgraph_without_edges_fills_its_canvas() {
    let page = page(
        "flowchart TD\nsubgraph S[Orchard rows]\ndirection TB\nA[First row of old apple trees by the gate]\n\
         B[Second row of young pear trees by the wall]\nC[Third row of plum trees beside the pond]\n\
         D[Fourth row of cherry trees near the shed]\nend",
    );
    let left: f64 = attribute(svg(&page), "viewBox").split(' ').next().unwrap().parse().unwrap();
    let frame: f64 = attribute(svg(&page), "x").parse().unwrap();
    assert!((0.0..20.0).contains(&(frame - left)) && width(&page) <= COLUMN, "{page:?}");
}

#[test]
fn long_labels_wrap_to_fit_the_column() {
    let long = "Pick it by hand and lay it in a padded crate for the cellar";
    for diagram in [
        format!("flowchart TD\nA{{Is the fruit ripe?}} -->|Yes| B[{long}]\nA -->|No| C[{long}]"),
        format!("sequenceDiagram\nA->>B: {long}\nB->>C: {long}\nC->>D: {long}"),
        format!("timeline\n2020 : {long}\n2021 : a\n2022 : b\n2023 : c\n2024 : d\n2025 : e"),
    ] {
        let page = page(&diagram);
        assert!(width(&page) <= COLUMN && !svg(&page).contains(&format!(">{long}<")), "{page:?}");
    }
}

#[test]
fn labels_that_would_overlap_are_reported_at_the_fence() {
    page("quadrantChart\nRaft: [0.5, 0.5]\nPaxos: [0.5, 0.5]")
        .reports(&["3: the labels `Paxos` and `Raft` would overlap"])
        .lacks("<svg");
}

#[test]
fn text_that_mermaid_would_lose_or_reject_is_drawn() {
    for (diagram, labels) in [
        (
            "graph TD\nA[f(x)] -->|g(y)| B{a[0]} -- k(w) --> C(h(z))",
            &["f(x)", "g(y)", "a[0]", "k(w)", "h(z)"][..],
        ),
        ("graph td\nA[/api/x] --> B[@b|c]\nsubgraph s[One (two)]\nB\nend", &["/api/x", "@b|c", "One (two)"]),
        (
            "graph TD\nA[\"#35;1 #lt;b#gt; &amp; #hearts;\"] --> B[\"$$x$$\"]",
            &["#1 &lt;b&gt; &amp; ♥", "$$x$$"],
        ),
        ("sequenceDiagram\nA->>B: PR #12; merged\nB-->>-A: <b>done</b>\nA->>B", &["PR #12; merged", "done"]),
        ("stateDiagram-v2\nA --> B: stop; wait", &["stop; wait"]),
        ("stateDiagram-v2\nstate Read-only {\nA\n}", &["Read-only"]),
        ("graph TD\nleader* --> B[Logs<br>R & D]", &["leader*", "R &amp; D"]),
        ("classDiagram\nclass A { +term }\nOld leader o-- A", &["+term", "Old leader"]),
        ("gitGraph\ncommit id: \"a > b\" tag: \"v = 1\"", &["a &gt; b", "v = 1"]),
        ("classDiagram\nclass A[\"x -- y\"]", &["x -- y"]),
        ("classDiagram\nA : +__init__()", &["+__init__()"]),
        ("stateDiagram-v2\nnote left of A\nSteps\n- vote\nend note", &["Steps", "- vote"]),
        ("erDiagram\nA ||--o{ B : has many", &["has many"]),
        ("mindmap\n  root\n    f(x) and g(y)z", &["f(x) and g(y)z"]),
    ] {
        let page = page(diagram);
        for label in labels {
            page.reports(&[]).has(&[&format!(">{label}</text>")]);
        }
    }
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn names_can_be_in_any_script() {
    for name in ["Jörg", "用户", "Клиент", "उपयोगकर्ता", "مستخدم", "🦀", "ᐊᓂ"]
    {
        for diagram in [
            format!("sequenceDiagram\n{name}->>Bob: <T>"),
            format!("stateDiagram-v2\n[*] --> {name}"),
            format!("classDiagram\n{name} <|-- B"),
            format!("erDiagram\n{name} ||--o{{ B : hält"),
            format!("flowchart LR\n{name} --> B"),
        ] {
            page(&diagram).reports(&[]).has(&[&format!(">{name}</text>")]);
        }
    }
}

#[test]
fn a_title_becomes_the_caption() {
    for diagram in
        ["---\ntitle: Two tiers\n---\ngraph TD\nA --> B", "sequenceDiagram\ntitle Two tiers\nA->>B: x"]
    {
        page(diagram).has(&["<figcaption>Two tiers</figcaption>", "“Two tiers”: A"]).lacks("tiers</text>");
    }
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn a_diagram_that_would_take_too_long_is_reported() {
    let chain = |kind: &str, length| {
        (0..length).fold(kind.to_owned(), |text, step| format!("{text}\na{step} --> a{}", step + 1))
    };
    let all = (0..900).map(|node| format!("n{node}")).collect::<Vec<_>>().join(" & ");
    for diagram in [
        chain("flowchart TD", 260),
        chain("flowchart TD", 600),
        chain("stateDiagram-v2", 260),
        chain("classDiagram", 260),
        format!("flowchart TD\n{all} --> {all}"),
        format!("flowchart TD\n{}a-->b\n{}", "subgraph x\n".repeat(200), "end\n".repeat(200)),
        format!(
            "flowchart TD\n{}",
            (0..50).fold(String::new(), |text, n| format!("subgraph s{n};{text}a{n};end;"))
        ),
        format!("sequenceDiagram\n{}", "A->>B: x\n".repeat(6_000)),
        format!("mindmap\n  root\n{}", "    leaf\n".repeat(150)),
        "gantt\nexcludes weekends\nA :2024-01-01, 7000y".to_owned(),
    ] {
        page(&diagram).reports(&[" at most "]).lacks("<svg");
    }
}

#[test]
fn a_subgraph_follows_the_diagrams_direction() {
    let page = page("flowchart TD\nsubgraph Steps\nA --> B\nend");
    assert!(position(&page, "B").1 > position(&page, "A").1 + 40.0, "{page:?}");
}

#[test]
fn a_section_of_a_vertical_timeline_starts_below_the_events_before_it() {
    let page = page("timeline TD\nsection Early\n2020 : a\n2021 : b : c : d\nsection Late\n2022 : e");
    assert!(position(&page, "Late").1 > position(&page, "d").1 + 40.0, "{page:?}");
}

#[test]
fn an_xy_chart_keeps_its_axis_titles_and_its_size() {
    let page = page("xychart-beta\ntitle Load\nx-axis Nodes [a, b]\ny-axis Writes 0 --> 10\nline [1, 900]");
    page.reports(&[]).has(&["<figcaption>Load<", ">Nodes</text>", ">Writes</text>"]);
    assert!(attribute(svg(&page), "height").parse::<f64>().unwrap() < 500.0, "{page:?}");
}

#[test]
fn a_repair_keeps_styles_with_their_nodes() {
    let page = page("graph TD\nJörg[f(x)]\nstyle Jörg fill:red");
    page.reports(&[]).has(&["aria-label=\"Flowchart: f(x)\"", "class=\"tint"]);
}

#[test]
fn static_members_are_underlined_and_abstract_ones_italic() {
    page("classDiagram\nclass A {\nnew()$\nvote()*\n}").has(&["\"underline\">new()<", "\"italic\">vote()<"]);
}

#[test]
fn a_note_fits_its_box_and_a_label_has_its_own_direction() {
    let diagram =
        |source: &str| native("", &format!("```mermaid\n{source}\n```"), &[]).text("index.html").to_owned();
    let width = |text: &str| {
        let html = diagram(&format!("sequenceDiagram\nA->>B: x\nNote over A,B: {text}"));
        let rect =
            html.split("<rect").find(|rect| rect.split('>').next().unwrap().contains("f-note")).unwrap();
        rect.split(" width=\"").nth(1).unwrap().split('"').next().unwrap().parse::<f64>().unwrap()
    };
    // Each of these characters is 16 pixels wide.
    assert!(width(&"潮".repeat(30)) > 480.0 && width("潮") < 300.0);
    let html = diagram("sequenceDiagram\nloop\nNote over A,B: The pilot boards before the ship enters\nend");
    assert_contains(&html, &[">The pilot boards before</text>"]);
    let html = diagram("flowchart LR\nA[\"שלום!\"] --> B[Port]");
    assert_contains(&html, &["direction=\"rtl\">שלום!</text>"]);
    assert_eq!(html.matches("direction=\"rtl\"").count(), 1);
}

#[test]
fn a_diagram_that_is_not_drawn_is_reported_at_its_line_and_shown_as_source() {
    let site = sandbox(&[(
        "content/README.md",
        "# Home\n\n- x\n  ```mermaid\n  graph TD\n    A -> q\n    subgraph q\n    end\n  ```\n\n```mermaid\ngraph TD\nA-->B\n```\n",
    )]);
    let report = site.build_to_disk();
    let diagnostic = only(&report, "diagram");
    assert_eq!((place(diagnostic), diagnostic.severity), ((6, 5), Severity::Warning));
    assert!(Path::new(&diagnostic.file).ends_with("content/README.md"), "{}", diagnostic.file);
    let page = site.read("dist/index.html");
    assert_eq!((page.matches("<figure class=\"diagram").count(), page.matches("<svg role=").count()), (1, 1));
    assert!(page.contains("subgraph q"));
}

#[test]
fn diagrams_may_have_names_of_several_words_and_edges_on_the_next_line() {
    let sequence = "```mermaid\nsequenceDiagram\nparticipant Old leader\nOld leader->>+Log store: x y\n\
                    Note over Old leader, Log store: z\ndeactivate Log store\n```\n";
    check_in(
        MKDOCS_PAGE,
        sequence,
        &[">Old leader</text>", ">Log store</text>", ">x y</text>"],
        &["\u{1}"],
        &[],
    );
    let lost = "```mermaid\nsequenceDiagram\nactor A as The voter\nloop a b\nA-x New leader : no vote\nA--xNew leader: again\nA--xJörg: too\nend\n```\n";
    check_in(
        MKDOCS_PAGE,
        lost,
        &[">The voter</text>", ">New leader</text>", ">no vote</text>"],
        &["\u{1}"],
        &[],
    );
    check_in(MKDOCS_PAGE, "```mermaid\nflowchart TB\na\n--> b\n  -.-> c\n```\n", &[">c</text>"], &[], &[]);
}
