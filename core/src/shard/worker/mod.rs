//! One task per shard: it owns the machines of the shard's journals, hands them inputs, stores what they decide and
//! performs what they want, strictly after what it rests on is published. No lock, no clock and no task but through
//! [`crate::runtime::Runtime`]; never knows a wire format.
//!
//! | file | what it does |
//! |---|---|
//! | `journal` | a journal open in memory |
//! | `open` | protocol rules 5 to 8: read, adopt, claim |
//! | `requests`, `append` | an input becomes events and a write |
//! | `publish` | stored and checked: answered, shown, acted on |
//! | `read` | attachments, pages and summaries |
//! | `effects`, `timers` | what machines want of others, and when they wake |
//! | `outside` | what they want of systems outside |
//! | `dormant`, `archive` | out of memory: with a wake-up, or as a record |
//! | `workers` | starts and ends the workers of an incarnation |

mod append;
mod archive;
mod center;
mod dormant;
mod effects;
mod journal;
mod open;
mod publish;
mod read;
mod requests;
mod timers;
pub mod workers;

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::future::Future;

use std::sync::Arc;
use std::task::{Context, Poll};
use std::time::Duration;

use futures_util::stream::{FuturesUnordered, StreamExt};

use self::journal::{JournalState, Journals, OpenJournal, PendingInput};
use self::publish::Replaced;
use crate::center::Center;
use crate::limits;
use crate::runtime::{Steady, mpsc, oneshot};
use crate::session::Asked;
use crate::shard::api::messages::{Msg, ToMatchmaker, ToSession};
use crate::shard::api::outbound::Answer;
use crate::shard::api::{Delivery, RequestError};
use crate::shard::fence::FenceChecks;
use crate::shard::history::reading::Opened;
use crate::shard::services::NodeServices;
use crate::shard::services::recovery::{PendingRecovery, RecoveryPermit};
use crate::store::journal::Epoch;
use crate::store::journal::lists::{ActiveList, ListClock};

use crate::store::reading::Active;
use crate::store::rows::{Batch, Mutation, Pending, ReadError, WriteError};
use crate::types::{AgentId, JournalId, Seq, SessionId, Time};

/// What all workers of an incarnation share: what their node has, and the looks for this incarnation's fence.
#[derive(Clone)]
pub struct WorkerServices {
    /// What the node has whatever it owns.
    pub services: NodeServices,
    /// The fence checks of the incarnation under which this node owns its shards.
    pub fence_checks: FenceChecks,
}

impl std::ops::Deref for WorkerServices {
    type Target = NodeServices;

    fn deref(&self) -> &NodeServices {
        &self.services
    }
}

/// What identifies a journal within its shard, whichever day of an agent it is.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Key {
    Session(SessionId),
    Agent(AgentId),
}

impl Key {
    fn of(id: &JournalId) -> Self {
        match id {
            JournalId::Session(id) => Self::Session(*id),
            JournalId::Agent(agent, _) => Self::Agent(agent.clone()),
        }
    }
}

/// The response to a request for which a queue has no room.
const BUSY: RequestError = RequestError::Busy { retry_ms: limits::REPEAT_AFTER };

/// What the worker waited for.
enum Done {
    /// A journal was read; the active list may have named it.
    Opened(Key, Option<JournalId>, Result<Opened, ReadError>),
    /// An earlier day of an agent was read, whose present one is open.
    EarlierDay(JournalId, Result<Opened, ReadError>),
    Wrote(Key, u64, Result<(), WriteError>),
    Rewrite(Key, u64),
    /// Needs up to this number are served by a clean fence check.
    FenceChecked(u64),
    /// The incarnation is fenced.
    Fenced,
    /// Another configuration is in force.
    Renewed,
    /// What is in flight is not waited for any longer.
    StopNow,
    Listed(Result<Active, ReadError>),
    /// The next journal of the active list may be opened.
    Admitted(Option<RecoveryPermit>),
    /// A journal that somebody follows may be opened.
    Turn(Key, Option<RecoveryPermit>),
    Relisted(open::Relisting, Result<(), WriteError>),
    Woken(Result<dormant::Woken, ReadError>),
    Left(Key, dormant::Left),
    Archived(JournalId),
    /// A system outside has answered, or will not.
    Outside(Key, Asked, Answer),

