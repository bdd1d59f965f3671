//! Fills a store with the heads and list rows of a large team, and measures its views on Cassandra.

use futures_util::{StreamExt as _, stream};
use holdfast::cassandra::options::Options;
use holdfast::cassandra::{Cassandra, unchecked};
use holdfast::runtime::Real;
use holdfast::session::{Excerpt, Head, Inbox, Mark, ParkStage, Parking, Preview, RecordState};
use holdfast::shard::{ListHint, dated_workbin_rows, record_month};
use holdfast::store::codec::encode_head;
use holdfast::store::journal::record;
use holdfast::store::rows::{Batch, Mutation, Rows};
use holdfast::types::{AgentId, JournalId, Seq, Time};

use super::{DAY, blank_head, parking, team_center};
use crate::support::Node;
use crate::support::http::ask;
use crate::support::node::{KEY, Plan, holdfast, run};
use crate::support::wait::until;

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
pub struct Size {
    pub open: u64,
    pub completed: u64,
    pub agents: u64,
    pub days: u64,
}

/// The rows that remain of a conversation that arrives, is taken, and is then completed or snoozed. A fifth of
/// the open ones are never taken, and one in a hundred is in `sales`.
fn conversation(number: u64, size: Size, now: Time) -> Vec<Mutation> {
    let at = Time(now.0 - number.wrapping_mul(0x9e37_79b9_7f4a_7c15) % (size.days * DAY));
    let (mark, agent) = (Mark { at, seq: Seq(1) }, AgentId(format!("a{}", number % size.agents)));
    let arrived = Inbox {
        assignee: None,
        assigned: mark,
        open: Some(mark),
        unattended: Some(mark),
        unread: None,
        wait: None,
    };
    let assigned = Mark { at, seq: Seq(2) };
    let taken = Inbox { assignee: Some(agent.clone()), assigned, unattended: None, ..arrived.clone() };
    let snooze = parking(agent, at.plus((size.days + 1) * DAY));
    let preview = Some(Preview { text: "Where is my parcel? ".repeat(6), is_from_customer: true });
    let mut head = Head {
        started: at,
        seq: Seq(3),
        queue: Some(if number.is_multiple_of(100) { "sales" } else { "support" }.into()),
        inbox: Some(Box::new(arrived)),
        parking: Some(Box::new(Parking { stage: ParkStage::Open, workbin: None, ..snooze.clone() })),
        excerpt: Some(Box::new(Excerpt { nick: "Kim".into(), subject: Some("My order".into()), preview })),
        ..blank_head(number)
    };
    let (mut earlier, mut rows) = (ListHint::of(&head), Vec::new());
    if number >= size.open || !number.is_multiple_of(5) {
        head.inbox = Some(Box::new(taken.clone()));
        earlier.extend(ListHint::of(&head));
    }
    if number >= size.open + size.completed {
        rows = dated_workbin_rows(head.id, (None, snooze.entry().as_ref()), Some(now));
        (head.inbox, head.parking) = (Some(Box::new(Inbox { open: None, ..taken })), Some(Box::new(snooze)));
    } else if number >= size.open {
        (head.inbox, head.parking, head.ended, head.state) = (None, None, Some(at), RecordState::Closed);
    }
    let id = JournalId::Session(head.id);
    rows.extend(ListHint::writes((&earlier[..], false), &ListHint::of(&head), at));
    rows.extend([
        record::put_head(&id, encode_head(&head), 1),
        record::index("all", &record_month(at), at, &id, 1),
    ]);
    rows
}

pub async fn fill(store: &dyn Rows, size: Size, now: Time) {
    let numbers = stream::iter(0..size.open + size.completed + size.open / 10).chunks(100);
    let write = |numbers: Vec<u64>| async move {
        let mutations: Vec<_> =
            numbers.into_iter().flat_map(|number| conversation(number, size, now)).collect();
        until("a stored batch", || async { store.write(Batch { mutations: mutations.clone() }).await.ok() })
            .await;
    };
    numbers.for_each_concurrent(8, write).await;
}

