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

pub use state::{Need, Residency, State};

use state::Kind;

/// A mutation that breaks one rule.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Break {
    /// An owner relies on its predecessor's active-list row.
    RelyOnFormer,
    /// An acknowledgement does not wait for the active-list row.
    AckBeforeRow,
    /// Timestamps come from clocks, and an earlier owner's clock is ahead.
    ClockStamps,
    /// The timestamp counter belongs to the session, and restarts when it is unloaded.
    CounterPerSession,
    /// The last delete is sent before the last event is published.
    LastDeleteEarly,
    /// A row is deleted as soon as its replacement is stored, without a fence check.
    DeleteWithoutLook,
    /// The mark advances past rows that are in flight, so reads skip them.
    MarkPassesOwn,
    /// A mark is written by an owner that has not read the list.
    MarkUnread,
    /// The mark advances past live rows of earlier owners, so reads skip them.
    MarkPassesFound,
}

/// The list model.
#[derive(Clone, Debug)]
pub struct List {
    owners: u8,
    /// The maximum number of writes per epoch.
    writes: usize,
    /// Whether rows have positions and a mark, as in production.
    places: bool,
    breaks: Vec<Break>,
}

/// One transition.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Act {
    /// All older owners' fences are stored.
    Fence(u8),
    /// The mark is read, and the read of the rows begins.
    ReadMark { e: u8, mark: u8 },
    /// The read of the rows ends with this result.
    ReadRows { e: u8, seen: u32 },
    /// The wake-up is read.
    ReadWake { e: u8, found: bool },
    /// An active-list row is sent.
    List(u8),
    /// Mutation: the owner relies on its predecessor's row.
    Rely(u8),
    /// The pending write is stored, and a fence check begins.
    BeginCheck(u8),
    /// The check returns clean, and a request is acknowledged if `ack` is set.
    Clean { e: u8, ack: bool },
    /// A wake-up is sent.
    GoingDormant(u8),
    /// An input cancels the dormancy.
    Cancel(u8),
    /// The wake-up is deleted, because an active-list row has replaced it.
    Forget(u8),
    /// The record is stored, then the rows are deleted.
    Close(u8),
    /// A write that advances the mark is sent.
    Mark(u8),
}

impl List {
    /// The single-row layout, with at most `writes` writes per owner.
    pub fn of(owners: u8, writes: usize) -> Self {
        Self { owners, writes, places: false, breaks: Vec::new() }
    }

    fn has(&self, rule: Break) -> bool {
        self.breaks.contains(&rule)
    }
}

impl Model for List {
    type State = State;
    type Action = Act;

    fn init_states(&self) -> Vec<State> {
        vec![State::first()]
    }

    fn actions(&self, s: &State, out: &mut Vec<Act>) {
        for e in 0..self.owners {
            self.reading_acts(s, e, out);
            if !s.of(e).fenced || s.over {
                continue;
            }
            // Writes matter only while a later owner is still reading. An acknowledgement always matters.
            if (e + 1..self.owners).any(|later| !s.of(later).has_read()) {
                self.acting_acts(s, e, out);
            } else if s.of(e).fence_check {
                out.push(Act::Clean { e, ack: true });
            }
        }
    }

    fn next_state(&self, s: &State, act: Act) -> Option<State> {
        let mut next = s.clone();
        match act {
            Act::Fence(e) => {
                next.owner(e).fenced = true;
                next.fences |= (1 << e) - 1;
            }
            Act::ReadMark { e, mark } => self.read_mark(&mut next, e, mark),
            Act::ReadRows { e, seen } => self.read_rows(&mut next, e, seen),
            Act::ReadWake { e, found } => {
                let owner = next.owner(e);
                (owner.wake_read, owner.found_wake) = (true, found);
            }
            other => self.act(&mut next, other),
        }
        Some(next)
    }

    fn properties(&self) -> Vec<Property<Self>> {
        vec![
            Property::always("P6 the session is found", found),
            Property::sometimes(
                "a dormant session wakes, and the next owner finds it on the active list",
                |list, s: &State| {
                    let (middle, last) = (s.of(list.owners - 2), s.of(list.owners - 1));
                    let slept = list.owners < 3 || middle.found_wake && !middle.found_active;
                    middle.need == Need::Awake && slept && last.found_active
                },
            ),
            Property::sometimes("a dormant session is found by its wake-up alone", |list, s: &State| {
                let (middle, last) = (s.of(list.owners - 2), s.of(list.owners - 1));
                middle.need == Need::Dormant && last.has_read() && last.found_wake && !last.found_active
            }),
        ]
    }
}

/// P6: an owner that has read both lists has found every unarchived session that a predecessor acknowledged.
pub fn found(list: &List, s: &State) -> bool {
    // A fenced owner is not required to find the session.
    let mut owners = (1..list.owners).filter(|e| s.of(*e).has_read() && s.fences & (1 << e) == 0);
    owners.all(|e| {
        let needs = (0..e).rev().map(|old| s.of(old).need).find(|need| *need != Need::Nothing);
        let owner = s.of(e);
        // An owner that has listed the session itself knows it already.
        let knows = s.all(Kind::List).any(|(of, _, _)| of == e);
        match needs {
            _ if s.over || owner.deposed || knows => true,
            None | Some(Need::Nothing) => true,
            Some(Need::Awake) => owner.found_active,
            Some(Need::Dormant) => owner.found_active || owner.found_wake,
        }
    })
}
