//! Which contacts a search term matches. It folds text with the tokenizer of the full-text index, so contacts
//! and conversations ignore the same differences.

use holdfast_text::phone;
use holdfast_text::tokens::{Kind, Tokens, expand_umlauts};

use super::{Contact, Identifier, IdentifierKind, Profile, limits};

/// Folded forms of address, which a search need not find in the name that follows them.
const NAME_TITLES: &str = "herr herrn frau hr fr familie dr prof professor doktor med dipl ing mag mr mrs ms miss mx \
    monsieur madame mme mlle sr sra senor senora signor signora dhr mevr";

/// A customer number with this many digits is also found without the letters before them.
const UNPREFIXED_DIGITS_MIN: usize = 4;

/// What a [`SearchKey`] was made from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum KeyKind {
    Name,
    Identifier,
}

impl KeyKind {
    /// The characters of the shortest prefix of `text` that finds anything but an equal text.
    #[must_use]
    pub fn prefix_chars_min(self, text: &str) -> usize {
        match self {
            // In Asian scripts, one character is a syllable or a whole family name.
            Self::Name if text.starts_with(|c: char| c.len_utf8() > 2) => 1,
            Self::Name => 2,
            // Many customer numbers start alike.
            Self::Identifier => 6,
        }
    }
}

/// Folded letters and digits by whose start a contact is found. Stored keys are derived from it.
pub struct SearchKey {
    pub kind: KeyKind,
    pub text: String,
    /// The numbers of characters after which a term without a star may end.
    pub word_ends: Vec<usize>,
}

impl SearchKey {
    /// The keys of a profile's names and identifiers.
    pub fn for_profile(profile: &Profile) -> impl Iterator<Item = Self> {
        let names = profile.names.iter().flat_map(|name| Self::for_name(name));
        names.chain(profile.identifiers.iter().flat_map(Self::for_identifier))
    }

    /// `Müller` has the keys of `Mueller` too.
    fn for_name(name: &str) -> Vec<Self> {
        let other = expand_umlauts(name);
        [name].into_iter().chain(other.as_deref()).flat_map(Self::for_spelling).collect()
    }

    /// One key from each word to the end: `seanobrien`, `obrien` and `brien`.
    fn for_spelling(name: &str) -> Vec<Self> {
        let words = words(name);
        let key = |first: usize| {
            let ends = words[first..].iter().scan(0, |end, word| {
                *end += word.chars().count();
                Some(*end)
            });
            Self { kind: KeyKind::Name, text: words[first..].concat(), word_ends: ends.collect() }
        };
        (0..words.len().min(limits::NAME_PREFIX_STARTS_MAX)).map(key).collect()
    }

    fn for_identifier(identifier: &Identifier) -> Vec<Self> {
        let value = &identifier.value;
        let (forms, can_end) = match identifier.kind {
            IdentifierKind::Identity | IdentifierKind::Channel => return Vec::new(),
            IdentifierKind::CustomerNumber => {
                let digits = value.trim_start_matches(|c: char| !c.is_numeric());
                let is_long = digits.chars().filter(|c| c.is_numeric()).count() >= UNPREFIXED_DIGITS_MIN;
                ([value.clone()].into_iter().chain(is_long.then(|| digits.to_owned())).collect(), true)
            }
            // Addresses that differ in punctuation are different people's.
            IdentifierKind::Email => (vec![value.clone()], false),
            IdentifierKind::Phone => {
                let numbers = [value.clone()].into_iter().chain(phone::alternative_form(value));
                (numbers.flat_map(|number| phone::national_forms(&number)).collect(), true)
            }
        };
        let key = |form: String| {
            let text = words(&form).concat().trim_start_matches('0').to_owned();
            let ends = if can_end { vec![text.chars().count()] } else { Vec::new() };
            (!text.is_empty()).then_some(Self { kind: KeyKind::Identifier, text, word_ends: ends })
        };
        forms.into_iter().filter_map(key).collect()
    }
}

/// A word, phrase or number that staff search for.
pub struct SearchTerm {
    pub typed: String,
    /// The identifiers that it may stand for.
    pub identifiers: Vec<Identifier>,
    pub probes: Vec<Probe>,
}

/// A text that is compared with the keys of one kind.
pub struct Probe {
    pub kind: KeyKind,
    pub text: String,
    pub is_prefix: bool,
}

