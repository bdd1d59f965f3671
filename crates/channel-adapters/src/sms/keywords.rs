//! The keywords with which a customer stops and resumes SMS.

const STOP: [&str; 8] = ["STOP", "STOPALL", "UNSUBSCRIBE", "CANCEL", "END", "QUIT", "OPTOUT", "REVOKE"];

const START: [&str; 2] = ["START", "UNSTOP"];

/// A message that changes the customer's consent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Keyword {
    Stop,
    Start,
}

/// The keyword that is the whole message, ignoring case, spaces, hyphens and closing punctuation.
#[must_use]
pub fn parse_keyword(text: &str) -> Option<Keyword> {
    let text = text.trim().trim_end_matches(['.', '!']);
    let letters = || text.chars().filter(|c| !matches!(c, ' ' | '-')).map(|c| c.to_ascii_uppercase());
    let is_among = |words: &[&str]| words.iter().any(|word| letters().eq(word.chars()));
    if is_among(&STOP) { Some(Keyword::Stop) } else { is_among(&START).then_some(Keyword::Start) }
}
