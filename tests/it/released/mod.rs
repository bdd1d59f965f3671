//! Tests compatibility with earlier releases: clients of the latest one still work, and the stores of all of
//! them still open. Each release has a folder with its store directory. The latest also has its requests and
//! responses, flags, settings, metrics, log fields and chart values. A recording never changes. The `record`
//! module creates the folder for a new release.

pub mod clock;
mod file_modes;
mod first_release;
mod job_rows;
mod lists;
pub mod mail;
mod migrated;
mod migration;
mod receiver;
mod record;
mod reports;
mod restore;
mod statistics;
mod stores;
mod story;
mod unfinished;

use std::panic::AssertUnwindSafe;
use std::path::{Path, PathBuf};

use futures_util::{FutureExt as _, StreamExt as _};

use self::story::{
    Story, decision_log_path, extract, initial_values, plan, read, releases, saved_values, storage_level,
    store_command,
};
use crate::support::{Node, node};

const DATA_ARCHIVE: &str = "data.tar.gz";
const LOG_ARCHIVE: &str = "decisions.tar.gz";

pub fn releases_below_level_3() -> Vec<PathBuf> {
    releases().into_iter().filter(|folder| storage_level(folder) < 3).collect()
}

/// Extracts a release's archived data directory into `data`. If the release has a decision log, the log is
/// extracted next to `data`.
fn unpack(folder: &Path, data: &Path) {
    extract(&folder.join(DATA_ARCHIVE), data);
    if folder.join(LOG_ARCHIVE).exists() {
        extract(&folder.join(LOG_ARCHIVE), &decision_log_path(data));
    }
}

/// Starts a node on a release's store, at the time of its recording.
async fn start_on_release(folder: &Path) -> Node {
    let plan = plan(folder);
    unpack(folder, &plan.data_dir());
    let clock = clock::clock_env(&plan.data_dir(), 2);
    if storage_level(folder) < 3 {
        let output = node::run(store_command(&plan.data_dir(), &["upgrade"], &clock)).await;
        assert!(output.status.success(), "{output:?}");
    }
    clock.iter().fold(plan, |plan, (name, value)| plan.env(name, value)).start().await
}

#[tokio::test]
async fn clients_of_the_latest_release_get_unchanged_responses() {
    // Its configurations get the keys that a raise of the level writes into them.
    let copy = tempfile::tempdir().unwrap();
    let release = releases().pop().expect("a release");
    let folder = copy.path().join(release.file_name().unwrap());
    crate::support::copy_directory(&release, &folder);
    for file in ["center.toml", "center-2.toml"].into_iter().filter(|_| storage_level(&release) == 6) {
        std::fs::write(folder.join(file), holdfast_config::center::pin_defaults(&read(&folder, file)))
            .unwrap();
    }
    let node = plan(&folder).start().await;
    let mut story = Story::read(&folder, "requests.jsonl");
    // The only difference: a new store reports the newest storage level.
    for line in story.exchanges.iter_mut().filter(|line| line.ask.contains(" /v1/admin/store")) {
        if let Some(level) = line.answer.get_mut("level") {
            *level = holdfast_config::center::level::NEWEST.into();
        }
    }
    let answers = story.run(node.addresses(), &mut initial_values()).await;
    answers.assert_as_recorded();
    lists::expect_all(&read(&folder, "metrics.txt"), &lists::metrics(&node).await);
    lists::expect_all(&read(&folder, "log-fields.txt"), &lists::log_fields(&node.log()));
}

#[tokio::test]
async fn stores_of_earlier_releases_open_and_keep_working() {
    let check = async |folder: PathBuf| {
        let mut node = start_on_release(&folder).await;
        let mut names = saved_values(&folder);
        Story::read(&folder, "opened.jsonl").run(node.addresses(), &mut names).await.assert_as_recorded();
        migrated::verify_migrated(&node).await;
        if storage_level(&folder) < 3 {
            migrated::erase_linked_contact(&node, &names).await;
            assert!(node.stop().await.success());
            for file in ["store.redb", "store.log"] {
                let bytes = std::fs::read(node.data_dir().join(file)).expect("a file");
                assert!(!String::from_utf8_lossy(&bytes).contains(migrated::ADDRESS), "{file} of {folder:?}");
            }
        }
    };
    // Most of the time is spent waiting for the backfills.
    let checks = releases().into_iter().map(|folder| AssertUnwindSafe(check(folder)).catch_unwind());
    let results: Vec<_> = futures_util::stream::iter(checks).buffer_unordered(3).collect().await;
    assert!(results.iter().all(Result::is_ok), "see the failures above");
}

#[test]
fn released_command_lines_settings_and_chart_values_are_accepted() {
    let program = Path::new(env!("CARGO_BIN_EXE_holdfast"));
    let folder = releases().pop().expect("a release");
    lists::expect_all(&read(&folder, "flags.txt"), &lists::flags(program));
    lists::expect_all(&read(&folder, "settings.txt"), &lists::setting_keys(program));
    lists::expect_all(&read(&folder, "chart-values.txt"), &lists::chart_values());
    lists::expect_settings_accepted(program, &read(&folder, "settings.txt"));
}
