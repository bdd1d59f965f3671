//! Maps characters to the form in which they are compared.
//!
//! The unit is a cluster: a base character and the marks that follow it. Normalizing one cluster at a time
//! keeps the link between each output character and its place in the original text.

use icu_casemap::{CaseMapper, CaseMapperBorrowed};
use icu_normalizer::{ComposingNormalizerBorrowed, DecomposingNormalizerBorrowed};
use icu_properties::props::{
    ChangesWhenNfkcCasefolded, DefaultIgnorableCodePoint, GeneralCategory, GeneralCategoryGroup, Script,
};
use icu_properties::{CodePointMapDataBorrowed, CodePointSetData, CodePointSetDataBorrowed};

const NFC: ComposingNormalizerBorrowed<'static> = ComposingNormalizerBorrowed::new_nfc();
const NFKD: DecomposingNormalizerBorrowed<'static> = DecomposingNormalizerBorrowed::new_nfkd();
const CASES: CaseMapperBorrowed<'static> = CaseMapper::new();
const CATEGORIES: CodePointMapDataBorrowed<'static, GeneralCategory> = CodePointMapDataBorrowed::new();
const SCRIPTS: CodePointMapDataBorrowed<'static, Script> = CodePointMapDataBorrowed::new();
const CHANGES_WHEN_FOLDED: CodePointSetDataBorrowed<'static> =
    CodePointSetData::new::<ChangesWhenNfkcCasefolded>();
const IGNORABLE: CodePointSetDataBorrowed<'static> = CodePointSetData::new::<DefaultIgnorableCodePoint>();

const TATWEEL: char = '\u{640}';
const ZERO_WIDTH_SPACE: char = '\u{200b}';

/// The role of a folded character in splitting.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Class {
    #[default]
    Separator,
    Letter,
    Digit,
    /// A character of a script that is searched by characters and pairs instead of words.
    Unspaced,
}

/// The folded form and class of an ASCII character.
pub const fn fold_ascii(byte: u8) -> (char, Class) {
    let class = match byte {
        b'a'..=b'z' | b'A'..=b'Z' => Class::Letter,
        b'0'..=b'9' => Class::Digit,
        _ => Class::Separator,
    };
    (byte.to_ascii_lowercase() as char, class)
}

/// Whether a character belongs to the cluster before it.
#[must_use]
pub fn extends_cluster(c: char) -> bool {
    // Hangul vowels and finals, and half-width voicing marks, compose although they are letters.
    let composes = matches!(c, '\u{1160}'..='\u{11ff}' | '\u{d7b0}'..='\u{d7ff}' | '\u{ff9e}' | '\u{ff9f}');
    !c.is_ascii() && (composes || is_mark(c) || is_ignored(c))
}

/// Calls `emit` with each folded character of a cluster.
pub fn fold_cluster(text: &str, mut emit: impl FnMut(char, Class)) {
    let Some(first) = text.chars().next() else { return };
    if text.len() == first.len_utf8() && is_folded(first, text) {
        let (c, class) = classify(first, Class::Separator);
        return emit(c, class);
    }
    let bare = without_accents(&CASES.fold_string(&NFKD.normalize(text)));
    let folded = NFC.normalize(&bare);
    // An expanded sign, as in "Brand™" or "6½", must not change the word before it.
    let is_sign = GeneralCategoryGroup::Symbol.contains(CATEGORIES.get(first))
        || CATEGORIES.get(first) == GeneralCategory::OtherNumber;
    let boundary = (is_sign && folded.chars().nth(1).is_some()).then_some(' ');
    let mut previous = Class::Separator;
    for c in boundary.into_iter().chain(folded.chars()).chain(boundary) {
        let (c, class) = classify(c, previous);
        previous = class;
        emit(c, class);
    }
}

/// The ASCII form of a decimal digit of any script.
#[must_use]
pub fn to_ascii_digit(c: char) -> Option<char> {
    if c.is_ascii() {
        return c.is_ascii_digit().then_some(c);
    }
    // Unicode encodes decimal digits in runs from zero to nine.
    let is_digit = |code: &u32| CATEGORIES.get32(*code) == GeneralCategory::DecimalNumber;
    let run = (0..=u32::from(c)).rev().take_while(is_digit).count();
    char::from_digit(u32::try_from(run.checked_sub(1)? % 10).ok()?, 10)
}

/// Whether normalizing would leave a single character as it is.
fn is_folded(c: char, text: &str) -> bool {
    c != TATWEEL
        && !CHANGES_WHEN_FOLDED.contains(c)
        && !is_mark(c)
        && (keeps_marks(c) || NFKD.is_normalized(text))
}

fn without_accents(decomposed: &str) -> String {
    let mut base_keeps_marks = false;
    let is_kept = |c: &char| {
        if is_mark(*c) {
            return base_keeps_marks || is_unspaced(*c);
        }
        base_keeps_marks = keeps_marks(*c);
        true
    };
    decomposed.chars().filter(|c| !is_ignored(*c)).filter(is_kept).collect()
}

/// A mark takes the class of its base, which is `previous`.
fn classify(c: char, previous: Class) -> (char, Class) {
    if let Some(digit) = to_ascii_digit(c) {
        return (digit, Class::Digit);
    }
    let class = match (is_letter_or_numeral(c), is_mark(c)) {
        (false, false) => Class::Separator,
        _ if is_unspaced(c) => Class::Unspaced,
        (true, _) => Class::Letter,
        (false, true) => previous,
    };
    let base = match c {
        // Russian is often written without these dots. Other Cyrillic marks distinguish letters.
        'ё' => 'е',
        // Unicode has no decomposition for these letters.
        'ı' => 'i',
        'ø' => 'o',
        'ł' => 'l',
        'đ' => 'd',
        'ħ' => 'h',
        other => other,
    };
    (base, class)
}

fn keeps_marks(base: char) -> bool {
    is_letter_or_numeral(base)
        && ![Script::Latin, Script::Greek, Script::Arabic, Script::Hebrew].contains(&SCRIPTS.get(base))
}

fn is_unspaced(c: char) -> bool {
    const UNSPACED: [Script; 9] = [
        Script::Han,
        Script::Hiragana,
        Script::Katakana,
        Script::Bopomofo,
        Script::Hangul,
        Script::Thai,
        Script::Khmer,
        Script::Lao,
        Script::Myanmar,
    ];
    // These two Japanese letters are shared between scripts.
    matches!(c, 'ー' | '〆') || UNSPACED.contains(&SCRIPTS.get(c))
}

/// Decimal digits do not count as numerals.
fn is_letter_or_numeral(c: char) -> bool {
    let category = CATEGORIES.get(c);
    GeneralCategoryGroup::Letter.contains(category)
        || matches!(category, GeneralCategory::LetterNumber | GeneralCategory::OtherNumber)
}

fn is_mark(c: char) -> bool {
    GeneralCategoryGroup::Mark.contains(CATEGORIES.get(c))
}

/// Whether a character neither counts nor splits, such as a soft hyphen or a joiner.
fn is_ignored(c: char) -> bool {
    c == TATWEEL || (c != ZERO_WIDTH_SPACE && IGNORABLE.contains(c))
}
