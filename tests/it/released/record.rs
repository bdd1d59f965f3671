//! Creates a release's folder in `tests/released` by running that release's binary; see
//! `docs/development/releasing.md`. To record responses, this module runs each story (a sequence of requests)
//! twice. If a value differs between the two runs, only the value's JSON type is recorded.

use std::path::{Path, PathBuf};

use super::restore::RESTORED_STORY;
use super::story::{
    DECISIONS_STORY, Exchange, SECRETS_FILE, Story, decision_log_path, initial_values, pack, plan, releases,
    restore, save_values, saved_values,
};
use super::{DATA_ARCHIVE, LOG_ARCHIVE, lists, unpack};
use crate::support::Node;

/// The stories and configurations that are copied from the previous release.
const INHERITED_FILES: [&str; 9] = [
    "center.toml",
    "center-2.toml",
    "responses.toml",
    SECRETS_FILE,
    "requests.jsonl",
    "data.jsonl",
    "opened.jsonl",
    DECISIONS_STORY,
    RESTORED_STORY,
];

fn write(folder: &Path, file: &str, lines: impl IntoIterator<Item = String>) {
    let text: String = lines.into_iter().map(|line| line + "\n").collect();
    std::fs::write(folder.join(file), text).expect("cannot write the file");
}

pub fn write_story(folder: &Path, file: &str, lines: &[Exchange]) {
    write(folder, file, lines.iter().map(|line| serde_json::to_string(line).expect("JSON")));
}

/// `HOLDFAST_RELEASE=NAME cargo test --test it released::record -- --ignored` records `tests/released/NAME`
/// with this build. The test copies only the missing story and configuration files from the previous release.
/// To cover new features, put extended stories into the folder before you run the command.
#[tokio::test]
#[ignore = "writes files; run once for each release"]
async fn record() {
    let name = std::env::var("HOLDFAST_RELEASE").expect("HOLDFAST_RELEASE must name the new folder");
    let last = releases().pop().expect("expected an earlier release");
    let folder = last.parent().expect("a folder").join(name);
    std::fs::create_dir_all(&folder).expect("cannot create the folder");
    for file in INHERITED_FILES.iter().filter(|file| !folder.join(file).exists()) {
        std::fs::copy(last.join(file), folder.join(file)).expect("cannot copy the file");
    }
    super::unfinished::record(&folder).await;
    let requests = Story::read(&folder, "requests.jsonl");
    let mut node = plan(&folder).start().await;
    let other = plan(&folder).start().await;
    let mut known = initial_values();
    let first = requests.run(node.addresses(), &mut known).await;
    let second = requests.run(other.addresses(), &mut initial_values()).await;
    write_story(&folder, "requests.jsonl", &first.common_parts(&second, false));
    write(&folder, "metrics.txt", lists::metrics(&other).await);
    // Record only INFO lines, because warnings depend on the machine, for example on its open-file limit.
    let log = other.log();
    let log: Vec<_> = log.lines().filter(|line| line.contains(r#""level":"INFO""#)).collect();
    write(&folder, "log-fields.txt", lists::log_fields(&log.join("\n")));

    // Run a restore, so that the archived store contains the rows that a restore writes. After a restore,
    // deliveries and retention are paused until an admin resumes both with `POST /v1/admin/store/release`.
    // `data.jsonl` has that request.
    assert!(node.stop().await.success());
    restore(&node.data_dir(), &[]).await;
    node.start_and_wait().await;
    Story::read(&folder, "data.jsonl").run(node.addresses(), &mut known).await.expect_accepted();
    // Kill the node, as a power cut would, so that some data is only in the write-ahead log.
    node.kill();
    pack(&folder.join(DATA_ARCHIVE), &node.data_dir());
    pack(&folder.join(LOG_ARCHIVE), &decision_log_path(&node.data_dir()));
    save_values(&folder.join("names.json"), known.clone());
    super::restore::record(&folder, node, &mut known).await;
    let opened = Story::read(&folder, "opened.jsonl").without_responses();
    let mut twice = Vec::new();
    for _ in 0..2 {
        let plan = plan(&folder);
        unpack(&folder, &plan.data_dir());
        let node: Node = plan.start().await;
        twice.push(opened.run(node.addresses(), &mut saved_values(&folder)).await);
    }
    write_story(&folder, "opened.jsonl", &twice[0].common_parts(&twice[1], true));

    let program = PathBuf::from(crate::support::binary());
    write(&folder, "flags.txt", lists::flags(&program));
    write(&folder, "settings.txt", lists::setting_lines(&program));
    write(&folder, "chart-values.txt", lists::chart_values());
}
