//! What a drill tested, and who ran it.

use std::collections::BTreeMap;

use anyhow::Result;
use serde::Serialize;
use serde_json::Value;

use super::super::DrillArgs;
use super::super::nodes::Nodes;

/// The cluster before the first fault.
#[derive(Debug, Default, Serialize)]
pub struct TestedCluster {
    pub cluster: Option<String>,
    /// The release of each node.
    pub releases: BTreeMap<String, String>,
    pub keyspace: Option<String>,
    pub replication: Option<String>,
    pub operator: Option<String>,
    /// The admin or key, as the audit log names it.
    pub authenticated_as: Option<String>,
    /// The addresses of the canary customers.
    pub urls: Vec<String>,
    /// The addresses of the canary agents.
    pub staff_urls: Vec<String>,
    /// Whether the canaries connected directly to the nodes.
    pub bypasses_load_balancer: bool,
}

impl TestedCluster {
    /// Asks the nodes, which this drill must already hold. The last argument has the canaries' addresses.
    pub async fn gather(
        args: &DrillArgs,
        nodes: &Nodes,
        (urls, staff_urls): &(Vec<String>, Vec<String>),
    ) -> Result<Self> {
        let status = nodes.probe_status().await?;
        let text = |value: &Value| value.as_str().map(str::to_owned);
        Ok(Self {
            cluster: text(&status["cluster"]),
            releases: nodes.statuses().await.into_iter().map(|one| (one.node, one.release)).collect(),
            keyspace: text(&status["store"]["keyspace"]),
            replication: text(&status["store"]["replication"]),
            operator: args.operator.clone(),
            authenticated_as: nodes.drill_statuses().await?.into_iter().find_map(|one| one.by),
            urls: origins(urls),
            staff_urls: origins(staff_urls),
            bypasses_load_balancer: args.urls.is_empty()
                || origins(urls).iter().all(|url| nodes.urls().0.contains(url)),
        })
    }

    /// Whether the keyspace has only one copy of each row.
    pub fn has_one_replica(&self) -> bool {
        self.replication.as_ref().is_some_and(|text| text.matches(':').count() == 1 && text.ends_with(":1"))
    }
}

/// Omits any password in the URLs.
fn origins(urls: &[String]) -> Vec<String> {
    urls.iter()
        .filter_map(|url| Some(reqwest::Url::parse(url).ok()?.origin().ascii_serialization()))
        .collect()
}
