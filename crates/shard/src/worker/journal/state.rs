//! The life cycle of a journal in its worker's memory, with every transition. Performs no I/O.
//!
//! ```text
//! not loaded ─► Queued ─► Loading ─► Open: Active ─► GoingDormant ─► Unlisting ─► not loaded
//!                                            ▲             ▼
//!                                            └──── DormancyCanceled
//!                                       any stage ─► Archiving ─► not loaded
//! ```

use std::collections::BTreeMap;

use super::{OpenJournal, PendingInput};
use crate::worker::JournalKey;

/// The state of a journal. One that is dormant, archived or unknown has no entry in [`Journals`].
#[derive(Debug)]
pub enum JournalState {
    /// Loading waits for a permit from the node's recovery queue. None of the pending inputs is urgent: all
    /// come from clients that are following events or reconnecting.
    Queued(Vec<PendingInput>),
    /// It is being read, and its inputs wait.
    Loading(Vec<PendingInput>),
    /// It is in memory, in one of the [`Stage`]s.
    Open(Box<OpenJournal>),
}

/// An open journal's progress toward being unloaded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stage {
    Active,
    /// Its wake-up is being stored, or waits for a fence check (rule 20).
    GoingDormant,
    /// The journal is in use again. A new attempt to make it dormant must wait until the outcome of the
    /// canceled attempt is known.
    DormancyCanceled,
    /// Its active-list rows are being deleted. Inputs wait until that is done, and then cause it to be
    /// reloaded.
    Unlisting,
    /// Its record is being stored and its rows deleted (rule 16). Inputs wait.
    Archiving,
}

/// What can change the [`Stage`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StageTrigger {
    Input,
    /// Events are about to be appended. A deadline can cause this without an input.
    Append,
    /// The write of the wake-up was sent.
    WakeupSent,
    /// The wake-up is stored, a later fence check was clean, and the journal is still idle.
    WakeupConfirmed,
    /// The write of the wake-up failed, or the journal is no longer idle.
    WakeupAbandoned,
    /// The journal is idle and has no events, so nothing needs to be stored.
    Discard,
    /// Its last event is published.
    Archive,
}

impl Stage {
    /// Performs the transition, and returns whether the stage changed.
    pub fn advance(&mut self, trigger: StageTrigger) -> bool {
        use StageTrigger::{Append, Archive, Discard, Input, WakeupAbandoned, WakeupConfirmed, WakeupSent};
        let next = match (*self, trigger) {
            (_, Archive) => Self::Archiving,
            (Self::Active, WakeupSent) => Self::GoingDormant,
            (Self::Active, Discard) | (Self::GoingDormant, WakeupConfirmed) => Self::Unlisting,
            (Self::GoingDormant, Input | Append) => Self::DormancyCanceled,
            // A journal must not leave memory while the outcome of a write is unknown.
            (Self::Unlisting, Append)
            | (Self::GoingDormant, WakeupAbandoned)
            | (Self::DormancyCanceled, WakeupConfirmed | WakeupAbandoned) => Self::Active,
            (Self::Active, Input | Append | WakeupConfirmed | WakeupAbandoned)
            | (Self::GoingDormant, WakeupSent | Discard)
            | (Self::DormancyCanceled, Input | Append | WakeupSent | Discard)
            | (Self::Unlisting, Input | WakeupSent | WakeupConfirmed | WakeupAbandoned | Discard)
            | (Self::Archiving, _) => return false,
        };
        std::mem::replace(self, next) != next
    }

    /// Whether the journal is being unloaded.
    pub const fn is_unloading(self) -> bool {
        match self {
            Self::Active | Self::DormancyCanceled => false,
            Self::GoingDormant | Self::Unlisting | Self::Archiving => true,
        }
    }
}

/// The journals of one shard. They are stored outside the worker, so a worker method that borrows a journal
/// cannot also look up, replace or unload that journal.
#[derive(Debug, Default)]
pub struct Journals(BTreeMap<JournalKey, JournalState>);

impl Journals {
    /// The journal's state; `None` if it is not loaded.
    pub fn get(&mut self, key: &JournalKey) -> Option<&mut JournalState> {
        self.0.get_mut(key)
    }

    /// The journal, if it is open.
    pub fn get_open(&mut self, key: &JournalKey) -> Option<&mut OpenJournal> {
        self.0.get_mut(key)?.as_open()
    }

