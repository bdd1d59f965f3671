//! Fills a store with the heads and list rows of a large team, and measures its views and idle desks on
//! Cassandra.

use std::time::Duration;

use futures_util::{StreamExt as _, stream};
use holdfast_base::types::{AgentId, JournalId, Seq, Time};
use holdfast_cassandra::options::Options;
use holdfast_cassandra::{Cassandra, no_check};
use holdfast_domain::session::{EventMark, Excerpt, Head, Inbox, ParkStage, Parking, Preview, RecordState};
use holdfast_domain::stored::encode_head;
use holdfast_history::records::month_key as record_month;
use holdfast_history::workbins::{HintRow as ListHint, workbin_rows as dated_workbin_rows};
use holdfast_runtime::SystemRuntime;
use holdfast_store::journal::record;
use holdfast_store::rows::{Batch, Mutation, Rows};
use serde_json::json;
use tokio::task::JoinHandle;

use super::{DAY_MS, blank_head, parking, team_center};
use crate::support::http::{HttpResponse, http_request};
use crate::support::node::{API_KEY, NodePlan, holdfast, run};
use crate::support::wait::until;
use crate::support::{Agent, Node};

pub const VIEWS: [&str; 8] = [
    "mine&agent=a1",
    "unattended",
    "unattended&queue=support",
    "unattended&queue=sales",
    "open",
    "open&queue=sales",
    "parked",
    "all",
];

/// A tenth as many conversations as are open are snoozed. All are spread evenly over the days.
#[derive(Clone, Copy)]
pub struct BacklogSize {
    pub open: u64,
    pub completed: u64,
    pub agents: u64,
    pub days: u64,
}

/// The rows that remain of a conversation that arrives, is taken, and is then completed or snoozed. A fifth of
/// the open ones are never taken, and one in a hundred is in `sales`. By default it is `written` on arrival.
pub fn session_rows(number: u64, size: BacklogSize, now: Time, written: Option<Time>) -> Vec<Mutation> {
    let at = Time(now.0 - number.wrapping_mul(0x9e37_79b9_7f4a_7c15) % (size.days * DAY_MS));
    let mark = EventMark { at, seq: Seq(1) };
    let agent = AgentId(format!("a{}", number % size.agents));
    let arrived = Inbox {
        assignee: None,
        last_assignment: mark,
        open_since: Some(mark),
        unattended_since: Some(mark),
        last_unread: None,
        wait: None,
        urgency: None,
        priority_changed_seq: Seq(0),
    };
    let assigned = EventMark { at, seq: Seq(2) };
    let taken = Inbox {
        assignee: Some(agent.clone()),
        last_assignment: assigned,
        unattended_since: None,
        ..arrived.clone()
    };
    let snooze = parking(agent, at.plus((size.days + 1) * DAY_MS));
    let preview = Some(Preview { text: "Where is my parcel? ".repeat(6), is_from_customer: true });
    let mut head = Head {
        started_at: at,
        seq: Seq(3),
        queue: Some(if number.is_multiple_of(100) { "sales" } else { "support" }.into()),
        inbox: Some(Box::new(arrived)),
        waiting_since: Some(at),
        parking: Some(Box::new(Parking { stage: ParkStage::Open, workbin: None, ..snooze.clone() })),
        excerpt: Some(Box::new(Excerpt {
            customer_nick: "Kim".into(),
            subject: Some("My order".into()),
            preview,
        })),
        ..blank_head(number)
    };
    let mut earlier = ListHint::for_head(&head);
    let mut rows = Vec::new();
    if number >= size.open || !number.is_multiple_of(5) {
        head.inbox = Some(Box::new(taken.clone()));
        earlier.extend(ListHint::for_head(&head));
    }
    if number >= size.open + size.completed {
        rows = dated_workbin_rows(head.id, None, snooze.workbin_entry().as_ref(), now);
        (head.inbox, head.parking) =
            (Some(Box::new(Inbox { open_since: None, ..taken })), Some(Box::new(snooze)));
    } else if number >= size.open {
        (head.inbox, head.parking, head.closed_at, head.state) = (None, None, Some(at), RecordState::Closed);
    }
    let id = JournalId::Session(head.id);
    rows.extend(ListHint::writes(&earlier[..], false, &ListHint::for_head(&head), written.unwrap_or(at)));
    rows.extend([
        record::put_head(&id, encode_head(&head), 1),
        record::put_index_row("all", &record_month(at), at, &id, 1),
    ]);
    rows
}

