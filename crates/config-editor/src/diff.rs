//! The line diff of two versions, without their secrets.

use serde::Serialize;
use similar::{ChangeTag, DiffOp, TextDiff};
use utoipa::ToSchema;

use crate::outline::{ParsedToml, scrubber_for};

const CONTEXT_LINES: usize = 3;
const LINES_MAX: usize = 2_000;

/// The lines that differ.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, ToSchema)]
#[schema(as = ConfigDiff)]
pub struct Diff {
    pub hunks: Vec<Hunk>,
    /// Whether lines after the first 2,000 were omitted.
    pub truncated: bool,
}

/// Adjacent changes with their context.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, ToSchema)]
#[schema(as = ConfigDiffHunk)]
pub struct Hunk {
    /// The number of its first line in the old text. A hidden value counts as one line.
    pub old_start: usize,
    pub new_start: usize,
    pub lines: Vec<DiffLine>,
}

/// One line.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, ToSchema)]
#[schema(as = ConfigDiffLine)]
pub struct DiffLine {
    pub kind: LineKind,
    pub text: String,
}

/// Which versions have a line.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = ConfigDiffLineKind)]
pub enum LineKind {
    Same,
    Added,
    Removed,
}

impl Diff {
    pub(crate) fn between(old: &ParsedToml, new: &ParsedToml) -> Self {
        let scrubber = scrubber_for(&[old, new]);
        let (old, new) = (old.redacted(&scrubber, None), new.redacted(&scrubber, Some(old)));
        let old: Vec<_> = old.lines().collect();
        let new: Vec<_> = new.lines().collect();
        let lines = TextDiff::from_slices(&old, &new);
        let mut diff = Self::default();
        let mut lines_left = LINES_MAX;
        for group in lines.grouped_ops(CONTEXT_LINES) {
            let mut changes = group.iter().flat_map(|op| lines.iter_changes(op));
            let shown = changes.by_ref().take(lines_left).map(|change| DiffLine {
                kind: match change.tag() {
                    ChangeTag::Equal => LineKind::Same,
                    ChangeTag::Insert => LineKind::Added,
                    ChangeTag::Delete => LineKind::Removed,
                },
                text: change.value().to_string(),
            });
            let shown: Vec<_> = shown.collect();
            lines_left -= shown.len();
            let start = |range: fn(&DiffOp) -> std::ops::Range<usize>| {
                group.first().map_or(0, |op| range(op).start) + 1
            };
            if !shown.is_empty() {
                diff.hunks.push(Hunk {
                    old_start: start(DiffOp::old_range),
                    new_start: start(DiffOp::new_range),
                    lines: shown,
                });
            }
            if changes.next().is_some() {
                return Self { truncated: true, ..diff };
            }
        }
        diff
    }
}
