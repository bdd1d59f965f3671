//! `[queue.NAME]`: where conversations wait for agents.

use holdfast_base::limits;

use super::deadlines::{DEADLINE_FORMAT, ReplyDeadlines};
use super::skill::{SKILL_LEVEL_MAX, SkillLevels, required_skills};
use crate::center::reader::formats::{
    Duration, Flag, HOUR_MS, Integer, Reference, SECOND_MS, TITLE, TableList,
};
use crate::center::reader::{Section, Table};

pub(in crate::center) const RELAX_EVERY_FORMAT: Duration = Duration(SECOND_MS..=24 * HOUR_MS);
pub(in crate::center) const PREFER_FOR_FORMAT: Duration = Duration(0..=24 * HOUR_MS);
pub(in crate::center) const OVERFLOW_FORMAT: TableList<Overflow> =
    TableList { max_items: 3, check: check_distinct };

/// A queue. Durations are milliseconds.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
#[section(validate)]
pub struct Queue {
    /// The unit that owns the queue.
    #[key(Reference("unit"), required)]
    pub unit: String,
    /// Display name. By default the name of the table.
    #[key(TITLE, group = Basics, order = 1)]
    pub title: Option<String>,
    /// Time that an agent has to accept an offer.
    #[key(Duration(SECOND_MS..=limits::OFFER_TIMEOUT_MAX_MS), default = 30 * SECOND_MS, always, group = Basics)]
    pub offer_timeout: u64,
    /// Maximum number of waiting conversations. Beyond it, new chats are closed with the service's
    /// `texts.full`.
    #[key(Integer(1..=limits::QUEUED_SESSIONS_MAX), default = 1_000, always, group = Basics)]
    pub limit: u32,
    /// An agent who serves several queues is offered customers from the one with the highest priority first.
    #[key(Integer(-1_000_000..=1_000_000), always, group = Basics)]
    pub priority: i32,
    /// The inbox assigns conversations to available agents until each has this many open. With 0, agents take
    /// them themselves.
    #[key(Integer(0..=100), group = Basics, order = 4, level = 7)]
    pub assign_up_to: u32,
    /// The skills that an agent needs, each with its lowest level: `{ contracts = 3 }`.
    #[key(required_skills(Integer(1..=SKILL_LEVEL_MAX)), group = Basics)]
    pub skills: SkillLevels,
    /// After each such wait, the required levels drop by one, but not below 1. By default they never drop.
    #[key(RELAX_EVERY_FORMAT, group = Routing)]
    pub relax_every: Option<u64>,
    /// Other queues whose agents may also be offered a conversation after it has waited.
    #[key(OVERFLOW_FORMAT, group = Routing)]
    pub overflow: Vec<Overflow>,
    /// How long a returning customer waits for the agent who served them last, regardless of skills. By
    /// default they do not wait.
    #[key(PREFER_FOR_FORMAT, group = Routing)]
    pub prefer_for: Option<u64>,
    /// The idle time that equals one skill level when agents are compared. With `0s` the agent who has been
    /// idle longest is chosen.
    #[key(Duration(0..=24 * HOUR_MS), group = Routing)]
    pub skill_weight: u64,
    /// Time without offers after an agent concludes a conversation of this queue.
    #[key(Duration(0..=HOUR_MS), group = Routing)]
    pub cooldown: u64,
    /// Consecutive missed offers after which an agent is set to not ready. With 0, `routing.missed_max`
    /// applies.
    #[key(Integer(0..=100), group = Routing)]
    pub missed_max: u32,
    /// Whether agents may pick waiting conversations themselves. Supervisors always may.
    #[key(Flag, group = Routing)]
    pub pull: bool,
    /// Reports count a conversation toward the service level if it is answered within this time.
    #[key(Duration(SECOND_MS..=7 * 24 * HOUR_MS), default = 30 * SECOND_MS, group = Deadlines)]
    pub service_level: u64,
    /// The service level, in percent, below which reports highlight the queue.
    #[key(Integer(1..=100), default = 80, group = Deadlines)]
    pub service_level_target: u32,
    /// A customer who leaves within this time does not count against the service level or abandon rate.
    #[key(Duration(0..=HOUR_MS), default = 5 * SECOND_MS, group = Deadlines)]
    pub short_abandon: u64,
    /// The opening hours in which reply times count. By default the service's, which still decide when
    /// customers can chat.
    #[key(Reference("hours"), group = Basics, order = 2, level = 7)]
    pub hours: Option<String>,
    /// Time for a reply in the inbox, in opening hours. By default the service's.
    #[key(DEADLINE_FORMAT, group = Basics, order = 3, level = 7)]
    pub reply_target: Option<u64>,
    /// Overrides the reply deadlines of the service.
    #[key(flatten)]
    pub deadlines: ReplyDeadlines,
}

/// A queue that is added to a conversation's targets.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
pub struct Overflow {
    /// The other queue.
    #[key(Reference("queue"), required)]
    pub queue: String,
    /// The wait after which its agents are included.
    #[key(Duration(0..=limits::CONFIG_DURATION_MAX_MS), required)]
    pub after: u64,
    /// The skills that they need; `{}` for none. By default the lowest levels that the first queue relaxes
    /// to.
    #[key(required_skills(Integer(1..=SKILL_LEVEL_MAX)))]
    pub skills: Option<SkillLevels>,
}

impl Queue {
    fn validate(&self, table: &mut Table<'_>) {
        check_overflow(table.input.name, &self.overflow, table);
    }
}

/// Rejects overflow from a queue to itself.
pub(in crate::center) fn check_overflow(queue: &str, overflow: &[Overflow], table: &mut Table<'_>) {
    if overflow.iter().any(|entry| entry.queue == queue) {
        table
            .input_at("overflow")
            .error(format!("must name other queues than `{queue}`; `relax_every` lowers its levels"));
    }
}

fn check_distinct(entry: &Overflow, earlier: &[Overflow], table: &mut Table<'_>) {
    if earlier.iter().any(|other| other.queue == entry.queue) {
        table.input_at("queue").error(format!("`{}` is already an overflow queue above", entry.queue));
    }
}
