//! The staff API, for agents, supervisors and integrations: one module per resource. Handlers get their
//! data from [`super::policy`].

pub mod admin;
pub(super) mod agents;
pub mod board;
pub(super) mod contacts;
mod follow_ups;
pub(super) mod inbox;
pub(super) mod knowledge;
pub mod lookup;
pub mod records;
mod responses;
pub mod search;
pub(crate) mod sessions;
pub mod sign_in;
pub mod statistics;
mod threads;
mod webhooks;
mod workbins;

use holdfast_base::types::{Audience, Role};
use holdfast_conversation::session::event::Actor;
use holdfast_conversation::session::input::Act;
use holdfast_outbound::json::acts;
use holdfast_outbound::json::errors::{Code, Problem};
use holdfast_shard_api::api::Principal;

use super::ApiState;
use super::http::layers::Surface;
use super::resource::Routes;
use crate::policy::{Permission, Rights};
pub use sessions::redact::repeat_redaction;

/// The routes of the staff API.
pub fn routes() -> Routes {
    sign_in::routes()
        .merge(admin::routes())
        .merge(agents::routes())
        .merge(board::routes())
        .merge(super::channels::status::routes())
        .merge(sessions::routes())
        .merge(contacts::routes())
        .merge(follow_ups::routes())
        .merge(inbox::routes())
        .merge(records::routes())
        .merge(statistics::routes())
        .merge(knowledge::routes())
        .merge(threads::routes())
        .merge(webhooks::routes())
        .merge(workbins::routes())
        .merge(responses::routes())
        .merge(super::acts::routes(Surface::Staff))
}

/// Every write to a session requires the role agent or supervisor.
pub fn require_writer(who: &Principal) -> Result<(), Problem> {
    Rights::at_least(who).require(Permission::Write)
}

/// The act with which a staff member joins a session. Only a supervisor may join silently.
pub fn join_act(
    who: &Principal,
    shared: &ApiState,
    r#as: &str,
    audience: Option<&str>,
) -> Result<Act, Problem> {
    let Actor::Staff(agent) = &who.by else {
        return Err(Problem { detail: "only signed-in staff can join".into(), ..Code::NotAllowed.into() });
    };
    let (role, needs) = match r#as {
        "agent" => (Role::Agent, Permission::JoinAsAgent),
        "supervisor" => (Role::Supervisor, Permission::Monitor),
        _ => return Err(Problem::malformed("as", "`as` must be one of agent, supervisor")),
    };
    let audience = acts::audience(None, audience)?;
    let silent = audience == Audience::Supervisors;
    let center = shared.center();
    let known = center.agents.get(agent);
    Rights::new(&center, who).require(needs)?;
    if silent && role != Role::Supervisor {
        return Err(Code::NotAllowed.into());
    }
    let nick = known.map(|known| known.nick.clone());
    Ok(Act::Join {
        role,
        nick: nick.unwrap_or_else(|| agent.0.clone()),
        agent: Some(agent.clone()),
        audience,
        holder: None,
    })
}
