//! Guarantee P6: once faults and requests stop, every session and working day ends by its own timers and
//! leaves the active list. The only exception is a list row that arrived after the current owner read the
//! list. It remains until a later owner finds that the journal is archived, and deletes the row.

use bytes::Bytes;
use holdfast_base::types::JournalId;
use holdfast_store::journal::keys;
use holdfast_store::journal::lists::ListPosition;
use holdfast_store::journal::record::part_key;
use holdfast_store::rows::Table;

use super::Oracle;
use crate::cluster::SHARDS;
use crate::log::Log;
use crate::store::Store;

impl Oracle {
    /// Describes the acknowledged sessions that are not archived yet. Once all are archived, describes any
    /// other unfinished journals on the active lists.
    pub fn unfinished_journals(&self, store: &Store) -> Vec<String> {
        let sessions = self.0.sessions.lock();
        let created =
            sessions.iter().filter(|(_, session)| session.acked_seqs.keys().any(|asked| asked.0 == "create"));
        let open = created.filter(|(id, _)| !has_record(store, &JournalId::Session(**id)));
        let open: Vec<String> = open.map(|(id, _)| format!("P6: {id} has not been archived")).collect();
        if !open.is_empty() {
            return open;
        }
        let listed = listed_journals(store).into_iter().map(|(_, id)| id);
        let open = listed.filter(|id| journal_exists(store, id) && !has_record(store, id));
        open.map(|id| format!("P6: {id:?} is listed and has not been archived")).collect()
    }

    /// The archived journals that are still listed. A row of a journal that was never created is harmless.
    pub fn stale_rows(&self, store: &Store) -> Vec<String> {
        archived_but_listed(store).map(|(_, id)| format!("P6: {id:?} is still listed")).collect()
    }

    /// The archived journals that the current owner should have unlisted, because it either wrote their
    /// active-list row or must have read it.
    pub fn overlooked_rows(&self, store: &Store, log: &Log) -> Vec<String> {
        let known = |(shard, place, row): &ListRow| {
            place.epoch.0 >= log.epoch(*shard) || store.was_visible_to_read(row, log.owned_since(*shard))
        };
        let forgotten = archived_but_listed(store).filter(|(row, _)| known(row));
        forgotten
            .map(|((shard, place, _), id)| {
                format!("P6: the owner of shard {shard} did not unlist {id:?} at {place:?}")
            })
            .collect()
    }

    pub fn record_hangs(&self, open: Vec<String>) {
        self.record_failures(open);
    }
}

/// An active-list row's shard, position and key.
type ListRow = (u16, ListPosition, (Bytes, Bytes));

fn listed_journals(store: &Store) -> Vec<(ListRow, JournalId)> {
    let read = |row: (Bytes, Bytes)| {
        let (place, id) = keys::parse_active(&row.1).ok()?;
        let shard = (0..SHARDS).find(|shard| keys::shard(*shard) == row.0)?;
        Some(((shard, place, row), id))
    };
    store.table_keys(Table::ActiveSessions).into_iter().filter_map(read).collect()
}

fn archived_but_listed(store: &Store) -> impl Iterator<Item = (ListRow, JournalId)> {
    listed_journals(store).into_iter().filter(|(_, id)| has_record(store, id))
}

/// Whether a journal has been claimed and not deleted.
fn journal_exists(store: &Store, id: &JournalId) -> bool {
    let heads = store.partition_rows(Table::Heads, &keys::journal(id).into());
    heads.iter().any(|(epoch, _): &(Bytes, Bytes)| !epoch.is_empty())
}

/// Whether a journal's record is complete.
fn has_record(store: &Store, id: &JournalId) -> bool {
    let key = keys::journal(id).into();
    store.partition_rows(Table::Records, &key).iter().any(|(part, _)| *part == part_key(0))
}
