//! A log that is left over after a return to a release without one (rule B11).

use std::fs;

use holdfast_decision_log::is_log_row;
use holdfast_store::rows::{Batch, Mutation, Rows as _, Table, embedded};
use serde_json::json;

use super::log::wait_until_logged;
use super::story::{closed_chat, erase_contact, get, place_hold, post};
use super::{back_up, copy, replace_store};
use crate::support::Node;
use crate::support::node::{NodePlan, center};
use crate::support::wait::until;

const DEFAULT_LOG_DIR: &str = "data-decisions";

fn key_table(name: char) -> String {
    let hash = name.to_string().repeat(64);
    format!("[key.{name}]\nkey_sha256 = '{hash}'\nroles = ['supervisor']\nunits = ['demo']\n")
}

async fn apply(node: &Node, tables: &str) {
    let tag = node.ops_request("GET", "/v1/config").send().await.etag;
    node.ops_request("PUT", "/v1/config")
        .header("if-match", &tag)
        .text(center() + tables)
        .send()
        .await
        .ok_json();
}

async fn config(node: &Node) -> String {
    node.ops_request("GET", "/v1/config").send().await.text
}

/// Returns the command's warnings.
async fn restore(node: &Node) -> String {
    let output = node.run_cli(&["store", "restore", "--data", "data"]).await;
    assert!(output.status.success(), "{output:?}");
    String::from_utf8(output.stderr).expect("UTF-8")
}

/// Returns to the backup, and does `work` on it as a release without a log would: it leaves no entry and no
/// receipt.
async fn work_without_log(node: &mut Node, work: impl AsyncFnOnce(&Node)) {
    wait_until_logged(node).await;
    replace_store(node, "backup");
    let [log, aside] = [DEFAULT_LOG_DIR, "aside"].map(|name| node.scratch_dir().join(name));
    fs::rename(&log, &aside).expect("moved");
    node.start_and_wait().await;
    work(node).await;
    assert!(node.stop().await.success());
    fs::remove_dir_all(&log).expect("removed");
    fs::rename(&aside, &log).expect("moved");

    let audit = embedded::ReadOnlyStore::open(&node.data_dir()).expect("the store").scan(Table::Audit, None);
    let receipts = audit.expect("rows").into_iter().filter(|row| is_log_row(Table::Audit, &row.partition));
    let backup = embedded::ReadOnlyStore::open(&node.scratch_dir().join("backup")).expect("the backup");
    let kept = backup.scan(Table::Audit, None).expect("rows");
    let added = receipts.filter(|row| kept.iter().all(|old| old.clustering != row.clustering));
    delete_audit_rows(node, added).await;
}

async fn delete_audit_rows(node: &Node, found: impl Iterator<Item = embedded::ScannedRow>) {
    let mutations = found
        .map(|row| Mutation::Delete {
            table: Table::Audit,
            partition: row.partition,
            clustering: row.clustering,
            timestamp: row.timestamp + 1,
        })
        .collect();
    let rows = embedded::open(embedded::Options::new(node.data_dir())).expect("the store");
    rows.write(Batch { mutations }).await.expect("written");
    rows.close();
}

#[tokio::test]
async fn a_leftover_log_repeats_its_erasures_and_keeps_the_stores_configuration_and_holds() {
    let mut node = NodePlan::new().at_level_6().start().await;
    apply(&node, &key_table('a')).await;
    let erased = closed_chat(&node, "quokka").await.0.session;
    let other = closed_chat(&node, "wombat").await.0.session;
    back_up(&mut node, "backup").await;
    apply(&node, &key_table('b')).await;
    apply(&node, &(key_table('b') + "[storage]\nlevel = 7\n")).await;
    place_hold(&node, &other).await;
    erase_contact(&node, &erased).await;

    let (mut own_config, mut own_hold) = Default::default();
    work_without_log(&mut node, async |node| {
        apply(node, &(key_table('a') + &key_table('c'))).await;
        (own_config, own_hold) = (config(node).await, place_hold(node, &other).await);
    })
    .await;
    copy(&node.data_dir(), &node.scratch_dir().join("second"));
    node.spawn();
    assert!(!node.wait_for_exit().await.success() && node.log().contains("run `holdfast store restore`"));
    let warnings = restore(&node).await;
    assert!(warnings.contains("key.a") && !warnings.contains("key.c"), "{warnings}");
    assert!(warnings.contains("holds and erasure requests that conflict with the store's: 1"), "{warnings}");
    restore(&node).await;
    node.start_and_wait().await;
    assert_eq!(config(&node).await, own_config);
    assert_eq!(get(&node, "admin/holds").await.ok_json()["holds"][0]["id"], own_hold);
    assert_eq!(get(&node, &format!("records/{erased}")).await.status, 410);

    // The backup from before the second upgrade gets the later changes, but not the abandoned ones.
    apply(&node, &key_table('c')).await;
    let later = config(&node).await;
    wait_until_logged(&node).await;
    replace_store(&mut node, "second");
    restore(&node).await;
    node.start_and_wait().await;
    assert_eq!(config(&node).await, later);
    assert_eq!(get(&node, "admin/holds").await.ok_json()["holds"][0]["id"], own_hold);
}

