//! Vectors and interval rows.

use holdfast_statistics::reports::{Dimensions, IntervalRow, Measure, TimeBasis, Vector};
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::test_runner::RngSeed;

/// A measure, a clock value, a business value and a label.
type Addition = (Measure, u64, u64, &'static str);

fn additions() -> impl Strategy<Value = Vec<Addition>> {
    let value = || prop_oneof![0..3u64, 0..1u64 << 50];
    let label = proptest::sample::select(&["a", "b", "größe"][..]);
    vec((proptest::sample::select(Measure::ALL), value(), value(), label), 0..60)
}

fn vector(additions: &[Addition]) -> Vector {
    let mut vector = Vector::default();
    for &(measure, clock, business, label) in additions {
        if measure.is_labeled() {
            vector.add_labeled(measure, label, clock);
        } else {
            vector.add_timed(measure, clock, business);
        }
    }
    vector
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 100, rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

    #[test]
    fn merging_adds_sums_and_keeps_maxima(first in additions(), second in additions()) {
        let all = [&first[..], &second].concat();
        let (mut merged, mut decoded) = (vector(&first), vector(&second));
        merged.merge(&vector(&second));
        decoded.merge_encoded(&vector(&first).encode()).unwrap();
        prop_assert_eq!(&merged, &vector(&all));
        prop_assert_eq!(merged.encode(), decoded.encode());
        for &measure in Measure::ALL {
            for basis in [TimeBasis::Clock, TimeBasis::Business] {
                let is_clock = basis == TimeBasis::Clock || measure.is_labeled();
                let added = all.iter().filter(|each| each.0 == measure);
                let values = added.map(|each| if is_clock { each.1 } else { each.2 });
                let expected = if measure.is_maximum() { values.max().unwrap_or(0) } else { values.sum() };
                prop_assert_eq!(merged.get(measure, basis), expected);
            }
        }
    }

    #[test]
    fn whatever_decodes_survives_a_round_trip(bytes in vec(prop_oneof![0..4u8, any::<u8>()], 0..12)) {
        if let Ok(vector) = Vector::decode(&bytes) {
            prop_assert_eq!(Vector::decode(&vector.encode()), Ok(vector));
        }
        if let Ok(row) = IntervalRow::decode(&[&[1], &bytes[..]].concat()) {
            prop_assert_eq!(IntervalRow::decode(&row.encode()).unwrap().encode(), row.encode());
        }
    }
}

#[test]
fn a_vector_matches_its_golden_bytes() {
    let mut vector = Vector::default();
    vector.add_timed(Measure::LongestWait, 300, 2);
    vector.add(Measure::Started, 1);
    vector.add(Measure::Closed, 0);
    vector.add_labeled(Measure::Dispositions, "ok", 3);
    let golden = [2, 4, 1, 79, 0xac, 2, 2, 67, 2, b'o', b'k', 3];
    assert_eq!(vector.encode(), golden);
    assert_eq!(Vector::decode(&golden), Ok(vector));
    assert!(Vector::decode(&golden[..golden.len() - 1]).is_err());
}

#[test]
fn measures_of_a_newer_release_are_summed_and_kept() {
    // The sum with number 1000 and the maximum with number 1001.
    let newer = |sum, maximum| [2, 0xa0, 0x1f, sum, 6, maximum];
    let mut vector = Vector::decode(&newer(5, 7)).unwrap();
    vector.merge_encoded(&newer(1, 4)).unwrap();
    assert_eq!(vector.encode(), newer(6, 7));
}

#[test]
fn an_interval_row_matches_its_golden_bytes() {
    let name = |text: &str| Some(text.to_owned());
    let dimensions = Dimensions {
        unit: "u".into(),
        service: name("s"),
        channel: name("c"),
        queue: name("q"),
        agent: name("a"),
        bot: name("b"),
        tags: vec!["t".into(), "x".into()],
        missed_deadlines: vec!["none".into()],
    };
    let mut row = IntervalRow::default();
    assert_eq!(row.encode(), [1]);
    row.vector(&dimensions).add(Measure::Started, 1);
    let golden = b"\x01\x09\x01\x01u\x02\x01s\x03\x01c\x04\x01q\x05\x01a\x06\x01b\
        \x07\x01t\x07\x01x\x08\x04none\x03\x01\x04\x01";
    assert_eq!(IntervalRow::decode(golden).as_ref(), Ok(&row));
    row.vector(&Dimensions::default());
    assert_eq!(row.encode(), golden, "an empty vector is not stored");
    assert!(IntervalRow::decode(&[2]).is_err() && IntervalRow::decode(&[]).is_err());
}
