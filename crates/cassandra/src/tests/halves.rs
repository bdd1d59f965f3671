//! Splitting key ranges.

use bytes::Bytes;
use proptest::prelude::*;

use crate::read::smaller::{middle_key, next_key, split_range};

#[test]
fn midpoints_of_sample_ranges() {
    assert_eq!(middle_key(b"", None).as_deref(), Some(&[0x80][..]), "the midpoint of the whole key space");
    assert_eq!(
        middle_key(&[0x10], Some(&[0x20])).as_deref(),
        Some(&[0x18][..]),
        "the midpoint of one-byte keys"
    );
    assert_eq!(
        middle_key(&[0x10], Some(&[0x11])).as_deref(),
        Some(&[0x10, 0x80][..]),
        "adjacent keys need an extra byte"
    );
    assert_eq!(
        middle_key(&[0xff, 0xff], None).as_deref(),
        Some(&[0xff, 0xff, 0x80][..]),
        "the midpoint of a range with an open end"
    );
    assert_eq!(middle_key(b"a", Some(b"a\0")), None, "no key lies between consecutive keys");
    assert_eq!(middle_key(b"b", Some(b"a")), None, "a reversed range has no midpoint");
    assert_eq!(middle_key(b"", Some(b"")), None, "an empty range has no midpoint");
}

#[test]
fn pieces_cover_the_range() {
    for range in [
        (Bytes::new(), None),
        (Bytes::from_static(b"s"), Some(Bytes::from_static(b"s1"))),
        (Bytes::from_static(b"a"), Some(Bytes::from_static(b"a\0"))),
    ] {
        let all = split_range(range.clone());
        assert!(
            all.windows(2).all(|pair| pair[0].1.as_ref() == Some(&pair[1].0)),
            "pieces must be contiguous: {all:?}"
        );
        let ends = (all.first().map(|piece| &piece.0), all.last().map(|piece| &piece.1));
        assert_eq!(ends, (Some(&range.0), Some(&range.1)), "the pieces cover the whole range");
    }
    assert_eq!(split_range((Bytes::new(), None)).len(), 16);
    assert_eq!(
        split_range((Bytes::from_static(b"a"), Some(Bytes::from_static(b"a\0")))).len(),
        1,
        "a range of one key cannot be split"
    );
}

proptest! {
    #[test]
    fn the_midpoint_is_strictly_inside_the_range(a in proptest::collection::vec(any::<u8>(), 0..20), b in proptest::collection::vec(any::<u8>(), 0..20)) {
        if let Some(found) = middle_key(&a, Some(&b)) {
            prop_assert!(a < found.to_vec() && found.to_vec() < b);
        } else {
            prop_assert!(b <= a || b.starts_with(&a) && b[a.len()..].iter().all(|digit| *digit == 0), "{a:?} {b:?}");
        }
        let found = middle_key(&a, None);
        prop_assert!(found.is_some_and(|found| a < found.to_vec()), "an open range has a midpoint");
        prop_assert!(next_key(&a).to_vec() > a);
    }
}
