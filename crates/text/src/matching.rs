//! Compares typed text regardless of case, accents, punctuation, emoji, width and digit script. Flow answers,
//! response search and bot handover words all use it. Never changes text that is stored or shown.

use std::sync::LazyLock;

use icu_normalizer::{ComposingNormalizerBorrowed, DecomposingNormalizerBorrowed};
use icu_properties::props::{GeneralCategory, GeneralCategoryGroup, Script};
use icu_properties::{CodePointMapData, CodePointMapDataBorrowed};

use crate::normalize::fold_name;

const NFC: ComposingNormalizerBorrowed<'static> = ComposingNormalizerBorrowed::new_nfc();
const NFKD: DecomposingNormalizerBorrowed<'static> = DecomposingNormalizerBorrowed::new_nfkd();
const CATEGORY: CodePointMapDataBorrowed<'static, GeneralCategory> = CodePointMapData::new();
const SCRIPT: CodePointMapDataBorrowed<'static, Script> = CodePointMapData::new();

/// A longer answer is prose, not a choice.
const ANSWER_BYTES_MAX: usize = 2048;

/// Phrases that may precede or follow a choice without changing it. None may contain a negation, or be a way
/// to decline such as 結構です.
pub(super) const COURTESIES: &str = "please,pls,thanks,thank you,thx,many thanks,thanks a lot,thank you very much,\
    bitte,danke,danke schön,dankeschön,vielen dank,merci,merci beaucoup,s'il vous plaît,s'il te plaît,svp,\
    gracias,muchas gracias,por favor,grazie,grazie mille,per favore,per piacere,obrigado,obrigada,\
    muito obrigado,muito obrigada,se faz favor,bedankt,graag,dank je,dank u,dank je wel,dank u wel,\
    dankjewel,alstublieft,alsjeblieft,proszę,poproszę,dziękuję,dziękuję bardzo,dzięki,lütfen,teşekkürler,\
    teşekkür ederim,çok teşekkürler,sağ ol,sağ olun,спасибо,пожалуйста,дякую,будь ласка,ευχαριστώ,παρακαλώ,\
    شكرا,شكرا لك,شكرا جزيلا,من فضلك,لو سمحت,رجاء,תודה,בבקשה,जी,धन्यवाद,शुक्रिया,कृपया,\
    谢谢,谢谢你,谢谢您,多谢,謝謝,謝謝你,謝謝您,麻烦了,的,お願いします,おねがいします,お願いいたします,\
    でお願いします,をお願いします,ありがとう,ありがとうございます,ありがとうございました,\
    감사합니다,고맙습니다,감사해요,부탁합니다,부탁드립니다,ครับ,ค่ะ,คะ,ขอบคุณ";
const COURTESIES_PER_ANSWER_MAX: usize = 3;
/// Friendly emoticons whose letters would count as a word.
const EMOTICONS: [&str; 9] = [":D", ":-D", ";D", "=D", ":P", ":p", ":-P", "xD", "XD"];
/// Articles, conjunctions and prepositions that Arabic and Hebrew attach to a word, as search keys.
const SEMITIC_PREFIXES: &str = "ال,و,ب,ل,ف,وال,بال,لل,فال,وب,ول,ولل,وبال,ה,ו,ל,ב,מ,ש,וה,ול,מה,שה";
/// Their endings for case, gender, number and possession.
const SEMITIC_SUFFIXES: &str = "ا,ه,ي,ك,كم,ين,ون,ها,ה,ת,ים,ות";
const NEGATING_EMOJI: &str = "👎❌❎✖✗✘🚫⛔🙅🛑";
/// First words of choices that such an emoji confirms, as search keys.
const NEGATIVE_WORDS: &str =
    "no,not,bad,nein,non,nao,nee,nej,nei,nie,ne,hayir,нет,ні,οχι,لا,לא,नहीं,いいえ,否,不,不是,아니요";

/// Which bytes are ASCII, but no letter or digit.
static IS_SEPARATOR: [bool; 256] = {
    let mut table = [false; 256];
    let mut byte = 0_u8;
    while byte.is_ascii() {
        table[byte as usize] = !byte.is_ascii_alphanumeric();
        byte += 1;
    }
    table
};

