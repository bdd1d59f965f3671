//! The storage backends that `files.url` selects: a directory shared by all nodes, an S3 bucket, or the
//! conversation store.

use std::io;
use std::ops::Range;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use bytes::Bytes;
use futures_util::StreamExt as _;
use futures_util::stream::{self, BoxStream};
use holdfast_base::limits;
use object_store::aws::{AmazonS3Builder, AmazonS3ConfigKey};
use object_store::buffered::BufWriter;
use object_store::local::LocalFileSystem;
use object_store::path::Path as Key;
use object_store::{GetOptions, ObjectStore, ObjectStoreExt as _};
use secrecy::{ExposeSecret as _, SecretString};
use tokio::io::AsyncWriteExt as _;

use crate::parts::{PartWriter, PartsBackend};
use crate::retrying_store::RetryingStore;
use crate::{FileCopy, FilesError};

/// Where file contents are stored.
#[derive(Clone)]
pub enum FileBackend {
    Directory(Arc<dyn ObjectStore>, PathBuf),
    Bucket(Arc<dyn ObjectStore>),
    /// The conversation store.
    Store(PartsBackend),
}

/// The settings of an S3 bucket.
#[derive(Clone, Debug)]
pub struct BucketSettings {
    pub name: String,
    /// The endpoint of a server other than AWS.
    pub endpoint: Option<String>,
    pub region: String,
    /// Access key id and secret. Without them, credentials come from the environment.
    pub access_key: Option<(String, SecretString)>,
}

/// A file that is being written.
pub enum BackendWriter {
    /// To a directory or bucket; `None` once finished.
    Object(Option<Box<BufWriter>>),
    /// To the conversation store.
    Parts(PartWriter),
}

impl FileBackend {
    /// Opens a directory, creating it if necessary.
    ///
    /// # Errors
    /// If it cannot be created or accessed.
    pub fn directory(path: &Path) -> io::Result<Self> {
        open_directory(path).map(|(store, path)| Self::Directory(store, path))
    }

    /// Configures a bucket without contacting it.
    ///
    /// # Errors
    /// If the settings are inconsistent.
    pub fn bucket(bucket: &BucketSettings) -> Result<Self, FilesError> {
        open_bucket(bucket).map(Self::Bucket)
    }

    /// Stores files in the conversation store.
    #[must_use]
    pub fn store(rows: RetryingStore) -> Self {
        Self::Store(PartsBackend::new(rows))
    }

    /// The largest supported file, in bytes.
    #[must_use]
    pub const fn max_file_size(&self) -> u64 {
        match self {
            Self::Directory(..) | Self::Bucket(_) => limits::FILE_BYTES_MAX,
            Self::Store(_) => limits::IN_STORE_FILE_BYTES_MAX,
        }
    }

    pub(super) fn write(&self, copy: FileCopy) -> BackendWriter {
        let object = |store: &Arc<dyn ObjectStore>, part| {
            let writer = BufWriter::with_capacity(store.clone(), object_key(copy), part);
            // One part is uploaded while the next is buffered, which bounds the memory of an upload.
            BackendWriter::Object(Some(Box::new(writer.with_max_concurrency(1))))
        };
        match self {
            Self::Directory(store, _) => object(store, limits::FILE_PART_BYTES),
            Self::Bucket(store) => object(store, limits::BUCKET_PART_BYTES),
            Self::Store(parts) => BackendWriter::Parts(parts.write(copy)),
        }
    }

    pub(super) fn read(
        &self,
        copy: FileCopy,
        range: Range<u64>,
    ) -> BoxStream<'static, Result<Bytes, FilesError>> {
        let store = match self {
            Self::Directory(store, _) => return read_chunks(store.clone(), copy, range),
            Self::Bucket(store) => store.clone(),
            Self::Store(parts) => return parts.read(copy, range),
        };
        let opened = async move {
            if range.is_empty() {
                return stream::empty().boxed();
            }
            let options = GetOptions { range: Some(range.into()), ..GetOptions::default() };
            match store.get_opts(&object_key(copy), options).await {
                Ok(found) => found.into_stream().map(|bytes| bytes.map_err(files_error)).boxed(),
                Err(error) => stream::iter([Err(files_error(error))]).boxed(),
            }
        };
        stream::once(opened).flatten().boxed()
    }

    pub(super) async fn has(&self, copy: FileCopy) -> Result<bool, FilesError> {
        let found = match self {
            Self::Directory(store, _) | Self::Bucket(store) => {
                store.head(&object_key(copy)).await.map(drop).map_err(files_error)
            }
            Self::Store(parts) => return parts.has(copy).await,
        };
        match found {
            Ok(()) => Ok(true),
            Err(FilesError::NotFound) => Ok(false),
            Err(error) => Err(error),
        }
    }

    pub(super) async fn delete(&self, copy: FileCopy) -> Result<(), FilesError> {
        let store = match self {
            Self::Directory(store, path) => {
                remove_unfinished(path, copy).await;
                store
            }
            Self::Bucket(store) => store,
            Self::Store(parts) => return parts.delete(copy).await,
        };
        match store.delete(&object_key(copy)).await.map_err(files_error) {
            Err(FilesError::NotFound) => Ok(()),
            done => done,
        }
    }
}

