//! Restores and copies of the embedded store, the decision log, `store verify` and key rotation.

mod abandoned;
mod continuation;
mod copy;
pub mod copy_story;
mod formats;
mod keys;
mod log;
mod removals;
pub mod story;
mod unordered;
mod verify;

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use holdfast_provider_simulator::Simulator;
use serde_json::json;

use self::log::{entries, wait_until_logged};
use self::story::{BackupRound, chat_with_message, closed_chat, erase_contact, get, place_hold, post};
use crate::api::outbound::smtp_server;
use crate::support::node::{API_KEY, NodePlan, center, holdfast, run};
use crate::support::wait::until;
use crate::support::{self, Agent, Node};

const LOG_VARIABLE: &str = "HOLDFAST_DECISION_LOG__URL";
/// Beside the node's data directory.
const LOG_DIR: &str = "decisions";

pub async fn expect_command(node: &Node, line: &str, code: i32, expected: &str) {
    let mut command = holdfast();
    command.args(line.split(' ')).current_dir(node.scratch_dir()).env(LOG_VARIABLE, LOG_DIR);
    command
        .env("HOLDFAST_STORE__DIRECTORY", node.data_dir())
        .env("HOLDFAST_OPS_URL", node.ops_url())
        .env("HOLDFAST_KEY", API_KEY);
    let output = run(command).await;
    let text = String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned();
    assert!(
        output.status.code() == Some(code) && text.contains(expected),
        "{line}: {}\n{text}",
        output.status
    );
}

fn copy(from: &Path, to: &Path) {
    assert!(Command::new("cp").arg("-a").args([from, to]).status().expect("cp runs").success());
}

async fn back_up(node: &mut Node, name: &str) {
    assert!(node.stop().await.success());
    copy(&node.data_dir(), &node.scratch_dir().join(name));
    node.start_and_wait().await;
}

/// Kills the node, and replaces its store.
fn replace_store(node: &mut Node, name: &str) {
    node.kill();
    fs::remove_dir_all(node.data_dir()).expect("removed");
    copy(&node.scratch_dir().join(name), &node.data_dir());
}

async fn restore(node: &mut Node, name: &str) {
    replace_store(node, name);
    expect_command(node, "store restore", 0, "All staff are signed out").await;
    node.start_and_wait().await;
}

async fn has_metric(node: &Node, line: &str) -> bool {
    node.ops_request("GET", "/metrics").send().await.text.lines().any(|found| found == line)
}

/// The greatest path below a directory: in a log, its newest entry.
fn newest_entry(path: &Path) -> PathBuf {
    let Ok(entries) = fs::read_dir(path) else { return path.to_owned() };
    newest_entry(&entries.flatten().map(|entry| entry.path()).max().expect("an entry"))
}

#[tokio::test]
async fn successive_restores_undo_no_decision() {
    restore_repeatedly(|plan| plan).await;
}

#[tokio::test]
async fn successive_restores_of_an_encrypted_store_undo_no_decision() {
    restore_repeatedly(crate::encryption::with_encryption).await;
}

async fn restore_repeatedly(configure: fn(NodePlan) -> NodePlan) {
    let simulator = Simulator::start(0, 1).await.expect("a simulator");
    let mut node = configure(story::plan(&simulator, Path::new(LOG_DIR))).start().await;
    simulator.set_nodes(&[node.public_url()]).expect("connected");
    let mut rounds = Vec::new();
    for (number, backup) in ["first", "second"].into_iter().enumerate() {
        rounds.push(BackupRound::before_backup(&node, &simulator, number).await);
        back_up(&mut node, backup).await;
        rounds[number].decide_after_backup(&node).await;
        restore(&mut node, backup).await;
        for round in &rounds {
            round.check_restored(&node).await;
        }
        let verify = expect_command(&node, "store verify", 0, "0 with remnants, 0 damaged");
        rounds[number]
            .check_deliveries(&node, verify, expect_command(&node, "store release", 0, "running"))
            .await;
    }

    // The older backup also gets what was decided after the first restore, and the command can be repeated.
    replace_store(&mut node, "first");
    expect_command(&node, "store restore", 0, "").await;
    expect_command(&node, "store restore", 0, "").await;
    node.start_and_wait().await;
    rounds[0].check_restored(&node).await;
    assert!(!node.ops_request("GET", "/v1/config").send().await.text.contains("key.crm"));
}

