//! The overview of a day with chat, email and WhatsApp equals a count by hand.

use std::collections::BTreeMap;

use holdfast_provider_simulator::Kind;
use jiff::Timestamp;
use serde_json::{Value, json};

use super::support::{error_summary, get, post, report};
use crate::messaging::support::{Harness, SERVICE};
use crate::support::http::http_request;
use crate::support::wait::until;
use crate::support::{Agent, Customer};

const ANSWER: &str = "Your parcel arrives on Tuesday.";
const MAIL: &str = r#"
[channel.mail]
kind = "email"
from = "help@example.com"
imap_password = "secret"
since = "2026-01-01"
authentication_server = "mx.example.com"
poll_every = "100ms"
send_delay = "1m"
"#;

struct Day {
    harness: Harness,
    mailbox: String,
    ann: Agent,
    ben: Agent,
}

/// A conversation, and the time of the customer's question.
struct Question {
    session: String,
    at: Value,
}

fn millis(time: &Value) -> i64 {
    time.as_str().and_then(|text| text.parse::<Timestamp>().ok()).expect("a time").as_millisecond()
}

async fn act(agent: &Agent, session: &str, name: &str, body: Value) -> Value {
    post(agent, &format!("/v1/sessions/{session}/{name}"), body).await
}

impl Day {
    async fn start() -> Self {
        let mut urls = BTreeMap::new();
        crate::released::mail::start(&mut urls);
        let mail = format!("{MAIL}service = '{SERVICE}'\nimap = {}\nsmtp = {}\n", urls["imap"], urls["smtp"]);
        let builder = Harness::builder(&[Kind::WhatsApp]).service_keys("inbox = true\nask_rating = false");
        let harness = builder.extra_toml(&mail).start().await;
        let ann = harness.ready_agent("ann").await;
        let ben = Agent::sign_in(&harness.node, "ben").await;
        Self { harness, mailbox: format!("{}/inbox", urls["mail"].as_str().expect("a URL")), ann, ben }
    }

    async fn question(&self, session: String, text: &str) -> Question {
        let at = self.harness.wait_event(&session, |event| event["text"] == text).await["at"].clone();
        Question { session, at }
    }

    async fn chat(&self) -> (Customer, Question) {
        let body = json!({"service": "support", "nick": "Cleo", "text": "Where is my parcel?"});
        let customer = Customer::create_with(&self.harness.node, &body).await;
        let question = self.question(customer.session.clone(), "Where is my parcel?").await;
        (customer, question)
    }

    async fn whatsapp(&self, number: u32) -> Question {
        let phone = self.harness.phone(Kind::WhatsApp, number);
        phone.send_text("Where is my parcel?").await;
        self.question(self.harness.wait_session(&phone).await, "Where is my parcel?").await
    }

    async fn email(&self, name: &str) -> Question {
        let email = format!(
            "Authentication-Results: mx.example.com; dmarc=pass header.from=example.org\r\n\
             From: {name}@example.org\r\nTo: help@example.com\r\nMessage-ID: <{name}@example.org>\r\n\
             Subject: {name}\r\n\r\nWhere is my parcel?\r\n"
        );
        assert_eq!(http_request("POST", &self.mailbox).json(&json!(email)).send().await.status, 200);
        let session = until("the email in the inbox", || async {
            let page = get(&self.ann, "/v1/inbox?view=open").await;
            let entry = page["entries"].as_array()?.iter().find(|entry| entry["subject"] == name)?;
            entry["session"].as_str().map(str::to_owned)
        });
        self.question(session.await, "Where is my parcel?").await
    }

    async fn spam(&self, name: &str) -> String {
        let session = self.email(name).await.session;
        act(&self.ann, &session, "conclude", json!({"spam": true})).await;
        session
    }

    async fn reply_time_ms(&self, question: &Question, session: &str) -> i64 {
        millis(&self.harness.wait_event(session, |event| event["text"] == ANSWER).await["at"])
            - millis(&question.at)
    }

    async fn answer(&self, agent: &Agent, question: &Question) -> i64 {
        act(agent, &question.session, "messages", json!({"text": ANSWER})).await;
        self.reply_time_ms(question, &question.session).await
    }

    /// Four conversations that get an answer, and their first reply times. The email stays open.
    async fn add_answered(&self) -> [i64; 4] {
        let (customer, chat) = self.chat().await;
        self.harness.accept(&self.ann, &chat.session).await;
        let in_chat = self.answer(&self.ann, &chat).await;
        customer
            .request("POST", "/data")
            .json(&json!({"set": {"customer.stars": "5"}}))
            .send()
            .await
            .ok_json();
        act(&self.ann, &chat.session, "conclude", json!({})).await;
        post(&self.ann, "/v1/agents/me/state", json!({"state": "not_ready"})).await;

        let direct = self.whatsapp(1).await;
        let directly = self.answer(&self.ben, &direct).await;
        act(&self.ben, &direct.session, "conclude", json!({})).await;

        let dropped = self.whatsapp(2).await;
        act(&self.ben, &dropped.session, "conclude", json!({})).await;
        let request = self.ben.request("POST", &format!("/v1/follow-ups/{}/reply", dropped.session));
        let reply =
            request.header("Idempotency-Key", "a").json(&json!({"text": ANSWER})).send().await.ok_json();
        let next = reply["session"].as_str().expect("the next conversation");
        let as_follow_up = self.reply_time_ms(&dropped, next).await;
        act(&self.ben, next, "conclude", json!({})).await;

        [in_chat, directly, as_follow_up, self.answer(&self.ann, &self.email("dora").await).await]
    }

