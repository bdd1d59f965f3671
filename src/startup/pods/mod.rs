//! Marks the Kubernetes pods of evicted nodes and silent edges as not ready. Otherwise a pod on a hung or
//! partitioned machine would receive its share of new connections for most of a minute. The kubelet marks it
//! ready again when it reconnects.

mod edges;

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context as _, ensure};
pub(super) use edges::EdgeHeartbeats;
use holdfast_base::limits;
use holdfast_cluster::Cluster;
use holdfast_cluster::ownership::{Incarnation, Map, NodeName, State};
use holdfast_runtime::{Backoff, Runtime};
use reqwest::Method;
use serde_json::json;

use crate::kubernetes::NamespaceClient;
use crate::settings::Settings;

/// The `reason` and `message` of a pod condition.
type ConditionReason = (&'static str, &'static str);

const EVICTED_REASON: ConditionReason =
    ("Deposed", "The other nodes receive no heartbeats from it and have taken over its conversations.");
const SILENT_REASON: ConditionReason = ("Silent", "The nodes receive no heartbeats from this edge.");

/// Starts reporting failed pods. Returns the tracker for edge heartbeats.
pub(super) fn start(
    runtime: &Arc<dyn Runtime>,
    cluster: &Cluster,
    settings: &Settings,
) -> anyhow::Result<Arc<EdgeHeartbeats>> {
    let name = &settings.cluster.name;
    let site = settings.site().map(str::to_owned);
    let release = site.as_ref().map_or_else(|| name.clone(), |site| format!("{name}-{site}"));
    let pods = Arc::new(PodClient {
        namespace: NamespaceClient::in_cluster().context("cluster.pods is set")?,
        site,
    });
    let edges = Arc::new(EdgeHeartbeats::new(&release));
    runtime.spawn(Box::pin(pods.clone().watch_nodes(runtime.clone(), cluster.clone())));
    runtime.spawn(Box::pin(pods.watch_edges(runtime.clone(), cluster.clone(), edges.clone())));
    Ok(edges)
}

/// A Kubernetes client that updates pod readiness in one namespace.
struct PodClient {
    namespace: NamespaceClient,
    /// In a cluster that spans sites, the only site whose pods this API server knows.
    site: Option<String>,
}

impl PodClient {
    /// Whether this node marks failed pods as not ready. The leader does so, except in a cluster that spans
    /// sites, where the oldest active node of each site does.
    fn is_responsible(&self, cluster: &Cluster) -> bool {
        match &self.site {
            Some(site) => oldest_in(&cluster.map().map, site) == Some(cluster.name()),
            None => cluster.status().is_leader,
        }
    }

    /// Reports evicted nodes after each map change.
    async fn watch_nodes(self: Arc<Self>, runtime: Arc<dyn Runtime>, cluster: Cluster) {
        let mut changed = cluster.watch_applied();
        let mut reported = BTreeSet::new();
        let mut backoff = Backoff::from_millis(limits::REJOIN_BACKOFF_MS, limits::REJOIN_BACKOFF_MAX_MS);
        loop {
            changed.mark_unchanged();
            let map = cluster.map();
            let mut due = if self.is_responsible(&cluster) {
                unreported_nodes(&map.map, &reported)
            } else {
                Vec::new()
            };
            due.retain(|(name, _)| self.site.as_ref().is_none_or(|site| map.map.nodes()[name].zone == *site));
            reported.retain(|incarnation| map.map.state(*incarnation).is_some());
            let mut is_done = true;
            for (node, incarnation) in due {
                if self.remove_from_services(&node.0, EVICTED_REASON, runtime.now().0).await {
                    reported.insert(incarnation);
                } else {
                    is_done = false;
                }
            }
            if is_done {
                backoff.reset();
                if changed.changed().await.is_err() {
                    return;
                }
            } else {
                runtime.sleep(backoff.next_delay()).await;
            }
        }
    }

    /// Reports silent edges periodically.
    async fn watch_edges(
        self: Arc<Self>,
        runtime: Arc<dyn Runtime>,
        cluster: Cluster,
        edges: Arc<EdgeHeartbeats>,
    ) {
        let mut backoff = Backoff::from_millis(limits::REJOIN_BACKOFF_MS, limits::REJOIN_BACKOFF_MAX_MS);
        loop {
            runtime.sleep(Duration::from_millis(limits::EDGE_HEARTBEAT_MS)).await;
            let silent = edges.tick_and_find_silent();
            let mut is_done = true;
            for edge in silent.into_iter().filter(|_| self.is_responsible(&cluster)) {
                if self.remove_from_services(&edge, SILENT_REASON, runtime.now().0).await {
                    edges.forget(&edge);
                } else {
                    is_done = false;
                }
            }
            if is_done {
                backoff.reset();
            } else {
                runtime.sleep(backoff.next_delay()).await;
            }
        }
    }

