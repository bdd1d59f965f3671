//! A member's identity and directory lock. Every empty directory gets a new random id, so a node with a wiped
//! disk returns as a new member and cannot vote twice (trace F8).

use std::fs::{File, OpenOptions, TryLockError};
use std::io::{self, Write};
use std::path::{Path, PathBuf};

use serde::{Deserialize, Serialize};

use super::OpenError;
use super::segments::sync_dir;

const FILE: &str = "identity";
const VERSION: u8 = 1;

/// The member and the cluster that it belongs to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Identity {
    /// The random Raft member id.
    pub member: u64,
    /// The random id that the cluster got at its bootstrap, or `None` before this member has joined.
    pub cluster: Option<u128>,
}

impl Identity {
    /// Reads a directory's identity, or generates one if the directory is empty.
    ///
    /// # Errors
    /// The disk failed, the file is damaged, or it is missing although a log exists.
    pub fn open(dir: &Path) -> Result<Self, OpenError> {
        let path = dir.join(FILE);
        match std::fs::read(&path) {
            Ok(bytes) => decode(&bytes).ok_or_else(|| damaged(&path, dir, "it is not a valid identity file")),
            Err(error) if error.kind() == io::ErrorKind::NotFound => Self::generate(dir),
            Err(source) => Err(OpenError::Io { path, source }),
        }
    }

    fn generate(dir: &Path) -> Result<Self, OpenError> {
        let path = dir.join(FILE);
        let has_log = std::fs::read_dir(dir)
            .map_err(OpenError::io(dir))?
            .flatten()
            .any(|entry| entry.path().extension().is_some_and(|ending| ending == "wal"));
        if has_log {
            return Err(damaged(&path, dir, "it is missing although a log exists"));
        }
        let generated = Self { member: random_u64(), cluster: None };
        generated.save(dir).map_err(OpenError::io(&path))?;
        Ok(generated)
    }

    /// Stores the identity atomically.
    ///
    /// # Errors
    /// The disk failed.
    pub fn save(&self, dir: &Path) -> io::Result<()> {
        let mut bytes = vec![VERSION];
        postcard::to_extend(self, &mut bytes).map_err(io::Error::other)?;
        bytes.extend(crc32fast::hash(&bytes).to_le_bytes());
        replace_file(dir, FILE, &bytes)
    }
}

/// Replaces a small file atomically and durably.
pub fn replace_file(dir: &Path, name: &str, bytes: &[u8]) -> io::Result<()> {
    let fresh = dir.join(format!("{name}.new"));
    let mut file = File::create(&fresh)?;
    file.write_all(bytes)?;
    file.sync_all()?;
    std::fs::rename(&fresh, dir.join(name))?;
    sync_dir(dir)
}

/// 64 random bits; never 0.
#[must_use]
pub fn random_u64() -> u64 {
    let mut bytes = [0; 8];
    aws_lc_rs::rand::fill(&mut bytes).expect("the system's random number generator should be available");
    u64::from_le_bytes(bytes).max(1)
}

fn decode(bytes: &[u8]) -> Option<Identity> {
    let (body, crc) = bytes.split_at_checked(bytes.len().checked_sub(4)?)?;
    if crc32fast::hash(body).to_le_bytes() != crc {
        return None;
    }
    let (version, body) = body.split_first()?;
    if *version == VERSION { postcard::from_bytes(body).ok() } else { None }
}

fn damaged(path: &Path, dir: &Path, reason: &'static str) -> OpenError {
    OpenError::Damaged { path: path.to_owned(), at: 0, what: reason, dir: dir.to_owned() }
}

/// An exclusive lock on a Raft directory, released on drop.
#[derive(Debug)]
pub struct DirLock {
    _file: File,
    dir: PathBuf,
}

impl DirLock {
    /// Locks the directory, creating it if necessary.
    ///
    /// # Errors
    /// Another process holds the lock, or the disk failed.
    pub fn acquire(dir: &Path) -> Result<Self, OpenError> {
        std::fs::create_dir_all(dir).map_err(OpenError::io(dir))?;
        let path = dir.join("lock");
        let opened = OpenOptions::new().create(true).truncate(false).write(true).open(&path);
        let file = opened.map_err(OpenError::io(&path))?;
        match file.try_lock() {
            Ok(()) => Ok(Self { _file: file, dir: dir.to_owned() }),
            Err(TryLockError::WouldBlock) => Err(OpenError::InUse(dir.to_owned())),
            Err(TryLockError::Error(source)) => Err(OpenError::Io { path, source }),
        }
    }

    /// Deletes the directory atomically. A partial deletion could leave a member that has forgotten its vote.
    ///
    /// # Errors
    /// The disk failed. The directory is then either intact or gone.
    pub fn delete_dir(self) -> Result<(), OpenError> {
        let aside = self.dir.with_extension("dropped");
        let drop_it = || {
            // A crash during an earlier deletion may have left this directory behind.
            if aside.exists() {
                std::fs::remove_dir_all(&aside)?;
            }
            std::fs::rename(&self.dir, &aside)?;
            std::fs::remove_dir_all(&aside)
        };
        drop_it().map_err(OpenError::io(&self.dir))
    }

    /// The locked directory.
    #[must_use]
    pub fn dir(&self) -> &Path {
        &self.dir
    }
}
