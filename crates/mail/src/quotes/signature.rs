//! Recognizes signatures, and the footers of companies, lists and devices.

use holdfast_text::tokens::salutation;

use super::{ANSWER, BLOCK_LINES_MAX, REQUEST, ends_with_colon, is_blank};
use crate::Headers;

const SIGNATURE_LINES_MAX: usize = 60;
const CONTACT_DETAIL_WORDS: &str = "for the des du et für tel fax phone mobile mob cell office direct email e-mail web ext image \
    logo she/her he/him they/them manager director";

pattern!(
    pub(super) DEVICE = r"^(Sent (from|via|with|using)|Get|Von meinem|Gesendet (von|mit)|Envoyé (de|depuis|à partir de)|Télécharger|Obtenir|Obtener|Obter|Scarica|Wysłane z|Odesláno z|Enviado (de|do|desde)|Inviato da|Verzonden (vanaf|met)|Verstuurd vanaf|Sendt fra|Skickat från)[ a-z]{0,8} ([A-Z][^ ]* ){0,3}(iPhone|iP[ao]d|Huawei|HTC|Pixel|Airmail|Mailbox|Mobilgerät|Outlook|Android|Galaxy|Samsung|Black[Bb]erry|Windows|Mail|(smart|mobile )?phone|mobile)®?( ([A-Z0-9][^ ]*|for|für|pour|para|per|voor|on|iOS|iPhone|gesendet|smartphone|wireless|device|secure email)){0,4}\.? ?(<[^ ]+>)? ?$"
);
pattern!(PICTURES = r"^\s*(\[(image|cid)(:[^\]]*)?\]\s*(<[^ ]+>\s*)?)+$");
pattern!(AFTERTHOUGHT = r"(?i)^p\.? ?s[.: ]|[?？]( |$)");
// These two read lower case.
pattern!(
    FOOTER = "(e-?mail|message|communication|transmission|attachments).{0,100}(confidential|privileged|intended (only|solely))|\
              intended recipient|if you (have )?received? (this|it) .{0,20}(in error|by mistake)|before printing|\
              registered (in|office|number)|accepts? (no|any) (liability|responsibility)|(checked|scanned) (for viruses|by)|\
              virus-free|no virus found|you (received|are receiving) this|(^|[-_.] )to unsubscribe|/listinfo/|\
              your use of .{1,30} is subject|portions of this message have|html (version deleted|attachment was scrubbed)|\
              reply to this email directly|vertrauliche|richtige adressat|amtsgericht|registergericht|\
              (message|courriel|mensaje|correo|mensagem).{0,100}confiden|informazioni.{0,100}riservat|\
              bericht.{0,100}vertrouwelijk"
);
pattern!(
    pub(super) PERSONAL = r"(^| )(i|i'm|my|me|ich|meine?n?|mir|je|mon|mi|ik|mijn|refund|cancel|urgent|broken|wrong)[ .,!]|[?？] |(^| )p\.?s[.: ]"
);
pattern!(THANKS = "^(many )?(thanks|thank you|cheers)( again| a lot| in advance)?$");
// Lists and free providers add advertisements and links below a long rule.
pattern!(
    BANNER = r"^ ?([-_=~*]{20}.*(sponsor|mailing list|unsubscri|yahoo|msn\.com|hotmail|/listinfo/)|\*{10,} .{200,} \*{10,} $|-+ ?next part ?-|-=-=-=-|-----begin pgp signature)"
);
pattern!(
    ENCODED = "^([A-Za-z0-9+/]{60,76}|[A-Za-z0-9+/]{8,}=+|=[A-Za-z0-9+/]{4}|-----END PGP SIGNATURE-----)$"
);
pattern!(CONTACT = r"@|www\.|https?:|[0-9][0-9 ()./-]{7,}");
pattern!(FULL_NAME = r"^(\p{Lu}[\p{L}.'-]+ ?){2,4}$");
pattern!(
    REFERENCE = r"(^| )(order|invoice|booking|ticket|new address|bestellung|rechnung|commande|pedido)[ :#]"
);