    /// Removes a pod from its Services, and returns whether that succeeded.
    async fn remove_from_services(&self, pod: &str, reason: ConditionReason, now: u64) -> bool {
        let result = self.mark_not_ready(pod, reason, now).await;
        let outcome = if result.is_ok() { "told" } else { "failed" };
        holdfast_metrics::cluster().pods_unready.with_label_values(&[outcome]).inc();
        if let Err(error) = &result {
            let error = format!("{error:#}");
            tracing::warn!(
                peer = pod,
                error,
                "could not remove the pod of a failed process from the Services"
            );
        }
        result.is_ok()
    }

    /// Marks a pod as not ready. A deleted pod counts as success.
    async fn mark_not_ready(
        &self,
        pod: &str,
        (reason, message): ConditionReason,
        now: u64,
    ) -> anyhow::Result<()> {
        let at = jiff::Timestamp::from_millisecond(i64::try_from(now)?)?;
        let condition = json!({
            "type": "Ready", "status": "False", "lastTransitionTime": format!("{at:.0}"),
            "reason": reason, "message": message,
        });
        let patch = json!({"status": {"conditions": [condition]}}).to_string();
        let request = self.namespace.request(Method::PATCH, &format!("pods/{pod}/status")).await?;
        let request = request.header("content-type", "application/strategic-merge-patch+json").body(patch);
        let status = request.send().await?.status();
        let is_done = status.is_success() || status == reqwest::StatusCode::NOT_FOUND;
        ensure!(is_done, "the Kubernetes API server returned {status}");
        Ok(())
    }
}

/// Among the site's active nodes, the one with the oldest incarnation.
fn oldest_in<'a>(map: &'a Map, site: &str) -> Option<&'a NodeName> {
    let nodes = map.nodes().iter().filter(|(_, node)| node.zone == site);
    let active = nodes.filter(|(_, node)| map.state(node.incarnation).is_some_and(State::can_own_shards));
    active.min_by_key(|(_, node)| node.incarnation).map(|(name, _)| name)
}

/// Inactive nodes that have neither rejoined nor been reported.
fn unreported_nodes(map: &Map, reported: &BTreeSet<Incarnation>) -> Vec<(NodeName, Incarnation)> {
    let gone = map.nodes().iter().filter(|(_, node)| {
        !reported.contains(&node.incarnation)
            && !map.state(node.incarnation).is_some_and(State::can_own_shards)
    });
    gone.map(|(name, node)| (name.clone(), node.incarnation)).collect()
}

#[cfg(test)]
mod tests {
    use axum::http::{HeaderMap, StatusCode, Uri};
    use holdfast_cluster::ownership::{Command, Reason};
    use parking_lot::Mutex;

    use super::super::maps::IndexedMap;
    use super::*;

    #[test]
    fn evicted_node_is_reported_once() {
        let mut story = IndexedMap::bootstrapped();
        story.join("a", 1);
        let incarnation = story.join("b", 1);
        assert_eq!(unreported_nodes(&story.map, &BTreeSet::new()), []);
        story.commit(&Command::Evict { incarnation, reason: Reason::Silent });
        assert_eq!(unreported_nodes(&story.map, &BTreeSet::new()), [(NodeName::from("b"), incarnation)]);
        assert_eq!(unreported_nodes(&story.map, &BTreeSet::from([incarnation])), []);
        story.join("b", 1);
        assert_eq!(unreported_nodes(&story.map, &BTreeSet::new()), []);
    }

    #[test]
    fn the_oldest_active_node_of_a_site_removes_its_pods() {
        let mut story = IndexedMap::bootstrapped();
        let incarnation = story.join("b", 1);
        story.join("a", 1);
        assert_eq!(oldest_in(&story.map, ""), Some(&NodeName::from("b")));
        story.commit(&Command::Evict { incarnation, reason: Reason::Silent });
        assert_eq!(oldest_in(&story.map, ""), Some(&NodeName::from("a")));
        assert_eq!(oldest_in(&story.map, "west"), None);
    }

