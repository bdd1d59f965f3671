//! Recovers the log at startup: replays its segments, discards a torn tail, and rejects other damage.

use std::collections::VecDeque;
use std::path::{Path, PathBuf};

use super::frame::{self, Decoded};
use super::segments::{self, CarriedState, ClosedSegment, LogEnd, Segments};
use super::{Op, OpenError, RecoveredLog};

/// The state replayed so far.
#[derive(Default)]
struct Recovery {
    contents: RecoveredLog,
    carried: CarriedState,
    closed: VecDeque<ClosedSegment>,
    last_frame: Option<u64>,
    end: Option<LogEnd>,
}

/// Opens the log in `dir`, or creates an empty one. `size` is the segment size in bytes.
pub fn open(dir: &Path, size: u64) -> Result<(Segments, RecoveredLog), OpenError> {
    let mut files = list_segments(dir).map_err(OpenError::io(dir))?;
    let mut recovery = Recovery::default();
    while let Some((segment, path)) = files.pop_front() {
        let last = files.is_empty();
        read_segment(dir, &mut recovery, segment, &path, last)?;
    }
    let Some(end) = recovery.end else {
        let created = Segments::create(dir, size).map_err(OpenError::io(dir))?;
        return Ok((created, RecoveredLog::default()));
    };
    check_gaps(dir, &end, &recovery.contents)?;
    let opened = Segments::resume(dir, size, &end, recovery.closed, recovery.carried);
    let opened = opened.map_err(OpenError::io(dir))?;
    Ok((opened, recovery.contents))
}

/// All segments, oldest first.
fn list_segments(dir: &Path) -> std::io::Result<VecDeque<(u64, PathBuf)>> {
    let mut found = Vec::new();
    for entry in std::fs::read_dir(dir)? {
        let path = entry?.path();
        let name = path.file_name().and_then(|name| name.to_str()).and_then(|name| name.strip_suffix(".wal"));
        if let Some(segment) = name.and_then(|name| name.parse().ok()) {
            found.push((segment, path));
        }
    }
    found.sort();
    Ok(found.into())
}

fn read_segment(
    dir: &Path,
    recovery: &mut Recovery,
    segment: u64,
    path: &Path,
    is_last: bool,
) -> Result<(), OpenError> {
    let bytes = std::fs::read(path).map_err(OpenError::io(path))?;
    let damaged = |at: usize, reason| OpenError::Damaged {
        path: path.to_owned(),
        at: at as u64,
        what: reason,
        dir: dir.to_owned(),
    };
    let (mut at, mut highest) = (0, 0);
    loop {
        match frame::decode(&bytes[at..], recovery.last_frame) {
            Decoded::Frame { ops, bytes: length } => {
                recovery.last_frame = Some(frame::frame_number(&bytes[at..]));
                highest = ops.iter().map(index_of).fold(highest, u64::max);
                ops.into_iter().for_each(|op| recovery.replay(op));
                at += length;
            }
            Decoded::End | Decoded::Invalid(_)
                if is_last && !frame::has_later_frame(&bytes[at..], recovery.last_frame_number()) =>
            {
                break;
            }
            Decoded::End if !is_last && at > 0 => break,
            Decoded::End => return Err(damaged(at, "frames are missing")),
            Decoded::Invalid(reason) => return Err(damaged(at, reason)),
        }
    }
    if at == 0 {
        // The process crashed while creating this segment, so it holds nothing that was acknowledged.
        return std::fs::remove_file(path).map_err(OpenError::io(path));
    }
    recovery.finish_segment(
        dir,
        LogEnd {
            segment,
            offset: at as u64,
            next_frame: recovery.last_frame_number() + 1,
            highest_index: highest,
        },
    );
    Ok(())
}

fn index_of(op: &Op) -> u64 {
    if let Op::Put { index, .. } = op { *index } else { 0 }
}

/// Checks that the entry indexes have no gap. This detects losses that the check of frame numbers misses,
/// such as a missing first segment.
fn check_gaps(dir: &Path, end: &LogEnd, contents: &RecoveredLog) -> Result<(), OpenError> {
    let purged = contents.last_purged.as_ref().map(|(upto, _)| *upto);
    let first = contents.entries.keys().next().copied();
    let last = contents.entries.keys().next_back().copied();
    let (Some(first), Some(last)) = (first, last) else { return Ok(()) };
    let begins = purged.map_or(first <= 1, |purged| first == purged + 1);
    if begins && last - first + 1 == contents.entries.len() as u64 {
        return Ok(());
    }
    let path = segments::segment_path(dir, end.segment);
    Err(OpenError::Damaged { path, at: end.offset, what: "entries are missing", dir: dir.to_owned() })
}

impl Recovery {
    fn last_frame_number(&self) -> u64 {
        self.last_frame.unwrap_or(0)
    }

    fn finish_segment(&mut self, dir: &Path, end: LogEnd) {
        if let Some(former) = self.end.replace(end) {
            let path = segments::segment_path(dir, former.segment);
            self.closed.push_back(ClosedSegment { path, highest_index: former.highest_index });
        }
    }

    fn replay(&mut self, op: Op) {
        self.carried.record(&op);
        let contents = &mut self.contents;
        match op {
            Op::Put { index, body } => {
                contents.entries.insert(index, body);
            }
            Op::Vote(body) => contents.vote = Some(body),
            Op::Committed(body) => contents.committed = Some(body),
            Op::Truncate { from } => {
                contents.entries.split_off(&from);
            }
            Op::Purge { upto, body } => {
                contents.entries = contents.entries.split_off(&(upto + 1));
                contents.last_purged = Some((upto, body));
            }
        }
    }
}
