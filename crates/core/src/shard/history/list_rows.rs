//! Where the rows of workbins and follow-up lists are stored. A row is only a hint, and counts if the
//! conversation's head agrees. Keys are never reused, so timestamps are constant.
//!
//! From level 4 on, a list that several agents share has partitions by day, and an index that points to them.
//! A pointer's key includes the day on which it was written. Readers delete only old pointers to empty
//! partitions, so they never delete one that a writer is about to need.

use std::collections::{BTreeMap, BTreeSet};

use bytes::Bytes;
use futures_util::future::try_join_all;

use crate::limits;
use crate::store::reading::PartitionRows;
use crate::store::rows::{Batch, Mutation, ReadError, Rows, Slice, Table};
use crate::types::{Seq, SessionId, Time, WorkbinId};

/// The storage level of partitions by day.
pub const DAYS_LEVEL: u32 = 4;
/// The partitions of a group's workbin, in total or per day. Part of the storage format.
const GROUP_PARTS: u8 = 16;
const DAY: u64 = 86_400_000;
/// Days after which no write that began on a day is still under way.
const SETTLED_DAYS: u64 = 2;
/// The most partitions that the first round of a read aims for. Later rounds follow empty ones, and read more.
const FIRST_PARTITIONS: usize = 64;
const LATER_PARTITIONS: usize = 256;
const PUT: i64 = 1;
const DELETE: i64 = 2;

/// A list of conversations.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum List {
    Workbin(WorkbinId),
    /// The conversations of a unit that need a follow-up.
    FollowUps(String),
}

/// A clustering key. The fields are in sort order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Key {
    /// The due time, or when the conversation was listed.
    pub at: Time,
    pub session: SessionId,
    pub seq: Seq,
}

impl Key {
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
        let (at, seq) = (Time(at.parse().ok()?), Seq(seq.parse().ok()?));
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

    const fn day(self) -> u64 {
        self.at.0 / DAY
    }
}

/// A row of a list's index.
#[derive(Clone, Copy)]
struct Pointer {
    day: u64,
    part: u8,
    written: u64,
}

impl Pointer {
    fn bytes(self) -> Bytes {
        [&self.day.to_be_bytes()[..], &[self.part], &self.written.to_be_bytes()].concat().into()
    }

    fn parse(bytes: &[u8]) -> Option<Self> {
        let (day, rest) = bytes.split_first_chunk::<8>()?;
        let (part, written) = rest.split_first()?;
        let written = u64::from_be_bytes(written.try_into().ok()?);
        Some(Self { day: u64::from_be_bytes(*day), part: *part, written })
    }
}

impl List {
    fn name(&self) -> String {
        match self {
            Self::Workbin(workbin) => workbin.to_string(),
            Self::FollowUps(unit) => format!("follow-up:{unit}"),
        }
    }

    /// A personal workbin is small, and has one partition at every level.
    pub const fn is_personal(&self) -> bool {
        matches!(self, Self::Workbin(WorkbinId::Agent(_)))
    }

    const fn parts(&self) -> u8 {
        match self {
            Self::Workbin(WorkbinId::Group(_)) => GROUP_PARTS,
            Self::Workbin(WorkbinId::Agent(_)) | Self::FollowUps(_) => 1,
        }
    }

