//! What a message has beside its text: choices, cards, a form, times, a link, or the answer to such a question. One shape for all of them, so
//! that storing, masking, pages and channels handle one thing. The text of the message always says the same, for whoever cannot show more.

use std::collections::BTreeMap;

use crate::limits;
use crate::session::Refusal;
use crate::text::matching::{Match, match_choice};
use crate::types::{Seq, Time};

/// The level of what is stored that messages have it from; below it their text says the same.
pub const LEVEL: u32 = 2;

/// What a message has beside its text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Rich {
    /// Something to look at or to answer.
    Content(Content),
    /// The answer to such a message.
    Answer(Answer),
    /// What a client of another API has said of its message and wants back unread, by names that our adapter gives.
    Attributes(BTreeMap<String, String>),
}

/// Something to look at or to answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Content {
    /// What it is.
    pub kind: Kind,
    /// What stands on the button that opens or sends it.
    pub button: Option<String>,
    /// Whether several items may be chosen.
    pub multiple: bool,
    /// What it consists of.
    pub items: Vec<Item>,
}

/// Kinds of content.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// A few answers to press.
    QuickReplies,
    /// Choices in a list, perhaps in sections.
    List,
    /// Cards with a picture and something to do.
    Cards,
    /// Fields to fill in.
    Form,
    /// Times to choose from.
    Time,
    /// A page.
    Link,
    /// A picture, a video or another file.
    Media,
}

/// A choice, a card, a field, a time, a link.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Item {
    /// What an answer names it by.
    pub id: String,
    /// What people read.
    pub title: String,
    /// More about it.
    pub text: Option<String>,
    /// The address of a picture.
    pub image: Option<String>,
    /// The section of a list that it stands in.
    pub section: Option<String>,
    /// Where a link or a medium leads.
    pub url: Option<String>,
    /// The event of the file that is shown.
    pub file: Option<Seq>,
    /// When a time begins.
    pub at: Option<Time>,
    /// How long it takes.
    pub minutes: Option<u32>,
    /// What a field asks for; any text when absent.
    pub input: Option<FieldInput>,
    /// Whether a field must be filled in.
    pub required: bool,
    /// What a field lets choose from.
    pub choices: Vec<String>,
    /// What can be done with a card.
    pub actions: Vec<Action>,
}

/// Something to do with a card: an answer, or a page.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Action {
    /// What an answer names it by.
    pub id: String,
    /// What people read.
    pub title: String,
    /// The page that it opens instead of being an answer.
    pub url: Option<String>,
}

/// What a field of a form asks for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FieldInput {
    /// Any text.
    Text,
    /// An e-mail address.
    Email,
    /// A telephone number.
    Phone,
    /// A number.
    Number,
    /// A day.
    Date,
    /// One of its choices.
    Choice,
}

/// An answer to a message with content.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Answer {
    /// The question.
    pub to: Seq,
    /// The ids of what was chosen.
    pub picked: Vec<String>,
    /// The fields of a form by id, with what was written into them.
    pub values: Vec<(String, String)>,
}

/// The latest question of a conversation, as far as an answer must be understood: kept in its state, so that whoever owns it by then knows.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Question {
    /// Its event.
    pub seq: Seq,
    /// Ids and titles of what can be chosen, in order; none for a form.
    pub choices: Vec<(String, String)>,
    /// Whether several may be chosen.
    pub multiple: bool,
    /// The fields of a form by id, and whether each must be filled in.
    pub fields: Vec<(String, bool)>,
}

impl Rich {
    /// The answer that it is.
    #[must_use]
    pub const fn answer(&self) -> Option<&Answer> {
        if let Self::Answer(answer) = self { Some(answer) } else { None }
    }

