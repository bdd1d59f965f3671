//! Where the rows of workbins, follow-up lists and the inbox are stored. A row is only a hint, and is valid
//! only if the conversation's head confirms it. Keys are never reused, so timestamps are constant.
//!
//! A list that several agents share has partitions by day, and an index that points to them.
//! A pointer's key includes the day on which it was written. Readers delete only old pointers to empty
//! partitions, so they never delete one that a writer is about to need. In a unit's list, a pointer's value
//! is the time of its partition's last change, so that readers can cache the partition.

use std::collections::BTreeMap;
use std::pin::pin;
use std::sync::Arc;

use bytes::Bytes;
use futures_util::FutureExt as _;
use futures_util::future::try_join_all;
use holdfast_base::limits;
use holdfast_base::types::{AgentId, Seq, SessionId, Time, WorkbinId};
use holdfast_shard_api::parking::UnitList;
use holdfast_store::reading::PartitionRows;
use holdfast_store::rows::{Batch, Mutation, ReadError, Rows, Slice, Table};
use parking_lot::Mutex;

/// The partitions of a group's workbin, in total or per day. Part of the storage format.
const GROUP_PARTITIONS: u8 = 16;
const DAY_MS: u64 = 86_400_000;
/// The number of days after which all writes that started on a given day have finished.
const WRITES_DONE_AFTER_DAYS: u64 = 2;
/// The maximum target number of partitions in a read's first round. Later rounds read more partitions,
/// because they follow rounds that found too few rows.
const FIRST_ROUND_PARTITIONS_MAX: usize = 64;
const LATER_ROUND_PARTITIONS: usize = 256;
/// The target number of partitions in each round of a bounded read. Together with the index, a filter's
/// second read and the heads, a page then takes six consecutive reads.
const BOUNDED_ROUND_PARTITIONS: [usize; 3] = [16, 64, 128];
/// The target number of partitions per round when counting a unit's list. It is low, so that the count leaves
/// store capacity for other readers.
const COUNT_ROUND_PARTITIONS: usize = 16;
/// Milliseconds that a partition must be unchanged before it is cached. `CACHE_AGE_MS` limits how long it
/// stays cached.
const CACHE_AFTER_MS: u64 = 2_000;
const CACHE_AGE_MS: u64 = 3_600_000;
/// The most rows in a node's cache. Each partition counts as one more.
const CACHE_ROWS_MAX: usize = 200_000;
const PRESENT: &[u8] = &[1];
const PUT_TIMESTAMP: i64 = 1;
const DELETE_TIMESTAMP: i64 = 2;

/// A list of conversations.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum List {
    Workbin(WorkbinId),
    /// The conversations of a unit that need a follow-up.
    FollowUps(String),
    /// The open inbox conversations of an assignee, and those that mention them.
    Mine(AgentId),
    Unit(UnitList, String),
}

/// Selects rows by their value.
pub type Filter<'a> = &'a (dyn Fn(&[u8]) -> bool + Sync);

/// The rows that a reader wants.
#[derive(Clone, Copy)]
pub struct RowQuery<'a> {
    pub from: RowKey,
    pub limit: usize,
    pub filter: Option<Filter<'a>>,
    /// Whether to stop after the [`BOUNDED_ROUND_PARTITIONS`].
    pub is_bounded: bool,
}

impl RowQuery<'_> {
    /// The first `limit` rows at or after `from`.
    pub const fn first(from: RowKey, limit: usize) -> Self {
        Self { from, limit, filter: None, is_bounded: false }
    }
}

/// Rows in order, with their values.
#[derive(Default)]
pub struct ListedRows {
    pub rows: Vec<(RowKey, Bytes)>,
    /// Where the read stopped, if it ran out of rounds.
    pub stopped_at: Option<RowKey>,
}

impl ListedRows {
    /// The keys of the rows.
    pub fn keys(&self) -> Vec<RowKey> {
        self.rows.iter().map(|(key, _)| *key).collect()
    }
}

type Entries = Vec<(RowKey, Bytes)>;

struct CachedPartition {
    changed_at: Time,
    expires_at: Time,
    rows: Arc<Entries>,
}

