//! The state that all handlers share: the router, the runtime, keys and limits. None of this state needs to
//! survive a restart.

use std::any::Any;
use std::sync::{Arc, OnceLock};
use std::time::Duration;

use holdfast_api_types::errors::{Code, Problem};
use holdfast_audit::AuditLog;
use holdfast_base::limits::{
    CUSTOMER_TOKEN_TTL_MS, GOODBYE_GRACE_MS, IN_TRANSIT_WAIT_MS, INVITATION_TTL_MS, QUIET_AFTER_MS,
    SOCKET_CLOSE_TIMEOUT_MS,
};
use holdfast_base::types::{MessageId, PartyId, SessionId, Time};
use holdfast_decision_log::DecisionLog;
use holdfast_files::Files;
use holdfast_integrations::Outbound;
use holdfast_integrations::channels::Channels;
use holdfast_integrations::knowledge::Knowledge;
use holdfast_privacy::HoldCache;
use holdfast_runtime::{Runtime, oneshot, watch};
use holdfast_shard_api::SessionRouter;
use tokio_util::sync::CancellationToken;

use super::boards::today::TodayCache;
use super::files::relay::FileRelay;
use super::presence::Heartbeats;
use super::search::Indexes;
use super::{Boards, OrphanCache};
use crate::auth::attempts::SignInLimiter;
use crate::auth::creations::{CreationLimiter, CreationsPerMinute};
use crate::auth::oidc::Providers;
use crate::auth::password::Passwords;
use crate::auth::token::{Claim, Signer};
use crate::http::address::TrustedProxies;
use crate::http::drain::StaggeredClose;
use crate::http::pacer::Pacer;
use crate::responses::ResponsesCache;

const ASYNC_CUSTOMER_TOKEN_TTL_MS: u64 = 30 * 24 * 3_600_000;

/// An audit log line: the actor, the action and its object. It never contains chat text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AuditLine {
    /// The actor: `agent:NAME`, `key:NAME` or `party:N`.
    pub actor: String,
    /// The action, such as `sign_in` or `transcript_read`.
    pub action: &'static str,
    /// The object, such as a session or a device.
    pub object: String,
    pub is_allowed: bool,
}

/// Where audit lines go.
pub type AuditSink = Arc<dyn Fn(AuditLine) + Send + Sync>;

/// What all handlers share.
pub struct ApiState {
    /// Handlers get only the part that [`Self::sessions`] exposes.
    pub(super) router: Arc<dyn SessionRouter>,
    pub runtime: Arc<dyn Runtime>,
    pub signer: Signer,
    pub passwords: Passwords,
    pub identity_providers: Providers,
    pub sign_in_limiter: SignInLimiter,
    pub creation_limiter: CreationLimiter,
    pub proxies: TrustedProxies,
    pub responses: ResponsesCache,
    /// The knowledge articles. Set only on a node, not on an edge.
    pub knowledge: OnceLock<Arc<Knowledge>>,
    /// Ends long-lived connections when the node stops.
    pub streams: Streams,
    pub files: Option<Files>,
    /// Relays file requests to the nodes. Set only on an edge.
    pub file_relay: OnceLock<Box<dyn FileRelay>>,
    /// The messaging channels. Set only on a node.
    pub channels: OnceLock<Arc<Channels>>,
    /// For the work that follows a request on any listener. Set only on a node.
    pub(crate) node_router: OnceLock<Arc<dyn holdfast_shard_api::StaffRouter>>,
    pub(super) today: TodayCache,
    /// The search indexes of this node and of its peers. An edge has no indexes.
    pub indexes: Indexes,
    /// The workbins that were removed from the configuration but still hold conversations.
    pub orphan_workbins: OrphanCache,
    pub(crate) boards: Boards,
    /// The optional decision log, which records the actions that a restore must not undo. Set only on a node.
    pub decisions: OnceLock<DecisionLog>,
    pub(super) holds: HoldCache,
    pub(super) heartbeats: Heartbeats,
    /// The client for external systems. Set only on a node.
    pub outbound: OnceLock<Arc<Outbound>>,
    /// The stored audit log. Set only on a node.
    pub audit_log: OnceLock<AuditLog>,
    /// Holds `routes::RouteState`, whose types this module must not import.
    pub(crate) route_state: OnceLock<Box<dyn Any + Send + Sync>>,
    audit_sink: AuditSink,
}

impl std::fmt::Debug for ApiState {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Shared")
    }
}

impl ApiState {
    /// Creates the state that all listeners of a process share.
    #[must_use]
    pub fn new(
        router: Arc<dyn SessionRouter>,
        signer: Signer,
        runtime: Arc<dyn Runtime>,
        audit_sink: AuditSink,
        (creation_limits, proxies): (CreationsPerMinute, TrustedProxies),
        files: Option<Files>,
    ) -> Arc<Self> {
        Arc::new(Self {
            router,
            runtime,
            signer,
            passwords: Passwords::default(),
            heartbeats: Default::default(),
            identity_providers: Providers::default(),
            sign_in_limiter: SignInLimiter::default(),
            creation_limiter: CreationLimiter::new(creation_limits),
            proxies,
            responses: ResponsesCache::default(),
            knowledge: OnceLock::new(),
            streams: Streams::default(),
            files,
            file_relay: OnceLock::new(),
            channels: OnceLock::new(),
            node_router: OnceLock::new(),
            today: TodayCache::default(),
            indexes: Indexes::default(),
            orphan_workbins: OrphanCache::default(),
            boards: Boards::default(),
            decisions: OnceLock::new(),
            holds: HoldCache::default(),
            outbound: OnceLock::new(),
            audit_log: OnceLock::new(),
            route_state: OnceLock::new(),
            audit_sink,
        })
    }

