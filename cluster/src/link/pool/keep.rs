//! Maintains a single connection for calls to one peer, reconnecting with backoff.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use arc_swap::ArcSwapOption;
use parking_lot::Mutex;
use tokio::sync::{Notify, watch};
use tokio::time::{Instant, timeout};

use super::ConnectError;
use super::backoff::Backoff;
use super::state::{LinkState, Observer};
use crate::link::calls::CallClient;
use crate::link::counters::increment;
use crate::link::dial::{DialError, Dialer};
use crate::link::limits;
use crate::link::pipe::Pipe;
use crate::link::tasks::TaskGroup;
use crate::link::words::{Addressee, ConnectionKind, Peer, PeerId, PipeLane};

pub(super) struct PeerLink {
    name: Arc<str>,
    addr: String,
    incarnation: AtomicU64,
    dialer: Dialer,
    observer: Observer,
    /// Held across a state change and its notification, so that the observer sees changes in order.
    notify_lock: Mutex<()>,
    client: ArcSwapOption<CallClient>,
    state: watch::Sender<LinkState>,
    nudged: Notify,
    tasks: TaskGroup,
}

impl PeerLink {
    pub(super) fn new(peer: &Peer, dialer: Dialer, observer: Observer, tasks: TaskGroup) -> Arc<Self> {
        Arc::new(Self {
            name: Arc::clone(&peer.name),
            addr: peer.addr.clone(),
            incarnation: AtomicU64::new(peer.incarnation),
            dialer,
            observer,
            notify_lock: Mutex::new(()),
            client: ArcSwapOption::empty(),
            state: watch::Sender::new(LinkState::TimedOut),
            nudged: Notify::new(),
            tasks,
        })
    }

    pub(super) fn id(&self) -> PeerId {
        let incarnation = self.incarnation.load(Ordering::Acquire);
        PeerId { name: Arc::clone(&self.name), incarnation }
    }

    pub(super) fn addr(&self) -> &str {
        &self.addr
    }

    pub(super) fn state(&self) -> LinkState {
        *self.state.borrow()
    }

    pub(super) fn client(&self) -> Option<Arc<CallClient>> {
        self.client.load_full()
    }

    /// Switches to another incarnation at the same address, and reports the link's state for it.
    pub(super) fn update_incarnation(&self, incarnation: u64) {
        let _notifying = self.notify_lock.lock();
        if self.incarnation.swap(incarnation, Ordering::AcqRel) != incarnation {
            (self.observer)(&self.id(), self.state());
        }
    }

    /// Closes the link permanently. Pending calls fail immediately, so that their senders can retry
    /// elsewhere.
    pub(super) fn close(&self) {
        self.tasks.cancel();
        if let Some(client) = self.client.swap(None) {
            client.close();
        }
    }

    pub(super) async fn wait_until_up(&self) -> bool {
        let mut state = self.state.subscribe();
        let up = state.wait_for(|state| *state == LinkState::Connected);
        self.tasks.until_canceled(up).await.is_some()
    }

    pub(super) async fn open_pipe(&self, lane: PipeLane) -> Result<Pipe, ConnectError> {
        Ok(self.dialer.open_pipe(&self.addr, self.addressee(), lane).await?)
    }

    fn addressee(&self) -> Addressee {
        Addressee::Node(self.name.to_string())
    }

    fn connection_kind(&self) -> ConnectionKind {
        self.dialer.identity().call_connection_kind()
    }

    pub(super) fn nudge(&self) {
        if self.state() != LinkState::Connected {
            self.dialer.clear_backoff(&self.addr, &self.addressee(), self.connection_kind());
            self.nudged.notify_waiters();
        }
    }

    /// Starts the task that maintains the link until `close`.
    pub(super) fn start(self: &Arc<Self>) {
        let link = Arc::clone(self);
        self.tasks.spawn(async move { link.run().await });
    }

    async fn run(&self) {
        let mut backoff = Backoff::default();
        loop {
            let wait = match self.dialer.dial(&self.addr, self.addressee(), self.connection_kind()).await {
                Ok(connection) => match CallClient::start_in(connection, self.dialer.counters(), &self.tasks)
                {
                    Ok(client) => self.share_until_lost(client, &mut backoff).await,
                    Err(_) => backoff.next_delay(),
                },
                Err(error) => self.record_failure(&error, &mut backoff),
            };
            self.wait_for_retry(wait).await;
        }
    }

    /// Waits until the backoff ends, or until the peer connects to this node (a *nudge*). A nudge that
    /// arrives outside this wait is discarded; otherwise, two nodes could trigger each other's reconnections
    /// forever.
    async fn wait_for_retry(&self, wait: Duration) {
        let _ = timeout(wait, self.nudged.notified()).await;
    }

    /// Shares the connection with callers until it is lost. Returns the delay before the next attempt.
    async fn share_until_lost(&self, client: CallClient, backoff: &mut Backoff) -> Duration {
        let began = Instant::now();
        self.client.store(Some(Arc::new(client.clone())));
        if self.tasks.is_canceled() {
            // A concurrent `close` may have run just before the connection was stored.
            self.close();
        }
        increment(&self.dialer.counters().links_up);
        self.set_state(LinkState::Connected);
        client.closed().await;
        self.client.store(None);
        increment(&self.dialer.counters().links_lost);
        self.set_state(LinkState::Resetting);
        if began.elapsed() < limits::STABLE_LINK_UPTIME {
            return backoff.next_delay();
        }
        backoff.reset();
        Duration::ZERO
    }

    fn record_failure(&self, error: &DialError, backoff: &mut Backoff) -> Duration {
        let is_new = self.state() != LinkState::from_dial_error(error);
        self.set_state(LinkState::from_dial_error(error));
        let held_back = self.dialer.remaining_backoff(&self.addr, &self.addressee(), self.connection_kind());
        if is_new && held_back.is_some() {
            tracing::warn!(node = %self.name, address = %self.addr, %error, "the handshake with a peer failed");
        }
        held_back.unwrap_or_default().max(backoff.next_delay())
    }

    fn set_state(&self, state: LinkState) {
        let _notifying = self.notify_lock.lock();
        if self.state.send_replace(state) != state {
            tracing::info!(node = %self.name, address = %self.addr, phase = state.label(), "a peer link changed state");
            (self.observer)(&self.id(), state);
        }
    }
}
