//! The external systems that a release's `secrets.json` refers to as `{receiver}`.

use axum::body::Bytes;
use axum::http::StatusCode;
use axum::routing::post;
use serde_json::{Value, json};

/// `/ok`, `/rejecting` and `/failing` receive actions. Any other path accepts a delivery.
pub fn routes() -> axum::Router {
    axum::Router::new()
        .route("/embeddings", post(embeddings))
        .route("/bot", post(bot))
        .route("/ok", post(|_body: Bytes| async { r#"{"done":true}"# }))
        .route("/rejecting", post(|_body: Bytes| async { (StatusCode::CONFLICT, "Already shipped") }))
        .route("/failing", post(|_body: Bytes| async { StatusCode::INTERNAL_SERVER_ERROR }))
        .fallback(|_body: Bytes| async {})
}

/// A mock embedding model with two vectors: one for texts about money, and one for all other texts.
async fn embeddings(body: String) -> String {
    let request: Value = serde_json::from_str(&body).expect("JSON");
    let embed = |text: &Value| {
        let is_money = ["refund", "money"].iter().any(|word| text.to_string().contains(*word));
        json!({"embedding": [u8::from(is_money), u8::from(!is_money)]})
    };
    let data: Vec<Value> = request["input"].as_array().expect("texts").iter().map(embed).collect();
    json!({"data": data}).to_string()
}

/// A webhook bot that proposes an action for the message "Please ACTION AMOUNT", and is otherwise silent.
async fn bot(body: String) -> String {
    let turn: Value = serde_json::from_str(&body).expect("JSON");
    let words: Vec<&str> = turn["event"]["text"].as_str().unwrap_or_default().split(' ').collect();
    let ["Please", action, amount] = words[..] else { return "{}".to_owned() };
    let arguments = json!({"amount": amount.parse::<u32>().ok()});
    json!({"acts": [{"action": action, "arguments": arguments}]}).to_string()
}
