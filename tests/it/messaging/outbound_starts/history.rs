//! A thread that an agent started opens no history to them until the customer writes in it.

use holdfast_provider_simulator::Kind;
use serde_json::{Value, json};

use super::super::support::Harness;
use super::{Shop, act, post, session_of};
use crate::admin::support::admin;
use crate::support::http::http_request;
use crate::support::wait::until;
use crate::support::{Agent, Customer, Socket};

const CLEO: &str = "cleo@example.org";

/// A customer's earlier conversation, which `ben` served.
struct History {
    session: String,
    contact: String,
}

impl History {
    async fn of_cleo(shop: &Shop) -> Self {
        let session = shop.receive(CLEO, "Subject: Lid", "The lid is broken").await;
        let contact = shop.wait_for_event(&session, "identified").await["contact_id"]
            .as_str()
            .expect("an id")
            .to_owned();
        let ben = Agent::sign_in(&shop.node, "ben").await;
        act(&ben, &session, "messages", json!({"text": "We will replace it"})).await;
        act(&ben, &session, "conclude", json!({})).await;
        Self { session, contact }
    }

    async fn tag_as_debtor(&self, shop: &Shop) {
        let contact = format!("/v1/contacts/{}", self.contact);
        let version = shop.get(&contact).await["version"].to_string();
        let tag = admin(&shop.node, "PATCH", &contact).header("If-Match", &version);
        tag.json(&json!({"add_tags": ["debtor"]})).send().await.ok_json();
    }

    /// Whether `through` opens it. All routes must agree.
    async fn is_readable(&self, agent: &Agent, through: &str) -> bool {
        let (Self { session, contact }, mut statuses) = (self, Vec::new());
        for path in [
            "/v1/records".to_owned(),
            format!("/v1/records/{session}/transcript"),
            format!("/v1/contacts/{contact}/notes"),
        ] {
            statuses.push(agent.request("GET", &format!("{path}?through={through}")).send().await.status);
        }
        assert!(statuses == [200; 3] || statuses == [403; 3], "{statuses:?}");
        statuses[0] == 200
    }
}

async fn reopen(agent: &Agent, session: &str, text: &str) -> String {
    session_of(&post(agent, &format!("/v1/records/{session}/reopen"), json!({"text": text})).await)
}

async fn complete_and_reopen(agent: &Agent, session: &str, text: &str) -> String {
    act(agent, session, "conclude", json!({})).await;
    reopen(agent, session, text).await
}

#[tokio::test]
async fn a_new_email_opens_no_history_until_the_customer_writes_however_often_it_is_reopened() {
    let shop = Shop::start("team").await;
    let history = History::of_cleo(&shop).await;
    let ann = &shop.ann;
    // The second subject joins the thread that the customer began.
    for subject in ["News", "Lid"] {
        let mut session =
            session_of(&shop.start_email(ann, CLEO, "Hello", json!({"subject": subject})).await);
        for round in 0..2 {
            shop.wait_for_event(&session, "identified").await;
            assert!(!history.is_readable(ann, &session).await, "{subject} {round}");
            session = complete_and_reopen(ann, &session, &format!("{subject} {round}")).await;
        }
        let identified = shop.wait_for_event(&session, "identified").await;
        assert!(!history.is_readable(ann, &session).await, "{subject}");
        assert!(identified["previous"]["session"].is_null(), "{identified}");
        let answer = format!("What about {subject}");
        assert_eq!(shop.answer(CLEO, &format!("{subject} 1"), &answer).await, session);
        assert!(history.is_readable(ann, &session).await, "{subject}");
        let next = complete_and_reopen(ann, &session, "One more thing").await;
        shop.wait_for_event(&next, "identified").await;
        assert!(history.is_readable(ann, &next).await, "{subject}");
    }
}

#[tokio::test]
async fn a_contacts_tag_ranks_a_new_email_only_after_the_customer_writes() {
    let shop = Shop::start_with("team", "[tag.debtor]\npriority = 10\n").await;
    History::of_cleo(&shop).await.tag_as_debtor(&shop).await;
    let session = session_of(&shop.start_email(&shop.ann, CLEO, "Hello", json!({})).await);
    shop.wait_for_event(&session, "identified").await;
    let path = format!("/v1/inbox/{session}");
    let row = async || shop.ann.request("GET", &path).send().await.ok_json();
    let unanswered = row().await;
    assert!(unanswered["priority"].is_null() && unanswered["priority_tag"].is_null(), "{unanswered}");
    assert_eq!(shop.answer(CLEO, "Hello", "It is me").await, session);
    until("the priority", || async { (row().await["priority_tag"] == "debtor").then_some(()) }).await;
    let spam = format!("{}\r\nX-Spam-Flag: YES", shop.reply_headers("Hello").await);
    assert_eq!(shop.receive(CLEO, &spam, "Any news").await, session);
    assert_eq!(row().await["priority_tag"], "debtor", "a later unattended email changes nothing");
}

