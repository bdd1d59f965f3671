//! The staff operations that any node can serve from its `NodeServices`, without asking a shard's owner.
//! These operations are the same on a single node and in a cluster.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use futures_util::future::try_join_all;
use holdfast_base::types::{AgentId, SessionId, Time, WorkbinId};
use holdfast_config::center::version::{Provenance, VersionInfo, VersionSource};
use holdfast_config::center::{Center, Person};
use holdfast_config_store::former::Wanted;
use holdfast_config_store::{guard, versions};
use holdfast_domain::agent::event::AgentEvent;
use holdfast_history::list_rows::List;
use holdfast_history::{agent_days, threads};
use holdfast_runtime::watch;
use holdfast_shard_api::background::erasure::{Eraser, ErasurePorts};
use holdfast_shard_api::background::{Background, JournalSource, MaintenanceJob, RecordFilter};
use holdfast_shard_api::backlog::UnitBacklog;
use holdfast_shard_api::overview::{Overview, Seen, SessionFilter};
use holdfast_shard_api::parking::{ListCounts, Paging, ParkingLists, Selection, UnitList};
use holdfast_shard_api::queues::QueueStatus;
use holdfast_shard_api::request::{Request, Response};
use holdfast_shard_api::{
    ApplyError, BoxFuture, Document, Mailbox, Principal, RecordPage, RecordQuery, RequestError,
    SessionRouter, StaffRouter,
};
use holdfast_store::contacts::ContactReader;

use super::OwnerSearch;
use super::absent_assignees::AbsentAssignees;
use super::assignment::AssignmentJob;
use super::background::{NodeEraser, NodeSource};
use super::overviews::{all_overviews, other_overviews};
use super::parked_copy::ParkedCopy;
use crate::services::NodeServices;

/// Sends a request to the node that owns the request's shard.
pub type Sender = Arc<dyn Fn(Request) -> BoxFuture<Result<Response, RequestError>> + Send + Sync>;

/// A router that provides the `NodeServices` for the staff operations.
pub trait NodeRouter: SessionRouter {
    /// The node's services.
    fn services(&self) -> &NodeServices;

    /// Returns a closure that acts like [`SessionRouter::send`], for use in a future that outlives the borrow
    /// of the router.
    fn sender(&self) -> Sender;

    /// Implements [`StaffRouter::attach_agent`].
    fn attach_device(
        &self,
        agent: AgentId,
        device: String,
        to: Mailbox,
    ) -> BoxFuture<Result<(), RequestError>>;

    /// Implements [`StaffRouter::detach_agent`].
    fn detach_device(&self, agent: &AgentId, to: &Mailbox);

    /// The handle for reaching the other nodes; `None` on a single node.
    fn cluster(&self) -> Option<OwnerSearch> {
        None
    }

    /// Whether the matchmaker is on this node.
    fn has_matchmaker(&self) -> bool {
        true
    }
}

/// Repeats an `impl` block for each [`NodeRouter`] type. Inside the block, the type is named `Router`. A
/// blanket `impl` is not possible, because the traits belong to another crate (the orphan rule).
macro_rules! for_node_routers {
    ($implementation:item) => {
        const _: () = {
            type Router = $crate::router::single_node::SingleNodeRouter;
            $implementation
        };
        const _: () = {
            type Router = $crate::router::ClusterRouter<$crate::services::NodeServices>;
            $implementation
        };
    };
}
pub(super) use for_node_routers;

