//! The standard responses on this node and in the store: a text in versions of its own, one row for each, beside the configuration and without
//! a new version of it. Never reads what the text says; whoever applies it has.
//!
//! From level 3 on, the text has a partition of its own, and the version's row holds that partition's key.

use crate::api::{ApplyError, RequestError};
use crate::config::centers::Centers;
use crate::config::documents::Documents;
use crate::store::rows::{ReadError, Rows};

/// The partition of the versions.
pub const KIND: &[u8] = RESPONSES.0.as_bytes();
const RESPONSES: Documents = Documents("responses");
/// The first level at which a version's text is stored apart from its row.
const SPLIT_LEVEL: u32 = 3;

/// Reads the newest version, if there is one above that which is known.
///
/// # Errors
/// When the store gives no answer.
pub async fn load(rows: &dyn Rows, centers: &Centers) -> Result<(), ReadError> {
    let known = centers.responses().version;
    if let Some(document) = RESPONSES.newer(rows, known).await? {
        centers.set_responses(document);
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
    let is_ours = if centers.current().level < SPLIT_LEVEL {
        RESPONSES.commit_inline(rows, base + 1, text.into()).await?
    } else {
        RESPONSES.commit(rows, base + 1, text).await?
    };
    load(rows, centers).await.map_err(|_| RequestError::Unknown)?;
    if is_ours { Ok(base + 1) } else { Err(ApplyError::Conflict { current: centers.responses().version }) }
}

/// The text of one version.
///
/// # Errors
/// When the store gives no answer.
pub async fn text(rows: &dyn Rows, version: u64) -> Result<Option<String>, ReadError> {
    Ok(RESPONSES.version(rows, version).await?.map(|document| document.text.to_string()))
}
