//! The words with which an email opens and closes. The mail reader uses them to find where a quote ends, and the
//! core to find what a stored message says.

/// Words that are not capitalized in a name, a title or a salutation.
const NAME_PARTICLES: &str =
    "of and at de del la le van von der den da di und team support all there geehrte geehrter";
/// The first words of salutations that are no greetings in a chat.
const SALUTATION_OPENERS: &str = "Dear Sehr Liebe Lieber Liebes Cher Chère Madame Monsieur Estimado Estimada Estimados Gentile Prezados Beste Geachte";
/// Sign-offs in lower case, separated by commas.
pub const SIGN_OFFS: &str = "regards,kind regards,best regards,warm regards,thanks and regards,best,best wishes,\
    all the best,sincerely,yours sincerely,yours faithfully,mit freundlichen grüßen,freundliche grüße,viele grüße,\
    beste grüße,liebe grüße,grüße,gruß,mfg,lg,vg,cordialement,bien cordialement,bien à vous,saludos,un saludo,\
    saludos cordiales,atentamente,saluti,cordiali saluti,distinti saluti,atenciosamente,cumprimentos,\
    met vriendelijke groet,met vriendelijke groeten,groeten,pozdrawiam,z poważaniem,saygılarımla,с уважением";

/// Whether this word starts a salutation, in exactly this case.
#[must_use]
pub fn opens_salutation(word: &str) -> bool {
    is_listed(SALUTATION_OPENERS, word)
}

/// Whether a word without its punctuation may be part of a name, a title or an address.
#[must_use]
pub fn is_name_part(word: &str) -> bool {
    word.is_empty()
        || word.starts_with(char::is_uppercase) && !is_listed("PS P.S", word)
        || word.is_ascii() && word.contains(['@', '.']) && word.len() > 3
        || is_listed(NAME_PARTICLES, word)
}

fn is_listed(list: &str, word: &str) -> bool {
    list.split(' ').any(|listed| listed == word)
}
