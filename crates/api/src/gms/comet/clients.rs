//! Who speaks CometD with this node: what waits for each, and since when nobody has asked for it. All of it may be lost: a client that is not
//! known here is told so, begins anew, and its conversations go on from where it stands.

use std::collections::{BTreeMap, VecDeque};
use std::sync::{Arc, OnceLock, Weak};
use std::time::Duration;

use parking_lot::Mutex;
use tokio::sync::SemaphorePermit;
use tokio_util::sync::CancellationToken;

use super::bridge;
use super::relay::Relay;
use crate::ApiState;
use crate::http::buffer;
use crate::http::unread::{Account, Charge};
use crate::runtime::{Runtime, watch};
use crate::types::SessionId;

/// How long a client may be silent between two polls, nanoseconds.
const SILENT: u64 = 15_000_000_000;
/// Messages that wait for one client; past that it begins anew.
const WAITING: usize = 512;
/// Bytes that may wait for one client; beyond that its session ends, and it resumes with a new one.
const CLIENT_BYTES: usize = 8 << 20;
/// Bytes waiting for one client above which no further page of a transcript is read.
const BACKLOG_BYTES: usize = 16 * 1024;
/// Clients of one node.
const CLIENTS: usize = 100_000;
/// Conversations of one client.
const CHATS: usize = 16;
/// What a client's id begins with, so that those of an old server are told from ours.
const MARK: &str = "hf";

/// What the ids of a node's clients begin with. Strangers learn no name from it.
pub(super) fn prefix_of(node: &str) -> String {
    format!("{MARK}{:016x}", xxhash_rust::xxh3::xxh3_64(node.as_bytes()))
}

/// Text with its share of a budget.
struct Held<Share> {
    text: String,
    _share: Share,
}

impl<Share> std::fmt::Debug for Held<Share> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{} bytes", self.text.len())
    }
}

/// All clients.
#[derive(Default)]
pub struct Clients {
    all: Mutex<BTreeMap<String, Arc<Client>>>,
    /// When those who are silent were looked for last.
    swept: Mutex<u64>,
    relay: OnceLock<Box<dyn Relay>>,
}

impl Clients {
    /// Lets clients of the other nodes of a cluster be served here.
    pub fn relay_by(&self, relay: Box<dyn Relay>) {
        // A process joins one cluster, once.
        let _ = self.relay.set(relay);
    }

    pub(super) fn relay(&self) -> Option<&dyn Relay> {
        self.relay.get().map(AsRef::as_ref)
    }

    /// A new client; `None` when there are as many as there may be.
    pub fn begin(
        &self,
        runtime: &dyn Runtime,
        acknowledges: bool,
        credentials: Option<String>,
    ) -> Option<Arc<Client>> {
        let now = runtime.monotonic();
        self.sweep(now);
        let credentials = match credentials {
            Some(text) => Some(Held { _share: buffer::reserve(text.len()).ok()?, text }),
            None => None,
        };
        let mut all = self.all.lock();
        if all.len() >= CLIENTS {
            return None;
        }
        let prefix = prefix_of(self.relay().map_or("", Relay::me));
        let id = format!("{prefix}{:032x}{:032x}", runtime.random(), runtime.random());
        let waiting = Waiting { seen: now, acknowledges, ..Waiting::default() };
        let client = Arc::new_cyclic(|client| Client {
            account: Client::account(client.clone()),
            id: id.clone(),
            waiting: Mutex::new(waiting),
            news: watch::channel(0).0,
            credentials,
            upstream: bridge::Sessions::default(),
        });
        all.insert(id, Arc::clone(&client));
        Some(client)
    }

    /// A client that is known here.
    pub fn find(&self, id: &str) -> Option<Arc<Client>> {
        self.all.lock().get(id).cloned()
    }

    /// Whether a client would be known here if it were anywhere.
    pub fn is_ours(id: &str) -> bool {
        id.starts_with(MARK)
    }

    /// Forgets a client; whatever it followed ends.
    pub fn forget(&self, client: &Client) {
        self.all.lock().remove(&client.id);
        client.end();
    }

    /// Forgets those who have gone without a word. Who follows a conversation is looked after there.
    pub(super) fn sweep(&self, now: u64) {
        let mut swept = self.swept.lock();
        if now.saturating_sub(*swept) < SILENT {
            return;
        }
        *swept = now;
        let silent: Vec<Arc<Client>> =
            self.all.lock().values().filter(|client| client.left(now) == Some(0)).cloned().collect();
        silent.iter().for_each(|client| self.forget(client));
    }
}

