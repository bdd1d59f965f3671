//! Tests of the load tool against a fake server that loses connections, responses and nodes.

mod fake;
mod hung;
mod pieces;
mod watchdog;

use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use super::part::{NextAction, SendChannel, SideProgress, micros};
use super::run::Run;
use super::{
    Content, Credential, Options, Pace, Transport, check_file, close_history, run, run_with_helpers,
};
use crate::clock::Clock;
use crate::corpus::{Conversation, Turn};
use crate::history::Side;
use fake::{FakeCluster, Faults};
use holdfast_base::limits::{LOAD_PING_AFTER, LOAD_POLL_INTERVAL, LOAD_RESPONSE_TIMEOUT};

const FIRST_CONNECTION: SendChannel<'_> = SendChannel { connection: 1, session: None };

/// The number of messages in ten conversations: six turns each, plus a staff-only message in every third
/// conversation.
const EXPECTED_MESSAGES: u64 = 10 * 6 + 4;

fn conversation(id: usize) -> Conversation {
    let sides = [Side::Customer, Side::Customer, Side::Agent, Side::Customer, Side::Agent, Side::Agent];
    let turn = |(n, side): (usize, Side)| Turn {
        side,
        at_ms: n as u64 * 10,
        text: format!("turn {n} of {id} \u{1F469}\u{200D}\u{1F680} \"שלום\"\\"),
    };
    Conversation { id: id.to_string(), turns: sides.into_iter().enumerate().map(turn).collect() }
}

fn options(fake: &FakeCluster, history: &tempfile::TempDir) -> Options {
    let agent = |n| Credential { agent: format!("load-{n}"), password: "secret".into() };
    Options {
        urls: fake.urls(),
        staff_urls: fake.urls(),
        ops_urls: Vec::new(),
        ops_key: None,
        agents: (1..=2).map(agent).collect(),
        service: "default".into(),
        disposition: "resolved".into(),
        transfer_every: 0,
        plants_canaries: false,
        agent_delay_max: Duration::ZERO,
        transport: Transport::Ws,
        pace: Pace::Fast,
        content: Content::Corpus((0..5).map(conversation).collect()),
        concurrent_sessions: 4,
        total_sessions: 10,
        duration: None,
        ramp_up: Duration::ZERO,
        stall_timeout: Duration::from_secs(20),
        history_path: history.path().join("history.jsonl"),
        thresholds: 60.into(),
        shows_progress: false,
    }
}

async fn run_ok(faults: Faults, change: impl FnOnce(&mut Options)) -> super::Report {
    run_ok_on(&FakeCluster::start(2, faults).await, change).await
}

async fn run_ok_on(fake: &FakeCluster, change: impl FnOnce(&mut Options)) -> super::Report {
    let folder = tempfile::tempdir().unwrap();
    let mut options = options(fake, &folder);
    change(&mut options);
    let report = run(options).await.unwrap();
    assert!(report.verdict.is_ok(), "{} {:#?}", report.verdict, report.findings);
    report
}

#[tokio::test]
async fn conversations_run_to_completion() {
    let report = run_ok(Faults::NONE, |_| {}).await;
    assert_eq!(
        (report.verdict.sent, report.verdict.retried, report.figures.sessions),
        (EXPECTED_MESSAGES, 0, 10)
    );
}

#[tokio::test]
async fn transfers_duplicate_no_message() {
    let fake = FakeCluster::start(2, Faults { lose_response_every: 7, ..Faults::NONE }).await;
    let report = run_ok_on(&fake, |options| {
        options.transfer_every = 2;
        options.agent_delay_max = Duration::from_millis(10);
    })
    .await;
    assert_eq!((report.verdict.sent, report.figures.sessions), (EXPECTED_MESSAGES, 10));
    assert_eq!(fake.count_events("transferred"), 5);
}

#[tokio::test]
async fn customers_can_use_server_sent_events() {
    run_ok(Faults::NONE, |options| options.transport = Transport::Sse).await;
}

#[tokio::test]
async fn customers_can_use_long_polling() {
    run_ok(Faults::NONE, |options| options.transport = Transport::Poll).await;
}

