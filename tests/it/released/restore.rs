//! A release's store serves as a backup, into which this build replays the release's later decisions.

use std::path::Path;

use super::story::{
    DECISIONS_STORY, Responses, SavedValues, Story, decision_log_path, extract, pack, plan, releases,
    restore, saved_values,
};
use super::{DATA_ARCHIVE, clock};
use crate::support::Node;

/// The decision log after [`DECISIONS_STORY`].
const LATER_LOG_ARCHIVE: &str = "decisions-later.tar.gz";
pub const RESTORED_STORY: &str = "restored.jsonl";
/// Seconds from the backup to the restore. All decisions are recorded within them.
const BACKUP_AGE_SECS: i64 = 120;

async fn restore_and_play(folder: &Path, story: &Story) -> Responses {
    let plan = plan(folder);
    extract(&folder.join(DATA_ARCHIVE), &plan.data_dir());
    extract(&folder.join(LATER_LOG_ARCHIVE), &decision_log_path(&plan.data_dir()));
    let clock = clock::clock_env(&plan.data_dir(), BACKUP_AGE_SECS);
    restore(&plan.data_dir(), &clock).await;
    let node = clock.iter().fold(plan, |plan, (name, value)| plan.env(name, value)).start().await;
    story.run(node.addresses(), &mut saved_values(folder)).await
}

/// Continues with the killed node whose store has just been archived.
pub async fn record(folder: &Path, mut node: Node, saved: &mut SavedValues) {
    node.start_and_wait().await;
    Story::read(folder, DECISIONS_STORY).run(node.addresses(), saved).await.expect_accepted();
    assert!(node.stop().await.success());
    pack(&folder.join(LATER_LOG_ARCHIVE), &decision_log_path(&node.data_dir()));
    let story = Story::read(folder, RESTORED_STORY).without_responses();
    let first = restore_and_play(folder, &story).await;
    let second = restore_and_play(folder, &story).await;
    super::record::write_story(folder, RESTORED_STORY, &first.common_parts(&second, false));
}

#[tokio::test]
async fn the_decision_log_of_a_release_is_replayed_into_its_backup() {
    let folders: Vec<_> =
        releases().into_iter().filter(|folder| folder.join(LATER_LOG_ARCHIVE).exists()).collect();
    assert!(!folders.is_empty());
    for folder in folders {
        restore_and_play(&folder, &Story::read(&folder, RESTORED_STORY)).await.assert_as_recorded();
    }
}
