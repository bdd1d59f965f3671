//! Reads what is needed to recognize a retry: the event with its id, and the masks that applied to that event.
//! The journal accepts no other change meanwhile.

use std::sync::Arc;

use holdfast_base::types::{JournalId, Seq};
use holdfast_config_store::former::FormerLookup;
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
use super::senders::possible_authors;
use crate::services::NodeServices;
use crate::worker::journal::{Journals, Machine, OpenJournal};
use crate::worker::{Completion, JournalKey, Worker};

pub(super) enum IdLocation {
    /// This event, which may not be stored yet.
    Memory(Arc<Event>),
    /// After the first of these events, up to the second.
    Store(Seq, Seq),
}

pub(in crate::worker) struct IdSearchResult {
    key: JournalKey,
    principal: Principal,
    request: ActRequest,
    reply: Reply,
    /// The event with the id, if any, and the next ones.
    events: Result<Vec<Arc<Event>>, RequestError>,
}

impl Worker {
    /// Whether the request can be a retry of the event only under masks that this node has not read.
    pub(super) fn needs_other_masks(&self, session: &Session, request: &ActRequest, event: &Event) -> bool {
        idempotency::differs_under_masks(
            request,
            event,
            &self.services.centers.known_masks(session.service()),
        )
    }

    pub(super) fn start_id_search(
        &mut self,
        journal: &mut OpenJournal,
        (principal, request, reply): Request,
        location: IdLocation,
    ) {
        let Machine::Session(session, _) = &journal.machine else { return };
        let services = self.services.node_services.clone();
        let id = journal.id.clone();
        let chain = journal.chain.clone();
        let key = journal.key();
        let authors = possible_authors(session, &principal.by, &request.by);
        let service = session.service().to_owned();
        let version = session.config_version();
        let published = journal.window.published();
        journal.is_searching_id = true;
        self.spawn_completion(async move {
            let wanted = reading::RetryLookup { request: &request, authors: &authors };
            let mut found = search_id(&*services.rows, &id, &chain, location, &wanted, published).await;
            if let Some(event) = found.as_ref().ok().and_then(|events| events.first().cloned()) {
                found = masks_for_retry(&services, &service, version, &request, &event).await.and(found);
            }
            Completion::IdSearch(IdSearchResult { key, principal, request, reply, events: found })
        });
    }

    pub(in crate::worker) fn on_id_search(&mut self, journals: &mut Journals, search: IdSearchResult) {
        let IdSearchResult { key, principal, request, reply, events: found } = search;
        // A journal is not unloaded during a search.
        let Some(journal) = journals.get_open(&key) else { return };
        journal.is_searching_id = false;
        match found {
            Err(error) => reply.send(Err(error)),
            Ok(mut found) => {
                journal.redactions().apply_shared(found.as_mut_slice());
                self.decide_with_found(journal, (principal, request, reply), found);
            }
        }
        self.dispatch_held_inputs(journal);
        self.after_change(journal);
    }
}

/// Rule 9: reads the rows in the range, only along the chain, before the id counts as new.
async fn search_id(
    rows: &dyn Rows,
    id: &JournalId,
    chain: &Chain,
    location: IdLocation,
    wanted: &reading::RetryLookup<'_>,
    published: Seq,
) -> Result<Vec<Arc<Event>>, RequestError> {
    let range = match location {
        IdLocation::Memory(event) => return Ok(vec![event]),
        IdLocation::Store(after, last) => (after, last),
    };
    let found = match reading::find_in_journal(rows, id, chain, range, wanted).await {
        Ok(Some(event)) if event.seq < published => {
            let range = (event.seq, published);
            let limit = idempotency::LATER_EVENTS_MAX;
            let later = reading::read_events(rows, id, (chain, &Redactions::default()), range, limit).await;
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
    if idempotency::differs_under_masks(request, event, &centers.known_masks(service)) {
        versions::load(&*services.rows, &*services.runtime, centers)
            .await
            .map_err(|_| RequestError::Unknown)?;
        services
            .load_earlier_center(FormerLookup::MasksSince(version))
            .await
            .map_err(|_| RequestError::Unknown)?;
    }
    Ok(centers.known_masks(service))
}
