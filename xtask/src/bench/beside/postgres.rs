//! PostgreSQL as a peer: each message is one prepared, committed insert from `pgbench`.

use std::path::PathBuf;
use std::process::Command;

use anyhow::Context as _;
use holdfast_testkit::ports;

use super::daemon::{self, Daemon, ServerDir, output_while, stdout_of};
use super::round::{CpuCost, Round, Sample, Workload, ensure_stored, p50_and_p99_ms};
use crate::bench::sends::number_after;
use crate::machine::cpu_secs;

/// The signal for an immediate shutdown, which also ends the child processes.
const STOP_SIGNAL: &str = "QUIT";
/// Commits are durable. Memory and log are large enough that no round evicts a page or starts a checkpoint.
const SETTINGS: [&str; 7] = [
    "listen_addresses=127.0.0.1",
    "unix_socket_directories=",
    "fsync=on",
    "synchronous_commit=on",
    "shared_buffers=512MB",
    "min_wal_size=1GB",
    "max_wal_size=4GB",
];
/// Connections in addition to one per client: ejabberd's pool, and queries that count rows.
const SPARE_CONNECTIONS: u32 = 50;
/// Fills the pool of recycled log segments, as on a server that has run for a while. Otherwise, commits would
/// wait while new segments are zeroed.
const RECYCLE_SEGMENTS_SQL: &str = "do $$ begin for i in 1..12 loop \
    perform pg_logical_emit_message(false, 'bench', 'x'::text); perform pg_switch_wal(); end loop; end $$";
const CREATE_TABLE_SQL: &str =
    "create table messages (id bigserial primary key, conversation integer not null, body text not null)";
const INSERT_SQL: &str = "insert into messages (conversation, body) values (:client_id, :text);\n";
/// The share of transactions whose latency `pgbench` logs. Logging all would slow it down.
const SAMPLING_RATE: &str = "0.1";

pub fn is_installed() -> bool {
    bin_dir().is_some()
}

/// Runs one round on a new server with additional settings, each `NAME=VALUE`.
pub fn run_round(workload: Workload, settings: &[String]) -> anyhow::Result<Round> {
    let postgres = Postgres::start(workload.clients, settings)?;
    let dir = postgres.daemon.dir.path();
    let login = &postgres.login;
    login.query(CREATE_TABLE_SQL)?;
    std::fs::write(dir.join("insert.sql"), INSERT_SQL)?;
    let warm_up = stdout_of(&mut postgres.pgbench(workload.warm_up()))?;
    let mut pgbench = postgres.pgbench(workload);
    pgbench.args(["--log", "--log-prefix", "latency", "--sampling-rate", SAMPLING_RATE]);
    let (printed, cost) = output_while(&mut pgbench, |client| {
        CpuCost::measure(workload.duration, || {
            let messages = login.count("select last_value from messages_id_seq")? as f64;
            Ok(Sample {
                messages,
                server_cpu_secs: postgres.daemon.cpu_secs()?,
                client_cpu_secs: cpu_secs(client)?,
            })
        })
    })?;
    let committed = |printed| number_after(printed, "actually processed: ").map(|count| count as u64);
    let rows = login
        .count(&format!("select count(*) from messages where length(body) = {}", workload.message_bytes))?;
    ensure_stored("rows", rows, committed(&warm_up)? + committed(&printed)?)?;
    let [p50, p99] = p50_and_p99_ms(postgres.latencies_us()?)?;
    Ok(Round {
        messages_per_sec: number_after(&printed, "tps = ")?,
        p50_ms: p50,
        p99_ms: p99,
        cpu_cost: cost,
    })
}

/// A running server, which is stopped and deleted on drop.
pub struct Postgres {
    pub daemon: Daemon,
    pub login: Login,
}

/// Access to the database `postgres` on 127.0.0.1, as the user `postgres`.
pub struct Login {
    binaries: PathBuf,
    pub port: u16,
    pub password: String,
}

