//! Clients of Genesys Mobile Services, as they speak: every shape of request that is known of them, and answers held against all that they
//! insist on.

mod beside;
mod codes;
mod comet;
mod consults;
mod endings;
mod limits;
mod many;
mod masking;
mod migration;
mod parked;
mod requests;
mod talk;

use serde_json::{Value, json};

use super::support::http::{Answer, ask};
use super::support::node::{Plan, center};
use super::support::wait::PATIENCE;
use super::support::{Customer, Node};

/// A node that such clients find.
async fn node() -> Node {
    let gms = "[gms]\nservice = { \"Customer Support\" = \"support\" }\n";
    Plan::new().center(&format!("{}\n{gms}", center())).start().await
}

/// Types of events that clients know: one that knows fewer rejects the whole answer for any other.
const TYPES: [&str; 13] = [
    "ParticipantJoined",
    "ParticipantLeft",
    "Message",
    "PushUrl",
    "TypingStarted",
    "TypingStopped",
    "NicknameUpdated",
    "FileUploaded",
    "FileDeleted",
    "CustomNotice",
    "Notice",
    "IdleAlert",
    "IdleClose",
];

/// Holds an answer against what real clients insist on.
#[track_caller]
fn check(answer: &Value) {
    let is = |holds: bool, what: &str| assert!(holds, "{what} in {answer}");
    is(answer["chatEnded"].is_boolean(), "chatEnded is a boolean");
    is(answer["statusCode"].as_u64().is_some_and(|code| code <= 2), "statusCode is 0, 1 or 2");
    for text in ["chatId", "alias", "userId", "secureKey"] {
        is(answer[text].is_string(), text);
    }
    is(answer["nextPosition"].is_u64(), "nextPosition is a number");
    let messages = answer["messages"].as_array().expect("there is always a list of messages");
    let mut last = 0;
    for message in messages {
        let index = message["index"].as_u64().expect("an index");
        is(index > last, "numbers go up");
        last = index;
        is(message["type"].as_str().is_some_and(|kind| TYPES.contains(&kind)), "a known type");
        is(message["utcTime"].as_u64().is_some_and(|at| at > 1_600_000_000_000), "milliseconds");
        let from = &message["from"];
        is(from["nickname"].is_string() && from["participantId"].is_u64(), "who it is from");
        is(
            ["Client", "Agent", "Supervisor", "External"].iter().any(|kind| from["type"] == *kind),
            "what they are",
        );
        let data = message["userData"].as_object().into_iter().flatten();
        data.for_each(|(key, value)| is(value.is_string(), key));
    }
    let errors = answer["errors"].as_array().into_iter().flatten();
    errors.for_each(|error| is(error["code"].is_u64() && error["advice"].is_string(), "errors"));
}

/// A form as browsers send it.
async fn post(url: &str, fields: &[(&str, &str)]) -> Answer {
    let body = form_urlencoded::Serializer::new(String::new()).extend_pairs(fields).finish();
    let kind = "application/x-www-form-urlencoded; charset=UTF-8";
    ask("POST", url).header("content-type", kind).text(body).send().await
}

/// A conversation as a client keeps it.
#[derive(Clone, Debug)]
struct Chat {
    base: String,
    id: String,
    user: String,
    key: String,
    alias: String,
    /// Where the client stands.
    next: u64,
}

impl Chat {
    /// What pages send, empty fields included, with the slash that they put behind the address.
    async fn begin(node: &Node) -> (Self, Value) {
        let base = format!("{}/genesys/2/chat/support", node.public());
        let fields = [
            ("nickname", "Ada"),
            ("firstName", ""),
            ("lastName", ""),
            ("subject", "Parcel"),
            ("emailAddress", "ada@example.com"),
            ("text", ""),
            ("userData[Tier]", "gold"),
            ("userData[GCTI_LanguageCode]", "en-US"),
            ("userData[push_notification_deviceid]", "secret"),
        ];
        let answer = post(&format!("{base}/"), &fields).await.good();
        check(&answer);
        assert_eq!((&answer["statusCode"], &answer["chatEnded"]), (&json!(0), &json!(false)), "{answer}");
        let text = |name: &str| answer[name].as_str().unwrap_or_default().to_owned();
        let next = answer["nextPosition"].as_u64().unwrap_or_default();
        let (id, user, key, alias) = (text("chatId"), text("userId"), text("secureKey"), text("alias"));
        (Self { base, id, user, key, alias, next }, answer)
    }

    /// An operation with what every client sends; the answer is checked.
    async fn does(&mut self, operation: &str, more: &[(&str, &str)]) -> Value {
        let next = self.next.to_string();
        let mut fields = vec![("transcriptPosition", next.as_str())];
        fields.extend(more);
        let answer = self.raw(operation, &fields).await.good();
        check(&answer);
        if answer["statusCode"] == 0 {
            self.next = answer["nextPosition"].as_u64().unwrap_or_default();
        }
        answer
    }

    /// Polls until an event of a type comes.
    async fn hears(&mut self, kind: &str) -> Value {
        let heard = async {
            loop {
                let answer = self.does("refresh", &[]).await;
                if types(&answer).contains(&kind) {
                    return answer;
                }
            }
        };
        tokio::time::timeout(PATIENCE, heard).await.expect(kind)
    }

    /// The same without a place.
    async fn raw(&self, operation: &str, more: &[(&str, &str)]) -> Answer {
        let mut fields =
            vec![("userId", self.user.as_str()), ("secureKey", &self.key), ("alias", &self.alias)];
        fields.extend(more);
        post(&format!("{}/{}/{operation}", self.base, self.id), &fields).await
    }

    /// The same person at the native API.
    fn native(&self, node: &Node) -> Customer {
        Customer::known(node, &self.id, 1, &self.key)
    }
}

/// The types of the events of an answer.
fn types(answer: &Value) -> Vec<&str> {
    let messages = answer["messages"].as_array().into_iter().flatten();
    messages.filter_map(|message| message["type"].as_str()).collect()
}

/// The texts of its messages.
fn said(answer: &Value) -> Vec<&str> {
    let messages = answer["messages"].as_array().into_iter().flatten();
    messages
        .filter(|message| message["type"] == "Message")
        .filter_map(|message| message["text"].as_str())
        .collect()
}
