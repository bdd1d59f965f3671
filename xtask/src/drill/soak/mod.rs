//! `cargo xtask soak`: weeks of a contact center's traffic, faults and maintenance on a fast clock. It finds
//! bugs that arise from the interaction of features, or only after long operation.

mod center;
mod chat;
mod checks;
mod clock;
mod costs;
mod day;
mod desks;
mod encryption;
mod faults;
mod ledger;
mod library;
mod link;
mod mail;
mod measures;
mod plot;
mod privacy;
mod rules;
mod schedule;
mod scripts;
mod servers;
mod shop;
mod trends;

use std::path::PathBuf;
use std::process::Command;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use anyhow::{Context as _, ensure};
use holdfast_testkit::api::Api;
use holdfast_testkit::cassandra::is_root;
use holdfast_testkit::cluster::control::{Cluster, KillGuard};
use holdfast_testkit::step;
use holdfast_testkit::wait::{Wait, now};

use super::scene::side::bot::Bot;
use super::{drill_dir, testbed};
use crate::cluster::BinaryChoice;
use crate::dashboards::live::prometheus::{PROMETHEUS, Prometheus};
use crate::machine;
use crate::providers::Simulator;
use crate::report::{Bound, Report};
use clock::Clock;
use encryption::Encryption;
use ledger::Ledger;
use mail::Mail;
use measures::Measures;
use schedule::Schedule;
use servers::Servers;
use shop::Shop;

/// The wait for one step of a conversation or a check, which may span a failover.
const STEP_WAIT: Wait = Wait::within(Duration::from_secs(60)).every(200);
/// The wait for work that grows with the history, such as rebuilding an index.
const BULK_WAIT: Wait = Wait::within(Duration::from_secs(3_600)).every(500);
const SCRAPE_SECONDS: u32 = 10;

/// The size of a run.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
It needs root (for its mail servers), Postfix, Dovecot, libfaketime, Prometheus, Node.js and Python with venv.
The binary must be dynamically linked, with the provider simulator beside it. The plots (days.svg), their
values (days.json) and the logs are in target/drill/soak. Growth is checked in runs of at least 28 days. Exits
with 1 if a check fails or a limit is missed.

Examples:
  cargo xtask soak                 # an hour for 30 days; with preload and maintenance, over two on two cores
  cargo xtask soak --short         # about ten minutes, with one kill and one restore
  cargo xtask soak --days 60 --binary target/release/holdfast")]
pub struct Args {
    /// Use smaller defaults, and no faults but one kill and one restore
    #[arg(long)]
    short: bool,
    /// Simulated days [default: 30, or 6 with --short]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(2..=365))]
    days: Option<u32>,
    /// Minimum real duration of a day [default: 120, or 30 with --short]
    #[arg(long, value_name = "SECONDS", value_parser = clap::value_parser!(u64).range(5..=600))]
    day_seconds: Option<u64>,
    /// New customers per day [default: 300, or 60 with --short]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(16..=1_000))]
    conversations: Option<u32>,
    /// Generated conversations of up to 36 months before the run [default: 100000, or 2000 with --short]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(100..=1_000_000))]
    preload: Option<u32>,
    /// Cassandra servers; the server outage needs three [default: 3, or 1 with --short]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u8).range(1..=3))]
    cassandra: Option<u8>,
    #[command(flatten)]
    program: BinaryChoice,
}

/// The running installation, and what the run has recorded. The nodes are dropped before their servers.
struct Soak {
    schedule: Schedule,
    home: PathBuf,
    cluster: KillGuard,
    servers: Servers,
    clock: Clock,
    encryption: Encryption,
    simulator: Simulator,
    mail: Mail,
    _bot: Bot,
    shop: Shop,
    prometheus: Prometheus,
    /// A client with the admin role, and the supervisor role for the unit that has the scripted
    /// conversations.
    supervisor: Api,
    /// A supervisor of the preloaded history only.
    outsider: Api,
    /// The public listeners, without a token.
    public: Api,
    ledger: Mutex<Ledger>,
    measures: Mutex<Measures>,
}

/// Runs the soak test, and exits with 1 if it fails.
pub fn run(args: &Args) -> anyhow::Result<()> {
    ensure!(is_root(), "the soak test needs root, because it starts private Postfix and Dovecot instances");
    ensure!(step::is_installed(PROMETHEUS), "the soak test needs Prometheus (package prometheus)");
    stdout_of(std::process::Command::new("node").args(["-e", "WebSocket"]))
        .context("the soak test needs Node.js 26 or later")?;
    let (binary, simulator) = (args.program.path()?, args.program.simulator_path()?);
    let began = now();
    let mut report = Report::new("soak");
    machine::note_load(&mut report)?;
    let soak = Soak::start(Schedule::from_args(args), binary, simulator)?;
    report.note(soak.schedule.to_string());
    report.headline("start and preload", began.elapsed().as_secs_f64(), "s");
    let result = day::run_all(&soak, &mut report);
    if let Err(error) = &result {
        report.note(format!("ABORTED: {error:#}"));
    }
    report.bounded("the run completed", f64::from(u8::from(result.is_ok())), "", Bound::AtLeast(1.0));
    lock(&soak.ledger).report(&mut report);
    measures::report_totals(&soak, &mut report)?;
    trends::report(&soak.schedule, &lock(&soak.measures).series, &mut report);
    report.headline("duration", began.elapsed().as_secs_f64(), "s");
    eprintln!("plots: {}", soak.home.join(plot::SVG_FILE).display());
    drop(soak);
    report.finish(&drill_dir(), false)?;
    if report.has_missed_bound() {
        std::process::exit(1);
    }
    Ok(())
}

