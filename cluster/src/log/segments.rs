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
    /// The size of a segment, in bytes.
    size: u64,
    file: File,
    /// The offset of the next frame.
    at: u64,
    /// The active segment's number.
    segment: u64,
    /// The number of the next frame.
    next_frame: u64,
    /// The highest index that the file holds.
    highest: u64,
    sealed: VecDeque<Sealed>,
    carried: CarriedState,
}

/// A segment that is no longer written.
#[derive(Debug)]
pub struct Sealed {
    pub path: PathBuf,
    /// The highest index that it holds.
    pub highest: u64,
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
    pub fn note(&mut self, op: &Op) {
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
pub struct End {
    /// The number of the segment.
    pub segment: u64,
    /// The offset after the frame.
    pub at: u64,
    /// The number of the next frame.
    pub next_frame: u64,
    /// The highest index that the segment holds.
    pub highest: u64,
}

/// The path of a segment.
pub fn path_of(dir: &Path, segment: u64) -> PathBuf {
    dir.join(format!("{segment:020}.wal"))
}

/// Makes file creations and deletions in `dir` durable.
pub fn sync_dir(dir: &Path) -> io::Result<()> {
    File::open(dir)?.sync_all()
}

impl Segments {
    /// Creates the first segment of a new log.
    pub fn create(dir: &Path, size: u64) -> io::Result<Self> {
        let carried = CarriedState::default();
        let (file, at) = begin(dir, size, First { segment: 1, frame: 1 }, &carried)?;
        let (sealed, dir) = (VecDeque::new(), dir.to_owned());
        Ok(Self { dir, size, file, at, segment: 1, next_frame: 2, highest: 0, sealed, carried })
    }

    /// Reopens the log for appending, and zeroes any torn data after the last frame. It syncs before the
    /// recovered state is used, because a killed process may have left that state only in the page cache.
    pub fn resume(
        dir: &Path,
        size: u64,
        end: &End,
        (sealed, carried): (VecDeque<Sealed>, CarriedState),
    ) -> io::Result<Self> {
        let file = OpenOptions::new().read(true).write(true).open(path_of(dir, end.segment))?;
        let rest = file.metadata()?.len().max(size).saturating_sub(end.at);
        file.write_all_at(&vec![0; usize::try_from(rest).map_err(io::Error::other)?], end.at)?;
        file.sync_all()?;
        sync_dir(dir)?;
        let (segment, at, next_frame, highest) = (end.segment, end.at, end.next_frame, end.highest);
        Ok(Self { dir: dir.to_owned(), size, file, at, segment, next_frame, highest, sealed, carried })
    }

    /// The offset of the next frame.
    #[cfg(test)]
    pub fn place(&self) -> u64 {
        self.at
    }

    /// Writes the operations as one frame, and syncs unless they are all `Op::Committed`.
    pub fn commit(&mut self, ops: &[Op]) -> io::Result<()> {
        let frame = frame::encode(self.next_frame, ops)?;
        let length = frame.len() as u64;
        if self.at + length > self.size {
            self.roll()?;
            return self.write(&frame::encode(self.next_frame, ops)?, ops);
        }
        self.write(&frame, ops)
    }

    fn write(&mut self, frame: &[u8], ops: &[Op]) -> io::Result<()> {
        self.file.write_all_at(frame, self.at)?;
        self.at += frame.len() as u64;
        self.next_frame += 1;
        for op in ops {
            self.carried.note(op);
            if let Op::Put { index, .. } = op {
                self.highest = self.highest.max(*index);
            }
        }
        if ops.iter().any(|op| !matches!(op, Op::Committed(_))) {
            self.file.sync_data()?;
        }
        self.unlink_purged(ops)
    }

    /// Begins the next segment.
    fn roll(&mut self) -> io::Result<()> {
        self.file.sync_data()?;
        let segment = self.segment + 1;
        let (file, at) =
            begin(&self.dir, self.size, First { segment, frame: self.next_frame }, &self.carried)?;
        self.sealed.push_back(Sealed { path: path_of(&self.dir, self.segment), highest: self.highest });
        (self.file, self.at, self.segment) = (file, at, segment);
        self.next_frame += 1;
        self.highest = 0;
        Ok(())
    }

    /// Deletes segments whose entries are all purged. The oldest is deleted first: a newer segment may hold
    /// an `Op::Truncate`, without which recovery would restore the truncated entries of an older segment.
    fn unlink_purged(&mut self, ops: &[Op]) -> io::Result<()> {
        let purged =
            ops.iter().filter_map(|op| if let Op::Purge { upto, .. } = op { Some(*upto) } else { None });
        let Some(upto) = purged.max() else { return Ok(()) };
        let mut any = false;
        while self.sealed.front().is_some_and(|oldest| oldest.highest <= upto) {
            let Some(oldest) = self.sealed.pop_front() else { break };
            std::fs::remove_file(&oldest.path)?;
            any = true;
        }
        if any { sync_dir(&self.dir) } else { Ok(()) }
    }
}

/// The numbers of a new segment and of its first frame.
struct First {
    segment: u64,
    frame: u64,
}

/// Creates a segment with its first frame. It is filled with zeros, so that later syncs need not update its
/// length.
fn begin(dir: &Path, size: u64, first: First, carried: &CarriedState) -> io::Result<(File, u64)> {
    let path = path_of(dir, first.segment);
    let file = OpenOptions::new().read(true).write(true).create(true).truncate(true).open(path)?;
    let zeros = usize::try_from(size).map_err(io::Error::other)?;
    file.write_all_at(&vec![0; zeros], 0)?;
    let frame = frame::encode(first.frame, &carried.ops())?;
    file.write_all_at(&frame, 0)?;
    file.sync_all()?;
    sync_dir(dir)?;
    Ok((file, frame.len() as u64))
}
