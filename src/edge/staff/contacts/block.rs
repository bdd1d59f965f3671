//! Blocks the customer of a conversation: a channel's sender by address, and a web visitor by contact.

use axum::Json;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::access::ContactUser;
use super::errors::unavailable;
use crate::center::read_duration;
use crate::contact::Change;
use crate::edge::auth::Session;
use crate::edge::http::Body;
use crate::edge::resource::{Routes, handlers};
use crate::json::errors::{Code, Problem};
use crate::json::time::Moment;
use crate::session::event::{Actor, ChannelOrigin, EventKind};
use crate::session::input::{Act, ActRequest};
use crate::session::{Head, Refusal};
use crate::shard::api::{Principal, RequestError};
use crate::store::addresses::Block;
use crate::types::{MessageId, Seq, SessionId, Time};

const DAY: u64 = 24 * 3_600_000;
/// How long a block lasts unless the request says otherwise, in milliseconds.
const DEFAULT_LENGTH: u64 = 7 * DAY;
const LENGTH_MAX: u64 = 366 * DAY;

pub(super) fn routes() -> Routes {
    handlers![get_block, block_customer, unblock_customer]
}

/// A new block.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct BlockCustomer {
    /// How long it lasts, such as `12h` or `30d`. By default 7 days, and at most a year.
    #[serde(rename = "for")]
    length: Option<String>,
}

/// Whether a conversation's customer is blocked.
#[derive(Debug, Serialize, ToSchema)]
struct BlockStatus {
    blocked: bool,
    /// When the block expires.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    until: Option<Moment>,
    /// Who placed it, such as `agent:ann`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    by: Option<String>,
}

impl From<Option<Block>> for BlockStatus {
    fn from(block: Option<Block>) -> Self {
        let (until, by) = block.map(|block| (Moment(block.until), block.by)).unzip();
        Self { blocked: until.is_some(), until, by }
    }
}

/// Get the block of a conversation's customer
#[utoipa::path(get, path = "/v1/sessions/{session}/block", tag = "contacts",
    responses((status = 200, body = BlockStatus), (status = 404, description = "no_session")))]
async fn get_block(user: ContactUser, Session(session): Session) -> Result<Json<BlockStatus>, Problem> {
    let head = user.shared.router.summary(user.staff.who.clone(), session).await?.head;
    Ok(Json(current_block(&user, &head).await?.into()))
}

/// Block a conversation's customer
///
/// Closes the conversation if it is open. A channel then drops the sender's messages, and a web visitor's new
/// chats in this unit close at once. For the conversation's agents and for supervisors.
#[utoipa::path(put, path = "/v1/sessions/{session}/block", tag = "contacts", request_body = BlockCustomer,
    responses((status = 200, body = BlockStatus), (status = 404, description = "no_session"),
        (status = 409, description = "no_identifier"), (status = 422, description = "malformed_field")))]
async fn block_customer(
    user: ContactUser,
    Session(session): Session,
    Body(body): Body<BlockCustomer>,
) -> Result<Json<BlockStatus>, Problem> {
    let length = body.length.map_or(Some(DEFAULT_LENGTH), |text| read_duration(&text));
    let length = length.filter(|length| (1_000..=LENGTH_MAX).contains(length)).ok_or_else(|| {
        Problem::malformed("for", "`for` must be a duration from 1s to 366d, such as \"12h\" or \"30d\".")
    })?;
    let outcome = async {
        let block = set_block(&user, session, Some(user.shared.runtime.now().plus(length))).await?;
        close(&user, session).await.map(|()| block)
    };
    let event = user.staff.event("customer_block").object(session);
    Ok(Json(user.shared.audit_change(event, outcome).await?.into()))
}

/// Lift the block of a conversation's customer
#[utoipa::path(delete, path = "/v1/sessions/{session}/block", tag = "contacts",
    responses((status = 200, body = BlockStatus), (status = 404, description = "no_session"),
        (status = 409, description = "no_identifier")))]
