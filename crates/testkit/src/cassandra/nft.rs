//! Runs `nft`, the command of nftables. Installs nftables if the command is missing.

use std::io::Write as _;
use std::process::Stdio;

use anyhow::{Context as _, ensure};

use super::artifacts::{apt_install, as_root};

fn installed_path() -> Option<&'static str> {
    ["/usr/sbin/nft", "/sbin/nft", "/usr/bin/nft"]
        .into_iter()
        .find(|path| std::path::Path::new(path).is_file())
}

/// The path of `nft`. Installs nftables if necessary.
pub fn ensure_installed() -> anyhow::Result<&'static str> {
    if installed_path().is_none() {
        apt_install(&["nftables"]).context("cutting links needs nftables")?;
    }
    installed_path().context("nft is missing")
}

/// Whether a table of the family `inet` exists.
pub fn has_table(table: &str) -> bool {
    let Some(nft) = installed_path() else { return false };
    let mut list = as_root(nft);
    list.args(["list", "table", "inet", table]).stdin(Stdio::null());
    list.stdout(Stdio::null()).stderr(Stdio::null()).status().is_ok_and(|status| status.success())
}

/// Runs a script as one transaction.
pub fn run(script: &str) -> anyhow::Result<()> {
    let mut child = as_root(ensure_installed()?)
        .args(["-f", "-"])
        .stdin(Stdio::piped())
        .spawn()
        .context("nft cannot be run")?;
    if let Some(mut input) = child.stdin.take() {
        input.write_all(script.as_bytes())?;
    }
    ensure!(child.wait()?.success(), "nft failed; cutting links needs root");
    Ok(())
}
