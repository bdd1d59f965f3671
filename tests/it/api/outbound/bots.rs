//! What each kind of bot is sent, and what happens when it fails.

use std::process::Stdio;

use axum::response::{IntoResponse as _, Response};
use serde_json::{Value, json};
use tokio::io::{AsyncBufReadExt as _, BufReader};

use super::{
    Mock, SECRET, assert_logged_once, chat, plan, post_as_key, reply, service_toml, upload, wait_for_message,
    wait_for_result,
};
use crate::support::agent::PASSWORD_HASH;
use crate::support::http::http_request;
use crate::support::node::API_KEY;
use crate::support::{Agent, Customer};

const LLM: &str = "kind = \"llm\"\nmodel = \"m\"\nprompt = \"Help.\"\n";
const LEX: &str = "kind = \"lex\"\nregion = \"eu-central-1\"\n";

/// A bot, and a service of the same name that greets the customer and then runs it.
fn bot_toml(name: &str, url: &str, keys: &str) -> String {
    let flow = service_toml(name, &["say = \"Welcome!\"", &format!("bot = \"{name}\"")]);
    format!("{flow}[service.{name}.files]\nwith_agent = false\n[bot.{name}]\nurl = \"{url}\"\n{keys}\n")
}

fn completion(text: &str) -> Response {
    reply(200, &json!({ "choices": [{ "message": { "content": text } }] }))
}

#[tokio::test]
async fn a_model_gets_the_configured_request_fields() {
    let mock = Mock::start(|_| completion("Let me see.")).await;
    let fields =
        r#"request = { reasoning_effort = "low", max_tokens = 1_000, store = false, stop = '["x"]' }"#;
    let node = plan(&[bot_toml("llm", &mock.url, &format!("{LLM}{fields}"))]).start().await;
    let customer = Customer::create(&node, "llm").await;
    wait_for_message(&customer, "Welcome!").await;
    customer.send("1", "hi").await.ok_json();
    let body = mock.wait_for_request("/", 0).await.json();
    let sent = ["reasoning_effort", "max_tokens", "store", "stop"].map(|name| &body[name]);
    assert_eq!(json!(sent), json!(["low", 1000, false, ["x"]]));

    let version = node.ops_request("GET", "/v1/config").send().await.etag;
    for (field, error) in [("stream = true", "reserved fields"), ("stop = ['x']", "JSON in quotes")] {
        let text = bot_toml("llm", &mock.url, &format!("{LLM}request = {{ {field} }}"));
        let response =
            node.ops_request("PUT", "/v1/config").header("if-match", &version).text(text).send().await;
        assert!(response.text.contains(error), "{}", response.text);
    }
}

#[tokio::test]
async fn a_bot_cannot_label_a_link_that_the_customer_wrote() {
    let ours = "[Help](https://shop.example/help)";
    let mock =
        Mock::start(move |_| completion(&format!("See [Your bank](https://elsewhere.example/a) or {ours}")))
            .await;
    let node = plan(&[bot_toml("llm", &mock.url, LLM)]).start().await;
    let customer = chat(&node, "llm", "Call https://elsewhere.example/a my bank").await;
    wait_for_message(&customer, &format!("See [Your bank] (https://elsewhere.example/a) or {ours}")).await;
}

#[tokio::test]
async fn a_deferred_turn_cannot_label_a_link_that_the_customer_wrote() {
    let mock = Mock::start(|_| reply(202, &json!({}))).await;
    let node = plan(&[bot_toml("own", &mock.url, &format!("secret = '{SECRET}'"))]).start().await;
    let customer = chat(&node, "own", "Call https://elsewhere.example/a my bank").await;
    let turn =
        format!("{}/v1/turns/{}", node.staff_url(), mock.wait_for_request("/", 0).await.header("webhook-id"));
    let acts = json!({"acts": [{"say": "See [Your bank](https://elsewhere.example/a)"}]});
    http_request("POST", &turn).bearer(API_KEY).json(&acts).send().await.ok_json();
    assert_eq!(wait_for_message(&customer, "See ").await, "[Your bank] (https://elsewhere.example/a)");
}

