//! The recorded look of a pack, and how far the current look may differ from it.
//!
//! The fields of a line are separated by tabs. `style NUMBER DECLARATIONS` defines a style, `view NAME WIDTH` starts a view, and
//! any other line is an element of that view: `SELECTOR BOX STYLE-NUMBER`.

use std::collections::{BTreeMap, BTreeSet};

/// How far each channel of a color may move, out of 255.
const COLOR_TOLERANCE: f64 = 12.0;

/// The tallest line of text in the player, in pixels.
const LINE_HEIGHT: f64 = 28.0;

/// The first element that matches a selector.
#[derive(Debug)]
pub(crate) struct Element {
    pub(crate) selector: String,
    /// Left, top, width and height in pixels. Empty if the element is not displayed.
    pub(crate) bounds: Vec<f64>,
    /// `name:value` pairs, separated by semicolons.
    pub(crate) style: String,
}

/// A demo in one state at one window width.
#[derive(Debug)]
pub(crate) struct View {
    pub(crate) name: String,
    /// The width that the page gives the stage, in pixels.
    pub(crate) width: f64,
    pub(crate) elements: Vec<Element>,
}

pub(crate) fn parse(text: &str) -> Vec<View> {
    let (mut styles, mut views) = (BTreeMap::new(), Vec::new());
    for line in text.lines() {
        match line.split('\t').collect::<Vec<_>>()[..] {
            ["style", number, style] => drop(styles.insert(number, style)),
            ["view", name, width] => {
                views.push(View {
                    name: name.to_owned(),
                    width: width.parse().unwrap(),
                    elements: Vec::new(),
                });
            }
            [selector, bounds, style] => views.last_mut().unwrap().elements.push(Element {
                selector: selector.to_owned(),
                bounds: bounds.split_whitespace().map(|number| number.parse().unwrap()).collect(),
                style: styles.get(style).copied().unwrap_or_default().to_owned(),
            }),
            _ => panic!("malformed line: {line}"),
        }
    }
    views
}

pub(crate) fn format(views: &[View]) -> String {
    let elements = views.iter().flat_map(|view| &view.elements);
    let styles: BTreeSet<&str> = elements.map(|it| it.style.as_str()).filter(|it| !it.is_empty()).collect();
    let mut text: String =
        (1..).zip(&styles).map(|(number, style)| format!("style\t{number}\t{style}\n")).collect();
    for view in views {
        text += &format!("view\t{}\t{}\n", view.name, view.width);
        for Element { selector, bounds, style } in &view.elements {
            let bounds: Vec<String> = bounds.iter().map(f64::to_string).collect();
            let number = styles.iter().position(|known| known == style).map_or(0, |index| index + 1);
            text += &format!("{selector}\t{}\t{number}\n", bounds.join(" "));
        }
    }
    text
}

/// Describes each way in which `current` differs from `released` by more than the tolerances.
pub(crate) fn differences(released: &View, current: &View) -> Vec<String> {
    assert_eq!(released.elements.len(), current.elements.len());
    let mut found = Vec::new();
    if current.width < released.width * 0.9 {
        found.push(format!("the stage was {} px wide, and is {} px", released.width, current.width));
    }
    for (old, new) in released.elements.iter().zip(&current.elements) {
        if !is_same_box(old, new) {
            found.push(format!("`{}` was at {:?}, and is at {:?}", old.selector, old.bounds, new.bounds));
        }
        let (before, after) = (declarations(&old.style), declarations(&new.style));
        for name in before.keys().chain(after.keys()).collect::<BTreeSet<_>>() {
            let [was, is] = [&before, &after].map(|style| style.get(name).copied().unwrap_or("the default"));
            if !is_same_value(was, is) {
                found.push(format!("`{}`: {name} was {was}, and is {is}", old.selector));
            }
        }
    }
    found.iter().map(|difference| format!("{}: {difference}", released.name)).collect()
}

fn declarations(style: &str) -> BTreeMap<&str, &str> {
    style.split(';').filter_map(|declaration| declaration.split_once(':')).collect()
}

/// Allows 6 px and 8%, because text is measured slightly differently on each system. That can also wrap one more line, which
/// moves and stretches elements, except for shapes in the picture and the height of a control.
fn is_same_box(old: &Element, new: &Element) -> bool {
    let own = old.selector.rsplit_once('>').map(|(_, own)| own);
    let is_shape = own.is_some() && old.selector.starts_with("[data-region=picture]");
    let is_control =
        own.is_some_and(|own| ["button", "input", "select"].iter().any(|tag| own.starts_with(tag)));
    let line = if is_shape { 0.0 } else { LINE_HEIGHT };
    let slack = [0.0, line, 0.0, if is_control { 0.0 } else { line }];
    let mut pairs = old.bounds.iter().zip(&new.bounds).zip(slack);
    old.bounds.len() == new.bounds.len()
        && pairs.all(|((old, new), slack)| (old - new).abs() <= (6.0 + old.abs() * 0.08).max(slack))
}

fn is_same_value(old: &str, new: &str) -> bool {
    let channels = |value: &str| -> Option<Vec<f64>> {
        value.strip_prefix("rgba(")?.strip_suffix(')')?.split(',').map(|it| it.parse().ok()).collect()
    };
    let pixels = |value: &str| value.strip_suffix("px")?.parse::<f64>().ok();
    if let (Some(old), Some(new)) = (channels(old), channels(new)) {
        return old.iter().zip(new).all(|(old, new)| (old - new).abs() <= COLOR_TOLERANCE);
    }
    pixels(old).zip(pixels(new)).map_or(old == new, |(old, new)| (old - new).abs() <= old * 0.05)
}
