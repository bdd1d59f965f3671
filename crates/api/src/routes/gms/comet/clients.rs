//! This node's CometD clients, with their queued messages and last activity. Losing this state is harmless.
//! The server tells an unknown client to handshake again, and the client resumes each conversation from its
//! last position.

use std::collections::{BTreeMap, VecDeque};
use std::sync::{Arc, OnceLock, Weak};
use std::time::Duration;

use holdfast_base::types::SessionId;
use holdfast_runtime::{Runtime, watch};
use parking_lot::Mutex;
use tokio::sync::SemaphorePermit;
use tokio_util::sync::CancellationToken;

use super::bridge;
use super::relay::Relay;
use crate::http::buffer;
use crate::http::unread::{Account, Charge};
use crate::policy::ApiState;

/// A client expires after this many nanoseconds without an open poll or socket.
const IDLE_EXPIRY_NANOS: u64 = 15_000_000_000;
/// The maximum number of messages queued for one client. Beyond that, the client's Bayeux session ends.
const QUEUED_MESSAGES_MAX: usize = 512;
/// The maximum number of bytes queued for one client. Beyond that, the client's Bayeux session ends, and the
/// client resumes in a new session.
const QUEUED_BYTES_MAX: usize = 8 << 20;
/// The server stops reading transcript pages for a client while more than this many bytes are queued.
const BACKLOG_BYTES: usize = 16 * 1024;
const CLIENTS_MAX: usize = 100_000;
const CHATS_PER_CLIENT_MAX: usize = 16;
/// The prefix that distinguishes Holdfast's client ids from those of an upstream GMS server.
const ID_PREFIX: &str = "hf";

/// The prefix of a node's client ids. The node's name is hashed, so that client ids do not reveal the name.
pub(super) fn prefix_of(node: &str) -> String {
    format!("{ID_PREFIX}{:016x}", xxhash_rust::xxh3::xxh3_64(node.as_bytes()))
}

/// Buffered text, with the permit that counts it against a memory budget.
struct BufferedText<Share> {
    text: String,
    _permit: Share,
}

impl<Share> std::fmt::Debug for BufferedText<Share> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{} bytes", self.text.len())
    }
}

/// The CometD clients of this node.
#[derive(Default)]
pub struct Clients {
    by_id: Mutex<BTreeMap<String, Arc<Client>>>,
    last_sweep_at: Mutex<u64>,
    relay: OnceLock<Box<dyn Relay>>,
}

impl Clients {
    /// Enables relaying, so that this node can serve the clients of other nodes.
    pub fn set_relay(&self, relay: Box<dyn Relay>) {
        // A process joins only one cluster, so the relay is set only once.
        let _ = self.relay.set(relay);
    }

    pub(super) fn relay(&self) -> Option<&dyn Relay> {
        self.relay.get().map(AsRef::as_ref)
    }

    /// Registers a new client; `None` if the node has reached its client limit or memory budget.
    pub fn register(
        &self,
        runtime: &dyn Runtime,
        acknowledges: bool,
        credentials: Option<String>,
    ) -> Option<Arc<Client>> {
        let now = runtime.monotonic_nanos();
        self.sweep(now);
        let credentials = match credentials {
            Some(text) => Some(BufferedText { _permit: buffer::reserve(text.len()).ok()?, text }),
            None => None,
        };
        let mut all = self.by_id.lock();
        if all.len() >= CLIENTS_MAX {
            return None;
        }
        let prefix = prefix_of(self.relay().map_or("", Relay::node_name));
        let id = format!("{prefix}{:032x}{:032x}", runtime.random(), runtime.random());
        let state = ClientState { last_closed_at: now, acknowledges, ..ClientState::default() };
        let client = Arc::new_cyclic(|client| Client {
            account: Client::new_account(client.clone()),
            id: id.clone(),
            state: Mutex::new(state),
            poll_wakeup: watch::channel(0).0,
            credentials,
            upstream: bridge::UpstreamSessions::default(),
        });
        all.insert(id, Arc::clone(&client));
        Some(client)
    }

    /// Looks up a client of this node.
    pub fn find(&self, id: &str) -> Option<Arc<Client>> {
        self.by_id.lock().get(id).cloned()
    }

    /// Whether the id was issued by Holdfast, and not by an upstream server.
    pub fn is_ours(id: &str) -> bool {
        id.starts_with(ID_PREFIX)
    }

    /// Removes a client and ends its subscriptions.
    pub fn remove(&self, client: &Client) {
        self.by_id.lock().remove(&client.id);
        client.end();
    }

    /// Removes expired clients. If a client has a subscription, the subscription's task removes the client on
    /// expiry. This scan is for the clients that have no subscription.
    pub(super) fn sweep(&self, now: u64) {
        let mut swept = self.last_sweep_at.lock();
        if now.saturating_sub(*swept) < IDLE_EXPIRY_NANOS {
            return;
        }
        *swept = now;
        let expired: Vec<Arc<Client>> =
            self.by_id.lock().values().filter(|client| client.expires_in(now) == Some(0)).cloned().collect();
        expired.iter().for_each(|client| self.remove(client));
    }
}

