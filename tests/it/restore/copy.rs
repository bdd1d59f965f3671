//! `holdfast store copy` between embedded stores. `tests/cassandra` copies to and from Cassandra.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use super::copy_story::{
    ENCRYPTION_SETTINGS, FILE_PHRASE, UnfinishedWork, configure, empty_target_node, expect_copy,
    interrupt_copy, plan,
};
use super::smtp_server::{Behavior, SmtpServer};
use super::{back_up, replace_store};
use crate::support::node::NodePlan;

fn file_contents(path: &Path) -> BTreeMap<PathBuf, Vec<u8>> {
    match fs::read_dir(path) {
        Ok(entries) => entries.flat_map(|entry| file_contents(&entry.expect("an entry").path())).collect(),
        Err(_) => [(path.to_owned(), fs::read(path).expect("a file"))].into(),
    }
}

#[tokio::test]
async fn a_killed_copy_into_an_encrypted_store_is_repeated_and_all_work_continues() {
    let smtp = SmtpServer::start(Behavior::PlainOnly).await;
    let plan = plan(&smtp);
    configure(&plan.data_dir().with_file_name(""), "");
    let (mut old, mut new) = tokio::join!(plan.start(), empty_target_node(ENCRYPTION_SETTINGS));
    let work = UnfinishedWork::begin(&old, &smtp, "first").await;
    // After a crash, the newest rows are only in the write-ahead log.
    old.kill();
    let before = file_contents(old.scratch_dir());

    interrupt_copy(&old, &mut new, "Copying files").await;
    expect_copy(&old, &new, 0, "and 2 files").await;
    expect_copy(&old, &new, 0, "already complete").await;
    assert!(file_contents(old.scratch_dir()) == before, "the source has changed");
    let is_readable = |bytes: &Vec<u8>| {
        let text = String::from_utf8_lossy(bytes);
        text.contains(FILE_PHRASE) || text.contains("Answer first")
    };
    assert!(before.values().filter(|bytes| is_readable(bytes)).count() >= 3);
    assert!(!file_contents(&new.data_dir()).values().any(is_readable));

    new.start_and_wait().await;
    work.assert_continues(&new, &smtp).await;
    assert!(new.stop().await.success());
    fs::remove_dir_all(new.scratch_dir().join("decisions")).unwrap();
    expect_copy(&old, &new, 1, "the target is not empty").await;
}

#[tokio::test]
async fn a_copy_that_would_lose_or_overwrite_data_is_rejected() {
    let plan = NodePlan::new();
    configure(&plan.data_dir().with_file_name(""), "");
    let (mut old, mut new) = tokio::join!(plan.start(), empty_target_node(ENCRYPTION_SETTINGS));
    expect_copy(&old, &new, 1, "is in use by process").await;
    back_up(&mut old, "backup").await;
    assert!(old.stop().await.success());
    expect_copy(&old, &old, 2, "must be outside the source's").await;
    let files = format!("files.url = '{}/files'", old.data_dir().display());
    for (settings, error) in
        [(files.as_str(), "needs its own files.url"), ("files.url = 'off'", "not be off")]
    {
        configure(new.scratch_dir(), &format!("{ENCRYPTION_SETTINGS}{settings}"));
        expect_copy(&old, &new, 2, error).await;
    }
    let same_log = format!("decision_log.url = '{}/decisions'", old.scratch_dir().display());
    fs::write(new.scratch_dir().join("holdfast.toml"), same_log).unwrap();
    expect_copy(&old, &new, 1, "needs a new location").await;

    // The first copy could keep rows that the source has erased since.
    configure(new.scratch_dir(), ENCRYPTION_SETTINGS);
    interrupt_copy(&old, &mut new, "Copying rows").await;
    old.start_and_wait().await;
    super::chat_with_message(&old, "support", "quokka").await;
    assert!(old.stop().await.success());
    expect_copy(&old, &new, 1, "the source has changed").await;

    old.start_and_wait().await;
    replace_store(&mut old, "backup");
    expect_copy(&old, &new, 1, "run `holdfast store restore`").await;
}
