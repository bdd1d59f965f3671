//! Runs the nodes of `compose.yaml` as local processes, with the file's commands and settings. If the Docker
//! client is installed, it also validates the file.

use std::collections::BTreeMap;
use std::path::Path;
use std::process::{Child, Command, Stdio};

use serde::Deserialize;

use super::documents::store_env_vars;
use super::fresh::FreshKeyspace;
use crate::faults::node::support::http::http_request;
use crate::faults::node::support::node::{holdfast, run};
use crate::faults::node::support::wait::until;

const FILE: &str = include_str!("../../../compose.yaml");

#[derive(Deserialize)]
struct Compose {
    services: BTreeMap<String, Service>,
}

#[derive(Deserialize)]
struct Service {
    build: Option<String>,
    #[serde(default)]
    command: Vec<String>,
    #[serde(default)]
    environment: BTreeMap<String, String>,
}

const NODES: [&str; 3] = ["n1", "n2", "n3"];

/// The loopback address that replaces a node's host name.
fn loopback_address(node: usize) -> String {
    format!("127.0.77.{}", node + 1)
}

impl Service {
    fn process(&self, fresh: &FreshKeyspace) -> Command {
        let mut process = holdfast();
        let datacenter = &fresh.options.datacenter;
        process.args(self.command.iter().map(|word| word.replace("datacenter1", datacenter)));
        process.stdin(Stdio::null()).stdout(Stdio::null()).stderr(Stdio::null());
        for (name, value) in &self.environment {
            // Use the default of `${NAME:-default}`, as Compose does when the variable is unset.
            let value =
                value.split_once(":-").map_or(value.as_str(), |(_, value)| value.trim_end_matches('}'));
            let named = |value: String, (at, node): (usize, &&str)| {
                value.replace(&format!("{node}:"), &format!("{}:", loopback_address(at)))
            };
            process.env(name, NODES.iter().enumerate().fold(value.to_owned(), named));
        }
        process.envs(store_env_vars(fresh));
        process
    }
}

struct ChildProcesses(Vec<Child>);

impl Drop for ChildProcesses {
    fn drop(&mut self) {
        for node in &mut self.0 {
            let _ = node.kill();
            let _ = node.wait();
        }
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_nodes_bootstrap_one_cluster_and_share_its_shards() {
    let Some(fresh) = FreshKeyspace::for_test("compose").await else { return };
    let file: Compose = serde_saphyr::from_str(FILE).expect("the file is YAML");
    let output = run(file.services["schema"].process(&fresh)).await;
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));

    let home = tempfile::tempdir().expect("a temporary directory");
    let mut running = ChildProcesses(Vec::new());
    for (at, name) in NODES.iter().enumerate() {
        let mut node = file.services[*name].process(&fresh);
        node.env("HOLDFAST_LISTEN__HOST", loopback_address(at))
            .env("HOLDFAST_STORE__DIRECTORY", home.path().join(name));
        running.0.push(node.spawn().expect("the node should start"));
    }
    until("three nodes to share 256 shards", || async {
        let mut owned = Vec::new();
        for at in 0..NODES.len() {
            let metrics = http_request("GET", &format!("http://{}:7082/metrics", loopback_address(at)))
                .try_send()
                .await?
                .text;
            let line = metrics.lines().find_map(|line| line.strip_prefix("holdfast_shards_owned "))?;
            owned.push(line.parse::<u32>().ok()?);
        }
        (owned.iter().sum::<u32>() == 256 && owned.iter().all(|owned| *owned > 0)).then_some(())
    })
    .await;
}

#[test]
fn only_one_service_builds_the_image() {
    let file: Compose = serde_saphyr::from_str(FILE).unwrap();
    assert_eq!(file.services.values().filter(|service| service.build.is_some()).count(), 1);
}

#[tokio::test]
async fn docker_accepts_the_file() {
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join("compose.yaml");
    let mut read = Command::new("docker");
    read.args(["compose", "-f"]).arg(file).args(["config", "--quiet"]);
    if !Command::new("docker")
        .args(["compose", "version"])
        .output()
        .is_ok_and(|output| output.status.success())
    {
        eprintln!("\n!!! SKIPPED: compose.yaml: docker compose is missing\n");
        return;
    }
    let output = run(read).await;
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
}
