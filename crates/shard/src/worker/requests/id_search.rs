//! Reads what is needed to recognize a retry: the event with its id, and the masks that applied to that event.
//! The journal accepts no other change meanwhile.

use std::sync::Arc;

use holdfast_base::types::{JournalId, Seq};
use holdfast_config_store::former::Wanted;
use holdfast_config_store::versions;
use holdfast_domain::session::Session;
use holdfast_domain::session::event::Event;
use holdfast_domain::session::input::ActRequest;
use holdfast_domain::session::redaction::Redactions;
use holdfast_history::{idempotency, reading};
use holdfast_shard_api::messages::Reply;
use holdfast_shard_api::{Principal, RequestError};
use holdfast_store::journal::epoch_start::Chain;
use holdfast_store::rows::Rows;
use holdfast_text::masking::Masks;

use super::Request;
use super::senders::authors;
use crate::services::NodeServices;
use crate::worker::journal::{Journals, Machine, OpenJournal};
use crate::worker::{Completion, Key, Worker};

/// Where the event with a request's id may be.
pub(super) enum Location {
    /// This event, which may not be stored yet.
    Memory(Arc<Event>),
    /// After the first of these events, up to the second.
    Store(Seq, Seq),
}

/// The result of searching stored events for a message id.
pub(in crate::worker) struct IdSearch {
    key: Key,
    principal: Principal,
    request: ActRequest,
    reply: Reply,
    /// The event with the id, if any, and the next ones.
    found: Result<Vec<Arc<Event>>, RequestError>,
}

impl Worker {
    /// Whether the request can be a retry of the event only under masks that this node has not read.
    pub(super) fn needs_other_masks(&self, session: &Session, request: &ActRequest, event: &Event) -> bool {
        idempotency::differs_under(request, event, &self.services.centers.known_masks(session.service()))
    }

    pub(super) fn search(
        &mut self,
        journal: &mut OpenJournal,
        (principal, request, reply): Request,
        at: Location,
    ) {
        let Machine::Session(session, _) = &journal.machine else { return };
        let services = self.services.node_services.clone();
        let id = journal.id.clone();
        let chain = journal.chain.clone();
        let key = journal.key();
        let authors = authors(session, &principal.by, &request.by);
        let service = session.service().to_owned();
        let version = session.config();
        let published = journal.window.published();
        journal.searching = true;
        self.wait(async move {
            let wanted = reading::Wanted { request: &request, authors: &authors };
            let mut found = find((&*services.rows, &id, &chain), at, &wanted, published).await;
            if let Some(event) = found.as_ref().ok().and_then(|events| events.first().cloned()) {
                found = masks_for_retry(&services, &service, version, &request, &event).await.and(found);
            }
            Completion::IdSearch(IdSearch { key, principal, request, reply, found })
        });
    }

    pub(in crate::worker) fn on_id_search(&mut self, journals: &mut Journals, search: IdSearch) {
        let IdSearch { key, principal, request, reply, found } = search;
        // A journal is not unloaded during a search.
        let Some(journal) = journals.get_open(&key) else { return };
        journal.searching = false;
        match found {
            Err(error) => reply.give(Err(error)),
            Ok(mut found) => {
                journal.redactions().apply_shared(found.as_mut_slice());
                self.decide_known(journal, (principal, request, reply), found);
            }
        }
        self.release_held(journal);
        self.after_change(journal);
    }
}

/// Rule 9: reads the rows in the range, only along the chain, before the id counts as new.
async fn find(
    (rows, id, chain): (&dyn Rows, &JournalId, &Chain),
    at: Location,
    wanted: &reading::Wanted<'_>,
    published: Seq,
) -> Result<Vec<Arc<Event>>, RequestError> {
    let range = match at {
        Location::Memory(event) => return Ok(vec![event]),
        Location::Store(after, last) => (after, last),
    };
    let found = match reading::find_id(rows, id, chain, range, wanted).await {
        Ok(Some(event)) if event.seq < published => {
            let range = (event.seq, published);
            let limit = idempotency::LATER_EVENTS;
            let later = reading::events(rows, id, (chain, &Redactions::default()), range, limit).await;
            later.map(|later| [vec![event], later].concat())
        }
        found => found.map(Vec::from_iter),
    };
    found.map_err(|_| RequestError::Unknown)
}

/// The masks under which to compare a request with an event of a conversation that began under `version`. If no
/// known mask explains a difference, this first reads the versions that an earlier owner may have used.
pub(super) async fn masks_for_retry(
    services: &NodeServices,
    service: &str,
    version: u64,
    request: &ActRequest,
    event: &Event,
) -> Result<Vec<Masks>, RequestError> {
    let centers = &services.centers;
    if idempotency::differs_under(request, event, &centers.known_masks(service)) {
        versions::load((&*services.rows, &*services.runtime), centers)
            .await
            .map_err(|_| RequestError::Unknown)?;
        services.load_former(Wanted::MasksSince(version)).await.map_err(|_| RequestError::Unknown)?;
    }
    Ok(centers.known_masks(service))
}
