//! Classifies the messages of external bots, whose APIs do not report whether they have answered.

use std::sync::LazyLock;

use regex::Regex;

use crate::courtesy::{has_question_mark, is_goodbye_to, is_greeting};
use crate::cues::{any_phrase_regex, asks_to_wait, padded_key};

/// Apologies, admissions, requests for input, text menus, introductions and referrals to staff.
const EVASIONS: &str = "sorry,apologies,apologize,afraid,unfortunately,oops,hmm,understand,understood,not sure,\
    unsure,unable,not able,i can't,i cannot,i can not,i can only,i don't,i do not,i didn't,i did not,i couldn't,\
    could not find,i have no,i'm not,i am not,i missed,no idea,no answer,no results,no match,no information,\
    not found,nothing found,found nothing,beyond,still learning,trouble,went wrong,try again,try asking,rephrase,\
    reword,other words,another way,differently,one more time,more detail,more specific,clarify,elaborate,\
    describe,tell me,tell us,give me,send me,i need,i'll need,please provide,please enter,please send,\
    please share,please specify,please give,please type,please state,please confirm,please choose,please select,\
    please pick,choose one,choose a topic,select one,pick one,an option,reply with,type 1,press 1,menu,ask me,\
    i can help,assistant,welcome to,an agent will,a colleague,team will,transfer you,connect you,\
    entschuldigung,leider,tut mir leid,verstanden,verstehe,weiß ich nicht,formulieren,beschreiben,genauer,\
    bitte wählen,bitte geben,nennen sie,désolé,désolée,malheureusement,pas compris,je ne,reformuler,préciser,\
    décrire,veuillez indiquer,veuillez choisir,lo siento,perdón,disculpa,entiendo,entendido,entendí,no puedo,\
    reformular,describa,indique,elija,dispiace,scusa,purtroppo,capito,non posso,riformulare,descrivi,scegli,\
    desculpe,infelizmente,não consigo,descreva,escolha,helaas,begrijp,begrepen,beschrijf,kies,przepraszam,\
    niestety,rozumiem,opisz,wybierz,üzgünüm,maalesef,anlamadım,anlayamadım,seçin,عذرا,آسف,أفهم,اختر,抱歉,对不起,\
    不明白,无法,请描述,请提供,请选择,すみません,申し訳,わかりません,分かりません,もう一度,教えてください,選択してください";

/// The questions that may follow an answer. Any other one asks for something that the answer needs.
const FOLLOW_UP_QUESTIONS: &str = "anything else,what else,other questions,more questions,further questions,that help,\
    this help,helpful,answer your question,noch etwas,sonst noch,weitere fragen,geholfen,hilfreich,autre chose,\
    autres questions,algo más,otra pregunta,qualcos'altro,altre domande,mais alguma,algo mais,nog iets,\
    coś jeszcze,czymś jeszcze,başka bir,شيء آخر,还有其他,还有什么,他に";

static ANY_EVASION: LazyLock<Regex> = LazyLock::new(|| any_phrase_regex(EVASIONS));
static ANY_FOLLOW_UP: LazyLock<Regex> = LazyLock::new(|| any_phrase_regex(FOLLOW_UP_QUESTIONS));

/// Whether a message asks for a particular value, such as "Which city?", unlike a fallback.
pub fn is_prompt(text: &str) -> bool {
    has_question_mark(text) && !ANY_EVASION.is_match(&padded_key(text))
}

/// What a message does. A message of several sentences has the highest of their values.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum BotReply {
    /// A greeting, a courtesy, or a question such as "Anything else?".
    Filler,
    Answer,
    /// The answer is still to come.
    Promise,
    /// A fallback, a menu or a request for detail.
    NonAnswer,
}

impl BotReply {
    /// `names` are those of the participants. `has_choices` says whether the message has buttons or a form.
    pub fn classify(text: &str, has_choices: bool, names: &[&str]) -> Self {
        let key = padded_key(text);
        if ANY_EVASION.is_match(&key) || has_choices && !ANY_FOLLOW_UP.is_match(&key) {
            return Self::NonAnswer;
        }
        // The punctuation of a URL neither ends a sentence nor asks anything.
        let words = text.split_whitespace().map(|word| if word.contains("://") { "URL." } else { word });
        let text = words.collect::<Vec<_>>().join(" ");
        let sentences = text.split_inclusive(['.', '!', '?', '。', '！', '？', '؟']);
        sentences.map(|sentence| Self::of_sentence(sentence, names)).max().unwrap_or(Self::Filler)
    }

    fn of_sentence(text: &str, names: &[&str]) -> Self {
        let names = || names.iter().copied();
        // An introduction counts only beside a greeting, which may be a sentence of its own.
        let greeting = format!("hello {text}");
        if has_question_mark(text) {
            if ANY_FOLLOW_UP.is_match(&padded_key(text)) { Self::Filler } else { Self::NonAnswer }
        } else if asks_to_wait(text) {
            Self::Promise
        } else if is_greeting(&greeting, names()) || is_goodbye_to(text, names()) {
            Self::Filler
        } else {
            Self::Answer
        }
    }
}
