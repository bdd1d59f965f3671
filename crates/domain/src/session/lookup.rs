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
    TitlesOffered,
    /// A generated answer was sent.
    Answered,
    /// Titles were offered, because the model failed or its reply did not pass the checks.
    Fallback,
    /// The customer confirmed the answer.
    Helpful,
    /// No article reached the threshold.
    NotFound,
    HandedOver,
    /// The customer rejected the titles or the answer.
    Rejected,
}

impl Outcome {
    const ALL: [Self; 7] = [
        Self::TitlesOffered,
        Self::Answered,
        Self::Fallback,
        Self::Helpful,
        Self::NotFound,
        Self::HandedOver,
        Self::Rejected,
    ];

    /// Its stored name.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::TitlesOffered => "offered",
            Self::Answered => "answered",
            Self::Fallback => "fallback",
            Self::Helpful => "helpful",
            Self::NotFound => "not_found",
            Self::HandedOver => "declined",
            Self::Rejected => "rejected",
        }
    }

    /// Whether the articles lack an answer.
    #[must_use]
    pub const fn is_unanswered(self) -> bool {
        matches!(self, Self::NotFound | Self::HandedOver | Self::Rejected)
    }
}

/// One record.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KnowledgeLookup {
    pub outcome: Outcome,
    pub question_seq: Seq,
    pub articles_version: u64,
    /// Ids and scores from 0 to 100, best first. The record of a customer's verdict has none.
    pub articles: Vec<(String, u32)>,
}

impl KnowledgeLookup {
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
        Some(Self { outcome, question_seq: question, articles_version: version, articles })
    }

    /// The record that an event holds.
    #[must_use]
    pub fn from_event(event: &Event) -> Option<Self> {
        let EventKind::UserdataChanged { set, .. } = &event.kind else { return None };
        Self::parse(set.get(KEY).filter(|_| event.by == Actor::System)?)
    }
}

impl fmt::Display for KnowledgeLookup {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{};seq={};version={}", self.outcome.name(), self.question_seq.0, self.articles_version)?;
        self.articles.iter().try_for_each(|(id, score)| write!(f, ";{id}={score}"))
    }
}
