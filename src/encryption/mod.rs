//! Decides whether a store is encrypted, and unwraps its data key. Nodes and commands open every store here.

pub(super) mod key_row_file;
mod monitor;
mod source;
mod vault;

use std::sync::Arc;

use bytes::Bytes;
use holdfast_encryption::keys::{Key, KeyRow, ROW_KEY};
use holdfast_encryption::rows::{ENCRYPTED_MARKER, EncryptedRows, RowCipher};
use holdfast_runtime::{Backoff, Runtime};
use holdfast_store::cluster_rows::{self, ClusterRow};
use holdfast_store::rows::{Page, ReadError, Rows, Slice, SwapOutcome, Table};

pub(super) use self::source::{KeySource, read_key_file};
use crate::lifecycle::Lifecycle;
use crate::settings::{Encryption, Settings, StoreKind};

/// Why a store was not opened.
#[derive(Debug, thiserror::Error)]
pub(super) enum KeyError {
    /// The settings do not fit the store. The exit code is 2.
    #[error("{0} (docs/runbook/encryption.md)")]
    SettingsMismatch(String),
    #[error("the store is encrypted, but {0}; restore the table `cluster` from a backup")]
    Damaged(String),
    #[error("cannot read or write the store's keys: {0}")]
    Store(String),
    #[error("a copy into this store is unfinished; run `holdfast store copy` again (docs/runbook/copy.md)")]
    UnfinishedCopy,
    #[error("cannot use the key in Vault: {0}")]
    Vault(String),
}

const NOT_ENCRYPTED_ERROR: &str = "an encryption key is set, but this store is not encrypted; start it \
     without the key, or make an encrypted copy with `holdfast store copy`";

/// The start of the cluster row while `store copy` fills the store. To the checks that run before the store
/// is opened, and to earlier releases, it looks encrypted.
pub(super) const UNFINISHED_COPY_MARKER: &[u8] = b"\xE1unfinished copy";

pub(super) struct StoreKeys {
    pub data_key: Key,
    /// The name of the wrapped copy of the data key that was unwrapped.
    pub wrapped_key_name: String,
    pub row: KeyRow,
    pub key_row_bytes: Bytes,
}

impl StoreKeys {
    /// The cipher of the store's rows.
    pub fn cipher(&self) -> RowCipher {
        RowCipher::new(&self.data_key)
    }
}

/// A store whose rows can be read.
pub(super) struct OpenStore {
    pub rows: Arc<dyn Rows>,
    /// `None` if it is not encrypted.
    pub keys: Option<StoreKeys>,
}

/// Opens a store for a node: creates the data key of an empty store, waits for Vault and Cassandra, and
/// keeps testing the key.
pub(super) async fn open_for_node(
    settings: &Settings,
    store: Arc<dyn Rows>,
    runtime: &Arc<dyn Runtime>,
    lifecycle: &Lifecycle,
) -> Result<OpenStore, KeyError> {
    let mut backoff = Backoff::STARTUP;
    loop {
        let error = match open_or_create(&settings.encryption, &store).await {
            Ok(opened) => {
                let copies = opened.keys.as_ref().map_or(0, |keys| keys.row.copies.len());
                holdfast_metrics::restore().encryption_keys.set(i64::try_from(copies).unwrap_or(i64::MAX));
                if let Some(keys) = &opened.keys {
                    let settings = settings.encryption.clone();
                    let store = Arc::downgrade(&store);
                    runtime.spawn(Box::pin(monitor::run(
                        settings,
                        store,
                        keys.key_row_bytes.clone(),
                        runtime.clone(),
                    )));
                }
                lifecycle.set_waiting_for(None);
                return Ok(opened);
            }
            Err(error @ KeyError::Vault(_)) => error,
            Err(error @ KeyError::Store(_)) if settings.store.kind == StoreKind::Cassandra => error,
            Err(error) => return Err(error),
        };
        tracing::warn!(%error, "cannot open the store yet; retrying");
        lifecycle.set_waiting_for(Some(error.to_string()));
        runtime.sleep(backoff.next_delay()).await;
    }
}

/// Opens a store, and creates its data key if it is empty.
pub(super) async fn open_or_create(
    settings: &Encryption,
    store: &Arc<dyn Rows>,
) -> Result<OpenStore, KeyError> {
    loop {
        let opened = open(settings, store.clone()).await?;
        let (None, Some(source)) = (&opened.keys, KeySource::from_settings(settings)?) else {
            return Ok(opened);
        };
        let row = KeyRow { copies: vec![source.wrap(&Key::generate()).await?] };
        // If several nodes race here, one wins, and all of them then read the winner's key.
        replace_key_row(&**store, None, &row).await?;
    }
}

