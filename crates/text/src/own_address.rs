//! Decides whether the email address in a message is the customer's own. In doubt it is not, because its owner
//! receives the replies and a link into the conversation.

use std::sync::LazyLock;

use crate::courtesy::{Vocabulary, consists_of, vocabulary};
use crate::cues::{contains_any, padded_keys};
use crate::email::{find_address, is_typo_of};
use crate::matching::{COURTESIES, search_key};

const SEARCHED_BYTES_MAX: usize = 400;

const OWN_ADDRESSES: &str = "my email,my e-mail,my mail,my address,email me,mail me,reach me,contact me,\
    write to me,reply to,meine e-mail,meine email,meine mail,meine adresse,erreichen mich,mon adresse,mon e-mail,\
    mon email,mon mail,mon courriel,mi correo,mi email,mia email,mia mail,mio indirizzo,meu e-mail,meu email,\
    mijn e-mail,mijn email,mijn e-mailadres,mijn emailadres,mój e-mail,mój adres,adresim,بريدي,我的邮箱";

const CORRECTIONS: &str = "sorry,oops,typo,i mean,i meant,correct,correction,actually,instead,should be,\
    entschuldigung,tippfehler,richtig,korrektur,ich meinte,pardon,désolé,désolée,plutôt,perdón,correcto,scusa,\
    scusi,desculpe,ik bedoel,przepraszam,عفوا,抱歉,不好意思,すみません";

/// Words around an address that say nothing else.
const FILLERS: &str = "it,it's,its,that,that's,is,here,here's,the,my,mine,email,e-mail,mail,mailto,address,at,on,\
    use,you can,yes,sure,ok,okay,hi,hello,ja,klar,gerne,hallo,es,das,die,hier,ist,lautet,adresse,mailadresse,meine,\
    sie,unter,oui,c'est,est,voici,courriel,sí,correo,electrónico,è,la,il,ecco,sim,o,het,adres,tak,to jest,\
    mój e-mail to,mój adres to,evet,e-posta,نعم,هو,الإلكتروني,是,邮箱,地址,はい,私の,メール,アドレス,は,です";

const SAVED_ADDRESS_PLACEHOLDER: &str = "savedaddress";
/// Phrases that reject the saved address by name.
const REJECTIONS: &str = "not savedaddress,not to savedaddress,instead of savedaddress,nicht savedaddress,\
    nicht an savedaddress,statt savedaddress,anstatt savedaddress,pas savedaddress,niet savedaddress";
/// These may describe either address, so one of [`REPLACEMENTS`] must follow.
const MISTAKE_WORDS: &str = "wrong,incorrect,mistyped,mistake,falsch,falsche,vertippt,verschrieben";
const REPLACEMENTS: &str =
    "correct,right,please use,should be,i meant,richtig,richtige,korrekt,korrekte,ich meinte";
const CONNECTIVES: &str = "but,one,was,i,sondern,war,ich,habe,mich,an,mais,maar,savedaddress is wrong,\
    savedaddress was wrong,savedaddress ist falsch,savedaddress war falsch";
/// These question the saved address even in a message without an address.
const WRONG_ADDRESS_PHRASES: &str =
    "wrong email,wrong e-mail,email is wrong,email address is wrong,falsche e-mail,falsche email";

static REJECTION_KEYS: LazyLock<Vec<String>> = LazyLock::new(|| padded_keys(REJECTIONS));
static MISTAKE_KEYS: LazyLock<Vec<String>> = LazyLock::new(|| padded_keys(MISTAKE_WORDS));
static REPLACEMENT_KEYS: LazyLock<Vec<String>> = LazyLock::new(|| padded_keys(REPLACEMENTS));
static DOUBT_KEYS: LazyLock<Vec<String>> = LazyLock::new(|| padded_keys(WRONG_ADDRESS_PHRASES));
static CORRECTION_VOCABULARY: LazyLock<Vocabulary> = LazyLock::new(|| {
    let lists = [
        OWN_ADDRESSES,
        CORRECTIONS,
        FILLERS,
        COURTESIES,
        REJECTIONS,
        MISTAKE_WORDS,
        REPLACEMENTS,
        CONNECTIVES,
    ];
    vocabulary(&lists.join(","))
});
static OWN_KEYS: LazyLock<Vec<String>> = LazyLock::new(|| padded_keys(OWN_ADDRESSES));
static CORRECTION_KEYS: LazyLock<Vec<String>> = LazyLock::new(|| padded_keys(CORRECTIONS));
static NEUTRAL_VOCABULARY: LazyLock<Vocabulary> =
    LazyLock::new(|| vocabulary(&[OWN_ADDRESSES, CORRECTIONS, FILLERS, COURTESIES].join(",")));