/// The first line of the signature or footer with which the lines end. Some text precedes it.
pub(super) fn find_start(lines: &[&str], headers: &Headers) -> Option<usize> {
    let from = trailer_start(lines, headers).max(1);
    (from..lines.len())
        .filter(|at| !is_blank(lines[*at]))
        .find(|at| {
            let line = lines[*at].trim();
            let rest = &lines[*at..];
            let above = lines[..*at].iter().rfind(|line| !is_blank(line));
            let is_card = FULL_NAME.is_match(line)
                && !line.ends_with('.')
                && rest.iter().take_while(|it| !is_blank(it)).skip(1).any(|it| CONTACT.is_match(it));
            // Below a salutation or a colon, a name and an address are the message.
            let is_announced = above.is_some_and(|it| {
                ends_with_colon(it) || *it == lines[0] && it.ends_with(',') && !it.contains("hank")
            });
            !is_announced
                && (is_sender_name(line, headers)
                    || PICTURES.is_match(line)
                    || is_blank(lines[at - 1]) && (is_card || is_footer(rest)))
        })
        .map(|at| {
            at - lines[1..at]
                .iter()
                .rev()
                .take_while(|it| !it.contains(|c: char| !"-_=*— ".contains(c)))
                .count()
        })
}

/// Whether lines below a quote are only footers, or a signature with contact details.
pub(super) fn is_trailer(lines: &[&str], headers: &Headers) -> bool {
    let Some(first) = lines.iter().position(|line| line.contains(char::is_alphanumeric)) else {
        return false;
    };
    if has_postscript(&lines[first..]) {
        return false;
    }
    if lines.iter().all(|line| is_blank(line) || PICTURES.is_match(line)) {
        return true;
    }
    let end = (first..lines.len().min(SIGNATURE_LINES_MAX))
        .find(|at| is_blank(lines[at.saturating_sub(1)]) && is_footer(&lines[*at..]))
        .unwrap_or(lines.len());
    let signature = &lines[first..end];
    let is_delimited = lines[..first].iter().any(|line| line.trim_end() == "--")
        && signature.len() <= 2 * BLOCK_LINES_MAX
        && !has_text_below(signature)
        && !signature
            .iter()
            .map(|it| it.to_lowercase())
            .any(|it| ANSWER.is_match(&it) || REQUEST.is_match(&it));
    let start = trailer_start(lines, headers);
    is_delimited && start <= end
        || start <= first
            && (is_footer(&lines[first..])
                || is_footer(&lines[lines.iter().take_while(|it| is_blank(it)).count()..])
                || is_sender_name(lines[first], headers) && lines.iter().any(|it| CONTACT.is_match(it)))
}

/// Whether the sender continues below the signature with which the lines start.
pub(super) fn has_text_below(lines: &[&str]) -> bool {
    lines.split(|it| is_blank(it)).skip(1).any(|it| super::is_sentence(&it.join(" ")))
        || lines.iter().any(|it| AFTERTHOUGHT.is_match(it))
        || has_postscript(lines)
        || ends_with_remark(lines)
}

/// Whether a line of prose directly follows a signature that has none.
fn ends_with_remark(lines: &[&str]) -> bool {
    let end = lines.iter().rposition(|line| !is_blank(line)).unwrap_or(0);
    end > 1 && lines[..end].iter().all(|line| is_contact_detail(line)) && has_postscript(&["", lines[end]])
}

/// Whether a short remark or a number follows the end of a signature or a footer.
fn has_postscript(lines: &[&str]) -> bool {
    let end = lines.iter().rposition(|line| !is_blank(line)).map_or(0, |at| at + 1);
    let [.., above, last] = lines[..end] else { return false };
    let has_ended =
        above.split_whitespace().next_back().is_none_or(|it| it.ends_with('.') || CONTACT.is_match(it));
    has_ended
        && last.len() < 60
        && last.starts_with(char::is_alphanumeric)
        && (!is_contact_detail(last) || !last.contains(char::is_alphabetic))
        && !CONTACT.is_match(last)
        && !FOOTER.is_match(&last.to_lowercase())
        && !is_sign_off(last)
}

