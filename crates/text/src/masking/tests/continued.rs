//! Security codes, numbers that are spread over messages, and files.

use super::{EarlierMessages, assert_masks, assert_unchanged, masks};

#[test]
fn a_security_code_is_masked_in_each_language_of_the_widget() {
    for text in [
        "CVC 737",
        "cvv2: 737",
        "the CVC on the back is 737.",
        "737 is my cvv",
        "my security code is 737",
        "card_cvc=737&x=y",
        "Die Kartenprüfnummer lautet 737",
        "CVC-Code 737",
        "le cryptogramme visuel est 737",
        "el código de seguridad es 737",
        "il codice di sicurezza è 737",
        "o código de segurança é 737",
        "de beveiligingscode is 737",
        "kod bezpieczeństwa to 737",
        "güvenlik kodum 737",
        "رمز الأمان هو 737",
        "セキュリティコードは737です",
        "安全码是737",
        r#"{"securityCode": "737"}"#,
    ] {
        assert_masks("card", text, &text.replace("737", "***"));
    }
    assert_masks("card", "CVV：７３７３", "CVV：****");
    assert_masks("card", "3782 822463 10005, CID 7373", "**** ****** *0005, CID ****");
    assert_masks("card", "4111111111111111,12/2028,737\n", "************1111,12/2028,***\n");
    assert_masks("card", "4111 1111 1111 1111 737 12/28", "**** **** **** 1111 *** 12/28");
    assert_masks("card", "4111 1111 1111 1111 12/28", "**** **** **** 1111 12/28");
    assert_eq!(masks(&["card"]).mask_value("customer.cvc", "737").text, "***");
}

#[test]
fn other_short_numbers_are_no_security_codes() {
    for text in [
        "The CVC was rejected with error 402",
        "I entered my CVC, and order 1234 failed",
        "the security code of the gate is 4821",
        "your security code is 482193",
        "https://shop.example/?cid=123",
        "the acid 500 ml",
        "on 12/28 737",
    ] {
        assert_unchanged("card", text);
    }
    assert_masks("card", "4111111111111111 on 12/28 250 EUR", "************1111 on 12/28 250 EUR");
}

/// The last of a customer's messages as it is stored.
fn last_masked(messages: &[&str], question: Option<&str>) -> String {
    let masks = masks(&["card", "iban"]);
    let mut stored: Vec<String> = Vec::new();
    for text in messages {
        let own = stored.iter().rev().map(String::as_str).collect();
        let earlier = EarlierMessages { same_side: own, question, ..EarlierMessages::default() };
        stored.push(masks.mask_after(&earlier, text).text.into_owned());
    }
    stored.pop().unwrap()
}

#[test]
fn the_part_that_completes_a_number_is_masked() {
    for (messages, shown) in [
        (&["4111 1111", "1111 1111"][..], "**** ****"),
        (&["it starts with 5555-5555,", "one moment", "then 5555-4444, thanks"], "then ****-****, thanks"),
        (&["order 77", "4111", "1111", "1111", "1111"], "****"),
        (&["41111111", "11111111"], "********"),
        (&["4111", "1111 1111 1111"], "**** **** 1111"),
        (&["5555 5555", "5555 4444", "5555 4444"], "**** ****"),
        (&["5555 5555", "5555 4444", "5555 4444", "5555 4444", "5555 4444", "5555 4444"], "**** ****"),
        (&["4111", "1111 1111 1111", "1111 1111 1111"], "**** **** 1111"),
        (&["DE89 3704 0044", "0532 0130 00"], "**** **** **"),
        (&["4111 1111", "1111 1112"], "1111 1112"),
        (&["from 26.06.2026", "to 17.06.2027"], "to 17.06.2027"),
        (&["order 41111111", "11111111"], "11111111"),
    ] {
        assert_eq!(last_masked(messages, None), shown, "{messages:?}");
    }
}

#[test]
fn a_code_on_its_own_is_masked_after_a_card_or_a_question() {
    let (card, amex) = ("4111 1111 1111 1111", "3782 822463 10005");
    for (messages, question, shown) in [
        (&[card, "737"][..], None, "***"),
        (&[card, "valid until 12/28", "737"], None, "***"),
        (&[card, "12/28 737"], None, "12/28 ***"),
        (&["4111 1111", "1111 1111", "737"], None, "***"),
        (&["it is 737"], Some("And the CVC?"), "it is ***"),
        (&["order 737"], Some("Never tell us your CVC."), "order 737"),
        (&[card, "250 EUR"], None, "250 EUR"),
        (&[card, "thanks", "737"], None, "737"),
        (&["737"], Some("Which room?"), "737"),
        (&["Please refund to DE89370400440532013000", "1002"], None, "1002"),
        (&["AT61 1904 3002 3457 3201", "250"], None, "250"),
        (&[card, "1228", "1228", "737"], None, "***"),
        (&[card, "1228", "737"], None, "***"),
        (&["4111", "1111", "1111", "1111", "737"], None, "***"),
        (&[amex, "1228", "7373", "7373"], None, "****"),
        (&[card, "737", "737"], None, "***"),
        (&[card, "1228", "1228", "1228", "1228", "737"], None, "***"),
        (&[card, "1228", "7373"], Some("And the CVC?"), "****"),
        (&["*3782 822463 10005*", "1228", "7373"], None, "****"),
        (&["*378282246310005", "1228", "7373"], None, "****"),
        (&["3782 8224 6310 005", "1228", "7373"], None, "****"),
        (&["3782 822463", "10005", "1228", "7373"], None, "****"),
        (&["4111 1111", "1111 1111 until 12/28", "737"], None, "***"),
        (&["4", "111 1111 1111 1111", "737"], None, "***"),
        (&["BE68 5390 0754 7034", "250"], None, "250"),
        (&["order 77", "NL91ABNA0417164300", "1002"], None, "1002"),
        (&["4711", "NO93 8601 1117 947", "250"], None, "250"),
    ] {
        assert_eq!(last_masked(messages, question), shown, "{messages:?}");
    }
}

