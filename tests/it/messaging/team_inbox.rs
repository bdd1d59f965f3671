//! The acts, frames and errors of the team inbox, through the API.

use holdfast_provider_simulator::{Fault, Kind, Phone};
use serde_json::{Value, json};

use super::support::Harness;
use crate::api::outbound::smtp_server::{Behavior, SmtpServer};
use crate::support::http::HttpResponse;
use crate::support::node::{NodePlan, center};
use crate::support::wait::until;
use crate::support::{Agent, Customer};

/// One WhatsApp conversation in the inbox, and two agents.
struct Team {
    harness: Harness,
    phone: Phone,
    session: String,
    ann: Agent,
    ben: Agent,
}

pub(super) fn account(name: &str, unit: &str, role: &str) -> String {
    let demo = center();
    let hash = demo.lines().find(|line| line.starts_with("password_hash")).expect("a password");
    format!("[agent.{name}]\nnick = '{name}'\nunits = ['{unit}']\nroles = ['{role}']\n{hash}\n")
}

async fn post(agent: &Agent, session: &str, act: &str, body: Value) -> HttpResponse {
    agent.request("POST", &format!("/v1/sessions/{session}/{act}")).json(&body).send().await
}

impl Team {
    async fn start(keys: &str, tables: &str) -> Self {
        let builder = Harness::builder(&[Kind::WhatsApp]).service_keys(&format!("inbox = true\n{keys}"));
        let harness = builder.extra_toml(tables).start().await;
        let ann = harness.ready_agent("ann").await;
        let ben = Agent::sign_in(&harness.node, "ben").await;
        let phone = harness.phone(Kind::WhatsApp, 1);
        phone.send_text("Where is my parcel?").await;
        let session = harness.wait_session(&phone).await;
        harness.wait_event(&session, |event| event["why"] == "entered").await;
        Self { harness, phone, session, ann, ben }
    }

    async fn act(&self, agent: &Agent, act: &str, body: Value) -> HttpResponse {
        post(agent, &self.session, act, body).await
    }

    async fn status(&self) -> Value {
        self.harness.staff_request("GET", &format!("/v1/sessions/{}", self.session)).send().await.ok_json()
    }

    async fn wait_for_change(&self, reason: &str) -> Value {
        self.harness
            .wait_event(&self.session, |event| event["type"] == "inbox_changed" && event["why"] == reason)
            .await
    }
}

