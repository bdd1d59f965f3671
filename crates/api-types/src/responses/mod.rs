//! Response bodies that several routes or the WebSocket share. The doc comments are public API documentation.

pub mod board;
pub mod channel;
pub mod inbox;
mod reply;
pub mod routing;
pub mod search;
pub mod session;

use holdfast_base::types::{MessageId, SessionId};
use holdfast_shard_api::Receipt;
use serde::{Serialize, Serializer};
use utoipa::ToSchema;

use crate::enums::StaffRoleJson;
use crate::time::Moment;

/// The acknowledgement of a write.
#[derive(Debug, Serialize, ToSchema)]
pub struct Written<'a> {
    /// The caller's ID, or a generated one.
    pub id: &'a str,
    /// The session, on sockets that carry several.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false, value_type = Option<String>)]
    pub session: Option<AsDisplay<SessionId>>,
    /// Seq of its first event.
    pub seq: u64,
    /// That event's time.
    pub at: Moment,
    /// Whether this write is a duplicate of an accepted one.
    pub repeated: bool,
    /// The party created by a join.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub party: Option<u32>,
    /// Number of masked values, such as card numbers. Absent if there were none.
    #[serde(skip_serializing_if = "is_zero")]
    pub masked: u32,
}

impl<'a> Written<'a> {
    /// The acknowledgement for a receipt.
    #[must_use]
    pub fn new(id: &'a MessageId, session: Option<SessionId>, receipt: &Receipt) -> Self {
        Self {
            id: &id.0,
            session: session.map(AsDisplay),
            seq: receipt.seq.0,
            at: Moment(receipt.at),
            repeated: receipt.is_duplicate,
            party: receipt.added_party.map(|party| party.0),
            masked: receipt.masked_count,
        }
    }
}

const fn is_zero(count: &u32) -> bool {
    *count == 0
}

/// Serializes a value as its `Display` text, without allocating.
#[derive(Clone, Copy, Debug)]
pub struct AsDisplay<T>(pub T);

impl<T: std::fmt::Display> Serialize for AsDisplay<T> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(&self.0)
    }
}

/// The result of creating or joining a session.
#[derive(Debug, Serialize, ToSchema)]
pub struct Entered {
    pub session: String,
    /// The customer's party.
    pub party: u32,
    /// The customer's token for this session.
    pub token: String,
    /// Seq of the first event that the request produced.
    pub seq: u64,
    pub expires_at: Moment,
    /// Whether this request is a duplicate of an accepted one.
    pub repeated: bool,
    /// Number of masked values, such as card numbers. Absent if there were none.
    #[serde(skip_serializing_if = "is_zero")]
    pub masked: u32,
}

/// An invitation for a customer.
#[derive(Debug, Serialize, ToSchema)]
pub struct Invited {
    pub session: String,
    /// The token that the customer joins with.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub invitation: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub expires_at: Option<Moment>,
    /// Whether this request is a duplicate of an accepted one.
    pub repeated: bool,
    /// Number of masked values, such as card numbers. Absent if there were none.
    #[serde(skip_serializing_if = "is_zero")]
    pub masked: u32,
}

/// The response to a sign-in.
#[derive(Serialize, ToSchema)]
pub struct SignedIn {
    /// The bearer token.
    pub token: String,
    /// The agent's sign-in name.
    pub agent: String,
    /// The name that customers see.
    pub nick: String,
    pub device: String,
    pub roles: Vec<StaffRoleJson>,
    pub expires_at: Moment,
    /// Present and true after a sign-in with a temporary password. The token then permits only
    /// `POST /v1/agents/me/password` and signing out.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub must_change_password: Option<bool>,
}

/// The result of changing a versioned document.
#[derive(Serialize, ToSchema)]
pub struct NewVersion {
    /// The active version.
    pub version: u64,
    /// Effects that may be unintended.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub warnings: Vec<String>,
}
