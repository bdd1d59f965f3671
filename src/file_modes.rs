//! Keeps files with customer data private. The umask covers new files, including those that libraries create.

use std::fs::{self, Permissions};
use std::io;
use std::os::unix::fs::PermissionsExt as _;
use std::path::Path;
use std::sync::OnceLock;

use rustix::fs::Mode;

use crate::settings::{FilesLocation, Settings};

const GROUP_AND_OTHERS: u32 = 0o077;

/// The umask with which the process started, once it has been replaced.
static INHERITED_UMASK: OnceLock<Mode> = OnceLock::new();

/// From now on, only the owner can access what this process creates.
pub(super) fn restrict_new_files() {
    INHERITED_UMASK.get_or_init(|| rustix::process::umask(Mode::RWXG | Mode::RWXO));
}

/// Gives a new file or directory that is meant for other users the mode of the inherited umask.
pub(super) fn apply_inherited_umask(path: &Path) -> io::Result<()> {
    let Some(umask) = INHERITED_UMASK.get() else { return Ok(()) };
    let found = rustix::fs::stat(path)?;
    let mode = Mode::from_raw_mode(found.st_mode);
    // A default ACL takes precedence over any umask.
    if mode.intersects(Mode::RWXG | Mode::RWXO) {
        return Ok(());
    }
    let widest = Mode::from_raw_mode(if path.is_dir() { 0o777 } else { 0o666 });
    match rustix::fs::chmod(path, mode | (widest - *umask)) {
        // Some network file systems have fixed modes.
        Err(rustix::io::Errno::PERM | rustix::io::Errno::NOTSUP) => Ok(()),
        result => Ok(result?),
    }
}

/// Creates a directory and its missing parents, and [shares](apply_inherited_umask) those that it created.
pub(super) fn create_shared_directory(path: &Path) -> io::Result<()> {
    let is_missing = |path: &&Path| !path.as_os_str().is_empty() && !path.exists();
    let missing: Vec<&Path> = path.ancestors().take_while(is_missing).collect();
    fs::create_dir_all(path)?;
    missing.into_iter().try_for_each(apply_inherited_umask)
}

/// Restricts what an earlier release or a restore left readable. A configured directory may hold other data, so
/// only the names that Holdfast uses are changed.
pub(super) fn restrict_existing_files(settings: &Settings) {
    restrict_entries(&settings.store.directory, |name| matches!(name, "store.redb" | "store.log"));
    restrict_entries(&settings.search_directory(), holdfast_search::is_index_file);
    if let FilesLocation::Directory(uploads) = settings.files_location() {
        restrict_entries(&uploads, |name| {
            name.len() == 2 && name.bytes().all(|byte| byte.is_ascii_hexdigit())
        });
    }
}

fn restrict_entries(directory: &Path, is_ours: fn(&str) -> bool) {
    if let Err(error) = restrict_children(directory, is_ours) {
        let error = format!("{}: {error}", directory.display());
        tracing::warn!(error, "cannot make files with customer data private");
    }
}

/// Continues after a failure, and returns the first. Files may be deleted meanwhile.
fn restrict_children(directory: &Path, is_ours: fn(&str) -> bool) -> io::Result<()> {
    let unless_deleted =
        |error: io::Error| if error.kind() == io::ErrorKind::NotFound { Ok(()) } else { Err(error) };
    let entries = match fs::read_dir(directory) {
        Ok(entries) => entries,
        Err(error) => return unless_deleted(error),
    };
    let mut result = Ok(());
    for entry in entries {
        let entry = entry?;
        if entry.file_name().to_str().is_some_and(is_ours) {
            result = result.and(restrict(&entry.path()).or_else(unless_deleted));
        }
    }
    result
}

/// A directory is changed after its content, so later starts skip it.
fn restrict(path: &Path) -> io::Result<()> {
    let found = path.symlink_metadata()?;
    let mode = found.permissions().mode();
    if found.is_symlink() || mode & GROUP_AND_OTHERS == 0 {
        return Ok(());
    }
    let content = if found.is_dir() { restrict_children(path, |_| true) } else { Ok(()) };
    fs::set_permissions(path, Permissions::from_mode(mode & !GROUP_AND_OTHERS)).and(content)
}
