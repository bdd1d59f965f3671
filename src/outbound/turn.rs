//! A bot's turn as it travels: what was said, and what the bot makes of it.

use serde_json::{Value, json};

use super::{Reply, Shared};
use crate::json::bot_turn::BotTurn;
use crate::json::content::AnswerJson;
use crate::json::time::Moment;
use crate::session::outside::{Said, Turn};
use crate::shard::api::outside::{Answer, Request};
use crate::words::Role;

impl Shared {
    /// Asks a bot.
    pub(super) async fn turn(&self, request: &Request, turn: &Turn) -> Answer {
        let body = body(request, turn);
        let reply =
            self.post(&turn.bot.url, &turn.bot.secrets.current, (&request.id, &body), request.within).await;
        match reply {
            Reply::Good(status, _) if status.as_u16() == 202 => Answer::Later,
            Reply::Good(status, _) if status.as_u16() == 204 => Answer::Turn(Vec::new(), None),
            Reply::Good(_, answer) => match read(&answer) {
                Ok(answer) => answer,
                Err(error) => {
                    tracing::warn!(session = %request.session, error = %error, "a bot's answer is none");
                    Answer::Refused
                }
            },
            Reply::Refused(status) => {
                tracing::warn!(session = %request.session, status = status.as_u16(), "a bot refused its turn");
                Answer::Refused
            }
            Reply::Timeout => Answer::Timeout,
        }
    }
}

/// Where an answer is wrong is told without its words, which belong into no log.
fn read(answer: &[u8]) -> Result<Answer, String> {
    let turn: BotTurn = serde_json::from_slice(answer).map_err(|error| {
        format!("not the JSON of a turn, at line {} column {}", error.line(), error.column())
    })?;
    let (acts, done) = turn.acts().map_err(|_| "`content` is wrong, or has no `say` beside it")?;
    Ok(Answer::Turn(acts, done))
}

/// What is said last is what it answers, unless it was invited just now.
fn body(request: &Request, turn: &Turn) -> Value {
    let (before, said) = match turn.transcript.split_last() {
        Some((last, before)) if last.seq == turn.seq => (before, Some(last)),
        _ => (turn.transcript.as_slice(), None),
    };
    let mut event = match said {
        Some(said) => json!({
            "seq": said.seq.0, "at": Moment(said.at), "by": said.party.0, "type": "message", "text": said.text,
        }),
        None => json!({ "seq": turn.seq.0, "type": "joined" }),
    };
    if let Some(answer) = said.and_then(|said| said.answer.as_ref()) {
        event["answer"] = json!(AnswerJson::from(answer));
    }
    json!({
        "type": if said.is_some() { "bot.message" } else { "bot.invited" },
        "bot": turn.name,
        "session": request.session.to_string(),
        "party": turn.party.0,
        "service": request.service,
        "nick": turn.nick,
        "waiting": turn.waiting,
        "event": event,
        "data": turn.data,
        "transcript": before.iter().map(line).collect::<Vec<_>>(),
    })
}

fn line(said: &Said) -> Value {
    json!({ "seq": said.seq.0, "role": role(said.role), "text": said.text })
}

/// The word for a role.
pub(super) const fn role(role: Role) -> &'static str {
    match role {
        Role::Customer => "customer",
        Role::Agent => "agent",
        Role::Supervisor => "supervisor",
        Role::Bot => "bot",
        Role::Flow => "flow",
        Role::System => "system",
    }
}