    const fn part(&self, key: Key) -> u8 {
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

    /// The writes of a row. With the writer's time, it goes into the partition of its day.
    pub fn put(&self, key: Key, now: Option<Time>) -> Vec<Mutation> {
        let (day, part, now) = (key.day(), self.part(key), now.filter(|_| !self.is_personal()));
        let row = put(self.partition(now.map(|_| day), part), key.bytes());
        let pointer = now.map(|now| put(self.index(), Pointer { day, part, written: now.0 / DAY }.bytes()));
        [row].into_iter().chain(pointer).collect()
    }

    /// The delete of a row in one of the two layouts.
    pub fn delete(&self, key: Key, is_by_day: bool) -> Mutation {
        delete(self.partition(is_by_day.then_some(key.day()), self.part(key)), key.bytes())
    }

    /// The first `limit` keys at or after `from` in the partitions that have no day.
    pub async fn read_undated(
        &self,
        rows: &dyn Rows,
        from: Key,
        limit: usize,
    ) -> Result<Vec<Key>, ReadError> {
        let reads = (0..self.parts()).map(|part| read(rows, self.partition(None, part), from, limit));
        Ok(first(try_join_all(reads).await?.concat(), limit))
    }

    /// The same in the partitions by day. Deletes the old pointers to those that are empty.
    pub async fn read_by_day(
        &self,
        rows: &dyn Rows,
        (from, limit): (Key, usize),
        now: Time,
    ) -> Result<Vec<Key>, ReadError> {
        let (mut keys, mut mutations) = (Vec::new(), Vec::new());
        let (mut days, mut width) = (self.pointers(rows, from.day()).await?, limit.min(FIRST_PARTITIONS));
        while keys.len() < limit && !days.is_empty() {
            let (mut pointers, mut partitions) = (Vec::<Pointer>::new(), BTreeSet::<(u64, u8)>::new());
            while partitions.len() < width
                && let Some((_, of_day)) = days.pop_first()
            {
                partitions.extend(of_day.iter().map(|it| (it.day, it.part)));
                pointers.extend(of_day);
            }
            let mut reads = Vec::new();
            for (day, part) in partitions {
                reads.push(read(rows, self.partition(Some(day), part), from, limit - keys.len()));
            }
            let found: Vec<Key> = try_join_all(reads).await?.concat();
            let is_obsolete = |pointer: &&Pointer| {
                from <= Key::first_at(Time(pointer.day.saturating_mul(DAY)))
                    && pointer.written.saturating_add(SETTLED_DAYS) <= now.0 / DAY
                    && found.iter().all(|key| (key.day(), self.part(*key)) != (pointer.day, pointer.part))
            };
            mutations.extend(pointers.iter().filter(is_obsolete).map(|it| delete(self.index(), it.bytes())));
            keys.extend(found);
            width = LATER_PARTITIONS;
        }
        delete_outdated(rows, mutations).await;
        Ok(first(keys, limit))
    }

    async fn pointers(&self, rows: &dyn Rows, from: u64) -> Result<BTreeMap<u64, Vec<Pointer>>, ReadError> {
        let from = Bytes::copy_from_slice(&from.to_be_bytes());
        let mut index = PartitionRows::new(rows, Table::Workbins, self.index(), from);
        let mut days = BTreeMap::<u64, Vec<Pointer>>::new();
        while let Some(row) = index.next().await? {
            Pointer::parse(&row.clustering)
                .into_iter()
                .for_each(|it| days.entry(it.day).or_default().push(it));
        }
        Ok(days)
    }
}

/// The lowest `limit` distinct keys.
pub fn first(mut keys: Vec<Key>, limit: usize) -> Vec<Key> {
    keys.sort_unstable();
    keys.dedup();
    keys.truncate(limit);
    keys
}

/// If this fails, the next reader deletes the rows.
pub async fn delete_outdated(rows: &dyn Rows, mutations: Vec<Mutation>) {
    if !mutations.is_empty() {
        let _ = rows.write(Batch { mutations }).await;
    }
}

async fn read(rows: &dyn Rows, partition: Bytes, mut from: Key, limit: usize) -> Result<Vec<Key>, ReadError> {
    let mut keys = Vec::new();
    loop {
        let slice = Slice {
            table: Table::Workbins,
            partition: partition.clone(),
            from: from.bytes(),
            to: None,
            limit: (limit - keys.len()).min(limits::STORE_PAGE_ROWS),
            bytes: limits::PAGE_BYTES,
            reverse: false,
        };
        let page = rows.read(slice).await?;
        keys.extend(page.rows.iter().filter_map(|row| Key::parse(&row.clustering)));
        match keys.last() {
            Some(last) if page.more && keys.len() < limit && *last >= from => from = last.successor(),
            Some(_) | None => return Ok(keys),
        }
    }
}

const fn put(partition: Bytes, clustering: Bytes) -> Mutation {
    let value = Bytes::from_static(&[1]);
    Mutation::Put { table: Table::Workbins, partition, clustering, value, timestamp: PUT }
}

const fn delete(partition: Bytes, clustering: Bytes) -> Mutation {
    Mutation::Delete { table: Table::Workbins, partition, clustering, timestamp: DELETE }
}
