//! Stores and loads the standard (canned) responses. All responses form one text. The text is versioned
//! separately from the configuration, with one row per version. The caller validates the text.

use holdfast_shard_api::{ApplyError, RequestError};
use holdfast_store::rows::{ReadError, Rows};

use crate::centers::Centers;
use crate::documents::VersionedDocument;

/// The key of the partition that has the version rows.
pub const PARTITION: &[u8] = RESPONSES.0.as_bytes();
const RESPONSES: VersionedDocument = VersionedDocument("responses");

/// Activates the newest stored version, if that version is not yet active on this node.
///
/// # Errors
/// The store does not respond.
pub async fn load(rows: &dyn Rows, centers: &Centers) -> Result<(), ReadError> {
    let known = centers.responses().version;
    if let Some(document) = RESPONSES.newer_than(rows, known).await? {
        centers.set_responses(document);
    }
    Ok(())
}

/// Stores `text` as version `base + 1`, unless that version already exists.
///
/// # Errors
/// A version other than `base` is active, or the outcome is unknown.
pub async fn apply(rows: &dyn Rows, centers: &Centers, base: u64, text: String) -> Result<u64, ApplyError> {
    load(rows, centers).await.map_err(|_| RequestError::Unknown)?;
    let current = centers.responses().version;
    if base != current {
        return Err(ApplyError::Conflict { current });
    }
    let is_ours = RESPONSES.commit(rows, base + 1, text).await?;
    load(rows, centers).await.map_err(|_| RequestError::Unknown)?;
    if is_ours { Ok(base + 1) } else { Err(ApplyError::Conflict { current: centers.responses().version }) }
}

/// The text of one version.
///
/// # Errors
/// The store does not respond.
pub async fn text(rows: &dyn Rows, version: u64) -> Result<Option<String>, ReadError> {
    Ok(RESPONSES.version(rows, version).await?.map(|document| document.text.to_string()))
}
