use std::fs::File;
use std::io::ErrorKind;
use std::time::Duration;

use super::exchange::{exchange_entries, exchange_entry};
use super::held::{Held, NEW, OLD};
use super::marker::{Marker, MarkerExchange};
use super::place::suggest_other_folder;
use super::*;

fn output(files: &[(&str, &str)]) -> Output {
    Output {
        files: files.iter().map(|(name, text)| ((*name).to_owned(), (*text).to_owned().into())).collect(),
    }
}

fn names(folder: &Path) -> Vec<String> {
    let mut names: Vec<_> = fs::read_dir(folder)
        .unwrap()
        .map(|entry| entry.unwrap().file_name().into_string().unwrap())
        .collect();
    names.sort();
    names
}

#[test]
fn a_second_write_leaves_nothing_of_the_first_and_nothing_beside_it() {
    let around = tempfile::tempdir().unwrap();
    let out = around.path().join("deep/dist");
    output(&[("old.html", "old"), ("a/index.html", "old")]).write(&out).unwrap();
    assert_eq!(output(&[("a/index.html", "new")]).write(&out).unwrap(), 1);
    assert_eq!(names(&out), [MARKER, "a"]);
    assert_eq!(fs::read_to_string(out.join("a/index.html")).unwrap(), "new");
    assert_eq!(names(&around.path().join("deep")), ["dist"]);
}

#[cfg(unix)]
#[test]
fn unchanged_files_are_reused_and_damaged_files_are_rewritten() {
    use std::os::unix::fs::MetadataExt as _;
    let around = tempfile::tempdir().unwrap();
    let out = around.path().join("dist");
    let file = |name: &str| fs::metadata(out.join(name)).unwrap().ino();
    let site = output(&[("a.html", "same"), ("b.html", "old"), ("c/d.html", "hurt")]);
    site.write(&out).unwrap();
    let before = ["a.html", "b.html", "c/d.html"].map(file);
    fs::write(out.join("c/d.html"), "HURT").unwrap();
    output(&[("a.html", "same"), ("b.html", "new"), ("c/d.html", "hurt")]).write(&out).unwrap();
    let after = ["a.html", "b.html", "c/d.html"].map(file);
    assert!(before[0] == after[0] && before[1] != after[1] && before[2] != after[2]);
    assert_eq!(fs::read_to_string(out.join("c/d.html")).unwrap(), "hurt");
    assert_eq!(fs::metadata(out.join("a.html")).unwrap().nlink(), 1);
}

#[cfg(unix)]
#[test]
fn no_output_file_is_linked_to_a_file_elsewhere() {
    let around = tempfile::tempdir().unwrap();
    let (out, other) = (around.path().join("dist"), around.path().join("other"));
    let site = output(&[("a/b.html", "same")]);
    site.write(&out).unwrap();
    fs::rename(out.join("a"), &other).unwrap();
    std::os::unix::fs::symlink(&other, out.join("a")).unwrap();
    site.write(&out).unwrap();
    fs::write(other.join("b.html"), "changed").unwrap();
    assert_eq!(fs::read_to_string(out.join("a/b.html")).unwrap(), "same");
}

#[test]
fn an_abandoned_build_leaves_the_old_site_intact_and_no_staging_folder() {
    let around = tempfile::tempdir().unwrap();
    let out = around.path().join("dist");
    output(&[("a.html", "old")]).write(&out).unwrap();
    let staged = Staged::begin(&out, Manifest::default()).unwrap();
    // The first file becomes a hard link to the old file, and the second replaces it.
    staged.add("a.html", "old".into());
    staged.add("a.html", "new".into());
    drop(staged);
    assert_eq!(fs::read_to_string(out.join("a.html")).unwrap(), "old");
    assert_eq!(names(around.path()), ["dist"]);
}

