//! Rule 20: which journals the shard's active list names, where their rows lie, and where its reading begins. Never opens a
//! journal that is open, and never deletes a row before what replaces it is stored and checked.

use std::collections::BTreeMap;
use std::time::Duration;

use crate::limits;
use crate::shard::history::reading::{self as history, Opened};
use crate::shard::services::recovery::{RecoveryPermit, RecoveryQueue};
use crate::shard::worker::journal::PendingInput;
use crate::shard::worker::publish::Replaced;
use crate::shard::worker::{Done, JournalState, Key, Worker, archive};
use crate::store::journal::lists::{self, ListPosition};
use crate::store::reading::{self, Active};
use crate::store::rows::{Batch, Mutation, ReadError, Rows, Table, WriteError};
use crate::types::JournalId;

/// Journals that are listed anew: their new rows, written until it is known that they are stored.
#[derive(Debug)]
pub(in crate::shard::worker) struct Relisting {
    rows: Vec<(JournalId, ListPosition)>,
    batch: Batch,
    tries: u32,
}

impl Worker {
    /// Reads the shard's active list after a takeover.
    pub(in crate::shard::worker) fn list(&mut self) {
        let (rows, turns, shard) = (self.shared.rows.clone(), self.shared.recovery.clone(), self.shard);
        self.wait(async move { Done::Listed(in_turn(&*rows, &turns, shard).await) });
    }

    pub(in crate::shard::worker) fn listed(&mut self, result: Result<Active, ReadError>) {
        let active = match result {
            Ok(active) => active,
            Err(error) => {
                tracing::warn!(shard = self.shard, error = %error, "could not read the active list; retrying");
                return self.list_again();
            }
        };
        let later = |(place, _): &(ListPosition, JournalId)| place.epoch > self.epoch;
        if active.mark.epoch > self.epoch || active.rows.iter().any(later) {
            tracing::error!(shard = self.shard, "a newer owner wrote the active list: this node was evicted");
            self.deposed = true;
            return;
        }
        if active.unread > 0 {
            tracing::error!(shard = self.shard, "rows of the active list cannot be read");
        }
        self.shared.takeover_log.read(self.shard, self.epoch, active.sessions());
        self.listing.found(active.mark, &active.rows, active.unread == 0);
        for (_, id) in active.rows {
            // Whoever was opened by a request meanwhile may have a row of this epoch already.
            self.replaced.extend(self.listing.own(&id).map(|place| Replaced::ByRow(id.clone(), place)));
            self.to_open.push((id, self.shared.recovery.expect()));
        }
        self.is_listed = true;
        self.open_more();
        // Who sleeps has the time to wait for who does not.
        self.schedule_wakeup(self.today().plus(limits::SLEEPERS_AFTER));
    }

