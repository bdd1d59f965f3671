//! Reports, drill-down and the board's totals.

mod errors;
mod scene;
mod zones;

use serde_json::{Value, json};

use self::scene::Scene;
use super::support::{column, error_summary, get, period_around_now, report};
use crate::support::Agent;
use crate::support::node::API_KEY;

/// All checks share one node, because each wait for the statistics takes seconds.
#[tokio::test]
async fn conversations_are_reported_to_those_who_may_see_them() {
    let scene = Scene::set_up().await;
    queues_have_their_figures(&scene).await;
    dimensions_combine(&scene).await;
    files_match_the_json(&scene).await;
    figures_open_their_conversations(&scene).await;
    agents_see_only_their_own_figures(&scene).await;
    other_units_and_roles_see_nothing(&scene).await;
    the_catalog_describes_every_figure(&scene).await;
    the_board_has_todays_totals(&scene).await;
    errors::invalid_queries_are_explained(&scene.supervisor).await;
}

/// The named metrics of a row or a total.
fn metrics(figures: &Value, names: &str) -> Value {
    names.split(' ').map(|name| figures["metrics"].get(name).expect(name).clone()).collect()
}

async fn drill_down(caller: &Agent, query: &str) -> Value {
    get(caller, &format!("/v1/statistics/conversations?{}&{query}", period_around_now())).await
}

async fn queues_have_their_figures(scene: &Scene) {
    let by_queue = report(&scene.supervisor, "of=queue").await;
    assert_eq!(column(&by_queue["rows"], "/id"), json!(["claims"]));
    let row = &by_queue["rows"][0];
    assert_eq!(row["name"], "Claims desk");
    assert_eq!([&row["service_level_ms"], &row["service_level_target"]], [600_000, 90]);
    assert_eq!(metrics(row, "offered answered abandoned short_abandoned handled"), json!([3, 2, 1, 1, 2]));
    assert_eq!(metrics(row, "service_level abandon_rate csat"), json!([1.0, 0.0, null]));
    assert_eq!(row["metrics"], by_queue["total"]["metrics"]);
    assert_eq!((&by_queue["zone"], &by_queue["sample"]), (&json!(scene.zone), &json!(false)));
    assert!(by_queue["as_of"].is_string() && by_queue["definition_version"].is_u64(), "{by_queue}");

    let by_day = report(&scene.supervisor, "step=day&metrics=started,dispositions").await;
    assert_eq!(by_day["rows"].as_array().map(Vec::len), Some(3));
    let dispositions = json!({"dispositions": {"none": 1, "solved": 2}});
    assert_eq!(by_day["total"], json!({"metrics": {"started": 3}, "breakdowns": dispositions}));

    let heat_map = report(&scene.supervisor, "step=weekday_hour&metrics=offered").await;
    assert_eq!([&heat_map["rows"][167]["weekday"], &heat_map["rows"][167]["hour"]], [7, 23]);
    let other_threshold = report(&scene.supervisor, "of=queue&service_level=300&time=business").await;
    let row = &other_threshold["rows"][0];
    assert_eq!([&row["service_level_ms"], &row["metrics"]["answered_in_time"]], [300_000, 2]);
}

async fn dimensions_combine(scene: &Scene) {
    let by_agent = report(&scene.supervisor, "of=agent&queue=Claims").await;
    assert_eq!(column(&by_agent["rows"], "/name"), json!(["TIA", "TOM"]));
    assert_eq!(column(&by_agent["rows"], "/metrics/acceptance_rate"), json!([0.5, 1.0]));
    assert_eq!(report(&scene.supervisor, "of=agent&queue=former").await["rows"], json!([]));
    assert_eq!(column(&report(&scene.supervisor, "of=channel").await["rows"], "/id"), json!(["web"]));

    let by_tag = report(&scene.supervisor, "of=tag").await;
    assert_eq!(column(&by_tag["rows"], "/id"), json!(["damaged", "late"]));
    assert_eq!(column(&by_tag["rows"], "/metrics/closed"), json!([2, 1]));
    assert_eq!(by_tag["total"]["metrics"]["closed"], 2);
    for both in ["tag=damaged&tag=late", "tag=late,damaged"] {
        let by_agent = report(&scene.supervisor, &format!("of=agent&{both}")).await;
        assert_eq!(column(&by_agent["rows"], "/id"), json!(["tia"]));
    }
    assert_eq!(report(&scene.supervisor, "missed_deadline=none").await["total"]["metrics"]["closed"], 3);
}