/// Caches whole partitions of the units' lists. A row may be stored later than its pointer, so a cached copy
/// expires after as much time as the partition had been unchanged when it was cached. This at most doubles
/// the delay before a late row is seen.
#[derive(Default)]
pub struct PartitionCache {
    /// The cached partitions, and their total size in rows.
    partitions: Mutex<(BTreeMap<Bytes, CachedPartition>, usize)>,
}

impl PartitionCache {
    fn expire(&self, now: Time) {
        let (partitions, size) = &mut *self.partitions.lock();
        partitions.retain(|_, cached| cached.expires_at > now);
        *size = partitions.values().map(|cached| cached.rows.len() + 1).sum();
    }

    /// All rows of a partition; `None` if it has just changed, or does not fit.
    async fn get(
        &self,
        rows: &dyn Rows,
        partition: &Bytes,
        (changed, now): (Option<Time>, Time),
    ) -> Result<Option<Arc<Entries>>, ReadError> {
        let Some(changed) = changed.filter(|at| at.plus(CACHE_AFTER_MS) <= now) else { return Ok(None) };
        let free_rows = {
            let (partitions, size) = &*self.partitions.lock();
            if let Some(cached) = partitions.get(partition).filter(|cached| cached.changed_at == changed) {
                return Ok(Some(cached.rows.clone()));
            }
            CACHE_ROWS_MAX.saturating_sub(*size).min(limits::STORE_PAGE_ROWS)
        };
        let all = read(
            rows,
            partition.clone(),
            RowQuery::first(RowKey::first_of_day(0), free_rows + 1),
            free_rows + 1,
        )
        .await?;
        let all = Arc::new(all.unwrap_or_default());
        if all.len() >= free_rows {
            return Ok(None);
        }
        let expires_at = now.plus(now.since(changed).min(CACHE_AGE_MS));
        let (partitions, size) = &mut *self.partitions.lock();
        partitions.insert(
            partition.clone(),
            CachedPartition { changed_at: changed, expires_at, rows: all.clone() },
        );
        *size += all.len() + 1;
        Ok(Some(all))
    }

    /// Like [`read`].
    async fn read(
        &self,
        rows: &dyn Rows,
        partition: Bytes,
        query: RowQuery<'_>,
        size: usize,
        times: (Option<Time>, Time),
    ) -> Result<Option<Entries>, ReadError> {
        let Some(all) = self.get(rows, &partition, times).await? else {
            return read(rows, partition, query, size).await;
        };
        let rest = &all[all.partition_point(|(key, _)| *key < query.from)..];
        let found = rest.iter().filter(|(_, value)| query.filter.is_none_or(|filter| filter(value)));
        Ok((!rest.is_empty()).then(|| found.take(query.limit).cloned().collect()))
    }
}

/// A clustering key. The fields are in sort order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct RowKey {
    /// The due time, or when the conversation was listed.
    pub at: Time,
    pub session: SessionId,
    pub seq: Seq,
}

impl RowKey {
    fn bytes(self) -> Bytes {
        [&self.at.0.to_be_bytes()[..], &self.session.0, &self.seq.0.to_be_bytes()].concat().into()
    }

    fn parse(bytes: &[u8]) -> Option<Self> {
        let (at, rest) = bytes.split_first_chunk::<8>()?;
        let (session, seq) = rest.split_first_chunk::<16>()?;
        let seq = Seq(u64::from_be_bytes(seq.try_into().ok()?));
        Some(Self { at: Time(u64::from_be_bytes(*at)), session: SessionId(*session), seq })
    }

    /// Its form in the API.
    pub fn cursor(self) -> String {
        format!("{}.{}.{}", self.at.0, self.session, self.seq.0)
    }

    /// The inverse of [`Self::cursor`].
    pub fn from_cursor(text: &str) -> Option<Self> {
        let (at, rest) = text.split_once('.')?;
        let (session, seq) = rest.split_once('.')?;
        let at = Time(at.parse().ok()?);
        let seq = Seq(seq.parse().ok()?);
        Some(Self { at, session: SessionId::parse(session)?, seq })
    }

