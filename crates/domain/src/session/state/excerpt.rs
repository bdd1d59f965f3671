//! What a row of the inbox shows of a conversation's content. Without the inbox, nothing of it is stored.

use holdfast_base::codec::{Redacted, Row};
use holdfast_base::types::{Audience, Role, Seq};

use super::Session;
use crate::session::email::SUBJECT_KEY;
use crate::session::event::{Actor, Event, EventKind};

const EXCERPT_CHARS_MAX: usize = 120;
/// The userdata key of the subject of another system's ticket.
const IMPORTED_SUBJECT_KEY: &str = "import.subject";

/// The texts of a row, as the head stores them.
#[derive(Clone, Redacted, PartialEq, Eq, Row)]
pub struct Excerpt {
    #[store(1, default)]
    pub customer_nick: String,
    #[store(2, default)]
    pub subject: Option<String>,
    /// Only while the conversation is listed in the inbox.
    #[store(3, default)]
    pub preview: Option<Preview>,
}

/// The start of the latest public message by a person.
#[derive(Clone, Redacted, PartialEq, Eq, Row)]
pub struct Preview {
    #[store(1, default)]
    pub text: String,
    #[store(2, default)]
    pub is_from_customer: bool,
}

#[derive(Clone, Redacted, Default, PartialEq, Eq, Row)]
pub(crate) struct ExcerptState {
    #[store(1, default)]
    preview: Option<Preview>,
    #[store(2, default)]
    pub(crate) changed_seq: Seq,
}

/// The start of a text, on one line and without quote marks.
#[must_use]
pub fn one_line_excerpt(text: &str) -> Option<String> {
    let words = text.lines().flat_map(|line| line.split_whitespace().skip_while(|word| *word == ">"));
    let words = words.flat_map(|word| [' '].into_iter().chain(word.chars()));
    Some(words.skip(1).take(EXCERPT_CHARS_MAX).collect::<String>()).filter(|line| !line.is_empty())
}

impl Session {
    pub(super) fn head_excerpt(&self) -> Option<Box<Excerpt>> {
        let imported = self.data.get(IMPORTED_SUBJECT_KEY);
        if self.excerpt.is_none() && imported.is_none() {
            return None;
        }
        let preview =
            self.excerpt.as_ref().and_then(|it| it.preview.clone()).filter(|_| self.listing().is_some());
        let subject = self.data.get(SUBJECT_KEY).or(imported).and_then(|subject| one_line_excerpt(subject));
        Some(Box::new(Excerpt { customer_nick: self.follow_up.nick.clone(), subject, preview }))
    }

    /// Runs before the event is applied, while a menu that it answers is still open.
    pub(in crate::session) fn apply_excerpt(&mut self, event: &Event) {
        let begins = match &event.kind {
            EventKind::Created(init) => init.has_excerpt,
            other => matches!(other, EventKind::InboxChanged(_)),
        };
        let Some(mut state) = self.excerpt.take().or_else(|| begins.then(Box::default)) else { return };
        let removes_text = matches!(
            event.kind,
            EventKind::MessageRedacted(_)
                | EventKind::MessageEdited(_)
                | EventKind::MessageDeleted(_)
                | EventKind::Closed { .. }
        );
        let preview = self.preview_of(event);
        let is_replaced = removes_text || preview.is_some();
        if is_replaced {
            state.preview = preview;
        }
        let changes_subject = matches!(&event.kind, EventKind::UserdataChanged { set, removed }
            if set.keys().chain(removed).any(|key| key == SUBJECT_KEY));
        let may_leave = matches!(event.kind, EventKind::Transferred(_));
        if changes_subject || (is_replaced || may_leave) && self.listing().is_some() {
            state.changed_seq = event.seq;
        }
        self.excerpt = Some(state);
    }

    fn preview_of(&self, event: &Event) -> Option<Preview> {
        let (Actor::Party(author), Audience::All) = (&event.by, event.audience) else { return None };
        let is_from_customer = match self.present_party(*author)?.party.role {
            Role::Customer => true,
            Role::Agent | Role::Supervisor => false,
            Role::Bot | Role::Flow | Role::System => return None,
        };
        if self.closed.is_some() || is_from_customer && self.is_choice_or_address(&event.kind) {
            return None;
        }
        Some(Preview { text: one_line_excerpt(event.kind.main_text()?)?, is_from_customer })
    }
}
