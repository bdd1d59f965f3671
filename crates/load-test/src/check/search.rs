//! Searches a server's files, such as its store and logs, for *canaries*: the sensitive test values that
//! `holdfast load --strew` sent, which the server must mask.

use std::io::{self, Read};
use std::path::{Path, PathBuf};

use crate::load::CANARIES;

const CHUNK_BYTES: usize = 16 << 20;
/// The overlap between chunks, which exceeds the longest canary.
const OVERLAP_BYTES: usize = 256;

#[derive(Debug, Default)]
pub(super) struct SearchResult {
    files: u64,
    bytes: u64,
    pub files_with_canaries: Vec<PathBuf>,
}

impl SearchResult {
    /// Searches these files and directories recursively.
    pub fn search(paths: &[PathBuf]) -> io::Result<Self> {
        let mut result = Self::default();
        paths.iter().try_for_each(|path| result.scan(path))?;
        Ok(result)
    }

    fn scan(&mut self, path: &Path) -> io::Result<()> {
        let kind = std::fs::symlink_metadata(path)?;
        if kind.is_dir() {
            let mut entries = std::fs::read_dir(path)?.collect::<io::Result<Vec<_>>>()?;
            entries.sort_by_key(std::fs::DirEntry::path);
            return entries.iter().try_for_each(|entry| self.scan(&entry.path()));
        }
        if kind.is_file() && self.has_canary(std::fs::File::open(path)?)? {
            self.files_with_canaries.push(path.to_owned());
        }
        self.files += u64::from(kind.is_file());
        Ok(())
    }

    fn has_canary(&mut self, mut file: impl Read) -> io::Result<bool> {
        let mut bytes = Vec::new();
        loop {
            let read = file.by_ref().take(CHUNK_BYTES as u64).read_to_end(&mut bytes)?;
            self.bytes += read as u64;
            let text = String::from_utf8_lossy(&bytes);
            if CANARIES.iter().any(|canary| text.contains(canary.as_str())) {
                return Ok(true);
            }
            if read == 0 {
                return Ok(false);
            }
            bytes.drain(..bytes.len().saturating_sub(OVERLAP_BYTES));
        }
    }

    /// Prints the matching files and a summary.
    pub fn print(&self) {
        for file in &self.files_with_canaries {
            println!("stored: {} contains a value that should have been masked", file.display());
        }
        let mebibytes = self.bytes >> 20;
        println!(
            "searched {} files, {mebibytes} MiB: {} with a canary",
            self.files,
            self.files_with_canaries.len()
        );
    }
}
