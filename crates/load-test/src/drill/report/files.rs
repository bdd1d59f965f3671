//! The directory of a drill's report, and the checksum of its history.

use std::io::{BufRead as _, BufReader, Result};
use std::path::{Path, PathBuf};

use aws_lc_rs::digest::{Context, SHA256};

/// The file with every send, acknowledgement and delivery.
pub const HISTORY_FILE: &str = "history.jsonl";
/// The name of a kept report's directory, which sorts by time.
const DATED_DIR_FORMAT: &str = "drill-%Y%m%dT%H%M%SZ";

/// Creates the directory of this run. With `keep`, it first deletes the oldest dated ones.
pub fn prepare_dir(root: &Path, keep: Option<u16>, now: jiff::Timestamp) -> Result<PathBuf> {
    std::fs::create_dir_all(root)?;
    let Some(keep) = keep else { return Ok(root.to_owned()) };
    let mut earlier = Vec::new();
    for entry in std::fs::read_dir(root)? {
        let entry = entry?;
        if jiff::civil::DateTime::strptime(DATED_DIR_FORMAT, entry.file_name().as_encoded_bytes()).is_ok() {
            // Runs that wrote no report go first, so that they cannot displace all evidence.
            earlier.push((entry.path().join("report.html").exists(), entry.path()));
        }
    }
    earlier.sort_unstable();
    for (_, folder) in earlier.iter().rev().skip(usize::from(keep).saturating_sub(1)) {
        std::fs::remove_dir_all(folder)?;
    }
    let folder = root.join(now.strftime(DATED_DIR_FORMAT).to_string());
    std::fs::create_dir_all(&folder)?;
    Ok(folder)
}

/// Runs `start`, which creates `history`. If that fails, the earlier report keeps its history.
pub async fn replace_history<T>(
    history: &Path,
    start: impl Future<Output = anyhow::Result<T>>,
) -> anyhow::Result<T> {
    if !history.is_file() {
        return start.await;
    }
    let earlier = history.with_extension("earlier.jsonl");
    std::fs::rename(history, &earlier)?;
    let started = start.await;
    match started {
        Ok(_) => std::fs::remove_file(earlier)?,
        Err(_) => std::fs::rename(earlier, history)?,
    }
    started
}

/// The checksum as `sha256sum` prints it.
pub fn sha256(file: &Path) -> Result<String> {
    let mut reader = BufReader::new(std::fs::File::open(file)?);
    let mut digest = Context::new(&SHA256);
    while !reader.fill_buf()?.is_empty() {
        digest.update(reader.buffer());
        reader.consume(reader.buffer().len());
    }
    Ok(hex::encode(digest.finish()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_oldest_dated_reports_are_deleted() {
        let root = tempfile::tempdir().unwrap();
        let run = |second| prepare_dir(root.path(), Some(2), jiff::Timestamp::constant(second, 0)).unwrap();
        let other = prepare_dir(&root.path().join("drill-notes"), None, jiff::Timestamp::MIN).unwrap();
        let first = run(1);
        let second = run(2);
        std::fs::write(first.join("report.html"), "").unwrap();
        std::fs::write(second.join("report.html"), "abc").unwrap();
        let unfinished = run(3);
        let last = run(4);
        assert!(other.exists() && !first.exists() && !unfinished.exists() && last.exists());
        assert!(sha256(&second.join("report.html")).unwrap().starts_with("ba7816bf8f01cfea"));
    }
}
