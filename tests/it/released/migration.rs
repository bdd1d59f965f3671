//! `holdfast store upgrade`, and the migration at a node's start.

use std::path::{Path, PathBuf};

use bytes::Bytes;
use holdfast_config::center::version::VersionRow;
use holdfast_config_store::versions::{self, PARTITION};
use holdfast_store::reading;
use holdfast_store::rows::embedded::{self, Options};
use holdfast_store::rows::{Rows as _, Table};
use serde_json::{Value, json};

use super::story::{decision_log_path, extract, plan, read, releases, restore, saved_values, store_command};
use super::{DATA_ARCHIVE, unpack};
use crate::support::node::{self, API_KEY, NodePlan, center};
use crate::support::wait::until;
use crate::support::{Agent, Customer, Node};

fn release(name: &str) -> PathBuf {
    releases().into_iter().find(|folder| folder.ends_with(name)).expect("its folder")
}

/// Whether it succeeded, and its output followed by its errors.
async fn upgrade(data: &Path, options: &[&str]) -> (bool, String) {
    let output = node::run(store_command(data, &[&["upgrade"], options].concat(), &[])).await;
    (output.status.success(), String::from_utf8([output.stdout, output.stderr].concat()).expect("UTF-8"))
}

async fn get(node: &Node, path: &str) -> Value {
    Agent::with_token(node, API_KEY).request("GET", path).send().await.ok_json()
}

async fn sources(node: &Node) -> Vec<Value> {
    let versions = get(node, "/v1/admin/config/versions").await;
    versions["versions"].as_array().expect("a list").iter().map(|it| it["source"].clone()).collect()
}

/// Stops the node, and stores its configuration versions as a release of this level did.
async fn downgrade_config(node: &mut Node, level: u32) {
    assert!(node.stop().await.success());
    let rows = embedded::open(Options::new(node.data_dir())).expect("the store");
    let all =
        reading::partition(&*rows, Table::Config, PARTITION.into(), Bytes::new()).await.expect("versions");
    for (version, row) in (1..).zip(all) {
        let text = versions::text(&*rows, version, level).await.expect("read").expect("a text");
        let old = match level {
            1 => text,
            2 => format!("needs-a-later-release-of-holdfast = 2\n{text}"),
            _ => VersionRow { level, ..VersionRow::from_stored(&row.value).expect("a row") }.to_stored(),
        };
        let key = (Bytes::from_static(PARTITION), row.clustering);
        rows.compare_and_set(Table::Config, key, Some(row.value), old.into()).await.expect("written");
    }
    rows.close();
}

#[tokio::test]
async fn a_store_without_contacts_waits_for_the_command_which_can_set_their_rules() {
    let folder = release("39955e8");
    let plan = plan(&folder).without_center();
    let data = plan.data_dir();
    unpack(&folder, &data);
    let (is_done, output) = upgrade(&data, &["--dry-run"]).await;
    // The sixth conversation began just before the kill, and is not listed yet.
    assert!(is_done && output.contains("at level 1") && output.contains("not be indexed: 5"), "{output}");

    let mut node = plan.build();
    node.spawn();
    assert_eq!(node.wait_for_exit().await.code(), Some(1));
    assert!(node.log().contains("run `holdfast store upgrade`"), "{}", node.log());

    let file = data.with_file_name("new.toml");
    let options = ["--center", file.to_str().unwrap()];
    std::fs::write(&file, read(&folder, "center-2.toml") + "[storage]\nlevel = 7\n").unwrap();
    let (is_done, output) = upgrade(&data, &options).await;
    assert!(!is_done && output.contains("apply it after the upgrade"), "{output}");
    let ignored = "[contacts]\nignore = [\"cora@example.com\"]\n";
    std::fs::write(&file, read(&folder, "center-2.toml") + ignored).unwrap();
    let (is_done, output) = upgrade(&data, &options).await;
    assert!(is_done && output.contains("statistics rebuild"), "{output}");
    assert_eq!(upgrade(&data, &options).await, (true, "The store needs no migration.\n".to_owned()));

    node.start_and_wait().await;
    assert_eq!(node.ops_request("GET", "/v1/admin/store").send().await.ok_json()["level"], 6);
    assert_eq!(sources(&node).await.len(), 3);
    let finished = || std::future::ready(node.log().contains("contact backfill has finished").then_some(()));
    until("the backfill", finished).await;
    let record = get(&node, &format!("/v1/records/{}", saved_values(&folder)["s"].as_str().unwrap())).await;
    assert_eq!(record["contact"]["email"], "cora@example.com");
    assert_eq!(get(&node, "/v1/contacts?q=cora@example.com").await["contacts"], json!([]));
}