    /// Writes an audit line.
    pub fn audit(&self, actor: String, action: &'static str, object: String, is_allowed: bool) {
        (self.audit_sink)(AuditLine { actor, action, object, is_allowed });
    }

    /// Runs CPU-heavy or blocking work on another thread, so that chats are not delayed. The work continues
    /// after the client disconnects. Any concurrency permit must therefore be moved into the `work` closure.
    pub async fn run_blocking<T: Send + 'static>(
        &self,
        work: impl FnOnce() -> T + Send + 'static,
    ) -> Result<T, Problem> {
        let (sender, result) = oneshot::channel();
        self.runtime.spawn_blocking(Box::new(move || drop(sender.send(work()))));
        result.await.map_err(|_| Code::Internal.into())
    }

    /// Generates a random id for a request without an id. A retry of such a request counts as a new request.
    #[must_use]
    pub fn random_id(&self) -> MessageId {
        MessageId(format!("r-{:032x}", self.runtime.random()))
    }

    /// Issues a customer's token. Returns the token and its expiry.
    #[must_use]
    pub fn customer_token(&self, session: SessionId, party: PartyId, is_async: bool) -> (String, Time) {
        let expires = self.runtime.now().plus(if is_async {
            ASYNC_CUSTOMER_TOKEN_TTL_MS
        } else {
            CUSTOMER_TOKEN_TTL_MS
        });
        (self.signer.sign(&Claim::Customer { session, party }, expires), expires)
    }

    /// Issues a token that invites its holder to join the session. Returns the token and its expiry.
    #[must_use]
    pub fn invitation_token(&self, session: SessionId, nick: Option<String>) -> (String, Time) {
        let expires = self.runtime.now().plus(INVITATION_TTL_MS);
        (self.signer.sign(&Claim::Invitation { session, nick }, expires), expires)
    }
}

/// A node's long-lived connections, which a shutdown must drain.
#[derive(Debug, Default)]
pub struct Streams {
    pacer: Pacer,
    pub sockets: StaggeredClose,
    /// Server-sent events and long polls.
    pub requests: StaggeredClose,
    pub stopping: CancellationToken,
    /// Whether this node is isolated. If so, existing and new clients are sent to another node immediately.
    isolated: watch::Sender<bool>,
}

impl ApiState {
    /// Tells SSE and long-poll clients to resume elsewhere. Call this method while the listeners still accept
    /// connections. A client that has not yet received the instruction may open new connections to this node.
    pub async fn drain_requests(&self) {
        let requests = &self.streams.requests;
        let has_requests = requests.count() > 0;
        requests.drain(&*self.runtime, GOODBYE_GRACE_MS).await;
        if has_requests {
            // Wait for the requests that the clients sent before they were notified.
            self.runtime.sleep(Duration::from_millis(IN_TRANSIT_WAIT_MS)).await;
        }
    }

    /// Tells WebSocket clients one by one to resume on another node, and then ends all remaining streams with
    /// the same instruction. Waits briefly for the sockets to send their pending responses and close. Call
    /// this method before the shard workers stop.
    pub async fn drain_sockets(&self) {
        self.streams.sockets.drain(&*self.runtime, GOODBYE_GRACE_MS + SOCKET_CLOSE_TIMEOUT_MS).await;
        self.streams.stopping.cancel();
        self.streams.sockets.wait_closed(&*self.runtime, SOCKET_CLOSE_TIMEOUT_MS * 2).await;
    }

    /// Redirects clients to other nodes whenever this node is isolated.
    pub fn watch_isolation(self: &Arc<Self>, mut isolated: watch::Receiver<bool>) {
        let state = Arc::clone(self);
        self.runtime.spawn(Box::pin(async move {
            loop {
                let now = *isolated.borrow_and_update();
                state.streams.set_isolated(now);
                if isolated.changed().await.is_err() {
                    return;
                }
            }
        }));
    }

    /// How long a subscription waits before it resumes after a failover. `last_event_at` is the monotonic
    /// time of the subscription's last event, or 0 if there was no event. Active conversations do not wait.
    pub fn resubscribe_delay(&self, last_event_at: u64) -> Duration {
        let now = self.runtime.monotonic_nanos();
        if last_event_at > 0 && now.saturating_sub(last_event_at) < QUIET_AFTER_MS * 1_000_000 {
            return Duration::ZERO;
        }
        self.streams.pacer.next_delay(now / 1_000, self.runtime.random() as u64)
    }
}

impl Streams {
    /// Completes when this node stops or becomes isolated.
    pub async fn ended(&self) {
        tokio::select! {
            () = self.stopping.cancelled() => {}
            () = self.until_isolated() => {}
        }
    }

    pub(crate) fn set_isolated(&self, isolated: bool) {
        self.isolated.send_replace(isolated);
    }

    /// Completes when this node is isolated.
    pub async fn until_isolated(&self) {
        // `wait_for` cannot fail, because `self` owns the watch channel's sender.
        let _ = self.isolated.subscribe().wait_for(|isolated| *isolated).await;
    }

    /// Whether this node is isolated from the cluster. An isolated node cannot serve its clients.
    #[must_use]
    pub fn is_isolated(&self) -> bool {
        *self.isolated.borrow()
    }

    /// Whether this node is stopping or isolated.
    #[must_use]
    pub fn has_ended(&self) -> bool {
        self.stopping.is_cancelled() || self.is_isolated()
    }
}
