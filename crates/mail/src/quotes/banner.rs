//! Recognizes the warnings that a mail server inserts above the text of an outside sender.

use super::signature::PERSONAL;
use super::{is_bare_rule, is_blank};

const EXAMINED_LINES_MAX: usize = 30;
const BANNER_BYTES_MAX: usize = 600;
const WRAPPED_LINE_CHARS: std::ops::Range<usize> = 55..82;
/// Proofpoint encloses its banner in this word with `Start` and `End`.
const PROOFPOINT_MARKER: &str = "ZjQcmQRYFpfptBanner";

// These read lower case.
pattern!(SENTENCE_END = r"[.!:]+(\s+|$)|[\]*|]+| [-–] ");
pattern!(
    LABEL = r"^(\W*(caution|warning|attention|notice|alert|security|achtung|vorsicht|warnung|hinweis|avertissement|prudence|atención|precaución|aviso|advertencia|atenção|cuidado|attenzione|let op|waarschuwing|varning|advarsel|obs|uwaga)(\W+|$))+"
);
pattern!(
    TAG = "^((e[xk]s?tern[a-z]*|ext)( (e-?mail|mail|message|sender|source|nachricht|absender|afzender))?|\
           (e-?mail|mail|courriel|message|correo|mensaje|mensagem|expéditeur|remitente) e[xs]tern[a-z]*)\
           (,? (warning|alert|caution|use caution|be cautious|be careful))?$"
);
pattern!(
    SOURCE = "^([^ ]+ ){0,2}(this|diese|ce|cet|este|esta|quest[ao]|deze|dit|detta|denn[ae]|ta) (is an )?\
              (e-?mail|mail|message|nachricht|courriel|correo|mensaje|mensagem|messaggio|bericht|meddelande|mejl|e-post|wiadomość)\
              .{0,50}(from (an? |someone |a (sender|source) )?(outside|external)|originat[a-z]+ (outside|externally)|\
              von (au(ß|ss)erhalb|(einem |einer )?extern)|de l.extérieur|d.une? [^ ]+ ext(erne|érieur)|\
              (fuera|fora) d[ea] (la |su |sua )?(organiza|empresa)|(remitente|remetente|fuente) extern|dall.esterno|\
              mittente esterno|van buiten|externe afzender|utanför org|extern avsändare|udefra|utenfor org|ekstern a|spoza )|\
              ^(you|some people who received this message) don.t often get email from |\
              ^sie erhalten nicht (oft|häufig) e-mails von |^vous ne recevez pas souvent de courriers de "
);
// Microsoft's tip about a first contact, in any language.
pattern!(FIRST_CONTACT = r"@.*https://aka\.ms/learnaboutsenderidentification\W*$");
pattern!(
    TOPIC = "link|attach|click|sender|phish|safe|caution|careful|suspicious|learn why|(help|service) ?desk|password|\
             anh[aä]ng|anlagen|absender|verdächtig|erfahren sie|liens|pièces? jointe|expéditeur|découvrez|\
             enlace|vínculo|adjunto|remitente|anexo|allegat|mittente|bijlage|afzender|länk|bilag|lenke|vedlegg|załącznik"
);
pattern!(
    ADVICE = "^(please |bitte )?((do not|don.t|never) (click|open|follow)|think before|learn why|\
              (use|exercise|be|take) [a-z ]{0,12}(caution|careful|cautious|care)|klicken sie|öffnen sie|seien sie|\
              ne cliquez|n.ouvrez|no (haga|abra)|não (clique|abra)|non (fare clic|cliccare|aprire)|klik niet|klicka inte)"
);

#[derive(Clone, Copy, PartialEq, Eq)]
enum LineKind {
    /// Such as "Caution:".
    Heading,
    ExternalWarning,
    /// It says what not to do.
    Advice,
    Other,
}

