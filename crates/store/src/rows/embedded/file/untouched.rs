//! Reads a stopped store without changing its files. Opening a store replays its log, so all writes are kept
//! in memory, on top of files that are open only for reading.

use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use std::fs::{File, TryLockError};
use std::io;
use std::ops::Bound;
use std::os::unix::fs::FileExt as _;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use bytes::Bytes;
use holdfast_base::limits;
use parking_lot::Mutex;
use redb::{BackendError, Error, ReadableTable as _, StorageBackend};

use super::StoreFiles;
use super::directory::DATABASE_FILE;
use crate::rows::embedded::{Embedded, OpenError, Options, key, open_at, reader};
use crate::rows::{ReadError, Table};

const BLOCK_BYTES: usize = 4096;

/// A row with all its keys.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ScannedRow {
    pub partition: Bytes,
    pub clustering: Bytes,
    pub value: Bytes,
    /// 0 if the store keeps none for this table.
    pub timestamp: i64,
}

/// An embedded store whose files stay unchanged. No node can start on it while it is open.
#[derive(Debug)]
pub struct ReadOnlyStore(pub Arc<Embedded>);

impl ReadOnlyStore {
    /// Opens the store in `dir`.
    ///
    /// # Errors
    /// The store is missing, in use or damaged.
    pub fn open(dir: &Path) -> Result<Self, OpenError> {
        let name = dir.join("lock");
        // A backup may lack this file.
        let lock = File::open(&name).ok();
        if let Some(Err(TryLockError::WouldBlock)) = lock.as_ref().map(File::try_lock_shared) {
            let pid = std::fs::read_to_string(name).unwrap_or_default();
            return Err(OpenError::Locked { dir: dir.display().to_string(), pid });
        }
        open_at(Box::new(Files { dir: dir.to_owned(), _lock: lock }), Options::new(dir)).map(Self)
    }

    /// The page of a table's rows that follows `after`; empty at the table's end.
    ///
    /// # Errors
    /// The file cannot be read, or is damaged.
    pub fn scan(&self, table: Table, after: Option<&ScannedRow>) -> Result<Vec<ScannedRow>, ReadError> {
        let range = key::table_range(table);
        let mut from = range.start.to_vec();
        if let Some(row) = after {
            key::write_row_key(&mut from, table, &row.partition, &row.clustering);
        }
        let read = || -> Result<_, Error> {
            // Opening has moved the log's changes into the database.
            let rows =
                reader::snapshot(self.0.shared.database.read().as_ref().ok_or(Error::DatabaseClosed)?)?;
            let (mut page, mut bytes) = (Vec::new(), 0);
            for row in rows.range((Bound::Excluded(&from[..]), Bound::Excluded(&range.end[..])))? {
                let (at, stored) = row?;
                let parts = key::split(at.value()).zip(key::decode_value(table, stored.value()));
                let ((partition, clustering), (value, timestamp)) =
                    parts.ok_or_else(|| Error::Corrupted("a row is truncated".into()))?;
                bytes += at.value().len() + value.len();
                let [partition, clustering, value] =
                    [partition, clustering, value].map(Bytes::copy_from_slice);
                page.push(ScannedRow { partition, clustering, value, timestamp });
                if bytes >= limits::STORE_PAGE_BYTES {
                    break;
                }
            }
            Ok(page)
        };
        read().map_err(|error| ReadError(error.to_string()))
    }
}

#[derive(Debug)]
struct Files {
    dir: PathBuf,
    _lock: Option<File>,
}

impl Files {
    fn open(&self, name: &str) -> Result<Box<dyn StorageBackend>, OpenError> {
        let path = self.dir.join(name);
        let file = File::open(&path).map_err(|e| OpenError::io(&path, e))?;
        let len = file.metadata().map_err(|e| OpenError::io(&path, e))?.len();
        if len == 0 {
            return Err(OpenError::damaged(&path.display().to_string(), "the file is empty"));
        }
        Ok(Box::new(CopyOnWrite(Mutex::new(Blocks { file, file_len: len, len, written: BTreeMap::new() }))))
    }
}

impl StoreFiles for Files {
    fn database(&self) -> Result<Box<dyn StorageBackend>, OpenError> {
        self.open(DATABASE_FILE)
    }

    fn log(&self) -> Result<Box<dyn StorageBackend>, OpenError> {
        self.open("store.log")
    }

    fn free_bytes(&self) -> io::Result<u64> {
        Ok(u64::MAX)
    }

    fn name(&self) -> String {
        self.dir.join(DATABASE_FILE).display().to_string()
    }
}

#[derive(Debug)]
struct CopyOnWrite(Mutex<Blocks>);

#[derive(Debug)]
struct Blocks {
    file: File,
    /// The part of the file that has not been truncated.
    file_len: u64,
    len: u64,
    /// By offset.
    written: BTreeMap<u64, Vec<u8>>,
}

/// Splits a range into the offset of each block, the start within that block, and the part of the range.
fn split_into_blocks(offset: u64, len: usize) -> impl Iterator<Item = (u64, usize, std::ops::Range<usize>)> {
    let skip = usize::try_from(offset % BLOCK_BYTES as u64).unwrap_or_default();
    (0..skip + len).step_by(BLOCK_BYTES).map(move |at| {
        let part = at.saturating_sub(skip)..len.min(at + BLOCK_BYTES - skip);
        (offset - skip as u64 + at as u64, skip.saturating_sub(at), part)
    })
}

/// Reads zeros from `file_len` on.
fn read_file(file: &File, file_len: u64, offset: u64, out: &mut [u8]) -> io::Result<()> {
    let stored = usize::try_from(file_len.saturating_sub(offset)).unwrap_or(usize::MAX).min(out.len());
    out[stored..].fill(0);
    file.read_exact_at(&mut out[..stored], offset)
}

impl StorageBackend for CopyOnWrite {
    fn len(&self) -> Result<u64, BackendError> {
        Ok(self.0.lock().len)
    }

    fn read(&self, offset: u64, out: &mut [u8]) -> Result<(), BackendError> {
        let blocks = self.0.lock();
        if offset.saturating_add(out.len() as u64) > blocks.len {
            return Err(io::Error::from(io::ErrorKind::UnexpectedEof).into());
        }
        read_file(&blocks.file, blocks.file_len, offset, out)?;
        for (at, start, part) in split_into_blocks(offset, out.len()) {
            if let Some(block) = blocks.written.get(&at) {
                out[part.clone()].copy_from_slice(&block[start..start + part.len()]);
            }
        }
        Ok(())
    }

    /// The database's lengths are multiples of [`BLOCK_BYTES`].
    fn set_len(&self, len: u64) -> Result<(), BackendError> {
        let mut blocks = self.0.lock();
        (blocks.len, blocks.file_len) = (len, blocks.file_len.min(len));
        blocks.written.retain(|at, _| *at < len);
        Ok(())
    }

    fn sync_data(&self) -> Result<(), BackendError> {
        Ok(())
    }

    fn write(&self, offset: u64, data: &[u8]) -> Result<(), BackendError> {
        let Blocks { file, file_len, written, .. } = &mut *self.0.lock();
        for (at, start, part) in split_into_blocks(offset, data.len()) {
            let block = match written.entry(at) {
                Entry::Occupied(block) => block.into_mut(),
                Entry::Vacant(vacant) => {
                    let mut block = vec![0; BLOCK_BYTES];
                    read_file(file, *file_len, at, &mut block)?;
                    vacant.insert(block)
                }
            };
            block[start..start + part.len()].copy_from_slice(&data[part]);
        }
        Ok(())
    }
}