impl Postgres {
    /// Creates and starts a server with additional settings, each `NAME=VALUE`.
    pub fn start(clients: u32, settings: &[String]) -> anyhow::Result<Self> {
        let binaries = bin_dir().context("PostgreSQL is not installed (apt package postgresql)")?;
        let login =
            Login { binaries, port: ports::free_address().port(), password: daemon::random_password()? };
        let dir = ServerDir::create("postgres", STOP_SIGNAL)?;
        std::fs::write(dir.path().join("password"), &login.password)?;
        let mut initdb = dir.command(login.binaries.join("initdb"));
        // SCRAM would spend CPU time on every connection.
        initdb.args(["--auth", "md5", "--pwfile", "password", "--username", "postgres"]);
        stdout_of(initdb.args(["--locale", "C", "--encoding", "UTF8", "--no-sync", "data"]))
            .context("cannot create a PostgreSQL data directory")?;
        let mut server = dir.command(login.binaries.join("postgres"));
        server.args(["-D", "data", "-p", &login.port.to_string()]);
        server.args(["-N", &(clients + SPARE_CONNECTIONS).to_string()]);
        for setting in SETTINGS.into_iter().chain(settings.iter().map(String::as_str)) {
            server.args(["-c", setting]);
        }
        let daemon = Daemon::start(dir, server, || login.query("select 1").is_ok())?;
        login.query(RECYCLE_SEGMENTS_SQL)?;
        login.query("checkpoint")?;
        crate::machine::flush_disk()?;
        Ok(Self { daemon, login })
    }

    fn pgbench(&self, workload: Workload) -> Command {
        let mut pgbench = self.login.client("pgbench");
        pgbench.current_dir(self.daemon.dir.path());
        pgbench.args(["--no-vacuum", "--protocol", "prepared", "--file", "insert.sql", "--jobs", "2"]);
        pgbench.args(["--client", &workload.clients.to_string()]);
        pgbench.args(["--time", &workload.duration.as_secs().to_string()]);
        pgbench.args(["--define", &format!("text={}", workload.message_text())]);
        pgbench
    }

    /// The logged latencies in microseconds: the third column of one file per `pgbench` thread.
    fn latencies_us(&self) -> anyhow::Result<Vec<u64>> {
        let mut micros = Vec::new();
        for entry in std::fs::read_dir(self.daemon.dir.path())? {
            let entry = entry?;
            if !entry.file_name().to_string_lossy().starts_with("latency.") {
                continue;
            }
            for line in std::fs::read_to_string(entry.path())?.lines() {
                let latency = line.split(' ').nth(2).and_then(|field| field.parse::<u64>().ok());
                micros.push(latency.with_context(|| format!("no latency in the pgbench log line {line:?}"))?);
            }
        }
        Ok(micros)
    }
}

impl Login {
    /// Runs SQL and returns the rows without decoration.
    pub fn query(&self, sql: &str) -> anyhow::Result<String> {
        stdout_of(self.client("psql").args([
            "--no-psqlrc",
            "--quiet",
            "--no-align",
            "--tuples-only",
            "-c",
            sql,
        ]))
    }

    pub fn count(&self, sql: &str) -> anyhow::Result<u64> {
        self.query(sql)?.trim().parse().with_context(|| format!("{sql:?} did not return a number"))
    }

    fn client(&self, program: &str) -> Command {
        let mut command = Command::new(self.binaries.join(program));
        // Inherited variables such as PGSERVICE or PGHOSTADDR could point it at another server.
        command.env_clear().env("PGHOST", "127.0.0.1").env("PGPORT", self.port.to_string());
        command.env("PGUSER", "postgres").env("PGPASSWORD", &self.password);
        command
    }
}

/// The `bin` directory of the newest installed PostgreSQL server. A client-only package also creates such a
/// directory, so this checks for the `postgres` binary.
fn bin_dir() -> Option<PathBuf> {
    let versions = std::fs::read_dir("/usr/lib/postgresql").ok()?;
    let versions = versions.filter_map(|entry| entry.ok()?.file_name().to_str()?.parse::<u32>().ok());
    let directory = |version: u32| PathBuf::from(format!("/usr/lib/postgresql/{version}/bin"));
    versions.filter(|version| directory(*version).join("postgres").is_file()).max().map(directory)
}
