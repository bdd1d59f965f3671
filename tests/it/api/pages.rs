//! Tests the routes from which the web pages load their selection lists (`/v1/choices`), supervisor boards
//! and conversation histories.

use serde_json::{Value, json};

use crate::support::http::http_request;
use crate::support::node::{self, NodePlan};
use crate::support::{Agent, Customer, Node};

/// The demo configuration with two additions: a second unit without members, and the settings that the web
/// pages display.
fn center() -> String {
    node::center()
        .replacen("title = \"Demo\"", "title = \"Demo\"\nreasons = [\"lunch\", \"break\"]", 1)
        .replacen(
            "[service.support]",
            "[unit.other]\ntitle = \"Other\"\n[queue.other]\nunit = \"other\"\n\
             [service.other]\nunit = \"other\"\nqueue = \"other\"\nhours = \"never\"\n\
             [hours.never]\nzone = \"UTC\"\nopen = []\n\
             [service.support]\ntitle = \"Help\"\nfields = [{ name = \"email\", required = true },\n\
             { name = \"order\", label = { en = \"Order number\", de = \"Bestellnummer\" } }]",
            1,
        )
}

#[tokio::test]
async fn choices_list_only_the_callers_units() {
    let node = NodePlan::new().center(&center()).start().await;
    let ann = Agent::sign_in(&node, "ann").await;
    let choices = ann.request("GET", "/v1/choices").send().await.ok_json();
    assert_eq!(choices["units"], json!([{"unit": "demo", "title": "Demo"}]));
    assert_eq!(choices["reasons"], json!(["break", "lunch"]));
    assert_eq!(
        choices["queues"][1],
        json!({"queue": "support", "title": "support", "unit": "demo", "pull": false})
    );
    assert_eq!(choices["services"][1]["title"], "Help");
    assert_eq!(choices["agents"][0]["nick"], "Ann");
    assert!(!choices.to_string().contains("other"), "{choices}");
    assert_eq!(
        http_request("GET", &format!("{}/v1/choices", node.staff_url())).send().await.error_code(),
        "token_missing"
    );
}

#[tokio::test]
async fn a_widget_gets_the_form_and_hours_of_a_service() {
    let node = NodePlan::new().center(&center()).start().await;
    let show = |path: &str| http_request("GET", &format!("{}/v1/services/{path}", node.public_url())).send();
    let support = show("support?language=de-AT").await.ok_json();
    let email = json!({"name": "email", "label": "email", "kind": "email", "required": true, "choices": []});
    assert_eq!(
        (&support["title"], &support["open"], &support["fields"][0]),
        (&json!("Help"), &json!(true), &email)
    );
    assert_eq!(support["fields"][1]["label"], "Bestellnummer");
    assert_eq!(show("support").await.ok_json()["fields"][1]["label"], "Order number");
    let other = show("other").await.ok_json();
    assert_eq!((&other["open"], &other["opens_at"]), (&json!(false), &json!(null)));
    assert_eq!(show("nothing").await.error_code(), "no_service");
}

/// The previous release cannot read an export that contains newer keys. An export therefore omits each newer
/// key that is not set.
#[tokio::test]
async fn an_exported_configuration_omits_new_keys_that_are_not_set() {
    let node = Node::start().await;
    let exported = node.ops_request("GET", "/v1/config").send().await.text;
    for key in ["fields", "reasons", "monitoring"] {
        assert!(!exported.contains(key), "{key} in {exported}");
    }
}

fn find_row(rows: &Value, field: &str, value: &str) -> Option<Value> {
    rows.as_array()?.iter().find(|row| row[field] == value).cloned()
}

