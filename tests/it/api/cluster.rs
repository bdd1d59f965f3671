//! The cluster routes and commands on a node that is not in a cluster.

use axum::routing::get;
use axum::{Json, Router};
use serde_json::json;

use super::super::support::http::http_request;
use super::super::support::{Agent, Node};

const CHANGE_ACTIONS: [&str; 4] = ["promote", "drain", "undrain", "remove"];

#[tokio::test]
async fn an_embedded_node_reports_that_it_has_no_cluster() {
    let node = Node::start().await;
    let status = node.ops_request("GET", "/cluster.json").send().await;
    assert_eq!((status.status, status.error_code().as_str()), (409, "no_cluster"), "{}", status.text);
    for change in CHANGE_ACTIONS {
        let path = format!("/cluster/{change}");
        let response = node.ops_request("POST", &path).text("{\"node\":\"n1\"}").send().await;
        assert_eq!(
            (response.status, response.error_code().as_str()),
            (409, "no_cluster"),
            "{}",
            response.text
        );
    }
    let output = node.run_cli(&["cluster", "status"]).await;
    assert_eq!(output.status.code(), Some(1));
    assert!(String::from_utf8_lossy(&output.stderr).contains("not a cluster member"), "{output:?}");
    let drain = node.run_cli(&["cluster", "drain", "n1"]).await;
    assert_eq!(drain.status.code(), Some(1));
    assert!(String::from_utf8_lossy(&drain.stderr).contains("not a cluster member"), "{drain:?}");
}

#[tokio::test]
async fn status_names_the_firing_alerts_even_without_a_report() {
    let node = Node::start().await;
    let alerts = [
        ("HoldfastWatchdog", "firing"),
        ("HoldfastStoreFull", "firing"),
        ("HoldfastNotReady", "pending"),
        ("Other", "firing"),
    ];
    let alerts = alerts.map(|(name, state)| json!({"labels": {"alertname": name}, "state": state}));
    let body = json!({"data": {"alerts": alerts}});
    let routes: Router =
        Router::new().route("/api/v1/alerts", get(move || std::future::ready(Json(body.clone()))));
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("http://{}", listener.local_addr().unwrap());
    let arguments = ["cluster", "status", "--prometheus", url.as_str()];
    let output = tokio::select! {
        output = node.run_cli(&arguments) => output,
        ended = axum::serve(listener, routes).into_future() => panic!("{ended:?}"),
    };
    let text = String::from_utf8_lossy(&output.stderr);
    assert!(text.contains("alerts: 1 firing") && text.contains("HoldfastStoreFull"), "{text}");
}

#[tokio::test]
async fn the_cluster_routes_require_an_admin() {
    let node = Node::start().await;
    let ann = Agent::sign_in(&node, "ann").await;
    let status = format!("{}/cluster.json", node.ops_url());
    assert_eq!(http_request("GET", &status).send().await.status, 401);
    assert_eq!(http_request("GET", &status).bearer(&ann.token).send().await.status, 403);
    for change in CHANGE_ACTIONS {
        let url = format!("{}/cluster/{change}", node.ops_url());
        let body = "{\"node\":\"n1\"}";
        assert_eq!(http_request("POST", &url).text(body).send().await.status, 401);
        assert_eq!(http_request("POST", &url).bearer(&ann.token).text(body).send().await.status, 403);
    }
}

#[tokio::test]
async fn the_cluster_page_and_its_assets_need_no_authentication() {
    let node = Node::start().await;
    let page = http_request("GET", &format!("{}/cluster", node.ops_url())).send().await;
    assert_eq!((page.status, page.content_type.as_str()), (200, "text/html; charset=utf-8"));
    for asset in ["cluster.js", "cluster.css", "style.css"] {
        assert_eq!(
            http_request("GET", &format!("{}/assets/{asset}", node.ops_url())).send().await.status,
            200,
            "{asset}"
        );
    }
}
