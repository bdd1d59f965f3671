//! The board, the staff socket, workbins and threads, each limited to what the caller may see.

use std::sync::Arc;

use axum::Json;
use axum::response::{IntoResponse as _, Response};
use holdfast_api_types::errors::{Code, Problem};
use holdfast_api_types::responses::board::Board;
use holdfast_audit::Outcome;
use holdfast_base::types::{AgentId, WorkbinId};
use holdfast_config::center::{Agent, StaffRole};
use holdfast_shard_api::parking::Paging;
use holdfast_shard_api::{Principal, RecordPage};

use super::boards::today;
use super::boards::view::{CallerView, recent_overview};
use super::inbox_counts::UnattendedCache;
use super::initiator::Initiator;
use super::{BoardFeed, Caller, Permission, Roster, SessionPermit, latest_follow_up_count, orphans};

impl Caller {
    /// Records the read of a list that clients poll.
    pub(super) fn audit_list(&self, list: impl ToString) {
        self.state.audit_hourly(&self.audit_event("record_list").object(list), Outcome::Done);
    }

    /// The part of the live board that the caller may see.
    pub async fn board(&self) -> Response {
        let state = &self.state;
        let router = &*self.router;
        let (overview, today, ()) = tokio::join!(
            recent_overview(state, router),
            today::fresh_figures(state, router, &self.principal),
            self.refresh_counts(),
        );
        self.audit_list("board");
        let center = router.center();
        let follow_ups = latest_follow_up_count(router, &self.principal);
        let unattended = UnattendedCache::latest(router, &self.principal)
            .and_then(|it| it.count(&center, &self.principal));
        let view = CallerView { center: &center, principal: &self.principal, parts: None };
        let snapshot = state.boards.snapshot(router, &overview);
        let board = view.board(&overview, &snapshot.index, &router.queues(), today.as_deref());
        Json(Board { follow_ups, unattended, ..board }).into_response()
    }

    /// What the staff socket needs. It applies the policy to each frame.
    pub fn socket_permit(&self) -> Result<(Principal, Roster, BoardFeed), Problem> {
        let principal = self.acting_principal(Permission::Connect)?;
        Ok((principal, Roster::new(&self.router), BoardFeed(Arc::clone(&self.router))))
    }

    /// A group workbin belongs to everyone in its unit.
    pub fn may_open_group(&self, unit: &str) -> bool {
        self.rights().covers(Permission::OpenWorkbins, unit, true)
    }

    /// Only an account with the role agent has a personal workbin.
    pub fn may_open_personal(&self, id: &AgentId, agent: &Agent) -> bool {
        let rights = self.rights();
        let is_covered =
            |unit: &String| rights.covers(Permission::OpenWorkbins, unit, rights.account() == Some(id));
        agent.roles.contains(&StaffRole::Agent) && agent.units.iter().any(is_covered)
    }

    /// The removed workbins that hold conversations of the caller's units. They belong to everyone in the unit.
    pub async fn orphaned_workbins(&self) -> Result<Vec<WorkbinId>, Problem> {
        let orphans = orphans::find_orphans(&self.state, &*self.router).await?;
        let open = orphans.iter().filter(|(_, units)| units.iter().any(|unit| self.may_open_group(unit)));
        Ok(open.map(|(workbin, _)| workbin.clone()).collect())
    }

    /// A page of a workbin that the caller may open.
    pub async fn workbin_page(&self, workbin: WorkbinId, paging: Paging) -> Result<RecordPage, Problem> {
        let center = self.state.center();
        let is_open = match &workbin {
            WorkbinId::Agent(id) => {
                center.agents.get(id).is_some_and(|agent| self.may_open_personal(id, agent))
            }
            WorkbinId::Group(name) => {
                center.workbins.get(name).is_some_and(|it| self.may_open_group(&it.unit))
            }
        };
        let mut units = self.principal.units.clone();
        if !is_open {
            // An agent who has moved to another unit keeps their workbin there to themselves.
            units.retain(|unit| self.may_open_group(unit) && !center.has_workbin(&workbin, unit));
        }
        if !is_open && !self.orphaned_workbins().await?.contains(&workbin) {
            let detail =
                "There is no such workbin, or it is not open to you. `GET /v1/workbins` lists yours.";
            return Err(Problem::field(Code::NoTarget, "workbin", detail));
        }
        self.audit_list(format!("workbin:{workbin}"));
        Ok(self.router.workbin(workbin, units, paging).await?)
    }
}

impl SessionPermit {
    /// A page of its thread.
    pub async fn thread_page(&self, paging: Paging) -> Result<RecordPage, Problem> {
        let head = &self.summary.head;
        let rights = self.caller.rights();
        let mut page = self.caller.router.thread(head.thread.unwrap_or(head.id), paging).await?;
        // A service may have moved to another unit between two conversations.
        page.heads.retain(|(_, head)| rights.covers(Permission::OpenWorkbins, &head.unit, true));
        // On a channel, an agent's message joins the thread of whichever address they enter.
        if let Some(agent) = rights.account().filter(|_| !rights.is_unit_wide(Permission::OpenWorkbins))
            && !Initiator::resolve(&self.caller.state, head.id).await?.allows_history_for(agent)
        {
            page.heads.retain(|(id, other)| *id == head.id || other.agents.contains(agent));
        }
        Ok(page)
    }
}
