//! Protocol mutations that the simulation must detect. They are injected through the simulated store or log,
//! one per run, so production code is unchanged.

/// A mutation that breaks one rule.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Break {
    /// Rule 4: no fence is written.
    NoFence,
    /// Rule 10: fence checks are skipped.
    NoLook,
    /// Rule 10: a fence check returns the previous check's result.
    LookTooEarly,
    /// Rule 4: only the newest evicted incarnation is fenced.
    OneFenceOnly,
    /// Journals are read before the fences are stored.
    FenceNotAwaited,
    /// An acknowledgement does not wait for the epoch start.
    CutNotAwaited,
    /// An acknowledgement does not wait for the journal's rows.
    RowsNotAwaited,
    /// The first acknowledgement does not wait for the active-list row.
    ListNotAwaited,
    /// The journal is deleted before the record is stored on a quorum.
    RecordNotAwaited,
    /// The record is not read when a journal is opened.
    RecordNotLookedFor,
    /// Fences expire.
    FencesVanish,
    /// Trace F11: a replica loses acknowledged writes.
    Forgets,
    /// Trace F5: a shard moves without an eviction or a release.
    MovedAlive,
}

impl Break {
    /// All of them, with the names that select them.
    pub const ALL: [(&'static str, Self); 13] = [
        ("no-fence", Self::NoFence),
        ("no-look", Self::NoLook),
        ("look-too-early", Self::LookTooEarly),
        ("one-fence-only", Self::OneFenceOnly),
        ("fence-not-awaited", Self::FenceNotAwaited),
        ("cut-not-awaited", Self::CutNotAwaited),
        ("rows-not-awaited", Self::RowsNotAwaited),
        ("list-not-awaited", Self::ListNotAwaited),
        ("record-not-awaited", Self::RecordNotAwaited),
        ("record-not-looked-for", Self::RecordNotLookedFor),
        ("fences-vanish", Self::FencesVanish),
        ("forgets", Self::Forgets),
        ("moved-alive", Self::MovedAlive),
    ];
}

/// A run's mutation, if any.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Breaks(pub Option<Break>);

impl Breaks {
    /// Whether this mutation is active.
    pub fn is(self, what: Break) -> bool {
        self.0 == Some(what)
    }
}