    /// All open journals, in key order.
    pub fn all_open(&mut self) -> impl Iterator<Item = &mut OpenJournal> {
        self.0.values_mut().filter_map(JournalState::as_open)
    }

    /// Marks a journal that is not loaded as `Queued`.
    pub fn queue(&mut self, key: JournalKey, waiting: Vec<PendingInput>) {
        self.0.entry(key).or_insert(JournalState::Queued(waiting));
    }

    /// Marks an unloaded or queued journal as `Loading`. Returns false if the journal is already loading or
    /// open.
    pub fn start_loading(&mut self, key: &JournalKey) -> bool {
        let waiting = match self.0.get_mut(key) {
            None => Vec::new(),
            Some(JournalState::Queued(waiting)) => std::mem::take(waiting),
            Some(JournalState::Loading(_) | JournalState::Open(_)) => return false,
        };
        self.0.insert(key.clone(), JournalState::Loading(waiting));
        true
    }

    /// Removes a journal whose read has ended, and returns its waiting inputs; `None` if it is already open.
    pub fn finish_loading(&mut self, key: &JournalKey) -> Option<Vec<PendingInput>> {
        let waiting = match self.0.get_mut(key) {
            None => Vec::new(),
            Some(JournalState::Queued(waiting) | JournalState::Loading(waiting)) => std::mem::take(waiting),
            Some(JournalState::Open(_)) => return None,
        };
        self.0.remove(key);
        Some(waiting)
    }

    /// Marks a journal as `Loading` again, if it needs another read after [`Self::finish_loading`].
    pub fn reload(&mut self, key: JournalKey, waiting: Vec<PendingInput>) {
        self.0.insert(key, JournalState::Loading(waiting));
    }

    /// Adds a journal as `Open`. Call it after [`Self::finish_loading`].
    pub fn insert(&mut self, journal: OpenJournal) {
        self.0.insert(journal.key(), JournalState::Open(Box::new(journal)));
    }

    /// Removes and returns the journal, if it is open.
    pub fn remove(&mut self, key: &JournalKey) -> Option<Box<OpenJournal>> {
        self.get_open(key)?;
        let JournalState::Open(journal) = self.0.remove(key)? else { return None };
        Some(journal)
    }

    /// Removes all journals that are `Queued` or `Loading`. Their inputs get no response.
    pub fn cancel_loading(&mut self) {
        self.0.retain(|_, state| state.as_open().is_some());
    }
}

impl JournalState {
    fn as_open(&mut self) -> Option<&mut OpenJournal> {
        match self {
            Self::Open(journal) => Some(journal),
            Self::Queued(_) | Self::Loading(_) => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::StageTrigger::{
        Append, Archive, Discard, Input, WakeupAbandoned, WakeupConfirmed, WakeupSent,
    };
    use super::*;

    #[test]
    fn only_an_uninterrupted_confirmed_wakeup_unlists_a_journal() {
        let cases: [(&[StageTrigger], Stage); 9] = [
            (&[WakeupSent, WakeupConfirmed], Stage::Unlisting),
            (&[WakeupSent, WakeupAbandoned], Stage::Active),
            (&[WakeupSent, Input, WakeupConfirmed], Stage::Active),
            (&[WakeupSent, Append, WakeupConfirmed], Stage::Active),
            // The confirmation of the first attempt must not count for a second one.
            (&[WakeupSent, Input, WakeupSent, WakeupConfirmed], Stage::Active),
            (&[WakeupConfirmed], Stage::Active),
            (&[WakeupSent, WakeupConfirmed, Input], Stage::Unlisting),
            (&[WakeupSent, WakeupConfirmed, Append], Stage::Active),
            (&[WakeupSent, Archive, Input, Append, WakeupConfirmed, Discard], Stage::Archiving),
        ];
        for (triggers, expected) in cases {
            let mut stage = Stage::Active;
            for trigger in triggers {
                let before = stage;
                assert_eq!(stage.advance(*trigger), stage != before, "{triggers:?}");
            }
            assert_eq!(stage, expected, "{triggers:?}");
        }
    }

    #[test]
    fn the_state_of_a_journal_stays_small() {
        assert_eq!(size_of::<Stage>(), 1);
        assert!(size_of::<JournalState>() <= 4 * size_of::<usize>());
    }
}
