//! Appends to the active segment, rolls over to new ones, and deletes those that are purged.

use std::collections::VecDeque;
use std::fs::{File, OpenOptions};
use std::io;
use std::os::unix::fs::FileExt;
use std::path::{Path, PathBuf};

use super::{Op, frame};

/// All segments of an open log.
#[derive(Debug)]
pub struct Segments {
    dir: PathBuf,
    segment_bytes: u64,
    file: File,
    write_offset: u64,
    active_segment: u64,
    next_frame: u64,
    highest_index: u64,
    closed: VecDeque<ClosedSegment>,
    carried: CarriedState,
}

/// A segment that is no longer written.
#[derive(Debug)]
pub struct ClosedSegment {
    pub path: PathBuf,
    pub highest_index: u64,
}

/// The state that every segment repeats in its first frame, so that older segments can be deleted.
#[derive(Clone, Debug, Default)]
pub struct CarriedState {
    vote: Option<Op>,
    committed: Option<Op>,
    purged: Option<Op>,
}

impl CarriedState {
    /// Records `op` if the next segment must repeat it.
    pub fn record(&mut self, op: &Op) {
        match op {
            Op::Vote(_) => self.vote = Some(op.clone()),
            Op::Committed(_) => self.committed = Some(op.clone()),
            Op::Purge { .. } => self.purged = Some(op.clone()),
            Op::Put { .. } | Op::Truncate { .. } => {}
        }
    }

    fn ops(&self) -> Vec<Op> {
        [&self.vote, &self.committed, &self.purged].into_iter().flatten().cloned().collect()
    }
}

/// Where the last frame of a log ended.
#[derive(Debug)]
pub struct LogEnd {
    pub segment: u64,
    /// The offset after the frame.
    pub offset: u64,
    pub next_frame: u64,
    pub highest_index: u64,
}

/// The path of a segment.
pub fn segment_path(dir: &Path, segment: u64) -> PathBuf {
    dir.join(format!("{segment:020}.wal"))
}

/// Makes file creations and deletions in `dir` durable.
pub fn sync_dir(dir: &Path) -> io::Result<()> {
    File::open(dir)?.sync_all()
}

impl Segments {
    /// Creates the first segment of a new log.
    pub fn create(dir: &Path, segment_bytes: u64) -> io::Result<Self> {
        let carried = CarriedState::default();
        let (file, at) = create_segment(dir, segment_bytes, SegmentStart { segment: 1, frame: 1 }, &carried)?;
        let (closed, dir) = (VecDeque::new(), dir.to_owned());
        Ok(Self {
            dir,
            segment_bytes,
            file,
            write_offset: at,
            active_segment: 1,
            next_frame: 2,
            highest_index: 0,
            closed,
            carried,
        })
    }

    /// Reopens the log for appending, and zeroes any torn data after the last frame. It syncs before the
    /// recovered state is used, because a killed process may have left that state only in the page cache.
    pub fn resume(
        dir: &Path,
        segment_bytes: u64,
        end: &LogEnd,
        closed: VecDeque<ClosedSegment>,
        carried: CarriedState,
    ) -> io::Result<Self> {
        let file = OpenOptions::new().read(true).write(true).open(segment_path(dir, end.segment))?;
        let rest = file.metadata()?.len().max(segment_bytes).saturating_sub(end.offset);
        file.write_all_at(&vec![0; usize::try_from(rest).map_err(io::Error::other)?], end.offset)?;
        file.sync_all()?;
        sync_dir(dir)?;
        let (segment, at, next_frame, highest) = (end.segment, end.offset, end.next_frame, end.highest_index);
        Ok(Self {
            dir: dir.to_owned(),
            segment_bytes,
            file,
            write_offset: at,
            active_segment: segment,
            next_frame,
            highest_index: highest,
            closed,
            carried,
        })
    }

    /// The offset of the next frame.
    #[cfg(test)]
    pub fn write_offset(&self) -> u64 {
        self.write_offset
    }

    /// Writes the operations as one frame, and syncs unless they are all `Op::Committed`.
    pub fn commit(&mut self, ops: &[Op]) -> io::Result<()> {
        let frame = frame::encode(self.next_frame, ops)?;
        let length = frame.len() as u64;
        if self.write_offset + length > self.segment_bytes {
            self.roll_over()?;
            return self.write(&frame::encode(self.next_frame, ops)?, ops);
        }
        self.write(&frame, ops)
    }

    fn write(&mut self, frame: &[u8], ops: &[Op]) -> io::Result<()> {
        self.file.write_all_at(frame, self.write_offset)?;
        self.write_offset += frame.len() as u64;
        self.next_frame += 1;
        for op in ops {
            self.carried.record(op);
            if let Op::Put { index, .. } = op {
                self.highest_index = self.highest_index.max(*index);
            }
        }
        if ops.iter().any(|op| !matches!(op, Op::Committed(_))) {
            self.file.sync_data()?;
        }
        self.unlink_purged(ops)
    }

    fn roll_over(&mut self) -> io::Result<()> {
        self.file.sync_data()?;
        let segment = self.active_segment + 1;
        let (file, at) = create_segment(
            &self.dir,
            self.segment_bytes,
            SegmentStart { segment, frame: self.next_frame },
            &self.carried,
        )?;
        self.closed.push_back(ClosedSegment {
            path: segment_path(&self.dir, self.active_segment),
            highest_index: self.highest_index,
        });
        (self.file, self.write_offset, self.active_segment) = (file, at, segment);
        self.next_frame += 1;
        self.highest_index = 0;
        Ok(())
    }

    /// Deletes segments whose entries are all purged. The oldest is deleted first: a newer segment may hold
    /// an `Op::Truncate`, without which recovery would restore the truncated entries of an older segment.
    fn unlink_purged(&mut self, ops: &[Op]) -> io::Result<()> {
        let purged =
            ops.iter().filter_map(|op| if let Op::Purge { upto, .. } = op { Some(*upto) } else { None });
        let Some(upto) = purged.max() else { return Ok(()) };
        let mut any = false;
        while self.closed.front().is_some_and(|oldest| oldest.highest_index <= upto) {
            let Some(oldest) = self.closed.pop_front() else { break };
            std::fs::remove_file(&oldest.path)?;
            any = true;
        }
        if any { sync_dir(&self.dir) } else { Ok(()) }
    }
}

/// The numbers of a new segment and of its first frame.
struct SegmentStart {
    segment: u64,
    frame: u64,
}

/// Creates a segment with its first frame. It is filled with zeros, so that later syncs need not update its
/// length.
fn create_segment(
    dir: &Path,
    segment_bytes: u64,
    first: SegmentStart,
    carried: &CarriedState,
) -> io::Result<(File, u64)> {
    let path = segment_path(dir, first.segment);
    let file = OpenOptions::new().read(true).write(true).create(true).truncate(true).open(path)?;
    let zeros = usize::try_from(segment_bytes).map_err(io::Error::other)?;
    file.write_all_at(&vec![0; zeros], 0)?;
    let frame = frame::encode(first.frame, &carried.ops())?;
    file.write_all_at(&frame, 0)?;
    file.sync_all()?;
    sync_dir(dir)?;
    Ok((file, frame.len() as u64))
}
