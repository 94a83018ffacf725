//! The output folder: checking it, replacing it with a staged site, and recovering from an interrupted swap.

use std::fs;
use std::io;
use std::path::{Path, PathBuf};

use walkdir::WalkDir;

use super::MARKER;
use super::added::{self, DOMAIN, is_version_control};
use super::exchange::{exchange_entries, exchange_entry, exchanged_at_once, is_immovable};
use super::held::{Held, NEW, OLD, Reservation, is_abandoned, is_temporary};
use super::marker::{Marker, MarkerExchange};
use super::removed::Removed;
use crate::Error;
use crate::base::files::path::real_path;

/// An output location that is known to be safe to replace.
pub(super) struct Place {
    pub(super) folder: PathBuf,
    pub(super) parent: PathBuf,
}

impl Place {
    pub(super) fn of(out: &Path) -> Result<Self, Error> {
        // If the output folder is a symbolic link, keep the link and replace its target.
        let folder = real_path(out);
        let foreign = || Error::ForeignOutput { path: out.to_path_buf() };
        if folder.exists() {
            let mut entries = fs::read_dir(&folder).map_err(Error::io("read the output folder", out))?;
            let is_kept = |entry: fs::DirEntry| {
                let name = entry.file_name();
                is_version_control(&name) || name == DOMAIN || is_temporary(&name)
            };
            if !folder.join(MARKER).is_file() && !entries.all(|entry| entry.is_ok_and(is_kept)) {
                return Err(foreign());
            }
        }
        let parent = folder.parent().ok_or_else(foreign)?.to_path_buf();
        Ok(Self { folder, parent })
    }

    /// Creates an empty staging folder next to the output folder. The staging folder is removed on drop unless it has
    /// replaced the output folder.
    pub(super) fn fresh(&self) -> Result<Held, Error> {
        fs::create_dir_all(&self.parent).map_err(Error::io("create", &self.parent))?;
        Held::new(NEW, &self.parent)
    }

    /// Creates a staging folder inside an output folder that can't be replaced.
    pub(super) fn fresh_within(&self) -> Result<Held, Error> {
        // Mark the folder first, so that it is still recognized after an interrupted build.
        if !self.folder.join(MARKER).is_file() {
            Marker::write(&self.folder, [], None)?;
        }
        Held::new(NEW, &self.folder)
    }

    /// Copies a site that was staged next to the output folder into a new staging folder inside the output folder. This
    /// is needed because a mount point is detected only when renaming it fails.
    pub(super) fn copy_within(&self, beside: &Held) -> Result<Held, Error> {
        let within = self.fresh_within()?;
        for entry in WalkDir::new(beside.path()).min_depth(1) {
            let entry = entry.map_err(Error::walk(beside.path()))?;
            let name = entry.path().components().skip(beside.path().components().count());
            let copy = within.path().join(name.collect::<PathBuf>());
            let copied = match entry.file_type().is_dir() {
                true => fs::create_dir(&copy),
                false => fs::copy(entry.path(), &copy).map(drop),
            };
            copied.map_err(Error::io("write", &copy))?;
        }
        Ok(within)
    }

    /// Swaps a staged site with the output folder, in whichever way is possible. Returns the folder that then holds
    /// the old site, and the added files that were taken out of it.
    pub(super) fn replace(&self, mut fresh: Held) -> Result<(Held, Option<Removed>), Error> {
        if fresh.is_in(&self.folder) || self.must_stay(&fresh) {
            if !self.can_move_to(&fresh) {
                fresh = self.copy_within(&fresh)?;
            }
        } else {
            match self.keeping_added(&mut fresh, Self::exchange) {
                Err(error) if self.folder.is_dir() && is_irreplaceable(&error) => {
                    fresh = self.copy_within(&fresh)?;
                }
                removed => return Ok((fresh, removed?)),
            }
        }
        let removed = self.keeping_added(&mut fresh, Self::exchange_within)?;
        Ok((fresh, removed))
    }

    /// Whether the output folder must remain the same folder. A terminal in a checkout would follow it out of its
    /// repository.
    fn must_stay(
        &self,
        #[cfg_attr(not(unix), expect(unused_variables, reason = "only Unix compares it"))] fresh: &Held,
    ) -> bool {
        #[cfg(unix)]
        if self.folder.exists() && !super::permissions::are_same(&self.folder, fresh.path()) {
            return true;
        }
        added::is_checkout(&self.folder)
    }

    /// Whether entries can be renamed between the output folder and a staging folder, which a mount point prevents.
    fn can_move_to(&self, fresh: &Held) -> bool {
        let probe = tempfile::Builder::new().prefix(NEW).tempfile_in(&self.folder);
        probe.is_ok_and(|probe| probe.persist(fresh.path().with_file_name("probe")).is_ok())
    }

    /// Runs `exchange`, and then returns the version control data and `CNAME` to the output folder, even if it failed.
    pub(super) fn keeping_added(
        &self,
        fresh: &mut Held,
        exchange: fn(&Self, &Held) -> Result<(), Error>,
    ) -> Result<Option<Removed>, Error> {
        fresh.reserve(&self.folder)?;
        let exchanged = exchange(self, fresh);
        let removed = added::move_kept(fresh.path(), &self.folder)?;
        fresh.release();
        exchanged.map(|()| removed)
    }

