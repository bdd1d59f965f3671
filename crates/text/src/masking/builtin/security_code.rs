//! Finds a card's security code. Three or four digits prove nothing, so the text must name the code, or have it
//! where people write it beside a card number.

use std::ops::Range;
use std::sync::LazyLock;

use regex::Regex;

use crate::masking::numbers::{Gap, Scan};

/// The code's names, in the widget's languages.
const NAME_PATTERN: &str = r"(?:
    (?:(?-u:\b)|_|card|[0-9]{4}) (?: cv[cvn]2? | (?:ccv|csc|cid)(?-u:\b) )
    | (?:security|card[\ _-]?verification|card)[\ _-]?(?:code|value)
    | pr(?:ü|ue)f(?:nummer|ziffer|zahl|code) | sicherheits(?:code|nummer)
    | cryptogramme(?:\ visuel)? | code\ de\ s[ée]curit[ée]
    | c[óo]digo\ de\ segur(?:idad|an[çc]a) | codice\ di\ sicurezza
    | (?:beveiligings|veiligheids)code | kod\ (?:bezpiecze[ńn]stwa|zabezpieczaj[ąa]cy)
    | g[üu]venlik\ (?:kodu|numaras[ıi])[mn]?
    | (?:رمز|كود)\ ال[أا]مان | セキュリティー?(?:コード|番号) | 安全[码碼]
)";
/// What may stand between the name and the digits: punctuation, or a few words that end in "is" or a colon.
const CONNECTOR_PATTERN: &str = r#"(?:
    [^0-9\n.,;!?&]{0,32}? (?: \ (?:is|was|ist|lautet|est|es|[èée]|to|jest|هو) | 's | [:は是为為] )
    | [\ -]? (?:code|number|nummer|no\.?|nr\.?|kodu[mn]?|码|コード|番号)
)? [\s:=\#"'(*>-]{0,6}"#;

fn compile(pattern: &str) -> Regex {
    Regex::new(&format!("(?ix){pattern}")).expect("the pattern is a constant")
}

static CODE_NAME: LazyLock<Regex> = LazyLock::new(|| compile(NAME_PATTERN));
static NAME_THEN_CODE: LazyLock<Regex> =
    LazyLock::new(|| compile(&format!("{NAME_PATTERN}{CONNECTOR_PATTERN}[0-9]{{3,}}")));
static CODE_THEN_NAME: LazyLock<Regex> = LazyLock::new(|| {
    compile(&format!(r"[0-9]{{3,}}\ (?:\(|(?:is|ist|est|es|[èé])\ (?:[a-z]{{2,5}}\ )?){NAME_PATTERN}"))
});

pub(in crate::masking) fn mentions_code(text: &str) -> bool {
    CODE_NAME.is_match(text)
}

/// The ranges of all security codes. `card_end` is where the first card number ends, or 0 if an earlier
/// message has one.
pub(in crate::masking) fn find(scan: Scan<'_>, card_end: Option<usize>) -> Vec<Range<usize>> {
    let mut candidates = (0..scan.pieces.len()).filter(|at| is_code_shaped(scan, *at)).peekable();
    if candidates.peek().is_none() {
        return Vec::new();
    }
    let before: Vec<_> = NAME_THEN_CODE.find_iter(scan.text).collect();
    let after: Vec<_> = CODE_THEN_NAME.find_iter(scan.text).collect();
    let is_code = |at: &usize| {
        let range = scan.byte_range(*at, *at);
        let follows_card = card_end.is_some_and(|end| end <= range.start);
        let by_end = before.binary_search_by_key(&range.end, regex::Match::end).map(|found| before[found]);
        let by_start = || after.binary_search_by_key(&range.start, regex::Match::start).map(|it| after[it]);
        let name = by_end.or_else(|_| by_start()).ok().map(|found| found.as_str());
        let key = || Some(scan.field_name).filter(|key| scan.pieces.len() == 1 && mentions_code(key));
        name.or_else(key).is_some_and(|name| follows_card || name_suffices(name, range.len()))
            || follows_card && is_beside_expiry(scan, *at)
    };
    candidates.filter(is_code).map(|at| scan.byte_range(at, at)).collect()
}

/// Whether a name needs no card number. A door's security code has four digits too, and `cid` is also a
/// customer's id.
fn name_suffices(name: &str, digits: usize) -> bool {
    let name = name.to_ascii_lowercase();
    name.contains("cv") || name.contains("card") || digits == 3 && !name.contains("cid")
}

/// Three or four digits that are no part of an amount, a date or a longer code.
pub(in crate::masking) fn is_code_shaped(scan: Scan<'_>, at: usize) -> bool {
    let continues = matches!(scan.text_before(at + 1), "." | "," | "/" | "-" | ":")
        && !scan.digits(at + 1).is_empty()
        && !is_expiry(scan, at + 1);
    let is_year = at > 0 && is_expiry(scan, at - 1);
    matches!(scan.digits(at).len(), 3 | 4) && !continues && !is_year && scan.gap_before(at + 1) != Gap::Joined
}

/// Whether a date such as `12/28` or `12/2028` starts at this piece.
pub(in crate::masking) fn is_expiry(scan: Scan<'_>, at: usize) -> bool {
    scan.digits(at).len() <= 2
        && matches!(scan.value(at), Some(1..=12))
        && scan.text_before(at + 1).trim() == "/"
        && matches!(scan.value(at + 1), Some(20..=49 | 2020..=2049))
        && scan.text_before(at + 2) != "/"
}

/// `12/28 737` without a following word, which would make it an amount, or `737 12/28`.
fn is_beside_expiry(scan: Scan<'_>, at: usize) -> bool {
    let is_near = |at: usize| scan.gap_before(at) != Gap::Text || scan.text_before(at) == "\",\"";
    let rest = scan.text[scan.pieces[at].range.end..].trim_start_matches(' ');
    let ends = rest.is_empty() || rest.starts_with(['\n', '\r', '\t', ',', ';', '.', '|', '"']);
    at >= 2 && is_expiry(scan, at - 2) && is_near(at) && ends
        || scan.digits(at).len() == 3 && is_expiry(scan, at + 1) && is_near(at + 1)
}
