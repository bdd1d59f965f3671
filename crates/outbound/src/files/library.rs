//! Files that belong to no conversation: those of standard responses. Each lies under the hash of its bytes and stays, for every version of the
//! responses can be applied again. Never shown to anybody as it is: a conversation gets a copy.

use std::fmt;

use aws_lc_rs::digest::{SHA256, digest};
use bytes::Bytes;

use super::{FileCopy, Files, FilesError};
use crate::types::SessionId;

/// Names the bytes of such a file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LibraryId {
    /// The first half of their SHA-256.
    hash: u128,
    /// How many they are.
    pub bytes: u64,
}

impl LibraryId {
    /// Of these bytes.
    #[must_use]
    pub fn of(bytes: &[u8]) -> Self {
        let half = digest(&SHA256, bytes).as_ref().first_chunk().copied().unwrap_or_default();
        Self { hash: u128::from_be_bytes(half), bytes: bytes.len() as u64 }
    }

    /// Reads what `Display` wrote.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        let (hash, bytes) = text.split_once('-')?;
        Some(Self { hash: u128::from_str_radix(hash, 16).ok()?, bytes: bytes.parse().ok()? })
    }

    /// Where they lie: under an id that no conversation has.
    #[must_use]
    pub const fn copy(self) -> FileCopy {
        FileCopy { session: SessionId([0; 16]), key: self.hash }
    }
}

impl fmt::Display for LibraryId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:032x}-{}", self.hash, self.bytes)
    }
}

impl Files {
    /// Stores such a file. Writing it again is harmless, and checking first would need another S3 permission.
    /// The ledger does not learn of it, so no sweep deletes it.
    ///
    /// # Errors
    /// The file store does not take it.
    pub async fn add_to_library(&self, bytes: Bytes) -> Result<LibraryId, FilesError> {
        let id = LibraryId::of(&bytes);
        let mut writer = self.writer(id.copy());
        self.within(writer.write(bytes)).await?;
        self.within(writer.finish()).await?;
        Ok(id)
    }
}
