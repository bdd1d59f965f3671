//! `cargo xtask drill erasure`: erases a contact while nodes are killed. The contact's data contains canaries
//! (unique marker strings). Afterwards, no canary may remain anywhere, and no other data may have changed.

mod people;
pub(super) mod places;
mod request;

use std::path::Path;
use std::process::Command;
use std::time::Duration;

use anyhow::{Context as _, ensure};
use holdfast_testkit::api::{Api, text};
use holdfast_testkit::cluster::control::Cluster;
use holdfast_testkit::cluster::store::Store;
use holdfast_testkit::http::Response;
use holdfast_testkit::wait::{Wait, now};
use serde_json::{Value, json};

use super::reports::{expect_none, start, write_center};
use super::{drill_dir, testbed};
use crate::cluster::BinaryChoice;
use crate::report::Report;
use people::{BYSTANDER_WORD, HELD_CANARY, Population, VICTIM_CANARIES};

/// The longest wait for reports, search or the erasure.
const WAIT_TIMEOUT: Duration = Duration::from_secs(300);
/// The report metrics that stay the same when an open conversation is ended.
const STABLE_METRICS: [&str; 4] = ["started", "answered", "customer_messages", "agent_messages"];

/// Kill nodes while a contact is being erased, and verify the erasure.
#[derive(Debug, clap::Args)]
#[command(
    after_help = "The node logs and exports are in target/drill/erasure. To use an existing Cassandra, set
HOLDFAST_CASSANDRA=host:port,... Exits with 1 if a canary remains, or if other data or a total has changed.

Examples:
  cargo xtask drill erasure
  cargo xtask drill erasure --embedded --conversations 300 --debug"
)]
pub struct Args {
    /// Number of the contact's conversations; other customers have a quarter as many
    #[arg(long, default_value_t = 1_000, value_name = "N", value_parser = clap::value_parser!(u32).range(200..=4_000))]
    conversations: u32,
    /// Use one node with the embedded store instead of three with Cassandra
    #[arg(long)]
    embedded: bool,
    #[command(flatten)]
    program: BinaryChoice,
}

struct Drill<'a> {
    cluster: &'a Cluster,
    home: &'a Path,
    key: &'a str,
    admin: Api,
}

pub fn run(args: &Args) -> anyhow::Result<Report> {
    let began = now();
    let binary = args.program.path()?;
    let home = drill_dir().join("erasure");
    std::fs::create_dir_all(&home).context("cannot write to the build directory")?;
    let (store, _cassandra) =
        if args.embedded { (Store::embedded(), None) } else { testbed::ensure_store(1, WAIT_TIMEOUT)? };
    let file = home.join("center.toml");
    let key = write_center(&binary, &file)?;
    std::fs::write(&file, std::fs::read_to_string(&file)? + people::CONFIGURATION)?;
    let guard = start(&home, binary, store, &file)?;
    let cluster = &guard.0;
    let admin = Api::staff(&cluster.plan, &key);
    let drill = Drill { cluster, home: &home, key: &key, admin };

    let mut report = Report::new("erasure");
    let population = Population::create_sessions(&drill, args.conversations)?;
    drill.wait_for_search(&population)?;
    eprintln!("--- find the canaries before the erasure");
    let absent: Vec<_> = places::scan(&drill, &VICTIM_CANARIES)?
        .into_iter()
        .filter(|place| place.is_expected_but_absent())
        .collect();
    expect_none(&mut report, "places without a canary before the erasure", &places::describe(&absent));

    let hold = drill.post_with_retry(
        "/v1/admin/holds",
        &json!({"session": population.held_session, "reference": "case-1"}),
    )?;
    let erasure = request::erase(&drill, &population, &mut report)?;
    request::verify_certificate(&drill, &erasure, &mut report)?;
    drill.check_side_effects(&population, &mut report)?;
    drill.check_canaries_gone("the contact's canaries", &VICTIM_CANARIES, &mut report)?;
    let held = drill.transcript(&population.held_session)?;
    ensure!(held.body.contains(HELD_CANARY), "the held conversation has lost its text: {}", held.body);

    eprintln!("--- release the hold");
    request::release_hold(&drill, text(&hold["hold"]["id"]), &erasure)?;
    request::verify_certificate(&drill, &erasure, &mut report)?;
    drill.check_canaries_gone("the released conversation's canary", &[HELD_CANARY], &mut report)?;
    report.headline("duration", began.elapsed().as_secs_f64(), "s");
    report.finish(&drill_dir(), false)?;
    Ok(report)
}

/// Polls until `check` returns `None`. On a timeout, fails with the last message that `check` returned.
pub(super) fn wait_until(mut check: impl FnMut() -> anyhow::Result<Option<String>>) -> anyhow::Result<()> {
    let missing = || Ok(check()?.map_or(Ok(()), |missing| Err(anyhow::Error::msg(missing))));
    Wait::within(WAIT_TIMEOUT).every(250).poll("the drill's next step", missing)
}

