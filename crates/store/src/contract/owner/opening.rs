//! The steps of a takeover (rules 4 to 6): fence, read and adopt.

use holdfast_base::types::{JournalId, Seq, Time};

use super::{Journal, Owner};
use crate::erasure::Marker;
use crate::journal::adopt::{AdoptOutcome, JournalRows, adopt};
use crate::journal::keys;
use crate::journal::record::RecordHead;
use crate::journal::window::PublishWindow;
use crate::reading::{self, EndProof};
use crate::rows::{FenceKey, ReadError, Table};

/// The result of opening a journal.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Opened {
    Empty,
    /// The journal was adopted up to this seq.
    Adopted(Seq),
    Archived(RecordHead),
    Erased(Marker),
    /// A row of a later epoch shows that this owner was evicted.
    Evicted,
    /// The store has lost published events.
    Damaged,
}

impl Owner {
    /// Rule 4: stores an evicted incarnation's fence. Number 0 fences a whole generation.
    ///
    /// # Errors
    /// The fence might not be stored, so the caller must not read yet.
    pub async fn fence(&self, fence_key: FenceKey) -> Result<(), String> {
        if !self.rules.fence_first {
            return Ok(());
        }
        self.rows.fence(fence_key).await.map_err(|error| error.to_string())
    }

    /// Reads the `heads` partition, the segments and then the record (rule 5), and adopts the result (rule
    /// 6).
    ///
    /// # Errors
    /// The store does not respond.
    pub async fn open(&mut self, id: &JournalId) -> Result<Opened, ReadError> {
        let early = if self.rules.record_last { None } else { Some(self.read_record(id).await?) };
        let mut journal_rows = self.read_heads(id).await?;
        self.read_segments(id, &mut journal_rows).await?;
        let record = match early {
            Some(record) => record,
            None => self.read_record(id).await?,
        };
        Ok(self.adopt(id, journal_rows, record))
    }

    /// Rule 5, first read: the epoch starts and the checkpoint.
    ///
    /// # Errors
    /// The store does not respond.
    pub async fn read_heads(&self, id: &JournalId) -> Result<JournalRows, ReadError> {
        reading::heads(&*self.rows, id).await
    }

    /// Rule 5, second read: the events.
    ///
    /// # Errors
    /// The store does not respond.
    pub async fn read_segments(
        &self,
        id: &JournalId,
        journal_rows: &mut JournalRows,
    ) -> Result<(), ReadError> {
        reading::segments(&*self.rows, id, journal_rows).await
    }

    /// Rule 5, last read: the record or marker.
    ///
    /// # Errors
    /// The store does not respond.
    pub async fn read_record(&self, id: &JournalId) -> Result<Option<EndProof>, ReadError> {
        reading::end_proof(&*self.rows, id).await
    }

    /// Rule 6: adopts the rows that were read.
    pub fn adopt(&mut self, id: &JournalId, journal_rows: JournalRows, record: Option<EndProof>) -> Opened {
        match record {
            Some(EndProof::Record(head)) => return Opened::Archived(head),
            Some(EndProof::Erased(marker)) => return Opened::Erased(marker),
            None => {}
        }
        let mut journal = Journal {
            adopted: None,
            window: PublishWindow::open(Seq(0), Seq(0), false),
            chain: Vec::new(),
            events: std::collections::BTreeMap::new(),
            writes: Vec::new(),
            opening_rows: journal_rows,
        };
        let opened = match adopt(&journal.opening_rows, self.epoch) {
            AdoptOutcome::Evicted => return Opened::Evicted,
            AdoptOutcome::Damaged { .. } => return Opened::Damaged,
            AdoptOutcome::Empty => Opened::Empty,
            AdoptOutcome::Adopted(adopted) => {
                journal.window = PublishWindow::open(adopted.watermark, adopted.last_seq, adopted.is_claimed);
                journal.chain = adopted.chain.clone();
                let rows = adopted.rows.iter();
                journal.events.extend(rows.map(|(_, seq, stored)| (*seq, stored.body.clone())));
                let last = adopted.last_seq;
                journal.adopted = (!adopted.is_claimed).then_some(adopted);
                Opened::Adopted(last)
            }
        };
        if !self.rules.claim_before_ack {
            journal.window.publish(journal.window.last_seq());
        }
        self.journals.insert(id.clone(), journal);
        opened
    }

    /// Reads the journals on the shard's active list, without duplicates.
    ///
    /// # Errors
    /// The store does not respond, or a later owner has written to the list.
    pub async fn read_active(&mut self) -> Result<Vec<JournalId>, String> {
        let active =
            reading::active_list(&*self.rows, self.shard).await.map_err(|error| error.to_string())?;
        let later = active.rows.iter().any(|(place, _)| place.epoch > self.epoch);
        if later || active.mark.epoch > self.epoch {
            return Err("deposed".into());
        }
        self.active_list.add_stored_rows(active.mark, &active.rows, active.undecodable_rows == 0);
        let mut ids: Vec<_> = active.rows.into_iter().map(|(_, id)| id).collect();
        ids.sort();
        ids.dedup();
        Ok(ids)
    }

    /// Reads the wake-ups from the list's stored start position (its *mark*) up to `now`.
    ///
    /// # Errors
    /// The store does not respond.
    pub async fn due_wakeups(&mut self, now: Time) -> Result<Vec<(Time, JournalId)>, ReadError> {
        let mark = reading::mark(&*self.rows, Table::Wakeups, self.shard).await?;
        self.wake_mark = Some(mark.as_ref().map_or(Time(0), keys::wakeup_time));
        let mut from = mark.unwrap_or(reading::KEY_AFTER_MARK);
        let mut all = Vec::new();
        loop {
            let found = reading::due_wakeups(&*self.rows, self.shard, from, now).await?;
            if found.due.is_empty() {
                return Ok(all);
            }
            all.extend(found.due);
            from = found.next_key;
        }
    }
}
