//! Finds an email address in what a customer typed. Never guesses between several addresses.

use icu_normalizer::ComposingNormalizerBorrowed;

use crate::matching::is_unspaced;
use crate::normalize::is_invisible;

const NFKC: ComposingNormalizerBorrowed<'static> = ComposingNormalizerBorrowed::new_nfkc();

/// Adjacent characters by which a mistyped address differs from the right one.
const TYPO_CHARS_MAX: usize = 2;

/// The limits of RFC 5321.
const LOCAL_BYTES_MAX: usize = 64;
const ADDRESS_BYTES_MAX: usize = 254;

/// Parts of the words that may precede an address with only a colon between them, as in `mailto:`.
const ADDRESS_LABEL_STEMS: [&str; 5] = ["mail", "adres", "addres", "correo", "courriel"];
const LONE_ACCENTS: [char; 11] = ['´', '¨', '¯', '¸', '˘', '˙', '˚', '˛', '˜', '˝', '΄'];
const ENCLOSURES: [(char, char); 4] = [('<', '>'), ('(', ')'), ('[', ']'), ('"', '"')];

/// The only email address in a text, without the words and punctuation around it. `None` if the text has no
/// address, several different ones, or a malformed one. A mistyped address is never shortened to a valid
/// one, which would belong to someone else.
#[must_use]
pub fn find_address(text: &str) -> Option<String> {
    // Normalization would put a space before these, and so split the address.
    let text = text.replace(LONE_ACCENTS, ",");
    let text: String = NFKC.normalize(&text).chars().filter(|c| !is_invisible(*c)).collect();
    // Phones replace the apostrophe of o'brien@example.com.
    let text = text.replace('’', "'");
    let parts: Vec<&str> = text.split('@').collect();
    let mut found: Option<String> = None;
    for pair in parts.windows(2) {
        let local = local_part(pair[0]);
        let domain = domain_part(pair[1]);
        if local.trim_start_matches('+').is_empty() {
            // A handle such as `@cora`, or "at" in a sentence.
            continue;
        }
        let address = format!("{local}@{domain}");
        let is_valid = local.len() <= LOCAL_BYTES_MAX
            && !local.ends_with(['.', '/'])
            && address.len() <= ADDRESS_BYTES_MAX
            && !local.contains("..")
            && is_domain(domain)
            && is_delimited(&pair[0][..pair[0].len() - local.len()], &address, &pair[1][domain.len()..]);
        if !is_valid || found.as_ref().is_some_and(|first| !first.eq_ignore_ascii_case(&address)) {
            return None;
        }
        found.get_or_insert(address);
    }
    found
}

/// Whether a text looks as if it was meant as an address, valid or not: `cora@`, `cora.example.com`.
#[must_use]
pub fn resembles_address(text: &str) -> bool {
    let has_domain = |word: &str| {
        let parts = word.trim_end_matches(|c: char| !c.is_alphanumeric()).rsplit_once('.');
        parts.is_some_and(|(name, tld)| name.ends_with(char::is_alphanumeric) && tld.len() >= 2)
    };
    text.contains(['@', '＠']) || text.split_whitespace().any(|word| word == "dot" || has_domain(word))
}

/// The address in a field that was copied from a mail program: `Ann <ann@example.com>` or
/// `mailto:ann@example.com`. Any other text is only trimmed.
#[must_use]
pub fn bare_address(field: &str) -> &str {
    let field = field.trim();
    let enclosed = field.strip_suffix('>').and_then(|rest| rest.split_once('<'));
    let address = enclosed.map_or(field, |(_, address)| address.trim());
    address.strip_prefix("mailto:").unwrap_or(address)
}

/// Whether a text is exactly one address, not masked, that can be put in a header.
#[must_use]
pub fn is_recipient(text: &str) -> bool {
    let is_part = |part: &str| {
        !part.is_empty()
            && !part.contains(|c: char| c.is_whitespace() || c.is_control() || "@<>,;\"*".contains(c))
    };
    text.len() <= ADDRESS_BYTES_MAX
        && text.split_once('@').is_some_and(|(local, domain)| is_part(local) && is_part(domain))
}

/// Whether two lowercase addresses differ by at most a typo.
#[must_use]
pub fn is_typo_of(one: &str, other: &str) -> bool {
    let prefix = one.chars().zip(other.chars()).take_while(|(a, b)| a == b).count();
    let suffix = one.chars().rev().zip(other.chars().rev()).take_while(|(a, b)| a == b).count();
    one.chars().count().max(other.chars().count()) <= prefix + suffix + TYPO_CHARS_MAX
}

/// Whether the text on both sides cannot be the rest of the address, as it is in `cora,lee@example.co,uk`.
fn is_delimited(before: &str, address: &str, after: &str) -> bool {
    if ENCLOSURES.iter().any(|(open, close)| before.ends_with(*open) && after.starts_with(*close)) {
        return true;
    }
    let left = before.rsplit(char::is_whitespace).next().unwrap_or_default().to_lowercase();
    let right = after.split(char::is_whitespace).next().unwrap_or_default();
    let is_label = left.ends_with(':') && ADDRESS_LABEL_STEMS.iter().any(|label| left.contains(label));
    let is_apart = |neighbor: Option<char>, own: Option<char>| {
        neighbor.is_none_or(|c| is_unspaced(c) && !own.is_some_and(is_unspaced))
    };
    (is_label || is_apart(left.chars().rfind(|c| c.is_alphanumeric()), address.chars().next()))
        && is_apart(right.chars().find(|c| c.is_alphanumeric()), address.chars().next_back())
}

/// Whether `c` continues a part whose character next to the `@` is `first`. Chinese, Japanese and Thai put
/// no space around an address, so a Latin part ends where another script begins.
fn continues_part(c: char, first: Option<char>) -> bool {
    let is_latin = |c: char| matches!(c, '\0'..='\u{24f}' | '\u{1e00}'..='\u{1eff}');
    c.is_alphanumeric() && (is_latin(c) || !first.is_some_and(is_latin))
}

fn local_part(before: &str) -> &str {
    let first = before.chars().next_back();
    let rest = before.trim_end_matches(|c| continues_part(c, first) || ".!#$%&'*+-/=?^_`{|}~".contains(c));
    let local = &before[rest.len()..];
    local.trim_start_matches(|c: char| !c.is_alphanumeric() && !matches!(c, '_' | '+'))
}

fn domain_part(after: &str) -> &str {
    let first = after.chars().next();
    let rest = after.trim_start_matches(|c| continues_part(c, first) || matches!(c, '.' | '-'));
    let domain = &after[..after.len() - rest.len()];
    domain.trim_end_matches(['.', '-'])
}

fn is_domain(domain: &str) -> bool {
    let Some((name, tld)) = domain.rsplit_once('.') else { return false };
    let is_label = |label: &str| !label.is_empty() && !label.starts_with('-') && !label.ends_with('-');
    let is_tld = tld.starts_with("xn--") || (tld.chars().count() > 1 && tld.chars().all(char::is_alphabetic));
    // The next sentence, in `example.com.Thanks`.
    let is_capitalized = tld.starts_with(char::is_uppercase) && tld.ends_with(char::is_lowercase);
    let is_sentence = is_capitalized && name.contains('.') && !name.contains(char::is_uppercase);
    is_tld && !is_sentence && domain.split('.').all(is_label)
}
