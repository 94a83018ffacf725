//! Renders a demo's `<figure>`, with a static preview and a step-by-step description that work without JavaScript.

use demos::figure::{Settings, Value};
use serde::{Deserialize, Serialize};

use crate::base::catalog::Demo;
use crate::base::web::html::escaped;
use crate::markdown::DemoFence;

/// The parts of a demo's `<figure>`, as HTML. They are cached once for all pages and languages.
#[derive(Serialize, Deserialize)]
pub(crate) struct DemoFigure {
    /// Each follows a space.
    attributes: String,
    /// The static preview and the description.
    contents: String,
    caption: String,
}

/// What a page adds to a [`DemoFigure`], as HTML.
#[derive(Default)]
pub(crate) struct Placement<'a> {
    /// The attributes of the figure's language, each after a space.
    pub(crate) language: &'a str,
    /// The attributes with the figure's other names, each after a space.
    pub(crate) names: String,
    /// The start of a numbered figure's caption.
    pub(crate) number: String,
}

impl DemoFigure {
    /// `id` must be unique on the page. Returns `None` if the preview fails, which an earlier stage has reported.
    pub(crate) fn new(demo: &DemoFence, provided: &Demo, id: &str) -> Option<Self> {
        let preview = provided.provider().preview(&demo.request()).ok()?;
        let predict =
            demo.predict.as_ref().map_or_default(|text| format!(" data-predict=\"{}\"", escaped(text)));
        let ask = demo.ask.as_ref().map_or_default(|id| format!(" data-ask=\"{}\"", escaped(id)));
        let attributes = format!(
            " id=\"{id}\" data-demo=\"{name}\" data-family=\"{family}\" data-settings=\"{settings}\"{ask}{predict}",
            id = escaped(id),
            name = escaped(&demo.id),
            family = provided.family(),
            settings = escaped(&demo.run.clone().unwrap_or_else(|| settings_text(&demo.settings))),
        );
        let contents = format!(
            "<div class=\"demo-stage\">{}</div>\n\
             <details class=\"demo-story\"><summary>What happens, step by step</summary>\n{}\n</details>",
            preview.stage, preview.story,
        );
        let caption = escaped(demo.caption.as_deref().unwrap_or(&provided.manifest().summary));
        Some(Self { attributes, contents, caption })
    }

    pub(crate) fn html(&self, Placement { language, names, number }: &Placement<'_>) -> String {
        let Self { attributes, contents, caption } = self;
        format!(
            "<figure{language} class=\"demo\"{names}{attributes}>\n{contents}\n\
             <figcaption>{number}{caption}</figcaption>\n</figure>\n"
        )
    }
}

/// Formats the attribute with which scripts find a figure by the ID that it used to have on this page.
pub(crate) fn former_id_attribute(id: Option<&str>) -> String {
    id.map_or_default(|id| format!(" data-former-id=\"{}\"", escaped(id)))
}

/// Formats the attribute with which scripts find a figure by its labels.
pub(crate) fn labels_attribute(labels: &[String]) -> String {
    if labels.is_empty() { String::new() } else { format!(" data-labels=\"{}\"", escaped(&labels.join(" "))) }
}

/// Formats the seed, the options by name, and the scenario, as in `seed=7;nodes=5;scenario=split-vote`.
pub(crate) fn settings_text(settings: &Settings) -> String {
    let mut parts = vec![format!("seed={}", settings.seed)];
    parts.extend(settings.options.iter().map(|(name, value)| match value {
        Value::Integer(number) => format!("{name}={number}"),
        Value::Flag(flag) => format!("{name}={flag}"),
        Value::Text(text) => format!("{name}={text}"),
    }));
    parts.extend(settings.scenario.iter().map(|scenario| format!("scenario={scenario}")));
    parts.join(";")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn settings_come_as_seed_options_scenario() {
        let settings = Settings {
            seed: 7,
            scenario: Some("split-vote".to_owned()),
            options: vec![("fast".to_owned(), Value::Flag(true)), ("nodes".to_owned(), Value::Integer(5))],
        };
        assert_eq!(settings_text(&settings), "seed=7;fast=true;nodes=5;scenario=split-vote");
        assert_eq!(settings_text(&Settings::default()), "seed=0");
    }
}
