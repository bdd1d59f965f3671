//! Tests a node on a restrictive host, which has a low open-file limit or directories that may be traversed
//! but not read.

use std::os::unix::fs::{PermissionsExt as _, chown};
use std::os::unix::process::CommandExt as _;
use std::path::Path;
use std::process::Command;

use holdfast::node::addresses::{self, Addresses};
use holdfast_testkit::node::Node;
use tokio::net::TcpStream;

use crate::support::http::ask;
use crate::support::node::holdfast;
use crate::support::wait::until;

/// Runs `command` as a demo node on `data`, and waits until it is ready.
async fn start(mut command: Command, data: &Path) -> (Node, Addresses) {
    command.args(["serve", "--demo", "--data"]).arg(data);
    let mut node = Node::new(command, data.with_extension("log"));
    node.spawn().expect("it starts");
    let ready = until("the node to be ready", || {
        assert!(node.exit_status().expect("it runs").is_none(), "the node ended");
        std::future::ready(addresses::read(data))
    });
    let addresses = ready.await;
    (node, addresses)
}

#[tokio::test]
async fn the_demo_starts_without_warnings() {
    let folder = tempfile::tempdir().expect("a folder");
    let mut command = Command::new("sh");
    command.args(["-c", "ulimit -n 1024 && exec \"$0\" \"$@\""]).arg(holdfast().get_program());
    command.env_clear();
    let _node = start(command, &folder.path().join("data")).await;
    let log = std::fs::read_to_string(folder.path().join("data.log")).expect("a log");
    assert!(log.contains("starting the node") && !log.contains("WARN"), "{log}");
}

#[tokio::test]
async fn with_few_open_files_clients_get_a_clear_error_and_probes_succeed() {
    let folder = tempfile::tempdir().expect("a folder");
    let mut command = Command::new("sh");
    let few = "ulimit -Sn 64 && ulimit -Hn 512 && exec \"$0\" \"$@\"";
    command.args(["-c", few]).arg(holdfast().get_program());
    let node = start(command, &folder.path().join("data")).await;
    let public = node.1.public.trim_start_matches("http://");
    let mut idle = Vec::new();
    for _ in 0..600 {
        idle.push(TcpStream::connect(public).await.expect("connected"));
    }
    let metrics = ask("GET", &format!("{}/metrics", node.1.ops)).send().await;
    assert!(metrics.text.contains("process_max_fds 512"), "the soft limit was raised: {}", metrics.text);
    for probe in ["livez", "readyz"] {
        assert_eq!(ask("GET", &format!("{}/{probe}", node.1.ops)).send().await.status, 200);
    }
    until("a clear rejection", || async {
        ask("GET", &node.1.public)
            .maybe()
            .await
            .filter(|response| response.status == 503 && response.code() == "connections")
    })
    .await;
}

#[tokio::test]
async fn a_store_is_created_below_an_execute_only_directory() {
    const NOBODY: u32 = 65_534;
    if !rustix::process::geteuid().is_root() {
        eprintln!("\n!!! SKIPPED: needs root, to start a node as somebody else\n");
        return;
    }
    let above = tempfile::tempdir().expect("a folder");
    std::fs::set_permissions(above.path(), std::fs::Permissions::from_mode(0o711)).expect("set");
    let data = above.path().join("data");
    std::fs::create_dir(&data).expect("made");
    chown(&data, Some(NOBODY), Some(NOBODY)).expect("chown");
    let mut command = holdfast();
    command.uid(NOBODY).gid(NOBODY).current_dir("/");
    let node = start(command, &data).await;
    assert_eq!(ask("GET", &format!("{}/readyz", node.1.ops)).send().await.status, 200);
}
