//! Test helpers for `tests/golden`, which records the stored formats that later releases must read. Never
//! change a line there; add one for a new format.

use std::fmt::{Debug, Write};

use serde::Serialize;
use serde::de::DeserializeOwned;

/// Checks that a value encodes to its golden line, and decodes from it.
pub fn check<T: Serialize + DeserializeOwned + PartialEq + Debug>(file: &str, name: &str, value: &T) {
    let stored = check_bytes(file, name, &postcard::to_vec(value).unwrap());
    assert_eq!(&postcard::from_bytes::<T>(&stored).unwrap(), value, "{name}");
}

/// Checks that the bytes match the named golden line.
pub fn check_bytes(file: &str, name: &str, encoded: &[u8]) -> Vec<u8> {
    let written = encoded.iter().fold(String::new(), |mut text, byte| {
        write!(text, "{byte:02x}").unwrap();
        text
    });
    let prefix = format!("{name}: ");
    let stored = file.lines().find_map(|line| line.strip_prefix(&prefix));
    assert_eq!(Some(written.as_str()), stored, "golden line {prefix}{written}");
    encoded.to_vec()
}
