//! Configures and calls `merman`.

use std::sync::Arc;

use merman::svg::{
    DeterministicTextMeasurer, MeasurementProfileId, RenderResourcePolicy, TextMeasurementPolicy,
    TextMeasurementProfile, TextMeasurementProfileIdentity, TextStyle,
};
use merman::{
    MermaidEngine, OperationControl, ParseOptions, RenderError, RenderOutput, RenderRequest, Renderer,
    SourcePresentationConfig, SvgEnvironment, SvgRequest,
};
use serde_json::{Value, json};

use super::model::{self, DAY_MS, PARTS_MAX};
use super::source::{Prepared, Source};
use super::svg::{is_bold, palette};
use super::{COLUMN, Fault, Kind, font};
use crate::base::caching::hash::key;
use crate::base::caching::memo::Memo;

/// The font size of a Gantt chart's tasks and sections, in pixels.
const GANTT_FONT_SIZE: u32 = 13;
/// The horizontal padding of a Gantt chart, in pixels. On the left, the widest section name is added to it.
const GANTT_PADDING: u32 = 30;

const MINUTE_MS: i64 = 60_000;

/// The amount of space between the parts of a layout.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Spacing {
    /// Tighter spacing, for a diagram that would otherwise be too wide.
    Compact,
    Normal,
    /// Wider spacing, for a diagram whose labels would otherwise collide.
    Roomy,
}

impl Spacing {
    pub(super) fn pick<T>(self, compact: T, normal: T, roomy: T) -> T {
        match self {
            Self::Compact => compact,
            Self::Normal => normal,
            Self::Roomy => roomy,
        }
    }
}

/// The Mermaid settings that an author may override, as (section, key). They control a diagram's content, while the
/// theme controls its appearance.
const AUTHOR_SETTINGS: [(&str, &str); 12] = [
    ("class", "hideEmptyMembersBox"),
    ("gantt", "displayMode"),
    ("gitGraph", "mainBranchName"),
    ("gitGraph", "mainBranchOrder"),
    ("gitGraph", "parallelCommits"),
    ("gitGraph", "showBranches"),
    ("gitGraph", "showCommitLabel"),
    ("sequence", "hideUnusedParticipants"),
    ("sequence", "mirrorActors"),
    ("sequence", "showSequenceNumbers"),
    ("xyChart", "chartOrientation"),
    ("xyChart", "showDataLabel"),
];

/// Returns the Mermaid settings from a diagram's front matter and directives. Malformed settings are ignored.
pub(super) fn author_settings(written: &str) -> Value {
    let metadata = MermaidEngine::new().parse_metadata_sync(written);
    metadata.map_or(Value::Null, |metadata| metadata.config.as_value().clone())
}

/// Parses a diagram into `merman`'s JSON model.
pub(super) fn parse(source: &Source<'_>, prepared: &Prepared) -> Result<Value, Fault> {
    let renderer = shared_renderer(&Setup::of(source, Spacing::Normal));
    let parsed = renderer.prepare_presentation(&prepared.text, OperationControl::new());
    let model = parsed.and_then(|parsed| parsed.ok_or(RenderError::NoDiagram)?.compatibility_json());
    model.map(|model| model.as_value().clone()).map_err(|error| fault(source, prepared, &error))
}

/// Lays out a diagram with `merman` and returns the resulting SVG.
pub(super) fn render(
    source: &Source<'_>,
    prepared: &Prepared,
    model: &Value,
    spacing: Spacing,
) -> Result<String, Fault> {
    let setup = Setup::of(source, spacing);
    let renderer = if source.kind == Kind::Gantt {
        let mut config = config(&setup);
        let sections = model["sections"].as_array().into_iter().flatten().filter_map(Value::as_str);
        let widest = sections.map(|name| font::width(&prepared.plain(name), false)).fold(0.0, f64::max);
        if let Some(format) = axis_format(model) {
            config["gantt"]["axisFormat"] = json!(format);
        }
        config["gantt"]["leftPadding"] =
            json!(widest * f64::from(GANTT_FONT_SIZE) + f64::from(GANTT_PADDING));
        // Each Gantt chart has its own padding, so sharing its renderer would only evict the others.
        Arc::new(renderer(config))
    } else {
        shared_renderer(&setup)
    };

    let environment = SvgEnvironment::deterministic()
        .with_resource_policy(RenderResourcePolicy::interactive())
        .with_text_measurement_policy(measurement(prepared).ok_or_else(Fault::no_layout)?);
    let request = SvgRequest { environment, ..SvgRequest::default() };

    match renderer.render(RenderRequest::svg(&prepared.text, OperationControl::new(), request)) {
        Ok(RenderOutput::Svg(Some(svg))) => Ok(svg.into_parts().0),
        Ok(_) => Err(Fault::no_layout()),
        Err(error) => Err(fault(source, prepared, &error)),
    }
}

