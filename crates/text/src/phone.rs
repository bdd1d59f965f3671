//! Phone numbers in E.164 form, by libphonenumber's rules. Its metadata is loaded at the first use, and the
//! patterns of a country when a number of that country is first parsed.

use rlibphonenumber::{
    NumberLengthType, PHONE_NUMBER_UTIL, PhoneNumber, PhoneNumberFormat, PhoneNumberType, Region,
};

use crate::number;

/// The minimum number of digits for reading a number without a plus sign as international. A shorter number
/// that is not valid nationally probably lacks an area code instead.
const INTERNATIONAL_DIGITS_MIN: usize = 10;
/// Fixed lines rarely have this many digits after the trunk prefix.
const LONG_NATIONAL_DIGITS: usize = 11;
const REPARSES_MAX: usize = 8;

/// How a number without a plus sign was interpreted. Reported only if the number is ambiguous, or is valid
/// only in an unusual interpretation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Guess {
    International,
    National,
}

/// Whether an upper-case ISO 3166-1 code names a region that has phone numbers.
#[must_use]
pub fn is_region(code: &str) -> bool {
    let region = code.parse::<Region>();
    region.is_ok_and(|region| PHONE_NUMBER_UTIL.get_supported_regions().any(|known| known == region))
}

/// The E.164 form of a number in international form, or in the national form of `region`.
///
/// The number must have a possible length; whether it is assigned is not checked, because that changes over
/// time. A number without its area code is ambiguous, and the E.164 form of one with an extension would stand
/// for a whole company, so both give `None`.
#[must_use]
pub fn e164(typed: &str, region: Option<&str>) -> Option<String> {
    let number = PHONE_NUMBER_UTIL.parse(typed, region.and_then(|code| code.parse().ok())).ok()?;
    let is_complete = matches!(number.is_possible_with_reason(), Ok(NumberLengthType::IsPossible));
    (is_complete && number.extension.is_none())
        .then(|| number.format_as(PhoneNumberFormat::E164).into_owned())
}

/// The digits of an E.164 number after its country code.
#[must_use]
pub fn without_country_code(number: &str) -> Option<&str> {
    let country = parse(number)?.country_code;
    number.strip_prefix(&format!("+{country}"))
}

/// The ways to write an E.164 number without its country code: bare, and as it is dialed within its country.
pub fn national_forms(number: &str) -> Vec<String> {
    let Some(parsed) = parse(number) else { return Vec::new() };
    let bare = number.strip_prefix(&format!("+{}", parsed.country_code)).map(str::to_owned);
    bare.into_iter().chain([parsed.format_as(PhoneNumberFormat::National).into_owned()]).collect()
}

/// The E.164 form that was most likely meant. Providers and spreadsheets omit the plus sign, so digits that are
/// implausible in `region` are read as an international number. Without a region, `+` or `00` is required.
/// Reading the result again does not change it.
#[must_use]
pub fn most_likely_e164(typed: &str, region: Option<&str>) -> Option<(String, Option<Guess>)> {
    let (mut number, guess) = parse_once(typed, region)?;
    if number == typed {
        return Some((number, guess));
    }
    // Each pass of libphonenumber can remove another trunk prefix or carrier code.
    for _ in 0..REPARSES_MAX {
        let reparsed = e164_or_alternative(&number, region)?;
        if reparsed == number {
            return Some((number, guess));
        }
        number = reparsed;
    }
    None
}

fn parse_once(typed: &str, region: Option<&str>) -> Option<(String, Option<Guess>)> {
    let typed = number::digits(typed).unwrap_or_else(|| typed.to_owned());
    if region.is_none()
        && let Some(rest) = typed.strip_prefix("00")
    {
        return as_international(rest).filter(|number| is_in_use(number)).map(|number| (number, None));
    }
    let as_typed = e164_or_alternative(&typed, region);
    let other =
        region.and_then(|_| as_international(&typed)).filter(|other| Some(other) != as_typed.as_ref());
    let Some(other) = other else { return as_typed.map(|number| (number, None)) };
    let digits = &other[1..];
    let is_other_in_use = is_in_use(&other);
    let Some(national) = as_typed else {
        let is_meant = is_other_in_use && digits.len() >= INTERNATIONAL_DIGITS_MIN;
        return is_meant.then_some((other, Some(Guess::International)));
    };
    let parsed = parse(&national)?;
    let is_usual_form =
        parsed.format_as(PhoneNumberFormat::National).chars().filter(char::is_ascii_digit).eq(digits.chars());
    let is_mobile = matches!(parsed.get_type(), PhoneNumberType::Mobile | PhoneNumberType::FixedLineOrMobile);
    let is_plausible =
        is_in_use(&national) && (is_usual_form || is_mobile || digits.len() < LONG_NATIONAL_DIGITS);
    if is_other_in_use && !is_plausible {
        return Some((other, Some(Guess::International)));
    }
    let is_certain = is_usual_form || (is_plausible && !is_other_in_use);
    Some((national, (!is_certain).then_some(Guess::National)))
}