#[tokio::test]
async fn the_board_shows_every_change_to_a_supervisor_and_only_their_own_rows_to_agents() {
    let node = Node::start().await;
    let sue = Agent::sign_in(&node, "sue").await;
    let ann = Agent::sign_in(&node, "ann").await;
    let mut watch = sue.socket().await.expect("a socket");
    assert!(watch.send(&json!({"op": "follow", "what": "board"})).await);
    let board = watch.find(|frame| frame.get("board").cloned()).await;
    assert_eq!(
        find_row(&board["agents"], "agent", "ben").expect("the board must list signed-out agents")["state"],
        "signed_out"
    );
    let customer = Customer::create(&node, "support").await;
    let waits = |frame: &Value| find_row(&frame["board"]["waiting"], "session", &customer.session);
    let line = watch.find(waits).await;
    assert_eq!((&line["queue"], &line["nick"]), (&json!("support"), &json!("Cleo")));
    let mut desk = ann.go_ready().await;
    ann.accept(&mut desk, &customer.session).await;
    let open = |frame: &Value| {
        let line = find_row(&frame["board"]["open"], "session", &customer.session)?;
        let agent = find_row(&frame["board"]["agents"], "agent", "ann")?;
        (agent["busy"] == 1).then_some((line, agent, frame["board"]["queues"].clone()))
    };
    let (line, agent, queues) = watch.find(open).await;
    assert_eq!(
        (&line["agent"], &line["state"], &agent["state"]),
        (&json!("ann"), &json!("online"), &json!("ready"))
    );
    let support = find_row(&queues, "queue", "support").expect("the queue");
    assert_eq!((&support["waiting"], &support["ready"]), (&json!(0), &json!(1)));

    let own = ann.request("GET", "/v1/board").send().await.ok_json();
    assert_eq!(own["agents"].as_array().map(Vec::len), Some(1));
    assert_eq!(own["open"][0]["session"], json!(customer.session));
    let other = Agent::sign_in(&node, "ben").await.request("GET", "/v1/board").send().await.ok_json();
    assert_eq!(
        (&other["open"], &other["waiting"], &other["partial"]),
        (&json!([]), &json!([]), &json!(false))
    );
}

#[tokio::test]
async fn a_supervisor_monitors_a_followed_agent_and_the_agents_notice_names_nobody() {
    let text = node::center().replacen("title = \"Demo\"", "title = \"Demo\"\nmonitoring = \"shown\"", 1);
    let node = NodePlan::new().center(&text).start().await;
    let sue = Agent::sign_in(&node, "sue").await;
    let ann = Agent::sign_in(&node, "ann").await;
    let mut desk = ann.go_ready().await;
    let customer = Customer::create(&node, "sales").await;
    ann.accept(&mut desk, &customer.session).await;
    let mut watch = sue.socket().await.expect("a socket");
    assert!(watch.send(&json!({"op": "follow", "what": "agent:ann"})).await);
    let followed = |frame: &Value| frame.get("followed").cloned();
    assert_eq!(watch.find(followed).await, json!({"agent": "ann", "session": customer.session}));
    customer.send("m1", "Is anybody here?").await.ok_json();
    watch.wait_message("Is anybody here?").await;
    let is_monitored =
        |frame: &Value| (frame["event"]["set"]["system.monitored"] == "yes").then(|| frame.to_string());
    let notice = desk.find(is_monitored).await;
    assert!(!notice.contains("sue") && !notice.contains("Sue"), "{notice}");

    let second = Customer::create(&node, "sales").await;
    ann.accept(&mut desk, &second.session).await;
    assert_eq!(watch.find(followed).await["session"], json!(second.session));
    assert!(watch.send(&json!({"op": "unfollow", "what": "agent:ann"})).await);
    assert_eq!(watch.find(followed).await["over"], true);
    desk.find(|frame| (frame["event"]["removed"][0] == "system.monitored").then_some(())).await;
    let seen = format!("{:?}", customer.events().await);
    assert!(!seen.contains("monitored") && !seen.contains("Sue"), "{seen}");

    assert!(desk.send(&json!({"op": "follow", "what": "agent:ben", "id": "f1"})).await);
    let refused = desk.find(|frame| frame.get("refused").cloned()).await;
    assert_eq!((&refused["id"], &refused["code"]), (&json!("f1"), &json!("not_allowed")));
}

