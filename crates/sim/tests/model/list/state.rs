//! The list model's state. Each owner's writes are kept in counter order. A write that is sent but not stored
//! may or may not be visible to each later read.

pub const OWNERS_MAX: usize = 4;
pub const EPOCH_WRITES_MAX: usize = 8;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum WriteKind {
    #[default]
    Unused,
    ListRow,
    /// The delete of the active-list row, in the variant where a session has a single row.
    Unlist,
    Wakeup,
    DeleteWakeup,
    /// The list's mark: the row that holds the position at which reads start.
    Mark,
}

/// A write. Its index among its owner's writes determines its list position.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Write {
    pub kind: WriteKind,
    pub mark_position: u8,
    pub stamp_counter: u8,
    /// Known to be on a quorum.
    pub is_stored: bool,
}

/// Where a successor must find the session.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum RequiredListing {
    /// Nowhere, because this owner has acknowledged nothing.
    #[default]
    Nothing,
    ActiveList,
    EitherList,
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

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Owner {
    /// All older owners are fenced.
    pub has_fenced: bool,
    /// It found a row of a later epoch.
    pub is_evicted: bool,
    /// How much of the active list it has read: 0 = nothing, 1 = only the mark, 2 = the mark and the rows.
    pub read_progress: u8,
    /// The mark it read.
    pub mark: u8,
    /// Rows that were stored when the reading began, by epoch.
    pub stored_before_read: [u8; OWNERS_MAX],
    pub has_read_wakeup: bool,
    /// The session was on the active list.
    pub found_active: bool,
    pub found_wakeup: bool,
    /// Rows that it knows and has not deleted, by epoch.
    pub known_rows: [u8; OWNERS_MAX],
    pub residency: Residency,
    /// The index (from 1) of its latest confirmed active-list write, or 0 if there is none. A write is
    /// confirmed once it is stored and a later fence check is clean.
    pub confirmed_write: u8,
    /// A fence check is in flight.
    pub is_checking: bool,
    pub required_listing: RequiredListing,
}

impl Owner {
    /// Both lists are read.
    pub fn has_read(&self) -> bool {
        self.has_read_wakeup && self.read_progress == 2
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct State {
    pub writes: [[Write; EPOCH_WRITES_MAX]; OWNERS_MAX],
    /// Rows whose delete is sent, by epoch.
    pub deleted_rows: [u8; OWNERS_MAX],
    pub owners: [Owner; OWNERS_MAX],
    pub stored_fences: u8,
    pub is_archived: bool,
}

/// The list position of an owner's write, which also identifies that write.
pub fn position(e: u8, at: usize) -> u8 {
    e * EPOCH_WRITES_MAX as u8 + at as u8
}

impl State {
    /// The initial state, in which the first owner has found empty lists.
    pub fn initial() -> Self {
        let mut first = Self::default();
        let owner = first.owner_mut(0);
        (owner.has_fenced, owner.read_progress, owner.has_read_wakeup) = (true, 2, true);
        first
    }

    /// The owner of epoch `e`, for modification.
    pub fn owner_mut(&mut self, e: u8) -> &mut Owner {
        &mut self.owners[usize::from(e)]
    }

    /// The owner of epoch `e`.
    pub fn owner_at(&self, e: u8) -> &Owner {
        &self.owners[usize::from(e)]
    }

    pub fn write_count(&self, e: u8) -> usize {
        self.writes[usize::from(e)].iter().take_while(|write| write.kind != WriteKind::Unused).count()
    }

    /// All writes of a kind, with their owners and positions.
    pub fn writes_of_kind(&self, kind: WriteKind) -> impl Iterator<Item = (u8, usize, &Write)> {
        (0..).zip(&self.writes).flat_map(move |(e, writes)| {
            (0..)
                .zip(writes)
                .filter(move |(_, write)| write.kind == kind)
                .map(move |(at, write)| (e, at, write))
        })
    }
}
