//! The state that a run's clients share: options, clock, counters and each conversation's progress.

use std::sync::OnceLock;
use std::sync::atomic::{AtomicBool, AtomicU32, AtomicU64, Ordering};
use std::time::Duration;

use anyhow::{Context, Result};
use holdfast_text::masking::{DEFAULT_RULES, Masks};
use parking_lot::Mutex;
use tokio_util::sync::CancellationToken;

use super::options::{Content, Options};
use super::plan::{Pacer, Script};
use super::strew;
use crate::clock::{Clock, random};
use crate::history::{ActorLog, HistoryWriter, Micros, Side};

pub(super) struct Run {
    pub options: Options,
    pub http: reqwest::Client,
    pub history: HistoryWriter,
    pub pacer: Pacer,
    pub counts: Counts,
    pub expected_masks: Masks,
    /// Distinguishes this run's customers from those of others on the same server.
    pub name: String,
    /// The secret part of this run's creation keys. The keys must be unguessable, because a client that knows
    /// one can obtain the session's token.
    pub secret: String,
    /// All conversations, by number.
    pub sessions: Vec<SessionState>,
    pub stop_agents: CancellationToken,
    clock: Clock,
    began_unix_ms: u64,
    connection_count: AtomicU32,
    end_requested_at: OnceLock<Micros>,
    rebalances: AtomicU32,
}

/// Counters for the progress display.
#[derive(Debug, Default)]
pub(super) struct Counts {
    pub sessions_begun: AtomicU64,
    pub sessions_done: AtomicU64,
    pub acked: AtomicU64,
    pub retried: AtomicU64,
    pub reconnected: AtomicU64,
    /// Second connections that clients began to open because their first was silent.
    pub second_opened: AtomicU64,
    pub second_used: AtomicU64,
    pub last_rejection: Mutex<Option<String>>,
}

impl Counts {
    /// Increments a counter.
    pub fn increment(counter: &AtomicU64) {
        counter.fetch_add(1, Ordering::Relaxed);
    }

    /// Records the latest rejection.
    pub fn record_rejection(&self, subject: &str, code: &str) {
        *self.last_rejection.lock() = Some(format!("{subject}: {code}"));
    }
}

/// A conversation's script, and the state that its two clients share.
#[derive(Debug)]
pub(super) struct SessionState {
    pub script: Script,
    /// Each side's total number of messages, once known.
    message_totals: [AtomicU32; 2],
    pub is_abandoned: AtomicBool,
    /// The latest planned send time. Inactivity before it is not a stall.
    pub last_planned_at: AtomicU64,
    /// How many turns the first agent had sent and received when it transferred the conversation.
    pub turns_at_transfer: OnceLock<(u32, u32)>,
    pub has_customer_left: AtomicBool,
    pub is_wrapped_up: AtomicBool,
    /// Its agent's index plus 1, or 0 if it has none.
    pub agent: AtomicU32,
    /// Set once by the customer.
    pub session: OnceLock<ServerSession>,
    /// The customer's log, kept after the customer leaves so that the final transcript can be added to it.
    pub customer_log: Mutex<Option<ActorLog>>,
}

#[derive(Debug)]
pub(super) struct ServerSession {
    pub id: String,
    pub token: String,
    /// The number that identifies the session in the history file.
    pub number: u32,
}

const UNKNOWN_TOTAL: u32 = u32::MAX;

impl SessionState {
    fn new(content: &Content, number: usize) -> Self {
        let script = Script::new(content, number);
        let total = |side| AtomicU32::new(script.turn_count(side).unwrap_or(UNKNOWN_TOTAL));
        Self {
            message_totals: [total(Side::Customer), total(Side::Agent)],
            script,
            is_abandoned: AtomicBool::new(false),
            last_planned_at: AtomicU64::new(0),
            turns_at_transfer: OnceLock::new(),
            has_customer_left: AtomicBool::new(false),
            is_wrapped_up: AtomicBool::new(false),
            agent: AtomicU32::new(0),
            session: OnceLock::new(),
            customer_log: Mutex::new(None),
        }
    }

    /// A side's total number of messages, or `None` if that is not known yet.
    pub fn total(&self, side: Side) -> Option<u32> {
        let total = self.message_totals[side as usize].load(Ordering::Acquire);
        (total != UNKNOWN_TOTAL).then_some(total)
    }

    /// Sets a side's final number of messages.
    pub fn set_total(&self, side: Side, total: u32) {
        self.message_totals[side as usize].store(total, Ordering::Release);
    }

    /// Whether one of its clients gave up.
    pub fn is_abandoned(&self) -> bool {
        self.is_abandoned.load(Ordering::Relaxed)
    }
}

