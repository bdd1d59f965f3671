//! Recognizes the lines with which a mail program introduces the previous email.

use super::{
    BLOCK_LINES, FROM_LABELS, SUBJECT_LABELS, ends_with_colon, has_label, is_blank, is_quoted, is_rule, label,
};

/// Bytes and lines of an attribution such as "On Monday, Ann wrote:".
const ATTRIBUTION: (usize, usize) = (300, 4);
/// A line that a mail program has wrapped has at least this many bytes.
const WRAPPED_BYTES: usize = 20;

pattern!(TIME = r"[0-9]\u{200e}?[:.h]\u{200e}?[0-5][0-9]");
pattern!(DATE = r"(19|20)[0-9]{2}|[0-9][./-]([0-9]{1,2}|[A-Za-z]{3})[./-][0-9]");
pattern!(ADDRESS = r"[^ @]@[^ @]| at [^ ]+ ?>");
pattern!(
    WROTE = "wrote|writes|a écrit|schrieb|geschrieben|escribió|escreveu|ha scritto|va escriure|schreef|geschreven|\
             skrev|kirjoitti|napisał|pisze|napsal|napísal|írta|a scris|yazdı|έγραψε|написа|писал|пише|menulis|\
             đã viết|写道|寫道|書きました|のメッセージ|のメール|작성|כתב|كتب|^Quoting|^Zitat von|^Citando|^Citeren"
);
pattern!(
    OPENING = r"^[- >]*((On|At|In|Am|Le|El|Il|Em|No dia|Op|Den|På|Dne|Dnia|W dniu|Pada|Vào) |在|[0-9]{1,4}[-./年년 ]|[^ ]{2,12}[,.] [0-9])"
);
// A sentence of the sender, or new text on the line of the attribution.
pattern!(
    PROSE = r#"(?:^| )(I|[Mm]y|[Ww]e|[Yy]our?|[Pp]lease|[Ii]ch|Sie|[Mm]eine?|[Jj]e|[Vv]ous) |[?!] |[^- >] ?(On|Am|Le|El|Op) ([0-9]|[A-Za-z]{2,9}[.,]* ([A-Za-z]+ )?[0-9])"#
);
pattern!(
    SEPARATOR = "^[-_=* ]*((original|reply|previous) (message|e?-?mail)|(ursprüngliche |original[- ]?)(nachricht|mail)|\
                 message d.origine|(message|mail|mensaje|mensagem) original|messaggio originale|\
                 (oorspronkelijk|origineel) bericht|(ursprungligt |original)meddelande|opprinnelig melding|\
                 oprindelig meddelelse|alkuperäinen viesti|oryginalna wiadomość|wiadomość oryginalna|\
                 původní (zpráva|e-mail)|исходное сообщение|原始邮件|原始郵件|邮件原件|元のメッセージ|원본 (메일|메시지)|\
                 - ?original ?-)[-_=* ]*$"
);
// Samsung's app writes the previous email's headers and text on the line of its separator.
pattern!(JOINED_HEADERS = r"^-{8} [^-]{5,40} -{8}[^ :]{2,12} ?: [^@]{1,100}@");

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Introduction {
    /// Such as "Ann wrote:". It counts only above quote marks.
    Name,
    Attribution,
    Separator,
    Headers,
}

/// The introduction with which the lines start, and its length.
pub(super) fn read(lines: &[&str]) -> Option<(Introduction, usize)> {
    let first = lines.first().filter(|line| !is_blank(line) && !is_quoted(line))?;
    if first.len() <= ATTRIBUTION.0 && SEPARATOR.is_match(&first.replace('\u{a0}', " ").to_lowercase())
        || JOINED_HEADERS.is_match(first) && DATE.is_match(first) && !super::FORWARD.is_match(first)
    {
        return Some((Introduction::Separator, 1));
    }
    header_lines(lines).map(|count| (Introduction::Headers, count)).or_else(|| {
        (1..=lines.len().min(ATTRIBUTION.1)).find_map(|count| Some((attribution(&lines[..count])?, count)))
    })
}

fn attribution(lines: &[&str]) -> Option<Introduction> {
    let (first, last) = (lines.first()?.trim(), lines.last()?.trim());
    let is_closed = ends_with_colon(last)
        || is_rule(last)
        || last.starts_with("20") && last.contains(" GMT")
        || last.trim_end_matches('.').ends_with("wrote");
    if !is_closed && !last.ends_with('>') || lines.iter().map(|it| it.len()).sum::<usize>() > ATTRIBUTION.0 {
        return None;
    }
    let opens = |line: &str| OPENING.is_match(line) && DATE.is_match(line);
    let may_be_wrapped = first.len() >= WRAPPED_BYTES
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
    let (has_verb, has_address) = (rest.len() < text.len(), ADDRESS.is_match(&text));
    let has_date = DATE.is_match(&text) || OPENING.is_match(first) && TIME.is_match(&text);
    match [has_verb, has_address, has_date].into_iter().filter(|it| *it).count() {
        _ if words > 6 => None,
        // Gmail once wrote only a date and a sender. A wrapped attribution starts with a word.
        2.. if !is_closed => (first.starts_with("20") && words <= 2).then_some(Introduction::Name),
        2.. if has_verb || TIME.is_match(&text) || words == 0 => Some(Introduction::Attribution),
        1.. if is_closed && words <= 1 && (has_verb || has_address || TIME.is_match(&text)) => {
            Some(Introduction::Name)
        }
        _ => None,
    }
}

/// Values may be wrapped, and HTML may have a paragraph for each header.
fn header_lines(lines: &[&str]) -> Option<usize> {
    if !has_label(lines[0], FROM_LABELS)
        && !has_label(lines[0], "date subject to sent gesendet datum betreff")
    {
        return None;
    }
    let step = if lines.get(1).is_some_and(|line| is_blank(line)) { 2 } else { 1 };
    let candidates = lines.iter().step_by(step).take(BLOCK_LINES);
    let block: Vec<_> = candidates
        .take_while(|line| !is_blank(line) && !is_quoted(line) && (step == 1 || label(line).is_some()))
        .collect();
    let from = block.iter().find(|line| has_label(line, FROM_LABELS))?;
    let signs = [
        from.contains('@'),
        block.iter().any(|line| has_label(line, SUBJECT_LABELS)),
        block.iter().any(|line| TIME.is_match(line) || DATE.is_match(line)),
    ];
    let is_block = block.iter().filter_map(|line| label(line)).count() >= 3
        && signs.iter().filter(|it| **it).count() >= 2;
    is_block.then_some(block.iter().rposition(|line| label(line).is_some())? * step + 1)
}
