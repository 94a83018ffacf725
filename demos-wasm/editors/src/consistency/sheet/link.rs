//! Saves a history in a shared link, and restores it from one.

use super::HistoryDocument;
use crate::consistency::history::{History, decode_names, encode_names, parse};
use crate::consistency::model::Model;
use demos_engine::editor::Document as _;

impl HistoryDocument {
    /// Encodes the drawing as the fields of a link.
    pub(super) fn to_link(&self) -> Option<String> {
        let (History { clients, items, .. }, shop) = (&self.now.0, History::default());
        let mut text = format!("d={}", self.now.0);
        for (field, names, usual) in [("n", clients, &shop.clients), ("m", items, &shop.items)] {
            if names != usual {
                text.push_str(&format!(";{field}={}", encode_names(names)));
            }
        }
        text.push_str(if self.is_opening() { "" } else { ";o=0" });
        Some(text)
    }

    /// Encodes the selected operation (`s`) and the model that is explained (`e`) as the fields of a link.
    pub(super) fn selection_to_link(&self) -> String {
        let mut text = String::new();
        for (field, index) in [("s", self.chosen), ("e", self.model.map(|model| model as usize))] {
            if let Some(index) = index {
                text.push_str(&format!(";{field}={index}"));
            }
        }
        text
    }

    /// Restores the drawing from the fields of a link. Returns whether they were valid.
    pub(super) fn restore_link(&mut self, field: &dyn Fn(&str) -> Option<String>) -> bool {
        let shop = History::default();
        let names =
            |name: &str, usual: Vec<String>| field(name).map_or(Some(usual), |names| decode_names(&names));
        let (Some(clients), Some(items)) = (names("n", shop.clients), names("m", shop.items)) else {
            return false;
        };
        let Some(history) = field("d").and_then(|written| parse(&written, clients, items)) else {
            return false;
        };
        self.now = (history, field("o").is_some());

        let index = |name: &str| field(name)?.parse::<usize>().ok();
        self.chosen = index("s");
        self.focus = self.chosen.unwrap_or(self.focus);
        self.model = index("e").and_then(|index| Model::ALL.get(index).copied());
        self.update_derived_state();
        true
    }
}
