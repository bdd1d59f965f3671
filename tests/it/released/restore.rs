//! A release's store serves as a backup, into which this build replays the release's later decisions.

use std::path::Path;

use super::story::{
    DECISIONS_STORY, Responses, SavedValues, Story, decision_log_path, extract, pack, plan, releases,
    restore, saved_values,
};
use super::{DATA, clock};
use crate::support::Node;

/// The decision log after [`DECISIONS_STORY`].
const LATER_LOG_ARCHIVE: &str = "decisions-later.tar.gz";
pub const RESTORED: &str = "restored.jsonl";
/// Seconds from the backup to the restore. All decisions are recorded within them.
const BACKUP_AGE_SECS: i64 = 120;

async fn restore_and_play(folder: &Path, story: &Story) -> Responses {
    let plan = plan(folder);
    extract(&folder.join(DATA), &plan.data_dir());
    extract(&folder.join(LATER_LOG_ARCHIVE), &decision_log_path(&plan.data_dir()));
    let clock = clock::clock_env(&plan.data_dir(), BACKUP_AGE_SECS);
    restore(&plan.data_dir(), &clock).await;
    let node = clock.iter().fold(plan, |plan, (name, value)| plan.env(name, value)).start().await;
    story.run(node.addresses(), &mut saved_values(folder)).await
}

/// Continues with the killed node whose store has just been archived.
pub async fn record(folder: &Path, mut node: Node, names: &mut SavedValues) {
    node.start_again().await;
    Story::read(folder, DECISIONS_STORY).run(node.addresses(), names).await.expect_accepted();
    assert!(node.stop().await.success());
    pack(&folder.join(LATER_LOG_ARCHIVE), &decision_log_path(&node.data_dir()));
    let story = Story::read(folder, RESTORED).without_responses();
    let first = restore_and_play(folder, &story).await;
    let second = restore_and_play(folder, &story).await;
    super::record::story(folder, RESTORED, &first.common_parts(&second, false));
}

#[tokio::test]
async fn the_decision_log_of_a_release_is_replayed_into_its_backup() {
    let folders: Vec<_> =
        releases().into_iter().filter(|folder| folder.join(LATER_LOG_ARCHIVE).exists()).collect();
    assert!(!folders.is_empty());
    for folder in folders {
        restore_and_play(&folder, &Story::read(&folder, RESTORED)).await.assert_as_recorded();
    }
}