    /// Calls `each` with everything that a person may have written.
    pub fn texts(&mut self, mut each: impl FnMut(&mut String)) {
        match self {
            Self::Content(content) => content.texts(&mut each),
            Self::Attributes(attributes) => attributes.values_mut().for_each(each),
            Self::Answer(answer) => {
                answer.picked.iter_mut().for_each(&mut each);
                answer.values.iter_mut().for_each(|(id, value)| {
                    each(id);
                    each(value);
                });
            }
        }
    }

    /// Whether it may be said. Whether an answer fits its question, the [`Question`] knows.
    ///
    /// # Errors
    /// The first thing that is wrong.
    pub fn check(&self) -> Result<(), Refusal> {
        let field = if matches!(self, Self::Answer(_)) { "answer" } else { "content" };
        let (mut bytes, mut hidden) = (0, false);
        self.clone().texts(|text| {
            bytes += text.len();
            hidden |= text.chars().any(|c| c.is_control() && !matches!(c, '\n' | '\t'));
        });
        if bytes > limits::CONTENT_BYTES {
            return Err(Refusal::TooLarge { field, limit: limits::CONTENT_BYTES as u64 });
        }
        if hidden {
            return Err(Refusal::Malformed { field, wants: "contains control characters" });
        }
        match self {
            Self::Content(content) => content.check(),
            Self::Answer(answer) if answer.picked.is_empty() && answer.values.is_empty() => {
                Err(Refusal::Malformed { field, wants: "must have `picked` or `values`" })
            }
            Self::Answer(answer) if answer.picked.len().max(answer.values.len()) > limits::CONTENT_ITEMS => {
                Err(Refusal::TooLarge { field, limit: limits::CONTENT_ITEMS as u64 })
            }
            Self::Answer(_) | Self::Attributes(_) => Ok(()),
        }
    }
}

impl Content {
    /// A few answers to press, by their ids and titles.
    pub fn quick_replies(choices: impl IntoIterator<Item = (String, String)>) -> Self {
        let items = choices.into_iter().map(|(id, title)| Item { id, title, ..Item::default() }).collect();
        Self { kind: Kind::QuickReplies, button: None, multiple: false, items }
    }

    fn texts(&mut self, each: &mut impl FnMut(&mut String)) {
        self.button.iter_mut().for_each(&mut *each);
        for item in &mut self.items {
            each(&mut item.id);
            each(&mut item.title);
            let more = [&mut item.text, &mut item.image, &mut item.section, &mut item.url];
            more.into_iter().flatten().chain(&mut item.choices).for_each(&mut *each);
            for action in &mut item.actions {
                each(&mut action.id);
                each(&mut action.title);
                action.url.iter_mut().for_each(&mut *each);
            }
        }
    }

    fn check(&self) -> Result<(), Refusal> {
        let most = match self.kind {
            Kind::Cards => limits::CONTENT_CARDS,
            Kind::Link | Kind::Media => 1,
            _ => limits::CONTENT_ITEMS,
        };
        if self.items.is_empty() {
            return Err(wrong("has no `items`"));
        }
        if self.items.len() > most {
            return Err(Refusal::TooLarge { field: "content", limit: most as u64 });
        }
        self.items.iter().try_for_each(|item| item.check(self.kind))?;
        let actions = self.items.iter().flat_map(|item| &item.actions).map(|action| &action.id);
        let mut ids: Vec<_> =
            self.items.iter().map(|item| &item.id).chain(actions).filter(|id| !id.is_empty()).collect();
        ids.sort_unstable();
        if ids.windows(2).any(|pair| pair[0] == pair[1]) {
            return Err(wrong("has a duplicate `id`"));
        }
        Ok(())
    }

    /// What an answer can be; none for what is only looked at.
    #[must_use]
    pub fn question(&self, seq: Seq) -> Option<Question> {
        let mut question = Question { seq, multiple: self.multiple, ..Question::default() };
        match self.kind {
            Kind::QuickReplies | Kind::List | Kind::Time => {
                question.choices =
                    self.items.iter().map(|item| (item.id.clone(), item.title.clone())).collect();
            }
            Kind::Cards => {
                let answers =
                    self.items.iter().flat_map(|item| &item.actions).filter(|action| action.url.is_none());
                question.choices = answers.map(|action| (action.id.clone(), action.title.clone())).collect();
            }
            Kind::Form => {
                question.fields = self.items.iter().map(|item| (item.id.clone(), item.required)).collect();
            }
            Kind::Link | Kind::Media => {}
        }
        (!question.choices.is_empty() || !question.fields.is_empty()).then_some(question)
    }
}

