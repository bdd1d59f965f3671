//! `cargo xtask test`: every test that a change must pass, in one command. Reports what it had to skip.

mod background;
mod cassandra;
pub mod chart;
pub mod drill;
pub mod fuzz;
mod kubernetes;
mod parallel;
pub mod prove;
pub mod sim;
pub mod web;

use std::process::Command;
use std::time::Duration;

use self::background::Background;
use crate::dashboards::{self, PROMTOOL};
use crate::step;

/// Run the tests that CI runs: unit, property, repository checks, end-to-end, browser and Cassandra.
#[derive(Debug, clap::Args)]
#[command(after_help = "One test:  cargo xtask test -- repeated_message\n\
                        Without a browser:  cargo xtask test --skip-browser\n\
                        On Cassandra only:  cargo xtask test --only-cassandra\n\
                        On an existing cluster:  HOLDFAST_CASSANDRA=host:port,... cargo xtask test --only-cassandra")]
pub struct Args {
    /// Skip the tests that need Node.js and Chromium
    #[arg(long)]
    skip_browser: bool,
    /// Skip the tests that start Cassandra servers
    #[arg(long)]
    skip_cassandra: bool,
    /// Also test the chart on a local three-node Kubernetes cluster (about ten minutes)
    #[arg(long)]
    kubernetes: bool,
    /// Run only the tests on Cassandra
    #[arg(long, conflicts_with = "skip_cassandra")]
    only_cassandra: bool,
    /// Also test three Cassandra servers, backup and restore, the runbooks, and Genesys clients, bots and edges
    /// while nodes are killed (about 12 minutes); implied by --only-cassandra and --long
    #[arg(long, conflicts_with = "skip_cassandra")]
    cluster: bool,
    /// Also run the long Cassandra tests (100,000 sessions, 100,000 events, a gigabyte), test Cassandra 4.1 and
    /// TLS, and repeat the single-server tests on three servers
    #[arg(long, conflicts_with = "skip_cassandra")]
    long: bool,
    /// Run only tests whose name contains this; skips the browser tests
    #[arg(last = true)]
    filter: Vec<String>,
}

/// The test targets of the crates in `channels`.
const CHANNEL_TESTS: [&str; 3] = ["--test=adapters", "--test=simulator", "--test=smpp"];

/// The test targets of the crates in `reports` and `search`.
const REPORT_TESTS: [&str; 5] =
    ["--test=reports", "--test=statistics", "--test=sample", "--test=search", "--test=indexer"];

/// The test targets of the crates in `admin`.
const ADMIN_TESTS: [&str; 5] =
    ["--test=audit", "--test=editor", "--test=privacy", "--test=records", "--test=spreadsheet"];

/// The scripts in `tests/browser`. The longest come first, so that both workers finish together.
const BROWSER_TESTS: [(&str, &str); 24] = [
    ("contacts, consults and workbins", "center/desk.mjs"),
    ("the admin console", "admin/console.mjs"),
    ("reports and the wallboard", "reports/reports.mjs"),
    ("search", "reports/search.mjs"),
    ("CometD clients", "genesys/comet.mjs"),
    ("a polling Genesys widget", "genesys/page.mjs"),
    ("bots and webhooks", "flows/bots.mjs"),
    ("the example flow", "flows/example.mjs"),
    ("browser", "chat.mjs"),
    ("the widget", "widget.mjs"),
    ("the desk", "desk.mjs"),
    ("single sign-on", "sso/oidc-provider.mjs"),
    ("links, Markdown and history", "messages.mjs"),
    ("the responses page", "center/responses.mjs"),
    ("the audit log and passwords", "admin/audit.mjs"),
    ("the getting-started guide", "admin/guide.mjs"),
    ("a hung connection", "center/hung.mjs"),
    ("embedded pages", "center/embedding.mjs"),
    ("notifications and resume links", "center/notify.mjs"),
    ("routing reasons and takeover", "center/supervisor.mjs"),
    ("channels on the desk", "center/channels.mjs"),
    ("spreadsheet import", "admin/import.mjs"),
    ("redaction and the Privacy page", "admin/privacy.mjs"),
    ("agents and a supervisor", "floor.mjs"),
];