    /// A key before all rows of this time.
    pub const fn first_at(at: Time) -> Self {
        Self { at, session: SessionId([0; 16]), seq: Seq(0) }
    }

    /// The smallest key after this one.
    pub const fn successor(self) -> Self {
        Self { seq: Seq(self.seq.0.saturating_add(1)), ..self }
    }

    const fn first_of_day(day: u64) -> Self {
        Self::first_at(Time(day.saturating_mul(DAY_MS)))
    }

    const fn day(self) -> u64 {
        self.at.0 / DAY_MS
    }
}

#[derive(Clone, Copy)]
struct IndexPointer {
    day: u64,
    part: u8,
    written_day: u64,
    changed_at: Option<Time>,
}

impl IndexPointer {
    fn bytes(self) -> Bytes {
        [&self.day.to_be_bytes()[..], &[self.part], &self.written_day.to_be_bytes()].concat().into()
    }

    fn parse(bytes: &[u8], value: &[u8]) -> Option<Self> {
        let changed_at = <[u8; 8]>::try_from(value).ok().map(|at| Time(u64::from_be_bytes(at)));
        let (day, rest) = bytes.split_first_chunk::<8>()?;
        let (part, written) = rest.split_first()?;
        let written = u64::from_be_bytes(written.try_into().ok()?);
        Some(Self { day: u64::from_be_bytes(*day), part: *part, written_day: written, changed_at })
    }
}

impl List {
    fn name(&self) -> String {
        match self {
            Self::Workbin(workbin) => workbin.to_string(),
            Self::FollowUps(unit) => format!("follow-up:{unit}"),
            Self::Mine(agent) => format!("mine:{}", agent.0),
            Self::Unit(UnitList::Unattended, unit) => format!("unattended:{unit}"),
            Self::Unit(UnitList::Open, unit) => format!("open:{unit}"),
            Self::Unit(UnitList::Parked, unit) => format!("parked:{unit}"),
        }
    }

    /// One agent's list is small, and has one partition.
    pub const fn is_personal(&self) -> bool {
        matches!(self, Self::Workbin(WorkbinId::Agent(_)) | Self::Mine(_))
    }

    const fn parts(&self) -> u8 {
        match self {
            Self::Workbin(WorkbinId::Group(_)) | Self::Unit(..) => GROUP_PARTITIONS,
            Self::Workbin(WorkbinId::Agent(_)) | Self::FollowUps(_) | Self::Mine(_) => 1,
        }
    }

    const fn part(&self, key: RowKey) -> u8 {
        key.session.0[15] % self.parts()
    }

    fn partition(&self, day: Option<u64>, part: u8) -> Bytes {
        match day {
            _ if self.is_personal() => self.name().into(),
            None => format!("{}\0{part:x}", self.name()).into(),
            Some(day) => format!("{}\0{day}.{part:x}", self.name()).into(),
        }
    }

    fn index(&self) -> Bytes {
        format!("{}\0days", self.name()).into()
    }

    /// The mutations that store a row. A shared list's row goes into the partition for its day.
    pub fn put(&self, key: RowKey, now: Time) -> Vec<Mutation> {
        self.put_value(key, PRESENT.into(), now)
    }

    /// Like [`Self::put`], with a value. A given key must always be written with the same value.
    pub fn put_value(&self, key: RowKey, value: Bytes, now: Time) -> Vec<Mutation> {
        let row = put(self.partition(Some(key.day()), self.part(key)), key.bytes(), value);
        [row].into_iter().chain((!self.is_personal()).then(|| self.pointer(key, now))).collect()
    }

    fn pointer(&self, key: RowKey, now: Time) -> Mutation {
        let changed_at = matches!(self, Self::Unit(..)).then_some(now);
        let clustering =
            IndexPointer { day: key.day(), part: self.part(key), written_day: now.0 / DAY_MS, changed_at }
                .bytes();
        let value =
            changed_at.map_or(Bytes::from_static(PRESENT), |at| Bytes::copy_from_slice(&at.0.to_be_bytes()));
        let timestamp = changed_at.map_or(PUT_TIMESTAMP, timestamp_at);
        Mutation::Put { table: Table::Workbins, partition: self.index(), clustering, value, timestamp }
    }

