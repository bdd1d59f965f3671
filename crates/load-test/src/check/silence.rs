//! Measures the longest outage that senders observed.

use super::model::Run;
use crate::history::Micros;

/// The longest period without any acknowledgement while at least one message was pending.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Silence {
    pub length: Micros,
    /// When the period began, relative to the start of the run.
    pub began_at: Micros,
}

impl Silence {
    /// Milliseconds, rounded up.
    #[must_use]
    pub const fn ms(&self) -> u64 {
        self.length.div_ceil(1_000)
    }

    /// Ignores messages that were never acknowledged, which other checks report.
    pub(super) fn measure(run: &Run) -> Self {
        let acked = run.messages.iter().filter_map(|message| Some((message.begun_at, message.first_ack?.1)));
        let steps = acked.flat_map(|(begun, acked)| [(acked, true), (begun, false)]);
        let mut steps: Vec<(Micros, bool)> = steps.collect();
        steps.sort_unstable();
        let (mut longest, mut since, mut waiting) = (Self::default(), 0, 0_u64);
        for (at, is_ack) in steps {
            if is_ack {
                let silence = Self { length: at - since, began_at: since };
                longest = if silence.length > longest.length { silence } else { longest };
                waiting = waiting.saturating_sub(1);
                since = at;
            } else {
                // A period starts when the first message becomes pending.
                since = if waiting == 0 { at } else { since };
                waiting += 1;
            }
        }
        longest
    }
}