#[tokio::test]
async fn one_of_two_guarded_files_is_sent_and_a_retry_returns_its_result() {
    let team = Team::start("", "").await;
    let after = team.status().await["seq"].clone();
    let path =
        format!("/v1/sessions/{}/files?id=f&name=a.png&after={after}&unless_answered=true", team.session);
    let upload = |agent: &Agent| agent.request("POST", &path).body(b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR".to_vec());
    let (first, second) = tokio::join!(upload(&team.ann).send(), upload(&team.ben).send());
    let (winner, won, lost) =
        if first.status == 200 { (&team.ann, first, second) } else { (&team.ben, second, first) };
    assert_eq!(lost.error_code(), "already_answered");
    assert_eq!(upload(winner).send().await.ok_json()["seq"], won.ok_json()["seq"]);
}

#[tokio::test]
async fn one_of_two_replies_is_sent_and_its_author_keeps_the_thread_across_a_crash_and_the_close() {
    let mut team = Team::start("", "").await;
    let body =
        json!({"id": "r", "text": "Today.", "after": team.status().await["seq"], "unless_answered": true});
    let (first, second) = tokio::join!(
        team.act(&team.ann, "messages", body.clone()),
        team.act(&team.ben, "messages", body.clone())
    );
    let (name, won, lost) = if first.status == 200 { ("ann", first, second) } else { ("ben", second, first) };
    assert_eq!(lost.error_code(), "already_answered");
    let sent = team.harness.wait_event(&team.session, |event| event["text"] == "Today.").await;
    assert_eq!(won.ok_json()["seq"], sent["seq"]);
    team.harness.wait_received(&team.phone, |message| message.text == "Today.").await;
    team.harness.node.kill();
    team.harness.node.start_and_wait().await;
    let winner = Agent::sign_in(&team.harness.node, name).await;
    assert_eq!(team.act(&winner, "messages", body).await.ok_json()["seq"], sent["seq"]);
    team.act(&winner, "conclude", json!({})).await.ok_json();
    team.phone.send_text("It has not come. Where is it?").await;
    let next = until("the next conversation", || async {
        team.harness.sessions(&team.phone).await.into_iter().find(|session| *session != team.session)
    })
    .await;
    let entered = team.harness.wait_event(&next, |event| event["why"] == "entered").await;
    assert_eq!((&entered["assignee"], &entered["unread"]), (&json!(name), &json!(true)));
}

#[tokio::test]
async fn conflicting_and_invalid_acts_get_their_errors() {
    let many: Vec<String> = (0..16).map(|number| format!("a{number}")).collect();
    let mut tables: Vec<String> = many.iter().map(|name| account(name, "demo", "agent")).collect();
    tables.extend([
        "[unit.far]\ntitle = 'Far'\n".into(),
        account("fay", "far", "agent"),
        account("robo", "demo", "bot"),
    ]);
    let team = Team::start("", &tables.concat()).await;
    for name in ["nobody", "robo", "fay"] {
        assert_eq!(team.act(&team.ben, "transfer", json!({"agent": name})).await.error_code(), "no_target");
        assert_eq!(
            team.act(&team.ben, "notes", json!({"text": "x", "mentions": [name]})).await.error_code(),
            "no_target"
        );
    }
    team.act(&team.ann, "messages", json!({"text": "Today."})).await.ok_json();
    team.act(&team.ann, "notes", json!({"text": "x", "mentions": many})).await.ok_json();
    for (act, body, status, code) in [
        ("pull", json!({}), 409, "already_assigned"),
        ("pull", json!({"from": "sue"}), 409, "already_assigned"),
        ("conclude", json!({"after": 1}), 409, "unread_messages"),
        ("conclude", json!({"after": 1, "spam": true}), 409, "unread_messages"),
        ("park", json!({"after": 1}), 409, "unread_messages"),
        ("messages", json!({"text": "x", "after": 1, "unless_answered": true}), 409, "already_answered"),
        ("messages", json!({"text": "x", "unless_answered": true}), 422, "malformed_field"),
        ("notes", json!({"text": "x", "mentions": ["sue"]}), 413, "too_large"),
        ("consults", json!({"agent": "sue", "mode": "consult"}), 409, "not_assigned"),
    ] {
        let answer = team.act(&team.ben, act, body).await;
        assert!(answer.status == status && answer.error_code() == code, "{act}: {}", answer.text);
    }
    for name in ["robo", "fay"] {
        let outsider = Agent::sign_in(&team.harness.node, name).await;
        assert!(matches!(team.act(&outsider, "messages", json!({"text": "x"})).await.status, 403 | 404));
    }
    team.act(&team.ben, "pull", json!({"from": "ann"})).await.ok_json();
    assert_eq!(team.status().await["head"]["inbox"]["assignee"], "ben");
}

#[tokio::test]
async fn a_colleague_sees_typing_and_alerts_and_an_unanswered_assignment_becomes_unattended() {
    let team = Team::start("reply_target = '2s'", "").await;
    let mut socket = team.ben.go_ready().await;
    socket.send(&json!({"op": "watch", "session": team.session})).await;
    socket.wait_message("Where is my parcel?").await;
    assert_eq!(team.act(&team.ann, "typing", json!({})).await.status, 204);
    assert_eq!(socket.find(|frame| frame.get("typing").cloned()).await["agent"], "ann");
    team.act(&team.ann, "messages", json!({"text": "Today."})).await.ok_json();
    team.act(&team.ann, "transfer", json!({"agent": "ben"})).await.ok_json();
    assert_eq!(socket.find(|frame| frame.get("alert").cloned()).await["inbox"], "unread");
    socket.send(&json!({"op": "seen", "id": "s", "session": team.session})).await;
    assert_eq!(team.wait_for_change("read").await["unread"], false);
    team.act(&team.ann, "notes", json!({"text": "Look", "mentions": ["Ben"]})).await.ok_json();
    assert_eq!(socket.find(|frame| frame.get("alert").cloned()).await["inbox"], "mention");
    team.phone.send_text("When exactly?").await;
    let late = team.wait_for_change("unattended").await;
    assert_eq!((&late["assignee"], &late["unattended"]), (&json!("ben"), &json!(true)));
}

#[tokio::test]
async fn spam_gets_no_follow_up_or_survey_and_a_mention_outlasts_it() {
    let team = Team::start("ask_rating = true\ndispositions = ['solved']", "").await;
    team.act(&team.ann, "notes", json!({"text": "Again", "mentions": ["ben"]})).await.ok_json();
    team.act(&team.ann, "conclude", json!({"spam": true})).await.ok_json();
    team.harness.wait_event(&team.session, |event| event["type"] == "follow_up_resolved").await;
    team.harness.wait_event(&team.session, |event| event["type"] == "stopped").await;
    let status = team.ben.request("GET", &format!("/v1/sessions/{}", team.session)).send().await.ok_json();
    assert_eq!(
        (&status["head"]["disposition"], &status["head"]["mentions"]),
        (&json!("spam"), &json!(["ben"]))
    );
    team.act(&team.ben, "seen", json!({})).await.ok_json();
    assert_eq!(team.status().await["head"]["mentions"], Value::Null);
}

#[tokio::test]
async fn a_failed_reply_ends_the_snooze() {
    let team = Team::start("", "").await;
    team.act(&team.ann, "park", json!({})).await.ok_json();
    team.harness.simulator.inject(Kind::WhatsApp, Fault::AccountErrorInReceipt, 2);
    team.act(&team.ann, "messages", json!({"text": "Today."})).await.ok_json();
    let failed = team.wait_for_change("failed").await;
    assert!(
        failed["state"] == "open" && failed["unread"] == true && failed["reply_due"].is_string(),
        "{failed}"
    );
}

#[tokio::test]
async fn the_first_reply_to_a_left_message_is_emailed_and_the_customer_sees_no_inbox() {
    let smtp = SmtpServer::start(Behavior::PlainOnly).await;
    let service = "[service.shop]\nunit = 'demo'\nqueue = 'support'\ninbox = true\nleave_message = true\n\
        timers = { absent_after = '1s', leave_after = '2s' }\n";
    let mail =
        format!("[mail]\nsmtp = 'smtp://127.0.0.1:{}?tls=none'\nfrom = 'chat@example.com'\n", smtp.port);
    let node = NodePlan::new().center(&format!("{}{service}{mail}", center())).start().await;
    let body = json!({"service": "shop", "text": "Where is it?", "contact": {"email": "cleo@example.com"}});
    let customer = Customer::create_with(&node, &body).await;
    super::push::wait_for_events(&node, &customer.session, "inbox_changed", 1).await;
    let ann = Agent::sign_in(&node, "ann").await;
    post(&ann, &customer.session, "messages", json!({"text": "It arrives today."})).await.ok_json();
    post(&ann, &customer.session, "conclude", json!({})).await.ok_json();
    assert!(smtp.first_message().await.contains("It arrives today."));
    let seen =
        json!([customer.events().await, customer.request("GET", "").send().await.ok_json()]).to_string();
    assert!(!seen.contains("inbox") && !seen.contains("assignee"), "{seen}");
}

#[tokio::test]
async fn the_whole_unit_sees_the_work_of_a_removed_queue_and_assignee() {
    let removed =
        format!("[queue.night]\nunit = 'demo'\n{}queues = ['night']\n", account("cy", "demo", "agent"));
    let team = Team::start("reply_target = '2s'", &removed).await;
    for target in [json!({"queue": "night"}), json!({"agent": "cy"})] {
        team.act(&team.ann, "transfer", target).await.ok_json();
    }
    let active = team.harness.node.ops_request("GET", "/v1/config").send().await;
    assert!(active.text.contains(&removed));
    let request = team.harness.node.ops_request("PUT", "/v1/config").header("if-match", &active.etag);
    request.text(active.text.replace(&removed, "")).send().await.ok_json();
    until("the unattended conversation", || async {
        let list = team.ben.request("GET", "/v1/inbox?view=unattended").send().await;
        list.text.contains(&team.session).then_some(())
    })
    .await;
    team.act(&team.ben, "pull", json!({"from": "cy"})).await.ok_json();
}