impl Soak {
    fn start(schedule: Schedule, binary: PathBuf, simulator: PathBuf) -> anyhow::Result<Self> {
        let home = std::path::absolute(drill_dir().join("soak"))?;
        if home.exists() {
            std::fs::remove_dir_all(&home).context("cannot remove the previous run")?;
        }
        let decisions = home.join("decisions");
        std::fs::create_dir_all(&decisions).context("cannot write to the build directory")?;
        let encryption = Encryption::prepare(&home)?;
        let clock = Clock::start(&home)?;
        let mail = Mail::start(&binary)?;
        let bot = Bot::start()?;
        let shop = Shop::start()?;
        let simulator = Simulator::start_with(&simulator, 0, 1, &clock.env)?;
        clock::unlink_shared_memory(simulator.pid());
        let servers = Servers::start(&schedule, &home)?;
        servers.create_schema(&binary, schedule.day_length)?;

        let mut plan = testbed::plan_cluster(home.join("cluster"), (binary, servers.store.clone()), 3)?;
        plan.env_vars.clone_from(&clock.env);
        plan.env_vars.push(("HOLDFAST_DECISION_LOG__URL", decisions.display().to_string()));
        plan.env_vars.push(("HOLDFAST_ENCRYPTION__KEY_FILE", encryption.key_file.display().to_string()));
        plan.env_vars.push(("SSL_CERT_FILE", mail.ca_file().display().to_string()));
        let (public, staff) = (Api::public(&plan), Api::staff(&plan, ""));
        let targets: Vec<_> = plan.nodes.iter().map(|node| (node.name(), node.ops())).collect();
        simulator.set_webhook_targets(plan.nodes.iter().map(|node| node.public()))?;
        let mut cluster = center::preload(plan, &schedule)?;

        let whatsapp = simulator.request_text("config?service=inbox&channel=whatsapp", None)?;
        let messaging = format!("[messaging]\npublic_url = \"http://{}\"\n", simulator.address);
        let tables =
            [messaging, whatsapp, mail.channels_toml.clone(), bot.configuration(), shop.configuration()]
                .join("\n");
        let [key, outsider] = center::configure(&cluster.0, &staff, &schedule, &tables)?;
        let supervisor = staff.with_key(&key);
        let outsider = staff.with_key(&outsider);
        cluster.0.plan.admin_key = Some(key);
        checks::wait_for_history(&cluster.0, &outsider)?;
        Ok(Self {
            prometheus: Prometheus::start(&home, &targets, SCRAPE_SECONDS)?,
            ledger: Mutex::default(),
            measures: Mutex::default(),
            _bot: bot,
            schedule,
            home,
            cluster,
            servers,
            clock,
            encryption,
            simulator,
            mail,
            shop,
            supervisor,
            outsider,
            public,
        })
    }

    fn key(&self) -> &str {
        self.cluster.0.plan.admin_key.as_deref().unwrap_or_default()
    }

    fn run_as_admin(&self, arguments: &[&str]) -> anyhow::Result<String> {
        run_holdfast(&self.cluster.0, self.key(), arguments)
    }

    /// Records the result of a check. The run continues after a failure.
    fn record_check<T>(&self, name: &'static str, result: anyhow::Result<T>) {
        let failure = result.err().map(|error| format!("day {}: {error:#}", self.clock.day()));
        if let Some(failure) = &failure {
            eprintln!("!!! {name}: {failure}");
        }
        lock(&self.ledger).check_results.entry(name).or_default().push(failure);
    }
}

/// Runs `holdfast` with the nodes' settings and clock.
fn run_holdfast(cluster: &Cluster, key: &str, arguments: &[&str]) -> anyhow::Result<String> {
    let plan = &cluster.plan;
    let mut command = Command::new(&cluster.plan.binary);
    command.args(arguments).envs(plan.store.env_vars()).envs(plan.env_vars.iter().cloned());
    command.env("HOLDFAST_OPS_URL", format!("http://{}", plan.slot(1)?.ops())).env("HOLDFAST_KEY", key);
    stdout_of(command.current_dir(&plan.folder))
}

fn stdout_of(command: &mut Command) -> anyhow::Result<String> {
    let name = format!("{} {:?}", command.get_program().display(), command.get_args().collect::<Vec<_>>());
    let done = command.output().with_context(|| format!("cannot run {name}"))?;
    let [stdout, stderr] = [&done.stdout, &done.stderr].map(|bytes| String::from_utf8_lossy(bytes));
    ensure!(done.status.success(), "{name} failed ({}): {stdout:.2000}{stderr:.2000}", done.status);
    Ok(stdout.into_owned())
}

/// The idempotency key for the retries of one request. `name` must be unique.
fn idempotency_key(name: &str) -> String {
    format!("soak-{name:->27}")
}

fn concurrently<T: Sync>(items: &[T], work: impl Fn(&T) -> anyhow::Result<()> + Sync) -> anyhow::Result<()> {
    const THREADS: usize = 12;
    let work = &work;
    let parts = items.chunks(items.len().div_ceil(THREADS).max(1));
    std::thread::scope(|scope| {
        let threads: Vec<_> = parts.map(|part| scope.spawn(move || part.iter().try_for_each(work))).collect();
        threads.into_iter().try_for_each(|thread| thread.join().ok().context("a thread panicked")?)
    })
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}
