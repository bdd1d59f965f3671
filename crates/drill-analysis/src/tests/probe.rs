//! Describes an evaluator by its verdicts on generated runs: the longest pause that passes for each kind of
//! session, and the incidents that fail.

use std::fmt::Write as _;

use crate::history::{FailedRequest, History};
use crate::window::{MessageTiming, Span};

const SECOND_US: u64 = 1_000_000;
/// The window before both rounds, in which every pause is [`BASELINE_MS`].
pub const BASELINE_WINDOW: Span = Span { from: 0, to: 10 * SECOND_US };
const BASELINE_MS: u64 = 7;
pub const WINDOWS: [Span; 2] =
    [Span { from: 10 * SECOND_US, to: 40 * SECOND_US }, Span { from: 100 * SECOND_US, to: 130 * SECOND_US }];
pub const HEARTBEAT_TIMEOUT_MS: f64 = 400.0;
/// The owners of shards 0 and 1, and the nodes that clients are assigned to in turn.
pub const SHARD_OWNERS: [Option<u8>; 2] = [Some(2), Some(1)];
pub const CLIENT_NODES: [u8; 3] = [1, 2, 3];
const UNLIMITED_PAUSE_MS: u64 = 20_000;

/// Node 2 owns session 1. The client of session 2 is connected to it, and reconnects. Session 3 is
/// unaffected, and so is session 4, which reconnects anyway.
const SESSIONS: [(&str, u32); 4] = [("owned", 1), ("client", 2), ("other", 3), ("reconnected", 4)];

/// Two rounds in which node 2 fails. The last two fields describe the second round.
pub struct Run {
    pub history: History,
    pub victims: Vec<u8>,
    pub evictions: usize,
    pub has_rejoined: bool,
}

impl Run {
    /// `pause_ms` is given the round's index and the session.
    pub fn new(pause_ms: impl Fn(usize, u32) -> u64) -> Self {
        let message = |session, scheduled_at, pause_ms: u64| MessageTiming {
            session,
            scheduled_at,
            first_sent_at: scheduled_at,
            acknowledged_at: Some(scheduled_at + pause_ms * 1_000),
        };
        let mut history =
            History { session_shards: [(1, 0), (2, 1), (3, 1), (4, 1)].into(), ..History::default() };
        history.customer_messages.extend((1..=4).map(|session| message(session, SECOND_US, BASELINE_MS)));
        for (round, Span { from, .. }) in WINDOWS.into_iter().enumerate() {
            history
                .customer_messages
                .extend((1..=4).map(|session| message(session, from, pause_ms(round, session))));
            history.reconnections.extend([(4, from + 1_000), (2, from + 1_000)]);
        }
        Self { history, victims: vec![2], evictions: 0, has_rejoined: true }
    }

    fn fail_request(&mut self, session: u32) {
        self.history.failures.push(FailedRequest {
            session,
            at: WINDOWS[1].from,
            reason: "moved".to_owned(),
        });
    }
}

type Incident = (&'static str, fn(&mut Run));

const INCIDENTS: [Incident; 9] = [
    ("owned-failure", |run| run.fail_request(1)),
    ("other-failure", |run| run.fail_request(3)),
    // The last round's message of session 3.
    ("no-ack", |run| run.history.customer_messages[10].acknowledged_at = None),
    ("eviction", |run| run.evictions = 1),
    ("no-rejoin", |run| run.has_rejoined = false),
    ("no-reconnect", |run| run.history.reconnections.truncate(3)),
    ("late-reconnect", |run| run.history.reconnections[3].1 += 10 * SECOND_US),
    ("no-victim", |run| run.victims.clear()),
    ("storm", |run| run.history.reconnections.extend([(4, WINDOWS[1].from + SECOND_US); 100])),
];

/// For example `owned=500 client=500 other=any reconnected=any all=100 fails: no-ack`.
pub fn describe_limits(passes: &dyn Fn(&Run) -> bool) -> String {
    let mut text = String::new();
    for (name, slow) in SESSIONS {
        let run = |ms| Run::new(|round, session| if (round, session) == (1, slow) { ms } else { 1 });
        write!(text, "{name}={} ", longest_passing_pause(&|ms| passes(&run(ms)))).unwrap();
    }
    write!(text, "all={} fails:", longest_passing_pause(&|ms| passes(&Run::new(|_, _| ms)))).unwrap();
    for (name, incident) in INCIDENTS {
        let mut run = Run::new(|_, _| 1);
        incident(&mut run);
        if !passes(&run) {
            write!(text, " {name}").unwrap();
        }
    }
    text
}

fn longest_passing_pause(passes: &dyn Fn(u64) -> bool) -> String {
    if passes(UNLIMITED_PAUSE_MS) {
        return "any".to_owned();
    }
    let mut passing = 0;
    let mut failing = UNLIMITED_PAUSE_MS;
    while failing - passing > 1 {
        let middle = passing.midpoint(failing);
        if passes(middle) {
            passing = middle;
        } else {
            failing = middle;
        }
    }
    passing.to_string()
}
