//! Profile-guided optimization: builds an instrumented binary, runs benchmarks with it, and builds again with
//! the recorded profile.

use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context as _, ensure};
use holdfast_testkit::step;

use super::remove;
use crate::bench;
use crate::k8s::image::program::{self, stdout_of};

/// Both builds must use the same Cargo profile, because the profile affects the symbol names that the
/// recorded counters refer to.
const CARGO_PROFILE: &str = "published";
const PROFDATA: &str = "llvm-profdata";

pub fn build_optimized() -> anyhow::Result<PathBuf> {
    let profdata = find_profdata()?;
    let directory = std::path::absolute(step::target_dir().join("pgo"))?;
    let raw = directory.join("raw");
    let merged = directory.join("holdfast.profdata");
    if directory.exists() {
        remove(&directory)?;
    }
    let build = |flag: String| program::build(CARGO_PROFILE, &[], &[flag]);
    eprintln!("=== 1 of 3: build an instrumented binary");
    let instrumented = build(format!("-Cprofile-generate={}", raw.display()))?;
    eprintln!("=== 2 of 3: record a profile");
    bench::training::run(&instrumented)?;
    step::run("merge the profile", Command::new(profdata).args(["merge", "-o"]).args([&merged, &raw]))?;
    eprintln!("=== 3 of 3: build with the profile");
    build(format!("-Cprofile-use={}", merged.display()))
}

/// Finds the tool in the toolchain or on the `PATH`. The profile format differs between LLVM versions.
fn find_profdata() -> anyhow::Result<PathBuf> {
    let rustc = stdout_of(Command::new("rustc").arg("-vV"))?;
    let needed = llvm_major(&rustc).context("rustc does not print its LLVM version")?;
    let libraries = stdout_of(Command::new("rustc").args(["--print", "target-libdir"]))?;
    let bundled = Path::new(libraries.trim()).with_file_name("bin").join(PROFDATA);
    let tool = if bundled.is_file() { bundled } else { PROFDATA.into() };
    let advice = format!(
        "--pgo needs {PROFDATA} of LLVM {needed}: run `rustup component add llvm-tools`, or put it on the PATH"
    );
    let version = stdout_of(Command::new(&tool).arg("--version")).context(advice.clone())?;
    ensure!(llvm_major(&version) == Some(needed), "{advice}; found {}", version.trim());
    Ok(tool)
}

fn llvm_major(version_output: &str) -> Option<u32> {
    let (_, version) = version_output.split_once("LLVM version")?;
    version.trim_start_matches([':', ' ']).split('.').next()?.parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_llvm_version_is_read_from_rustc_and_from_llvm_tools() {
        assert_eq!(llvm_major("release: 1.95.0\nLLVM version: 22.1.2\n"), Some(22));
        assert_eq!(llvm_major("Debian LLVM version 14.0.6\n  Optimized build.\n"), Some(14));
        assert_eq!(llvm_major("release: 1.95.0\n"), None);
    }
}
