//! Choices, phrases and email addresses as people type them.

use crate::email::find_address;
use crate::matching::{Match, contains_phrase, match_choice, search_key};

fn chosen<'a>(answer: &str, choices: &[&'a str]) -> Option<&'a str> {
    match match_choice(answer, choices) {
        Match::One(at) => Some(choices[at]),
        Match::Ambiguous | Match::None => None,
    }
}

#[test]
fn a_choice_is_recognized_however_it_is_typed() {
    let cases: &[(&str, &[&str])] = &[
        (
            "No",
            &[
                "no",
                "No.",
                "NO!!",
                "\"No\"",
                "«no»",
                "*No*",
                "Ｎｏ。",
                "no 🙂",
                "No 👎🏽",
                "no :)",
                "No, thanks",
            ],
        ),
        ("Sí", &["si", "¡SÍ!", "si\u{301}", "sì", "Sí, por favor"]),
        ("Hayır", &["HAYIR", "hayir."]),
        ("İptal", &["iptal", "IPTAL", "ıptal"]),
        ("Straße", &["STRASSE", "STRAẞE"]),
        ("Rückruf", &["ruckruf", "Rueckruf bitte"]),
        ("Λογαριασμός", &["ΛΟΓΑΡΙΑΣΜΟΣ", "λογαριασμοσ;"]),
        ("Счёт", &["счет", "СЧЁТ."]),
        ("いいえ", &["いいえ。", "「いいえ」", "ｲｲｴ", "いいえ～"]),
        ("不是", &["不是！", "不是。"]),
        ("아니요", &["아니요."]),
        ("نعم", &["نَعَمْ", "نعـــم!", "\u{200f}نعم؟"]),
        ("إلغاء", &["الغاء"]),
        ("כן", &["כֵּן"]),
        ("हाँ", &["हां।"]),
        ("3", &["３", "٣", "۳", "३", "๓", "3.", "3)", "3️⃣", "③", "#3"]),
        ("Call-back", &["call back", "callback"]),
        ("I don't know", &["i don’t know", "I dont know"]),
        ("👍 Good", &["good", "👍", "👍🏿"]),
        ("10 €", &["10", "€10"]),
        ("Łódź", &["lodz"]),
    ];
    let all: Vec<&str> = cases.iter().map(|(choice, _)| *choice).collect();
    for (choice, answers) in cases {
        for answer in *answers {
            assert_eq!(chosen(answer, &all), Some(*choice), "{answer}");
        }
    }
}

#[test]
fn similar_choices_stay_distinct() {
    let lists: &[&[&str]] = &[
        &["C", "C++", "C#"],
        &["1", "-1", "+1"],
        &["1.5", "15", "1-5"],
        &["<18", ">18", "18"],
        &["$10", "€10"],
        &["👍", "👎"],
        &["⭐", "⭐⭐"],
        &["si", "sí"],
        &["Maße", "Masse"],
        &["schon", "schön"],
        &["かき", "かぎ"],
        &["ไม่", "ไม้"],
        &["कम", "काम"],
    ];
    for choices in lists {
        for choice in *choices {
            assert_eq!(chosen(&format!(" {choice}!"), choices), Some(*choice));
        }
    }
    assert_eq!(match_choice("cote", &["côte", "côté"]), Match::Ambiguous);
    assert_eq!(match_choice("10", &["$10", "€10"]), Match::Ambiguous);
}

#[test]
fn a_negation_or_another_number_is_not_a_choice() {
    let choices = ["Yes", "Cancel", "是", "ใช่", "1", "5", "45", "<18", "€10", "👍"];
    for answer in [
        "not yes",
        "don't cancel",
        "No, cancel",
        "yes or no",
        "Yes 👎",
        "❌ cancel",
        "≠ yes",
        "不是",
        "ไม่ใช่",
        "-1",
        "4.5",
        "4/5",
        "18",
        "$10",
        "👎",
        "?",
        "thanks",
        "",
    ] {
        assert_eq!(match_choice(answer, &choices), Match::None, "{answer}");
    }
}

