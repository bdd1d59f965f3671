//! Nothing marks the end of a quote without `>`. It stays folded only if the email visibly ends with it, and
//! nothing in it looks like an answer.

use std::ops::Range;

use super::signature::{DEVICE, is_contact_detail, is_footer, is_sender_name, is_sign_off};
use super::{MARK, has_label, introductions, is_blank, is_greeting, is_quoted, is_sentence};
use crate::Headers;
use crate::credentials::REMOVED_MARK;

const WRAPPED_LINE_BYTES: Range<usize> = 60..82;

// These read lower case.
pattern!(
    COURTESY =
        "thank|thx|cheers|great|perfect|dank|merci|gracias|grazie|obrigad|^ok|bye|👍|🙏|谢|ありがと|спасибо"
);
pattern!(
    OFFER = "(if you have any (further |other )?questions|not hesitate to|reply to this email)[^.!?]*[.!]?$"
);
// The author of a question continues.
pattern!(
    ASKER = "^(if|let me|thank|many thanks|any|sobald|falls|wenn|vielen dank)|let (me|us) know|please advise|(^| )we (will|can) "
);
pattern!(
    TAGGED =
        r"^(-{1,2}>|={1,2}>|→|(answer|antwort|réponse|respuesta|a) ?:|(yes|no|ja|nein|oui|non|sí)([,.!]|$))"
);
pattern!(
    pub(super) FILE = r"^\s*(<<.*>>|<Embedded .*>|\[(cid|image)(:.*)?\]|\(See attached file.*|- .*\.[A-Za-z]{3,4})\s*$"
);

/// The introductions of unmarked quotes from this line on.
pub(super) fn unmarked_heads(lines: &[&str], mut at: usize) -> Vec<Range<usize>> {
    let mut heads = Vec::new();
    while at < lines.len() {
        let (_, body) = introductions(lines, at);
        if body > at && !lines.get(body).is_some_and(|line| MARK.is_match(line)) {
            heads.push(at..body);
        }
        at = body.max(at + 1);
    }
    heads
}

/// Whether the sender may have written within or below the unmarked quotes that follow the `new` lines.
pub(crate) fn may_hide_answer(text: &str, new: &Range<usize>, headers: &Headers) -> bool {
    let lines: Vec<&str> = text.split('\n').collect();
    shows_answer(&lines, &unmarked_heads(&lines, new.end), headers) != Some(false)
}

/// Whether the quotes below these introductions seem to have an answer; `None` if they have no visible
/// ending.
pub(super) fn shows_answer(lines: &[&str], heads: &[Range<usize>], headers: &Headers) -> Option<bool> {
    let (Some(first), Some(last)) = (heads.first(), heads.last()) else { return Some(false) };
    let author = |head: &Range<usize>| {
        let named = lines[head.clone()].iter().filter(|line| {
            !has_label(line, "to cc an à para sent date") && !has_label(line, super::SUBJECT_LABELS)
        });
        lower(&named.copied().collect::<Vec<_>>().join(" "))
    };
    let answered = &lines[first.end..heads.get(1).map_or(lines.len(), |next| next.start)];
    if has_inline_answer(answered, &author(first), headers)
        || continues_after_ending(answered, &author(first)) == Some(true)
    {
        return Some(true);
    }
    continues_after_ending(&lines[last.end..], &author(last))
}

/// Whether a line is tagged as the sender's, or a statement follows a question.
fn has_inline_answer(quote: &[&str], author: &str, headers: &Headers) -> bool {
    let is_answer = |text: &str| {
        !text.contains(['?', '？'])
            && !is_sign_off(text)
            && !is_author_line(text, author)
            && !ASKER.is_match(&lower(text))
    };
    let is_tagged = |line: &str| {
        TAGGED.is_match(&lower(line))
            || line.trim().split_once([':', ']', '>']).is_some_and(|(tag, rest)| {
                let tag = tag.rsplit('[').next().unwrap_or(tag);
                let name = headers.from.as_ref().and_then(|it| it.name.as_deref()).unwrap_or_default();
                !rest.is_empty()
                    && (is_sender_name(tag, headers)
                        || tag.len() > 1 && name.matches(char::is_uppercase).collect::<String>() == tag)
            })
    };
    let parts = text_blocks(quote);
    let own = parts.iter().filter(|part| !is_quoted(part[0]));
    let texts: Vec<String> = own.clone().map(|part| part.join(" ").trim().to_owned()).collect();
    own.flat_map(|part| part.iter()).skip(1).any(|line| is_tagged(line))
        || texts.windows(2).any(|pair| {
            pair[0].ends_with(['?', '？', ':'])
                && (!pair[0].ends_with(':') || pair[1].len() < 30)
                && is_answer(&pair[1])
                && !pair[1].split(' ').take(2).any(is_sign_off)
        })
        || texts
            .iter()
            .filter_map(|it| it.rsplit_once("? "))
            .any(|(_, rest)| rest.len() < 30 && is_answer(rest) || is_tagged(rest))
}

