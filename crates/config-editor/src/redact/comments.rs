//! Hides secrets in comments, such as an assignment that was commented out.

use std::ops::Range;

use toml_parser::Source;
use toml_parser::lexer::TokenKind;

use super::{HIDDEN_MARKER, Scrubber, is_file_reference};
use crate::schema::{is_credential_name, is_secret_name};

const MULTILINE_DELIMITERS: [(&str, &str); 4] =
    [("\"\"\"", "\"\"\""), ("'''", "'''"), (PEM_START, "-----END"), ("[", "]")];
const PEM_START: &str = "-----BEGIN";

/// The position of every comment in a text, and how it is shown.
pub fn redact_comments(text: &str, scrubber: &Scrubber) -> Vec<(Range<usize>, String)> {
    let mut comments = Vec::new();
    let mut closing_delimiter = None;
    for token in Source::new(text).lex() {
        let range = token.span().start()..token.span().end();
        match token.kind() {
            TokenKind::Comment => {
                let shown = redact(&text[range.clone()], &mut closing_delimiter);
                comments.push((range, scrubber.scrub(&shown).into_owned()));
            }
            TokenKind::Whitespace | TokenKind::Newline => {}
            _ => closing_delimiter = None,
        }
    }
    comments
}

/// `closing_delimiter` is the delimiter that ends a secret which began in an earlier comment.
fn redact(comment: &str, closing_delimiter: &mut Option<&'static str>) -> String {
    if let Some(end) = *closing_delimiter {
        *closing_delimiter = Some(end).filter(|end| !comment.contains(end));
        return format!("# {HIDDEN_MARKER}");
    }
    let Some(start) = [secret_start(comment), comment.find(PEM_START)].into_iter().flatten().min() else {
        return comment.to_owned();
    };
    let (shown, secret) = comment.split_at(start);
    let is_open =
        |(open, close): &(&str, &str)| secret.split_once(open).is_some_and(|(_, rest)| !rest.contains(close));
    *closing_delimiter = MULTILINE_DELIMITERS.into_iter().find(is_open).map(|(_, close)| close);
    format!("{} {HIDDEN_MARKER}", shown.trim_end())
}

/// The offset after the first `=` or `:` that follows the name of a secret and precedes a literal value.
fn secret_start(comment: &str) -> Option<usize> {
    comment.match_indices(['=', ':']).find_map(|(at, sign)| {
        let before = comment[..at].trim_end().trim_end_matches(['"', '\'']);
        let name = before.rsplit(|c: char| !c.is_ascii_alphanumeric() && !"_-".contains(c)).next()?;
        let is_secret = is_credential_name(name) || sign == "=" && is_secret_name(name);
        let value = comment[at + 1..].trim_start();
        let quoted = value.strip_prefix(['"', '\'']).and_then(|rest| rest.split(['"', '\'']).next());
        (is_secret && !value.is_empty() && !quoted.is_some_and(is_file_reference)).then_some(at + 1)
    })
}
