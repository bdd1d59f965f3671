//! Structured messages: choices, cards, forms, times and links, and the answers to them. All share one shape,
//! so that storage, masking and clients handle a single type. The message's text is the fallback for clients
//! that cannot display them.

use std::collections::BTreeMap;

use holdfast_base::codec::{Decoded, Field, Fields, Redacted, Row, Writer};
use holdfast_base::limits;
use holdfast_base::types::{Seq, Time};
use holdfast_text::matching::{Match, match_choice};

use crate::session::Rejection;

/// The structured part of a message.
#[derive(Clone, Redacted, PartialEq, Eq)]
pub enum RichPart {
    Content(Content),
    Answer(Answer),
    /// Opaque attributes that a client of another API attached and expects back, named by its adapter.
    Attributes(BTreeMap<String, String>),
    Template(Template),
}

/// A message that a provider has approved for use outside the reply window. The message's text is its
/// rendered form.
#[derive(Clone, Redacted, Default, PartialEq, Eq, Row)]
pub struct Template {
    /// Its key in the channel's configuration.
    #[row(1)]
    #[show]
    pub key: String,
    /// The values of `{{1}}`, `{{2}}` and so on. In an act, an empty or missing one takes its default.
    #[row(2)]
    pub values: Vec<String>,
    /// Its name at the provider. The session fills this in, like `language`.
    #[row(3, default)]
    #[show]
    pub name: String,
    #[row(4, default)]
    #[show]
    pub language: String,
}

/// Content to display or to answer.
#[derive(Clone, Redacted, PartialEq, Eq, Row)]
pub struct Content {
    #[row(1)]
    pub kind: RichKind,
    #[row(2, put = put_non_empty)]
    pub button_label: Option<String>,
    #[row(3)]
    pub is_multi_select: bool,
    #[row(4)]
    pub items: Vec<Item>,
}

/// The kinds of content.
#[rustfmt::skip]
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub enum RichKind {
    #[row(1)] QuickReplies,
    /// Choices, optionally in sections.
    #[row(2)] List,
    /// Cards with an image and actions.
    #[row(3)] Cards,
    #[row(4)] Form,
    #[row(5)] TimeSlots,
    #[row(6)] Link,
    /// An image, a video or another file.
    #[row(7)] Media,
}

/// A choice, card, form field, time slot or link.
#[derive(Clone, Redacted, Default, PartialEq, Eq, Row)]
pub struct Item {
    /// Identifies it in an answer.
    #[row(1, default)]
    pub id: String,
    #[row(2, default)]
    pub title: String,
    #[row(3, put = put_non_empty)]
    pub text: Option<String>,
    #[row(4, put = put_non_empty)]
    pub image_url: Option<String>,
    #[row(5, put = put_non_empty)]
    pub section: Option<String>,
    /// The target of a link or media item.
    #[row(6, put = put_non_empty)]
    pub url: Option<String>,
    /// The event that shared the displayed file.
    #[row(7)]
    pub file: Option<Seq>,
    #[row(8)]
    pub slot_start: Option<Time>,
    #[row(9, get = get_if_known)]
    pub slot_minutes: Option<u32>,
    /// The type of a form field; text if absent or unknown.
    #[row(10, get = get_if_known)]
    pub input: Option<FieldInput>,
    #[row(11)]
    pub required: bool,
    #[row(12)]
    pub choices: Vec<String>,
    #[row(13)]
    pub buttons: Vec<CardButton>,
}

/// A button of a card, which sends an answer or opens a page.
#[derive(Clone, Redacted, Default, PartialEq, Eq, Row)]
pub struct CardButton {
    /// Identifies it in an answer.
    #[row(1, default)]
    pub id: String,
    #[row(2)]
    pub title: String,
    /// The page that it opens instead of answering.
    #[row(3, put = put_non_empty)]
    pub url: Option<String>,
}

/// The type of a form field.
#[rustfmt::skip]
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub enum FieldInput {
    #[row(1)] Text,
    #[row(2)] Email,
    #[row(3)] Phone,
    #[row(4)] Number,
    #[row(5)] Date,
    #[row(6)] Choice,
}

/// An answer to a message with content.
#[derive(Clone, Redacted, Default, PartialEq, Eq, Row)]
pub struct Answer {
    #[row(1)]
    pub question_seq: Seq,
    #[row(2)]
    pub picked_ids: Vec<String>,
    /// The id and value of each form field.
    #[row(3)]
    pub field_values: Vec<(String, String)>,
}

/// The latest question of a conversation. It is part of the state, so that any owner can interpret an answer.
#[derive(Clone, Redacted, Default, PartialEq, Eq, Row)]
pub struct Question {
    #[store(1)]
    pub seq: Seq,
    /// The id and title of each choice, in order; empty for a form.
    #[store(2)]
    pub choices: Vec<(String, String)>,
    #[store(3)]
    pub is_multi_select: bool,
    /// The id of each form field, and whether it is required.
    #[store(4)]
    pub fields: Vec<(String, bool)>,
}

