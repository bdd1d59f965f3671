//! The crate through its public interface: a scripted SMS center on loopback, and rows in memory.
#![expect(clippy::disallowed_methods, reason = "a test runs its tasks on tokio itself")]

mod bind;
mod inbox;

use holdfast_smpp::{Account, Alphabet, ReceiptIdFormat};

const BUSINESS: &str = "15550001111";
const CUSTOMER: &str = "15552223333";

fn account() -> Account {
    Account {
        sender_address: format!("+{BUSINESS}"),
        alphabet: Alphabet::Gsm,
        receipt_ids: ReceiptIdFormat::Same,
    }
}

#[test]
fn text_uses_the_default_alphabet_only_if_it_reaches_the_phone_unchanged() {
    let cases: [(Alphabet, &str, u8, &[u8]); 6] = [
        (Alphabet::Gsm, "@é€", 0, b"\x00\x05\x1b\x65"),
        (Alphabet::Gsm, "e\u{301}", 0, b"\x05"),
        (Alphabet::Gsm, "â", 8, b"\x00\xe2"),
        (Alphabet::Latin1, "@é", 0, b"@\xe9"),
        (Alphabet::Latin1, "€", 8, b"\x20\xac"),
        (Alphabet::Latin1, "â", 8, b"\x00\xe2"),
    ];
    for (alphabet, text, data_coding, bytes) in cases {
        let segments = Account { alphabet, ..account() }.segments(text, 7);
        let [only] = &segments[..] else { panic!("{text} has several segments") };
        assert_eq!(
            (only.data_coding, only.has_header, &only.bytes[..]),
            (data_coding, false, bytes),
            "{text}"
        );
    }
}

#[test]
fn long_text_is_concatenated_without_splitting_a_character() {
    let lengths = |alphabet, text: String| -> Vec<usize> {
        let segments = Account { alphabet, ..account() }.segments(&text, 7);
        for (number, segment) in (1..).zip(&segments) {
            assert!(segment.has_header);
            assert_eq!(segment.bytes[..6], [5, 0, 3, 7, segments.len() as u8, number]);
        }
        segments.iter().map(|segment| segment.bytes.len() - 6).collect()
    };
    assert_eq!(lengths(Alphabet::Gsm, "a".repeat(161)), [153, 8]);
    assert_eq!(lengths(Alphabet::Gsm, "a".repeat(152) + "€1234567"), [152, 9]);
    assert_eq!(lengths(Alphabet::Gsm, "a".repeat(66) + "📦123"), [132, 10]);
    assert_eq!(lengths(Alphabet::Latin1, "a".repeat(70) + "€"), [134, 8]);
}