/// Whether a flow may act on these lines although the email may continue below.
pub(crate) fn is_actionable(text: &str, lines: &Range<usize>) -> bool {
    let first = text.split('\n').take(lines.end).skip(lines.start);
    first
        .filter(|line| !is_blank(line) && !is_greeting(line))
        .take(1)
        .any(|it| !COURTESY.is_match(&lower(it)))
}

/// The paragraphs without footers, divided where a line was ended on purpose.
fn text_blocks<'a>(quote: &'a [&'a str]) -> Vec<&'a [&'a str]> {
    let paragraphs = quote.split(|line| is_blank(line)).filter(|it| !it.is_empty() && !is_footer(it));
    let parts = paragraphs.flat_map(|it| it.split_inclusive(|line| ends_thought(line)));
    parts.filter(|part| part.iter().any(|line| is_content(line))).collect()
}

/// `None` if the quote has no visible ending. `head` names its author in lower case.
fn continues_after_ending(quote: &[&str], head: &str) -> Option<bool> {
    let mut parts = text_blocks(quote);
    // Without a name, it may be either person's.
    parts.pop_if(|part| part.iter().all(|line| is_sign_off(line)));
    let Some(&last) = parts.last() else { return Some(false) };
    if parts.len() == 1 {
        return (has_no_earlier_ending(quote, last) || has_visible_ending(last, head)).then_some(false);
    }
    if let Some(at) = parts.iter().skip(1).position(|part| part.iter().any(|line| is_sign_off(line))) {
        let closing = parts[at + 1];
        let rest = &parts[at + 2..];
        let name = usize::from(closing.last().is_some_and(|line| is_sign_off(line)));
        let mut below_name = closing.iter().skip_while(|line| !is_sign_off(line)).skip(2);
        return Some(
            below_name.any(|line| {
                !is_contact_detail(line) && !is_quoted(line) && !line.contains([':', '@']) && is_content(line)
            }) || rest
                .iter()
                .any(|part| is_sentence(part.join(" ").trim()) && !has_visible_ending(part, head))
                || rest.iter().skip(name).any(|part| !has_visible_ending(part, head)),
        );
    }
    has_visible_ending(last, head).then_some(false)
}

/// Whether nothing before the last line of a quote's only part can be the end of an email.
fn has_no_earlier_ending(quote: &[&str], part: &[&str]) -> bool {
    let last = quote.iter().rposition(|line| Some(line) == part.last()).unwrap_or(0);
    let before = &quote[..last];
    let is_signed = matches!(part, [.., above, name] if is_sign_off(above) && is_contact_detail(name));
    let is_open = |line: &str| {
        !line.contains(char::is_alphanumeric)
            || line.trim_end().ends_with([',', ':'])
            || is_greeting(line) && line.trim().contains(' ')
            || WRAPPED_LINE_BYTES.contains(&line.len()) && !line.trim_end().ends_with(['.', '!'])
    };
    is_signed || before.iter().all(|line| is_open(line))
}

/// Whether a line has the name or the initials of the quoted author, and is no sentence.
fn is_author_line(line: &str, head: &str) -> bool {
    let names = || {
        head.split(|c: char| !c.is_alphabetic()).filter(|it| {
            it.len() > 2 && !matches!(*it, "from" | "original" | "message" | "wrote" | "mailto" | "com")
        })
    };
    let text = lower(line);
    let words: Vec<_> = text.split(|c: char| !c.is_alphabetic()).filter(|it| !it.is_empty()).collect();
    let has_initials = matches!(words[..], [word] if word.len() == 2 && text.len() < 5 && !matches!(word, "no" | "ok" | "ja") && word.chars().all(|c| names().any(|it| it.starts_with(c))));
    has_initials
        || (words.len() == 1 || is_contact_detail(line))
            && words.iter().any(|word| word.len() > 2 && names().any(|it| it.starts_with(word)))
}

/// Whether it ends with the quoted author's name, contact details, one of our links, or a marked quote.
fn has_visible_ending(part: &[&str], head: &str) -> bool {
    let has_link = part.iter().any(|line| line.contains("www.") || line.contains("://"));
    part.last().is_some_and(|line| {
        is_quoted(line)
            || line.contains(REMOVED_MARK)
            || OFFER.is_match(&lower(line))
            || line.rsplit(". ").next().is_some_and(|it| is_author_line(it, head))
    }) || part.iter().all(|line| is_contact_detail(line)) && has_link
        || part.iter().rev().take_while(|line| is_contact_detail(line)).any(|line| is_author_line(line, head))
}

fn ends_thought(line: &str) -> bool {
    let line = line.trim_end();
    is_quoted(line)
        || line.ends_with(['?', '？', '。'])
        || !WRAPPED_LINE_BYTES.contains(&line.len()) && line.ends_with(['.', '!']) && !is_contact_detail(line)
}

fn is_content(line: &str) -> bool {
    is_sign_off(line)
        || line.contains(char::is_alphanumeric)
            && !DEVICE.is_match(line)
            && !FILE.is_match(line)
            && !is_greeting(line)
}

fn lower(line: &str) -> String {
    line.trim().to_lowercase()
}
