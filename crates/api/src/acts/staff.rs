//! What staff need to write to a session or to join it, over HTTP and on the socket.

use holdfast_api_types::acts;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::types::{Audience, Role};
use holdfast_domain::session::event::Actor;
use holdfast_domain::session::input::Act;
use holdfast_shard_api::Principal;

use crate::policy::{ApiState, Permission, Rights};

/// Every write to a session requires the role agent or supervisor.
pub fn require_writer(principal: &Principal) -> Result<(), Problem> {
    Rights::minimal(principal).require(Permission::Write)
}

/// The act with which a staff member joins a session. Only a supervisor may join silently.
pub fn join_act(
    principal: &Principal,
    state: &ApiState,
    r#as: &str,
    audience: Option<&str>,
) -> Result<Act, Problem> {
    let Actor::Staff(agent) = &principal.by else {
        return Err(Problem { detail: "only signed-in staff can join".into(), ..Code::NotAllowed.into() });
    };
    let (role, permission) = match r#as {
        "agent" => (Role::Agent, Permission::JoinAsAgent),
        "supervisor" => (Role::Supervisor, Permission::Monitor),
        _ => return Err(Problem::malformed("as", "`as` must be one of agent, supervisor")),
    };
    let audience = acts::parse_audience(None, audience)?;
    let silent = audience == Audience::Supervisors;
    let center = state.center();
    let known = center.agents.get(agent);
    Rights::new(&center, principal).require(permission)?;
    if silent && role != Role::Supervisor {
        return Err(Code::NotAllowed.into());
    }
    let nick = known.map(|known| known.nick.clone());
    Ok(Act::Join {
        role,
        nick: nick.unwrap_or_else(|| agent.0.clone()),
        agent: Some(agent.clone()),
        audience,
        invitation_holder: None,
    })
}