#[tokio::test]
async fn a_leftover_log_adds_no_configuration_to_a_store_that_has_only_had_conversations() {
    let mut node = NodePlan::new().at_level_6().start().await;
    let own_config = config(&node).await;
    back_up(&mut node, "backup").await;
    apply(&node, &key_table('b')).await;
    let abandoned = config(&node).await;
    work_without_log(&mut node, async |node| drop(closed_chat(node, "quokka").await)).await;
    restore(&node).await;
    node.start_and_wait().await;
    assert_eq!(config(&node).await, own_config);

    // The backup itself was never in use, so the log continues it.
    replace_store(&mut node, "backup");
    restore(&node).await;
    node.start_and_wait().await;
    assert_eq!(config(&node).await, abandoned);
}

#[tokio::test]
async fn neither_an_offline_command_nor_an_earlier_run_makes_a_backup_look_used() {
    let mut node = crate::encryption::with_encryption(NodePlan::new()).start().await;
    apply(&node, &key_table('a')).await;
    back_up(&mut node, "backup").await;
    apply(&node, &key_table('b')).await;
    apply(&node, &key_table('c')).await;
    let latest = config(&node).await;
    wait_until_logged(&node).await;
    replace_store(&mut node, "backup");

    // The heartbeat of so recent a backup would explain any use.
    let audit = embedded::ReadOnlyStore::open(&node.data_dir()).expect("the store").scan(Table::Audit, None);
    let heartbeats = audit.expect("rows").into_iter().filter(|row| row.partition == "decisions");
    delete_audit_rows(&node, heartbeats).await;

    let listed = node.run_cli(&["store", "encryption", "list", "--data", "data"]).await;
    assert!(listed.status.success(), "{listed:?}");
    for run in ["first", "second"] {
        let warnings = restore(&node).await;
        assert!(!warnings.contains("was in use"), "{run}: {warnings}");
    }
    node.start_and_wait().await;
    assert_eq!(config(&node).await, latest);
}

#[tokio::test]
async fn a_leftover_log_does_not_block_the_second_upgrade_from_level_2() {
    let plan = NodePlan::new().unpack("tests/released/format-2-fd73bb3/data.tar.gz");
    copy(&plan.data_dir(), &plan.data_dir().with_file_name("backup"));
    let mut node = plan.upgraded().start().await;
    let own_config = config(&node).await;
    let tag = node.ops_request("GET", "/v1/config").send().await.etag;
    let changed = format!("{own_config}\n{}", key_table('b'));
    node.ops_request("PUT", "/v1/config").header("if-match", &tag).text(changed).send().await.ok_json();
    let session = get(&node, "records").await.ok_json()["records"][0]["session"].take();
    let body = json!({"session": session, "reference": "case-1", "confirmed_count": 1});
    until("the contact backfill", || async {
        Some(post(&node, "admin/erasures", body.clone()).await).filter(|response| response.status != 409)
    })
    .await
    .ok_json();
    wait_until_logged(&node).await;

    replace_store(&mut node, "backup");
    restore(&node).await;
    assert!(node.run_cli(&["store", "upgrade", "--data", "data"]).await.status.success());
    node.start_and_wait().await;
    assert_eq!(config(&node).await, own_config);
    assert_eq!(get(&node, &format!("records/{}", session.as_str().unwrap())).await.status, 410);
}

#[tokio::test]
async fn a_restore_warns_if_nodes_without_a_log_could_run_since_the_backup() {
    for (plan, expects_warning) in [(NodePlan::new().at_level_6(), true), (NodePlan::new(), false)] {
        let mut node = plan.start().await;
        apply(&node, &key_table('a')).await;
        wait_until_logged(&node).await;
        assert!(node.stop().await.success());
        let warnings = restore(&node).await;
        assert_eq!(warnings.contains("could run without a decision log"), expects_warning, "{warnings}");
    }
}
