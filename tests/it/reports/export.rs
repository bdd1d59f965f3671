//! Sample data and its exports.

use std::collections::BTreeMap;
use std::path::Path;

use jiff::tz::TimeZone;
use jiff::{Timestamp, ToSpan as _};
use serde_json::Value;

use super::support::{error_summary, get};
use crate::support::http::http_request;
use crate::support::node::{NodePlan, holdfast, run};
use crate::support::wait::until;
use crate::support::{Agent, Node};

const CONVERSATIONS: u32 = 40;
const DATASETS: [&str; 4] = ["intervals", "conversations", "participants", "chat_session_fact"];

type Rows = Vec<BTreeMap<String, String>>;

/// The first and last day of a period that contains the whole history.
fn history_period() -> (String, String) {
    let today = Timestamp::now().to_zoned_datetime(TimeZone::UTC).date();
    ((today - 4.days()).to_string(), (today + 1.day()).to_string())
}

fn period() -> String {
    format!("from={}&to={}", history_period().0, history_period().1)
}

fn export_path(query: &str) -> String {
    format!("/v1/statistics/export?{}&{query}", period())
}

async fn download(caller: &Agent, dataset: &str) -> Rows {
    let response = caller.request("GET", &export_path(&format!("dataset={dataset}"))).send().await;
    assert_eq!(
        (response.status, response.content_type.as_str()),
        (200, "text/csv; charset=utf-8"),
        "{}",
        response.text
    );
    csv::Reader::from_reader(response.text.as_bytes()).deserialize().collect::<Result<_, _>>().expect("CSV")
}

fn sum(rows: &Rows, column: &str) -> u64 {
    rows.iter().map(|row| row[column].parse::<u64>().expect(column)).sum()
}

/// All checks share one node, because generating and counting the history takes seconds.
#[tokio::test]
async fn sample_data_is_exported_to_those_who_may_see_it() {
    let folder = tempfile::tempdir().unwrap();
    let location = folder.path().to_str().unwrap();
    let mut node =
        NodePlan::new().with_sample(CONVERSATIONS, 2).env("HOLDFAST_EXPORT__URL", location).start().await;
    let sue = Agent::sign_in(&node, "sue").await;
    let report = until("the backfill", || async {
        Some(get(&sue, &format!("/v1/statistics?{}", period())).await)
            .filter(|report| report["backfilling"] == false)
    })
    .await;
    assert_eq!(
        (&report["sample"], &report["total"]["metrics"]["closed"]),
        (&true.into(), &CONVERSATIONS.into())
    );
    datasets_add_up_to_the_report(&sue, &report["total"]["metrics"]).await;
    the_history_has_contacts(&sue).await;
    invalid_requests_are_explained(&sue).await;
    only_supervisors_export_and_only_their_units(&node, &sue).await;
    the_command_line_downloads(&node, &sue).await;
    the_nightly_export_is_written(&node, folder.path()).await;

    assert!(node.stop().await.success());
    node.start_and_wait().await;
    let records = get(&sue, "/v1/records?limit=100").await;
    assert_eq!(
        records["records"].as_array().map(Vec::len),
        Some(CONVERSATIONS as usize),
        "a restart adds none"
    );
}

async fn datasets_add_up_to_the_report(sue: &Agent, total: &Value) {
    let intervals = download(sue, "intervals").await;
    let conversations = download(sue, "conversations").await;
    for name in ["started", "offered", "answered", "handled", "survey_answers", "customer_messages"] {
        assert_eq!(
            [sum(&intervals, name), sum(&conversations, name)].map(Some),
            [total[name].as_u64(); 2],
            "{name}"
        );
    }
    assert!(sum(&intervals, "busy_ms") > 0);
    assert_eq!(total["busy_time"], sum(&intervals, "busy_ms"));
    assert_eq!(conversations.len(), CONVERSATIONS as usize);

    let participants = download(sue, "participants").await;
    assert_eq!(total["handled"], participants.iter().filter(|row| row["kind"] == "assignment").count());
    assert!(participants.iter().any(|row| row["name"] == "robin"));
    assert_eq!(
        total["agent_messages"],
        sum(&download(sue, "chat_session_fact").await, "MSG_FROM_AGENTS_COUNT")
    );
    for (fact, conversation) in download(sue, "chat_session_fact").await.iter().zip(&conversations) {
        let number = |text: &String| text.parse::<i64>().expect("a number");
        let started: Timestamp = conversation["started_at"].parse().expect("a time");
        assert_eq!(fact["MEDIA_SERVER_IXN_GUID"], conversation["session"]);
        assert_eq!(number(&fact["START_TS"]), started.as_second());
        assert_eq!(number(&fact["SESSION_DURATION"]), number(&conversation["resolution_ms"]) / 1_000);
    }

    let (_, headers, body) =
        sue.request("GET", &export_path("dataset=intervals&format=parquet")).send_raw().await;
    assert_eq!(
        headers["content-disposition"],
        format!("attachment; filename=\"intervals-{}.parquet\"", history_period().0)
    );
    assert!(body.starts_with(b"PAR1") && body.ends_with(b"PAR1"));
    let (_, _, body) = sue
        .request("GET", &export_path("dataset=participants&separator=semicolon&bom=true"))
        .send_raw()
        .await;
    assert!(body.starts_with("\u{feff}local_date;zone;session;".as_bytes()));
}

