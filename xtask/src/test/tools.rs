//! Installs missing test tools from conda-forge. That needs micromamba, but not root.

use std::env;
use std::os::unix::process::CommandExt as _;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::Context as _;
use holdfast_testkit::step;

use super::rust::NEXTEST;
use crate::k8s::conda;

const PACKAGES_BY_PROGRAM: [(&str, &[&str]); 8] = [
    (NEXTEST, &["cargo-nextest>=0.9.100"]),
    ("npm", &["nodejs>=26,<27"]),
    ("python3", &["python=3.15", "pip"]),
    ("curl", &["curl"]),
    ("jq", &["jq"]),
    ("openssl", &["openssl"]),
    ("go", &["go-nocgo"]),
    ("mvn", &["maven", "openjdk=17"]),
];

/// Restarts this process with the tools' folders at the end of `PATH`, unless they are already in it. Safe
/// Rust cannot change its own environment.
pub fn extend_path() -> anyhow::Result<()> {
    let mut path: Vec<PathBuf> = env::split_paths(&env::var_os("PATH").unwrap_or_default()).collect();
    let root = tools_dir()?;
    let folders = PACKAGES_BY_PROGRAM.map(|(program, _)| root.join(program).join("bin"));
    if folders.iter().all(|folder| path.contains(folder)) {
        return Ok(());
    }
    path.extend(folders);
    let mut xtask = Command::new(env::current_exe()?);
    xtask.args(env::args_os().skip(1)).env("PATH", env::join_paths(path)?);
    Err(xtask.exec()).context("cannot restart xtask")
}

/// Installs those of the programs that are missing. After a failure, the tests that need one are skipped.
pub fn install(programs: &[&str]) -> anyhow::Result<()> {
    for (program, packages) in PACKAGES_BY_PROGRAM {
        if !programs.contains(&program) || step::is_installed(program) {
            continue;
        }
        if !conda::is_installed() {
            eprintln!("--- {program} is missing; with micromamba on the PATH, this command installs it");
            continue;
        }
        let prefix = tools_dir()?.join(program);
        // micromamba rejects the remains of an interrupted installation.
        if prefix.exists() {
            std::fs::remove_dir_all(&prefix)?;
        }
        let packages: Vec<String> = packages.iter().map(ToString::to_string).collect();
        if let Err(error) = conda::install(&prefix, &packages) {
            eprintln!("--- cannot install {program}: {error:#}");
        }
    }
    Ok(())
}

fn tools_dir() -> std::io::Result<PathBuf> {
    std::path::absolute(
        env::var_os("HOLDFAST_CACHE").map_or_else(step::target_dir, PathBuf::from).join("test-tools"),
    )
}

/// Whether Python is recent enough for the OpenAPI tests, and can install their packages.
pub fn has_python() -> bool {
    let check = ["-c", "import pip, sys; sys.exit(sys.version_info < (3, 15))"];
    Command::new("python3").args(check).output().is_ok_and(|output| output.status.success())
}

/// The end-to-end tests that will skip themselves on this machine. The runners show those as passed.
pub fn skipped_end_to_end() -> Vec<String> {
    let programs = ["curl", "jq", "openssl", "python3", "nginx", "psql", "systemd-analyze"].into_iter();
    let missing =
        programs.filter(|name| !step::is_installed(name) && !Path::new("/usr/sbin").join(name).is_file());
    let missing = missing.chain((!holdfast_testkit::cassandra::is_root()).then_some("root"));
    missing.map(|name| format!("end-to-end tests that need {name}")).collect()
}