/// Returns a format for a Gantt chart's tick labels, or `None` to keep Mermaid's default. The default shows only the
/// date, which would repeat on a short time span.
fn axis_format(model: &Value) -> Option<&'static str> {
    let (first, last) = model::time_span(model);
    match model::text(&model["dateFormat"]) {
        // `X` and `x` are Unix timestamps, in seconds and in milliseconds.
        "X" => Some("%s"),
        "x" => Some("%Q"),
        _ if last - first < 15 * MINUTE_MS => Some("%H:%M:%S"),
        _ if last - first <= DAY_MS => Some("%H:%M"),
        _ if last - first < 6 * DAY_MS => Some("%b %d %H:%M"),
        format if model::lacks_year(format) => Some("%b %d"),
        _ => None,
    }
}

/// Returns a renderer for this setup. Diagrams share it, because deriving its theme takes longer than drawing a
/// small diagram.
fn shared_renderer(setup: &Setup<'_>) -> Arc<Renderer> {
    static RENDERERS: Memo<Renderer> = Memo::new();
    RENDERERS.get(key(&[&format!("{setup:?}")]), || renderer(config(setup)))
}

fn renderer(config: Value) -> Renderer {
    let engine = MermaidEngine::new().with_site_config(SourcePresentationConfig::from_value(config));
    Renderer::new().with_presentation_engine(engine).with_parse_options(ParseOptions::strict())
}

/// Returns the policy with which `merman` measures text: by [`font::width`], with the placeholders restored.
fn measurement(prepared: &Prepared) -> Option<TextMeasurementPolicy> {
    let stand_ins = prepared.stand_ins.clone();
    let measurer =
        DeterministicTextMeasurer::default().with_width_callback(move |text: &str, style: &TextStyle| {
            font::width(&stand_ins.restore(text), style.font_weight.as_deref().is_some_and(is_bold))
                * style.font_size
        });

    let identity =
        TextMeasurementProfileIdentity::new(MeasurementProfileId::new("site-gen").ok()?, "1").ok()?;
    Some(TextMeasurementPolicy::uniform(TextMeasurementProfile::new(identity, measurer)))
}

/// Everything that a diagram's Mermaid configuration depends on.
#[derive(Debug)]
struct Setup<'a> {
    spacing: Spacing,
    is_mindmap: bool,
    has_actor_symbols: bool,
    /// The author's value for each of [`AUTHOR_SETTINGS`].
    author_values: [Option<&'a Value>; AUTHOR_SETTINGS.len()],
}

impl<'a> Setup<'a> {
    fn of(source: &'a Source<'_>, spacing: Spacing) -> Self {
        Self {
            spacing,
            is_mindmap: source.kind == Kind::Mindmap,
            has_actor_symbols: !source
                .line_where(|line| line.contains("actor ") || line.contains("@{"))
                .is_empty(),
            author_values: AUTHOR_SETTINGS.map(|(section, key)| source.settings[section].get(key)),
        }
    }
}

