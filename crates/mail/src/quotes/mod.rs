//! Separates the new text of an email from its quotes and its signature. When unsure, it shows the text.

mod banner;
mod ending;
mod folding;
mod introduction;
mod known;
mod marked;
mod signature;

use std::ops::Range;

use holdfast_text::tokens::salutation::opens_salutation;

use self::ending::is_actionable;
pub(crate) use self::folding::Structure;
use self::introduction::Introduction;
pub(crate) use self::introduction::{header_block_len, is_prose};
pub(crate) use self::marked::HtmlQuote;
use self::signature::DEVICE;
use crate::Headers;

/// Lines of a signature, and of a quoted block of headers.
pub(crate) const BLOCK_LINES_MAX: usize = 10;
/// Lines of an unmarked quote that are searched for text of the sender.
const SEARCHED_LINES_MAX: usize = 200;
/// A longer paragraph below a signature is a footer.
const ANSWER_BYTES_MAX: usize = 200;
const UNMARKED_QUOTES_MAX: usize = 8;
pub(crate) const FROM_LABELS: &str =
    "from von de da van från fra od от від lähettäjä kimden feladó από 发件人 寄件者 差出人 보낸사람";
pub(crate) const SUBJECT_LABELS: &str = "subject betreff objet asunto assunto oggetto onderwerp ämne emne temat předmět тема aihe konu tárgy θέμα 主题 主旨 件名 제목";

pattern!(
    pub(crate) FORWARD_SUBJECT = r"(?i)^(\[[^\]]*\] ?)?(fwd?|wg|tr|rv|enc|i|vb|vl|pd|doorst|转发|轉寄|転送) ?[:：]"
);
pattern!(
    FORWARD = r"(?i)forwarded|weitergeleitet|transféré|réexpédié|reenviado|encaminhad|inoltrato|doorgestuurd|пересл|пересыл|转发|転送"
);
pattern!(
    SEE_BELOW = r"(?i)below|(^|[ (])in[- ]?line|(answers|comments|responses|replies|notes) (are|in|next|follow|added)|in (red|blue|green|bold|caps|rot)|unten|ci-dessous|abajo|abaixo|qui sotto|hieronder|ниже"
);
// Other quote marks than `>`. Prompts and tables look alike.
pattern!(MARK = r"^\s*(\||>|[A-Z][A-Za-z]{0,11}>)");
pattern!(OMISSION = r"^ *[\[<(] *(\.\.+|…|(?i:snip(ped)?|cut)) *[\]>)] *$");
pattern!(ARMOR = "^(-----BEGIN PGP SIGNED MESSAGE-----|Hash: SHA[0-9]+)$");
pattern!(FOOTNOTE = r"^\[[0-9]+( <[^ ]+>)?\] +[^ ]+( <[^ ]+>)?$");
pattern!(FOOTNOTE_MARK = r" \[[0-9]+\]");
// These read lower case.
pattern!(
    PASTED = "pasted|copied|the following|(got|received|sent( me)?|found|see|at) this|here('s| is) (the|what|their|your)|folgende|\
              ci-après|voici|siguiente"
);
pattern!(
    GREETING = r"^(hi|hello|hey|good (morning|afternoon|evening)|hallo|guten|bonjour|hola|ciao|olá)( [^ ,]+){0,3}[,!]?$"
);
pattern!(
    ANSWER = "^(yes|no|ok|okay|ja|nein|oui|non|sí)[,.!]|^(p\\.? ?s|also|and|but|btw|actually|answer|my answer)[.:, ]|\
              (^| )(i (want|need|would like|still|never|did not|didn't|have not|haven't)|i'd like|ich (möchte|will|brauche)|\
              je (veux|voudrais|souhaite)|quiero|(please|you) (also )?(cancel|refund|replace|resend|ship|deliver|change|send it)|\
              my (order|money|refund|parcel|account|address|new|card|booking|invoice)|bitte (stornieren|erstatten))"
);
pattern!(
    REQUEST = r"(^|[.!] )(please|(can|could|would|will) you|why|where|when|what|is (this|it|that)|bitte|merci de|por favor)[ ,]"
);