#[tokio::test]
async fn an_agent_reads_only_the_current_customers_earlier_conversations() {
    let node = Node::start().await;
    let ann = Agent::sign_in(&node, "ann").await;
    let ben = Agent::sign_in(&node, "ben").await;
    let body = |email: &str| json!({"service": "support", "nick": "Cora", "contact": {"email": email}, "text": "Hello"});
    let before = Customer::create_with(&node, &body("c@d")).await;
    let other = Customer::create_with(&node, &body("x@y")).await;
    let mut files = Vec::new();
    for customer in [&before, &other] {
        let upload = customer.request("POST", "/files?id=f1&name=receipt.txt").body(b"Paid".to_vec());
        files.push(format!(
            "/v1/sessions/{}/files/{}",
            customer.session,
            upload.send().await.ok_json()["seq"]
        ));
    }
    for customer in [&before, &other] {
        customer.request("POST", "/close").json(&json!({"id": "end"})).send().await.ok_json();
        // Dismiss the conversation's follow-up. While a follow-up is open, every agent of the unit may read
        // the conversation, so the requests below would not be denied.
        let dismissed =
            ben.request("POST", &format!("/v1/follow-ups/{}/dismiss", customer.session)).send().await;
        assert!(dismissed.status < 300, "{}", dismissed.text);
    }
    let mut desk = ann.go_ready().await;
    let customer = Customer::create_with(&node, &body("c@d")).await;
    let through = format!("through={}", customer.session);
    ann.accept(&mut desk, &customer.session).await;
    let list = crate::support::wait::until("the earlier conversation", || async {
        let list = ann.request("GET", &format!("/v1/records?{through}")).send().await.ok_json();
        (list["records"].as_array().map(Vec::len) == Some(1)).then_some(list)
    });
    assert_eq!(list.await["records"][0]["session"], json!(before.session));
    let path = |session: &str| format!("/v1/records/{session}/transcript?{through}");
    let transcript = ann.request("GET", &path(&before.session)).send().await.ok_json();
    assert!(transcript.to_string().contains("Hello"));
    assert_eq!(ann.request("GET", &path(&other.session)).send().await.status, 404);
    assert_eq!(
        ann.request("GET", &format!("/v1/records/{}/transcript", before.session)).send().await.error_code(),
        "not_in_session"
    );
    let file = |index: usize| format!("{}?{through}", files[index]);
    assert_eq!(ann.request("GET", &file(0)).send().await.ok_json()["name"], "receipt.txt");
    assert_eq!(ann.request("GET", &file(1)).send().await.status, 404);
    assert_eq!(ann.request("GET", &files[0]).send().await.error_code(), "not_in_session");
    assert!(matches!(ben.request("GET", &file(0)).send().await.status, 403 | 404));
    assert!(matches!(ben.request("GET", &path(&before.session)).send().await.status, 403 | 404));
    assert!(matches!(ben.request("GET", &format!("/v1/records?{through}")).send().await.status, 403 | 404));

    let link = ann.request("GET", &file(0)).send().await.ok_json();
    let url = format!("{}{}", node.staff_url(), link["url"].as_str().expect("a link"));
    let session = format!("/v1/sessions/{}", customer.session);
    let invite = || ann.request("POST", &format!("{session}/invitations")).send();
    assert_eq!(crate::support::http::http_request("GET", &url).send().await.text, "Paid");
    assert_eq!(invite().await.status, 201);
    ann.request("POST", "/v1/agents/me/state").json(&json!({"state": "not_ready"})).send().await.ok_json();
    ann.request("POST", &format!("{session}/transfer"))
        .json(&json!({"queue": "sales"}))
        .send()
        .await
        .ok_json();
    assert_eq!(crate::support::http::http_request("GET", &url).send().await.error_code(), "link_over");
    assert_eq!(invite().await.error_code(), "not_in_session");
}

