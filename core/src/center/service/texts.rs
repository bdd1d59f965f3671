//! The greeting and the other texts that a service sends to customers. Each is a template, and may be given per
//! language.

use crate::center::fields::Fields;
use crate::center::flow::templates::{Budget, Context, TemplateError, Variables, check_text, is_template};
use crate::center::{Label, Service};
use crate::limits;

/// The `texts` table of a service.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Texts {
    /// Outside opening hours.
    pub closed: Label,
    /// The queue is full.
    pub full: Label,
    /// No agent is signed in.
    pub nobody: Label,
    /// The longest wait has passed.
    pub waited: Label,
    /// Before an idle close.
    pub idle: Label,
    /// The agent left, and the customer is back in the queue.
    pub again: Label,
    /// The service closes, and still serves its queue.
    pub closing: Label,
}

impl Default for Texts {
    fn default() -> Self {
        Self {
            closed: "We are closed at the moment. Please come back during our opening hours.".into(),
            full: "All lines are busy and the queue is full. Please try again later.".into(),
            nobody: "No agent is signed in at the moment. You are in line and will be served when one is."
                .into(),
            waited: "We are sorry: no agent became free in time. Please try again later.".into(),
            idle: "Are you still there? This chat will be closed soon unless someone writes.".into(),
            again: "Your agent had to go. You have kept your place in line, and the next free agent will be with you."
                .into(),
            closing: "We are closing now. You keep your place in line and will still be served.".into(),
        }
    }
}

/// Names the greeting or a field of [`Texts`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ServiceText {
    /// `greeting`
    Greeting,
    /// `texts.closed`
    Closed,
    /// `texts.full`
    Full,
    /// `texts.nobody`
    Nobody,
    /// `texts.waited`
    Waited,
    /// `texts.idle`
    Idle,
    /// `texts.again`
    Again,
    /// `texts.closing`
    Closing,
}

impl ServiceText {
    /// Its key in a service's table.
    #[must_use]
    pub const fn key(self) -> &'static str {
        match self {
            Self::Greeting => "greeting",
            Self::Closed => "texts.closed",
            Self::Full => "texts.full",
            Self::Nobody => "texts.nobody",
            Self::Waited => "texts.waited",
            Self::Idle => "texts.idle",
            Self::Again => "texts.again",
            Self::Closing => "texts.closing",
        }
    }

    /// Whether a text is rendered. Earlier releases sent all of them as written, so one with braces that are no
    /// valid placeholders still is.
    #[must_use]
    pub fn is_rendered(text: &str) -> bool {
        is_template(text)
            && !matches!(
                check_text(text, Variables::Flow, &mut Budget::minimal()),
                Err(TemplateError::Syntax(_) | TemplateError::UnknownName(_))
            )
    }
}

impl Service {
    /// One of its texts. Only the greeting can be missing.
    #[must_use]
    pub const fn text(&self, which: ServiceText) -> Option<&Label> {
        match which {
            ServiceText::Greeting => self.greeting.as_ref(),
            ServiceText::Closed => Some(&self.texts.closed),
            ServiceText::Full => Some(&self.texts.full),
            ServiceText::Nobody => Some(&self.texts.nobody),
            ServiceText::Waited => Some(&self.texts.waited),
            ServiceText::Idle => Some(&self.texts.idle),
            ServiceText::Again => Some(&self.texts.again),
            ServiceText::Closing => Some(&self.texts.closing),
        }
    }

    /// The greeting before a session exists, when every variable is empty. `None` if it needs a session.
    #[must_use]
    pub fn public_greeting(&self, languages: &[&str]) -> Option<String> {
        let text = self.greeting.as_ref()?.text(languages.iter().copied());
        if !ServiceText::is_rendered(text) {
            return Some(text.to_owned());
        }
        Context::default().render_within(text, &mut Budget::minimal()).ok()
    }
}

/// Reads the `texts` table.
pub(in crate::center) fn read(fields: &mut Fields<'_, '_, '_>) -> Texts {
    let default = Texts::default();
    let mut or = |key, default| read_one(fields, key).unwrap_or(default);
    Texts {
        closed: or("closed", default.closed),
        full: or("full", default.full),
        nobody: or("nobody", default.nobody),
        waited: or("waited", default.waited),
        idle: or("idle", default.idle),
        again: or("again", default.again),
        closing: or("closing", default.closing),
    }
}

/// Reads one text, or one per language, which level 2 does not know.
pub(in crate::center) fn read_one(fields: &mut Fields<'_, '_, '_>, key: &'static str) -> Option<Label> {
    let (label, place) = match fields.table_place(key) {
        Some(place) => {
            fields.require_level_3(&place);
            (Label(fields.words(key, limits::SAID_MAX)), place)
        }
        None => fields.text(key, limits::SAID_MAX).map(|(text, place)| (text.as_str().into(), place))?,
    };
    for text in label.0.values() {
        match check_text(text, Variables::Flow, fields.template_budget()) {
            Ok(()) => {}
            Err(error @ TemplateError::Syntax(_)) => {
                fields.warn(&place, format!("{error}; it is sent as written"))
            }
            Err(error) => fields.reject_if_new(&place, error.to_string()),
        }
    }
    Some(label)
}
