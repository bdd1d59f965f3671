//! Settings that do not fit the store, and the commands for keys.

use std::fs;
use std::future::ready;
use std::os::unix::fs::PermissionsExt as _;

use bytes::Bytes;
use holdfast_store::rows::contract::{put, whole_partition};
use holdfast_store::rows::embedded::{self, Options};
use holdfast_store::rows::{Batch, Mutation, Row, Rows as _, Table};
use holdfast_testkit::node::Node as Process;

use super::{configure, key, with_encryption};
use crate::restore::expect_command;
use crate::restore::story::{chat_with_message, get};
use crate::support::Node;
use crate::support::customer::texts;
use crate::support::http::http_request;
use crate::support::node::{NodePlan, holdfast, run};
use crate::support::wait::until;

fn key_name(number: u8) -> String {
    format!("file:{}", key(number).fingerprint())
}

/// Applies mutations, and returns the cluster row and the key row. A start writes one of them first.
async fn cluster_and_key_rows(node: &Node, mutations: Vec<Mutation>) -> Vec<Row> {
    let store = embedded::open(Options::new(node.data_dir())).expect("the store");
    let mut rows = Vec::new();
    store.write(Batch { mutations }).await.expect("written");
    for partition in ["cluster", "encryption"] {
        rows.extend(
            store.read(whole_partition(Table::Cluster, &Bytes::from(partition))).await.expect("read").rows,
        );
    }
    store.close();
    rows
}

async fn fails_to_start(node: &mut Node, settings: &str, code: i32, expected: &str) {
    let before = cluster_and_key_rows(node, Vec::new()).await;
    let logged = node.log().len();
    configure(node.scratch_dir(), settings);
    node.spawn();
    assert_eq!(node.wait_for_exit().await.code(), Some(code), "{settings}");
    assert!(node.log()[logged..].contains(expected), "{settings}");
    assert_eq!(cluster_and_key_rows(node, Vec::new()).await, before);
}

#[tokio::test]
async fn an_encrypted_store_does_not_open_without_its_key() {
    let mut node = with_encryption(NodePlan::new()).start().await;
    node.stop().await;
    fs::write(node.scratch_dir().join("bad.key"), "hunter22").unwrap();
    for (settings, expected) in [
        ("", key_name(1).as_str()),
        (
            "encryption.key_file = 'bad.key'",
            "bad.key is not a key; it must contain 32 random bytes in Base64",
        ),
        ("encryption.key_file = 'absent.key'", "absent.key cannot be read"),
        ("encryption.key_file = '2.key'", key_name(1).as_str()),
    ] {
        fails_to_start(&mut node, settings, 2, expected).await;
    }
    assert!(!node.log().contains("hunter22"));
    expect_command(&node, "store restore --without-log", 2, &key_name(1)).await;
    expect_command(&node, "doctor", 1, "refuse encryption_keys").await;
    cluster_and_key_rows(
        &node,
        vec![Mutation::DeletePartition { table: Table::Cluster, partition: "encryption".into() }],
    )
    .await;
    fails_to_start(&mut node, "encryption.key_file = '1.key'", 1, "its key row is missing").await;
}

#[tokio::test]
async fn a_plain_store_rejects_a_key_and_ignores_a_stray_key_row() {
    let plan = with_encryption(NodePlan::new());
    configure(&plan.data_dir().with_file_name(""), "");
    let mut node = plan.start().await;
    node.stop().await;
    assert_eq!(cluster_and_key_rows(&node, Vec::new()).await.len(), 1);
    cluster_and_key_rows(&node, vec![put(Table::Cluster, &Bytes::from("encryption"), b"", b"stray")]).await;
    fails_to_start(&mut node, "encryption.key_file = '1.key'", 2, "holdfast store copy").await;
    configure(node.scratch_dir(), "");
    // An installation may already have a variable of its own with such a name.
    let mut serve = holdfast();
    serve
        .args(["serve", "--data", "data"])
        .current_dir(node.scratch_dir())
        .env("HOLDFAST_ENCRYPTION_KEY", "own");
    let mut process = Process::new(serve, node.scratch_dir().join("log"));
    process.spawn().unwrap();
    wait_for_readiness(&process, "ready").await;
}

async fn wait_for_readiness(process: &Process, expected: &str) {
    let url = format!("http://{}/readyz", process.listeners.ops);
    until(expected, || async {
        let response = http_request("GET", &url).try_send().await?;
        (response.text.contains(expected) && (response.status == 200) == (expected == "ready")).then_some(())
    })
    .await;
}

