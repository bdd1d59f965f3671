//! The request body that takes a conversation without an offer.

use holdfast_base::types::AgentId;
use holdfast_domain::session::event;
use holdfast_domain::session::input::Act;
use serde::Deserialize;
use utoipa::ToSchema;

use super::{ActBody, ParsedAct};

/// Take a conversation from a queue, a workbin or another agent.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Pull {
    /// The caller's idempotency ID for this request.
    pub id: Option<String>,
    /// The agent who has the conversation. A supervisor must name them to take it over.
    pub from: Option<String>,
}

impl ActBody for Pull {
    fn into_act(self) -> ParsedAct {
        let pull = event::Pull { expected_agent: self.from.map(AgentId), ..event::Pull::default() };
        ParsedAct { id: self.id, after: None, act: Ok(Act::Pull(pull)) }
    }
}