fn config(setup: &Setup<'_>) -> Value {
    let Setup { spacing, is_mindmap, has_actor_symbols, author_values } = *setup;
    let graph = json!({
        "wrappingWidth": spacing.pick(120, 200, 200),
        "minNodeWidth": 0,
        "nodeSpacing": spacing.pick(20, 36, 90),
        "rankSpacing": spacing.pick(44, 54, 100),
        "padding": spacing.pick(8, 11, 11),
        // Without `inheritDir`, a subgraph with no outside edges is laid out perpendicular to the diagram's direction.
        "inheritDir": spacing != Spacing::Compact,
    });
    let mut config = json!({
        "theme": "base",
        "look": "classic",
        "layout": if is_mindmap { "tidy-tree" } else { "dagre" },
        "themeVariables": palette::theme_variables(),
        "maxEdges": PARTS_MAX,
        "maxTextSize": 1_000_000,
        "flowchart": graph,
        "state": graph,
    });

    config["class"] =
        json!({ "nodeSpacing": spacing.pick(24, 50, 110), "rankSpacing": spacing.pick(50, 60, 110) });
    config["er"] =
        json!({ "nodeSpacing": spacing.pick(40, 80, 160), "rankSpacing": spacing.pick(80, 80, 130) });

    config["sequence"] = json!({
        "width": spacing.pick(80, 120, 150),
        "height": if has_actor_symbols { 65 } else { 48 },
        "actorMargin": spacing.pick(20, 40, 70),
        "boxMargin": spacing.pick(10, 10, 16),
    });

    config["gantt"] = json!({
        "useWidth": spacing.pick(0.8, 1.0, 1.4) * COLUMN,
        "fontSize": GANTT_FONT_SIZE,
        "sectionFontSize": GANTT_FONT_SIZE,
        "barHeight": 22,
        "rightPadding": GANTT_PADDING,
    });
    config["mindmap"] = json!({ "maxNodeWidth": spacing.pick(110, 200, 200) });
    config["xyChart"] = json!({ "width": spacing.pick(700, 700, 1100), "height": 420 });
    let side = spacing.pick(500, 520, 820);
    config["quadrantChart"] = json!({ "chartWidth": side, "chartHeight": side });
    config["flowchart"]["subGraphTitleMargin"] = json!({ "top": 4, "bottom": spacing.pick(4, 4, 30) });

    // Mermaid's defaults give these types their own theme, look and layout. Unless they match the global ones, `merman`
    // overwrites them for each diagram, and then derives the whole theme again.
    for section in ["class", "er", "flowchart", "sequence", "state"] {
        config[section]["theme"] = config["theme"].clone();
        config[section]["look"] = config["look"].clone();
    }
    config["state"]["layout"] = config["layout"].clone();

    for ((section, key), value) in AUTHOR_SETTINGS.into_iter().zip(author_values) {
        if let Some(value) = value {
            config[section][key] = value.clone();
        }
    }
    config
}

/// Converts an error from `merman`, and locates a syntax error in the author's source where possible.
fn fault(source: &Source<'_>, prepared: &Prepared, error: &RenderError) -> Fault {
    match error {
        RenderError::Parse(diagnostic) => {
            let message = prepared.stand_ins.restore(&diagnostic.terminal_safe_message());
            if message.contains("edge limit exceeded") {
                return Fault::too_large(0..0, PARTS_MAX, "nodes and edges");
            }

            // The span refers to the rewritten source, which shares only its line numbers with the original.
            let span = diagnostic.terminal_diagnostic_details().span;
            let at = span.map_or(0..0, |span| {
                let text = prepared.text.trim_end();
                let before = text.get(..span.start).unwrap_or(text);
                source.line(before.matches('\n').count())
            });

            let reason = reason(&message);
            let is_orphan = reason == "event without a preceding task";
            let at = if is_orphan { source.line_where(|line| line.starts_with(':')) } else { at };
            gantt_fault(source, reason)
                .unwrap_or_else(|| Fault { at, message: format!("invalid Mermaid: {reason}") })
        }
        RenderError::ResourceLimitExceeded(_) => {
            Fault::whole("this diagram is too large to lay out; split it")
        }
        error => Fault::whole(format!("cannot lay out this diagram: {error}")),
    }
}

/// Locates and explains the errors in a Gantt chart's dates, which `merman` reports without a position. Returns `None`
/// for any other error.
fn gantt_fault(source: &Source<'_>, reason: &str) -> Option<Fault> {
    if let Some(date) = reason.strip_prefix("Invalid date:") {
        let message = format!("`{date}` is not a date in the chart's `dateFormat`");
        return Some(Fault { at: source.line_where(|line| line.contains(date)), message });
    }

    let (id, _) = reason.strip_prefix("task `")?.split_once("` has unresolved")?;
    let is_task = |line: &str| {
        line.contains(':')
            && !["title", "section", "dateFormat", "axisFormat", "style ", "classDef "]
                .iter()
                .any(|word| line.starts_with(word))
    };
    let own_line = source.line_where(|line| line.split([':', ',']).skip(1).any(|field| field.trim() == id));
    let first_line = source.line_where(is_task);
    let first_has_start = source.line_where(|line| is_task(line) && line.contains("after ")) == first_line;

    // `task1` is the ID that Mermaid generates for the first task without one.
    let is_first_task = id == "task1" || own_line == first_line;
    Some(if is_first_task && !first_has_start {
        Fault { at: first_line, message: "the first task needs a start date".to_owned() }
    } else {
        Fault { at: own_line, message: "the dates of this task depend on each other".to_owned() }
    })
}

/// Shortens a parse error by removing its prefix, any offset into the rewritten source, and any long list of expected
/// tokens.
fn reason(message: &str) -> &str {
    let message = message.split_once("): ").map_or(message, |(_, reason)| reason);
    match message.split_once("; expected ") {
        Some((reason, expected)) if expected.len() > 40 => reason,
        _ if message.starts_with("Unexpected character at") => "unexpected character",
        _ => message,
    }
}