impl SearchTerm {
    /// Matches whole words of a name and whole identifiers, or with a final `*` their start.
    #[must_use]
    pub fn new(typed: &str, identifiers: Vec<Identifier>) -> Self {
        let text = words(typed).concat();
        let has_star = typed.trim_end().ends_with(['*', '＊']);
        let mut probes: Vec<_> =
            folded_spellings(typed).map(|text| Probe::new(KeyKind::Name, &text, has_star)).collect();
        let lacks_domain =
            typed.split_once('@').is_some_and(|(_, domain)| !domain.trim_end_matches('.').contains('.'));
        let is_prefix = has_star || lacks_domain;
        if is_prefix || text.contains(|c: char| c.is_ascii_digit()) {
            probes.push(Probe::new(KeyKind::Identifier, text.trim_start_matches('0'), is_prefix));
        }
        probes.retain(|probe| !probe.text.is_empty());
        Self { typed: typed.to_owned(), identifiers, probes }
    }

    /// Matches the start of a word of a name. A number must be whole.
    #[must_use]
    pub fn start_of_name(typed: &str) -> Self {
        let is_prefix = !typed.ends_with(char::is_numeric);
        let texts = folded_spellings(typed).filter(|text| !text.is_empty());
        let probes = texts.map(|text| Probe { kind: KeyKind::Name, text, is_prefix }).collect();
        Self { typed: typed.to_owned(), identifiers: Vec::new(), probes }
    }

    /// A whole phone number without a country code, if `typed` can be one.
    pub fn national_number(typed: &str) -> Option<Self> {
        let text = words(typed).concat();
        let digits = text.strip_prefix('0').unwrap_or(&text);
        let is_national = !typed.trim_start().starts_with('+')
            && digits.starts_with(|c: char| c != '0')
            && digits.bytes().all(|byte| byte.is_ascii_digit());
        let probes = vec![Probe::new(KeyKind::Identifier, digits, false)];
        is_national.then(|| Self { typed: typed.to_owned(), identifiers: Vec::new(), probes })
    }

    /// Whether a phone number of the contact matches.
    pub fn matches_phone(&self, contact: &Contact) -> bool {
        let phones = contact.stored_identifiers().filter(|held| held.kind == IdentifierKind::Phone);
        phones.flat_map(SearchKey::for_identifier).any(|key| self.matches_key(&key))
    }

    /// Whether it consists of titles such as `Herr` or `Dr.`.
    #[must_use]
    pub fn is_title(&self) -> bool {
        let words = words(&self.typed);
        !words.is_empty() && words.iter().all(|word| NAME_TITLES.split(' ').any(|title| title == word))
    }

    /// The indexes of the terms that match a contact. A title matches if the term after it does.
    #[must_use]
    pub fn matching_indexes(terms: &[Self], contact: &Contact) -> Vec<usize> {
        let mut found = Vec::new();
        for (index, term) in terms.iter().enumerate().rev() {
            if term.matches(contact) || (term.is_title() && found.last() == Some(&(index + 1))) {
                found.push(index);
            }
        }
        found
    }

    /// Whether it matches a name or an identifier of the contact.
    #[must_use]
    pub fn matches(&self, contact: &Contact) -> bool {
        self.identifiers.iter().any(|identifier| contact.has_identifier(identifier))
            || contact.profiles().iter().flat_map(SearchKey::for_profile).any(|key| self.matches_key(&key))
    }

    /// Whether the name matches.
    pub fn matches_name(&self, name: &str) -> bool {
        SearchKey::for_name(name).iter().any(|key| self.matches_key(key))
    }

    fn matches_key(&self, key: &SearchKey) -> bool {
        self.probes.iter().any(|probe| {
            probe.kind == key.kind
                && key.text.starts_with(&probe.text)
                && (probe.is_prefix || key.word_ends.contains(&probe.text.chars().count()))
        })
    }
}

impl Probe {
    fn new(kind: KeyKind, text: &str, has_star: bool) -> Self {
        let is_prefix = has_star && text.chars().count() >= kind.prefix_chars_min(text);
        Self { kind, text: text.to_owned(), is_prefix }
    }

    /// Whether it is too short to look up names by, as an initial is.
    pub fn is_initial(&self) -> bool {
        self.kind == KeyKind::Name && self.text.chars().count() < self.kind.prefix_chars_min(&self.text)
    }
}

/// The folded letters and digits of a term, and again with its umlauts as digraphs.
fn folded_spellings(typed: &str) -> impl Iterator<Item = String> {
    [typed.to_owned()].into_iter().chain(expand_umlauts(typed)).map(|text| words(&text).concat())
}

/// In a script without spaces, each character is a word.
fn words(text: &str) -> Vec<String> {
    let tokens = Tokens::from_text(text);
    let words = tokens.list().iter().filter(|token| token.kind != Kind::Pair);
    words.map(|token| tokens.text(token).to_owned()).collect()
}