/// The only address in a message, and the text on both sides of it.
pub struct Mention<'a> {
    pub address: String,
    before: &'a str,
    after: &'a str,
}

impl<'a> Mention<'a> {
    /// Finds the email address in a message.
    pub fn find(text: &'a str) -> Option<Self> {
        if text.len() > SEARCHED_BYTES_MAX {
            return None;
        }
        let word = text.split_whitespace().find(|word| word.contains(['@', '＠']))?;
        let address = find_address(text)?;
        // Normalization may have changed the address.
        let (before, after) = text.split_once(address.as_str()).or_else(|| text.split_once(word))?;
        Some(Self { address, before, after })
    }

    /// Whether the message says nothing else, as in `It is cora@example.com`.
    pub fn is_alone(&self) -> bool {
        is_neutral(self.before) && is_neutral(self.after)
    }

    /// Whether the address is alone, or directly follows words such as `my email is`.
    pub fn is_own(&self) -> bool {
        let before = format!(" {} ", search_key(self.before));
        let mut gaps = OWN_KEYS.iter().filter_map(|key| before.rsplit_once(key.as_str()));
        self.is_alone() || gaps.any(|(_, gap)| is_neutral(gap))
    }

    /// Whether the message replaces the `known` address: it says so, or fixes a typo.
    fn corrects(&self, known: &str) -> bool {
        let has_cue = |text: &str| contains_any(text, &CORRECTION_KEYS) || contains_any(text, &OWN_KEYS);
        self.address != known
            && self.is_alone()
            && (has_cue(self.before) || has_cue(self.after) || is_similar(&self.address, known))
    }

    /// Whether the message only rejects the saved address and gives this one.
    fn replaces_saved(&self) -> bool {
        let sides = [self.before, self.after];
        let before = format!(" {} ", search_key(self.before));
        let last = |cues: &[String]| cues.iter().filter_map(|cue| before.rfind(cue.as_str())).max();
        let mistake = last(&MISTAKE_KEYS);
        let replacement = last(&REPLACEMENT_KEYS);
        let is_rejected = sides.iter().any(|side| contains_any(side, &REJECTION_KEYS));
        sides.iter().all(|side| consists_of(&CORRECTION_VOCABULARY, side, []))
            && !contains_any(self.after, &MISTAKE_KEYS)
            && (replacement > mistake || is_rejected && mistake.is_none())
    }
}

/// What a message says about the saved address.
pub enum Correction {
    Clear(String),
    Unclear,
}

impl Correction {
    /// Finds a correction of the `saved` address in a message.
    pub fn find(text: &str, saved: &str) -> Option<Self> {
        if text.len() > SEARCHED_BYTES_MAX {
            return None;
        }
        let is_saved =
            |word: &str| word.trim_matches(|c: char| !c.is_alphanumeric()).eq_ignore_ascii_case(saved);
        let words: Vec<&str> = text
            .split_whitespace()
            .map(|word| if is_saved(word) { SAVED_ADDRESS_PLACEHOLDER } else { word })
            .collect();
        let rest = words.join(" ");
        let has = |cues: &[String]| contains_any(&rest, cues);
        let names_saved = words.contains(&SAVED_ADDRESS_PLACEHOLDER);
        let names_other = rest.contains(['@', '＠']);
        let is_doubted = has(&DOUBT_KEYS)
            || has(&REJECTION_KEYS)
            || (names_saved || names_other) && has(&MISTAKE_KEYS)
            || names_other && (names_saved || has(&CORRECTION_KEYS) || has(&OWN_KEYS));
        match Mention::find(&rest) {
            Some(mention) if mention.corrects(saved) || mention.replaces_saved() => {
                Some(Self::Clear(mention.address))
            }
            Some(mention) if is_similar(&mention.address, saved) => Some(Self::Unclear),
            Some(_) | None => is_doubted.then_some(Self::Unclear),
        }
    }
}

fn is_neutral(text: &str) -> bool {
    consists_of(&NEUTRAL_VOCABULARY, text, [])
}

fn is_similar(one: &str, other: &str) -> bool {
    let one = one.to_lowercase();
    let other = other.to_lowercase();
    one.split('@').next() == other.split('@').next() || is_typo_of(&one, &other)
}
