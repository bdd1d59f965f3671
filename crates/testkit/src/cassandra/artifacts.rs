//! Provides what a Cassandra server needs: Java 17 and the Cassandra jars. Maven downloads the jars once.
//! This module tries to install missing packages. If the installation fails, the error says what to install.

use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use anyhow::{Context as _, bail};

use super::settings::{Version, write};
use crate::step;

const POM: &str = include_str!("templates/pom.xml");

const INSTALL_INSTRUCTIONS: &str = "install Java 17 and Maven (Debian: apt-get install openjdk-17-jdk-headless maven), set \
     JAVA_HOME, or point HOLDFAST_CASSANDRA=host:port,... at an existing cluster";

/// Whether this process is root.
pub fn is_root() -> bool {
    use std::os::unix::fs::MetadataExt as _;
    std::fs::metadata("/proc/self").is_ok_and(|about| about.uid() == 0)
}

/// Builds a command that runs as root. If this process is not root, the command uses `sudo` without a
/// password prompt.
pub fn as_root(program: &str) -> Command {
    if is_root() {
        return Command::new(program);
    }
    let mut command = Command::new("sudo");
    command.args(["-n", program]);
    command
}

/// Installs Debian packages.
pub fn apt_install(packages: &[&str]) -> anyhow::Result<()> {
    if !step::is_installed("apt-get") {
        bail!("{} cannot be installed without apt-get", packages.join(" "));
    }
    let apt = |arguments: &[&str]| {
        let mut command = as_root("apt-get");
        command
            .env("DEBIAN_FRONTEND", "noninteractive")
            .args(arguments)
            .stdin(Stdio::null())
            .stdout(Stdio::null());
        command
    };
    step::run("apt-get update", &mut apt(&["update", "-qq"]))?;
    let install = ["install", "-y", "-qq", "--no-install-recommends"];
    step::run(&format!("apt-get install {}", packages.join(" ")), &mut apt(&[&install, packages].concat()))?;
    Ok(())
}

/// Finds Java 17 in `JAVA_HOME`, on the `PATH` or in `/usr/lib/jvm`.
pub fn find_java() -> Option<PathBuf> {
    let home = std::env::var_os("JAVA_HOME").map(|home| PathBuf::from(home).join("bin/java"));
    let installed = std::fs::read_dir("/usr/lib/jvm").into_iter().flatten().filter_map(Result::ok);
    let debian = installed.map(|entry| entry.path().join("bin/java"));
    home.into_iter().chain([PathBuf::from("java")]).chain(debian).find(|java| is_java_17(java))
}

fn is_java_17(java: &Path) -> bool {
    let result = Command::new(java).arg("-version").stdin(Stdio::null()).output();
    result.is_ok_and(|version| String::from_utf8_lossy(&version.stderr).contains("version \"17."))
}

/// Returns the first missing prerequisite for running a Cassandra server on this machine. Installs nothing.
pub fn missing_prerequisite(version: Version) -> Option<&'static str> {
    match (find_java(), step::is_installed("mvn") || jar_folder(version).is_dir()) {
        (None, _) => Some("Java 17"),
        (_, false) => Some("Maven"),
        _ => None,
    }
}

/// The paths of Java 17 and of the folder of jars. Installs Java and downloads the jars if necessary.
pub fn ensure_installed(version: Version) -> anyhow::Result<(PathBuf, PathBuf)> {
    if let Some(missing) = missing_prerequisite(version) {
        eprintln!("--- installing {missing}");
        apt_install(&["openjdk-17-jdk-headless", "maven"]).context(INSTALL_INSTRUCTIONS)?;
    }
    let java = find_java().context(INSTALL_INSTRUCTIONS)?;
    let jar_dir = jar_folder(version);
    if !jar_dir.is_dir() {
        fetch(version, &jar_dir)
            .with_context(|| format!("Apache Cassandra {} cannot be fetched", version.patch_release()))?;
    }
    Ok((java, jar_dir))
}

/// The folder of the jars: under `HOLDFAST_CACHE` if that variable is set, and otherwise under Cargo's target
/// folder.
fn jar_folder(version: Version) -> PathBuf {
    let cache = std::env::var_os("HOLDFAST_CACHE").map(PathBuf::from);
    cache.unwrap_or_else(step::target_dir).join("cassandra").join(format!("lib-{}", version.patch_release()))
}

/// Downloads into a temporary folder and then renames that folder, so that an interrupted download never
/// looks complete.
fn fetch(version: Version, jar_dir: &Path) -> anyhow::Result<()> {
    let partial = jar_dir.with_extension(format!("partial-{}", std::process::id()));
    std::fs::create_dir_all(&partial)?;
    write(&partial.join("pom.xml"), &POM.replace("%PATCH%", version.patch_release()))?;
    let mut maven = Command::new("mvn");
    maven.args([
        "-q",
        "-B",
        "-Dstyle.color=never",
        "dependency:copy-dependencies",
        "-DincludeScope=runtime",
        "-DoutputDirectory=.",
    ]);
    let name = format!("fetch Apache Cassandra {} (70 MB)", version.patch_release());
    step::run(&name, maven.current_dir(&partial).stdin(Stdio::null()))?;
    if std::fs::rename(&partial, jar_dir).is_err() {
        // A concurrent download finished first.
        std::fs::remove_dir_all(&partial)?;
    }
    Ok(())
}

/// The jars in a folder, sorted by name.
pub fn jars(jar_dir: &Path) -> anyhow::Result<Vec<PathBuf>> {
    let entries = std::fs::read_dir(jar_dir).with_context(|| format!("no jars in {}", jar_dir.display()))?;
    let paths = entries.filter_map(|entry| Some(entry.ok()?.path()));
    let mut jars: Vec<_> = paths.filter(|path| path.extension().is_some_and(|end| end == "jar")).collect();
    jars.sort();
    Ok(jars)
}