    /// Finishes the swaps of this output folder that were interrupted.
    pub(super) fn recover(&self) -> Result<(), Error> {
        for entry in self.temporary_entries() {
            let Some(reservation) = Reservation::abandoned(&entry.path(), &self.folder) else { continue };
            if entry.file_name().to_string_lossy().starts_with(OLD) && !self.folder.exists() {
                // The build was killed between the two renames. If this fails, the next step still saves the data.
                let _ = fs::rename(reservation.site(), &self.folder);
            }
            added::move_kept(&reservation.site(), &self.folder)?;
            reservation.release();
        }
        Ok(())
    }

    /// Lists the temporary folders and files of all builds, next to the output folder and inside it.
    pub(super) fn temporary_entries(&self) -> Vec<fs::DirEntry> {
        let entries = [&self.parent, &self.folder].into_iter().filter_map(|around| fs::read_dir(around).ok());
        entries.flatten().flatten().filter(|entry| is_temporary(&entry.file_name())).collect()
    }

    /// Moves a staged site into the output folder by swapping their entries one at a time, and rolls back on failure.
    pub(super) fn exchange_within(&self, fresh: &Held) -> Result<(), Error> {
        let markers = MarkerExchange::begin(fresh.path(), &self.folder)?;

        // The owner's `CNAME` stays in place, so that a killed build can't leave a checkout without it.
        let domain = self.folder.join(DOMAIN);
        let is_built = fresh.path().join(DOMAIN).exists() || markers.old().lists(&self.folder, DOMAIN);
        let exchange = |new: &Path, old: &Path| {
            if old == domain && !is_built { Ok(()) } else { exchange_entry(new, old) }
        };

        let mut done = Vec::new();
        let exchanged =
            exchange_entries(fresh.path(), &self.folder, exchange, &mut done).and_then(|()| markers.finish());
        if exchanged.is_err() {
            for (one, other) in done.iter().rev() {
                // Report the original error even if the rollback fails.
                let _ = exchange(one, other);
            }
            markers.undo();
        }
        exchanged
    }

    /// Removes the temporary folders and files that interrupted builds have left behind.
    pub(super) fn sweep(&self) {
        // Remove backups of the old site only if the output folder has a site, because otherwise a backup may be the
        // only copy.
        let has_site = self.folder.join(MARKER).is_file();
        for entry in self.temporary_entries() {
            if (has_site || entry.file_name().to_string_lossy().starts_with(NEW))
                && is_abandoned(&entry.path())
            {
                // Cleanup is best effort. The entry is a folder, or the probe of `can_move_to`.
                let _ = fs::remove_dir_all(entry.path()).or_else(|_| fs::remove_file(entry.path()));
            }
        }
    }

    /// Swaps the staging folder with the output folder. Afterward, the staging folder holds the old site, if any.
    pub(super) fn exchange(&self, fresh: &Held) -> Result<(), Error> {
        if !self.folder.exists() {
            return fs::rename(fresh.path(), &self.folder).map_err(Error::io("create", &self.folder));
        }
        if exchanged_at_once(fresh.path(), &self.folder) {
            return Ok(());
        }
        self.exchange_by_renames(fresh)
    }

    pub(super) fn exchange_by_renames(&self, fresh: &Held) -> Result<(), Error> {
        let mut old = Held::new(OLD, &self.parent)?;
        let old_site = old.path().to_path_buf();
        // Windows can't rename a folder onto an empty one.
        fs::remove_dir(&old_site).map_err(Error::io("remove", &old_site))?;
        old.reserve(&self.folder)?;
        if let Err(error) = fs::rename(&self.folder, &old_site) {
            old.release();
            return Err(Error::io("replace", &self.folder)(error));
        }
        if let Err(error) = fs::rename(fresh.path(), &self.folder) {
            // Restore the old site. If that also fails, the backup stays reserved for the next build.
            if fs::rename(&old_site, &self.folder).is_err() {
                return Err(Error::io("restore the previous site from", &old_site)(error));
            }
            old.release();
            return Err(Error::io("replace", &self.folder)(error));
        }
        if fs::rename(&old_site, fresh.path()).is_err() {
            // The old site is removed with its backup folder instead.
            added::move_kept(&old_site, &self.folder)?;
        }
        old.release();
        Ok(())
    }
}

/// Adds advice to an error that means that the output folder can't be created where it is.
pub(super) fn suggest_other_folder(error: Error) -> Error {
    match error {
        Error::Io { action, path, source } if is_immovable(&source) => {
            let advice = format!("{source}; choose a writable output folder with `--out`");
            Error::Io { action, path, source: io::Error::new(source.kind(), advice) }
        }
        other => other,
    }
}

/// Whether an error means that a folder can't be replaced, although it may still be writable.
pub(super) fn is_irreplaceable(error: &Error) -> bool {
    matches!(error, Error::Io { source, .. } if is_immovable(source))
}
