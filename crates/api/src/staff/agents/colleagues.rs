//! The state, load and skills of colleagues, from which an agent chooses whom to invite.

use std::collections::BTreeMap;

use serde::Serialize;
use utoipa::ToSchema;

use crate::center::Agent;
use crate::json::responses::board::AgentRowState;
use crate::shard::api::overview::{AgentOverview, Overview};
use crate::staff::board::agent_state;
use crate::types::AgentId;

/// A colleague's availability, which may be two seconds old. Only the board has the reason for a state.
#[derive(Serialize, ToSchema)]
pub(super) struct ColleagueStatus<'a> {
    state: AgentRowState,
    /// The capacity in use: the weights of offers, conversations, consults and external work.
    load: u32,
    capacity: u32,
    /// Levels from 1 to 5, by skill.
    skills: &'a BTreeMap<String, u8>,
}

impl<'a> ColleagueStatus<'a> {
    pub(super) fn new(name: &AgentId, agent: &'a Agent, all: &'a Overview) -> Self {
        let line = all.agents.binary_search_by(|line| line.agent.cmp(name)).ok().map(|at| &all.agents[at]);
        Self {
            state: agent_state(name, line, all),
            load: line.map_or(0, AgentOverview::load),
            capacity: agent.capacity,
            skills: &agent.skills,
        }
    }
}