/// One client's Bayeux session.
#[derive(Debug)]
pub struct Client {
    /// The client id. The id authenticates the client, so it must be unguessable.
    pub id: String,
    state: Mutex<ClientState>,
    poll_wakeup: watch::Sender<u64>,
    credentials: Option<BufferedText<SemaphorePermit<'static>>>,
    /// Charges the queued messages to the memory budget for unread output.
    pub(super) account: Account,
    pub(super) upstream: bridge::UpstreamSessions,
}

#[derive(Debug, Default)]
struct ClientState {
    /// JSON messages, each with the number of the batch that carried it. An unsent message has the number 0.
    messages: VecDeque<(u64, BufferedText<Charge>)>,
    last_batch: u64,
    /// Whether the client uses the acknowledgement extension.
    acknowledges: bool,
    has_long_polled: bool,
    /// When the client's last poll or socket closed.
    last_closed_at: u64,
    /// The number of open polls and sockets.
    open_connections: u32,
    /// The number of the newest poll. A new poll supersedes all older polls.
    newest_poll: u64,
    has_ended: bool,
    chats: BTreeMap<SessionId, CancellationToken>,
}

impl ClientState {
    fn queued_bytes(&self) -> usize {
        self.messages.iter().map(|(_, message)| message.text.len()).sum()
    }
}

impl Client {
    /// Creates the `Account` that counts the client's queued messages against the memory budget for unread
    /// output. If the account is evicted to free memory, the Bayeux session ends, and the client resumes from
    /// its last position in a new session.
    fn new_account(client: Weak<Self>) -> Account {
        Account::with_callback(move || {
            if let Some(client) = client.upgrade() {
                client.end();
                client.state.lock().messages.clear();
            }
        })
    }

    /// Queues a message. If the queue is full, the Bayeux session ends. This message and all later messages
    /// are then dropped, so that the client never sees a gap.
    pub fn enqueue(&self, mut message: String) {
        message.shrink_to_fit();
        // Charge the account before taking the lock, because the charge may evict this client, and the
        // eviction takes the same lock.
        let message = BufferedText { _permit: self.account.charge(message.len()), text: message };
        let mut waiting = self.state.lock();
        let is_open = !waiting.has_ended && waiting.messages.len() < QUEUED_MESSAGES_MAX;
        if is_open && waiting.queued_bytes() + message.text.len() <= QUEUED_BYTES_MAX {
            waiting.messages.push_back((0, message));
        } else {
            waiting.has_ended = true;
        }
        drop(waiting);
        self.wake_polls();
    }

    /// Whether more than `BACKLOG_BYTES` are queued for the client.
    pub fn is_backlogged(&self) -> bool {
        self.state.lock().queued_bytes() > BACKLOG_BYTES
    }

    /// Completes when the client is no longer backlogged.
    pub async fn caught_up(&self) {
        let mut wakeup = self.poll_wakeup();
        while self.is_backlogged() && wakeup.changed().await.is_ok() {}
    }

    /// The credentials that [`bridge::credentials`] saved from the client's handshake.
    pub(super) fn credentials(&self) -> Option<&str> {
        self.credentials.as_ref().map(|held| held.text.as_str())
    }

    /// Completes when the Bayeux session ends.
    pub async fn ended(&self) {
        let mut wakeup = self.poll_wakeup();
        while !self.has_ended() && wakeup.changed().await.is_ok() {}
    }

    fn wake_polls(&self) {
        self.poll_wakeup.send_modify(|count| *count = count.wrapping_add(1));
    }

    /// A receiver that changes whenever a waiting poll should wake up.
    pub fn poll_wakeup(&self) -> watch::Receiver<u64> {
        self.poll_wakeup.subscribe()
    }

    /// Whether there are unsent messages.
    pub fn has_unsent(&self) -> bool {
        self.state.lock().messages.back().is_some_and(|(batch, _)| *batch == 0)
    }

    /// Whether the client acknowledges batches. If so, messages are sent only in responses to polls.
    pub fn acknowledges(&self) -> bool {
        self.state.lock().acknowledges
    }

    /// Records a poll, and returns whether the client may have lost messages. `is_immediate` is true if the
    /// poll asks for an immediate response. From a client that has already sent a long poll, such a request
    /// means that the previous poll failed. The server can resend that poll's messages only if the client
    /// uses acknowledgements.
    pub fn may_have_missed(&self, is_immediate: bool) -> bool {
        let mut waiting = self.state.lock();
        waiting.has_long_polled |= !is_immediate;
        is_immediate && waiting.has_long_polled && !waiting.acknowledges
    }

    /// Drops the messages up to the acknowledged `batch`, and marks later messages as unsent.
    pub fn acknowledge(&self, batch: u64) {
        let mut waiting = self.state.lock();
        waiting.messages.retain(|(sent, _)| *sent == 0 || *sent > batch);
        waiting.messages.iter_mut().for_each(|(sent, _)| *sent = 0);
        self.wake_polls();
    }