    fn delete_pointer(&self, pointer: IndexPointer, now: Time) -> Mutation {
        let clustering = pointer.bytes();
        let timestamp = pointer.changed_at.and(Some(now)).map_or(DELETE_TIMESTAMP, timestamp_at);
        Mutation::Delete { table: Table::Workbins, partition: self.index(), clustering, timestamp }
    }

    /// The delete of a row from the partition of its day, and the write that invalidates cached copies.
    pub fn remove(&self, key: RowKey, now: Time) -> Vec<Mutation> {
        let pointer = matches!(self, Self::Unit(..)).then(|| self.pointer(key, now));
        [self.delete(key, true)].into_iter().chain(pointer).collect()
    }

    /// The delete of a row in one of the two layouts.
    pub fn delete(&self, key: RowKey, is_by_day: bool) -> Mutation {
        let partition = self.partition(is_by_day.then_some(key.day()), self.part(key));
        Mutation::Delete {
            table: Table::Workbins,
            partition,
            clustering: key.bytes(),
            timestamp: DELETE_TIMESTAMP,
        }
    }

    /// The first `limit` keys at or after `from` in the partitions that have no day.
    pub async fn read_undated(
        &self,
        rows: &dyn Rows,
        from: RowKey,
        limit: usize,
    ) -> Result<Vec<RowKey>, ReadError> {
        let query = RowQuery::first(from, limit);
        let reads: Vec<_> =
            (0..self.parts()).map(|part| read(rows, self.partition(None, part), query, limit)).collect();
        let found = try_join_all(reads).await?.into_iter().flatten().flatten();
        Ok(lowest_keys(found.map(|(key, _)| key).collect(), limit))
    }

    /// Reads the per-day partitions. Deletes old pointers that are duplicates or point to an empty partition.
    pub async fn read_by_day(
        &self,
        rows: &dyn Rows,
        query: RowQuery<'_>,
        now: Time,
        cache: &PartitionCache,
    ) -> Result<ListedRows, ReadError> {
        let mut listed = ListedRows::default();
        let mut obsolete = Vec::new();
        let mut days = self.pointers(rows, query.from.day()).await?;
        cache.expire(now);
        let widths = if query.is_bounded {
            BOUNDED_ROUND_PARTITIONS.to_vec()
        } else if matches!(self, Self::Unit(..)) {
            vec![COUNT_ROUND_PARTITIONS; days.len()]
        } else {
            [vec![query.limit.min(FIRST_ROUND_PARTITIONS_MAX)], vec![LATER_ROUND_PARTITIONS; days.len()]]
                .concat()
        };
        let mut round = 0;
        while let Some(&width) = widths.get(round) {
            let limit = query.limit.saturating_sub(listed.rows.len());
            if limit == 0 || days.is_empty() {
                break;
            }
            // If the first round found too few rows, the filter matches few rows, so read full pages.
            let size = if round > 0 && query.filter.is_some() { usize::MAX } else { limit };
            let partitions = self.next_partitions(&mut days, width);
            let mut reads = Vec::new();
            for (partition, pointers) in &partitions {
                let changed = pointers.last().and_then(|pointer| pointer.changed_at);
                reads.push(cache.read(
                    rows,
                    partition.clone(),
                    RowQuery { limit, ..query },
                    size,
                    (changed, now),
                ));
            }
            // A round that does not wait for the store does not count against the limit on rounds.
            let mut reads = pin!(try_join_all(reads));
            let results = if let Some(cached) = reads.as_mut().now_or_never() {
                cached?
            } else {
                round += 1;
                reads.await?
            };
            for (mut pointers, found) in partitions.into_values().zip(results) {
                let day = pointers.first().map_or(0, |pointer| pointer.day);
                if found.is_some() || query.from > RowKey::first_of_day(day) {
                    // Keep the newest pointer.
                    pointers.pop();
                }
                pointers.retain(|pointer| {
                    pointer.written_day.saturating_add(WRITES_DONE_AFTER_DAYS) <= now.0 / DAY_MS
                });
                obsolete.extend(pointers.iter().map(|pointer| self.delete_pointer(*pointer, now)));
                listed.rows.extend(found.unwrap_or_default());
            }
        }
        delete_outdated(rows, obsolete).await;
        listed.rows.sort_by_key(|(key, _)| *key);
        listed.rows.truncate(query.limit);
        listed.stopped_at = days
            .keys()
            .next()
            .filter(|_| listed.rows.len() < query.limit)
            .map(|day| RowKey::first_of_day(*day));
        Ok(listed)
    }

