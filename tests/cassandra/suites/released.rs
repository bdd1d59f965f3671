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

use holdfast_cassandra::statements::columns;
use holdfast_config::center::level::FLOOR;
use holdfast_config::center::version::VersionRow;
use holdfast_store::rows::Table;
use serde_json::json;

use self::story::{
    Names, Responses, Story, extract, kept, level, log_beside, names, pack, plan, read, releases, restore,
    save_names, store_command,
};
use super::documents::store;
use super::fresh::Fresh;
use crate::support::http::http_request;
use crate::support::node::{self, Plan};
use crate::support::wait::until;
use crate::support::{Customer, Node};

/// The file with one `INSERT` statement per row, in which `@` stands for the keyspace.
const TABLES: &str = "tables.cql";
const OPENED: &str = "opened-cassandra.jsonl";
const LOG: &str = "decisions-cassandra.tar.gz";
/// The ids and secrets of this recording, some of which differ from those of the embedded store.
const NAMES: &str = "names-cassandra.json";

fn has_replicated_log(folder: &Path) -> bool {
    level(folder) >= 6
}

fn settings(folder: &Path, fresh: &Fresh) -> Vec<(&'static str, String)> {
    let replicated = ("HOLDFAST_DECISION_LOG__REPLICATED", "true".to_owned());
    store(fresh).into_iter().chain(has_replicated_log(folder).then_some(replicated)).collect()
}

