//! A text that is versioned apart from the configuration, with one row per version, committed by
//! compare-and-set. The row holds the key of a partition that is named by the text's hash; an old row holds
//! the text itself.

use bytes::Bytes;
use holdfast_config::center::version::text_hash;
use holdfast_shard_api::{RequestError, VersionedText};
use holdfast_store::journal::keys::parse_number;
use holdfast_store::rows::{ReadError, Rows, Slice, SwapOutcome, Table, WriteError};

/// The versions of one document, by the name of their partition.
#[derive(Clone, Copy, Debug)]
pub struct VersionedDocument(pub &'static str);

impl VersionedDocument {
    /// The newest version, if it is above `known`.
    pub async fn newer_than(self, rows: &dyn Rows, known: u64) -> Result<Option<VersionedText>, ReadError> {
        self.read(rows, self.newest_slice(known + 1, None)).await
    }

    /// One version.
    pub async fn version(self, rows: &dyn Rows, version: u64) -> Result<Option<VersionedText>, ReadError> {
        self.read(rows, self.newest_slice(version, version.checked_add(1))).await
    }

    /// Stores a version, and returns false if another text has its number.
    pub async fn commit(self, rows: &dyn Rows, version: u64, text: String) -> Result<bool, RequestError> {
        let partition = Bytes::from([self.text_prefix(), text_hash(&text).into_bytes()].concat());
        insert_if_absent(rows, (partition.clone(), Bytes::new()), text.into()).await?;
        insert_if_absent(rows, (self.0.into(), key(version)), partition).await
    }

    /// No UTF-8 text starts with it.
    fn text_prefix(self) -> Vec<u8> {
        [b"\xff".as_slice(), self.0.as_bytes(), b"-text".as_slice()].concat()
    }

    async fn read(self, rows: &dyn Rows, slice: Slice) -> Result<Option<VersionedText>, ReadError> {
        let Some(mut row) = rows.read(slice).await?.rows.pop() else { return Ok(None) };
        let version = parse_number(&row.clustering);
        if row.value.starts_with(&self.text_prefix()) {
            let slice =
                Slice { partition: row.value.clone(), from: Bytes::new(), ..self.newest_slice(0, None) };
            row = rows.read(slice).await?.rows.pop().ok_or_else(|| {
                ReadError(format!(
                    "{} {version}: the text is missing; restore the whole table `config`",
                    self.0
                ))
            })?;
        }
        Ok(Some(VersionedText { version, text: String::from_utf8_lossy(&row.value).into_owned().into() }))
    }

    /// The highest version from `from` to below `to`.
    fn newest_slice(self, from: u64, to: Option<u64>) -> Slice {
        Slice {
            table: Table::Config,
            partition: self.0.into(),
            from: key(from),
            to: to.map(key),
            limit: 1,
            bytes_max: usize::MAX,
            reverse: true,
        }
    }
}

/// Stores a row unless it exists, and returns whether it has this value, possibly from an earlier attempt.
async fn insert_if_absent(
    rows: &dyn Rows,
    row_key: (Bytes, Bytes),
    value: Bytes,
) -> Result<bool, RequestError> {
    match rows.compare_and_set(Table::Config, row_key, None, value.clone()).await {
        Ok(SwapOutcome::Won) => Ok(true),
        Ok(SwapOutcome::Lost(found)) => Ok(found == Some(value)),
        Err(WriteError::Unknown(_)) => Err(RequestError::Unknown),
        Err(WriteError::Rejected(_)) => Err(RequestError::StoreFull),
    }
}

fn key(version: u64) -> Bytes {
    version.to_be_bytes().to_vec().into()
}
