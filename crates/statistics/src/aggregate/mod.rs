//! Maps a journal's events to its summary and its interval rows. Pure: the result depends only on the events
//! and the configuration versions, so it can be computed again at any time.
//!
//! `docs/reference/counting.md` states the rules. A change to any of them raises [`DEFINITION_VERSION`].

mod agent_day;
#[deny(clippy::wildcard_enum_match_arm)]
mod conversation;
mod settings;
mod summary;

use std::collections::BTreeMap;

pub use agent_day::{AgentContext, aggregate_agent_day};
pub use conversation::{Breakdown, EntryEnd, PartyTotals, QueueEntry, aggregate_session, breakdown};
pub(crate) use conversation::{Prescan, Tracked, new_tracker};
pub use settings::CenterVersions;
pub use summary::{
    AgentDaySummary, Closure, ConversationSummary, Engagement, EngagementKind, Outcome, SessionFacts, Summary,
};

use crate::reports::{IntervalRow, Quarter};

/// The version of the counting rules, which is stored with each summary.
pub const DEFINITION_VERSION: u32 = 4;

const NONE_LABEL: &str = "none";
/// The label of a value that the configuration does not list. Such text is unbounded and may be personal.
const OTHER_LABEL: &str = "other";

/// Everything that statistics derive from one journal.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Aggregate {
    pub summary: Summary,
    /// No row is empty.
    pub intervals: BTreeMap<Quarter, IntervalRow>,
}