    /// Returns the queued messages and their batch number. If the client uses acknowledgements, the messages
    /// stay queued until the batch is acknowledged.
    pub fn take_batch(&self) -> (Vec<String>, u64) {
        let mut waiting = self.state.lock();
        waiting.last_batch += 1;
        let batch = waiting.last_batch;
        self.account.record_progress();
        if !waiting.acknowledges {
            self.wake_polls();
            return (waiting.messages.drain(..).map(|(_, message)| message.text).collect(), batch);
        }
        let messages = waiting.messages.iter_mut().map(|(sent, message)| {
            *sent = batch;
            message.text.clone()
        });
        (messages.collect(), batch)
    }

    /// Records that a poll or socket opened, and returns a number for [`Self::is_newest`]. The client does
    /// not expire while a poll or socket is open.
    pub fn record_open(&self) -> u64 {
        let mut waiting = self.state.lock();
        waiting.open_connections += 1;
        waiting.newest_poll += 1;
        let poll = waiting.newest_poll;
        drop(waiting);
        self.wake_polls();
        poll
    }

    /// Records that a poll or socket closed.
    pub fn record_close(&self, runtime: &dyn Runtime) {
        let mut waiting = self.state.lock();
        waiting.open_connections = waiting.open_connections.saturating_sub(1);
        waiting.last_closed_at = runtime.monotonic_nanos();
    }

    /// Whether this is the newest poll.
    pub fn is_newest(&self, poll: u64) -> bool {
        self.state.lock().newest_poll == poll
    }

    /// Whether the Bayeux session has ended.
    pub fn has_ended(&self) -> bool {
        self.state.lock().has_ended
    }

    fn end(&self) {
        let mut waiting = self.state.lock();
        waiting.has_ended = true;
        std::mem::take(&mut waiting.chats).into_values().for_each(|chat| chat.cancel());
        drop(waiting);
        self.wake_polls();
    }

    /// Nanoseconds until the client expires; `None` while a poll or socket is open.
    fn expires_in(&self, now: u64) -> Option<u64> {
        let waiting = self.state.lock();
        if waiting.has_ended {
            return Some(0);
        }
        (waiting.open_connections == 0)
            .then(|| (waiting.last_closed_at + IDLE_EXPIRY_NANOS).saturating_sub(now))
    }

    /// Completes when the client expires.
    pub async fn expired(&self, state: &ApiState) {
        loop {
            match self.expires_in(state.runtime.monotonic_nanos()) {
                Some(0) => return,
                left => {
                    state
                        .runtime
                        .sleep(Duration::from_nanos(left.unwrap_or(IDLE_EXPIRY_NANOS).max(1_000_000)))
                        .await
                }
            }
        }
    }

    /// Whether the client is subscribed to this conversation.
    pub fn is_subscribed_to(&self, session: SessionId) -> bool {
        self.state.lock().chats.contains_key(&session)
    }

    /// Subscribes the client to a conversation, and cancels any earlier subscription to that conversation.
    /// Returns `None` if the client has too many subscriptions or the Bayeux session has ended.
    pub fn subscribe(&self, session: SessionId) -> Option<CancellationToken> {
        let mut waiting = self.state.lock();
        if waiting.has_ended
            || (waiting.chats.len() >= CHATS_PER_CLIENT_MAX && !waiting.chats.contains_key(&session))
        {
            return None;
        }
        let chat = CancellationToken::new();
        let before = waiting.chats.insert(session, chat.clone());
        before.into_iter().for_each(|before| before.cancel());
        Some(chat)
    }

    /// Stops the notifications of a conversation.
    pub fn cancel_chat(&self, session: SessionId) {
        let chat = self.state.lock().chats.remove(&session);
        if let Some(chat) = chat {
            chat.cancel();
        }
    }

    /// Removes a subscription whose task has finished.
    pub fn end_chat(&self, session: SessionId, chat: &CancellationToken) {
        // A cancelled subscription may have been replaced, and its replacement must stay.
        if !chat.is_cancelled() {
            self.state.lock().chats.remove(&session);
        }
    }
}

#[cfg(test)]
mod tests {
    use holdfast_runtime::SystemRuntime;

    use super::*;

    #[tokio::test]
    async fn unacknowledged_messages_are_resent() {
        let clients = Clients::default();
        let runtime = SystemRuntime::start();
        let client = clients.register(&*runtime, true, None).unwrap();
        client.enqueue("one".into());
        let (messages, first) = client.take_batch();
        assert_eq!(messages, ["one"]);
        client.enqueue("two".into());
        assert_eq!(client.take_batch().0, ["one", "two"]);
        client.acknowledge(first);
        let (messages, second) = client.take_batch();
        assert_eq!(messages, ["one", "two"], "the unacknowledged second batch must be resent in full");
        client.acknowledge(second);
        assert!(client.take_batch().0.is_empty());
        let other = clients.register(&*runtime, false, None).unwrap();
        other.enqueue("one".into());
        assert_eq!((other.take_batch().0.len(), other.take_batch().0.len()), (1, 0));
        assert!(Clients::is_ours(&other.id) && clients.find(&other.id).is_some());
        clients.remove(&other);
        assert!(other.has_ended() && clients.find(&other.id).is_none());
    }
}
