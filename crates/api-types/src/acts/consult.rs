//! The request bodies that start and end a consult.

use holdfast_base::types::{AgentId, ConsultMode, Seq};
use holdfast_domain::session::event::{self, ConsultTarget};
use holdfast_domain::session::input::Act;
use serde::Deserialize;
use utoipa::ToSchema;

use super::{ActBody, ParsedAct};
use crate::enums::ConsultModeJson;
use crate::errors::Problem;

/// Invite a colleague, by name or from a queue.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Consult {
    /// The caller's idempotency ID for this request.
    pub id: Option<String>,
    /// The colleague's sign-in name.
    pub agent: Option<String>,
    /// The queue's name.
    pub queue: Option<String>,
    /// `consult` by default.
    pub mode: Option<ConsultModeJson>,
    /// A note for the colleague.
    pub note: Option<String>,
}

impl ActBody for Consult {
    fn into_act(self) -> ParsedAct {
        let target = match (self.agent, self.queue) {
            (Some(agent), None) => Ok(ConsultTarget::Agent(AgentId(agent))),
            (None, Some(queue)) => Ok(ConsultTarget::Queue(queue)),
            _ => Err(Problem::malformed("agent", "A consult needs exactly one of `agent` and `queue`.")),
        };
        let mode = self.mode.map_or(ConsultMode::Consult, Into::into);
        let note = self.note;
        let act = target
            .map(|target| Act::Consult(event::Consult { target, mode, note, is_agent_available: false }));
        ParsedAct { id: self.id, after: None, act }
    }
}

/// Cancel or end a consult or conference.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct EndConsult {
    /// The caller's idempotency ID for this request.
    pub id: Option<String>,
    /// The `seq` of the `consult_requested` event.
    pub consult: u64,
}

impl ActBody for EndConsult {
    fn into_act(self) -> ParsedAct {
        ParsedAct { id: self.id, after: None, act: Ok(Act::EndConsult { consult_seq: Seq(self.consult) }) }
    }
}