/// Writes an old site to the output folder and stages a new site next to it.
fn old_and_fresh(around: &Path) -> (Place, Held) {
    let out = around.join("dist");
    output(&[("old.html", "old")]).write(&out).unwrap();
    let place = Place::of(&out).unwrap();
    let fresh = place.fresh().unwrap();
    output(&[("new.html", "new")]).write(fresh.path()).unwrap();
    (place, fresh)
}

#[test]
fn two_renames_are_used_without_an_atomic_exchange() {
    let around = tempfile::tempdir().unwrap();
    let (place, fresh) = old_and_fresh(around.path());
    place.exchange_by_renames(&fresh).unwrap();
    assert_eq!(names(&place.folder), [MARKER, "new.html"]);
    assert_eq!(names(fresh.path()), [MARKER, "old.html"]);
    drop(fresh);
    assert_eq!(names(around.path()), ["dist"]);
}

#[test]
fn an_exchange_that_fails_half_way_puts_the_old_site_back() {
    let around = tempfile::tempdir().unwrap();
    let (place, fresh) = old_and_fresh(around.path());
    // The new site disappears after it is written but before it is swapped in.
    fs::remove_dir_all(fresh.path()).unwrap();
    assert!(matches!(place.exchange(&fresh), Err(Error::Io { .. })));
    assert_eq!(names(&place.folder), [MARKER, "old.html"]);
    drop(fresh);
    assert_eq!(names(around.path()), ["dist"]);
}

const KEPT: [&str; 3] = [".git/HEAD", "CNAME", "old/docs/.git"];

fn add_kept_files(out: &Path) {
    for path in KEPT.map(|name| out.join(name)) {
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, "mine").unwrap();
    }
}

#[track_caller]
fn assert_has_kept_files(out: &Path) {
    for name in KEPT {
        assert_eq!(fs::read_to_string(out.join(name)).ok().as_deref(), Some("mine"), "{name}");
    }
}

#[test]
fn every_kind_of_swap_keeps_version_control_data_and_names_other_files() {
    for exchange in [Place::exchange, Place::exchange_by_renames, Place::exchange_within] {
        let around = tempfile::tempdir().unwrap();
        let (place, mut fresh) = old_and_fresh(around.path());
        add_kept_files(&place.folder);
        fs::write(place.folder.join("old/added.txt"), "").unwrap();
        let removed = place.keeping_added(&mut fresh, exchange).unwrap();
        let note = removed.unwrap().note(&place.folder);
        assert!(note.message.starts_with("moved `old/added.txt` from"), "{note:?}");
        drop(fresh);
        assert_has_kept_files(&place.folder);
        assert_eq!(names(&place.folder), [".git", MARKER, "CNAME", "new.html", "old"]);
        assert!(Marker::read(&place.folder).unwrap().lists(&place.folder, "new.html"));
        assert_eq!(names(around.path()), ["dist"]);
    }
}

/// Does the steps of a swap that precede a kill. Dropping a reserved folder only unlocks it, as a kill does.
fn killed_after(around: &Path, steps: fn(&Place, &Held)) -> PathBuf {
    let (place, mut fresh) = old_and_fresh(around);
    add_kept_files(&place.folder);
    fresh.reserve(&place.folder).unwrap();
    steps(&place, &fresh);
    drop(fresh);
    place.temporary_entries().iter().for_each(|entry| backdate(&entry.path()));
    place.folder
}

/// Runs the recovery. A lock outlives its file while another test's child process is being started.
fn recover_eventually(out: &Path) -> Result<(), Error> {
    let place = Place::of(out).unwrap();
    for entry in place.temporary_entries() {
        let lock = File::open(entry.path().join("lock")).unwrap();
        lock.lock().unwrap();
        // On Windows, no child inherits the file, so closing it is enough. `unlock` also fails in Wine.
        #[cfg(unix)]
        lock.unlock().unwrap();
    }
    refuse_foreign(out, &[])
}

