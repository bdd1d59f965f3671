//! The state that a run's clients share: options, clock, counters and each conversation's progress.

use std::sync::OnceLock;
use std::sync::atomic::{AtomicBool, AtomicU32, AtomicU64, Ordering};
use std::time::Duration;

use anyhow::{Context, Result};
use holdfast_text::masking::{DEFAULT, Masks};
use parking_lot::Mutex;
use tokio_util::sync::CancellationToken;

use super::options::{Content, Options};
use super::plan::{Pacer, Script};
use super::strew;
use crate::clock::{Clock, random};
use crate::history::{ActorLog, HistoryWriter, Micros, Side};

/// The shared state of a run.
pub(super) struct Run {
    pub options: Options,
    pub http: reqwest::Client,
    pub history: HistoryWriter,
    pub pacer: Pacer,
    pub counts: Counts,
    /// The masks that the service is expected to apply.
    pub masks: Masks,
    /// Distinguishes this run's customers from those of others on the same server.
    pub name: String,
    /// The secret part of this run's creation keys. The keys must be unguessable, because a client that knows
    /// one can obtain the session's token.
    pub secret: String,
    /// All conversations, by number.
    pub talks: Vec<Talk>,
    /// Canceled when the agents must stop.
    pub over: CancellationToken,
    clock: Clock,
    /// When the run began, milliseconds since 1970 UTC.
    began_unix_ms: u64,
    connections: AtomicU32,
    /// When an early end was requested.
    end_requested_at: OnceLock<Micros>,
    /// How many times clients were told to return to their first nodes.
    calls_home: AtomicU32,
}

/// Counters for the progress display.
#[derive(Debug, Default)]
pub(super) struct Counts {
    pub begun: AtomicU64,
    pub done: AtomicU64,
    pub acked: AtomicU64,
    pub repeated: AtomicU64,
    pub reconnected: AtomicU64,
    /// Second connections that clients began to open because their first was silent.
    pub second_opened: AtomicU64,
    /// The number of second connections that replaced a client's first connection.
    pub second_used: AtomicU64,
    /// The latest rejection, for display.
    pub refusal: Mutex<Option<String>>,
}

impl Counts {
    /// Increments a counter.
    pub fn add(counter: &AtomicU64) {
        counter.fetch_add(1, Ordering::Relaxed);
    }

    /// Records the latest rejection.
    pub fn refused(&self, what: &str, code: &str) {
        *self.refusal.lock() = Some(format!("{what}: {code}"));
    }
}

/// A conversation's script, and the state that its two clients share.
#[derive(Debug)]
pub(super) struct Talk {
    pub script: Script,
    /// Each side's total number of messages, once known.
    totals: [AtomicU32; 2],
    /// Whether it was abandoned, after a rejection or a timeout.
    pub broken: AtomicBool,
    /// The latest planned send time. Inactivity before it is not a stall.
    pub planned: AtomicU64,
    /// How many turns the first agent had sent and received when it transferred the conversation.
    pub handed: OnceLock<(u32, u32)>,
    /// The customer has left.
    pub left: AtomicBool,
    /// The agent has wrapped up.
    pub concluded: AtomicBool,
    /// Its agent's index plus 1, or 0 if it has none.
    pub agent: AtomicU32,
    /// Set once by the customer.
    pub session: OnceLock<Opened>,
    /// The customer's log, kept after the customer leaves so that the final transcript can be added to it.
    pub log: Mutex<Option<ActorLog>>,
}

/// A session at the server.
#[derive(Debug)]
pub(super) struct Opened {
    pub id: String,
    pub token: String,
    /// The number that identifies the session in the history file.
    pub number: u32,
}

const OPEN_END: u32 = u32::MAX;

impl Talk {
    fn new(content: &Content, number: usize) -> Self {
        let script = Script::new(content, number);
        let total = |side| AtomicU32::new(script.total(side).unwrap_or(OPEN_END));
        Self {
            totals: [total(Side::Customer), total(Side::Agent)],
            script,
            broken: AtomicBool::new(false),
            planned: AtomicU64::new(0),
            handed: OnceLock::new(),
            left: AtomicBool::new(false),
            concluded: AtomicBool::new(false),
            agent: AtomicU32::new(0),
            session: OnceLock::new(),
            log: Mutex::new(None),
        }
    }

    /// A side's total number of messages, or `None` if that is not known yet.
    pub fn total(&self, side: Side) -> Option<u32> {
        let total = self.totals[side as usize].load(Ordering::Acquire);
        (total != OPEN_END).then_some(total)
    }