    Scanned(requests::Scanned),
    /// Lists of records know a session as it was at this seq.
    Projected(Key, Seq),
    Side,
}

/// Why a worker ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum End {
    /// It was told to, or nobody can reach it any more.
    Stopped,
    /// A later owner is there.
    Deposed,
    /// Rule 20's counter is nearly used up: only a new epoch has another one.
    UsedUp,
}

/// The worker of one shard.
pub struct Worker {
    shared: WorkerServices,
    shard: u16,
    epoch: Epoch,
    /// For all that lasts: timers here, and the time of each journal.
    steady: Steady,
    /// Milliseconds that the time of day is ahead of that, since somebody set the clock.
    set: i64,
    /// The configuration that everybody here has heard of.
    center: Arc<Center>,
    inbox: mpsc::Receiver<Msg>,

    waits: FuturesUnordered<Pending<Done>>,
    timers: BTreeSet<(Time, Key)>,
    sleep: Option<(Time, Pending<()>)>,
    stamps: ListClock,
    tickets: u64,
    /// Journals in which something may be publishable.
    stored: BTreeSet<Key>,
    /// Rows of lists that may replace others after a clean fence check.
    replaced: Vec<Replaced>,
    /// What waits for a clean fence check, by the number that it needs at least.
    checking: VecDeque<(u64, publish::Covered)>,
    /// Where the active rows lie.
    listing: ActiveList,
    /// The active list after a takeover, not opened yet.
    to_open: Vec<(JournalId, PendingRecovery)>,
    /// Whether the next of them waits for its turn among those of all shards.
    admitting: bool,
    opening: usize,
    /// Whether the active list was read.
    is_listed: bool,
    /// Who wants to hear that all of it is open.
    recovering: Vec<oneshot::Sender<()>>,
    /// When the next sleeping session must wake.
    next_wakeup: Option<Time>,
    /// Where the reading of the sleepers goes on; `None` before the first.
    wakeups_from: Option<bytes::Bytes>,
    /// No living wake-up is due before this; `None` before it is known.
    wake_mark: Option<Time>,
    /// Whether a mark of this epoch is stored.
    wake_marked: bool,
    /// Wake-ups dealt with since the last mark.
    wakeups_dealt: usize,
    /// Wake-ups that fired and are not deleted yet, by journal.
    wakeups: BTreeMap<Key, Vec<Time>>,
    /// Whether anything was acknowledged in this epoch.
    has_acknowledged: bool,
    deposed: bool,
    stopping: Option<oneshot::Sender<()>>,
    stop_now: bool,
}

/// What a turn of the loop begins with.
enum Turn {
    Msgs(Vec<Msg>),
    Done(Vec<Done>),
    Clock,
    Closed,
}

impl Worker {
    /// The worker of a shard that was just granted.
    #[must_use]
    pub fn new(shared: WorkerServices, shard: u16, epoch: Epoch, inbox: mpsc::Receiver<Msg>) -> Self {
        Self {
            stamps: ListClock::new(epoch),
            center: shared.centers.current(),
            steady: Steady::new(shared.runtime.clone()),
            set: 0,
            shared,
            shard,
            epoch,
            inbox,

            waits: FuturesUnordered::new(),
            timers: BTreeSet::new(),
            sleep: None,
            tickets: 0,
            stored: BTreeSet::new(),
            replaced: Vec::new(),
            checking: VecDeque::new(),
            listing: ActiveList::new(epoch),
            to_open: Vec::new(),
            admitting: false,
            opening: 0,
            is_listed: false,
            recovering: Vec::new(),
            next_wakeup: None,
            wakeups_from: None,
            wake_mark: None,
            wake_marked: false,
            wakeups_dealt: 0,
            wakeups: BTreeMap::new(),
            has_acknowledged: false,
            deposed: false,
            stopping: None,
            stop_now: false,
        }
    }

    /// Recovers the shard's active journals and serves until it is stopped or finds itself deposed.
    pub async fn run(self) -> End {
        // The journals outlive the inbox, so a caller that is released cannot retry at this worker.
        let mut journals = Journals::default();
        self.serve(&mut journals).await
    }

