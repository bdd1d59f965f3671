//! Numbers that a country gives its people, known by their check digits or, where there are none, by their punctuation.

use crate::masking::numbers::{Made, Piece, has_form};

/// A country's number.
#[derive(Debug)]
pub(in crate::masking) struct National {
    /// The name in the configuration.
    pub(in crate::masking) name: &'static str,
    pub(in crate::masking) made: Made,
    /// Digits and letters.
    pub(in crate::masking) length: usize,
    pub(in crate::masking) is_it: fn(&[u8], &[Piece]) -> bool,
}

/// All that are known.
pub(in crate::masking) const ALL: [National; 10] = [
    National { name: "id-de", made: Made::OfDigits, length: 11, is_it: germany },
    National { name: "id-es", made: Made::OfBoth, length: 9, is_it: spain },
    National { name: "id-fr", made: Made::OfBoth, length: 15, is_it: france },
    National { name: "id-it", made: Made::OfBoth, length: 16, is_it: italy },
    National { name: "id-nl", made: Made::OfDigits, length: 9, is_it: netherlands },
    National { name: "id-pl", made: Made::OfDigits, length: 11, is_it: poland },
    National { name: "id-uk", made: Made::OfBoth, length: 9, is_it: britain },
    National { name: "id-us", made: Made::OfDigits, length: 9, is_it: america },
    National { name: "id-br", made: Made::OfDigits, length: 11, is_it: brazil },
    National { name: "id-in", made: Made::OfDigits, length: 12, is_it: india },
];

fn value(digit: u8) -> u32 {
    u32::from(digit - b'0')
}

/// Sum of digits, each times its weight.
fn weighed(digits: &[u8], weights: impl IntoIterator<Item = u32>) -> u32 {
    digits.iter().zip(weights).map(|(digit, weight)| value(*digit) * weight).sum()
}

fn number(digits: &[u8]) -> Option<u64> {
    std::str::from_utf8(digits).ok()?.parse().ok()
}

/// Steueridentifikationsnummer: one digit stands there two or three times, and ISO 7064 MOD 11,10.
fn germany(digits: &[u8], _: &[Piece]) -> bool {
    let mut times = [0; 10];
    digits[..10].iter().for_each(|digit| times[value(*digit) as usize] += 1);
    let repeated = times.iter().filter(|times| **times > 1).count();
    let product = digits[..10].iter().fold(10, |product, digit| {
        let sum = (value(*digit) + product) % 10;
        (if sum == 0 { 10 } else { sum }) * 2 % 11
    });
    digits[0] != b'0'
        && repeated == 1
        && times.iter().all(|n| *n < 4)
        && (11 - product) % 10 == value(digits[10])
}

/// DNI and NIE: a letter that follows from the number.
fn spain(characters: &[u8], _: &[Piece]) -> bool {
    let mut digits = characters[..8].to_vec();
    if let Some(first) = b"XYZ".iter().position(|letter| *letter == digits[0]) {
        digits[0] = b'0' + first as u8;
    }
    let letter = |number| b"TRWAGMYFPDXBNJZSQVHLCKE"[(number % 23) as usize];
    digits.iter().all(u8::is_ascii_digit) && number(&digits).map(letter) == Some(characters[8])
}

/// Numéro de sécurité sociale: a key of two digits; Corsica's departments have a letter.
fn france(characters: &[u8], _: &[Piece]) -> bool {
    let mut digits = characters.to_vec();
    match &characters[5..7] {
        b"2A" => digits[5..7].copy_from_slice(b"19"),
        b"2B" => digits[5..7].copy_from_slice(b"18"),
        _ => {}
    }
    let key = |digits: &[u8]| Some(97 - number(&digits[..13])? % 97);
    b"123478".contains(&digits[0])
        && digits.iter().all(u8::is_ascii_digit)
        && key(&digits) == number(&digits[13..])
}

/// Codice fiscale: letters and digits in their places, and a letter that follows from them.
fn italy(characters: &[u8], _: &[Piece]) -> bool {
    const ODD: [u32; 26] =
        [1, 0, 5, 7, 9, 13, 15, 17, 19, 21, 2, 4, 18, 20, 11, 3, 6, 8, 12, 14, 16, 10, 22, 25, 24, 23];
    // Two people who would have the same get letters for digits.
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

/// Burgerservicenummer: the test of eleven.
fn netherlands(digits: &[u8], _: &[Piece]) -> bool {
    let sum = weighed(&digits[..8], (2..=9).rev());
    sum > 0 && sum % 11 == value(digits[8])
}

/// PESEL: a date of birth and a check digit.
fn poland(digits: &[u8], _: &[Piece]) -> bool {
    let month = (value(digits[2]) * 10 + value(digits[3])) % 20;
    let day = value(digits[4]) * 10 + value(digits[5]);
    let sum = weighed(digits, [1, 3, 7, 9, 1, 3, 7, 9, 1, 3, 1]);
    (1..=12).contains(&month) && (1..=31).contains(&day) && sum.is_multiple_of(10)
}

/// National Insurance number: no check digit, so it is one only in its form `QQ 12 34 56 C`.
fn britain(characters: &[u8], pieces: &[Piece]) -> bool {
    let prefix = &characters[..2];
    let never =
        [b"BG", b"GB", b"KN", b"NK", b"NT", b"TN", b"ZZ"].iter().any(|pair| prefix == pair.as_slice());
    let letters =
        prefix.iter().all(|c| c.is_ascii_uppercase() && !b"DFIQUV".contains(c)) && prefix[1] != b'O';
    letters && !never && has_form(pieces, &[2, 2, 2, 2, 1]) && b"ABCD".contains(&characters[8])
}

/// Social Security number: no check digit, so it is one only in its form `123-45-6789`.
fn america(digits: &[u8], pieces: &[Piece]) -> bool {
    let never = digits.starts_with(b"000") || digits.starts_with(b"666") || digits[0] == b'9';
    has_form(pieces, &[3, 2, 4]) && !never && &digits[3..5] != b"00" && &digits[5..] != b"0000"
}

/// CPF: two check digits.
fn brazil(digits: &[u8], _: &[Piece]) -> bool {
    let check = |upto: usize| weighed(&digits[..upto], (2..=upto as u32 + 1).rev()) * 10 % 11 % 10;
    let alike = digits.iter().all(|digit| *digit == digits[0]);
    !alike && check(9) == value(digits[9]) && check(10) == value(digits[10])
}

/// Aadhaar: Verhoeff's check digit.
fn india(digits: &[u8], _: &[Piece]) -> bool {
    const TURN: [usize; 10] = [1, 5, 7, 6, 2, 8, 3, 0, 9, 4];
    // The dihedral group of five: what stands below 5 turns, the rest reflects.
    let product = |a: usize, b: usize| match (a < 5, b < 5) {
        (true, true) => (a + b) % 5,
        (true, false) => (a + b - 5) % 5 + 5,
        (false, true) => (a - 5 + 5 - b) % 5 + 5,
        (false, false) => (a + 5 - b) % 5,
    };
    let turned = |digit: usize, times: usize| (0..times).fold(digit, |digit, _| TURN[digit]);
    let check = digits
        .iter()
        .rev()
        .enumerate()
        .fold(0, |check, (at, digit)| product(check, turned(value(*digit) as usize, at % 8)));
    digits[0] >= b'2' && check == 0
}