fn plan_on(folder: &Path, fresh: &Fresh) -> Plan {
    settings(folder, fresh).iter().fold(plan(folder), |plan, (name, value)| plan.set(name, value))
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
async fn load(folder: &Path, fresh: &Fresh, plan: &Plan) -> Names {
    fresh.tables().await;
    for row in read(folder, TABLES).lines() {
        fresh.run(row).await;
    }
    let mut known = kept(folder);
    if folder.join(LOG).exists() {
        extract(&folder.join(LOG), &log_beside(&plan.data()));
        known.extend(serde_json::from_str::<Names>(&read(folder, NAMES)).expect("a valid names file"));
    }
    known
}

/// The environment of a process whose clock starts just after the recording, so that nothing has expired.
/// Only the tables with conditional writes have wall-clock timestamps.
fn recorded_clock(folder: &Path) -> Vec<(&'static str, String)> {
    let tables = read(folder, TABLES);
    let conditional = tables.lines().filter(|row| row.contains(" @.config ") || row.contains(" @.privacy "));
    let written = conditional.filter_map(|row| row.rsplit(' ').next()?.parse::<i64>().ok()).max();
    clock::starting_at(written.expect("a configuration") / 1_000_000 + 2)
}

/// Runs two commands at once.
async fn upgrade(data: &Path, settings: &[(&str, String)]) {
    let run = || node::run(store_command(data, &["upgrade"], settings));
    for output in <[_; 2]>::from(tokio::join!(run(), run())) {
        assert!(output.status.success(), "{output:?}");
    }
}

/// Loads, migrates and opens a release's tables. Returns `None` if the test is skipped.
async fn open(folder: &Path, test: &str, story: &Story) -> Option<Responses> {
    let fresh = Fresh::of(test).await?;
    let clock = recorded_clock(folder);
    let plan = clock.iter().fold(plan_on(folder, &fresh), |plan, (name, value)| plan.set(name, value));
    let mut known = load(folder, &fresh, &plan).await;
    if level(folder) < FLOOR {
        upgrade(&plan.data(), &[settings(folder, &fresh), clock].concat()).await;
    }
    let removed = has_replicated_log(folder).then(|| remove_newest_entry(&log_beside(&plan.data())));
    let node = plan.start().await;
    if let Some(entry) = removed {
        until("the log entry from the tables", || ready(entry.exists().then_some(()))).await;
    }
    let responses = story.play(node.addresses(), &mut known).await;
    migrated::check(&node).await;
    if level(folder) < 3 {
        let address = hex::encode(migrated::ADDRESS);
        migrated::erase_linked_contact(&node, &known).await;
        assert!(!rows(&fresh).await.contains(&address), "{folder:?}");
    }
    Some(responses)
}

#[tokio::test]
async fn continues_from_tables_of_earlier_releases() {
    // A release that did not change the stored format may have no tables of its own.
    for folder in releases().into_iter().filter(|folder| folder.join(TABLES).exists()) {
        let Some(responses) = open(&folder, "released", &Story::read(&folder, OPENED)).await else { return };
        responses.assert_as_recorded();
    }
}

#[tokio::test]
async fn a_backup_of_level_4_or_5_is_restored_with_its_log_and_migrated() {
    for folder in releases().into_iter().filter(|folder| (4..FLOOR).contains(&level(folder))) {
        let Some(fresh) = Fresh::of("restored_release").await else { return };
        let plan = plan_on(&folder, &fresh);
        load(&folder, &fresh, &plan).await;
        restore(&plan.data(), &settings(&folder, &fresh)).await;
        let node = plan.start().await;
        let status = node.admin("GET", "/v1/admin/store").send().await.good();
        assert_eq!((&status["level"], &status["held"]), (&FLOOR.into(), &true.into()));
        let verified = node.command_line(&["store", "verify"]).await;
        assert!(verified.status.success(), "{verified:?}");
    }
}

/// Makes the store of a running node look like one of the release before the previous.
async fn lower_level(fresh: &Fresh) {
    let table = format!("{}.config", fresh.options.keyspace);
    let (_, partition, clustering) = columns(Table::Config);
    let first = format!("{partition} = 0x{} AND {clustering} = 0x0000000000000001", hex::encode("center"));
    let found = fresh.session.query_unpaged(format!("SELECT body FROM {table} WHERE {first}"), ()).await;
    let found = found.expect("a response").into_rows_result().expect("rows");
    let (body,) = found.first_row::<(Vec<u8>,)>().expect("the first version");
    let row = VersionRow { level: FLOOR - 1, ..VersionRow::read(&body).expect("a version") }.write();
    fresh.run(&format!("UPDATE @.config SET body = 0x{} WHERE {first} IF EXISTS", hex::encode(row))).await;
}

#[tokio::test]
async fn an_older_store_stops_new_nodes_until_the_command_has_fenced_the_old_ones() {
    let Some(fresh) = Fresh::of("fenced_release").await else { return };
    fresh.tables().await;
    let settings = store(&fresh);
    let plan = || settings.iter().fold(Plan::new(), |plan, (name, value)| plan.set(name, value));
    let forgotten: Node = plan().start().await;
    let customer = Customer::create(&forgotten, "support").await;
    customer.send("m1", "Before the migration").await.good();
    lower_level(&fresh).await;

    let mut node = plan().node();
    let default_log = |node: &Node| node.data().with_file_name("data-decisions");
    crate::support::copy_directory(&default_log(&forgotten), &default_log(&node));
    node.spawn();
    assert_eq!(node.ended().await.code(), Some(1));
    assert!(node.log().contains("`holdfast store upgrade`"), "{}", node.log());
    for arguments in [&["doctor"][..], &["schema", "apply"]] {
        let mut command = node::holdfast();
        command.args(arguments).envs(settings.iter().cloned()).current_dir(node.scratch());
        let output = node::run(command).await;
        let text = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
        assert!(!output.status.success() && text.contains("`holdfast store upgrade`"), "{text}");
    }

    upgrade(&node.data(), &settings).await;
    let late =
        customer.request("POST", "/messages").json(&json!({"id": "m2", "text": "After it"})).maybe().await;
    assert!(late.is_none_or(|answer| answer.status >= 500), "a fenced node acknowledges nothing");
    node.start_again().await;
    let transcript = format!("{}/v1/sessions/{}/transcript", node.staff(), customer.session);
    assert!(
        http_request("GET", &transcript).bearer(node::KEY).send().await.text.contains("Before the migration")
    );
}

/// Records this build's tables in the newest release folder, which `released::record` must create first.
#[tokio::test]
#[ignore = "generates fixture files; run it once per release"]
async fn record_tables() {
    let folder: PathBuf = releases().pop().expect("a release folder should exist");
    let Some(fresh) = Fresh::of("recorded").await else { return };
    fresh.tables().await;
    let mut node = plan_on(&folder, &fresh).start().await;
    let mut known = names();
    Story::read(&folder, "requests.jsonl").play(node.addresses(), &mut known).await;
    node.kill();
    restore(&node.data(), &settings(&folder, &fresh)).await;
    std::fs::remove_dir_all(node.data()).expect("the data directory should be removed");
    node.start_again().await;
    Story::read(&folder, "data.jsonl").play(node.addresses(), &mut known).await.expect_accepted();
    node.kill();
    pack(&folder.join(LOG), &log_beside(&node.data()));
    save_names(&folder.join(NAMES), known);
    std::fs::write(folder.join(TABLES), rows(&fresh).await).expect("the file should be writable");
    let opened = Story::read(&folder, "opened.jsonl").without_answers();
    let first = open(&folder, "recorded_1", &opened).await.expect("Cassandra should be configured");
    let second = open(&folder, "recorded_2", &opened).await.expect("Cassandra should be configured");
    let lines = first.both(&second, true);
    let lines = lines.iter().map(|line| serde_json::to_string(line).expect("a line is serializable") + "\n");
    std::fs::write(folder.join(OPENED), lines.collect::<String>()).expect("the file should be writable");
}

async fn rows(fresh: &Fresh) -> String {
    let mut text = String::new();
    for table in Table::ALL {
        let (name, partition, clustering) = columns(table);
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
