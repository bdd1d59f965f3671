//! Checks that a copy's target shares no location with its source, except for files that need no change.

use std::path::{Path, PathBuf};

use crate::cli::UsageError;
use crate::settings::{FilesAt, Settings, StoreKind};

/// The absolute path without symbolic links, also if its last parts do not exist.
fn resolve(path: &Path) -> PathBuf {
    let path = std::path::absolute(path).unwrap_or_else(|_| path.to_owned());
    let existing = |base: &Path| Some(base.canonicalize().ok()?.join(path.strip_prefix(base).ok()?));
    path.ancestors().find_map(existing).unwrap_or_else(|| path.clone())
}

/// Returns whether the files of a directory or bucket must be copied.
pub(super) fn check(from: &Settings, to: &Settings) -> Result<bool, UsageError> {
    let wrong = |text: &str| Err(UsageError(text.into()));
    let (old, new) = (&from.store, &to.store);
    if new.kind == StoreKind::Embedded && resolve(&new.directory).starts_with(resolve(&old.directory)) {
        return wrong("the target's store.directory must be outside the source's");
    }
    let is_shared = match (from.files_at(), to.files_at()) {
        (FilesAt::Nowhere, _) | (FilesAt::Store, FilesAt::Store) => return Ok(false),
        (FilesAt::Store, _) => {
            return wrong("the source's files are in the store; set files.url = \"store\"");
        }
        (_, FilesAt::Nowhere) => {
            return wrong("the source has files, so the target's files.url must not be off");
        }
        (FilesAt::Directory(old), _) if !old.is_dir() => {
            return wrong(&format!("the source's files.url, {}, does not exist; mount it", old.display()));
        }
        (FilesAt::Directory(old), FilesAt::Directory(new)) => {
            let (old, new) = (resolve(&old), resolve(&new));
            if old != new && new.starts_with(&old) {
                return wrong("the target's files.url must be outside the source's");
            }
            old == new
        }
        // Endpoints are not compared, because one server can have several names.
        (FilesAt::Bucket(old), FilesAt::Bucket(new)) if old == new => {
            if from.files.endpoint != to.files.endpoint {
                return wrong("two buckets of one name may be the same; give the target's another name");
            }
            true
        }
        (FilesAt::Directory(_) | FilesAt::Bucket(_), _) => false,
    };
    if is_shared && (from.encryption.is_on() || to.encryption.is_on()) {
        return wrong("the copy has its own data key, so it needs its own files.url");
    }
    Ok(!is_shared)
}
