//! Opens the index in a directory, and replaces one that cannot be used.

use std::fs::{self, File, TryLockError};
use std::path::Path;

use serde::{Deserialize, Serialize};
use tantivy::directory::{Directory, MmapDirectory};
use tantivy::{IndexSettings, TantivyError};

use super::encrypted::{Cipher, EncryptedDirectory};
use super::schema::{SCHEMA_VERSION, schema};
use super::{IndexError, catch_panic};

const LOCK_FILE: &str = "search.lock";
/// Tantivy's list of segments, which also holds the payload.
pub(crate) const META_FILE: &str = "meta.json";
/// Tantivy's list of its own files.
pub(crate) const MANAGED_FILE: &str = ".managed.json";

/// Why an existing index was replaced with an empty one.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum DiscardReason {
    #[error("it is damaged: {0}")]
    Damaged(String),
    #[error("it has another format")]
    OtherFormat,
    #[error("it belongs to another cluster, or predates a restore or its encryption")]
    OtherOwner,
}

/// What each commit stores.
#[derive(Serialize, Deserialize)]
pub struct CommitLabel {
    pub format: u32,
    pub owner: String,
    pub payload: String,
}

/// Locks the directory until the file is closed.
pub fn lock(directory: &Path) -> Result<File, IndexError> {
    fs::create_dir_all(directory)?;
    let file = File::options().create(true).append(true).open(directory.join(LOCK_FILE))?;
    match file.try_lock() {
        Ok(()) => Ok(file),
        Err(TryLockError::WouldBlock) => Err(IndexError::Locked),
        Err(TryLockError::Error(error)) => Err(error.into()),
    }
}

/// Whether a directory holds an index, usable or not.
#[must_use]
pub fn has_index(directory: &Path) -> bool {
    directory.join(META_FILE).exists()
}

/// The index and its payload, after verifying every checksum. `None` if nothing was ever committed.
pub fn open_existing(
    directory: &Path,
    owner: &str,
    cipher: Option<&Cipher>,
) -> Result<Option<(tantivy::Index, String)>, DiscardReason> {
    if !has_index(directory) {
        return Ok(None);
    }
    let damaged = |error: IndexError| match error {
        IndexError::Engine(TantivyError::IncompatibleIndex(_)) => DiscardReason::OtherFormat,
        other => DiscardReason::Damaged(other.to_string()),
    };
    let (index, label) = catch_panic(|| {
        let index = tantivy::Index::open(open_directory(directory, cipher)?)?;
        let label = index.load_metas()?.payload;
        Ok((index, label))
    })
    .map_err(damaged)?;
    let Some(label) = label else { return Ok(None) };
    let label: CommitLabel = serde_json::from_str(&label).map_err(|_| DiscardReason::OtherFormat)?;
    if label.format != SCHEMA_VERSION || index.schema() != schema() {
        return Err(DiscardReason::OtherFormat);
    }
    if label.owner != owner {
        return Err(DiscardReason::OtherOwner);
    }
    catch_panic(|| verify(&index, directory)).map_err(damaged)?;
    Ok(Some((index, label.payload)))
}

fn verify(index: &tantivy::Index, directory: &Path) -> Result<(), IndexError> {
    // Tantivy verifies only the files on its list.
    if !directory.join(MANAGED_FILE).exists() || !index.validate_checksum()?.is_empty() {
        return Err(IndexError::Damaged);
    }
    for segment in index.searchable_segments()? {
        tantivy::SegmentReader::open(&segment)?;
    }
    Ok(())
}

/// Deletes the other files of an index, and only those, in case the directory holds other data.
pub(crate) fn retain_files(directory: &Path, keep: impl Fn(&str) -> bool) -> std::io::Result<()> {
    for entry in fs::read_dir(directory)? {
        let entry = entry?;
        if entry.file_name().to_str().is_some_and(|name| is_index_file(name) && !keep(name)) {
            fs::remove_file(entry.path())?;
        }
    }
    Ok(())
}

/// Creates an empty index.
pub fn create(directory: &Path, cipher: Option<&Cipher>) -> Result<tantivy::Index, IndexError> {
    retain_files(directory, |_| false)?;
    let settings = IndexSettings { docstore_compress_dedicated_thread: false, ..IndexSettings::default() };
    Ok(tantivy::Index::create(open_directory(directory, cipher)?, schema(), settings)?)
}

fn open_directory(directory: &Path, cipher: Option<&Cipher>) -> tantivy::Result<Box<dyn Directory>> {
    let files = MmapDirectory::open(directory)?;
    Ok(match cipher {
        Some(cipher) => Box::new(EncryptedDirectory::new(files, cipher.clone())),
        None => Box::new(files),
    })
}

/// Whether a file of this name belongs to an index.
#[must_use]
pub fn is_index_file(name: &str) -> bool {
    is_segment_file(name) || name == META_FILE || name == MANAGED_FILE
}

pub(crate) fn is_segment_file(name: &str) -> bool {
    const EXTENSIONS: [&str; 8] = ["idx", "pos", "term", "store", "fast", "fieldnorm", "del", "temp"];
    let is_segment = |id: &str| id.len() == 32 && id.bytes().all(|byte| byte.is_ascii_hexdigit());
    name.split('.').next().is_some_and(is_segment)
        && name.rsplit('.').next().is_some_and(|extension| EXTENSIONS.contains(&extension))
}
