//! Requests to an archived conversation: a retry gets its original result, and anything new is rejected, unless
//! it is an amendment.

use holdfast_base::types::JournalId;
use holdfast_domain::session::Session;
use holdfast_domain::session::input::ActRequest;
use holdfast_history::{idempotency, reading};
use holdfast_shard_api::{Principal, Receipt, RequestError};

use super::Request;
use super::id_search::masks_for_retry;
use super::senders::possible_authors;
use crate::worker::read::is_in_unit;
use crate::worker::{Completion, Worker, WorkerServices};

impl Worker {
    pub(in crate::worker) fn serve_retry(
        &mut self,
        session: Session,
        part_count: u32,
        (principal, request, reply): Request,
    ) {
        let services = self.services.clone();
        self.spawn_completion(async move {
            let found = original_result(&services, &session, part_count, &principal, &request).await;
            reply.send(found.and_then(|receipt| {
                receipt.ok_or_else(|| session.rejection_after_close(&request.act).into())
            }));
            Completion::Nothing
        });
    }
}

/// The result of the request's first attempt; `None` if the record has no event with its id.
pub(in crate::worker) async fn original_result(
    services: &WorkerServices,
    session: &Session,
    part_count: u32,
    principal: &Principal,
    request: &ActRequest,
) -> Result<Option<Receipt>, RequestError> {
    let rows = &*services.rows;
    let id = JournalId::Session(session.id());
    let authors = possible_authors(session, &principal.by, &request.by);
    let wanted = reading::RetryLookup { request, authors: &authors };
    let found =
        reading::find_in_record(rows, &id, part_count, &wanted).await.map_err(|_| RequestError::Unknown)?;
    let Some(event) = found.filter(|_| is_in_unit(session, principal)) else { return Ok(None) };
    let range = (event.seq, session.seq());
    let later = reading::read_record_page(rows, &id, part_count, range, idempotency::LATER_EVENTS_MAX).await;
    let later = later.map_err(|_| RequestError::Unknown)?.into_iter();
    let masks =
        masks_for_retry(services, session.service(), session.config_version(), request, &event).await?;
    Ok(Some(idempotency::retry_result(request, &event, later, &masks)?))
}