/// The lines that are not folded; `None` if all are shown.
pub(crate) fn new_lines(text: &str, headers: &Headers) -> Option<Range<usize>> {
    let all: Vec<&str> = text.split('\n').collect();
    let mut is_folded = fold_quotes(&all, headers);
    let lines = &all[..is_folded.len()];
    let first_quote = lines.iter().position(|line| is_quoted(line));
    let mut openings = lines.iter().filter(|line| !is_quoted(line)).chain(first_quote.map(|at| &lines[at]));
    if !headers.has_reply_prefix && FORWARD_SUBJECT.is_match(&headers.subject)
        || openings.any(|line| announces_forward(line))
    {
        return None;
    }
    fold_link_list(lines, &mut is_folded);
    fold_signatures(lines, headers, &mut is_folded);
    let is_new = |at: &usize| !is_folded[*at] && !is_blank(lines[*at]);
    let has_fold = lines.len() < all.len() || is_folded.contains(&true);
    let first = (0..lines.len()).find(is_new)?;
    let last = (first..lines.len()).rfind(|at| is_new(at) && !(has_fold && is_bare_rule(lines[*at])))?;
    let has_inline_answers =
        lines[first..last].iter().any(|line| MARK.is_match(line) && !line.starts_with(">From "));
    Some(if has_inline_answers { 0 } else { first }..last + 1).filter(|new| new.len() < all.len())
}

/// The new lines without a signature that has no delimiter; `None` if there is none. Staff still see it.
pub(crate) fn main_lines(text: &str, new: Option<Range<usize>>, headers: &Headers) -> Option<Range<usize>> {
    let Range { start, end } = new.unwrap_or(0..usize::MAX);
    let lines: Vec<&str> = text.split('\n').take(end).skip(start).collect();
    Some(start..start + signature::find_start(&lines, headers)?)
}

fn is_greeting(line: &str) -> bool {
    let (first, names) = line.trim().split_once(' ').unwrap_or_default();
    GREETING.is_match(&line.trim().to_lowercase())
        || opens_salutation(first) && signature::is_contact_detail(names)
}

fn is_blank(line: &str) -> bool {
    line.trim().is_empty()
}

/// A wrapped attribution can continue with the `>` of its address.
fn is_quoted(line: &str) -> bool {
    line.starts_with('>') && !matches!(line.trim_end(), ">:" | "> wrote:") && !line.starts_with(">From ")
}

fn is_rule(line: &str) -> bool {
    ["---", "___"].iter().any(|rule| line.trim().starts_with(rule) && line.trim().ends_with(rule))
}

fn is_bare_rule(line: &str) -> bool {
    line.trim().len() > 2 && line.trim().bytes().all(|byte| b"-_=* ".contains(&byte))
}

fn ends_with_colon(line: &str) -> bool {
    line.trim_end_matches(|c: char| c.is_whitespace() || is_direction_mark(c)).ends_with([':', '：'])
}

const fn is_direction_mark(c: char) -> bool {
    matches!(c, '\u{200e}' | '\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}')
}

pub(crate) fn header_label(line: &str) -> Option<String> {
    let (name, _) = line[..line.floor_char_boundary(40)].split_once([':', '：'])?;
    Some(name.replace(['*', ' ', '\t', '\u{a0}'], "").to_lowercase())
}

/// Whether a line starts with one of these labels, which are separated by spaces.
pub(crate) fn has_label(line: &str, names: &str) -> bool {
    header_label(line).is_some_and(|it| names.split(' ').any(|name| name == it))
}

pub(crate) fn announces_forward(line: &str) -> bool {
    line.trim_end().ends_with(['-', ':', '：']) && FORWARD.is_match(line)
}

