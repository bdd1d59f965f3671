//! Recognizes a redacted value in the other conversations of its thread.

use holdfast_text::email;
use holdfast_text::masking::Masks;

use super::{PlannedRedaction, is_masked_form_of};
use crate::session::event::{CharRange, Event, EventKind};

/// A reopened conversation stores a corrected address under another of these names.
const EMAIL_FIELDS: [&str; 4] =
    ["contact.email", "contact.mail", "data.customer.email", "data.customer.mail"];

/// A redacted nickname, attribute or `customer.` value, which a later conversation may have begun with.
#[derive(Clone, PartialEq, Eq)]
pub struct InheritableValue {
    field: String,
    text: String,
    ranges: Vec<CharRange>,
    /// Whether its conversation still has this value.
    is_current: bool,
}

impl InheritableValue {
    /// `None` if no conversation inherits the field. `text` is its value before the redaction.
    pub(super) fn from_redaction(
        PlannedRedaction { redaction, .. }: &PlannedRedaction,
        text: &str,
    ) -> Option<Self> {
        let field = redaction.field_name();
        let is_inherited =
            field == "nick" || field.starts_with("contact.") || field.starts_with("data.customer.");
        is_inherited.then(|| Self {
            field: field.to_owned(),
            text: text.to_owned(),
            ranges: redaction.ranges.clone(),
            is_current: !redaction.state_fields.is_empty(),
        })
    }

    /// Whether the event is of a kind that receives inherited values.
    #[must_use]
    pub const fn may_be_in(event: &Event) -> bool {
        matches!(event.kind, EventKind::Created(_) | EventKind::Joined(_))
    }

    /// The ranges to redact in a field of another conversation, if it holds this value. `masks` are that
    /// conversation's. `is_successor` marks the creation of the direct successor, whose value is recognized
    /// even if an earlier redaction reached only one of the two.
    #[must_use]
    pub fn ranges_in(
        &self,
        field: &str,
        text: &str,
        masks: &Masks,
        is_successor: bool,
    ) -> Option<Vec<CharRange>> {
        let is_same_field = field == self.field;
        let is_diverged = is_successor
            && self.is_current
            && (is_masked_form_of(&self.text, text) || is_masked_form_of(text, &self.text));
        if is_same_field && (text == self.text || is_diverged) {
            return Some(self.ranges.clone());
        }
        let key = field.split_once('.').map_or("", |(_, key)| key);
        let is_address = [field, self.field.as_str()].iter().all(|name| EMAIL_FIELDS.contains(name));
        let is_rewritten = is_same_field && masks.mask_value(key, &self.text).text == text
            || is_address && email::bare_address(&self.text) == email::bare_address(text);
        // The positions may differ, so the whole value is removed.
        is_rewritten.then(Vec::new)
    }
}
