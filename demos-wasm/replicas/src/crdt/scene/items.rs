//! Icons for the items in a cart.

use crate::crdt::node::payload::Element;
use demos_engine::scene::drawing::Icon;

/// The items' icons, in the same order as their names in `words`.
const ITEMS: [Icon; 8] = [
    Icon::filled("milk", "M8 1.5h8v3l3 4v14H5v-14l3-4zM8.5 12v6h7v-6z"),
    Icon::filled("bread", "M4.5 21V11.5a4 4 0 0 1 1-7.5q6.5-2 13 0a4 4 0 0 1 1 7.5V21z"),
    Icon::filled("eggs", "M12 1.5c4.5 0 8 7.5 8 13a8 8 0 0 1-16 0c0-5.5 3.5-13 8-13z"),
    Icon::filled(
        "tea",
        "M2 6h16v2h2a3.8 3.8 0 0 1 0 7.5h-2.3A6 6 0 0 1 12 20H8a6 6 0 0 1-6-6zM18 10v3.5h2a1.8 1.8 0 0 0 0-3.5z",
    ),
    Icon::filled("rice", "M1 12.5h22a11 9 0 0 1-7 8V22H8v-1.5a11 9 0 0 1-7-8zM3.5 11a8.5 8 0 0 1 17 0z"),
    Icon::filled("jam", "M5 2h14v4H5zM6 7.2h12l2 3V22H4V10.2zM12 12a3 3 0 1 0 .01 0z"),
    Icon::filled(
        "soap",
        "M6 12h12a5 5 0 0 1 0 10H6a5 5 0 0 1 0-10zM9 4.5a3 3 0 1 0 .01 0zM16.5 1.5a2.3 2.3 0 1 0 .01 0z",
    ),
    Icon::filled("book", "M1 4q6-1.5 10.2 2v15Q7 18 1 19.5zM23 4q-6-1.5-10.2 2v15Q17 18 23 19.5z"),
];

pub(super) fn icon(Element(number): Element) -> Icon {
    ITEMS.get((number as usize).wrapping_sub(1)).copied().unwrap_or(Icon::DOCUMENT)
}
