//! The library holds the attachments of standard (canned) responses. These files belong to no conversation.
//! Each file is stored under the hash of its content. No file is ever deleted, because an older version of
//! the responses may be restored. Library files are not served to customers directly. Instead, each
//! conversation that uses a file gets its own copy.

use std::fmt;

use aws_lc_rs::digest::{SHA256, digest};
use bytes::Bytes;
use holdfast_base::types::SessionId;

use crate::{FileCopy, Files, FilesError};

/// Identifies a library file by its content.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LibraryId {
    /// The first 128 bits of the content's SHA-256.
    hash: u128,
    pub size: u64,
}

impl LibraryId {
    /// The id of a file with this content.
    #[must_use]
    pub fn for_content(bytes: &[u8]) -> Self {
        let half = digest(&SHA256, bytes).as_ref().first_chunk().copied().unwrap_or_default();
        Self { hash: u128::from_be_bytes(half), size: bytes.len() as u64 }
    }

    /// Parses the `Display` form.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        let (hash, bytes) = text.split_once('-')?;
        Some(Self { hash: u128::from_str_radix(hash, 16).ok()?, size: bytes.parse().ok()? })
    }

    /// The file's location in the file store, under a session id that no conversation has.
    #[must_use]
    pub const fn file_copy(self) -> FileCopy {
        FileCopy { session: SessionId([0; 16]), key: self.hash }
    }
}

impl fmt::Display for LibraryId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:032x}-{}", self.hash, self.size)
    }
}

impl Files {
    /// Stores a library file. The file is written even if it already exists. Overwriting is harmless, and an
    /// existence check would need another S3 permission. The file is not entered in the ledger, so sweeps
    /// never delete the file.
    ///
    /// # Errors
    /// The file store rejects the write.
    pub async fn add_to_library(&self, bytes: Bytes) -> Result<LibraryId, FilesError> {
        let id = LibraryId::for_content(&bytes);
        let mut writer = self.writer(id.file_copy());
        self.with_timeout(writer.write(bytes)).await?;
        self.with_timeout(writer.finish()).await?;
        Ok(id)
    }
}