/// The words of a text in comparable form, separated by single spaces: `¡ENVÍO nº ２!` becomes `envio no 2`.
#[must_use]
pub fn search_key(text: &str) -> String {
    // This runs for every message, so only the words that need the Unicode tables use them. Some callers
    // add two spaces.
    let mut key = String::with_capacity(text.len() + 2);
    let mut rest = text;
    while !rest.is_empty() {
        let end = rest.bytes().position(|byte| IS_SEPARATOR[usize::from(byte)]).unwrap_or(rest.len());
        let part = &rest[..end];
        rest = rest.get(end + 1..).unwrap_or("");
        let words = if part.is_ascii() { part } else { &MatchKey::new(part).words };
        if !key.is_empty() && !words.is_empty() {
            key.push(' ');
        }
        key.push_str(words);
    }
    key.make_ascii_lowercase();
    key
}

/// Whether a text contains a phrase as whole words. Scripts that are written without spaces match anywhere,
/// and an Arabic or Hebrew word may have an article or an ending attached.
#[must_use]
pub fn contains_phrase(text: &str, phrase: &str) -> bool {
    let wanted = search_key(phrase);
    if wanted.is_empty() {
        // The phrase consists of emoji or punctuation.
        let phrase = fold_name(phrase);
        return !phrase.is_empty() && fold_name(text).contains(&phrase);
    }
    let text = search_key(text);
    text.match_indices(&wanted).any(|(at, _)| is_whole_phrase(&text, at, &wanted))
}

/// Whether the phrase that starts at byte `at` of a search key is not part of a longer word.
pub(super) fn is_whole_phrase(text: &str, at: usize, wanted: &str) -> bool {
    let is_boundary = |outer: Option<char>, inner: Option<char>| {
        outer.is_none_or(|c| c == ' ' || is_unspaced(c)) || inner.is_some_and(is_unspaced)
    };
    let is_affix = |affixes: &str, part: Option<&str>| affixes.split(',').any(|affix| Some(affix) == part);
    let before = &text[..at];
    let after = &text[at + wanted.len()..];
    // An affix has a few letters, so the search for it need not cross a long word.
    let start = before.char_indices().rev().nth(5).map_or(0, |(start, _)| start);
    let end = after.char_indices().nth(5).map_or(after.len(), |(end, _)| end);
    (is_boundary(before.chars().next_back(), wanted.chars().next())
        || is_affix(SEMITIC_PREFIXES, before[start..].rsplit(' ').next()))
        && (is_boundary(after.chars().next(), wanted.chars().next_back())
            || is_affix(SEMITIC_SUFFIXES, after[..end].split(' ').next()))
}

/// The result of comparing an answer with a list of choices.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Match {
    /// The index of the only choice that fits.
    One(usize),
    Ambiguous,
    None,
}

/// Finds the choice that an answer names. The whole answer must be the choice, apart from a "please" or
/// "thanks": a choice inside a sentence could be negated. Accents, units and emoji count only where they
/// tell choices apart.
#[must_use]
pub fn match_choice(answer: &str, choices: &[&str]) -> Match {
    if answer.len() > ANSWER_BYTES_MAX {
        return Match::None;
    }
    let literal = fold_name(answer);
    let mut found: Vec<usize> = (0..choices.len()).filter(|at| fold_name(choices[*at]) == literal).collect();
    if found.is_empty() {
        let answer = without_emoticon(answer);
        let answer = MatchKey::new(answer);
        let keys = choices.iter().map(|choice| MatchKey::new(choice)).collect();
        found = closest_choices(&answer, keys);
    }
    match found.as_slice() {
        [] => Match::None,
        [only] => Match::One(*only),
        _ => Match::Ambiguous,
    }
}

fn closest_choices(answer: &MatchKey, choices: Vec<MatchKey>) -> Vec<usize> {
    let named = |words: &str| -> Vec<usize> {
        let words = without_spaces(words);
        (0..choices.len()).filter(|at| choices[*at].is_named_by(&words, answer)).collect()
    };
    let mut found = named(&answer.words);
    let mut rests = vec![answer.words.as_str()];
    for _ in 0..COURTESIES_PER_ANSWER_MAX {
        if !found.is_empty() {
            break;
        }
        rests = rests.into_iter().flat_map(without_courtesy).collect();
        found = rests.iter().flat_map(|rest| named(rest)).collect();
        found.sort_unstable();
        found.dedup();
    }
    let details: [fn(&MatchKey) -> &str; 4] =
        [|key| &key.words, |key| &key.spelling, |key| &key.units, |key| &key.emoji];
    for detail in details {
        let is_same = |at: &usize| detail(&choices[*at]) == detail(answer);
        if found.iter().any(is_same) {
            found.retain(is_same);
        }
    }
    found
}

