//! Actions of an MCP server that misbehaves. `tests/interop/outbound/check_mcp.py` uses real servers.

use axum::response::{IntoResponse as _, Redirect, Response};
use serde_json::{Value, json};

use super::{Mock, ReceivedRequest, plan, reply};
use crate::support::node::center;
use crate::support::wait::until;
use crate::support::{Agent, Customer, Shell};

fn stream(events: &str) -> Response {
    ([("content-type", "text/event-stream"), ("mcp-session-id", "s1")], events.to_owned()).into_response()
}

/// At `/old` it has only the earlier revision. The tool's argument `then` chooses the response.
fn respond(request: &ReceivedRequest) -> Response {
    let body: Value = serde_json::from_str(&request.body).unwrap_or_default();
    let result =
        |result: Value| stream(&format!("data: {}\n\n", json!({ "id": body["id"], "result": result })));
    let error =
        |status, id: &Value, code: i32| reply(status, &json!({ "id": id, "error": { "code": code } }));
    match body["method"].as_str().unwrap_or_default() {
        _ if request.uri == "/moved" => Redirect::temporary("/new").into_response(),
        "server/discover" if request.uri == "/old" => reply(400, &json!({ "error": { "code": -32000 } })),
        "server/discover" => result(json!({ "supportedVersions": ["2026-07-28"] })),
        "initialize" => result(json!({ "protocolVersion": "2025-11-25" })),
        "tools/list" => {
            let properties =
                json!({ "host": { "pattern": "^(?=.{1,253}$)[a-z]+$" }, "pattern": { "pattern": "^a$" } });
            result(
                json!({ "tools": [{ "name": "ping", "inputSchema": { "type": "object", "properties": properties } }] }),
            )
        }
        "tools/call" => match body["params"]["arguments"]["then"].as_str().unwrap_or_default() {
            "ok" => result(
                json!({ "content": [{ "type": "text", "text": "done" }], "structuredContent": { "id": 7 } }),
            ),
            "error" => result(json!({ "content": [], "isError": true })),
            "input" => result(json!({ "resultType": "input_required" })),
            "denied" => reply(401, &json!({})),
            "unread" => error(400, &Value::Null, -32700),
            "crash" => error(200, &body["id"], -32603),
            "malformed" => error(200, &body["id"], -32602),
            "raised" => error(404, &body["id"], -32601),
            _ => stream("id: 1\nretry: 10\ndata:\n\n"),
        },
        _ => reply(202, &json!({})),
    }
}

#[tokio::test]
async fn a_write_is_called_once_whatever_the_server_does() {
    let mock = Mock::start(respond).await;
    let tables = ["new", "old"].map(|name| {
        format!(
            "[mcp.{name}]\nurl = '{}/{name}'\nkey = 'k3y'\n[action.{name}]\nmcp = '{name}'\ntool = 'pay'\n\
             units = ['demo']\ndescription = 'Pays.'\nparameters = '{{\"type\": \"object\", \"properties\": {{\"then\": {{}}}}}}'\n",
            mock.url
        )
    });
    let node = plan(&tables).start().await;
    let sue = Agent::sign_in(&node, "sue").await;
    let unknown = ["error", "input", "crash", "malformed", "raised", "break"].map(|then| (then, "unknown"));
    for (then, outcome) in
        [("ok", "ok"), ("denied", "refused"), ("unread", "refused")].into_iter().chain(unknown)
    {
        for name in ["new", "old"] {
            let path = format!("/v1/sessions/{}", Customer::create(&node, "support").await.session);
            let run = json!({ "action": name, "arguments": { "then": then } });
            sue.request("POST", &format!("{path}/actions")).json(&run).send().await.ok_json();
            let ended = until("the outcome", || async {
                let transcript = sue.request("GET", &format!("{path}/transcript")).send().await.ok_json();
                transcript["events"].as_array()?.iter().find(|event| event["step"] == "ended").cloned()
            });
            let ended = ended.await;
            assert_eq!(ended["outcome"], outcome, "{name}: {then}");
            assert!(then != "ok" || ended["result"] == "done\n{\"id\":7}", "{ended}");
        }
    }
    for (path, revision, session) in [("/new", "2026-07-28", ""), ("/old", "2025-11-25", "s1")] {
        let calls: Vec<_> =
            mock.requests(path).into_iter().filter(|it| it.body.contains("tools/call")).collect();
        assert_eq!(calls.len(), 9);
        let headers =
            ["authorization", "mcp-protocol-version", "mcp-session-id"].map(|it| calls[0].header(it));
        assert_eq!(headers, ["Bearer k3y", revision, session]);
        assert!(calls[0].json()["params"]["_meta"]["holdfast/action-id"].is_string());
    }
}

fn shell_with_mcp(url: &str) -> Shell {
    let desk = Shell::new();
    let text = format!("{}\n[mcp.shop]\nurl = '{url}'\nkey = 'k3y'\n", center());
    std::fs::write(desk.folder().join("center.toml"), text).expect("written");
    desk
}

#[tokio::test]
async fn a_redirect_is_followed_only_on_the_same_origin() {
    let mock = Mock::start(respond).await;
    shell_with_mcp(&format!("{}/moved", mock.url))
        .run("holdfast mcp tools shop | grep -F '[action.ping]'")
        .await;
    assert_eq!([mock.requests("/moved").len(), mock.requests("/new").len()], [1, 2]);
    let target = format!("{}/old", mock.url);
    let elsewhere = Mock::start(move |_| Redirect::temporary(&target).into_response()).await;
    shell_with_mcp(&elsewhere.url)
        .run("(holdfast mcp tools shop || true) 2>&1 | grep 'to another origin'")
        .await;
    assert!(mock.requests("/old").is_empty());
}

#[tokio::test]
async fn the_printed_tables_are_valid_although_a_pattern_has_a_lookahead() {
    let mock = Mock::start(respond).await;
    let commands = r#"holdfast mcp tools shop > tools.toml
        grep '^# Omitted.*253' tools.toml
        grep -F '"pattern":{"pattern":"^a$"}' tools.toml
        sed 's/^units = .*/units = ["demo"]/' tools.toml >> center.toml
        holdfast config check center.toml"#;
    shell_with_mcp(&format!("{}/new", mock.url)).run(commands).await;
}
