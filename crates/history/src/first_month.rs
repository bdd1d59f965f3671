//! The first month in which any record is listed, so that lists skip the empty months before it (rule L4).

use bytes::Bytes;
use futures_util::future::{try_join, try_join_all};
use holdfast_base::types::Time;
use holdfast_runtime::Runtime;
use holdfast_store::journal::keys::parse_number;
use holdfast_store::journal::record::index_partition;
use holdfast_store::rows::{Mutation, ReadError, Row, Rows, Slice, Table};
use parking_lot::Mutex;

use crate::recent_reads::RecentReads;
use crate::records::{FIRST_INDEX_MONTH, month_key, next_month};

const PARTITION: Bytes = Bytes::from_static(b"first-day");

const DAY_MS: u64 = 86_400_000;
/// The row's timestamp is this number minus its day, so the earliest day wins. Part of the storage format.
const TIMESTAMP_BASE_DAY: u64 = 4_000_000;

const SEARCH_CACHE_MS: u64 = 3_600_000;
const SEARCHED_MONTHS_MAX: usize = 240;

/// What one node knows about the start of the lists.
#[derive(Default)]
pub struct FirstMonth {
    /// The stored row is known to name this time or an earlier one.
    stored_upper_bound: Mutex<Option<Time>>,
    /// Finds the records that were listed without the row.
    search: RecentReads<(), Time>,
}

impl FirstMonth {
    /// The write that must accompany the list entries of a record, unless a stored row covers its start.
    pub fn required_write(&self, started: Time) -> Option<Mutation> {
        let is_needed = self.stored_upper_bound.lock().is_none_or(|stored| started < stored);
        let day = (started.0 / DAY_MS).min(TIMESTAMP_BASE_DAY - 1);
        is_needed.then(|| Mutation::Put {
            table: Table::RecordIndex,
            partition: PARTITION,
            clustering: Bytes::new(),
            value: Bytes::copy_from_slice(&day.to_be_bytes()),
            timestamp: (TIMESTAMP_BASE_DAY - day).cast_signed(),
        })
    }

    /// Notes a successful write, which may have included the row.
    pub fn record_written(&self, mutations: &[Mutation]) {
        for mutation in mutations {
            if let Mutation::Put { table: Table::RecordIndex, partition, value, .. } = mutation
                && *partition == PARTITION
            {
                let day = start_of_day(value);
                let mut stored = self.stored_upper_bound.lock();
                *stored = Some(stored.map_or(day, |known| known.min(day)));
            }
        }
    }

    /// A time before whose month no record is listed.
    pub async fn read(&self, rows: &dyn Rows, runtime: &dyn Runtime) -> Result<Time, ReadError> {
        let searched = self.search.get(
            (),
            (runtime.monotonic_nanos(), SEARCH_CACHE_MS),
            search_first_month(rows, runtime.now()),
        );
        let (searched, row) = try_join(searched, first_row(rows, PARTITION)).await?;
        Ok(row.map_or(searched, |row| searched.min(start_of_day(&row.value))))
    }
}

fn start_of_day(value: &[u8]) -> Time {
    Time(parse_number(value).saturating_mul(DAY_MS))
}

/// The first month of the list `all` that has a row, or else the last one that was read.
async fn search_first_month(rows: &dyn Rows, now: Time) -> Result<Time, ReadError> {
    let mut months = Vec::new();
    let mut reads = Vec::new();
    let mut at = FIRST_INDEX_MONTH;
    while at <= now && months.len() < SEARCHED_MONTHS_MAX {
        months.push(at);
        reads.push(first_row(rows, index_partition("all", &month_key(at))));
        at = next_month(at);
    }
    let found = try_join_all(reads).await?.iter().position(Option::is_some);
    Ok(found.map_or(months.last(), |position| months.get(position)).copied().unwrap_or(FIRST_INDEX_MONTH))
}

async fn first_row(rows: &dyn Rows, partition: Bytes) -> Result<Option<Row>, ReadError> {
    let table = Table::RecordIndex;
    let from = Bytes::new();
    let slice = Slice { table, partition, from, to: None, limit: 1, bytes_max: usize::MAX, reverse: false };
    Ok(rows.read(slice).await?.rows.pop())
}
