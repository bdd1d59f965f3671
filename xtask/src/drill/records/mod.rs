//! `cargo xtask drill move`: generated history moves from the embedded store to Cassandra with `holdfast records`.

mod command;

use std::ffi::OsStr;
use std::fs::File;
use std::os::unix::fs::FileExt as _;
use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::{Context as _, ensure};
use holdfast_testkit::api::Api;
use holdfast_testkit::cluster::key;
use holdfast_testkit::config::Config;
use holdfast_testkit::wait::{now, pause};
use serde_json::Value;

use self::command::RecordsCommand;
use super::reports::expect_none;
use super::{drill_dir, testbed};
use crate::bench::server::Server;
use crate::cluster::BinaryChoice;
use crate::report::Report;

/// The longest wait for the history, and for statistics.
const WAIT_TIMEOUT: Duration = Duration::from_secs(1_200);
/// The history ends before the drill's own sign-in, which is therefore in no report.
const HISTORY_END: &str = "2025-03-31T18:00:00Z";
const REPORT_PATH: &str = "/v1/statistics?from=2024-12-01&to=2025-04-30";
/// The default metrics, and the agents' time.
const METRICS_QUERIES: [&str; 2] = ["", "&metrics=started,handled,signed_in_time"];

/// Generated history moves from the embedded store to Cassandra.
#[derive(Debug, clap::Args)]
#[command(after_help = "The archive and the logs are in target/drill/move. To use an existing Cassandra, set
HOLDFAST_CASSANDRA=host:port,... Exits with 1 if the stores differ or a command takes more than 256 MB.

Examples:
  cargo xtask drill move
  cargo xtask drill move --conversations 300 --nodes 3 --debug")]
pub struct Args {
    /// Number of conversations
    #[arg(long, default_value_t = 50_000, value_name = "N", value_parser = clap::value_parser!(u32).range(10..=1_000_000))]
    conversations: u32,
    /// Number of nodes on Cassandra
    #[arg(long, default_value_t = 1, value_name = "N", value_parser = clap::value_parser!(u8).range(1..=3))]
    nodes: u8,
    #[command(flatten)]
    program: BinaryChoice,
}

pub fn run(args: &Args) -> anyhow::Result<Report> {
    let began = now();
    let binary = args.program.path()?;
    let home = drill_dir().join("move");
    let data = home.join("embedded");
    let archive = home.join("archive");
    let file = home.join("center.toml");
    for earlier in [&data, &archive].into_iter().filter(|earlier| earlier.exists()) {
        std::fs::remove_dir_all(earlier).context("cannot remove the previous run")?;
    }
    std::fs::create_dir_all(&home).context("cannot write to the build directory")?;
    let mut report = Report::new("move");
    report.headline("conversations", f64::from(args.conversations), "conversations");

    let server = start_source(&binary, &data, args.conversations)?;
    let key = add_key(&binary, &server, &file)?;
    let expected = backfilled_totals(&Api::new(vec![server.staff], &key))?;
    let source = RecordsCommand { binary: &binary, ops: server.ops, key: &key, archive: &archive };
    let mut failures = source
        .run("export", "export", &mut report)?
        .mismatches(0, &[&format!("Conversations: {}\n", args.conversations)]);
    server.kill()?;

    let (store, _cassandra) =
        testbed::ensure_store(1, Duration::from_secs((args.conversations / 200).into()))?;
    store.apply_schema(&binary, true)?;
    let (guard, _) = testbed::start_cluster(
        testbed::plan_cluster(home.join("cluster"), (binary.clone(), store), args.nodes)?,
        &file,
    )?;
    let first = guard.0.plan.slot(1)?;
    failures.extend(import(&RecordsCommand { ops: first.ops(), ..source }, args.conversations, &mut report)?);
    expect_none(&mut report, "commands with an unexpected result", &failures);

    let waited = now();
    let differences = differences(&Api::new(vec![first.staff()], &key), &expected)?;
    report.headline("wait for statistics after the commands", waited.elapsed().as_secs_f64(), "s");
    expect_none(&mut report, "report totals that differ", &differences);
    report.headline("duration", began.elapsed().as_secs_f64(), "s");
    report.finish(&drill_dir(), false)?;
    Ok(report)
}

fn start_source(binary: &Path, data: &Path, conversations: u32) -> anyhow::Result<Server> {
    eprintln!("--- generate {conversations} conversations in the embedded store");
    let count = conversations.to_string();
    let days = (conversations / 550).clamp(2, 90).to_string();
    let arguments = [
        "--sample-data",
        "--sample-conversations",
        &count,
        "--sample-days",
        &days,
        "--sample-end",
        HISTORY_END,
    ];
    let settings = [("HOLDFAST_SEARCH__INDEX", "false")];
    Server::launch_binary(binary, data, &arguments.map(OsStr::new), &settings, WAIT_TIMEOUT, || {})
}

