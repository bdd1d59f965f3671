//! Adds to the plain version of a text what only its formatted version has, each at its place. The plain
//! lines stay as they are, because quotes, forwards and forms are read from them.

use super::{MARKUP, WordCounts, without_line_marks};

/// Bytes of letters from which a line is searched for anywhere below, and not only nearby.
const DISTINCT_LINE_BYTES_MIN: usize = 12;
const NEARBY_BYTES: usize = 200;
/// Bytes that are searched for each byte of the formatted version, so that the time is linear.
const SEARCH_FACTOR: usize = 256;
/// A longer link counts clicks, and may differ between the versions.
const UNTRACKED_LINK_BYTES_MAX: usize = 100;

// How plain versions mark a picture.
pattern!(PICTURE = r"\[(image|cid:|https?:)|\u{fffc}");

struct PlainIndex<'a> {
    text: &'a str,
    /// Its letters and digits outside of markup, in lower case.
    letters: String,
    /// For each length of `letters`, the length of the text that has them.
    letter_ends: Vec<usize>,
    /// In lower case, and without what wrapping adds to a link.
    unwrapped: String,
    has_pictures: bool,
    /// The letters that earlier lines have matched.
    cursor: usize,
    search_budget: usize,
}

/// A line of the formatted version.
struct FormattedLine<'a> {
    whole: &'a str,
    content: &'a str,
    /// Where it is among the letters of the plain version, or else belongs.
    letter_offset: usize,
    is_found: bool,
}

pub(crate) fn complete(plain: &str, formatted: &str) -> String {
    let mut known = PlainIndex::new(plain, SEARCH_FACTOR * formatted.len());
    let lines: Vec<FormattedLine<'_>> = formatted.lines().map(|line| known.locate(line)).collect();
    // A line may be there in another order, as the cells of a table are.
    let mut unmatched = WordCounts::of(plain);
    for line in lines.iter().filter(|line| line.is_found) {
        unmatched.remove_words(&MARKUP.replace_all(line.content, " "));
    }
    let mut additions = Vec::new();
    let mut line_end = 0;
    for line in lines {
        let items = known.missing_items(&line);
        let is_known = line.is_found || unmatched.remove_words(&MARKUP.replace_all(line.content, " "));
        let offset = known.letter_ends[line.letter_offset];
        if offset > line_end {
            line_end = plain[offset..].find('\n').map_or(plain.len(), |length| offset + length);
        }
        if line.is_found {
            additions.extend(items.into_iter().map(|(at, item)| (at, format!(" {item}"))));
        } else if !is_known || !items.is_empty() {
            let text = if offset == 0 { [line.whole, "\n"] } else { ["\n", line.whole] };
            additions.push((line_end, text.concat()));
        }
    }
    additions.sort_by_key(|(at, _)| *at);
    let mut text = String::new();
    let mut copied = 0;
    for (at, addition) in additions {
        text.extend([&plain[copied..at], &addition]);
        copied = at;
    }
    text + &plain[copied..]
}

impl<'a> PlainIndex<'a> {
    fn new(text: &'a str, search_budget: usize) -> Self {
        let mut letters = String::new();
        let mut ends = vec![0];
        for (end, letter) in letters_of(text) {
            letters.push(letter);
            ends.resize(letters.len() + 1, end);
        }
        let unwrapped = text.to_lowercase().replace(|c: char| c.is_whitespace() || c == '>', "");
        Self {
            text,
            letters,
            letter_ends: ends,
            unwrapped,
            has_pictures: PICTURE.is_match(text),
            cursor: 0,
            search_budget,
        }
    }

    fn locate<'l>(&mut self, whole: &'l str) -> FormattedLine<'l> {
        let content = without_line_marks(whole);
        let wanted: String = letters_of(content).map(|(_, letter)| letter).collect();
        let rest = &self.letters[self.cursor..];
        let mut found = rest[..rest.floor_char_boundary(wanted.len() + NEARBY_BYTES)].find(&wanted);
        if wanted.len() < DISTINCT_LINE_BYTES_MIN {
            // A short line may be a part of any word.
            found =
                found.filter(|at| !wanted.is_empty() && self.is_whole_match(self.cursor + at, wanted.len()));
        } else if found.is_none() && self.search_budget >= rest.len() {
            self.search_budget -= rest.len();
            found = rest.find(&wanted);
        }
        let at = self.cursor + found.unwrap_or(0);
        self.cursor = at + found.map_or(0, |_| wanted.len());
        FormattedLine { whole, content, letter_offset: at, is_found: found.is_some() }
    }

    /// Whether these letters end a word, and follow the previous line or end a line themselves.
    fn is_whole_match(&self, at: usize, length: usize) -> bool {
        let end = self.letter_ends[at + length];
        let next = self.letter_ends.get(at + length + 1);
        let gap = &self.text[end..next.copied().unwrap_or(self.text.len())];
        let ends_line = next.is_none() || gap.contains('\n');
        !gap.starts_with(char::is_alphanumeric) && (at == self.cursor || ends_line)
    }

    /// The links and pictures of a line that the text lacks, each with the offset at which it belongs.
    fn missing_items<'l>(&mut self, line: &FormattedLine<'l>) -> Vec<(usize, &'l str)> {
        let mut items = Vec::new();
        let mut at = line.letter_offset;
        let mut read = 0;
        let is_quoted = line.whole.starts_with('>');
        for item in MARKUP.find_iter(line.content) {
            if line.is_found {
                at += letters_of(&line.content[read..item.start()]).map(|(_, c)| c.len_utf8()).sum::<usize>();
            }
            read = item.end();
            let offset = self.letter_ends[at.min(self.letters.len())];
            let item = item.as_str();
            let is_missing = if item.starts_with('[') {
                !self.has_pictures && !is_quoted && !self.contains(item.trim_start_matches("[image:"))
            } else {
                self.lacks_link(item, offset)
            };
            items.extend(is_missing.then_some((offset, item)));
        }
        items
    }

    fn lacks_link(&mut self, item: &str, offset: usize) -> bool {
        let link = item.trim_matches(['<', '>']);
        let target = match link.split_once("://") {
            Some((_, target)) => target.trim_start_matches("www.").trim_end_matches(['/', '.', ',', ')']),
            None if link.contains('@') || link.starts_with("tel:") => link.split('?').next().unwrap_or(link),
            None => return false,
        };
        let rest = &self.text[offset..];
        let host = target.split('/').next().unwrap_or(target);
        let has_variant = target.len() > UNTRACKED_LINK_BYTES_MAX
            && rest[..rest.floor_char_boundary(UNTRACKED_LINK_BYTES_MAX)].contains(host);
        !has_variant && !self.contains(target)
    }

    /// Beyond the limit of searches, everything counts as missing.
    fn contains(&mut self, text: &str) -> bool {
        let Some(left) = self.search_budget.checked_sub(self.unwrapped.len()) else { return false };
        self.search_budget = left;
        self.unwrapped.contains(&text.trim_end_matches(']').to_lowercase().replace(' ', ""))
    }
}

/// The letters and digits outside of markup in lower case, each with the offset of its end.
pub(super) fn letters_of(text: &str) -> impl Iterator<Item = (usize, char)> {
    let mut markup = MARKUP.find_iter(text).peekable();
    text.char_indices().filter_map(move |(at, c)| {
        markup.next_if(|found| found.end() <= at);
        let is_letter = c.is_alphanumeric() && markup.peek().is_none_or(|found| at < found.start());
        is_letter.then(|| (at + c.len_utf8(), c.to_lowercase().next().unwrap_or(c)))
    })
}
