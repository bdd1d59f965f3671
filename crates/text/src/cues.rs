//! Recognizes requests, promises and thanks by typical phrases in the widget's languages.

use std::sync::LazyLock;

use regex::Regex;

use crate::matching::{is_unspaced, search_key};

const SEARCHED_BYTES_MAX: usize = 400;

const REQUESTS: &str = "please,pls,i need,we need,i want,i also,i still,i would like,i'd like,can you,could you,\
    can i,how do i,where is,where's,when will,call me,contact me,email me,send me,help me,get back to me,refund,\
    cancel,money back,my order,my other,my account,my address,one more thing,not arrived,never arrived,\
    not received,never received,not working,doesn't work,does not work,still not,not solved,not resolved,\
    bitte,ich brauche,ich möchte,können sie,rückruf,stornieren,erstattung,noch nicht,s'il vous plaît,svp,\
    j'ai besoin,je voudrais,pouvez-vous,rappelez,annuler,remboursement,toujours pas,por favor,necesito,quiero,\
    cancelar,reembolso,per favore,ho bisogno,vorrei,annullare,rimborso,preciso de,quero,ik wil,kunt u,annuleren,\
    proszę,potrzebuję,chcę,lütfen,istiyorum,iade,من فضلك,أريد,أحتاج,请,退款,取消,我需要,ください,返金,キャンセル";

const PROMISES: &str = "one moment,a moment,moment please,one minute,just a minute,give me a,one second,\
    just a second,one sec,a sec,hold on,hang on,please hold,please wait,bear with me,let me check,let me look,\
    let me see,let me ask,let me find,let me have a look,let me take a look,i'll check,i will check,i'll look,\
    i will look,i'll ask,i will ask,i'll find out,i will find out,i'm checking,i am checking,checking now,\
    looking into,look into,right back,right with you,\
    einen moment,moment bitte,kleinen moment,augenblick,ich prüfe,ich schaue,\
    un instant,un moment,je vérifie,je regarde,je reviens,patienter,un momento,un segundo,voy a revisar,\
    voy a comprobar,déjeme,un attimo,verifico,um momento,um instante,vou verificar,aguarde,een moment,momentje,\
    ogenblik,ik kijk,chwileczkę,proszę czekać,sprawdzę,sprawdzam,bir dakika,bir saniye,kontrol ediyorum,لحظة,\
    سأتحقق,稍等,稍候,お待ちください,確認します,確認いたします";

const LATER_REPLY_PROMISES: &str =
    "get back to you,come back to you,i'll let you know,i will let you know,melde mich";

const CONTACT_PROMISES: &str = "will call,we'll call,call you back,will contact,we'll contact,be contacted,\
    be in touch,will get in touch,we'll get in touch,will reach out,we'll reach out,will reply,we'll reply,\
    will respond,we'll respond,will email you,we'll email you,will follow up,we'll follow up,hear from us,\
    melden uns,meldet sich,wir rufen,rappellerons,contacterons,recontacterons,répondrons,llamaremos,\
    contactaremos,responderemos,pondremos en contacto,richiameremo,contatteremo,ricontatteremo,risponderemo,\
    ligaremos,entraremos em contato,we bellen,nemen contact,oddzwonimy,skontaktujemy,arayacağız,\
    iletişime geçeceğiz,سنتصل,سنتواصل,会联系您,与您联系,ご連絡いたします,折り返し";

const THANKS: &str = "thanks,thank,thankyou,thx,ty,cheers,perfect,great,helpful,helped,helps,worked,works,solved,\
    danke,dank,dankeschön,perfekt,merci,parfait,gracias,perfecto,grazie,perfetto,obrigado,obrigada,bedankt,\
    dankjewel,dziękuję,dzięki,teşekkürler,teşekkür,شكرا,谢谢,謝謝,感谢,ありがとう,助かりました";

const REFUSALS: &str = "no thanks,no thank you,no thx,nope,never mind,nevermind,nein danke,non merci,no gracias,\
    no grazie,não obrigado,não obrigada,nee bedankt";

static ANY_LATER_REPLY: LazyLock<Regex> = LazyLock::new(|| any_phrase_regex(LATER_REPLY_PROMISES));
static ANY_CONTACT_PROMISE: LazyLock<Regex> =
    LazyLock::new(|| any_phrase_regex(&[CONTACT_PROMISES, LATER_REPLY_PROMISES].join(",")));
static ANY_THANKS: LazyLock<Regex> = LazyLock::new(|| any_phrase_regex(THANKS));
static ANY_REFUSAL: LazyLock<Regex> = LazyLock::new(|| any_phrase_regex(REFUSALS));
static ANY_REQUEST: LazyLock<Regex> = LazyLock::new(|| any_phrase_regex(REQUESTS));
static ANY_PROMISE: LazyLock<Regex> =
    LazyLock::new(|| any_phrase_regex(&[PROMISES, LATER_REPLY_PROMISES].join(",")));

/// Spaces around a key make it match whole words only.
pub(super) fn padded_keys(list: &str) -> Vec<String> {
    let keys = list.split(',').map(search_key).filter(|key| !key.is_empty());
    keys.map(|key| if key.starts_with(is_unspaced) { key } else { format!(" {key} ") }).collect()
}

/// Builds a regex that finds any phrase of `list` in one pass. Use it for lists that are checked against
/// every message.
pub(super) fn any_phrase_regex(list: &str) -> Regex {
    let escaped: Vec<_> = padded_keys(list).iter().map(|key| regex::escape(key)).collect();
    Regex::new(&escaped.join("|")).expect("a valid pattern")
}

pub(super) fn padded_key(text: &str) -> String {
    let mut key = search_key(text);
    key.insert(0, ' ');
    key + " "
}

pub(super) fn contains_any(text: &str, keys: &[String]) -> bool {
    let text = padded_key(text);
    keys.iter().any(|key| text.contains(key.as_str()))
}

/// Whether a customer's message seems to ask for something. Any long message does.
#[must_use]
pub fn is_request(text: &str) -> bool {
    text.len() > SEARCHED_BYTES_MAX || ANY_REQUEST.is_match(&padded_key(text))
}

/// Whether an agent's message asks the customer to wait for the answer.
#[must_use]
pub fn asks_to_wait(text: &str) -> bool {
    text.len() <= SEARCHED_BYTES_MAX && ANY_PROMISE.is_match(&padded_key(text))
}

/// Whether an agent's message promises a later reply, as in "I'll get back to you."
pub fn promises_later_reply(text: &str) -> bool {
    ANY_LATER_REPLY.is_match(&padded_key(text))
}

/// Whether a flow's text says that staff will contact the customer, as in "We will call you."
pub fn promises_contact(text: &str) -> bool {
    !crate::courtesy::has_question_mark(text) && ANY_CONTACT_PROMISE.is_match(&padded_key(text))
}

/// Whether a customer's goodbye expresses satisfaction, unlike "OK", "Bye" or "No, thanks".
pub fn is_thanks(text: &str) -> bool {
    let key = padded_key(text);
    (text.contains('👍') || ANY_THANKS.is_match(&key)) && !ANY_REFUSAL.is_match(&key)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_phrase_is_found_but_not_inside_a_word() {
        assert!(
            REQUESTS.split(',').all(|phrase| is_request(phrase) && is_request(&format!("So, {phrase}!")))
        );
        assert!(
            PROMISES.split(',').all(|phrase| asks_to_wait(phrase) && asks_to_wait(&format!("So, {phrase}!")))
        );
        assert!(!is_request("I am pleased") && !asks_to_wait("a secret") && !is_request(""));
    }
}