/// Each way to remove one courtesy from the start or the end.
fn without_courtesy(words: &str) -> Vec<&str> {
    static KEYS: LazyLock<Vec<String>> = LazyLock::new(|| COURTESIES.split(',').map(search_key).collect());
    let mut rests = Vec::new();
    for phrase in KEYS.iter().map(String::as_str) {
        let before = words.strip_suffix(phrase);
        let before = before.filter(|rest| rest.ends_with(' ') || phrase.starts_with(is_unspaced));
        let after = words.strip_prefix(phrase).filter(|rest| rest.starts_with(' '));
        rests.extend(before.into_iter().chain(after).map(str::trim).filter(|rest| !rest.is_empty()));
    }
    rests
}

fn without_emoticon(answer: &str) -> &str {
    match answer.trim_end().rsplit_once(' ') {
        Some((rest, last)) if EMOTICONS.contains(&last) => rest,
        _ => answer,
    }
}

/// Removes spaces, so that `call back` equals `callback`. Those between digits stay: `1 2` is not `12`.
fn without_spaces(words: &str) -> String {
    let mut joined = String::with_capacity(words.len());
    for word in words.split(' ') {
        if joined.ends_with(|c: char| c.is_ascii_digit()) && word.starts_with(|c: char| c.is_ascii_digit()) {
            joined.push(' ');
        }
        joined.push_str(word);
    }
    joined
}

/// A text, split into the parts that matching treats differently.
#[derive(Default)]
struct MatchKey {
    /// Lowercase words without accents.
    words: String,
    /// The letters with their accents, decomposed.
    spelling: String,
    /// Characters that change what a number or word means, as in `-1`, `<18` and `C++`.
    signs: String,
    /// Currency and percent signs.
    units: String,
    /// Emoji and other pictures, without skin tones.
    emoji: String,
}

impl MatchKey {
    fn new(text: &str) -> Self {
        let mut key = Self::default();
        let mut gap = String::new();
        for c in NFKD.normalize(text).chars().flat_map(char::to_lowercase) {
            match classify(c) {
                CharClass::Ignored => {}
                CharClass::Accent => key.spelling.push(c),
                CharClass::Letter(letter) => {
                    key.push_gap(&gap, letter);
                    gap.clear();
                    key.spelling.push(letter);
                    push_base_letter(&mut key.words, letter);
                }
                CharClass::Other => {
                    key.record_symbol(c, gap.is_empty());
                    gap.push(c);
                }
            }
        }
        if !key.words.contains(|c: char| c.is_ascii_digit()) {
            // Without a number these are quotation marks or parts of an emoticon.
            key.signs.retain(|sign| !matches!(sign, '<' | '>'));
        }
        if !key.words.is_ascii() {
            key.words = NFC.normalize(&key.words).into_owned();
        }
        key
    }

    /// Handles the characters between the previous letter and `next`.
    fn push_gap(&mut self, gap: &str, next: char) {
        if self.words.is_empty() {
            if next.is_ascii_digit() && gap.ends_with(['-', '−', '–']) {
                self.signs.push('-');
            }
        } else if !gap.is_empty() {
            let is_in_number = next.is_ascii_digit() && self.words.ends_with(|c: char| c.is_ascii_digit());
            if is_in_number && matches!(gap, "." | "," | "٫") {
                self.signs.push('.');
            }
            self.words.push(' ');
        }
    }

    fn record_symbol(&mut self, c: char, follows_letter: bool) {
        match (c, CATEGORY.get(c)) {
            // U+0338 is the stroke of a decomposed `≠`.
            ('+' | '<' | '>' | '≤' | '≥' | '¬' | '\u{338}', _) => self.signs.push(c),
            ('#', _) if follows_letter && !self.words.is_empty() => self.signs.push(c),
            ('%' | '٪', _) => self.units.push('%'),
            (_, GeneralCategory::CurrencySymbol) => self.units.push(c),
            (_, GeneralCategory::OtherSymbol) => self.emoji.push(c),
            _ => {}
        }
    }

    /// Whether an answer with these compacted words can mean this choice.
    fn is_named_by(&self, words: &str, answer: &Self) -> bool {
        if words.is_empty() {
            return !answer.emoji.is_empty() && answer.emoji == self.emoji;
        }
        let has_words = without_spaces(&self.words) == words || self.transliterated() == words;
        let has_units = self.units == answer.units || self.units.is_empty() || answer.units.is_empty();
        let is_negative = NEGATIVE_WORDS.split(',').any(|word| self.words.split(' ').next() == Some(word));
        let is_negated = answer.emoji.chars().any(|c| NEGATING_EMOJI.contains(c) && !self.emoji.contains(c));
        has_words && has_units && self.signs == answer.signs && (is_negative || !is_negated)
    }