/// The minutes that each part took.
type Minutes = Vec<(&'static str, Duration)>;

/// Runs them; the first part that fails ends it.
pub fn run(args: &Args) -> anyhow::Result<()> {
    let mut minutes = Minutes::new();
    let filter: Vec<&str> = args.filter.iter().map(String::as_str).collect();
    let mut simulated = None;
    if !args.only_cassandra {
        // Always the whole workspace: for fewer packages, cargo rebuilds libraries with other features.
        minutes.push(("build", step::run("build", &mut step::cargo(&["test", "--workspace", "--no-run"]))?));
        simulated = Some(simulate(&filter)?);
        without_servers(args, &filter, &mut minutes)?;
        match chart::missing() {
            Some(missing) => eprintln!("\n!!! SKIPPED: the chart: {missing} is missing\n"),
            None => minutes.push(("the chart", chart::test(&filter)?)),
        }
        if !args.kubernetes {
            eprintln!("--- on Kubernetes: skipped; enable with --kubernetes");
        } else if let Some(spent) = kubernetes::test()? {
            minutes.push(("on Kubernetes", spent));
        }
    }
    if args.skip_cassandra {
        eprintln!("--- on Cassandra: skipped as requested");
    } else {
        let cluster = args.cluster || args.only_cassandra || args.long;
        cassandra::run(&filter, cassandra::Extras { long: args.long, cluster }, |name, spent| {
            minutes.push((name, spent))
        })?;
    }
    if let Some(simulated) = simulated {
        minutes.push(("rest of model and simulation", simulated.wait()?));
    }
    for (name, spent) in &minutes {
        eprintln!("{name:<30} {:5.1} min", spent.as_secs_f64() / 60.0);
    }
    eprintln!("all tests passed");
    Ok(())
}

/// Starts the model checker and the simulation. The debug build searches small bounds and plays a few seeds;
/// `cargo xtask prove --short` does the rest. A test that is asked for by name runs optimized, in full.
fn simulate(filter: &[&str]) -> anyhow::Result<Background> {
    let build: &[&str] =
        if filter.is_empty() { &["--workspace"] } else { &["--release", "-p", "holdfast-core"] };
    let command = [&["test"], build, &["--test", "model", "--test", "sim", "--"], filter].concat();
    Background::start("the protocol's model and simulated clusters", &step::cargo(&command))
}

fn without_servers(args: &Args, filter: &[&str], minutes: &mut Minutes) -> anyhow::Result<()> {
    let mut part = |name: &'static str, command: &mut Command| {
        step::run(name, command).map(|spent| minutes.push((name, spent)))
    };
    let cargo = |arguments: &[&str]| step::cargo(&[arguments, &["--"], filter].concat());
    part("unit and property tests", &mut cargo(&["test", "--workspace", "--lib", "--bins"]))?;
    part("repository checks", &mut cargo(&["test", "--workspace", "--test", "tidy"]))?;
    part("fuzz corpus", &mut cargo(&["test", "--workspace", "--test", "fuzz"]))?;
    part("channel adapters", &mut cargo(&[&["test", "--workspace"], &CHANNEL_TESTS[..]].concat()))?;
    part("reports and search", &mut cargo(&[&["test", "--workspace"], &REPORT_TESTS[..]].concat()))?;
    part("administration", &mut cargo(&[&["test", "--workspace"], &ADMIN_TESTS[..]].concat()))?;
    rules()?;
    part("the cluster", &mut cargo(&["test", "--workspace", "--test", "link", "--test", "contract"]))?;
    // These tests often wait for a node, so one thread for each core would leave the cores partly idle.
    let threads = format!("--test-threads={}", std::thread::available_parallelism()?.get() + 1);
    part("end-to-end tests", cargo(&["test", "--workspace", "--test", "it"]).arg(threads))?;
    if filter.is_empty() {
        minutes.push(("OpenAPI and browser", parallel::run(scripts(args)?)?));
    }
    Ok(())
}

/// The OpenAPI tests and, where they can run, the browser tests.
fn scripts(args: &Args) -> anyhow::Result<Vec<parallel::Job>> {
    let mut openapi = Command::new(step::root().join("tests/openapi/run.sh"));
    openapi.arg(step::target().join("debug/holdfast"));
    let mut jobs = vec![("OpenAPI and Python client", openapi)];
    if args.skip_browser {
        eprintln!("--- browser: skipped as requested");
    } else if let Some(missing) = browser_misses() {
        eprintln!("\n!!! SKIPPED: browser: {missing} is missing\n");
    } else {
        step::run("browser packages", &mut packages())?;
        jobs.extend(BROWSER_TESTS.map(|(name, file)| (name, script(file))));
    }
    Ok(jobs)
}

/// Installs what the scripts of `tests/browser` need.
fn packages() -> Command {
    let mut npm = Command::new("npm");
    npm.args(["ci", "--silent"]).current_dir(step::root().join("tests/browser"));
    npm
}

/// One of those scripts, on the debug build and the embedded store.
fn script(file: &str) -> Command {
    let mut node = Command::new("node");
    node.arg(file).arg(step::target().join("debug/holdfast")).env_remove(crate::cassandra::VARIABLE);
    node.current_dir(step::root().join("tests/browser"));
    node
}

/// The rules of Prometheus, by its own judge.
fn rules() -> anyhow::Result<()> {
    if step::installed(PROMTOOL) {
        return dashboards::test_rules();
    }
    eprintln!("\n!!! SKIPPED: Prometheus rules: {PROMTOOL} is missing (apt-get install prometheus)\n");
    Ok(())
}

/// What the browser test needs and this machine lacks.
fn browser_misses() -> Option<&'static str> {
    let missing = ["node", "npm"].into_iter().find(|program| !step::installed(program));
    let has_browser = std::env::var_os("CHROMIUM").is_some() || step::installed("chromium");
    let missing = missing.or((!has_browser).then_some("chromium"));
    let script = step::root().join("tests/browser/chat.mjs");
    missing.or_else(|| (!script.is_file()).then_some("tests/browser/chat.mjs"))
}
