//! The program as tests have it, for an image that is quick to make: not optimised, and with the libraries of this machine beside
//! it. Never what anybody else is given.

use std::path::{Path, PathBuf};
use std::process::Command;

use super::archive::Entry;
use super::linked;
use super::program::PROGRAM;
use crate::cluster::Program;
use crate::step;

/// Builds it; what only a debugger reads is taken out, for it is ten times the rest.
pub fn binary(next: bool) -> anyhow::Result<PathBuf> {
    let built = if next { Program::DEBUG.next()? } else { Program::DEBUG.get()? };
    strip(&built, next)
}

/// A copy of `built` without symbols.
pub fn strip(built: &Path, next: bool) -> anyhow::Result<PathBuf> {
    let name = if next { "images/holdfast-next" } else { "images/holdfast" };
    let small = std::path::absolute(step::target().join(name))?;
    std::fs::create_dir_all(small.parent().unwrap_or(&small))?;
    step::run("without symbols", Command::new("strip").arg("-o").arg(&small).arg(built))?;
    Ok(small)
}

/// It, and the libraries that it wants.
pub fn entries(binary: &Path) -> anyhow::Result<Vec<Entry>> {
    let mut entries = linked::entries(&linked::libraries(&[binary.to_owned()])?);
    entries.push(Entry::program(PROGRAM, binary));
    Ok(entries)
}
