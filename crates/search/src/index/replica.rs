//! Copies a commit to another directory. Committed files never change, so the source keeps no state and holds
//! no file open: a copy cannot delay a purge there. [`super::Writer::open`] verifies the result.

use std::fs::{self, File};
use std::io::{self, Read as _, Seek as _, SeekFrom, Write as _};
use std::path::{Path, PathBuf};

use serde::{Deserialize, Serialize};

use super::IndexError;
use super::directory::{self, CommitLabel, MANAGED_FILE, META_FILE, is_segment_file};
use super::schema::SCHEMA_VERSION;

/// The size of one read. It is small because chat messages wait behind it on a peer link.
const CHUNK_BYTES: u64 = 256 << 10;
/// A copy is synced at this interval, so that a large writeback does not stall other users of the disk.
const SYNC_INTERVAL_BYTES: u64 = 32 * CHUNK_BYTES;

/// The description of one commit.
#[derive(Clone, Serialize, Deserialize)]
pub struct Manifest {
    meta: String,
    /// Names and sizes, largest first, because small files are replaced most often.
    pub files: Vec<(String, u64)>,
}

/// A part of [`META_FILE`]. Tantivy's own type would keep the listed files from being deleted.
#[derive(Deserialize)]
struct Meta {
    segments: Vec<Segment>,
    payload: Option<String>,
}

#[derive(Deserialize)]
struct Segment {
    segment_id: String,
    deletes: Option<Deletes>,
}

#[derive(Deserialize)]
struct Deletes {
    opstamp: u64,
}

impl Manifest {
    /// Describes the last commit in a directory.
    ///
    /// # Errors
    /// If there is none, or a merge has just replaced one of its files.
    pub fn read(directory: &Path) -> io::Result<Self> {
        let meta = fs::read_to_string(directory.join(META_FILE))?;
        let mut files = Vec::new();
        for segment in serde_json::from_str::<Meta>(&meta)?.segments {
            let deletes = segment.deletes.map(|deletes| format!("{}.del", deletes.opstamp));
            for extension in
                ["idx", "pos", "term", "store", "fast", "fieldnorm"].into_iter().chain(deletes.as_deref())
            {
                let name = format!("{}.{extension}", segment.segment_id.replace('-', ""));
                let size = fs::metadata(directory.join(&name))?.len();
                files.push((name, size));
            }
        }
        files.sort_by_key(|(_, size)| std::cmp::Reverse(*size));
        Ok(Self { meta, files })
    }

    /// The payload of the commit; `None` if the index has another format or owner.
    #[must_use]
    pub fn payload(&self, owner: &str) -> Option<String> {
        let label = serde_json::from_str::<Meta>(&self.meta).ok()?.payload?;
        let label: CommitLabel = serde_json::from_str(&label).ok()?;
        (label.format == SCHEMA_VERSION && label.owner == owner).then_some(label.payload)
    }
}

/// Reads a part of one of a manifest's files.
///
/// # Errors
/// If the file is gone, or is not part of a segment.
pub fn read_chunk(directory: &Path, name: &str, offset: u64) -> io::Result<Vec<u8>> {
    let mut file = File::open(segment_path(directory, name)?)?;
    let mut chunk = Vec::new();
    file.seek(SeekFrom::Start(offset))?;
    file.take(CHUNK_BYTES).read_to_end(&mut chunk)?;
    Ok(chunk)
}

/// Names come from another node.
fn segment_path(directory: &Path, name: &str) -> io::Result<PathBuf> {
    let is_valid = is_segment_file(name) && !name.contains(std::path::is_separator);
    is_valid
        .then(|| directory.join(name))
        .ok_or_else(|| io::Error::other("expected the name of a segment's file"))
}

/// A locked directory that receives the files of one source. It has no index until [`Self::finish`].
pub struct Replica {
    directory: PathBuf,
    _lock: File,
}

impl Replica {
    /// Deletes any index or unfinished copy in the directory.
    ///
    /// # Errors
    /// If the directory is in use or cannot be written.
    pub fn create_empty(directory: &Path) -> Result<Self, IndexError> {
        let lock = directory::lock(directory)?;
        directory::retain_files(directory, |_| false)?;
        Ok(Self { directory: directory.to_owned(), _lock: lock })
    }

    /// Deletes the files that a manifest does not list, and returns the ranges that are still missing.
    ///
    /// # Errors
    /// If the directory cannot be written, or a name is invalid.
    pub fn prepare(&self, manifest: &Manifest) -> io::Result<Vec<(String, std::ops::Range<u64>)>> {
        directory::retain_files(&self.directory, |name| {
            manifest.files.iter().any(|(listed, _)| listed == name)
        })?;
        let missing =
            |(name, size): &(String, u64)| Ok((name.clone(), self.open(name)?.metadata()?.len()..*size));
        manifest.files.iter().map(missing).collect()
    }

    /// Adds the next chunk of a file.
    ///
    /// # Errors
    /// If it cannot be written.
    pub fn append(&self, name: &str, chunk: &[u8]) -> io::Result<()> {
        let mut file = self.open(name)?;
        file.write_all(chunk)?;
        if file.metadata()?.len().is_multiple_of(SYNC_INTERVAL_BYTES) { file.sync_data() } else { Ok(()) }
    }

    /// Turns the complete files into an index.
    ///
    /// # Errors
    /// If the directory cannot be written.
    pub fn finish(&self, manifest: &Manifest) -> io::Result<()> {
        // Tantivy verifies and purges only the files on this list.
        let names: Vec<&String> = manifest.files.iter().map(|(name, _)| name).collect();
        fs::write(self.directory.join(MANAGED_FILE), serde_json::to_vec(&names)?)?;
        fs::write(self.directory.join(META_FILE), &manifest.meta)
    }

    fn open(&self, name: &str) -> io::Result<File> {
        File::options().create(true).append(true).open(segment_path(&self.directory, name)?)
    }
}
