//! Combines the evidence about a text into the lines that staff, flows and bots read.

use std::ops::Range;

use super::ending::may_hide_answer;
use super::known::unmarked_head;
use super::{HtmlQuote, banner, is_actionable, main_lines, new_lines};
use crate::{Body, Headers};

/// What is known about a text besides its words.
pub(crate) struct Structure<'a> {
    pub(crate) html_quote: Option<&'a HtmlQuote>,
    /// Whether the text of attachments follows, so that no quote lasts to its end.
    pub(crate) has_appendix: bool,
    /// The last lines, which say what could not be read.
    pub(crate) remark_lines: usize,
}

impl Body {
    pub(crate) fn fold(&mut self, structure: &Structure<'_>, headers: &Headers) {
        let all: Vec<&str> = self.text.split('\n').collect();
        let end = all.len() - structure.remark_lines;
        self.sender_lines = banner::line_count(&all[..end])..end;
        let lines = &all[self.sender_lines.clone()];
        let text = lines.join("\n");
        if structure.has_appendix {
            return self.set_folding(None, main_lines(&text, None, headers));
        }
        let mut new = new_lines(&text, headers);
        let mut main = main_lines(&text, new.clone(), headers);
        // Staff then see everything. A flow still reads a choice above the quote, but thanks could end the
        // conversation unseen.
        if let Some(above) = new.take_if(|new| may_hide_answer(&text, new, headers)) {
            main = Some(main.unwrap_or(above)).filter(|main| is_actionable(&text, main));
        }
        self.unmarked_quote_head = unmarked_head(&text, headers);
        if let Some(quote) = structure.html_quote.and_then(|quote| quote.locate(lines, headers))
            && new.as_ref().is_none_or(|new| new.contains(&quote.head.start))
        {
            if let Some(outside) = quote.new_lines(lines, headers) {
                (main, new) = (main_lines(&text, Some(outside.clone()), headers), Some(outside));
            }
            if !quote.head.is_empty() {
                self.unmarked_quote_head.get_or_insert(quote.head);
            }
        }
        self.set_folding(new, main);
    }

    /// Shows all that the sender wrote or quoted.
    pub fn unfold(&mut self) {
        self.set_folding(None, None);
    }

    /// The lines without a server's banner and our remarks.
    pub(crate) fn sender_lines(&self) -> impl Iterator<Item = &str> {
        self.text.split('\n').take(self.sender_lines.end).skip(self.sender_lines.start)
    }

    /// Takes ranges of [`Self::sender_lines`]. A banner is always folded, and a remark never.
    pub(super) fn set_folding(&mut self, new: Option<Range<usize>>, main: Option<Range<usize>>) {
        let own = self.sender_lines.clone();
        let total = self.text.split('\n').count();
        let [new, main] = [new, main].map(|range| range.map(|it| own.start + it.start..own.start + it.end));
        let below_banner = (own.start > 0).then_some(own.start..total);
        (self.new_lines, self.main_lines) = if own.end < total {
            (below_banner, main.or(new).or(Some(own)))
        } else {
            (new.or(below_banner), main)
        };
    }
}
