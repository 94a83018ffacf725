//! Helpers for running work in parallel on all cores. All calls to Rayon go through one nongeneric function, because
//! compiling a separate parallel iterator for each caller would take a tenth of this crate's compile time.

use std::sync::{Mutex, PoisonError};

use rayon::prelude::*;

/// Applies `work` to all items in parallel and returns the results in order.
pub(crate) fn map<T: Send, R: Send>(
    items: impl IntoIterator<Item = T>,
    work: impl Fn(T) -> R + Sync,
) -> Vec<R> {
    let slots: Vec<_> = items.into_iter().map(|item| Mutex::new((Some(item), None))).collect();
    each(slots.len(), &|index| {
        let (item, result) = &mut *slots[index].lock().unwrap_or_else(PoisonError::into_inner);
        *result = item.take().map(&work);
    });
    slots.into_iter().filter_map(|slot| slot.into_inner().ok()?.1).collect()
}

/// Runs I/O-bound work on more threads than there are cores.
pub(crate) fn waiting<T: Sync>(items: &[T], work: impl Fn(&T) + Sync) {
    const THREADS: usize = 16;
    const SHARE_MIN: usize = 8;
    std::thread::scope(|scope| {
        for share in items.chunks(items.len().div_ceil(THREADS).max(SHARE_MIN)) {
            let work = || share.iter().for_each(&work);
            if std::thread::Builder::new().spawn_scoped(scope, work).is_err() {
                work();
            }
        }
    });
}

fn each(count: usize, work: &(dyn Fn(usize) + Sync)) {
    // Schedule items individually, because one page may take as long as a hundred others.
    (0..count).into_par_iter().with_max_len(1).for_each(work);
}

#[cfg(test)]
mod tests {
    #[test]
    fn results_come_in_the_order_of_their_items() {
        assert_eq!(super::map(0..5_000, |number| number * 2), Vec::from_iter((0..10_000).step_by(2)));
    }
}
