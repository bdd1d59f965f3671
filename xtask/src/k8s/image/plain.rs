//! Packages a dynamically linked binary with the host's libraries. Such an image is quick to build, and is
//! used only for tests.

use std::path::{Path, PathBuf};
use std::process::Command;

use holdfast_testkit::step;

use super::archive::Entry;
use super::linked;
use super::program::BINARY_PATH;
use crate::cluster::BinaryChoice;

/// Builds a debug binary and strips it. The debug information is ten times as large as the rest of the
/// binary.
pub fn build_stripped(is_next: bool) -> anyhow::Result<PathBuf> {
    let built =
        if is_next { BinaryChoice::DEBUG.build_next_release()? } else { BinaryChoice::DEBUG.path()? };
    strip(&built, is_next)
}

/// Writes a copy of `built` without symbols, and returns the copy's path.
pub fn strip(built: &Path, is_next: bool) -> anyhow::Result<PathBuf> {
    let name = if is_next { "images/holdfast-next" } else { "images/holdfast" };
    let small = std::path::absolute(step::target_dir().join(name))?;
    std::fs::create_dir_all(small.parent().unwrap_or(&small))?;
    step::run("strip the binary", Command::new("strip").arg("-o").arg(&small).arg(built))?;
    Ok(small)
}

pub fn entries(binary: &Path) -> anyhow::Result<Vec<Entry>> {
    let mut entries = linked::image_entries(&linked::libraries(&[binary.to_owned()])?);
    entries.push(Entry::program(BINARY_PATH, binary));
    Ok(entries)
}