    async fn serve(mut self, journals: &mut Journals) -> End {
        let fenced = self.shared.fence_checks.fenced();
        self.wait(async move {
            fenced.await;
            Done::Fenced
        });
        self.heed_center();
        self.list();
        loop {
            let turn = self.turn().await;
            self.heed_clock();
            match turn {
                Turn::Msgs(msgs) => msgs.into_iter().for_each(|msg| self.take(journals, msg)),
                Turn::Done(done) => done.into_iter().for_each(|done| self.done(journals, done)),
                Turn::Clock => self.clock(journals),
                Turn::Closed => break,
            }
            self.check_fences(journals);
            if self.stamps.nearly_used_up() {
                Self::leave_readers(journals);
                return End::UsedUp;
            }
            if self.deposed || self.is_stopped(journals) {
                break;
            }
        }
        Self::leave_readers(journals);
        if let Some(stopping) = self.stopping.take() {
            // Whoever stops us may have given up waiting.
            let _ = stopping.send(());
        }
        if self.deposed { End::Deposed } else { End::Stopped }
    }

    /// Streams end with "resume", nothing more is taken in or opened, and what is in flight comes to its end. Whoever waits
    /// for something that was not decided yet is let go without an answer, and asks the next owner.
    fn begin_stop(&mut self, journals: &mut Journals, done: oneshot::Sender<()>, within: Duration) {
        self.stopping = Some(done);
        let late = self.shared.runtime.sleep(within);
        self.wait(async move {
            late.await;
            Done::StopNow
        });
        self.inbox.close();
        self.recovering.clear();
        self.to_open.clear();
        journals.cancel_loading();
        Self::leave_readers(journals);
        journals.all_open().for_each(|journal| journal.held.clear());
    }

    /// Everybody who reads here is told to come back: to the next owner, by then.
    fn leave_readers(journals: &mut Journals) {
        for journal in journals.all_open() {
            for follower in journal.followers.drain(..) {
                follower.to.put(match journal.id {
                    JournalId::Session(session) => Delivery::Ended { session, resume: true },
                    JournalId::Agent(..) => Delivery::AgentEnded,
                });
            }
        }
    }

    /// What was said to others may have been lost with an owner: it is said again, unless it was answered.
    fn repeat_wants(&mut self, journals: &mut Journals) {
        for journal in journals.all_open() {
            journal.sent.clear();
            self.effects(journal);
            self.after_change(journal);
        }
    }

    /// Tells whoever waits for it that the journals of the active list are open.
    fn tell_recovered(&mut self) {
        if self.is_listed && self.to_open.is_empty() && self.opening == 0 {
            // Whoever asked may have gone on.
            self.recovering.drain(..).for_each(|reply| reply.send(()).unwrap_or_default());
        }
    }

    fn is_stopped(&self, journals: &mut Journals) -> bool {
        self.stopping.is_some() && (self.stop_now || journals.all_open().all(|journal| journal.is_settled()))
    }

    fn take(&mut self, journals: &mut Journals, msg: Msg) {
        match msg {
            Msg::Session(id, what) => {
                if matches!(what, ToSession::Act(..)) {
                    self.shared.recovery.asked();
                }
                self.deliver(journals, Key::Session(id), PendingInput::Session(what));
            }
            Msg::Agent(id, what) => self.deliver(journals, Key::Agent(id), PendingInput::Agent(what)),
            Msg::OwnersChanged => self.repeat_wants(journals),
            Msg::Recovered(reply) => {
                self.recovering.push(reply);
                self.tell_recovered();
            }
            Msg::Stop(done, within) => self.begin_stop(journals, done, within),
        }
    }

    fn done(&mut self, journals: &mut Journals, done: Done) {
        match done {
            Done::Opened(key, listed, result) => self.opened(journals, key, listed, result),
            Done::EarlierDay(id, result) => self.earlier_day(id, result),
            Done::Wrote(key, ticket, result) => self.wrote(journals, key, ticket, result),
            Done::Rewrite(key, ticket) => self.rewrite(journals, &key, ticket),
            Done::FenceChecked(clean) => self.fence_checked(journals, clean),
            Done::Fenced => self.fenced(),
            Done::Renewed => self.renewed(journals),
            Done::StopNow => self.stop_now = true,
            Done::Listed(result) => self.listed(result),
            Done::Admitted(turn) => self.admitted(journals, turn),
            Done::Turn(key, turn) => {
                if let Some(JournalState::Queued(_)) = journals.get(&key) {
                    self.load(journals, key, None, turn);
                }
            }
            Done::Relisted(anew, result) => self.relisted(anew, result),
            Done::Woken(result) => self.woken(journals, result),
            Done::Left(key, left) => self.left(journals, key, left),
            Done::Archived(id) => self.archived(journals, &id),
            Done::Outside(key, asked, answer) => self.answered_outside(journals, key, asked, answer),

            Done::Scanned(scanned) => self.scanned(journals, scanned),
            Done::Projected(key, told) => {
                journals.get_open(&key).into_iter().for_each(|journal| journal.projection.stored(told));
            }
            Done::Side => {}
        }
    }

