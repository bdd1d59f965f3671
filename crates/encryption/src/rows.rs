//! Encrypts the values of rows. Equal writes give equal bytes, as retries and compare-and-set require.

use std::sync::Arc;

use bytes::Bytes;
use holdfast_store::rows::{
    Batch, BoxFuture, FenceKey, FenceState, Mutation, Page, ReadError, Rows, Slice, SwapOutcome, Table,
    WriteError, WriteRejection,
};

use crate::cipher::{DeterministicCipher, TAG_BYTES};
use crate::keys::{Key, ROW_KEY};

/// The first byte of an encrypted value. No row has this version.
pub const ENCRYPTED_MARKER: u8 = 0xE1;
/// The clustering key of the cursor in `sms_parts`. It holds only an hour, and stays unencrypted because the
/// larger value must win at equal timestamps.
pub const SMS_CURSOR_KEY: &[u8] = b"cursor";

const OVERHEAD_BYTES: usize = 1 + TAG_BYTES;

/// A row's table, partition key and clustering key.
pub type RowKey<'a> = (Table, &'a [u8], &'a [u8]);

/// The cipher of a store's rows.
#[derive(Clone)]
pub struct RowCipher(Arc<DeterministicCipher>);

impl RowCipher {
    /// Derives its key from the data key.
    #[must_use]
    pub fn new(data_key: &Key) -> Self {
        Self(Arc::new(data_key.cipher("holdfast rows")))
    }

    /// The stored form of a value.
    #[must_use]
    pub fn encrypt(&self, key: RowKey<'_>, value: &Bytes) -> Bytes {
        if is_exempt(key) {
            value.clone()
        } else {
            self.0.encrypt(&associated_data(key), &[ENCRYPTED_MARKER], value).into()
        }
    }

    /// Reverses [`Self::encrypt`].
    ///
    /// # Errors
    /// The value was altered, emptied, moved from another row or written without this key.
    pub fn decrypt(&self, key: RowKey<'_>, stored: &Bytes) -> Result<Bytes, ReadError> {
        if is_exempt(key) {
            return Ok(stored.clone());
        }
        let plain = stored
            .strip_prefix(&[ENCRYPTED_MARKER])
            .and_then(|rest| self.0.decrypt(&associated_data(key), rest));
        plain.map(Bytes::from).ok_or_else(|| {
            holdfast_metrics::restore().decryption_failures.inc();
            ReadError::damaged(key.0, key.1, key.2)
        })
    }

    /// Also applies the slice's byte limit to the decrypted rows.
    fn decrypt_page(&self, slice: &Slice, stored: Page) -> Result<Page, ReadError> {
        let mut rows = Vec::with_capacity(stored.rows.len());
        let mut bytes = 0;
        for mut row in stored.rows {
            row.value = self.decrypt((slice.table, &slice.partition[..], &row.clustering[..]), &row.value)?;
            bytes += row.clustering.len() + row.value.len();
            if bytes > slice.bytes_max && !rows.is_empty() {
                return Ok(Page { rows, has_more: true });
            }
            rows.push(row);
        }
        Ok(Page { rows, has_more: stored.has_more })
    }
}

fn is_exempt((table, partition, clustering): RowKey<'_>) -> bool {
    table == Table::Fences
        || (table == Table::Cluster && (partition, clustering) == ROW_KEY)
        || (table == Table::SmsParts && clustering == SMS_CURSOR_KEY)
}

/// The associated data, which ties a value to its row.
fn associated_data((table, partition, clustering): RowKey<'_>) -> Vec<u8> {
    let table = table.name().as_bytes();
    let mut context = Vec::with_capacity(12 + table.len() + partition.len() + clustering.len());
    for part in [table, partition, clustering] {
        let length = u32::try_from(part.len()).expect("a key is shorter than 64 KiB");
        context.extend_from_slice(&length.to_be_bytes());
        context.extend_from_slice(part);
    }
    context
}

/// A store whose values are encrypted. Each call makes one call of the inner store, at once.
pub struct EncryptedRows {
    inner: Arc<dyn Rows>,
    cipher: RowCipher,
}

impl EncryptedRows {
    /// Without a cipher, it returns `inner` itself.
    #[must_use]
    pub fn wrap(inner: Arc<dyn Rows>, cipher: Option<RowCipher>) -> Arc<dyn Rows> {
        match cipher {
            Some(cipher) => Arc::new(Self { inner, cipher }),
            None => inner,
        }
    }

    fn read_with(
        &self,
        slice: Slice,
        read: impl FnOnce(Slice) -> BoxFuture<Result<Page, ReadError>>,
    ) -> BoxFuture<Result<Page, ReadError>> {
        // A page has as many rows as without encryption, so no caller needs another read.
        let bytes = slice.bytes_max.saturating_add(slice.limit.saturating_mul(OVERHEAD_BYTES));
        let page = read(Slice { bytes_max: bytes, ..slice.clone() });
        let cipher = self.cipher.clone();
        Box::pin(async move { cipher.decrypt_page(&slice, page.await?) })
    }
}

impl Rows for EncryptedRows {
    fn input_rejection(&self) -> Option<WriteRejection> {
        self.inner.input_rejection()
    }

    fn is_encrypted(&self) -> bool {
        true
    }

    fn write(&self, mut batch: Batch) -> BoxFuture<Result<(), WriteError>> {
        for mutation in &mut batch.mutations {
            match mutation {
                Mutation::Put { table, partition, clustering, value, .. } => {
                    *value = self.cipher.encrypt((*table, &partition[..], &clustering[..]), value);
                }
                Mutation::Delete { .. } | Mutation::DeletePartition { .. } => {}
            }
        }
        self.inner.write(batch)
    }

    fn read(&self, slice: Slice) -> BoxFuture<Result<Page, ReadError>> {
        self.read_with(slice, |slice| self.inner.read(slice))
    }

    fn read_all_replicas(&self, slice: Slice) -> BoxFuture<Result<Page, ReadError>> {
        self.read_with(slice, |slice| self.inner.read_all_replicas(slice))
    }

    fn read_committed(&self, slice: Slice) -> BoxFuture<Result<Page, ReadError>> {
        self.read_with(slice, |slice| self.inner.read_committed(slice))
    }

    fn check_fence(&self, of: FenceKey) -> BoxFuture<Result<FenceState, ReadError>> {
        self.inner.check_fence(of)
    }

    fn fence(&self, of: FenceKey) -> BoxFuture<Result<(), WriteError>> {
        self.inner.fence(of)
    }

    fn compare_and_set(
        &self,
        table: Table,
        key: (Bytes, Bytes),
        expected: Option<Bytes>,
        value: Bytes,
    ) -> BoxFuture<Result<SwapOutcome, WriteError>> {
        let encrypt = |value: Bytes| self.cipher.encrypt((table, &key.0[..], &key.1[..]), &value);
        let swap = self.inner.compare_and_set(table, key.clone(), expected.map(encrypt), encrypt(value));
        let cipher = self.cipher.clone();
        Box::pin(async move {
            let SwapOutcome::Lost(found) = swap.await? else { return Ok(SwapOutcome::Won) };
            let found = found.map(|found| cipher.decrypt((table, &key.0[..], &key.1[..]), &found));
            found.transpose().map(SwapOutcome::Lost).map_err(|error| WriteError::Unknown(error.0))
        })
    }
}