async fn files_match_the_json(scene: &Scene) {
    let query = "of=queue&metrics=answered,asa,csat,dispositions";
    let json = report(&scene.supervisor, query).await;
    let path = format!("/v1/statistics?{}&{query}", period_around_now());
    let csv = scene.supervisor.request("GET", &format!("{path}&format=csv&separator=semicolon")).send().await;
    assert_eq!(csv.content_type, "text/csv; charset=utf-8");
    let lines: Vec<Vec<&str>> = csv.text.lines().map(|line| line.split(';').collect()).collect();
    let cell = |name: &str| lines[1][lines[0].iter().position(|header| *header == name).expect(name)];
    assert_eq!(lines.len(), 2);
    assert_eq!(["queue", "answered", "csat", "dispositions_solved"].map(cell), ["claims", "2", "", "2"]);
    assert_eq!(cell("asa").parse().ok(), json["rows"][0]["metrics"]["asa"].as_f64());
    assert_eq!(cell("zone"), scene.zone);

    let (status, headers, body) =
        scene.supervisor.request("GET", &format!("{path}&format=parquet")).send_raw().await;
    assert_eq!(status, 200);
    assert_eq!(headers["content-disposition"], "attachment; filename=\"report.parquet\"");
    assert!(body.starts_with(b"PAR1") && body.ends_with(b"PAR1"));
}

async fn figures_open_their_conversations(scene: &Scene) {
    let sessions = |page: &Value| column(&page["conversations"], "/record/session");
    let abandoned = drill_down(&scene.supervisor, "metric=abandoned&of=queue&id=claims").await;
    assert_eq!(sessions(&abandoned), json!([scene.abandoned_session]));
    assert_eq!((&abandoned["cursor"], &abandoned["erased"]), (&Value::Null, &json!(0)));
    let undecided = drill_down(&scene.supervisor, "metric=dispositions&part=none").await;
    assert_eq!(sessions(&undecided), json!([scene.abandoned_session]));

    let first = drill_down(&scene.supervisor, "metric=asa&limit=1").await;
    let cursor = first["cursor"].as_str().expect("a second page");
    let second = drill_down(&scene.supervisor, &format!("metric=asa&limit=1&cursor={cursor}")).await;
    assert_eq!(second["cursor"], Value::Null);
    let both = [&first["conversations"][0], &second["conversations"][0]];
    assert_ne!(both[0]["record"]["session"], both[1]["record"]["session"]);
    let waited: f64 = both.iter().filter_map(|each| each["numerator"].as_f64()).sum();
    assert_eq!(report(&scene.supervisor, "metrics=asa").await["total"]["metrics"]["asa"], waited / 2.0);
}

async fn agents_see_only_their_own_figures(scene: &Scene) {
    let tia = &scene.tia;
    assert_eq!(column(&report(tia, "of=agent").await["rows"], "/id"), json!(["tia"]));
    for query in ["", "of=queue", "of=unit", "of=tag", "of=agent&id=tia", "agent=TIA"] {
        assert_eq!(report(tia, query).await["total"]["metrics"]["handled"], 1, "{query}");
    }
    for query in ["agent=tom", "agent=tia&agent=tom", "of=agent&id=tom"] {
        for route in ["/v1/statistics?", "/v1/statistics/conversations?metric=handled&"] {
            assert_eq!(
                error_summary(tia, &format!("{route}{}&{query}", period_around_now())).await,
                "403 not_allowed agent"
            );
        }
    }
    // The offer that she declined counts for her, but the conversation is not hers to open.
    let offers = drill_down(tia, "metric=acceptance_rate").await;
    assert_eq!(column(&offers["conversations"], "/record/session"), json!([scene.served_by_tia]));
    assert_eq!(offers["hidden"], 1);
    assert_eq!(get(tia, "/v1/board").await.get("today"), None);
}

