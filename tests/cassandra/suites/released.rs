//! Loads tables written by earlier releases, and checks that their conversations continue on this one.

#[expect(dead_code, reason = "only the embedded store has a file with the time of its recording")]
#[path = "../../it/released/clock.rs"]
mod clock;
#[path = "../../it/released/mail.rs"]
mod mail;
#[path = "../../it/released/migrated.rs"]
mod migrated;
#[path = "../../it/released/receiver.rs"]
mod receiver;
#[path = "../../it/released/story/mod.rs"]
mod story;

use std::fmt::Write as _;
use std::future::ready;
use std::path::{Path, PathBuf};

use holdfast_cassandra::statements::table_and_key_names;
use holdfast_config::center::level::FLOOR;
use holdfast_config::center::version::VersionRow;
use holdfast_store::rows::Table;
use serde_json::json;

use self::story::{
    Responses, SavedValues, Story, decision_log_path, extract, initial_values, pack, plan, read, releases,
    restore, save_values, saved_values, storage_level, store_command,
};
use super::documents::store_env_vars;
use super::fresh::FreshKeyspace;
use crate::support::http::http_request;
use crate::support::node::{self, NodePlan};
use crate::support::wait::until;
use crate::support::{Customer, Node};

/// The file with one `INSERT` statement per row, in which `@` stands for the keyspace.
const TABLES_FILE: &str = "tables.cql";
const RESPONSES_FILE: &str = "opened-cassandra.jsonl";
const DECISION_LOG_FILE: &str = "decisions-cassandra.tar.gz";
/// The ids and secrets of this recording, some of which differ from those of the embedded store.
const NAMES_FILE: &str = "names-cassandra.json";

fn has_replicated_log(folder: &Path) -> bool {
    storage_level(folder) >= 6
}

fn settings(folder: &Path, fresh: &FreshKeyspace) -> Vec<(&'static str, String)> {
    let replicated = ("HOLDFAST_DECISION_LOG__REPLICATED", "true".to_owned());
    store_env_vars(fresh).into_iter().chain(has_replicated_log(folder).then_some(replicated)).collect()
}

fn plan_on(folder: &Path, fresh: &FreshKeyspace) -> NodePlan {
    settings(folder, fresh).iter().fold(plan(folder), |plan, (name, value)| plan.env(name, value))
}

/// Deletes the newest entry of a decision log, and returns its path.
fn remove_newest_entry(log: &Path) -> PathBuf {
    let mut path = log.to_owned();
    while let Ok(entries) = path.read_dir() {
        path = entries.flatten().map(|entry| entry.path()).max().expect("the log should have an entry");
    }
    std::fs::remove_file(&path).expect("the entry should be removed");
    path
}

/// Loads a release's tables and decision log, and returns its saved names.
async fn load(folder: &Path, fresh: &FreshKeyspace, plan: &NodePlan) -> SavedValues {
    fresh.apply_schema().await;
    for row in read(folder, TABLES_FILE).lines() {
        fresh.run(row).await;
    }
    let mut known = saved_values(folder);
    if folder.join(DECISION_LOG_FILE).exists() {
        extract(&folder.join(DECISION_LOG_FILE), &decision_log_path(&plan.data_dir()));
        known.extend(
            serde_json::from_str::<SavedValues>(&read(folder, NAMES_FILE)).expect("a valid names file"),
        );
    }
    known
}

/// The environment of a process whose clock starts just after the recording, so that nothing has expired.
/// Only the tables with conditional writes have wall-clock timestamps.
fn recorded_clock_env(folder: &Path) -> Vec<(&'static str, String)> {
    let tables = read(folder, TABLES_FILE);
    let conditional = tables.lines().filter(|row| row.contains(" @.config ") || row.contains(" @.privacy "));
    let written = conditional.filter_map(|row| row.rsplit(' ').next()?.parse::<i64>().ok()).max();
    clock::clock_env_at(written.expect("a configuration") / 1_000_000 + 2)
}

/// Runs two commands at once.
async fn upgrade_concurrently(data: &Path, settings: &[(&str, String)]) {
    let run = || node::run(store_command(data, &["upgrade"], settings));
    for output in <[_; 2]>::from(tokio::join!(run(), run())) {
        assert!(output.status.success(), "{output:?}");
    }
}

