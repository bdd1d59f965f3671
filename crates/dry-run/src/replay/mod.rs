//! The routing replay: runs the matchmaker and agents' journals on a virtual clock, for recorded traffic or a
//! CSV file. No I/O. The types here are also the JSON of the ops routes that `holdfast routing replay` reads.
//! Times and durations are milliseconds.

mod journal;
pub mod recorded;
pub mod report;
pub mod simulation;
pub mod spreadsheet;

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

/// The longest period of recorded traffic in one replay.
pub const PERIOD_MS_MAX: u64 = 31 * 86_400_000;
/// The most waits in one replay.
pub const WAITS_MAX: usize = 2_000_000;

/// One stay of a customer in a queue. A conversation that was transferred has several.
#[derive(Clone, Debug, Default, Deserialize, Serialize)]
pub struct Wait {
    /// The session, or the row's id in a CSV file.
    pub id: String,
    pub service: String,
    pub queue: String,
    /// Set if it differed from the queue's priority.
    pub priority: Option<i32>,
    /// The agent who was preferred.
    pub prefer: Option<String>,
    pub arrives: u64,
    /// What orders the queue; before `arrives` if the conversation had waited earlier.
    pub since: u64,
    /// From the assignment to the end of wrap-up; unknown if nobody answered.
    pub handle: Option<u64>,
    /// The wait after which the customer leaves; `None` for never.
    pub patience: Option<u64>,
    /// What really happened, if that is known.
    pub actual: Option<Outcome>,
}

/// How a wait ended.
#[derive(Clone, Debug, Deserialize, Serialize)]
pub struct Outcome {
    pub ending: OutcomeKind,
    pub wait: u64,
    /// Who answered, if that is known.
    pub answer: Option<Answer>,
}

/// The kinds of [`Outcome`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum OutcomeKind {
    Answered,
    /// The customer left the queue without an agent, for any reason.
    Abandoned,
    /// The wait has not ended.
    Waiting,
}

impl OutcomeKind {
    /// The name in CSV files.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Answered => "answered",
            Self::Abandoned => "abandoned",
            Self::Waiting => "waiting",
        }
    }
}

/// The capacity that an answered wait took.
#[derive(Clone, Debug, Deserialize, Serialize)]
pub struct Answer {
    pub agent: String,
    pub weight: u32,
    pub handle: u64,
}

/// An agent's availability from a point in time.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize, Serialize)]
pub struct Shift {
    pub at: u64,
    pub signed_in: bool,
    pub ready: bool,
    pub capacity: u32,
    pub queues: Vec<String>,
    /// The weight of external work.
    pub external: u32,
}

/// An agent and their availability over time.
#[derive(Clone, Debug, Default, Deserialize, Serialize)]
pub struct Roster {
    pub agent: String,
    /// By the active configuration, which also knows users of single sign-on.
    pub skills: BTreeMap<String, u8>,
    /// Oldest first.
    pub shifts: Vec<Shift>,
}

/// One page of recorded waits.
#[derive(Debug, Default, Deserialize, Serialize)]
pub struct WaitPage {
    pub waits: Vec<Wait>,
    /// All current agents; only on the first page.
    pub agents: Vec<String>,
    /// The start of the next page.
    pub cursor: Option<String>,
}
