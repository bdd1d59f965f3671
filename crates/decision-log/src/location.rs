//! The log's objects: `PREFIX/STORE/DAY/NAME`, each written once. They are encrypted under the store's secret,
//! because the configuration can contain credentials, and so that nobody else can add a decision.

use std::sync::Arc;
use std::sync::atomic::AtomicBool;
use std::sync::atomic::Ordering::Relaxed;

use bytes::Bytes;
use futures_util::TryStreamExt as _;
use holdfast_encryption::cipher::SingleUseCipher;
use holdfast_store::contacts::Hasher;
use object_store::path::Path as Key;
use object_store::{ObjectStore, ObjectStoreExt as _};

use crate::LogError;
use crate::entry::{Decision, EntryName};

/// The largest object that is read. It exceeds any row.
const ENTRY_BYTES_MAX: u64 = 64 << 20;

/// A directory or a bucket's prefix, which several stores may share.
#[derive(Clone)]
pub struct LogLocation {
    objects: Arc<dyn ObjectStore>,
    prefix: String,
    checksum_objects: Arc<dyn ObjectStore>,
    sends_checksums: Arc<AtomicBool>,
}

impl LogLocation {
    /// Makes no request.
    #[must_use]
    pub fn new(objects: Arc<dyn ObjectStore>, prefix: &str) -> Self {
        Self {
            checksum_objects: objects.clone(),
            objects,
            prefix: prefix.to_owned(),
            sends_checksums: Arc::default(),
        }
    }

    /// Adds a client that sends checksums. Object Lock requires them and some servers reject
    /// them, so the retry of a failed write uses the other client.
    #[must_use]
    pub fn with_checksum_fallback(self, checksum_objects: Arc<dyn ObjectStore>) -> Self {
        Self { checksum_objects, ..self }
    }

    /// The log of the store with this secret.
    #[must_use]
    pub fn store_log(&self, secret: &[u8; 32]) -> StoreLog {
        let prefix = format!("{}/{}", self.prefix, Self::store_folder(secret));
        StoreLog { root: Self { prefix, ..self.clone() }, hasher: Hasher::new(secret) }
    }

    /// The name of that store's folder.
    #[must_use]
    pub fn store_folder(secret: &[u8; 32]) -> String {
        format!("{:032x}", Hasher::new(secret).hash("decision log", &[]))
    }

    /// The names of its folders, sorted.
    pub async fn folders(&self) -> Result<Vec<String>, LogError> {
        let listed = self.objects.list_with_delimiter(Some(&self.key(""))).await?;
        let mut names: Vec<String> =
            listed.common_prefixes.iter().filter_map(|folder| folder.filename().map(str::to_owned)).collect();
        names.sort();
        Ok(names)
    }

    /// Writes the object `write-test`, beside the stores' folders.
    pub async fn test_write(&self) -> Result<(), LogError> {
        let key = self.key("write-test");
        if self.objects.put(&key, b"test".to_vec().into()).await.is_err() {
            self.checksum_objects.put(&key, b"test".to_vec().into()).await?;
        }
        Ok(())
    }

    fn key(&self, path: &str) -> Key {
        Key::from(format!("{}/{path}", self.prefix))
    }
}

/// The entries of one store.
#[derive(Clone)]
pub struct StoreLog {
    root: LogLocation,
    hasher: Hasher,
}

impl StoreLog {
    /// Whether its folder contains anything.
    pub async fn exists(&self) -> Result<bool, LogError> {
        match self.root.objects.list(Some(&self.root.key(""))).try_next().await {
            Ok(first) => Ok(first.is_some()),
            // The client has no typed error for a failed listing.
            Err(error) if error.to_string().contains("NoSuchBucket") => Ok(false),
            Err(error) => Err(error.into()),
        }
    }

    /// The days that have entries, oldest first.
    pub async fn days(&self) -> Result<Vec<String>, LogError> {
        self.root.folders().await
    }

    pub(super) async fn names(&self, day: &str) -> Result<Vec<EntryName>, LogError> {
        let listed = self.root.objects.list_with_delimiter(Some(&self.root.key(day))).await?;
        Ok(listed.objects.iter().filter_map(|object| EntryName::parse(object.location.filename()?)).collect())
    }

    pub(super) fn encrypt(&self, name: EntryName, content: &[u8]) -> Bytes {
        self.cipher(name).encrypt(content).into()
    }

    pub(super) async fn put_object(&self, name: EntryName, object: Bytes) -> Result<(), LogError> {
        let has_checksum = self.root.sends_checksums.load(Relaxed);
        let objects = if has_checksum { &self.root.checksum_objects } else { &self.root.objects };
        let result = objects.put(&self.key(name), object.into()).await;
        result.inspect_err(|_| self.root.sends_checksums.store(!has_checksum, Relaxed))?;
        Ok(())
    }

    pub(super) async fn object(&self, name: EntryName) -> Result<Bytes, LogError> {
        let key = self.key(name);
        let object = self.root.objects.get(&key).await?;
        if object.meta.size > ENTRY_BYTES_MAX {
            return Err(LogError::Damaged(key.to_string()));
        }
        let object = object.bytes().await?;
        // A damaged entry must not spread to other nodes.
        self.cipher(name).decrypt(&object).map(|_| object).ok_or_else(|| LogError::Damaged(key.to_string()))
    }

    pub(super) async fn get(&self, name: EntryName) -> Result<Decision, LogError> {
        let damaged = || LogError::Damaged(self.key(name).to_string());
        let plain = self.cipher(name).decrypt(&self.object(name).await?).ok_or_else(damaged)?;
        Decision::from_bytes(&plain).map_err(|_| damaged())
    }

    fn key(&self, name: EntryName) -> Key {
        self.root.key(&format!("{}/{name}", name.day()))
    }

    fn cipher(&self, name: EntryName) -> SingleUseCipher {
        SingleUseCipher::new(self.hasher.hash("decision key", &[name.to_string().as_bytes()]))
    }
}