impl Run {
    /// Prepares a run without connecting.
    pub fn new(options: Options) -> Result<Self> {
        // An already installed provider works equally well.
        let _ = rustls::crypto::aws_lc_rs::default_provider().install_default();
        let http = reqwest::Client::builder()
            .connect_timeout(holdfast_base::limits::LOAD_CONNECT_TIMEOUT)
            .timeout(holdfast_base::limits::LOAD_RESPONSE_TIMEOUT)
            .tcp_nodelay(true)
            .build()
            .context("cannot create an HTTP client")?;
        // Read both clocks together, because the setup below can take 100 ms.
        let clock = Clock::start();
        let began_unix_ms = Clock::unix_millis();
        Ok(Self {
            history: HistoryWriter::create(&options.history_path, began_unix_ms)?,
            began_unix_ms,
            pacer: Pacer::new(options.pace),
            counts: Counts::default(),
            expected_masks: if options.plants_canaries {
                Masks::new(strew::REQUIRED_MASKS, |_| None)
            } else {
                Masks::new(DEFAULT_RULES, |_| None)
            },
            secret: format!("{:032x}", random()),
            name: format!("load-{:08x}", random() as u32),
            sessions: (0..options.total_sessions).map(|n| SessionState::new(&options.content, n)).collect(),
            stop_agents: CancellationToken::new(),
            clock,
            connection_count: AtomicU32::new(0),
            end_requested_at: OnceLock::new(),
            rebalances: AtomicU32::new(0),
            options,
            http,
        })
    }

    /// Drops everything but the history writer.
    pub fn into_history(self) -> HistoryWriter {
        self.history
    }

    /// Microseconds since the run began.
    pub fn now(&self) -> Micros {
        self.clock.micros()
    }

    /// Converts a server timestamp to this run's clock. Returns 0 if it is invalid or precedes the run.
    pub fn run_time_of(&self, stamp: &str) -> Micros {
        let at = stamp.parse::<jiff::Timestamp>().map_or(0, jiff::Timestamp::as_millisecond);
        u64::try_from(at).unwrap_or(0).saturating_sub(self.began_unix_ms).saturating_mul(1_000)
    }

    /// A random delay before an agent accepts an offer or wraps up.
    pub fn random_agent_delay(&self) -> Micros {
        let part = (random() as u32) as f64 / f64::from(u32::MAX);
        super::part::micros(self.options.agent_delay_max.mul_f64(part))
    }

    /// A number for a new connection, from 1.
    pub fn next_connection(&self) -> u32 {
        self.connection_count.fetch_add(1, Ordering::Relaxed) + 1
    }

    /// Sleeps for `base` with jitter, so that the clients of a lost node do not all reconnect at once.
    pub async fn sleep_with_jitter(&self, base: Duration) {
        Clock::sleep(self.jitter(base)).await;
    }

    /// A random duration between 50% and 100% of `base`.
    pub fn jitter(&self, base: Duration) -> Duration {
        base / 2 + self.random_up_to(base / 2)
    }

    /// A random duration up to `max`.
    pub fn random_up_to(&self, max: Duration) -> Duration {
        max.mul_f64(f64::from(random() as u32) / f64::from(u32::MAX))
    }

    /// The address for an attempt, rotating through `urls` from index `first`.
    pub fn url<'a>(&self, urls: &'a [String], first: usize, attempt: usize) -> &'a str {
        &urls[(first + attempt) % urls.len()]
    }

    /// The time after which no new session or message is started.
    pub fn deadline(&self) -> Option<Micros> {
        let planned = self.options.duration.map(super::part::micros);
        self.end_requested_at.get().copied().into_iter().chain(planned).min()
    }

    /// Moves the deadline to now. Pending messages are still completed and checked.
    pub fn stop_sending(&self) {
        // Only the first request counts.
        let _ = self.end_requested_at.set(self.now());
    }

    /// Whether the deadline has passed.
    pub fn is_past_deadline(&self) -> bool {
        self.deadline().is_some_and(|deadline| self.now() >= deadline)
    }

    /// Tells clients to return to their first nodes, each as soon as it has no pending request.
    pub fn rebalance(&self) {
        self.rebalances.fetch_add(1, Ordering::Relaxed);
    }

    /// The number of `rebalance` calls so far.
    pub fn rebalances(&self) -> u32 {
        self.rebalances.load(Ordering::Relaxed)
    }

    /// The sessions that the agent with this index handled last.
    pub fn sessions_of(&self, index: usize) -> Vec<&ServerSession> {
        let agent = u32::try_from(index).unwrap_or(u32::MAX).saturating_add(1);
        let talks = self.sessions.iter().filter(|session| session.agent.load(Ordering::Relaxed) == agent);
        talks.filter_map(|session| session.session.get()).collect()
    }

    /// The nickname of the customer of conversation `number`.
    pub fn nick(&self, number: usize) -> String {
        let nick = format!("{}-{number}", self.name);
        if self.options.plants_canaries { format!("{nick} with {}", strew::canary(number)) } else { nick }
    }

    /// The conversation that a nickname names, if it is one of this run's.
    pub fn number_of_nick(&self, nick: &str) -> Option<usize> {
        let number = nick.strip_prefix(&self.name)?.strip_prefix('-')?;
        let number = number.split(' ').next()?.parse().ok()?;
        (number < self.sessions.len()).then_some(number)
    }
}