for_node_routers!(impl StaffRouter for Router {
    fn attach_agent(
        &self,
        agent: AgentId,
        device: String,
        to: Mailbox,
    ) -> BoxFuture<Result<(), RequestError>> {
        self.attach_device(agent, device, to)
    }

    fn agent_availability(
        &self,
        agent: AgentId,
        period: (Time, Time),
    ) -> BoxFuture<Result<Vec<AgentEvent>, RequestError>> {
        let rows = self.services().rows.clone();
        Box::pin(async move {
            agent_days::availability(&*rows, &agent, period).await.map_err(|_| RequestError::Unknown)
        })
    }

    fn detach_agent(&self, agent: &AgentId, to: &Mailbox) {
        self.detach_device(agent, to);
    }

    fn records(
        &self,
        principal: Principal,
        query: RecordQuery,
    ) -> BoxFuture<Result<RecordPage, RequestError>> {
        self.services().records(principal, query)
    }

    fn contacts(&self) -> ContactReader {
        self.services().contacts()
    }

    fn apply_center_as(&self, base: u64, text: String, by: Provenance) -> BoxFuture<Result<u64, ApplyError>> {
        self.services().apply_center(base, text, by)
    }

    fn check_center(
        &self,
        center: Center,
        source: VersionSource,
    ) -> BoxFuture<Result<Vec<String>, RequestError>> {
        let rows = self.services().rows.clone();
        let runtime = self.services().runtime.clone();
        let centers = self.services().centers.clone();
        Box::pin(async move { guard::preview((&*rows, &*runtime), &centers, &Arc::new(center), source).await })
    }

    fn center_history(&self, below: u64, limit: usize) -> BoxFuture<Result<Vec<VersionInfo>, RequestError>> {
        let rows = self.services().rows.clone();
        Box::pin(
            async move { versions::history(&*rows, below, limit).await.map_err(|_| RequestError::Unknown) },
        )
    }

    fn center_text(&self, version: Option<u64>) -> BoxFuture<Result<Option<(u64, String)>, RequestError>> {
        self.services().center_text(version)
    }

    fn responses(&self) -> Arc<Document> {
        self.services().centers.responses()
    }

    fn apply_responses(&self, base: u64, text: String) -> BoxFuture<Result<u64, ApplyError>> {
        self.services().apply_responses(base, text)
    }

    fn responses_text(&self, version: u64) -> BoxFuture<Result<Option<String>, RequestError>> {
        self.services().responses_text(version)
    }

    fn put_person(&self, agent: AgentId, person: Person) -> BoxFuture<Result<(), RequestError>> {
        self.services().put_person(agent, person)
    }

    fn is_person(&self, agent: &AgentId) -> bool {
        self.services().centers.is_person(agent)
    }

    fn refresh_center(&self) -> BoxFuture<()> {
        self.services().refresh_center()
    }

    fn queues(&self) -> BTreeMap<String, QueueStatus> {
        self.services().queue_stats.all()
    }

    fn overview(&self) -> watch::Receiver<Seen> {
        self.services().overviews.follow()
    }

    fn secret(&self) -> [u8; 32] {
        self.services().secret
    }

    fn runs_housekeeping(&self) -> bool {
        self.has_matchmaker()
    }
});

for_node_routers!(impl Background for Router {
    fn journals(&self) -> Arc<dyn JournalSource> {
        Arc::new(NodeSource { services: Arc::new(self.services().clone()), send: self.sender() })
    }

    fn eraser(&self) -> Arc<dyn Eraser> {
        let services = Arc::new(self.services().clone());
        Arc::new(NodeEraser { services, send: self.sender(), cluster: self.cluster() })
    }

    fn support_erasure(&self, ports: ErasurePorts) {
        self.services().erasure_ports.get_or_init(|| ports);
    }

    fn filter_records_with(&self, filter: Arc<dyn RecordFilter>) {
        self.services().record_filter.get_or_init(|| filter);
    }

    fn maintain(&self, job: Arc<dyn MaintenanceJob>) {
        self.services().maintenance_jobs.send_modify(|jobs| jobs.push(job));
    }
});

