//! Blocks the customer of a conversation: a channel's sender by address, and a web visitor by contact.

use axum::Json;
use holdfast_api_types::errors::Problem;
use holdfast_api_types::time::Moment;
use holdfast_config::center::parse_duration_ms;
use holdfast_store::addresses::Block;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::http::Body;
use crate::policy::{Caller, SessionPath};
use crate::resource::{Routes, handlers};

const DAY_MS: u64 = 24 * 3_600_000;
const DEFAULT_DURATION_MS: u64 = 7 * DAY_MS;
const MAX_DURATION_MS: u64 = 366 * DAY_MS;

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
        let (until, by) = block.map(|block| (Moment(block.until), block.blocked_by)).unzip();
        Self { blocked: until.is_some(), until, by }
    }
}

/// Get the block of a conversation's customer
#[utoipa::path(get, path = "/v1/sessions/{session}/block", tag = "contacts",
    responses((status = 200, body = BlockStatus), (status = 404, description = "no_session")))]
async fn get_block(caller: Caller, SessionPath(session): SessionPath) -> Result<Json<BlockStatus>, Problem> {
    Ok(Json(caller.block_of(session).await?.into()))
}

/// Block a conversation's customer
///
/// Closes the conversation if it is open. A channel then drops the sender's messages, and a web visitor's new
/// chats in this unit close at once. For the conversation's agents and for supervisors.
#[utoipa::path(put, path = "/v1/sessions/{session}/block", tag = "contacts", request_body = BlockCustomer,
    responses((status = 200, body = BlockStatus), (status = 404, description = "no_session"),
        (status = 409, description = "no_identifier"), (status = 422, description = "malformed_field")))]
async fn block_customer(
    caller: Caller,
    SessionPath(session): SessionPath,
    Body(body): Body<BlockCustomer>,
) -> Result<Json<BlockStatus>, Problem> {
    let duration_ms = body.length.map_or(Some(DEFAULT_DURATION_MS), |text| parse_duration_ms(&text));
    let duration_ms = duration_ms
        .filter(|duration_ms| (1_000..=MAX_DURATION_MS).contains(duration_ms))
        .ok_or_else(|| {
            Problem::malformed("for", "`for` must be a duration from 1s to 366d, such as \"12h\" or \"30d\".")
        })?;
    Ok(Json(caller.set_block(session, Some(duration_ms)).await?.into()))
}

/// Lift the block of a conversation's customer
#[utoipa::path(delete, path = "/v1/sessions/{session}/block", tag = "contacts",
    responses((status = 200, body = BlockStatus), (status = 404, description = "no_session"),
        (status = 409, description = "no_identifier")))]
async fn unblock_customer(
    caller: Caller,
    SessionPath(session): SessionPath,
) -> Result<Json<BlockStatus>, Problem> {
    Ok(Json(caller.set_block(session, None).await?.into()))
}