    /// A turn among all that a takeover brings with it and nobody asks for.
    pub(in crate::shard::worker) fn recovery_turn(
        &self,
    ) -> impl Future<Output = Option<RecoveryPermit>> + Send + 'static {
        self.shared.recovery.next()
    }

    fn list_again(&mut self) {
        let sleep = self.shared.runtime.sleep(Duration::from_millis(limits::REWRITE_AFTER));
        let (rows, turns, shard) = (self.shared.rows.clone(), self.shared.recovery.clone(), self.shard);
        self.wait(async move {
            sleep.await;
            Done::Listed(in_turn(&*rows, &turns, shard).await)
        });
    }

    /// Opens what the list named, one after the other as their turns come, so that requests for others are not held up. A
    /// journal that waits for its turn is opened at once by whoever asks for it.
    pub(in crate::shard::worker) fn open_more(&mut self) {
        if !self.to_open.is_empty() && !self.admitting {
            self.admitting = true;
            let turn = self.recovery_turn();
            self.wait(async move { Done::Admitted(turn.await) });
        }
        self.tell_recovered();
    }

    pub(in crate::shard::worker) fn admitted(&mut self, turn: Option<RecoveryPermit>) {
        self.admitting = false;
        while let Some((id, _)) = self.to_open.pop() {
            let key = super::key_of(&id);
            if let Some(waiting) = self.unread(&key) {
                self.slots.insert(key.clone(), JournalState::Loading(waiting));
                self.open_in_turn(key, Some(id), turn);
                break;
            }
            self.look_at_earlier_day(&key, id);
        }
        self.open_more();
    }

    /// An agent who asks is given the present day, and the list may name one before it, which an earlier owner has not removed
    /// to its end.
    fn look_at_earlier_day(&mut self, key: &Key, id: JournalId) {
        let is_present = self.journal(key).is_some_and(|journal| journal.id == id);
        if !is_present && matches!(id, JournalId::Agent(..)) {
            self.read_earlier_day(id, false);
        }
    }

    fn read_earlier_day(&mut self, id: JournalId, is_repeat: bool) {
        let (rows, turns) = (self.shared.rows.clone(), self.shared.recovery.clone());
        self.wait(async move {
            let _again = if is_repeat { turns.again().await } else { None };
            let read = history::journal(&*rows, id.clone(), BTreeMap::new()).await;
            Done::EarlierDay(id, read)
        });
    }

    pub(in crate::shard::worker) fn earlier_day(&mut self, id: JournalId, result: Result<Opened, ReadError>) {
        match result {
            Ok(Opened::Record(id, proof, _)) => self.finish(id, &proof),
            // It is the present one.
            Ok(Opened::Journal(..)) => {}
            Err(_) => self.read_earlier_day(id, true),
        }
    }

    /// What waits for a journal that nobody reads yet; `None` when somebody does.
    fn unread(&mut self, key: &Key) -> Option<Vec<PendingInput>> {
        match self.slots.remove(key) {
            None => Some(Vec::new()),
            Some(JournalState::Queued(waiting)) => Some(waiting),
            Some(other) => {
                self.slots.insert(key.clone(), other);
                None
            }
        }
    }

    /// A new active row of a journal, and its place.
    pub(in crate::shard::worker) fn list_row(&mut self, id: &JournalId) -> (ListPosition, Mutation) {
        let at = self.stamps.place();
        self.listing.listed(at.0, id);
        (at.0, lists::list(self.shard, id, at))
    }

    /// The deletes of a journal's rows.
    pub(in crate::shard::worker) fn unlists(
        &mut self,
        id: &JournalId,
        places: Vec<ListPosition>,
    ) -> Vec<Mutation> {
        places.into_iter().map(|place| lists::unlist(self.shard, id, place, self.stamps.draw())).collect()
    }

    /// A journal's row at `place` is stored and a fence check that began after that was clean: what it replaces may go.
    pub(in crate::shard::worker) fn listed_for_good(&mut self, id: &JournalId, place: ListPosition) {
        let old = self.listing.replaced_rows(id, place);
        if !old.is_empty() {
            self.take_off(id, old);
            self.maintain_list();
        }
        self.forget_wakeups(id, None);
    }

    /// Deletes rows that nothing knows any more, until they are known to be gone: one that stays is read by every later owner,
    /// and keeps naming a session that may have ended long ago.
    pub(in crate::shard::worker) fn take_off(&mut self, id: &JournalId, places: Vec<ListPosition>) {
        if places.is_empty() {
            return;
        }
        let deletes = self.unlists(id, places);
        let (rows, runtime) = (self.shared.rows.clone(), self.shared.runtime.clone());
        self.wait(async move {
            archive::store(&*rows, &*runtime, deletes).await;
            Done::Side
        });
    }

    /// Keeps the list fast to read: lists anew what keeps its beginning from moving up, and moves it up.
    pub(in crate::shard::worker) fn maintain_list(&mut self) {
        let ids = self.listing.entries_to_relist(limits::LIST_ANEW);
        if !ids.is_empty() {
            let (mut rows, mut mutations) = (Vec::new(), Vec::new());
            for id in ids {
                let (place, row) = self.list_row(&id);
                rows.push((id, place));
                mutations.push(row);
            }
            self.relist(Relisting { rows, batch: Batch { mutations }, tries: 0 });
        }
        if let Some(mark) = self.listing.advance(self.stamps.next()) {
            let timestamp = self.stamps.draw();
            // A mark that is lost costs a longer reading.
            self.write_aside(vec![lists::mark_active(self.shard, mark, timestamp)]);
        }
    }

    fn relist(&mut self, anew: Relisting) {
        let write = self.shared.rows.write(anew.batch.clone());
        let pause = limits::REWRITE_AFTER.saturating_mul(1 << anew.tries.min(10)).min(limits::REWRITE_MAX);
        let pause = (anew.tries > 0).then(|| self.shared.runtime.sleep(Duration::from_millis(pause)));
        self.wait(async move {
            if let Some(pause) = pause {
                pause.await;
            }
            let result = write.await;
            Done::Relisted(anew, result)
        });
    }

    pub(in crate::shard::worker) fn relisted(&mut self, mut anew: Relisting, result: Result<(), WriteError>) {
        match result {
            Ok(()) => {
                self.replaced.extend(anew.rows.into_iter().map(|(id, place)| Replaced::ByRow(id, place)));
            }
            // The same rows at the same places, until they are stored.
            Err(_) => {
                anew.tries += 1;
                self.relist(anew);
            }
        }
    }

    /// A write that nobody waits for.
    pub(in crate::shard::worker) fn write_aside(&mut self, mutations: Vec<Mutation>) {
        let write = self.shared.rows.write(Batch { mutations });
        self.wait(async move {
            let _ = write.await;
            Done::Side
        });
    }
}

async fn in_turn(rows: &dyn Rows, turns: &RecoveryQueue, shard: u16) -> Result<Active, ReadError> {
    let turn = turns.next_mark().await;
    let mark = reading::mark(rows, Table::ActiveSessions, shard).await?;
    drop(turn);
    let _turn = turns.next().await;
    reading::active_from(rows, shard, mark).await
}
