//! The staff operations that any node can serve from its `NodeServices`, without asking a shard's owner.
//! These operations are the same on a single node and in a cluster.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use futures_util::future::try_join_all;
use holdfast_base::types::{AgentId, SessionId, Time, WorkbinId};
use holdfast_config::center::version::{Provenance, VersionInfo, VersionSource};
use holdfast_config::center::{Center, SsoUser};
use holdfast_config_store::former::FormerLookup;
use holdfast_config_store::{guard, versions};
use holdfast_domain::agent::event::AgentEvent;
use holdfast_history::list_rows::List;
use holdfast_history::{agent_days, threads};
use holdfast_runtime::watch;
use holdfast_shard_api::background::erasure::{Eraser, ErasurePorts};
use holdfast_shard_api::background::{Background, JournalSource, MaintenanceJob, RecordFilter};
use holdfast_shard_api::backlog::UnitBacklog;
use holdfast_shard_api::overview::{Overview, OverviewSnapshot, SessionFilter};
use holdfast_shard_api::parking::{ListCounts, ListFilter, Paging, ParkingLists, UnitList};
use holdfast_shard_api::queues::QueueStatus;
use holdfast_shard_api::request::{Request, Response};
use holdfast_shard_api::{
    ApplyError, BoxFuture, Mailbox, Principal, RecordPage, RecordQuery, RequestError, SessionRouter,
    StaffRouter, VersionedText,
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
pub type RequestSender = Arc<dyn Fn(Request) -> BoxFuture<Result<Response, RequestError>> + Send + Sync>;

/// A router that provides the `NodeServices` for the staff operations.
pub trait NodeRouter: SessionRouter {
    fn services(&self) -> &NodeServices;

    /// Returns a closure that acts like [`SessionRouter::send`], for use in a future that outlives the borrow
    /// of the router.
    fn sender(&self) -> RequestSender;

    /// Implements [`StaffRouter::attach_agent`].
    fn attach_device(
        &self,
        agent: AgentId,
        device: String,
        mailbox: Mailbox,
    ) -> BoxFuture<Result<(), RequestError>>;

    /// Implements [`StaffRouter::detach_agent`].
    fn detach_device(&self, agent: &AgentId, mailbox: &Mailbox);

    /// The handle for reaching the other nodes; `None` on a single node.
    fn owner_search(&self) -> Option<OwnerSearch> {
        None
    }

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
            agent_days::availability_events(&*rows, &agent, period).await.map_err(|_| RequestError::Unknown)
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
        self.services().list_records(principal, query)
    }

    fn contacts(&self) -> ContactReader {
        self.services().contact_reader()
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
        Box::pin(async move { guard::preview_errors(&*rows, &*runtime, &centers, &Arc::new(center), source).await })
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

    fn standard_responses(&self) -> Arc<VersionedText> {
        self.services().centers.responses()
    }

    fn apply_responses(&self, base: u64, text: String) -> BoxFuture<Result<u64, ApplyError>> {
        self.services().apply_responses(base, text)
    }

    fn responses_text(&self, version: u64) -> BoxFuture<Result<Option<String>, RequestError>> {
        self.services().responses_text(version)
    }

    fn put_sso_user(&self, agent: AgentId, person: SsoUser) -> BoxFuture<Result<(), RequestError>> {
        self.services().put_sso_user(agent, person)
    }

    fn is_sso_user(&self, agent: &AgentId) -> bool {
        self.services().centers.is_sso_user(agent)
    }

    fn refresh_center(&self) -> BoxFuture<()> {
        self.services().refresh_center()
    }

    fn queues(&self) -> BTreeMap<String, QueueStatus> {
        self.services().queue_stats.all()
    }

    fn watch_overview(&self) -> watch::Receiver<OverviewSnapshot> {
        self.services().overviews.subscribe()
    }

    fn secret(&self) -> [u8; 32] {
        self.services().cluster_secret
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
        Arc::new(NodeEraser { services, send: self.sender(), owner_search: self.owner_search() })
    }

    fn set_erasure_ports(&self, ports: ErasurePorts) {
        self.services().erasure_ports.get_or_init(|| ports);
    }

    fn set_record_filter(&self, filter: Arc<dyn RecordFilter>) {
        self.services().record_filter.get_or_init(|| filter);
    }

    fn register_job(&self, job: Arc<dyn MaintenanceJob>) {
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
        let reader = self.services().list_reader();
        Box::pin(async move { reader.page(&[List::Workbin(workbin)], &units, &paging).await })
    }

    fn workbins(
        &self,
        workbins: Vec<WorkbinId>,
        units: Vec<String>,
        paging: Paging,
    ) -> BoxFuture<Result<RecordPage, RequestError>> {
        let reader = self.services().list_reader();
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
        let reader = self.services().list_reader();
        let lists: Vec<_> = std::iter::once(List::Mine(agent)).chain(workbin.map(List::Workbin)).collect();
        Box::pin(async move { reader.merged_page(&lists, &units, &paging).await })
    }

    fn unit_list(
        &self,
        list: UnitList,
        selection: ListFilter,
        paging: Paging,
    ) -> BoxFuture<Result<RecordPage, RequestError>> {
        let (reader, center) = (self.services().list_reader(), self.services().centers.current());
        Box::pin(async move { reader.unit_page(&center, list, &selection, &paging).await })
    }

    fn unit_counts(&self, list: UnitList, unit: String) -> BoxFuture<Result<Arc<ListCounts>, RequestError>> {
        let (reader, center) = (self.services().list_reader(), self.services().centers.current());
        Box::pin(
            async move { reader.unit_counts(&center, list, &unit).await.map_err(|_| RequestError::Unknown) },
        )
    }

    fn backlog(&self, unit: String) -> BoxFuture<Result<Arc<UnitBacklog>, RequestError>> {
        let reader = self.services().list_reader();
        Box::pin(async move { reader.backlog(&unit).await.map_err(|_| RequestError::Unknown) })
    }

    fn latest_unit_counts(&self, list: UnitList, unit: &str) -> Option<Arc<ListCounts>> {
        let counts = self.unit_counts(list, unit.to_owned());
        // Refresh the counts in the background. A failure is ignored, because the next call tries again.
        self.services().runtime.spawn(Box::pin(async move { drop(counts.await) }));
        self.services().list_cache.latest_unit_counts(list, unit)
    }

    fn parked_copy_job(&self) -> Option<Arc<dyn MaintenanceJob>> {
        Some(Arc::new(ParkedCopy(Arc::new(self.services().clone()))))
    }

    fn absent_assignees_job(&self) -> Option<Arc<dyn MaintenanceJob>> {
        Some(Arc::new(AbsentAssignees(Arc::new(self.services().clone()))))
    }

    fn assignment_job(&self) -> Arc<dyn MaintenanceJob> {
        Arc::new(AssignmentJob { services: Arc::new(self.services().clone()), owner_search: self.owner_search() })
    }

    fn current_overview(&self) -> BoxFuture<Overview> {
        let (services, search) = (self.services().clone(), self.owner_search());
        Box::pin(async move { all_overviews(&services, search.as_ref()).await })
    }

    fn has_parked_lists(&self) -> BoxFuture<Result<bool, RequestError>> {
        let reader = self.services().list_reader();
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
        let (mut all, cluster) = (self.services().overviews.filtered(&filter), self.owner_search());
        Box::pin(async move {
            if let Some(search) = &cluster {
                all = all.merged_with(other_overviews(search, &filter.encode()).await);
            }
            Overview { sessions: filter.select(all.sessions.iter()), ..all }
        })
    }

    fn follow_ups(&self, units: Vec<String>, paging: Paging) -> BoxFuture<Result<RecordPage, RequestError>> {
        let reader = self.services().list_reader();
        let lists: Vec<_> = units.iter().cloned().map(List::FollowUps).collect();
        Box::pin(async move { reader.page(&lists, &units, &paging).await })
    }

    fn follow_up_count(&self, units: Vec<String>) -> BoxFuture<Result<u32, RequestError>> {
        let reader = self.services().list_reader();
        Box::pin(async move {
            let counts = try_join_all(units.iter().map(|unit| reader.count_follow_ups(unit))).await;
            Ok(counts.map_err(|_| RequestError::Unknown)?.into_iter().sum())
        })
    }

    fn latest_follow_up_count(&self, units: &[String]) -> Option<u32> {
        let count = self.follow_up_count(units.to_vec());
        // Refresh the count in the background. A failure is ignored, because the next call tries again.
        self.services().runtime.spawn(Box::pin(async move { drop(count.await) }));
        self.services().list_cache.latest_follow_up_count(units)
    }

    fn invalidate_follow_ups(&self, unit: &str) {
        self.services().list_cache.invalidate(&List::FollowUps(unit.to_owned()));
    }

    fn successor(&self, session: SessionId) -> Option<SessionId> {
        Some(threads::successor_id(&self.services().hasher, session))
    }

    fn former_workbins(&self) -> BoxFuture<Result<BTreeSet<WorkbinId>, RequestError>> {
        let (loading, centers) =
            (self.services().load_earlier_center(FormerLookup::AllAgents), self.services().centers.clone());
        Box::pin(async move {
            loading.await.map_err(|_| RequestError::Unknown)?;
            Ok(centers.former_workbins())
        })
    }

    fn thread(&self, first: SessionId, paging: Paging) -> BoxFuture<Result<RecordPage, RequestError>> {
        let (heads, hasher) = (self.services().contact_reader(), self.services().hasher.clone());
        let rows = self.services().rows.clone();
        Box::pin(async move { threads::list(&*rows, &heads, &hasher, first, &paging).await })
    }
});