    /// What comes next. Completions go first, for they free room; then messages, then the clock.
    fn turn(&mut self) -> impl Future<Output = Turn> + '_ {
        self.set_sleep();
        std::future::poll_fn(|cx| {
            let mut done = Vec::new();
            while let (true, Poll::Ready(Some(next))) =
                (done.len() < limits::SHARD_TURN, self.waits.poll_next_unpin(cx))
            {
                done.push(next);
            }
            if !done.is_empty() {
                return Poll::Ready(Turn::Done(done));
            }
            if let Poll::Ready(turn) = self.poll_inbox(cx) {
                return Poll::Ready(turn);
            }
            match self.sleep.as_mut().map(|(_, sleep)| sleep.as_mut().poll(cx)) {
                Some(Poll::Ready(())) => {
                    self.sleep = None;
                    Poll::Ready(Turn::Clock)
                }
                _ => Poll::Pending,
            }
        })
    }

    fn poll_inbox(&mut self, cx: &mut Context<'_>) -> Poll<Turn> {
        if self.stopping.is_some() {
            // What waits in the queue is for the next owner.
            return Poll::Pending;
        }
        let mut msgs = Vec::new();
        match self.inbox.poll_recv_many(cx, &mut msgs, limits::SHARD_TURN) {
            Poll::Ready(0) => Poll::Ready(Turn::Closed),
            Poll::Ready(_) => Poll::Ready(Turn::Msgs(msgs)),
            Poll::Pending => Poll::Pending,
        }
    }

    fn set_sleep(&mut self) {
        let first = self.timers.first().map(|(at, _)| *at);
        let wakeup = self.next_wakeup.map(|at| at.moved(-self.set));
        let Some(at) = first.into_iter().chain(wakeup).min() else {
            self.sleep = None;
            return;
        };
        if self.sleep.as_ref().is_some_and(|(for_when, _)| *for_when == at) {
            return;
        }
        let wait = at.since(self.now()).max(1);
        self.sleep = Some((at, self.shared.runtime.sleep(Duration::from_millis(wait))));
    }

    /// The time of this worker, for what lasts.
    fn now(&self) -> Time {
        self.steady.now()
    }

    /// The time of day: opening hours and the list of sleepers go by it.
    fn today(&self) -> Time {
        self.now().moved(self.set)
    }

    /// The time of a journal: what a clock that is set does to others, it does not to those who are in the middle of something.
    fn time_of(&self, journal: &OpenJournal) -> Time {
        self.now().moved(journal.ahead)
    }

    /// Notes whether somebody has set the clock.
    fn heed_clock(&mut self) {
        let set = self.shared.runtime.now().ahead_of(self.now());
        if set.abs_diff(self.set) > limits::CLOCK_NEAR {
            self.set = set;
        }
    }

    fn ticket(&mut self) -> u64 {
        self.tickets += 1;
        self.tickets
    }

    /// Waits for something beside everything else.
    fn wait(&mut self, what: impl Future<Output = Done> + Send + 'static) {
        self.waits.push(Box::pin(what));
    }

    /// Sends a write whose outcome does not matter.
    fn write_aside(&mut self, mutations: Vec<Mutation>) {
        let write = self.shared.rows.write(Batch { mutations });
        self.wait(async move {
            let _ = write.await;
            Done::Side
        });
    }

    fn tell_matchmaker(&self, what: ToMatchmaker) -> bool {
        self.shared.local_shards.tell_matchmaker(what)
    }
}

/// The delay before the next attempt of a write or read that has failed `tries` times.
fn backoff(tries: u32) -> Duration {
    Duration::from_millis(limits::REWRITE_AFTER.saturating_mul(1 << tries.min(10)).min(limits::REWRITE_MAX))
}
