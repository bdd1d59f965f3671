//! An agent's work on an interaction: conclude, transfer, note, disposition; and a bot's turn that is answered later.

use std::sync::Arc;

use axum::extract::{Path, State};
use axum::response::Response;

use super::require_writer;
use super::writes::Author;
use crate::edge::ApiState;
use crate::edge::api::ops;
use crate::edge::auth::Staff;
use crate::edge::http::{Body, Key};
use crate::json::errors::Problem;
use crate::json::responses::Written;
use crate::json::{acts, bodies};
use crate::session::input::Act;
use crate::types::{PartyId, Seq, SessionId};

type Result = std::result::Result<Response, Problem>;
type Shares = State<Arc<ApiState>>;

/// Complete wrap-up
///
/// Closes the chat if it is still open and no other agent is in it. Also works after the customer has left.
#[utoipa::path(post, path = "/v1/sessions/{session}/conclude", tag = "work", request_body = bodies::Conclude,
    params(("session" = String, Path)), security(("bearer" = [])), responses((status = 200, body = Written)))]
pub async fn conclude(
    State(shared): Shares,
    author: Author,
    key: Key,
    Body(body): Body<bodies::Conclude>,
) -> Result {
    let id = key.id(&shared, body.id.as_deref())?;
    author.write(&shared, (id, None), Act::Conclude { disposition: body.disposition, note: body.note }).await
}

/// Transfer to an agent or a queue
#[utoipa::path(post, path = "/v1/sessions/{session}/transfer", tag = "work", request_body = bodies::Transfer,
    params(("session" = String, Path)), security(("bearer" = [])), responses((status = 200, body = Written)))]
pub async fn transfer(
    State(shared): Shares,
    author: Author,
    key: Key,
    Body(body): Body<bodies::Transfer>,
) -> Result {
    let id = key.id(&shared, body.id.as_deref())?;
    let act = acts::transfer(body.agent.as_deref(), body.queue.as_deref())?;
    author.write(&shared, (id, None), act).await
}

/// Write a note
#[utoipa::path(post, path = "/v1/sessions/{session}/notes", tag = "work", request_body = bodies::Note,
    params(("session" = String, Path)), security(("bearer" = [])), responses((status = 200, body = Written)))]
pub async fn note(State(shared): Shares, author: Author, key: Key, Body(body): Body<bodies::Note>) -> Result {
    let id = key.id(&shared, body.id.as_deref())?;
    author.write(&shared, (id, None), Act::Note { text: body.text }).await
}

/// Set the disposition
#[utoipa::path(post, path = "/v1/sessions/{session}/disposition", tag = "work", request_body = bodies::Disposition,
    params(("session" = String, Path)), security(("bearer" = [])), responses((status = 200, body = Written)))]
pub async fn disposition(
    State(shared): Shares,
    author: Author,
    key: Key,
    Body(body): Body<bodies::Disposition>,
) -> Result {
    let id = key.id(&shared, body.id.as_deref())?;
    author.write(&shared, (id, None), Act::Disposition { code: body.code }).await
}

/// Send the deferred response to a bot turn that was accepted with `202`
///
/// The ID is the turn's `webhook-id`. A response to a finished turn is ignored and returns the same result.
#[utoipa::path(post, path = "/v1/turns/{turn}", tag = "work", request_body = bodies::BotTurn,
    params(("turn" = String, Path)), security(("bearer" = [])), responses((status = 200, body = Written)))]
pub async fn turn(
    State(shared): Shares,
    Path(asked): Path<String>,
    caller: Staff,
    key: Key,
    Body(body): Body<bodies::BotTurn>,
) -> Result {
    require_writer(&caller.who)?;
    let wants = || Problem::malformed("turn", "`turn` must be the `webhook-id` of the original request.");
    let (session, party, seq) = turn_of(&asked).ok_or_else(wants)?;
    let id = key.id(&shared, None)?;
    let (acts, done) = body.acts()?;
    ops::write(&shared, caller.who, session, (id, None), Act::Turn { party, seq, acts, done }).await
}

/// `SESSION.PARTY.SEQ`.
fn turn_of(turn: &str) -> Option<(SessionId, PartyId, Seq)> {
    let mut parts = turn.split('.');
    let (session, party, seq) = (parts.next()?, parts.next()?, parts.next()?);
    let whole = parts.next().is_none();
    whole.then_some((SessionId::parse(session)?, PartyId(party.parse().ok()?), Seq(seq.parse().ok()?)))
}
