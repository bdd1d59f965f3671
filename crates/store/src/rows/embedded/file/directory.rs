//! Locks, creates and opens a store's directory, which contains `lock`, `store.redb` and `store.log`. An
//! existing database is never replaced by an empty one.

use std::fs::{File, OpenOptions, TryLockError};
use std::io::{self, Read, Seek, Write};
use std::os::unix::fs::{MetadataExt, OpenOptionsExt, fchown};
use std::path::{Path, PathBuf};

use holdfast_base::limits;
use redb::StorageBackend;
use redb::backends::FileBackend;

use super::{StoreFiles, database};
use crate::rows::embedded::OpenError;

pub(super) const DATABASE_FILE: &str = "store.redb";
/// A database that is being created or rewritten.
const DRAFT_FILE: &str = "store.redb.new";

#[derive(Debug)]
pub(in super::super) struct LockedDirectory {
    path: PathBuf,
    /// The operating system releases this lock when the process ends, even after a kill.
    _lock: File,
}

impl LockedDirectory {
    pub(in super::super) fn acquire(path: &Path) -> Result<Self, OpenError> {
        std::fs::create_dir_all(path).map_err(|e| OpenError::io(path, e))?;
        let lock = take_lock(path)?;
        Ok(Self { path: path.to_owned(), _lock: lock })
    }

    fn database_path(&self) -> PathBuf {
        self.path.join(DATABASE_FILE)
    }

    fn log_path(&self) -> PathBuf {
        self.path.join("store.log")
    }

    /// Creates the log, then renames the finished database into place. An empty `store.redb`, or one without
    /// a log, therefore always means damage rather than an interrupted creation.
    fn create(&self) -> Result<(), OpenError> {
        self.create_log().map_err(|e| OpenError::io(&self.log_path(), e))?;
        let draft = self.path.join(DRAFT_FILE);
        let failed = |e| OpenError::io(&draft, e);
        let name = draft.display().to_string();
        let database =
            database::open(FileBackend::new(create_private_file(&draft).map_err(failed)?), &name, 1 << 20)?;
        database.close().map_err(|e| database::explain(&name, &e))?;
        File::open(&draft).and_then(|file| file.sync_all()).map_err(failed)?;
        self.install_draft().and_then(|()| Self::sync_parent(&self.path)).map_err(failed)
    }

    /// Fills the log with zeros, so that appends never allocate space or change the file's size.
    fn create_log(&self) -> io::Result<()> {
        let mut file = create_private_file(&self.log_path())?;
        for _ in 0..limits::STORE_LOG_BYTES >> 20 {
            file.write_all(&vec![0; 1 << 20])?;
        }
        file.sync_all()
    }

    /// Makes the name of a new directory durable.
    fn sync_parent(dir: &Path) -> io::Result<()> {
        let own = dir.canonicalize()?;
        match own.parent().map(File::open) {
            None => Ok(()),
            Some(Ok(parent)) => parent.sync_all(),
            // The parent is not readable, so sync the whole file system instead. That is slow, but rarely
            // needed.
            Some(Err(error)) if error.kind() == io::ErrorKind::PermissionDenied => {
                Ok(rustix::fs::syncfs(File::open(dir)?)?)
            }
            Some(Err(error)) => Err(error),
        }
    }
}

/// Opens a file that must exist and not be empty.
fn open_existing(path: &Path) -> Result<Box<FileBackend>, OpenError> {
    let failed = |e| OpenError::io(path, e);
    let name = path.display().to_string();
    let file = match OpenOptions::new().read(true).write(true).open(path) {
        Ok(file) => file,
        Err(e) if e.kind() == io::ErrorKind::NotFound => {
            return Err(OpenError::damaged(&name, "the file is missing"));
        }
        Err(e) => return Err(failed(e)),
    };
    if file.metadata().map_err(failed)?.len() == 0 {
        return Err(OpenError::damaged(&name, "the file is empty"));
    }
    Ok(Box::new(FileBackend::new(file)))
}

/// Creates a file that only its owner can read, because it holds conversations.
fn create_private_file(path: &Path) -> io::Result<File> {
    OpenOptions::new().read(true).write(true).create(true).truncate(true).mode(0o600).open(path)
}

impl StoreFiles for LockedDirectory {
    fn database(&self) -> Result<Box<dyn StorageBackend>, OpenError> {
        let path = self.database_path();
        if !path.try_exists().map_err(|e| OpenError::io(&path, e))? {
            self.create()?;
        }
        // The draft of an interrupted rewrite would keep copies of rows that are erased later.
        self.remove_draft().map_err(|e| OpenError::io(&self.path.join(DRAFT_FILE), e))?;
        Ok(open_existing(&path)?)
    }

    fn log(&self) -> Result<Box<dyn StorageBackend>, OpenError> {
        Ok(open_existing(&self.log_path())?)
    }

    fn free_bytes(&self) -> io::Result<u64> {
        let found = rustix::fs::statvfs(&self.path)?;
        Ok(found.f_bavail.saturating_mul(found.f_frsize))
    }

    fn name(&self) -> String {
        self.database_path().display().to_string()
    }

    fn database_bytes(&self) -> io::Result<u64> {
        Ok(self.database_path().metadata()?.blocks() * 512)
    }

    fn create_draft(&self) -> io::Result<Box<dyn StorageBackend>> {
        let (old, file) =
            (self.database_path().metadata()?, create_private_file(&self.path.join(DRAFT_FILE))?);
        // The node must be able to open the file that root's `store compact` creates.
        if file.metadata()?.uid() == 0 && old.uid() != 0 {
            fchown(&file, Some(old.uid()), Some(old.gid()))?;
            file.sync_all()?;
        }
        Ok(Box::new(FileBackend::new(file)))
    }

    fn install_draft(&self) -> io::Result<()> {
        std::fs::rename(self.path.join(DRAFT_FILE), self.database_path())?;
        File::open(&self.path)?.sync_all()
    }

    fn remove_draft(&self) -> io::Result<()> {
        match std::fs::remove_file(self.path.join(DRAFT_FILE)) {
            Err(e) if e.kind() == io::ErrorKind::NotFound => Ok(()),
            result => result,
        }
    }
}

fn take_lock(path: &Path) -> Result<File, OpenError> {
    let name = path.join("lock");
    let failed = |e| OpenError::io(&name, e);
    let open = OpenOptions::new().read(true).write(true).create(true).truncate(false).open(&name);
    let mut file = open.map_err(failed)?;
    match file.try_lock() {
        Ok(()) => {}
        Err(TryLockError::WouldBlock) => {
            let mut holder = String::new();
            let _ = file.read_to_string(&mut holder);
            return Err(OpenError::Locked { dir: path.display().to_string(), pid: holder.trim().to_owned() });
        }
        Err(TryLockError::Error(e)) => return Err(failed(e)),
    }
    // The process id is only for error messages; the lock provides the exclusion.
    let write = |file: &mut File| {
        file.set_len(0)?;
        file.rewind()?;
        write!(file, "{}", std::process::id())
    };
    write(&mut file).map_err(failed)?;
    Ok(file)
}
