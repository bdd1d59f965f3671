//! Examples of what each rule masks, and what it leaves unchanged.

use proptest::prelude::*;

use super::*;

mod accuracy;
mod continued;
mod encoded;

fn masks(names: &[&str]) -> Masks {
    Masks::new(names.iter().copied(), |_| None)
}

#[track_caller]
fn assert_masks(rule: &str, text: &str, shown: &str) {
    let masked = masks(&[rule]).mask(text);
    assert_eq!(masked.text, shown);
    assert!(!masked.matched_rules.is_empty());
}

#[track_caller]
fn assert_unchanged(rule: &str, text: &str) {
    assert_eq!(
        masks(&[rule]).mask(text),
        Masked { text: Cow::Borrowed(text), matched_rules: Vec::new(), revealable_text: None }
    );
}

#[test]
fn cards_keep_their_last_four_digits() {
    assert_masks("card", "my card 4111 1111 1111 1111, please", "my card **** **** **** 1111, please");
    assert_masks("card", "4111111111111111", "************1111");
    assert_masks("card", "Visa4111-1111-1111-1111.", "Visa****-****-****-1111.");
    assert_masks("card", "3782 822463 10005 and 30569309025904", "**** ****** *0005 and **********5904");
    assert_masks("card", "4111\n1111\n1111\n1111", "****\n****\n****\n1111");
    assert_masks("card", "4111 – 1111 – 1111 – 1111", "**** – **** – **** – 1111");
    assert_masks("card", "valid 12/27 5555 5555 5555 4444", "valid 12/27 **** **** **** 4444");
}

#[test]
fn cards_are_found_in_any_script_and_despite_invisible_characters() {
    assert_masks("card", "٤١١١ ١١١١ ١١١١ ١١١١", "**** **** **** ١١١١");
    assert_masks("card", "４１１１　１１１１　１１１１　１１１１", "****　****　****　１１１１");
    assert_masks("card", "४१११११११११११११११", "************११११");
    assert_masks(
        "card",
        "4111\u{200b}1111\u{200b}1111\u{200b}1111",
        "****\u{200b}****\u{200b}****\u{200b}1111",
    );
    assert_masks("card", "4\u{fe0f}\u{20e3}111 1111 1111 1111", "*\u{fe0f}\u{20e3}*** **** **** 1111");
}

#[test]
fn other_numbers_are_not_masked() {
    for text in [
        "4111 1111 1111 1112",
        "order 48213, ISBN 978-3-16-148410-0, 2026-12-24 18:40:12.123",
        "1766595603123 is a time",
        "41111111111111111111111",
        "1234 5678 9012 3456",
        "48123456\n12345674",
    ] {
        assert_unchanged("card", text);
    }
}

#[test]
fn cards_are_found_however_they_are_grouped() {
    for (typed, shown) in [
        ("4111 1111 1111 1111 12/28 123", "**** **** **** 1111 12/28 ***"),
        ("4111 1111 1111 1111 1228", "**** **** **** 1111 1228"),
        ("4111111111111111|12|28", "************1111|12|28"),
        ("4111111111111111cvv123", "************1111cvv***"),
        ("pin 1234 4111 1111 1111 1111", "pin 1234 **** **** **** 1111"),
        ("4111 1111 1111 1111 5555 5555 5555 4444", "**** **** **** 1111 **** **** **** 4444"),
        ("4111111111111111,5555555555554444", "************1111,************4444"),
        ("4111ー1111ー1111ー1111", "****ー****ー****ー1111"),
        ("020 7946 0958 4111 1111 1111 1111", "020 7946 0958 **** **** **** 1111"),
        ("4222 2222 2222 2", "**** **** *222 2"),
        ("4111.1111.1111.1111", "****.****.****.1111"),
        ("4111    1111\t1111 \r\n 1111", "****    ****\t**** \r\n 1111"),
        ("4111 1111 11\n11 1111", "**** **** **\n** 1111"),
        ("41111111 11111111", "******** ****1111"),
        ("411 11111 1111 1111", "*** ***** **** 1111"),
        ("4 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1", "* * * * * * * * * * * * 1 1 1 1"),
        ("3782 8224 6310 005", "**** **** ***0 005"),
        ("card: 4111, 1111, 1111, 1111", "card: ****, ****, ****, 1111"),
        ("4111, 1111, 1111, 1111", "****, ****, ****, 1111"),
        ("4111、1111、1111、1111", "****、****、****、1111"),
        ("**4111** **1111** **1111** **1111**", "******** ******** ******** **1111**"),
        ("`4111` `1111` `1111` `1111`", "`****` `****` `****` `1111`"),
        ("카드 4111ㅡ1111ㅡ1111ㅡ1111", "카드 ****ㅡ****ㅡ****ㅡ1111"),
        ("4111 ｰ 1111 ｰ 1111 ｰ 1111", "**** ｰ **** ｰ **** ｰ 1111"),
        ("my Visa is 4222222222222", "my Visa is *********2222"),
        ("order 4111111111111111", "order ************1111"),
    ] {
        assert_masks("card", typed, shown);
    }
}

