//! Recognizes national ID numbers by their check digits. Formats without check digits are recognized by how
//! their characters are grouped.

use crate::masking::numbers::{CharacterSet, Piece, has_lengths};

#[derive(Debug)]
pub(in crate::masking) struct IdFormat {
    /// The name in the configuration.
    pub(in crate::masking) name: &'static str,
    pub(in crate::masking) charset: CharacterSet,
    /// The number of digits and letters.
    pub(in crate::masking) length: usize,
    pub(in crate::masking) is_valid: fn(&[u8], &[Piece]) -> bool,
}

pub(in crate::masking) const ID_FORMATS: [IdFormat; 10] = [
    IdFormat { name: "id-de", charset: CharacterSet::Digits, length: 11, is_valid: is_german_id },
    IdFormat { name: "id-es", charset: CharacterSet::Alphanumeric, length: 9, is_valid: is_spanish_id },
    IdFormat { name: "id-fr", charset: CharacterSet::Alphanumeric, length: 15, is_valid: is_french_id },
    IdFormat { name: "id-it", charset: CharacterSet::Alphanumeric, length: 16, is_valid: is_italian_id },
    IdFormat { name: "id-nl", charset: CharacterSet::Digits, length: 9, is_valid: is_dutch_id },
    IdFormat { name: "id-pl", charset: CharacterSet::Digits, length: 11, is_valid: is_polish_id },
    IdFormat { name: "id-uk", charset: CharacterSet::Alphanumeric, length: 9, is_valid: is_british_id },
    IdFormat { name: "id-us", charset: CharacterSet::Digits, length: 9, is_valid: is_us_id },
    IdFormat { name: "id-br", charset: CharacterSet::Digits, length: 11, is_valid: is_brazilian_id },
    IdFormat { name: "id-in", charset: CharacterSet::Digits, length: 12, is_valid: is_indian_id },
];

fn digit_value(digit: u8) -> u32 {
    u32::from(digit - b'0')
}

fn weighted_sum(digits: &[u8], weights: impl IntoIterator<Item = u32>) -> u32 {
    digits.iter().zip(weights).map(|(digit, weight)| digit_value(*digit) * weight).sum()
}

fn parse_number(digits: &[u8]) -> Option<u64> {
    std::str::from_utf8(digits).ok()?.parse().ok()
}

/// Steueridentifikationsnummer: one digit occurs two or three times; the check digit is ISO 7064 MOD 11,10.
fn is_german_id(digits: &[u8], _: &[Piece]) -> bool {
    let mut times = [0; 10];
    digits[..10].iter().for_each(|digit| times[digit_value(*digit) as usize] += 1);
    let repeated = times.iter().filter(|times| **times > 1).count();
    let product = digits[..10].iter().fold(10, |product, digit| {
        let sum = (digit_value(*digit) + product) % 10;
        (if sum == 0 { 10 } else { sum }) * 2 % 11
    });
    digits[0] != b'0'
        && repeated == 1
        && times.iter().all(|n| *n < 4)
        && (11 - product) % 10 == digit_value(digits[10])
}

/// DNI and NIE: the last character is a check letter.
fn is_spanish_id(characters: &[u8], _: &[Piece]) -> bool {
    let mut digits = characters[..8].to_vec();
    if let Some(first) = b"XYZ".iter().position(|letter| *letter == digits[0]) {
        digits[0] = b'0' + first as u8;
    }
    let letter = |number| b"TRWAGMYFPDXBNJZSQVHLCKE"[(number % 23) as usize];
    digits.iter().all(u8::is_ascii_digit) && parse_number(&digits).map(letter) == Some(characters[8])
}

/// Numéro de sécurité sociale: two check digits. Corsica's department codes, `2A` and `2B`, count as 19 and
/// 18 in the checksum.
fn is_french_id(characters: &[u8], _: &[Piece]) -> bool {
    let mut digits = characters.to_vec();
    match &characters[5..7] {
        b"2A" => digits[5..7].copy_from_slice(b"19"),
        b"2B" => digits[5..7].copy_from_slice(b"18"),
        _ => {}
    }
    let key = |digits: &[u8]| Some(97 - parse_number(&digits[..13])? % 97);
    b"123478".contains(&digits[0])
        && digits.iter().all(u8::is_ascii_digit)
        && key(&digits) == parse_number(&digits[13..])
}

