//! Reads the events that are no longer in memory, once a message or an edit may complete a number that one of
//! them began.

use std::sync::Arc;

use holdfast_base::limits;
use holdfast_base::types::{JournalId, Seq};
use holdfast_domain::session::Session;
use holdfast_domain::session::event::Event;
use holdfast_domain::session::input::Act;
use holdfast_history::reading;
use holdfast_shard_api::RequestError;
use holdfast_shard_api::messages::ToSession;
use holdfast_store::rows::{ReadError, Rows};

use crate::worker::journal::{JournalEvent, Journals, OpenJournal, PendingInput, RecentEvent};
use crate::worker::{Completion, JournalKey, Worker};

const EARLIER_EVENTS_MAX: usize = limits::RECENT_EVENTS_MAX;

/// The events that an edit in a record is masked with, oldest first: those before its original, and
/// the latest ones, which may be edits of those.
pub(in crate::worker) async fn read_from_record(
    rows: &dyn Rows,
    session: &Session,
    part_count: u32,
    act: &Act,
) -> Result<Vec<Arc<Event>>, ReadError> {
    let mut events: Vec<Arc<Event>> = Vec::new();
    let Some(original) = act.edited_seq().filter(|_| act.may_continue_earlier_text()) else {
        return Ok(events);
    };
    let id = JournalId::Session(session.id());
    let mut after = Seq(0);
    for last in [original, session.seq()] {
        after = after.max(Seq(last.0.saturating_sub(EARLIER_EVENTS_MAX as u64)));
        while after < last {
            let limit = (last.0 - after.0) as usize;
            let page =
                reading::read_record_page(rows, &id, part_count, (after, session.seq()), limit).await?;
            after = page.last().ok_or_else(|| ReadError("an archived event is missing".into()))?.seq;
            events.extend(page);
        }
    }
    Ok(events)
}

impl Worker {
    /// Returns the input, unless it has to wait for those events.
    pub(super) fn await_earlier_events(
        &mut self,
        journal: &mut OpenJournal,
        input: ToSession,
    ) -> Option<ToSession> {
        let may_continue =
            matches!(&input, ToSession::Act(_, request, _) if request.act.may_continue_earlier_text());
        if !(may_continue && journal.lacks_earlier_events && journal.recent.len() < EARLIER_EVENTS_MAX) {
            return Some(input);
        }
        // An event that is dropped during the read sets the flag again, and the input waits for another read.
        (journal.is_searching_id, journal.lacks_earlier_events) = (true, false);
        journal.held_inputs.push_front(PendingInput::Session(input));
        let last = Seq(journal.window.last_seq().0 - journal.recent.len() as u64);
        let range = (Seq(last.0.saturating_sub(EARLIER_EVENTS_MAX as u64)), last);
        let (rows, id, chain) = (self.services.rows.clone(), journal.id.clone(), journal.chain.clone());
        let (key, redactions) = (journal.key(), journal.redactions());
        self.spawn_completion(async move {
            let mut events: Vec<Arc<Event>> = Vec::new();
            loop {
                let after = events.last().map_or(range.0, |event| event.seq);
                match reading::read_events(
                    &*rows,
                    &id,
                    (&chain, &redactions),
                    (after, last),
                    EARLIER_EVENTS_MAX,
                )
                .await
                {
                    Ok(page) if page.last().is_some_and(|event| event.seq < last) => events.extend(page),
                    page => {
                        return Completion::EarlierEventsRead(key, page.map(|page| [events, page].concat()));
                    }
                }
            }
        });
        None
    }

    pub(in crate::worker) fn on_earlier_events(
        &mut self,
        journals: &mut Journals,
        key: JournalKey,
        read: Result<Vec<Arc<Event>>, ReadError>,
    ) {
        // A journal is not unloaded during a search.
        let Some(journal) = journals.get_open(&key) else { return };
        journal.is_searching_id = false;
        journal.lacks_earlier_events |= read.is_err();
        if let Some(input) = journal.held_inputs.pop_front_if(|_| read.is_err()) {
            input.reject(RequestError::Unknown);
        }
        for event in read.into_iter().flatten().rev() {
            let next = journal.window.last_seq().0 - journal.recent.len() as u64;
            if event.seq == Seq(next) {
                journal.recent.push_front(RecentEvent {
                    seq: event.seq,
                    item: JournalEvent::Session(event),
                    bytes: 0,
                });
            }
        }
        self.dispatch_held_inputs(journal);
        self.after_change(journal);
    }
}
