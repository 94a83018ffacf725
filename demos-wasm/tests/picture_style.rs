//! Generates the engine's copy of the CSS rules that `demo svg` needs. The engine keeps a copy because it can't read
//! the theme.

/// The stylesheets that define the theme's color and font variables.
const TOKENS: &str =
    concat!(include_str!("../../static/style.css"), include_str!("../../static/drawing.css"));
/// The stylesheet for drawings, with one rule per line.
const RULES: &str = include_str!("../../static/drawing.css");

/// Replaces the theme's nested rules for faded shapes, which only browsers understand.
const FADED: &str = ".demo-drawing .faded { opacity: .5 }\n.demo-drawing .durable { opacity: .8 }\n";

#[test]
fn the_engine_has_the_themes_current_rules_for_pictures() {
    expect_test::expect_file![concat!(env!("CARGO_MANIFEST_DIR"), "/engine/src/cli/picture.css")]
        .assert_eq(&style());
}

/// Returns the CSS rules for drawings, with variables replaced by the light scheme's colors, because few viewers other
/// than browsers support `light-dark`, `var`, and `color-mix`. A mix with the background becomes an opacity.
fn style() -> String {
    let mut depth = 0;
    let applies_to_preview = |rule: &&str| {
        // Skip `@media` blocks, which are alternatives for the same selectors, and nested rules.
        let is_nested = depth > 0;
        depth = (depth + rule.matches('{').count()).saturating_sub(rule.matches('}').count());
        !is_nested
            && depth == 0
            && [".demo-drawing ", ".c-"].iter().any(|start| rule.starts_with(start))
            // Skip the rules that set the drawing's size in the page.
            && !rule.starts_with(".demo-drawing {")
            && ![":hover", ":focus", "[data-do]", ":has("].iter().any(|live| rule.contains(live))
    };
    let rules: Vec<String> = RULES.lines().filter(applies_to_preview).map(resolve).collect();
    format!(
        "svg {{ background: {}; font-family: sans-serif }}\n{}\n{FADED}",
        token("--paper-raised"),
        rules.join("\n")
    )
}

fn resolve(rule: &str) -> String {
    let Some((selector, body)) = rule.split_once('{') else { return rule.to_owned() };
    let declarations: Vec<String> = body.trim_end_matches([' ', '}']).split(';').map(declaration).collect();
    format!("{selector}{{{} }}", declarations.join(";"))
}

fn declaration(text: &str) -> String {
    let Some((name, value)) = text.trim().split_once(':') else { return text.to_owned() };
    let value = value.trim();
    match name {
        "fill" | "stroke" => {
            let (value, opacity) = mixture(value).unwrap_or((value, "100%"));
            format!(" {name}: {}; {name}-opacity: {opacity}", resolve_colors(value))
        }
        _ => format!(" {name}: {}", resolve_colors(value)),
    }
}

/// Parses a `color-mix` with the background color, and returns the other color and its percentage.
fn mixture(value: &str) -> Option<(&str, &str)> {
    value.strip_circumfix("color-mix(in oklab, ", ", var(--paper-raised))")?.split_once(' ')
}

fn resolve_colors(value: &str) -> String {
    let mut parts = value.split("var(");
    let mut text = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        match part.split_once(')') {
            Some((name, rest)) => {
                text.push_str(token(name));
                text.push_str(rest);
            }
            None => text.push_str(part),
        }
    }
    text
}

/// Returns a CSS variable's value in the light color scheme, or `inherit` if the variable isn't a color.
fn token(name: &str) -> &'static str {
    let definition =
        TOKENS.lines().find_map(|line| line.trim().strip_prefix(name)?.strip_prefix(": light-dark("));
    definition.and_then(|colors| colors.split_once(',')).map_or("inherit", |(light, _)| light)
}
