//! The template's own words, in the languages of the chat page.

/// The language, the subject of an answer to a web customer, and how to rate without links.
const TEXTS_BY_LANGUAGE: [(&str, &str, &str); 12] = [
    ("en", "Your message to {}", "Please reply with a number from 1 to 5."),
    ("ar", "رسالتك إلى {}", "يرجى الرد برقم من 1 إلى 5."),
    ("de", "Ihre Nachricht an {}", "Bitte antworten Sie mit einer Zahl von 1 bis 5."),
    ("es", "Su mensaje a {}", "Responda con un número del 1 al 5."),
    ("fr", "Votre message à {}", "Merci de répondre par un chiffre de 1 à 5."),
    ("it", "Il suo messaggio a {}", "Risponda con un numero da 1 a 5."),
    ("ja", "{}へのお問い合わせ", "1から5の数字でご返信ください。"),
    ("nl", "Uw bericht aan {}", "Antwoord met een cijfer van 1 tot 5."),
    ("pl", "Twoja wiadomość do {}", "Odpowiedz liczbą od 1 do 5."),
    ("pt", "A sua mensagem para {}", "Responda com um número de 1 a 5."),
    ("tr", "{} için mesajınız", "Lütfen 1 ile 5 arasında bir sayıyla yanıtlayın."),
    ("zh", "您发给{}的消息", "请回复 1 到 5 之间的数字。"),
];

fn texts_of(language: &str) -> (&'static str, &'static str, &'static str) {
    let general = language.split(['-', '_']).next().unwrap_or_default();
    TEXTS_BY_LANGUAGE
        .into_iter()
        .find(|(known, ..)| known.eq_ignore_ascii_case(general))
        .unwrap_or(TEXTS_BY_LANGUAGE[0])
}

pub(crate) fn subject(company: &str, language: &str) -> String {
    texts_of(language).1.replace("{}", company)
}

pub(super) fn reply_with_number(language: &str) -> &'static str {
    texts_of(language).2
}
