//! What a client sends over WebSocket.

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};

use holdfast_domain::session::input::Act;
use serde::Deserialize;
use utoipa::ToSchema;

use crate::acts::{ActBody as _, parse_audience, parse_reservation, required};
use crate::bodies;
use crate::content::{AnswerJson, ContentJson, parse_rich};
use crate::errors::Problem;

/// A string that is borrowed from the frame unless it has escapes. Serde borrows no `Cow` inside an `Option`.
#[derive(Debug, Deserialize)]
#[serde(transparent)]
pub struct Text<'a>(#[serde(borrow)] pub Cow<'a, str>);

impl std::ops::Deref for Text<'_> {
    type Target = str;

    fn deref(&self) -> &str {
        &self.0
    }
}

fn take_string(field: &mut Option<Text<'_>>) -> Option<String> {
    field.take().map(|text| text.0.into_owned())
}

/// The operations that [`Frame`] parses.
#[derive(Clone, Copy, Debug, Default, Deserialize, PartialEq, Eq)]
#[serde(rename_all = "snake_case")]
pub enum Op {
    Send,
    Notice,
    Typing,
    Data,
    Leave,
    Close,
    Ping,
    Watch,
    Unwatch,
    Accept,
    Decline,
    Conclude,
    Transfer,
    Note,
    Disposition,
    Join,
    State,
    Follow,
    Unfollow,
    /// An act whose fields were parsed as its REST body.
    #[default]
    #[serde(skip)]
    Body,
}

/// A part of the board that a follower can select.
#[derive(Clone, Copy, Debug, Deserialize, PartialEq, Eq, PartialOrd, Ord, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum BoardPart {
    Queues,
    Waiting,
    Agents,
    Open,
    Today,
}

/// One flat, borrowed shape for every [`Op`], so that parsing a message neither buffers nor copies. Add no
/// fields for acts: a frame that does not fit is parsed as the REST body of its act.
#[derive(Debug, Default, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Frame<'a> {
    pub op: Op,
    #[serde(borrow)]
    pub id: Option<Text<'a>>,
    pub session: Option<Text<'a>>,
    pub text: Option<Text<'a>>,
    pub content: Option<Box<ContentJson>>,
    pub answer: Option<Box<AnswerJson>>,
    pub after: Option<u64>,
    pub to: Option<u32>,
    pub audience: Option<Text<'a>>,
    pub kind: Option<Text<'a>>,
    pub url: Option<Text<'a>>,
    pub name: Option<Text<'a>>,
    pub data: Option<Text<'a>>,
    pub file: Option<Text<'a>>,
    pub bytes: Option<u64>,
    pub mime: Option<Text<'a>>,
    pub nick: Option<Text<'a>>,
    pub seq: Option<u64>,
    pub on: Option<bool>,
    pub preview: Option<Text<'a>>,
    pub set: Option<BTreeMap<String, String>>,
    pub remove: Option<Vec<String>>,
    pub then: Option<Text<'a>>,
    pub from: Option<u64>,
    pub reservation: Option<Text<'a>>,
    pub disposition: Option<Text<'a>>,
    pub note: Option<Text<'a>>,
    pub agent: Option<Text<'a>>,
    pub queue: Option<Text<'a>>,
    pub code: Option<Text<'a>>,
    pub r#as: Option<Text<'a>>,
    pub state: Option<Text<'a>>,
    pub reason: Option<Text<'a>>,
    pub what: Option<Text<'a>>,
    pub parts: Option<BTreeSet<BoardPart>>,
}

impl Frame<'_> {
    /// Takes the act out of the frame. Fails for an operation that is not a plain act on a session.
    pub fn take_act(&mut self) -> Result<Act, Problem> {
        let id = None;
        let after = None;
        match self.op {
            // Unlike the REST body, the frame rejects a missing text with 422.
            Op::Send => Ok(Act::Send {
                audience: parse_audience(self.to, self.audience.as_deref())?,
                text: required("text", take_string(&mut self.text))?,
                rich: parse_rich(self.content.take().map(|it| *it), self.answer.take().map(|it| *it))?,
                reply_to: None,
            }),
            Op::Notice => self.take_notice()?.into_act().act,
            Op::Typing => Ok(Act::Typing {
                is_typing: self.on.unwrap_or(true),
                preview: take_string(&mut self.preview),
            }),
            Op::Data => {
                let set = self.set.take().unwrap_or_default();
                let remove = self.remove.take().unwrap_or_default();
                bodies::Data { id, set, remove, after }.into_act().act
            }
            Op::Leave => bodies::Leave { id, after, then: take_string(&mut self.then) }.into_act().act,
            Op::Close => Ok(Act::Close),
            Op::Accept => Ok(Act::Accept { reservation: parse_reservation(self.reservation.as_deref())? }),
            Op::Decline => Ok(Act::Decline { reservation: parse_reservation(self.reservation.as_deref())? }),
            Op::Conclude => {
                let disposition = take_string(&mut self.disposition);
                let note = take_string(&mut self.note);
                bodies::Conclude { id, disposition, note, after, dismiss: None, spam: None }.into_act().act
            }
            Op::Transfer => {
                let agent = take_string(&mut self.agent);
                let queue = take_string(&mut self.queue);
                bodies::Transfer { id, agent, queue, step: None, r#return: None }.into_act().act
            }
            Op::Note => Ok(Act::Note { text: required("text", take_string(&mut self.text))? }),
            Op::Disposition => {
                bodies::Disposition { id, code: required("code", take_string(&mut self.code))? }
                    .into_act()
                    .act
            }
            Op::Ping
            | Op::Watch
            | Op::Unwatch
            | Op::State
            | Op::Join
            | Op::Follow
            | Op::Unfollow
            | Op::Body => Err(Problem::malformed("op", "`op` is not supported on this socket.")),
        }
    }

    fn take_notice(&mut self) -> Result<bodies::Notice, Problem> {
        Ok(bodies::Notice {
            id: None,
            kind: required("kind", take_string(&mut self.kind))?,
            after: None,
            to: self.to,
            audience: take_string(&mut self.audience),
            url: take_string(&mut self.url),
            name: take_string(&mut self.name),
            data: take_string(&mut self.data),
            file: take_string(&mut self.file),
            bytes: self.bytes,
            mime: take_string(&mut self.mime),
            nick: take_string(&mut self.nick),
            seq: self.seq,
        })
    }
}

/// Describes the staff operations that have no REST body, for OpenAPI. [`Frame`] parses them.
#[derive(Deserialize, ToSchema)]
#[serde(tag = "op", rename_all = "snake_case")]
pub enum StaffOp {
    /// Receive a session's events after the seq `from`.
    Watch { session: String, from: Option<u64> },
    /// Stop receiving a session's events.
    Unwatch { session: String },
    /// Accept an offer, and watch its session.
    Accept { id: Option<String>, session: String, reservation: String },
    /// Decline an offer.
    Decline { id: Option<String>, session: String, reservation: String },
    /// Receive the board (`what` is `board`), or silently join every session of an agent (`agent:NAME`).
    /// With `parts`, the board's other lists are empty.
    Follow {
        id: Option<String>,
        what: String,
        #[schema(inline)]
        parts: Option<Vec<BoardPart>>,
    },
    /// Stop following.
    Unfollow { id: Option<String>, what: String },
}
