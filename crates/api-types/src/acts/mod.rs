//! Converts request bodies to acts, for both REST and WebSocket. The session checks limits and permissions.

pub mod complete;
pub mod consult;
pub mod messaging;
pub mod park;
pub mod pull;
pub mod tags;

use holdfast_base::types::file::FileId;
use holdfast_base::types::{AgentId, Audience, MessageId, PartyId, ReservationId, Seq};
use holdfast_domain::session::event::{AfterLeave, Notice, TransferTo};
use holdfast_domain::session::input::Act;
use serde::de::DeserializeOwned;
use utoipa::ToSchema;

use crate::bodies;
use crate::content::parse_rich;
use crate::errors::{Code, Problem};

/// The request body of an act. One line in `edge::acts` gives it a route and a socket operation.
pub trait ActBody: DeserializeOwned + ToSchema + Send + 'static {
    fn into_act(self) -> ParsedAct;
}

/// A parsed act with its idempotency fields.
#[derive(Debug)]
pub struct ParsedAct {
    /// The caller's idempotency ID.
    pub id: Option<String>,
    /// The last seq that the caller knew at its first attempt.
    pub after: Option<u64>,
    /// The act, or the invalid field. An invalid ID is reported first.
    pub act: Result<Act, Problem>,
}

impl ActBody for bodies::Send {
    fn into_act(self) -> ParsedAct {
        let act = parse_audience(self.to, self.audience.as_deref()).and_then(|audience| {
            let reply_to = self.reply_to.map(Seq);
            let has_content = self.text.is_some() || self.content.is_some() || self.answer.is_some();
            if let Some(rich) = messaging::parse_template(self.template, self.values, has_content)? {
                return Ok(Act::Send { text: String::new(), rich: Some(rich), audience, reply_to });
            }
            // With structured content, the session reports the missing text as an empty one.
            if !has_content {
                return Err(Problem::field(Code::MalformedJson, "text", "missing field `text`"));
            }
            let rich = parse_rich(self.content, self.answer)?;
            Ok(Act::Send { text: self.text.unwrap_or_default(), rich, audience, reply_to })
        });
        let act = act.and_then(|send| {
            with_reply_options(send, self.unless_answered == Some(true), self.cc.as_deref())
        });
        ParsedAct { id: self.id, after: self.after, act }
    }
}

fn with_reply_options(send: Act, unless_answered: bool, cc: Option<&[String]>) -> Result<Act, Problem> {
    if !unless_answered && cc.is_none() {
        return Ok(send);
    }
    let Act::Send { text, rich, audience: Audience::All, reply_to } = send else {
        let field = if unless_answered { "unless_answered" } else { "cc" };
        return Err(Problem::field(
            Code::Malformed,
            field,
            format!("`{field}` requires the audience `all`."),
        ));
    };
    Ok(Act::Reply {
        text,
        rich,
        reply_to,
        cc: cc.map(messaging::parse_cc).transpose()?,
        email: None,
        ignores_collision: !unless_answered,
    })
}

impl ActBody for bodies::Notice {
    fn into_act(mut self) -> ParsedAct {
        let id = self.id.take();
        let after = self.after;
        let audience = parse_audience(self.to, self.audience.as_deref());
        ParsedAct {
            id,
            after,
            act: audience.and_then(|audience| Ok(Act::Notice { notice: parse_notice(self)?, audience })),
        }
    }
}

fn parse_notice(body: bodies::Notice) -> Result<Notice, Problem> {
    match body.kind.as_str() {
        "url" => Ok(Notice::Url(required("url", body.url)?)),
        "custom" => {
            Ok(Notice::Custom { name: required("name", body.name)?, data: body.data.unwrap_or_default() })
        }
        "file" if body.file.as_deref().is_some_and(FileId::has_upload_prefix) => Err(Problem::malformed(
            "file",
            "A notice cannot refer to a stored file; upload it with `POST /v1/sessions/{session}/files`.",
        )),
        "file" => Ok(Notice::File {
            file_id: required("file", body.file)?,
            name: required("name", body.name)?,
            bytes: required("bytes", body.bytes)?,
            mime: required("mime", body.mime)?,
            meta: None,
        }),
        "nick" => Ok(Notice::NickChanged(required("nick", body.nick)?)),
        "read" => Ok(Notice::Read(Seq(required("seq", body.seq)?))),
        _ => Err(Problem::malformed("kind", "`kind` must be one of url, custom, file, nick, read")),
    }
}

impl ActBody for bodies::Data {
    fn into_act(self) -> ParsedAct {
        ParsedAct {
            id: self.id,
            after: self.after,
            act: Ok(Act::ChangeUserdata { set: self.set, remove: self.remove }),
        }
    }
}