#[tokio::test]
async fn a_reopening_by_a_supervisor_opens_nothing_to_the_agent_who_started_the_thread() {
    let shop = Shop::start("team").await;
    let history = History::of_cleo(&shop).await;
    let ann = &shop.ann;
    let first = session_of(&shop.start_email(ann, CLEO, "Hello", json!({})).await);
    act(ann, &first, "conclude", json!({})).await;
    let session = reopen(&Agent::sign_in(&shop.node, "sue").await, &first, "Hello again").await;
    shop.wait_for_event(&session, "identified").await;
    act(ann, &session, "pull", json!({"from": "sue"})).await;
    assert!(!history.is_readable(ann, &session).await);
}

#[tokio::test]
async fn an_answer_from_another_address_does_not_confirm_a_typed_one() {
    let shop = Shop::start("team").await;
    let history = History::of_cleo(&shop).await;
    let ann = &shop.ann;
    let first = session_of(
        &shop.start_email(ann, "own@example.org", "Hello", json!({"contact": {"email": CLEO}})).await,
    );
    assert_eq!(shop.answer("own@example.org", "Hello", "It is me").await, first);
    let channel = ann.request("GET", &format!("/v1/sessions/{first}/channel")).send().await.ok_json();
    assert_eq!(channel["hides_history"], true);
    assert!(!history.is_readable(ann, &first).await);
    let second = complete_and_reopen(ann, &first, "Once more").await;
    assert_eq!(shop.answer("own@example.org", "Once more", "Still me").await, second);
    assert!(!history.is_readable(ann, &second).await);
}

/// The `identified` event as the agent gets it by page, transcript, SSE and socket.
async fn identified_events(shop: &Shop, agent: &Agent, session: &str) -> Vec<Value> {
    let is_link = |event: &&Value| event["type"] == "identified";
    let mut found = Vec::new();
    for path in [format!("/v1/sessions/{session}/events"), format!("/v1/records/{session}/transcript")] {
        let page = agent.request("GET", &path).send().await.ok_json();
        found.extend(page["events"].as_array().expect("events").iter().find(is_link).cloned());
    }
    // The stream ends after a second, because a proxy announces its timeout.
    let stream =
        agent.request("GET", &format!("/v1/sessions/{session}/events")).header("accept", "text/event-stream");
    let stream = stream.header("x-envoy-expected-rq-timeout-ms", "2000").send().await.text;
    let data = stream.lines().filter_map(|line| serde_json::from_str(line.strip_prefix("data:")?).ok());
    found.extend(data.collect::<Vec<Value>>().iter().find(is_link).cloned());
    let url = format!("{}/v1/agents/me/ws?watches=1", shop.node.staff_url());
    let mut socket = Socket::open(&url, &agent.token).await.expect("a socket");
    socket.send(&json!({"op": "watch", "session": session, "from": 0})).await;
    found.push(socket.find(|frame| Some(&frame["event"]).filter(is_link).cloned()).await);
    assert_eq!(found.len(), 4, "{found:?} {stream}");
    found
}

#[tokio::test]
async fn a_link_that_is_made_while_the_initiator_watches_shows_them_no_contact_data() {
    let shop = Shop::start_with("team", "[tag.debtor]\n").await;
    let history = History::of_cleo(&shop).await;
    history.tag_as_debtor(&shop).await;
    let session = session_of(&shop.start_email(&shop.ann, "own@example.org", "Hello", json!({})).await);
    let url = format!("{}/v1/agents/me/ws?watches=1", shop.node.staff_url());
    let mut sockets = Vec::new();
    for agent in [&shop.ann, &Agent::sign_in(&shop.node, "ben").await] {
        let mut socket = Socket::open(&url, &agent.token).await.expect("a socket");
        socket.send(&json!({"op": "watch", "session": session, "from": 0})).await;
        socket.find(|frame| (frame["event"]["type"] == "identified").then_some(())).await;
        sockets.push(socket);
    }
    let link = admin(&shop.node, "POST", &format!("/v1/sessions/{session}/identify"));
    link.json(&json!({"id": "link", "contact_id": history.contact})).send().await.ok_json();

    let is_link = |event: &&Value| event["contact_id"] == history.contact;
    let own = sockets[0].find(|frame| Some(&frame["event"]).filter(is_link).cloned()).await;
    assert!(!own.to_string().contains("debtor") && own["previous"].is_null(), "{own}");
    let other = sockets[1].find(|frame| Some(&frame["event"]).filter(is_link).cloned()).await;
    assert_eq!(other["tags"], json!(["debtor"]));
    let page = shop.ann.request("GET", &format!("/v1/sessions/{session}/events")).send().await.ok_json();
    assert!(!page.to_string().contains("debtor"), "{page}");
}