/// Opens a store without writing to it. An empty store has no keys yet.
pub(super) async fn open(settings: &Encryption, store: Arc<dyn Rows>) -> Result<OpenStore, KeyError> {
    // The key row is written before the cluster row, so read the cluster row first.
    let cluster = cluster_row(&*store).await?;
    let is_plain = cluster.as_ref().is_some_and(|row| ClusterRow::read(row).is_ok());
    let mut key_row = if is_plain { None } else { row_value(store.read(row_slice(ROW_KEY)).await)? };
    if key_row.is_none() && !is_plain && settings.is_enabled() {
        // If the replication was changed without a repair, a quorum read can miss the key row. The node would
        // then overwrite the store's only data key with a new one, so read all replicas.
        let explain =
            |error: ReadError| ReadError(format!("every replica must confirm that none exist: {}", error.0));
        key_row = row_value(store.read_all_replicas(row_slice(ROW_KEY)).await.map_err(explain))?;
    }
    let keys = unlock(settings, cluster, key_row).await?;
    Ok(OpenStore { rows: EncryptedRows::wrap(store, keys.as_ref().map(StoreKeys::cipher)), keys })
}

/// Opens the target of an unfinished copy.
pub(super) async fn open_unfinished(
    settings: &Encryption,
    store: Arc<dyn Rows>,
) -> Result<OpenStore, KeyError> {
    let keys = unlock(settings, None, row_value(store.read(row_slice(ROW_KEY)).await)?).await?;
    if keys.is_none() && settings.is_enabled() {
        return Err(KeyError::SettingsMismatch(
            "this copy began without encryption; use an empty target".into(),
        ));
    }
    Ok(OpenStore { rows: EncryptedRows::wrap(store, keys.as_ref().map(StoreKeys::cipher)), keys })
}

pub(super) async fn cluster_row(store: &dyn Rows) -> Result<Option<Bytes>, KeyError> {
    row_value(store.read(row_slice(cluster_rows::ROW_KEY)).await)
}

/// Checks the settings against the stored values of the cluster row and the key row.
pub(super) async fn unlock(
    settings: &Encryption,
    cluster: Option<Bytes>,
    key_row: Option<Bytes>,
) -> Result<Option<StoreKeys>, KeyError> {
    let source = KeySource::from_settings(settings)?;
    let stored = match (&cluster, key_row) {
        (Some(row), _) if row.starts_with(UNFINISHED_COPY_MARKER) => return Err(KeyError::UnfinishedCopy),
        (Some(row), _) if source.is_none() && row.first() != Some(&ENCRYPTED_MARKER) => return Ok(None),
        (Some(row), _) if ClusterRow::read(row).is_ok() => {
            return Err(KeyError::SettingsMismatch(NOT_ENCRYPTED_ERROR.into()));
        }
        (_, Some(stored)) => stored,
        (Some(_), None) => return Err(KeyError::Damaged("its key row is missing".into())),
        (None, None) => {
            let (Some(name), None) = (&settings.suspect_variable, source) else { return Ok(None) };
            return Err(KeyError::SettingsMismatch(format!(
                "{name} is not a setting, so the new store would not be encrypted; set \
                 HOLDFAST_ENCRYPTION__KEY_FILE or the Vault settings, or remove that variable"
            )));
        }
    };
    let row = KeyRow::from_bytes(&stored)
        .map_err(|error| KeyError::Damaged(format!("its key row cannot be decoded ({error})")))?;
    let Some(source) = source else {
        return Err(KeyError::SettingsMismatch(format!(
            "the store is encrypted; set encryption.key_file or encryption.vault to one of its keys: {}",
            row.names()
        )));
    };
    let (data_key, used) = source.unlock(&row).await?;
    let keys = StoreKeys { data_key, wrapped_key_name: used, row, key_row_bytes: stored };
    if let Some(value) = cluster {
        let decrypted =
            keys.cipher().decrypt((Table::Cluster, cluster_rows::ROW_KEY.0, cluster_rows::ROW_KEY.1), &value);
        decrypted.map_err(|error| KeyError::Damaged(error.0))?;
    }
    Ok(Some(keys))
}

/// Writes the key row if it still has the `expected` value.
pub(super) async fn replace_key_row(
    store: &dyn Rows,
    expected: Option<Bytes>,
    row: &KeyRow,
) -> Result<SwapOutcome, KeyError> {
    let key = (Bytes::from_static(ROW_KEY.0), Bytes::from_static(ROW_KEY.1));
    let swap = store.compare_and_set(Table::Cluster, key, expected, row.to_bytes()).await;
    swap.map_err(|error| KeyError::Store(error.to_string()))
}

fn row_slice(key: (&'static [u8], &'static [u8])) -> Slice {
    let partition = Bytes::from_static(key.0);
    let from = Bytes::from_static(key.1);
    Slice {
        table: Table::Cluster,
        partition,
        from,
        to: None,
        limit: 1,
        bytes_max: usize::MAX,
        reverse: false,
    }
}

fn row_value(page: Result<Page, ReadError>) -> Result<Option<Bytes>, KeyError> {
    Ok(page.map_err(|error| KeyError::Store(error.0))?.rows.pop().map(|row| row.value))
}