/// The median and p95 of 40 pages, in milliseconds. No first page is shared, because the sizes differ.
async fn measure(node: &Node, view: &str) -> (u64, u64) {
    let (clock, mut times, mut cursor) = (Real::start(), Vec::new(), String::new());
    let mut has_entries = false;
    for limit in 11..=50 {
        let url = format!("{}/v1/inbox?view={view}&limit={limit}{cursor}", node.staff());
        let request = ask("GET", &url).bearer(KEY);
        let began = clock.monotonic();
        let response = request.send().await;
        times.push((clock.monotonic() - began) / 1_000_000);
        let page = response.good();
        assert_eq!(page["partial"], false, "{url}");
        has_entries |= page["entries"][0].is_object();
        cursor = page["cursor"].as_str().map(|cursor| format!("&cursor={cursor}")).unwrap_or_default();
    }
    assert!(has_entries, "{view} is empty");
    times.sort_unstable();
    (times[20], times[37])
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "a benchmark on the server in HOLDFAST_CASSANDRA; INBOX_OPEN sets its size"]
async fn inbox_benchmark() {
    let server = std::env::var("HOLDFAST_CASSANDRA").expect("HOLDFAST_CASSANDRA is set");
    let open: u64 = std::env::var("INBOX_OPEN").map_or(20_000, |it| it.parse().expect("a number"));
    let (clock, size) = (Real::start(), Size { open, completed: 5 * open, agents: open / 20, days: 20 });
    let keyspace = format!("hf_inbox_{}", clock.now().0);
    let settings = [
        ("HOLDFAST_NODE__NAME", "n1"),
        ("HOLDFAST_STORE__KIND", "cassandra"),
        ("HOLDFAST_STORE__CASSANDRA__CONTACT_POINTS", server.as_str()),
        ("HOLDFAST_STORE__CASSANDRA__DATACENTER", "datacenter1"),
        ("HOLDFAST_STORE__CASSANDRA__KEYSPACE", keyspace.as_str()),
        // The conversations have no journals to index.
        ("HOLDFAST_SEARCH__INDEX", "false"),
    ];
    let mut schema = holdfast();
    schema.args(["schema", "apply", "--replication", "datacenter1:1"]).envs(settings);
    let applied = run(schema).await;
    assert!(applied.status.success(), "{applied:?}");
    let plan = settings.iter().fold(Plan::new(), |plan, (name, value)| plan.set(name, value));
    let node = plan.center(&team_center(size.agents)).start().await;
    let options = Options::new(vec![server.clone()], &keyspace, "datacenter1");
    let store = Cassandra::open(clock.clone(), options, unchecked());
    store.reachable().await;
    fill(&*store, size, clock.now()).await;

    println!("| View | Median, ms | p95, ms |\n|---|---|---|");
    let mut slowest = 0;
    for view in VIEWS {
        let (median, p95) = measure(&node, view).await;
        println!("| `{view}` | {median} | {p95} |");
        slowest = p95.max(slowest);
    }
    let counts = ask("GET", &format!("{}/v1/inbox/counts", node.staff())).bearer(KEY).send().await.good();
    assert_eq!(counts["open"], open);
    let query = "SELECT max FROM system_views.tombstones_per_read WHERE keyspace_name = ? AND table_name = 'workbins'";
    let session = store.session().expect("a connection");
    let result = session.query_unpaged(query, (keyspace.as_str(),)).await.expect("a result");
    let (tombstones,) = result.into_rows_result().expect("rows").first_row::<(f64,)>().expect("a row");
    println!("At most {tombstones} tombstones in a read. Cassandra warns above 1,000.");
    drop(node);
    // The server finishes this even if the request times out.
    drop(session.query_unpaged(format!("DROP KEYSPACE {keyspace}"), ()).await);
    assert!(slowest <= 200 && tombstones <= 1_000.0);
}
