//! Submits the act of an authenticated caller, for both listeners.

use std::sync::Arc;

use axum::Json;
use axum::response::{IntoResponse, Response};

use crate::edge::ApiState;
use crate::edge::http::meter::Sent;
use crate::json::errors::Problem;
use crate::json::responses::Written;
use crate::session::input::{Act, ActRequest};
use crate::shard::api::{Principal, capacity};
use crate::types::{MessageId, Seq, SessionId};

/// Submits an act, and responds with its receipt once it is published.
pub async fn write(
    shared: &Arc<ApiState>,
    who: Principal,
    session: SessionId,
    id: (MessageId, Option<u64>),
    act: Act,
) -> Result<Response, Problem> {
    let (id, after) = id;
    let request = ActRequest { by: who.by.clone(), id: id.clone(), after: after.map(Seq), act };
    let sent = Sent::begin(&shared.runtime);
    let result = capacity::ask(&*shared.router, who, session, request).await.map_err(Problem::from);
    sent.answered(result.as_ref().map_or_else(|problem| problem.code.spec().status, |_| 200));
    let receipt = result?;
    Ok(Json(Written::new(&id, None, &receipt)).into_response())
}
