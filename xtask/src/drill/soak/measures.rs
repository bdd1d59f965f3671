//! Reads the daily measures from the nodes' metrics, the kernel and Cassandra.

use std::collections::BTreeMap;
use std::ops::Range;
use std::path::PathBuf;
use std::sync::atomic::Ordering::Relaxed;

use anyhow::Context as _;
use holdfast_testkit::cluster::snapshot::Snapshot;

use super::servers::FAILING_SERVER;
use super::trends::{Measure, Series};
use super::{STEP_WAIT, Soak, clock, lock};
use crate::drill::erasure::places::files_under;
use crate::machine;
use crate::report::{Bound, Report};

/// The tables whose rows are inserted and soon deleted.
const QUEUE_TABLES: [&str; 4] = ["active_sessions", "wakeups", "workbins", "sms_parts"];
/// A node's memory limit in the Helm chart, in MiB.
const NODE_MEMORY_MIB_MAX: f64 = 1_024.0;
const KIB: f64 = 1_024.0;
const MIB: f64 = KIB * KIB;

#[derive(Default)]
pub struct Measures {
    pub series: Series,
    /// The last metrics of every process that has been a node, so that counters survive restarts.
    metrics: BTreeMap<u32, Snapshot>,
    peak_memory_bytes: f64,
    pub term_and_evictions: (usize, usize),
    /// The periods of the faults, in real Unix seconds.
    pub fault_periods: Vec<Range<u64>>,
    pub outage_start_secs: u64,
}

pub fn record(soak: &Soak, day: u32, measure: Measure, value: f64) {
    lock(&soak.measures).series.entry(measure).or_default().insert(day, value);
}

pub fn scrape(soak: &Soak) -> anyhow::Result<Vec<Snapshot>> {
    let mut all = Vec::new();
    for node in soak.cluster.0.nodes() {
        let (pid, _) =
            node.pid_and_memory().with_context(|| format!("a node has exited: {}", node.log_excerpt()))?;
        let (metrics, mut measures) = (STEP_WAIT.retry("metrics", || node.snapshot())?, lock(&soak.measures));
        measures.peak_memory_bytes = measures.peak_memory_bytes.max(machine::peak_resident_bytes(pid)?);
        if measures.metrics.insert(pid, metrics.clone()).is_none() {
            clock::unlink_shared_memory(pid);
        }
        all.push(metrics);
    }
    Ok(all)
}

/// A counter's sum over the whole run, as of the last scrape.
pub fn counter_total(soak: &Soak, name: &str, label: &str) -> f64 {
    lock(&soak.measures).metrics.values().map(|metrics| metrics.sum(name, label)).sum()
}

pub struct StoreUsage {
    /// Without fence checks.
    pub statements: f64,
    pub fence_checks: f64,
    pub paxos: f64,
    /// CPU seconds of each server that never fails, because a restart discards its compiled code.
    cpu_secs: BTreeMap<u32, f64>,
    conversations: u64,
}

impl StoreUsage {
    pub fn read(soak: &Soak) -> anyhow::Result<Self> {
        scrape(soak)?;
        let sent = |kind: &str| {
            counter_total(soak, "holdfast_cassandra_requests_total", &format!("kind=\"{kind}\""))
        };
        let servers = &soak.servers;
        let lasting = servers.running().filter(|server| *server != FAILING_SERVER);
        let processes = lasting.filter_map(|server| servers.cluster.server(server).pid_and_memory());
        Ok(Self {
            statements: sent("read")
                + sent("claim")
                + counter_total(soak, "holdfast_cassandra_rows_total", ""),
            fence_checks: sent("look"),
            paxos: sent("claim") + servers.proxy.serial_reads.load(Relaxed) as f64,
            cpu_secs: processes
                .map(|(pid, _)| Ok((pid, cpu_without_jit(pid)?)))
                .collect::<anyhow::Result<_>>()?,
            conversations: lock(&soak.ledger).expected_totals.get("started").copied().unwrap_or(0),
        })
    }
}

/// The CPU seconds of a Java process without its compiler threads, whose declining work would hide growth.
fn cpu_without_jit(pid: u32) -> anyhow::Result<f64> {
    Ok(machine::cpu_secs(pid)? - machine::thread_cpu_secs(pid, "CompilerThre")?)
}

/// Records the cost of a shift, and the resources of the node that uses most.
pub fn record_day(soak: &Soak, before: &StoreUsage) -> anyhow::Result<()> {
    let day = soak.clock.day();
    let after = StoreUsage::read(soak)?;
    let conversations = (after.conversations - before.conversations) as f64;
    let cpu: f64 =
        after.cpu_secs.iter().map(|(pid, cpu)| cpu - before.cpu_secs.get(pid).unwrap_or(&0.0)).sum();
    record(soak, day, Measure::Statements, (after.statements - before.statements) / conversations);
    record(soak, day, Measure::StoreCpu, cpu * 1e3 / conversations / after.cpu_secs.len() as f64);
    let mut memory = 0.0_f64;
    let mut descriptors = 0;
    let mut raft = 0.0_f64;
    for node in soak.cluster.0.nodes() {
        let (pid, _) = node.pid_and_memory().context("a node has exited")?;
        memory = memory.max(machine::anonymous_bytes(pid)?);
        descriptors = descriptors.max(std::fs::read_dir(format!("/proc/{pid}/fd"))?.count());
        raft = raft.max(total_bytes(&files_under(&node.raft_dir())?));
    }
    record(soak, day, Measure::Memory, memory / MIB);
    record(soak, day, Measure::Descriptors, descriptors as f64);
    record(soak, day, Measure::RaftDirectory, raft / KIB);
    Ok(())
}

/// Records the state of the first server, which never fails.
pub fn record_tables(soak: &Soak, day: u32) -> anyhow::Result<()> {
    record(soak, day, Measure::Sstables, soak.servers.sstables_per_read()?);
    let sizes = QUEUE_TABLES.iter().map(|table| Ok(total_bytes(&soak.servers.sstables(1, table)?)));
    record(soak, day, Measure::QueueTables, sizes.sum::<anyhow::Result<f64>>()? / KIB);
    Ok(())
}

/// A file may have been deleted since it was listed.
fn total_bytes(files: &[PathBuf]) -> f64 {
    files.iter().filter_map(|file| file.metadata().ok()).map(|file| file.len() as f64).sum()
}

pub fn report_totals(soak: &Soak, report: &mut Report) -> anyhow::Result<()> {
    let failed =
        counter_total(soak, "holdfast_cassandra_requests_total", "kind=\"read\",outcome=\"failure\"");
    let rejected = failed.max(counter_total(soak, "holdfast_cassandra_halved_total", ""));
    report.bounded("reads that Cassandra rejected", rejected, "reads", Bound::AtMost(0.0));
    let peak = lock(&soak.measures).peak_memory_bytes / MIB;
    report.bounded("peak memory of a node", peak, "MiB", Bound::AtMost(NODE_MEMORY_MIB_MAX));
    let retried = [soak.public.errors(), soak.supervisor.errors()].concat();
    report.headline("error responses and timeouts that clients retried", retried.len() as f64, "errors");
    Ok(std::fs::write(soak.home.join("retried.log"), retried.join("\n"))?)
}
