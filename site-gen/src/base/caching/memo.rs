//! A small in-memory cache for work that most builds in a process share, such as minifying the theme.

use std::sync::{Arc, Mutex, PoisonError};

use super::hash::Key;

/// The number of values to keep, so that a server doesn't accumulate every version of an edited theme.
const CAPACITY: usize = 8;

/// The most recently used values, latest first.
pub(crate) struct Memo<T>(Mutex<Vec<(Key, Arc<T>)>>);

impl<T> Memo<T> {
    pub(crate) const fn new() -> Self {
        Self(Mutex::new(Vec::new()))
    }

    /// Returns the value for `key`, and computes it if necessary. The key must cover all inputs of `compute`.
    pub(crate) fn get(&self, key: Key, compute: impl FnOnce() -> T) -> Arc<T> {
        let mut entries = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let value = match entries.iter().position(|(known, _)| *known == key) {
            Some(index) => entries.remove(index).1,
            None => Arc::new(compute()),
        };

        entries.insert(0, (key, Arc::clone(&value)));
        entries.truncate(CAPACITY);
        value
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::caching::hash::key;

    #[test]
    fn only_the_least_recently_used_value_is_computed_again() {
        let memo = Memo::new();
        memo.get(key(&["common"]), || "first");
        for number in 0..CAPACITY {
            memo.get(key(&[&number.to_string()]), || "first");
            assert_eq!(*memo.get(key(&["common"]), || "second"), "first");
        }

        assert_eq!(*memo.get(key(&["1"]), || "second"), "first");
        assert_eq!(*memo.get(key(&["0"]), || "second"), "second");
    }
}
