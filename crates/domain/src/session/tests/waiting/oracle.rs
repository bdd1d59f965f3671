//! Whether a customer waits, judged only from what they sent, what they received, and what staff dismissed.

use holdfast_base::types::{Seq, Time};

/// A message, by the position of its conversation in the thread and its `seq`.
pub type MessageKey = (usize, Seq);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// The customer needs an answer.
    Request,
    /// The customer may or may not expect a message, as after a "Thanks" that put them into a queue.
    PossibleRequest,
    Thanks,
    /// A person asked the customer to wait.
    Promise,
    Answer,
    /// A bot's answer where the customer can object, or an answer that they may not have seen.
    PossibleAnswer,
    /// A program's answer where the customer expects a person. It is possibly an answer after their thanks.
    UnconfirmedAnswer,
    /// A bot's message that answers nothing.
    Filler,
    Dismissal,
}

#[derive(Clone, Debug)]
pub struct Entry {
    pub kind: Kind,
    pub at: Time,
    pub key: MessageKey,
    /// False for a message that has not reached the customer, or that its author took back.
    pub is_visible_to_customer: bool,
    pub is_retracted: bool,
}

/// The bounds of the time since which the customer waits. They are equal unless something is only possible.
#[derive(Clone, Copy, Debug)]
pub struct WaitBounds {
    /// `None` if the customer certainly does not wait.
    pub earliest: Option<Time>,
    /// Set if the customer certainly waits.
    pub latest: Option<Time>,
}

#[derive(Default, Debug)]
pub struct Oracle {
    pub entries: Vec<Entry>,
}

impl Oracle {
    pub fn find(&mut self, key: MessageKey) -> impl Iterator<Item = &mut Entry> {
        self.entries.iter_mut().filter(move |entry| entry.key == key)
    }

    pub fn retract(&mut self, key: MessageKey) {
        self.find(key).for_each(|entry| (entry.is_visible_to_customer, entry.is_retracted) = (false, true));
    }

    /// The oldest entry of a kind in `starts` that none of a kind in `ends` follows.
    fn oldest_unended(&self, starts: &[Kind], ends: &[Kind]) -> Option<Time> {
        let mut oldest = None;
        let mut is_thanked = false;
        for entry in self.entries.iter().rev().filter(|entry| entry.is_visible_to_customer) {
            is_thanked |= entry.kind == Kind::Thanks;
            let is_confirmed = is_thanked && entry.kind == Kind::UnconfirmedAnswer;
            let kind = if is_confirmed { Kind::PossibleAnswer } else { entry.kind };
            if kind == Kind::Dismissal || ends.contains(&kind) {
                break;
            }
            if starts.contains(&kind) {
                oldest = oldest.into_iter().chain([entry.at]).min();
            }
        }
        oldest
    }

    pub fn wait(&self) -> WaitBounds {
        let possible =
            self.oldest_unended(&[Kind::Request, Kind::PossibleRequest, Kind::Promise], &[Kind::Answer]);
        // Staff must learn of a message that never arrived, even if a later one did.
        let lost = self.entries.iter().find(|entry| !entry.is_visible_to_customer && !entry.is_retracted);
        WaitBounds {
            earliest: possible.into_iter().chain(lost.map(|entry| entry.at)).min(),
            latest: self
                .oldest_unended(&[Kind::Request, Kind::Promise], &[Kind::Answer, Kind::PossibleAnswer]),
        }
    }

    /// Since when the customer has waited for any word of a person.
    pub fn human_silence_bounds(&self) -> WaitBounds {
        WaitBounds {
            earliest: self
                .oldest_unended(&[Kind::Request, Kind::PossibleRequest], &[Kind::Answer, Kind::Promise]),
            latest: self
                .oldest_unended(&[Kind::Request], &[Kind::Answer, Kind::PossibleAnswer, Kind::Promise]),
        }
    }
}
