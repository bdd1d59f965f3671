//! Which card network issues numbers with a given prefix and length.

use std::ops::RangeInclusive;

/// How strongly the prefix and length of a number suggest a card.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Network {
    /// No card has this prefix and length.
    None,
    /// A card may have them, but so do many other numbers: 13-digit Visa, UATP, fuel and store cards.
    Possible,
    /// A regional network, or a rare length.
    Regional,
    /// The usual length of a worldwide network.
    Major,
}

/// The first four digits, the lengths, and the class. The first row that matches counts.
const RANGES: [(RangeInclusive<u16>, RangeInclusive<usize>, Network); 29] = [
    (4000..=4999, 16..=16, Network::Major),    // Visa
    (5100..=5599, 16..=16, Network::Major),    // Mastercard
    (2221..=2720, 16..=16, Network::Major),    // Mastercard
    (3400..=3499, 15..=15, Network::Major),    // American Express
    (3700..=3799, 15..=15, Network::Major),    // American Express
    (3528..=3589, 16..=16, Network::Major),    // JCB, LankaPay
    (6011..=6011, 16..=16, Network::Major),    // Discover
    (6440..=6599, 16..=16, Network::Major),    // Discover, Elo, RuPay, Troy, Verve
    (6200..=6299, 16..=16, Network::Major),    // UnionPay
    (4000..=4999, 19..=19, Network::Regional), // Visa, V Pay
    (2200..=2205, 16..=19, Network::Regional), // Mir, Borica, PayPak
    (3000..=3059, 14..=14, Network::Regional), // Diners Club
    (3095..=3095, 14..=14, Network::Regional), // Diners Club
    (3600..=3699, 14..=15, Network::Regional), // Diners Club
    (3800..=3999, 14..=14, Network::Regional), // Diners Club
    (3000..=3399, 16..=19, Network::Regional), // Diners Club, JCB, T-Union
    (3500..=3699, 16..=19, Network::Regional), // JCB, RuPay, Diners Club
    (3800..=3999, 16..=19, Network::Regional), // Diners Club, Hipercard
    (5000..=5099, 16..=19, Network::Regional), // Maestro, Elo, Aura, Dankort, Meeza, RuPay, Verve
    (5600..=6999, 16..=19, Network::Regional), // Maestro, UnionPay, RuPay, Hipercard, Shetab, girocard
    (8100..=8299, 16..=19, Network::Regional), // UnionPay, RuPay
    (8600..=8600, 16..=16, Network::Regional), // Uzcard
    (9000..=9999, 16..=16, Network::Regional), // National schemes: Troy, Humo, Napas, Belkart, Mada
    (9704..=9704, 19..=19, Network::Regional), // Napas
    (1946..=1946, 16..=19, Network::Regional), // GPN
    (1000..=1999, 15..=15, Network::Possible), // UATP, early JCB
    (2131..=2131, 15..=15, Network::Possible), // Early JCB
    (4000..=6999, 12..=13, Network::Possible), // Early Visa, short Maestro
    (3000..=9999, 14..=19, Network::Possible),
];

/// The class of a number of at least four ASCII digits; `None` if its Luhn check digit is wrong.
pub(super) fn classify(digits: &[u8]) -> Network {
    let prefix = digits.iter().take(4).fold(0, |sum, digit| sum * 10 + u16::from(digit - b'0'));
    let row = RANGES
        .iter()
        .find(|(prefixes, lengths, _)| prefixes.contains(&prefix) && lengths.contains(&digits.len()));
    row.filter(|_| luhn(digits)).map_or(Network::None, |(_, _, network)| *network)
}

fn luhn(digits: &[u8]) -> bool {
    let sum = digits.iter().rev().enumerate().fold(0, |sum, (at, digit)| {
        let value = u32::from(digit - b'0') * if at % 2 == 1 { 2 } else { 1 };
        sum + value / 10 + value % 10
    });
    sum % 10 == 0
}
