//! Workbins, which list parked conversations. A personal workbin is open to its agent and to supervisors of
//! the agent's units, and a group workbin to the agents and supervisors of its unit. A removed workbin is
//! listed like a group's while it holds conversations.

use axum::Json;
use axum::extract::Path;
use axum::response::{IntoResponse, Response};
use holdfast_api_types::errors::Problem;
use holdfast_api_types::responses::session::RecordHead;
use holdfast_api_types::time::Moment;
use holdfast_base::limits::RECORDS_PAGE_MAX_AND_DEFAULT;
use holdfast_base::types::{SessionId, WorkbinId};
use holdfast_domain::session::Head;
use holdfast_shard_api::parking::Paging;
use serde::Serialize;
use utoipa::ToSchema;

use crate::http::Params;
use crate::policy::{Caller, Permission};
use crate::resource::{Routes, SharedState, handlers};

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
/// the personal workbins of the agents in those units. The workbin of a removed agent or group is listed as a
/// group workbin while it holds conversations.
#[utoipa::path(get, path = "/v1/workbins", tag = "workbins",
    params(("agents" = Option<String>, Query,
        description = "`none` omits colleagues' personal workbins; see `GET /v1/colleagues`")),
    responses((status = 200, body = WorkbinList)))]
async fn list_workbins(state: SharedState, caller: Caller, params: Params) -> Result<Response, Problem> {
    let center = state.center();
    caller.rights().require(Permission::OpenWorkbins)?;
    let groups = center.workbins.iter().filter(|(_, workbin)| caller.may_open_group(&workbin.unit));
    let groups = groups.map(|(name, workbin)| WorkbinSummary {
        workbin: name.clone(),
        title: workbin.title.as_deref().unwrap_or(name),
        personal: false,
        own: false,
    });
    let has_all = params.text("agents") != Some("none");
    let own = caller.rights().account();
    let personal = center
        .agents
        .iter()
        .filter(|(id, agent)| (has_all || own == Some(*id)) && caller.may_open_personal(id, agent));
    let personal = personal.map(|(id, agent)| WorkbinSummary {
        workbin: WorkbinId::Agent(id.clone()).to_string(),
        title: &agent.nick,
        personal: true,
        own: own == Some(id),
    });
    let mut workbins: Vec<_> = groups.chain(personal).collect();
    let orphans = caller.orphaned_workbins().await?;
    for orphan in &orphans {
        let title = match orphan {
            WorkbinId::Agent(id) => center.agents.get(id).map_or(&id.0, |agent| &agent.nick),
            WorkbinId::Group(name) => name,
        };
        let workbin = orphan.to_string();
        if workbins.iter().all(|listed| listed.workbin != workbin) {
            workbins.push(WorkbinSummary { workbin, title, personal: false, own: false });
        }
    }
    workbins.sort_by_key(|workbin| !workbin.own);
    Ok(Json(WorkbinList { workbins }).into_response())
}

/// List the conversations in a workbin
///
/// `workbin` is `agent:NAME` or the name of a group workbin. The list may lag by a moment. To resume a
/// conversation, pull it.
#[utoipa::path(get, path = "/v1/workbins/{workbin}", tag = "workbins",
    params(("limit" = Option<usize>, Query), ("cursor" = Option<String>, Query)),
    responses((status = 200, body = WorkbinPage),
        (status = 422, description = "no_target")))]
async fn show_workbin(caller: Caller, Path(name): Path<String>, params: Params) -> Result<Response, Problem> {
    caller.rights().require(Permission::OpenWorkbins)?;
    let page = caller.workbin_page(WorkbinId::parse(&name), paging(&params)?).await?;
    let entries = page.heads.iter().filter_map(|(session, head)| item(*session, head)).collect();
    Ok(Json(WorkbinPage { workbin: name, entries, cursor: page.cursor.as_deref() }).into_response())
}

pub(super) fn paging(params: &Params) -> Result<Paging, Problem> {
    let (max, default) = RECORDS_PAGE_MAX_AND_DEFAULT;
    let limit = params.number("limit")?.unwrap_or(default).clamp(1, max);
    Ok(Paging { limit, cursor: params.text("cursor").map(str::to_owned) })
}

fn item(session: SessionId, head: &Head) -> Option<WorkbinItem<'_>> {
    let parking = head.parking.as_deref()?;
    Some(WorkbinItem {
        session: session.to_string(),
        nick: &parking.customer_nick,
        service: &head.service,
        due: Moment(parking.due_at),
        unread: parking.is_woken_by_customer,
        head: RecordHead::new(session, head),
    })
}
