//! Generates an admin's API key for a local cluster. The key is saved in plain text, so use such keys only in
//! tests.

use std::fmt::Write as _;
use std::path::Path;
use std::process::Command;

use anyhow::{Context as _, ensure};

/// Adds a new admin key to the configuration text `center`, writes the result to `file`, and returns the key.
pub fn write(binary: &Path, mut center: String, file: &Path) -> anyhow::Result<String> {
    let (key, hash) = generate(binary)?;
    write!(center, "\n[key.xtask]\nroles = [\"admin\"]\nkey_sha256 = \"{hash}\"\n")?;
    std::fs::write(file, center).with_context(|| format!("cannot write {}", file.display()))?;
    Ok(key)
}

/// A new API key and its hash.
pub fn generate(binary: &Path) -> anyhow::Result<(String, String)> {
    let made = Command::new(binary).arg("hash-key").output().context("holdfast hash-key cannot be run")?;
    ensure!(made.status.success(), "holdfast hash-key failed ({})", made.status);
    let made = String::from_utf8(made.stdout)?;
    let (key, hash) = made.trim().split_once('\n').context("expected a key and its hash on two lines")?;
    Ok((key.trim().to_owned(), hash.trim().to_owned()))
}
