//! Compares what the bot finds and answers with labelled questions.

use std::fmt;

use holdfast_spreadsheet::{NotData, shorten};
use serde::Serialize;

use crate::answer::{CheckedReply, Rejection};
use crate::article::slug;
use crate::import::records::{self, Columns, Record};
use crate::import::{IMPORT_BYTES_MAX, SkipReason, Skipped, Warning};
use crate::index::{Hit, offered, only_match};

const COLUMNS: &Columns = &[
    "question query frage",
    "articles article articleids artikel",
    "phrases contains",
    "language lang sprache",
];

/// A labelled question.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Question {
    pub question: String,
    /// The ids of the acceptable articles. Without any, the bot must decline.
    pub articles: Vec<String>,
    /// What the answer must contain.
    pub phrases: Vec<String>,
    pub language: String,
}

/// Reads a spreadsheet or JSON Lines. Any unreadable entry is an error, because it would change the figures.
/// The warnings name the rows that look like no data. Only those that may be questions are counted.
pub fn read_questions(path: &str, bytes: &[u8]) -> Result<(Vec<Question>, Vec<Warning>), Box<Skipped>> {
    let file = if bytes.len() > IMPORT_BYTES_MAX {
        Err(SkipReason::TooLarge)
    } else {
        records::read(path, bytes, COLUMNS, 2)
    };
    let file = file.map_err(|cause| Skipped { source_name: path.to_owned(), cause })?;
    let partial = file
        .partial_reason
        .map(|reason| Warning { source_name: path.to_owned(), message: reason.to_owned() });
    let mut questions = Vec::new();
    let mut warnings = Vec::from_iter(partial);
    for (location, entry) in file.entries {
        if let Some((kind, reason)) = file.non_data_entries.get(&location) {
            let is_counted = *kind == NotData::Note;
            let message = format!("{}counted as a question: {reason}", if is_counted { "" } else { "not " });
            warnings.push(Warning { source_name: format!("{path}, {location}"), message });
            if !is_counted {
                continue;
            }
        }
        let read = entry.and_then(|entry| parse_question(&Record::new(&entry, COLUMNS), file.is_table));
        questions.push(read.map_err(|cause| Skipped { source_name: format!("{path}, {location}"), cause })?);
    }
    Ok((questions, warnings))
}

fn parse_question(record: &Record, is_table: bool) -> Result<Question, SkipReason> {
    let question = record.text("question")?;
    if question.is_empty() || !(is_table || record.has("articles")) {
        return Err(SkipReason::Malformed("expected a `question` and its `articles`".to_owned()));
    }
    Ok(Question {
        question,
        articles: record.list("articles", &[',', ';', '|', '\n'])?.iter().map(|id| slug(id)).collect(),
        phrases: record.list("phrases", &['|', '\n'])?,
        language: record.text("language")?,
    })
}

/// What a chat model made of a question.
#[derive(Clone, Debug)]
pub enum Generated {
    Reply(CheckedReply),
    Rejected(Rejection),
    /// It wrote `[agent]`.
    Declined,
    /// It wrote `[solved]`.
    Solved,
}

/// What the bot did with a question.
pub struct Trial {
    pub question: Question,
    /// The first three.
    pub hits: Vec<Hit>,
    /// `None` if no chat model was asked.
    pub generated: Option<Generated>,
}

impl Trial {
    fn is_answerable(&self) -> bool {
        !self.question.articles.is_empty()
    }

    fn is_right(&self, hit: &Hit) -> bool {
        self.question.articles.contains(&hit.article().id)
    }

    fn rank(&self) -> Option<usize> {
        self.hits.iter().position(|hit| self.is_right(hit))
    }

    fn offers_nothing(&self, threshold: u32) -> bool {
        offered(&self.hits, threshold).is_empty()
    }

    fn offers_right_article(&self, threshold: u32) -> bool {
        offered(&self.hits, threshold).iter().any(|hit| self.is_right(hit))
    }

    fn cites_right_article(&self) -> Option<bool> {
        let Some(Generated::Reply(reply)) = &self.generated else { return None };
        Some(reply.sources.iter().any(|hit| self.is_right(hit)))
    }

    /// Whether the answer to an email rests on a right article; `None` if the bot is not sure and sends none.
    fn is_email_answer_right(&self, threshold: u32) -> Option<bool> {
        if self.generated.is_some() {
            self.cites_right_article()
        } else {
            only_match(&self.hits, threshold).map(|hit| self.is_right(hit))
        }
    }

    /// Checks the generated reply, or else what a customer gets who picks the right article.
    fn has_expected_phrases(&self, threshold: u32) -> bool {
        let text = match (&self.generated, self.rank().map(|rank| &self.hits[rank])) {
            (Some(Generated::Reply(reply)), _) => reply.text.clone(),
            (None | Some(Generated::Rejected(_)), Some(hit)) if self.offers_right_article(threshold) => {
                hit.article().excerpt(hit.best_passage())
            }
            _ => String::new(),
        };
        self.question.phrases.iter().all(|phrase| text.to_lowercase().contains(&phrase.to_lowercase()))
    }

    fn miss_cause(&self, threshold: u32) -> Option<String> {
        let is_declined = matches!(self.generated, Some(Generated::Declined | Generated::Solved));
        let cause = match &self.generated {
            _ if !self.is_answerable() && (is_declined || self.offers_nothing(threshold)) => return None,
            _ if !self.is_answerable() => "not declined",
            _ if self.rank().is_none() => "not in the top three",
            None if !self.offers_right_article(threshold) => "below the threshold",
            Some(Generated::Rejected(reason)) => return Some(reason.to_string()),
            _ if is_declined => "declined by the model",
            _ if self.cites_right_article() == Some(false) => "wrong citation",
            _ if !self.has_expected_phrases(threshold) => "a phrase is missing",
            _ => return None,
        };
        Some(cause.to_owned())
    }
}

