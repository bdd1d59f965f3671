//! The steps of dormancy (rule 20) and archiving (rule 16).

use holdfast_base::limits;
use holdfast_base::types::{JournalId, Seq, Time};

use super::{Owner, try_deliver};
use crate::journal::lists::{self, ListPosition};
use crate::journal::record::{PartBuilder, RecordHead, delete_journal};
use crate::reading;
use crate::rows::{Mutation, ReadError};

const READ_RETRIES_MAX: usize = 20;

impl Owner {
    /// Deletes the active-list rows that the new row at `position` replaces. The new row must be stored and
    /// covered by a fence check.
    pub(super) async fn delete_replaced_rows(&mut self, id: &JournalId, position: ListPosition) {
        let old = self.active_list.remove_replaced(id, position);
        let deletes = self.unlist_mutations(id, old);
        self.try_write(deletes).await;
    }

    /// Dormancy, step 1: returns the mutation that stores the wake-up row. The first call in an epoch adds a
    /// mutation that stores the *mark*: the position at which reads of the wake-up list start.
    ///
    /// # Errors
    /// The wake-up mark could not be read.
    pub async fn prepare_wakeup(
        &mut self,
        id: &JournalId,
        due: Time,
    ) -> Result<(Time, Vec<Mutation>), ReadError> {
        if self.wake_mark.is_none() {
            self.due_wakeups(Time(0)).await?;
        }
        let mark = self.wake_mark.unwrap_or_default();
        let due = due.max(mark);
        let mut rows = vec![lists::put_wakeup(self.shard, due, id, self.list_clock.next_stamp())];
        if !self.has_written_wake_mark {
            rows.push(lists::mark_wakeups(self.shard, mark, self.list_clock.next_stamp()));
            self.has_written_wake_mark = true;
        }
        Ok((due, rows))
    }

    /// Dormancy, step 2: returns the deletes of the active-list rows. The wake-up must be stored and covered
    /// by a fence check.
    pub fn unlist(&mut self, id: &JournalId) -> Vec<Mutation> {
        self.journal_mut(id).window.mark_unlisted();
        let positions = self.active_list.remove_all(id);
        self.unlist_mutations(id, positions)
    }

    /// Runs all steps of dormancy and unloads the journal. Returns whether they succeeded.
    ///
    /// # Errors
    /// A read or fence check failed.
    pub async fn make_dormant(&mut self, id: &JournalId, due: Time) -> Result<bool, ReadError> {
        let (_, rows) = self.prepare_wakeup(id, due).await?;
        if !self.try_write(rows).await {
            return Ok(false);
        }
        if self.rules.delete_after_fence_check && !self.check_fence().await? {
            return Ok(false);
        }
        let deletes = self.unlist(id);
        let gone = self.try_write(deletes).await;
        self.journals.remove(id);
        Ok(gone)
    }

    /// The delete of a wake-up. The journal's active-list row for this epoch must be stored and covered by a
    /// fence check.
    pub fn delete_wakeup(&mut self, due: Time, id: &JournalId) -> Mutation {
        lists::delete_wakeup(self.shard, due, id, self.list_clock.next_stamp())
    }

    /// Advances the wake-up mark. All earlier wake-ups must have been handled.
    pub fn mark_wakeups(&mut self, from: Time) -> Mutation {
        self.wake_mark = Some(from);
        self.has_written_wake_mark = true;
        lists::mark_wakeups(self.shard, from, self.list_clock.next_stamp())
    }

    /// Adds the oldest journals to the end of the active list again, so that reads can start at a later
    /// position and skip tombstones. Returns their new positions and the writes.
    pub fn relist_oldest(&mut self) -> (Vec<(JournalId, ListPosition)>, Vec<Mutation>) {
        let mut relisted = Vec::new();
        let mut writes = Vec::new();
        for id in self.active_list.entries_to_relist(limits::RELISTS_PER_DELETE) {
            let at = self.list_clock.allocate_position();
            self.active_list.insert(at.0, &id);
            writes.push(lists::list(self.shard, &id, at));
            relisted.push((id, at.0));
        }
        (relisted, writes)
    }