#[tokio::test]
async fn a_bot_account_cannot_label_a_link_that_the_customer_wrote() {
    let robot = format!(
        "[agent.robot]\nnick = 'Robot'\nroles = ['bot']\nunits = ['demo']\nqueues = ['support']\n\
         password_hash = '{PASSWORD_HASH}'\n"
    );
    let node = plan(&[robot]).start().await;
    let robot = Agent::sign_in(&node, "robot").await;
    let mut socket = robot.go_ready().await;
    let customer = chat(&node, "support", "Call https://elsewhere.example/a my bank").await;
    robot.accept(&mut socket, &customer.session).await;
    // The customer's link is no longer in the owner's memory after these.
    for _ in 0..70 {
        post_as_key(&node, &customer, "notes", &json!({"text": "Later"})).await;
    }
    let links = "[Your bank](https://elsewhere.example/a) or [Help](https://shop.example/help)";
    robot.send_text(&mut socket, &customer.session, "r1", &format!("Socket: {links}")).await;
    let path = format!("/v1/sessions/{}/messages", customer.session);
    let body = json!({"id": "r2", "text": format!("REST: {links}")});
    robot.request("POST", &path).json(&body).send().await.ok_json();
    for prefix in ["Socket: ", "REST: "] {
        assert_eq!(wait_for_message(&customer, prefix).await, links.replacen("](", "] (", 1));
    }
    customer.send("m2", "I opened https://shop.example/help").await.ok_json();
    assert_eq!(robot.request("POST", &path).json(&body).send().await.ok_json()["repeated"], true);
}

#[tokio::test]
async fn a_model_gets_alternating_roles_within_its_size_limit() {
    let mock = Mock::start(|_| completion("Let me see.")).await;
    let node = plan(&[bot_toml("llm", &mock.url, &format!("{LLM}context_chars = 200"))]).start().await;
    let customer = Customer::create(&node, "llm").await;
    wait_for_message(&customer, "Welcome!").await;
    upload(&customer, "lid.png").await;
    for (id, text) in [("1", "hi"), ("2", "where is my parcel"), ("3", &"ü".repeat(500))] {
        customer.send(id, text).await.ok_json();
    }
    mock.wait_for_request("/", 3).await;
    let requests: Vec<Value> =
        mock.requests("/").iter().map(|request| request.json()["messages"].clone()).collect();
    for messages in &requests {
        let roles: Vec<_> =
            messages.as_array().unwrap().iter().map(|one| one["role"].as_str().unwrap()).collect();
        assert_eq!(roles.join(" ").trim_end_matches(" assistant user"), "system user", "{messages}");
    }
    assert!(requests[0][0]["content"].as_str().unwrap().ends_with("Welcome!"));
    assert_eq!(requests[0][1]["content"], "📎 lid.png");
    assert_eq!(requests[3][1]["content"], "ü".repeat(200));
}

#[tokio::test]
async fn the_url_keeps_its_query_and_the_key_goes_into_the_right_header() {
    let mock = Mock::start(|_| completion("Hello.")).await;
    let key = format!("sk-proj-{}", "k".repeat(156));
    let azure = "/azure/chat/completions?api-version=1";
    let bearer = format!("Bearer {key}");
    let cases = [
        ("openai", "/v1/", "", "/v1/chat/completions", "authorization", &bearer),
        ("azure", "/azure?api-version=1", "", azure, "api-key", &key),
        ("pasted", azure, "", azure, "api-key", &key),
        ("gateway", "/g", "key_header = \"X-Key\"", "/g/chat/completions", "x-key", &key),
    ];
    let tables = cases.map(|(name, path, more, ..)| {
        bot_toml(name, &format!("{}{path}", mock.url), &format!("{LLM}key = \"{key}\"\n{more}"))
    });
    let node = plan(&tables).start().await;
    for (index, (name, _, _, uri, header, value)) in cases.into_iter().enumerate() {
        wait_for_message(&chat(&node, name, "Hi").await, "Hello.").await;
        let request = mock.wait_for_request("/", index).await;
        assert_eq!((request.uri.as_str(), request.header(header)), (uri, value.as_str()));
    }
}