/// Adds an admin's API key to the source's configuration, and saves that for the target.
fn add_key(binary: &Path, server: &Server, file: &Path) -> anyhow::Result<String> {
    let token = Api::new(vec![server.staff], "").sign_in("sue", "holdfast-demo", None, None)?;
    let holdfast = |arguments: &[&OsStr]| {
        let mut command = std::process::Command::new(binary);
        command.args(arguments).env("HOLDFAST_OPS_URL", format!("http://{}", server.ops));
        let output = command.env("HOLDFAST_KEY", &token).output()?;
        ensure!(output.status.success(), "{arguments:?}: {}", String::from_utf8_lossy(&output.stderr));
        Ok(String::from_utf8(output.stdout)?)
    };
    let center = holdfast(&["export".as_ref()])?;
    let (key, hash) = key::generate(binary)?;
    std::fs::write(
        file,
        center + &Config::for_unit("demo").key("drill", &["supervisor", "admin"], &hash).text(),
    )?;
    holdfast(&["apply".as_ref(), file.as_os_str()])?;
    Ok(key)
}

/// Imports the archive with one damaged line, then repaired, then again. Returns what was not as expected.
fn import(
    target: &RecordsCommand<'_>,
    conversations: u32,
    report: &mut Report,
) -> anyhow::Result<Vec<String>> {
    let month = last_month(target.archive)?;
    let file = File::options().read(true).write(true).open(&month)?;
    let mut original = [0];
    file.read_exact_at(&mut original, 100)?;
    file.write_all_at(&[original[0] ^ 1], 100)?;
    let damaged = target.run("import with a damaged line", "import", report)?;
    file.write_all_at(&original, 100)?;
    let name = month.file_name().unwrap_or_default().display();
    let others = conversations - 1;
    let mut failures = damaged.mismatches(
        1,
        &[&format!("{name}, line 1: "), &format!("Conversations: {others} added\n"), "Problems: 1."],
    );
    let repaired = target.run("import of the repaired archive", "import", report)?;
    failures.extend(repaired.mismatches(0, &[&format!("Conversations: 1 added, {others} unchanged\n")]));
    let repeated = target.run("repeated import", "import", report)?;
    failures.extend(repeated.mismatches(0, &[&format!("Conversations: {conversations} unchanged\n")]));
    if repeated.output.contains("added") || repeated.output.contains("updated") {
        failures.push(format!("the repeated import changed something: {}", repeated.output));
    }
    let compared = target.run("compare", "compare", report)?;
    failures.extend(compared.mismatches(0, &[&format!("Conversations: {conversations} equal\n")]));
    Ok(failures)
}

fn last_month(archive: &Path) -> anyhow::Result<PathBuf> {
    let files = std::fs::read_dir(archive)?.flatten();
    let months = files.filter(|file| file.file_name().to_string_lossy().starts_with("conversations-"));
    months.map(|file| file.path()).max().context("the archive has no conversations")
}

fn totals(staff: &Api) -> anyhow::Result<Vec<Value>> {
    let total =
        |metrics: &&str| Ok(staff.get(&format!("{REPORT_PATH}{metrics}"))?["total"]["metrics"].clone());
    METRICS_QUERIES.iter().map(total).collect()
}

fn backfilled_totals(staff: &Api) -> anyhow::Result<Vec<Value>> {
    eprintln!("--- wait for the statistics of the embedded store");
    let began = now();
    while staff.get("/v1/statistics?from=2025-03-31&to=2025-03-31&metrics=closed")?["backfilling"] != false {
        ensure!(began.elapsed() < WAIT_TIMEOUT, "the backfill has not finished after {WAIT_TIMEOUT:?}");
        pause(Duration::from_millis(500));
    }
    let totals = totals(staff)?;
    ensure!(totals.iter().all(|total| total["started"].as_u64() > Some(0)), "a report is empty: {totals:?}");
    Ok(totals)
}

/// The totals that still differ when they have not changed for three minutes.
fn differences(staff: &Api, expected: &[Value]) -> anyhow::Result<Vec<String>> {
    eprintln!("--- wait for the statistics on Cassandra");
    let mut actual = totals(staff)?;
    let mut changed = now();
    while actual != expected && changed.elapsed() < Duration::from_secs(180) {
        pause(Duration::from_secs(2));
        let latest = totals(staff)?;
        if latest != actual {
            (actual, changed) = (latest, now());
        }
    }
    let mut differences = Vec::new();
    for (expected, actual) in expected.iter().zip(&actual) {
        let different =
            expected.as_object().into_iter().flatten().filter(|(name, value)| actual[name] != **value);
        differences.extend(different.map(|(name, value)| format!("{name} is {}, not {value}", actual[name])));
    }
    Ok(differences)
}
