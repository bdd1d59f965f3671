//! Rule 20: which journals the shard's active list names, where their rows lie, and where its reading begins. Never opens a
//! journal that is open, and never deletes a row before what replaces it is stored and checked.

use std::collections::BTreeMap;
use std::time::Duration;

use crate::limits;
use crate::shard::history::reading::{self as history, Opened};
use crate::shard::services::recovery::{RecoveryPermit, RecoveryQueue};
use crate::shard::worker::journal::{JournalState, Journals};
use crate::shard::worker::publish::Replaced;
use crate::shard::worker::{Done, Key, Worker, archive, backoff};
use crate::store::journal::lists::{self, ListPosition};
use crate::store::reading::{self, Active};
use crate::store::rows::{Batch, Mutation, ReadError, Rows, Table, WriteError};
use crate::types::JournalId;

/// Journals that are listed anew: their new rows, written until it is known that they are stored.
#[derive(Debug)]
pub(crate) struct Relisting {
    rows: Vec<(JournalId, ListPosition)>,
    batch: Batch,
    tries: u32,
}

impl Worker {
    /// Reads the shard's active list after a takeover.
    pub(crate) fn list(&mut self) {
        let (rows, turns, shard) = (self.shared.rows.clone(), self.shared.recovery.clone(), self.shard);
        self.wait(async move { Done::Listed(in_turn(&*rows, &turns, shard).await) });
    }

    pub(crate) fn listed(&mut self, result: Result<Active, ReadError>) {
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
    pub(crate) fn recovery_turn(&self) -> impl Future<Output = Option<RecoveryPermit>> + Send + 'static {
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
    pub(crate) fn open_more(&mut self) {
        if !self.to_open.is_empty() && !self.admitting {
            self.admitting = true;
            let turn = self.recovery_turn();
            self.wait(async move { Done::Admitted(turn.await) });
        }
        self.tell_recovered();
    }

    pub(crate) fn admitted(&mut self, journals: &mut Journals, turn: Option<RecoveryPermit>) {
        self.admitting = false;
        while let Some((id, _)) = self.to_open.pop() {
            let key = Key::of(&id);
            let is_current = match journals.get(&key) {
                None | Some(JournalState::Queued(_)) => {
                    self.load(journals, key, Some(id), turn);
                    break;
                }
                Some(JournalState::Loading(_)) => false,
                Some(JournalState::Open(journal)) => journal.id == id,
            };
            // A request loads an agent's current day. The list may name an earlier one, which a previous owner
            // did not finish archiving.
            if !is_current && matches!(id, JournalId::Agent(..)) {
                self.read_earlier_day(id, false);
            }
        }
        self.open_more();
    }

    fn read_earlier_day(&mut self, id: JournalId, is_repeat: bool) {
        let (rows, turns) = (self.shared.rows.clone(), self.shared.recovery.clone());
        self.wait(async move {
            let _again = if is_repeat { turns.again().await } else { None };
            let read = history::journal(&*rows, id.clone(), BTreeMap::new()).await;
            Done::EarlierDay(id, read)
        });
    }

    pub(crate) fn earlier_day(&mut self, id: JournalId, result: Result<Opened, ReadError>) {
        match result {
            Ok(Opened::Record(id, proof, _)) => self.finish(id, &proof),
            // It is the present one.
            Ok(Opened::Journal(..)) => {}
            Err(_) => self.read_earlier_day(id, true),
        }
    }

    /// A new active row of a journal, and its place.
    pub(crate) fn list_row(&mut self, id: &JournalId) -> (ListPosition, Mutation) {
        let at = self.stamps.place();
        self.listing.listed(at.0, id);
        (at.0, lists::list(self.shard, id, at))
    }

    /// The deletes of a journal's rows.
    pub(crate) fn unlists(&mut self, id: &JournalId, places: Vec<ListPosition>) -> Vec<Mutation> {
        places.into_iter().map(|place| lists::unlist(self.shard, id, place, self.stamps.draw())).collect()
    }

    /// A journal's row at `place` is stored and a fence check that began after that was clean: what it replaces may go.
    pub(crate) fn listed_for_good(&mut self, id: &JournalId, place: ListPosition) {
        let old = self.listing.replaced_rows(id, place);
        if !old.is_empty() {
            self.take_off(id, old);
            self.maintain_list();
        }
        self.forget_wakeups(id, None);
    }

    /// Deletes rows that nothing knows any more, until they are known to be gone: one that stays is read by every later owner,
    /// and keeps naming a session that may have ended long ago.
    pub(crate) fn take_off(&mut self, id: &JournalId, places: Vec<ListPosition>) {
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
    pub(crate) fn maintain_list(&mut self) {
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
        let pause = (anew.tries > 0).then(|| self.shared.runtime.sleep(backoff(anew.tries)));
        self.wait(async move {
            if let Some(pause) = pause {
                pause.await;
            }
            let result = write.await;
            Done::Relisted(anew, result)
        });
    }

    pub(crate) fn relisted(&mut self, mut anew: Relisting, result: Result<(), WriteError>) {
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
}

async fn in_turn(rows: &dyn Rows, turns: &RecoveryQueue, shard: u16) -> Result<Active, ReadError> {
    let turn = turns.next_mark().await;
    let mark = reading::mark(rows, Table::ActiveSessions, shard).await?;
    drop(turn);
    let _turn = turns.next().await;
    reading::active_from(rows, shard, mark).await
}
