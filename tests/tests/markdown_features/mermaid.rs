//! Mermaid charts, and styling that must not stop a diagram.

use super::{PLAIN, Page};

/// The diagram starts on line 4.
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
    // A color of the library would not follow the theme.
    page.lacks("fill=\"#").lacks("stroke=\"#");
    page
}

#[test]
fn a_gantt_chart_skips_excluded_days() {
    drawn(
        "gantt\ntitle Upgrade\nexcludes weekends\nsection Staging\nSnapshot :done, a, 2026-03-02, 2d\n\
         Upgrade :active, b, after a, 4d\nsection Live\nDrain :crit, 4d\nOpen :milestone, after a b, 0d",
        "Gantt chart “Upgrade”: Staging; Snapshot, done, 2026-03-02 to 2026-03-04; Upgrade, active, 2026-03-04 to 2026-03-10; \
         Live; Drain, critical, 2026-03-10 to 2026-03-14; Open, milestone, 2026-03-10",
    )
    .has(&[">Mar 4</text>", "hue-bad"]);
}

#[test]
fn a_gantt_chart_follows_the_calendar_and_its_formats() {
    drawn(
        "gantt\ndateFormat DD.MM.YYYY\naxisFormat %d/%m\nA :31.01.2024, 1M\nB :1.5d\nC :01.12.2023, until d\nD :d, 31.12.2023, 1w",
        "Gantt chart: A, 2024-01-31 to 2024-02-29; B, 2024-02-29 to 2024-03-01 12:00; C, 2023-12-01 to 2023-12-31; \
         D, 2023-12-31 to 2024-01-07",
    )
    .has(&[">08/01</text>"]);
    drawn("gantt\ndateFormat HH:mm\nA :17:49, 20m", "Gantt chart: A, 17:49 to 18:09").has(&[">18:00</text>"]);
    drawn("gantt\ndateFormat X\nA :0, 71", "Gantt chart: A, 0 to 71").has(&[">60</text>"]);
}

#[test]
fn a_pie_has_a_legend_with_percentages() {
    drawn(
        "pie showData title Reads\n\"Cache <b>hit</b>: L1\" : 75\n\"Диск & x\" : 25\n\"None\" : 0",
        "Pie chart “Reads”: Cache hit: L1: 75 (75%); Диск &amp; x: 25 (25%); None: 0 (0%)",
    )
    .has(&["hue-1", ">75%</text>", "hue-2", ">25%</text>"]);
    drawn("pie\n\"All\" : 3", "Pie chart: All: 100%").has(&["<ellipse"]);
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
        "Git graph: commit a on trunk; branch fix it from trunk; commit on fix it; branch release from trunk; \
         merge of fix it on release, tagged v1",
    );
    assert_eq!(page.html.matches("<path").count(), 3, "{page:?}");
}

#[test]
fn a_chart_that_would_be_wrong_is_reported_at_its_line() {
    for (diagram, expected) in [
        ("gantt\nA :3d", "5: the first task needs a start date"),
        ("gantt\nA :2023-02-29, 3d", "5: `2023-02-29` is not a date"),
        ("gantt\nA :2024-01-01, soon", "5: `soon` is neither a duration nor a date"),
        ("gantt\nA :2024-01-02, 2024-01-01", "5: this task ends before it starts"),
        ("gantt\nA :after b, 1d", "5: no task has the ID `b`"),
        ("gantt\nA :a, after b, 1d\nB :b, after a, 1d", "5: the dates of this task depend on each other"),
        (
            "gantt\nexcludes weekends monday tuesday wednesday thursday friday\nA :2024-01-01, 1d",
            "6: this task is too long",
        ),
        ("pie\n\"a\" : 1\n\"b\" : -1", "6: the value of a slice"),
        ("pie\n\"a\" : 0", "the diagram is empty"),
        ("mindmap\n  a\n  b", "6: a mind map can have only one root"),
        ("timeline\n: a", "5: this event has no time period"),
        ("gitGraph\ncommit\nmerge dev", "6: the branch `dev` does not exist"),
        ("gitGraph\nrebase main", "5: `rebase main` is not supported"),
    ] {
        page(diagram).reports(&[expected]).lacks("<svg");
    }
}

#[test]
fn styling_neither_stops_a_diagram_nor_becomes_part_of_it() {
    drawn(
        "sequenceDiagram\nbox Aqua Front end\nparticipant A\nparticipant B\nend\nlink A: Logs @ https://example.org\n\
         rect rgb(1, 2, 3)\nloop again\nA->>B: ping\nend\nend\nB->>A: pong",
        "Sequence diagram: A; B; Front end; loop; again; ping; pong",
    );
    drawn(
        "stateDiagram-v2\nclassDef bad fill:#f00\nUp:::bad --> Down:::bad : crash",
        "State diagram: Up; crash; Down",
    );
    drawn(
        "erDiagram\nA:::big ||--o{ B : has\nclassDef big stroke:#f00\nclass B big",
        "Entities and relations: A; has; B",
    );
    drawn(
        "classDiagram\nA <|-- B\nclick B href \"https://example.org\"\nstyle A fill:#f00",
        "Class diagram: A; B",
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
    drawn("gitGraph\nbranch dev;\ncommit;", "Git graph: branch dev from main; commit on dev");
}

#[test]
fn a_git_graph_ignores_the_legacy_options_block() {
    for options in ["options\n{\n \"nodeSpacing\": 150\n}\nend", "options { \"nodeSpacing\": 150 } end"] {
        drawn(
            &format!("gitGraph:\n{options}\ncommit\nbranch n\ncommit"),
            "Git graph: commit on main; branch n from main; commit on n",
        );
    }
    page("gitGraph\noptions\n{}\ncommit").reports(&["5: this `options` block has no `end`"]).lacks("<svg");
}