#[tokio::test]
async fn a_web_chat_that_an_agent_created_opens_no_history_because_they_hold_its_invitation() {
    let shop = Shop::start_with("team", "[tag.debtor]\npriority = 10\n").await;
    let history = History::of_cleo(&shop).await;
    let ann = &shop.ann;
    history.tag_as_debtor(&shop).await;
    let created = post(ann, "/v1/sessions", json!({"service": "team", "contact": {"email": CLEO}})).await;
    let first = session_of(&created);
    let join = http_request("POST", &format!("{}/v1/sessions/{first}/join", shop.node.public_url()));
    let joined = join.json(&json!({"invitation": created.json()["invitation"]})).send().await.ok_json();
    let party = joined["party"].as_u64().expect("a party");
    let token = joined["token"].as_str().expect("a token");
    let customer = Customer::existing(&shop.node, &first, party, token);
    customer.send("one", "It is me").await.ok_json();
    shop.wait_for_event(&first, "identified").await;
    let (identify, link) = (format!("/v1/sessions/{first}/identify"), json!({"contact_id": history.contact}));
    assert_eq!(post(ann, &identify, link.clone()).await.status, 403);
    admin(&shop.node, "POST", &identify).json(&link).send().await.ok_json();
    admin(&shop.node, "POST", &format!("/v1/sessions/{first}/close")).json(&json!({})).send().await.ok_json();
    let second = session_of(&customer.request("POST", "/reopen").json(&json!({})).send().await);
    assert_eq!(shop.wait_for_event(&second, "identified").await["tags"], json!(["debtor"]));
    ann.accept(&mut ann.go_ready().await, &second).await;
    let events = shop.events(&second).await;
    assert!(events.iter().all(|it| it["priority"] != 10), "the contact's tag ranks it: {events:?}");
    assert!(!history.is_readable(ann, &second).await);
    // The stored event has the tags, like that of every conversation that 0.5.0 reopened.
    let colleague = Agent::sign_in(&shop.node, "ben").await;
    let (own, other) =
        tokio::join!(identified_events(&shop, ann, &second), identified_events(&shop, &colleague, &second));
    assert!(own.iter().all(|it| !it.to_string().contains("debtor") && it["previous"].is_null()), "{own:?}");
    assert!(other.iter().all(|it| it["tags"] == json!(["debtor"])), "{other:?}");
}

#[tokio::test]
async fn a_message_to_a_phone_opens_neither_the_history_nor_the_list_of_its_thread() {
    let harness = Harness::builder(&[Kind::WhatsApp]).service_keys("inbox = true").start().await;
    let ann = Agent::sign_in(&harness.node, "ann").await;
    let ben = Agent::sign_in(&harness.node, "ben").await;
    let phone = harness.phone(Kind::WhatsApp, 1);
    phone.send_text("Where is my parcel?").await;
    let session = harness.wait_session(&phone).await;
    let identified = harness.wait_event(&session, |event| event["type"] == "identified").await;
    let channel =
        harness.staff_request("GET", &format!("/v1/sessions/{session}/channel")).send().await.ok_json();
    act(&ben, &session, "messages", json!({"text": "Today"})).await;
    act(&ben, &session, "conclude", json!({})).await;
    let history = History { session, contact: identified["contact_id"].as_str().expect("an id").to_owned() };
    let body = json!({"channel": channel["channel"], "to": channel["address"], "text": "Hello"});
    let first = session_of(&post(&ann, "/v1/sessions", body).await);
    let second = complete_and_reopen(&ann, &first, "Hello again").await;
    harness.wait_event(&second, |event| event["type"] == "identified").await;
    assert!(!history.is_readable(&ann, &second).await);
    let listed = async || {
        ann.request("GET", &format!("/v1/threads/{second}")).send().await.ok_json()["records"].to_string()
    };
    let own =
        until("the own conversations", || async { Some(listed().await).filter(|it| it.contains(&second)) });
    assert!(!own.await.contains("\"ben\""));
    phone.send_text("Who is this?").await;
    harness.wait_event(&second, |event| event["text"] == "Who is this?").await;
    assert!(history.is_readable(&ann, &second).await && listed().await.contains("\"ben\""));
}
