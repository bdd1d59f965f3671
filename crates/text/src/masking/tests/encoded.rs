//! Numbers inside JSON, URLs and Markdown.

use super::*;

#[test]
fn json_values_and_keys_are_decoded_and_the_rest_stays() {
    for (typed, shown) in [
        (r#"{"a":4111111111111111, "b":"keep\u00e9"}"#, r#"{"a":"************1111", "b":"keep\u00e9"}"#),
        (r#"{"a":"x\nDE89370400440532013000"}"#, r#"{"a":"x\n**********************"}"#),
        (r#"["4111 1111\r\n1111 1111",1.50]"#, r#"["**** ****\r\n**** 1111",1.50]"#),
        (r#"{"\u0034111111111111111":null}"#, r#"{"************1111":null}"#),
        (r#"{"a":"{\"b\":4111111111111111}"}"#, r#"{"a":"{\"b\":\"************1111\"}"}"#),
        (r#"{"cardNumber":4222222222222}"#, r#"{"cardNumber":"*********2222"}"#),
        // Not JSON, although it starts like it.
        ("[4111 1111 1111 1111]", "[**** **** **** 1111]"),
        (r#"{"a":"4111 1111\n1111 1111"#, r#"{"a":"**** ****\n**** 1111"#),
    ] {
        assert_eq!(masks(&DEFAULT_RULES).mask(typed).text, shown);
    }
    assert_unchanged("card", r#"{"ratio":0.4111111111111111,"rooms":[4111,1111,1111,1111]}"#);
}

#[test]
fn custom_patterns_keep_json_valid() {
    let word = Pattern { pattern: r"KD-\d+".into(), replace: Some(r#""gone""#.into()), ..Pattern::default() };
    let pin = Pattern { pattern: r#""pin":\d+"#.into(), ..Pattern::default() };
    let order = Pattern { pattern: r#""order":"\d+""#.into(), keep: true, ..Pattern::default() };
    let all = [("word", &word), ("pin", &pin), ("order", &order)];
    let own = |name: &str| all.iter().find(|(known, _)| *known == name).map(|(_, pattern)| *pattern);
    let masks = Masks::new(["card", "word", "pin", "order"], own);
    assert_eq!(
        masks.mask(r#"{"a":"KD-1","pin":1234,"order":"4111111111111111"}"#).text,
        r#"{"a":"\"gone\"","***":"****","order":"4111111111111111"}"#
    );
}

#[test]
fn urls_are_decoded_and_keep_their_escapes() {
    for (typed, shown) in [
        ("?c=4111%201111%201111%201111&x=1", "?c=****%20****%20****%201111&x=1"),
        ("?c=my+4111+1111+1111+1111", "?c=my+****+****+****+1111"),
        ("?c=card%3A%204111111111111111", "?c=card%3A%20************1111"),
        ("?to=%3Fc%3D4111%25201111%25201111%25201111", "?to=%3Fc%3D****%2520****%2520****%25201111"),
        ("?c=4111%C2%A01111%C2%A01111%C2%A01111", "?c=****%C2%A0****%C2%A0****%C2%A01111"),
        ("?c=%34111111111111111", "?c=************1111"),
        ("?i=pay%20DE89+3704+0044+0532+0130+00", "?i=pay%20****+****+****+****+****+**"),
        ("50%4111 1111 1111 1111", "50%**** **** **** 1111"),
    ] {
        let masked = masks(&DEFAULT_RULES).mask(typed);
        assert_eq!((masked.text.as_ref(), masked.matched_rules.len()), (shown, 1));
    }
    assert_masks("email", "?to=ann%40example.com", "?to=***%40*******.***");
}

#[test]
fn markup_within_a_value_does_not_hide_it() {
    for (rule, typed, shown) in [
        ("iban", "**DE89 3704** 0044 0532 0130 00", "****** ****** **** **** **** **"),
        (
            "iban",
            "DE89 37\u{2060}*\u{2060}04\u{2060}* 0044 0532 0130 00",
            "**** **\u{2060}*\u{2060}**\u{2060}* **** **** **** **",
        ),
        ("iban", "__DE89__ __3704__ `0044` ~0532~ 0130\\-00", "__****__ __****__ `****` ~****~ ****\\-**"),
        ("card", "4111 11**11 11**11 1111", "**** ****** ****** 1111"),
        (
            "card",
            "4111 [1111](a?b[]=5555555555554444) 1111 1111",
            "**** [****](*?*[]=****************) **** 1111",
        ),
        ("card", "4111*1111*11111111", "**************1111"),
        ("iban", "*DE*89 3704 0044 0532 0130 00", "****** **** **** **** **** **"),
        ("card", "**CVC** `737`", "**CVC** `***`"),
        ("email", "**ann**@example.com", "*******@*******.***"),
        ("id-us", "219-`09`-9999", "***-`**`-****"),
    ] {
        assert_masks(rule, typed, shown);
    }
    assert_unchanged("card", "4111*1111 * 1111*1111");
    assert_unchanged("card", "4111 1111 **** 1111 1111");
}

#[test]
fn an_exception_also_covers_its_formatted_value() {
    let ours = Pattern { pattern: "DE89 3704 0044 0532 0130 00".into(), keep: true, ..Pattern::default() };
    let masks = Masks::new(["iban", "ours"], |name| (name == "ours").then_some(&ours));
    assert!(masks.mask("DE89 **3704** 0044 0532 0130 00").matched_rules.is_empty());
}

proptest! {
    #[test]
    fn no_mix_of_syntax_and_digits_panics_or_breaks_json(
        text in r#"([\[\]{}",:\\%+./ \n*_`()-]|[0-9]{1,4}|4111111111111111|\\u00[0-9]{2}|\\ud83d|%2[05]|%D9%A4|DE|é|x){0,40}"#,
    ) {
        let masks = masks(&["card", "iban", "phone", "email", "id-es"]);
        let quoted = format!("[\"{}\"]", text.replace('\\', "\\\\").replace('"', "\\\"").replace('\n', "\\n"));
        prop_assert!(is_json(&masks.mask(&quoted).text));
        prop_assert!(!is_json(&text) || is_json(&masks.mask(&text).text));
        drop(masks.mask(&text));
    }
}
