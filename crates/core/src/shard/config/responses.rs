//! The standard responses on this node and in the store: a text in versions of its own, one row for each, beside the configuration and without
//! a new version of it. Never reads what the text says; whoever applies it has.
//!
//! From level 3 on, the text has a partition of its own, and the version's row holds that partition's key.

use bytes::Bytes;

use crate::center::version::text_hash;
use crate::shard::api::{ApplyError, Document, RequestError};
use crate::shard::config::centers::Centers;
use crate::store::journal::keys::number;
use crate::store::rows::{ReadError, Row, Rows, Slice, Swap, Table, WriteError};

/// The kind of configuration that standard responses are.
const KIND: &[u8] = b"responses";
/// The prefix of a text's partition, which its hash follows. No UTF-8 text starts with it.
const TEXT_KIND: &[u8] = b"\xffresponses-text";
/// The first level at which a version's text is stored apart from its row.
const SPLIT_LEVEL: u32 = 3;

/// Reads the newest version, if there is one above that which is known.
///
/// # Errors
/// When the store gives no answer.
pub async fn load(rows: &dyn Rows, centers: &Centers) -> Result<(), ReadError> {
    let page = rows.read(slice(centers.responses().version + 1, None)).await?;
    if let Some(row) = page.rows.first() {
        let text = stored_text(rows, row).await?.into();
        centers.set_responses(Document { version: number(&row.clustering), text });
    }
    Ok(())
}

/// Stores a new version made from `base`, if nobody was faster.
///
/// # Errors
/// When another version is in force, or when the store gives no certain answer.
pub async fn apply(rows: &dyn Rows, centers: &Centers, base: u64, text: String) -> Result<u64, ApplyError> {
    load(rows, centers).await.map_err(|_| RequestError::Unknown)?;
    let current = centers.responses().version;
    if base != current {
        return Err(ApplyError::Conflict { current });
    }
    let value = if centers.current().level < SPLIT_LEVEL {
        Bytes::from(text)
    } else {
        let partition = Bytes::from([TEXT_KIND, text_hash(&text).as_bytes()].concat());
        insert(rows, (partition.clone(), Bytes::new()), text.into()).await?;
        partition
    };
    let is_ours = insert(rows, (Bytes::from_static(KIND), key(base + 1)), value).await?;
    load(rows, centers).await.map_err(|_| RequestError::Unknown)?;
    if is_ours { Ok(base + 1) } else { Err(ApplyError::Conflict { current: centers.responses().version }) }
}

/// Stores a row unless it exists, and returns whether it has this value, possibly from an earlier attempt.
async fn insert(rows: &dyn Rows, at: (Bytes, Bytes), value: Bytes) -> Result<bool, RequestError> {
    match rows.compare_and_set(Table::Config, at, None, value.clone()).await {
        Ok(Swap::Won) => Ok(true),
        Ok(Swap::Lost(found)) => Ok(found == Some(value)),
        Err(WriteError::Unknown(_)) => Err(RequestError::Unknown),
        Err(WriteError::Refused(_)) => Err(RequestError::Full),
    }
}

async fn stored_text(rows: &dyn Rows, version: &Row) -> Result<String, ReadError> {
    if !version.value.starts_with(TEXT_KIND) {
        return Ok(String::from_utf8_lossy(&version.value).into_owned());
    }
    let slice = Slice { partition: version.value.clone(), from: Bytes::new(), ..slice(0, None) };
    let text = rows.read(slice).await?.rows.pop().ok_or_else(|| {
        let version = number(&version.clustering);
        ReadError(format!("responses {version}: the text is missing; restore the whole table `config`"))
    })?;
    Ok(String::from_utf8_lossy(&text.value).into_owned())
}

/// The text of one version.
///
/// # Errors
/// When the store gives no answer.
pub async fn text(rows: &dyn Rows, version: u64) -> Result<Option<String>, ReadError> {
    let page = rows.read(slice(version, Some(version + 1))).await?;
    let Some(row) = page.rows.first() else { return Ok(None) };
    stored_text(rows, row).await.map(Some)
}

/// The newest version among those from here on and below there.
fn slice(from: u64, to: Option<u64>) -> Slice {
    Slice {
        table: Table::Config,
        partition: Bytes::from_static(KIND),
        from: key(from),
        to: to.map(key),
        limit: 1,
        bytes: usize::MAX,
        reverse: true,
    }
}

fn key(version: u64) -> Bytes {
    version.to_be_bytes().to_vec().into()
}