#[test]
fn another_number_of_four_digits_is_not_lost_after_a_card() {
    let question = Some("What is your order number?");
    for card in ["4111 1111 1111 1111", "4111111111111111 12/28 737"] {
        assert_eq!(last_masked(&[card, "1002"], question), "****");
        assert_eq!(last_masked(&[card, "1002", "1002"], question), "1002");
        assert_eq!(last_masked(&[card, "1002", "1002", "2027", "2027"], question), "2027");
    }
    let mut messages = vec!["3782 822463 10005"];
    messages.extend(["1002"; 20]);
    assert_eq!(last_masked(&messages, question), "****");
    messages.push("order 1002");
    assert_eq!(last_masked(&messages, question), "order 1002");
}

#[test]
fn a_star_before_american_express_does_not_expose_its_code() {
    let question = Some("And the digits on the front?");
    assert_masks("card", "*378282246310005", "*************005");
    for card in ["*378282246310005", "*378282246310005*", "**378282246310005**", "378282246310005"] {
        assert_eq!(last_masked(&[card, "1228", "7373"], question), "****", "{card}");
    }
    assert_eq!(last_masked(&["4111111111111111", "1002", "1002"], question), "1002");
}

#[test]
fn unread_messages_mask_only_what_looks_like_a_part_of_a_card() {
    for (same_side, is_late_edit, text, shown) in [
        (&["****"][..], false, "7373", "****"),
        (&[], false, "737", "***"),
        (&["thanks"], false, "737", "737"),
        (&["2"; 9], false, "737", "737"),
        (&[], false, "the security code of the gate is 4821", "the security code of the gate is 4821"),
        (&[], false, "5555 4444", "**** ****"),
        (&["one moment"], false, "then 5555 4444 12/28", "then **** **** 12/28"),
        (&["one moment"], false, "48213377", "48213377"),
        (&["one moment"], false, "5555-4444", "****-****"),
        (&["one moment"], false, "budget 1000-1500", "budget 1000-1500"),
        (&["one moment"], false, "1299, 1499", "1299, 1499"),
        (&[], true, "1998-2004", "1998-2004"),
        (&[], true, "10005", "*****"),
        (&[], true, "5555 5555 4444, 737", "**** **** ****, 737"),
        (&["one moment"], false, "48213", "48213"),
        (&["one moment"], false, "send it to 10115 Berlin", "send it to 10115 Berlin"),
        (&[], false, "822463 10005", "****** *****"),
        (&[], false, "3782 822463 10005", "**** ****** *0005"),
        (&[], false, "order 55554444", "order 55554444"),
        (&[], false, "call me on 5555 4444", "call me on 5555 4444"),
        (&[], false, "+491701234567", "+491701234567"),
        (&["thanks"; 4], false, "5555 4444", "5555 4444"),
        (&["**** **** **** 1111"], false, "48213", "48213"),
        (&[], true, "then 5555-4444, thanks", "then ****-****, thanks"),
        (&[], true, "then 55554444, thanks", "then ********, thanks"),
        (&[], true, "then 5555 4444, thanks", "then **** ****, thanks"),
        (&[], true, "55554444", "********"),
        (&[], true, "order 5555 4444", "order 5555 4444"),
        (&[], true, "in 2024-2025", "in 2024-2025"),
        (&[], true, "2026-06-26", "2026-06-26"),
    ] {
        let earlier = EarlierMessages {
            same_side: same_side.to_vec(),
            question: Some("Anything else?"),
            assumes_card: is_late_edit,
            is_truncated: true,
        };
        assert_eq!(masks(&["card"]).mask_after(&earlier, text).text, shown, "{same_side:?}");
    }
}

#[test]
fn a_file_keeps_its_size_and_encoding() {
    let encodings: [fn(&str) -> Vec<u8>; 4] = [
        |text| text.into(),
        |text| text.chars().map(|c| c as u8).collect(),
        |text| text.encode_utf16().flat_map(u16::to_le_bytes).collect(),
        |text| text.encode_utf16().flat_map(u16::to_be_bytes).collect(),
    ];
    for encode in encodings {
        let mut file = encode("Grüße\r\n4111\u{a0}1111 1111 1111, CVC 737\r\norder 48213");
        masks(&["card"]).overwrite(&mut file);
        assert_eq!(file, encode("Grüße\r\n****\u{a0}**** **** 1111, CVC ***\r\norder 48213"));
    }
}
