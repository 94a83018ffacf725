//! Makes a region's HTML inert for a preview, so that the player and the demos write the same markup whether or not they are live.

/// Disables the controls, and removes commands, tooltips, and the content of closed `details` elements.
pub(super) fn inert(html: &str) -> String {
    without_live_attributes(&disabled(&closed(html)))
}

/// Disables the buttons, menus and input fields. Angle brackets are escaped in text and attributes, so they delimit tags.
fn disabled(html: &str) -> String {
    let is_enabled = |tag: &str| {
        let mut unquoted = tag.split('"').step_by(2).flat_map(|part| part.split([' ', '>']));
        matches!(unquoted.next(), Some("button" | "select" | "input"))
            && unquoted.all(|word| word != "disabled")
    };
    let pieces = html.split_inclusive('>').map(|piece| match piece.rsplit_once('<') {
        Some((_, tag)) if is_enabled(tag) => format!("{} disabled>", piece.trim_end_matches(['>', '/'])),
        _ => piece.to_owned(),
    });
    pieces.collect()
}

/// Empties the closed `details` elements.
fn closed(stage: &str) -> String {
    let mut output = String::with_capacity(stage.len());
    let mut rest = stage;
    while let Some((before, after)) = rest.split_once("</summary>") {
        output.push_str(before);
        output.push_str("</summary>");
        let is_open = before.rfind("<details").is_some_and(|tag| {
            before[tag..].split_once('>').is_some_and(|(tag, _)| tag.split(' ').any(|word| word == "open"))
        });
        let end = if is_open { 0 } else { after.find("</details>").unwrap_or(0) };
        rest = &after[end..];
    }
    output + rest
}

/// The attributes that only a live demo reads. `data-key` is removed only from shapes, so that controls keep their focus.
const LIVE: [&str; 4] = [" data-do=\"", " data-key=\"", " data-pull=\"", " data-at=\""];

/// The SVG elements whose `data-key` attribute is removed from a preview.
const MARKS: [&str; 2] = ["g", "line"];

/// Removes the [`LIVE`] attributes and `title` elements. Quotes are escaped in text, so only real attributes match.
fn without_live_attributes(stage: &str) -> String {
    let mut output = String::with_capacity(stage.len());
    let mut rest = stage;
    while let Some((before, after)) = rest.split_once(" data-") {
        output.push_str(before);
        let attribute = &rest[before.len()..];
        let is_mark = || {
            output
                .rsplit('<')
                .next()
                .and_then(|tag| tag.split(' ').next())
                .is_some_and(|name| MARKS.contains(&name))
        };
        let value = LIVE.iter().find_map(|name| attribute.strip_prefix(name));
        let value = value.filter(|_| !attribute.starts_with(LIVE[1]) || is_mark());
        rest = match value.and_then(|value| value.split_once('"')) {
            Some((_, behind)) => behind,
            None => {
                output.push_str(" data-");
                after
            }
        };
    }
    let stripped = output + rest;
    let mut output = String::with_capacity(stripped.len());
    for (place, piece) in stripped.split("<title>").enumerate() {
        let behind = piece.split_once("</title>").filter(|_| place > 0);
        output.push_str(behind.map_or(piece, |(_, behind)| behind));
    }
    output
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
            closed(&stage),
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
