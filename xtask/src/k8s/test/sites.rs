//! `cargo xtask k8s test --sites`: three releases of the chart form one cluster, and survive the loss of one.
//! Each site is one machine. They share one Cassandra server; `drill site` covers the store.

use std::path::Path;
use std::time::Duration;

use anyhow::{Context as _, ensure};
use holdfast_testkit::cluster::ready::SHARDS;
use serde_json::{Map, Value, json};

use super::pods::{self, Pod};
use super::release::{self, NAMESPACE, RELEASE_NAME, Release};
use super::{Args, end_load, load_command, record_result};
use crate::drill::observe::history::History;
use crate::drill::observe::window::{Percentiles, Span, fault_pauses};
use crate::drill::play::LoadProcess;
use crate::drill::scene::clock::unix_now;
use crate::k8s::cluster::node::Node;
use crate::k8s::cluster::place;
use crate::report::Report;

const SITES: [(&str, Node); 3] = [("east", Node(1)), ("north", Node(2)), ("west", Node(3))];
const NODES_PER_SITE: usize = 2;
/// How long the load runs before the loss, and without the site.
const STEADY_LOAD_TIME: Duration = Duration::from_secs(20);

pub fn test(
    args: &Args,
    release: &Release,
    binary: &Path,
    folder: &Path,
    agents: u32,
    report: &mut Report,
) -> anyhow::Result<()> {
    // In turn and with `--wait`, as an operator would: the first site must start without the others.
    for (site, machine) in SITES {
        let took = release.install_as(site, &values(site, machine))?;
        report.headline(format!("helm install of {site}"), took.as_secs_f64(), "s");
    }
    wait_for_one_cluster(&mut || Ok(()))?;

    let mut load = load_command(binary, &SITES.map(|(site, _)| format!("{site}-")))?;
    args.add_load(&mut load, agents);
    let history = folder.join("history.jsonl");
    let mut load_process = LoadProcess::spawn(load, Vec::new(), &history)?;
    load_process.wait(STEADY_LOAD_TIME)?;
    let from = unix_now();
    record_result(report, "the loss and return of a site", lose_site(&mut load_process));
    let span = Span { from, to: unix_now() };
    end_load(load_process, report)?;
    let pauses = fault_pauses(&History::read(&history)?.customer_messages, span);
    report.headline("p99 pause", Percentiles::of(pauses.into_values()).p99, "ms");
    SITES.iter().try_for_each(|(site, _)| release.check_first_generation(&format!("{site}-ops")))?;
    if args.keep { Ok(()) } else { release::remove_namespace() }
}

/// What a site adds to the values of the ordinary test.
fn values(site: &str, machine: Node) -> Value {
    let peers: Map<_, _> = SITES
        .iter()
        .map(|(name, _)| {
            ((*name).to_owned(), json!(format!("{RELEASE_NAME}-{name}-peers.{NAMESPACE}.svc.cluster.local")))
        })
        .collect();
    let cidrs = SITES.map(|(_, machine)| place::pod_cidr(machine.0));
    let selector = json!({"kubernetes.io/hostname": machine.machine().0});
    json!({
        "site": {"name": site, "peers": peers, "cidrs": cidrs, "roundTrip": "20ms"},
        "nodes": {"nodeSelector": selector},
        "edges": {"nodeSelector": selector},
    })
}

fn nodes() -> anyhow::Result<Vec<Pod>> {
    pods::matching("app.kubernetes.io/component=node")
}

fn lose_site(load_process: &mut LoadProcess) -> anyhow::Result<()> {
    let store: Vec<_> = pods::matching("app=cassandra")?.into_iter().filter_map(|pod| pod.machine).collect();
    let (site, machine) = SITES
        .into_iter()
        .find(|(_, machine)| !store.contains(machine))
        .context("Cassandra is in every site")?;
    eprintln!("--- cut the power of {site}");
    machine.power_off()?;
    let outage = pods::wait_until(
        "the other sites own every shard",
        pods::RECOVERY_TIMEOUT,
        &mut || load_process.ensure_running(),
        || {
            pods::check_all_shards_owned(
                &nodes()?.into_iter().filter(|pod| pod.machine != Some(machine)).collect::<Vec<_>>(),
            )
        },
    );
    let outage = outage.and_then(|()| load_process.wait(STEADY_LOAD_TIME));
    machine.power_on()?;
    outage?;
    wait_for_one_cluster(&mut || load_process.ensure_running())
}

fn wait_for_one_cluster(ensure_running: &mut dyn FnMut() -> anyhow::Result<()>) -> anyhow::Result<()> {
    let count = SITES.len() * NODES_PER_SITE;
    pods::wait_until(
        "all nodes own shards, and each site has one voter",
        pods::RECOVERY_TIMEOUT,
        ensure_running,
        || {
            let nodes = nodes()?;
            ensure!(nodes.len() == count, "there are {} nodes", nodes.len());
            for pod in &nodes {
                let snapshot = pod.snapshot()?;
                let name = &pod.name;
                ensure!(snapshot.is_ready, "{name} is not ready");
                ensure!(
                    snapshot.owned_shards() >= SHARDS / count / 2,
                    "{name} owns {} shards",
                    snapshot.owned_shards()
                );
                let voters: Vec<_> =
                    snapshot.series("holdfast_zone_voters").map(|(_, voters)| voters).collect();
                ensure!(voters == [1.0; 3], "{name} counts these voters by site: {voters:?}");
            }
            pods::check_all_shards_owned(&nodes)
        },
    )
}