for_node_routers!(impl ParkingLists for Router {
    fn workbin(
        &self,
        workbin: WorkbinId,
        units: Vec<String>,
        paging: Paging,
    ) -> BoxFuture<Result<RecordPage, RequestError>> {
        let reader = self.services().lists();
        Box::pin(async move { reader.page(&[List::Workbin(workbin)], &units, &paging).await })
    }

    fn workbins(
        &self,
        workbins: Vec<WorkbinId>,
        units: Vec<String>,
        paging: Paging,
    ) -> BoxFuture<Result<RecordPage, RequestError>> {
        let reader = self.services().lists();
        let lists: Vec<_> = workbins.into_iter().map(List::Workbin).collect();
        Box::pin(async move { reader.merged_page(&lists, &units, &paging).await })
    }

    fn agent_list(
        &self,
        agent: AgentId,
        workbin: Option<WorkbinId>,
        units: Vec<String>,
        paging: Paging,
    ) -> BoxFuture<Result<RecordPage, RequestError>> {
        let reader = self.services().lists();
        let lists: Vec<_> = std::iter::once(List::Mine(agent)).chain(workbin.map(List::Workbin)).collect();
        Box::pin(async move { reader.merged_page(&lists, &units, &paging).await })
    }

    fn unit_list(
        &self,
        list: UnitList,
        selection: Selection,
        paging: Paging,
    ) -> BoxFuture<Result<RecordPage, RequestError>> {
        let (reader, center) = (self.services().lists(), self.services().centers.current());
        Box::pin(async move { reader.unit_page(&center, (list, &selection), &paging).await })
    }

    fn unit_counts(&self, list: UnitList, unit: String) -> BoxFuture<Result<Arc<ListCounts>, RequestError>> {
        let (reader, center) = (self.services().lists(), self.services().centers.current());
        Box::pin(
            async move { reader.unit_counts(&center, list, &unit).await.map_err(|_| RequestError::Unknown) },
        )
    }

    fn backlog(&self, unit: String) -> BoxFuture<Result<Arc<UnitBacklog>, RequestError>> {
        let reader = self.services().lists();
        Box::pin(async move { reader.backlog(&unit).await.map_err(|_| RequestError::Unknown) })
    }

    fn latest_unit_counts(&self, list: UnitList, unit: &str) -> Option<Arc<ListCounts>> {
        let counts = self.unit_counts(list, unit.to_owned());
        // Refresh the counts in the background. A failure is ignored, because the next call tries again.
        self.services().runtime.spawn(Box::pin(async move { drop(counts.await) }));
        self.services().shared_lists.latest_unit_counts(list, unit)
    }

    fn parked_copy_job(&self) -> Option<Arc<dyn MaintenanceJob>> {
        Some(Arc::new(ParkedCopy(Arc::new(self.services().clone()))))
    }

    fn absent_assignees_job(&self) -> Option<Arc<dyn MaintenanceJob>> {
        Some(Arc::new(AbsentAssignees(Arc::new(self.services().clone()))))
    }

    fn assignment_job(&self) -> Arc<dyn MaintenanceJob> {
        Arc::new(AssignmentJob { services: Arc::new(self.services().clone()), search: self.cluster() })
    }

    fn current_overview(&self) -> BoxFuture<Overview> {
        let (services, search) = (self.services().clone(), self.cluster());
        Box::pin(async move { all_overviews(&services, search.as_ref()).await })
    }

    fn has_parked_lists(&self) -> BoxFuture<Result<bool, RequestError>> {
        let reader = self.services().lists();
        Box::pin(async move { reader.has_parked_lists().await.map_err(|_| RequestError::Unknown) })
    }

    fn short_record_page(
        &self,
        principal: Principal,
        query: RecordQuery,
    ) -> BoxFuture<Result<RecordPage, RequestError>> {
        let lists = self.services().record_lists(&query);
        Box::pin(async move {
            lists?.short_page(&principal, &query).await.map_err(|_| RequestError::Unknown)
        })
    }

    fn live_sessions(&self, filter: SessionFilter) -> BoxFuture<Overview> {
        let (mut all, cluster) = (self.services().overviews.filtered(&filter), self.cluster());
        Box::pin(async move {
            if let Some(search) = &cluster {
                all = all.with(other_overviews(search, &filter.encode()).await);
            }
            Overview { sessions: filter.select(all.sessions.iter()), ..all }
        })
    }

    fn follow_ups(&self, units: Vec<String>, paging: Paging) -> BoxFuture<Result<RecordPage, RequestError>> {
        let reader = self.services().lists();
        let lists: Vec<_> = units.iter().cloned().map(List::FollowUps).collect();
        Box::pin(async move { reader.page(&lists, &units, &paging).await })
    }

    fn follow_up_count(&self, units: Vec<String>) -> BoxFuture<Result<u32, RequestError>> {
        let reader = self.services().lists();
        Box::pin(async move {
            let counts = try_join_all(units.iter().map(|unit| reader.count(unit))).await;
            Ok(counts.map_err(|_| RequestError::Unknown)?.into_iter().sum())
        })
    }

    fn latest_follow_up_count(&self, units: &[String]) -> Option<u32> {
        let count = self.follow_up_count(units.to_vec());
        // Refresh the count in the background. A failure is ignored, because the next call tries again.
        self.services().runtime.spawn(Box::pin(async move { drop(count.await) }));
        self.services().shared_lists.latest_count(units)
    }

    fn forget_follow_ups(&self, unit: &str) {
        self.services().shared_lists.forget(&List::FollowUps(unit.to_owned()));
    }

    fn successor(&self, session: SessionId) -> Option<SessionId> {
        Some(threads::successor(&self.services().hasher, session))
    }

    fn former_workbins(&self) -> BoxFuture<Result<BTreeSet<WorkbinId>, RequestError>> {
        let (loading, centers) =
            (self.services().load_former(Wanted::AllAgents), self.services().centers.clone());
        Box::pin(async move {
            loading.await.map_err(|_| RequestError::Unknown)?;
            Ok(centers.former_workbins())
        })
    }

    fn thread(&self, first: SessionId, paging: Paging) -> BoxFuture<Result<RecordPage, RequestError>> {
        let (heads, hasher) = (self.services().contacts(), self.services().hasher.clone());
        let rows = self.services().rows.clone();
        Box::pin(async move { threads::list((&*rows, &heads), &hasher, first, &paging).await })
    }
});
