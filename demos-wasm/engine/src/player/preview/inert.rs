//! Makes a region's HTML inert for a preview, so that the player and the demos write the same markup whether or not they are live.

/// The attributes that only a live demo reads. `data-key` is removed only from shapes, so that controls keep their focus.
const LIVE: [&str; 4] = [" data-do=\"", " data-pull=\"", " data-at=\"", " data-key=\""];

/// Disables the controls, and removes commands, tooltips, and the content of closed `details` elements.
///
/// Angle brackets and quotes are escaped in text and in values, so they delimit tags and attributes.
pub(super) fn inert(html: &str) -> String {
    let mut output = String::with_capacity(html.len());
    let mut rest = html;
    let mut is_open = false;

    while let Some((before, after)) = rest.split_once('<') {
        let (tag, after) = after.split_once('>').unwrap_or((after, ""));
        let has = |attribute| {
            tag.split('"').step_by(2).flat_map(|unquoted| unquoted.split(' ')).any(|word| word == attribute)
        };
        let name = tag.split(' ').next().unwrap_or_default();
        output.push_str(before);
        rest = after;

        match name {
            "details" => is_open = has("open"),
            "/summary" if !is_open => rest = &rest[rest.find("</details>").unwrap_or(0)..],
            "title" => {
                rest = rest.split_once("</title>").map_or(rest, |(_, after)| after);
                continue;
            }
            _ => {}
        }

        let is_shape = matches!(name, "g" | "line");
        let mut kept = tag.to_owned();
        for attribute in &LIVE[..if is_shape { 4 } else { 3 }] {
            if let Some((before, after)) = kept.split_once(attribute) {
                kept = before.to_owned() + after.split_once('"').map_or("", |(_, after)| after);
            }
        }
        if matches!(name, "button" | "select" | "input") && !has("disabled") {
            kept = kept.trim_end_matches('/').to_owned() + " disabled";
        }
        output.extend(["<", &kept, ">"]);
    }

    output + rest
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
