//! Redis as a peer: each message is one `XADD` from `redis-benchmark`, synced before the reply.

use std::process::Command;

use anyhow::{Context as _, bail};
use holdfast_testkit::ports;
use holdfast_testkit::step;

use super::daemon::{self, Daemon, ServerDir, output_while, stdout_of};
use super::round::{CpuCost, Round, Sample, Workload, ensure_stored};
use crate::bench::sends::number_after;
use crate::machine::{self, cpu_secs};

/// Every write is synced before its reply. Snapshots and log rewrites, which would compete with it, are off.
const SETTINGS: &str =
    "bind 127.0.0.1\nappendonly yes\nappendfsync always\nsave \"\"\nauto-aof-rewrite-percentage 0\n";
/// Requests per client of a first run, which only estimates the rate.
const PROBE_REQUESTS: u64 = 100;
const COUNT_ENTRIES_LUA: &str = "local count = 0 \
    for _, key in ipairs(redis.call('keys', 'chat:*')) do count = count + redis.call('xlen', key) end \
    return count";

pub fn is_installed() -> bool {
    ["redis-server", "redis-benchmark", "redis-cli"].into_iter().all(step::is_installed)
}

pub fn run_round(workload: Workload) -> anyhow::Result<Round> {
    let dir = ServerDir::create("redis", "KILL")?;
    let login = Login::new()?;
    let settings = format!("{SETTINGS}port {}\nrequirepass {}\n", login.port, login.password);
    std::fs::write(dir.path().join("redis.conf"), settings)?;
    let mut server = dir.command("redis-server");
    // Cargo sets this for the compiler, and Redis has the same allocator.
    server.arg("redis.conf").env_remove("MALLOC_CONF");
    let is_ready = || login.call(&["ping"]).is_ok_and(|reply| reply.trim() == "PONG");
    let daemon = Daemon::start(dir, server, is_ready)?;
    machine::flush_disk()?;

    // redis-benchmark runs for a number of requests, so each run's length comes from the previous rate.
    let rate_of =
        |requests| anyhow::Ok(parse_summary(&stdout_of(&mut login.benchmark(workload, requests))?)?[0]);
    let requests_for = |workload: Workload, rate: f64| (rate * workload.duration.as_secs_f64()).ceil() as u64;
    let probe = PROBE_REQUESTS * u64::from(workload.clients);
    let warm_up = requests_for(workload.warm_up(), rate_of(probe)?);
    let requests = requests_for(workload, rate_of(warm_up)?);
    let (printed, cost) = output_while(&mut login.benchmark(workload, requests), |client| {
        CpuCost::measure(workload.duration, || {
            let messages = number_after(&login.call(&["info", "commandstats"])?, "cmdstat_xadd:calls=")?;
            Ok(Sample { messages, server_cpu_secs: daemon.cpu_secs()?, client_cpu_secs: cpu_secs(client)? })
        })
    })?;
    let entries = login.call(&["eval", COUNT_ENTRIES_LUA, "0"])?;
    let entries = entries.trim().parse().with_context(|| format!("cannot count the entries: {entries}"))?;
    ensure_stored("stream entries", entries, probe + warm_up + requests)?;
    let [rate, p50, p99] = parse_summary(&printed)?;
    Ok(Round { messages_per_sec: rate, p50_ms: p50, p99_ms: p99, cpu_cost: cost })
}

struct Login {
    port: String,
    password: String,
}

impl Login {
    fn new() -> anyhow::Result<Self> {
        Ok(Self { port: ports::free_address().port().to_string(), password: daemon::random_password()? })
    }

    fn client(&self, program: &str) -> Command {
        let mut command = Command::new(program);
        command.args(["-h", "127.0.0.1", "-p", &self.port, "-a", &self.password]);
        command
    }

    fn call(&self, arguments: &[&str]) -> anyhow::Result<String> {
        stdout_of(self.client("redis-cli").arg("--no-auth-warning").args(arguments))
    }

    /// Appends to as many streams as there are clients, without pipelining.
    fn benchmark(&self, workload: Workload, requests: u64) -> Command {
        let clients = workload.clients.to_string();
        let mut command = self.client("redis-benchmark");
        command.args(["--csv", "-c", &clients, "-r", &clients, "-n", &requests.to_string()]);
        command.args(["XADD", "chat:__rand_int__", "*", "text", &workload.message_text()]);
        command
    }
}

/// The rate, the median and the p99 in the output of `redis-benchmark --csv`.
fn parse_summary(csv: &str) -> anyhow::Result<[f64; 3]> {
    let [.., names, values] = csv.lines().collect::<Vec<_>>()[..] else {
        bail!("redis-benchmark printed no result: {csv:?}");
    };
    let column = |name: &str| {
        let found = names.split(',').zip(values.split(',')).find(|(key, _)| key.trim_matches('"') == name);
        let value = found.and_then(|(_, value)| value.trim_matches('"').parse::<f64>().ok());
        value.with_context(|| format!("redis-benchmark printed no {name}; version 6.2 or later is required"))
    };
    Ok([column("rps")?, column("p50_latency_ms")?, column("p99_latency_ms")?])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_summary_is_read_by_column_name() {
        let csv = r#""test","rps","avg_latency_ms","p50_latency_ms","p95_latency_ms","p99_latency_ms"
"XADD chat:__rand_int__ * text xxx","9620.19","9.772","8.287","16.207","17.743"
"#;
        assert_eq!(parse_summary(csv).unwrap(), [9620.19, 8.287, 17.743]);
        assert!(parse_summary("\"XADD\",\"9620.19\"\n").is_err());
    }
}
