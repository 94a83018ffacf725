//! Makes a region's HTML inert for a preview, so that the player and the demos write the same markup whether or not they are live.

/// The attributes that only a live demo reads: a command, and what editors need for dragging.
const LIVE_ATTRIBUTES: [&str; 3] = ["data-do", "data-pull", "data-at"];

/// Disables the controls, and removes commands, SVG `title` elements, and the content of closed `details` elements, which never nest.
///
/// Angle brackets and quotes are escaped in text and in values, so they delimit tags and attributes.
pub(super) fn inert(html: &str) -> String {
    let mut output = String::with_capacity(html.len());
    let mut rest = html;
    let mut is_open = false;

    while let Some((before, after)) = rest.split_once('<') {
        let (tag, after) = after.split_once('>').unwrap_or((after, ""));
        output.push_str(before);
        rest = after;

        match name_of(tag) {
            "details" => is_open = has_flag(tag, "open"),
            "/summary" if !is_open => rest = &rest[rest.find("</details>").unwrap_or(0)..],
            "title" => {
                rest = rest.split_once("</title>").map_or(rest, |(_, after)| after);
                continue;
            }
            _ => {}
        }
        output.extend(["<", &inert_tag(tag), ">"]);
    }

    output + rest
}

/// A `tag` is the text between the angle brackets.
fn inert_tag(tag: &str) -> String {
    let mut result = tag.to_owned();
    for attribute in LIVE_ATTRIBUTES {
        remove_attribute(&mut result, attribute);
    }

    match name_of(tag) {
        // Only shapes lose their keys, so that a control keeps its focus when the live player takes over.
        "g" | "line" => remove_attribute(&mut result, "data-key"),
        "button" | "select" | "input" if !has_flag(tag, "disabled") => {
            // An attribute can't follow the slash of a self-closing tag.
            result = result.trim_end_matches('/').to_owned() + " disabled";
        }
        _ => {}
    }
    result
}

fn name_of(tag: &str) -> &str {
    tag.split(' ').next().unwrap_or_default()
}

/// Whether a tag has an attribute without a value.
fn has_flag(tag: &str, attribute: &str) -> bool {
    let outside_quotes = tag.split('"').step_by(2);
    outside_quotes.flat_map(|text| text.split(' ')).any(|word| word == attribute)
}

fn remove_attribute(tag: &mut String, name: &str) {
    if let Some((before, value)) = tag.split_once(&*[" ", name, "=\""].concat()) {
        *tag = before.to_owned() + value.split_once('"').map_or("", |(_, after)| after);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_closed_is_left_out_and_what_is_open_stays() {
        let (collapsed, open) =
            ("<details class=\"a\"><summary>s</summary>", "<details class=\"b\" open><summary>t</summary>");
        let stage =
            format!("<p>1</p>{collapsed}<i>2</i></details><p>3</p>{open}4</details>{collapsed}5</details>");
        assert_eq!(
            inert(&stage),
            format!("<p>1</p>{collapsed}</details><p>3</p>{open}4</details>{collapsed}</details>")
        );
    }

    #[test]
    fn each_control_is_disabled_once() {
        let html = "<p>button</p><button title=\"a disabled rule\">x</button><input disabled><select>";
        assert_eq!(
            inert(html),
            "<p>button</p><button title=\"a disabled rule\" disabled>x</button><input disabled><select disabled>"
        );
    }

    #[test]
    fn what_only_a_live_demo_reads_is_left_out() {
        let stage = "<g class=\"a\" data-key=\"S1&quot;\" data-do=\"pick:1\" x=\"1\"><title>S1 &lt;</title></g>\
                     <line data-key=\"1\" x1=\"2\"/><p data-key=\"b\" data-at=\"\"> data-do= </p>";
        assert_eq!(
            inert(stage),
            "<g class=\"a\" x=\"1\"></g><line x1=\"2\"/><p data-key=\"b\"> data-do= </p>"
        );
    }
}
