//! Checks both installations from source: `cargo install --git`, and the crates that `cargo package` writes.

use std::fmt::Write as _;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context as _, ensure};
use holdfast_testkit::step;

use super::{ScratchDir, VERSION, demo, read, remove, write};

/// The largest package that crates.io accepts.
const PACKAGE_BYTES_MAX: u64 = 10_000_000;

/// The options of `release check-install`.
#[derive(Debug, clap::Args)]
pub struct Args {
    /// Build without optimizations, which is several times quicker
    #[arg(long)]
    debug: bool,
    /// Build in this directory, so that later runs reuse the dependencies [default: a temporary one]
    #[arg(long, value_name = "DIR")]
    target_dir: Option<PathBuf>,
}

/// Installs from Git and from the packages, deletes all sources, and then runs the demo of each installed
/// binary.
pub fn run(args: &Args) -> anyhow::Result<()> {
    let scratch = ScratchDir::new("install")?;
    let target = std::path::absolute(args.target_dir.clone().unwrap_or_else(|| scratch.0.join("target")))?;
    let sources = scratch.0.join("sources");
    // Cargo names its copies of a repository after the URL's last segment.
    let name = format!("holdfast-install-{}", std::process::id());
    let clone = sources.join(&name);
    step::run(
        "clone the last commit",
        Command::new("git").args(["clone", "--quiet"]).arg(step::repo_root()).arg(&clone),
    )?;
    let package = unpack_packages(&clone, &sources.join("packages"))?;
    remove_own_builds(&target.join(if args.debug { "debug" } else { "release" }))?;

    let install = |root: &Path| {
        let mut install = cargo(&scratch.0, &["install", "--locked"]);
        install
            .args(args.debug.then_some("--debug"))
            .arg("--root")
            .arg(root)
            .arg("--target-dir")
            .arg(&target);
        install
    };
    let from_git = scratch.0.join("from-git");
    let from_packages = scratch.0.join("from-packages");
    let url = format!("file://{}", clone.display());
    let installed = step::run("cargo install --git", install(&from_git).args(["--git", &url, "holdfast"]));
    remove_cargo_copies(&name)?;
    installed?;
    remove(&clone)?;
    step::run("cargo install from the packages", install(&from_packages).arg("--path").arg(package))?;
    remove(&sources)?;

    for root in [from_git, from_packages] {
        let binaries = entries(&root.join("bin"))?;
        ensure!(
            binaries == [root.join("bin/holdfast")],
            "only holdfast must be installed, but found {binaries:?}"
        );
        demo::check(&binaries[0])?;
    }
    println!("verdict: ok");
    Ok(())
}

/// Deletes the builds of Holdfast's crates. Cargo assumes that Git checkouts never change, so it would
/// otherwise reuse crates that were built here from an earlier commit.
fn remove_own_builds(profile: &Path) -> anyhow::Result<()> {
    let builds = profile.join("build");
    if !builds.is_dir() {
        return Ok(());
    }
    let is_own =
        |path: &&PathBuf| path.file_name().is_some_and(|name| name.to_string_lossy().starts_with("holdfast"));
    entries(&builds)?.iter().filter(is_own).try_for_each(|path| remove(path))
}

/// Cargo as a user runs it: without the environment from this repository's `.cargo/config.toml`.
fn cargo(directory: &Path, arguments: &[&str]) -> Command {
    let mut cargo = step::cargo(arguments);
    cargo.current_dir(directory).env_remove("AWS_LC_SYS_NO_JITTER_ENTROPY");
    cargo
}

/// Packages the crates, unpacks them into `directory`, and configures Cargo to use them instead of the
/// crates.io versions. Returns the directory of the server's package.
fn unpack_packages(clone: &Path, directory: &Path) -> anyhow::Result<PathBuf> {
    let mut package = cargo(clone, &["package", "--quiet", "--locked", "--no-verify", "--workspace"]);
    package.args(
        ["xtask", "holdfast-provider-simulator", "holdfast-sim", "holdfast-testkit"]
            .map(|name| format!("--exclude={name}")),
    );
    package.args(["--target-dir", "target"]);
    step::run("cargo package", &mut package)?;
    std::fs::create_dir_all(directory)?;
    let mut patches = String::from("[patch.crates-io]\n");
    let suffix = format!("-{VERSION}.crate");
    for file in entries(&clone.join("target/package"))? {
        let Some(name) = file.file_name().and_then(|name| name.to_str()?.strip_suffix(&suffix)) else {
            continue;
        };
        let bytes = std::fs::metadata(&file)?.len();
        ensure!(
            bytes <= PACKAGE_BYTES_MAX,
            "{name} has {bytes} bytes; crates.io accepts {PACKAGE_BYTES_MAX}"
        );
        step::run(
            &format!("unpack {name}"),
            Command::new("tar").arg("-xzf").arg(&file).current_dir(directory),
        )?;
        if name != "holdfast" {
            writeln!(patches, "{name} = {{ path = \"{name}-{VERSION}\" }}")?;
        }
    }
    write(&directory.join(".cargo/config.toml"), patches)?;
    let server = directory.join(format!("holdfast-{VERSION}"));
    // Records the patches in the packaged lock file and keeps every other version.
    step::run("resolve the packages", &mut cargo(&server, &["update", "--quiet", "--workspace"]))?;
    let lock = read(&server.join("Cargo.lock"))?;
    let fetched = lock
        .split("[[package]]")
        .find(|entry| entry.contains("name = \"holdfast") && entry.contains("source = "));
    ensure!(fetched.is_none(), "a crate of this workspace would come from a registry: {fetched:?}");
    Ok(server)
}

/// Deletes Cargo's clone and checkout of the repository with this name.
fn remove_cargo_copies(name: &str) -> anyhow::Result<()> {
    let home = std::env::var_os("CARGO_HOME").map(PathBuf::from);
    let home =
        home.or_else(|| Some(std::env::home_dir()?.join(".cargo"))).context("set CARGO_HOME or HOME")?;
    for cache in [home.join("git/db"), home.join("git/checkouts")].iter().filter(|cache| cache.is_dir()) {
        let is_copy = |path: &&PathBuf| {
            path.file_name().is_some_and(|copy| copy.to_string_lossy().starts_with(&format!("{name}-")))
        };
        entries(cache)?.iter().filter(is_copy).try_for_each(|copy| remove(copy))?;
    }
    Ok(())
}

fn entries(directory: &Path) -> anyhow::Result<Vec<PathBuf>> {
    let entries =
        std::fs::read_dir(directory).with_context(|| format!("cannot read {}", directory.display()))?;
    entries.map(|entry| Ok(entry?.path())).collect()
}
