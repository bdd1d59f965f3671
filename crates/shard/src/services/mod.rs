//! A node's shared services, such as the runtime, the store and the configuration. They do not depend on
//! which shards the node owns. They also outlive the node's incarnations (its periods of cluster membership).
//! A `FenceChecks` value belongs to a single incarnation, so the workers receive that value separately.

pub mod health;
pub mod local;
pub mod overload;
pub mod page_reads;
pub mod recovery;

use std::sync::{Arc, OnceLock};
use std::time::Duration;

use futures_util::future::join;
use holdfast_base::types::{AgentId, PartyId, SessionId};
use holdfast_config::center::SsoUser;
use holdfast_config::center::version::Provenance;
use holdfast_config_store::centers::Centers;
use holdfast_config_store::former::FormerLookup;
use holdfast_config_store::levels::Levels;
use holdfast_config_store::{people, responses, versions};
use holdfast_domain::session::{Head, Rejection};
use holdfast_history::fingerprints::Fingerprints;
use holdfast_history::first_month::FirstMonth;
use holdfast_history::record_pages::{RecordLists, is_cursor};
use holdfast_history::related::RelationReader;
use holdfast_history::threads::Reopener;
use holdfast_history::workbins::{ListCache, ListReader};
use holdfast_runtime::{Runtime, watch};
use holdfast_shard_api::access::Access;
use holdfast_shard_api::background::erasure::ErasurePorts;
use holdfast_shard_api::background::{MaintenanceJob, RecordFilter};
use holdfast_shard_api::health::HealthReport;
use holdfast_shard_api::outbound::OutboundPort;
use holdfast_shard_api::overview::Overviews;
use holdfast_shard_api::queues::QueueStats;
use holdfast_shard_api::request::{Request, Response};
use holdfast_shard_api::{ApplyError, BoxFuture, Principal, RecordPage, RecordQuery, RequestError};
use holdfast_store::contacts::{ContactReader, Hasher};
use holdfast_store::monthly::ListWriter;
use holdfast_store::revisions::Revisions;
use holdfast_store::rows::{ReadError, Rows};
use holdfast_store::status::StatusCell;
use parking_lot::Mutex;

use crate::services::health::Health;
use crate::services::local::LocalShards;
use crate::services::overload::Overload;
use crate::services::recovery::RecoveryQueue;
use crate::takeovers::TakeoverLog;

/// The services that all of a node's workers and routers share.
#[derive(Clone)]
pub struct NodeServices {
    pub runtime: Arc<dyn Runtime>,
    pub rows: Arc<dyn Rows>,
    pub local_shards: LocalShards,
    /// The active configuration, and the earlier versions that are still in use.
    pub centers: Arc<Centers>,
    /// Revoked staff tokens.
    pub access: Arc<Access>,
    /// Lets the nodes tell each other that configuration rows have changed; `None` on a single node.
    pub(crate) revisions: Option<Revisions>,
    /// The signing keys and the state of the last restore.
    pub status: StatusCell,
    /// Checks which storage levels all nodes support, and raises the cluster's level.
    pub levels: Levels,
    pub queue_stats: Arc<QueueStats>,
    /// The state of conversations and agents, for supervisors.
    pub overviews: Arc<Overviews>,
    pub takeover_log: Arc<TakeoverLog>,
    /// This node's recent delays; empty on a single node.
    pub health: Arc<Mutex<Health>>,
    /// Decides which work the node accepts.
    pub overload: Overload,
    /// Throttles background reads after a takeover, so that client requests are served first.
    pub recovery: Arc<RecoveryQueue>,
    pub outbound: Arc<dyn OutboundPort>,
    /// The cluster's secret, from which the token keys are derived.
    pub cluster_secret: [u8; 32],
    /// Computes keyed hashes, with a key that is derived from `cluster_secret`.
    pub hasher: Hasher,
    /// Chooses the partitions for new entries of monthly lists.
    pub list_writer: Arc<ListWriter>,
    /// The earliest month for which the record lists have entries.
    pub first_month: Arc<FirstMonth>,
    /// The node's search index, if it has one.
    pub record_filter: Arc<OnceLock<Arc<dyn RecordFilter>>>,
    pub page_reads: Arc<page_reads::PageReads>,
    /// Recent reads of workbins and follow-up lists.
    pub list_cache: Arc<ListCache>,
    /// The maintenance jobs, which run on the node that owns the contact directory's shard.
    pub maintenance_jobs: watch::Sender<Vec<Arc<dyn MaintenanceJob>>>,
    /// The handles for erasing data from the node's files and search index. The cell is set soon after the
    /// node starts.
    pub erasure_ports: Arc<OnceLock<ErasurePorts>>,
}