/// One client.
#[derive(Debug)]
pub struct Client {
    /// Nobody can guess it.
    pub id: String,
    waiting: Mutex<Waiting>,
    /// Counts whatever a poll may wait for.
    news: watch::Sender<u64>,
    credentials: Option<Held<SemaphorePermit<'static>>>,
    /// Holds the messages that wait for a poll.
    pub(super) account: Account,
    pub(super) upstream: bridge::Sessions,
}

#[derive(Debug, Default)]
struct Waiting {
    /// Messages as JSON, with the number of the answer that brought them; 0 for those that were in none.
    messages: VecDeque<(u64, Held<Charge>)>,
    batch: u64,
    /// Whether the client says what it has received.
    acknowledges: bool,
    /// Whether it has ever let a poll wait.
    has_waited: bool,
    /// When it asked last.
    seen: u64,
    /// Polls and sockets that are open.
    open: u32,
    /// The newest poll: an older one gives way.
    poll: u64,
    has_ended: bool,
    chats: BTreeMap<SessionId, CancellationToken>,
}

impl Waiting {
    fn bytes(&self) -> usize {
        self.messages.iter().map(|(_, message)| message.text.len()).sum()
    }
}

impl Client {
    /// An eviction ends the session, and the client resumes from its last position.
    fn account(client: Weak<Self>) -> Account {
        Account::with_callback(move || {
            if let Some(client) = client.upgrade() {
                client.end();
                client.waiting.lock().messages.clear();
            }
        })
    }

    /// Queues a message. If there is no room the session ends, and nothing later is queued, so there is no
    /// gap.
    pub fn say(&self, mut message: String) {
        message.shrink_to_fit();
        // Charged before the lock is taken, because this may evict the client itself.
        let message = Held { _share: self.account.charge(message.len()), text: message };
        let mut waiting = self.waiting.lock();
        let is_open = !waiting.has_ended && waiting.messages.len() < WAITING;
        if is_open && waiting.bytes() + message.text.len() <= CLIENT_BYTES {
            waiting.messages.push_back((0, message));
        } else {
            waiting.has_ended = true;
        }
        drop(waiting);
        self.touch();
    }

    /// Whether the client should catch up before more is read for it.
    pub fn is_backlogged(&self) -> bool {
        self.waiting.lock().bytes() > BACKLOG_BYTES
    }

    /// Completes when the client is no longer backlogged.
    pub async fn caught_up(&self) {
        let mut news = self.news();
        while self.is_backlogged() && news.changed().await.is_ok() {}
    }

    /// What [`bridge::credentials`] saved of its handshake.
    pub(super) fn credentials(&self) -> Option<&str> {
        self.credentials.as_ref().map(|held| held.text.as_str())
    }

    /// Completes when the session ends.
    pub async fn ended(&self) {
        let mut news = self.news();
        while !self.has_ended() && news.changed().await.is_ok() {}
    }

    fn touch(&self) {
        self.news.send_modify(|count| *count = count.wrapping_add(1));
    }

    /// Sees whatever a poll may wait for.
    pub fn news(&self) -> watch::Receiver<u64> {
        self.news.subscribe()
    }

    /// Whether something waits that was in no answer yet.
    pub fn has_news(&self) -> bool {
        self.waiting.lock().messages.back().is_some_and(|(batch, _)| *batch == 0)
    }

    /// Whether the client says what it has received: then messages come with polls only.
    pub fn acknowledges(&self) -> bool {
        self.waiting.lock().acknowledges
    }

    /// Notes a poll, and says whether the client may have missed something for good. One that lets polls wait asks for an answer at once only
    /// after a poll has failed, and without acknowledgements nobody knows what that one took with it.
    pub fn may_have_missed(&self, at_once: bool) -> bool {
        let mut waiting = self.waiting.lock();
        waiting.has_waited |= !at_once;
        at_once && waiting.has_waited && !waiting.acknowledges
    }

    /// The client has received everything up to an answer, and nothing of later ones: that is news again.
    pub fn received(&self, batch: u64) {
        let mut waiting = self.waiting.lock();
        waiting.messages.retain(|(sent, _)| *sent == 0 || *sent > batch);
        waiting.messages.iter_mut().for_each(|(sent, _)| *sent = 0);
        self.touch();
    }

