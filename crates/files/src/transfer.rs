//! Copies the files of a stopped store to another file store, which may have another key.

use futures_util::TryStreamExt as _;
use holdfast_base::types::SessionId;
use holdfast_encryption::files::{FileCipher, plaintext_size};
use holdfast_encryption::keys::Key;
use xxhash_rust::xxh3::Xxh3;

use crate::backend::FileBackend;
use crate::encrypted::{cipher_of, reader, writer};
use crate::{FileCopy, FilesError};

/// The contents of a store's files, without their ledger.
pub struct FileContents {
    backend: FileBackend,
    cipher: Option<FileCipher>,
}

impl FileContents {
    /// Makes no request.
    #[must_use]
    pub fn new(backend: FileBackend, data_key: Option<&Key>) -> Self {
        Self { cipher: cipher_of(&backend, data_key), backend }
    }

    /// The files of a directory or bucket, with their sizes. Those in the store are rows, and are not listed.
    ///
    /// # Errors
    /// The file store does not respond.
    pub async fn list(&self) -> Result<Vec<(FileCopy, u64)>, FilesError> {
        let (FileBackend::Directory(store, _) | FileBackend::Bucket(store)) = &self.backend else {
            return Ok(Vec::new());
        };
        let size = |stored| if self.cipher.is_some() { plaintext_size(stored) } else { stored };
        let files = store.list(None).try_filter_map(|object| {
            std::future::ready(Ok(
                parse_object_key(object.location.as_ref()).map(|copy| (copy, size(object.size)))
            ))
        });
        files.try_collect().await.map_err(|error| FilesError::Unavailable(error.to_string()))
    }

    /// Copies a file unless `target` has it, and reads it back.
    ///
    /// # Errors
    /// Either store fails, or the target returns other content.
    pub async fn copy_to(&self, target: &Self, copy: FileCopy, size: u64) -> Result<(), FilesError> {
        let hash = self.hash(copy, size).await?;
        if target.backend.has(copy).await? && target.hash(copy, size).await == Ok(hash) {
            return Ok(());
        }
        let mut pieces = reader(&self.backend, self.cipher.as_ref(), copy, 0..size);
        let mut file = writer(&target.backend, target.cipher.as_ref(), copy);
        while let Some(piece) = pieces.try_next().await? {
            file.write(piece).await?;
        }
        file.finish().await?;
        if target.hash(copy, size).await? != hash {
            return Err(FilesError::Unavailable("the copy differs from its source".into()));
        }
        Ok(())
    }

    async fn hash(&self, copy: FileCopy, size: u64) -> Result<u128, FilesError> {
        let mut pieces = reader(&self.backend, self.cipher.as_ref(), copy, 0..size);
        let mut hasher = Box::new(Xxh3::new());
        while let Some(piece) = pieces.try_next().await? {
            hasher.update(&piece);
        }
        Ok(hasher.digest128())
    }
}

/// Parses `XX/SESSION/KEY`; `None` for any other object.
fn parse_object_key(name: &str) -> Option<FileCopy> {
    let (session, key) = name.split_once('/')?.1.split_once('/')?;
    Some(FileCopy { session: SessionId::parse(session)?, key: u128::from_str_radix(key, 16).ok()? })
}
