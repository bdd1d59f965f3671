//! Collects violations: an exact count and a few examples of each kind. They contain no chat text.

use std::fmt;

use holdfast_base::limits::CHECK_FINDINGS_SHOWN_MAX;

/// The kind of a violation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Kind {
    /// Acknowledged, but missing from a transcript.
    Lost,
    /// Stored or delivered more than once.
    Duplicated,
    /// Stored or delivered out of order.
    Reordered,
    /// Different from what was sent.
    Changed,
    /// Delivered but not stored, or stored although it was rejected.
    Phantom,
    UnknownOutcome,
    /// Acknowledged, but never delivered live to the other side.
    Undelivered,
    /// A staff-only message reached a customer, or a sensitive value was not masked.
    Exposed,
    OverCapacity,
    LateTimer,
    TwoOwners,
}

const KINDS: [(Kind, &str); 11] = [
    (Kind::Lost, "lost"),
    (Kind::Duplicated, "duplicated"),
    (Kind::Reordered, "reordered"),
    (Kind::Changed, "changed"),
    (Kind::Phantom, "ghost"),
    (Kind::UnknownOutcome, "unknown"),
    (Kind::Undelivered, "undelivered"),
    (Kind::Exposed, "exposed"),
    (Kind::OverCapacity, "overloaded"),
    (Kind::LateTimer, "late"),
    (Kind::TwoOwners, "two owners"),
];

/// One violation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    pub kind: Kind,
    pub description: String,
}

impl fmt::Display for Finding {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", KINDS[self.kind as usize].1, self.description)
    }
}

/// The findings of a check.
#[derive(Debug, Default)]
pub struct Findings {
    counts: [u64; KINDS.len()],
    examples: Vec<Finding>,
}

impl Findings {
    /// Counts a violation. `describe` is called only if it is kept as an example.
    pub fn add(&mut self, kind: Kind, describe: impl FnOnce() -> String) {
        let count = &mut self.counts[kind as usize];
        *count += 1;
        if *count <= CHECK_FINDINGS_SHOWN_MAX as u64 {
            self.examples.push(Finding { kind, description: describe() });
        }
    }

    /// The number of violations of a kind.
    #[must_use]
    pub const fn count(&self, kind: Kind) -> u64 {
        self.counts[kind as usize]
    }

    /// The examples, sorted by kind. If examples of a kind were omitted, a final entry gives their number.
    #[must_use]
    pub fn into_examples(mut self) -> Vec<Finding> {
        for (kind, _) in KINDS {
            let more = self.counts[kind as usize].saturating_sub(CHECK_FINDINGS_SHOWN_MAX as u64);
            if more > 0 {
                self.examples.push(Finding { kind, description: format!("and {more} more") });
            }
        }
        self.examples.sort_by_key(|finding| finding.kind);
        self.examples
    }
}