async fn the_history_has_contacts(sue: &Agent) {
    let records = get(sue, "/v1/records?limit=100").await;
    let mut records = records["records"].as_array().expect("a list").iter();
    let known = records.find(|record| record["contact"]["email"].is_string()).expect("a known customer");
    let contact = get(sue, &format!("/v1/contacts/{}", known["contact_id"].as_str().expect("an id"))).await;
    assert!(
        contact.to_string().contains(known["contact"]["email"].as_str().expect("an address")),
        "{contact}"
    );
}

async fn invalid_requests_are_explained(sue: &Agent) {
    for (query, field) in [
        ("", "dataset"),
        ("dataset=everything", "dataset"),
        ("dataset=intervals&format=json", "format"),
        ("dataset=intervals&zone=Mars/Olympus", "zone"),
    ] {
        assert_eq!(error_summary(sue, &export_path(query)).await, format!("400 malformed_query {field}"));
    }
    for range in ["from=2026-03-02&to=2026-03-01", "from=2020-01-01&to=2026-03-01"] {
        let path = format!("/v1/statistics/export?dataset=intervals&{range}");
        assert_eq!(error_summary(sue, &path).await, "400 malformed_query to");
    }
}

async fn only_supervisors_export_and_only_their_units(node: &Node, sue: &Agent) {
    let url = format!("{}/v1/config", node.ops_url());
    let center = http_request("GET", &url).bearer(&sue.token).send().await.text;
    let password = center.lines().find(|line| line.starts_with("password")).expect("a password");
    let more = [("otto", "supervisor", "other"), ("ada", "admin", "demo")].map(|(name, role, unit)| {
        format!("[agent.{name}]\nnick = '{name}'\nunits = ['{unit}']\nroles = ['{role}']\n{password}\n")
    });
    let center = format!("{center}\n[unit.other]\ntitle = 'Other'\n{}", more.concat());
    http_request("PUT", &url).bearer(&sue.token).header("if-match", "1").text(center).send().await.ok_json();

    let otto = Agent::sign_in(node, "otto").await;
    for dataset in DATASETS {
        assert_eq!(download(&otto, dataset).await, Rows::new(), "{dataset}");
    }
    assert_eq!(
        error_summary(&otto, &export_path("dataset=intervals&unit=demo")).await,
        "403 not_allowed unit"
    );
    for name in ["ann", "ada"] {
        assert_eq!(
            error_summary(&Agent::sign_in(node, name).await, &export_path("dataset=intervals")).await,
            "403 not_allowed"
        );
    }
    assert_eq!(
        http_request("GET", &format!("{}{}", node.staff_url(), export_path("dataset=intervals")))
            .send()
            .await
            .status,
        401
    );
    for words in [["agent:sue", "chat_session_fact"], ["agent:ann", "refused"]] {
        let is_audit =
            |line: &str| line.contains("statistics_export") && words.iter().all(|word| line.contains(word));
        until("the audit line", || async { node.log().lines().any(is_audit).then_some(()) }).await;
    }
}

async fn the_command_line_downloads(node: &Node, sue: &Agent) {
    let export = |arguments: &[&str]| {
        let mut command = holdfast();
        command.args([
            "statistics",
            "export",
            "conversations",
            "--from",
            &history_period().0,
            "--to",
            &history_period().1,
        ]);
        command.args(["--staff", &node.staff_url()]).args(arguments);
        command.env("HOLDFAST_KEY", &sue.token).current_dir(node.scratch_dir());
        run(command)
    };
    let expected = sue.request("GET", &export_path("dataset=conversations")).send().await.text;
    assert_eq!(String::from_utf8_lossy(&export(&[]).await.stdout), expected);
    assert!(export(&["--output", "all.parquet"]).await.status.success());
    let failed = export(&["--output", "all.parquet", "--zone", "Nowhere"]).await;
    assert!(
        !failed.status.success() && String::from_utf8_lossy(&failed.stderr).contains("IANA"),
        "{failed:?}"
    );
    assert!(
        std::fs::read(node.scratch_dir().join("all.parquet")).expect("the first file").ends_with(b"PAR1")
    );
    assert!(!node.scratch_dir().join("all.parquet.partial").exists());
}

async fn the_nightly_export_is_written(node: &Node, location: &Path) {
    for dataset in DATASETS {
        let day = until("the nightly export", || async {
            let mut days =
                std::fs::read_dir(location.join(dataset)).ok()?.flatten().map(|entry| entry.path());
            days.find(|day| day.join("_SUCCESS").exists())
        })
        .await;
        assert!(day.to_string_lossy().contains(&format!("{dataset}/date=20")), "{day:?}");
        assert!(std::fs::read(day.join("part-0.parquet")).expect("a file").ends_with(b"PAR1"));
        let mode = |path: &Path| path.metadata().expect("a file").permissions();
        let default = mode(&node.scratch_dir().join("center.toml"));
        assert_eq!(mode(&day.join("part-0.parquet")), default, "analysts can read it");
    }
    until("the export's age", || async {
        let metrics = http_request("GET", &format!("{}/metrics", node.ops_url())).send().await.text;
        let age = metrics.lines().find_map(|line| line.strip_prefix("holdfast_export_age_seconds "))?;
        (age != "0").then_some(())
    })
    .await;
}

#[tokio::test]
async fn sample_data_leaves_a_store_in_use_unchanged() {
    let node = NodePlan::new().at_level_6().with_sample(5, 1).start().await;
    assert!(node.log().contains("--sample-data is ignored because the store is not empty"));
    let records =
        Agent::with_token(&node, crate::support::node::API_KEY).request("GET", "/v1/records").send().await;
    assert_eq!(records.ok_json()["records"], serde_json::json!([]));
}
