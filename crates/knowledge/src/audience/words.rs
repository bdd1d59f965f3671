//! The words that mark a path, a title or a value as internal. Paths have no extension here.

use crate::html::is_listed;

const INTERNAL_WORDS: &str = "internal intern interne interno interna interner internes confidential confidentiel \
    confidencial vertraulich riservato vertrouwelijk wewnętrzne внутреннее 内部 社内 社外秘";
/// These are also subjects of articles, so they need one of [`ONLY_WORDS`].
const STAFF_WORDS: &str = "staff agent agents employee employees team support mitarbeiter agenten";
const ONLY_WORDS: &str = "only nur solo uniquement";
const FILLERS: &str = "for is use note notes article articles doc docs document kb faq content info information \
    company strictly für zur notiz hinweis gebrauch uso usage nota";
const INTERNAL_PHRASES: [&str; 7] = [
    "do not share",
    "do not publish",
    "do not share with customers",
    "not for customers",
    "not public",
    "non public",
    "nicht öffentlich",
];
pub(super) const LABEL_BYTES_MAX: usize = 60;

/// The words of a text or of a name in camel case, in lower case.
pub(crate) fn words(text: &str) -> Vec<String> {
    let mut spaced = String::new();
    let mut last = ' ';
    for c in text.chars() {
        spaced.extend((last.is_lowercase() && c.is_uppercase()).then_some(' ').into_iter().chain([c]));
        last = c;
    }
    split(&spaced).map(str::to_lowercase).collect()
}

fn split(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| !c.is_alphabetic()).filter(|word| !word.is_empty())
}

fn is_internal_word(word: &str) -> bool {
    is_listed(INTERNAL_WORDS, &word.to_lowercase())
}

/// Whether the whole text says "internal", as `For staff use only` does and `Internal server error` does not.
pub(crate) fn is_internal_label(text: &str) -> bool {
    let words = if text.len() > LABEL_BYTES_MAX { Vec::new() } else { words(text) };
    let has = |list| words.iter().any(|word| is_listed(list, word));
    let is_known = |word: &String| {
        [INTERNAL_WORDS, STAFF_WORDS, ONLY_WORDS, FILLERS].iter().any(|list| is_listed(list, word))
    };
    words.iter().all(is_known) && (has(INTERNAL_WORDS) || has(STAFF_WORDS) && has(ONLY_WORDS))
        || INTERNAL_PHRASES.contains(&words.join(" ").as_str())
}

/// A label, or a word that is one only as a whole name or value, because `private-customers` is a subject.
pub(crate) fn is_internal_tag(text: &str) -> bool {
    let word = text.trim_matches(|c: char| !c.is_alphabetic());
    ["private", "staff", "restricted"].iter().any(|tag| word.eq_ignore_ascii_case(tag))
        || is_internal_label(text)
}

/// The parts of a title or a line between its punctuation.
pub(super) fn segments(text: &str) -> impl Iterator<Item = &str> {
    let parts = text.split(['(', ')', '[', ']', '【', '】', '（', '）', ':', '|', '–', '—', '*', '!']);
    parts.flat_map(|part| part.split(" - ")).filter(|part| part.contains(char::is_alphabetic))
}

/// Whether a label is set apart in a title, by punctuation or by capitals.
pub(crate) fn is_marked_internal(title: &str) -> bool {
    let mut bracketed = title.split(['(', '[']).skip(1).filter_map(|rest| rest.split([')', ']', ',']).next());
    let capitals = title.split_whitespace().take_while(|word| !word.contains(char::is_lowercase));
    segments(title).count() > 1 && segments(title).any(is_internal_label)
        || bracketed.any(is_internal_tag)
        || is_internal_tag(&capitals.collect::<Vec<_>>().join(" "))
}

/// The word must be last or in capitals, so that `internal-server-error` stays public.
pub(super) fn may_be_marked(name: &str) -> bool {
    let mut capitals = split(name).filter(|word| !word.contains(char::is_lowercase));
    let is_last = || match &words(name)[..] {
        [.., group, only] if only == "only" => is_internal_label(&format!("{group} {only}")),
        all => all.last().is_some_and(|word| is_internal_word(word)),
    };
    is_marked_internal(name)
        || is_internal_label(name)
        || capitals.any(is_internal_word)
        || !name.contains('?') && is_last()
}

pub(crate) fn is_internal_path(path: &str) -> bool {
    let (folders, file) = path.rsplit_once('/').unwrap_or(("", path));
    path.split('/').any(|name| is_internal_tag(name) || is_marked_internal(name))
        || split(folders).any(is_internal_word)
        || may_be_marked(file)
}

/// The word must be a whole name, because `save-a-draft` is a subject.
pub(crate) fn is_draft_path(path: &str) -> bool {
    path.to_lowercase()
        .split('/')
        .any(|part| is_listed("draft drafts entwurf entwürfe", part.trim_matches('_')))
}
