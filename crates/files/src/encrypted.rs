//! Encrypts the files in a directory or bucket. Those in the store are rows, which the store encrypts.

use std::future::ready;
use std::ops::Range;

use bytes::Bytes;
use futures_util::stream::{self, BoxStream};
use futures_util::{StreamExt as _, TryStreamExt as _};
use holdfast_encryption::files::{Encryptor, FileCipher};
use holdfast_encryption::keys::Key;

use crate::backend::{BackendWriter, FileBackend};
use crate::{FileCopy, Files, FilesError};

impl Files {
    /// Uses the store's data key, if it has one.
    #[must_use]
    pub fn encrypted_with(self, data_key: Option<&Key>) -> Self {
        Self { cipher: cipher_of(&self.backend, data_key), ..self }
    }

    pub(super) fn writer(&self, copy: FileCopy) -> FileWriter {
        writer(&self.backend, self.cipher.as_ref(), copy)
    }
}

pub(super) fn cipher_of(backend: &FileBackend, data_key: Option<&Key>) -> Option<FileCipher> {
    match backend {
        FileBackend::Directory(..) | FileBackend::Bucket(_) => data_key.map(FileCipher::new),
        FileBackend::Store(_) => None,
    }
}

pub(super) fn writer(backend: &FileBackend, cipher: Option<&FileCipher>, copy: FileCopy) -> FileWriter {
    let encryptor = cipher.map(|cipher| cipher.encryptor(copy.session, copy.key));
    FileWriter { backend: backend.write(copy), encryptor, is_finished: false }
}

pub(super) fn reader(
    backend: &FileBackend,
    cipher: Option<&FileCipher>,
    copy: FileCopy,
    range: Range<u64>,
) -> BoxStream<'static, Result<Bytes, FilesError>> {
    let Some(cipher) = cipher else { return backend.read(copy, range) };
    let (mut decryptor, stored) = cipher.decryptor(copy.session, copy.key, range);
    let pieces = backend.read(copy, stored).map(Some).chain(stream::iter([None]));
    let plain = pieces.map(move |piece| -> Result<Bytes, FilesError> {
        let plain = match piece {
            Some(stored) => decryptor.push(&stored?),
            None => decryptor.finish(),
        };
        plain.map_err(|error| {
            tracing::error!(session = %copy.session, %error, "a file failed authentication");
            FilesError::Unavailable(error.to_string())
        })
    });
    plain.try_filter(|bytes| ready(!bytes.is_empty())).boxed()
}

pub(super) struct FileWriter {
    backend: BackendWriter,
    encryptor: Option<Encryptor>,
    /// Finishing consumes the encryptor, so a later write would be unencrypted.
    is_finished: bool,
}

impl FileWriter {
    pub(super) async fn write(&mut self, bytes: Bytes) -> Result<(), FilesError> {
        let stored = match &mut self.encryptor {
            Some(encryptor) => encryptor.push(&bytes),
            None if self.is_finished => {
                return Err(FilesError::Unavailable("the upload has already ended".into()));
            }
            None => bytes,
        };
        self.backend.write(stored).await
    }

    pub(super) async fn finish(&mut self) -> Result<(), FilesError> {
        self.is_finished = true;
        if let Some(encryptor) = self.encryptor.take() {
            self.backend.write(encryptor.finish()).await?;
        }
        self.backend.finish().await
    }

    pub(super) async fn abort(&mut self) {
        self.backend.abort().await;
    }
}
