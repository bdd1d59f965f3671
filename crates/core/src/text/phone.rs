//! Phone numbers in E.164 form, by libphonenumber's rules. Its metadata is loaded at the first use, and the
//! patterns of a country when a number of that country is first parsed.

use rlibphonenumber::{NumberLengthType, PHONE_NUMBER_UTIL, PhoneNumberFormat, Region};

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
    let country = PHONE_NUMBER_UTIL.parse(number, None).ok()?.country_code;
    number.strip_prefix(&format!("+{country}"))
}

/// The E.164 form of a number to which a message is sent. Providers write the country code without a plus sign,
/// so a number that is not in use in `region` is also tried in that form.
#[must_use]
pub fn recipient(typed: &str, region: Option<&str>) -> Option<String> {
    let is_in_use =
        |number: &String| PHONE_NUMBER_UTIL.parse(number, None).is_ok_and(|number| number.is_valid());
    let (as_typed, international) = (e164(typed, region), e164(&format!("+{typed}"), None));
    let in_use = as_typed.iter().chain(&international).find(|number| is_in_use(number)).cloned();
    in_use.or(as_typed).or(international)
}

/// The other form in which messaging providers write an E.164 number: with or without the ninth digit of
/// Brazil's mobile numbers, the 1 after Mexico's country code, or the 9 after Argentina's.
#[must_use]
pub fn alternative(number: &str) -> Option<String> {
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
        assert!(!["UK", "AQ", "ZZ", ""].into_iter().any(is_region));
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
