//! Compares a quote with the texts that it may repeat. Without `>`, only whole texts count, because an answer
//! often repeats a word or a line of the question. With `>`, each line counts, because people trim such a quote.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use super::ending::{FILE, unmarked_heads};
use super::signature::{DEVICE, PERSONAL, is_contact_card, is_footer};
use super::{
    ANSWER_BYTES_MAX, FORWARD_SUBJECT, announces_forward, banner, is_actionable, is_bare_rule, is_blank,
    is_greeting, main_lines, new_lines,
};
use crate::{Body, Headers};

/// The least and the most bytes at either end of a known text by which it is recognized.
const EXCERPT_BYTES_RANGE: (usize, usize) = (8, 20);
const PARTIAL_MATCHES_MAX: usize = 64;
/// Lines of a marked quote that are searched for answers.
const MARKED_LINES_MAX: usize = 500;
const NOTICE_PARAGRAPHS_MAX: usize = 200;

// List numbers, the times of a transcript, and link targets.
pattern!(
    FORMATTING =
        r"^([0-9]{1,2}[.)]|[0-9]{2}:[0-9]{2})\s|^[0-9-]{10} \(UTC\)$|[<(\[](https?|mailto|tel):[^ >]+[>)\]]"
);
// What mail programs write for pictures and links.
pattern!(PLACEHOLDER = r"\[(image|cid)[^\]]*\]|\[[0-9]+\]");
// Scanners rewrite links.
pattern!(LINK = r"https?://[^ ]+|\[removed\]");

/// The lines of a quote, reduced to what wrapping and formatting preserve.
struct NormalizedQuote<'a> {
    lines: &'a [&'a str],
    text: String,
    /// Where each line starts in `text`, and where the last one ends.
    line_offsets: Vec<usize>,
    known_texts: Vec<String>,
}

impl Body {
    /// Whether [`Self::fold_known_quote`] has anything to compare.
    #[must_use]
    pub fn has_quote(&self) -> bool {
        self.unmarked_quote_head.is_some() || !self.marked_lines().is_empty()
    }

    /// The folded lines with a single `>`, without it.
    fn marked_lines(&self) -> Vec<&str> {
        let Some(new) = &self.new_lines else { return Vec::new() };
        let folded = self.text.split('\n').enumerate().filter(|(at, _)| !new.contains(at));
        folded
            .filter_map(|(_, line)| Some(line.strip_prefix('>')?.trim()))
            .filter(|it| !it.starts_with('>'))
            .collect()
    }

    /// Whether a marked quote repeats a known text, and has a line below or within it that no known text has.
    fn has_marked_answer(&self, known: &[String], headers: &Headers) -> bool {
        let words = |line: &str| normalize(&PLACEHOLDER.replace_all(line, "")).replace('🔗', "");
        let known: Vec<String> = known.iter().flat_map(|it| it.lines()).map(words).collect();
        let all = known.concat();
        let lines = self.marked_lines();
        let quote = NormalizedQuote::new(&lines[..lines.len().min(MARKED_LINES_MAX)], &[]);
        let (mut start, mut is_ours) = (0, false);
        for paragraph in quote.lines.split(|line| is_blank(line)) {
            let part = start..start + paragraph.len();
            start = part.end + 1;
            for line in without_link_tails(paragraph).map(words).filter(|line| !line.is_empty()) {
                // A short word is somewhere in any text, unless it ends a wrapped line.
                let is_distinct = line.len() >= EXCERPT_BYTES_RANGE.0 || !line.contains(char::is_alphabetic);
                if is_distinct && all.contains(&line) || known.iter().any(|it| it.ends_with(&line)) {
                    is_ours |= line.len() >= EXCERPT_BYTES_RANGE.0;
                } else if known.iter().any(|it| it.ends_with('?') && line.starts_with(it))
                    || (is_ours
                        || known.iter().any(|it| it.len() >= EXCERPT_BYTES_RANGE.1 && line.contains(it)))
                        && !quote.is_notice(part.clone(), headers)
                {
                    return true;
                }
            }
        }
        false
    }

    /// Folds an unmarked quote that only repeats `known` texts, in their order, and shows any quote that
    /// adds to them. A quote of anything else is left as it is.
    pub fn fold_known_quote(&mut self, known: &[String], headers: &Headers) {
        if self.has_marked_answer(known, headers) {
            return self.unfold();
        }
        let Some(head) = self.unmarked_quote_head.clone() else { return };
        let lines: Vec<&str> = self.sender_lines().collect();
        let text = lines.join("\n");
        let quote = NormalizedQuote::new(lines.get(head.end..).unwrap_or_default(), known);
        let matched = quote.known_line_count(|part| quote.is_notice(part, headers));
        let has_known_start = quote.known_texts.iter().any(|known| quote.text.starts_with(known));
        if matched == 0 && !has_known_start && !quote.has_excerpt(&quote.text) {
            return;
        }
        let last = lines[..head.start].iter().rposition(|line| !is_blank(line) && !is_bare_rule(line));
        let above = 0..last.map_or(0, |last| last + 1);
        let fold = |own: Range<usize>| {
            let new = new_lines(&lines[own.clone()].join("\n"), headers).unwrap_or(0..own.len());
            let new = own.start + new.start..own.start + new.end;
            (Some(new.clone()), main_lines(&text, Some(new), headers))
        };
        let may_be_notice = |part: Range<usize>| quote.may_be_notice(part, headers);
        let (new, main) = if matched == quote.lines.len() {
            if above.is_empty() { (None, None) } else { fold(above) }
        } else if lines[above.clone()].iter().all(|it| is_blank(it) || is_greeting(it) || DEVICE.is_match(it))
        {
            let (new, main) = if matched == 0 { (None, None) } else { fold(head.end + matched..lines.len()) };
            (new.clone().filter(|_| above.is_empty()), main.or(new))
        } else if quote.known_line_count(may_be_notice) == quote.lines.len() {
            let (new, main) = fold(above);
            (None, main.or(new).filter(|main| is_actionable(&text, main)))
        } else {
            (None, None)
        };
        self.set_folding(new, main);
    }
}

