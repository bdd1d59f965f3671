//! The fuzz targets, by name. Each target accepts arbitrary bytes, and panics only if a parser panics or an
//! invariant is violated.

mod accounts;
mod bots;
pub mod channels;
mod edge;
mod external;
mod gms;
pub mod imports;
mod knowledge;
mod peers;
mod store;
mod templates;
mod typed;

pub type FuzzTarget = fn(&[u8]);

pub fn all() -> impl Iterator<Item = (&'static str, FuzzTarget)> {
    let ours = store::READERS.iter().chain(&peers::READERS).chain(&edge::READERS).chain(&bots::READERS);
    let ours = ours.chain(&gms::READERS).chain(&templates::READERS).chain(&imports::READERS);
    let ours = ours.chain(&channels::READERS).chain(&typed::READERS).chain(&external::READERS);
    ours.chain(&knowledge::READERS).chain(&holdfast_cluster::fuzzed::FUZZ_TARGETS).copied()
}

fn assert_round_trip<T: PartialEq, E>(
    bytes: &[u8],
    read: impl Fn(&[u8]) -> Result<T, E>,
    write: impl Fn(&T) -> Vec<u8>,
) {
    if let Ok(value) = read(bytes) {
        let again = read(&write(&value));
        assert!(again.is_ok_and(|again| again == value), "the value changed in a round trip");
    }
}

/// Splits an input into several rows, so that the fuzzer can reorder the rows.
fn split_rows(bytes: &[u8]) -> impl Iterator<Item = &[u8]> {
    let mut rest = Some(bytes);
    std::iter::from_fn(move || {
        let all = rest?;
        let at = all.windows(ROW_SEPARATOR.len()).position(|window| window == ROW_SEPARATOR);
        rest = at.map(|at| &all[at + ROW_SEPARATOR.len()..]);
        Some(&all[..at.unwrap_or(all.len())])
    })
}

const ROW_SEPARATOR: &[u8] = b"\xff\x00\xff\x00";