/// Omits an empty string, which is then read as `None`.
fn put_non_empty<F>(text: &Option<String>, row: &mut Writer<'_, F>, key: u64) {
    if let Some(text) = text.as_ref().filter(|text| !text.is_empty()) {
        row.put(key, text);
    }
}

/// Reads a number that this release cannot represent as `None`.
fn get_if_known<F, T: Field<F>>(row: &Fields<'_, F>, key: u64) -> Decoded<Option<T>> {
    Ok(row.get::<Option<u64>>(key)?.and_then(|_| row.get(key).ok()))
}

impl RichPart {
    /// The answer, if it is one.
    #[must_use]
    pub const fn answer(&self) -> Option<&Answer> {
        if let Self::Answer(answer) = self { Some(answer) } else { None }
    }

    /// Calls `visit` with every text that a user may have written.
    pub fn for_each_text(&mut self, mut visit: impl FnMut(&mut String)) {
        match self {
            Self::Content(content) => content.for_each_text(&mut visit),
            Self::Attributes(attributes) => attributes.values_mut().for_each(visit),
            Self::Template(template) => template.values.iter_mut().for_each(visit),
            Self::Answer(answer) => {
                answer.picked_ids.iter_mut().for_each(&mut visit);
                answer.field_values.iter_mut().for_each(|(id, value)| {
                    visit(id);
                    visit(value);
                });
            }
        }
    }

    /// Validates it. [`Question::check`] tests whether an answer fits its question.
    ///
    /// # Errors
    /// The first problem found.
    pub fn check(&self) -> Result<(), Rejection> {
        let field = if matches!(self, Self::Answer(_)) { "answer" } else { "content" };
        let mut bytes = 0;
        let mut has_control_chars = false;
        self.clone().for_each_text(|text| {
            bytes += text.len();
            has_control_chars |= text.chars().any(|c| c.is_control() && !matches!(c, '\n' | '\t'));
        });
        if bytes > limits::CONTENT_BYTES {
            return Err(Rejection::TooLarge { field, limit: limits::CONTENT_BYTES as u64 });
        }
        if has_control_chars {
            return Err(Rejection::Malformed { field, requirement: "contains control characters" });
        }
        match self {
            Self::Content(content) => content.check(),
            Self::Answer(answer) if answer.picked_ids.is_empty() && answer.field_values.is_empty() => {
                Err(Rejection::Malformed { field, requirement: "must have `picked` or `values`" })
            }
            Self::Answer(answer)
                if answer.picked_ids.len().max(answer.field_values.len()) > limits::CONTENT_ITEMS_MAX =>
            {
                Err(Rejection::TooLarge { field, limit: limits::CONTENT_ITEMS_MAX as u64 })
            }
            Self::Answer(_) | Self::Attributes(_) | Self::Template(_) => Ok(()),
        }
    }
}

impl Template {
    /// A value with each run of white space as one space, because WhatsApp rejects line breaks and tabs.
    #[must_use]
    pub fn collapse_whitespace(value: &str) -> String {
        value.split_whitespace().collect::<Vec<_>>().join(" ")
    }
}

impl Content {
    /// Quick replies from ids and titles.
    pub fn quick_replies(choices: impl IntoIterator<Item = (String, String)>) -> Self {
        let items = choices.into_iter().map(|(id, title)| Item { id, title, ..Item::default() }).collect();
        Self { kind: RichKind::QuickReplies, button_label: None, is_multi_select: false, items }
    }

    fn for_each_text(&mut self, visit: &mut impl FnMut(&mut String)) {
        self.button_label.iter_mut().for_each(&mut *visit);
        for item in &mut self.items {
            visit(&mut item.id);
            visit(&mut item.title);
            let more = [&mut item.text, &mut item.image_url, &mut item.section, &mut item.url];
            more.into_iter().flatten().chain(&mut item.choices).for_each(&mut *visit);
            for action in &mut item.buttons {
                visit(&mut action.id);
                visit(&mut action.title);
                action.url.iter_mut().for_each(&mut *visit);
            }
        }
    }

    fn check(&self) -> Result<(), Rejection> {
        let max_items = match self.kind {
            RichKind::Cards => limits::CONTENT_CARDS_MAX,
            RichKind::Link | RichKind::Media => 1,
            _ => limits::CONTENT_ITEMS_MAX,
        };
        if self.items.is_empty() {
            return Err(malformed_content("has no `items`"));
        }
        if self.items.len() > max_items {
            return Err(Rejection::TooLarge { field: "content", limit: max_items as u64 });
        }
        self.items.iter().try_for_each(|item| item.check(self.kind))?;
        let actions = self.items.iter().flat_map(|item| &item.buttons).map(|action| &action.id);
        let mut ids: Vec<_> =
            self.items.iter().map(|item| &item.id).chain(actions).filter(|id| !id.is_empty()).collect();
        ids.sort_unstable();
        if ids.windows(2).any(|pair| pair[0] == pair[1]) {
            return Err(malformed_content("has a duplicate `id`"));
        }
        Ok(())
    }

