//! Builds the workspace's binaries for the demo, drills and local clusters.

use std::path::PathBuf;

use holdfast_testkit::step;

/// A test target that compiles in a moment. Selecting it makes Cargo apply the features of all
/// dev-dependencies, so the tests reuse the libraries of a debug build instead of compiling them again.
const WITH_TEST_FEATURES: &str = "--test=features";

#[derive(Clone, Copy)]
pub enum Profile {
    Debug,
    Release,
}

pub fn build(name: &str, profile: Profile, arguments: &[&str]) -> anyhow::Result<PathBuf> {
    let (option, folder) = match profile {
        Profile::Debug => (WITH_TEST_FEATURES, "debug"),
        Profile::Release => ("--release", "release"),
    };
    let mut cargo = step::cargo(&["build", "--bin", name, option]);
    step::run(&format!("build {name} (the first build takes several minutes)"), cargo.args(arguments))?;
    Ok(std::path::absolute(step::target_dir().join(folder).join(name))?)
}