#[tokio::test]
async fn transports_can_be_mixed() {
    let fake = FakeCluster::start(1, Faults::NONE).await;
    run_ok_on(&fake, |options| options.transport = Transport::Mixed).await;
    assert_eq!(fake.sockets_opened(), 4 + 2, "4 of the 10 customers and both agents use WebSockets");
}

#[tokio::test]
async fn clients_leave_a_stopping_node_without_retries() {
    let fake = FakeCluster::start(2, Faults { shutdown_every: 4, ..Faults::NONE }).await;
    let report = run_ok_on(&fake, |_| {}).await;
    assert_eq!((report.verdict.sent, report.verdict.retried), (EXPECTED_MESSAGES, 0));
    // Not every announcement causes a reconnect: two may coincide, or the client may be finished.
    assert!(
        fake.sockets_opened() >= 12 + 10,
        "{} sockets for 12 clients and 15 shutdown notices",
        fake.sockets_opened()
    );
}

#[tokio::test]
async fn an_agent_with_an_unaccepted_offer_leaves_a_stopping_node() {
    let faults = Faults { shutdown_every: 2, ..Faults::NONE };
    let report = run_ok(faults, |options| options.agent_delay_max = Duration::from_millis(100)).await;
    assert_eq!((report.verdict.sent, report.verdict.retried), (EXPECTED_MESSAGES, 0));
}

#[tokio::test]
async fn lost_responses_and_connections_are_retried() {
    let faults = Faults { lose_response_every: 7, lose_send_every: 5, busy_every: 11, ..Faults::NONE };
    let report = run_ok(faults, |_| {}).await;
    assert!(report.verdict.retried >= 10, "{}", report.verdict);
}

#[tokio::test]
async fn lost_http_responses_are_retried() {
    let faults = Faults { lose_response_every: 7, lose_send_every: 5, busy_every: 11, ..Faults::NONE };
    run_ok(faults, |options| options.transport = Transport::Poll).await;
}

#[tokio::test]
async fn a_dead_node_is_skipped() {
    run_ok(Faults::NONE, |options| {
        options.urls.insert(0, "http://127.0.0.1:9".into());
        options.staff_urls.insert(1, "http://127.0.0.1:9".into());
    })
    .await;
}

/// The kernel still accepts connections for a frozen process.
#[tokio::test]
async fn a_frozen_node_is_skipped() {
    let silent = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    let url = format!("http://{}", silent.local_addr().unwrap());
    let play = |transport| {
        let url = url.clone();
        run_ok(Faults::NONE, move |options| {
            options.urls.insert(1, url);
            options.transport = transport;
            options.total_sessions = 4;
            options.thresholds = 24.into();
        })
    };
    let began = Clock::start();
    futures_util::join!(play(Transport::Ws), play(Transport::Sse), play(Transport::Poll));
    // The attempts must fail at the connect timeout, which is far below the response timeout.
    assert!(began.micros() < micros(LOAD_RESPONSE_TIMEOUT), "{} us", began.micros());
}

#[tokio::test]
async fn a_run_that_is_ended_early_is_still_checked() {
    let fake = FakeCluster::start(1, Faults::NONE).await;
    let folder = tempfile::tempdir().unwrap();
    let mut options = options(&fake, &folder);
    options.content = Content::Synthetic { text_bytes: 100, sends_in_flight: 1, active_sessions: usize::MAX };
    (options.duration, options.total_sessions, options.thresholds) =
        (Some(Duration::from_secs(3_600)), 4, 20.into());
    let run = Arc::new(Run::new(options.clone()).unwrap());
    let told = async {
        while run.counts.acked.load(Ordering::Relaxed) < 20 {
            Clock::sleep(LOAD_POLL_INTERVAL).await;
        }
        run.stop_sending();
    };
    let (played, ()) = futures_util::join!(run_with_helpers(&run), told);
    played.unwrap();
    close_history(run).await.unwrap();
    let report = check_file(&options.history_path, options.thresholds).unwrap();
    assert!(report.verdict.is_ok(), "{} {:#?}", report.verdict, report.findings);
}

