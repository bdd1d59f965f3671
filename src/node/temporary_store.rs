//! An empty embedded store for tests.

use std::sync::Arc;

use holdfast_store::store::rows::Rows;
use holdfast_store::store::rows::embedded::{Options, open};

/// Opens an empty store in a temporary directory. The store's fatal error handler owns the directory, so the
/// directory is deleted when the store is dropped.
pub fn store() -> Arc<dyn Rows> {
    let directory = tempfile::tempdir().expect("a directory");
    let options = Options { reserve_bytes: 0, cache_bytes: 1 << 20, ..Options::new(directory.path()) };
    let die = Arc::new(move |_: &str| assert!(directory.path().is_dir(), "the store outlives its directory"));
    open(Options { die, ..options }).expect("an empty store opens")
}
