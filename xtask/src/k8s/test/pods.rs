//! Reads the state of the Helm release's pods from Kubernetes and from the pods' metrics, and waits for
//! conditions.

use std::time::Duration;

use anyhow::{Context as _, ensure};
use holdfast_testkit::cluster::ready::SHARDS;
use holdfast_testkit::cluster::snapshot::Snapshot;
use holdfast_testkit::wait::{Wait, now};
use serde_json::Value;

use super::release::{NAMESPACE, RELEASE_NAME};
use crate::k8s::cluster::node::Node;
use crate::k8s::cluster::ready::api_get;

const EDGES: usize = 2;
/// The timeout for a full recovery. A restarted node needs about 30 seconds.
pub const RECOVERY_TIMEOUT: Duration = Duration::from_secs(180);
/// The maximum time until a lost machine's pods are removed from all Services. Kubernetes needs 16 seconds to
/// notice a lost machine in this cluster. This limit is less than 16 seconds, so the test passes only if
/// Holdfast itself marks the pods as not ready (`cluster.pods`).
const ENDPOINT_REMOVAL_TIMEOUT: Duration = Duration::from_secs(10);
/// Timeouts for a request to the Kubernetes API server, and for a scrape through that server's proxy.
const API_TIMEOUT: Duration = Duration::from_secs(10);
const SCRAPE_TIMEOUT: Duration = Duration::from_secs(2);
const POLL_INTERVAL: Duration = Duration::from_millis(250);

#[derive(Debug, Clone)]
pub struct Pod {
    pub name: String,
    /// The machine that the pod is scheduled on, if any.
    pub machine: Option<Node>,
    pub container_id: String,
    is_ready: bool,
}

pub fn matching(selector: &str) -> anyhow::Result<Vec<Pod>> {
    let path = format!("/api/v1/namespaces/{NAMESPACE}/pods");
    let pods = api_get(&path, &[("labelSelector", selector)], API_TIMEOUT)?;
    let list: Value = serde_json::from_str(&pods)?;
    Ok(list["items"].as_array().context("no list of pods")?.iter().map(Pod::from_json).collect())
}

pub fn nodes() -> anyhow::Result<Vec<Pod>> {
    matching(&format!("app.kubernetes.io/instance={RELEASE_NAME},app.kubernetes.io/component=node"))
}

pub fn edges() -> anyhow::Result<Vec<Pod>> {
    matching(&format!("app.kubernetes.io/instance={RELEASE_NAME},app.kubernetes.io/component=edge"))
}

impl Pod {
    fn from_json(pod: &Value) -> Self {
        let text = |value: &Value| value.as_str().unwrap_or_default().to_owned();
        let conditions = pod["status"]["conditions"].as_array().map_or(&[][..], Vec::as_slice);
        let is_ready =
            conditions.iter().any(|condition| condition["type"] == "Ready" && condition["status"] == "True");
        let container = text(&pod["status"]["containerStatuses"][0]["containerID"]);
        Self {
            name: text(&pod["metadata"]["name"]),
            machine: text(&pod["spec"]["nodeName"])
                .strip_prefix('n')
                .and_then(|node| node.parse().ok())
                .map(Node),
            container_id: container.trim_start_matches("containerd://").to_owned(),
            is_ready: is_ready && pod["metadata"]["deletionTimestamp"].is_null(),
        }
    }

    pub fn public_connections(&self) -> usize {
        self.snapshot()
            .map_or(0, |snapshot| snapshot.sum("holdfast_connections", "\"public\"").max(0.0) as usize)
    }

    /// Scrapes the pod's metrics through the API server's proxy.
    pub fn snapshot(&self) -> anyhow::Result<Snapshot> {
        let path = format!("/api/v1/namespaces/{NAMESPACE}/pods/{}:7082/proxy/metrics", self.name);
        let page =
            api_get(&path, &[], SCRAPE_TIMEOUT).with_context(|| format!("{} does not respond", self.name))?;
        Ok(Snapshot::from_metrics(&page, self.is_ready))
    }
}

/// Waits until `count` nodes and all edges are ready, and every shard has an owner.
pub fn wait_for_recovery(
    count: usize,
    ensure_running: &mut dyn FnMut() -> anyhow::Result<()>,
) -> anyhow::Result<()> {
    let condition = format!("{count} nodes are ready and own every shard, and {EDGES} edges are ready");
    wait_until(&condition, RECOVERY_TIMEOUT, ensure_running, || {
        let nodes = nodes()?;
        check_ready(&nodes, count)?;
        check_ready(&edges()?, EDGES)?;
        check_all_shards_owned(&nodes)
    })
}

