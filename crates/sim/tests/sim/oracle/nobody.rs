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
    pub fn waits_for(&self, store: &Store) -> Vec<String> {
        let sessions = self.0.sessions.lock();
        let created =
            sessions.iter().filter(|(_, session)| session.acked.keys().any(|asked| asked.0 == "create"));
        let open = created.filter(|(id, _)| !is_recorded(store, &JournalId::Session(**id)));
        let open: Vec<String> = open.map(|(id, _)| format!("P6: {id} has not been archived")).collect();
        if !open.is_empty() {
            return open;
        }
        let listed = listed(store).into_iter().map(|(_, id)| id);
        let open = listed.filter(|id| is_there(store, id) && !is_recorded(store, id));
        open.map(|id| format!("P6: {id:?} is listed and has not been archived")).collect()
    }

    /// The archived journals that are still listed. A row of a journal that was never created is harmless.
    pub fn stale_rows(&self, store: &Store) -> Vec<String> {
        over(store).map(|(_, id)| format!("P6: {id:?} is still listed")).collect()
    }

    /// The archived journals that the current owner should have unlisted, because it either wrote their
    /// active-list row or must have read it.
    pub fn overlooked_rows(&self, store: &Store, log: &Log) -> Vec<String> {
        let known = |(shard, place, row): &Listed| {
            place.epoch.0 >= log.epoch(*shard) || store.was_read(row, log.since(*shard))
        };
        let forgotten = over(store).filter(|(row, _)| known(row));
        forgotten
            .map(|((shard, place, _), id)| {
                format!("P6: the owner of shard {shard} did not unlist {id:?} at {place:?}")
            })
            .collect()
    }

    /// Records liveness violations.
    pub fn hangs(&self, open: Vec<String>) {
        self.fails(open);
    }
}

/// An active-list row's shard, position and key.
type Listed = (u16, ListPosition, (Bytes, Bytes));

/// All journals on any active list.
fn listed(store: &Store) -> Vec<(Listed, JournalId)> {
    let read = |row: (Bytes, Bytes)| {
        let (place, id) = keys::parse_active(&row.1).ok()?;
        let shard = (0..SHARDS).find(|shard| keys::shard(*shard) == row.0)?;
        Some(((shard, place, row), id))
    };
    store.table(Table::ActiveSessions).into_iter().filter_map(read).collect()
}

/// The journals that are on an active list and have a record.
fn over(store: &Store) -> impl Iterator<Item = (Listed, JournalId)> {
    listed(store).into_iter().filter(|(_, id)| is_recorded(store, id))
}

/// Whether a journal has been claimed and not deleted.
fn is_there(store: &Store, id: &JournalId) -> bool {
    let heads = store.all(Table::Heads, &keys::journal(id).into());
    heads.iter().any(|(epoch, _): &(Bytes, Bytes)| !epoch.is_empty())
}

/// Whether a journal's record is complete.
fn is_recorded(store: &Store, id: &JournalId) -> bool {
    let key = keys::journal(id).into();
    store.all(Table::Records, &key).iter().any(|(part, _)| *part == part_key(0))
}
