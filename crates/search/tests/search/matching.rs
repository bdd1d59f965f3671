//! Which queries match which text.

use holdfast_search::{Document, Query, QueryError, Request};

use crate::support::{Fixture, document, excerpts_of, german_phone_terms, id, numbers, request};

/// Checks the index and the snippets with each text, query and expected result. `|` separates passages.
#[track_caller]
fn assert_matches(cases: &[(&str, &str, bool)]) {
    let passages = |text: &str| text.split('|').map(str::to_owned).collect::<Vec<_>>();
    let fixture =
        Fixture::with(cases.iter().enumerate().map(|(index, case)| document(index, &passages(case.0))));
    for (index, (text, typed, expected)) in cases.iter().enumerate() {
        assert_eq!(fixture.find(typed).contains(&index), *expected, "the index: {typed} in {text}");
        assert_eq!(excerpts_of(typed, &passages(text)).is_some(), *expected, "snippets: {typed} in {text}");
    }
}

#[test]
fn case_accents_and_compatibility_forms_are_ignored() {
    assert_matches(&[
        ("Große Straße", "GROSSE strasse", true),
        ("Crème brûlée", "creme brulee", true),
        ("cre\u{300}me", "crème", true),
        ("İSTANBUL ılık", "istanbul ILIK", true),
        ("Łódź, Søren, Đà Nẵng", "lodz soren \"da nang\"", true),
        ("ΟΔΌΣ", "οδος", true),
        ("ПРИВЕТ", "привет", true),
        ("мой", "мои", false),
        ("ёлка", "елка", true),
        ("елка", "ЁЛКА", true),
        ("е\u{308}лка", "елк*", true),
        ("її", "іі", false),
        ("ｏｒｄｅｒ ﬁle", "order file", true),
        ("Rück\u{ad}erstattung", "ruckerstattung", true),
        ("Brand™ 6½", "brand 6", true),
        ("مُحَمَّد", "محمد", true),
        ("كتـــاب أحمد", "كتاب احمد", true),
        ("שָׁלוֹם", "שלום", true),
        ("٢٠٢٦ ४२ ๗", "2026 42 7", true),
        ("किताब", "किताब", true),
        ("किताब", "कताब", false),
        ("किताब", "ताब", false),
        ("refunds", "refund", false),
        ("thanks👍🏽bye", "bye", true),
    ]);
}

#[test]
fn scripts_without_spaces_match_any_substring() {
    assert_matches(&[
        ("我想申请退款谢谢", "退款", true),
        ("我想申请退款谢谢", "款", true),
        ("我想申请退款谢谢", "申请退款", true),
        ("我想申请退款谢谢", "款退", false),
        ("申请，请退", "申请退", false),
        ("我的iPhone15坏了", "的iphone15坏", true),
        ("我的手机", "手*", true),
        ("ｶﾞｲﾄﾞブック", "ガイド", true),
        ("カイト", "ガイド", false),
        ("コーヒーを", "ーヒ", true),
        ("환불을 원합니다", "환불", true),
        ("\u{1112}\u{1161}\u{11ab}국", "한국", true),
        ("ฉันต้องการน้ำดื่ม", "น้ำ", true),
        ("ฉันต้องการน้ำดื่ม", "ตอง", false),
        ("ខ្ញុំចង់បានប្រាក់", "ប្រាក់", true),
        ("退款|谢谢", "\"退款 谢谢\"", false),
    ]);
}

#[test]
fn phrases_prefixes_and_punctuation() {
    assert_matches(&[
        ("my card|was lost", "lost card", true),
        ("my card|was lost", "lost wallet", false),
        ("my card was lost", "\"card was\"", true),
        ("my card was lost", "“was card”", false),
        ("my card was lost", "„was card“", false),
        ("my card|was lost", "\"card was\"", false),
        ("no no yes no", "\"no yes no\"", true),
        ("no yes no", "\"no no\"", false),
        ("my card was lost", "\"lost card", true),
        ("my card was lost", "\"my card\" lost \" was", true),
        ("order: AB-1234", "ab1234", true),
        ("order: AB-1234", "order:AB", true),
        ("AB 99 1234", "AB1234", false),
        ("order AB1234", "AB12*", true),
        ("AB99 1234", "AB12*", false),
        ("AB|1234", "AB12*", false),
        ("a refund", "refun*", true),
        ("a refund", "efun*", false),
        ("a refund", "\"refun*\"", false),
        ("a refund", "* (refund) -", true),
        ("a refund", "text:refund", false),
    ]);
}

