//! The lines of a history. Field names are short, because a run writes millions of lines.

use std::borrow::Cow;
use std::fmt;

use serde::de::{self, Visitor};
use serde::{Deserialize, Deserializer, Serialize, Serializer};

/// The version of the format that this build writes, and the newest that it reads.
pub const FORMAT_VERSION: u32 = 2;

/// Microseconds since the run began.
pub type Micros = u64;

/// One line: a JSON object whose only key names the variant.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Line<'a> {
    /// The first line.
    Header(#[serde(borrow)] Header<'a>),
    /// A client.
    Actor(#[serde(borrow)] Actor<'a>),
    /// A session that was created.
    Session(#[serde(borrow)] Session<'a>),
    /// One attempt to send a message.
    Send(#[serde(borrow)] Send<'a>),
    /// The response to one attempt.
    Answer(#[serde(borrow)] Response<'a>),
    /// The start of an event stream.
    Listen(StreamStart),
    /// An event delivered live.
    Event(#[serde(borrow)] Event<'a>),
    /// An event of a final transcript. `c` is 0, and `t` is the server's timestamp, or 0 in older histories.
    Kept(#[serde(borrow)] Event<'a>),
    /// The end of a complete transcript, whose events are the `kept` lines of this actor and session.
    Transcript(Transcript),
    /// A conversation was assigned to an agent.
    #[serde(rename = "place")]
    Assignment(Assignment),
    /// A node owned a shard.
    Owner(#[serde(borrow)] Owner<'a>),
}

/// The first line of a history.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Header<'a> {
    /// Version of the format, [`FORMAT_VERSION`].
    pub version: u32,
    /// The program that wrote it.
    #[serde(borrow)]
    pub tool: Cow<'a, str>,
    /// When the run began, milliseconds since 1970 UTC.
    pub began_unix_ms: u64,
}

/// An actor's side of a conversation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Side {
    Customer,
    Agent,
}

/// A client of the run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Actor<'a> {
    /// Number of the actor in this history.
    pub a: u32,
    /// The name in findings.
    #[serde(borrow)]
    pub name: Cow<'a, str>,
    /// The actor's side.
    pub side: Side,
}

/// A session that was created.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Session<'a> {
    /// Number of the session in this history.
    pub s: u32,
    /// Its id at the server.
    #[serde(borrow)]
    pub id: Cow<'a, str>,
}

/// One attempt to send a message.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Send<'a> {
    /// Actor.
    pub a: u32,
    /// Session.
    pub s: u32,
    /// Client message id, one per message and session.
    #[serde(borrow)]
    pub m: Cow<'a, str>,
    /// Attempt, from 1.
    pub n: u32,
    /// The number of its WebSocket within the run, or 0 for an HTTP request.
    pub c: u32,
    /// The intended send time.
    pub i: Micros,
    /// The actual send time.
    pub b: Micros,
    /// Digest of the text.
    pub h: Digest,
    /// Digest of the masked text, if masking changes it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub k: Option<Digest>,
    /// The text, which retries omit.
    #[serde(borrow, default, skip_serializing_if = "Option::is_none")]
    pub x: Option<Cow<'a, str>>,
    /// Whether it is for the staff only.
    #[serde(default, skip_serializing_if = "is_false")]
    pub v: bool,
}

/// The result of an attempt.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Outcome<'a> {
    /// Stored at this seq.
    Ack(u64),
    /// Rejected permanently, with this code.
    Refused(#[serde(borrow)] Cow<'a, str>),
    /// Rejected temporarily or of unknown outcome, with this code. The sender retries.
    Again(#[serde(borrow)] Cow<'a, str>),
}

/// The response to one attempt, if it got one.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Response<'a> {
    /// Actor.
    pub a: u32,
    /// Session.
    pub s: u32,
    /// Client message id.
    #[serde(borrow)]
    pub m: Cow<'a, str>,
    /// Attempt.
    pub n: u32,
    /// When the response arrived.
    pub e: Micros,
    /// The result.
    #[serde(borrow)]
    pub r: Outcome<'a>,
}

/// The start of a session's event stream on a connection.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct StreamStart {
    /// Actor.
    pub a: u32,
    /// Session.
    pub s: u32,
    /// Connection, numbered within the run.
    pub c: u32,
    /// The stream starts after this seq.
    pub from: u64,
    /// When the connection was established; 0 in older histories.
    #[serde(default)]
    pub b: Micros,
}

/// An event as a reader received it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Event<'a> {
    /// Actor.
    pub a: u32,
    /// Session.
    pub s: u32,
    /// Connection.
    pub c: u32,
    /// Seq.
    pub q: u64,
    /// The arrival time of a live event, or the server's timestamp in a transcript.
    pub t: Micros,
    /// Type, such as `message`.
    #[serde(borrow)]
    pub y: Cow<'a, str>,
    /// Party that caused it; 0 for the system.
    #[serde(default, skip_serializing_if = "is_zero")]
    pub by: u32,
    /// Client message id, if it has one.
    #[serde(borrow, default, skip_serializing_if = "Option::is_none")]
    pub m: Option<Cow<'a, str>>,
    /// Digest of the text, of the empty text if it has none.
    pub h: Digest,
    /// The text, unless the run keeps digests only.
    #[serde(borrow, default, skip_serializing_if = "Option::is_none")]
    pub x: Option<Cow<'a, str>>,
    /// Whether it is for the staff only.
    #[serde(default, skip_serializing_if = "is_false")]
    pub v: bool,
    /// The deadline of the offer or idle timer that it starts.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub d: Option<Micros>,
}

