//! The rows that list parked conversations, ordered by due time. A row is only a hint, and counts if the
//! conversation's head agrees. Keys are never reused, so timestamps are constant.

use bytes::Bytes;
use futures_util::future::try_join_all;
use futures_util::{StreamExt as _, TryStreamExt as _, stream};

use crate::limits;
use crate::session::{Head, Refusal};
use crate::shard::api::parking::Paging;
use crate::shard::api::{RecordPage, RequestError};
use crate::store::contacts::ContactReader;
use crate::store::rows::{Batch, Mutation, ReadError, Rows, Slice, Table};
use crate::types::{Seq, SessionId, Time, WorkbinEntry, WorkbinId};

/// The partitions of a group's workbin, which may hold every parked conversation. Part of the storage format.
const GROUP_PARTS: u8 = 16;
const PUT: i64 = 1;
const DELETE: i64 = 2;
/// Reads start this many milliseconds in the past. Older entries have woken, and only their tombstones remain.
const LOOK_BACK: u64 = 2 * 3_600_000;
/// The number of heads that are read at once.
const CONCURRENT_HEADS: usize = 16;

/// The rejection of a cursor that no page returned.
pub(super) const BAD_CURSOR: Refusal = Refusal::Malformed {
    field: "cursor",
    wants: "is invalid: use the value returned with the previous page",
};

/// A clustering key. The fields are in sort order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Key {
    due: Time,
    session: SessionId,
    seq: Seq,
}

impl Key {
    const fn of(session: SessionId, entry: &WorkbinEntry) -> Self {
        Self { due: entry.due, session, seq: entry.seq }
    }

    fn bytes(self) -> Bytes {
        [&self.due.0.to_be_bytes()[..], &self.session.0, &self.seq.0.to_be_bytes()].concat().into()
    }

    fn parse(bytes: &[u8]) -> Option<Self> {
        let (due, rest) = bytes.split_first_chunk::<8>()?;
        let (session, seq) = rest.split_first_chunk::<16>()?;
        let seq = Seq(u64::from_be_bytes(seq.try_into().ok()?));
        Some(Self { due: Time(u64::from_be_bytes(*due)), session: SessionId(*session), seq })
    }

    fn cursor(self) -> String {
        format!("{}.{}.{}", self.due.0, self.session, self.seq.0)
    }

    fn from_cursor(text: &str) -> Option<Self> {
        let (due, rest) = text.split_once('.')?;
        let (session, seq) = rest.split_once('.')?;
        let (due, seq) = (Time(due.parse().ok()?), Seq(seq.parse().ok()?));
        Some(Self { due, session: SessionId::parse(session)?, seq })
    }

    /// The smallest key after this one.
    fn successor(self) -> Bytes {
        [&self.bytes()[..], &[0]].concat().into()
    }

    fn delete(self, workbin: &WorkbinId) -> Mutation {
        let (partition, clustering) = (partition(workbin, self.session.0[15]), self.bytes());
        Mutation::Delete { table: Table::Workbins, partition, clustering, timestamp: DELETE }
    }
}

const fn parts(workbin: &WorkbinId) -> u8 {
    match workbin {
        WorkbinId::Agent(_) => 1,
        WorkbinId::Group(_) => GROUP_PARTS,
    }
}

/// The partition of the sessions whose id ends with this byte.
fn partition(workbin: &WorkbinId, last_byte: u8) -> Bytes {
    match parts(workbin) {
        1 => workbin.to_string().into(),
        parts => format!("{workbin}\0{:x}", last_byte % parts).into(),
    }
}

/// The writes that store a session's current entry, and delete the one that it replaces.
#[must_use]
pub fn rows(session: SessionId, before: Option<&WorkbinEntry>, now: Option<&WorkbinEntry>) -> Vec<Mutation> {
    let put = now.map(|entry| Mutation::Put {
        table: Table::Workbins,
        partition: partition(&entry.workbin, session.0[15]),
        clustering: Key::of(session, entry).bytes(),
        value: Bytes::from_static(&[1]),
        timestamp: PUT,
    });
    let replaced = before.filter(|before| Some(*before) != now);
    put.into_iter().chain(replaced.map(|entry| Key::of(session, entry).delete(&entry.workbin))).collect()
}

