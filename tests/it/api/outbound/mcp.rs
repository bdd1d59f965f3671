//! Actions of an MCP server that misbehaves. `tests/interop/outbound/check_mcp.py` uses real servers.

use axum::response::{IntoResponse as _, Response};
use serde_json::{Value, json};

use super::{Mock, Received, plan, reply};
use crate::support::wait::until;
use crate::support::{Agent, Customer};

fn stream(events: &str) -> Response {
    ([("content-type", "text/event-stream"), ("mcp-session-id", "s1")], events.to_owned()).into_response()
}

/// At `/old` it has only the earlier revision. The tool's argument `then` chooses the response.
fn server(request: &Received) -> Response {
    let body: Value = serde_json::from_str(&request.body).unwrap_or_default();
    let result =
        |result: Value| stream(&format!("data: {}\n\n", json!({ "id": body["id"], "result": result })));
    match body["method"].as_str().unwrap_or_default() {
        "server/discover" if request.uri == "/old" => reply(400, &json!({ "error": { "code": -32000 } })),
        "server/discover" => result(json!({ "supportedVersions": ["2026-07-28"] })),
        "initialize" => result(json!({ "protocolVersion": "2025-11-25" })),
        "tools/call" => match body["params"]["arguments"]["then"].as_str().unwrap_or_default() {
            "ok" => result(json!({ "content": [{ "type": "text", "text": "done" }] })),
            "error" => result(json!({ "content": [], "isError": true })),
            "input" => result(json!({ "resultType": "input_required" })),
            "denied" => reply(401, &json!({})),
            "crash" => reply(200, &json!({ "id": body["id"], "error": { "code": -32603 } })),
            _ => stream("id: 1\nretry: 10\ndata:\n\n"),
        },
        _ => reply(202, &json!({})),
    }
}

#[tokio::test]
async fn a_write_is_called_once_whatever_the_server_does() {
    let mock = Mock::start(server).await;
    let tables = ["new", "old"].map(|name| {
        format!(
            "[mcp.{name}]\nurl = '{}/{name}'\nkey = 'k3y'\n[action.{name}]\nmcp = '{name}'\ntool = 'pay'\n\
             units = ['demo']\ndescription = 'Pays.'\nparameters = '{{\"type\": \"object\", \"properties\": {{\"then\": {{}}}}}}'\n",
            mock.url
        )
    });
    let node = plan(&tables).start().await;
    let sue = Agent::sign_in(&node, "sue").await;
    let cases = [("ok", "ok"), ("error", "refused"), ("input", "refused"), ("denied", "refused")];
    for (then, outcome) in cases.into_iter().chain([("crash", "unknown"), ("break", "unknown")]) {
        for name in ["new", "old"] {
            let path = format!("/v1/sessions/{}", Customer::create(&node, "support").await.session);
            let run = json!({ "action": name, "arguments": { "then": then } });
            sue.ask("POST", &format!("{path}/actions")).json(&run).send().await.good();
            let ended = until("the outcome", || async {
                let transcript = sue.ask("GET", &format!("{path}/transcript")).send().await.good();
                transcript["events"].as_array()?.iter().find(|event| event["step"] == "ended").cloned()
            });
            assert_eq!(ended.await["outcome"], outcome, "{name}: {then}");
        }
    }
    for (path, revision, session) in [("/new", "2026-07-28", ""), ("/old", "2025-11-25", "s1")] {
        let calls: Vec<_> =
            mock.requests(path).into_iter().filter(|it| it.body.contains("tools/call")).collect();
        assert_eq!(calls.len(), 6);
        let headers =
            ["authorization", "mcp-protocol-version", "mcp-session-id"].map(|it| calls[0].header(it));
        assert_eq!(headers, ["Bearer k3y", revision, session]);
        assert!(calls[0].json()["params"]["_meta"]["holdfast/action-id"].is_string());
    }
}
