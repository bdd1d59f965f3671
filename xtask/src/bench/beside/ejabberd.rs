//! ejabberd as a peer: each message is archived in PostgreSQL, acknowledged, and delivered to a recipient.

use std::net::{SocketAddr, TcpStream};
use std::path::{Path, PathBuf};

use anyhow::Context as _;
use holdfast_testkit::ports;
use holdfast_testkit::step;

use super::daemon::{self, Daemon, ServerDir};
use super::postgres::{Login, Postgres};
use super::round::{CpuCost, Round, Sample, Workload, ensure_stored, p50_and_p99_ms};
use super::xmpp::{self, DOMAIN, RECIPIENT_PREFIX, SENDER_PREFIX, UserPair};
use crate::machine::cpu_secs;

const SCHEMA: &str = "/usr/share/ejabberd/sql/pg.sql";
const POSTGRES_CONNECTIONS: u32 = 40;
/// The node has no name, so it needs no epmd and opens no distribution port. Idle schedulers do not spin,
/// which would take CPU time from PostgreSQL and count as a cost. `+Bd` lets Ctrl-C end it.
const ERLANG_FLAGS: &str =
    r#"+Bd +sbwt none +sbwtdcpu none +sbwtdio none -noinput -mnesia dir "spool" -s ejabberd"#;

pub fn is_installed() -> bool {
    step::is_installed("erl") && Path::new(SCHEMA).is_file() && library_dir().is_some()
}

/// Runs one round on a new server with a new database. `settings` are for PostgreSQL.
pub fn run_round(workload: Workload, settings: &[String]) -> anyhow::Result<Round> {
    let postgres = Postgres::start(workload.clients, settings)?;
    let password = daemon::random_password()?;
    let database = &postgres.login;
    database.query(&std::fs::read_to_string(SCHEMA).context(SCHEMA)?)?;
    database.query(&format!(
        "insert into users (username, password) select role || number, '{password}' \
         from unnest(array['{SENDER_PREFIX}', '{RECIPIENT_PREFIX}']) role, generate_series(1, {}) number",
        workload.clients
    ))?;
    let address = ports::free_address();
    let ejabberd = start(address, database)?;
    let connect = |number| UserPair::connect(address, number, &password);
    let mut pairs = (1..=workload.clients).map(connect).collect::<anyhow::Result<Vec<_>>>()?;
    let warm_up = xmpp::run(&mut pairs, workload.warm_up())?.latencies_us.len();

    // Recipients lag behind senders, so the cost is taken over the whole run, up to the last delivery.
    let sample = |messages: usize| {
        let server = ejabberd.cpu_secs()? + postgres.daemon.cpu_secs()?;
        anyhow::Ok(Sample {
            messages: messages as f64,
            server_cpu_secs: server,
            client_cpu_secs: cpu_secs(std::process::id())?,
        })
    };
    let first = sample(0)?;
    let sent = xmpp::run(&mut pairs, workload)?;
    let acknowledged = sent.latencies_us.len();
    let cost = CpuCost::between(first, sample(acknowledged)?);
    for role in [SENDER_PREFIX, RECIPIENT_PREFIX] {
        let rows = database.count(&format!("select count(*) from archive where username like '{role}%'"))?;
        ensure_stored(&format!("archive rows of {role}s"), rows, (warm_up + acknowledged) as u64)?;
    }
    let [p50, p99] = p50_and_p99_ms(sent.latencies_us)?;
    Ok(Round {
        messages_per_sec: acknowledged as f64 / sent.elapsed.as_secs_f64(),
        p50_ms: p50,
        p99_ms: p99,
        cpu_cost: cost,
    })
}

fn start(address: SocketAddr, database: &Login) -> anyhow::Result<Daemon> {
    let dir = ServerDir::create("ejabberd", "KILL")?;
    let file = dir.path().join("ejabberd.yml");
    std::fs::write(&file, configuration(address, database))?;
    let mut erl = dir.command("erl");
    erl.args(ERLANG_FLAGS.split(' ')).env("ERL_LIBS", library_dir().context("ejabberd is not installed")?);
    erl.env("EJABBERD_CONFIG_PATH", file).env("EJABBERD_LOG_PATH", dir.path().join("ejabberd.log"));
    // Connections wait in the backlog until the server has started completely.
    Daemon::start(dir, erl, || TcpStream::connect(address).is_ok())
}

/// Only the two modules that the workload needs, and no traffic shaping.
fn configuration(address: SocketAddr, database: &Login) -> String {
    let port = address.port();
    let sql_port = database.port;
    let password = &database.password;
    format!(
        r#"hosts: [{DOMAIN}]
loglevel: warning
acme: {{auto: false}}
s2s_access: none
listen:
  - {{ip: "127.0.0.1", port: {port}, module: ejabberd_c2s, backlog: 4096, starttls: false, shaper: none}}
auth_method: sql
auth_password_format: plain
sql_type: pgsql
sql_server: "127.0.0.1"
sql_port: {sql_port}
sql_database: postgres
sql_username: postgres
sql_password: "{password}"
sql_pool_size: {POSTGRES_CONNECTIONS}
sql_prepared_statements: true
modules:
  mod_stream_mgmt: {{}}
  mod_mam: {{db_type: sql, default: always}}
"#
    )
}

/// The directory in which Debian installs ejabberd, if the PostgreSQL driver is installed too.
fn library_dir() -> Option<PathBuf> {
    let contains = |directory: &Path, prefix: &str| {
        let mut entries = std::fs::read_dir(directory).into_iter().flatten().flatten();
        entries.any(|entry| entry.file_name().to_string_lossy().starts_with(prefix))
    };
    let directory = PathBuf::from(format!("/usr/lib/{}-linux-gnu", std::env::consts::ARCH));
    let has_driver = contains(Path::new("/usr/lib/erlang/lib"), "p1_pgsql-");
    (has_driver && contains(&directory, "ejabberd-")).then_some(directory)
}
