//! The searches and reports that are timed, from sending each request to reading its whole response.

use anyhow::{Context as _, ensure};
use holdfast_testkit::http::Client;
use holdfast_testkit::wait::now;
use serde_json::Value;

use super::{Node, YEAR_QUERY};
use crate::report::{Bound, Report, median};

/// Searches by kind, as query strings. The generator's phrases make each of them find something.
const SEARCHES: [(&str, &[&str]); 4] = [
    (
        "words",
        &[
            "q=order",
            "q=the",
            "q=refund",
            "q=warranty",
            "q=Bestellung",
            "q=Okafor",
            "q=courier%20depot",
            "q=password%20reset%20email",
            "q=%E6%B3%A8%E6%96%87",
        ],
    ),
    ("prefixes", &["q=re*", "q=th*", "q=refun*", "q=deliver*", "q=bestell*", "q=parc*%20courier", "q=12*"]),
    (
        "phrases",
        &[
            "q=%22order%20number%22",
            "q=%22thank%20you%20for%22",
            "q=%22espresso%20machine%22",
            "q=%22is%20there%20anything%20else%20I%20can%20help%22",
            "q=%22return%20label%22%20refund",
            "q=%22vielen%20Dank%22",
        ],
    ),
    (
        "filters",
        &[
            "q=order&queue=billing",
            "q=parcel&agent=carla",
            "q=refund&disposition=refunded",
            "q=order&tag=complaint",
            "q=order&from=2025-03-01&to=2025-03-31&zone=Europe/Berlin",
            "q=the&service=sales&state=closed",
            "channel=whatsapp",
            "q=deliver*&channel=web&missed_deadline=none",
        ],
    ),
];

const CHART_METRICS: &str = "offered,answered,abandoned,timed_out,service_level,asa,abandon_rate,aht,csat";

/// Reports over the whole year: a name, a selection, and metrics like those of the report page.
const REPORTS: [(&str, &str, &str); 4] = [
    ("overview chart", "step=day", CHART_METRICS),
    ("heat map", "step=weekday_hour", "offered,service_level,asa,abandoned"),
    ("one queue's chart", "queue=support&step=day", CHART_METRICS),
    (
        "agents table",
        "of=agent",
        "handled,aht,wrap_up_time,agent_first_response_time,response_time,acceptance_rate,transfer_rate,csat,\
         signed_in_time,busy_time,available_time,occupancy,concurrency,not_ready_reasons,dispositions",
    ),
];

/// The milliseconds that a request takes. Its response must have entries under `list`.
fn time_request_ms(node: &Node, client: &Client, path: &str, list: &str) -> anyhow::Result<f64> {
    let began = now();
    let response = client.send("GET", path, Some(&node.token), None)?;
    let millis = began.elapsed().as_secs_f64() * 1e3;
    ensure!(response.status == 200, "GET {path}: {} {}", response.status, response.body);
    let body: Value = serde_json::from_str(&response.body)?;
    ensure!(body[list].as_array().is_some_and(|entries| !entries.is_empty()), "GET {path} has no {list}");
    Ok(millis)
}

fn percentile(times: &mut [f64], percent: usize) -> anyhow::Result<f64> {
    times.sort_unstable_by(f64::total_cmp);
    let rank = (times.len() * percent).div_ceil(100);
    times.get(rank.saturating_sub(1)).copied().context("no request was timed")
}

pub(super) fn measure_searches(node: &Node, rounds: u32, report: &mut Report) -> anyhow::Result<()> {
    eprintln!("--- searching");
    let client = Client::new(node.server.staff);
    let mut all = Vec::new();
    for (kind, queries) in SEARCHES {
        let mut times = Vec::new();
        for query in (0..rounds).flat_map(|_| queries) {
            times.push(time_request_ms(node, &client, &format!("/v1/records?{query}"), "records")?);
        }
        for (position, query) in queries.iter().enumerate() {
            let own: Vec<f64> = times.iter().copied().skip(position).step_by(queries.len()).collect();
            report.figure(query.replace("%20", " ").replace("%22", "\""), median(&own), "ms");
        }
        report.figure(format!("search, {kind}, p95"), percentile(&mut times, 95)?, "ms");
        all.extend(times);
    }
    report.headline("search, median", median(&all), "ms");
    report.bounded("search, p95", percentile(&mut all, 95)?, "ms", Bound::AtMost(100.0));
    report.figure("search, maximum", percentile(&mut all, 100)?, "ms");
    Ok(())
}

pub(super) fn measure_reports(node: &Node, rounds: u32, report: &mut Report) -> anyhow::Result<()> {
    eprintln!("--- requesting reports");
    let client = Client::new(node.server.staff);
    for (name, selection, metrics) in REPORTS {
        let path = format!("/v1/statistics?{YEAR_QUERY}&{selection}&metrics={metrics}");
        let times = (0..rounds).map(|_| time_request_ms(node, &client, &path, "rows"));
        let mut times = times.collect::<anyhow::Result<Vec<f64>>>()?;
        report.figure(format!("a year's {name}, median"), median(&times), "ms");
        let slowest = percentile(&mut times, 100)?;
        report.bounded(format!("a year's {name}, slowest"), slowest, "ms", Bound::AtMost(500.0));
    }
    Ok(())
}
