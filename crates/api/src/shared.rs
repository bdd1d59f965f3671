//! What all handlers share: the router, the runtime, keys and limits. Keeps nothing that a restart of the node may not
//! forget.

use std::sync::{Arc, OnceLock};
use std::time::Duration;

use holdfast_audit::AuditLog;
use holdfast_privacy::HoldCache;
use tokio_util::sync::CancellationToken;

use super::auth::attempts::Attempts;
use super::auth::creations::{Bounds, Creations};
use super::auth::oidc::Providers;
use super::auth::password::Passwords;
use super::auth::token::{Claim, Signer};
use super::files::relay::FileRelay;
use super::gms::Clients;
use super::http::address::Proxies;
use super::live::drain::StaggeredClose;
use super::live::pacer::Pacer;
use super::policy::{Boards, OrphanCache};
use super::responses::Latest;
use super::staff::admin::config::Console;
use super::staff::agents::colleagues::Directory;
use super::staff::knowledge::AssistLimit;
use super::staff::search::Indexes;
use super::staff::statistics::Reporting;
use crate::decisions::DecisionLog;
use crate::json::errors::{Code, Problem};
use crate::limits::{CLOSE_WITHIN, CUSTOMER_TOKEN, GOODBYE_WITHIN, INVITATION, ON_THE_WAY, QUIET_AFTER};
use crate::outbound::Outbound;
use crate::outbound::channels::Channels;
use crate::outbound::knowledge::Knowledge;
use crate::runtime::{Runtime, oneshot, watch};
use crate::shard::api::SessionRouter;
use crate::types::{MessageId, PartyId, SessionId, Time};
use holdfast_outbound::files::Files;

/// The lifetime of a customer's token in an asynchronous service, in milliseconds.
const ASYNC_CUSTOMER_TOKEN: u64 = 30 * 24 * 3_600_000;

/// Something that an auditor wants to know of: who, what, whom; never text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AuditLine {
    /// Who did it: `agent:NAME`, `key:NAME` or `party:N`.
    pub who: String,
    /// What: a word such as `sign_in` or `transcript_read`.
    pub what: &'static str,
    /// To what or whom: a session, a device.
    pub whom: String,
    /// Whether it was allowed.
    pub allowed: bool,
}

/// Where audit lines go.
pub type Audit = Arc<dyn Fn(AuditLine) + Send + Sync>;

/// What all handlers share.
pub struct ApiState {
    /// The way to sessions.
    #[deprecated(note = "bypasses the access policy; use `center()` or a permit of `edge::policy`")]
    pub router: Arc<dyn SessionRouter>,
    /// Clock and chance.
    pub runtime: Arc<dyn Runtime>,
    /// Signs and verifies tokens.
    pub signer: Signer,
    /// Verifies passwords.
    pub passwords: Passwords,
    /// The company's identity providers.
    pub providers: Providers,
    /// Counts sign-in attempts.
    pub attempts: Attempts,
    /// Counts sessions that strangers create.
    pub creations: Creations,
    /// Who may say where a request came from.
    pub proxies: Proxies,
    /// The standard responses in force.
    pub responses: Latest,
    /// On a node, its articles.
    #[doc(hidden)]
    pub knowledge: OnceLock<Arc<Knowledge>>,
    pub(super) assist_limit: AssistLimit,
    /// Clients that speak CometD.
    pub comet: Clients,
    /// Ends long-lived connections when the node stops.
    pub streams: Streams,
    /// The file store, if there is one.
    pub files: Option<Files>,
    /// On an edge, the way to nodes that have one.
    pub file_relay: OnceLock<Box<dyn FileRelay>>,
    /// On a node, its messaging channels.
    pub channels: OnceLock<Arc<Channels>>,
    /// The concurrency limits and the cache of reports.
    pub reporting: Reporting,
    /// On a node, its search index and those of its peers.
    pub indexes: Indexes,
    /// The mode of the admin console, and its cache of parsed versions.
    pub console: Console,
    /// The removed workbins that still hold conversations.
    pub orphans: OrphanCache,
    pub(super) boards: Boards,
    pub(super) directory: Directory,
    /// On a node, the decision log, if one is configured.
    #[doc(hidden)]
    pub decisions: OnceLock<DecisionLog>,
    /// The legal holds that requests have read.
    pub(super) holds: HoldCache,
    pub(super) heartbeats: crate::policy::presence::Heartbeats,
    /// On a node, its client for external systems.
    pub outbound: OnceLock<Arc<Outbound>>,
    /// On a node, the stored audit log.
    pub audit_log: OnceLock<AuditLog>,
    audit: Audit,
}

impl std::fmt::Debug for ApiState {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Shared")
    }
}

impl ApiState {
    /// Everything that the edges of one process need.
    #[must_use]
    #[expect(deprecated, reason = "stores the router for the policy")]
    pub fn new(
        (router, signer): (Arc<dyn SessionRouter>, Signer),
        runtime: Arc<dyn Runtime>,
        audit: Audit,
        (bounds, proxies): (Bounds, Proxies),
        files: Option<Files>,
    ) -> Arc<Self> {
        Arc::new(Self {
            router,
            runtime,
            signer,
            passwords: Passwords::default(),
            heartbeats: Default::default(),
            providers: Providers::default(),
            attempts: Attempts::default(),
            creations: Creations::new(bounds),
            proxies,
            responses: Latest::default(),
            knowledge: OnceLock::new(),
            assist_limit: AssistLimit::default(),
            comet: Clients::default(),
            streams: Streams::default(),
            files,
            file_relay: OnceLock::new(),
            channels: OnceLock::new(),
            reporting: Reporting::default(),
            indexes: Indexes::default(),
            console: Console::default(),
            orphans: OrphanCache::default(),
            boards: Boards::default(),
            directory: Directory::default(),
            decisions: OnceLock::new(),
            holds: HoldCache::default(),
            outbound: OnceLock::new(),
            audit_log: OnceLock::new(),
            audit,
        })
    }

