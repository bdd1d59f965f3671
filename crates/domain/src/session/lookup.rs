//! What a `knowledge` bot records of each lookup, as a change of userdata that only staff see. It is stored with
//! the bot's reply and holds no text: `offered;seq=12;version=3;returns=61;shipping=34`.

use std::fmt;

use holdfast_base::types::Seq;

use crate::session::event::{Actor, Event, EventKind};

/// The userdata key.
pub const KEY: &str = "system.knowledge";

/// What became of a question. A later record for the same question replaces the outcome.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// Titles were offered.
    Offered,
    /// A generated answer was sent.
    Answered,
    /// Titles were offered, because the model failed or its reply did not pass the checks.
    Fallback,
    /// The customer confirmed the answer.
    Helpful,
    /// No article reached the threshold.
    NotFound,
    /// The model handed over.
    Declined,
    /// The customer rejected the titles or the answer.
    Rejected,
}

impl Outcome {
    const ALL: [Self; 7] = [
        Self::Offered,
        Self::Answered,
        Self::Fallback,
        Self::Helpful,
        Self::NotFound,
        Self::Declined,
        Self::Rejected,
    ];

    /// Its stored name.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Offered => "offered",
            Self::Answered => "answered",
            Self::Fallback => "fallback",
            Self::Helpful => "helpful",
            Self::NotFound => "not_found",
            Self::Declined => "declined",
            Self::Rejected => "rejected",
        }
    }

    /// Whether the articles lack an answer.
    #[must_use]
    pub const fn is_unanswered(self) -> bool {
        matches!(self, Self::NotFound | Self::Declined | Self::Rejected)
    }
}

/// One record.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Lookup {
    pub outcome: Outcome,
    /// The customer's message.
    pub question: Seq,
    /// The version of the articles.
    pub version: u64,
    /// Ids and scores from 0 to 100, best first. The record of a customer's verdict has none.
    pub articles: Vec<(String, u32)>,
}

impl Lookup {
    /// Reads the value of [`KEY`].
    #[must_use]
    pub fn parse(value: &str) -> Option<Self> {
        let mut parts = value.split(';');
        let name = parts.next()?;
        let outcome = Outcome::ALL.into_iter().find(|outcome| outcome.name() == name)?;
        let question = Seq(parts.next()?.strip_prefix("seq=")?.parse().ok()?);
        let version = parts.next()?.strip_prefix("version=")?.parse().ok()?;
        let pairs = parts.filter_map(|part| part.split_once('='));
        let articles =
            pairs.filter_map(|(id, score)| Some((id.to_owned(), score.parse::<u32>().ok()?))).collect();
        Some(Self { outcome, question, version, articles })
    }

    /// The record that an event holds.
    #[must_use]
    pub fn of(event: &Event) -> Option<Self> {
        let EventKind::Data { set, .. } = &event.what else { return None };
        Self::parse(set.get(KEY).filter(|_| event.by == Actor::System)?)
    }
}

impl fmt::Display for Lookup {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{};seq={};version={}", self.outcome.name(), self.question.0, self.version)?;
        self.articles.iter().try_for_each(|(id, score)| write!(f, ";{id}={score}"))
    }
}
