//! Checks search, reports, the admin console, a messaging channel and erasure through the release's Services.
//! They are reachable only from the cluster's network, so `k8s test` runs this as a separate process there.

mod channel;

use std::net::SocketAddr;
use std::path::PathBuf;
use std::time::Duration;

use anyhow::{Context as _, ensure};
use holdfast_testkit::api::{Api, field};
use holdfast_testkit::config::Config;
use holdfast_testkit::http::get;
use holdfast_testkit::wait::Wait;
use serde_json::json;

pub use channel::{CHANNEL_SECRET, SECRET_NAME};

const BACKGROUND_TIMEOUT: Duration = Duration::from_secs(120);
/// Consecutive searches that must agree. Each has a new connection, so together they reach every node.
const AGREEING_SEARCHES: usize = 20;
/// The first word of every conversation of `holdfast load --synthetic`.
const FIRST_WORD: &str = "0000000000";
const LOAD_FILTER: &str = "service=default";

/// The listeners of a release with the tables of [`configuration`].
#[derive(Debug, clap::Args)]
pub struct Args {
    /// The public listener
    #[arg(long, value_name = "IP:PORT")]
    public: SocketAddr,
    /// The staff listener
    #[arg(long, value_name = "IP:PORT")]
    staff: SocketAddr,
    /// Where to receive the channel's outbound messages
    #[arg(long, value_name = "IP:PORT")]
    provider: SocketAddr,
    /// The API key of a supervisor and admin
    #[arg(long, value_name = "FILE")]
    key_file: PathBuf,
    /// The number of conversations in which the load runs have sent messages
    #[arg(long, value_name = "N")]
    conversations: u64,
}

/// The tables that the checks need, in addition to those of the load runs.
pub fn configuration(key_hash: &str, provider: SocketAddr) -> String {
    Config::for_unit("load").key("product", &["supervisor", "admin"], key_hash).text()
        + &channel::configuration(provider)
}

type Check = fn(&Args, &Api) -> anyhow::Result<String>;

/// Runs every check, and fails if any did.
pub fn run(args: &Args) -> anyhow::Result<()> {
    let key = std::fs::read_to_string(&args.key_file).context("cannot read the API key")?;
    let staff = Api::new(vec![args.staff], key.trim());
    let checks: [(&str, Check); 5] = [
        ("search", check_search),
        ("reports", check_report),
        ("admin console", check_console),
        ("channel", channel::round_trip),
        ("erasure", check_erasure),
    ];
    let mut failed = Vec::new();
    for (name, check) in checks {
        eprintln!("--- check: {name}");
        let result = check(args, &staff).inspect_err(|_| failed.push(name));
        eprintln!("    {}", result.unwrap_or_else(|error| format!("FAILED: {error:#}")));
    }
    ensure!(failed.is_empty(), "failed checks: {}", failed.join(", "));
    Ok(())
}

/// Retries until `attempt` succeeds, and otherwise fails with its last error.
fn eventually<T>(attempt: impl FnMut() -> anyhow::Result<T>) -> anyhow::Result<T> {
    Wait::within(BACKGROUND_TIMEOUT).every(500).retry("the product check", attempt)
}

fn load_sessions(staff: &Api) -> anyhow::Result<Vec<String>> {
    staff.sessions(&format!("&{LOAD_FILTER}"))
}

/// The number of the load's conversations that a complete index finds.
fn indexed_count(staff: &Api, query: &str) -> anyhow::Result<u64> {
    let page = staff.get(&format!("/v1/records?{LOAD_FILTER}&limit=1&{query}"))?;
    ensure!(page["complete_from"].is_null(), "the index is being rebuilt");
    page["total"].as_u64().with_context(|| format!("{query} has no total: {page}"))
}

/// Checks that every node's index has exactly the conversations of the records list, and returns their number.
fn check_all_indexed(staff: &Api) -> anyhow::Result<u64> {
    let listed = load_sessions(staff)?.len() as u64;
    for _ in 0..AGREEING_SEARCHES {
        let found = indexed_count(staff, "channel=web")?;
        ensure!(found == listed, "an index has {found} of {listed} conversations");
    }
    Ok(listed)
}

fn check_search(args: &Args, staff: &Api) -> anyhow::Result<String> {
    eventually(|| {
        let listed = check_all_indexed(staff)?;
        let found = indexed_count(staff, &format!("q={FIRST_WORD}"))?;
        ensure!(
            found >= args.conversations,
            "the text is in {found} of {} conversations",
            args.conversations
        );
        Ok(format!("all {listed} conversations are indexed, and {found} are found by their text"))
    })
}

/// The UTC date on which a conversation started.
fn start_date(staff: &Api, session: Option<&String>) -> anyhow::Result<String> {
    let record = staff.get(&format!("/v1/records/{}", session.context("there is no conversation")?))?;
    let date = record["started"].as_str().and_then(|time| time.get(..10));
    date.map(str::to_owned).with_context(|| format!("a record has no start time: {record}"))
}

fn check_report(args: &Args, staff: &Api) -> anyhow::Result<String> {
    eventually(|| {
        let sessions = load_sessions(staff)?;
        let from = start_date(staff, sessions.last())?;
        let to = start_date(staff, sessions.first())?;
        let query = format!("from={from}&to={to}&zone=UTC&{LOAD_FILTER}&metrics=started,answered");
        let metrics = staff.get(&format!("/v1/statistics?{query}"))?["total"]["metrics"].take();
        let is_complete =
            metrics["started"] == sessions.len() && metrics["answered"].as_u64() >= Some(args.conversations);
        ensure!(is_complete, "the report has {metrics} for {} conversations", sessions.len());
        Ok(format!("the report counts {metrics}"))
    })
}

fn check_console(args: &Args, staff: &Api) -> anyhow::Result<String> {
    let page = get(args.staff, "/admin", None)?.body;
    let scripts: Vec<&str> =
        page.split(" src=\"").skip(1).filter_map(|rest| rest.split('"').next()).collect();
    ensure!(scripts.iter().any(|script| script.contains("admin")), "/admin is not the console: {page}");
    for script in &scripts {
        get(args.staff, &format!("/{script}"), None)?;
    }
    let version =
        staff.get("/v1/admin/config")?["version"].as_u64().context("the configuration has no version")?;
    Ok(format!("the page, its {} scripts and configuration version {version} are served", scripts.len()))
}

fn check_erasure(_: &Args, staff: &Api) -> anyhow::Result<String> {
    let session = load_sessions(staff)?.pop().context("there is no conversation")?;
    let body = json!({"session": session, "reference": "k8s-test", "confirmed_count": 1});
    let request = staff.post_idempotent("/v1/admin/erasures", &body, Some(&format!("erase-{session}")))?;
    let path = format!("/v1/admin/erasures/{}", field(&request, "id")?);
    eventually(|| {
        let progress = staff.get(&path)?;
        ensure!(progress["status"] == "complete" && progress["erased"] == 1, "the request is {progress}");
        Ok(())
    })?;
    ensure!(staff.get(&format!("{path}/certificate"))?["certificate"].is_string(), "there is no certificate");
    let (status, _) = staff.request(&format!("/v1/records/{session}/transcript"), None)?;
    ensure!(status == 410, "the erased transcript has status {status} instead of 410");
    let left = eventually(|| check_all_indexed(staff))?;
    Ok(format!("one conversation is erased and certified, and {left} remain in the indexes"))
}