    #[tokio::test]
    #[expect(clippy::disallowed_methods, reason = "the test spawns a mock server directly on tokio")]
    async fn patches_pod_status() {
        // Another test may have installed it already.
        let _ = rustls::crypto::aws_lc_rs::default_provider().install_default();
        let folder = tempfile::tempdir().expect("a temporary directory");
        for (file, text) in [("ca.crt", ""), ("namespace", "chat\n"), ("token", "secret\n")] {
            std::fs::write(folder.path().join(file), text).expect("the file should be writable");
        }
        let requests = Arc::<Mutex<Vec<(String, HeaderMap, String)>>>::default();
        let recorded = requests.clone();
        let serve = axum::routing::any(async move |uri: Uri, headers: HeaderMap, body: String| {
            let status = match uri.path().split('/').nth_back(1) {
                Some("gone") => StatusCode::NOT_FOUND,
                Some("denied") => StatusCode::FORBIDDEN,
                _ => StatusCode::OK,
            };
            recorded.lock().push((uri.to_string(), headers, body));
            status
        });
        let socket = tokio::net::TcpListener::bind("127.0.0.1:0").await.expect("a port should be free");
        let server = format!("http://{}", socket.local_addr().expect("the socket should be bound"));
        tokio::spawn(async move { axum::serve(socket, axum::Router::new().fallback(serve)).await });
        let namespace = NamespaceClient::with_server(&server, folder.path().into())
            .expect("the account files should be valid");
        let pods = PodClient { namespace, site: None };
        pods.mark_not_ready("holdfast-1", EVICTED_REASON, 1_000)
            .await
            .expect("the pod is marked as not ready");
        let (uri, headers, body) = requests.lock().pop().expect("a request was received");
        assert_eq!(uri, "/api/v1/namespaces/chat/pods/holdfast-1/status");
        assert_eq!(headers["authorization"], "Bearer secret");
        assert!(body.contains("\"lastTransitionTime\":\"1970-01-01T00:00:01Z\""), "{body}");
        pods.mark_not_ready("gone", SILENT_REASON, 0).await.expect("a deleted pod counts as success");
        let denied =
            pods.mark_not_ready("denied", SILENT_REASON, 0).await.expect_err("the request is denied");
        assert!(denied.to_string().contains("403"), "{denied}");
    }

    /// Starts a server with a self-signed certificate. Returns its URL and the certificate.
    async fn start_tls_server(folder: &std::path::Path) -> (String, String) {
        let made = rcgen::generate_simple_self_signed(vec!["127.0.0.1".to_owned()]).expect("a certificate");
        let mut router = crate::settings::Listen::default().ops;
        router.address.set_port(0);
        let [certificate, key] = ["server.pem", "server.key"].map(|file| folder.join(file));
        std::fs::write(&certificate, made.cert.pem()).expect("the file should be writable");
        std::fs::write(&key, made.signing_key.serialize_pem()).expect("the file should be writable");
        (router.tls_certificate, router.tls_key) = (Some(certificate), Some(key));
        let listener = crate::listeners::Listener::bind("ops", &router).expect("the port should be free");
        let url = listener.url();
        let runtime = holdfast_runtime::SystemRuntime::start();
        let app = crate::listeners::ConnectionHandler::Http(axum::Router::new().fallback(|| async { "{}" }));
        runtime.spawn(Box::pin(listener.serve(app, runtime.clone(), Default::default())));
        (url, made.cert.pem())
    }

    #[tokio::test]
    async fn trusts_rotated_ca_without_restart() {
        let _ = rustls::crypto::aws_lc_rs::default_provider().install_default();
        let folder = tempfile::tempdir().expect("a temporary directory");
        let write = |file: &str, text: &str| {
            std::fs::write(folder.path().join(file), text).expect("the file should be writable")
        };
        let (_, old) = start_tls_server(folder.path()).await;
        let (server, new) = start_tls_server(folder.path()).await;
        ["namespace", "token"].into_iter().for_each(|file| write(file, "x"));
        write("ca.crt", &old);
        let namespace = NamespaceClient::with_server(&server, folder.path().into())
            .expect("the account files should be valid");
        let pods = PodClient { namespace, site: None };
        pods.mark_not_ready("holdfast-1", EVICTED_REASON, 0)
            .await
            .expect_err("the old CA should not verify the server");
        write("ca.crt", &new);
        pods.mark_not_ready("holdfast-1", EVICTED_REASON, 0).await.expect("the pod is marked as not ready");
    }
}