/// Whether each line is quoted, up to a previous email without quote marks, which lasts to the end.
fn fold_quotes(lines: &[&str], headers: &Headers) -> Vec<bool> {
    let (mut is_folded, mut candidates) = (Vec::new(), 0);
    while is_folded.len() < lines.len() {
        let start = is_folded.len();
        let (kinds, body) = match introduction::attribution_len_above_marks(&lines[start..], headers) {
            Some(length) => (vec![Introduction::NameOnly], start + length),
            None => introductions(lines, start),
        };
        let end = quote_end(lines, body, !kinds.is_empty() || start == 0);
        let above = || lines[..start].iter().rfind(|line| !is_blank(line) && !ARMOR.is_match(line));
        if end > body {
            let is_history = if kinds.is_empty() {
                let is_pasted = start == 0 && has_label(lines[0].trim_start_matches('>'), FROM_LABELS);
                // A single line may be a comparison or a command.
                let is_quote = lines[start..end].iter().filter(|line| !is_blank(line)).count() > 1
                    || is_quoted(lines[start])
                        && lines[start].trim_start_matches(['>', ' ']).starts_with(char::is_alphabetic)
                        && start == 0;
                headers.is_reply()
                    && is_quote
                    && !is_pasted
                    && above().is_none_or(|line| !ends_with_colon(line))
            } else {
                headers.is_reply() || lines[start..body].iter().any(|line| line.contains('@'))
            };
            is_folded.resize(end, is_history);
            continue;
        }
        if headers.is_reply()
            && candidates < UNMARKED_QUOTES_MAX
            && kinds.iter().any(|it| *it != Introduction::NameOnly)
        {
            candidates += 1;
            let is_bare = kinds == [Introduction::Headers] && !above().is_some_and(|line| is_rule(line));
            if !refers_to_quote(&lines[..start], &is_folded, is_bare)
                && !has_answer(&lines[start..], body - start, is_bare, headers)
            {
                break;
            }
        }
        is_folded.resize(body.max(start + 1), start < 2 && ARMOR.is_match(lines[start]));
    }
    is_folded
}

/// The introductions that follow each other from this line on, and where the text after them starts.
fn introductions(lines: &[&str], mut at: usize) -> (Vec<Introduction>, usize) {
    let mut kinds = Vec::new();
    while let Some((kind, length)) = introduction::read(&lines[at..])
        .or_else(|| introduction::first_line_attribution(lines).filter(|_| at == 0))
    {
        // An attribution below headers is part of their email.
        if kinds.contains(&Introduction::Headers) && kind != Introduction::Headers {
            break;
        }
        kinds.push(kind);
        at += length
            + lines[at + length..]
                .iter()
                .take_while(|line| is_blank(line) || OMISSION.is_match(line))
                .count();
    }
    (kinds, at)
}

/// Where the quote ends that starts at this line. A server that wraps a long line leaves its rest unmarked.
fn quote_end(lines: &[&str], start: usize, is_introduced: bool) -> usize {
    let first = lines.get(start).filter(|_| is_introduced).copied().unwrap_or_default();
    let is_table = first.trim().len() > 1 && first.trim_end().ends_with('|');
    let mark = MARK
        .find(first)
        .map(|it| it.as_str().trim())
        .filter(|it| !is_table && !is_quoted(first) && !matches!(*it, "SQL>" | "PS>"));
    // Emacs introduces `Ann>` with a line of `>`.
    let mark = first
        .strip_prefix(">>>>> ")
        .and_then(|_| MARK.find(lines.get(start + 2)?))
        .map(|it| it.as_str().trim())
        .or(mark);
    let is_quoted = |line: &str| {
        is_quoted(line)
            || line.starts_with(" >") && is_quoted(first)
            || mark.is_some_and(|mark| line.trim_start().starts_with(mark))
    };
    let is_rest = |at: usize| {
        let above = lines[at - 1].trim_end();
        let line = lines[at].trim();
        let width = above.chars().count() + line.split(' ').next().map_or(0, |word| word.chars().count());
        is_quoted(above)
            && lines.get(at + 1).is_some_and(|below| is_quoted(below))
            && above.ends_with(|c: char| c.is_alphanumeric() || ",;<=/-".contains(c))
            && width >= if line.starts_with(char::is_lowercase) { 60 } else { 72 }
            && !ANSWER.is_match(&format!("{}.", line.to_lowercase()))
    };
    let belongs = |at: usize| {
        is_quoted(lines[at])
            || at > start && (is_blank(lines[at]) || OMISSION.is_match(lines[at]) || is_rest(at))
    };
    (start..lines.len()).find(|at| !belongs(*at)).unwrap_or(lines.len())
}

