//! Email addresses and phone numbers as address books export them: in many columns, and several in one cell.

/// Joins the addresses of one cell, as in Google Contacts.
pub const ADDRESS_SEPARATOR: &str = " ::: ";

const HEADER_WORDS_MAX: usize = 5;
const EMAIL_WORDS: &str = "email emails mail courriel correo";
const PHONE_WORDS: &str = "phone phones telephone tel mobile cell cellular iphone whatsapp telefon rufnummer \
    mobil handy festnetz telefono telefone telefoon portable movil celular cellulare mobiel";
/// Words that leave an address the contact's own. `Type`, `Fax`, `Company` and `Assistant` are not among them.
const OWN_ADDRESS_WORDS: &str = "address addresses id number numbers no value primary secondary main other alternate \
    alternative additional default home work business office direct personal private car contact customer \
    user requester adresse nummer nr privat geschaftlich dienstlich primare sekundare weitere weiteres haupt \
    auto numero de direccion electronico adres";

/// The family of a header such as `E-mail 2 - Value` or `Telefon (privat)`, given as a header key.
pub(crate) fn address_family(key: &str) -> Option<&'static str> {
    let letters: String = key.chars().filter(|c| !c.is_ascii_digit()).collect();
    let families = [("email.", EMAIL_WORDS), ("phone.", PHONE_WORDS)];
    let fits =
        |nouns: &str| key.len() - letters.len() <= 2 && consists_of(&letters, nouns, false, HEADER_WORDS_MAX);
    families.into_iter().find(|(_, nouns)| fits(nouns)).map(|(family, _)| family)
}

fn consists_of(text: &str, nouns: &str, has_noun: bool, words_max: usize) -> bool {
    if text.is_empty() || words_max == 0 {
        return text.is_empty() && has_noun;
    }
    let starts = |list: &str, has_noun| {
        let mut rests = list.split(' ').filter_map(|word| text.strip_prefix(word));
        rests.any(|rest| consists_of(rest, nouns, has_noun, words_max - 1))
    };
    starts(nouns, true) || starts(OWN_ADDRESS_WORDS, has_noun)
}

/// Whether a cell is clearly an address, so that its row is not a header.
pub(crate) fn is_address(cell: &str) -> bool {
    let cell = cell.trim();
    let is_email = cell.split_once('@').is_some_and(|(_, domain)| domain.contains('.'));
    (is_email && !cell.contains(' ')) || (cell.starts_with('+') && is_complete_address(cell, 7))
}

fn is_complete_address(piece: &str, digits_min: usize) -> bool {
    piece.contains('@') || piece.chars().filter(char::is_ascii_digit).count() >= digits_min
}

/// The addresses in a cell. Punctuation separates only complete ones, so `030 / 23125007` stays whole.
pub fn split_addresses(cell: &str) -> impl Iterator<Item = &str> {
    cell.split(ADDRESS_SEPARATOR.trim())
        .flat_map(|part| split(part, &[';', ',', '|'], 7))
        .flat_map(|part| split(part, &['/'], 9))
}

fn split<'a>(text: &'a str, marks: &[char], digits_min: usize) -> Vec<&'a str> {
    let pieces: Vec<&str> = text.split(marks).map(str::trim).filter(|piece| !piece.is_empty()).collect();
    if pieces.iter().all(|piece| is_complete_address(piece, digits_min)) { pieces } else { vec![text.trim()] }
}
