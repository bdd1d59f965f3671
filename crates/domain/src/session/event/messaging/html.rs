//! The HTML of a received email. Once submitted, it is never edited: whatever would have to change it removes it.

use holdfast_text::masking::{EarlierMessages, Masks};

use super::{Envelope, HtmlOmitted};
use crate::session::event::EventKind;

/// Bytes of the deflated HTML and the headers together. The longest text and its facts fit beside them in an
/// event.
const HTML_AND_HEADER_BYTES_MAX: usize = 48 << 10;

impl Envelope {
    /// Drops the HTML, if it has any.
    pub fn omit_html(&mut self, reason: HtmlOmitted) {
        if self.html.take().is_some() {
            self.html_omitted = Some(reason);
        }
    }

    /// Removes the HTML if a mask matches its probe, or if it has a value that is masked in the email's `text`,
    /// which may have a label that the HTML lacks.
    pub(crate) fn omit_html_if_sensitive(
        &mut self,
        text: &str,
        masks: &Masks,
        earlier: &EarlierMessages<'_>,
    ) {
        let probe = std::mem::take(&mut self.html_probe_text);
        let hits = |text: &str| masks.mask_after(earlier, text).matched_rules.len();
        let has_value = || {
            let values = masks.matches(text);
            let [digits, letters] =
                [char::is_numeric, char::is_alphabetic].map(|is| lowercase_matching(&probe, is));
            let is_shown = |value: &str| match lowercase_matching(value, char::is_numeric) {
                number if number.is_empty() => {
                    letters.contains(&lowercase_matching(value, char::is_alphabetic))
                }
                number => digits.contains(&number),
            };
            hits(text) > values.len() || values.into_iter().any(|value| is_shown(&text[value]))
        };
        if self.html.is_some() && (hits(&probe) > 0 || has_value()) {
            self.omit_html(HtmlOmitted::Sensitive);
        }
    }

    pub(crate) fn omit_unstorable_html(&mut self, has_redaction: bool) {
        let headers: usize = self.fields_mut().iter().map(|(_, text)| text.len()).sum();
        if has_redaction {
            self.omit_html(HtmlOmitted::Redacted);
        } else if self.html.as_ref().is_some_and(|html| html.len() + headers > HTML_AND_HEADER_BYTES_MAX) {
            self.omit_html(HtmlOmitted::TooLarge);
        }
    }
}

fn lowercase_matching(text: &str, is_kept: fn(char) -> bool) -> String {
    text.matches(is_kept).collect::<String>().to_lowercase()
}

impl EventKind {
    /// The deflated HTML, if this is the first event of an email that has any.
    #[must_use]
    pub fn html(&self) -> Option<&[u8]> {
        self.envelope()?.html.as_deref()
    }

    /// Removes an email's HTML, and records the reason.
    pub fn omit_html(&mut self, reason: HtmlOmitted) {
        if let Some(envelope) = self.envelope_mut() {
            envelope.omit_html(reason);
        }
    }
}
