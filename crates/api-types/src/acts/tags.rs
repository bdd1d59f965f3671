//! The request body that changes the tags of a conversation.

use holdfast_domain::session::event::{TagChange, TagScope};
use holdfast_domain::session::input::Act;
use serde::Deserialize;
use utoipa::ToSchema;

use super::{ActBody, ParsedAct};

/// Add and remove tags.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Tags {
    /// The caller's idempotency ID for this request.
    pub id: Option<String>,
    /// Names of tags that `GET /v1/choices` lists.
    #[serde(default)]
    pub add: Vec<String>,
    /// Names of tags to remove.
    #[serde(default)]
    pub remove: Vec<String>,
}

impl ActBody for Tags {
    fn into_act(self) -> ParsedAct {
        let change = TagChange { scope: TagScope::Conversation, add: self.add, remove: self.remove };
        ParsedAct { id: self.id, after: None, act: Ok(Act::ChangeTags(change)) }
    }
}
