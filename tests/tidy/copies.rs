//! The sample crate embeds copies of the demo's configuration. Git for Windows checks out a link as its path.

use std::fs;
use std::path::Path;

#[test]
fn the_embedded_demo_is_a_copy_of_the_one_in_config() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    for name in ["demo.toml", "demo-flow.toml", "demo-routing.toml"] {
        let copy = root.join("crates/sample-data/config").join(name);
        assert!(
            !copy.is_symlink()
                && fs::read(&copy).unwrap() == fs::read(root.join("config").join(name)).unwrap(),
            "run `cp config/{name} crates/sample-data/config/`"
        );
    }
}