impl Item {
    fn check(&self, kind: Kind) -> Result<(), Refusal> {
        let long = |id: &String| id.chars().count() > limits::CONTENT_ID_CHARS;
        if long(&self.id) || self.actions.iter().any(|action| long(&action.id)) {
            return Err(wrong("has an `id` of more than 64 characters"));
        }
        let is_answered = !matches!(kind, Kind::Link | Kind::Media | Kind::Cards);
        if is_answered && self.id.is_empty() {
            return Err(wrong("has an item without `id`"));
        }
        if self.title.trim().is_empty() && kind != Kind::Media {
            return Err(wrong("has an item without `title`"));
        }
        let pages = self.actions.iter().filter_map(|action| action.url.as_ref());
        if !pages.chain(&self.url).chain(&self.image).all(|url| is_page(url)) {
            return Err(wrong("has an address that does not begin with https://"));
        }
        match kind {
            Kind::Link if self.url.is_none() => Err(wrong("is a link without `url`")),
            Kind::Media if self.url.is_none() && self.file.is_none() => {
                Err(wrong("is a media item without `url` or `file`"))
            }
            Kind::Time if self.at.is_none() => Err(wrong("has a time without `at`")),
            Kind::Form if self.input == Some(FieldInput::Choice) && self.choices.is_empty() => {
                Err(wrong("has a choice field without `choices`"))
            }
            _ if self.actions.len() > limits::CARD_ACTIONS => Err(wrong("has a card with over 5 `actions`")),
            _ if self.actions.iter().any(|action| action.title.trim().is_empty()) => {
                Err(wrong("has an action without `title`"))
            }
            _ if self.actions.iter().any(|action| action.id.is_empty() && action.url.is_none()) => {
                Err(wrong("has an action with neither `id` nor `url`"))
            }
            _ => Ok(()),
        }
    }
}

fn is_page(url: &str) -> bool {
    let host = url.strip_prefix("https://").unwrap_or_default();
    !host.is_empty() && url.len() <= limits::URL_BYTES && !url.chars().any(char::is_whitespace)
}

const fn wrong(wants: &'static str) -> Refusal {
    Refusal::Malformed { field: "content", wants }
}

impl Question {
    /// Whether the answer fits this question. One to anything else is kept as it was said.
    ///
    /// # Errors
    /// It names what does not fit.
    pub fn check(&self, answer: &Answer) -> Result<(), Refusal> {
        if answer.to != self.seq {
            return Ok(());
        }
        let known = |id: &String| self.choices.iter().any(|(choice, _)| choice == id);
        let filled =
            |id: &String| answer.values.iter().any(|(field, value)| field == id && !value.is_empty());
        let wants = if !answer.picked.iter().all(known) {
            "picks something that the question does not offer"
        } else if !self.multiple && answer.picked.len() > 1 {
            "picks several options, but only one is allowed"
        } else if !answer.values.iter().all(|(id, _)| self.fields.iter().any(|(field, _)| field == id)) {
            "fills in a field that the form does not have"
        } else if !self.fields.iter().all(|(id, required)| !required || filled(id)) {
            "omits a required field"
        } else {
            return Ok(());
        };
        Err(Refusal::Malformed { field: "answer", wants })
    }

    /// What is meant by somebody who writes instead of pressing: the words of a choice, or its number in the list.
    #[must_use]
    pub fn understand(&self, text: &str) -> Option<Answer> {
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
        Some(Answer { to: self.seq, picked: vec![id.clone()], values: Vec::new() })
    }
}
