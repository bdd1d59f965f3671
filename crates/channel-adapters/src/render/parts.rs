//! Collects the parts of one message, joining neighboring text so that it needs few requests.

use super::text::split_text;
use crate::{Capabilities, Content, LengthUnit, PartBody};

pub(super) struct PartsBuilder<'a> {
    pub(super) capabilities: &'a Capabilities,
    pub(super) seq: u64,
    bodies: Vec<PartBody>,
    pending_text: String,
}

impl<'a> PartsBuilder<'a> {
    pub(super) const fn new(seq: u64, capabilities: &'a Capabilities) -> Self {
        Self { capabilities, seq, bodies: Vec::new(), pending_text: String::new() }
    }

    pub(super) fn label_unit(&self) -> LengthUnit {
        self.capabilities.label_unit.unwrap_or(self.capabilities.length_unit)
    }

    pub(super) fn label_fits(&self, label: &str, limit: usize) -> bool {
        self.label_unit().length(label) <= limit
    }

    pub(super) fn add_paragraph(&mut self, text: &str) {
        if !self.pending_text.is_empty() && !text.trim().is_empty() {
            self.pending_text.push_str("\n\n");
        }
        self.pending_text.push_str(text.trim());
    }

    pub(super) fn push(&mut self, body: PartBody) {
        self.flush();
        self.bodies.push(body);
    }

    /// Adds a file or image with `text` as its caption, or followed by `text` if that is too long.
    pub(super) fn add_captioned(&mut self, text: &str, limit: usize, body: impl FnOnce(String) -> PartBody) {
        let text = text.trim();
        let (caption, rest) =
            if self.capabilities.length_unit.length(text) <= limit { (text, "") } else { ("", text) };
        self.push(body(caption.to_owned()));
        self.add_paragraph(rest);
    }

    /// Adds native content with the end of `text`, up to `limit`. The rest of the text precedes it.
    pub(super) fn add_content(&mut self, text: &str, limit: usize, content: Content) {
        let text = text.trim();
        let tail =
            if limit == 0 { None } else { split_text(text, limit, self.capabilities.length_unit).pop() };
        let tail = tail.unwrap_or_default();
        self.add_paragraph(text.strip_suffix(&tail).unwrap_or(text));
        self.push(PartBody::Content { text: tail, content });
    }

    pub(super) fn finish(mut self) -> Vec<PartBody> {
        self.flush();
        self.bodies
    }

    fn flush(&mut self) {
        let pieces = split_text(
            &std::mem::take(&mut self.pending_text),
            self.capabilities.text_max,
            self.capabilities.length_unit,
        );
        self.bodies.extend(pieces.into_iter().map(PartBody::Text));
    }
}
