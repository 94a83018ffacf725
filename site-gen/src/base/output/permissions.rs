//! Keeps an output folder's permissions when the folder is replaced.

use std::fs;
use std::os::unix::fs::{MetadataExt as _, PermissionsExt as _, chown};
use std::path::Path;

/// Gives a staging folder the group and mode of the output folder, so that the files created in it inherit the same
/// group. This is best effort, and [`are_same`] checks the result.
pub(super) fn copy(out: &Path, staging: &Path) {
    if let Ok(metadata) = fs::metadata(out) {
        let _ = chown(staging, None, Some(metadata.gid()));
        let _ = fs::set_permissions(staging, fs::Permissions::from_mode(metadata.mode() | 0o700));
    }
}

/// Whether two folders have the same owner, group, mode and access control lists.
pub(super) fn are_same(one: &Path, other: &Path) -> bool {
    #[cfg(target_os = "linux")]
    if access_lists(one) != access_lists(other) {
        return false;
    }
    let read = |path: &Path| fs::metadata(path).ok().map(|it| (it.uid(), it.gid(), it.mode()));
    read(one) == read(other)
}

#[cfg(target_os = "linux")]
fn access_lists(folder: &Path) -> [Vec<u8>; 2] {
    const ATTRIBUTE_MAX: usize = 1 << 16;
    ["system.posix_acl_access", "system.posix_acl_default"].map(|name| {
        let mut value = vec![0; ATTRIBUTE_MAX];
        let length = rustix::fs::getxattr(folder, name, value.as_mut_slice()).unwrap_or(0);
        value.truncate(length);
        value
    })
}
