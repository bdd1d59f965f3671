//! Packages a dynamically linked binary with the host's libraries. Such an image is quick to build, and is
//! used only for tests.

use std::path::{Path, PathBuf};
use std::process::Command;

use holdfast_testkit::step;

use super::archive::Entry;
use super::linked;
use super::program::PROGRAM;
use crate::cluster::Program;

/// Builds a debug binary and strips it. The debug information is ten times as large as the rest of the
/// binary.
pub fn binary(next: bool) -> anyhow::Result<PathBuf> {
    let built = if next { Program::DEBUG.next()? } else { Program::DEBUG.get()? };
    strip(&built, next)
}

/// Writes a copy of `built` without symbols, and returns the copy's path.
pub fn strip(built: &Path, next: bool) -> anyhow::Result<PathBuf> {
    let name = if next { "images/holdfast-next" } else { "images/holdfast" };
    let small = std::path::absolute(step::target().join(name))?;
    std::fs::create_dir_all(small.parent().unwrap_or(&small))?;
    step::run("strip the binary", Command::new("strip").arg("-o").arg(&small).arg(built))?;
    Ok(small)
}

/// Image entries for the binary and its shared libraries.
pub fn entries(binary: &Path) -> anyhow::Result<Vec<Entry>> {
    let mut entries = linked::entries(&linked::libraries(&[binary.to_owned()])?);
    entries.push(Entry::program(PROGRAM, binary));
    Ok(entries)
}