impl ActBody for bodies::Leave {
    fn into_act(self) -> ParsedAct {
        let then = match self.then.as_deref() {
            None | Some("close_if_no_agent") => Ok(AfterLeave::CloseIfNoAgent),
            Some("keep") => Ok(AfterLeave::Keep),
            Some("close") => Ok(AfterLeave::Close),
            Some(_) => {
                Err(Problem::malformed("then", "`then` must be one of keep, close_if_no_agent, close"))
            }
        };
        ParsedAct { id: self.id, after: self.after, act: then.map(|then| Act::Leave { then }) }
    }
}

/// The body of `close`, whose schema was released under this name.
impl ActBody for bodies::Bare {
    fn into_act(self) -> ParsedAct {
        ParsedAct { id: self.id, after: self.after, act: Ok(Act::Close) }
    }
}

impl ActBody for bodies::Conclude {
    fn into_act(self) -> ParsedAct {
        let disposition = self.disposition;
        let note = self.note;
        let is_spam = self.spam == Some(true);
        let act = if is_spam || self.dismiss == Some(true) {
            Act::Dismiss { disposition, note, is_spam }
        } else {
            Act::Conclude { disposition, note }
        };
        ParsedAct { id: self.id, after: self.after, act: Ok(act) }
    }
}

impl ActBody for bodies::Transfer {
    fn into_act(self) -> ParsedAct {
        let target = match (self.agent, self.queue, self.step) {
            (None, None, Some(step)) => {
                Ok(TransferTo::Step { step, returns_to_agent: self.r#return.unwrap_or(true) })
            }
            (_, _, None) if self.r#return.is_some() => {
                Err(Problem::malformed("return", "`return` requires `step`."))
            }
            (Some(agent), None, None) => Ok(TransferTo::Agent(AgentId(agent))),
            (None, Some(queue), None) => Ok(TransferTo::Queue(queue)),
            _ => Err(Problem::malformed(
                "agent",
                "A transfer needs exactly one of `agent`, `queue` and `step`.",
            )),
        };
        ParsedAct { id: self.id, after: None, act: target.map(|target| Act::Transfer { target }) }
    }
}

impl ActBody for bodies::Note {
    fn into_act(self) -> ParsedAct {
        let agents: Vec<AgentId> = self.mentions.into_iter().flatten().map(AgentId).collect();
        let text = self.text;
        let act = if agents.is_empty() { Act::Note { text } } else { Act::Mention { text, agents } };
        ParsedAct { id: self.id, after: None, act: Ok(act) }
    }
}

impl ActBody for bodies::Seen {
    fn into_act(self) -> ParsedAct {
        ParsedAct { id: self.id, after: self.after, act: Ok(Act::MarkSeen) }
    }
}

impl ActBody for bodies::Disposition {
    fn into_act(self) -> ParsedAct {
        ParsedAct { id: self.id, after: None, act: Ok(Act::Disposition { code: self.code }) }
    }
}

/// Parses the recipients: one party, a named group, or by default everyone.
pub fn parse_audience(to: Option<u32>, group: Option<&str>) -> Result<Audience, Problem> {
    match (to, group) {
        (Some(_), Some(_)) => Err(Problem::malformed("audience", "`to` and `audience` cannot be combined")),
        (Some(party), None) => Ok(Audience::Only(PartyId(party))),
        (None, None | Some("all")) => Ok(Audience::All),
        (None, Some("staff")) => Ok(Audience::Staff),
        (None, Some("supervisors")) => Ok(Audience::Supervisors),
        (None, Some(_)) => {
            Err(Problem::malformed("audience", "`audience` must be one of all, staff, supervisors"))
        }
    }
}

/// Parses an idempotency ID: 1 to 64 visible ASCII characters.
pub fn parse_message_id(text: &str) -> Result<MessageId, Problem> {
    if (1..=64).contains(&text.len()) && text.bytes().all(|b| b.is_ascii_graphic()) {
        Ok(MessageId(text.to_owned()))
    } else {
        Err(Problem::malformed("id", "`id` must be 1 to 64 printable ASCII characters, without spaces."))
    }
}

/// Parses a required reservation ID.
pub fn parse_reservation(text: Option<&str>) -> Result<ReservationId, Problem> {
    ReservationId::parse(required("reservation", text)?)
        .ok_or_else(|| Problem::malformed("reservation", "`reservation` must be 32 hexadecimal digits."))
}

/// Parses an agent's availability; `true` means ready.
pub fn parse_is_ready(name: Option<&str>) -> Result<bool, Problem> {
    match name {
        Some("ready") => Ok(true),
        Some("not_ready") => Ok(false),
        _ => Err(Problem::malformed("state", "`state` must be one of ready, not_ready")),
    }
}

/// Rejects a missing field.
pub fn required<T>(field: &'static str, value: Option<T>) -> Result<T, Problem> {
    value.ok_or_else(|| Problem::field(Code::Malformed, field, format!("`{field}` is missing")))
}
