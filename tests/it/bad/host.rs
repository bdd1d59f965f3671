//! Tests a node under two restrictions of its host: a low open-file limit, and a directory that the node may
//! traverse but not list.

use std::os::unix::fs::{PermissionsExt as _, chown};
use std::os::unix::process::CommandExt as _;
use std::path::Path;
use std::process::Command;

use holdfast::addresses::{self, Addresses};
use holdfast_testkit::node::Node;
use tokio::net::TcpStream;

use crate::support::http::http_request;
use crate::support::node::holdfast;
use crate::support::wait::until;

/// Runs `command` as a demo node with the data directory `data`, and waits until the node is ready.
async fn start(mut command: Command, data: &Path) -> (Node, Addresses) {
    command.args(["serve", "--demo", "--data"]).arg(data);
    let mut node = Node::new(command, data.with_extension("log"));
    node.spawn().expect("the node must start");
    let ready = until("the node to be ready", || {
        assert!(
            node.exit_status().expect("cannot get the node's exit status").is_none(),
            "the node exited during startup"
        );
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
async fn at_the_open_file_limit_the_node_rejects_clients_clearly_and_passes_probes() {
    let folder = tempfile::tempdir().expect("a folder");
    let mut command = Command::new("sh");
    let few = "ulimit -Sn 64 && ulimit -Hn 512 && exec \"$0\" \"$@\"";
    command.args(["-c", few]).arg(holdfast().get_program());
    let node = start(command, &folder.path().join("data")).await;
    let public = node.1.public.trim_start_matches("http://");
    let mut idle = Vec::new();
    for _ in 0..600 {
        idle.push(TcpStream::connect(public).await.expect("cannot connect"));
    }
    let metrics = http_request("GET", &format!("{}/metrics", node.1.ops)).send().await;
    assert!(metrics.text.contains("process_max_fds 512"), "expected a soft limit of 512: {}", metrics.text);
    for probe in ["livez", "readyz"] {
        assert_eq!(http_request("GET", &format!("{}/{probe}", node.1.ops)).send().await.status, 200);
    }
    until("a 503 response with the code `connections`", || async {
        http_request("GET", &node.1.public)
            .try_send()
            .await
            .filter(|response| response.status == 503 && response.error_code() == "connections")
    })
    .await;
}

#[tokio::test]
async fn a_store_is_created_below_an_execute_only_directory() {
    const NOBODY: u32 = 65_534;
    if !rustix::process::geteuid().is_root() {
        eprintln!("\n!!! SKIPPED: only root can start a node as another user\n");
        return;
    }
    let above = tempfile::tempdir().expect("a folder");
    std::fs::set_permissions(above.path(), std::fs::Permissions::from_mode(0o711)).expect("chmod");
    let data = above.path().join("data");
    for directory in [&data, &above.path().join("data-decisions")] {
        std::fs::create_dir(directory).expect("cannot create the directory");
        chown(directory, Some(NOBODY), Some(NOBODY)).expect("chown");
    }
    let mut command = holdfast();
    command.uid(NOBODY).gid(NOBODY).current_dir("/");
    let node = start(command, &data).await;
    assert_eq!(http_request("GET", &format!("{}/readyz", node.1.ops)).send().await.status, 200);
}