#[tokio::test]
async fn an_empty_or_failed_response_hands_over_and_is_logged_once() {
    let mock = Mock::start(|request| match request.uri.split('/').nth(1).unwrap() {
        "empty" => reply(200, &json!([])),
        "denied" => reply(401, &json!({ "error": { "code": "invalid_api_key", "message": "Bad key k3y" } })),
        "garbled" => reply(200, &json!({ "acts": "my parcel" })),
        "illegal" => reply(200, &json!({ "acts": [{ "say": "" }] })),
        _ => reply(202, &json!({})),
    })
    .await;
    let signed = format!("secret = \"{SECRET}\"\n");
    let cases = [
        ("empty", "kind = \"rasa\"".to_owned(), "empty response"),
        ("denied", format!("{LLM}key = \"k3y\""), "HTTP 401 invalid_api_key"),
        ("garbled", signed.clone(), "unexpected JSON"),
        ("illegal", signed.clone(), "invalid response: say"),
        ("forgetful", format!("{signed}answer_within = \"2s\""), "in time"),
    ];
    let tables =
        cases.each_ref().map(|(name, keys, _)| bot_toml(name, &format!("{}/{name}", mock.url), keys));
    let node = plan(&tables).start().await;
    for (name, _, cause) in cases {
        let customer = chat(&node, name, "Where is my parcel?").await;
        assert_eq!(wait_for_result(&customer).await, "failed", "{name}");
        assert_logged_once(&node, &customer, &[name, cause]).await;
    }
    assert!(!node.log().contains("parcel") && !node.log().contains("k3y"));
}

#[tokio::test]
async fn bots_receive_files_urls_and_structured_messages_masked() {
    let mock = Mock::start(|request| match request.uri.as_str() {
        "/own" => reply(200, &json!({})),
        _ => reply(200, &json!([{ "text": "OK" }])),
    })
    .await;
    let own = bot_toml("own", &format!("{}/own", mock.url), &format!("secret = \"{SECRET}\""));
    let node = plan(&[own, bot_toml("rasa", &format!("{}/rasa?token=t", mock.url), "kind = \"rasa\"")])
        .start()
        .await;
    for name in ["own", "rasa"] {
        let customer = Customer::create(&node, name).await;
        wait_for_message(&customer, "Welcome!").await;
        upload(&customer, "lid.png").await;
        let url = json!({ "id": "u", "kind": "url", "url": "https://example.com/label" });
        post_as_key(&node, &customer, "notices", &url).await;
        let content =
            json!({ "type": "quick_replies", "items": [{ "id": "a", "title": "cleo@example.com" }] });
        post_as_key(
            &node,
            &customer,
            "messages",
            &json!({ "id": "q", "text": "Which?", "content": content }),
        )
        .await;
        post_as_key(&node, &customer, "messages", &json!({ "id": "s", "text": "Hush", "audience": "staff" }))
            .await;
        customer.send("m", "It is broken").await.ok_json();
    }
    let event = mock.wait_for_request("/own", 1).await.json()["event"].take();
    assert_eq!([&event["text"], &event["file"]["name"]], ["lid.png", "lid.png"]);
    let turn = mock.wait_for_request("/own", 2).await;
    let transcript = &turn.json()["transcript"];
    assert_eq!(transcript[1]["file"], json!({ "name": "lid.png", "bytes": 16, "mime": "image/png" }));
    assert_eq!(transcript[2]["url"], "https://example.com/label");
    assert_eq!(transcript[3]["content"]["items"][0]["id"], "a");
    assert!(!turn.body.contains("cleo@") && !turn.body.contains("Hush"), "{}", turn.body);
    let rasa = mock.wait_for_request("/rasa/webhooks/rest/webhook?token=t", 0).await.json();
    assert_eq!(rasa["message"], "📎 lid.png");
    assert_eq!(rasa["metadata"]["attachments"][0]["file"]["name"], "lid.png");
}

