//! Record lists are cheap, and still complete.

use bytes::Bytes;
use holdfast_base::types::{JournalId, SessionId, Time};
use holdfast_domain::session::{Head, RecordState, Session};
use holdfast_domain::stored::encode_head;
use holdfast_history::records::month_key as record_month;
use holdfast_shard_api::background::import::RecordImport;
use holdfast_shard_api::request::Request;
use holdfast_store::journal::record;
use holdfast_store::rows::Table;
use serde_json::Value;

use super::cluster::{Cluster, START};
use super::{NEWEST_LEVELS, text};

const DAY_MS: u64 = 86_400_000;

fn sessions(page: &Value) -> Vec<String> {
    page["records"].as_array().expect("a list").iter().map(|record| text(&record["session"])).collect()
}

fn head(number: u8, started_at: Time) -> Head {
    let empty = Session::new(SessionId([number; 16])).head();
    Head { started_at, state: RecordState::Closed, unit: "demo".into(), service: "support".into(), ..empty }
}

fn list_in_old_format(cluster: &Cluster, head: &Head) -> String {
    let id = JournalId::Session(head.id);
    cluster.store.inner.apply(record::put_head(&id, encode_head(head), 1));
    cluster.store.inner.apply(record::put_index_row(
        "all",
        &record_month(head.started_at),
        head.started_at,
        &id,
        1,
    ));
    head.id.to_string()
}

#[tokio::test(start_paused = true)]
async fn every_page_of_a_sparse_history_takes_six_round_trips_at_most() {
    let cluster = Cluster::start(NEWEST_LEVELS).await;
    let mut expected = vec![cluster.run_session(&cluster.sign_in().await, "support", 0).await];
    let earlier = (1..=120).map(|number| head(number, Time(START.0 - u64::from(number) * 11 * DAY_MS)));
    expected.extend(earlier.map(|head| list_in_old_format(&cluster, &head)));
    let mut listed = Vec::new();
    let mut query = Some(String::new());
    while let Some(next) = query {
        let page = cluster.get_within(6, &format!("/v1/records{next}")).await;
        listed.extend(sessions(&page));
        query = page["cursor"].as_str().map(|cursor| format!("?cursor={cursor}"));
    }
    assert_eq!(listed, expected);
}

#[tokio::test(start_paused = true)]
async fn erased_records_and_contacts_add_no_round_trip_to_a_page() {
    let cluster = Cluster::start(NEWEST_LEVELS).await;
    let mut expected = vec![cluster.run_session(&cluster.sign_in().await, "support", 100).await];
    cluster.advance_ms(10_000).await;
    for number in 1..=120 {
        let head = Head { erased: number % 5 == 0, ..head(number, Time(START.0 - u64::from(number))) };
        let session = list_in_old_format(&cluster, &head);
        expected.extend((!head.erased).then_some(session));
    }
    let page = cluster.get_within(3, "/v1/records").await;
    assert_eq!(sessions(&page), expected[..50]);
    assert!(page["records"][0]["contact_id"].is_string());
}

#[tokio::test(start_paused = true)]
async fn a_list_skips_empty_months_until_an_import_fills_one() {
    let cluster = Cluster::start(NEWEST_LEVELS).await;
    cluster.get("/v1/records").await;
    let (_, cost) = cluster.measure_cost(cluster.get("/v1/records")).await;
    assert!(cost.reads_of(Table::RecordIndex) <= 6, "{cost:?}");

    let imported = [head(2, Time(17_000 * DAY_MS)), head(1, Time(19_000 * DAY_MS))];
    for head in &imported {
        let journal = JournalId::Session(head.id);
        let head = Some(encode_head(head).into());
        let import =
            RecordImport { journal, part: 1, value: record::encode_part(&[]).into(), head, end: None };
        cluster.nodes[0].router.send(Request::Import(Box::new(import))).await.unwrap();
    }
    assert_eq!(sessions(&cluster.get("/v1/records").await), [1, 0].map(|at| imported[at].id.to_string()));
    let rows = cluster.store.inner.table(Table::RecordIndex);
    super::polling::assert_golden("first-day", &[], &rows[&(Bytes::from("first-day"), Bytes::new())]);
}

#[tokio::test(start_paused = true)]
async fn the_index_spares_a_filter_the_heads_but_its_lag_omits_no_record() {
    let cluster = Cluster::start(NEWEST_LEVELS).await;
    let agent = cluster.sign_in().await;
    let mut expected = vec![cluster.run_session(&agent, "sales", 0).await];
    for _ in 0..4 {
        cluster.run_session(&agent, "support", 0).await;
    }
    cluster.advance_ms(30_000).await;
    let path = "/v1/records?queue=sales&state=closed&disposition=Solved";
    let (page, cost) = cluster.measure_cost(cluster.get(path)).await;
    assert_eq!((sessions(&page), cost.reads_of(Table::RecordHeads)), (expected.clone(), 1));

    // The index lacks the first of these, and knows the second only as open.
    for pause in [0, 1_000] {
        expected.insert(0, cluster.run_session(&agent, "sales", pause).await);
        cluster.advance_ms(10).await;
        assert_eq!(sessions(&cluster.get(path).await), expected);
    }
    cluster.nodes[1].indexer.stop().await;
    assert_eq!(sessions(&cluster.get(path).await), expected);
}
