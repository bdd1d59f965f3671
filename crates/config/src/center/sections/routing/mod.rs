//! The sections that decide when and where customers wait.

pub mod deadlines;
pub mod hours;
pub mod inbox;
pub mod queue;
pub mod skill;
pub mod workbin;

use crate::center::reader::Section;
use crate::center::reader::formats::{Duration, Flag, HOUR_MS, Integer, SECOND_MS};

/// `[routing]`: rules for all queues. Durations are milliseconds.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
pub struct Routing {
    /// The waiting time that equals one priority point, so that a long wait outranks a higher priority. By
    /// default priority is strict.
    #[key(Duration(SECOND_MS..=24 * HOUR_MS))]
    pub priority_aging: Option<u64>,
    /// Whether offers go to the agent with the lowest share of capacity in use. Idle time and `skill_weight`
    /// then decide between equal shares. It is on by default.
    #[key(Flag)]
    pub balance_load: Option<bool>,
    /// Consecutive missed offers after which an agent is set to not ready, for queues without their own
    /// `missed_max`. The default is 3, and 0 means never.
    #[key(Integer(0..=100))]
    pub missed_max: Option<u32>,
}
