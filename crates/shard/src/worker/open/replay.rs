//! Rebuilds a journal's state from its checkpoint and events. A failure quarantines only this journal.

use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Arc;

use holdfast_base::types::{JournalId, Seq};
use holdfast_domain::session::event::EventKind;
use holdfast_domain::stored;
use holdfast_store::journal::adopt::{Adopted, JournalRows};
use holdfast_store::journal::checkpoint::Checkpoint;
use holdfast_store::journal::ids::{RecentIds, hash};
use holdfast_store::journal::row::StoredEvent;
use holdfast_store::journal::window::PublishWindow;

use crate::worker::Worker;
use crate::worker::archive::HeadStatus;
use crate::worker::journal::{JournalEvent, Machine, OpenJournal};
use crate::worker::requests::senders::event_hash;

impl Worker {
    /// Rebuilds the state that the previous owner had (promise P10).
    pub(super) fn replay(&self, id: JournalId, read: &JournalRows, mut adopted: Adopted) -> OpenJournal {
        let window = PublishWindow::open(adopted.watermark, adopted.last_seq, adopted.is_claimed);
        let mut journal = OpenJournal::new(id, window, self.now(), self.clock_offset);
        let outcome =
            catch_unwind(AssertUnwindSafe(|| restore(&mut journal, read.checkpoint.as_ref(), &adopted)));
        match outcome {
            Ok(Ok(())) => {}
            Ok(Err(error)) => self.quarantine(&mut journal, &error),
            Err(_) => self.quarantine(&mut journal, &"the state machine panicked on replay"),
        }
        journal.head_status = HeadStatus::adopted(&journal, &adopted, self.epoch);
        journal.feed = self.adopted_feed_status(&journal);
        journal.chain = adopted.chain.clone();
        // The previous owner may have failed before it withdrew this journal from the matchmaker.
        journal.is_announced = match &journal.machine {
            Machine::Session(session, _) => session.current_offer().is_some(),
            Machine::Agent(day, _) => day.devices().is_empty(),
        };
        let last = match &journal.machine {
            Machine::Session(session, _) => session.last_event_at(),
            Machine::Agent(day, _) => day.last_event_at(),
        };
        journal.clock_offset = journal.clock_offset.max(last.ahead_of(self.now()));
        journal.reset_presence(self.time_of(&journal));
        // The claim rewrites only the events above the watermark, so the others are dropped.
        adopted.rows.retain(|(_, seq, _)| *seq > adopted.watermark);
        adopted.rows.shrink_to_fit();
        journal.adopted = (!adopted.is_claimed).then_some(adopted);
        journal
    }
}

/// Restores the state machine, the message ids and the recent events.
fn restore(
    journal: &mut OpenJournal,
    checkpoint: Option<&Checkpoint>,
    adopted: &Adopted,
) -> Result<(), String> {
    if let Some(point) = checkpoint {
        journal.machine = match &journal.machine {
            Machine::Session(_, presence) => {
                let session = stored::decode_session(&point.state).map_err(|e| e.to_string())?;
                Machine::Session(Box::new(session), presence.clone())
            }
            Machine::Agent(_, presence) => {
                let day = stored::decode_agent(&point.state).map_err(|e| e.to_string())?;
                Machine::Agent(Box::new(day), presence.clone())
            }
        };
        journal.recent_ids = RecentIds::open(&point.id_hashes, point.seq);
        (journal.checkpoint_seq, journal.lacks_earlier_events) = (point.seq, true);
    }
    for (_, seq, stored) in &adopted.rows {
        replay_event(journal, *seq, stored)?;
    }
    Ok(())
}

fn replay_event(journal: &mut OpenJournal, seq: Seq, stored: &StoredEvent) -> Result<(), String> {
    let (item, id_hash) = match &mut journal.machine {
        Machine::Session(session, _) => {
            let event = stored::decode_event(seq, &stored.body).map_err(|e| e.to_string())?;
            let id_hash = event_hash(session, &event);
            #[cfg(test)]
            crate::tests::poison::panic_on_poison(&event);
            session.apply(&event);
            holdfast_metrics::shard()
                .newer_release_events
                .inc_by(matches!(event.kind, EventKind::Unknown(_)).into());
            (JournalEvent::Session(Arc::new(event)), id_hash)
        }
        Machine::Agent(day, _) => {
            let event = stored::decode_agent_event(seq, &stored.body).map_err(|e| e.to_string())?;
            day.apply(&event);
            let id_hash = event.request_id.as_ref().map_or(0, |id| hash("", &id.0));
            (JournalEvent::Agent(Arc::new(event)), id_hash)
        }
    };
    journal.recent_ids.push(id_hash);
    journal.push_recent(seq, item, stored.value.len());
    journal.trim_recent();
    Ok(())
}