impl NodeServices {
    pub(crate) fn uptime(&self) -> Duration {
        Duration::from_nanos(self.runtime.monotonic_nanos())
    }

    pub(crate) fn health_report(&self) -> HealthReport {
        self.health.lock().report(self.uptime())
    }

    /// Lists records. Any node can serve this request, because the records are read from the store.
    pub fn list_records(
        &self,
        principal: Principal,
        query: RecordQuery,
    ) -> BoxFuture<Result<RecordPage, RequestError>> {
        let lists = self.record_lists(&query);
        Box::pin(async move { lists?.page(&principal, &query).await.map_err(|_| RequestError::Unknown) })
    }

    /// Returns the reader of record lists for a query. Fails if the query's cursor is invalid.
    pub(crate) fn record_lists(&self, query: &RecordQuery) -> Result<RecordLists, RequestError> {
        if query.cursor.as_deref().is_some_and(|cursor| !is_cursor(cursor)) {
            let rejection = Rejection::Malformed {
                field: "cursor",
                requirement: "is invalid: use the value returned with the previous page",
            };
            return Err(rejection.into());
        }
        Ok(RecordLists {
            rows: self.rows.clone(),
            runtime: self.runtime.clone(),
            contacts: self.contact_reader(),
            first_month: self.first_month.clone(),
            filter: self.record_filter.get().cloned(),
        })
    }

    /// Returns a contact reader that uses the active configuration.
    #[must_use]
    pub fn contact_reader(&self) -> ContactReader {
        ContactReader::new(self.rows.clone(), self.centers.current(), self.hasher.clone())
    }

    /// Returns a reader of related conversations, by their stored heads.
    pub(crate) fn relations(&self) -> RelationReader {
        RelationReader {
            rows: self.rows.clone(),
            heads: self.contact_reader(),
            hasher: self.hasher.clone(),
            refresh: Arc::new(|_, stored, _| Box::pin(std::future::ready(Ok(stored)))),
        }
    }

    pub(crate) fn fingerprints(&self) -> Fingerprints {
        Fingerprints { rows: self.rows.clone(), hasher: self.hasher.clone() }
    }

    /// Whether a conversation has ended, and is past its service's `keep`.
    pub(crate) fn has_expired(&self, head: &Head) -> bool {
        let keep = self.centers.current().services.get(&head.service).and_then(|service| service.keep);
        head.closed_at.zip(keep).is_some_and(|(ended, keep)| ended.plus(keep) <= self.runtime.now())
    }

    /// Returns a reader of workbins and follow-up lists.
    pub fn list_reader(&self) -> ListReader {
        let rows = self.rows.clone();
        let runtime = self.runtime.clone();
        let cache = self.list_cache.clone();
        ListReader { rows, heads: self.contact_reader(), runtime, cache }
    }

    pub(crate) fn reopen_or_continue(
        &self,
        request: Request,
        send: impl Fn(Request) -> BoxFuture<Result<Response, RequestError>> + Send + Sync + 'static,
    ) -> BoxFuture<Result<Response, RequestError>> {
        if let Request::Reopen { session, party } = request {
            return self.reopen(session, party, send);
        }
        let Request::Continue { session, party, first_message } = request else {
            return Box::pin(std::future::ready(Err(RequestError::Unknown)));
        };
        let center = self.centers.current();
        let hasher = self.hasher.clone();
        let now = self.runtime.now();
        Box::pin(Reopener { send_to_owner: send, center, hasher, now }.continue_unverified(
            session,
            party,
            first_message,
        ))
    }

