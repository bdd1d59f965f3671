//! Finds IBANs by country, length and checksum.

use std::ops::Range;

use crate::masking::numbers::{Gap, Scan};

const CHARACTERS_MIN: usize = 15;
const CHARACTERS_MAX: usize = 34;

/// Countries and territories that the `iban` crate's registry lacks, by IBAN length. Brazil is listed because
/// the crate allows no letters in its bank code.
const UNREGISTERED_COUNTRIES: [(usize, &str); 8] = [
    (18, "AX"),
    (22, "GG IM JE"),
    (24, "PK"),
    (25, "AO CV GW MZ"),
    (26, "DZ IR"),
    (27, "BL CF CG CM GA GF GP GQ KM MF MG MQ NC PF PM RE TD TF WF YT"),
    (28, "BF BJ CI HN MA ML NE SN TG"),
    (29, "BR"),
];

pub(in crate::masking) fn find(scan: Scan<'_>) -> Vec<Range<usize>> {
    let mut found = Vec::new();
    let mut characters = String::new();
    let mut first = 0;
    while first < scan.pieces.len() {
        let hit = iban_starting_at(scan, first, &mut characters);
        found.extend(hit.map(|(start, last)| start..scan.pieces[last].range.end));
        first = hit.map_or(first, |(_, last)| last) + 1;
    }
    found
}

/// The start offset and the last piece of the IBAN that begins in piece `first`.
fn iban_starting_at(scan: Scan<'_>, first: usize, characters: &mut String) -> Option<(usize, usize)> {
    let piece = &scan.pieces[first];
    let word = scan.piece(first);
    // The country code may be attached to a word: `IBANDE89`.
    let country = &word[word.len().saturating_sub(2)..];
    if piece.is_digits
        || piece.gap_before == Gap::Joined
        || (word.len() > 2 && scan.gap_before(first + 1) != Gap::Joined)
    {
        return None;
    }
    characters.clear();
    characters.push_str(country);
    for last in first + 1..scan.pieces.len() {
        let more = scan.piece(last);
        if matches!(scan.gap_before(last), Gap::Text | Gap::ListMark)
            || characters.len() + more.len() > CHARACTERS_MAX
        {
            return None;
        }
        characters.push_str(more);
        if !characters.bytes().take(4).enumerate().all(|(at, c)| c.is_ascii_digit() == (at >= 2)) {
            return None;
        }
        characters.make_ascii_uppercase();
        let is_in_code = scan.gap_before(last + 1) == Gap::Joined && scan.gap_before(last + 2) == Gap::Joined;
        if characters.len() >= CHARACTERS_MIN && !is_in_code && is_iban(characters) {
            return Some((piece.range.end - country.len(), last));
        }
    }
    None
}

fn is_iban(text: &str) -> bool {
    let is_other =
        |(length, countries): &(usize, &str)| *length == text.len() && countries.contains(&text[..2]);
    let checked = text.parse::<iban::BaseIban>();
    checked.is_ok_and(|checked| {
        iban::Iban::try_from(checked).is_ok() || UNREGISTERED_COUNTRIES.iter().any(is_other)
    })
}
