//! The sizes and modification times of the files in the source folders.
//!
//! Windows drops events without saying so when too many files change at once. Comparing snapshots reveals those changes.

use std::path::PathBuf;
use std::time::SystemTime;

use walkdir::WalkDir;

use super::sources::Sources;

#[derive(Debug, PartialEq, Eq)]
pub(super) struct Snapshot(Vec<(PathBuf, u64, Option<SystemTime>)>);

impl Snapshot {
    pub(super) fn of(sources: &Sources) -> Self {
        let entries = sources.folders.iter().flat_map(|folder| {
            let walk = WalkDir::new(folder).sort_by_file_name().into_iter();
            walk.filter_entry(|entry| entry.depth() == 0 || sources.may_contain_sources(entry.path()))
                .flatten()
        });
        let files = entries.filter_map(|entry| {
            let metadata = entry.metadata().ok().filter(|metadata| metadata.is_file())?;
            Some((entry.into_path(), metadata.len(), metadata.modified().ok()))
        });
        Self(files.collect())
    }
}
