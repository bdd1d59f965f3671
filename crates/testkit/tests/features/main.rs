//! Checks the Cargo features of a release build.
//!
//! Keep this target small: every debug build of `cargo xtask` selects it, to get the features of the test build.

use std::process::Command;

/// The packages that have the feature `test-util` when Cargo follows these kinds of dependencies.
fn packages_with_test_util(edges: &str) -> Vec<String> {
    let mut tree = Command::new(env!("CARGO"));
    // Workspace members share features, so any of them could enable it for the server.
    tree.args(["tree", "--workspace", "--locked", "--prefix=none", "--format={f} {p}", "--edges", edges]);
    let output = tree.current_dir(env!("CARGO_MANIFEST_DIR")).output().expect("Cargo built this test");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let packages = String::from_utf8_lossy(&output.stdout);
    let enabled = packages.lines().filter(|line| line.split([',', ' ']).any(|word| word == "test-util"));
    enabled.map(str::to_owned).collect()
}

#[test]
fn a_release_build_never_enables_test_util() {
    assert!(
        !packages_with_test_util("normal,build,dev").is_empty(),
        "the check must detect it in the test build"
    );
    let enabled = packages_with_test_util("normal,build");
    assert!(enabled.is_empty(), "enable `test-util` only in dev-dependencies: {enabled:#?}");
}
