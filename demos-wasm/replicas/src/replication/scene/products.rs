//! The products that clients order. They make orders easy to distinguish in the drawing.

use demos_engine::scene::drawing::Icon;

/// Each product's name and the SVG path of its icon.
const PRODUCTS: [(&str, &str); 8] = [
    ("lamp", "M7.5 1h9L21 12h-7.7v8H18v3H6v-3h4.7v-8H3z"),
    ("book", "M1 4q6-2 10 1v16q-4-3-10-1zM23 4q-6-2-10 1v16q4-3 10-1z"),
    ("mug", "M2 4h15v3h1a5 5 0 0 1 0 10h-1q0 4-4 4H6q-4 0-4-4zM17 9.5v5h1a2.5 2.5 0 0 0 0-5z"),
    ("desk", "M1 5h22v3h-2v13h-3v-6h-6V8H6v13H3V8H1z"),
    ("pen", "M2 22l2-7L17 2l5 5L9 20z"),
    ("bike", "M5.5 11a5 5 0 1 0 .01 0zM18.5 11a5 5 0 1 0 .01 0zM5 10l3-5h7V2h4v2h-2l2 6h-2l-1-3H9l-2 3z"),
    ("hat", "M6 4h12v12h5v4H1v-4h5z"),
    ("sofa", "M4 5h16v4h-2v4H6V9H4zM1 10h4v4h14v-4h4v9h-2v2h-2v-2H5v2H3v-2H1z"),
];

fn product(order: u32) -> (&'static str, &'static str) {
    PRODUCTS[order.saturating_sub(1) as usize % PRODUCTS.len()]
}

/// Returns the display name of an order, such as `#1 lamp`.
pub(crate) fn label(order: u32) -> String {
    format!("#{order} {}", product(order).0)
}

pub(super) fn icon(order: u32) -> Icon {
    let (name, path) = product(order);
    Icon::filled(name, path)
}
