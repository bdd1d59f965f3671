//! The events that are never streamed to an agent, because the API may have to filter them.

use holdfast_base::types::Seq;
use holdfast_domain::session::Session;
use holdfast_domain::session::event::Event;
use holdfast_shard_api::Principal;

use crate::worker::journal::{JournalEvent, OpenJournal};

/// Whether a follower must get the event from a page. An agent's right to contact data depends on the earlier
/// conversations of the thread, which the API checks when it reads a page.
pub(in crate::worker) fn needs_page(session: &Session, principal: &Principal, event: &Event) -> bool {
    session.needs_initiator_check(event) && principal.non_supervisor_agent().is_some()
}

pub(super) fn needs_page_after(journal: &OpenJournal, principal: &Principal, from: Seq) -> bool {
    let Some(session) = journal.session() else { return false };
    let mut new_events =
        journal.recent.iter().filter(|recent| recent.seq > from && recent.seq <= journal.readable_seq());
    new_events.any(|recent| matches!(&recent.item, JournalEvent::Session(event) if needs_page(session, principal, event)))
}