#[tokio::test]
async fn a_backup_does_not_start_until_its_log_is_replayed_or_abandoned() {
    let mut node =
        NodePlan::new().env(LOG_VARIABLE, LOG_DIR).env("HOLDFAST_SEARCH__DIRECTORY", "index").start().await;
    let (customer, _) = chat_with_message(&node, "support", "quokka").await;
    let agent = Agent::sign_in(&node, "ann").await;
    back_up(&mut node, "backup").await;
    closed_chat(&node, "wombat").await;
    until("the index", || async {
        (get(&node, "records?q=belongs").await.json()["total"] == 2).then_some(())
    })
    .await;
    replace_store(&mut node, "backup");
    node.spawn();
    assert!(!node.wait_for_exit().await.success());
    assert!(node.log().contains("run `holdfast store restore`"), "{}", node.log());
    expect_command(&node, "doctor", 1, "run `holdfast store restore`").await;

    fs::write(newest_entry(&node.scratch_dir().join(LOG_DIR)), "truncated").unwrap();
    expect_command(&node, "store restore", 1, "is damaged").await;
    fs::remove_dir_all(node.scratch_dir().join(LOG_DIR)).unwrap();
    expect_command(&node, "doctor", 1, "is missing or empty").await;
    expect_command(&node, "store restore", 1, "does not exist").await;
    fs::create_dir(node.scratch_dir().join(LOG_DIR)).unwrap();
    expect_command(&node, "store restore", 1, "no entry of this store").await;
    expect_command(&node, "store restore --without-log", 0, "signed out").await;
    node.start_and_wait().await;

    expect_command(&node, "doctor", 0, "ok     decision_log").await;
    assert_eq!(agent.request("GET", "/v1/agents/me").send().await.status, 401);
    customer.send("m2", "my token still works").await.ok_json();
    post(&node, "admin/retention/passes", json!({})).await.ok_json();
    until("the new index", || async {
        (get(&node, "records?q=quokka").await.json()["total"] == 1).then_some(())
    })
    .await;
    assert_eq!(get(&node, "records?q=belongs").await.ok_json()["total"], 1);
    assert!(has_metric(&node, "holdfast_restore_held 1").await);
    assert_eq!(get(&node, "admin/retention").await.ok_json()["pass_requested"], true);
    expect_command(&node, "store release", 0, "running").await;
    until("the pass", || async {
        (get(&node, "admin/retention").await.ok_json()["pass_requested"] == false).then_some(())
    })
    .await;
}

#[tokio::test]
async fn a_recovered_log_repeats_the_erasures_that_an_earlier_restore_abandoned() {
    let mut node = NodePlan::new().env(LOG_VARIABLE, LOG_DIR).start().await;
    let erased = closed_chat(&node, "quokka").await.0.session;
    back_up(&mut node, "backup").await;
    erase_contact(&node, &erased).await;
    wait_until_logged(&node).await;
    replace_store(&mut node, "backup");
    expect_command(&node, "store restore --without-log", 0, "signed out").await;
    node.start_and_wait().await;
    expect_command(&node, "store release", 0, "running").await;
    let tag = node.ops_request("GET", "/v1/config").send().await.etag;
    let longer = center() + &"\n# A comment.".repeat(2_000);
    node.ops_request("PUT", "/v1/config").header("if-match", &tag).text(longer).send().await.ok_json();
    wait_until_logged(&node).await;

    // Without the configuration's text, the first run fails after it has written rows back.
    replace_store(&mut node, "backup");
    let logged = entries(&node.scratch_dir().join(LOG_DIR));
    let largest = logged.into_iter().max_by_key(|path| path.metadata().unwrap().len()).unwrap();
    let aside = node.scratch_dir().join("aside");
    fs::rename(&largest, &aside).unwrap();
    expect_command(&node, "store restore", 1, "newest configuration cannot be read").await;
    fs::rename(&aside, &largest).unwrap();
    expect_command(&node, "store restore", 0, "signed out").await;
    node.start_and_wait().await;
    assert_eq!(get(&node, &format!("records/{erased}")).await.status, 410);
}

#[tokio::test]
async fn decisions_are_accepted_while_the_log_is_unavailable_and_logged_afterward() {
    let mut node = NodePlan::new().env(LOG_VARIABLE, LOG_DIR).start().await;
    let (customer, _) = chat_with_message(&node, "support", "quokka").await;
    back_up(&mut node, "backup").await;
    let log = node.scratch_dir().join(LOG_DIR);
    fs::remove_dir_all(&log).unwrap();
    fs::write(&log, "not a directory").unwrap();
    let placed = place_hold(&node, &customer.session).await;
    assert!(has_metric(&node, "holdfast_decisions_pending 1").await);
    fs::remove_file(&log).unwrap();
    until("the retry", || async { has_metric(&node, "holdfast_decisions_pending 0").await.then_some(()) })
        .await;

    replace_store(&mut node, "backup");
    expect_command(&node, "store restore --incomplete-log", 0, "rows written back: 1").await;
    node.start_and_wait().await;
    assert_eq!(get(&node, "admin/holds").await.ok_json()["holds"][0]["id"], placed);
}

#[tokio::test]
async fn a_migrated_store_logs_its_holds_and_records_backups() {
    let node = NodePlan::new().at_level_6().env(LOG_VARIABLE, LOG_DIR).start().await;
    let (customer, _) = chat_with_message(&node, "support", "quokka").await;
    let kept = place_hold(&node, &customer.session).await;
    let released = place_hold(&node, &customer.session).await;
    let new = place_hold(&node, &customer.session).await;
    node.ops_request("DELETE", &format!("/v1/admin/holds/{released}")).send().await.ok_json();
    let holds = get(&node, "admin/holds").await.ok_json()["holds"].take();
    assert_eq!(json!([holds[0]["id"], holds[1]["id"], holds[2]]), json!([new, kept, null]));
    assert!(newest_entry(&node.scratch_dir().join(LOG_DIR)).is_file());
    let never = "holdfast_store_maintenance_timestamp_seconds{task=\"backup\"} 0";
    assert!(has_metric(&node, never).await);
    expect_command(&node, "store record backup", 0, "Last recorded backup:     20").await;
    assert!(!has_metric(&node, never).await);
}
