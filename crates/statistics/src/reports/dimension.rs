//! What reports group and filter by.

/// A property by which figures are grouped. The numbers are stored, and never change.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[repr(u8)]
pub enum Dimension {
    Unit = 1,
    Service = 2,
    Channel = 3,
    Queue = 4,
    Agent = 5,
    Bot = 6,
    Tag = 7,
    MissedDeadline = 8,
}

impl Dimension {
    /// Every dimension, in the order of their numbers.
    pub const ALL: [Self; 8] = [
        Self::Unit,
        Self::Service,
        Self::Channel,
        Self::Queue,
        Self::Agent,
        Self::Bot,
        Self::Tag,
        Self::MissedDeadline,
    ];

    /// The name in the API and in exports.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Unit => "unit",
            Self::Service => "service",
            Self::Channel => "channel",
            Self::Queue => "queue",
            Self::Agent => "agent",
            Self::Bot => "bot",
            Self::Tag => "tag",
            Self::MissedDeadline => "missed_deadline",
        }
    }

    /// Whether a conversation can have several values, so that it counts in several rows.
    #[must_use]
    pub const fn is_multivalued(self) -> bool {
        matches!(self, Self::Tag | Self::MissedDeadline)
    }
}

/// The dimension values of a vector. No value is an empty string.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Dimensions {
    /// The unit that controls access.
    pub unit: String,
    pub service: Option<String>,
    pub channel: Option<String>,
    pub queue: Option<String>,
    pub agent: Option<String>,
    pub bot: Option<String>,
    /// Sorted and distinct. Only a conversation's totals have any.
    pub tags: Vec<String>,
    /// Sorted and distinct: `first`, `idle` and `next`, or only `none`. Only a conversation's totals
    /// have any, and they always do.
    pub missed_deadlines: Vec<String>,
}

impl Dimensions {
    /// Whether the vector repeats a conversation's totals. Such a vector counts only where a report
    /// groups or filters by a multivalued dimension, and no other vector counts there.
    #[must_use]
    pub const fn is_conversation_total(&self) -> bool {
        !self.missed_deadlines.is_empty()
    }

    /// The values of one dimension.
    #[must_use]
    pub fn values(&self, dimension: Dimension) -> &[String] {
        match dimension {
            Dimension::Unit => std::slice::from_ref(&self.unit),
            Dimension::Service => self.service.as_slice(),
            Dimension::Channel => self.channel.as_slice(),
            Dimension::Queue => self.queue.as_slice(),
            Dimension::Agent => self.agent.as_slice(),
            Dimension::Bot => self.bot.as_slice(),
            Dimension::Tag => &self.tags,
            Dimension::MissedDeadline => &self.missed_deadlines,
        }
    }

    /// Sets a value, or appends it if the dimension is multivalued.
    pub(crate) fn insert(&mut self, dimension: Dimension, value: String) {
        match dimension {
            Dimension::Unit => self.unit = value,
            Dimension::Service => self.service = Some(value),
            Dimension::Channel => self.channel = Some(value),
            Dimension::Queue => self.queue = Some(value),
            Dimension::Agent => self.agent = Some(value),
            Dimension::Bot => self.bot = Some(value),
            Dimension::Tag => self.tags.push(value),
            Dimension::MissedDeadline => self.missed_deadlines.push(value),
        }
    }
}