pub async fn fill(store: &dyn Rows, size: BacklogSize, now: Time) {
    let numbers = stream::iter(0..size.open + size.completed + size.open / 10).chunks(100);
    let write = |numbers: Vec<u64>| async move {
        let mutations: Vec<_> =
            numbers.into_iter().flat_map(|number| session_rows(number, size, now, None)).collect();
        until("a stored batch", || async { store.write(Batch { mutations: mutations.clone() }).await.ok() })
            .await;
    };
    numbers.for_each_concurrent(8, write).await;
}

/// The milliseconds of a request, and its response.
async fn timed_request(node: &Node, path: &str) -> (u64, HttpResponse) {
    let clock = SystemRuntime::start();
    let request = http_request("GET", &format!("{}{path}", node.staff_url())).bearer(API_KEY);
    let began = clock.monotonic_nanos();
    let response = request.send().await;
    ((clock.monotonic_nanos() - began) / 1_000_000, response)
}

/// The sorted milliseconds of 40 pages, and whether all were valid. No first page is shared, because the sizes
/// differ.
async fn time_pages(node: &Node, view: &str) -> (Vec<u64>, bool) {
    let mut times = Vec::new();
    let mut cursor = String::new();
    let mut is_valid = true;
    let mut has_entries = false;
    for limit in 11..=50 {
        let (time, response) =
            timed_request(node, &format!("/v1/inbox?view={view}&limit={limit}{cursor}")).await;
        let page = response.json();
        times.push(time);
        is_valid &= page["partial"] == false;
        has_entries |= page["entries"][0].is_object();
        cursor = page["cursor"].as_str().map(|cursor| format!("&cursor={cursor}")).unwrap_or_default();
    }
    times.sort_unstable();
    (times, is_valid && has_entries)
}

/// The first pass starts with an empty cache.
async fn measure_views(node: &Node) -> bool {
    let mut has_passed = true;
    println!("| Pass | View | Median, ms | p95, ms | Maximum, ms | Valid |\n|---|---|---|---|---|---|");
    for pass in [1, 2] {
        for view in VIEWS {
            let (times, is_valid) = time_pages(node, view).await;
            println!("| {pass} | `{view}` | {} | {} | {} | {is_valid} |", times[20], times[37], times[39]);
            has_passed &= is_valid && (pass == 1 || times[37] <= 200);
        }
    }
    has_passed
}

/// Rewrites five conversations a second, all over the backlog.
async fn keep_changing(store: &dyn Rows, size: BacklogSize, filled: Time) {
    let clock = SystemRuntime::start();
    for number in (0..size.open).cycle() {
        let mutations = session_rows(number, size, filled, Some(clock.now()));
        drop(store.write(Batch { mutations }).await);
        clock.sleep(Duration::from_millis(200)).await;
    }
}

async fn measure_counts(node: &Node, name: &str, open: u64) -> bool {
    let (time, response) = timed_request(node, "/v1/inbox/counts").await;
    println!("{name}: status {}, {} open, {time} ms.", response.status, response.json()["open"]);
    response.json()["open"] == open
}

/// An available agent whose socket follows the board. The task ends if it is disconnected.
#[expect(clippy::disallowed_methods, reason = "the task belongs to the test, not to a node")]
async fn open_desk(agent: Agent) -> JoinHandle<()> {
    let mut socket = agent.go_ready().await;
    socket.send(&json!({"op": "follow", "what": "board"})).await;
    tokio::spawn(async move {
        while socket.send(&json!({"op": "ping"})).await
            && tokio::time::timeout(Duration::from_secs(10), socket.close_code()).await.is_err()
        {}
    })
}

/// The node's store reads and written rows so far.
async fn store_traffic(node: &Node) -> [u64; 2] {
    let metrics = http_request("GET", &format!("{}/metrics", node.ops_url())).send().await.text;
    ["holdfast_cassandra_requests_total{kind=\"read\"", "holdfast_cassandra_rows_total"].map(|name| {
        let lines = metrics.lines().filter(|line| line.starts_with(name));
        lines.filter_map(|line| line.rsplit(' ').next()?.parse::<u64>().ok()).sum()
    })
}