impl Drill<'_> {
    /// A POST that is retried with one idempotency key.
    fn post_with_retry(&self, path: &str, body: &Value) -> anyhow::Result<Value> {
        self.admin.post_idempotent(path, body, Some(&format!("erasure-drill{}", path.replace('/', "-"))))
    }

    /// Runs the program against the first node, and returns its output.
    fn run_cli(&self, arguments: &[&str]) -> anyhow::Result<String> {
        let plan = &self.cluster.plan;
        let mut command = Command::new(&plan.binary);
        command.args(arguments).current_dir(self.home).env("HOLDFAST_KEY", self.key);
        let output = command.env("HOLDFAST_OPS_URL", format!("http://{}", plan.nodes[0].ops())).output()?;
        let printed = String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned();
        ensure!(output.status.success(), "holdfast {} failed: {printed}", arguments.join(" "));
        Ok(printed)
    }

    fn transcript(&self, session: &str) -> anyhow::Result<Response> {
        self.admin.call("GET", &format!("/v1/records/{session}/transcript"), (&[], None))
    }

    fn totals(&self, [from, to]: &[String; 2]) -> anyhow::Result<[Value; STABLE_METRICS.len()]> {
        let report = self.admin.get(&format!("/v1/statistics?from={from}&to={to}&zone=UTC&of=service"))?;
        Ok(STABLE_METRICS.map(|metric| report["total"]["metrics"][metric].clone()))
    }

    /// Waits until the report's totals equal the drill's own counts, and returns them.
    fn wait_for_totals(&self, population: &Population) -> anyhow::Result<[Value; STABLE_METRICS.len()]> {
        let all = population.count();
        let expected = [all, population.answered_count, all, population.answered_count].map(Value::from);
        wait_until(|| {
            let totals = self.totals(&population.date_range)?;
            Ok((totals != expected)
                .then(|| format!("{STABLE_METRICS:?} are {totals:?} instead of {expected:?}")))
        })?;
        Ok(expected)
    }

    fn wait_for_search(&self, population: &Population) -> anyhow::Result<()> {
        eprintln!("--- wait for the search indexes");
        // Each node has its own index, and the scan may ask any of them.
        for node in &self.cluster.plan.nodes {
            let admin = Api::new(vec![node.staff()], self.key);
            wait_until(|| {
                let items = admin.get(&format!("/v1/contacts/items?q={}", VICTIM_CANARIES[0]))?;
                Ok((items["total"] != 1).then(|| format!("the search for the contact's item finds {items}")))
            })?;
        }
        wait_until(|| {
            let hits = places::search_hits(self, VICTIM_CANARIES[0])?;
            let is_indexed = hits.iter().all(|hits| *hits >= u64::from(population.closed_count));
            Ok((!is_indexed)
                .then(|| format!("the nodes find {hits:?} of {} conversations", population.closed_count)))
        })
    }

    /// Checks the erased conversations' responses, other customers' conversations, and the reports.
    fn check_side_effects(&self, population: &Population, report: &mut Report) -> anyhow::Result<()> {
        eprintln!("--- read every conversation, and compare the reports");
        let mut mismatches = Vec::new();
        for (sessions, expected) in
            [(&population.victim_sessions, 410), (&population.bystander_sessions, 200)]
        {
            for session in sessions {
                let Response { status, body } = self.transcript(session)?;
                if status != expected || (status == 200 && !body.contains(&format!("I am {BYSTANDER_WORD}")))
                {
                    mismatches.push(format!(
                        "{session} has status {status} instead of {expected}, or lacks its text"
                    ));
                }
            }
        }
        expect_none(report, "conversations in the wrong state", &mismatches);
        let totals = self.wait_for_totals(population)?;
        let [from, to] = &population.date_range;
        let check = self.run_cli(&["statistics", "check", "--from", from, "--to", to]).err();
        expect_none(report, "holdfast statistics check", check.map(|error| format!("{error:#}")).as_slice());
        self.run_cli(&["statistics", "rebuild", "--from", from, "--to", to])?;
        let after = self.totals(&population.date_range)?;
        let changed =
            (after != totals).then(|| format!("{STABLE_METRICS:?} went from {totals:?} to {after:?}"));
        expect_none(report, "report totals after a rebuild", changed.as_slice());
        Ok(())
    }

    /// Scans every place.
    fn check_canaries_gone(&self, name: &str, canaries: &[&str], report: &mut Report) -> anyhow::Result<()> {
        eprintln!("--- scan for {name}");
        let scanned = places::scan(self, canaries)?;
        report.note(format!("{name}: scanned {} places", scanned.len()));
        let found: Vec<_> = scanned.into_iter().filter(|place| place.hits > 0).collect();
        expect_none(report, &format!("places with {name}"), &places::describe(&found));
        expect_none(
            report,
            &format!("index segments that may keep {name}"),
            &places::unpurged_segments(self.cluster)?,
        );
        Ok(())
    }
}
