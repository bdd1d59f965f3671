//! Finds an email address in what a customer typed. Never guesses between several addresses.

use icu_normalizer::ComposingNormalizerBorrowed;

use super::typed::is_invisible;

const NFKC: ComposingNormalizerBorrowed<'static> = ComposingNormalizerBorrowed::new_nfkc();

/// The limits of RFC 5321.
const LOCAL_BYTES_MAX: usize = 64;
const ADDRESS_BYTES_MAX: usize = 254;

/// The only email address in a text, without the words and punctuation around it. `None` if the text has no
/// address, several different ones, or a malformed one beside it.
#[must_use]
pub fn find_address(text: &str) -> Option<String> {
    let text: String = NFKC.normalize(text).chars().filter(|c| !is_invisible(*c)).collect();
    // Phones replace the apostrophe of o'brien@example.com.
    let text = text.replace('’', "'");
    let parts: Vec<&str> = text.split('@').collect();
    let mut found: Option<String> = None;
    for pair in parts.windows(2) {
        let (local, domain) = (local_part(pair[0]), domain_part(pair[1]));
        if local.is_empty() {
            // A handle such as `@cora`, or "at" in a sentence.
            continue;
        }
        let address = format!("{local}@{domain}");
        let is_valid = local.len() <= LOCAL_BYTES_MAX
            && !local.ends_with(['.', '/'])
            && address.len() <= ADDRESS_BYTES_MAX
            && is_domain(domain);
        if !is_valid || found.as_ref().is_some_and(|first| !first.eq_ignore_ascii_case(&address)) {
            return None;
        }
        found.get_or_insert(address);
    }
    found
}

/// Whether `c` continues a part whose character next to the `@` is `first`. Chinese, Japanese and Thai put
/// no space around an address, so a Latin part ends where another script begins.
fn continues(c: char, first: Option<char>) -> bool {
    let is_latin = |c: char| matches!(c, '\0'..='\u{24f}' | '\u{1e00}'..='\u{1eff}');
    c.is_alphanumeric() && (is_latin(c) || !first.is_some_and(is_latin))
}

fn local_part(before: &str) -> &str {
    let first = before.chars().next_back();
    let rest = before.trim_end_matches(|c| continues(c, first) || ".!#$%&'*+-/=?^_`{|}~".contains(c));
    let local = &before[rest.len()..];
    let local = local.rsplit("..").next().unwrap_or(local);
    local.trim_start_matches(|c: char| !c.is_alphanumeric() && c != '_')
}

fn domain_part(after: &str) -> &str {
    let first = after.chars().next();
    let rest = after.trim_start_matches(|c| continues(c, first) || matches!(c, '.' | '-'));
    let domain = &after[..after.len() - rest.len()];
    domain.split("..").next().unwrap_or(domain).trim_end_matches(['.', '-'])
}

fn is_domain(domain: &str) -> bool {
    let Some((_, top)) = domain.rsplit_once('.') else { return false };
    let is_label = |label: &str| !label.is_empty() && !label.starts_with('-') && !label.ends_with('-');
    let is_top = top.starts_with("xn--") || (top.chars().count() > 1 && top.chars().all(char::is_alphabetic));
    is_top && domain.split('.').all(is_label)
}
