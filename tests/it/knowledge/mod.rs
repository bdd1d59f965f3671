//! Articles, the answer bot and agent assist, with scripted models.

mod abandoned;
mod articles;
mod assist;
mod audience;
mod bot;
mod embeddings;
mod public;

use axum::response::Response;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};

use crate::admin::support::admin;
use crate::api::outbound::{ReceivedRequest, reply};
use crate::support::http::HttpResponse;
use crate::support::node::{NodePlan, center};
use crate::support::wait::until;
use crate::support::{Customer, Node};

const QUESTION: &str = "How do I return an item?";
const RETURNS: &str = "Return any item within 30 days at https://shop.example/returns today.";

/// The service `help` with the bot and assist, followed by `more` of its keys and further tables.
fn configuration(more: &str) -> String {
    format!(
        "{}\n[unit.other]\ntitle = 'Other'\n[service.help]\nunit = 'demo'\nqueue = 'support'\nanswer_bot = true\n\
         assist = true\n{more}\n",
        center()
    )
}

fn model_toml(name: &str, url: &str) -> String {
    format!("[model.{name}]\nurl = '{url}/v1'\nmodel = '{name}'\n")
}

/// A node with articles. No customer and no chat model may get a text with `SECRET`.
async fn start(more: &str) -> Node {
    let node = NodePlan::new().center(&configuration(more)).start().await;
    let articles = json!([
        {"id": "returns", "title": "Returns", "text": RETURNS, "url": "https://shop.example/r", "questions": [QUESTION]},
        {"id": "shipping", "title": "Shipping", "text": "Delivery costs 5 euros."},
        {"id": "internal", "title": "SECRET rule", "text": "SECRET", "internal": true, "questions": [QUESTION]},
        {"id": "foreign", "title": "SECRET unit", "text": "SECRET", "units": ["other"], "questions": [QUESTION]},
    ]);
    import(&node, &import_body(&[("articles.json", &articles.to_string())], false)).await.ok_json();
    node
}

async fn reconfigure(node: &Node, more: &str) {
    let version = node.ops_request("GET", "/v1/config").send().await.etag;
    node.ops_request("PUT", "/v1/config")
        .header("if-match", &version)
        .text(configuration(more))
        .send()
        .await
        .ok_json();
}

fn import_body(all: &[(&str, &str)], prune: bool) -> Value {
    let files: Vec<_> =
        all.iter().map(|(name, text)| json!({"name": name, "content": STANDARD.encode(text)})).collect();
    json!({"files": files, "prune": prune})
}

async fn import(node: &Node, body: &Value) -> HttpResponse {
    admin(node, "POST", "/v1/knowledge/import").header("if-match", "*").json(body).send().await
}

async fn put(node: &Node, id: &str, article: Value) {
    let path = format!("/v1/knowledge/articles/{id}");
    admin(node, "PUT", &path).header("if-match", "*").json(&article).send().await.ok_json();
}

async fn list(node: &Node) -> Value {
    admin(node, "GET", "/v1/knowledge/articles").send().await.ok_json()
}

async fn chat(node: &Node, text: &str) -> Customer {
    Customer::create_with(node, &json!({"service": "help", "nick": "Cleo", "text": text})).await
}

async fn post(node: &Node, customer: &Customer, resource: &str, body: Value) -> HttpResponse {
    admin(node, "POST", &format!("/v1/sessions/{}/{resource}", customer.session)).json(&body).send().await
}

/// Waits for a message with this text in it, and returns its event.
async fn await_text(customer: &Customer, part: &str) -> Value {
    until(part, || async {
        let has_it = |event: &Value| event["text"].as_str().is_some_and(|text| text.contains(part));
        customer.events().await.into_iter().rfind(has_it)
    })
    .await
}

async fn everything_seen(customer: &Customer) -> String {
    Value::from(customer.events().await).to_string()
}

fn completion(text: &str) -> Response {
    reply(200, &json!({"choices": [{"message": {"content": text}}], "usage": {"prompt_tokens": 7}}))
}

fn last_message(request: &ReceivedRequest) -> String {
    let body = request.json();
    let last = body["messages"].as_array().and_then(|messages| messages.last()).expect("a message");
    last["content"].as_str().expect("a text").to_owned()
}

/// A server that never responds, and its URL.
async fn hung_server() -> (tokio::net::TcpListener, String) {
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.expect("a port");
    let url = format!("http://{}", listener.local_addr().expect("an address"));
    (listener, url)
}
