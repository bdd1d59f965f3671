//! The list model (rule 20): one session that becomes dormant and wakes under successive owners. A new owner
//! reads the active list and the wake-ups in either order while writes arrive, and must find the session
//! (P6).
//!
//! It covers two layouts. In one, a single row is inserted and deleted. In the other, each insert has a new
//! position, and reads start at a stored position, the *mark*. Events are not modeled; a clean fence check
//! stands for an acknowledgement.

mod acting;
mod reading;
mod state;
mod tests;
mod trace;

use stateright::{Model, Property};

pub use state::{RequiredListing, Residency, State};

use state::WriteKind;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Break {
    /// An owner relies on its predecessor's active-list row.
    RelyOnPredecessor,
    /// An acknowledgement does not wait for the active-list row.
    AckBeforeRow,
    /// Timestamps come from clocks, and an earlier owner's clock is ahead.
    ClockStamps,
    /// The timestamp counter belongs to the session, and restarts when it is unloaded.
    CounterPerSession,
    /// The last delete is sent before the last event is published.
    LastDeleteEarly,
    /// A row is deleted as soon as its replacement is stored, without a fence check.
    DeleteWithoutCheck,
    /// The mark advances past rows that are in flight, so reads skip them.
    MarkPassesOwn,
    /// A mark is written by an owner that has not read the list.
    MarkUnread,
    /// The mark advances past live rows of earlier owners, so reads skip them.
    MarkPassesFound,
}

#[derive(Clone, Debug)]
pub struct ListModel {
    owner_count: u8,
    /// The maximum number of writes per epoch.
    writes_max: usize,
    /// Whether rows have positions and a mark, as in production.
    with_positions: bool,
    breaks: Vec<Break>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Act {
    /// All older owners' fences are stored.
    Fence(u8),
    /// The mark is read, and the read of the rows begins.
    ReadMark {
        e: u8,
        mark: u8,
    },
    /// The read of the rows ends with this result.
    ReadRows {
        e: u8,
        seen: u32,
    },
    ReadWakeup {
        e: u8,
        found: bool,
    },
    SendListRow(u8),
    /// Mutation: the owner relies on its predecessor's row.
    RelyOnPredecessor(u8),
    /// The pending write is stored, and a fence check begins.
    BeginCheck(u8),
    /// The check returns clean, and a request is acknowledged if `ack` is set.
    CheckClean {
        e: u8,
        ack: bool,
    },
    SendWakeup(u8),
    CancelDormancy(u8),
    /// The wake-up is deleted, because an active-list row has replaced it.
    DeleteWakeup(u8),
    /// The record is stored, then the rows are deleted.
    Close(u8),
    SendMark(u8),
}

impl ListModel {
    /// The single-row layout, with at most `writes` writes per owner.
    pub fn single_row(owner_count: u8, writes: usize) -> Self {
        Self { owner_count, writes_max: writes, with_positions: false, breaks: Vec::new() }
    }

    fn has_break(&self, rule: Break) -> bool {
        self.breaks.contains(&rule)
    }
}

impl Model for ListModel {
    type State = State;
    type Action = Act;

    fn init_states(&self) -> Vec<State> {
        vec![State::initial()]
    }

    fn actions(&self, s: &State, out: &mut Vec<Act>) {
        for e in 0..self.owner_count {
            self.reading_acts(s, e, out);
            if !s.owner_at(e).has_fenced || s.is_archived {
                continue;
            }
            // Writes matter only while a later owner is still reading. An acknowledgement always matters.
            if (e + 1..self.owner_count).any(|later| !s.owner_at(later).has_read()) {
                self.acting_acts(s, e, out);
            } else if s.owner_at(e).is_checking {
                out.push(Act::CheckClean { e, ack: true });
            }
        }
    }

    fn next_state(&self, s: &State, act: Act) -> Option<State> {
        let mut next = s.clone();
        match act {
            Act::Fence(e) => {
                next.owner_mut(e).has_fenced = true;
                next.stored_fences |= (1 << e) - 1;
            }
            Act::ReadMark { e, mark } => self.read_mark(&mut next, e, mark),
            Act::ReadRows { e, seen } => self.read_rows(&mut next, e, seen),
            Act::ReadWakeup { e, found } => {
                let owner = next.owner_mut(e);
                (owner.has_read_wakeup, owner.found_wakeup) = (true, found);
            }
            other => self.apply_act(&mut next, other),
        }
        Some(next)
    }

    fn properties(&self) -> Vec<Property<Self>> {
        vec![
            Property::always("P6 the session is found", finds_acknowledged),
            Property::sometimes(
                "a dormant session wakes, and the next owner finds it on the active list",
                |list, s: &State| {
                    let (middle, last) = (s.owner_at(list.owner_count - 2), s.owner_at(list.owner_count - 1));
                    let slept = list.owner_count < 3 || middle.found_wakeup && !middle.found_active;
                    middle.required_listing == RequiredListing::ActiveList && slept && last.found_active
                },
            ),
            Property::sometimes("a dormant session is found by its wake-up alone", |list, s: &State| {
                let (middle, last) = (s.owner_at(list.owner_count - 2), s.owner_at(list.owner_count - 1));
                middle.required_listing == RequiredListing::EitherList
                    && last.has_read()
                    && last.found_wakeup
                    && !last.found_active
            }),
        ]
    }
}

/// P6: an owner that has read both lists has found every unarchived session that a predecessor acknowledged.
pub fn finds_acknowledged(list: &ListModel, s: &State) -> bool {
    // A fenced owner is not required to find the session.
    let mut owners =
        (1..list.owner_count).filter(|e| s.owner_at(*e).has_read() && s.stored_fences & (1 << e) == 0);
    owners.all(|e| {
        let needs = (0..e)
            .rev()
            .map(|old| s.owner_at(old).required_listing)
            .find(|need| *need != RequiredListing::Nothing);
        let owner = s.owner_at(e);
        // An owner that has listed the session itself knows it already.
        let knows = s.writes_of_kind(WriteKind::ListRow).any(|(of, _, _)| of == e);
        match needs {
            _ if s.is_archived || owner.is_evicted || knows => true,
            None | Some(RequiredListing::Nothing) => true,
            Some(RequiredListing::ActiveList) => owner.found_active,
            Some(RequiredListing::EitherList) => owner.found_active || owner.found_wakeup,
        }
    })
}
