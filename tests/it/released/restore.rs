//! A release's store serves as a backup, into which this build replays the release's later decisions.

use std::path::Path;

use super::story::{
    DECIDED, Names, Responses, Story, extract, kept, log_beside, pack, plan, releases, restore,
};
use super::{DATA, clock};
use crate::support::Node;

/// The decision log after [`DECIDED`].
const LATER_LOG: &str = "decisions-later.tar.gz";
pub const RESTORED: &str = "restored.jsonl";
/// Seconds from the backup to the restore. All decisions are recorded within them.
const BACKUP_AGE: i64 = 120;

async fn restore_and_play(folder: &Path, story: &Story) -> Responses {
    let plan = plan(folder);
    extract(&folder.join(DATA), &plan.data());
    extract(&folder.join(LATER_LOG), &log_beside(&plan.data()));
    let clock = clock::variables(&plan.data(), BACKUP_AGE);
    restore(&plan.data(), &clock).await;
    let node = clock.iter().fold(plan, |plan, (name, value)| plan.set(name, value)).start().await;
    story.play(node.addresses(), &mut kept(folder)).await
}

/// Continues with the killed node whose store has just been archived.
pub async fn record(folder: &Path, mut node: Node, names: &mut Names) {
    node.start_again().await;
    Story::read(folder, DECIDED).play(node.addresses(), names).await.expect_accepted();
    assert!(node.stop().await.success());
    pack(&folder.join(LATER_LOG), &log_beside(&node.data()));
    let story = Story::read(folder, RESTORED).without_answers();
    let first = restore_and_play(folder, &story).await;
    let second = restore_and_play(folder, &story).await;
    super::record::story(folder, RESTORED, &first.both(&second, false));
}

#[tokio::test]
async fn the_decision_log_of_a_release_is_replayed_into_its_backup() {
    let folders: Vec<_> = releases().into_iter().filter(|folder| folder.join(LATER_LOG).exists()).collect();
    assert!(!folders.is_empty());
    for folder in folders {
        restore_and_play(&folder, &Story::read(&folder, RESTORED)).await.assert_as_recorded();
    }
}