#[test]
fn numbers_in_other_known_formats_are_not_cards() {
    for text in [
        "I am away 26.06.2026 - 17.06.2027",
        "call +49 30 55871263 / 0171 2819980",
        "home or work: 383-555-5362 / 599-555-1153",
        "0.4111111111111111 or 3,4111111111111111",
        "4 111 111 111 111 111 coins",
        "4111 1111 / 1111 1111",
        "9400 4111 1111 1111 1111 44",
        "sha 9f4111111111111111c0",
        "41111111-1111-1111-a111-111111111111",
        "order no. 30569309025904",
        "30569309025904.5",
        "orders 4111, 1111, 1111, 1111",
        "4111, 1111, 1111, 1111, 2222",
        "rooms 4000, 4010, 4020, 4036",
    ] {
        assert_unchanged("card", text);
    }
}

#[test]
fn phone_numbers_are_found_beside_other_numbers() {
    for (typed, shown) in [
        ("on 14.03.2027 020 7946 0958", "on 14.03.2027 *** **** ****"),
        ("020 7946 0958 10:30", "*** **** **** 10:30"),
        ("020 7946 0958 020 7946 0959", "*** **** **** *** **** ****"),
        ("+49 (0)30 1234567 / 0171 2819980", "+** (*)** ******* / **** *******"),
        ("+687 20.12.34", "+*** **.**.**"),
        ("мой номер 8 (916) 123-45-67", "мой номер * (***) ***-**-**"),
        ("8-916-123-45-67, 89161234567", "*-***-***-**-**, ***********"),
        ("01.23.45.67.89", "**.**.**.**.**"),
        ("(415) 555-2671x12", "(***) ***-****x12"),
        ("my mobile is 612 34 56 78", "my mobile is *** ** ** **"),
        ("wa.me/?to=%2B4915112345678", "wa.me/?to=%2B*************"),
    ] {
        assert_masks("phone", typed, shown);
    }
    for text in [
        "Can you come on 14.03.2027 10:30?",
        "01.03.2027 10:30-11:30, 09.00-17.00 or 0900-1700",
        "Where is parcel 1Z52A8X90341276553?",
        "It is 9400 1118 0412 7733 5120 44",
        "order 112-4418203-0937265, invoice no. 00123456, INV-0012345",
        "a phone for 1299000 won",
        "0.00012345 BTC, +52.520008, 12 050 000 000 dong",
    ] {
        assert_unchanged("phone", text);
    }
}

#[test]
fn ibans_are_masked_completely() {
    assert_masks("iban", "IBAN: DE89 3704 0044 0532 0130 00!", "IBAN: **** **** **** **** **** **!");
    assert_masks("iban", "to gb29nwbk60161331926819 please", "to ********************** please");
    assert_masks("iban", "IBANDE89370400440532013000BIC", "IBAN**********************BIC");
    assert_masks("iban", "de 89 3704-0044\n0532 0130 00", "** ** ****-****\n**** **** **");
    assert_masks("iban", "IR580540105180021273113007", "**************************");
    assert_unchanged("iban", "DE88 3704 0044 0532 0130 00 is none");
    assert_unchanged("iban", "the GB29 room");
}

#[test]
fn national_ids_are_recognized_by_their_check_digits() {
    for (rule, number, shown) in [
        ("id-de", "86 095 742 719", "** *** *** ***"),
        ("id-es", "12345678Z", "*********"),
        ("id-es", "X1234567L", "*********"),
        ("id-fr", "2 55 08 14 168 025 38", "* ** ** ** *** *** **"),
        ("id-it", "RSSMRA85T10A562S", "****************"),
        ("id-nl", "111222333", "*********"),
        ("id-pl", "44051401359", "***********"),
        ("id-uk", "AB 12 34 56 C", "** ** ** ** *"),
        ("id-us", "219-09-9999", "***-**-****"),
        ("id-br", "529.982.247-25", "***.***.***-**"),
        ("id-in", "2341 2341 2346", "**** **** ****"),
    ] {
        assert_masks(rule, &format!("it is {number}."), &format!("it is {shown}."));
    }
    for (rule, other) in [
        ("id-de", "86095742718"),
        ("id-es", "12345678A"),
        ("id-fr", "255081416802539"),
        ("id-it", "RSSMRA85T10A562T"),
        ("id-nl", "111222334"),
        ("id-pl", "44051401358"),
        ("id-uk", "AB123456C"),
        ("id-us", "219099999"),
        ("id-br", "529.982.247-26"),
        ("id-in", "2341 2341 2345"),
    ] {
        assert_unchanged(rule, other);
    }
}

