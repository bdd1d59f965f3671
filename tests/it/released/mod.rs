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
mod receiver;
mod record;
mod reports;
mod restore;
mod statistics;
mod stores;
mod story;
mod unfinished;

use std::path::{Path, PathBuf};

use self::story::{Story, extract, kept, log_beside, names, plan, read, releases};
use crate::support::Node;

const DATA: &str = "data.tar.gz";
const LOG: &str = "decisions.tar.gz";

/// The folders of the releases whose stores are below storage level 3.
pub fn below_level_3() -> Vec<PathBuf> {
    releases().into_iter().take_while(|folder| !folder.ends_with("format-3")).collect()
}

/// Extracts a release's archived data directory into `data`. If the release has a decision log, the log is
/// extracted next to `data`.
fn unpack(folder: &Path, data: &Path) {
    extract(&folder.join(DATA), data);
    if folder.join(LOG).exists() {
        extract(&folder.join(LOG), &log_beside(data));
    }
}

#[tokio::test]
async fn clients_of_the_latest_release_get_unchanged_responses() {
    let folder = releases().pop().expect("a release");
    let node = plan(&folder).start().await;
    let mut story = Story::read(&folder, "requests.jsonl");
    // The only difference: a new store reports the newest storage level.
    for line in story.lines.iter_mut().filter(|line| line.ask.contains(" /v1/admin/store")) {
        if let Some(level) = line.answer.get_mut("level") {
            *level = holdfast::center::level::NEWEST.into();
        }
    }
    let answers = story.play(node.addresses(), &mut names()).await;
    answers.assert_as_recorded();
    lists::expect_all(&read(&folder, "metrics.txt"), &lists::metrics(&node).await);
    lists::expect_all(&read(&folder, "log-fields.txt"), &lists::log_fields(&node.log()));
}

#[tokio::test]
async fn stores_of_earlier_releases_open_and_keep_working() {
    for folder in releases() {
        let plan = plan(&folder);
        unpack(&folder, &plan.data());
        let node: Node = clock::rewind(plan).start().await;
        let mut names = kept(&folder);
        Story::read(&folder, "opened.jsonl").play(node.addresses(), &mut names).await.assert_as_recorded();
    }
}

#[test]
fn released_command_lines_settings_and_chart_values_are_accepted() {
    let program = Path::new(env!("CARGO_BIN_EXE_holdfast"));
    let folder = releases().pop().expect("a release");
    lists::expect_all(&read(&folder, "flags.txt"), &lists::flags(program));
    lists::expect_all(&read(&folder, "settings.txt"), &lists::settings(program));
    lists::expect_all(&read(&folder, "chart-values.txt"), &lists::chart_values());
    lists::expect_taken(program, &read(&folder, "settings.txt"));
}