/// Waits until a label selects exactly `count` pods, all of them are ready, and every shard has an owner.
pub fn wait_until_ready(
    selector: &str,
    count: usize,
    ensure_running: &mut dyn FnMut() -> anyhow::Result<()>,
) -> anyhow::Result<()> {
    wait_until(
        &format!("{count} pods are ready, and every shard has an owner"),
        RECOVERY_TIMEOUT,
        ensure_running,
        || {
            check_ready(&matching(selector)?, count)?;
            check_all_shards_owned(&nodes()?)
        },
    )
}

fn check_ready(pods: &[Pod], count: usize) -> anyhow::Result<()> {
    let ready = pods.iter().filter(|pod| pod.is_ready).count();
    ensure!(ready == count && pods.len() == count, "{ready} of {} pods are ready", pods.len());
    Ok(())
}

pub fn wait_until_unrouted(
    machine: Node,
    ensure_running: &mut dyn FnMut() -> anyhow::Result<()>,
) -> anyhow::Result<()> {
    wait_until("no Service routes to the machine", ENDPOINT_REMOVAL_TIMEOUT, ensure_running, || {
        let ready_pod =
            nodes()?.into_iter().chain(edges()?).find(|pod| pod.is_ready && pod.machine == Some(machine));
        ensure!(ready_pod.is_none(), "{} is still ready", ready_pod.map_or_else(String::new, |pod| pod.name));
        Ok(())
    })
}

/// Waits until at least `min` customers are connected to the pod.
pub fn wait_for_customers(
    pod: &Pod,
    min: usize,
    ensure_running: &mut dyn FnMut() -> anyhow::Result<()>,
) -> anyhow::Result<()> {
    wait_until(
        &format!("{min} customers are connected to {}", pod.name),
        RECOVERY_TIMEOUT,
        ensure_running,
        || {
            let customers = pod.public_connections();
            ensure!(customers >= min, "only {customers} customers are connected");
            Ok(())
        },
    )
}

pub fn wait_for_takeover(
    gone: &Pod,
    ensure_running: &mut dyn FnMut() -> anyhow::Result<()>,
) -> anyhow::Result<()> {
    wait_until("the other nodes own every shard", RECOVERY_TIMEOUT, ensure_running, || {
        let others: Vec<_> = nodes()?.into_iter().filter(|pod| pod.name != gone.name).collect();
        check_all_shards_owned(&others)
    })
}

pub fn check_all_shards_owned(nodes: &[Pod]) -> anyhow::Result<()> {
    let owned: usize = nodes.iter().filter_map(|pod| Some(pod.snapshot().ok()?.owned_shards())).sum();
    ensure!(owned == SHARDS, "expected {SHARDS} owned shards, found {owned}");
    Ok(())
}

pub fn wait_until(
    condition: &str,
    timeout: Duration,
    ensure_running: &mut dyn FnMut() -> anyhow::Result<()>,
    mut check: impl FnMut() -> anyhow::Result<()>,
) -> anyhow::Result<()> {
    let began = now();
    Wait::within(timeout).every(POLL_INTERVAL.as_millis() as u64).poll(
        &format!("\"{condition}\""),
        || match check() {
            Ok(()) => Ok(Ok(())),
            Err(missing) => ensure_running().map(|()| Err(missing)),
        },
    )?;
    eprintln!("    {condition} after {:.1} s", began.elapsed().as_secs_f64());
    Ok(())
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_pod_that_is_being_deleted_is_not_ready() {
        let mut pod = json!({
            "metadata": {"name": "holdfast-1"},
            "spec": {"nodeName": "n3"},
            "status": {
                "conditions": [{"type": "Ready", "status": "True"}],
                "containerStatuses": [{"containerID": "containerd://ab12"}],
            },
        });
        let read = Pod::from_json(&pod);
        assert_eq!((read.machine, read.container_id.as_str(), read.is_ready), (Some(Node(3)), "ab12", true));
        pod["metadata"]["deletionTimestamp"] = json!("2026-01-01T00:00:00Z");
        assert!(!Pod::from_json(&pod).is_ready);
        assert_eq!(Pod::from_json(&json!({})).machine, None);
    }
}