#[tokio::test]
async fn an_early_end_does_not_wait_for_recorded_pauses() {
    let fake = FakeCluster::start(1, Faults::NONE).await;
    let folder = tempfile::tempdir().unwrap();
    let mut options = options(&fake, &folder);
    let Content::Corpus(conversations) = &mut options.content else { unreachable!("expected a corpus") };
    for conversation in conversations {
        conversation.turns[3..].iter_mut().for_each(|turn| turn.at_ms = 3_600_000);
    }
    (options.pace, options.duration) = (Pace::Recorded(1.0), Some(Duration::from_secs(7_200)));
    (options.stall_timeout, options.thresholds) = (Duration::from_secs(60), 12.into());
    let run = Arc::new(Run::new(options.clone()).unwrap());
    let told = async {
        while run.counts.acked.load(Ordering::Relaxed) < 12 {
            Clock::sleep(LOAD_POLL_INTERVAL).await;
        }
        run.stop_sending();
    };
    let began = Clock::start();
    let (played, ()) = futures_util::join!(run_with_helpers(&run), told);
    played.unwrap();
    close_history(run).await.unwrap();
    // The run must finish without waiting for an idle timeout.
    assert!(began.micros() < 2 * micros(LOAD_PING_AFTER), "{} us", began.micros());
    let report = check_file(&options.history_path, options.thresholds).unwrap();
    assert!(report.verdict.is_ok(), "{} {:#?}", report.verdict, report.findings);
}

/// The customer must wait until the next agent has joined and received the pending messages.
#[tokio::test]
async fn an_agent_who_has_not_joined_does_not_truncate_the_script() {
    let fake = FakeCluster::start(1, Faults::NONE).await;
    let folder = tempfile::tempdir().unwrap();
    let run = Arc::new(Run::new(options(&fake, &folder)).unwrap());
    let mut log = run.history.register_actor("colleague", Side::Agent);
    let mut colleague = SideProgress::new(&run, 0, Side::Agent, 1);
    colleague.resume_script((1, 1));
    run.stop_sending();
    let planned = run.sessions[0].total(Side::Agent);
    assert!(matches!(colleague.next_action(&mut log, FIRST_CONNECTION), NextAction::WaitForFrame));
    assert_eq!(run.sessions[0].total(Side::Agent), planned);
    colleague.allow_sending();
    assert!(matches!(colleague.next_action(&mut log, FIRST_CONNECTION), NextAction::WaitForFrame));
    assert_eq!(run.sessions[0].total(Side::Agent), Some(1));
}

#[tokio::test]
async fn every_pace_completes_all_conversations() {
    run_ok(Faults::NONE, |options| options.pace = Pace::Recorded(2.0)).await;
    let report = run_ok(Faults::NONE, |options| options.pace = Pace::Rate(200.0)).await;
    assert!(report.figures.sends_per_second < 260.0, "{}", report.figures);
}

#[tokio::test]
async fn a_recorded_pause_is_not_a_stall_and_ends_at_the_deadline() {
    let report = run_ok(Faults::NONE, |options| {
        let Content::Corpus(conversations) = &mut options.content else { return };
        for conversation in conversations {
            conversation.turns[3].at_ms = 3_600_000;
            conversation.turns[4].at_ms = 3_600_000;
            conversation.turns[5].at_ms = 3_600_000;
        }
        options.pace = Pace::Recorded(1.0);
        options.stall_timeout = Duration::from_millis(200);
        options.duration = Some(Duration::from_secs(1));
        options.thresholds = 12.into();
    })
    .await;
    assert_eq!((report.verdict.sent, report.figures.sessions), (12 + 2, 4));
}

#[tokio::test]
async fn synthetic_senders_stop_after_the_duration() {
    let report = run_ok(Faults { lose_response_every: 97, ..Faults::NONE }, |options| {
        options.content =
            Content::Synthetic { text_bytes: 100, sends_in_flight: 4, active_sessions: usize::MAX };
        options.duration = Some(Duration::from_millis(600));
        options.total_sessions = 4;
        options.thresholds = 4.into();
    })
    .await;
    assert!(report.verdict.acknowledged >= 4, "at least 4 messages are acknowledged, even on a slow machine");
}

#[tokio::test]
async fn an_agent_with_a_wrong_password_ends_the_run() {
    let fake = FakeCluster::start(1, Faults::NONE).await;
    let folder = tempfile::tempdir().unwrap();
    let mut options = options(&fake, &folder);
    options.agents[1].password = "wrong".into();
    let error = run(options).await.unwrap_err().to_string();
    assert!(error.contains("load-2") && error.contains("401") && !error.contains("wrong"), "{error}");
}
