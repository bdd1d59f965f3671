//! The article search of the widget's home.

use futures_util::future::join_all;
use serde_json::{Value, json};

use super::{configuration, put, start};
use crate::support::Node;
use crate::support::http::{HttpResponse, http_request};
use crate::support::node::NodePlan;

async fn search(node: &Node, service: &str, query: &str) -> HttpResponse {
    http_request("GET", &format!("{}/v1/services/{service}/articles?{query}", node.public_url())).send().await
}

async fn found_ids(node: &Node, service: &str, query: &str) -> Vec<Value> {
    let articles = search(node, service, query).await.ok_json()["articles"].clone();
    articles.as_array().expect("a list").iter().map(|article| article["id"].clone()).collect()
}

#[tokio::test]
async fn customers_find_only_the_public_articles_of_their_service() {
    let node = start("[service.outlet]\nunit = 'demo'\nqueue = 'support'\nanswer_bot = true").await;
    put(&node, "outlet", json!({"title": "Outlet returns", "text": "No return.", "services": ["outlet"]}))
        .await;
    put(&node, "german", json!({"title": "Return", "text": "Kostenlos.", "language": "de"})).await;
    assert_eq!(found_ids(&node, "help", "q=return+an+item&language=en-GB").await, ["returns"]);
    assert!(found_ids(&node, "outlet", "q=return").await.contains(&json!("outlet")));
    assert!(found_ids(&node, "help", "q=return&language=de").await.contains(&json!("german")));
    assert!(found_ids(&node, "help", "q=SECRET").await.is_empty());
    assert!(found_ids(&node, "support", "q=return").await.is_empty(), "it has no answer bot");

    for number in 0..6 {
        put(&node, &format!("gift-{number}"), json!({"title": "Gift cards", "text": "Valid for years."}))
            .await;
    }
    assert_eq!(found_ids(&node, "help", "q=gift").await.len(), 5);
    assert_eq!(search(&node, "help", &format!("q={}", "%C3%BC".repeat(200))).await.status, 200);
    for query in [String::new(), format!("q={}", "a".repeat(201))] {
        assert_eq!(search(&node, "help", &query).await.json()["field"], "q");
    }
    assert_eq!(search(&node, "unknown", "q=return").await.status, 404);
}

#[tokio::test]
async fn a_flow_with_a_bot_that_answers_from_articles_offers_the_search() {
    let node = start(
        "[service.guided]\nunit = 'demo'\nqueue = 'support'\nflow = 'ask'\n[bot.answers]\nkind = 'knowledge'\n\
         [[flow.ask]]\nstep = 'bot'\nbot = 'answers'\n[[flow.ask]]\nstep = 'queue'\nqueue = 'support'",
    )
    .await;
    let service =
        http_request("GET", &format!("{}/v1/services/guided", node.public_url())).send().await.ok_json();
    assert_eq!(service["articles"], true);
    assert_eq!(found_ids(&node, "guided", "q=return+an+item").await, ["returns"]);
}

#[tokio::test]
async fn an_address_that_searches_too_often_can_still_start_a_chat() {
    let plan = NodePlan::new().center(&configuration("")).env("HOLDFAST_LISTEN__PROXIES", "127.0.0.1");
    let node = plan.start().await;
    let from = |address: &str, method: &str, path: &str| {
        http_request(method, &format!("{}/v1/{path}", node.public_url())).header("x-forwarded-for", address)
    };
    let search = |address| from(address, "GET", "services/help/articles?q=return").send();
    let flood = join_all((0..200).map(|_| search("192.0.2.1"))).await;
    assert!(flood.iter().any(|response| response.json()["code"] == "too_fast"));
    search("192.0.2.2").await.ok_json();
    from("192.0.2.1", "POST", "sessions").json(&json!({"service": "help"})).send().await.ok_json();
}