    /// Takes the setting `listen.pace_boards`, before the listeners start.
    pub fn pace_boards(&self, is_on: bool) {
        self.boards.pace(is_on);
    }

    /// Writes an audit line.
    pub fn audit(&self, who: String, what: &'static str, whom: String, allowed: bool) {
        (self.audit)(AuditLine { who, what, whom, allowed });
    }

    /// Runs CPU-heavy or blocking work on another thread, so that it does not delay chats. The work continues if
    /// the client disconnects, so a permit that bounds it must be moved into it.
    pub async fn blocking<T: Send + 'static>(
        &self,
        work: impl FnOnce() -> T + Send + 'static,
    ) -> Result<T, Problem> {
        let (sender, result) = oneshot::channel();
        self.runtime.beside(Box::new(move || drop(sender.send(work()))));
        result.await.map_err(|_| Code::Internal.into())
    }

    /// An id for a request whose client gave none: its repeats are new requests.
    #[must_use]
    pub fn draw_id(&self) -> MessageId {
        MessageId(format!("r-{:032x}", self.runtime.random()))
    }

    /// A customer's token, and when it expires.
    #[must_use]
    pub fn customer_token(&self, session: SessionId, party: PartyId, is_async: bool) -> (String, Time) {
        let expires = self.runtime.now().plus(if is_async { ASYNC_CUSTOMER_TOKEN } else { CUSTOMER_TOKEN });
        (self.signer.seal(&Claim::Customer { session, party }, expires), expires)
    }

    /// An invitation, and when it expires.
    #[must_use]
    pub fn invitation(&self, session: SessionId, nick: Option<String>) -> (String, Time) {
        let expires = self.runtime.now().plus(INVITATION);
        (self.signer.seal(&Claim::Invitation { session, nick }, expires), expires)
    }
}

/// The long-lived connections of a node, as a stop needs to know them.
#[derive(Debug, Default)]
pub struct Streams {
    pacer: Pacer,
    /// WebSockets.
    pub sockets: StaggeredClose,
    /// Server-sent events and long polls.
    pub requests: StaggeredClose,
    /// Cancelled when the node stops.
    pub stopping: CancellationToken,
    /// Whether nothing can be done for clients here: they go elsewhere at once, also those who come.
    isolated: watch::Sender<bool>,
}

impl ApiState {
    /// Tells whoever has no WebSocket to go elsewhere. Called while new connections are still taken: what they say comes on those.
    pub async fn part(&self) {
        let requests = &self.streams.requests;
        let some = requests.count() > 0;
        requests.drain(&*self.runtime, GOODBYE_WITHIN).await;
        if some {
            // What they said before they knew.
            self.runtime.sleep(Duration::from_millis(ON_THE_WAY)).await;
        }
    }

    /// Tells WebSockets one by one to resume elsewhere, then every one that is left, every SSE stream and every long poll to
    /// end with "resume", and waits a moment until the sockets have answered what they were asked and said goodbye. Called
    /// before the workers stop.
    pub async fn close(&self) {
        self.streams.sockets.drain(&*self.runtime, GOODBYE_WITHIN + CLOSE_WITHIN).await;
        self.streams.stopping.cancel();
        self.streams.sockets.wait_closed(&*self.runtime, CLOSE_WITHIN * 2).await;
    }

    /// Sends clients elsewhere whenever this node is isolated.
    pub fn watch_isolation(self: &Arc<Self>, mut isolated: watch::Receiver<bool>) {
        let shared = Arc::clone(self);
        self.runtime.spawn(Box::pin(async move {
            loop {
                let now = *isolated.borrow_and_update();
                shared.streams.set_isolated(now);
                if isolated.changed().await.is_err() {
                    return;
                }
            }
        }));
    }

    /// How long a subscription waits until it resumes after a failover. `moved` is the monotonic time of its
    /// last event, or 0 if it had none. Active conversations do not wait.
    pub fn resubscribe_delay(&self, moved: u64) -> Duration {
        let now = self.runtime.monotonic();
        if moved > 0 && now.saturating_sub(moved) < QUIET_AFTER * 1_000_000 {
            return Duration::ZERO;
        }
        self.streams.pacer.delay(now / 1_000, self.runtime.random() as u64)
    }
}

impl Streams {
    /// Ends when this node cannot do anything for its clients, or stops.
    pub async fn ended(&self) {
        tokio::select! {
            () = self.stopping.cancelled() => {}
            () = self.until_isolated() => {}
        }
    }

    /// Says whether this node can do anything for its clients.
    pub(super) fn set_isolated(&self, isolated: bool) {
        self.isolated.send_replace(isolated);
    }

    /// Ends when this node cannot do anything for its clients.
    pub async fn until_isolated(&self) {
        // Its sender lives as long as these streams.
        let _ = self.isolated.subscribe().wait_for(|isolated| *isolated).await;
    }

    /// Whether it cannot.
    #[must_use]
    pub fn is_isolated(&self) -> bool {
        *self.isolated.borrow()
    }

    /// Whether that is so.
    #[must_use]
    pub fn has_ended(&self) -> bool {
        self.stopping.is_cancelled() || self.is_isolated()
    }
}