#[tokio::test]
async fn a_mistake_in_the_settings_creates_no_plain_store() {
    let plan = with_encryption(NodePlan::new());
    let home = plan.data_dir().with_file_name("");
    let serve = |settings: &str, (variable, value): (&str, &str)| {
        configure(&home, settings);
        let mut serve = holdfast();
        serve.args(["serve", "--data", "data"]).current_dir(&home).env(variable, value);
        let mut process = Process::new(serve, home.join("log"));
        process.spawn().expect("the binary starts");
        process
    };
    let files = [
        "[encryption]",
        "encrytion.key_file = '1.key'",
        "encryption.keyfile = '1.key'",
        "encryption.key_file = ''",
        "encryption.check_interval = '1m'",
        "encryption = {key_file = '1.key', check_interval = '0s'}",
        "encryption.vault.key = 'chat'",
        "encryption.vault.role = 'chat'",
        "encryption.vault = {url = 'http://vault.invalid', key = 'chat', token_file = 'absent'}",
    ];
    let variables = [
        "HOLDFAST_ENCRYPTION_KEY_FILE",
        "HOLDFAST_ENCRYPTION__KEY",
        "HOLDFST_ENCRYPTION__KEY_FILE",
        "holdfast_encryption__vault__url",
        "HOLDFAST_STORE__ENCRPYTION__KEY_FILE",
        "HOLDFAST_VAULT__URL",
        "HOLDFAST_ENCRYPT",
    ];
    for (settings, variable) in
        files.map(|text| (text, "UNUSED")).into_iter().chain(variables.map(|name| ("", name)))
    {
        let mut process = serve(settings, (variable, "1.key"));
        let status = until("the exit", || ready(process.exit_status().expect("it was started"))).await;
        assert_eq!(status.code(), Some(2), "{settings} {variable}");
    }

    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("http://{}", listener.local_addr().unwrap());
    let vault = axum::Router::new().fallback(|_: Bytes| ready(axum::http::StatusCode::FORBIDDEN));
    let waiting = serve(
        "encryption.vault = {key = 'chat', token_file = '1.key'}",
        ("HOLDFAST_ENCRYPTION__VAULT__URL", &url),
    );
    tokio::select! {
        () = wait_for_readiness(&waiting, "403 Forbidden") => {}
        ended = axum::serve(listener, vault).into_future() => panic!("{ended:?}"),
    }
    drop(waiting);
    expect_command(&with_encryption(plan).start().await, "store status", 0, "Encryption at rest:       on")
        .await;
}

#[tokio::test]
async fn keys_are_rotated_and_audited() {
    let mut node = with_encryption(NodePlan::new()).start().await;
    let (customer, _) = chat_with_message(&node, "support", "quokka").await;
    expect_command(&node, "doctor", 0, "warn   encryption_keys").await;
    node.stop().await;
    for number in [2, 2, 3, 4] {
        expect_command(&node, &format!("store encryption add --key-file {number}.key"), 0, &key_name(number))
            .await;
    }
    expect_command(&node, "store encryption add --key-file 5.key", 2, "at most 4 keys").await;
    let remove = format!("store encryption remove {}", key_name(1));
    expect_command(&node, &remove, 2, "switch to another key").await;
    configure(node.scratch_dir(), "encryption.key_file = '2.key'");
    expect_command(&node, &remove, 0, "Keep the removed key").await;
    expect_command(&node, &remove, 2, "no such key").await;
    expect_command(&node, "store encryption list --data data", 0, &format!("{} (used", key_name(2))).await;
    fails_to_start(&mut node, "encryption.key_file = '1.key'", 2, &key_name(3)).await;

    configure(node.scratch_dir(), "encryption.key_file = '3.key'");
    node.start_and_wait().await;
    assert!(texts(&customer.events().await).concat().contains("quokka"));
    expect_command(&node, "doctor", 0, "3 keys open it").await;
    let audit = get(&node, "admin/audit").await.text;
    for action in ["encryption_key_add", "encryption_key_remove", "encryption_keys_list"] {
        assert!(audit.contains(action), "{action}: {audit}");
    }
}

#[tokio::test]
async fn init_writes_a_private_key_and_its_setting() {
    let home = tempfile::tempdir().unwrap();
    fs::write(home.path().join("password"), "a long enough password").unwrap();
    for (line, expected) in [
        ("init new --encrypt --password-file password", "Back up encryption.key"),
        ("init plain --encryption-key --password-file password", "Conversations are not encrypted"),
        ("doctor --config new/holdfast.toml", "the first start creates an encrypted store"),
    ] {
        let mut command = holdfast();
        command.args(line.split(' ')).current_dir(home.path());
        let output = run(command).await;
        assert!(String::from_utf8_lossy(&output.stdout).contains(expected), "{output:?}");
    }
    assert_eq!(
        home.path().join("new/encryption.key").metadata().unwrap().permissions().mode() & 0o777,
        0o600
    );
}
