//! Shard ownership, as reported by a node's `/cluster.json`.

use std::net::SocketAddr;

use anyhow::{Context as _, ensure};
pub use holdfast_drill_analysis::history::session_shard;
use holdfast_testkit::cluster::ready::SHARDS;
use holdfast_testkit::http::{Response, probe};
use serde_json::Value;

/// The owner's node number for each shard.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Owners(Vec<Option<u8>>);

impl Owners {
    pub fn fetch(ops: SocketAddr, key: &str) -> anyhow::Result<Self> {
        let Response { status, body } = probe(ops, "/cluster.json", Some(key))?;
        ensure!(status == 200, "/cluster.json: {status}");
        Self::parse(&serde_json::from_str(&body)?)
    }

    pub fn parse(report: &Value) -> anyhow::Result<Self> {
        let mut owners = vec![None; SHARDS];
        for shard in report["shards"].as_array().context("no shards")? {
            let number = shard["shard"].as_u64().and_then(|number| usize::try_from(number).ok());
            let entry = number.and_then(|number| owners.get_mut(number)).context("a shard too many")?;
            *entry = shard["owner"].as_str().and_then(|name| name.strip_prefix('n')?.parse().ok());
        }
        Ok(Self(owners))
    }

    pub fn by_shard(&self) -> &[Option<u8>] {
        &self.0
    }

    pub fn owner(&self, shard: usize) -> Option<u8> {
        self.0.get(shard).copied().flatten()
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn owners_are_parsed_from_the_cluster_report() {
        let report = json!({ "shards": [{ "shard": 0, "owner": "n2" }, { "shard": 7, "owner": null }] });
        let owners = Owners::parse(&report).unwrap();
        assert_eq!([owners.owner(0), owners.owner(7), owners.owner(999)], [Some(2), None, None]);
        assert!(Owners::parse(&json!({ "shards": [{ "shard": 256, "owner": "n1" }] })).is_err());
    }
}
