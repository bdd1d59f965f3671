//! `cargo xtask drill channels`: customers write on every channel while nodes are killed and the providers
//! misbehave. The journals are then compared with what the phones and a webhook consumer received.

mod traffic;
pub(super) mod verdict;

use std::fmt::Write as _;
use std::path::Path;
use std::sync::atomic::Ordering::Relaxed;
use std::time::Duration;

use anyhow::Context as _;
use holdfast_testkit::api::{Api, items, text};
use holdfast_testkit::cluster::control::Cluster;
use holdfast_testkit::cluster::{key, ready};
use holdfast_testkit::config::Config;
use holdfast_testkit::wait::{now, pause};
use serde_json::{Value, json};

use super::{drill_dir, testbed};
use crate::cluster::BinaryChoice;
use crate::providers::Simulator;
use crate::report::{Bound, Report};
use traffic::{SentTexts, Traffic};
use verdict::Evidence;

const NODES: u8 = 3;
/// The time that the cluster runs undisturbed between two kills.
const KILL_INTERVAL: Duration = Duration::from_secs(15);
const DOWNTIME: Duration = Duration::from_secs(5);
/// The longest wait for deliveries to finish after the faults have ended.
const DRAIN_TIMEOUT: Duration = Duration::from_secs(600);
const SUBSCRIBED_EVENTS: [&str; 4] = ["created", "message", "closed", "stopped"];
/// The probability of each fault, per request.
const PROVIDER_FAULTS: [(&str, f64); 13] = [
    ("throttle", 0.05),
    ("server_error", 0.02),
    ("disconnect", 0.03),
    ("timeout", 0.01),
    ("undeliverable", 0.01),
    ("error_after_delivery", 0.03),
    ("ambiguous_error", 0.01),
    ("throttle_in_receipt", 0.02),
    ("account_error_in_receipt", 0.01),
    ("late_receipts", 0.3),
    ("no_receipts", 0.1),
    ("reorder_receipts", 0.2),
    ("duplicate_webhook", 0.2),
];
const CONSUMER_FAULTS: [(&str, f64); 3] = [("server_error", 0.05), ("disconnect", 0.03), ("timeout", 0.005)];

/// Kill nodes while providers throttle, time out, fail after delivering, and send duplicates and late
/// receipts.
#[derive(Debug, clap::Args)]
#[command(
    after_help = "The simulator's binary must be beside --binary. The node logs, and the evidence of a failed run, are
in target/drill/channels. To use an existing Cassandra, set HOLDFAST_CASSANDRA=host:port,... Exits with 1 if a
message was lost, duplicated without a mark or reordered, or if a failure is on no list.

Examples:
  cargo xtask drill channels
  cargo xtask drill channels --minutes 1 --debug"
)]
pub struct Args {
    /// How long customers write and nodes are killed
    #[arg(long, default_value_t = 10)]
    minutes: u32,
    /// Customers who write at the same time on each channel, one message a second each
    #[arg(long, default_value_t = 3, value_parser = clap::value_parser!(u32).range(1..=50))]
    customers: u32,
    /// Seed of the providers' faults
    #[arg(long, default_value_t = 1)]
    seed: u64,
    #[command(flatten)]
    program: BinaryChoice,
}

pub fn run(args: &Args) -> anyhow::Result<Report> {
    let binary = args.program.path()?;
    let home = drill_dir().join("channels");
    let simulator = Simulator::start(&args.program.simulator_path()?, 0, args.seed)?;
    std::fs::create_dir_all(&home).context("cannot write to the build directory")?;
    let length = Duration::from_secs(u64::from(args.minutes) * 60);
    let (store, _cassandra) = testbed::ensure_store(1, length)?;
    store.apply_schema(&binary, true)?;
    let file = home.join("center.toml");
    let key = write_center(&binary, &simulator, &file)?;
    let (guard, _) =
        testbed::start_cluster(testbed::plan_cluster(home.join("cluster"), (binary, store), NODES)?, &file)?;
    let nodes = &guard.0.plan.nodes;
    simulator.set_webhook_targets(nodes.iter().map(|node| node.public()))?;
    let staff = Api::staff(&guard.0.plan, &key);

    let listed = simulator.json("channels", None)?;
    let channels: Vec<&str> = items(&listed["channels"]).iter().map(|own| text(&own["channel"])).collect();
    set_faults(&simulator, &channels, 1.0)?;
    let traffic = Traffic::new(&simulator, &staff);
    let (kills, sent) = traffic.run_during(&channels, args.customers, || {
        let kills = kill_nodes(&guard.0, &traffic, length)?;
        eprintln!("--- the faults end; finishing the conversations");
        set_faults(&simulator, &channels, 0.0).map(|()| kills)
    })?;

    let evidence = collect_evidence(&simulator, &staff, &channels, sent)?;
    let mut report = Report::new("channels");
    report.bounded("nodes killed", f64::from(kills), "kills", Bound::AtLeast(1.0));
    verdict::evaluate(&evidence, &mut report);
    let faults = simulator.json("faults", None)?;
    let injected = items(&faults["faults"]).iter().filter_map(|fault| fault["occurred"].as_f64()).sum();
    report.headline("provider and consumer faults", injected, "faults");
    if report.has_missed_bound() {
        std::fs::write(home.join("evidence.json"), evidence.json().to_string())?;
    }
    report.finish(&drill_dir(), false)?;
    Ok(report)
}