async fn unblock_customer(
    user: ContactUser,
    Session(session): Session,
) -> Result<Json<BlockStatus>, Problem> {
    let event = user.staff.event("customer_unblock").object(session);
    Ok(Json(user.shared.audit_change(event, set_block(&user, session, None)).await?.into()))
}

/// Blocks the customer, or without `until` lifts the block. Returns the block that then applies.
async fn set_block(
    user: &ContactUser,
    session: SessionId,
    until: Option<Time>,
) -> Result<Option<Block>, Problem> {
    let head = user.shared.router.summary(user.staff.who.clone(), session).await?.head;
    let has_served = matches!(&user.staff.who.by, Actor::Staff(agent) if head.agents.contains(agent));
    if !has_served && !user.is_supervisor() {
        let detail = "Only the conversation's agents and supervisors may block or unblock its customer.";
        return Err(Problem { detail: detail.into(), ..Code::NotAllowed.into() });
    }
    if let Some(origin) = channel_origin(user, &head).await? {
        let block = until.map(|until| Block { until, by: user.staff.name() });
        let addresses = [vec![origin.address], origin.aliases].concat();
        user.router.set_block(&origin.name, &addresses, block).await?;
    } else {
        let change = Change::Block { conversation: user.router.contacts().conversation(&head), until };
        user.change(request_id(user), change).await.map_err(|problem| match problem.code {
            Code::NoContact => Code::NoIdentifier.into(),
            _ => problem,
        })?;
    }
    current_block(user, &head).await
}

async fn current_block(user: &ContactUser, head: &Head) -> Result<Option<Block>, Problem> {
    let now = user.shared.runtime.now();
    if let Some(origin) = channel_origin(user, head).await? {
        let flags = user.router.address_flags(&origin.name, &origin.address).await?;
        return Ok(flags.block.filter(|block| block.until > now));
    }
    let reader = user.router.contacts();
    let Some(link) = reader.link(head.id).await.map_err(unavailable)? else { return Ok(None) };
    let contact = reader.contact(link.contact).await.map_err(unavailable)?;
    let block = contact.as_ref().and_then(|contact| contact.block(&reader.conversation(head), &link, now));
    Ok(block.map(|block| Block { until: block.until, by: block.by.clone() }))
}

/// The channel and address of a conversation, which only its first event holds; `None` for a web chat.
async fn channel_origin(user: &ContactUser, head: &Head) -> Result<Option<ChannelOrigin>, Problem> {
    if head.channel.is_none() {
        return Ok(None);
    }
    let page = user.shared.router.page(user.staff.who.clone(), head.id, Seq(0), 1).await?;
    match page.events.first().map(|event| &event.what) {
        Some(EventKind::Created(init)) => Ok(init.channel.as_deref().cloned()),
        _ => Err(Code::Unknown.into()),
    }
}

/// Closes the chat in the caller's name, or in the system's if the caller has left it.
async fn close(user: &ContactUser, session: SessionId) -> Result<(), Problem> {
    let ask = |who: Principal| {
        let request = ActRequest { by: who.by.clone(), id: request_id(user), after: None, act: Act::Close };
        user.shared.router.ask(who, session, request)
    };
    let mut result = ask(user.staff.who.clone()).await;
    if matches!(result, Err(RequestError::Refused(Refusal::NotInSession | Refusal::NotAllowed))) {
        result = ask(Principal { by: Actor::System, roles: Vec::new(), units: Vec::new() }).await;
    }
    match result {
        Ok(_) | Err(RequestError::Refused(Refusal::Closed | Refusal::Stopped)) => Ok(()),
        Err(error) => Err(error.into()),
    }
}

/// These requests set a state, so a client's retry needs no id of its own.
fn request_id(user: &ContactUser) -> MessageId {
    MessageId(format!("block-{:032x}", user.shared.runtime.random()))
}
