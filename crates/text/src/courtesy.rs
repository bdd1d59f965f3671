//! Recognizes messages that only greet, thank or say goodbye.

use std::collections::BTreeSet;
use std::sync::LazyLock;

use crate::matching::{COURTESIES, is_unspaced, search_key};

/// A longer message is assumed to contain more than a courtesy.
const COURTESY_BYTES_MAX: usize = 200;
const QUESTION_MARKS: [char; 6] = ['?', '？', '؟', '¿', '❓', '❔'];

/// Thanks and goodbyes that are not in [`COURTESIES`], the phrases that may accompany a choice.
const FAREWELLS: &str = "thank,thankyou,ty,cheers,appreciated,appreciate,ok,okay,alright,great,perfect,\
    awesome,excellent,brilliant,wonderful,lovely,cool,super,top,bye,goodbye,helpful,dank,prima,perfekt,\
    klasse,tschüss,wiedersehen,ciao,parfait,génial,d'accord,revoir,perfecto,genial,vale,adiós,perfetto,\
    ottimo,arrivederci,perfeito,ótimo,valeu,tchau,doei,świetnie,pa,widzenia,tamam,harika,görüşürüz,حسنا,\
    تمام,ممتاز,السلامة,好的,再见,再見,感谢,感謝,了解,わかりました,助かりました,さようなら,thanx,tnx,thks,tysm,amazing,fantastic,\
    sounds good,will do,see you,have a nice day,have a good day,dankje";

/// Words that may accompany thanks or a goodbye, but are not a courtesy by themselves.
const FAREWELL_FILLERS: &str = "you,u,so,much,very,a,lot,many,again,for,your,the,all,help,support,it,that,s,is,\
    was,really,good,nice,day,evening,weekend,have,too,and,i,got,take,care,vielen,lieben,herzlichen,\
    schön,sehr,gut,für,die,ihre,deine,hilfe,alles,klar,schönen,tag,noch,und,auf,beaucoup,bien,très,pour,\
    votre,aide,bonne,journée,soirée,au,et,muchas,muchísimas,mil,muy,por,su,tu,la,ayuda,buen,día,y,mille,\
    tante,per,l,aiuto,buona,giornata,e,muito,pela,ajuda,bom,hartelijk,heel,erg,voor,de,hulp,fijne,dag,\
    bardzo,za,pomoc,do,çok,جزيلا,لك,مع,非常,どうも,です,were,been,ve,re,this,oh,yes,quick,fast,kind,service,\
    answer,reply,response,info,information,time,today,everything,helped,helps,works,worked,now,solved,\
    sorted,best,night,das,war,hat,geholfen,schnelle,antwort,ihnen,dir,c,est,à,vous,réponse,rapide,tout,\
    infiniment,todo,amable,respuesta,di,tutto,tudo";

/// Words of [`COURTESIES`] that make a request.
const REQUEST_WORDS: &str = "please,pls,bitte,svp,s'il vous plaît,s'il te plaît,por favor,per favore,\
    per piacere,se faz favor,graag,alstublieft,alsjeblieft,proszę,poproszę,lütfen,пожалуйста,будь ласка,\
    παρακαλώ,من فضلك,لو سمحت,رجاء,בבקשה,कृपया,的,お願いします,おねがいします,お願いいたします,でお願いします,\
    をお願いします,부탁합니다,부탁드립니다";

/// Phrases with which a customer ends a chat. They do not count as courtesies, because they may also answer a
/// question.
const CLOSINGS: &str = "no thanks,no thank you,no thx,nope,that's all,that is all,that was all,thats all,\
    that's it,that's everything,that will be all,no that's all,no that is all,no that's it,no that's everything,\
    nothing else,no nothing else,all good,no all good,all set,never mind,nevermind,no problem,no worries,got it,\
    understood,makes sense,you too,take care,good night,have a good one,problem solved,it works,that worked,\
    that helps,nein danke,das war's,das war alles,das wäre alles,alles klar,ebenso,gleichfalls,bis bald,\
    non merci,c'est tout,ce sera tout,à bientôt,bonne journée,no gracias,eso es todo,nada más,hasta luego,\
    igualmente,no grazie,è tutto,não obrigado,não obrigada,nee bedankt,dat was het,tot ziens";