    /// The spelling on a keyboard without German and Nordic letters: `zurueck` for `zurück`.
    fn transliterated(&self) -> String {
        if !self.spelling.contains(['\u{308}', '\u{30a}', 'ø']) {
            return without_spaces(&self.words);
        }
        search_key(&self.spelling.replace('\u{308}', "e").replace('\u{30a}', "a").replace('ø', "oe"))
    }
}

enum CharClass {
    /// Invisible or purely decorative.
    Ignored,
    /// A mark that people often omit. Vowel signs, tone marks and voicing marks of Asian scripts are letters.
    Accent,
    /// A letter, or a digit as ASCII.
    Letter(char),
    /// A space, punctuation or a symbol.
    Other,
}

fn classify(c: char) -> CharClass {
    match c {
        'a'..='z' | '0'..='9' => CharClass::Letter(c),
        '\0'..='\u{7f}' | '\u{338}' | 'ʼ' | '\u{200b}' => CharClass::Other,
        // The Arabic tatweel, variation selectors and the keycap.
        '\u{640}' | '\u{fe00}'..='\u{fe0f}' | '\u{20e3}' => CharClass::Ignored,
        'ς' => CharClass::Letter('σ'),
        _ => match CATEGORY.get(c) {
            GeneralCategory::Format => CharClass::Ignored,
            GeneralCategory::DecimalNumber => CharClass::Letter(to_ascii_digit(c)),
            GeneralCategory::NonspacingMark if is_accent(c) => CharClass::Accent,
            category if GeneralCategoryGroup::Mark.contains(category) || c.is_alphanumeric() => {
                CharClass::Letter(c)
            }
            _ => CharClass::Other,
        },
    }
}

/// The marks of Latin, Greek, Cyrillic, Hebrew, Arabic and Syriac, and the Devanagari nukta.
const fn is_accent(mark: char) -> bool {
    matches!(mark, '\u{300}'..='\u{74f}' | '\u{8d3}'..='\u{8ff}' | '\u{93c}' | '\u{1ab0}'..='\u{1dff}')
}

/// Unicode encodes each set of decimal digits as a run from 0 to 9.
fn to_ascii_digit(digit: char) -> char {
    let is_digit = |code: &u32| CATEGORY.get32(*code) == GeneralCategory::DecimalNumber;
    let value = (0..u32::from(digit)).rev().take_while(is_digit).count() % 10;
    char::from(b"0123456789"[value])
}

/// Appends a letter, replacing variants that Unicode does not decompose.
fn push_base_letter(words: &mut String, letter: char) {
    let base = match letter {
        'ß' => return words.push_str("ss"),
        'æ' => return words.push_str("ae"),
        'œ' => return words.push_str("oe"),
        'þ' => return words.push_str("th"),
        'ı' => 'i',
        'ø' => 'o',
        'ł' => 'l',
        'đ' | 'ð' => 'd',
        'ħ' => 'h',
        'ٱ' => 'ا',
        'ة' => 'ه',
        'ى' | 'ی' => 'ي',
        'ک' => 'ك',
        'ँ' => 'ं',
        // Katakana to hiragana.
        'ァ'..='ヶ' => char::from_u32(u32::from(letter) - 0x60).unwrap_or(letter),
        _ => letter,
    };
    words.push(base);
}

/// Whether a character belongs to a script without spaces between words, or with attached particles.
pub(super) fn is_unspaced(c: char) -> bool {
    let unspaced = [
        Script::Han,
        Script::Hiragana,
        Script::Katakana,
        Script::Hangul,
        Script::Thai,
        Script::Lao,
        Script::Khmer,
    ];
    c == 'ー' || SCRIPT.get(c) == Script::Myanmar || unspaced.contains(&SCRIPT.get(c))
}

#[cfg(test)]
mod tests {
    use super::*;

    proptest::proptest! {
        #[test]
        fn a_search_key_has_the_words_of_the_whole_text(text in r"([\x00-\x7f]|\pM|[äİẞΣ½\xa0\xad]|\PC){0,40}") {
            proptest::prop_assert_eq!(search_key(&text), MatchKey::new(&text).words);
        }
    }
}
