//! Nothing marks the end of a quote without `>`. It stays folded only if the email visibly ends with it.

use std::ops::Range;

use super::signature::{DEVICE, is_detail, is_footer};
use super::{GREETING, introductions, is_blank, is_quoted, is_sentence};
use crate::credentials::REMOVED;

/// A shorter line was not wrapped.
const WRAPPED_BYTES: usize = 60;

// These read lower case.
pattern!(
    SIGN_OFF = "^(--|([^ ]+ ){0,2}(regards|wishes|sincerely|thanks|thank you|cheers|best|grüßen?|gruß|cordialement|\
                saludos|saluti|groet|atenciosamente))[,.!]?$"
);
pattern!(
    COURTESY =
        "thank|thx|cheers|great|perfect|dank|merci|gracias|grazie|obrigad|^ok|bye|👍|🙏|谢|ありがと|спасибо"
);

/// Whether the sender may have written below the last unmarked quote among the lines from `folded` on.
pub(crate) fn may_end_with_answer(text: &str, folded: usize) -> bool {
    let lines: Vec<&str> = text.split('\n').skip(folded).collect();
    let (mut at, mut last) = (0, None);
    while at < lines.len() {
        let (_, body) = introductions(&lines, at);
        if body > at {
            last = Some(at..body);
        }
        at = body.max(at + 1);
    }
    let Some(head) = last else { return false };
    let quote = &lines[head.end..];
    !quote.first().is_some_and(|line| line.trim_start().starts_with(['>', '|']))
        && is_open_ended(quote, &lines[head].join(" ").to_lowercase())
}

/// Whether a flow may act on these lines although the email may continue below.
pub(crate) fn is_choice(text: &str, lines: &Range<usize>) -> bool {
    let first = text.split('\n').take(lines.end).skip(lines.start).map(lower);
    first
        .filter(|line| !line.is_empty() && !GREETING.is_match(line))
        .take(1)
        .any(|it| !COURTESY.is_match(&it))
}

/// `head` is the quote's introduction in lower case, which names its author.
fn is_open_ended(quote: &[&str], head: &str) -> bool {
    let paragraphs = quote.split(|line| is_blank(line)).filter(|it| !it.is_empty() && !is_footer(it));
    let mut parts: Vec<&[&str]> =
        paragraphs.flat_map(|it| it.split_inclusive(|line| ends_thought(line))).collect();
    parts.retain(|part| part.iter().any(|line| is_content(line)));
    // Without a name, it may be either person's.
    parts.pop_if(|part| part.iter().all(|line| is_sign_off(line)));
    let [_, .., last] = parts[..] else { return false };
    if let Some(at) = parts.iter().skip(1).position(|part| part.iter().any(|line| is_sign_off(line))) {
        let (closing, rest) = (parts[at + 1], &parts[at + 2..]);
        let name = usize::from(closing.last().is_some_and(|line| is_sign_off(line)));
        return rest.iter().any(|part| is_sentence(part.join(" ").trim()))
            || rest.iter().skip(name).any(|part| !is_ending(part, head));
    }
    !is_ending(last, head)
}

/// Whether it is the quoted author's name, contact details, one of our links, or a marked quote.
fn is_ending(part: &[&str], head: &str) -> bool {
    let is_named = |word: &str| head.split(|c: char| !c.is_alphanumeric()).any(|known| known == word);
    let is_author =
        |line: &str| lower(line).split(|c: char| !c.is_alphabetic()).any(|it| it.len() > 2 && is_named(it));
    let has_link = part.iter().any(|line| line.contains("www.") || line.contains("://"));
    part.last().is_some_and(|line| is_quoted(line) || line.contains(REMOVED))
        || part.iter().all(|line| is_detail(line)) && (has_link || part.iter().any(|line| is_author(line)))
}

fn ends_thought(line: &str) -> bool {
    let line = line.trim_end();
    line.ends_with(['?', '？', '。'])
        || line.len() < WRAPPED_BYTES && line.ends_with(['.', '!']) && !is_detail(line)
}

fn is_content(line: &str) -> bool {
    is_sign_off(line)
        || line.contains(char::is_alphanumeric) && !DEVICE.is_match(line) && !GREETING.is_match(&lower(line))
}

fn is_sign_off(line: &str) -> bool {
    SIGN_OFF.is_match(&lower(line))
}

fn lower(line: &str) -> String {
    line.trim().to_lowercase()
}
