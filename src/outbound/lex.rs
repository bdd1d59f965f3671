//! Amazon Lex V2, by `RecognizeText`. Requests are signed as those to a bucket are; no other source of keys is ever asked.

use object_store::aws::{AwsAuthorizer, AwsCredential};
use object_store::client::HttpRequest;
use reqwest::header::HeaderMap;
use serde_json::{Value, json};

use super::Shared;
use super::buttons::{each, heard, message};
use crate::center::flow::outside::Lex;
use crate::session::input::BotAct;
use crate::session::outside::{Said, Turn};
use crate::shard::api::outside::{Answer, Request};

/// The longest text that Lex takes, characters.
const TEXT_CHARS: usize = 1_024;

impl Shared {
    /// Lets Lex answer.
    pub(super) async fn lex(
        &self,
        request: &Request,
        (turn, said): (&Turn, &Said),
        lex: &Lex,
    ) -> Option<Answer> {
        let url = format!("{}/sessions/{}/text", turn.bot.url.trim_end_matches('/'), request.session);
        let body = json!({ "text": heard(said, TEXT_CHARS) });
        let answer = self.speak(&url, sign(lex, &url, &body)?, &body, request.within).await?;
        let done = result(answer.get("sessionState")?).map(str::to_owned);
        Some(Answer::Turn(each(&answer["messages"]).filter_map(act).collect(), done))
    }
}

/// The headers of Signature Version 4.
fn sign(lex: &Lex, url: &str, body: &Value) -> Option<HeaderMap> {
    let (key_id, secret_key) = (lex.access_key_id.clone(), lex.secret_access_key.clone());
    let credential = AwsCredential { key_id, secret_key, token: None };
    let url = reqwest::Url::parse(url).ok()?;
    let mut request = HttpRequest::new(body.to_string().into());
    *request.method_mut() = reqwest::Method::POST;
    *request.uri_mut() = url.as_str().parse().ok()?;
    AwsAuthorizer::new(&credential, "lex", &lex.region).try_authorize(&mut request, None).ok()?;
    Some(request.into_parts().0.headers)
}

fn act(one: &Value) -> Option<BotAct> {
    let card = &one["imageResponseCard"];
    let lines = match one["contentType"].as_str()? {
        "PlainText" => vec![&one["content"]],
        "ImageResponseCard" => vec![&card["title"], &card["subtitle"], &card["imageUrl"]],
        // Speech and payloads are for other clients.
        _ => return None,
    };
    message(&lines, &card["buttons"], ("text", "value"))
}

/// With which result its part is over. What Lex did not understand, or leaves to its caller to fulfil, goes to a person.
fn result(state: &Value) -> Option<&str> {
    let intent = &state["intent"];
    let is_solved = intent["state"] == "Fulfilled" && intent["name"] != "FallbackIntent";
    (state["dialogAction"]["type"] == "Close").then_some(if is_solved { "solved" } else { "agent" })
}