/// Every number that a search for `typed` may mean, the most likely first.
#[must_use]
pub fn possible_numbers(typed: &str, region: Option<&str>) -> Vec<String> {
    let likely = most_likely_e164(typed, region).map(|(number, _)| number);
    let mut all = Vec::new();
    for number in [likely, e164(typed, region), as_international(typed)].into_iter().flatten() {
        if !all.contains(&number) {
            all.push(number);
        }
    }
    all
}

/// The E.164 form of a number to which a message is sent. It needs no plus sign even without a region.
#[must_use]
pub fn recipient(typed: &str, region: Option<&str>) -> Option<String> {
    possible_numbers(typed, region).into_iter().next()
}

/// The E.164 form of a provider's address, if it is an international number with or without a plus sign.
/// Providers know numbers that the metadata lacks, so only the length is checked.
#[must_use]
pub fn from_provider(address: &str) -> Option<String> {
    let digits = address.strip_prefix('+').unwrap_or(address);
    let is_international = (8..=15).contains(&digits.len())
        && !digits.starts_with('0')
        && digits.bytes().all(|byte| byte.is_ascii_digit());
    is_international.then(|| format!("+{digits}"))
}

/// Whether an E.164 number is one repeated digit that is not in use, such as `+1 999 999 9999`.
#[must_use]
pub fn is_placeholder(number: &str) -> bool {
    let is_repeated = |digits: &str| digits.as_bytes().windows(2).all(|pair| pair[0] == pair[1]);
    // The first check avoids parsing most numbers.
    number.get(4..).is_some_and(is_repeated)
        && without_country_code(number).is_some_and(is_repeated)
        && !is_in_use(number)
}

/// The forms in which release 0.3 stored an E.164 number that was written without its plus sign: as a
/// national number of Germany or Austria, whose numbers have no fixed length. Empty for a short number,
/// because the misread form could be another person's real number.
#[must_use]
pub fn legacy_misreadings(number: &str) -> Vec<String> {
    match number.strip_prefix('+').filter(|digits| digits.len() > LONG_NATIONAL_DIGITS) {
        Some(digits) => vec![format!("+49{digits}"), format!("+43{digits}")],
        None => Vec::new(),
    }
}

/// Like [`e164`], but it also accepts a provider's [`alternative_form`] form that can no longer be dialed.
fn e164_or_alternative(typed: &str, region: Option<&str>) -> Option<String> {
    e164(typed, region).or_else(|| {
        let number = PHONE_NUMBER_UTIL.parse(typed, region.and_then(|code| code.parse().ok())).ok()?;
        let written = number.format_as(PhoneNumberFormat::E164).into_owned();
        (number.extension.is_none() && is_in_use(&alternative_form(&written)?)).then_some(written)
    })
}

fn as_international(typed: &str) -> Option<String> {
    if typed.starts_with('0') || typed.contains('+') {
        None
    } else {
        e164_or_alternative(&format!("+{typed}"), None)
    }
}

fn is_in_use(number: &str) -> bool {
    let is_valid = |number: &str| parse(number).is_some_and(|number| number.is_valid());
    is_valid(number) || alternative_form(number).is_some_and(|other| is_valid(&other))
}

fn parse(number: &str) -> Option<PhoneNumber> {
    PHONE_NUMBER_UTIL.parse(number, None).ok()
}