/// Marks a transcript as completely read.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Transcript {
    /// Actor whose view it is.
    pub a: u32,
    /// Session.
    pub s: u32,
    /// Number of its events, so that a cut-off file is noticed.
    pub count: u64,
}

/// The period in which a conversation was certainly assigned to an agent: from when the agent saw the
/// assignment until the agent asked to close or transfer it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Assignment {
    /// Actor.
    pub a: u32,
    /// Session.
    pub s: u32,
    pub from: Micros,
    pub until: Micros,
    /// The agent's capacity.
    pub k: u32,
}

/// An observation of a shard's owner.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Owner<'a> {
    /// The shard.
    pub g: u32,
    /// The epoch: the generation in the upper, a counter in the lower 32 bits.
    pub e: u64,
    /// The node's name.
    #[serde(borrow)]
    pub n: Cow<'a, str>,
    /// When it was observed.
    pub t: Micros,
}

#[expect(clippy::trivially_copy_pass_by_ref, reason = "serde asks for a reference")]
fn is_false(yes: &bool) -> bool {
    !yes
}

#[expect(clippy::trivially_copy_pass_by_ref, reason = "serde asks for a reference")]
fn is_zero(n: &u32) -> bool {
    *n == 0
}

/// The XXH3-128 of a text's bytes, written as 32 hexadecimal digits.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Digest(pub u128);

/// The digest of a text.
#[must_use]
pub fn digest(text: &str) -> Digest {
    Digest(xxhash_rust::xxh3::xxh3_128(text.as_bytes()))
}

impl Serialize for Digest {
    fn serialize<S: Serializer>(&self, out: S) -> Result<S::Ok, S::Error> {
        const DIGITS: &[u8; 16] = b"0123456789abcdef";
        let mut text = [0_u8; 32];
        for (at, slot) in text.iter_mut().enumerate() {
            *slot = DIGITS[(self.0 >> (124 - 4 * at) & 15) as usize];
        }
        out.serialize_str(std::str::from_utf8(&text).unwrap_or_default())
    }
}

impl<'de> Deserialize<'de> for Digest {
    fn deserialize<D: Deserializer<'de>>(input: D) -> Result<Self, D::Error> {
        struct Hex;
        impl Visitor<'_> for Hex {
            type Value = Digest;
            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str("32 hexadecimal digits")
            }
            fn visit_str<E: de::Error>(self, text: &str) -> Result<Digest, E> {
                u128::from_str_radix(text, 16).map(Digest).map_err(E::custom)
            }
        }
        input.deserialize_str(Hex)
    }
}