    /// Removes whole days from `days`, oldest first, until at least `width` partitions are collected. Returns
    /// each partition with its pointers, oldest pointer first.
    fn next_partitions(
        &self,
        days: &mut BTreeMap<u64, Vec<IndexPointer>>,
        width: usize,
    ) -> BTreeMap<Bytes, Vec<IndexPointer>> {
        let mut partitions = BTreeMap::<Bytes, Vec<IndexPointer>>::new();
        while partitions.len() < width
            && let Some((day, pointers)) = days.pop_first()
        {
            for pointer in pointers {
                partitions.entry(self.partition(Some(day), pointer.part)).or_default().push(pointer);
            }
        }
        partitions
    }

    async fn pointers(
        &self,
        rows: &dyn Rows,
        from: u64,
    ) -> Result<BTreeMap<u64, Vec<IndexPointer>>, ReadError> {
        let from = Bytes::copy_from_slice(&from.to_be_bytes());
        let mut index = PartitionRows::new(rows, Table::Workbins, self.index(), from);
        let mut days = BTreeMap::<u64, Vec<IndexPointer>>::new();
        while let Some(row) = index.next().await? {
            IndexPointer::parse(&row.clustering, &row.value)
                .into_iter()
                .for_each(|it| days.entry(it.day).or_default().push(it));
        }
        Ok(days)
    }
}

/// The lowest `limit` distinct keys.
pub fn lowest_keys(mut keys: Vec<RowKey>, limit: usize) -> Vec<RowKey> {
    keys.sort_unstable();
    keys.dedup();
    keys.truncate(limit);
    keys
}

/// Deletes outdated rows. A failure is ignored, because the next reader retries the deletion.
pub async fn delete_outdated(rows: &dyn Rows, mutations: Vec<Mutation>) {
    if !mutations.is_empty() {
        let _ = rows.write(Batch { mutations }).await;
    }
}

/// Reads the wanted rows of a partition. Returns `None` if it has no rows at or after `wanted.from`, even
/// before filtering. The first read asks for `size` rows.
async fn read(
    rows: &dyn Rows,
    partition: Bytes,
    query: RowQuery<'_>,
    mut size: usize,
) -> Result<Option<Vec<(RowKey, Bytes)>>, ReadError> {
    let mut found = Vec::new();
    let mut last = None;
    loop {
        let from = last.map_or(query.from, RowKey::successor);
        let slice = Slice {
            table: Table::Workbins,
            partition: partition.clone(),
            from: from.bytes(),
            to: None,
            limit: size.min(limits::STORE_PAGE_ROWS),
            bytes_max: limits::PAGE_BYTES,
            reverse: false,
        };
        let page = rows.read(slice).await?;
        for row in page.rows {
            let Some(key) = RowKey::parse(&row.clustering) else { continue };
            last = Some(key);
            if found.len() < query.limit && query.filter.is_none_or(|filter| filter(&row.value)) {
                found.push((key, row.value));
            }
        }
        if !page.has_more || found.len() >= query.limit || last < Some(from) {
            return Ok(last.map(|_| found));
        }
        size = if query.filter.is_some() { usize::MAX } else { query.limit - found.len() };
    }
}

/// The write of a row that never changes.
pub const fn put(partition: Bytes, clustering: Bytes, value: Bytes) -> Mutation {
    Mutation::Put { table: Table::Workbins, partition, clustering, value, timestamp: PUT_TIMESTAMP }
}

fn timestamp_at(time: Time) -> i64 {
    i64::try_from(time.0).unwrap_or(i64::MAX)
}
