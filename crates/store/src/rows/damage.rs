//! Rows of an encrypted store that fail authentication. Unlike other read errors, this one is permanent.

use bytes::Bytes;

use super::{BoxFuture, Page, ReadError, Row, Slice, Table};

const DAMAGE_PREFIX: &str = "a row failed authentication";

impl ReadError {
    /// The error for such a row. It names the row as CQL does.
    #[must_use]
    pub fn damaged(table: Table, partition: &[u8], clustering: &[u8]) -> Self {
        let partition = Bytes::copy_from_slice(partition);
        let clustering = Bytes::copy_from_slice(clustering);
        Self(format!(
            "{DAMAGE_PREFIX}: table {}, partition 0x{partition:x}, key 0x{clustering:x}",
            table.name()
        ))
    }

    /// Whether it was made by [`Self::damaged`].
    #[must_use]
    pub fn is_damage(&self) -> bool {
        self.0.starts_with(DAMAGE_PREFIX)
    }

    fn damaged_clustering(&self) -> Option<Bytes> {
        let (_, hex) = self.0.strip_prefix(DAMAGE_PREFIX)?.rsplit_once("0x")?;
        hex::decode(hex).ok().map(Bytes::from)
    }
}

/// Reads an ascending slice, and returns each damaged row with an empty value, which no codec accepts. It is
/// for callers that handle a row that cannot be decoded, such as by a quarantine.
pub(crate) async fn read_past_damage(
    read: impl Fn(Slice) -> BoxFuture<Result<Page, ReadError>>,
    mut slice: Slice,
) -> Result<Page, ReadError> {
    let mut rows = Vec::new();
    let limit = slice.limit;
    while rows.len() < limit {
        slice.limit = limit - rows.len();
        let (page, damaged) = match read(slice.clone()).await {
            Ok(page) if rows.is_empty() => return Ok(page),
            Ok(page) => (page, None),
            Err(error) => {
                let Some(key) = error.damaged_clustering() else { return Err(error) };
                tracing::error!(%error, "the store has a damaged row");
                let before = Slice { to: Some(key.clone()), ..slice.clone() };
                (if key > slice.from { read(before).await? } else { Page::default() }, Some(key))
            }
        };
        rows.extend(page.rows);
        let Some(clustering) = damaged.filter(|_| !page.has_more) else {
            return Ok(Page { rows, has_more: page.has_more });
        };
        slice.from = [&clustering[..], &[0]].concat().into();
        rows.push(Row { clustering, value: Bytes::new() });
    }
    Ok(Page { rows, has_more: true })
}
