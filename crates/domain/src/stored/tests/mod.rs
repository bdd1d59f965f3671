//! Stored rows round-trip, damaged rows never cause a panic, and the rows in `tests/golden` stay readable and
//! are written identically.

mod actions;
mod agent;
mod codes;
mod head;
mod level_3;
mod messaging;
mod samples;
mod session;

use std::fmt::Debug;

use holdfast_base::codec::Decoded;

#[track_caller]
fn assert_golden<T: PartialEq + Debug>(
    file: &str,
    samples: &[(impl AsRef<str>, T)],
    encode: impl Fn(&T) -> Vec<u8>,
    decode: impl Fn(&[u8]) -> Decoded<T>,
) {
    holdfast_base::codec::golden::assert_golden(
        &format!("tests/golden/{file}"),
        samples,
        encode,
        decode,
        |line| line,
    );
}
