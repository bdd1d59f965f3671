//! The `state` row. Holds and the committed batch both change it, so one compare-and-set orders them.

use holdfast_base::codec::Row;
use holdfast_base::types::{AgentId, ContactId, JournalId, SessionId, Time};
use holdfast_domain::contact::EntryId;

use super::{ListPosition, get_sessions, put_sessions};

/// Everything that the job polls.
#[derive(Clone, Debug, Default, PartialEq, Eq, Row)]
pub struct State {
    /// The holds that were placed below level 4, oldest first. `hold_list` has all of them.
    #[store(1)]
    pub holds: Vec<Hold>,
    /// Counts released holds, so that the job notices a release.
    #[store(2, default)]
    pub release_count: u64,
    /// What is being erased. No hold covered an entry when it was added, and none stops it afterward.
    #[store(3)]
    pub batch: Vec<BatchEntry>,
    /// Oldest first.
    #[store(4)]
    pub open_requests: Vec<OpenRequest>,
    /// The last row of `rechecks` that was moved to `open_requests`.
    #[store(5)]
    pub last_recheck: Option<ListPosition>,
    /// A recent time at which the clock was trusted; `None` while there is no retention rule.
    #[store(6)]
    pub trusted_time: Option<Time>,
    #[store(7, default)]
    pub pass_requests: u64,
    /// The running pass, or else the last one.
    #[store(8)]
    pub pass: Option<Pass>,
    #[store(9, default)]
    pub hold_change_count: u64,
}

/// The placement or release of a hold.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct HoldChange {
    #[store(1)]
    pub id: EntryId,
    /// `None` for a release.
    #[store(2)]
    pub hold: Option<Hold>,
}

/// A legal hold.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct Hold {
    #[store(1)]
    pub id: EntryId,
    #[store(2)]
    pub target: HoldTarget,
    #[store(3)]
    pub reference: String,
    #[store(4)]
    pub placed_by: String,
    #[store(5)]
    pub placed_at: Time,
    /// The thread of a held conversation that is not its first, in case a restore loses that conversation. From
    /// level 4 on.
    #[store(6)]
    pub thread: Option<SessionId>,
}

/// What a hold names.
#[rustfmt::skip]
#[derive(Clone, Debug, PartialEq, Eq, Row)]
#[store(tag = 1)]
pub enum HoldTarget {
    #[store(1)] Session { #[store(2)] session: SessionId },
    #[store(2)] Contact { #[store(3)] contact: ContactId },
    #[store(3)] Service { #[store(4)] service: String },
}

/// Something that can be erased.
#[rustfmt::skip]
#[derive(Clone, Debug, PartialEq, Eq, Row)]
#[store(tag = 1)]
pub enum Subject {
    #[store(1)] Conversation { #[store(2)] session: SessionId },
    #[store(2)] AgentDay { #[store(3)] agent: AgentId, #[store(4)] run: u32 },
    /// The fields are those of `ContactErasure`.
    #[store(3)]
    Contact {
        #[store(5)] contact: ContactId,
        #[store(6, put = put_sessions, get = get_sessions)] keep: Vec<SessionId>,
        #[store(7)] unused_since: Option<Time>,
        #[store(170, default)] excluded_before: Option<Time>,
    },
}

impl Subject {
    /// `None` for a contact.
    pub fn journal(&self) -> Option<JournalId> {
        match self {
            Self::Conversation { session } => Some(JournalId::Session(*session)),
            Self::AgentDay { agent, run } => Some(JournalId::Agent(agent.clone(), *run)),
            Self::Contact { .. } => None,
        }
    }
}

/// Why a subject is erased.
#[rustfmt::skip]
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub enum ErasureCause {
    #[store(1)] Request,
    #[store(2)] Retention,
    /// It was erased before, and rows have remained or returned.
    #[store(3)] Repair,
}

/// An entry of the committed batch.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct BatchEntry {
    #[store(1)]
    pub subject: Subject,
    #[store(2)]
    pub cause: ErasureCause,
    /// `None` for retention.
    #[store(3, level = 7)]
    pub requested_at: Option<Time>,
}

/// A request that the job has to work on, now or after a hold is released.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub struct OpenRequest {
    #[store(1)]
    pub id: EntryId,
    /// A random number that changes whenever the request is opened again. The job closes only what it has
    /// read.
    #[store(2)]
    pub nonce: u64,
    /// Whether the request's rows may not be written yet.
    #[store(3)]
    pub is_reserved: bool,
    /// Whether the run repeats the final check.
    #[store(4)]
    pub is_recheck: bool,
    /// For a request that holds have stopped: [`State::release_count`] when its last run began.
    #[store(5)]
    pub stopped_at_release: Option<u64>,
}

/// A retention pass.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Row)]
pub struct Pass {
    /// The value of [`State::pass_requests`] that the last finished pass has served.
    #[store(1)]
    pub last_served_request: u64,
    #[store(2)]
    pub started_at: Time,
    #[store(3)]
    pub finished_at: Option<Time>,
    #[store(4)]
    pub conversations: u64,
    #[store(5)]
    pub contacts: u64,
    #[store(6)]
    pub agent_days: u64,
    #[store(7)]
    pub held: u64,
    #[store(8)]
    pub failed: u64,
}
