//! What model servers require of a tool call. `tests/interop/outbound` checks the same requests against
//! OpenAI's SDK and llama.cpp.

use axum::response::Response;
use serde_json::{Value, json};

use super::{
    Mock, ReceivedRequest, SECRET, assert_logged_once, chat, plan, reply, service_toml, wait_for_message,
};
use crate::admin::support::admin;
use crate::support::Node;

const KEY: &str = "sk-the-key-of-the-model";
const USE_RESPONSES_ERROR: &str =
    "Function tools with reasoning_effort are not supported. Please use /v1/responses.";
const ACTIONS: &str = r#"
[action.order]
webhook = "shop"
units = ["demo"]
description = "Reads an order."
parameters = '{"type": "object", "properties": {"order": {"type": "string", "pattern": "[0-9]"}, "tags": {"type": "array"}}}'
effect = "read"
[action.hours]
webhook = "shop"
units = ["demo"]
description = "Reads the opening hours."
parameters = '{"type": "object", "additionalProperties": false, "anyOf": [{}]}'
effect = "read"
"#;

fn call_message(thought: &str) -> Value {
    let function = json!({ "name": "order", "arguments": r#"{"order":"1002"}"#, "novel": 1 });
    let call = json!({ "id": "functions.order:0", "type": "function", "function": function, "index": 0 });
    let details = json!([{ "id": "functions.order:0", "data": "c2lnbmF0dXJl" }]);
    json!({
        "role": "assistant", "content": "<think>Which?</think>One moment.", "tool_calls": [call],
        "reasoning_content": thought, "reasoning_details": details,
    })
}

fn call_items() -> [Value; 3] {
    let text = json!([{ "type": "output_text", "text": "One moment." }]);
    [
        json!({ "type": "reasoning", "id": "rs_1", "summary": [], "encrypted_content": "gAAAA" }),
        json!({ "type": "message", "id": "msg_1", "role": "assistant", "phase": "commentary", "content": text }),
        json!({ "type": "function_call", "id": "fc_1", "call_id": "call_1", "name": "order", "arguments": r#"{"order":"1002"}"# }),
    ]
}

fn completion(message: &Value) -> Response {
    reply(200, &json!({ "choices": [{ "message": message }] }))
}

/// The first part of the path is the bot's name. A thinking model thinks as many bytes as the customer says.
fn respond(request: &ReceivedRequest) -> Response {
    let body = request.json();
    let last = |list: &str| body[list].as_array().and_then(|all| all.last()).cloned().unwrap_or_default();
    let error = |text: &str| {
        reply(
            400,
            &json!({ "error": { "message": text, "type": "invalid_request_error", "param": "tools[0].name" } }),
        )
    };
    let said = |text: &Value| format!("Result: {}", text.as_str().expect("a text"));
    match request.uri.split('/').nth(1).expect("a path") {
        "shop" => Response::new(format!("packed {}", body["arguments"]["order"]).into()),
        "mute" => completion(&json!({ "content": "Hello" })),
        _ if request.uri.ends_with("/responses") && last("input")["type"] == "function_call_output" => {
            let content = json!([{ "type": "output_text", "text": said(&last("input")["output"]) }]);
            reply(
                200,
                &json!({ "status": "completed", "output": [{ "type": "message", "content": content }] }),
            )
        }
        _ if request.uri.ends_with("/responses") => {
            reply(200, &json!({ "status": "completed", "output": call_items() }))
        }
        "openai" => error(USE_RESPONSES_ERROR),
        "strict" if last("messages")["role"] == "tool" => error(&format!("No results for {KEY}, please.")),
        _ if last("messages")["role"] == "tool" => {
            completion(&json!({ "content": said(&last("messages")["content"]) }))
        }
        "numeric" => {
            let function = json!({ "name": "order", "arguments": r#"{"order": 1002}"# });
            completion(&json!({ "tool_calls": [{ "function": function }] }))
        }
        _ => {
            let bytes = last("messages")["content"].as_str().and_then(|text| text.parse().ok()).unwrap_or(2);
            completion(&call_message(&"a ".repeat(bytes / 2)))
        }
    }
}

async fn start() -> (Mock, Node) {
    let mock = Mock::start(respond).await;
    let url = &mock.url;
    let bots = ["thinking", "numeric", "openai", "responses", "strict", "mute"].map(|name| {
        format!(
            "{}[bot.{name}]\nkind = 'llm'\nurl = '{url}/{name}'\nmodel = 'm'\nprompt = 'Help.'\nkey = '{KEY}'\n\
             actions = ['order', 'hours']\nrequest = {{ reasoning_effort = 'low', max_completion_tokens = 99 }}\n",
            service_toml(name, &[&format!("bot = \"{name}\"")])
        )
    });
    let shop = format!("{ACTIONS}[webhook.shop]\nurl = '{url}/shop'\nsecret = '{SECRET}'");
    let node = plan(&[shop, bots.concat()]).start().await;
    (mock, node)
}

#[tokio::test]
async fn a_models_message_returns_to_it_whole() {
    let (mock, node) = start().await;
    let customer = chat(&node, "thinking", "40000").await;
    wait_for_message(&customer, "Result: packed").await;
    let messages = mock.wait_for_request("/thinking", 1).await.json()["messages"].take();
    assert!(messages[2] == call_message(&"a ".repeat(20_000)), "{:.600}", messages[2].to_string());
    assert_eq!(messages[3]["tool_call_id"], "functions.order:0");

    customer.send("1", "200000").await.ok_json();
    let messages = mock.wait_for_request("/thinking", 3).await.json()["messages"].take();
    let thoughts = [2, 4, 6].map(|at| messages[at]["reasoning_content"].as_str().map(str::len));
    assert_eq!(thoughts, [40_000, 1, 2_000].map(Some), "a plain reply has the field, and a huge one is cut");
    assert_ne!(messages[7]["tool_call_id"], messages[3]["tool_call_id"]);
}

#[tokio::test]
async fn a_number_in_the_place_of_a_string_is_accepted() {
    let (_mock, node) = start().await;
    assert_eq!(
        wait_for_message(&chat(&node, "numeric", "Where?").await, "Result: ").await,
        r#"packed "1002""#
    );
}

#[tokio::test]
async fn schemas_have_the_form_that_servers_accept() {
    let (mock, node) = start().await;
    chat(&node, "mute", "Hello").await;
    let tools = mock.wait_for_request("/mute", 0).await.json()["tools"].take();
    let order = json!({ "type": "string", "description": "Must match the regular expression [0-9]" });
    assert_eq!(
        [&tools[0]["function"]["parameters"]["properties"], &tools[1]["function"]["parameters"]],
        [
            &json!({ "order": order, "tags": { "type": "array", "items": {} } }),
            &json!({ "type": "object", "additionalProperties": false, "properties": {} })
        ]
    );
}

#[tokio::test]
async fn the_responses_api_is_used_if_the_url_or_the_servers_error_names_it() {
    let (mock, node) = start().await;
    for (bot, path) in [("openai", "/openai/responses"), ("responses", "/responses")] {
        assert_eq!(wait_for_message(&chat(&node, bot, "Where?").await, "Result: ").await, r#"packed "1002""#);
        let body = mock.wait_for_request(path, 1).await.json();
        assert_eq!(body["input"].as_array().unwrap()[2..5], call_items());
        assert_eq!(
            json!([body["input"][5]["call_id"], body["store"], body["reasoning"], body["max_output_tokens"]]),
            json!(["call_1", false, { "effort": "low" }, 99])
        );
        assert_eq!(json!([body["tools"][0]["name"], body["tools"][0]["strict"]]), json!(["order", false]));
    }
    assert!(mock.requests("/openai/chat").iter().all(|request| !request.body.contains("gAAAA")));
    assert_eq!(mock.requests("/responses").len(), 2);
}

#[tokio::test]
async fn a_bots_test_passes_only_if_a_tool_call_works_and_shows_the_servers_reason() {
    let (mock, node) = start().await;
    let worked = "The model called a tool, received its result, and replied: Result: The code is 4711.";
    for (bot, stage, detail) in [
        ("thinking", None, worked),
        ("openai", None, worked),
        (
            "strict",
            Some("request"),
            "HTTP 400 invalid_request_error in tools[0].name: No results for …, please.",
        ),
        ("mute", Some("response"), "invalid response: the model called no tool"),
    ] {
        let result =
            admin(&node, "POST", &format!("/v1/admin/integrations/bot/{bot}/test")).send().await.ok_json();
        assert!(
            result["stage"].as_str() == stage && result["detail"].as_str().unwrap().starts_with(detail),
            "{result}"
        );
    }
    assert_eq!(mock.wait_for_request("/mute", 0).await.json()["tools"][1]["function"]["name"], "hours");
    assert!(mock.requests("/shop").is_empty());
    assert_logged_once(&node, &chat(&node, "strict", "Where?").await, &["in tools[0].name"]).await;
    assert!(!node.log().contains("No results"));
}
