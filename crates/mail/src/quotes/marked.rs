//! Folds a quote that has no `>` in the text, but that the email's HTML marks.

use std::ops::Range;

use super::ending::{shows_answer, unmarked_heads};
use super::introduction::header_block_len;
use super::{has_answer, introductions, is_blank, is_quoted, new_lines, refers_to_quote};
use crate::Headers;
use crate::alternative::{WordCounts, has_same_start};

// A forward has threading headers too, so an unknown prefix may be that of a forward.
pattern!(PREFIX = r"^(?:\[[^\]]*\] ?)*([^ :：0-9]{1,12}) ?[:：]");
const REPLY_PREFIXES: &str = "re aw sv antw odp res rif r ynt vá odg ats atb bls απ σχετ ответ отв відп השב رد پاسخ 回复 答复 回覆 返信 회신 답장";

/// The text of an HTML part around the previous email.
pub(crate) struct HtmlQuote {
    pub(crate) above: String,
    pub(crate) first_line: String,
    pub(crate) below: String,
}

/// The same email among the lines of a text.
pub(super) struct MarkedQuote {
    /// Its attribution or headers; empty if they are above it.
    pub(super) head: Range<usize>,
    end: usize,
}

impl HtmlQuote {
    /// The text may be another version than the HTML's. Every word outside the HTML's quote stays outside.
    pub(super) fn locate(&self, lines: &[&str], headers: &Headers) -> Option<MarkedQuote> {
        let prefix = PREFIX.captures(&headers.subject).map(|found| found[1].to_lowercase());
        let is_reply =
            prefix.map_or(headers.is_reply(), |it| REPLY_PREFIXES.split(' ').any(|known| known == it));
        if !headers.has_reply_prefix && !is_reply {
            return None;
        }
        let [mut above, mut below] = [&self.above, &self.below].map(|text| WordCounts::of_content(text));
        let start = lines.iter().position(|line| {
            let is_start = above.is_empty() && has_same_start(line, &self.first_line);
            above.remove_words(line);
            is_start
        })?;
        let end = (start + 1..=lines.len()).rfind(|end| {
            below.remove_words(lines.get(*end).copied().unwrap_or_default());
            below.is_empty()
        })?;
        let quote = &lines[start..end];
        let length = Some(introductions(quote, 0).1).filter(|it| *it > 0).or_else(|| header_block_len(quote));
        let is_unmarked = quote.iter().any(|line| !is_blank(line) && !is_quoted(line));
        is_unmarked.then(|| MarkedQuote { head: start..start + length.unwrap_or(0), end })
    }
}

impl MarkedQuote {
    /// The lines that are not folded; `None` if the sender may have written within the quote.
    pub(super) fn new_lines(&self, lines: &[&str], headers: &Headers) -> Option<Range<usize>> {
        let range = self.head.start..self.end;
        let mark = |(at, line): (usize, &&str)| [if range.contains(&at) { "> " } else { "" }, line].concat();
        let new = new_lines(&lines.iter().enumerate().map(mark).collect::<Vec<_>>().join("\n"), headers)?;
        let is_outside = new.start >= range.end
            || new.end <= range.start && !refers_to_quote(&lines[new.clone()], &vec![false; new.len()], true);
        let quoted = &lines[..self.end];
        let heads = [vec![self.head.clone()], unmarked_heads(quoted, self.head.end)].concat();
        let is_answered = has_answer(&lines[range], self.head.len(), false, headers)
            || shows_answer(quoted, &heads, headers) == Some(true);
        (is_outside && !is_answered).then_some(new)
    }
}