/// Writes the configuration, and returns the API key that the drill uses to reply to customers.
fn write_center(binary: &Path, simulator: &Simulator, file: &Path) -> anyhow::Result<String> {
    let (key, hash) = key::generate(binary)?;
    let mut config = Config::for_unit("drill");
    config.unit("Drill").queue("drill", "limit = 100000").service("inbox", "drill", "async = true");
    let mut center = config.key("desk", &["supervisor"], &hash).text();
    center.push_str(&simulator.request_text("config?service=inbox", None)?);
    center.push_str(&simulator.request_text("config/consumer", None)?);
    writeln!(center, "events = {}\naudience = \"staff\"", json!(SUBSCRIBED_EVENTS))?;
    std::fs::write(file, center)?;
    Ok(key)
}

fn set_faults(simulator: &Simulator, channels: &[&str], scale: f64) -> anyhow::Result<()> {
    let providers = channels.iter().flat_map(|channel| PROVIDER_FAULTS.map(|fault| (*channel, fault)));
    let mut all = providers.chain(CONSUMER_FAULTS.map(|fault| ("consumer", fault)));
    all.try_for_each(|(target, (fault, probability))| simulator.set_fault(target, fault, probability * scale))
}

/// Kills and restarts each node in turn. Returns the number of kills.
fn kill_nodes(cluster: &Cluster, traffic: &Traffic<'_>, length: Duration) -> anyhow::Result<u32> {
    let (began, mut kills) = (now(), 0);
    for number in (1..=NODES).cycle() {
        pause(KILL_INTERVAL);
        if began.elapsed() >= length || traffic.is_stopped() {
            break;
        }
        let written = traffic.written_count.load(Relaxed);
        let replies = traffic.reply_count.load(Relaxed);
        let elapsed = began.elapsed().as_secs();
        let total = length.as_secs();
        eprintln!("--- {elapsed} of {total} s, {written} messages in, {replies} out: kill node {number}");
        cluster.node(number)?.kill()?;
        kills += 1;
        pause(DOWNTIME);
        cluster.start(number)?;
        ready::wait_until_serving(cluster)?;
    }
    Ok(kills)
}

/// Waits until every conversation has stopped and the webhook consumer has been notified. Then collects the
/// journals, and the messages that the phones and the consumer received.
fn collect_evidence(
    simulator: &Simulator,
    staff: &Api,
    channels: &[&str],
    sent: SentTexts,
) -> anyhow::Result<Evidence> {
    let began = now();
    let sessions = staff.sessions("")?;
    let consumer = loop {
        let requests = items(&simulator.json("consumer", None)?["requests"]).to_vec();
        let bodies = requests.iter().map(|request| &request["body"]["data"]);
        let stopped: Vec<_> = bodies.filter(|data| data["event"]["type"] == "stopped").collect();
        let waiting =
            sessions.iter().filter(|own| !stopped.iter().any(|data| data["session"] == **own)).count();
        if waiting == 0 || began.elapsed() > DRAIN_TIMEOUT {
            break requests;
        }
        eprintln!("    {waiting} of {} conversations still have deliveries", sessions.len());
        pause(Duration::from_secs(5));
    };
    simulator.request_text("receipts", Some(&Value::Null))?;
    eprintln!("--- comparing {} conversations with the phones and the consumer", sessions.len());
    let mut evidence = Evidence { sent, consumer_requests: consumer, ..Evidence::default() };
    for session in sessions.into_iter().rev() {
        let events = staff.transcript(&session)?;
        evidence.journals.push((session, events));
    }
    for channel in channels {
        evidence.undelivered.extend(staff.sessions(&format!("&undelivered={channel}"))?);
    }
    evidence.follow_ups.extend(staff.listed_sessions("/v1/follow-ups?limit=100", "entries")?);
    for phone in evidence.sent.by_phone.keys() {
        evidence.received_by_phone.insert(phone.clone(), received_words(simulator, phone)?);
    }
    evidence.rejections = items(&simulator.json("rejections", None)?["rejections"]).to_vec();
    Ok(evidence)
}

/// The words that have arrived on a phone, in order.
pub(super) fn received_words(simulator: &Simulator, phone: &str) -> anyhow::Result<Vec<String>> {
    let shown = simulator.json(&format!("phones/{phone}"), None)?;
    let arrived = items(&shown["messages"]).iter().filter(|own| own["from_business"] == true);
    let arrived = arrived.filter(|message| message["status"] != "failed");
    Ok(arrived.flat_map(|message| text(&message["text"]).split_whitespace().map(str::to_owned)).collect())
}