#[test]
fn the_next_run_puts_back_what_a_killed_build_took_out() {
    let moments: [fn(&Place, &Held); 4] = [
        |_, _| {},
        |place, fresh| place.exchange(fresh).unwrap(),
        |place, fresh| {
            place.exchange(fresh).unwrap();
            fs::rename(fresh.path().join(".git"), place.folder.join(".git")).unwrap();
        },
        |place, _| {
            let mut old = Held::new(OLD, &place.parent).unwrap();
            old.reserve(&place.folder).unwrap();
            fs::remove_dir(old.path()).unwrap();
            fs::rename(&place.folder, old.path()).unwrap();
        },
    ];
    for steps in moments {
        let around = tempfile::tempdir().unwrap();
        let out = killed_after(around.path(), steps);
        let other = around.path().join("other");
        output(&[("index.html", "")]).write(&other).unwrap();
        assert_eq!(names(&other), [MARKER, "index.html"]);
        recover_eventually(&out).unwrap();
        assert_has_kept_files(&out);
        assert!(out.join("old.html").exists() != out.join("new.html").exists());
    }
}

#[test]
fn the_next_build_repairs_a_checkout_whose_entries_were_partly_swapped() {
    let around = tempfile::tempdir().unwrap();
    let out = killed_after(around.path(), |place, fresh| {
        let _markers = MarkerExchange::begin(fresh.path(), &place.folder).unwrap();
        for name in ["CNAME", "new.html", "old"] {
            exchange_entry(&fresh.path().join(name), &place.folder.join(name)).unwrap();
        }
    });
    recover_eventually(&out).unwrap();
    assert_eq!(output(&[("next.html", "")]).commit(&out).unwrap().removal, None);
    assert_has_kept_files(&out);
    assert_eq!(names(&out), [".git", MARKER, "CNAME", "next.html", "old"]);
}

#[test]
fn the_owners_domain_never_leaves_a_checkout() {
    let around = tempfile::tempdir().unwrap();
    let out = killed_after(around.path(), |place, fresh| place.exchange_within(fresh).unwrap());
    assert_eq!(fs::read_to_string(out.join("CNAME")).unwrap(), "mine");

    recover_eventually(&out).unwrap();
    output(&[("CNAME", "built")]).write(&out).unwrap();
    assert_eq!(fs::read_to_string(out.join("CNAME")).unwrap(), "built");
    output(&[("index.html", "")]).write(&out).unwrap();
    assert!(!out.join("CNAME").exists());
}

#[test]
fn a_repository_that_was_created_after_a_kill_replaces_nothing() {
    let around = tempfile::tempdir().unwrap();
    let out = killed_after(around.path(), |place, fresh| place.exchange(fresh).unwrap());
    fs::write(out.join(".git"), "newer").unwrap();
    let error = recover_eventually(&out).unwrap_err().to_string();
    let saved = error.split('`').nth(1).unwrap();
    assert_eq!(fs::read_to_string(Path::new(saved).join("HEAD")).unwrap(), "mine", "{error}");
    assert_eq!(fs::read_to_string(out.join(".git")).unwrap(), "newer");
}

#[test]
fn an_immovable_folder_has_its_entries_exchanged() {
    let around = tempfile::tempdir().unwrap();
    let out = around.path().join("dist");
    output(&[("old.html", "old"), ("a/old.html", "old"), ("index.html", "old")]).write(&out).unwrap();
    let place = Place::of(&out).unwrap();
    let beside = place.fresh().unwrap();
    output(&[("a/new.html", "new"), ("b/new.html", "new"), ("index.html", "new")])
        .write(beside.path())
        .unwrap();
    place.exchange_within(&place.copy_within(&beside).unwrap()).unwrap();
    assert_eq!(names(&out), [MARKER, "a", "b", "index.html"]);
    assert_eq!(names(&out.join("a")), ["new.html"]);
    assert_eq!(fs::read_to_string(out.join("index.html")).unwrap(), "new");
}

