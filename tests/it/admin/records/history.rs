//! Generated history and the stores of earlier releases as sources: reports are equal after the move.

use std::path::Path;
use std::process::Command;

use serde_json::Value;

use super::{expect_records, expect_totals, get, new_target_node, records_as};
use crate::support::Agent;
use crate::support::node::{API_KEY, NodePlan, center};
use crate::support::wait::until;

async fn totals(caller: &Agent, report: &str) -> Value {
    until("the backfill", || async {
        let report = caller.request("GET", report).send().await.ok_json();
        (report["backfilling"] == false).then(|| report["total"]["metrics"].clone())
    })
    .await
}

#[tokio::test]
async fn a_damaged_line_is_named_and_a_second_import_completes_the_history() {
    let source = NodePlan::new().with_sample(40, 2).start().await;
    let sue = Agent::sign_in(&source, "sue").await;
    let key = center();
    let target =
        new_target_node(&source, &sue.token, &key[key.find("[key.tests]").expect("the key")..]).await;
    let archive = source.scratch_dir().join("archive");
    let (code, output) = records_as(&source, &sue.token, &archive, "export").await;
    assert!(code == 0 && output.starts_with("Conversations: 40\n"), "{output}");
    let (code, output) = records_as(&source, &sue.token, &archive, "export --service sales").await;
    assert!(code == 1 && output.contains("choose an empty directory"), "{output}");

    let files = std::fs::read_dir(&archive).expect("the archive").map(|file| file.expect("a file").path());
    let months = files.filter(|path| path.to_string_lossy().contains("conversations-"));
    let month = months.max_by_key(|path| path.metadata().expect("a file").len()).expect("a month");
    let original = std::fs::read_to_string(&month).expect("UTF-8");
    assert!(original.contains(r#""type":"message""#));
    let mut lines: Vec<String> = original.lines().map(str::to_owned).collect();
    lines[2].insert(100, 'x');
    std::fs::write(&month, format!("\u{feff}{}\r\n", lines.join("\r\n"))).expect("written");
    let name = format!("{}, line 3: ", month.file_name().expect("a name").display());
    expect_records(&target, &archive, "import", 1, &[&name, "Conversations: 39 added", "Problems: 1."]).await;
    std::fs::write(&month, original).expect("written");
    expect_records(&target, &archive, "compare", 1, &["Conversations: 1 missing, 39 equal"]).await;
    expect_records(&target, &archive, "import", 0, &["Conversations: 1 added, 39 unchanged"]).await;

    let records = get(&target, "/v1/records?limit=100").await;
    let day = |index: usize| records["records"][index]["started"].as_str().expect("a time")[..10].to_owned();
    let report = format!("/v1/statistics?from={}&to={}", day(39), day(0));
    expect_totals(&target, &report, &totals(&sue, &report).await).await;
    expect_filters(&target, &source.scratch_dir().join("filtered"), &records).await;
}

async fn expect_filters(node: &crate::support::Node, archive: &Path, records: &Value) {
    let all = records["records"].as_array().expect("a list");
    let from = all[29]["started"].as_str().expect("a time");
    let to = all[9]["started"].as_str().expect("a time");
    let service = all[20]["service"].as_str().expect("a service");
    let count = all[10..30].iter().filter(|record| record["service"] == service).count();
    let arguments = format!("export --from {from} --to {to} --service {service}");
    assert_eq!(
        expect_records(node, archive, &arguments, 0, &[]).await,
        format!("Conversations: {count}\nFiles: 0\n")
    );
    expect_records(node, archive, "export --from soon", 2, &["--from must be a day"]).await;
    expect_records(node, &archive.join("nothing"), "import", 1, &["has no manifest.json"]).await;
}

async fn move_release(folder: &Path) {
    let plan =
        NodePlan::new().center(&std::fs::read_to_string(folder.join("center.toml")).expect("its center"));
    std::fs::create_dir(plan.data_dir()).expect("a directory");
    let tar = Command::new("tar")
        .arg("-xzf")
        .arg(folder.join("data.tar.gz"))
        .arg("-C")
        .arg(plan.data_dir())
        .status();
    assert!(tar.expect("tar runs").success());
    let source = plan.upgraded().without_center().start().await;
    let archive = source.scratch_dir().join("archive");
    // The export waits for the contact backfill.
    let (target, _) = tokio::join!(
        new_target_node(&source, API_KEY, ""),
        expect_records(&source, &archive, "export", 0, &[])
    );
    expect_records(&target, &archive, "import", 0, &["The import is complete"]).await;
    expect_records(&target, &archive, "compare", 0, &["The node has everything"]).await;
    let moved = get(&target, "/v1/records?from=2020-01-01&limit=100").await;
    let moved = moved["records"].as_array().expect("a list");
    assert!(!moved.is_empty(), "{}", folder.display());
    for record in moved {
        let session = record["session"].as_str().expect("an id");
        let path = format!("/v1/sessions/{session}/transcript");
        assert_eq!(get(&target, &path).await, get(&source, &path).await, "{}", folder.display());
        assert_eq!(record["contact_id"], get(&source, &format!("/v1/records/{session}")).await["contact_id"]);
    }
}

#[tokio::test]
async fn the_stores_of_earlier_releases_move() {
    let folders = crate::released::releases_below_level_3();
    futures_util::future::join_all(folders.iter().map(|folder| move_release(folder))).await;
}