    /// Spam, and five customers who still wait. Returns the oldest questions by email, WhatsApp and chat.
    async fn add_unanswered(&self) -> [Value; 3] {
        self.spam("offers").await;
        let canceled = self.email("emil").await;
        let sent = act(&self.ann, &canceled.session, "messages", json!({"text": ANSWER})).await;
        act(&self.ann, &canceled.session, &format!("messages/{}/retract", sent["seq"]), json!({})).await;

        let snoozed = self.whatsapp(3).await;
        act(&self.ben, &snoozed.session, "park", json!({})).await;
        act(&self.ann, &self.whatsapp(4).await.session, "messages", json!({"text": "Let me check."})).await;

        let (customer, abandoned) = self.chat().await;
        customer.request("POST", "/leave").json(&json!({})).send().await.ok_json();
        self.chat().await;
        [canceled.at, snoozed.at, abandoned.at]
    }
}

async fn expect_figures(label: &str, expected: Value, figures: impl AsyncFn() -> Value) {
    let last = parking_lot::Mutex::new(Value::Null);
    until(&format!("{label} to be {expected}"), || async {
        let found = figures().await;
        if std::mem::replace(&mut *last.lock(), found.clone()) != found {
            println!("{label}: {found}");
        }
        (found == expected).then_some(())
    })
    .await;
}

/// The metrics of each row, in the order of `names`.
async fn row_metrics(caller: &Agent, of: &str, names: &[&str]) -> Value {
    let report = report(caller, &format!("of={of}&metrics={}", names.join(","))).await;
    let row = |row: &Value| {
        let figures: Value = names.iter().map(|name| row["metrics"][name].clone()).collect();
        (row["id"].as_str().expect("an id").to_owned(), figures)
    };
    Value::Object(report["rows"].as_array().expect("rows").iter().map(row).collect())
}

fn backlog_json([queued, inbox, snoozed, follow_up]: [u32; 4], oldest: &Value) -> Value {
    json!({"waiting": queued + inbox + snoozed + follow_up, "queued": queued, "inbox": inbox, "snoozed": snoozed,
        "follow_up": follow_up, "oldest_since": oldest})
}

#[tokio::test]
async fn the_figures_and_the_backlog_of_all_channels_equal_a_count_by_hand() {
    let day = Day::start().await;
    let [chat, direct, follow_up, email] = day.add_answered().await.map(|time| time as f64);
    let [canceled, snoozed, abandoned] = day.add_unanswered().await;
    let sue = Agent::sign_in(&day.harness.node, "sue").await;

    // "Let me check" is an inbox reply. The canceled email and the reply to the follow-up are not.
    let names = ["received", "resolved", "first_reply_time", "inbox_replies", "replies_in_time", "csat"];
    let by_channel = json!({
        "web": [3, 1, chat, 0, null, 1.0],
        "whatsapp": [4, 2, f64::midpoint(direct, follow_up), 2, 1.0, null],
        "mail": [2, 0, email, 1, 1.0, null],
    });
    expect_figures("the channels", by_channel, async || row_metrics(&sue, "channel", &names).await).await;
    let by_agent =
        json!({"ann": [1, f64::midpoint(chat, email)], "ben": [2, f64::midpoint(direct, follow_up)]});
    let mut agents = row_metrics(&sue, "agent", &["resolved", "first_reply_time"]).await;
    // Her time signed in may already have a row.
    agents.as_object_mut().expect("rows").remove("sue");
    assert_eq!(agents, by_agent);

    let backlog =
        async |caller: &Agent, query: &str| get(caller, &format!("/v1/statistics/backlog?{query}")).await;
    let by_channel = json!({
        "web": backlog_json([1, 0, 0, 1], &abandoned),
        "whatsapp": backlog_json([0, 1, 1, 0], &snoozed),
        "mail": backlog_json([0, 1, 0, 0], &canceled),
    });
    expect_figures("the backlog", by_channel, async || backlog(&sue, "of=channel").await["rows"].take())
        .await;
    let all = backlog(&sue, "").await;
    assert_eq!((&all["total"], &all["partial"]), (&backlog_json([1, 2, 1, 1], &canceled), &json!(false)));
    assert_eq!(all["ages"][0], json!({"from_hours": 0, "waiting": 5}));
    let of_ben = backlog_json([0, 0, 1, 0], &snoozed);
    let by_agent = json!({"ann": backlog_json([0, 2, 0, 0], &canceled), "ben": of_ben});
    assert_eq!(backlog(&sue, "of=agent").await["rows"], by_agent);
    assert_eq!(backlog(&sue, "channel=mail,web&service=support").await["total"]["waiting"], 2);

    assert_eq!(backlog(&day.ben, "").await["total"], of_ben);
    assert_eq!(error_summary(&day.ben, "/v1/statistics/backlog?agent=ann").await, "403 not_allowed agent");
    assert_eq!(error_summary(&sue, "/v1/statistics/backlog?unit=other").await, "403 not_allowed unit");
    assert_eq!(error_summary(&sue, "/v1/statistics/backlog?of=tag").await, "400 malformed_query of");

    // Spam that was genuine, reopened without and with an answer.
    let unanswered = day.spam("fay").await;
    post(&day.ann, &format!("/v1/records/{unanswered}/reopen"), json!({})).await;
    let answered = day.spam("gus").await;
    let next = post(&day.ann, &format!("/v1/records/{answered}/reopen"), json!({"text": ANSWER})).await;
    act(&day.ann, next["session"].as_str().expect("the next conversation"), "conclude", json!({})).await;
    let by_channel = json!({"web": [3, 1], "whatsapp": [4, 2], "mail": [4, 1]});
    expect_figures("the channels", by_channel, async || row_metrics(&sue, "channel", &names[..2]).await)
        .await;
}
