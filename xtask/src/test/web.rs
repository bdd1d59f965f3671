//! `cargo xtask web`: builds the web pages into the folder `web/dist`. The server embeds the built pages. The
//! folder is committed, so Node.js is needed only to change a page.

use std::process::Command;

use anyhow::{Context as _, bail};
use holdfast_testkit::step;

/// Type-check, lint, test and build the web pages. Writes web/dist, which is committed.
#[derive(Debug, clap::Args)]
#[command(after_help = "After changing a page:  cargo xtask web\n\
                        After a merge conflict in web/dist:  cargo xtask web\n\
                        As CI does:  cargo xtask web --check")]
pub struct Args {
    /// Run no tests, and fail if the build differs from the committed web/dist. If Node.js is missing, print
    /// a notice and skip the check
    #[arg(long)]
    check: bool,
}

const NODE_JS_VERSION_MIN: (u32, u32) = (26, 0);

/// Builds the pages. With `--check`, fails if the result differs from the committed `web/dist`.
pub fn run(args: &Args) -> anyhow::Result<()> {
    if let Some(missing) = skip_reason() {
        if args.check {
            eprintln!("\n!!! SKIPPED: the pages: {missing}; web/dist is not checked\n");
            return Ok(());
        }
        bail!("{missing}: install Node.js from https://nodejs.org");
    }
    if args.check {
        run_scripts(&["types", "lint", "build"])?;
        return check_dist_committed();
    }
    run_scripts(&["types", "lint", "test", "build"])
}

/// Installs the packages, and runs scripts of `web/package.json`.
pub(super) fn run_scripts(scripts: &[&str]) -> anyhow::Result<()> {
    step::run("pages: npm ci", &mut npm(&["ci", "--silent", "--no-audit", "--no-fund"]))?;
    for script in scripts {
        step::run(&format!("pages: {script}"), &mut npm(&["run", "--silent", script]))?;
    }
    Ok(())
}

fn npm(arguments: &[&str]) -> Command {
    let mut command = Command::new("npm");
    command.args(arguments).current_dir(step::repo_root().join("web"));
    command
}

pub(super) fn skip_reason() -> Option<String> {
    if !step::is_installed("node") || !step::is_installed("npm") {
        return Some("node or npm is missing".to_owned());
    }
    let printed = Command::new("node").arg("--version").output().ok()?;
    let version = String::from_utf8_lossy(&printed.stdout).trim().trim_start_matches('v').to_owned();
    let mut parts = version.split('.').map_while(|part| part.parse().ok());
    let found = (parts.next()?, parts.next()?);
    (found < NODE_JS_VERSION_MIN).then(|| {
        format!(
            "Node {version} is too old; {}.{} or later is required",
            NODE_JS_VERSION_MIN.0, NODE_JS_VERSION_MIN.1
        )
    })
}

fn check_dist_committed() -> anyhow::Result<()> {
    let mut git = Command::new("git");
    let status = git.args(["status", "--porcelain", "web/dist"]).current_dir(step::repo_root()).output();
    let status = status.context("cannot run git")?;
    if !status.status.success() {
        bail!("git status failed: {}", String::from_utf8_lossy(&status.stderr).trim());
    }
    let changed = String::from_utf8_lossy(&status.stdout);
    if !changed.is_empty() {
        bail!("web/dist is out of date. Run `cargo xtask web` and commit the result:\n{changed}");
    }
    Ok(())
}