/// A count out of a total.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct Share {
    pub count: usize,
    pub of: usize,
    /// `None` if the total is 0.
    pub percent: Option<f64>,
}

fn share(trials: &[Trial], applies: impl Fn(&Trial) -> bool, holds: impl Fn(&Trial) -> bool) -> Share {
    let all: Vec<_> = trials.iter().filter(|trial| applies(trial)).collect();
    let count = all.iter().filter(|trial| holds(trial)).count();
    let of = all.len();
    Share { count, of, percent: (of > 0).then(|| 100.0 * count as f64 / of as f64) }
}

impl fmt::Display for Share {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(&self.percent.map_or("-".to_owned(), |it| format!("{it:.1}% ({} of {})", self.count, self.of)))
    }
}

/// The figures that depend on the threshold.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct ThresholdFigures {
    pub threshold: u32,
    /// The bot shows the title of a right article.
    pub offered: Share,
    /// It shows no title for a question without an article.
    pub declined: Share,
}

/// A question that was not handled as labelled.
#[derive(Debug, Serialize)]
pub struct Miss {
    pub question: String,
    pub cause: String,
    pub expected: Vec<String>,
    /// Ids and scores.
    pub found: Vec<(String, u32)>,
}

/// The result of an evaluation.
#[derive(Debug, Serialize)]
pub struct Report {
    /// `keywords` or `hybrid`.
    pub method: &'static str,
    pub first: Share,
    pub top3: Share,
    #[serde(flatten)]
    pub active: ThresholdFigures,
    pub phrases: Share,
    /// This and the next two are shares of the questions that reached the chat model.
    pub right_citations: Share,
    pub wrong_citations: Share,
    pub rejected_replies: Share,
    pub thresholds: Vec<ThresholdFigures>,
    pub misses: Vec<Miss>,
}

impl Report {
    /// Sums up the trials.
    #[must_use]
    pub fn new(method: &'static str, threshold: u32, trials: &[Trial]) -> Self {
        let at = |threshold| ThresholdFigures {
            threshold,
            offered: share(trials, Trial::is_answerable, |it| it.offers_right_article(threshold)),
            declined: share(trials, |it| !it.is_answerable(), |it| it.offers_nothing(threshold)),
        };
        let miss = |trial: &Trial| {
            let (cause, Question { question, articles, .. }) =
                (trial.miss_cause(threshold)?, trial.question.clone());
            let found = trial.hits.iter().map(|hit| (hit.article().id.clone(), hit.percent())).collect();
            Some(Miss { question, cause, expected: articles, found })
        };
        let was_asked = |trial: &Trial| trial.generated.is_some();
        Self {
            method,
            first: share(trials, Trial::is_answerable, |it| it.rank() == Some(0)),
            top3: share(trials, Trial::is_answerable, |it| it.rank().is_some()),
            active: at(threshold),
            phrases: share(
                trials,
                |it| !it.question.phrases.is_empty(),
                |it| it.has_expected_phrases(threshold),
            ),
            right_citations: share(trials, was_asked, |it| it.cites_right_article() == Some(true)),
            wrong_citations: share(trials, was_asked, |it| it.cites_right_article() == Some(false)),
            rejected_replies: share(trials, was_asked, |it| {
                matches!(it.generated, Some(Generated::Rejected(_)))
            }),
            thresholds: (10..=85).step_by(5).map(at).collect(),
            misses: trials.iter().filter_map(miss).collect(),
        }
    }
}

/// The figures come last, where a terminal shows them.
impl fmt::Display for Report {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for Miss { question, cause, expected, found } in &self.misses {
            let found: Vec<_> = found.iter().map(|(id, score)| format!("{id} ({score})")).collect();
            writeln!(f, "{cause}: {}", shorten(question))?;
            writeln!(f, "  expected [{}], found [{}]", expected.join(", "), found.join(", "))?;
        }
        writeln!(f, "\nThreshold  {:<22}Declined", "Offered")?;
        for ThresholdFigures { threshold, offered, declined } in &self.thresholds {
            writeln!(f, "{threshold:<11}{offered:<22}{declined}")?;
        }
        writeln!(f, "\nMethod: {}, threshold {}", self.method, self.active.threshold)?;
        let figures = [
            ("First", self.first),
            ("Top three", self.top3),
            ("Offered", self.active.offered),
            ("Declined", self.active.declined),
            ("Phrases", self.phrases),
            ("Right citations", self.right_citations),
            ("Wrong citations", self.wrong_citations),
            ("Rejected replies", self.rejected_replies),
        ];
        figures
            .iter()
            .filter(|(_, share)| share.of > 0)
            .try_for_each(|(name, it)| writeln!(f, "{name:<18}{it}"))
    }
}

/// How the bot does on email, where it answers only if it is sure.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct EmailReport {
    /// Of all questions.
    pub sure: Share,
    /// Of those for which it is sure.
    pub sure_and_right: Share,
}

impl EmailReport {
    /// Sums up the trials.
    #[must_use]
    pub fn new(threshold: u32, trials: &[Trial]) -> Self {
        let is_sure = |trial: &Trial| trial.is_email_answer_right(threshold).is_some();
        Self {
            sure: share(trials, |_| true, is_sure),
            sure_and_right: share(trials, is_sure, |it| it.is_email_answer_right(threshold) == Some(true)),
        }
    }
}

impl fmt::Display for EmailReport {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "{:<18}{}", "Sure (email)", self.sure)?;
        writeln!(f, "{:<18}{}", "Sure and right", self.sure_and_right)
    }
}