/// The number of lines above the sender's text; 0 if there is no banner, or nothing else.
pub(super) fn line_count(lines: &[&str]) -> usize {
    let head = &lines[..lines.len().min(EXAMINED_LINES_MAX)];
    let is_gap = |line: &str| is_blank(line) || is_bare_rule(line);
    let mut end = proofpoint_line_count(lines).unwrap_or(0);
    let mut at = end;
    while at < head.len() {
        let count = wrapped_line_count(&head[at..]);
        match classify(&head[at..at + count].join(" ")) {
            LineKind::ExternalWarning => end = at + count,
            LineKind::Advice if end > 0 && at <= end + 1 => end = at + count,
            LineKind::Heading => {}
            LineKind::Advice | LineKind::Other if is_gap(head[at]) => {}
            LineKind::Advice | LineKind::Other => break,
        }
        at += count;
    }
    if end == 0 { 0 } else { (end..lines.len()).find(|at| !is_gap(lines[*at])).unwrap_or(0) }
}

pub(super) fn starts_banner(lines: &[&str]) -> bool {
    let text = lines.join(" ").to_lowercase();
    FIRST_CONTACT.is_match(&text)
        || sentences(&text).next().is_some_and(|first| SOURCE.is_match(&first))
        || classify(&lines.join(" ")) == LineKind::ExternalWarning
}

/// Above its banner, Proofpoint repeats the start of the text for the previews of mail programs.
fn proofpoint_line_count(lines: &[&str]) -> Option<usize> {
    let find = |mark| {
        lines
            .iter()
            .take(EXAMINED_LINES_MAX)
            .position(|it| it.trim().strip_prefix(PROOFPOINT_MARKER) == Some(mark))
    };
    let start = find("Start")?;
    let end = find("End")?;
    let letters = |lines: &[&str]| lines.concat().replace(|c: char| !c.is_alphanumeric(), "");
    letters(&lines[end + 1..]).starts_with(&letters(&lines[..start])).then_some(end + 1)
}

/// The number of lines that were one before wrapping.
fn wrapped_line_count(lines: &[&str]) -> usize {
    let bracket = lines.iter().take(4).take_while(|it| !is_blank(it)).position(|it| it.contains(']'));
    if let Some(last) = bracket.filter(|_| lines[0].starts_with('[')) {
        return last + 1;
    }
    let continues = |pair: &&[&str]| {
        let line = pair[0].trim_end();
        let next = pair[1].trim();
        let last_word = line.rsplit(' ').next().unwrap_or_default();
        WRAPPED_LINE_CHARS.contains(&line.chars().count())
            && !line.ends_with(['.', '!', '>', '*'])
            && !next.is_empty()
            && (next.starts_with(|c: char| c.is_lowercase() || c == '<') || last_word.len() < 5)
    };
    let count = 1 + lines.windows(2).take_while(continues).count();
    // Otherwise the last of them may be the sender's.
    if lines[count - 1].trim_end().ends_with(['.', '!', '>', '*']) { count } else { 1 }
}

/// In lower case, and without labels such as "Caution".
fn sentences(text: &str) -> impl Iterator<Item = String> {
    let trimmed = SENTENCE_END.split(text).map(|it| it.trim_matches(|c: char| !c.is_alphanumeric()));
    trimmed.map(|it| LABEL.replace(it, "").into_owned()).filter(|it| !it.is_empty())
}

fn classify(line: &str) -> LineKind {
    if line.len() > BANNER_BYTES_MAX || !line.contains(char::is_alphabetic) {
        return LineKind::Other;
    }
    let text = line.trim().to_lowercase();
    let all: Vec<String> = sentences(&text).collect();
    if FIRST_CONTACT.is_match(&text) && (text.starts_with('[') || all.len() <= 2 && !text.contains("? ")) {
        return LineKind::ExternalWarning;
    }
    // The single word "External" may be an answer.
    let is_decorated = text.contains([' ', '[', '*', '<']) || line.trim() == "EXTERNAL";
    let warns = |sentence: &String| SOURCE.is_match(sentence) || is_decorated && TAG.is_match(sentence);
    let may_be_own = PERSONAL.is_match(&format!("{text} "));
    match all.first() {
        None => LineKind::Heading,
        Some(_) if may_be_own || !all.iter().all(|it| warns(it) || TOPIC.is_match(it)) => LineKind::Other,
        Some(first) if SOURCE.is_match(first) => LineKind::ExternalWarning,
        // The sender's own words may follow a tag on its line.
        Some(first) if warns(first) && all.get(1).is_none_or(|it| warns(it) || ADVICE.is_match(it)) => {
            LineKind::ExternalWarning
        }
        Some(first) if ADVICE.is_match(first) => LineKind::Advice,
        Some(_) => LineKind::Other,
    }
}
