//! The readers, by name. Each takes any bytes, never panics, and holds that what it has read is written and read the same again.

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

/// What reads bytes.
pub type Reader = fn(&[u8]);

/// All of them.
pub fn all() -> impl Iterator<Item = (&'static str, Reader)> {
    let ours = store::READERS.iter().chain(&peers::READERS).chain(&edge::READERS).chain(&bots::READERS);
    let ours = ours.chain(&gms::READERS).chain(&templates::READERS).chain(&imports::READERS);
    let ours = ours.chain(&channels::READERS).chain(&typed::READERS).chain(&external::READERS);
    ours.chain(&knowledge::READERS).chain(&holdfast_cluster::fuzzed::READERS).copied()
}

/// What was read is the same once it was written and read again.
fn same<T: PartialEq, E>(bytes: &[u8], read: impl Fn(&[u8]) -> Result<T, E>, write: impl Fn(&T) -> Vec<u8>) {
    if let Ok(value) = read(bytes) {
        let again = read(&write(&value));
        assert!(again.is_ok_and(|again| again == value), "what was written is read as something else");
    }
}

/// Several rows in one input, so that a fuzzer can change their order.
fn several(bytes: &[u8]) -> impl Iterator<Item = &[u8]> {
    let mut rest = Some(bytes);
    std::iter::from_fn(move || {
        let all = rest?;
        let at = all.windows(BETWEEN.len()).position(|window| window == BETWEEN);
        rest = at.map(|at| &all[at + BETWEEN.len()..]);
        Some(&all[..at.unwrap_or(all.len())])
    })
}

/// Between two rows of one input.
const BETWEEN: &[u8] = b"\xff\x00\xff\x00";
