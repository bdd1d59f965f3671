//! Compares encodings with golden files, for the tests of every crate.

use std::collections::BTreeMap;
use std::fmt::Debug;

use super::{Decoded, Kinds};

/// Formats bytes as in a golden line.
pub fn hex(bytes: &[u8]) -> String {
    hex::encode(bytes)
}

/// Reads a golden file, relative to the repository. Each line is a name, a space and hexadecimal bytes.
pub fn read_golden(file: &str) -> BTreeMap<String, Vec<u8>> {
    let text =
        std::fs::read_to_string(format!("{}/../../{file}", env!("CARGO_MANIFEST_DIR"))).unwrap_or_default();
    let unhex = |text: &str| hex::decode(text).expect("hexadecimal");
    let lines = text.lines().filter_map(|line| line.split_once(' '));
    lines.map(|(name, hex)| (name.to_owned(), unhex(hex))).collect()
}

/// Asserts that samples and golden lines correspond one to one, and that each converts to the other.
#[track_caller]
pub fn assert_golden<T: PartialEq + Debug>(
    file: &str,
    samples: &[(impl AsRef<str>, T)],
    encode: impl Fn(&T) -> Vec<u8>,
    decode: impl Fn(&[u8]) -> Decoded<T>,
    to_current_encoding: impl Fn(Vec<u8>) -> Vec<u8>,
) {
    let mut lines = read_golden(file);
    let mut missing = String::new();
    for (name, value) in samples {
        let name = name.as_ref();
        let written = hex(&encode(value));
        let Some(line) = lines.remove(name) else {
            missing += &format!("{name} {written}\n");
            continue;
        };
        assert_eq!(decode(&line).as_ref(), Ok(value), "decoding `{name}` of {file}");
        assert_eq!(written, hex(&to_current_encoding(line)), "encoding `{name}` of {file}");
    }
    assert!(missing.is_empty(), "give each sample its own name, and add these lines to {file}:\n{missing}");
    assert!(lines.is_empty(), "{file} has lines without a sample: {:?}", lines.keys());
}

/// Asserts that there is a sample of every variant.
#[track_caller]
pub fn assert_covers<'a, F, T: Kinds<F> + 'a>(samples: impl IntoIterator<Item = &'a T>) {
    let seen: Vec<u64> = samples.into_iter().map(T::kind).collect();
    let missing: Vec<_> =
        T::KINDS.iter().filter(|(kind, _)| !seen.contains(kind)).map(|(_, name)| name).collect();
    assert!(
        missing.is_empty(),
        "add a sample and a golden line for {missing:?} of {}",
        std::any::type_name::<T>()
    );
}