/// Whether the text above an unmarked quote is no message by itself, or refers to what follows.
fn refers_to_quote(above: &[&str], is_folded: &[bool], is_bare: bool) -> bool {
    let new = above.iter().zip(is_folded).filter(|(line, is_folded)| {
        !**is_folded && !is_blank(line) && !is_rule(line) && !DEVICE.is_match(line)
    });
    let only_greets = new.clone().all(|(line, _)| is_greeting(line) && line.trim_end().ends_with(','));
    let new: Vec<String> = new.map(|(line, _)| line.trim().to_lowercase()).collect();
    only_greets
        || new.iter().any(|line| SEE_BELOW.is_match(line))
        || new.last().is_some_and(|line| ends_with_colon(line) || is_bare && PASTED.is_match(line))
}

/// Whether the sender seems to continue below the unmarked quote whose text starts at `body`.
fn has_answer(lines: &[&str], body: usize, is_bare: bool, headers: &Headers) -> bool {
    let limit = lines.len().min(body + SEARCHED_LINES_MAX);
    let end = (body..limit).find(|at| introduction::read(&lines[*at..]).is_some()).unwrap_or(limit);
    let head = lines[..body].join(" ").to_lowercase();
    let text = &lines[body..end];
    let names = |value: &String| !value.is_empty() && head.contains(&value.to_lowercase());
    let paragraphs =
        text.split(|line| is_blank(line)).filter(|it| it.first().is_some_and(|it| !is_quoted(it)));
    let paragraphs: Vec<String> = paragraphs.map(|it| it.join(" ").trim().to_lowercase()).collect();
    // A mail program quotes the email that is answered, which has the same subject or comes from the recipient.
    let is_pasted = is_bare && !names(&headers.subject) && !headers.to.iter().any(names);
    let mut last_lines =
        text.iter().filter(|line| !is_blank(line)).skip(1).collect::<Vec<_>>().into_iter().rev().take(3);
    is_pasted
        && (paragraphs.iter().any(|it| REQUEST.is_match(it) || ANSWER.is_match(it))
            || paragraphs
                .iter()
                .skip(1)
                .rev()
                .take(2)
                .any(|it| it.contains(['?', '？']) && !it.contains("://")))
        || paragraphs.iter().skip(usize::from(!is_bare)).rev().take(2).any(|it| ANSWER.is_match(it))
        || last_lines.any(|line| !is_quoted(line) && signature::is_sender_name(line, headers))
}

/// Roundcube lists the targets of all links at the end. They are part of the quote if no other line has one.
fn fold_link_list(lines: &[&str], is_folded: &mut [bool]) {
    let Some(start) = lines.windows(2).rposition(|pair| pair == ["Links:", "------"]) else { return };
    let is_list = lines[start + 2..].iter().all(|line| is_blank(line) || FOOTNOTE.is_match(line));
    let mut marked = (0..start).filter(|at| FOOTNOTE_MARK.is_match(lines[*at])).peekable();
    if is_list && marked.peek().is_some() && marked.all(|at| is_folded[at]) {
        is_folded[start..].fill(true);
    }
}

/// People also separate paragraphs with two hyphens, so without the space they count only below a quote, or
/// above contact details.
fn fold_signatures(lines: &[&str], headers: &Headers, is_folded: &mut [bool]) {
    if let Some(last) = is_folded.iter().rposition(|it| *it)
        && signature::is_trailer(&lines[last + 1..], headers)
    {
        is_folded[last..].fill(true);
    }
    (1..lines.len()).filter(|at| DEVICE.is_match(lines[*at])).for_each(|at| is_folded[at] = true);
    let first_quote = lines.iter().position(|line| is_quoted(line)).unwrap_or(lines.len());
    for start in (0..lines.len()).filter(|at| lines[*at].trim_end() == "--") {
        let length = is_folded[start..].iter().take(BLOCK_LINES_MAX + 1).take_while(|it| !**it).count();
        let signature = start..start + length;
        let is_delimited = lines[start] != "--"
            || start > first_quote
            || length > 1 && signature::is_contact_card(&lines[start + 1..signature.end], headers);
        if is_delimited && length <= BLOCK_LINES_MAX && !signature::has_text_below(&lines[signature.clone()])
        {
            is_folded[signature].fill(true);
        }
    }
}

fn is_sentence(paragraph: &str) -> bool {
    paragraph.ends_with(['.', '!', '?'])
        && paragraph.len() <= ANSWER_BYTES_MAX
        && paragraph.split(' ').count() > 2
        && !signature::is_footer(&[paragraph])
}
