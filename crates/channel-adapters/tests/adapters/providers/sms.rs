//! SMS encodings, segments and keywords.

use holdfast_channel_adapters::sms::{self, Encoding, Keyword};
use serde_json::Value;

#[test]
fn segment_counts_follow_the_encoding() {
    let a = |count| "a".repeat(count);
    for (text, encoding, count) in [
        (String::new(), Encoding::Gsm7, 1),
        (a(160), Encoding::Gsm7, 1),
        (a(161), Encoding::Gsm7, 2),
        (a(307), Encoding::Gsm7, 3),
        (a(159) + "{", Encoding::Gsm7, 2),
        (a(152) + "|" + &a(152), Encoding::Gsm7, 3),
        (a(69) + "я", Encoding::Ucs2, 1),
        (a(70) + "я", Encoding::Ucs2, 2),
        (a(66) + "🙂" + &a(66), Encoding::Ucs2, 3),
    ] {
        assert_eq!((Encoding::for_text(&text), sms::segment_count(&text)), (encoding, count), "{text}");
    }
    // Results of Twilio's calculator, one JSON object per line.
    let Ok(path) = std::env::var("HOLDFAST_SMS_SEGMENTS") else { return };
    for line in std::fs::read_to_string(path).unwrap().lines() {
        let case: Value = serde_json::from_str(line).unwrap();
        let text = case["text"].as_str().unwrap();
        assert_eq!(case["encoding"] == "GSM-7", Encoding::for_text(text) == Encoding::Gsm7, "{text}");
        assert_eq!(case["segments"], sms::segment_count(text), "{text}");
    }
}

#[test]
fn normalizing_keeps_accents_in_gsm7() {
    assert_eq!(sms::first_non_gsm7("cafe\u{301}"), Some('\u{301}'));
    assert_eq!(sms::first_non_gsm7(&sms::normalize("cafe\u{301}")), None);
}

#[test]
fn gsm7_round_trips_and_reads_damaged_input() {
    assert_eq!(sms::encode_gsm7("@A€_").unwrap(), [0, 0x41, 0x1B, 0x65, 0x11]);
    assert_eq!((sms::encode_gsm7("`"), sms::encode_gsm7("\u{1B}")), (None, None));
    let alphabet: Vec<u8> = (0..128).filter(|&septet| septet != 0x1B).collect();
    assert_eq!(sms::encode_gsm7(&sms::decode_gsm7(&alphabet)).unwrap(), alphabet);
    assert_eq!(sms::decode_gsm7(&[0x1B, 0x41, 0x80, 0x1B]), "A\u{FFFD} ");
}

#[test]
fn ucs2_is_big_endian_utf16() {
    assert_eq!(sms::encode_ucs2("я🙂"), [0x04, 0x4F, 0xD8, 0x3D, 0xDE, 0x42]);
    assert_eq!(sms::decode_ucs2(&[0xD8, 0x3D, 0, 0x41, 0]), "\u{FFFD}A\u{FFFD}");
}

#[test]
fn a_grapheme_is_split_only_if_it_exceeds_a_segment() {
    let text = "a".repeat(65) + "👍🏽abc";
    assert_eq!(sms::segments(&text)[1], "👍🏽abc");
    assert_eq!(sms::segment_count(&("a".to_owned() + &"\u{301}".repeat(140))), 3);
}

#[test]
fn a_keyword_must_be_the_whole_message() {
    for text in ["STOP", " stop! ", "Stop all", "opt-out", "Quit."] {
        assert_eq!(sms::parse_keyword(text), Some(Keyword::Stop), "{text}");
    }
    assert_eq!(["start", "UNSTOP"].map(sms::parse_keyword), [Some(Keyword::Start); 2]);
    assert_eq!(["", "yes", "stop?", "cancel my order"].map(sms::parse_keyword), [None; 4]);
}
