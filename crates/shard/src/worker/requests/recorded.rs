//! Requests to an archived conversation: a retry gets its original result, and anything new is rejected, unless
//! it is an amendment.

use holdfast_base::types::JournalId;
use holdfast_domain::session::Session;
use holdfast_domain::session::input::ActRequest;
use holdfast_history::{idempotency, reading};
use holdfast_shard_api::{Principal, Receipt, RequestError};

use super::Request;
use super::id_search::masks_for_retry;
use super::senders::authors;
use crate::worker::read::in_units;
use crate::worker::{Completion, Worker, WorkerServices};

impl Worker {
    pub(in crate::worker) fn serve_retry(
        &mut self,
        session: Session,
        parts: u32,
        (principal, request, reply): Request,
    ) {
        let services = self.services.clone();
        self.wait(async move {
            let found = original_result(&services, &session, parts, &principal, &request).await;
            reply.give(found.and_then(|receipt| {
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
    parts: u32,
    principal: &Principal,
    request: &ActRequest,
) -> Result<Option<Receipt>, RequestError> {
    let rows = &*services.rows;
    let id = JournalId::Session(session.id());
    let authors = authors(session, &principal.by, &request.by);
    let wanted = reading::Wanted { request, authors: &authors };
    let found = reading::find_recorded(rows, &id, parts, &wanted).await.map_err(|_| RequestError::Unknown)?;
    let Some(event) = found.filter(|_| in_units(session, principal)) else { return Ok(None) };
    let range = (event.seq, session.seq());
    let later = reading::recorded(rows, &id, parts, range, idempotency::LATER_EVENTS).await;
    let later = later.map_err(|_| RequestError::Unknown)?.into_iter();
    let masks = masks_for_retry(services, session.service(), session.config(), request, &event).await?;
    Ok(Some(idempotency::result(request, &event, later, &masks)?))
}