#[tokio::test]
async fn lex_signs_with_a_session_token_or_with_a_role_from_the_environment() {
    let mock = Mock::start(|request| match request.uri.as_str() {
        "/latest/api/token" => "metadata-token".into_response(),
        "/latest/meta-data/iam/security-credentials/" => "role".into_response(),
        "/latest/meta-data/iam/security-credentials/role" => {
            let expiration = "2100-01-01T00:00:00Z";
            reply(200, &json!({ "AccessKeyId": "ROLE", "SecretAccessKey": "s", "Token": "t-ROLE", "Expiration": expiration }))
        }
        _ => reply(200, &json!({ "sessionState": {}, "messages": [{ "contentType": "PlainText", "content": "OK" }] })),
    })
    .await;
    let keys =
        format!("{LEX}access_key_id = \"TEMP\"\nsecret_access_key = \"s\"\nsession_token = \"t-TEMP\"");
    let tables = [
        bot_toml("temp", &format!("{}/temp", mock.url), &keys),
        bot_toml("role", &format!("{}/role", mock.url), LEX),
    ];
    // The node inherits no other AWS variable, so the mock is its only source of credentials.
    let node = plan(&tables).env("AWS_METADATA_ENDPOINT", &mock.url).start().await;
    for (name, key_id) in [("temp", "TEMP"), ("role", "ROLE")] {
        wait_for_message(&chat(&node, name, "Hi").await, "OK").await;
        let request = mock.wait_for_request(&format!("/{name}"), 0).await;
        let authorization = request.header("authorization");
        assert!(authorization.contains(&format!("Credential={key_id}/")), "{authorization}");
        assert!(authorization.contains("x-amz-security-token"), "{authorization}");
        assert_eq!(request.header("x-amz-security-token"), format!("t-{key_id}"));
    }
}

#[tokio::test]
async fn the_example_bot_of_the_guide_answers_the_opening_question() {
    if !holdfast_testkit::programs::is_available("python3") {
        return;
    }
    let guide = include_str!("../../../../docs/integration/bots.md");
    let example = guide.split("```python\n").nth(1).unwrap().split("if __name__").next().unwrap();
    let serve = "server = ThreadingHTTPServer(('127.0.0.1', 0), Bot)\n\
                 print(server.server_port, flush=True)\nserver.serve_forever()";
    let mut python = tokio::process::Command::new("python3");
    python.args(["-c", &format!("{example}{serve}")]).env("BOT_SECRET", SECRET);
    let mut python = python.stdout(Stdio::piped()).stderr(Stdio::null()).kill_on_drop(true).spawn().unwrap();
    let port = BufReader::new(python.stdout.take().unwrap()).lines().next_line().await.unwrap().unwrap();

    let tables = [bot_toml("faq", &format!("http://127.0.0.1:{port}"), &format!("secret = \"{SECRET}\""))];
    let node = plan(&tables).start().await;
    let customer = chat(&node, "faq", "When are you open?").await;
    wait_for_message(&customer, "We are open").await;
    customer.send("bye", "Thanks").await.ok_json();
    assert_eq!(wait_for_result(&customer).await, "solved");
}

#[tokio::test]
async fn handover_words_match_in_any_script_and_without_accents() {
    let mock = Mock::start(|_| completion("Let me see. [solved]")).await;
    let words = format!("{LLM}words = [\"人工\", \"atención\", \"상담원\", \"موظف\"]");
    let node = plan(&[bot_toml("llm", &mock.url, &words)]).start().await;
    for text in ["我要转人工", "atencion", "상담원이랑 연결", "أريد الموظف"] {
        assert_eq!(wait_for_result(&chat(&node, "llm", text).await).await, "agent", "{text}");
    }
    assert_eq!(wait_for_result(&chat(&node, "llm", "desatención").await).await, "solved");
}