    /// Serves [`Request::Reopen`]. The callback `send` must deliver each request to the owner of that
    /// request's shard.
    pub fn reopen(
        &self,
        session: SessionId,
        party: PartyId,
        send: impl Fn(Request) -> BoxFuture<Result<Response, RequestError>> + Send + Sync + 'static,
    ) -> BoxFuture<Result<Response, RequestError>> {
        let center = self.centers.current();
        let hasher = self.hasher.clone();
        let now = self.runtime.now();
        Box::pin(Reopener { send_to_owner: send, center, hasher, now }.reopen(session, party))
    }

    /// Stores a new version of the configuration.
    pub fn apply_center(
        &self,
        base: u64,
        text: String,
        by: Provenance,
    ) -> BoxFuture<Result<u64, ApplyError>> {
        let rows = self.rows.clone();
        let centers = self.centers.clone();
        let levels = self.levels.clone();
        let access = self.access.clone();
        let runtime = self.runtime.clone();
        Box::pin(async move {
            versions::apply(&*rows, &*runtime, &centers, &levels, &access, (base, text, by)).await
        })
    }

    /// Reads earlier versions of the configuration until it finds a version that contains `wanted`.
    pub fn load_earlier_center(&self, wanted: FormerLookup) -> BoxFuture<Result<(), ReadError>> {
        let rows = self.rows.clone();
        let runtime = self.runtime.clone();
        let centers = self.centers.clone();
        Box::pin(async move { versions::load_former(&*rows, &*runtime, &centers, &wanted).await })
    }

    /// Stores a new version of the standard responses.
    pub fn apply_responses(&self, base: u64, text: String) -> BoxFuture<Result<u64, ApplyError>> {
        let rows = self.rows.clone();
        let centers = self.centers.clone();
        Box::pin(async move { responses::apply(&*rows, &centers, base, text).await })
    }

    /// The text of a version of the standard responses.
    pub fn responses_text(&self, version: u64) -> BoxFuture<Result<Option<String>, RequestError>> {
        let rows = self.rows.clone();
        Box::pin(async move { responses::text(&*rows, version).await.map_err(|_| RequestError::Unknown) })
    }

    /// Stores the account of a user who signed in through an identity provider.
    pub fn put_sso_user(&self, agent: AgentId, user: SsoUser) -> BoxFuture<Result<(), RequestError>> {
        let rows = self.rows.clone();
        let centers = self.centers.clone();
        let access = self.access.clone();
        Box::pin(async move {
            let stored = people::put(&*rows, &centers, &agent, &user).await;
            access.set_accounts_revision(centers.accounts_revision());
            stored
        })
    }

    /// Reloads the configuration, accounts and standard responses. Another node may just have changed any of
    /// them.
    pub fn refresh_center(&self) -> BoxFuture<()> {
        let rows = self.rows.clone();
        let runtime = self.runtime.clone();
        let centers = self.centers.clone();
        Box::pin(async move {
            // Errors are ignored, because the version that is already loaded stays active.
            let _ =
                join(versions::load(&*rows, &*runtime, &centers), responses::load(&*rows, &centers)).await;
        })
    }

    /// The text of a configuration version; `None` selects the active version.
    pub fn center_text(
        &self,
        version: Option<u64>,
    ) -> BoxFuture<Result<Option<(u64, String)>, RequestError>> {
        let rows = self.rows.clone();
        let current = self.centers.current();
        let (version, level) = (version.unwrap_or(current.version), current.level);
        Box::pin(async move {
            let text = versions::text(&*rows, version, level).await.map_err(|_| RequestError::Unknown)?;
            Ok(text.map(|text| (version, text)))
        })
    }
}
