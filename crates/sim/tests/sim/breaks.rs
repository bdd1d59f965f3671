//! Protocol mutations that the simulation must detect. They are injected through the simulated store or log,
//! one per run, so production code is unchanged.

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Break {
    /// Rule 4: no fence is written.
    NoFence,
    /// Rule 10: fence checks are skipped.
    NoFenceCheck,
    /// Rule 10: a fence check returns the previous check's result.
    StaleFenceCheck,
    /// Rule 4: only the newest evicted incarnation is fenced.
    OneFenceOnly,
    /// Journals are read before the fences are stored.
    FenceNotAwaited,
    EpochStartNotAwaited,
    RowsNotAwaited,
    /// The first acknowledgement does not wait for the active-list row.
    ListNotAwaited,
    /// The journal is deleted before the record is stored on a quorum.
    RecordNotAwaited,
    RecordNotRead,
    /// Fences expire.
    FencesVanish,
    /// Trace F11: a replica loses acknowledged writes.
    ReplicaForgets,
    /// Trace F5: a shard moves without an eviction or a release.
    MovedAlive,
}

impl Break {
    /// All of them, with the names that select them.
    pub const ALL: [(&'static str, Self); 13] = [
        ("no-fence", Self::NoFence),
        ("no-look", Self::NoFenceCheck),
        ("look-too-early", Self::StaleFenceCheck),
        ("one-fence-only", Self::OneFenceOnly),
        ("fence-not-awaited", Self::FenceNotAwaited),
        ("cut-not-awaited", Self::EpochStartNotAwaited),
        ("rows-not-awaited", Self::RowsNotAwaited),
        ("list-not-awaited", Self::ListNotAwaited),
        ("record-not-awaited", Self::RecordNotAwaited),
        ("record-not-looked-for", Self::RecordNotRead),
        ("fences-vanish", Self::FencesVanish),
        ("forgets", Self::ReplicaForgets),
        ("moved-alive", Self::MovedAlive),
    ];
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ActiveBreak(pub Option<Break>);

impl ActiveBreak {
    pub fn is(self, mutation: Break) -> bool {
        self.0 == Some(mutation)
    }
}
