//! What a drill tested, and who ran it.

use std::collections::BTreeMap;

use anyhow::Result;
use serde::Serialize;
use serde_json::Value;

use super::super::DrillArgs;
use super::super::nodes::Nodes;

/// The cluster before the first fault. Nodes of older releases report no cluster name or store.
#[derive(Debug, Default, Serialize)]
pub struct Subject {
    pub cluster: Option<String>,
    /// The release of each node.
    pub releases: BTreeMap<String, String>,
    pub keyspace: Option<String>,
    pub replication: Option<String>,
    pub operator: Option<String>,
    /// The admin or key, as the audit log names it.
    pub authenticated_as: Option<String>,
}

impl Subject {
    /// Asks the nodes, which this drill must already hold.
    pub async fn gather(args: &DrillArgs, nodes: &Nodes) -> Result<Self> {
        let status = nodes.probe().await?;
        let text = |value: &Value| value.as_str().map(str::to_owned);
        Ok(Self {
            cluster: text(&status["cluster"]),
            releases: nodes.statuses().await.into_iter().map(|one| (one.node, one.release)).collect(),
            keyspace: text(&status["store"]["keyspace"]),
            replication: text(&status["store"]["replication"]),
            operator: args.operator.clone(),
            authenticated_as: nodes.drill_statuses().await?.into_iter().find_map(|one| one.by),
        })
    }
}
