//! What public and staff routes do in the same way, given who asks. Never verifies who that is.

use std::sync::Arc;

use axum::Json;
use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};

use crate::edge::ApiState;
use crate::edge::http::meter::Sent;
use crate::json::errors::Problem;
use crate::json::responses::Written;
use crate::session::input::{Act, ActRequest};
use crate::session::refusal::Refusal;
use crate::shard::api::{Principal, RequestError};
use crate::types::{MessageId, Seq, SessionId};

/// One write: asks, waits for its publication, and answers what it came to.
pub async fn write(
    shared: &Arc<ApiState>,
    who: Principal,
    session: SessionId,
    id: (MessageId, Option<u64>),
    act: Act,
) -> Result<Response, Problem> {
    let (id, after) = id;
    let ask = ActRequest { by: who.by.clone(), id: id.clone(), after: after.map(Seq), act };
    let sent = Sent::begin(&shared.runtime);
    let answer = shared.router.ask(who, session, ask).await.map_err(Problem::from);
    sent.answered(answer.as_ref().map_or_else(|problem| problem.code.spec().status, |_| 200));
    let receipt = answer?;
    Ok(Json(Written::new(&id, None, &receipt)).into_response())
}

/// Typing: never stored, so there is nothing to tell but that it was heard.
pub async fn typing(
    shared: &Arc<ApiState>,
    who: Principal,
    session: SessionId,
    on: bool,
    preview: Option<String>,
) -> Result<Response, Problem> {
    let id = MessageId("typing".into());
    let ask = ActRequest { by: who.by.clone(), id, after: None, act: Act::Typing { on, preview } };
    match shared.router.ask(who, session, ask).await {
        // Typing too fast harms nobody: it is only not shown.
        Ok(_) | Err(RequestError::Refused(Refusal::TooFast { .. })) => {
            Ok(StatusCode::NO_CONTENT.into_response())
        }
        Err(error) => Err(error.into()),
    }
}
