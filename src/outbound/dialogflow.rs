//! Dialogflow CX, by `detectIntent`. The service account signs its own token, so no server is asked for one.

use jsonwebtoken::{Algorithm, EncodingKey, Header};
use serde_json::{Value, json};

use super::buttons::{each, heard, message};
use super::{Shared, bearer};
use crate::center::flow::outside::Dialogflow;
use crate::session::input::BotAct;
use crate::session::outside::{Said, Turn};
use crate::shard::api::outside::{Answer, Request};
use crate::words::Time;

/// The longest text that every agent takes, characters.
const TEXT_CHARS: usize = 256;
/// The life of a token as Google wants it, seconds.
const TOKEN_SECONDS: u64 = 3_600;
/// Messages that end its part, with the result; the first wins.
const ENDS: [(&str, &str); 2] = [("liveAgentHandoff", "agent"), ("endInteraction", "solved")];

impl Shared {
    /// Lets the agent answer.
    pub(super) async fn dialogflow(
        &self,
        request: &Request,
        (turn, said): (&Turn, &Said),
        agent: &Dialogflow,
    ) -> Option<Answer> {
        let token = token(agent, self.runtime.now())
            .inspect_err(|error| tracing::warn!(outside = turn.name, error = %error, "a bot's private_key signs nothing"))
            .ok()?;
        let url = format!("{}/sessions/{}:detectIntent", turn.bot.url.trim_end_matches('/'), request.session);
        let input =
            json!({ "text": { "text": heard(said, TEXT_CHARS) }, "languageCode": language(agent, turn) });
        let answer =
            self.speak(&url, bearer(&token), &json!({ "queryInput": input }), request.within).await?;
        let messages = &answer.get("queryResult")?["responseMessages"];
        let end = ENDS.iter().find(|(key, _)| each(messages).any(|one| one.get(key).is_some()));
        Some(Answer::Turn(
            each(messages).filter_map(act).collect(),
            end.map(|(_, result)| (*result).to_owned()),
        ))
    }
}

fn token(agent: &Dialogflow, now: Time) -> jsonwebtoken::errors::Result<String> {
    let mut header = Header::new(Algorithm::RS256);
    header.kid = Some(agent.private_key_id.clone());
    let (account, now) = (&agent.client_email, now.0 / 1_000);
    let claims = json!({
        "iss": account, "sub": account, "aud": "https://dialogflow.googleapis.com/", "iat": now, "exp": now + TOKEN_SECONDS,
    });
    jsonwebtoken::encode(&header, &claims, &EncodingKey::from_rsa_pem(agent.private_key.as_bytes())?)
}

/// The customer's language, where the agent has it.
fn language<'a>(agent: &'a Dialogflow, turn: &Turn) -> Option<&'a String> {
    let read = turn.data.get("customer.language").map_or("", String::as_str);
    let has = |code: &str| agent.languages.iter().find(|known| known.eq_ignore_ascii_case(code));
    has(read).or_else(|| has(read.split('-').next()?)).or(agent.languages.first())
}

/// A text, or the chips of a payload for Dialogflow Messenger.
fn act(one: &Value) -> Option<BotAct> {
    let chips = each(&one["payload"]["richContent"]).flat_map(each).find(|part| part["type"] == "chips");
    let lines: Vec<_> = each(&one["text"]["text"]).collect();
    message(&lines, chips.map_or(&Value::Null, |chips| &chips["options"]), ("text", "text"))
}
