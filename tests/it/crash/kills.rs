//! Tests that no message is lost when a node is killed twenty times under load. While conversations run
//! through the public API, the test sends SIGKILL at random moments, and restarts the node on the same
//! directory and ports. The load tool then checks that every message is unchanged.

use std::collections::BTreeMap;
use std::io::{BufRead as _, BufReader};
use std::path::Path;
use std::time::Duration;

use holdfast_load_test::corpus;
use holdfast_load_test::history::{self, Line};
use holdfast_load_test::load::{self, Content, Credential, Options, Pace, Transport};

use super::super::support::agent::PASSWORD;
use super::super::support::http::http_request;
use super::super::support::node::{Node, NodePlan, center};
use super::super::support::wait::until;
use super::{Rng, now_millis, sleep_millis};

const KILLS: usize = 20;
/// The minimum number of kills that must interrupt a request to send a message. A kill between requests would
/// not test the clients' retries.
const INTERRUPTING_KILLS_MIN: usize = 15;
/// The maximum delay before the next kill, in milliseconds after the clients have resumed sending.
const KILL_DELAY_MS_MAX: u64 = 1_000;
/// After a restart, the test assumes that the clients have resumed sending once the node has acknowledged
/// this many messages.
const ACKS_UNTIL_RESUMED: u64 = 30;
/// The time to allow for killing and restarting the node once.
const TIME_PER_KILL: Duration = Duration::from_secs(2);
/// The length of the final part of a load run, in which the node is not killed. After a kill in that part,
/// the run might end before the clients resume sending.
const FINAL_PERIOD_WITHOUT_KILLS: Duration = Duration::from_secs(6);
const SESSIONS: usize = 24;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn twenty_kills_under_load_lose_nothing() {
    let mut rng = Rng::new();
    // Give the two agents enough capacity for all customers.
    let center = center().replace("capacity = 5", "capacity = 100");
    let mut node = NodePlan::new().center(&center).start().await;
    let mut hits = Vec::new();
    // A load run has a fixed duration, so a busy machine needs several runs to complete all the kills.
    while hits.len() < KILLS {
        let remaining = KILLS - hits.len();
        let period = TIME_PER_KILL * u32::try_from(remaining).expect("expected at most twenty kills");
        // Each kill waits for sends, so a higher minimum would only test the speed of the machine.
        let options = Options {
            duration: Some(period + FINAL_PERIOD_WITHOUT_KILLS),
            thresholds: ACKS_UNTIL_RESUMED.into(),
            ..options(&node)
        };
        let history = options.history_path.clone();
        let (report, kill_times) =
            tokio::join!(load::run(options), kill_repeatedly(&mut node, &mut rng, remaining, period));
        let report = report.expect("the load run must complete");
        report.print();
        assert!(report.verdict.is_ok(), "seed {}: {}", rng.seed, report.verdict);
        hits.extend(self::interrupted_sends(&history, &kill_times));
    }
    let hit = hits.iter().filter(|repeated| **repeated > 0).count();
    println!("seed {}: {hit} of {KILLS} kills interrupted a request; retries per kill: {hits:?}", rng.seed);
    assert!(hit >= INTERRUPTING_KILLS_MIN, "only {hit} of {KILLS} kills interrupted a request: {hits:?}");
}

/// Repeatedly kills and restarts the node during `period`, each time at a random moment after the clients
/// have resumed sending. Returns the times of the kills in Unix milliseconds.
async fn kill_repeatedly(node: &mut Node, rng: &mut Rng, max_kills: usize, period: Duration) -> Vec<u64> {
    let mut kill_times = Vec::new();
    let began = now_millis();
    while kill_times.len() < max_kills && Duration::from_millis(now_millis().saturating_sub(began)) < period {
        wait_for_sends(node, ACKS_UNTIL_RESUMED).await;
        sleep_millis(rng.below(KILL_DELAY_MS_MAX)).await;
        // On a fast machine, the resumed conversations may all end before routing assigns new ones.
        wait_for_sends(node, ack_count(node).await + ACKS_UNTIL_RESUMED).await;
        kill_times.push(now_millis());
        node.kill();
        node.start_and_wait().await;
    }
    kill_times
}

async fn wait_for_sends(node: &Node, count: u64) {
    until("the clients to send", || async { (ack_count(node).await >= count).then_some(()) }).await;
}

async fn ack_count(node: &Node) -> u64 {
    let page = http_request("GET", &format!("{}/metrics", node.ops_url())).send().await.text;
    let count = page.lines().find_map(|line| line.strip_prefix("holdfast_sends_acknowledged_total "));
    count.map_or(0, |count| count.parse().expect("a count"))
}

pub fn options(node: &Node) -> Options {
    let sample = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/it/crash/corpus.jsonl");
    let agent = |agent: &str| Credential { agent: agent.to_owned(), password: PASSWORD.to_owned() };
    Options {
        urls: vec![node.public_url()],
        staff_urls: vec![node.staff_url()],
        ops_urls: Vec::new(),
        ops_key: None,
        agents: vec![agent("ann"), agent("ben")],
        service: "support".into(),
        disposition: "resolved".into(),
        transfer_every: 7,
        plants_canaries: false,
        agent_delay_max: Duration::ZERO,
        transport: Transport::Ws,
        pace: Pace::Fast,
        content: Content::Corpus(corpus::read(&sample, usize::MAX).expect("the sample")),
        concurrent_sessions: SESSIONS,
        total_sessions: 20_000,
        duration: Some(Duration::from_secs(45)),
        ramp_up: Duration::ZERO,
        stall_timeout: Duration::from_secs(60),
        history_path: node.scratch_dir().join("history.jsonl"),
        thresholds: 500.into(),
        shows_progress: false,
    }
}

/// For each kill, the number of messages that were in flight and were retried afterwards.
fn interrupted_sends(history: &Path, kill_times: &[u64]) -> Vec<usize> {
    let (began, mut before, mut hits) = (run_start_ms(history), BTreeMap::new(), vec![0; kill_times.len()]);
    let lines = history::read_file(history, |line| {
        match line {
            Line::Send(send) => {
                let last = before.insert((send.s, send.a, send.m.into_owned()), send.b);
                let within = |kill: &u64| {
                    let kill = (kill - began) * 1_000;
                    last.is_some_and(|last| send.n > 1 && last <= kill && kill < send.b)
                };
                kill_times
                    .iter()
                    .zip(&mut hits)
                    .filter(|(kill, _)| within(kill))
                    .for_each(|(_, hits)| *hits += 1);
            }
            Line::Header(_) | Line::Actor(_) | Line::Session(_) | Line::Answer(_) | Line::Listen(_) => {}
            Line::Event(_) | Line::Kept(_) | Line::Transcript(_) | Line::Assignment(_) | Line::Owner(_) => {}
        }
        Ok(())
    });
    lines.expect("a history");
    hits
}

fn run_start_ms(history: &Path) -> u64 {
    let file = std::fs::File::open(history).expect("a history");
    let first = BufReader::new(file).lines().next().expect("a line").expect("text");
    match serde_json::from_str(&first).expect("a line of a history") {
        Line::Header(header) => header.began_unix_ms,
        other => panic!("no header: {other:?}"),
    }
}