#[test]
fn email_addresses_and_phone_numbers_are_masked() {
    assert_masks("email", "write to jürgen.groß@post.example.com.", "write to ******.****@****.*******.***.");
    assert_masks("email", "我的邮箱是ann@example.com谢谢", "我的邮箱是***@*******.***谢谢");
    assert_masks("email", "пишите на анна2@почта.рф!", "пишите на *****@*****.**!");
    assert_unchanged("email", "meet @ noon, @leyla, a@b");
    assert_masks("phone", "call +49 30 123456 or (030) 1234-567", "call +** ** ****** or (***) ****-***");
    assert_unchanged("phone", "on 01.02.2026, order 4821377");
}

#[test]
fn custom_patterns_replace_or_exempt_matches_and_are_validated() {
    let own = |pattern: &str, replace: Option<&str>, keep| Pattern {
        pattern: pattern.into(),
        replace: replace.map(str::to_owned),
        keep,
        live: false,
    };
    let number = own(r"KD-\d{8}", Some("[customer number]"), false);
    let order = own(r"\b4\d{15}\b", None, true);
    let of = |name: &str| match name {
        "customer" => Some(&number),
        "order" => Some(&order),
        _ => None,
    };
    let masks = Masks::new(["card", "customer", "order"], of);
    let masked = masks.mask("KD-١٢٣٤٥٦٧٨ has order 4111111111111111 and card 5555555555554444");
    assert_eq!(masked.text, "[customer number] has order 4111111111111111 and card ************4444");
    let names: Vec<&str> = masked.matched_rules.iter().map(|rule| masks.rule_name(*rule)).collect();
    assert_eq!(names, ["customer", "card"]);
    let rejected = |pattern: &str| own(pattern, None, false).check();
    assert!(rejected("(").unwrap_err().to_string().contains("unclosed"));
    assert!(rejected("a*").unwrap_err().to_string().contains("empty string"));
    assert!(rejected(r"\w{5000}").unwrap_err().to_string().contains("large"));
}

#[test]
fn the_staff_view_reveals_only_matches_of_live_rules() {
    let live = Pattern { live: true, ..Pattern::default() };
    let masks = Masks::new(["card", "iban"], |name| (name == "iban").then_some(&live));
    let masked = masks.mask("from DE89370400440532013000, not 4111111111111111");
    assert_eq!(masked.text, "from **********************, not ************1111");
    assert_eq!(masked.revealable_text.unwrap(), "from DE89370400440532013000, not ************1111");
    assert_eq!(masks.mask("4111111111111111").revealable_text, None);
}

#[test]
fn a_typing_preview_masks_incomplete_numbers() {
    let masks = masks(&DEFAULT_RULES);
    assert_eq!(masks.mask_preview("my card is 4111 11"), "my card is **** **");
    assert_eq!(masks.mask_preview("my card is"), "my card is");
}

#[test]
fn decimal_digits_of_every_script_are_recognized() {
    let digits = regex::Regex::new(r"^\d$").unwrap();
    for c in ('\0'..=char::MAX).filter(|c| digits.is_match(c.encode_utf8(&mut [0; 4]))) {
        let value = fold::digit_value(c);
        assert!(value.is_some_and(|value| value < 10), "{c:?}");
    }
}

proptest! {
    #[test]
    fn masking_only_replaces_characters_with_stars(text in "(\\PC|[0-9 ]{1,6}){0,40}") {
        prop_assume!(!is_json(&text) && !escapes::has_escapes(&text));
        let masked = masks(&["card", "iban", "phone", "id-nl"]).mask(&text);
        prop_assert_eq!(masked.text.chars().count(), text.chars().count());
        let changed = masked.text.chars().zip(text.chars()).all(|(now, was)| now == was || now == MASK_CHAR);
        prop_assert!(changed);
        if masked.matched_rules.is_empty() {
            prop_assert_eq!(masked.text.as_ref(), text.as_str());
        }
    }
}