#[test]
fn entries_that_changed_places_before_a_failure_are_put_back() {
    let around = tempfile::tempdir().unwrap();
    let (new, old) = (around.path().join("new"), around.path().join("old"));
    output(&[("a.html", "new"), ("b.html", "new")]).write(&new).unwrap();
    output(&[("a.html", "old"), ("c.html", "old")]).write(&old).unwrap();
    let mut done = Vec::new();
    exchange_entries(&new, &old, exchange_entry, &mut done).unwrap();
    assert_eq!(names(&old), [MARKER, "a.html", "b.html"]);
    for (one, other) in done.iter().rev() {
        exchange_entry(one, other).unwrap();
    }
    assert_eq!(names(&old), [MARKER, "a.html", "c.html"]);
    assert_eq!(fs::read_to_string(old.join("a.html")).unwrap(), "old");
}

#[test]
fn a_folder_that_is_in_use_stays_and_gets_the_new_files() {
    let around = tempfile::tempdir().unwrap();
    let (new, old) = (around.path().join("new"), around.path().join("old"));
    output(&[("busy/busy/a.html", "new"), ("b.html", "new")]).write(&new).unwrap();
    output(&[("busy/busy/a.html", "old"), ("busy/c.html", "old"), ("busy-gone/d.html", "old")])
        .write(&old)
        .unwrap();
    let unless_busy = |one: &Path, other: &Path| match other.file_name().unwrap().to_str().unwrap() {
        "busy" | "busy-gone" => Err(ErrorKind::ResourceBusy.into()),
        _ => exchange_entry(one, other),
    };
    exchange_entries(&new, &old, unless_busy, &mut Vec::new()).unwrap();
    assert_eq!(fs::read_to_string(old.join("busy/busy/a.html")).unwrap(), "new");
    assert_eq!(names(&old), [MARKER, "b.html", "busy", "busy-gone"]);
    assert_eq!(names(&old.join("busy")), ["busy"]);
    assert!(names(&old.join("busy-gone")).is_empty());
}

#[cfg(windows)]
#[test]
fn a_sharing_violation_means_that_a_folder_is_in_use() {
    assert!(exchange::is_immovable(&std::io::Error::from_raw_os_error(32)));
}

/// Sets the modification time of a file or folder to an hour ago.
fn backdate(path: &Path) {
    let mut options = File::options();
    // Windows opens a folder only with `FILE_FLAG_BACKUP_SEMANTICS`.
    #[cfg(windows)]
    std::os::windows::fs::OpenOptionsExt::custom_flags(options.write(true), 0x0200_0000);
    let hour = std::time::SystemTime::now() - Duration::from_secs(3600);
    options.read(true).open(path).unwrap().set_modified(hour).unwrap();
}

#[test]
fn a_staging_folder_is_removed_with_its_lock_file_unless_that_is_locked() {
    let around = tempfile::tempdir().unwrap();
    let running = Held::new(NEW, around.path()).unwrap();
    let running = running.path().parent().unwrap();
    let killed = new_folder(&around.path().join(".site-gen-new-killed"));
    fs::write(killed.join("lock"), "").unwrap();
    for folder in [running, &killed] {
        backdate(folder);
    }
    output(&[("index.html", "1")]).write(&around.path().join("dist")).unwrap();
    let name = running.file_name().unwrap().to_str().unwrap();
    assert_eq!(names(around.path()), [name, "dist"]);
}

fn new_folder(path: &Path) -> PathBuf {
    fs::create_dir(path).unwrap();
    path.to_path_buf()
}

#[cfg(unix)]
#[test]
fn the_next_build_removes_only_the_leftovers_of_an_interrupted_build() {
    let around = tempfile::tempdir().unwrap();
    let out = around.path().join("dist");
    let old = |path: PathBuf| {
        let path = new_folder(&path);
        fs::write(path.join("index.html"), "half").unwrap();
        backdate(&path);
        path
    };
    old(around.path().join(".site-gen-new-dead"));
    old(around.path().join(".site-gen-old-site"));
    let alive = new_folder(&around.path().join(".site-gen-new-alive"));
    let lock = File::create(alive.join("lock")).unwrap();
    lock.try_lock().unwrap();
    backdate(&alive);
    let probe = around.path().join(".site-gen-new-probe");
    fs::write(&probe, "").unwrap();
    backdate(&probe);
    new_folder(&around.path().join(".site-gen-new-just-now"));
    output(&[("index.html", "1")]).write(&out).unwrap();
    let remaining = [".site-gen-new-alive", ".site-gen-new-just-now", ".site-gen-old-site", "dist"];
    assert_eq!(names(around.path()), remaining, "what was put away may be the only site");
    output(&[("index.html", "2")]).write(&out).unwrap();
    assert_eq!(names(around.path()), [".site-gen-new-alive", ".site-gen-new-just-now", "dist"]);
}

