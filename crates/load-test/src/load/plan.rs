//! The scripts of conversations, and the pacing of their turns.

use std::borrow::Cow;
use std::sync::OnceLock;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};

use super::options::{Content, Pace};
use super::part::micros;
use crate::corpus::{Conversation, Turn};
use crate::history::{Micros, Side};
use holdfast_base::limits::LOAD_SEND_OVERDUE_MAX;

#[derive(Debug)]
pub(super) enum Script {
    /// A recorded conversation, with the indexes of each side's turns.
    Recorded {
        turns: Vec<Turn>,
        turn_indexes: [Vec<u32>; 2],
    },
    /// The customer sends texts of `size` bytes until the run ends.
    Synthetic {
        size: usize,
    },
    Silent,
}

#[derive(Debug, PartialEq, Eq)]
pub(super) struct TurnCondition {
    pub needed_peer_turns: u32,
    /// The turn's recorded time, in milliseconds from the start of the conversation.
    pub at_ms: u64,
}

impl Script {
    /// The script of conversation `number`. A corpus is repeated as needed.
    pub fn new(content: &Content, number: usize) -> Self {
        match content {
            Content::Corpus(conversations) => Self::recorded(&conversations[number % conversations.len()]),
            Content::Synthetic { active_sessions: talkers, .. } if number >= *talkers => Self::Silent,
            Content::Synthetic { text_bytes: size, .. } => Self::Synthetic { size: *size },
        }
    }

    fn recorded(conversation: &Conversation) -> Self {
        let mut turn_indexes = [Vec::new(), Vec::new()];
        for (place, turn) in (0..).zip(&conversation.turns) {
            turn_indexes[turn.side as usize].push(place);
        }
        Self::Recorded { turns: conversation.turns.clone(), turn_indexes }
    }

    /// The `k`-th turn of a side, from 0; `None` after its last.
    pub fn turn_condition(&self, side: Side, k: u32) -> Option<TurnCondition> {
        match self {
            Self::Recorded { turns, turn_indexes } => {
                let place = *turn_indexes[side as usize].get(k as usize)?;
                let turn = &turns[place as usize];
                // `place` turns precede this one. `k` of them are from this side, and the rest are from the
                // other.
                Some(TurnCondition { needed_peer_turns: place - k, at_ms: turn.at_ms })
            }
            Self::Synthetic { .. } if side == Side::Customer => {
                Some(TurnCondition { needed_peer_turns: 0, at_ms: 0 })
            }
            Self::Synthetic { .. } | Self::Silent => None,
        }
    }

    /// The text of a turn that has a [`Self::turn_condition`].
    pub fn text(&self, side: Side, k: u32) -> Cow<'_, str> {
        match self {
            Self::Recorded { turns, turn_indexes } => {
                Cow::Borrowed(&turns[turn_indexes[side as usize][k as usize] as usize].text)
            }
            Self::Synthetic { size } => {
                let mut text = "x".repeat(*size);
                let number = format!("{k:010} ");
                text.replace_range(..number.len().min(*size), &number);
                Cow::Owned(text)
            }
            Self::Silent => Cow::Borrowed(""),
        }
    }

    /// The number of a side's turns, or `None` if it continues until the deadline.
    pub fn turn_count(&self, side: Side) -> Option<u32> {
        match self {
            Self::Recorded { turn_indexes, .. } => u32::try_from(turn_indexes[side as usize].len()).ok(),
            Self::Synthetic { .. } | Self::Silent => (side == Side::Agent).then_some(0),
        }
    }
}

/// Computes the intended send times.
#[derive(Debug)]
pub(super) struct Pacer {
    pace: Pace,
    began: OnceLock<Micros>,
    next_slot: AtomicU64,
    is_winding_down: AtomicBool,
}

impl Pacer {
    /// A pacer whose schedule starts with the first turn.
    pub fn new(pace: Pace) -> Self {
        Self {
            pace,
            began: OnceLock::new(),
            next_slot: AtomicU64::new(0),
            is_winding_down: AtomicBool::new(false),
        }
    }

    /// The intended send time of a turn that became ready to send at `now`, in a conversation that started at
    /// `began`.
    ///
    /// At a fixed rate (open loop), each turn takes the next time slot, even one in the past, so queuing
    /// counts as latency. Slots older than [`LOAD_SEND_OVERDUE_MAX`] are skipped, because they indicate a shortage
    /// of ready senders rather than a slow server. Such a shortage occurs when senders wait for the other
    /// side's turns, or when few conversations remain.
    pub fn intended_send_time(&self, condition: &TurnCondition, began: Micros, now: Micros) -> Micros {
        match self.pace {
            Pace::Fast => now,
            Pace::Recorded(speed) => now.max(began + (condition.at_ms as f64 * 1e3 / speed) as Micros),
            Pace::Rate(rate) => self.take_slot(rate, now),
        }
    }

    /// Records that the run is winding down, so that missed slots no longer count as latency.
    pub fn wind_down(&self) {
        self.is_winding_down.store(true, Ordering::Relaxed);
    }

    fn take_slot(&self, rate: f64, now: Micros) -> Micros {
        let began = *self.began.get_or_init(|| now);
        let oldest = now.saturating_sub(micros(LOAD_SEND_OVERDUE_MAX));
        let first = (oldest.saturating_sub(began) as f64 * rate / 1e6).ceil() as u64;
        self.next_slot.fetch_max(first, Ordering::Relaxed);
        let slot = self.next_slot.fetch_add(1, Ordering::Relaxed);
        let slot = began + (slot as f64 * 1e6 / rate) as Micros;
        if self.is_winding_down.load(Ordering::Relaxed) { slot.max(now) } else { slot }
    }
}