const CLOSING_FILLERS: &str = "needed,m,am,ll,will,try,fine,fixed,clear,answers,answered,enjoy,rest,of,\
    afternoon,week,one,then,on,soon,later,tomorrow,monday,tuesday,wednesday,thursday,friday,saturday,sunday,\
    as,well,to,know,assistance,patience,update,checking,helping,sorting,out,thats,ah,yeah,yep,ja,oui";

const GREETINGS: &str = "hello,hi,hey,hello there,hi there,good morning,good afternoon,good evening,welcome,\
    how can i help,how may i help,how can i assist,how may i assist,what can i do for you,thanks for waiting,\
    thank you for waiting,thanks for contacting us,thank you for contacting us,sorry for the wait,my name is,\
    hallo,guten tag,guten morgen,guten abend,willkommen,wie kann ich helfen,wie kann ich ihnen helfen,\
    was kann ich für sie tun,bonjour,bonsoir,comment puis-je vous aider,hola,buenos días,buenas tardes,\
    en qué puedo ayudarle,buongiorno,buonasera,salve,come posso aiutarla,olá,bom dia,boa tarde,\
    como posso ajudar,goedemorgen,goedemiddag,hoe kan ik u helpen,dzień dobry,w czym mogę pomóc,merhaba,\
    nasıl yardımcı olabilirim,مرحبا,أهلا,你好,您好,こんにちは";

const GREETING_FILLERS: &str = "i am,i'm,this is,here,and,you,you today,ich bin,mein name ist,hier ist,je suis,\
    je m'appelle,soy,me llamo,sono,sou,ik ben,jestem";

/// Phrases as search keys, each with a flag for whether it counts as a match without other phrases. They are
/// sorted by their first byte for fast lookup, because every customer message is checked, even during a
/// journal replay.
pub(super) struct Vocabulary(Vec<(String, bool)>);

impl Vocabulary {
    /// Of several phrases that match, the first one counts.
    fn in_order(phrases: impl IntoIterator<Item = (String, bool)>) -> Self {
        let mut phrases: Vec<_> = phrases.into_iter().collect();
        phrases.sort_by_key(|(key, _)| key.bytes().next());
        Self(phrases)
    }

    fn longest_first(phrases: impl Iterator<Item = (String, bool)>) -> Self {
        let mut phrases: Vec<_> = phrases.collect();
        phrases.sort_by_key(|(key, _)| std::cmp::Reverse(key.len()));
        Self::in_order(phrases)
    }

    /// The phrases that begin with this byte.
    fn candidates(&self, first: Option<u8>) -> impl Iterator<Item = &(String, bool)> {
        let start = self.0.partition_point(|(key, _)| key.bytes().next() < first);
        self.0[start..].iter().take_while(move |(key, _)| key.bytes().next() == first)
    }
}

static OPENINGS: LazyLock<Vocabulary> = LazyLock::new(|| {
    let introductions = Vocabulary::longest_first(entries(GREETING_FILLERS, false));
    Vocabulary::in_order(vocabulary(GREETINGS).0.into_iter().chain(introductions.0))
});

static COURTESY_PHRASES: LazyLock<Vocabulary> = LazyLock::new(|| {
    let requests: BTreeSet<_> = entries(REQUEST_WORDS, true).collect();
    let courtesies = entries(COURTESIES, true).filter(|entry| !requests.contains(entry));
    Vocabulary::longest_first(
        courtesies.chain(entries(FAREWELLS, true)).chain(entries(FAREWELL_FILLERS, false)),
    )
});

/// [`COURTESY_PHRASES`] plus the closing phrases and their fillers.
static GOODBYES: LazyLock<Vocabulary> = LazyLock::new(|| {
    let added = entries(CLOSINGS, true).chain(entries(CLOSING_FILLERS, false));
    Vocabulary::longest_first(COURTESY_PHRASES.0.iter().cloned().chain(added))
});

fn entries(list: &str, matches_alone: bool) -> impl Iterator<Item = (String, bool)> {
    list.split(',').map(search_key).filter(|key| !key.is_empty()).map(move |key| (key, matches_alone))
}

/// Whether a text has a question mark, in any script.
#[must_use]
pub fn has_question_mark(text: &str) -> bool {
    if text.is_ascii() { text.contains('?') } else { text.contains(QUESTION_MARKS) }
}

