//! Submits the act of an authenticated caller, for both listeners.

use std::sync::Arc;

use axum::Json;
use axum::response::{IntoResponse, Response};
use holdfast_api_types::errors::Problem;
use holdfast_api_types::responses::Written;
use holdfast_base::types::{MessageId, Seq, SessionId};
use holdfast_domain::session::input::{Act, ActRequest};
use holdfast_shard_api::Principal;

use crate::http::meter::WriteTimer;
use crate::policy::ApiState;

/// Submits an act, and responds with its receipt once it is published.
pub async fn submit_act(
    state: &Arc<ApiState>,
    principal: Principal,
    session: SessionId,
    id: (MessageId, Option<u64>),
    act: Act,
) -> Result<Response, Problem> {
    let (id, after) = id;
    let request = ActRequest { by: principal.by.clone(), id: id.clone(), known_seq: after.map(Seq), act };
    let timer = WriteTimer::start(&state.runtime).with_id(&id);
    let result = state.sessions().perform(principal, session, request).await.map_err(Problem::from);
    timer.finish(result.as_ref().err());
    let receipt = result?;
    Ok(Json(Written::new(&id, None, &receipt)).into_response())
}