#[test]
fn a_phone_number_matches_in_every_format() {
    assert_matches(&[
        ("call +49 (0)30 2312-5007.", "03023125007", true),
        ("call 030/23125007", "+49 30 231 250 07", true),
        ("call 030/23125007. 5 times", "\"+493023125007\"", true),
        ("call ٠٣٠٢٣١٢٥٠٠٧", "call +493023125007", true),
        ("call 030/23125007", "write +493023125007", false),
        ("call 030/23125007", "+493023125008", false),
        ("parts 1234|and 5678", "1234 5678", true),
        ("code 123456789", "1234567*", true),
    ]);
}

#[test]
fn a_reference_matches_with_any_separators() {
    assert_matches(&[
        ("invoice RE-2031-00982", "re203100982", true),
        ("invoice RE203100982", "RE/2031/00982", true),
        ("invoice RE203100982", "invoice RE 2031 00982", true),
        ("invoice RE-20-3100982", "\"RE 2031 00982\"", true),
        ("invoice RE-2031-00982", "RE2031009*", true),
        ("invoice RE-2031-00982", "RE2031009", false),
        ("parcel 7Q 555 BX2 04 8812", "7q555bx2048812", true),
        ("parcel 7Q555BX2048812", "7Q 555 BX2 04 8812", true),
        ("key AB-CD-12", "abcd12", true),
        ("заказ ЖК-12-345", "жк12345", true),
        ("customer 20,577", "20577", true),
        ("RE-2031 and 00982", "RE203100982", false),
        ("RE-2031|00982", "RE203100982", false),
        ("RE-00982-2031", "RE203100982", false),
        ("it costs 12.50", "1250", false),
        ("now here", "nowhere", false),
    ]);
}

#[test]
fn a_granted_document_matches_one_part_and_stays_within_the_request() {
    let fixture = Fixture::with([document(1, &["lid"]), document(2, &["pot"]), document(3, &["lid"])]);
    assert_eq!(
        Query::parts("Lee - 030 23125007 \"a b\"", &german_phone_terms),
        ["Lee", "030 23125007", "a b"]
    );
    let query =
        Query::parse("lee lid", &german_phone_terms).unwrap().with_forced_matches([(0, vec![id(1), id(2)])]);
    let granted = Request { query: Some(query), ..request("lid") };
    assert_eq!(numbers(&fixture.search(&granted)), [1]);
    assert_eq!(fixture.search(&Request { ids: Some(vec![id(3)]), ..granted }).total, 0);
}

#[test]
fn a_very_long_word_is_found() {
    let word = "é".repeat(900);
    assert_matches(&[(&format!("{word} end"), &format!("\"{word} end\""), true), (&word, "ee*", true)]);
}

#[test]
fn a_prefix_has_no_limit_on_its_expansions() {
    let fixture = Fixture::with((0..300).map(|number| document(number, &[format!("AB-12{number:03}")])));
    for typed in ["12*", "ab12*"] {
        assert_eq!(fixture.search(&request(typed)).total, 300, "{typed}");
    }
}

#[test]
fn restricted_text_needs_a_restricted_request() {
    let restricted_text = vec!["secret plan 030 23125007".to_owned()];
    let fixture = Fixture::with([Document { restricted_text, ..document(1, &["open"]) }]);
    for typed in ["secret", "sec*", "\"secret plan\"", "open secret", "+493023125007"] {
        assert_eq!(fixture.search(&request(typed)).total, 0, "{typed}");
        assert_eq!(numbers(&fixture.search(&Request { restricted: true, ..request(typed) })), [1], "{typed}");
    }
}

#[test]
fn invalid_queries_are_rejected() {
    let error = |typed: &str| Query::parse(typed, &german_phone_terms).err();
    for typed in ["", "  ", "\"\"", "*", "?!:", "👍"] {
        assert_eq!(error(typed), Some(QueryError::Empty), "{typed}");
    }
    assert_eq!(error("refund a*"), Some(QueryError::ShortPrefix));
    assert_eq!((error(&"é".repeat(1_000)), error(&"é".repeat(1_001))), (None, Some(QueryError::TooLong)));
    assert_eq!((error(&"a ".repeat(64)), error(&"a-".repeat(65))), (None, Some(QueryError::TooManyTerms)));
    assert_eq!(error(&"退款".repeat(100)), None);
}

#[test]
fn a_request_survives_serialization_and_is_not_logged() {
    let request = request("\"lost card\" refun* 030 23125007");
    assert_eq!(serde_json::from_str::<Request>(&serde_json::to_string(&request).unwrap()).unwrap(), request);
    assert!(!format!("{request:?}").contains("card"));
}
