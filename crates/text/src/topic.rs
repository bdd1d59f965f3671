//! Compares what a customer's messages are about, without keeping their text.

use std::collections::HashSet;
use std::sync::LazyLock;

use crate::matching::{is_unspaced, search_key};

/// Words that name no subject: those of vague openers and confirmations, and function words.
const FILLERS: &str = "a an the i m d s ve we me my our you your it its this that there is are am was be do does \
    did have has got can could would will may to of for with about on in and or so how what which where when \
    please pls hi hello hey dear good morning afternoon evening need want like ask help assistance support \
    question questions query problem issue quick small some something another one more just anyone anybody \
    someone here yes yep yeah no ok okay thanks thank great perfect helped helps solved \
    hallo guten tag ich habe hab hätte brauche ein eine kurze frage hilfe helfen bitte können sie mir mein meine \
    der die das ist wie wo kann und ja nein danke bonjour j ai je un une le la besoin aide aider oui merci \
    hola tengo una pregunta consulta necesito ayuda por favor sí gracias ciao ho domanda bisogno di aiuto \
    olá tenho uma pergunta dúvida preciso de ajuda sim ik heb een vraag hulp nodig mam pytanie potrzebuję pomoc \
    pomocy tak merhaba bir sorum var yardım evet مرحبا عندي لدي سؤال أحتاج مساعدة نعم \
    你好 我有一个问题 请帮助 是的 質問があります はい";
/// The characters of a word that are compared, so that its ending does not matter.
const STEM_CHARS: usize = 5;
/// The last characters of a number that are compared. More could reveal a short secret.
const NUMBER_SUFFIX_CHARS: usize = 2;
/// With more bits set, the filter would match unrelated topics by chance.
const FILTER_BITS_SET_MAX: u32 = 32;
/// A longer text would fill the filter anyway, and reading it would slow down every replay of its journal.
const TEXT_BYTES_MAX: usize = 1024;
const NAME_WORDS_MAX: usize = 3;

/// The topic of a text whose words are unknown. No text counts as restating this topic.
pub const UNKNOWN_TOPIC: u128 = u128::MAX;

static FILLER_KEYS: LazyLock<HashSet<String>> =
    LazyLock::new(|| words(&search_key(FILLERS)).into_iter().map(str::to_owned).collect());

/// Splits a search key. In a script without spaces, each character counts as a word.
fn words(key: &str) -> Vec<&str> {
    let spaced = key.split_ascii_whitespace();
    if key.is_ascii() {
        return spaced.collect();
    }
    spaced.flat_map(|word| word.split_inclusive(is_unspaced)).collect()
}

fn key_without_emails(text: &str) -> String {
    if text.is_ascii() && !text.contains('@') {
        return search_key(text);
    }
    let is_address = |part: &str| part.contains('@') && part.is_ascii();
    text.split_whitespace().filter(|part| !is_address(part)).map(search_key).collect::<Vec<_>>().join(" ")
}

/// The significant words of a key, which exclude numbers.
fn significant_words(key: &str) -> impl Iterator<Item = &str> {
    words(key).into_iter().filter(|word| !has_digit(word) && !FILLER_KEYS.contains(*word))
}

fn has_digit(text: &str) -> bool {
    if text.is_ascii() {
        text.bytes().any(|byte| byte.is_ascii_digit())
    } else {
        text.contains(char::is_numeric)
    }
}

/// Two bits, chosen by the FNV-1a hash.
fn filter_bits(chars: impl Iterator<Item = char>) -> u128 {
    let hash = chars.fold(0x811c_9dc5_u32, |hash, c| (hash ^ u32::from(c)).wrapping_mul(0x0100_0193));
    (1_u128 << (hash % 127)) | (1_u128 << (hash / 127 % 127))
}

fn stem_bits(word: &str) -> u128 {
    filter_bits(word.trim_end_matches('s').chars().take(STEM_CHARS))
}

/// A Bloom filter of the significant words. It is 0 for a vague opener, a bare number or an address.
pub fn bloom_filter(text: &str) -> u128 {
    if text.len() > TEXT_BYTES_MAX { UNKNOWN_TOPIC } else { analyze(text).0 }
}

/// The results of [`bloom_filter`] and [`is_field_value`], from one pass over the text.
pub fn analyze(text: &str) -> (u128, bool) {
    let (mut stems, mut endings, mut word_count) = (0, 0, 0);
    for word in words(&key_without_emails(text)) {
        if has_digit(word) {
            endings |= filter_bits(word.chars().rev().take(NUMBER_SUFFIX_CHARS));
        } else if !FILLER_KEYS.contains(word) {
            stems |= stem_bits(word);
            word_count += 1;
        }
    }
    let is_name = |word: &&str| word.starts_with(char::is_uppercase) && word.contains(char::is_lowercase);
    let mut others = text.split_whitespace().filter(|word| !is_name(word));
    let is_detail = word_count <= 1
        || word_count <= NAME_WORDS_MAX
            && others.all(|word| significant_words(&key_without_emails(word)).next().is_none());
    let topic = if stems == 0 { 0 } else { stems | endings };
    (if text.len() > TEXT_BYTES_MAX { UNKNOWN_TOPIC } else { topic }, is_detail)
}

/// Whether `later` has every significant word of `earlier`.
pub const fn restates(later: u128, earlier: u128) -> bool {
    later == earlier && later != UNKNOWN_TOPIC
        || earlier & !later == 0 && later.count_ones() <= FILTER_BITS_SET_MAX
}

/// Whether a reply states a figure or a link, or has a significant word of the `request`.
pub fn is_relevant_reply(reply: &str, request: u128) -> bool {
    let is_shared = |word: &str| stem_bits(word) & !request == 0;
    reply.len() > TEXT_BYTES_MAX
        || reply.contains("://")
        || has_digit(reply)
        || request != UNKNOWN_TOPIC && significant_words(&key_without_emails(reply)).any(is_shared)
}

/// Whether a text could be the value of a field: a name, or one word with any numbers.
pub fn is_field_value(text: &str) -> bool {
    analyze(text).1
}