#[tokio::test]
async fn doctor_fails_on_a_store_that_a_node_cannot_migrate_by_itself() {
    for (name, code) in [("39955e8", 1), ("format-2-fd73bb3", 1), ("format-5", 0)] {
        let folder = release(name);
        let plan = plan(&folder);
        unpack(&folder, &plan.data_dir());
        let mut doctor = node::holdfast();
        doctor.arg("doctor").arg("--data").arg(plan.data_dir());
        doctor.env("HOLDFAST_DECISION_LOG__URL", decision_log_path(&plan.data_dir()));
        let output = node::run(doctor).await;
        let text = String::from_utf8_lossy(&output.stdout);
        assert_eq!(output.status.code(), Some(code), "{name}: {text}");
        assert_eq!(text.contains("run `holdfast store upgrade`"), code == 1, "{name}: {text}");
    }
}

#[tokio::test]
async fn text_that_the_first_release_stored_unmasked_does_not_become_searchable() {
    let unmasked = center().replace("[service.support]\n", "[service.support]\nmasks = []\n");
    let mut node = NodePlan::new().center(&unmasked).start().await;
    let (card, iban) = ("4111111111111111", "DE89370400440532013000");
    let body = json!({"service": "support", "data": {"customer.card": card}});
    let customer = Customer::create_with(&node, &body).await;
    customer.send("m1", &format!("Charge {card} or {iban} for the marzipan")).await.ok_json();
    customer.request("POST", "/close").json(&json!({})).send().await.ok_json();
    let found = async |node: &Node, query: &str| {
        let page =
            Agent::with_token(node, API_KEY).request("GET", &format!("/v1/records?{query}")).send().await;
        page.text.contains(&customer.session).then_some(page.text)
    };
    let queries = [format!("q={card}"), format!("q={iban}"), format!("data.customer.card={card}")];
    for query in &queries {
        until("what a service chose not to mask", || found(&node, query)).await;
    }

    downgrade_config(&mut node, 1).await;
    std::fs::remove_dir_all(node.data_dir().join("search")).unwrap();
    assert!(upgrade(&node.data_dir(), &[]).await.0);
    node.start_and_wait().await;
    let page: Value = until("the backfill", || found(&node, "q=marzipan")).await.parse().unwrap();
    let snippets = page["records"][0]["snippets"].to_string();
    assert!(snippets.contains("marzipan") && !snippets.contains(card) && !snippets.contains(iban), "{page}");
    for query in &queries {
        assert_eq!(found(&node, query).await, None, "{query}");
    }
}

#[tokio::test]
async fn a_literal_secret_that_would_become_a_reference_stops_the_migration() {
    let text = center().replace("[service.support]\n", "[service.support]\nidentity_key = \"file:key\"\n");
    let plan = NodePlan::new().center(&text);
    let secrets = plan.data_dir().with_file_name("secrets");
    std::fs::create_dir(&secrets).unwrap();
    std::fs::write(secrets.join("key"), "k".repeat(40)).unwrap();
    let mut node = plan.env("HOLDFAST_SECRETS__DIRECTORY", secrets.to_str().unwrap()).start().await;
    downgrade_config(&mut node, 2).await;
    for options in [&["--dry-run"][..], &[]] {
        let (is_done, output) = upgrade(&node.data_dir(), options).await;
        assert!(!is_done && output.contains("service.support.identity_key"), "{output}");
    }
}

#[tokio::test]
async fn the_migration_happens_once_and_keeps_the_warning_about_overwritten_changes() {
    let mut node = Node::start().await;
    let edits =
        json!({"edits": [{"section": "unit", "name": "extra", "create": true, "set": {"title": "Extra"}}]});
    let edit =
        Agent::with_token(&node, API_KEY).request("POST", "/v1/admin/config/changes").header("if-match", "1");
    edit.json(&edits).send().await.ok_json();
    let file = node.ops_request("PUT", "/v1/config?force=changes").header("if-match", "\"2\"").text(center());
    file.send().await.ok_json();
    let (is_done, output) = upgrade(&node.data_dir(), &[]).await;
    assert!(!is_done, "a running node has the store: {output}");

    downgrade_config(&mut node, 5).await;
    node.start_and_wait().await;
    node.kill();
    node.start_and_wait().await;
    assert_eq!(sources(&node).await, ["upgrade", "apply", "console", "seed"]);
    let migrated = get(&node, "/v1/admin/config/versions/4").await;
    assert_eq!(migrated["change_count"], 0);
    assert_eq!(migrated["overwritten"]["versions"][0]["version"], 2, "{migrated}");
}

#[tokio::test]
async fn a_backup_from_before_the_migration_gets_it_from_the_decision_log() {
    let folder = release("format-5");
    let plan = plan(&folder);
    let data = plan.data_dir();
    unpack(&folder, &data);
    assert!(upgrade(&data, &[]).await.0);
    std::fs::remove_dir_all(&data).unwrap();
    extract(&folder.join(DATA_ARCHIVE), &data);
    assert!(decision_log_path(&data).exists());
    let (is_done, output) = upgrade(&data, &[]).await;
    assert!(!is_done && output.contains("holdfast store restore"), "{output}");
    restore(&data, &[]).await;
    assert_eq!(upgrade(&data, &[]).await, (true, "The store needs no migration.\n".to_owned()));
}