/// Loads, migrates and opens a release's tables. Returns `None` if the test is skipped.
async fn open(folder: &Path, test: &str, story: &Story) -> Option<Responses> {
    let fresh = FreshKeyspace::for_test(test).await?;
    let clock = recorded_clock_env(folder);
    let plan = clock.iter().fold(plan_on(folder, &fresh), |plan, (name, value)| plan.env(name, value));
    let mut known = load(folder, &fresh, &plan).await;
    if storage_level(folder) < FLOOR {
        upgrade_concurrently(&plan.data_dir(), &[settings(folder, &fresh), clock].concat()).await;
    }
    let removed =
        has_replicated_log(folder).then(|| remove_newest_entry(&decision_log_path(&plan.data_dir())));
    let node = plan.start().await;
    if let Some(entry) = removed {
        until("the log entry from the tables", || ready(entry.exists().then_some(()))).await;
    }
    let responses = story.run(node.addresses(), &mut known).await;
    migrated::verify_migrated(&node).await;
    if storage_level(folder) < 3 {
        let address = hex::encode(migrated::ADDRESS);
        migrated::erase_linked_contact(&node, &known).await;
        assert!(!dump_rows(&fresh).await.contains(&address), "{folder:?}");
    }
    Some(responses)
}

#[tokio::test]
async fn continues_from_tables_of_earlier_releases() {
    // A release that did not change the stored format may have no tables of its own.
    for folder in releases().into_iter().filter(|folder| folder.join(TABLES_FILE).exists()) {
        let Some(responses) = open(&folder, "released", &Story::read(&folder, RESPONSES_FILE)).await else {
            return;
        };
        responses.assert_as_recorded();
    }
}

#[tokio::test]
async fn a_backup_of_level_4_or_5_is_restored_with_its_log_and_migrated() {
    for folder in releases().into_iter().filter(|folder| (4..FLOOR).contains(&storage_level(folder))) {
        let Some(fresh) = FreshKeyspace::for_test("restored_release").await else { return };
        let plan = plan_on(&folder, &fresh);
        load(&folder, &fresh, &plan).await;
        restore(&plan.data_dir(), &settings(&folder, &fresh)).await;
        let node = plan.start().await;
        let status = node.ops_request("GET", "/v1/admin/store").send().await.ok_json();
        assert_eq!((&status["level"], &status["held"]), (&FLOOR.into(), &true.into()));
        let verified = node.run_cli(&["store", "verify"]).await;
        assert!(verified.status.success(), "{verified:?}");
    }
}

/// Makes the store of a running node look like one of the release before the previous.
async fn lower_level(fresh: &FreshKeyspace) {
    let table = format!("{}.config", fresh.options.keyspace);
    let (_, partition, clustering) = table_and_key_names(Table::Config);
    let first = format!("{partition} = 0x{} AND {clustering} = 0x0000000000000001", hex::encode("center"));
    let found = fresh.session.query_unpaged(format!("SELECT body FROM {table} WHERE {first}"), ()).await;
    let found = found.expect("a response").into_rows_result().expect("rows");
    let (body,) = found.first_row::<(Vec<u8>,)>().expect("the first version");
    let row =
        VersionRow { level: FLOOR - 1, ..VersionRow::from_stored(&body).expect("a version") }.to_stored();
    fresh.run(&format!("UPDATE @.config SET body = 0x{} WHERE {first} IF EXISTS", hex::encode(row))).await;
}

