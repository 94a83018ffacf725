//! The reader's view of the history. The player stores one number, so each token's key encodes the view that it leads to.

/// The radix of a key's three digits. Events from this index on can't be selected.
const RADIX: usize = 1_600;
/// The lowest digit of a key without a selected event.
const NO_EVENT: usize = RADIX - 1;

#[derive(Clone, Copy, Default)]
pub(super) struct Selection {
    pub(super) first: Option<usize>,
    /// The event that is compared with the first.
    pub(super) second: Option<usize>,
    /// The number of pages by which the history is scrolled back.
    pub(super) page: usize,
}

impl Selection {
    /// Decodes a key. After a rewind, it may name events beyond the `count` that exist, which are ignored.
    pub(super) fn read(key: Option<u32>, count: usize) -> Self {
        let key = key.map_or(NO_EVENT, |key| key as usize);
        let exists = |event: &usize| *event < count.min(NO_EVENT);
        let first = Some(key % RADIX).filter(exists);
        let second = first.and((key / RADIX % RADIX).checked_sub(1)).filter(exists);
        Self { first, second, page: key / RADIX / RADIX }
    }

    /// Encodes the view as a number with three digits. Returns `None` if a digit is out of range.
    ///
    /// From the highest, the digits are the page, the second event plus 1 (or 0), and the first event (or
    /// `NO_EVENT`).
    pub(super) fn key(self) -> Option<u32> {
        let digits = [self.page, self.second.map_or(0, |event| event + 1), self.first.unwrap_or(NO_EVENT)];

        let mut key = 0;
        for digit in digits {
            if digit >= RADIX {
                return None;
            }
            key = key * RADIX + digit;
        }
        u32::try_from(key).ok()
    }

    /// The view after the reader selects `event`. The latest selection keeps its key, so the player toggles it.
    pub(super) fn with(self, event: usize) -> Self {
        match (self.first, self.second) {
            _ if self.second.or(self.first) == Some(event) => self,
            (Some(_), None) => Self { second: Some(event), ..self },
            _ => Self { first: Some(event), second: None, ..self },
        }
    }
}