/// Codice fiscale: letters and digits at fixed positions, and a check letter.
fn is_italian_id(characters: &[u8], _: &[Piece]) -> bool {
    const ODD: [u32; 26] =
        [1, 0, 5, 7, 9, 13, 15, 17, 19, 21, 2, 4, 18, 20, 11, 3, 6, 8, 12, 14, 16, 10, 22, 25, 24, 23];
    // If two people would get the same code, letters replace some digits in one person's code.
    let digit = |c: &u8| c.is_ascii_digit() || b"LMNPQRSTUV".contains(c);
    let form = characters.iter().zip("LLLLLLDDLDDLDDDL".bytes());
    let fits = form
        .fold(true, |fits, (c, kind)| fits && if kind == b'L' { c.is_ascii_uppercase() } else { digit(c) });
    let worth = |(at, c): (usize, &u8)| {
        let value = u32::from(if c.is_ascii_digit() { c - b'0' } else { c.wrapping_sub(b'A') % 26 });
        if at % 2 == 0 { ODD[value as usize] } else { value }
    };
    let sum: u32 = characters[..15].iter().enumerate().map(worth).sum();
    fits && sum % 26 == u32::from(characters[15].wrapping_sub(b'A'))
}

/// Burgerservicenummer: a weighted checksum modulo 11.
fn is_dutch_id(digits: &[u8], _: &[Piece]) -> bool {
    let sum = weighted_sum(&digits[..8], (2..=9).rev());
    sum > 0 && sum % 11 == digit_value(digits[8])
}

/// PESEL: a date of birth and a check digit.
fn is_polish_id(digits: &[u8], _: &[Piece]) -> bool {
    let month = (digit_value(digits[2]) * 10 + digit_value(digits[3])) % 20;
    let day = digit_value(digits[4]) * 10 + digit_value(digits[5]);
    let sum = weighted_sum(digits, [1, 3, 7, 9, 1, 3, 7, 9, 1, 3, 1]);
    (1..=12).contains(&month) && (1..=31).contains(&day) && sum.is_multiple_of(10)
}

/// National Insurance number: it has no check digit, so only the grouping `QQ 12 34 56 C` matches.
fn is_british_id(characters: &[u8], pieces: &[Piece]) -> bool {
    let prefix = &characters[..2];
    let is_excluded =
        [b"BG", b"GB", b"KN", b"NK", b"NT", b"TN", b"ZZ"].iter().any(|pair| prefix == pair.as_slice());
    let letters =
        prefix.iter().all(|c| c.is_ascii_uppercase() && !b"DFIQUV".contains(c)) && prefix[1] != b'O';
    letters && !is_excluded && has_lengths(pieces, &[2, 2, 2, 2, 1]) && b"ABCD".contains(&characters[8])
}

/// Social Security number: it has no check digit, so only the grouping `123-45-6789` matches.
fn is_us_id(digits: &[u8], pieces: &[Piece]) -> bool {
    let is_excluded = digits.starts_with(b"000") || digits.starts_with(b"666") || digits[0] == b'9';
    has_lengths(pieces, &[3, 2, 4]) && !is_excluded && &digits[3..5] != b"00" && &digits[5..] != b"0000"
}

/// CPF: two check digits.
fn is_brazilian_id(digits: &[u8], _: &[Piece]) -> bool {
    let check = |upto: usize| weighted_sum(&digits[..upto], (2..=upto as u32 + 1).rev()) * 10 % 11 % 10;
    let alike = digits.iter().all(|digit| *digit == digits[0]);
    !alike && check(9) == digit_value(digits[9]) && check(10) == digit_value(digits[10])
}

/// Aadhaar: Verhoeff's check digit.
fn is_indian_id(digits: &[u8], _: &[Piece]) -> bool {
    const PERMUTATION: [usize; 10] = [1, 5, 7, 6, 2, 8, 3, 0, 9, 4];
    // Multiplication in the dihedral group D5: 0 to 4 are rotations, and 5 to 9 are reflections.
    let product = |a: usize, b: usize| match (a < 5, b < 5) {
        (true, true) => (a + b) % 5,
        (true, false) => (a + b - 5) % 5 + 5,
        (false, true) => (a - 5 + 5 - b) % 5 + 5,
        (false, false) => (a + 5 - b) % 5,
    };
    let permuted = |digit: usize, times: usize| (0..times).fold(digit, |digit, _| PERMUTATION[digit]);
    let check = digits
        .iter()
        .rev()
        .enumerate()
        .fold(0, |check, (at, digit)| product(check, permuted(digit_value(*digit) as usize, at % 8)));
    digits[0] >= b'2' && check == 0
}