#[tokio::test]
async fn an_older_store_stops_new_nodes_until_the_command_has_fenced_the_old_ones() {
    let Some(fresh) = FreshKeyspace::for_test("fenced_release").await else { return };
    fresh.apply_schema().await;
    let settings = store_env_vars(&fresh);
    let plan = || settings.iter().fold(NodePlan::new(), |plan, (name, value)| plan.env(name, value));
    let forgotten: Node = plan().start().await;
    let customer = Customer::create(&forgotten, "support").await;
    customer.send("m1", "Before the migration").await.ok_json();
    lower_level(&fresh).await;

    let mut node = plan().build();
    let default_log = |node: &Node| node.data_dir().with_file_name("data-decisions");
    crate::support::copy_directory(&default_log(&forgotten), &default_log(&node));
    node.spawn();
    assert_eq!(node.wait_for_exit().await.code(), Some(1));
    assert!(node.log().contains("`holdfast store upgrade`"), "{}", node.log());
    for arguments in [&["doctor"][..], &["schema", "apply"]] {
        let mut command = node::holdfast();
        command.args(arguments).envs(settings.iter().cloned()).current_dir(node.scratch_dir());
        let output = node::run(command).await;
        let text = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
        assert!(!output.status.success() && text.contains("`holdfast store upgrade`"), "{text}");
    }

    upgrade_concurrently(&node.data_dir(), &settings).await;
    let late =
        customer.request("POST", "/messages").json(&json!({"id": "m2", "text": "After it"})).try_send().await;
    assert!(late.is_none_or(|answer| answer.status >= 500), "a fenced node acknowledges nothing");
    node.start_and_wait().await;
    let transcript = format!("{}/v1/sessions/{}/transcript", node.staff_url(), customer.session);
    assert!(
        http_request("GET", &transcript)
            .bearer(node::API_KEY)
            .send()
            .await
            .text
            .contains("Before the migration")
    );
}

/// Records this build's tables in the newest release folder, which `released::record` must create first.
#[tokio::test]
#[ignore = "generates fixture files; run it once per release"]
async fn record_tables() {
    let folder: PathBuf = releases().pop().expect("a release folder should exist");
    let Some(fresh) = FreshKeyspace::for_test("recorded").await else { return };
    fresh.apply_schema().await;
    let mut node = plan_on(&folder, &fresh).start().await;
    let mut known = initial_values();
    Story::read(&folder, "requests.jsonl").run(node.addresses(), &mut known).await;
    node.kill();
    restore(&node.data_dir(), &settings(&folder, &fresh)).await;
    std::fs::remove_dir_all(node.data_dir()).expect("the data directory should be removed");
    node.start_and_wait().await;
    Story::read(&folder, "data.jsonl").run(node.addresses(), &mut known).await.expect_accepted();
    node.kill();
    pack(&folder.join(DECISION_LOG_FILE), &decision_log_path(&node.data_dir()));
    save_values(&folder.join(NAMES_FILE), known);
    std::fs::write(folder.join(TABLES_FILE), dump_rows(&fresh).await).expect("the file should be writable");
    let opened = Story::read(&folder, "opened.jsonl").without_responses();
    let first = open(&folder, "recorded_1", &opened).await.expect("Cassandra should be configured");
    let second = open(&folder, "recorded_2", &opened).await.expect("Cassandra should be configured");
    let lines = first.common_parts(&second, true);
    let lines = lines.iter().map(|line| serde_json::to_string(line).expect("a line is serializable") + "\n");
    std::fs::write(folder.join(RESPONSES_FILE), lines.collect::<String>())
        .expect("the file should be writable");
}

async fn dump_rows(fresh: &FreshKeyspace) -> String {
    let mut text = String::new();
    for table in Table::ALL {
        let (name, partition, clustering) = table_and_key_names(table);
        let keyspace = &fresh.options.keyspace;
        let query = format!("SELECT {partition}, {clustering}, body, WRITETIME(body) FROM {keyspace}.{name}");
        let found = fresh.session.query_unpaged(query, ()).await.expect("the query should succeed");
        let found = found.into_rows_result().expect("the result should be a row set");
        for row in found.rows::<(Vec<u8>, Vec<u8>, Vec<u8>, i64)>().expect("the column types should match") {
            let (one, two, body, at) = row.expect("the row should decode");
            let hex =
                |bytes: &[u8]| bytes.iter().fold("0x".to_owned(), |text, byte| format!("{text}{byte:02x}"));
            let values = [one, two, body].map(|bytes| hex(&bytes)).join(", ");
            let _ = writeln!(
                text,
                "INSERT INTO @.{name} ({partition}, {clustering}, body) VALUES ({values}) USING TIMESTAMP {at}"
            );
        }
    }
    text
}
