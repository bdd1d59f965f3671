//! Runs openraft's storage test suite against the log and the state machine, on a real disk.

mod golden;
mod machine;

use openraft::StorageError;
use openraft::testing::log::{StoreBuilder, Suite};
use tempfile::TempDir;

use super::machine::StateMachine;
use super::storage::Storage;
use super::types::Types;
use crate::log::{DirLock, Wal};

struct Builder;

impl StoreBuilder<Types, Storage, StateMachine, TempDir> for Builder {
    async fn build(&self) -> Result<(TempDir, Storage, StateMachine), StorageError<Types>> {
        let dir = tempfile::tempdir().unwrap();
        let (wal, found) = Wal::open(DirLock::acquire(dir.path()).unwrap()).unwrap();
        let storage = Storage::new(wal, &found).unwrap();
        let machine = StateMachine::new(dir.path(), std::sync::Arc::default());
        Ok((dir, storage, machine))
    }
}

#[tokio::test]
async fn the_storage_passes_the_openraft_suite() {
    Suite::test_all(Builder).await.unwrap();
}
