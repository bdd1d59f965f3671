//! Phone numbers in E.164 form.

/// The E.164 form of a number in international form, or `None` if it cannot be one.
#[must_use]
pub fn e164(typed: &str, _region: Option<&str>) -> Option<String> {
    let digits: String = typed.trim().strip_prefix('+')?.chars().filter(|c| !" -().".contains(*c)).collect();
    let is_number = (7..=15).contains(&digits.len()) && digits.bytes().all(|byte| byte.is_ascii_digit());
    is_number.then(|| format!("+{digits}"))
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
