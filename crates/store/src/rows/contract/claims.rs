//! Checks of compare-and-set, fences and fence checks.

use bytes::Bytes;
use futures_util::future::join_all;

use super::{Fixture, row};
use crate::rows::{FenceKey, FenceState, SwapOutcome, Table, fences};

/// A compare-and-set succeeds only against the expected value, and otherwise returns the current one.
pub async fn swap_needs_expected_value(fixture: &Fixture) {
    for table in [Table::Cluster, Table::Config] {
        let one = Bytes::from_static(b"one");
        let two = Bytes::from_static(b"two");
        let claim = |expected: Option<&Bytes>, value: &Bytes| {
            let key = (fixture.partition("claim"), Bytes::from_static(b"c"));
            fixture.rows.compare_and_set(table, key, expected.cloned(), value.clone())
        };
        assert_eq!(claim(Some(&two), &one).await, Ok(SwapOutcome::Lost(None)), "the row does not exist yet");
        assert_eq!(claim(None, &one).await, Ok(SwapOutcome::Won), "the insert succeeds if the row is absent");
        assert_eq!(
            claim(None, &two).await,
            Ok(SwapOutcome::Lost(Some(one.clone()))),
            "the insert fails if the row exists"
        );
        assert_eq!(
            claim(Some(&two), &two).await,
            Ok(SwapOutcome::Lost(Some(one.clone()))),
            "the update fails if the value differs"
        );
        let rows = fixture.rows_of(table, &fixture.partition("claim")).await;
        assert_eq!(rows, [row(b"c", b"one")], "a failed compare-and-set changes nothing");
        assert_eq!(
            claim(Some(&one), &two).await,
            Ok(SwapOutcome::Won),
            "the update succeeds if the value matches"
        );
        let rows = fixture.rows_of(table, &fixture.partition("claim")).await;
        assert_eq!(rows, [row(b"c", b"two")], "a read returns the updated value");
    }
}

/// Exactly one of many concurrent compare-and-set operations succeeds.
pub async fn one_swap_wins(fixture: &Fixture) {
    let key = || (fixture.partition("one-of-many"), Bytes::new());
    let claims = (0_u8..20).map(|i| fixture.rows.compare_and_set(Table::Config, key(), None, vec![i].into()));
    let outcomes = join_all(claims).await;
    let won: Vec<usize> = (0..20).filter(|i| outcomes[*i] == Ok(SwapOutcome::Won)).collect();
    assert_eq!(won.len(), 1, "exactly one compare-and-set should succeed: {outcomes:?}");
    let winner = Bytes::from(vec![u8::try_from(won[0]).expect("the index is below 20")]);
    let lost = Ok(SwapOutcome::Lost(Some(winner)));
    assert!(
        outcomes.iter().all(|a| *a == Ok(SwapOutcome::Won) || *a == lost),
        "the losers should get the winner's value: {outcomes:?}"
    );
}

/// A fence check reports an incarnation as fenced only if that incarnation or its whole generation has a
/// fence. Also checks that fences are stored under the documented keys.
pub async fn fences(fixture: &Fixture) {
    let generation = u32::try_from(xxhash_rust::xxh3::xxh3_64(fixture.key_prefix.as_bytes()) >> 33)
        .expect("31 bits fit in u32");
    let fence_key = |number| FenceKey { generation, number };
    let check_fence = |number| fixture.rows.check_fence(fence_key(number));
    for number in [1, 16, 17, 33] {
        assert_eq!(check_fence(number).await, Ok(FenceState::Clean), "nothing is fenced yet");
    }
    for _ in 0..2 {
        assert_eq!(fixture.rows.fence(fence_key(17)).await, Ok(()), "storing a fence is idempotent");
    }
    assert_eq!(check_fence(17).await, Ok(FenceState::Fenced), "the check should find the stored fence");
    for number in [1, 33, 16] {
        assert_eq!(
            check_fence(number).await,
            Ok(FenceState::Clean),
            "the fence of 17 must not apply to {number}"
        );
    }
    let rows = fixture.rows_of(Table::Fences, &fences::partition(fence_key(1))).await;
    assert_eq!(keys(&rows), [fences::clustering(17)], "the fence of 17 is in bucket 17 % 16");
    assert_eq!(fixture.rows.fence(fence_key(0)).await, Ok(()), "a whole generation is fenced");
    for number in [1, 16, 17, 33, 1 << 40] {
        assert_eq!(
            check_fence(number).await,
            Ok(FenceState::Fenced),
            "the generation's fence applies to {number}"
        );
    }
    let rows = fixture.rows_of(Table::Fences, &fences::partition(fence_key(17))).await;
    assert_eq!(
        keys(&rows),
        [fences::clustering(0), fences::clustering(17)],
        "row 0 is stored in every bucket"
    );
    let next = FenceKey { generation: generation + 1, number: 17 };
    assert_eq!(
        fixture.rows.check_fence(next).await,
        Ok(FenceState::Clean),
        "the next generation is not fenced"
    );
}

fn keys(rows: &[crate::rows::Row]) -> Vec<Bytes> {
    rows.iter().map(|row| row.clustering.clone()).collect()
}