    /// Takes what waits, and the number of this answer. Who acknowledges is given again what it has not acknowledged.
    pub fn take(&self) -> (Vec<String>, u64) {
        let mut waiting = self.waiting.lock();
        waiting.batch += 1;
        let batch = waiting.batch;
        self.account.note_progress();
        if !waiting.acknowledges {
            self.touch();
            return (waiting.messages.drain(..).map(|(_, message)| message.text).collect(), batch);
        }
        let messages = waiting.messages.iter_mut().map(|(sent, message)| {
            *sent = batch;
            message.text.clone()
        });
        (messages.collect(), batch)
    }

    /// A poll or socket opens; while one is open the client is there. Answers its number.
    pub fn opened(&self) -> u64 {
        let mut waiting = self.waiting.lock();
        waiting.open += 1;
        waiting.poll += 1;
        let poll = waiting.poll;
        drop(waiting);
        self.touch();
        poll
    }

    /// It ends.
    pub fn closed(&self, runtime: &dyn Runtime) {
        let mut waiting = self.waiting.lock();
        waiting.open = waiting.open.saturating_sub(1);
        waiting.seen = runtime.monotonic();
    }

    /// Whether this is the newest poll.
    pub fn is_newest(&self, poll: u64) -> bool {
        self.waiting.lock().poll == poll
    }

    /// Whether it is forgotten.
    pub fn has_ended(&self) -> bool {
        self.waiting.lock().has_ended
    }

    fn end(&self) {
        let mut waiting = self.waiting.lock();
        waiting.has_ended = true;
        std::mem::take(&mut waiting.chats).into_values().for_each(|chat| chat.cancel());
        drop(waiting);
        self.touch();
    }

    /// How long the client may still be silent; `None` while a poll is open.
    fn left(&self, now: u64) -> Option<u64> {
        let waiting = self.waiting.lock();
        if waiting.has_ended {
            return Some(0);
        }
        (waiting.open == 0).then(|| (waiting.seen + SILENT).saturating_sub(now))
    }

    /// Ends when the client has been silent for too long.
    pub async fn falls_silent(&self, shared: &ApiState) {
        loop {
            match self.left(shared.runtime.monotonic()) {
                Some(0) => return,
                left => {
                    shared.runtime.sleep(Duration::from_nanos(left.unwrap_or(SILENT).max(1_000_000))).await
                }
            }
        }
    }

    /// Whether the client hears of a conversation.
    pub fn follows(&self, session: SessionId) -> bool {
        self.waiting.lock().chats.contains_key(&session)
    }

    /// The client hears of a conversation from now on, in the place of what it heard before; `None` when there are too many.
    pub fn begin_chat(&self, session: SessionId) -> Option<CancellationToken> {
        let mut waiting = self.waiting.lock();
        if waiting.has_ended || (waiting.chats.len() >= CHATS && !waiting.chats.contains_key(&session)) {
            return None;
        }
        let chat = CancellationToken::new();
        let before = waiting.chats.insert(session, chat.clone());
        before.into_iter().for_each(|before| before.cancel());
        Some(chat)
    }

    /// Stops the notifications of a conversation.
    pub fn cancel_chat(&self, session: SessionId) {
        let chat = self.waiting.lock().chats.remove(&session);
        if let Some(chat) = chat {
            chat.cancel();
        }
    }

    /// A conversation has ended by itself.
    pub fn end_chat(&self, session: SessionId, chat: &CancellationToken) {
        // One that was replaced is another's.
        if !chat.is_cancelled() {
            self.waiting.lock().chats.remove(&session);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::runtime::Real;

    #[tokio::test]
    async fn what_is_not_acknowledged_comes_again() {
        let (clients, runtime) = (Clients::default(), Real::start());
        let client = clients.begin(&*runtime, true, None).unwrap();
        client.say("one".into());
        let (messages, first) = client.take();
        assert_eq!(messages, ["one"]);
        client.say("two".into());
        assert_eq!(client.take().0, ["one", "two"]);
        client.received(first);
        let (messages, second) = client.take();
        assert_eq!(messages, ["one", "two"], "both were in a later answer, too");
        client.received(second);
        assert!(client.take().0.is_empty());
        let other = clients.begin(&*runtime, false, None).unwrap();
        other.say("one".into());
        assert_eq!((other.take().0.len(), other.take().0.len()), (1, 0));
        assert!(Clients::is_ours(&other.id) && clients.find(&other.id).is_some());
        clients.forget(&other);
        assert!(other.has_ended() && clients.find(&other.id).is_none());
    }
}
