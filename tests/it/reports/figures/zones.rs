//! Local days over stored history that has one conversation in every quarter hour.

use holdfast_base::types::{JournalId, SessionId};
use holdfast_statistics::reports::{Day, Dimensions, IntervalRow, Measure, Quarter};
use holdfast_statistics::rows::{DayRollups, interval_mutation};
use holdfast_store::rows::embedded::{self, Options};
use holdfast_store::rows::{Batch, Rows};
use jiff::Timestamp;
use serde_json::{Value, json};

use crate::reports::support::{column, get};
use crate::support::node::API_KEY;
use crate::support::{Agent, Node};

fn quarter(instant: &str) -> Quarter {
    Quarter::containing(instant.parse::<Timestamp>().expect("an instant").as_millisecond().unsigned_abs())
}

/// Each conversation's wait is the number of its quarter hour, so `longest_wait` identifies a row's last one.
async fn store_day(store: &dyn Rows, day: Day) {
    let dimensions =
        Dimensions { unit: "demo".into(), queue: Some("support".into()), ..Dimensions::default() };
    let interval = |quarter: Quarter| {
        let mut row = IntervalRow::default();
        row.vector(&dimensions).add(Measure::Offered, 1);
        row.vector(&dimensions).add(Measure::LongestWait, quarter.0.into());
        let journal = JournalId::Session(SessionId(u128::from(quarter.0).to_be_bytes()));
        interval_mutation(quarter, &journal, row.encode().into(), 1)
    };
    store.write(Batch { mutations: day.quarters().map(interval).collect() }).await.expect("stored");
    let mut rollups = DayRollups::empty(day);
    rollups.refresh(store, &day.quarters().collect::<Vec<_>>()).await.expect("summed");
    let mutations = rollups.take_changes().iter().map(|change| change.mutation(1)).collect();
    store.write(Batch { mutations }).await.expect("stored");
}

async fn start() -> Node {
    let mut node = Node::start().await;
    assert!(node.stop().await.success());
    let store = embedded::open(Options::new(node.data_dir())).expect("the node's store");
    for first in ["2026-03-27T00:00Z", "2026-10-23T00:00Z"] {
        for offset in 0..5 {
            store_day(&*store, Day(quarter(first).day().0 + offset)).await;
        }
    }
    store.close();
    drop(store);
    node.start_and_wait().await;
    node
}

async fn rows(key: &Agent, query: &str) -> Value {
    get(key, &format!("/v1/statistics?metrics=offered,longest_wait&{query}")).await["rows"].take()
}

#[tokio::test]
async fn local_days_follow_daylight_saving_time_and_odd_offsets() {
    let node = start().await;
    let key = Agent::with_token(&node, API_KEY);

    let spring = rows(&key, "zone=Europe/Berlin&from=2026-03-28&to=2026-03-30&step=day").await;
    assert_eq!(column(&spring, "/metrics/offered"), json!([96, 92, 96]));
    assert_eq!(
        [&spring[1]["start"], &spring[1]["end"]],
        ["2026-03-29T00:00:00+01:00", "2026-03-30T00:00:00+02:00"]
    );
    assert_eq!(spring[1]["metrics"]["longest_wait"], quarter("2026-03-29T21:45Z").0);
    let hours = rows(&key, "zone=Europe/Berlin&from=2026-03-29&to=2026-03-29&step=hour").await;
    assert_eq!(column(&hours, "/metrics/offered"), json!(vec![4; 23]));
    assert_eq!(hours[2]["start"], "2026-03-29T03:00:00+02:00");

    let autumn = rows(&key, "zone=Europe/Berlin&from=2026-10-24&to=2026-10-26&step=day&of=queue").await;
    assert_eq!(column(&autumn, "/metrics/offered"), json!([96, 100, 96]));
    assert_eq!(autumn[1]["metrics"]["longest_wait"], quarter("2026-10-25T22:45Z").0);
    let hours = rows(&key, "zone=Europe/Berlin&from=2026-10-25&to=2026-10-25&step=hour").await;
    assert_eq!(column(&hours, "/metrics/offered"), json!(vec![4; 25]));
    assert_eq!(
        [&hours[2]["start"], &hours[3]["start"]],
        ["2026-10-25T02:00:00+02:00", "2026-10-25T02:00:00+01:00"]
    );
    let week = rows(&key, "zone=Europe/Berlin&from=2026-10-25&to=2026-10-25&step=weekday_hour").await;
    assert_eq!(week[6 * 24 + 2]["metrics"]["offered"], 8);

    let kathmandu = rows(&key, "zone=Asia/Kathmandu&from=2026-03-28&to=2026-03-30").await;
    let last = quarter("2026-03-30T18:00Z").0;
    assert_eq!(kathmandu[0]["metrics"], json!({"offered": 288, "longest_wait": last}));
    let same = rows(&key, "from=2026-03-28T00:00:00+05:45&to=2026-03-30T18:15:00Z").await;
    assert_eq!(same, kathmandu);

    // These conversations have no records, like erased ones.
    let day = "zone=Europe/Berlin&from=2026-03-29&to=2026-03-29";
    let page = get(&key, &format!("/v1/statistics/conversations?metric=offered&limit=100&{day}")).await;
    assert_eq!(page, json!({"conversations": [], "erased": 92, "hidden": 0, "cursor": null}));
}
