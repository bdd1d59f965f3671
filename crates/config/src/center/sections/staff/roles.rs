//! The roles of agents, groups and API keys.

use crate::center::reader::formats::{Choice, List, NonEmpty, sorted};
use crate::center::reader::{ExportedValue, Format, Input, Shape};

const NO_ROLE_ERROR: &str = "must list at least one of agent, supervisor, admin";

/// What a person or program may do.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum StaffRole {
    /// Serve customers.
    Agent,
    /// Monitor, coach, take over and read records.
    Supervisor,
    /// Change the configuration, drain nodes and run drills.
    Admin,
}

impl StaffRole {
    /// Its name in a configuration.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Agent => "agent",
            Self::Supervisor => "supervisor",
            Self::Admin => "admin",
        }
    }
}

pub(super) fn roles() -> impl Format<Value = Vec<StaffRole>> {
    use StaffRole::{Admin, Agent, Supervisor};
    NonEmpty(List(Choice(&[("agent", Agent), ("supervisor", Supervisor), ("admin", Admin)])), NO_ROLE_ERROR)
        .refine(sorted)
}

/// The roles of an agent, and whether they are just `bot`, which grants the role `agent` to a program.
pub(super) struct AgentRoles;

impl AgentRoles {
    const WORDS: List<Choice<Option<StaffRole>>> = List(Choice(&[
        ("agent", Some(StaffRole::Agent)),
        ("supervisor", Some(StaffRole::Supervisor)),
        ("admin", Some(StaffRole::Admin)),
        ("bot", None),
    ]));
}

impl Format for AgentRoles {
    type Value = (Vec<StaffRole>, bool);

    fn read(&self, input: &mut Input<'_>) -> Option<Self::Value> {
        match NonEmpty(Self::WORDS, NO_ROLE_ERROR).refine(sorted).read(input)?.as_slice() {
            [None] => Some((vec![StaffRole::Agent], true)),
            [None, ..] => input.invalid("cannot combine `bot` with other roles: write roles = [\"bot\"]"),
            roles => Some((roles.iter().flatten().copied().collect(), false)),
        }
    }

    fn write(&self, (roles, is_bot): &Self::Value) -> ExportedValue {
        Self::WORDS.write(&if *is_bot { vec![None] } else { roles.iter().copied().map(Some).collect() })
    }

    fn shape(&self) -> Shape {
        Self::WORDS.shape()
    }

    fn missing_message(&self) -> &'static str {
        NO_ROLE_ERROR
    }
}

/// The roles of an API key, and whether they are just `maintenance`, which grants no [`StaffRole`].
pub(super) struct KeyRoles;

impl KeyRoles {
    const WORDS: List<Choice<Option<StaffRole>>> = List(Choice(&[
        ("agent", Some(StaffRole::Agent)),
        ("supervisor", Some(StaffRole::Supervisor)),
        ("admin", Some(StaffRole::Admin)),
        ("maintenance", None),
    ]));
}

impl Format for KeyRoles {
    type Value = (Vec<StaffRole>, bool);

    fn read(&self, input: &mut Input<'_>) -> Option<Self::Value> {
        match NonEmpty(Self::WORDS, NO_ROLE_ERROR).refine(sorted).read(input)?.as_slice() {
            [None] => {
                input.require_level(7);
                Some((Vec::new(), true))
            }
            [None, ..] => input.invalid("cannot combine `maintenance` with other roles"),
            roles => Some((roles.iter().flatten().copied().collect(), false)),
        }
    }

    fn write(&self, (roles, is_maintenance): &Self::Value) -> ExportedValue {
        let words = if *is_maintenance { vec![None] } else { roles.iter().copied().map(Some).collect() };
        Self::WORDS.write(&words)
    }

    fn shape(&self) -> Shape {
        Self::WORDS.shape()
    }

    fn missing_message(&self) -> &'static str {
        NO_ROLE_ERROR
    }
}