impl BackendWriter {
    pub(super) async fn write(&mut self, bytes: Bytes) -> Result<(), FilesError> {
        match self {
            Self::Object(Some(writer)) => writer.put(bytes).await.map_err(files_error),
            Self::Object(None) => Err(FilesError::Unavailable("the upload has already ended".into())),
            Self::Parts(writer) => writer.write(bytes).await,
        }
    }

    pub(super) async fn finish(&mut self) -> Result<(), FilesError> {
        match self {
            Self::Object(writer) => {
                let Some(mut writer) = writer.take() else { return Ok(()) };
                writer.shutdown().await.map_err(|error| FilesError::Unavailable(error.to_string()))
            }
            Self::Parts(writer) => writer.finish().await,
        }
    }

    /// Aborts an unfinished write. A finished file must be deleted instead.
    pub(super) async fn abort(&mut self) {
        if let Self::Object(Some(writer)) = self {
            let _ = writer.abort().await;
        }
    }
}

/// The store of a directory, which is created if necessary, and its canonical path.
pub fn open_directory(path: &Path) -> io::Result<(Arc<dyn ObjectStore>, PathBuf)> {
    use std::os::unix::fs::DirBuilderExt as _;
    std::fs::DirBuilder::new().recursive(true).mode(0o700).create(path)?;
    let path = path.canonicalize()?;
    let store = LocalFileSystem::new_with_prefix(&path).map_err(io::Error::other)?;
    // Like a message, an acknowledged file must survive a power failure.
    let store = store.with_fsync(true).with_automatic_cleanup(true);
    Ok((Arc::new(store), path))
}

/// The store of a bucket, which is not contacted yet.
pub fn open_bucket(bucket: &BucketSettings) -> Result<Arc<dyn ObjectStore>, FilesError> {
    open_bucket_with(bucket, std::env::var("AWS_CHECKSUM_ALGORITHM").ok().as_deref())
}

/// The same with a checksum on uploads, such as `sha256`. Object Lock requires one.
pub fn open_bucket_with(
    bucket: &BucketSettings,
    checksum: Option<&str>,
) -> Result<Arc<dyn ObjectStore>, FilesError> {
    let mut builder = match &bucket.access_key {
        Some((name, secret)) => {
            AmazonS3Builder::new().with_access_key_id(name).with_secret_access_key(secret.expose_secret())
        }
        None => AmazonS3Builder::from_env(),
    };
    builder = builder.with_bucket_name(&bucket.name).with_region(&bucket.region);
    if let Some(algorithm) = checksum {
        builder = builder.with_config(AmazonS3ConfigKey::Checksum, algorithm);
    }
    // Files are deleted one at a time, and not every S3 server implements DeleteObjects.
    builder = builder.with_disable_bulk_delete(true);
    if let Some(endpoint) = &bucket.endpoint {
        builder = builder.with_endpoint(endpoint).with_allow_http(endpoint.starts_with("http://"));
    }
    Ok(Arc::new(builder.build().map_err(files_error)?))
}

/// The bytes of a local file that one download holds in memory. They count as unread output. With whole
/// encrypted chunks, no read starts beyond the end of an encrypted file.
const READ_CHUNK_BYTES: usize = 2 * holdfast_encryption::files::STORED_CHUNK_BYTES;

/// Reads a local file in chunks, because the stream of `object_store` reads only 8 KiB at a time.
fn read_chunks(
    store: Arc<dyn ObjectStore>,
    copy: FileCopy,
    range: Range<u64>,
) -> BoxStream<'static, Result<Bytes, FilesError>> {
    let size = READ_CHUNK_BYTES as u64;
    let offsets = (range.start..range.end).step_by(READ_CHUNK_BYTES);
    let chunks = stream::iter(offsets.map(move |from| from..(from + size).min(range.end)));
    chunks
        .then(move |chunk| {
            let store = store.clone();
            async move { store.get_range(&object_key(copy), chunk).await.map_err(files_error) }
        })
        .boxed()
}

/// `XX/SESSION/KEY`, where `XX` is the end of the session id, to spread sessions over directories.
fn object_key(copy: FileCopy) -> Key {
    let session = copy.session.to_string();
    let group = &session[session.len() - 2..];
    Key::from(format!("{group}/{session}/{:032x}", copy.key))
}

/// Removes the `KEY#1` files that a process leaves behind when it dies during an upload.
async fn remove_unfinished(root: &Path, copy: FileCopy) {
    let path = root.join(object_key(copy).as_ref());
    let (Some(folder), Some(name)) = (path.parent(), path.file_name().and_then(|name| name.to_str())) else {
        return;
    };
    let Ok(mut entries) = tokio::fs::read_dir(folder).await else { return };
    while let Ok(Some(entry)) = entries.next_entry().await {
        let is_part = entry
            .file_name()
            .to_str()
            .and_then(|found| found.strip_prefix(name))
            .is_some_and(|rest| rest.starts_with('#'));
        if is_part {
            let _ = tokio::fs::remove_file(entry.path()).await;
        }
    }
}

fn files_error(error: object_store::Error) -> FilesError {
    match error {
        object_store::Error::NotFound { .. } => FilesError::NotFound,
        denied @ object_store::Error::PermissionDenied { .. } => FilesError::Unavailable(format!(
            "{denied} (on S3, a missing object is also reported this way unless s3:ListBucket is granted)"
        )),
        other => FilesError::Unavailable(other.to_string()),
    }
}
