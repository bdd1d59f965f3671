//! Requests to an archived conversation: a retry gets its original result, and anything new is rejected.

use super::Request;
use super::senders::authors;
use crate::session::{Refusal, Session};
use crate::shard::api::RequestError;
use crate::shard::history::{idempotency, reading};
use crate::shard::worker::read::in_units;
use crate::shard::worker::{Completion, Worker};
use crate::types::JournalId;

impl Worker {
    pub(in crate::shard::worker) fn serve_retry(
        &mut self,
        session: Session,
        parts: u32,
        (who, request, reply): Request,
    ) {
        let (rows, id) = (self.shared.rows.clone(), JournalId::Session(session.id()));
        let masks = self.shared.centers.masks_since(session.service(), session.config(), false);
        let result = async move {
            let authors = authors(&session, &who.by, &request.by);
            let wanted = reading::Wanted { ask: &request, authors: &authors };
            let found = reading::find_recorded(&*rows, &id, parts, &wanted).await;
            let found = found.map_err(|_| RequestError::Unknown)?;
            let event = found.filter(|_| in_units(&session, &who)).ok_or(Refusal::Stopped)?;
            let range = (event.seq, session.seq());
            let later = reading::recorded(&*rows, &id, parts, range, idempotency::LATER_EVENTS).await;
            let later = later.map_err(|_| RequestError::Unknown)?.into_iter();
            idempotency::result(&request, &event, later, masks.as_deref()).map_err(RequestError::from)
        };
        self.wait(async move {
            reply.give(result.await);
            Completion::Nothing
        });
    }
}
