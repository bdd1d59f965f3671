//! The list model's state. Each owner's writes are kept in counter order. A write that is sent but not stored
//! may or may not be visible to each later read.

/// The maximum number of owners.
pub const OWNERS: usize = 4;
/// The maximum number of writes per epoch.
pub const WRITES: usize = 8;

/// The kind of a write.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Kind {
    /// An unused slot.
    #[default]
    Nothing,
    /// An active-list row.
    List,
    /// The delete of the active-list row, in the variant where a session has a single row.
    Unlist,
    /// A wake-up.
    Wake,
    /// The delete of the wake-up.
    Woken,
    /// The list's mark: the row that holds the position at which reads start.
    Mark,
}

/// A write. Its index among its owner's writes determines its list position.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Write {
    pub kind: Kind,
    /// For a mark, the position at which reads start.
    pub to: u8,
    /// The counter in its write timestamp.
    pub k: u8,
    /// Known to be on a quorum.
    pub stored: bool,
}

/// Where a successor must find the session.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Need {
    /// Nowhere, because this owner has acknowledged nothing.
    #[default]
    Nothing,
    /// On the active list.
    Awake,
    /// On either list.
    Dormant,
}

/// The session's state in its owner's memory.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Residency {
    /// Unloaded, or loaded without any input.
    #[default]
    Idle,
    /// Its active-list row is in flight.
    Listing,
    /// It is listed in this epoch.
    Awake,
    /// Its wake-up is in flight.
    GoingDormant,
}

/// An owner.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Owner {
    /// All older owners are fenced.
    pub fenced: bool,
    /// It found a row of a later epoch.
    pub deposed: bool,
    /// How much of the active list it has read: 0 = nothing, 1 = only the mark, 2 = the mark and the rows.
    pub rows_read: u8,
    /// The mark it read.
    pub mark: u8,
    /// Rows that were stored when the reading began, by epoch.
    pub sure: [u8; OWNERS],
    /// The wake-up was read.
    pub wake_read: bool,
    /// The session was on the active list.
    pub found_active: bool,
    /// The read found the session's wake-up.
    pub found_wake: bool,
    /// Rows that it knows and has not deleted, by epoch.
    pub known: [u8; OWNERS],
    pub residency: Residency,
    /// The index (from 1) of its latest confirmed active-list write, or 0 if there is none. A write is
    /// confirmed once it is stored and a later fence check is clean.
    pub settled: u8,
    /// A fence check is in flight.
    pub fence_check: bool,
    pub need: Need,
}

impl Owner {
    /// Both lists are read.
    pub fn has_read(&self) -> bool {
        self.wake_read && self.rows_read == 2
    }
}

/// The state of the lists and all owners.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct State {
    /// What each owner wrote.
    pub writes: [[Write; WRITES]; OWNERS],
    /// Rows whose delete is sent, by epoch.
    pub deleted: [u8; OWNERS],
    pub owners: [Owner; OWNERS],
    /// Fences that are stored.
    pub fences: u8,
    /// The record is stored.
    pub over: bool,
}

/// The list position of an owner's write, which also identifies that write.
pub fn place(e: u8, at: usize) -> u8 {
    e * WRITES as u8 + at as u8
}

impl State {
    /// The initial state, in which the first owner has found empty lists.
    pub fn first() -> Self {
        let mut first = Self::default();
        let owner = first.owner(0);
        (owner.fenced, owner.rows_read, owner.wake_read) = (true, 2, true);
        first
    }

    /// The owner of epoch `e`, for modification.
    pub fn owner(&mut self, e: u8) -> &mut Owner {
        &mut self.owners[usize::from(e)]
    }

    /// The owner of epoch `e`.
    pub fn of(&self, e: u8) -> &Owner {
        &self.owners[usize::from(e)]
    }

    /// How many writes an owner has made.
    pub fn count(&self, e: u8) -> usize {
        self.writes[usize::from(e)].iter().take_while(|write| write.kind != Kind::Nothing).count()
    }

    /// All writes of a kind, with their owners and positions.
    pub fn all(&self, kind: Kind) -> impl Iterator<Item = (u8, usize, &Write)> {
        (0..).zip(&self.writes).flat_map(move |(e, writes)| {
            (0..)
                .zip(writes)
                .filter(move |(_, write)| write.kind == kind)
                .map(move |(at, write)| (e, at, write))
        })
    }
}