/// The other form in which messaging providers write an E.164 number: with or without the ninth digit of
/// Brazil's mobile numbers, the 1 after Mexico's country code, or the 9 after Argentina's.
#[must_use]
pub fn alternative_form(number: &str) -> Option<String> {
    let (country, national) = number.split_at_checked(3).filter(|_| number.is_ascii())?;
    let (area, subscriber) = national.split_at_checked(2)?;
    let is_mobile = |digits: &str| digits.len() == 8 && digits.starts_with(['6', '7', '8', '9']);
    let other = match (country, national.len()) {
        ("+55", 10) if is_mobile(subscriber) => format!("{area}9{subscriber}"),
        ("+55", 11) => format!("{area}{}", subscriber.strip_prefix('9').filter(|rest| is_mobile(rest))?),
        ("+52", 10) => format!("1{national}"),
        ("+52", 11) => national.strip_prefix('1')?.to_owned(),
        ("+54", 10) => format!("9{national}"),
        ("+54", 11) => national.strip_prefix('9')?.to_owned(),
        _ => return None,
    };
    Some(format!("{country}{other}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Region, national form, international form and E.164 form.
    #[track_caller]
    fn assert_one_number([region, national, international, expected]: [&str; 4]) {
        assert!(is_region(region), "{region}");
        assert_eq!(e164(national, Some(region)).as_deref(), Some(expected), "{national} in {region}");
        assert_eq!(e164(international, None).as_deref(), Some(expected), "{international}");
        for typed in [national, international] {
            assert_eq!(
                most_likely_e164(typed, Some(region)),
                Some((expected.to_owned(), None)),
                "{typed} in {region}"
            );
        }
    }

    #[test]
    fn national_and_international_forms_give_one_number() {
        for number in [
            ["DE", "030 / 23 12 50 07", "+49 (0)30 23125007", "+493023125007"],
            ["DE", "0044 20 7946 0018", "tel:+44-20-7946-0018", "+442079460018"],
            ["GB", "07700 900417", "+44 7700 900417", "+447700900417"],
            ["US", "(202) 555-0143", "+1 202.555.0143", "+12025550143"],
            ["IT", "06 5550 1987", "+39 06 5550 1987", "+390655501987"],
            ["AR", "011 15-5550-1987", "+54 9 11 5550-1987", "+5491155501987"],
            ["RW", "250 550 198", "+250 250 550 198", "+250250550198"],
            ["EG", "٠١٠٠٥٥٥٠١٩٨", "+20 100 555 0198", "+201005550198"],
        ] {
            assert_one_number(number);
        }
    }

    #[test]
    fn incomplete_and_ambiguous_numbers_are_rejected() {
        for typed in
            ["", "+", "none", "555-0143", "202 555 0143 ext. 12", "202 555 0143 0143", "+999 1234567"]
        {
            assert_eq!(e164(typed, Some("US")), None, "{typed}");
        }
        assert_eq!(e164("030 23125007", None), None);
        assert_eq!(most_likely_e164("0049 171 3920012", None), Some(("+491713920012".to_owned(), None)));
        assert_eq!(most_likely_e164("0012345", None), None);
        assert!(!["UK", "AQ", "ZZ", ""].into_iter().any(is_region));
    }

    #[test]
    fn reading_a_result_again_does_not_change_it() {
        let prefixes = ["", "0", "00", "000", "0015", "90", "1", "88", "06", "+550", "+4900"];
        let numbers = ["4930901820", "30901820", "11987654321", "8005550143"];
        let typed = prefixes.map(|prefix| numbers.map(|digits| format!("{prefix}{digits}"))).concat();
        for region in ["BR", "DE", "AR", "MX", "US", "RU", "HU", "CO", "GB"].map(Some) {
            for (number, _) in typed.iter().filter_map(|typed| most_likely_e164(typed, region)) {
                assert_eq!(most_likely_e164(&number, region), Some((number, None)), "{region:?}");
            }
        }
        assert!(most_likely_e164("004930901820", Some("BR")).is_some());
    }

    /// `HOLDFAST_PHONES` may name a CSV file with the columns region, country_code, type, national,
    /// international and e164.
    #[test]
    fn every_number_of_an_external_file_gives_one_number() {
        let Some(path) = std::env::var_os("HOLDFAST_PHONES") else { return };
        let text = std::fs::read_to_string(path).unwrap();
        assert!(text.lines().count() > 1, "the file has no rows");
        for line in text.lines().skip(1) {
            let columns: Vec<&str> = line.split(',').collect();
            assert_one_number([columns[0], columns[3], columns[4], columns[5]]);
        }
    }
}
