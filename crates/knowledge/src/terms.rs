//! The terms under which a text is indexed and searched. They do not depend on its language, which is often
//! unknown.

use std::collections::HashSet;
use std::sync::LazyLock;

use holdfast_tokens::{Kind, Tokens};

/// The characters that the forms of a word usually share.
const STEM_CHARS: usize = 5;

/// Folded as tokens are. A word that has a meaning of its own in another of these languages is omitted.
const STOP_WORDS: [&str; 9] = [
    "a about am an and any are as at be been but by can could d did do does for from had has have hello hey hi \
     how i if in is it its ll m me my of on or our please re s should so t thank thanks that the their them \
     there these they this to us ve was we were what when where which who why will with would you your",
    "auf bei bitte danke das dem den der des die ein eine einem einen einer es gibt habe haben hallo ich ihr \
     ihre im ist kann konnen mein meine meinem meinen meiner mich mir mit mochte oder sie sind und von wann \
     warum welche wie wir wird wo zu",
    "au avec bonjour ce de du en est et il j je l la le les ma merci mes mon nous ou peux pour pourquoi puis qu \
     quand que quel quelle sont un une votre vous",
    "al como con cual cuando del donde el esta gracias hola las lo los mi mis para por puedo quiero se su una y",
    "che ciao della di e gli grazie ho mia mio posso quando sono vorrei",
    "da eu meu minha o ola onde os qual quero um uma",
    "een heb het hoe ik jullie kan mijn voor waar wanneer wat wil zijn",
    "chce czy gdzie jak jest kiedy moge moj moja moje na prosze w z",
    "benim bir bu icin ile lutfen merhaba nasil nerede",
];

/// Whether a term says nothing about the subject of a question.
pub(crate) fn is_stop_word(term: &str) -> bool {
    static ALL: LazyLock<HashSet<&str>> =
        LazyLock::new(|| STOP_WORDS.iter().flat_map(|list| list.split(' ')).collect());
    ALL.contains(term)
}

/// Each word and its stem, separated by spaces. So another form of a word matches, but counts half as much.
pub(crate) fn terms(text: &str) -> String {
    let (tokens, mut terms) = (Tokens::of(text), String::new());
    for token in tokens.list() {
        let word = tokens.text(token);
        terms.extend([word, " "]);
        if token.kind == Kind::Word && !is_stop_word(word) {
            terms.extend([stem(word), "* "]);
        }
    }
    terms
}

fn stem(word: &str) -> &str {
    let singular = word.strip_suffix('s').filter(|rest| rest.len() > 2 && !rest.ends_with(['s', 'u']));
    let word = singular.unwrap_or(word);
    let end = word.char_indices().nth(STEM_CHARS).filter(|(_, c)| !c.is_ascii_digit());
    end.map_or(word, |(at, _)| &word[..at])
}