async fn other_units_and_roles_see_nothing(scene: &Scene) {
    let outsider = Agent::sign_in(&scene.node, "otto").await;
    assert_eq!(report(&outsider, "").await["total"]["metrics"]["started"], 0);
    for query in ["of=queue&id=claims", "of=agent&id=tia", "of=tag", "of=agent&queue=claims"] {
        assert_eq!(report(&outsider, query).await["rows"], json!([]), "{query}");
    }
    let page = drill_down(&outsider, "metric=started").await;
    assert_eq!(page, json!({"conversations": [], "erased": 0, "hidden": 0, "cursor": null}));
    let claims = format!("/v1/statistics?{}&unit=claims", period_around_now());
    assert_eq!(error_summary(&outsider, &claims).await, "403 not_allowed unit");

    let key = Agent::with_token(&scene.node, API_KEY);
    assert_eq!(report(&key, "").await["total"]["metrics"]["started"], 4);
    assert_eq!(report(&key, "unit=demo").await["total"]["metrics"]["started"], 1);

    let admin = Agent::sign_in(&scene.node, "tad").await;
    let stranger = Agent::with_token(&scene.node, "wrong");
    for route in ["?", "/metrics?", "/conversations?metric=started&"] {
        let path = format!("/v1/statistics{route}{}", period_around_now());
        assert_eq!(error_summary(&admin, &path).await, "403 not_allowed");
        assert_eq!(stranger.request("GET", &path).send().await.status, 401);
    }
}

async fn the_catalog_describes_every_figure(scene: &Scene) {
    let catalog = get(&scene.tia, "/v1/statistics/metrics").await;
    assert_eq!(catalog["zone"], scene.zone);
    let total = report(&scene.supervisor, "").await["total"].take();
    for kind in ["metrics", "breakdowns"] {
        let described = catalog[kind].as_array().expect("a list");
        assert_eq!(Some(described.len()), total[kind].as_object().map(serde_json::Map::len));
        for entry in described {
            let name = entry["name"].as_str().expect("a name");
            assert!(total[kind].get(name).is_some(), "{name}");
            let path = format!("/v1/statistics/conversations?{}&metric={name}&limit=1", period_around_now());
            let status = scene.supervisor.request("GET", &path).send().await.status;
            assert_eq!(status, if entry["drill_down"] == true { 200 } else { 400 }, "{name}");
        }
    }
}

async fn the_board_has_todays_totals(scene: &Scene) {
    let mut socket = scene.supervisor.socket().await.expect("a socket");
    assert!(socket.send(&json!({"op": "follow", "what": "board"})).await);
    let today = socket.find(|frame| frame["board"].get("today").cloned()).await;
    assert_eq!((&today["zone"], column(&today["queues"], "/queue")), (&json!(scene.zone), json!(["claims"])));
    let row = &today["queues"][0];
    let counts = ["offered", "answered", "abandoned", "answered_in_time", "service_level_base"];
    assert_eq!(counts.map(|name| &row[name]), [3, 2, 1, 2, 2]);
    assert_eq!(row["asa"], report(&scene.supervisor, "metrics=asa").await["total"]["metrics"]["asa"]);
    assert_eq!(get(&scene.supervisor, "/v1/board").await["today"]["queues"], today["queues"]);
    let outsider = Agent::sign_in(&scene.node, "otto").await;
    assert_eq!(get(&outsider, "/v1/board").await["today"]["queues"], json!([]));
}
