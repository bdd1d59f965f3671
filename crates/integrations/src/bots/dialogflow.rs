//! Dialogflow CX `detectIntent`. The service account signs its own token, so no token endpoint is called.

use holdfast_base::types::Time;
use holdfast_channel_adapters::push::InvalidInput;
use holdfast_channel_adapters::push::google::Signer;
use holdfast_config::center::integrations::Dialogflow;
use holdfast_domain::session::input::BotAct;
use holdfast_domain::session::outbound::{TranscriptEntry, TurnRequest};
use holdfast_shard_api::outbound::OutboundResult;
use serde_json::{Value, json};

use super::buttons::{self, array_items};
use super::{BotAdapter, attachments, non_empty_answer, utterance};
use crate::http::{self, Post, Response};
use crate::{Failure, RequestContext};

/// The longest input that every agent accepts, in characters.
const INPUT_CHARS_MAX: usize = 256;
/// The maximum. By default Dialogflow forgets a conversation after 30 minutes of silence.
const SESSION_TTL: &str = "86400s";
/// Messages that end the step, with the result; the first match wins.
const END_RESULTS: [(&str, &str); 2] = [("liveAgentHandoff", "agent"), ("endInteraction", "solved")];

pub(super) struct Adapter<'a> {
    pub(super) agent: &'a Dialogflow,
    pub(super) turn: &'a TurnRequest,
    pub(super) message: &'a TranscriptEntry,
}

impl BotAdapter for Adapter<'_> {
    async fn build_request(&self, context: &RequestContext<'_>) -> Result<Post, Failure> {
        let token = sign_token(self.agent, context.shared.runtime.now())
            .map_err(|_| Failure::invalid_request("`private_key` is not a valid RSA key in PEM"))?;
        let mut body = json!({
            "queryInput": {
                "text": { "text": utterance(self.message, INPUT_CHARS_MAX) },
                "languageCode": language(self.agent, self.turn),
            },
            "queryParams": { "sessionTtl": SESSION_TTL },
            // Omits the diagnostics, which can be far larger than the messages.
            "responseView": "DETECT_INTENT_RESPONSE_VIEW_BASIC",
        });
        if let Some(attachments) = attachments(self.turn, self.message) {
            body["queryParams"]["payload"] = json!({ "attachments": attachments });
        }
        let path = format!("/sessions/{}:detectIntent", context.request.session);
        Post::json(http::endpoint(&self.turn.bot.url, &path)?, &body)
            .with_header("authorization", &format!("Bearer {token}"))
    }

    fn parse_answer(&self, response: &Response) -> Result<OutboundResult, Failure> {
        parse(response.body()?)
    }
}

/// Parses a response.
///
/// # Errors
/// The body is invalid or has no message.
pub fn parse(body: &[u8]) -> Result<OutboundResult, Failure> {
    let json = http::parse_json(body)?;
    let result =
        json.get("queryResult").ok_or_else(|| Failure::invalid_response("`queryResult` is missing"))?;
    let messages = &result["responseMessages"];
    let end =
        END_RESULTS.iter().find(|(key, _)| array_items(messages).any(|message| message.get(key).is_some()));
    non_empty_answer(array_items(messages).filter_map(to_bot_act).collect(), end.map(|(_, result)| *result))
}

fn sign_token(agent: &Dialogflow, now: Time) -> Result<String, InvalidInput> {
    let signer = Signer {
        client_email: &agent.client_email,
        private_key_id: &agent.private_key_id,
        private_key: &agent.private_key,
    };
    signer.sign("https://dialogflow.googleapis.com/", "sub", signer.client_email, now.0 / 1_000)
}

/// The customer's language if the agent has it, or else the agent's first.
fn language<'a>(agent: &'a Dialogflow, turn: &TurnRequest) -> Option<&'a String> {
    let wanted = turn.language.as_str();
    let find = |code: &str| agent.languages.iter().find(|known| known.eq_ignore_ascii_case(code));
    find(wanted).or_else(|| find(wanted.split('-').next()?)).or(agent.languages.first())
}

/// A text, or the chips of a Dialogflow Messenger payload.
fn to_bot_act(message: &Value) -> Option<BotAct> {
    let chips = array_items(&message["payload"]["richContent"])
        .flat_map(array_items)
        .find(|part| part["type"] == "chips");
    let lines: Vec<_> = array_items(&message["text"]["text"]).collect();
    buttons::message_with_buttons(
        &lines,
        chips.map_or(&Value::Null, |chips| &chips["options"]),
        "text",
        "text",
    )
}
