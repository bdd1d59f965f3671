//! Recognizes the lines with which a mail program introduces the previous email.

use super::{
    BLOCK_LINES_MAX, FROM_LABELS, MARK, SUBJECT_LABELS, ends_with_colon, has_label, header_label, is_blank,
    is_direction_mark, is_quoted, is_rule,
};
use crate::Headers;

/// Bytes and lines of an attribution such as "On Monday, Ann wrote:".
const ATTRIBUTION_SIZE_MAX: (usize, usize) = (300, 4);
const WRAPPED_LINE_BYTES_MIN: usize = 20;
const WRAP_WIDTH_BYTES_MIN: usize = 60;

pattern!(TIME = r"[0-9]\u{200e}?[:.h]\u{200e}?[0-5][0-9]");
pattern!(DATE = r"(19|20)[0-9]{2}|[0-9][./-]([0-9]{1,2}|[A-Za-z]{3})[./-][0-9]");
pattern!(ADDRESS = r"[^ @]@[^ @]| at [^ ]+ ?>");
pattern!(
    WROTE = "wrote|writes|a écrit|schrieb|geschrieben|escribió|escreveu|ha scritto|va escriure|schreef|geschreven|\
             skrev|kirjoitti|napisał|pisze|napsal|napísal|írta|a scris|yazdı|έγραψε|написа|писал|пише|menulis|\
             đã viết|写道|寫道|書きました|のメッセージ|のメール|작성|כתב|كتب|^Quoting|^Zitat von|^Citando|^Citeren|\
             skreiv|skrifaði|kirjutas|rakstīja|rašė|napisa[ol]|zapisal|напиш|напіса|shkroi|idatzi|ysgrifennodd|\
             scríobh|geskryf|escribiu|isinulat|aliandika|نوشت|لکھا|लिखा|লিখেছেন|เขียนว่า|寫於|님이"
);
pattern!(
    OPENING = r"^[- >]*((On|At|In|Am|Le|El|Il|Em|No dia|Op|Den|På|Dne|Dnia|W dniu|Pada|Vào|Dňa|Dana|În data|Pe|În|Στις|На|Þann|Ar) |在|[0-9]{1,4}[-./年년 ]|[^ ]{2,12}[,.] [0-9])"
);
// A sentence of the sender, or new text on the line of the attribution.
pattern!(
    PROSE = r#"(?:^| )(I|[Mm]y|[Ww]e|[Yy]our?|[Pp]lease|[Ii]ch|Sie|[Mm]eine?|[Jj]e|[Vv]ous) |[?!] |[^- >]-* ?(On|Am|Le|El|Op) ([0-9]|[A-Za-z]{2,9}[.,]* ([A-Za-z]+ )?[0-9])"#
);
pattern!(
    SEPARATOR = "^[-_=* ]*((original|reply|previous) (message|e?-?mail)|(ursprüngliche |original[- ]?)(nachricht|mail)|\
                 message d.origine|(message|mail|mensaje|mensagem) original|messaggio originale|\
                 (oorspronkelijk|origineel) bericht|(ursprungligt |original)meddelande|opprinnelig melding|\
                 oprindelig (meddelelse|besked)|eredeti üzenet|pôvodná správa|mesaj original|\
                 missatge original|(orijinal|özgün) (mesaj|ileti)|αρχικό μήνυμα|вихідне повідомлення|\
                 alkuperäinen viesti|oryginalna wiadomość|wiadomość oryginalna|\
                 původní (zpráva|e-mail)|исходное сообщение|原始邮件|原始郵件|邮件原件|元のメッセージ|원본 (메일|메시지)|\
                 - ?original ?-)[-_=* ]*$"
);
// These read any language.
pattern!(ANY_TIME = r"\d[:.h]\d\d(\D|$)");
pattern!(ANY_YEAR = r"(^|\D)\d{4}(\D|$)|\d[./-]\d{1,2}[./-]\d");
pattern!(BRACKETED = r"[<(\[] ?(?:mailto:)?([^ <>()\[\]@]+@[^ <>()\[\]]+)");
// What only looks like prose in an attribution: a name such as "Your Shop", and the Slavic "je".
pattern!(NAME = r#"("[^"]*" ?|(\p{Lu}[^ ]* ){1,5})<|, (\p{Lu}[^ ]* ){1,5}wrote:| je (oseba|napisa)"#);
// Samsung's app writes the previous email's headers and text on the line of its separator.
pattern!(JOINED_HEADERS = r"^-{8} [^-]{5,40} -{8}[^ :]{2,12} ?: [^@]{1,100}@");
pattern!(GROUPWISE = r"^ ?>>> [^>].{0,150}[0-9]:[0-9]{2}.{0,6} >>> *$");
// Lotus Notes has no label for the sender or the date.
pattern!(NOTES_DATE = r"(^\s*| on |  )[0-9]{2}[/.][0-9]{2}[/.][0-9]{2,4} [0-9]{1,2}:[0-9]{2}[0-9: A-Z]*$");
pattern!(
    SAID = "^([A-Z][^ ]* ){1,3}(said|says|stated|asked|asks)[:,]$|^(Thus sp|In (message|article) <).*:$"
);

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Introduction {
    /// Such as "Ann wrote:". It counts only above quote marks.
    NameOnly,
    Attribution,
    Separator,
    Headers,
}

/// The introduction with which the lines start, and its length.
pub(super) fn read(lines: &[&str]) -> Option<(Introduction, usize)> {
    if GROUPWISE.is_match(lines.first()?) {
        return Some((Introduction::Attribution, 1));
    }
    let first = lines.first().filter(|line| !is_blank(line) && !is_quoted(line))?;
    if first.len() <= ATTRIBUTION_SIZE_MAX.0
        && SEPARATOR.is_match(&first.replace('\u{a0}', " ").to_lowercase())
        || JOINED_HEADERS.is_match(first) && DATE.is_match(first) && !super::FORWARD.is_match(first)
    {
        return Some((Introduction::Separator, 1));
    }
    if let Some(count) = lotus_notes_line_count(lines) {
        return Some((Introduction::Attribution, count));
    }
    header_line_count(lines).map(|count| (Introduction::Headers, count)).or_else(|| {
        (1..=lines.len().min(ATTRIBUTION_SIZE_MAX.1))
            .find_map(|count| Some((attribution(&lines[..count])?, count)))
    })
}

/// An attribution in the sender's own words, which counts only as the first line of an email.
pub(super) fn first_line_attribution(lines: &[&str]) -> Option<(Introduction, usize)> {
    let first = lines.first()?.trim();
    let is_dated = DATE.is_match(first) && (OPENING.is_match(first) || first.contains("'s message"));
    let words =
        first.split(' ').filter(|word| word.len() > 2 && word.chars().all(char::is_lowercase)).count();
    let is_attribution =
        ends_with_colon(first) && words <= 2 && (is_dated || WROTE.is_match(first)) && !PROSE.is_match(first);
    (!is_quoted(first) && (is_attribution || SAID.is_match(first))).then_some((Introduction::NameOnly, 1))
}

/// The length of an attribution with the empty lines below it, if quote marks follow. Those are evidence too,
/// so it may be in any language, be wrapped anywhere, and lack a time.
pub(super) fn attribution_len_above_marks(lines: &[&str], headers: &Headers) -> Option<usize> {
    let is_own = |line: &&&str| !is_blank(line) && !is_quoted(line);
    let count = lines.iter().take(ATTRIBUTION_SIZE_MAX.1 + 1).take_while(is_own).count();
    if !headers.is_reply() || !(1..=ATTRIBUTION_SIZE_MAX.1).contains(&count) {
        return None;
    }
    let length = count + lines[count..].iter().take_while(|line| is_blank(line)).count();
    let mut text = lines[..count].join(" ");
    let below = lines.get(length).filter(|line| is_quoted(line) && text.len() <= ATTRIBUTION_SIZE_MAX.0)?;
    text.retain(|c| !is_direction_mark(c));
    let address = BRACKETED.captures(&text).map(|found| found[1].to_owned());
    // The `>` of a wrapped address looks like a quote mark.
    if length == count && address.as_ref().is_some_and(|it| text.trim_end().ends_with(it)) {
        text.push_str(below);
    }
    let is_recipient =
        address.as_ref().is_some_and(|it| headers.to.iter().any(|to| to.eq_ignore_ascii_case(it)));
    let undated = BRACKETED.replace_all(&text, "");
    let has_time = ANY_TIME.is_match(&undated);
    let has_year = ANY_YEAR.is_match(&undated);
    let has_verb = WROTE.is_match(&text);
    let words = plain_word_count(&WROTE.replace(&text, ""));
    let is_attribution = match address {
        _ if !ends_with_colon(&text) || is_prose(&text) || super::FORWARD.is_match(&text) => false,
        Some(_) if has_year && (has_time || has_verb || is_recipient) => words <= 6,
        Some(_) => (is_recipient || has_verb) && words <= 2,
        None => has_verb && (has_year || has_time || OPENING.is_match(&text)) && words <= 4,
    };
    (is_attribution && is_one_wrapped_line(&lines[..count])).then_some(length)
}

/// Whether a possible attribution has words of the sender.
pub(crate) fn is_prose(line: &str) -> bool {
    let is_dated = ANY_YEAR.is_match(&BRACKETED.replace_all(line, ""));
    PROSE.is_match(&NAME.replacen(line, 2, if is_dated { "<" } else { "$0" }))
}

/// Whether these lines are one wrapped attribution, and the first is not the sender's.
fn is_one_wrapped_line(lines: &[&str]) -> bool {
    let [first, rest @ ..] = lines else { return false };
    let is_wrapped = |pair: &[&str]| {
        let line = pair[0].trim_end();
        let next = pair[1].trim_start();
        line.len() + next.split(' ').next().map_or(0, str::len) >= WRAP_WIDTH_BYTES_MIN
            || line.ends_with(['<', '>'])
            || next.starts_with('<')
    };
    let is_dated = ANY_YEAR.is_match(first);
    let rest = rest.join(" ");
    let ends_sentence = first.trim_end().rsplit(' ').next().is_some_and(|word| {
        word.ends_with(['!', '?', ':', '。']) || word.ends_with('.') && word.chars().count() > 5
    });
    let starts_it = BRACKETED.is_match(first)
        || first.trim_end().ends_with('<')
        || rest.starts_with('<')
        || is_dated
            && (ANY_TIME.is_match(first) && plain_word_count(first) <= 3 || plain_word_count(first) <= 1);
    // An attribution has one date and one address.
    let has_second = is_dated && ANY_YEAR.is_match(&BRACKETED.replace_all(&rest, ""))
        || first.contains('@') && rest.contains('@') && !rest.contains("mailto:");
    rest.is_empty() || lines.windows(2).all(is_wrapped) && starts_it && !ends_sentence && !has_second
}

/// The words that are neither names nor particles.
fn plain_word_count(text: &str) -> usize {
    text.split([' ', ':'])
        .filter(|word| word.chars().count() > 2 && word.chars().all(char::is_lowercase))
        .count()
}

/// The length of a block of headers in any language. Only a marker in the HTML makes that enough evidence.
pub(crate) fn header_block_len(lines: &[&str]) -> Option<usize> {
    let filled = lines.iter().enumerate().filter(|(_, line)| !is_blank(line)).take(BLOCK_LINES_MAX);
    let mut block: Vec<(usize, &&str)> = Vec::new();
    for (at, line) in filled {
        // Recipients wrap. Below an empty line, only a paragraph for each header continues the block.
        let is_adjacent = block.last().is_some_and(|(last, _)| last + 1 == at);
        let is_spaced = block.len() < 4 && block.windows(2).all(|pair| pair[0].0 + 1 < pair[1].0);
        if !(is_adjacent || is_spaced && header_label(line).is_some()) {
            break;
        }
        block.push((at, line));
    }
    block.retain(|(_, line)| header_label(line).is_some());
    let is_dated = block.iter().any(|(_, line)| ANY_YEAR.is_match(line) || ANY_TIME.is_match(line));
    block.last().filter(|_| block.len() >= 3 && is_dated).map(|(at, _)| at + 1)
}

fn lotus_notes_line_count(lines: &[&str]) -> Option<usize> {
    let find = |from: usize, count: usize, names| {
        (from..lines.len()).take(count).find(|at| has_label(lines[*at].trim_start(), names))
    };
    let date = 1 + usize::from(lines.get(1)?.trim_start().starts_with("Sent by:"));
    let is_below_name = NOTES_DATE.find(lines.get(date)?).is_some_and(|it| it.start() == 0)
        && super::signature::is_contact_detail(lines[0]);
    if !is_below_name && !NOTES_DATE.is_match(lines[0]) || PROSE.is_match(lines[0]) {
        return None;
    }
    Some(find(find(1, 6, "to an")?, 2 * BLOCK_LINES_MAX, SUBJECT_LABELS)? + 1)
}

fn attribution(lines: &[&str]) -> Option<Introduction> {
    let first = lines.first()?.trim();
    let last = lines.last()?.trim();
    let is_closed = ends_with_colon(last)
        || is_rule(last)
        || last.starts_with("20") && last.contains(" GMT")
        || last.trim_end_matches('.').ends_with("wrote");
    if !is_closed && !last.ends_with('>')
        || lines.iter().map(|it| it.len()).sum::<usize>() > ATTRIBUTION_SIZE_MAX.0
    {
        return None;
    }
    let opens = |line: &str| OPENING.is_match(line) && DATE.is_match(line);
    let may_be_wrapped = first.len() >= WRAPPED_LINE_BYTES_MIN
        && (opens(first) && !first.ends_with(['.', '!', '?'])
            || first.ends_with('<')
            || first.contains("> "))
        && !lines[1..]
            .iter()
            .any(|line| is_blank(line) || is_quoted(line) || opens(line) && WROTE.is_match(line));
    let text = lines.join(" ");
    if lines.len() > 1 && !may_be_wrapped || PROSE.is_match(&text.replace(" you wrote", " wrote")) {
        return None;
    }
    let rest = WROTE.replace(&text, "");
    let words =
        rest.split([' ', ':']).filter(|word| word.len() > 2 && word.chars().all(char::is_lowercase)).count();
    let has_verb = rest.len() < text.len();
    let has_address = ADDRESS.is_match(&text);
    let has_date = DATE.is_match(&text) || OPENING.is_match(first) && TIME.is_match(&text);
    match [has_verb, has_address, has_date].into_iter().filter(|it| *it).count() {
        _ if words > 6 => None,
        // Gmail once wrote only a date and a sender. A wrapped attribution starts with a word.
        2.. if !is_closed => (first.starts_with("20") && words <= 2).then_some(Introduction::NameOnly),
        2.. if has_verb || TIME.is_match(&text) || words == 0 => Some(Introduction::Attribution),
        1.. if is_closed && words <= 1 && (has_verb || has_address || TIME.is_match(&text)) => {
            Some(Introduction::NameOnly)
        }
        _ => None,
    }
}

/// Values may be wrapped, and HTML may have a paragraph for each header.
fn header_line_count(lines: &[&str]) -> Option<usize> {
    if !has_label(lines[0], FROM_LABELS)
        && !has_label(lines[0], "date subject to sent gesendet datum betreff")
    {
        return None;
    }
    let step = if matches!(lines, [_, gap, next, ..] if is_blank(gap) && !is_quoted(next) && header_label(next).is_some())
    {
        2
    } else {
        1
    };
    let candidates = lines.iter().step_by(step).take(BLOCK_LINES_MAX);
    let block: Vec<_> = candidates
        .take_while(|line| !is_blank(line) && !is_quoted(line) && (step == 1 || header_label(line).is_some()))
        .collect();
    let from = block.iter().find(|line| has_label(line, FROM_LABELS))?;
    let signs = [
        from.contains('@'),
        block.iter().any(|line| has_label(line, SUBJECT_LABELS)),
        block.iter().any(|line| TIME.is_match(line) || DATE.is_match(line)),
    ];
    // Above quote marks, the sender is enough.
    let mut below = lines.iter().skip(block.len()).take(3);
    if signs[0]
        && block.iter().all(|line| header_label(line).is_some())
        && step == 1
        && below.find(|line| !is_blank(line)).is_some_and(|line| MARK.is_match(line))
    {
        return Some(block.len());
    }
    let is_block = block.iter().filter_map(|line| header_label(line)).count() >= 3
        && signs.iter().filter(|it| **it).count() >= 2;
    is_block.then_some(block.iter().rposition(|line| header_label(line).is_some())? * step + 1)
}