#[cfg(target_os = "linux")]
#[test]
fn a_reader_finds_the_site_at_every_moment_of_an_exchange() {
    use std::sync::atomic::{AtomicBool, Ordering};
    let around = tempfile::tempdir().unwrap();
    let out = around.path().join("dist");
    output(&[("index.html", "0")]).write(&out).unwrap();
    let (one, other) = (around.path().join("one"), around.path().join("other"));
    fs::create_dir(&one).unwrap();
    fs::create_dir(&other).unwrap();
    assert!(
        exchange::exchanged_at_once(&one, &other),
        "the temporary folder's file system can't exchange two folders"
    );
    let done = AtomicBool::new(false);
    std::thread::scope(|scope| {
        let reader = scope.spawn(|| {
            while !done.load(Ordering::Relaxed) {
                assert!(out.join("index.html").exists(), "the site was gone for a moment");
            }
        });
        for round in 0..50 {
            output(&[("index.html", &round.to_string())]).write(&out).unwrap();
        }
        done.store(true, Ordering::Relaxed);
        reader.join().unwrap();
    });
}

#[test]
fn a_foreign_folder_is_refused_and_left_unchanged() {
    let theirs = tempfile::tempdir().unwrap();
    fs::write(theirs.path().join("thesis.txt"), "years of work").unwrap();
    let refused = output(&[("index.html", "")]).write(theirs.path());
    assert!(matches!(refused, Err(Error::ForeignOutput { .. })));
    assert_eq!(names(theirs.path()), ["thesis.txt"]);
}

#[test]
fn a_read_only_location_gets_advice_and_keeps_its_kind_of_error() {
    let advised = |kind: ErrorKind| suggest_other_folder(Error::io("create", Path::new("a"))(kind.into()));
    for kind in [ErrorKind::PermissionDenied, ErrorKind::ReadOnlyFilesystem] {
        assert!(advised(kind).to_string().contains("`--out`"));
        assert!(matches!(advised(kind), Error::Io { source, .. } if source.kind() == kind));
    }
    assert!(!advised(ErrorKind::StorageFull).to_string().contains("`--out`"));
}

#[test]
fn an_empty_folder_is_taken() {
    let empty = tempfile::tempdir().unwrap();
    let out = empty.path().join("dist");
    fs::create_dir(&out).unwrap();
    assert_eq!(output(&[("index.html", "x")]).write(&out).unwrap(), 1);
}

#[test]
fn a_path_outside_the_folder_is_rejected_before_anything_is_written() {
    for name in ["../escaped.html", "a/../../escaped.html", "/tmp/escaped.html", "./a.html"] {
        let around = tempfile::tempdir().unwrap();
        let out = around.path().join("deep/dist");
        let refused = output(&[("index.html", "x"), (name, "y")]).write(&out);
        assert!(matches!(refused, Err(Error::Environment(_))), "{name}");
        assert!(!out.exists() && !around.path().join("escaped.html").exists(), "{name}");
    }
}

#[test]
fn a_folder_that_contains_the_sources_is_rejected() {
    let root = tempfile::tempdir().unwrap();
    let content = root.path().join("site/content");
    fs::create_dir_all(&content).unwrap();
    fs::write(root.path().join("site").join(MARKER), "").unwrap();
    let refused = refuse_foreign(&root.path().join("site"), &[content]);
    assert!(matches!(refused, Err(Error::OutputOverSource { .. })));
}
