//! The commands for `tests/browser`. They use the debug build and the embedded store.

use std::path::{Path, PathBuf};
use std::process::Command;

use holdfast_testkit::step;

pub fn skip_reason() -> Option<String> {
    let has_browser = std::env::var_os("CHROMIUM").is_some() || Path::new("/usr/bin/chromium").is_file();
    super::web::skip_reason()
        .or_else(|| (!has_browser).then(|| "/usr/bin/chromium is missing, and CHROMIUM is not set".into()))
}

/// Installs the npm packages.
pub fn install() -> anyhow::Result<()> {
    step::run("install the browser tests' packages", command("npm").args(["ci", "--no-audit", "--no-fund"]))
        .map(drop)
}

/// Runs all tests. The error includes what `support/reporter.mjs` recorded about each failure.
pub fn test(name: &str) -> anyhow::Result<()> {
    install()?;
    step::run(name, playwright().env("BRIEF_LOOKS", "1")).map(drop).map_err(|error| {
        let failures = std::fs::read_to_string(step::repo_root().join("target/browser/results/failures.txt"));
        anyhow::anyhow!("{error:#}\n{}", failures.unwrap_or_default())
    })
}

/// Playwright Test. Further arguments select files.
pub fn playwright() -> Command {
    let mut playwright = command("node");
    playwright.args(["node_modules/.bin/playwright", "test", "--forbid-only"]).env("HOLDFAST_BIN", binary());
    playwright
}

/// A script that is a command of its own.
pub fn script(file: &str) -> Command {
    let mut node = command("node");
    node.arg(file).arg(binary());
    node
}

fn binary() -> PathBuf {
    step::repo_root().join(step::target_dir()).join("debug/holdfast")
}

fn command(program: &str) -> Command {
    let mut command = Command::new(program);
    command
        .current_dir(step::repo_root().join("tests/browser"))
        .env_remove(holdfast_testkit::cassandra::CONTACT_POINTS_VARIABLE);
    command
}
