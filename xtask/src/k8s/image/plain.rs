//! Packages a dynamically linked binary with the host's libraries, which makes test images quick to build.
//! Release images are not built this way.

use std::path::{Path, PathBuf};
use std::process::Command;

use holdfast_testkit::step;

use super::archive::Entry;
use super::linked;
use super::program::PROGRAM;
use crate::cluster::Program;

/// Makes a debug build and strips it, because the debug information is ten times the size of the rest.
pub fn binary(next: bool) -> anyhow::Result<PathBuf> {
    let built = if next { Program::DEBUG.next()? } else { Program::DEBUG.get()? };
    strip(&built, next)
}

/// Writes a copy of `built` without symbols, and returns its path.
pub fn strip(built: &Path, next: bool) -> anyhow::Result<PathBuf> {
    let name = if next { "images/holdfast-next" } else { "images/holdfast" };
    let small = std::path::absolute(step::target().join(name))?;
    std::fs::create_dir_all(small.parent().unwrap_or(&small))?;
    step::run("without symbols", Command::new("strip").arg("-o").arg(&small).arg(built))?;
    Ok(small)
}

/// Image entries for the binary and its shared libraries.
pub fn entries(binary: &Path) -> anyhow::Result<Vec<Entry>> {
    let mut entries = linked::entries(&linked::libraries(&[binary.to_owned()])?);
    entries.push(Entry::program(PROGRAM, binary));
    Ok(entries)
}
