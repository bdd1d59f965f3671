//! What the tests of reports share.

use jiff::civil::Date;
use jiff::tz::TimeZone;
use jiff::{Timestamp, ToSpan as _};
use serde_json::Value;

use crate::support::Agent;
use crate::support::wait::until;

pub async fn get(caller: &Agent, path: &str) -> Value {
    caller.request("GET", path).send().await.ok_json()
}

pub async fn post(caller: &Agent, path: &str, body: Value) -> Value {
    caller.request("POST", path).json(&body).send().await.ok_json()
}

/// The status, code and field of an error, such as `400 malformed_query zone`.
pub async fn error_summary(caller: &Agent, path: &str) -> String {
    let response = caller.request("GET", path).send().await;
    let field = response.json()["field"].as_str().unwrap_or_default().to_owned();
    format!("{} {} {field}", response.status, response.error_code()).trim_end().to_owned()
}

/// `from` and `to` for a period that contains the whole test in every zone.
pub fn period_around_now() -> String {
    let today: Date = Timestamp::now().to_zoned_datetime(TimeZone::UTC).date();
    format!("from={}&to={}", today - 1.day(), today + 1.day())
}

/// The report of the period [`period_around_now`].
pub async fn report(caller: &Agent, query: &str) -> Value {
    get(caller, &format!("/v1/statistics?{}&{query}", period_around_now())).await
}

pub async fn wait_for_total(caller: &Agent, query: &str, metric: &str, value: u64) {
    until(&format!("{metric} to be {value} for {query:?}"), || async {
        let report = report(caller, &format!("{query}&metrics={metric}")).await;
        (report["total"]["metrics"][metric] == value).then_some(())
    })
    .await;
}

pub fn column(list: &Value, pointer: &str) -> Value {
    let list = list.as_array().expect("a list");
    list.iter().map(|element| element.pointer(pointer).cloned().unwrap_or_default()).collect()
}
