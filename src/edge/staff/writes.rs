//! Everything that staff change in a session: messages, notices, typing, userdata, leaving, removing, closing.

use std::sync::Arc;

use axum::extract::State;
use axum::response::Response;

use super::lookup;
use super::require_writer;
use crate::edge::ApiState;
use crate::edge::api::ops;
use crate::edge::auth::{Party, Session, Staff};
use crate::edge::http::{Body, Key};
use crate::json::content::rich;
use crate::json::errors::Problem;
use crate::json::responses::Written;
use crate::json::{acts, bodies};
use crate::session::input::Act;
use crate::types::{MessageId, SessionId};

type Result<T = Response> = std::result::Result<T, Problem>;
type Shares = State<Arc<ApiState>>;

/// A staff member or integration that may write, and where.
#[derive(Debug)]
pub struct Author {
    caller: Staff,
    session: SessionId,
}

impl axum::extract::FromRequestParts<Arc<ApiState>> for Author {
    type Rejection = Problem;

    async fn from_request_parts(
        parts: &mut axum::http::request::Parts,
        shared: &Arc<ApiState>,
    ) -> Result<Self> {
        let caller = Staff::from_request_parts(parts, shared).await?;
        let Session(session) = Session::from_request_parts(parts, shared).await?;
        require_writer(&caller.who)?;
        Ok(Self { caller, session })
    }
}

impl Author {
    /// Writes as this caller.
    pub async fn write(self, shared: &Arc<ApiState>, id: (MessageId, Option<u64>), act: Act) -> Result {
        let act = lookup::resolve_target(&shared.router.center(), &self.caller.who, act)?;
        ops::write(shared, self.caller.who, self.session, id, act).await
    }
}

/// Send a message
///
/// The response is sent once the message is durable and published. If there is no response, retry with the
/// same ID and the same `after`.
#[utoipa::path(post, path = "/v1/sessions/{session}/messages", tag = "writing", request_body = bodies::Send,
    params(("session" = String, Path)), security(("bearer" = [])),
    responses((status = 200, body = Written), (status = 409, description = "message_id_reused"),
        (status = 410, description = "session_closed"), (status = 503, description = "unknown: retry the request")))]
pub async fn send(
    State(shared): Shares,
    author: Author,
    key: Key,
    Body(mut body): Body<bodies::Send>,
) -> Result {
    let id = key.id(&shared, body.id.as_deref())?;
    let audience = acts::audience(body.to, body.audience.as_deref())?;
    let act = Act::Send { text: body.take_text()?, rich: rich(body.content, body.answer)?, audience };
    author.write(&shared, (id, body.after), act).await
}

/// Send a notice
#[utoipa::path(post, path = "/v1/sessions/{session}/notices", tag = "writing", request_body = bodies::Notice,
    params(("session" = String, Path)), security(("bearer" = [])), responses((status = 200, body = Written)))]
pub async fn notice(
    State(shared): Shares,
    author: Author,
    key: Key,
    Body(body): Body<bodies::Notice>,
) -> Result {
    let id = key.id(&shared, body.id.as_deref())?;
    author.write(&shared, (id, body.after), body.act()?).await
}

/// Send a typing indicator
#[utoipa::path(post, path = "/v1/sessions/{session}/typing", tag = "writing", request_body = bodies::Typing,
    params(("session" = String, Path)), security(("bearer" = [])), responses((status = 204)))]
pub async fn typing(State(shared): Shares, author: Author, Body(body): Body<bodies::Typing>) -> Result {
    ops::typing(&shared, author.caller.who, author.session, body.on.unwrap_or(true), body.preview).await
}

/// Change userdata
#[utoipa::path(post, path = "/v1/sessions/{session}/data", tag = "writing", request_body = bodies::Data,
    params(("session" = String, Path)), security(("bearer" = [])), responses((status = 200, body = Written)))]
pub async fn data(State(shared): Shares, author: Author, key: Key, Body(body): Body<bodies::Data>) -> Result {
    let id = key.id(&shared, body.id.as_deref())?;
    let act = Act::Data { set: body.set, remove: body.remove };
    author.write(&shared, (id, body.after), act).await
}

/// Leave the session
#[utoipa::path(post, path = "/v1/sessions/{session}/leave", tag = "writing", request_body = bodies::Leave,
    params(("session" = String, Path)), security(("bearer" = [])), responses((status = 200, body = Written)))]
pub async fn leave(
    State(shared): Shares,
    author: Author,
    key: Key,
    Body(body): Body<bodies::Leave>,
) -> Result {
    let id = key.id(&shared, body.id.as_deref())?;
    let act = acts::leave(body.then.as_deref())?;
    author.write(&shared, (id, None), act).await
}

/// End the chat
#[utoipa::path(post, path = "/v1/sessions/{session}/close", tag = "writing", request_body = bodies::Bare,
    params(("session" = String, Path)), security(("bearer" = [])), responses((status = 200, body = Written)))]
pub async fn close(
    State(shared): Shares,
    author: Author,
    key: Key,
    Body(body): Body<bodies::Bare>,
) -> Result {
    let id = key.id(&shared, body.id.as_deref())?;
    author.write(&shared, (id, None), Act::Close).await
}

/// Remove another party
#[utoipa::path(post, path = "/v1/sessions/{session}/parties/{party}/remove", tag = "writing",
    request_body = bodies::Bare, params(("session" = String, Path), ("party" = u32, Path)),
    security(("bearer" = [])), responses((status = 200, body = Written)))]
pub async fn remove(
    State(shared): Shares,
    author: Author,
    Party(party): Party,
    key: Key,
    Body(body): Body<bodies::Bare>,
) -> Result {
    let id = key.id(&shared, body.id.as_deref())?;
    author.write(&shared, (id, None), Act::Remove { party }).await
}
