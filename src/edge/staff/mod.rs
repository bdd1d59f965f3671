//! The staff API: what agents, supervisors and integrations do. Every handler parses, calls the router and renders. Roles
//! are checked here, membership in a session and units by the `SessionRouter`.

pub mod board;
pub mod choices;
pub mod me;
pub mod named;
pub mod offers;
pub mod providers;
pub mod reading;
pub mod records;
pub mod responses;
pub mod sessions;
pub mod sign_in;
pub(super) mod through;
pub mod work;
pub mod writes;
pub mod ws;

use std::sync::Arc;

use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::ApiState;
use super::files::staff as files;
use crate::center::StaffRole;
use crate::json::acts;
use crate::json::errors::{Code, Problem};
use crate::session::event::Actor;
use crate::session::input::Act;
use crate::shard::api::Principal;
use crate::types::{Audience, Role};

/// The routes of the staff API, with their description.
#[must_use]
pub fn routes() -> OpenApiRouter<Arc<ApiState>> {
    OpenApiRouter::new()
        .routes(routes!(sign_in::sign_in))
        .routes(routes!(providers::ways))
        .routes(routes!(providers::renew))
        .routes(routes!(
            providers::identities::show_identity,
            providers::identities::bind_identity,
            providers::identities::unbind_identity
        ))
        .routes(routes!(sign_in::sign_out))
        .routes(routes!(board::show))
        .routes(routes!(choices::list))
        .routes(routes!(me::show))
        .routes(routes!(me::state))
        .routes(routes!(me::events))
        .routes(routes!(ws::socket))
        .routes(routes!(offers::accept))
        .routes(routes!(offers::decline))
        .routes(routes!(sessions::create))
        .routes(routes!(sessions::invite))
        .routes(routes!(sessions::join))
        .routes(routes!(sessions::show))
        .routes(routes!(writes::send))
        .routes(routes!(writes::notice))
        .routes(routes!(writes::typing))
        .routes(routes!(writes::data))
        .routes(routes!(writes::leave))
        .routes(routes!(writes::close))
        .routes(routes!(writes::remove))
        .routes(routes!(work::conclude))
        .routes(routes!(work::transfer))
        .routes(routes!(work::note))
        .routes(routes!(work::disposition))
        .routes(routes!(work::turn))
        .routes(routes!(files::limits, files::upload))
        .routes(routes!(files::link, files::remove))
        .routes(routes!(super::api::files::download))
        .routes(routes!(reading::events))
        .routes(routes!(reading::transcript))
        .routes(routes!(records::list))
        .routes(routes!(records::show))
        .routes(routes!(records::transcript))
        .routes(routes!(responses::list, responses::change))
        .routes(routes!(
            responses::entries::list_entries,
            responses::entries::put_entry,
            responses::entries::delete_entry
        ))
        .routes(routes!(responses::send_file))
}

/// What a staff member asks for who enters a session; coaching and silence are a supervisor's.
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
        "agent" => (Role::Agent, StaffRole::Agent),
        "supervisor" => (Role::Supervisor, StaffRole::Supervisor),
        _ => return Err(Problem::malformed("as", "`as` must be one of agent, supervisor")),
    };
    let audience = acts::audience(None, audience)?;
    let silent = audience == Audience::Supervisors;
    let center = shared.router.center();
    let known = center.agents.get(agent);
    // A bot comes by offers alone: here it would pass for a person.
    let is_bot = known.is_some_and(|known| known.is_bot);
    if is_bot || !who.roles.contains(&needs) || silent && role != Role::Supervisor {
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
