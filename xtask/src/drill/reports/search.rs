//! Deletes one node's search index, and searches on all nodes while it is rebuilt.

use std::time::Duration;

use anyhow::{Context as _, ensure};
use holdfast_testkit::cluster::control::Cluster;
use holdfast_testkit::cluster::node::Node;
use holdfast_testkit::cluster::ready;
use holdfast_testkit::http::get;
use holdfast_testkit::wait::{now, pause};

use super::traffic::SEARCH_TERM;
use super::{expect_none, restart};
use crate::report::{Bound, Report};

/// The longest wait for an index to catch up or to be rebuilt.
const INDEX_TIMEOUT: Duration = Duration::from_secs(180);
const REBUILD_COMPLETE_LOG: &str = "the search index is complete";

/// Waits until every node finds `total` conversations.
pub fn expect_complete(cluster: &Cluster, key: &str, total: u32, report: &mut Report) {
    eprintln!("--- search on every node");
    let began = now();
    while !search_all(cluster, key, total).is_empty() && began.elapsed() < INDEX_TIMEOUT {
        pause(Duration::from_millis(500));
    }
    expect_none(report, "search against the drill's count", &search_all(cluster, key, total));
}

pub fn lose_index(cluster: &Cluster, key: &str, total: u32, report: &mut Report) -> anyhow::Result<()> {
    expect_complete(cluster, key, total, report);
    let victim = cluster.nodes().last().context("no node")?;
    let has_peers = cluster.plan.nodes.len() > 1;
    eprintln!("--- delete the search index of node {}, and search while it is rebuilt", victim.slot.number);
    victim.kill()?;
    std::fs::remove_dir_all(victim.data_dir().join("search")).context("cannot delete the search index")?;
    let before = rebuild_count(victim)?;
    let began = now();
    if has_peers {
        cluster.start(victim.slot.number)?;
    } else {
        restart(cluster, victim.slot.number)?;
    }
    let (mut searches, mut incomplete) = (0_u32, Vec::new());
    while rebuild_count(victim)? == before || (has_peers && searches == 0) {
        ensure!(began.elapsed() < INDEX_TIMEOUT, "the index was not rebuilt within {INDEX_TIMEOUT:?}");
        // A single node has no peer to ask, so it responds from its incomplete index.
        for node in cluster
            .nodes()
            .filter(|node| has_peers && node.snapshot().is_ok_and(|snapshot| snapshot.is_ready))
        {
            searches += 1;
            incomplete.extend(search(node, key, total).err());
        }
        pause(Duration::from_millis(50));
    }
    report.headline("index rebuilt after", began.elapsed().as_secs_f64(), "s");
    if has_peers {
        report.bounded("searches during the rebuild", f64::from(searches), "searches", Bound::AtLeast(1.0));
        ready::wait_until_serving(cluster)?;
    }
    incomplete.extend(search_all(cluster, key, total));
    expect_none(report, "search during and after the rebuild", &incomplete);
    Ok(())
}

fn search_all(cluster: &Cluster, key: &str, total: u32) -> Vec<String> {
    cluster.nodes().filter_map(|node| search(node, key, total).err()).collect()
}

/// One search, without a retry. The error describes a response that does not cover every conversation.
fn search(node: Node<'_>, key: &str, total: u32) -> Result<(), String> {
    let failed = |reason: String| format!("node {}: {reason}", node.slot.number);
    let response = get(node.slot.staff(), &format!("/v1/records?q={SEARCH_TERM}&limit=5"), Some(key));
    let body = response.map_err(|error| failed(format!("{error:#}")))?.body;
    let page: serde_json::Value = serde_json::from_str(&body).map_err(|error| failed(error.to_string()))?;
    let records = page["records"].as_array().map_or(0, Vec::len);
    if page["total"] == total && page["complete_from"].is_null() && records == 5 {
        return Ok(());
    }
    Err(failed(format!(
        "{records} records, total {}, complete from {}",
        page["total"], page["complete_from"]
    )))
}

fn rebuild_count(node: Node<'_>) -> anyhow::Result<usize> {
    Ok(String::from_utf8_lossy(&std::fs::read(node.log_path())?).matches(REBUILD_COMPLETE_LOG).count())
}