/// Whether the lines below two hyphens are a name with contact details, perhaps after a short sign-off.
pub(super) fn is_contact_card(lines: &[&str], headers: &Headers) -> bool {
    let has_sign_off = lines.first().is_some_and(|it| is_sign_off(it));
    trailer_start(lines, headers) <= usize::from(has_sign_off)
        && lines.iter().any(|it| is_sender_name(it, headers) || FULL_NAME.is_match(it.trim()))
        && lines.iter().any(|it| CONTACT.is_match(it))
}

/// Where the last lines start that have no sentence of the sender.
fn trailer_start(lines: &[&str], headers: &Headers) -> usize {
    let mut start = lines.len();
    for paragraph in lines[start.saturating_sub(SIGNATURE_LINES_MAX)..].rsplit(|line| is_blank(line)) {
        let details = paragraph
            .iter()
            .rev()
            .take_while(|it| is_contact_detail(it) || is_sender_name(it, headers))
            .count();
        if details < paragraph.len() && !is_footer(paragraph) {
            return start - details;
        }
        start = start.saturating_sub(paragraph.len() + 1);
    }
    start
}

/// Whether the first paragraph is a notice that software has added.
pub(super) fn is_footer(lines: &[&str]) -> bool {
    let paragraph = lines.split(|line| is_blank(line)).next().unwrap_or_default();
    if has_postscript(paragraph) {
        return false;
    }
    let text = format!("{} ", paragraph.join(" ").to_lowercase());
    // A sentence or a short line before the notice may be the sender's.
    let first =
        paragraph.iter().find(|line| line.contains(char::is_alphanumeric)).copied().unwrap_or_default();
    let may_open = first.len() >= 60
        || first.ends_with("mailing list")
        || is_contact_detail(first)
        || FOOTER.is_match(&first.to_lowercase());
    BANNER.is_match(&text) && !ANSWER.is_match(&text) && (text.contains("://") || !PERSONAL.is_match(&text))
        || may_open
            && FOOTER.find(&text).is_some_and(|found| !text[..found.start()].contains(". "))
            && !PERSONAL.is_match(&text)
}

pub(super) fn is_sign_off(line: &str) -> bool {
    let line = line.trim().trim_end_matches([',', '.', '!']).to_lowercase();
    let line = line.trim_start_matches("with ");
    line == "--"
        || THANKS.is_match(line)
        || salutation::SIGN_OFFS.split(',').any(|it| it == line)
        || line.ends_with(" regards") && line.split(' ').count() <= 4
}

pub(super) fn is_contact_detail(line: &str) -> bool {
    let words = || line.split_whitespace().map(|word| word.trim_matches(|c: char| !c.is_alphanumeric()));
    let is_name = |word: &str| {
        word.len() < 2
            || salutation::is_name_part(word)
            || word.starts_with(char::is_numeric)
            || word.is_ascii() && word.contains(':')
            || CONTACT_DETAIL_WORDS.split(' ').any(|it| it == word)
    };
    let shouted = words().filter(|word| word.len() > 2 && word.chars().all(char::is_uppercase)).count();
    let lower = format!("{} ", line.to_lowercase());
    DEVICE.is_match(line)
        || ENCODED.is_match(line)
        || PICTURES.is_match(line)
        || words().all(is_name) && shouted < 3 && !PERSONAL.is_match(&lower) && !REFERENCE.is_match(&lower)
}

/// Whether a line starts with the sender's name, or a part of it, and continues at most with a title.
pub(super) fn is_sender_name(line: &str, headers: &Headers) -> bool {
    let Some(from) = &headers.from else { return false };
    let words = |text: &str| -> Vec<String> {
        let all = text[..text.floor_char_boundary(200)].split(|c: char| !c.is_alphabetic());
        all.filter(|word| word.len() > 1 && !matches!(*word, "Dr" | "Mr" | "Mrs" | "Ms"))
            .map(str::to_lowercase)
            .collect()
    };
    let known = words(from.name.as_deref().or(from.address.split('@').next()).unwrap_or_default());
    let (name, title) = line.split_once([',', '|', '(']).unwrap_or((line, ""));
    let found = words(name);
    let matches = found.iter().filter(|word| known.contains(word)).count();
    matches > 0
        && !name.contains(|c: char| c.is_numeric() || c == '@')
        && (matches == found.len() || known.contains(&found[0]) && FULL_NAME.is_match(name.trim()))
        && is_contact_detail(title)
}
