//! Generates an admin's API key for a local cluster. The key is saved in plain text, so use such keys only in
//! tests.

use std::fmt::Write as _;
use std::path::Path;
use std::process::Command;

use anyhow::{Context as _, ensure};

/// The choices of most tests: every conversation is offered, and ends without a rating.
pub const LIVE_CHAT_DEFAULTS: &str =
    "\n[service_defaults]\nleave_message = false\nask_rating = false\ninbox = false\n";

/// Adds a new admin key to the configuration text `center`, writes the result to `file`, and returns the key.
/// Unless the text chooses otherwise, it gets [`LIVE_CHAT_DEFAULTS`], and agents stay ready if a fault hides their offers.
pub fn write_with_admin_key(binary: &Path, mut center: String, file: &Path) -> anyhow::Result<String> {
    let (key, hash) = generate(binary)?;
    for (name, table) in
        [("service_defaults", LIVE_CHAT_DEFAULTS), ("[routing]", "\n[routing]\nmissed_max = 0\n")]
    {
        if !center.contains(name) {
            center.push_str(table);
        }
    }
    write!(center, "\n[key.xtask]\nroles = [\"admin\"]\nkey_sha256 = \"{hash}\"\n")?;
    std::fs::write(file, center).with_context(|| format!("cannot write {}", file.display()))?;
    Ok(key)
}

/// A new API key and its hash.
pub fn generate(binary: &Path) -> anyhow::Result<(String, String)> {
    let output = Command::new(binary).arg("hash-key").output().context("holdfast hash-key cannot be run")?;
    ensure!(output.status.success(), "holdfast hash-key failed ({})", output.status);
    let output = String::from_utf8(output.stdout)?;
    let (key, hash) = output.trim().split_once('\n').context("expected a key and its hash on two lines")?;
    Ok((key.trim().to_owned(), hash.trim().to_owned()))
}