    /// Sets a side's final number of messages.
    pub fn set_total(&self, side: Side, total: u32) {
        self.totals[side as usize].store(total, Ordering::Release);
    }

    /// Whether one of its clients gave up.
    pub fn is_broken(&self) -> bool {
        self.broken.load(Ordering::Relaxed)
    }
}

impl Run {
    /// Prepares a run without connecting.
    pub fn new(options: Options) -> Result<Self> {
        // An already installed provider works equally well.
        let _ = rustls::crypto::aws_lc_rs::default_provider().install_default();
        let http = reqwest::Client::builder()
            .connect_timeout(holdfast_base::limits::LOAD_CONNECT_WAIT)
            .timeout(holdfast_base::limits::LOAD_ANSWER_WAIT)
            .tcp_nodelay(true)
            .build()
            .context("cannot create an HTTP client")?;
        // Read both clocks together, because the setup below can take 100 ms.
        let clock = Clock::start();
        let began_unix_ms = Clock::unix_millis();
        Ok(Self {
            history: HistoryWriter::create(&options.history, began_unix_ms)?,
            began_unix_ms,
            pacer: Pacer::new(options.pace),
            counts: Counts::default(),
            masks: if options.strew {
                Masks::new(strew::MASKS, |_| None)
            } else {
                Masks::new(DEFAULT, |_| None)
            },
            secret: format!("{:032x}", random()),
            name: format!("load-{:08x}", random() as u32),
            talks: (0..options.conversations).map(|n| Talk::new(&options.content, n)).collect(),
            over: CancellationToken::new(),
            clock,
            connections: AtomicU32::new(0),
            end_requested_at: OnceLock::new(),
            calls_home: AtomicU32::new(0),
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
    pub fn moment(&self, stamp: &str) -> Micros {
        let at = stamp.parse::<jiff::Timestamp>().map_or(0, jiff::Timestamp::as_millisecond);
        u64::try_from(at).unwrap_or(0).saturating_sub(self.began_unix_ms).saturating_mul(1_000)
    }

    /// A random delay before an agent accepts an offer or wraps up.
    pub fn hesitation(&self) -> Micros {
        let part = (random() as u32) as f64 / f64::from(u32::MAX);
        super::part::micros(self.options.hesitation.mul_f64(part))
    }

    /// A number for a new connection, from 1.
    pub fn connection(&self) -> u32 {
        self.connections.fetch_add(1, Ordering::Relaxed) + 1
    }

    /// Sleeps for `base` with jitter, so that the clients of a lost node do not all reconnect at once.
    pub async fn pause(&self, base: Duration) {
        Clock::sleep(self.jitter(base)).await;
    }

    /// A random duration between 50% and 100% of `base`.
    pub fn jitter(&self, base: Duration) -> Duration {
        base / 2 + self.random_up_to(base / 2)
    }

    /// A random duration up to `most`.
    pub fn random_up_to(&self, most: Duration) -> Duration {
        most.mul_f64(f64::from(random() as u32) / f64::from(u32::MAX))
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
    pub fn end(&self) {
        // Only the first request counts.
        let _ = self.end_requested_at.set(self.now());
    }

    /// Whether the deadline has passed.
    pub fn is_late(&self) -> bool {
        self.deadline().is_some_and(|deadline| self.now() >= deadline)
    }

    /// Tells clients to return to their first nodes, each as soon as it has no pending request.
    pub fn call_home(&self) {
        self.calls_home.fetch_add(1, Ordering::Relaxed);
    }

    /// The number of `call_home` calls so far.
    pub fn calls_home(&self) -> u32 {
        self.calls_home.load(Ordering::Relaxed)
    }

    /// The sessions that the agent with this index handled last.
    pub fn sessions_of(&self, index: usize) -> Vec<&Opened> {
        let agent = u32::try_from(index).unwrap_or(u32::MAX).saturating_add(1);
        let talks = self.talks.iter().filter(|talk| talk.agent.load(Ordering::Relaxed) == agent);
        talks.filter_map(|talk| talk.session.get()).collect()
    }

    /// The nickname of the customer of conversation `number`.
    pub fn nick(&self, number: usize) -> String {
        let nick = format!("{}-{number}", self.name);
        if self.options.strew { format!("{nick} with {}", strew::canary(number)) } else { nick }
    }

    /// The conversation that a nickname names, if it is one of this run's.
    pub fn number(&self, nick: &str) -> Option<usize> {
        let number = nick.strip_prefix(&self.name)?.strip_prefix('-')?;
        let number = number.split(' ').next()?.parse().ok()?;
        (number < self.talks.len()).then_some(number)
    }
}