#[tokio::test]
async fn a_client_can_search_for_colleagues_without_loading_the_whole_list() {
    let hash = center().lines().find(|line| line.starts_with("password_hash")).expect("a hash").to_owned();
    let account = |id: &str, nick: &str, unit: &str| {
        format!("[agent.{id}]\nnick = '{nick}'\nunits = ['{unit}']\nroles = ['agent']\n{hash}\n")
    };
    let crowd: String =
        (0..1_000).map(|n| account(&format!("a{n}"), &format!("Aaron Zoeller {n}"), "demo")).collect();
    let text = [center(), crowd, account("z", "Zoë", "demo"), account("hidden", "Zoe", "other")].concat();
    let node = NodePlan::new().center(&text).start().await;
    let sue = Agent::sign_in(&node, "sue").await;
    let get = async |path: &str| sue.request("GET", &format!("/v1/{path}")).send().await;
    let ids = |page: &Value| -> Vec<String> {
        page["agents"].as_array().unwrap().iter().map(|it| it["agent"].as_str().unwrap().to_owned()).collect()
    };
    for (path, bytes) in
        [("choices?agents=none", 5_000), ("workbins?agents=none", 500), ("colleagues", 25_000)]
    {
        assert!(get(path).await.ok_json().to_string().len() < bytes, "{path}");
    }
    let revision = get("choices?agents=none").await.ok_json()["revision"].as_str().unwrap().to_owned();
    let again = format!("/v1/choices?agents=none&unless={revision}");
    assert_eq!(sue.request("GET", &again).send().await.status, 204);

    assert_eq!(ids(&get("colleagues?q=ZOE&limit=2").await.ok_json()), ["z", "a0"]);
    assert_eq!(ids(&get("colleagues?q=999+aar").await.ok_json()), ["a999"]);
    assert_eq!(ids(&get("colleagues?agent=z,hidden&agent=A7").await.ok_json()), ["a7", "z"]);
    assert!(ids(&get("colleagues?unit=other").await.ok_json()).is_empty());
    let picker = get("colleagues?availability=true").await.ok_json();
    assert_eq!(
        (&picker["agents"][0]["agent"], &picker["agents"][1]["workbin"]),
        (&json!("sue"), &json!(true))
    );
    assert_eq!(picker["available"], json!({"sales": 0, "support": 0}));

    let mut paged = Vec::new();
    let mut cursor = Some(String::new());
    while let Some(from) = cursor {
        let page = get(&format!("colleagues?limit=500&cursor={from}")).await.ok_json();
        paged.extend(ids(&page));
        cursor = page["cursor"].as_str().map(str::to_owned);
    }
    paged.sort();
    assert_eq!(paged, ids(&get("choices").await.ok_json()));
    assert_eq!(get("choices?agent=none").await.error_code(), "malformed_query");
    assert_eq!(Agent::sign_in(&node, "ann").await.request("GET", &again).send().await.status, 200);
}

#[tokio::test]
async fn a_board_subscriber_gets_updates_only_for_the_parts_it_requested() {
    let node = Node::start().await;
    let sue = Agent::sign_in(&node, "sue").await;
    let ann = Agent::sign_in(&node, "ann").await;
    let board = |frame: &Value| frame.get("board").cloned();
    let follow = async |agent: &Agent, parts: Value| {
        let mut socket = agent.socket().await.expect("a socket");
        assert!(socket.send(&json!({"op": "follow", "what": "board", "parts": parts})).await);
        socket.find(|frame| frame["board"]["follow_ups"].as_u64()).await;
        socket
    };
    let mut watch = follow(&sue, Value::Null).await;
    let desks = [follow(&sue, json!(["queues"])).await, follow(&ann, json!(["queues", "waiting"])).await];
    let lunch = json!({"state": "not_ready", "reason": "lunch"});
    ann.request("POST", "/v1/agents/me/state").json(&lunch).send().await.ok_json();
    watch.find(|frame| find_row(&frame["board"]["agents"], "reason", "lunch")).await;
    Customer::create(&node, "sales").await;
    for mut desk in desks {
        let next = desk.find(board).await;
        assert_eq!(find_row(&next["queues"], "queue", "sales").expect("the queue")["waiting"], 1, "{next}");
        assert_eq!(json!([next["agents"], next["waiting"], next["today"]]), json!([[], [], null]));
    }
}

#[tokio::test]
async fn a_teams_desks_follow_its_queues_after_a_colleague_leaves_and_the_team_changes() {
    let node = Node::start().await;
    let mut desks = Vec::new();
    for name in ["ann", "ben"] {
        let mut desk = Agent::sign_in(&node, name).await.socket().await.expect("a socket");
        assert!(desk.send(&json!({"op": "follow", "what": "board", "parts": ["queues"]})).await);
        desk.find(|frame| frame.get("board").cloned()).await;
        desks.push(desk);
    }
    let waiting = |count: u32| {
        move |frame: &Value| {
            find_row(&frame["board"]["queues"], "queue", "sales").filter(|it| it["waiting"] == count)
        }
    };
    Customer::create(&node, "sales").await;
    for desk in &mut desks {
        desk.find(waiting(1)).await;
    }
    let mut ben = desks.pop().expect("a desk");
    drop(desks);
    Customer::create(&node, "sales").await;
    ben.find(waiting(2)).await;

    let moved = node::center().replace(r#"queues = ["support", "sales"]"#, r#"queues = ["sales"]"#);
    node.ops_request("PUT", "/v1/config").header("If-Match", "1").text(moved).send().await.ok_json();
    ben.find(|frame| frame["board"]["queues"].as_array().filter(|all| all.len() == 1).map(drop)).await;
    Customer::create(&node, "sales").await;
    ben.find(waiting(3)).await;
}
