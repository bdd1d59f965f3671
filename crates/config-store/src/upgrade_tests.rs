//! Crashes and races during a migration.

use std::sync::Arc;

use futures_util::FutureExt as _;
use holdfast_config::center::level::FLOOR;
use holdfast_config::center::version::{Provenance, VersionRow, text_hash};
use holdfast_runtime::{Runtime, SystemRuntime};
use holdfast_store::rows::Rows;
use holdfast_store::rows::doubles::{FaultyRows, MemoryRows};

use crate::upgrade::{Upgrade, UpgradeError};
use crate::versions::{self, PARTITION};

const TEXT: &str = "[unit.u]\ntitle = \"U\"\n";

/// A store of the first release, whose version row holds the text.
async fn old_store() -> (Arc<MemoryRows>, Arc<dyn Runtime>) {
    let rows = Arc::new(MemoryRows::default());
    let key = (PARTITION.into(), 1_u64.to_be_bytes().to_vec().into());
    rows.compare_and_set(holdfast_store::rows::Table::Config, key, None, TEXT.into()).await.unwrap();
    (rows, SystemRuntime::start())
}

async fn pending_upgrade(rows: &dyn Rows) -> Upgrade {
    Upgrade::find(rows).await.unwrap().expect("an old store")
}

async fn assert_migrated_once(rows: &dyn Rows) {
    assert_eq!(versions::stored_level(rows).await.unwrap(), FLOOR);
    assert_eq!(versions::history(rows, u64::MAX, 10).await.unwrap().len(), 2);
    assert_eq!(versions::text(rows, 2, FLOOR).await.unwrap().as_deref(), Some(TEXT));
}

#[tokio::test]
async fn a_kill_at_each_write_leaves_a_store_that_migrates_once() {
    for passing in 0..=2 {
        let (rows, runtime) = old_store().await;
        let killed = FaultyRows::new(rows.clone());
        killed.hang_swap_after(passing);
        let result = pending_upgrade(&killed).await.commit(&killed, &*runtime).now_or_never();
        assert_eq!(result.is_some(), passing == 2, "it has two writes");
        if let Some(upgrade) = Upgrade::find(&*rows).await.unwrap() {
            upgrade.commit(&*rows, &*runtime).await.unwrap();
        }
        assert_migrated_once(&*rows).await;
    }
}

#[tokio::test]
async fn two_commands_at_once_both_succeed() {
    let (rows, runtime) = old_store().await;
    for upgrade in [pending_upgrade(&*rows).await, pending_upgrade(&*rows).await] {
        upgrade.commit(&*rows, &*runtime).await.unwrap();
    }
    assert_migrated_once(&*rows).await;
}

#[tokio::test]
async fn a_version_that_an_old_node_stores_meanwhile_is_kept() {
    for text in [TEXT.to_owned(), TEXT.replace('U', "V")] {
        let (rows, runtime) = old_store().await;
        let upgrade = pending_upgrade(&*rows).await;
        let (text_hash, provenance) = (text_hash(&text), Provenance::default());
        let row = VersionRow { level: 5, text_hash, time: runtime.now(), provenance };
        versions::commit(&*rows, 2, &row, text.clone()).await.unwrap();
        assert!(matches!(upgrade.commit(&*rows, &*runtime).await, Err(UpgradeError::ConcurrentChange)));
        pending_upgrade(&*rows).await.commit(&*rows, &*runtime).await.unwrap();
        assert_eq!(versions::text(&*rows, 3, FLOOR).await.unwrap(), Some(text));
    }
}
