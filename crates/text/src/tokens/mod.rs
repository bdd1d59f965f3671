//! The tokenizer of the full-text index and of the contact search. Changing its output requires a new index
//! format, and new prefix rows for all contacts.

mod fold;
pub mod salutation;

use std::ops::Range;

use self::fold::Class;
pub use self::fold::{extends_cluster, to_ascii_digit};

/// A longer word is cut, in documents and queries alike.
const WORD_BYTES_MAX: usize = 128;

/// What a token consists of.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// A run of letters or of digits.
    Word,
    /// One character of a script without word boundaries.
    Character,
    /// Two adjacent characters of such a script, at the position of the first.
    Pair,
}

/// One searchable piece of a text.
#[derive(Clone, Debug)]
pub struct Token {
    pub kind: Kind,
    pub position: u32,
    pub source_range: Range<usize>,
    folded_range: Range<usize>,
}

/// The tokens of one text, ordered by position. Reusing a value avoids allocations.
#[derive(Clone, Debug, Default)]
pub struct Tokens {
    list: Vec<Token>,
    folded: String,
    previous_class: Class,
}

impl Tokens {
    /// Tokenizes a text.
    #[must_use]
    pub fn from_text(text: &str) -> Self {
        let mut tokens = Self::default();
        tokens.retokenize(text);
        tokens
    }

    /// Replaces the tokens with those of `text`.
    pub fn retokenize(&mut self, text: &str) {
        self.list.clear();
        self.folded.clear();
        self.previous_class = Class::Separator;
        let bytes = text.as_bytes();
        let mut start = 0;
        while let Some(&byte) = bytes.get(start) {
            let is_plain = byte.is_ascii() && bytes.get(start + 1).is_none_or(u8::is_ascii);
            let end = if is_plain { start + 1 } else { cluster_end(text, start) };
            if end == start + 1 {
                let (c, class) = fold::fold_ascii(byte);
                self.push(c, class, start..end);
            } else {
                fold::fold_cluster(&text[start..end], |c, class| self.push(c, class, start..end));
            }
            start = end;
        }
    }

    /// The tokens in order.
    #[must_use]
    pub fn list(&self) -> &[Token] {
        &self.list
    }

    /// The folded text of one of these tokens.
    #[must_use]
    pub fn text(&self, token: &Token) -> &str {
        &self.folded[token.folded_range.clone()]
    }

    #[inline]
    fn push(&mut self, c: char, class: Class, source: Range<usize>) {
        let continues = std::mem::replace(&mut self.previous_class, class) == class;
        match (class, self.list.last_mut().filter(|_| continues)) {
            (Class::Separator, _) => {}
            (Class::Letter | Class::Digit, None) => self.start_token(Kind::Word, c, source),
            (Class::Letter | Class::Digit, Some(word)) => {
                word.source_range.end = source.end;
                if word.folded_range.len() < WORD_BYTES_MAX {
                    self.folded.push(c);
                    word.folded_range.end = self.folded.len();
                }
            }
            (Class::Unspaced, previous) => {
                let pair = previous.map(|first| Token {
                    kind: Kind::Pair,
                    position: first.position,
                    source_range: first.source_range.start..source.end,
                    folded_range: first.folded_range.start..first.folded_range.end + c.len_utf8(),
                });
                self.list.extend(pair);
                self.start_token(Kind::Character, c, source);
            }
        }
    }

    fn start_token(&mut self, kind: Kind, c: char, source: Range<usize>) {
        let position = self.list.last().map_or(0, |last| last.position + 1);
        let from = self.folded.len();
        self.folded.push(c);
        self.list.push(Token { kind, position, source_range: source, folded_range: from..self.folded.len() });
    }
}

fn cluster_end(text: &str, start: usize) -> usize {
    let next = text[start..].char_indices().skip(1).find(|(_, c)| !extends_cluster(*c));
    next.map_or(text.len(), |(offset, _)| start + offset)
}

/// A text with its umlauts written as `ae`, `oe` and `ue`, if it has any.
#[must_use]
pub fn expand_umlauts(text: &str) -> Option<String> {
    let pairs = [(['ä', 'Ä'], "ae"), (['ö', 'Ö'], "oe"), (['ü', 'Ü'], "ue"), (['\u{308}'; 2], "e")];
    let written =
        pairs.into_iter().fold(text.to_owned(), |text, (umlauts, digraph)| text.replace(umlauts, digraph));
    (written != text).then_some(written)
}
