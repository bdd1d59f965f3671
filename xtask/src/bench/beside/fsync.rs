//! Measures the disk's raw rate of group commits. Each commit is 100 appends of 300 bytes, followed by one
//! sync.

use std::io::{Seek as _, SeekFrom, Write as _};
use std::path::Path;
use std::time::Duration;

use holdfast_testkit::wait::now;

const ROW_BYTES: usize = 300;
const WRITERS_PER_SYNC: usize = 100;
/// The size of the file in bytes. The whole file is written in advance, so that a sync does not allocate
/// blocks.
const FILE_BYTES: u64 = 16 << 20;

pub fn appends_per_sec(folder: &Path, time: Duration) -> anyhow::Result<f64> {
    let path = folder.join("fsync");
    let mut file = std::fs::File::create(&path)?;
    file.write_all(&vec![0; usize::try_from(FILE_BYTES)?])?;
    file.sync_all()?;
    file.rewind()?;
    let rows = vec![b'x'; ROW_BYTES * WRITERS_PER_SYNC];
    let began = now();
    let mut groups = 0_u32;
    while began.elapsed() < time {
        if file.stream_position()? + rows.len() as u64 > FILE_BYTES {
            file.seek(SeekFrom::Start(0))?;
        }
        file.write_all(&rows)?;
        file.sync_data()?;
        groups += 1;
    }
    let seconds = began.elapsed().as_secs_f64();
    std::fs::remove_file(path)?;
    Ok(f64::from(groups) * WRITERS_PER_SYNC as f64 / seconds)
}
