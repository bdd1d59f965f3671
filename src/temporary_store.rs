//! An empty embedded store for tests.

use std::sync::Arc;

use holdfast_store::rows::Rows;
use holdfast_store::rows::embedded::{Options, open};

/// Opens an empty store in a temporary directory. Dropping the store deletes the directory.
pub fn store() -> Arc<dyn Rows> {
    let directory = tempfile::tempdir().expect("a directory");
    let options = Options { reserve_bytes: 0, cache_bytes: 1 << 20, ..Options::new(directory.path()) };
    // Move `directory` into a closure that the store keeps, so that the directory lives as long as the store.
    let on_fatal =
        Arc::new(move |_: &str| assert!(directory.path().is_dir(), "the directory must still exist"));
    open(Options { on_fatal, ..options }).expect("an empty store must open")
}