    /// The write of a new active-list mark, if it would skip enough tombstones.
    pub fn mark_active(&mut self) -> Option<Mutation> {
        let mark = self.active_list.advance_mark(self.list_clock.next_position())?;
        Some(lists::mark_active(self.shard, mark, self.list_clock.next_stamp()))
    }

    /// Deletes the old rows of relisted journals, once the new ones are stored and covered by a fence check.
    pub async fn finish_relisting(&mut self, relisted: Vec<(JournalId, ListPosition)>) {
        for (id, position) in relisted {
            self.delete_replaced_rows(&id, position).await;
        }
    }

    /// Archiving, step 1: writes the record, with part 0 last.
    ///
    /// # Errors
    /// The journal could not be read.
    pub async fn write_record(&self, id: &JournalId) -> Result<RecordHead, ReadError> {
        let journal = self.journal(id);
        let published = journal.window.published();
        let last_seq = if self.rules.record_of_published { published } else { journal.window.last_seq() };
        let mut parts = PartBuilder::default();
        let mut at = Seq(0);
        while at < last_seq {
            let read = || {
                reading::published_events(
                    &*self.rows,
                    id,
                    &journal.chain,
                    (at, last_seq),
                    limits::EVENTS_PER_PAGE,
                )
            };
            let mut page = read().await;
            for _ in 0..READ_RETRIES_MAX {
                if page.is_ok() {
                    break;
                }
                page = read().await;
            }
            let page = page?;
            for (seq, stored) in page {
                at = seq;
                if let Some(part) = parts.push(id, seq, stored.body) {
                    self.write_until_stored(vec![part]).await;
                }
            }
        }
        assert!(
            self.try_write(parts.close(id).into_iter().collect()).await,
            "the last part should be stored"
        );
        let proof = RecordHead { part_count: parts.count(), last_seq, state: b"state".to_vec() };
        assert!(self.try_write(vec![proof.put(id)]).await, "part 0 of the record should be stored");
        Ok(proof)
    }

    /// Archiving, step 2: deletes the segments, then the `heads` partition.
    pub async fn delete_journal(&mut self, id: &JournalId, last: Seq) {
        let (segments, heads) = delete_journal(id, last);
        for segment in segments {
            assert!(self.try_write(vec![segment]).await, "the segment should be deleted");
        }
        assert!(self.try_write(vec![heads]).await, "the `heads` partition should be deleted");
        self.journals.remove(id);
    }

    /// Archiving, step 3: unlists the journal. Until then, a successor finds it and completes the work.
    pub async fn unlist_archived(&mut self, id: &JournalId) -> bool {
        let positions = self.active_list.remove_all(id);
        let deletes = self.unlist_mutations(id, positions);
        self.try_write(deletes).await
    }

    /// Lists and then unlists these journals without writing events, to produce tombstones quickly.
    pub async fn leave_tombstones(&mut self, ids: &[JournalId]) {
        let mut active_rows = Vec::new();
        for id in ids {
            let at = self.list_clock.allocate_position();
            self.active_list.insert(at.0, id);
            active_rows.push(lists::list(self.shard, id, at));
        }
        assert!(try_deliver(&*self.rows, active_rows).await, "the active-list rows should be stored");
        let mut deletes = Vec::new();
        for id in ids {
            let positions = self.active_list.remove_all(id);
            deletes.extend(self.unlist_mutations(id, positions));
        }
        assert!(try_deliver(&*self.rows, deletes).await, "the active-list rows should be deleted");
    }

    fn unlist_mutations(&mut self, id: &JournalId, positions: Vec<ListPosition>) -> Vec<Mutation> {
        positions
            .into_iter()
            .map(|position| lists::unlist(self.shard, id, position, self.list_clock.next_stamp()))
            .collect()
    }
}
