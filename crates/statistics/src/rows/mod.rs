//! Interval and rollup rows in the table `statistics`: their keys, their bodies, and how rollups are summed.
//!
//! | Row | Partition key | Clustering key |
//! |---|---|---|
//! | Interval | `i`, quarter hour | journal |
//! | Quarter-hour rollup | `q`, dimension, day (week for units), bucket | day, value, unit |
//! | Daily rollup | `d`, dimension, week | day, value, unit |
//!
//! Rows are emptied by overwriting them, never deleted.

pub(crate) mod intervals;
pub(crate) mod keys;
pub(crate) mod rollups;

use std::collections::BTreeMap;

use bytes::Bytes;
use holdfast_base::limits;
use holdfast_store::rows::{ReadError, Row, Rows, Slice, Table};
pub use intervals::{interval_mutation, read_interval, read_intervals};
pub use keys::{Resolution, RollupKey};
pub use rollups::{DayRollups, RollupChange};

/// The unread part of a range of one partition.
#[derive(Clone, Debug)]
pub(crate) struct Range {
    pub partition: Bytes,
    pub from: Bytes,
    /// Exclusive.
    pub to: Option<Bytes>,
}

impl Range {
    /// Reads one page, and returns what remains after it.
    pub async fn read_page(self, rows: &dyn Rows) -> Result<(Vec<Row>, Option<Self>), ReadError> {
        let slice = Slice {
            table: Table::Statistics,
            partition: self.partition.clone(),
            from: self.from,
            to: self.to.clone(),
            limit: limits::STORE_PAGE_ROWS,
            bytes_max: limits::PAGE_BYTES,
            reverse: false,
        };
        let page = rows.read(slice).await?;
        let last = page.rows.last().filter(|_| page.has_more);
        let rest = last.map(|last| Self {
            partition: self.partition,
            from: key_after(&last.clustering),
            to: self.to,
        });
        Ok((page.rows, rest))
    }

    /// Reads all pages.
    pub async fn read_all(self, rows: &dyn Rows) -> Result<Vec<Row>, ReadError> {
        let mut found = Vec::new();
        let mut rest = Some(self);
        while let Some(range) = rest {
            let (mut page, next) = range.read_page(rows).await?;
            found.append(&mut page);
            rest = next;
        }
        Ok(found)
    }
}

/// The smallest clustering key after this one.
pub(crate) fn key_after(key: &[u8]) -> Bytes {
    [key, &[0]].concat().into()
}

/// The value of a key, which is allocated only if it is new.
pub(crate) fn entry_or_default<'a, T: Default>(map: &'a mut BTreeMap<String, T>, key: &str) -> &'a mut T {
    if !map.contains_key(key) {
        map.insert(key.to_owned(), T::default());
    }
    map.get_mut(key).expect("the key was just inserted")
}