/// The lines that introduce the first unmarked quote, unless the email is a forward.
pub(crate) fn unmarked_head(text: &str, headers: &Headers) -> Option<Range<usize>> {
    let is_reply =
        headers.has_reply_prefix || headers.is_reply() && !FORWARD_SUBJECT.is_match(&headers.subject);
    let lines: Vec<&str> = is_reply.then(|| text.split('\n').collect())?;
    let mut head = unmarked_heads(&lines, 0).into_iter().next()?;
    // A long subject is wrapped.
    if let [.., last, next] = lines.get(..=head.end)?
        && !is_blank(last)
        && headers.subject.ends_with(next.trim())
        && !last.trim_end().ends_with(next.trim())
    {
        head.end += 1;
    }
    (!lines[..head.end].iter().any(|line| announces_forward(line))).then_some(head)
}

/// The lines without the first word of those that continue a wrapped link.
fn without_link_tails<'a>(lines: &'a [&'a str]) -> impl Iterator<Item = &'a str> {
    let mut is_in_link = false;
    lines.iter().map(move |&line| {
        let (first, rest) = line.split_once(' ').unwrap_or((line, ""));
        let continues = is_in_link && first.contains(['/', '=', '&', '%', '#', ']', '>', '_', '-']);
        let ends_with_link = line.rsplit(' ').next().is_some_and(|word| word.contains("://"));
        is_in_link = ends_with_link || continues && rest.is_empty();
        if continues { rest } else { line }
    })
}

/// Letters, digits, question marks and emoji, in lower case.
fn normalize(line: &str) -> String {
    let mut text = LINK.replace_all(&FORMATTING.replace_all(line.trim(), ""), "🔗").to_lowercase();
    text.retain(|c| c.is_alphanumeric() || matches!(c, '?' | '\u{2600}'..='\u{2bff}' | '\u{1f000}'..));
    text
}

impl<'a> NormalizedQuote<'a> {
    fn new(lines: &'a [&'a str], known: &[String]) -> Self {
        let (mut text, mut offsets) = (String::new(), vec![0]);
        for line in lines {
            text.push_str(&normalize(line));
            offsets.push(text.len());
        }
        let mut known_texts: Vec<String> =
            known.iter().map(|it| it.lines().map(normalize).collect()).collect();
        known_texts.retain(|it| !it.is_empty());
        known_texts.dedup();
        Self { lines, text, line_offsets: offsets, known_texts }
    }

    /// The number of leading lines that consist of at least one known text, and of paragraphs to skip.
    fn known_line_count(&self, skips: impl Fn(Range<usize>) -> bool) -> usize {
        let mut skipped = BTreeMap::new();
        let mut start = 0;
        for paragraph in self.lines.split(|line| is_blank(line)).take(NOTICE_PARAGRAPHS_MAX) {
            let end = start + paragraph.len();
            if self.line_offsets[start] < self.line_offsets[end] && skips(start..end) {
                skipped.insert(self.line_offsets[start], self.line_offsets[end]);
            }
            start = end + 1;
        }
        let onward = |from| std::iter::successors(Some(from), |at| skipped.get(at).copied());
        let mut ends = BTreeSet::new();
        for known in &self.known_texts {
            let starts = onward(0).chain(ends.iter().rev().take(PARTIAL_MATCHES_MAX).copied());
            let found: Vec<usize> = starts.filter(|at| self.text[*at..].starts_with(known)).collect();
            ends.extend(found.into_iter().flat_map(|at| onward(at + known.len())));
        }
        self.line_offsets.iter().rposition(|at| ends.contains(at)).unwrap_or(0)
    }

    /// Whether a reduced text has the start or the end of a known one.
    fn has_excerpt(&self, text: &str) -> bool {
        self.known_texts.iter().filter(|known| known.len() >= EXCERPT_BYTES_RANGE.0).any(|known| {
            let end = known.floor_char_boundary(known.len().saturating_sub(EXCERPT_BYTES_RANGE.1));
            text.contains(&known[..known.floor_char_boundary(EXCERPT_BYTES_RANGE.1)])
                || text.contains(&known[end..])
        })
    }

    /// Whether software has added this paragraph. A footer of ours must match exactly.
    fn is_notice(&self, part: Range<usize>, headers: &Headers) -> bool {
        let lines = &self.lines[part.clone()];
        let is_added = is_footer(lines)
            || part.start == 0 && banner::starts_banner(lines)
            || lines[0].trim_end() == "--" && is_contact_card(&lines[1..], headers)
            || lines.iter().all(|line| DEVICE.is_match(line) || FILE.is_match(line));
        is_added && !self.has_excerpt(&self.text[self.line_offsets[part.start]..self.line_offsets[part.end]])
    }

    /// A server's unrecognized notice is shown, but must not keep its users from answering a menu.
    fn may_be_notice(&self, part: Range<usize>, headers: &Headers) -> bool {
        let lines = &self.lines[part.clone()];
        let text = format!("{} ", lines.join(" ").to_lowercase());
        (part.start == 0 || text.len() > ANSWER_BYTES_MAX)
            && !PERSONAL.is_match(&text)
            && !self.has_excerpt(&normalize(&text))
            || is_contact_card(lines, headers)
            || self.is_notice(part, headers)
    }
}