/// Whether a message consists only of thanks, a goodbye or emoji. It may address one of `names`. Returns
/// `false` when in doubt, so that a request is never mistaken for a courtesy.
#[must_use]
pub fn is_courtesy_to<'a>(text: &str, names: impl IntoIterator<Item = &'a str>) -> bool {
    consists_of(&COURTESY_PHRASES, text, names)
}

/// Like [`is_courtesy_to`], but it may also say that nothing more is needed.
#[must_use]
pub fn is_goodbye_to<'a>(text: &str, names: impl IntoIterator<Item = &'a str>) -> bool {
    consists_of(&GOODBYES, text, names)
}

/// Whether a message only greets, introduces one of `names`, or offers help.
#[must_use]
pub fn is_greeting<'a>(text: &str, names: impl IntoIterator<Item = &'a str>) -> bool {
    text.len() <= COURTESY_BYTES_MAX
        && text.contains(char::is_alphanumeric)
        && if has_question_mark(text) {
            consists_of(&OPENINGS, &text.replace(QUESTION_MARKS, " "), names)
        } else {
            consists_of(&OPENINGS, text, names)
        }
}

/// The phrases of a list for [`consists_of`], each of which is enough by itself.
pub(super) fn vocabulary(list: &str) -> Vocabulary {
    Vocabulary::longest_first(entries(list, true))
}

/// Whether two texts differ within their leading ASCII letters and digits, regardless of case.
fn starts_differently(text: &str, phrase: &str) -> bool {
    let is_plain = |(a, b): &(u8, u8)| a.is_ascii_alphanumeric() && b.is_ascii_alphanumeric();
    text.bytes().zip(phrase.bytes()).take_while(is_plain).any(|(a, b)| !a.eq_ignore_ascii_case(&b))
}

pub(super) fn consists_of<'a>(
    phrases: &Vocabulary,
    text: &str,
    names: impl IntoIterator<Item = &'a str>,
) -> bool {
    if text.len() > COURTESY_BYTES_MAX || has_question_mark(text) {
        return false;
    }
    if !text.chars().any(char::is_alphanumeric) {
        return true;
    }
    let names: Vec<_> = names.into_iter().flat_map(str::split_whitespace).collect();
    // Most messages fail at their first word, which saves computing the keys.
    if let Some(first) = text.bytes().next().filter(u8::is_ascii_alphanumeric) {
        let known = phrases.candidates(Some(first.to_ascii_lowercase())).map(|(key, _)| key.as_str());
        if known.chain(names.iter().copied()).all(|phrase| starts_differently(text, phrase)) {
            return false;
        }
    }
    let names = names.into_iter().map(|name| (search_key(name), false));
    let names: Vec<_> = names.filter(|(name, _)| !name.is_empty()).collect();
    let key = search_key(text);
    let mut rest = key.as_str();
    let mut has_courtesy = false;
    while !rest.is_empty() {
        let found =
            phrases.candidates(rest.bytes().next()).chain(&names).find_map(|(phrase, is_courtesy)| {
                let after = rest.strip_prefix(phrase.as_str())?;
                let ends_word = after.is_empty() || after.starts_with(' ') || phrase.ends_with(is_unspaced);
                ends_word.then_some((after.trim_start(), *is_courtesy))
            });
        let Some((after, is_courtesy)) = found else { return false };
        (rest, has_courtesy) = (after, has_courtesy || is_courtesy);
    }
    has_courtesy
}

/// Like [`is_courtesy_to`], without a name that the message may address.
#[must_use]
pub fn is_courtesy(text: &str) -> bool {
    is_courtesy_to(text, [])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn thanks_and_goodbyes_are_courtesies() {
        let texts = "Great, thank you|ok thx bye!|Thanks so much for your help 🙏|👍|Merci beaucoup, bonne journée|\
                     Vielen Dank für Ihre Hilfe|Muchas gracias|\
                     Thank you, you were very helpful|Perfect, that worked|شكرا جزيلا|好的，谢谢|どうもありがとうございました";
        for text in texts.split('|') {
            assert!(is_courtesy(text), "{text}");
        }
        assert!(is_courtesy_to("Thanks, Ann!", ["Ann Lee"]));
    }

    #[test]
    fn requests_are_not_courtesies() {
        for text in ["Thanks, and my refund", "ok?", "help", "help please", "?", "thanks, it is not ok", "5"]
        {
            assert!(!is_courtesy(text), "{text}");
        }
    }
}