    /// The question that it asks; `None` if it cannot be answered.
    #[must_use]
    pub fn question(&self, seq: Seq) -> Option<Question> {
        let mut question = Question { seq, is_multi_select: self.is_multi_select, ..Question::default() };
        match self.kind {
            RichKind::QuickReplies | RichKind::List | RichKind::TimeSlots => {
                question.choices =
                    self.items.iter().map(|item| (item.id.clone(), item.title.clone())).collect();
            }
            RichKind::Cards => {
                let answers =
                    self.items.iter().flat_map(|item| &item.buttons).filter(|action| action.url.is_none());
                question.choices = answers.map(|action| (action.id.clone(), action.title.clone())).collect();
            }
            RichKind::Form => {
                question.fields = self.items.iter().map(|item| (item.id.clone(), item.required)).collect();
            }
            RichKind::Link | RichKind::Media => {}
        }
        (!question.choices.is_empty() || !question.fields.is_empty()).then_some(question)
    }
}

impl Item {
    fn check(&self, kind: RichKind) -> Result<(), Rejection> {
        let long = |id: &String| id.chars().count() > limits::CONTENT_ID_CHARS;
        if long(&self.id) || self.buttons.iter().any(|action| long(&action.id)) {
            return Err(malformed_content("has an `id` of more than 64 characters"));
        }
        let is_answered = !matches!(kind, RichKind::Link | RichKind::Media | RichKind::Cards);
        if is_answered && self.id.is_empty() {
            return Err(malformed_content("has an item without `id`"));
        }
        if self.title.trim().is_empty() && kind != RichKind::Media {
            return Err(malformed_content("has an item without `title`"));
        }
        let pages = self.buttons.iter().filter_map(|action| action.url.as_ref());
        if !pages.chain(&self.url).chain(&self.image_url).all(|url| is_https_url(url)) {
            return Err(malformed_content("has an address that does not begin with https://"));
        }
        match kind {
            RichKind::Link if self.url.is_none() => Err(malformed_content("is a link without `url`")),
            RichKind::Media if self.url.is_none() && self.file.is_none() => {
                Err(malformed_content("is a media item without `url` or `file`"))
            }
            RichKind::TimeSlots if self.slot_start.is_none() => {
                Err(malformed_content("has a time without `at`"))
            }
            RichKind::Form if self.input == Some(FieldInput::Choice) && self.choices.is_empty() => {
                Err(malformed_content("has a choice field without `choices`"))
            }
            _ if self.buttons.len() > limits::CARD_ACTIONS_MAX => {
                Err(malformed_content("has a card with over 5 `actions`"))
            }
            _ if self.buttons.iter().any(|action| action.title.trim().is_empty()) => {
                Err(malformed_content("has an action without `title`"))
            }
            _ if self.buttons.iter().any(|action| action.id.is_empty() && action.url.is_none()) => {
                Err(malformed_content("has an action with neither `id` nor `url`"))
            }
            _ => Ok(()),
        }
    }
}

fn is_https_url(url: &str) -> bool {
    let host = url.strip_prefix("https://").unwrap_or_default();
    !host.is_empty() && url.len() <= limits::URL_BYTES && !url.chars().any(char::is_whitespace)
}

const fn malformed_content(requirement: &'static str) -> Rejection {
    Rejection::Malformed { field: "content", requirement }
}

impl Question {
    /// Checks that an answer fits this question. An answer to another question is accepted as it is.
    ///
    /// # Errors
    /// The first mismatch found.
    pub fn check(&self, answer: &Answer) -> Result<(), Rejection> {
        if answer.question_seq != self.seq {
            return Ok(());
        }
        let known = |id: &String| self.choices.iter().any(|(choice, _)| choice == id);
        let filled =
            |id: &String| answer.field_values.iter().any(|(field, value)| field == id && !value.is_empty());
        let requirement = if !answer.picked_ids.iter().all(known) {
            "picks something that the question does not offer"
        } else if !self.is_multi_select && answer.picked_ids.len() > 1 {
            "picks several options, but only one is allowed"
        } else if !answer.field_values.iter().all(|(id, _)| self.fields.iter().any(|(field, _)| field == id))
        {
            "fills in a field that the form does not have"
        } else if !self.fields.iter().all(|(id, required)| !required || filled(id)) {
            "omits a required field"
        } else {
            return Ok(());
        };
        Err(Rejection::Malformed { field: "answer", requirement })
    }

    /// Interprets typed text as a choice, by its title or its position in the list.
    #[must_use]
    pub fn parse_answer(&self, text: &str) -> Option<Answer> {
        let titles: Vec<&str> = self.choices.iter().map(|(_, title)| title.as_str()).collect();
        // A title that is a number takes precedence over a position in the list.
        let at = match match_choice(text, &titles) {
            Match::One(at) => at,
            Match::Ambiguous => return None,
            Match::None => {
                let numbers: Vec<String> = (1..=titles.len()).map(|number| number.to_string()).collect();
                let numbers: Vec<&str> = numbers.iter().map(String::as_str).collect();
                let Match::One(at) = match_choice(text, &numbers) else { return None };
                at
            }
        };
        let (id, _) = self.choices.get(at)?;
        Some(Answer { question_seq: self.seq, picked_ids: vec![id.clone()], field_values: Vec::new() })
    }
}
