//! The port to external systems. An implementation retries a request with the same id and content until it gets a
//! response or the deadline passes, and logs a failure. It never decides what follows.

use std::collections::BTreeMap;
use std::time::Duration;

use crate::session::input::BotAct;
use crate::session::outside::OutboundRequest;
use crate::store::rows::Pending;
use crate::words::SessionId;

/// The way out.
pub trait Outside: Send + Sync + 'static {
    /// Asks for something, and answers when that is decided.
    fn ask(&self, request: Request) -> Pending<Answer>;
}

/// Nobody is there: what is asked is refused.
#[derive(Clone, Copy, Debug)]
pub struct NobodyOutside;

impl Outside for NobodyOutside {
    fn ask(&self, _: Request) -> Pending<Answer> {
        Box::pin(std::future::ready(Answer::Refused))
    }
}

/// Something that is asked.
#[derive(Clone, Debug)]
pub struct Request {
    /// The same in every repeat, whoever asks.
    pub id: String,
    /// The conversation.
    pub session: SessionId,
    /// Its service.
    pub service: String,
    /// How long to try.
    pub within: Duration,
    /// What.
    pub what: OutboundRequest,
}

/// What came of it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Answer {
    /// Done, with userdata to keep.
    Done(BTreeMap<String, String>),
    /// What a bot does in its turn, and with which result its part is over.
    Turn(Vec<BotAct>, Option<String>),
    /// The answer comes by another way.
    Later,
    /// It will not be done.
    Refused,
    /// Nobody knows: there was no answer in time.
    Timeout,
}