/// Reads one page of a workbin, and deletes the outdated rows that it finds.
///
/// # Errors
/// The cursor is invalid, or the store does not respond.
pub async fn list(
    (rows, reader): (&dyn Rows, &ContactReader),
    (workbin, units): (&WorkbinId, &[String]),
    paging: &Paging,
    now: Time,
) -> Result<RecordPage, RequestError> {
    let mut from = Bytes::copy_from_slice(&now.0.saturating_sub(LOOK_BACK).to_be_bytes());
    if let Some(cursor) = &paging.cursor {
        from = from.max(Key::from_cursor(cursor).ok_or(BAD_CURSOR)?.successor());
    }
    let limit = paging.limit.clamp(1, limits::RECORDS_PAGE);
    let (mut page, mut examined) = (RecordPage::default(), 0);
    loop {
        // One more than fits tells whether another page follows.
        let wanted = limit - page.heads.len() + 1;
        let found = read((rows, reader), workbin, from, wanted).await.map_err(|_| RequestError::Unknown)?;
        let Some(last) = found.last().map(|(key, _)| *key) else {
            return Ok(RecordPage { cursor: None, ..page });
        };
        examined += found.len();
        for (key, head) in found {
            if page.heads.len() >= limit {
                return Ok(page);
            }
            page.cursor = Some(key.cursor());
            page.heads.extend(head.filter(|head| units.contains(&head.unit)).map(|head| (key.session, head)));
        }
        if examined >= limits::RECORDS_LOOKED {
            return Ok(page);
        }
        from = last.successor();
    }
}

/// The next rows, each with its head if that agrees.
async fn read(
    (rows, reader): (&dyn Rows, &ContactReader),
    workbin: &WorkbinId,
    from: Bytes,
    limit: usize,
) -> Result<Vec<(Key, Option<Head>)>, ReadError> {
    let (table, bytes) = (Table::Workbins, limits::PAGE_BYTES);
    let slice =
        |partition| Slice { table, partition, from: from.clone(), to: None, limit, bytes, reverse: false };
    let pages =
        try_join_all((0..parts(workbin)).map(|part| rows.read(slice(partition(workbin, part))))).await?;
    let mut keys: Vec<Key> =
        pages.iter().flat_map(|page| &page.rows).filter_map(|row| Key::parse(&row.clustering)).collect();
    keys.sort_by_cached_key(|key| key.bytes());
    keys.truncate(limit);
    let reads: Vec<_> = keys.iter().map(|key| reader.head(key.session)).collect();
    let heads: Vec<Option<Head>> = stream::iter(reads).buffered(CONCURRENT_HEADS).try_collect().await?;
    let (mut found, mut mutations) = (Vec::new(), Vec::new());
    for (key, head) in keys.into_iter().zip(heads) {
        let entry = head.as_ref().and_then(|head| head.parking.as_ref()?.entry());
        let agrees =
            entry.is_some_and(|entry| entry.workbin == *workbin && Key::of(key.session, &entry) == key);
        // A head that is older than the row may still be on its way.
        if !agrees && head.as_ref().is_some_and(|head| head.seq > key.seq) {
            mutations.push(key.delete(workbin));
        }
        found.push((key, head.filter(|_| agrees)));
    }
    if !mutations.is_empty() {
        // If this fails, the next reader deletes them.
        let _ = rows.write(Batch { mutations }).await;
    }
    Ok(found)
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use super::*;
    use crate::center::Center;
    use crate::session::{ParkStage, Parking, Session};
    use crate::store::codec::encode_head;
    use crate::store::contacts::Hasher;
    use crate::store::journal::record::put_head;
    use crate::store::rows::embedded::tests::disk::Disk;
    use crate::store::rows::embedded::{Options, open_at};
    use crate::types::JournalId;

    #[tokio::test]
    async fn the_partitions_of_a_group_are_listed_as_one_by_due_time() {
        let options = Options { reserve_bytes: 0, die: Arc::new(|_| ()), ..Options::new("unused") };
        let (store, workbin) =
            (open_at(Box::new(Disk::new()), options).unwrap(), WorkbinId::Group("g".into()));
        let sessions: Vec<SessionId> =
            (0..40_u8).map(|number| SessionId([number.wrapping_mul(37); 16])).collect();
        let mut mutations = Vec::new();
        for (session, due) in sessions.iter().zip(1..) {
            let parking = Parking {
                stage: ParkStage::Parked,
                workbin: Some(workbin.clone()),
                due: Time(due),
                on_due: Default::default(),
                seq: Seq(1),
                nick: String::new(),
                unread: false,
                alert_until: None,
            };
            mutations.extend(rows(*session, None, parking.entry().as_ref()));
            let head = Head { parking: Some(Box::new(parking)), ..Session::new(*session).head() };
            mutations.push(put_head(&JournalId::Session(*session), encode_head(&head), 1));
        }
        store.write(Batch { mutations }).await.unwrap();
        let reader = ContactReader::new(store.clone(), Arc::new(Center::default()), Hasher::new(&[7; 32]));
        let (mut listed, mut paging) = (Vec::new(), Paging { limit: 3, cursor: None });
        loop {
            let page =
                list((&*store, &reader), (&workbin, &[String::new()]), &paging, Time(0)).await.unwrap();
            listed.extend(page.heads.iter().map(|(session, _)| *session));
            paging.cursor = page.cursor;
            if paging.cursor.is_none() {
                break;
            }
        }
        assert_eq!(listed, sessions);
    }
}
