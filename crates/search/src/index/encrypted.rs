//! Encrypts the files of segments in chunks, so that any range of them can be read. The lists of segments
//! hold no words, and stay readable for [`super::Manifest`].

use std::collections::HashMap;
use std::io::{self, Write};
use std::ops::Range;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use holdfast_encryption::cipher::{DeterministicCipher, TAG_BYTES};
use parking_lot::Mutex;
use tantivy::HasLen;
use tantivy::directory::error::{DeleteError, LockError, OpenReadError, OpenWriteError};
use tantivy::directory::{
    AntiCallToken, Directory, DirectoryLock, FileHandle, Lock, MmapDirectory, OwnedBytes, TerminatingWrite,
    WatchCallback, WatchHandle, WritePtr,
};

/// The content of every chunk but the last.
const CHUNK_BYTES: usize = 8 << 10;
const STORED_CHUNK_BYTES: usize = CHUNK_BYTES + TAG_BYTES;
/// Tantivy reads these files whole for each search or commit, so they stay decrypted in memory.
const RESIDENT_EXTENSIONS: [&str; 3] = ["term", "fast", "fieldnorm"];

/// The cipher of an encrypted index.
pub type Cipher = Arc<DeterministicCipher>;

fn associated_data(file: &Path, number: usize) -> Vec<u8> {
    [file.as_os_str().as_encoded_bytes(), &(number as u64).to_be_bytes()].concat()
}

#[derive(Clone, Debug)]
pub(super) struct EncryptedDirectory {
    files: MmapDirectory,
    cipher: Cipher,
    resident: Arc<Mutex<HashMap<PathBuf, Arc<dyn FileHandle>>>>,
}

impl EncryptedDirectory {
    pub(super) fn new(files: MmapDirectory, cipher: Cipher) -> Self {
        Self { files, cipher, resident: Arc::default() }
    }
}

impl Directory for EncryptedDirectory {
    fn get_file_handle(&self, path: &Path) -> Result<Arc<dyn FileHandle>, OpenReadError> {
        let mut resident = self.resident.lock();
        if let Some(file) = resident.get(path) {
            return Ok(file.clone());
        }
        let failed = |error| OpenReadError::wrap_io_error(error, path.to_owned());
        let stored = self.files.open_read(path)?.read_bytes().map_err(failed)?;
        let file = Reader {
            stored,
            name: path.to_owned(),
            cipher: self.cipher.clone(),
            last_chunk: Mutex::default(),
        };
        if !RESIDENT_EXTENSIONS.iter().any(|extension| path.extension() == Some(extension.as_ref())) {
            return Ok(Arc::new(file));
        }
        let plaintext: Arc<dyn FileHandle> = Arc::new(file.read_bytes(0..file.len()).map_err(failed)?);
        resident.insert(path.to_owned(), plaintext.clone());
        Ok(plaintext)
    }

    fn open_write(&self, path: &Path) -> Result<WritePtr, OpenWriteError> {
        let (file, name, cipher) = (self.files.open_write(path)?, path.to_owned(), self.cipher.clone());
        Ok(WritePtr::new(Box::new(Writer { file, name, cipher, chunk_number: 0, pending: Vec::new() })))
    }

    fn delete(&self, path: &Path) -> Result<(), DeleteError> {
        let mut resident = self.resident.lock();
        resident.remove(path);
        self.files.delete(path)
    }

    fn exists(&self, path: &Path) -> Result<bool, OpenReadError> {
        self.files.exists(path)
    }

    fn atomic_read(&self, path: &Path) -> Result<Vec<u8>, OpenReadError> {
        self.files.atomic_read(path)
    }

    fn atomic_write(&self, path: &Path, data: &[u8]) -> io::Result<()> {
        self.files.atomic_write(path, data)
    }

    fn sync_directory(&self) -> io::Result<()> {
        self.files.sync_directory()
    }

    fn acquire_lock(&self, lock: &Lock) -> Result<DirectoryLock, LockError> {
        self.files.acquire_lock(lock)
    }

    fn watch(&self, callback: WatchCallback) -> tantivy::Result<WatchHandle> {
        self.files.watch(callback)
    }
}

#[derive(Debug)]
struct Reader {
    stored: OwnedBytes,
    name: PathBuf,
    cipher: Cipher,
    /// The chunk that was read last, because a merge reads a file in many small, successive ranges.
    last_chunk: Mutex<Option<(usize, OwnedBytes)>>,
}

impl Reader {
    fn chunk(&self, number: usize) -> io::Result<OwnedBytes> {
        if let Some((_, plaintext)) = self.last_chunk.lock().as_ref().filter(|(last, _)| *last == number) {
            return Ok(plaintext.clone());
        }
        let stored = self.stored.chunks(STORED_CHUNK_BYTES).nth(number);
        let plaintext =
            stored.and_then(|stored| self.cipher.decrypt(&associated_data(&self.name, number), stored));
        let plaintext =
            OwnedBytes::new(plaintext.ok_or_else(|| io::Error::other("a chunk failed authentication"))?);
        *self.last_chunk.lock() = Some((number, plaintext.clone()));
        Ok(plaintext)
    }
}

impl HasLen for Reader {
    fn len(&self) -> usize {
        self.stored.len().saturating_sub(self.stored.len().div_ceil(STORED_CHUNK_BYTES) * TAG_BYTES)
    }
}

impl FileHandle for Reader {
    fn read_bytes(&self, range: Range<usize>) -> io::Result<OwnedBytes> {
        let mut plaintext = Vec::with_capacity(range.len());
        while plaintext.len() < range.len() {
            let at = range.start + plaintext.len();
            let chunk = self.chunk(at / CHUNK_BYTES)?;
            let rest = chunk.get(at % CHUNK_BYTES..).filter(|rest| !rest.is_empty());
            let rest = rest.ok_or(io::ErrorKind::UnexpectedEof)?;
            plaintext.extend_from_slice(&rest[..rest.len().min(range.end - at)]);
        }
        Ok(OwnedBytes::new(plaintext))
    }
}

struct Writer {
    file: WritePtr,
    name: PathBuf,
    cipher: Cipher,
    chunk_number: usize,
    pending: Vec<u8>,
}

impl Writer {
    fn end_chunk(&mut self) -> io::Result<()> {
        self.file.write_all(&self.cipher.encrypt(
            &associated_data(&self.name, self.chunk_number),
            &[],
            &self.pending,
        ))?;
        self.chunk_number += 1;
        self.pending.clear();
        Ok(())
    }
}

impl Write for Writer {
    fn write(&mut self, plaintext: &[u8]) -> io::Result<usize> {
        if self.pending.len() == CHUNK_BYTES {
            self.end_chunk()?;
        }
        self.pending.write(&plaintext[..plaintext.len().min(CHUNK_BYTES - self.pending.len())])
    }

    /// Only the last chunk may be short, and tantivy reads a file only after it has terminated it.
    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

impl TerminatingWrite for Writer {
    fn terminate_ref(&mut self, token: AntiCallToken) -> io::Result<()> {
        self.end_chunk()?;
        self.file.terminate_ref(token)
    }
}
