//! Workbins, which list parked conversations. A personal workbin is open to its agent and to supervisors of
//! the agent's units, and a group workbin to the agents and supervisors of its unit.

use axum::Json;
use axum::extract::Path;
use axum::response::{IntoResponse, Response};
use serde::Serialize;
use utoipa::ToSchema;

use crate::center::{Agent, Center, StaffRole};
use crate::edge::auth::Staff;
use crate::edge::http::Params;
use crate::edge::resource::{Routes, SharedState, StaffBackend, handlers};
use crate::json::errors::{Code, Problem};
use crate::json::responses::session::RecordHead;
use crate::json::time::Moment;
use crate::limits::PAGE_RECORDS;
use crate::session::event::Actor;
use crate::session::{Head, Refusal};
use crate::shard::api::parking::Paging;
use crate::types::{AgentId, SessionId, WorkbinId};

pub(super) fn routes() -> Routes {
    handlers![list_workbins, show_workbin]
}

/// The workbins that the caller may open.
#[derive(Serialize, ToSchema)]
struct WorkbinList<'a> {
    workbins: Vec<WorkbinSummary<'a>>,
}

#[derive(Serialize, ToSchema)]
struct WorkbinSummary<'a> {
    /// `agent:NAME`, or the name of a group workbin.
    workbin: String,
    title: &'a str,
    /// Whether it belongs to one agent.
    personal: bool,
    /// Whether it is the caller's personal workbin.
    own: bool,
}

/// A page of a workbin.
#[derive(Serialize, ToSchema)]
struct WorkbinPage<'a> {
    workbin: String,
    /// Earliest due time first.
    entries: Vec<WorkbinItem<'a>>,
    /// The `cursor` of the next page; null on the last one.
    #[schema(required)]
    cursor: Option<&'a str>,
}

/// A conversation in a workbin.
#[derive(Serialize, ToSchema)]
struct WorkbinItem<'a> {
    session: String,
    /// The customer's nickname.
    nick: &'a str,
    service: &'a str,
    /// The due time, or when the customer wrote if it is unread.
    due: Moment,
    /// Whether the customer has written and the agent is being alerted.
    unread: bool,
    head: RecordHead<'a>,
}

/// List the caller's workbins
///
/// The caller's personal workbin comes first, then the group workbins of their units. Supervisors also get
/// the personal workbins of the agents in those units.
#[utoipa::path(get, path = "/v1/workbins", tag = "workbins",
    responses((status = 200, body = WorkbinList), (status = 409, description = "level_too_low")))]
async fn list_workbins(shared: SharedState, caller: Staff) -> Result<Response, Problem> {
    let center = shared.router.center();
    check_access(&center, &caller)?;
    let groups = center.workbins.iter().filter(|(_, workbin)| caller.who.units.contains(&workbin.unit));
    let groups = groups.map(|(name, workbin)| WorkbinSummary {
        workbin: name.clone(),
        title: workbin.title.as_deref().unwrap_or(name),
        personal: false,
        own: false,
    });
    let personal = center.agents.iter().filter(|(id, agent)| may_open_personal(&caller, id, agent));
    let personal = personal.map(|(id, agent)| WorkbinSummary {
        workbin: WorkbinId::Agent(id.clone()).to_string(),
        title: &agent.nick,
        personal: true,
        own: is_caller(&caller, id),
    });
    let mut workbins: Vec<_> = groups.chain(personal).collect();
    workbins.sort_by_key(|workbin| !workbin.own);
    Ok(Json(WorkbinList { workbins }).into_response())
}

/// List the conversations in a workbin
///
/// `workbin` is `agent:NAME` or the name of a group workbin. The list may lag by a moment. To resume a
/// conversation, pull it.
#[utoipa::path(get, path = "/v1/workbins/{workbin}", tag = "workbins",
    params(("limit" = Option<usize>, Query), ("cursor" = Option<String>, Query)),
    responses((status = 200, body = WorkbinPage), (status = 409, description = "level_too_low"),
        (status = 422, description = "no_target")))]
async fn show_workbin(
    router: StaffBackend,
    caller: Staff,
    Path(name): Path<String>,
    params: Params,
) -> Result<Response, Problem> {
    let (center, workbin) = (router.center(), WorkbinId::parse(&name));
    check_access(&center, &caller)?;
    let is_open = match &workbin {
        WorkbinId::Agent(id) => {
            center.agents.get(id).is_some_and(|agent| may_open_personal(&caller, id, agent))
        }
        WorkbinId::Group(name) => {
            center.workbins.get(name).is_some_and(|workbin| caller.who.units.contains(&workbin.unit))
        }
    };
    if !is_open {
        let detail = "There is no such workbin, or it is not open to you. `GET /v1/workbins` lists yours.";
        return Err(Problem::field(Code::NoTarget, "workbin", detail));
    }
    let page = router.workbin(workbin, caller.who.units, paging(&params)?).await?;
    let entries = page.heads.iter().filter_map(|(session, head)| item(*session, head)).collect();
    Ok(Json(WorkbinPage { workbin: name, entries, cursor: page.cursor.as_deref() }).into_response())
}

/// The checks that workbins and threads share.
pub(super) fn check_access(center: &Center, caller: &Staff) -> Result<(), Problem> {
    if !caller.is(StaffRole::Agent) && !caller.is(StaffRole::Supervisor) {
        return Err(Code::NotAllowed.into());
    }
    if center.level < 3 { Err(Refusal::LevelTooLow { required: 3 }.into()) } else { Ok(()) }
}

/// The parameters `limit` and `cursor`.
pub(super) fn paging(params: &Params) -> Result<Paging, Problem> {
    let (max, default) = PAGE_RECORDS;
    let limit = params.number("limit")?.unwrap_or(default).clamp(1, max);
    Ok(Paging { limit, cursor: params.text("cursor").map(str::to_owned) })
}

fn is_caller(caller: &Staff, agent: &AgentId) -> bool {
    matches!(&caller.who.by, Actor::Staff(own) if own == agent)
}

fn may_open_personal(caller: &Staff, id: &AgentId, agent: &Agent) -> bool {
    let supervises =
        caller.is(StaffRole::Supervisor) && agent.units.iter().any(|unit| caller.who.units.contains(unit));
    agent.roles.contains(&StaffRole::Agent) && (supervises || is_caller(caller, id))
}

fn item(session: SessionId, head: &Head) -> Option<WorkbinItem<'_>> {
    let parking = head.parking.as_deref()?;
    Some(WorkbinItem {
        session: session.to_string(),
        nick: &parking.nick,
        service: &head.service,
        due: Moment(parking.due),
        unread: parking.unread,
        head: RecordHead::new(session, head),
    })
}
