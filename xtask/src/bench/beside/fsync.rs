//! Measures the disk's raw rate of group commits. Each commit is 100 appends of 300 bytes, followed by one
//! sync.

use std::io::{Seek as _, SeekFrom, Write as _};
use std::path::Path;
use std::time::Duration;

use holdfast_testkit::wait::now;

/// The size of a row in bytes.
const ROW: usize = 300;
/// The number of simulated writers that share each sync.
const WRITERS: usize = 100;
/// The size of the file in bytes. The whole file is written in advance, so that a sync does not allocate
/// blocks.
const FILE: u64 = 16 << 20;

/// Appends to a file in `folder` for the given time, and returns the appends per second.
pub fn rate(folder: &Path, time: Duration) -> anyhow::Result<f64> {
    let path = folder.join("fsync");
    let mut file = std::fs::File::create(&path)?;
    file.write_all(&vec![0; usize::try_from(FILE)?])?;
    file.sync_all()?;
    file.rewind()?;
    let rows = vec![b'x'; ROW * WRITERS];
    let began = now();
    let mut groups = 0_u32;
    while began.elapsed() < time {
        if file.stream_position()? + rows.len() as u64 > FILE {
            file.seek(SeekFrom::Start(0))?;
        }
        file.write_all(&rows)?;
        file.sync_data()?;
        groups += 1;
    }
    let seconds = began.elapsed().as_secs_f64();
    std::fs::remove_file(path)?;
    Ok(f64::from(groups) * WRITERS as f64 / seconds)
}
