//! A client for the ops listeners of all nodes. It reads each node's status and metrics, and injects faults.

pub mod margin;
pub mod status;

use std::time::Duration;

use anyhow::{Context as _, Result, bail};
use futures_util::future::join_all;
use secrecy::{ExposeSecret as _, SecretString};
use serde::Deserialize;
use serde_json::{Value, json};

use holdfast_base::limits::{DRILL_FAULT_MAX_MS, DRILL_REQUEST_TIMEOUT};
use status::{DrillStatus, NodeEndpoints, Status};

/// The nodes of the cluster.
pub struct Nodes {
    http: reqwest::Client,
    key: SecretString,
    /// `http` or `https`.
    scheme: &'static str,
    seed_url: String,
    /// This drill's id. Nodes use the id to lock out other drills.
    drill_id: String,
    /// The members at the start of the drill.
    pub endpoints: Vec<NodeEndpoints>,
}

/// A node's error response.
#[derive(Default, Deserialize)]
struct Problem {
    #[serde(default)]
    detail: String,
}

impl Nodes {
    /// Discovers the cluster's nodes by asking the node at the URL `seed_url`.
    ///
    /// # Errors
    /// The node at `seed_url` does not respond, or is not part of a cluster.
    pub async fn discover(seed_url: &str, key: SecretString, drill_id: String) -> Result<(Self, Status)> {
        let http = reqwest::Client::builder().timeout(DRILL_REQUEST_TIMEOUT).build()?;
        let seed_url = seed_url.trim_end_matches('/').to_owned();
        let scheme = if seed_url.starts_with("https:") { "https" } else { "http" };
        let mut nodes = Self { http, key, scheme, seed_url, drill_id, endpoints: Vec::new() };
        let status = nodes.fetch_status(&nodes.seed_url).await?;
        nodes.endpoints = status.endpoints()?;
        Ok((nodes, status))
    }

    fn endpoints_of(&self, name: &str) -> Result<&NodeEndpoints> {
        self.endpoints.iter().find(|node| node.name == name).with_context(|| format!("unknown node {name}"))
    }

    fn ops_url(&self, node: &NodeEndpoints) -> String {
        format!("{}://{}", self.scheme, node.ops)
    }

    async fn send(&self, request: reqwest::RequestBuilder) -> Result<String> {
        let response = request.bearer_auth(self.key.expose_secret()).send().await?;
        let status = response.status();
        let text = response.text().await?;
        if status.is_success() {
            return Ok(text);
        }
        let problem: Problem = serde_json::from_str(&text).unwrap_or_default();
        bail!("{status}: {}", problem.detail);
    }

    async fn fetch_status(&self, url: &str) -> Result<Status> {
        let text = self.send(self.http.get(format!("{url}/cluster.json"))).await;
        let text = text.with_context(|| format!("cannot get the cluster status from {url}"))?;
        Status::parse(&text)
    }

    /// Reads the cluster status, including the store's replication settings, from the node at `--ops`.
    pub async fn probe_status(&self) -> Result<Value> {
        let text = self.send(self.http.get(format!("{}/cluster.json?probe=true", self.seed_url))).await?;
        Ok(serde_json::from_str(&text)?)
    }

    /// The cluster status as seen by each responding node.
    pub async fn statuses(&self) -> Vec<Status> {
        let asked =
            self.endpoints.iter().map(|node| async { self.fetch_status(&self.ops_url(node)).await.ok() });
        join_all(asked).await.into_iter().flatten().collect()
    }

    /// The drill status of each node.
    ///
    /// # Errors
    /// A node does not respond.
    pub async fn drill_statuses(&self) -> Result<Vec<DrillStatus>> {
        let mut drill_statuses = Vec::new();
        for node in &self.endpoints {
            let url = format!("{}/v1/drill", self.ops_url(node));
            let text = self.send(self.http.get(&url)).await;
            let text = text.with_context(|| format!("cannot reach {} at {url}", node.name))?;
            let drill_status: Value = serde_json::from_str(&text)?;
            drill_statuses.push(DrillStatus::of(&node.name, &drill_status));
        }
        Ok(drill_statuses)
    }

    /// Injects a fault into the node `name`. The fault expires after the duration `duration`.
    ///
    /// # Errors
    /// The node rejects the request, or does not respond.
    pub async fn inject(&self, name: &str, fault: &Value, duration: Duration) -> Result<()> {
        let url = format!("{}/v1/drill", self.ops_url(self.endpoints_of(name)?));
        let for_ms = u64::try_from(duration.as_millis())?;
        let asked = json!({ "drill": self.drill_id, "harm": fault, "for_ms": for_ms });
        self.send(self.http.post(url).json(&asked)).await.with_context(|| name.to_owned())?;
        Ok(())
    }

    /// Locks every node against other drills.
    ///
    /// # Errors
    /// Another drill is running, or a node does not respond.
    pub async fn lock(&self) -> Result<()> {
        let hold = json!("hold");
        let asked = self.endpoints.iter().map(|node| {
            let hold = &hold;
            async move { self.inject(&node.name, hold, Duration::from_millis(DRILL_FAULT_MAX_MS)).await }
        });
        join_all(asked).await.into_iter().collect()
    }

    /// Ends this drill's faults and locks. If a node does not respond, its faults and locks expire by
    /// themselves.
    pub async fn end_faults_and_unlock(&self) {
        let asked = self.endpoints.iter().map(|node| async {
            let request = self.http.delete(format!("{}/v1/drill", self.ops_url(node)));
            self.send(request).await
        });
        let _ = join_all(asked).await;
    }

    /// Makes each responding node activate the newest configuration now, rather than at its next check.
    pub async fn refresh_configuration(&self) {
        let request = |node: &NodeEndpoints| self.http.get(format!("{}/v1/admin/config", self.ops_url(node)));
        let _ = join_all(self.endpoints.iter().map(|node| self.send(request(node)))).await;
    }

    /// Stores the scenarios' verdicts through the first node that accepts them.
    ///
    /// # Errors
    /// Every node rejects them, or does not respond.
    pub async fn store_verdicts(&self, verdicts: &[Value]) -> Result<()> {
        let mut errors = Vec::new();
        'nodes: for node in &self.endpoints {
            let url = format!("{}/v1/drill/verdicts", self.ops_url(node));
            for verdict in verdicts {
                if let Err(error) = self.send(self.http.post(&url).json(verdict)).await {
                    errors.push(format!("{}: {error:#}", node.name));
                    continue 'nodes;
                }
            }
            return Ok(());
        }
        bail!("{}", errors.join("; "));
    }

    /// Returns the name and the metrics text of each node that responds.
    pub async fn metrics(&self) -> Vec<(String, String)> {
        let asked = self.endpoints.iter().map(|node| async {
            let text = self.send(self.http.get(format!("{}/metrics", self.ops_url(node)))).await.ok()?;
            Some((node.name.clone(), text))
        });
        join_all(asked).await.into_iter().flatten().collect()
    }

    /// The URLs of the public and the staff listeners, in node order. They use TLS if the ops listener does.
    pub fn urls(&self) -> (Vec<String>, Vec<String>) {
        let all = |listener: fn(&NodeEndpoints) -> &String| -> Vec<String> {
            self.endpoints.iter().map(|node| format!("{}://{}", self.scheme, listener(node))).collect()
        };
        (all(|node| &node.public), all(|node| &node.staff))
    }
}
