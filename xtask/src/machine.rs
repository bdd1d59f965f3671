//! Reads the CPU and memory usage of the machine and its processes from `/proc`. The functions return an
//! error if they cannot read a value.

use std::collections::BTreeMap;
use std::time::Duration;

use anyhow::{Context as _, bail};
use holdfast_testkit::wait::pause;

use super::report::Report;

/// Clock ticks per second (`USER_HZ`). The value is the same on all common Linux systems.
const TICKS_PER_SEC: f64 = 100.0;

/// Adds the load average to the report, and warns of other processes that use the CPU.
pub fn note_load(report: &mut Report) -> anyhow::Result<()> {
    let load = std::fs::read_to_string("/proc/loadavg").context("/proc/loadavg")?;
    let load = load.split_whitespace().take(3).collect::<Vec<_>>().join(" ");
    let cores = std::thread::available_parallelism().map_or(1, usize::from);
    report.note(format!("{cores} cores, load average before the start: {load}"));
    let before = ticks_by_process();
    pause(Duration::from_secs(1));
    let mut busy: Vec<_> = ticks_by_process()
        .into_iter()
        .filter_map(|(pid, (name, ticks))| Some((ticks.saturating_sub(before.get(&pid)?.1), name)))
        .filter(|(ticks, _)| *ticks >= 10)
        .collect();
    busy.sort_unstable_by(|one, other| other.cmp(one));
    if !busy.is_empty() {
        let names: Vec<_> = busy.iter().take(4).map(|(ticks, name)| format!("{name} {ticks} %")).collect();
        report.note(format!(
            "WARNING: other processes are using the CPU, so the results may be worse than usual: {}",
            names.join(", ")
        ));
    }
    Ok(())
}

/// The name and CPU ticks of every process.
fn ticks_by_process() -> BTreeMap<u32, (String, u64)> {
    let Ok(entries) = std::fs::read_dir("/proc") else { return BTreeMap::new() };
    let pids = entries.filter_map(|entry| entry.ok()?.file_name().to_str()?.parse().ok());
    pids.filter_map(|pid: u32| Some((pid, name_and_ticks(pid)?))).collect()
}

fn name_and_ticks(pid: u32) -> Option<(String, u64)> {
    let text = std::fs::read_to_string(format!("/proc/{pid}/stat")).ok()?;
    let (name, rest) = text.split_once('(')?.1.rsplit_once(')')?;
    let fields: Vec<&str> = rest.split_whitespace().collect();
    Some((name.to_owned(), fields.get(11)?.parse::<u64>().ok()? + fields.get(12)?.parse::<u64>().ok()?))
}

pub fn cpu_secs(pid: u32) -> anyhow::Result<f64> {
    let (_, ticks) = name_and_ticks(pid).with_context(|| format!("process {pid} is gone"))?;
    Ok(ticks as f64 / TICKS_PER_SEC)
}

/// The CPU seconds that a process has used in the threads whose names contain `name`. Threads that have
/// exited are not counted. Linux truncates thread names to 15 bytes.
pub fn thread_cpu_secs(pid: u32, name: &str) -> anyhow::Result<f64> {
    let ticks = |thread: std::fs::DirEntry| {
        let text = std::fs::read_to_string(thread.path().join("stat")).ok()?;
        let (_, fields) = text.rsplit_once(')').filter(|(start, _)| start.contains(name))?;
        fields.split_whitespace().skip(11).take(2).map(|ticks| ticks.parse::<u64>().ok()).sum::<Option<u64>>()
    };
    Ok(std::fs::read_dir(format!("/proc/{pid}/task"))?.flatten().filter_map(ticks).sum::<u64>() as f64
        / TICKS_PER_SEC)
}

/// CPU seconds of a process and all its descendants, including descendants that have exited.
pub fn tree_cpu_secs(pid: u32) -> anyhow::Result<f64> {
    Ok(tree_ticks(pid).with_context(|| format!("process {pid} is gone"))? as f64 / TICKS_PER_SEC)
}

fn tree_ticks(pid: u32) -> Option<u64> {
    let text = std::fs::read_to_string(format!("/proc/{pid}/stat")).ok()?;
    // The four fields are the user and system time of the process, and the user and system time of its reaped
    // children.
    let times = text.rsplit_once(')')?.1.split_whitespace().skip(11).take(4);
    let own = times.map(|ticks| ticks.parse::<u64>().ok()).sum::<Option<u64>>()?;
    let threads = std::fs::read_dir(format!("/proc/{pid}/task")).ok()?.flatten();
    let children: String =
        threads.filter_map(|thread| std::fs::read_to_string(thread.path().join("children")).ok()).collect();
    Some(own + children.split_whitespace().filter_map(|child| tree_ticks(child.parse().ok()?)).sum::<u64>())
}

/// Writes out the dirty pages of the benchmarks' file system, so that those writes do not slow down the next
/// round.
pub fn flush_disk() -> anyhow::Result<()> {
    let status = std::process::Command::new("sync")
        .arg("--file-system")
        .arg(holdfast_testkit::step::target_dir())
        .status();
    anyhow::ensure!(status.context("cannot run sync")?.success(), "sync failed");
    Ok(())
}

pub fn total_cpu_secs() -> anyhow::Result<f64> {
    let text = std::fs::read_to_string("/proc/stat")?;
    let ticks: Vec<f64> =
        text.split_whitespace().skip(1).take(8).map_while(|tick| tick.parse().ok()).collect();
    let [user, nice, system, _, _, hard, soft, _] = ticks[..] else { bail!("/proc/stat has no CPU totals") };
    Ok((user + nice + system + hard + soft) / TICKS_PER_SEC)
}

pub fn resident_bytes(pid: u32) -> anyhow::Result<f64> {
    status_bytes(pid, "VmRSS:")
}

pub fn peak_resident_bytes(pid: u32) -> anyhow::Result<f64> {
    status_bytes(pid, "VmHWM:")
}

/// The resident memory of a process in bytes, excluding mapped files.
pub fn anonymous_bytes(pid: u32) -> anyhow::Result<f64> {
    status_bytes(pid, "RssAnon:")
}

fn status_bytes(pid: u32, field: &str) -> anyhow::Result<f64> {
    let status = std::fs::read_to_string(format!("/proc/{pid}/status")).context("the node has exited")?;
    let line =
        status.lines().find_map(|line| line.strip_prefix(field)).with_context(|| format!("no {field}"))?;
    let kilobytes: f64 = line.trim().trim_end_matches(" kB").parse()?;
    Ok(kilobytes * 1024.0)
}

/// Waits up to four seconds for the resident memory of a process to stabilize, and returns that memory in
/// bytes. The wait is needed because the store and the allocator release memory with a delay.
pub fn settled_resident_bytes(pid: u32) -> anyhow::Result<f64> {
    let mut last = resident_bytes(pid)?;
    for _ in 0..8 {
        pause(Duration::from_millis(500));
        let now = resident_bytes(pid)?;
        if (now - last).abs() < 128.0 * 1024.0 {
            return Ok(now);
        }
        last = now;
    }
    Ok(last)
}
