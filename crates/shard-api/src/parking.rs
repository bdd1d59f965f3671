//! What staff read about conversations that no agent has: workbins, follow-ups and threads. Any node serves
//! them from the store, so they may lag by a moment.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use bytes::Bytes;
use holdfast_base::types::{AgentId, SessionId, WorkbinId};

use crate::background::MaintenanceJob;
use crate::backlog::UnitBacklog;
use crate::overview::{Overview, SessionFilter};
use crate::{BoxFuture, Principal, RecordPage, RecordQuery, RequestError};

/// The most follow-ups of one unit that are counted.
pub const COUNTED_FOLLOW_UPS_MAX: u32 = 10_000;

/// One page of a list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Paging {
    pub limit: usize,
    pub cursor: Option<String>,
}

/// A list that a whole unit shares.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum UnitList {
    /// The open inbox conversations that have no assignee, or have waited for half of their target.
    Unattended,
    /// All open inbox conversations.
    Open,
    /// The conversations that are snoozed or in a workbin.
    Parked,
}

/// Narrows a [`UnitList`].
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct ListFilter {
    pub units: Vec<String>,
    /// Only open conversations have a queue here.
    pub queue: Option<String>,
    /// The assignee, or the agent of the workbin.
    pub agent: Option<AgentId>,
    /// What the agents of these queues see by default.
    pub team_queues: Option<Vec<String>>,
    /// An agent who may not open their colleagues' workbins.
    pub reader: Option<AgentId>,
    /// Selects one page of the conversations with a positive priority, the highest first.
    pub is_prioritized: bool,
}

/// The numbers of rows in a [`UnitList`].
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ListCounts {
    pub total: u32,
    /// By the queue whose agents see them; `None` for the whole unit.
    pub by_team: BTreeMap<Option<String>, u32>,
    pub by_channel: BTreeMap<Option<String>, u32>,
    pub by_agent: BTreeMap<Option<AgentId>, u32>,
    /// The rows with a positive priority and their values, the highest first.
    pub prioritized: Vec<(SessionId, Bytes)>,
    /// Whether the list has more rows than are counted.
    pub is_partial: bool,
}

/// The lists of asynchronous chat. The caller checks who may read them.
pub trait ParkingLists {
    /// The conversations of these units in a workbin, earliest due time first.
    fn workbin(
        &self,
        workbin: WorkbinId,
        units: Vec<String>,
        paging: Paging,
    ) -> BoxFuture<Result<RecordPage, RequestError>>;

    /// The same for several workbins together. A page may be short although another follows.
    fn workbins(
        &self,
        workbins: Vec<WorkbinId>,
        units: Vec<String>,
        paging: Paging,
    ) -> BoxFuture<Result<RecordPage, RequestError>>;

    /// An agent's open inbox conversations and mentions, and what else is in `workbin`.
    fn agent_list(
        &self,
        agent: AgentId,
        workbin: Option<WorkbinId>,
        units: Vec<String>,
        paging: Paging,
    ) -> BoxFuture<Result<RecordPage, RequestError>>;

    /// The selected conversations of a list, oldest first. A page may be short although another follows.
    fn unit_list(
        &self,
        list: UnitList,
        filter: ListFilter,
        paging: Paging,
    ) -> BoxFuture<Result<RecordPage, RequestError>>;

    /// The counts of a list, which may be some seconds old.
    fn unit_counts(&self, list: UnitList, unit: String) -> BoxFuture<Result<Arc<ListCounts>, RequestError>>;

    /// The customers who wait in a unit's lists. The result may be some minutes old if the lists are long.
    fn backlog(&self, unit: String) -> BoxFuture<Result<Arc<UnitBacklog>, RequestError>>;

    /// The counts that this node has read last, if any. It starts a new read in the background.
    fn latest_unit_counts(&self, list: UnitList, unit: &str) -> Option<Arc<ListCounts>>;

    /// The job that shows the team what waits for an assignee who is absent in a new configuration.
    fn absent_assignees_job(&self) -> Option<Arc<dyn MaintenanceJob>>;

    /// The job that assigns inbox conversations to Available agents.
    fn assignment_job(&self) -> Arc<dyn MaintenanceJob>;

    /// The overview of all nodes, collected once.
    fn current_overview(&self) -> BoxFuture<Overview>;

    /// The job that completes [`UnitList::Parked`] after a migration.
    fn parked_copy_job(&self) -> Option<Arc<dyn MaintenanceJob>>;

    /// Whether that job has done so.
    fn has_parked_lists(&self) -> BoxFuture<Result<bool, RequestError>>;

    /// A page of at most 50 records in few consecutive reads. It may be short although another follows.
    fn short_record_page(
        &self,
        principal: Principal,
        query: RecordQuery,
    ) -> BoxFuture<Result<RecordPage, RequestError>>;

    /// The selected open conversations, from the memory of all nodes. A waiting one is never dormant.
    fn live_sessions(&self, filter: SessionFilter) -> BoxFuture<Overview>;

    /// The workbins that a unit had in an earlier configuration and may no longer have.
    fn former_workbins(&self) -> BoxFuture<Result<BTreeSet<WorkbinId>, RequestError>>;

    /// The conversations of the thread that begins with `first`, oldest first.
    fn thread(&self, first: SessionId, paging: Paging) -> BoxFuture<Result<RecordPage, RequestError>>;

    /// The id that the conversation after this one in its thread has, or would have; `None` without follow-ups.
    fn successor(&self, session: SessionId) -> Option<SessionId>;

    /// The conversations of these units that need a follow-up, oldest first.
    fn follow_ups(&self, units: Vec<String>, paging: Paging) -> BoxFuture<Result<RecordPage, RequestError>>;

    /// Their number, which may be a few seconds old.
    fn follow_up_count(&self, units: Vec<String>) -> BoxFuture<Result<u32, RequestError>>;

    /// The number that this node has read last, if any. It starts a new read in the background.
    fn latest_follow_up_count(&self, units: &[String]) -> Option<u32>;

    /// Makes this node read the unit's follow-ups again, after it has changed one.
    fn invalidate_follow_ups(&self, unit: &str);
}
