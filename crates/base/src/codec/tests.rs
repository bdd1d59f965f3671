//! Tests of the generated code on made-up types.

use super::golden::{assert_covers, hex};
use super::interned::{Interner, TEXT_BYTES_MAX, TEXTS_MAX};
use super::{DecodeError, Decoded, Fields, Keys, Redacted, Row, Store, Writer};

#[rustfmt::skip]
#[derive(Clone, Copy, Debug, PartialEq, Row)]
enum Color {
    #[store(0)] Red,
    #[store(1, level = 6)] Green,
}

#[derive(Clone, Redacted, Default, PartialEq, Row)]
struct Label {
    #[store(3, level = 4)]
    size: u32,
    #[store(2)]
    text: String,
}

#[rustfmt::skip]
#[derive(Clone, Redacted, PartialEq, Row)]
#[store(tag = 1)]
enum Change {
    #[store(1)]
    Paint { #[store(5)] color: Option<Color>, #[store(4)] labels: Vec<Label> },
    #[store(2, level = 3)]
    Park { #[store(6)] #[show] workbin: String, #[store(flatten)] label: Label },
}

fn label(size: u32) -> Label {
    Label { size, text: "a".into() }
}

fn encode(change: &Change) -> Vec<u8> {
    let mut out = Vec::new();
    Writer::row(1, &mut out, |row| row.flatten(change));
    out
}

fn decode(bytes: &[u8]) -> Decoded<Change> {
    Fields::read(1, bytes)?.flatten()
}

#[test]
fn variants_are_written_in_declaration_order_and_structs_in_key_order() {
    let cases = [
        (Change::Paint { color: None, labels: Vec::new() }, "01bf0101ff"),
        (Change::Paint { color: Some(Color::Red), labels: vec![label(0)] }, "01bf010105000481bf026161ffff"),
        (Change::Park { workbin: "w".into(), label: label(7) }, "01bf01020661770261610307ff"),
    ];
    for (change, expected) in cases {
        assert_eq!(hex(&encode(&change)), expected);
        assert_eq!(decode(&encode(&change)), Ok(change));
    }
}

#[test]
fn unknown_numbers_and_missing_fields_are_errors() {
    assert_eq!(decode(&[1, 0xbf, 1, 9, 0xff]), Err(DecodeError::Unknown { field: 1, value: 9 }));
    assert_eq!(decode(&[1, 0xbf, 1, 1, 5, 9, 0xff]), Err(DecodeError::Unknown { field: 5, value: 9 }));
    assert_eq!(decode(&[1, 0xbf, 1, 2, 0xff]), Err(DecodeError::MissingField(6)));
    assert_eq!(decode(&[1, 0xbf, 1, 2, 6, 0, 0xff]), Err(DecodeError::Malformed(6)));
}

#[test]
fn the_level_is_the_highest_of_the_variant_and_its_content() {
    let paint = |color, size| Change::Paint { color, labels: vec![label(0), label(size)] }.level();
    let park = |size| Change::Park { workbin: String::new(), label: label(size) }.level();
    assert_eq!([paint(None, 0), paint(Some(Color::Red), 0), park(0)], [0, 0, 3]);
    assert_eq!([paint(None, 1), park(1), paint(Some(Color::Green), 1)], [4, 4, 6]);
}

#[test]
fn debug_prints_lengths_except_for_shown_fields() {
    let change = Change::Park { workbin: "w".into(), label: Label { size: 7, text: "secret".into() } };
    assert_eq!(format!("{change:?}"), r#"Park { workbin: "w", label: Label { size: 7, text: 6 bytes } }"#);
}

#[test]
#[should_panic(expected = "overlap")]
fn a_key_inside_the_range_of_another_field_is_an_overlap() {
    let keys = Keys::of(&[2]).disjoint_union(Keys::range(126, 4), "disjoint");
    let _ = keys.disjoint_union(Keys::of(&[129]), "overlap");
}

#[test]
#[should_panic(expected = r#"add a sample and a golden line for ["Green"]"#)]
fn a_variant_without_a_sample_is_named() {
    assert_covers::<Store, Color>(&[Color::Red]);
}

#[test]
fn a_text_is_interned_once_and_up_to_the_limits() {
    let interner = Interner::new();
    let first = interner.intern("nick").unwrap();
    assert_eq!(interner.intern(&"x".repeat(TEXT_BYTES_MAX + 1)), None);
    for at in 1..TEXTS_MAX {
        assert!(interner.intern(&format!("field {at}")).is_some());
    }
    assert_eq!(interner.intern("one too many"), None);
    assert!(std::ptr::eq(first, interner.intern("nick").unwrap()));
}
