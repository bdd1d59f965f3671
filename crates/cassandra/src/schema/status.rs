//! Compares the migration steps recorded in a keyspace with those that this binary knows. It does no I/O.

use std::collections::BTreeMap;

use super::steps::Step;

/// The recorded progress of one step.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StepProgress {
    pub name: String,
    pub applied_statements: u32,
    pub total_statements: u32,
    /// Digest of the step's text.
    pub digest: String,
    /// The minimum schema version (a step number) that a node must support after this step is applied.
    pub min_version: u32,
    /// The release that applied it.
    pub release: String,
    /// The host and process that applied it.
    pub applied_by: String,
    pub applied_at_ms: u64,
}

/// All notes, by step number.
pub type ProgressByStep = BTreeMap<u32, StepProgress>;

/// The state of a keyspace's schema relative to this binary.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SchemaStatus {
    /// Exactly the known steps are applied.
    Current { step: u32 },
    /// Some steps are missing or incomplete.
    Missing { steps: Vec<u32> },
    /// A later release applied more steps, which this one is compatible with.
    Newer { applied_step: u32, known_step: u32 },
    /// A later release removed something that this one needs.
    TooNew {
        applied_step: u32,
        /// The minimum schema version (a step number) that a node must support.
        min_version: u32,
        known_step: u32,
    },
    /// An applied step differs from this binary's step of the same number.
    StepMismatch {
        step: u32,
        /// The release that applied it.
        release: String,
    },
}

impl SchemaStatus {
    /// Whether a node of this release may run.
    #[must_use]
    pub const fn is_usable(&self) -> bool {
        matches!(self, Self::Current { .. } | Self::Newer { .. })
    }
}

impl std::fmt::Display for SchemaStatus {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Self::Current { step } => write!(f, "the schema is complete (step {step})"),
            Self::Missing { steps } => {
                let list: Vec<String> = steps.iter().map(ToString::to_string).collect();
                write!(f, "the schema lacks step {}: run holdfast schema apply", list.join(", "))
            }
            Self::Newer { applied_step: step, known_step: known } => {
                write!(f, "the schema is newer (step {step}, this release supports {known}) but compatible")
            }
            Self::TooNew { applied_step: step, min_version, known_step: known } => write!(
                f,
                "the schema is too new (step {step} needs a release that supports step {min_version}, this one \
                 supports {known}): run a newer release"
            ),
            Self::StepMismatch { step, release } => write!(
                f,
                "release {release} applied step {step} with different statements than this release has, so \
                 the two are incompatible; use another keyspace"
            ),
        }
    }
}

/// The status of a keyspace with these notes.
#[must_use]
pub fn status_of(progress: &ProgressByStep, steps: &[Step]) -> SchemaStatus {
    let known = steps.last().map_or(0, |step| step.number);
    let done = |step: &Step| {
        progress.get(&step.number).is_some_and(|note| note.applied_statements >= note.total_statements)
    };
    for step in steps {
        if let Some(note) = progress.get(&step.number).filter(|note| note.digest != step.digest()) {
            return SchemaStatus::StepMismatch { step: step.number, release: note.release.clone() };
        }
    }
    let newest = progress.keys().next_back().copied().unwrap_or(0);
    let min_version = progress.range(known + 1..).map(|(_, note)| note.min_version).max().unwrap_or(0);
    if min_version > known {
        return SchemaStatus::TooNew { applied_step: newest, min_version, known_step: known };
    }
    let steps: Vec<u32> = steps.iter().filter(|step| !done(step)).map(|step| step.number).collect();
    match (steps.is_empty(), newest > known) {
        (false, _) => SchemaStatus::Missing { steps },
        (true, true) => SchemaStatus::Newer { applied_step: newest, known_step: known },
        (true, false) => SchemaStatus::Current { step: known },
    }
}

/// The step and index of the first statement that has not been applied.
#[must_use]
pub fn next_statement<'s>(progress: &ProgressByStep, steps: &'s [Step]) -> Option<(&'s Step, usize)> {
    steps.iter().find_map(|step| {
        let done = progress.get(&step.number).map_or(0, |note| note.applied_statements as usize);
        (done < step.statements().len()).then_some((step, done))
    })
}
