//! P6: nobody must act. When everything is well again and nobody sends anything, every session comes to its end by its own
//! timers, and every agent's day, too; and no list remembers anybody. Only a row that landed after the next owner had read the
//! list may stay there: whoever owns the shard after that finds the record, and takes it off.

use bytes::Bytes;
use holdfast_core::store::journal::keys;
use holdfast_core::store::journal::lists::ListPosition;
use holdfast_core::store::journal::record::part_key;
use holdfast_core::store::rows::Table;
use holdfast_core::types::JournalId;

use super::Oracle;
use crate::cluster::SHARDS;
use crate::log::Log;
use crate::store::Store;

impl Oracle {
    /// What is not over yet: sessions of which something is known; only when there are none, whoever else is listed.
    pub fn waits_for(&self, store: &Store) -> Vec<String> {
        let sessions = self.0.sessions.lock();
        let born =
            sessions.iter().filter(|(_, session)| session.acked.keys().any(|asked| asked.0 == "create"));
        let open = born.filter(|(id, _)| !is_recorded(store, &JournalId::Session(**id)));
        let open: Vec<String> = open.map(|(id, _)| format!("P6: {id} does not come to its end")).collect();
        if !open.is_empty() {
            return open;
        }
        let listed = listed(store).into_iter().map(|(_, id)| id);
        let open = listed.filter(|id| is_there(store, id) && !is_recorded(store, id));
        open.map(|id| format!("P6: {id:?} is listed and does not come to its end")).collect()
    }

    /// Whom the lists name, though they are over. Whoever was never born is harmless there.
    pub fn remembers(&self, store: &Store) -> Vec<String> {
        over(store).map(|(_, id)| format!("P6: {id:?} is still listed")).collect()
    }

    /// Those among them whom the shard's owner has listed or found, and not taken off.
    pub fn forgets(&self, store: &Store, log: &Log) -> Vec<String> {
        let known = |(shard, place, row): &Listed| {
            place.epoch.0 >= log.epoch(*shard) || store.was_read(row, log.since(*shard))
        };
        let forgotten = over(store).filter(|(row, _)| known(row));
        forgotten
            .map(|((shard, place, _), id)| {
                format!("P6: the owner of shard {shard} forgets {id:?}, listed at {place:?}")
            })
            .collect()
    }

    /// It took too long.
    pub fn hangs(&self, open: Vec<String>) {
        self.fails(open);
    }
}

/// A row of an active list: of which shard, at which place, and its key.
type Listed = (u16, ListPosition, (Bytes, Bytes));

/// Every journal that a list of active ones names.
fn listed(store: &Store) -> Vec<(Listed, JournalId)> {
    let read = |row: (Bytes, Bytes)| {
        let (place, id) = keys::parse_active(&row.1).ok()?;
        let shard = (0..SHARDS).find(|shard| keys::shard(*shard) == row.0)?;
        Some(((shard, place, row), id))
    };
    store.table(Table::ActiveSessions).into_iter().filter_map(read).collect()
}

/// Those of them that have a record.
fn over(store: &Store) -> impl Iterator<Item = (Listed, JournalId)> {
    listed(store).into_iter().filter(|(_, id)| is_recorded(store, id))
}

/// Whether an owner has taken a journal, and it was not removed.
fn is_there(store: &Store, id: &JournalId) -> bool {
    let heads = store.all(Table::Heads, &keys::journal(id).into());
    heads.iter().any(|(epoch, _): &(Bytes, Bytes)| !epoch.is_empty())
}

/// Whether a record is whole.
fn is_recorded(store: &Store, id: &JournalId) -> bool {
    let key = keys::journal(id).into();
    store.all(Table::Records, &key).iter().any(|(part, _)| *part == part_key(0))
}
