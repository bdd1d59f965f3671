//! Tables that an earlier release wrote, loaded as they were: a node of this one opens them, and what was said in them goes on.

#[path = "../../it/released/story.rs"]
mod story;

use std::fmt::Write as _;
use std::path::{Path, PathBuf};

use holdfast::cassandra::statements::columns;
use holdfast::store::rows::Table;

use self::story::{Played, Story, kept, names, plan, read, releases};
use super::documents::store;
use super::fresh::Fresh;
use crate::support::Node;

/// Each row as a statement, `@` for the keyspace.
const TABLES: &str = "tables.cql";
const OPENED: &str = "opened-cassandra.jsonl";

async fn node(folder: &Path, fresh: &Fresh) -> Node {
    store(fresh).iter().fold(plan(folder), |plan, (name, value)| plan.set(name, value)).start().await
}

/// Opens the tables of a release; `None` after saying that there is no Cassandra.
async fn open(folder: &Path, (test, story): (&str, &Story)) -> Option<Played> {
    let fresh = Fresh::of(test).await?;
    fresh.tables().await;
    for row in read(folder, TABLES).lines() {
        fresh.run(row).await;
    }
    let node = node(folder, &fresh).await;
    Some(story.play(node.addresses(), &mut kept(folder)).await)
}

#[tokio::test]
async fn tables_of_earlier_releases_open_and_go_on() {
    // A release that did not change the stored format may have no tables of its own.
    for folder in releases().into_iter().filter(|folder| folder.join(TABLES).exists()) {
        let Some(played) = open(&folder, ("released", &Story::read(&folder, OPENED))).await else { return };
        played.expect_as_told();
    }
}

/// Adds what the program of this build stores to the newest folder, after `released::record` has made it.
#[tokio::test]
#[ignore = "it makes files, once for each release"]
async fn record_tables() {
    let folder: PathBuf = releases().pop().expect("there is one");
    let Some(fresh) = Fresh::of("recorded").await else { return };
    fresh.tables().await;
    let mut node = node(&folder, &fresh).await;
    let mut known = names();
    Story::read(&folder, "requests.jsonl").play(node.addresses(), &mut known).await;
    let mut data = Story::read(&folder, "data.jsonl");
    // Who sleeps is counted otherwise in a cluster.
    data.lines.retain(|line| !line.ask.ends_with("/metrics"));
    data.play(node.addresses(), &mut known).await;
    node.kill();
    std::fs::write(folder.join(TABLES), rows(&fresh).await).expect("written");
    let opened = Story::read(&folder, "opened.jsonl").without_answers();
    let first = open(&folder, ("recorded_1", &opened)).await.expect("a cluster");
    let second = open(&folder, ("recorded_2", &opened)).await.expect("a cluster");
    let lines = first.both(&second, true);
    let lines = lines.iter().map(|line| serde_json::to_string(line).expect("JSON") + "\n");
    std::fs::write(folder.join(OPENED), lines.collect::<String>()).expect("written");
}

async fn rows(fresh: &Fresh) -> String {
    let mut text = String::new();
    for table in Table::ALL {
        let (name, partition, clustering) = columns(table);
        let keyspace = &fresh.options.keyspace;
        let query = format!("SELECT {partition}, {clustering}, body, WRITETIME(body) FROM {keyspace}.{name}");
        let found = fresh.session.query_unpaged(query, ()).await.expect("an answer");
        let found = found.into_rows_result().expect("rows");
        for row in found.rows::<(Vec<u8>, Vec<u8>, Vec<u8>, i64)>().expect("blobs") {
            let (one, two, body, at) = row.expect("a row");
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
