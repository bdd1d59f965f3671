//! Tests the Genesys Mobile Services (GMS) API. The tests send every known form of request, and check that
//! each response has what real clients require.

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

use super::support::http::{HttpResponse, http_request};
use super::support::node::{NodePlan, center};
use super::support::wait::WAIT_TIMEOUT;
use super::support::{Customer, Node};

async fn gms_node() -> Node {
    let gms = "[gms]\nservice = { \"Customer Support\" = \"support\" }\n";
    NodePlan::new().center(&format!("{}\n{gms}", center())).start().await
}

/// The event types that GMS clients know. An event of any other type makes some clients reject the whole
/// response.
const KNOWN_EVENT_TYPES: [&str; 13] = [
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

/// Asserts that a response has everything that real clients require.
#[track_caller]
fn assert_well_formed(response: &Value) {
    let expect = |holds: bool, expected: &str| assert!(holds, "expected {expected} in {response}");
    expect(response["chatEnded"].is_boolean(), "a boolean chatEnded");
    expect(response["statusCode"].as_u64().is_some_and(|code| code <= 2), "a statusCode of 0, 1 or 2");
    for text in ["chatId", "alias", "userId", "secureKey"] {
        expect(response[text].is_string(), text);
    }
    expect(response["nextPosition"].is_u64(), "a numeric nextPosition");
    let messages = response["messages"].as_array().expect("every response must have a list of messages");
    let mut last = 0;
    for message in messages {
        let index = message["index"].as_u64().expect("an index");
        expect(index > last, "increasing indexes");
        last = index;
        expect(
            message["type"].as_str().is_some_and(|kind| KNOWN_EVENT_TYPES.contains(&kind)),
            "a known type",
        );
        expect(
            message["utcTime"].as_u64().is_some_and(|at| at > 1_600_000_000_000),
            "a time in milliseconds",
        );
        let from = &message["from"];
        expect(
            from["nickname"].is_string() && from["participantId"].is_u64(),
            "the sender's nickname and id",
        );
        expect(
            ["Client", "Agent", "Supervisor", "External"].iter().any(|kind| from["type"] == *kind),
            "a known sender type",
        );
        let data = message["userData"].as_object().into_iter().flatten();
        data.for_each(|(key, value)| expect(value.is_string(), key));
    }
    let errors = response["errors"].as_array().into_iter().flatten();
    errors
        .for_each(|error| expect(error["code"].is_u64() && error["advice"].is_string(), "a code and advice"));
}

async fn post_form(url: &str, fields: &[(&str, &str)]) -> HttpResponse {
    let body = form_urlencoded::Serializer::new(String::new()).extend_pairs(fields).finish();
    let kind = "application/x-www-form-urlencoded; charset=UTF-8";
    http_request("POST", url).header("content-type", kind).text(body).send().await
}

/// The state that a client keeps for one conversation.
#[derive(Clone, Debug)]
struct Chat {
    base: String,
    id: String,
    user: String,
    key: String,
    alias: String,
    next_position: u64,
}

impl Chat {
    /// Requests a chat as real widgets do: with empty fields, and a trailing slash.
    async fn begin(node: &Node) -> (Self, Value) {
        let base = format!("{}/genesys/2/chat/support", node.public_url());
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
        let response = post_form(&format!("{base}/"), &fields).await.ok_json();
        assert_well_formed(&response);
        assert_eq!(
            (&response["statusCode"], &response["chatEnded"]),
            (&json!(0), &json!(false)),
            "{response}"
        );
        let text = |name: &str| response[name].as_str().unwrap_or_default().to_owned();
        let next = response["nextPosition"].as_u64().unwrap_or_default();
        let id = text("chatId");
        let user = text("userId");
        let key = text("secureKey");
        let alias = text("alias");
        (Self { base, id, user, key, alias, next_position: next }, response)
    }

    /// Sends an operation with the transcript position, checks the response, and advances the position.
    async fn call(&mut self, operation: &str, more: &[(&str, &str)]) -> Value {
        let next = self.next_position.to_string();
        let mut fields = vec![("transcriptPosition", next.as_str())];
        fields.extend(more);
        let response = self.call_unchecked(operation, &fields).await.ok_json();
        assert_well_formed(&response);
        if response["statusCode"] == 0 {
            self.next_position = response["nextPosition"].as_u64().unwrap_or_default();
        }
        response
    }

    async fn await_event(&mut self, kind: &str) -> Value {
        let arrival = async {
            loop {
                let response = self.call("refresh", &[]).await;
                if event_types(&response).contains(&kind) {
                    return response;
                }
            }
        };
        tokio::time::timeout(WAIT_TIMEOUT, arrival).await.expect(kind)
    }

    /// Sends an operation without a transcript position, and returns the unchecked response.
    async fn call_unchecked(&self, operation: &str, more: &[(&str, &str)]) -> HttpResponse {
        let mut fields =
            vec![("userId", self.user.as_str()), ("secureKey", &self.key), ("alias", &self.alias)];
        fields.extend(more);
        post_form(&format!("{}/{}/{operation}", self.base, self.id), &fields).await
    }

    fn native_customer(&self, node: &Node) -> Customer {
        Customer::existing(node, &self.id, 1, &self.key)
    }
}

fn event_types(response: &Value) -> Vec<&str> {
    let messages = response["messages"].as_array().into_iter().flatten();
    messages.filter_map(|message| message["type"].as_str()).collect()
}

fn message_texts(response: &Value) -> Vec<&str> {
    let messages = response["messages"].as_array().into_iter().flatten();
    messages
        .filter(|message| message["type"] == "Message")
        .filter_map(|message| message["text"].as_str())
        .collect()
}
