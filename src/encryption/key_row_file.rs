//! A copy of the key row beside an embedded store. A running node locks the store, so `doctor` tests its key
//! against this file. Like the row, it holds the data key only in encrypted form.

use std::io;
use std::path::Path;

use bytes::Bytes;

const FILE: &str = "key-row";

/// Replaces the copy, or removes it if the store is not encrypted.
pub(crate) fn write(directory: &Path, row: Option<&Bytes>) -> io::Result<()> {
    remove(directory);
    row.map_or(Ok(()), |row| std::fs::write(directory.join(FILE), row))
}

pub(crate) fn read(directory: &Path) -> io::Result<Bytes> {
    std::fs::read(directory.join(FILE)).map(Bytes::from)
}

pub(crate) fn remove(directory: &Path) {
    let _ = std::fs::remove_file(directory.join(FILE));
}
