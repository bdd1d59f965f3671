//! The inputs of the fuzz targets. Committed inputs are stored as lines of hexadecimal digits in
//! `tests/fuzz`. The fuzzer's working copies are files in Cargo's build folder.

use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use anyhow::{Context as _, ensure};
use holdfast_testkit::step;

use super::work_dir;

/// The maximum total size in bytes of a target's committed inputs. This limit keeps the repository small.
const COMMITTED_BYTES_MAX: usize = 16 * 1024;

fn committed_path(folder: &str, name: &str) -> PathBuf {
    step::repo_root().join("tests/fuzz").join(folder).join(format!("{name}.hex"))
}

/// Writes each row of the golden files as a seed file. For each golden file, also writes one seed that
/// contains all rows of that file. Returns the folder of the seeds.
pub fn write_seeds() -> anyhow::Result<PathBuf> {
    let seeds = work_dir().join("seeds");
    std::fs::create_dir_all(&seeds)?;
    for file in std::fs::read_dir(step::repo_root().join("tests/golden"))? {
        let path = file?.path();
        let mut all = Vec::new();
        if path.extension().is_none_or(|extension| extension != "hex") {
            continue;
        }
        let name = path.file_stem().unwrap_or_default().to_string_lossy().into_owned();
        for line in std::fs::read_to_string(&path)?.lines() {
            let row =
                line.split_whitespace().last().and_then(unhex).with_context(|| format!("{name}: {line}"))?;
            std::fs::write(seeds.join(format!("{name}-{}", all.len())), &row)?;
            all.push(row);
        }
        std::fs::write(seeds.join(name), all.join(&b"\xff\x00\xff\x00"[..]))?;
    }
    Ok(seeds)
}

/// Copies a target's committed inputs into the target's working corpus, and returns the corpus folder.
pub fn prepare_corpus(name: &str) -> anyhow::Result<PathBuf> {
    let corpus = work_dir().join("corpus").join(name);
    std::fs::create_dir_all(&corpus)?;
    for folder in ["corpus", "kept"] {
        let rows = std::fs::read_to_string(committed_path(folder, name)).unwrap_or_default();
        for (at, row) in rows.lines().enumerate() {
            std::fs::write(corpus.join(format!("{folder}-{at}")), unhex(row).context("invalid hex line")?)?;
        }
    }
    let seeds =
        std::fs::read_to_string(committed_path("seeds", name).with_extension("txt")).unwrap_or_default();
    for (at, seed) in seeds.lines().enumerate() {
        std::fs::write(corpus.join(format!("seed-{at}")), seed)?;
    }
    Ok(corpus)
}

/// Minimizes a target's corpus without losing coverage, and writes the result to `tests/fuzz/corpus`. The
/// longest inputs are dropped if the total exceeds `COMMITTED_BYTES_MAX`.
pub fn minimize(engine: &Path, name: &str) -> anyhow::Result<()> {
    let distilled = work_dir().join("distilled").join(name);
    if distilled.exists() {
        std::fs::remove_dir_all(&distilled)?;
    }
    std::fs::create_dir_all(&distilled)?;
    let mut merge = Command::new(engine);
    merge
        .env("HOLDFAST_FUZZ", name)
        .arg("-merge=1")
        .arg(&distilled)
        .arg(work_dir().join("corpus").join(name));
    let status = merge.stdin(Stdio::null()).stdout(Stdio::null()).stderr(Stdio::null()).status()?;
    ensure!(status.success(), "the inputs of {name} cannot be merged");
    let inputs = std::fs::read_dir(&distilled)?.map(|entry| std::fs::read(entry?.path()));
    let mut inputs = inputs.collect::<Result<Vec<_>, _>>()?;
    let count = inputs.len();
    keep_shortest(&mut inputs);
    let rows: String = inputs.iter().map(|input| hex(input) + "\n").collect();
    let committed_path = committed_path("corpus", name);
    std::fs::create_dir_all(committed_path.parent().context("no parent folder")?)?;
    std::fs::write(committed_path, rows)?;
    println!("{name:<16} {} of {count} inputs are kept", inputs.len());
    Ok(())
}

/// Sorts the inputs deterministically, and keeps the shortest inputs that together fit in `COMMITTED_BYTES_MAX`.
fn keep_shortest(inputs: &mut Vec<Vec<u8>>) {
    inputs.sort_by(|one, other| (one.len(), one).cmp(&(other.len(), other)));
    let mut bytes = 0;
    inputs.retain(|input| {
        bytes += input.len();
        bytes <= COMMITTED_BYTES_MAX && !input.is_empty()
    });
}

pub fn save_crash(name: &str, input: &[u8]) -> anyhow::Result<()> {
    let path = committed_path("kept", name);
    std::fs::create_dir_all(path.parent().context("no parent folder")?)?;
    let before = std::fs::read_to_string(&path).unwrap_or_default();
    std::fs::write(&path, format!("{before}{}\n", hex(input)))?;
    Ok(())
}

fn hex(bytes: &[u8]) -> String {
    hex::encode(bytes)
}

fn unhex(text: &str) -> Option<Vec<u8>> {
    hex::decode(text).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn hexadecimal_rows_round_trip() {
        assert_eq!(unhex(&hex(&[0, 255, 1])), Some(vec![0, 255, 1]));
        assert_eq!(unhex("xy"), None);
    }

    #[test]
    fn the_shortest_inputs_are_kept() {
        let mut inputs = vec![vec![2; COMMITTED_BYTES_MAX - 2], vec![1; 3], vec![0; 2], Vec::new()];
        keep_shortest(&mut inputs);
        assert_eq!(inputs.iter().map(Vec::len).collect::<Vec<_>>(), [2, 3]);
    }
}
