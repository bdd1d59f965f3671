//! A consult or conference in a session's status.

use holdfast_domain::session::OpenConsult;
use holdfast_domain::session::event::{ConsultTarget, Party};
use serde::Serialize;
use utoipa::ToSchema;

use crate::enums::ConsultModeJson;

/// A consult or conference that has not ended.
#[derive(Serialize, ToSchema)]
pub struct ConsultStatus<'a> {
    /// Its number: the `seq` of the request.
    consult: u64,
    mode: ConsultModeJson,
    state: ConsultState,
    /// The invited agent; null while a queue is searched.
    #[schema(required)]
    agent: Option<&'a str>,
    /// The invited queue.
    #[schema(required)]
    queue: Option<&'a str>,
    /// Who sent the invitation; null for an API key.
    #[schema(required)]
    from: Option<&'a str>,
    /// The colleague's party, once they have accepted.
    #[schema(required)]
    party: Option<u32>,
}

#[derive(Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
enum ConsultState {
    Waiting,
    Offered,
    Active,
}

impl<'a> ConsultStatus<'a> {
    /// The status of a consult in a session that has these parties.
    pub fn new(consult: &'a OpenConsult, parties: &[Party]) -> Self {
        let state = match (&consult.colleague, consult.active()) {
            (None, _) => ConsultState::Waiting,
            (Some(_), None) => ConsultState::Offered,
            (Some(_), Some(_)) => ConsultState::Active,
        };
        let party = consult.active().and_then(|colleague| {
            parties.iter().find(|party| party.agent.as_ref() == Some(&colleague.agent))
        });
        Self {
            consult: consult.seq.0,
            mode: consult.mode.into(),
            state,
            agent: consult.agent().map(|agent| agent.0.as_str()),
            queue: match &consult.target {
                ConsultTarget::Agent(_) => None,
                ConsultTarget::Queue(queue) => Some(queue),
            },
            from: consult.from.as_ref().map(|agent| agent.0.as_str()),
            party: party.map(|party| party.id.0),
        }
    }
}
