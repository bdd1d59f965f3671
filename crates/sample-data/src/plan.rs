//! The size and period of a history.

use holdfast_base::types::Time;

use crate::SampleError;

pub(crate) const SECOND: u64 = 1_000;
pub(crate) const MINUTE: u64 = 60 * SECOND;
pub(crate) const HOUR: u64 = 60 * MINUTE;
pub(crate) const DAY: u64 = 24 * HOUR;

const DAYS_MAX: u64 = 1_100;
/// Conversations per day. This bounds the number of agents, and so the size of the configuration.
const DAILY_SESSIONS_MAX: u64 = 20_000;
/// 2 January 2020. Record lists begin with that month.
const EARLIEST_START: Time = Time(1_577_923_200_000);

/// What to generate.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Plan {
    pub(crate) conversations: u64,
    pub(crate) days: u64,
    pub(crate) end: Time,
}

impl Plan {
    /// Exactly this many conversations. They fill `days` whole local days and the day of `end`, and all have
    /// ended by `end`.
    pub fn new(conversations: u64, days: u64, end: Time) -> Result<Self, SampleError> {
        check_range("the number of sample days", days, DAYS_MAX)?;
        check_range(
            "the number of sample conversations for these days",
            conversations,
            days * DAILY_SESSIONS_MAX,
        )?;
        if end.since(EARLIEST_START) < (days + 1) * DAY {
            return Err(SampleError::TooEarly);
        }
        Ok(Self { conversations, days, end })
    }

    pub(crate) fn to_bytes(self) -> Vec<u8> {
        [self.conversations, self.days, self.end.0].iter().flat_map(|number| number.to_be_bytes()).collect()
    }

    pub(crate) fn from_bytes(bytes: &[u8]) -> Option<Self> {
        let (&[conversations, days, end], []) = bytes.as_chunks::<8>() else { return None };
        let [conversations, days, end] = [conversations, days, end].map(u64::from_be_bytes);
        Self::new(conversations, days, Time(end)).ok()
    }
}

fn check_range(what: &'static str, found: u64, max: u64) -> Result<(), SampleError> {
    if (1..=max).contains(&found) { Ok(()) } else { Err(SampleError::Range { what, min: 1, max, found }) }
}