#[test]
fn phrases_match_whole_words_and_anywhere_in_unspaced_scripts() {
    assert_eq!(search_key(" ¡ENVÍO  nº ２! "), "envio no 2");
    for (text, phrase) in [
        ("An AGENT, please!", "agent"),
        ("quiero un asesor tecnico", "asesor técnico"),
        ("我要转人工客服", "人工"),
        ("ｵﾍﾟﾚｰﾀｰお願いします", "オペレーター"),
        ("상담원과 통화", "상담원"),
        ("请找agent来", "agent"),
        ("help 🙋", "🙋"),
        ("أريد الموظف", "موظف"),
        ("أريد موظفاً", "موظف"),
        ("תעביר לנציג", "נציג"),
    ] {
        assert!(contains_phrase(text, phrase), "{text}");
    }
    for (text, phrase) in [
        ("a reagent", "agent"),
        ("personal data", "person"),
        ("استقبال", "قبال"),
        ("hello", "🙋"),
        ("hi", ""),
    ] {
        assert!(!contains_phrase(text, phrase), "{text}");
    }
}

#[test]
fn an_address_is_found_in_a_sentence() {
    for text in [
        "cora@example.com",
        "cora@example.com.",
        "it is cora@example.com, thanks",
        "Cora <cora@example.com>",
        "'cora@example.com'",
        "mailto:cora@example.com",
        "well... cora@example.com... ok?",
        "E-Mail:cora@example.com",
        "Cora<cora@example.com>thanks",
        "你好，cora@example.com，谢谢",
        "アドレスcora@example.com",
        "**cora@example.com**",
        "ｃｏｒａ＠ｅｘａｍｐｌｅ．ｃｏｍ",
        "メールはcora@example.comです。",
        "\u{200e}cora@example.com\u{200f}",
        "I am @cora: cora@example.com (cora@example.com)",
    ] {
        assert_eq!(find_address(text).as_deref(), Some("cora@example.com"), "{text}");
    }
    for address in ["o'brien+chat@mail.example.co.uk", "jörg_1@bücher.example", "иван@пример.рф"]
    {
        assert_eq!(find_address(&format!("({address})")).as_deref(), Some(address));
    }
    for text in [
        "no thanks",
        "cora@example",
        "cora@example,com",
        "cora @example.com",
        "cora.@example.com",
        "a@example.com or b@example.com",
        "not a@example.com but b@example",
    ] {
        assert_eq!(find_address(text), None, "{text}");
    }
}

#[test]
fn a_mistyped_address_is_not_shortened_to_another() {
    for text in [
        "cora..x@example.com",
        "cora...x@example.com",
        "cora,x@example.com",
        "cora;x@example.com",
        "cora:x@example.com",
        "cora(x@example.com",
        "o´brien@example.com",
        "c\u{43e}ra@example.com",
        "cora@example.co..uk",
        "cora@example.co,uk",
        "cora@example.co_uk",
        "cora@example.co\u{43c}",
        "cora@example.com.Thanks",
    ] {
        assert_eq!(find_address(text), None, "{text}");
    }
    assert_eq!(find_address("+4917@sms.example").as_deref(), Some("+4917@sms.example"));
}

#[test]
fn politeness_is_ignored_and_never_hides_a_negation() {
    let cases: &[(&str, &[&str])] = &[
        ("Hayır", &["hayır, teşekkürler", "hayır teşekkür ederim"]),
        ("否", &["否，谢谢"]),
        ("是", &["是的", "是的，谢谢"]),
        ("はい", &["はい、お願いします", "はいお願いします"]),
        ("Όχι", &["οχι ευχαριστώ"]),
        ("네", &["네 감사합니다"]),
        ("ใช่", &["ใช่ครับ", "ใช่ครับ ขอบคุณครับ"]),
        ("ไม่", &["ไม่ค่ะ"]),
        ("हाँ", &["हाँ जी", "जी हाँ"]),
        ("Tak", &["tak, poproszę"]),
        ("نعم", &["نعم من فضلك"]),
        ("Yes", &["Yes :D", "yes please, thank you"]),
    ];
    let all: Vec<&str> = cases.iter().map(|(choice, _)| *choice).collect();
    for (choice, answers) in cases {
        for answer in *answers {
            assert_eq!(chosen(answer, &all), Some(*choice), "{answer}");
        }
    }
    for answer in
        ["不是的", "是吗", "ไม่ใช่ครับ", "ใช่ไหมคะ", "はい、結構です", "जी नहीं", "yes, no thanks", "谢谢"]
    {
        assert_eq!(chosen(answer, &all), None, "{answer}");
    }
}