/// Compares one desk with all of them. The quietest period counts, because background work follows a sign-in.
async fn measure_desks(node: &Node, agents: u64) -> bool {
    let mut desks = Vec::new();
    let mut quietest = [u64::MAX; 2];
    for (lowest, (numbers, periods)) in quietest.iter_mut().zip([(0..1, 2), (1..agents, 3)]) {
        let sign_in = |number: u64| async move { Agent::sign_in(node, &format!("a{number}")).await };
        let team: Vec<_> = stream::iter(numbers).map(sign_in).buffered(4).collect().await;
        desks.extend(stream::iter(team).map(open_desk).buffered(16).collect::<Vec<_>>().await);
        for _ in 0..periods {
            let before = store_traffic(node).await;
            SystemRuntime::start().sleep(Duration::from_millis(15 * agents)).await;
            let after = store_traffic(node).await;
            let reads = after[0] - before[0];
            let rows = after[1] - before[1];
            println!(
                "{} idle desks: {reads} reads and {rows} written rows in {} ms.",
                desks.len(),
                15 * agents
            );
            *lowest = (reads + rows).min(*lowest);
        }
    }
    quietest[1] <= quietest[0] + 50 && !desks.iter().any(JoinHandle::is_finished)
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "a benchmark on the server in HOLDFAST_CASSANDRA; INBOX_OPEN sets its size"]
async fn inbox_benchmark() {
    let server = std::env::var("HOLDFAST_CASSANDRA").expect("HOLDFAST_CASSANDRA is set");
    let open: u64 = std::env::var("INBOX_OPEN").map_or(20_000, |it| it.parse().expect("a number"));
    let clock = SystemRuntime::start();
    let size = BacklogSize { open, completed: 5 * open, agents: open / 20, days: 20 };
    let keyspace = format!("hf_inbox_{}", clock.now().0);
    let settings = [
        ("HOLDFAST_NODE__NAME", "n1"),
        ("HOLDFAST_STORE__KIND", "cassandra"),
        ("HOLDFAST_STORE__CASSANDRA__CONTACT_POINTS", server.as_str()),
        ("HOLDFAST_STORE__CASSANDRA__DATACENTER", "datacenter1"),
        ("HOLDFAST_STORE__CASSANDRA__ALLOW_UNSYNCED_COMMITLOG", "true"),
        ("HOLDFAST_STORE__CASSANDRA__KEYSPACE", keyspace.as_str()),
        // The conversations have no journals to index.
        ("HOLDFAST_SEARCH__INDEX", "false"),
    ];
    let mut schema = holdfast();
    schema.args(["schema", "apply", "--replication", "datacenter1:1"]).envs(settings);
    let applied = run(schema).await;
    assert!(applied.status.success(), "{applied:?}");
    let plan = settings.iter().fold(NodePlan::new(), |plan, (name, value)| plan.env(name, value));
    let mut node = plan.center(&team_center(size.agents)).start().await;
    let options = Options::new(vec![server.clone()], &keyspace, "datacenter1");
    let store = Cassandra::open(clock.clone(), options, no_check());
    store.wait_until_available().await;
    let filled = clock.now();
    fill(&*store, size, filled).await;
    println!("Filled in {} s.", clock.now().since(filled) / 1_000);

    let views = tokio::select! {
        has_passed = measure_views(&node) => has_passed,
        () = keep_changing(&*store, size, filled) => false,
    };
    node.stop().await;
    node.start_and_wait().await;
    let mut counts = measure_counts(&node, "Counts after a restart", open).await;
    let query = "SELECT max FROM system_views.tombstones_per_read WHERE keyspace_name = ? AND table_name = 'workbins'";
    let session = store.session().expect("a connection");
    let result = session.query_unpaged(query, (keyspace.as_str(),)).await.expect("a result");
    let (tombstones,) = result.into_rows_result().expect("rows").first_row::<(f64,)>().expect("a row");
    println!("At most {tombstones} tombstones in a read. Cassandra warns above 1,000.");
    let desks = measure_desks(&node, size.agents).await;
    counts &= measure_counts(&node, "A later count", open).await;
    drop(node);
    // The server finishes this even if the request times out.
    drop(session.query_unpaged(format!("DROP KEYSPACE {keyspace}"), ()).await);
    assert!(
        views && counts && desks && tombstones <= 1_000.0,
        "views {views}, counts {counts}, desks {desks}"
    );
}
