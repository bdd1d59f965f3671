//! A failed fence check never counts as clean. A compare-and-set without a definite response is reported as
//! unknown and is not retried.

use bytes::Bytes;
use futures_util::future::join_all;
use holdfast_store::rows::{FenceKey, FenceState, Rows, SwapOutcome, Table, WriteError, fences};

use super::fixture::{Fixture, read_faults, swap_faults, within_request_timeout};
use crate::proxy::{Action, Fault, Matcher};

fn fence_key(fixture: &Fixture) -> FenceKey {
    let key = fixture.unique_key("look");
    let generation = u32::try_from(xxhash_rust::xxh3::xxh3_64(&key) >> 33).expect("31 bits fit in u32");
    FenceKey { generation, number: 3 }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn failed_fence_check_is_not_clean() {
    let Some(fixture) = Fixture::new().await else { return };
    let answers =
        read_faults().into_iter().flat_map(|fault| [Action::Fail(fault), Action::ForwardThenFail(fault)]);
    let actions = answers.chain([Action::DropRequest, Action::DropResponse]).collect::<Vec<_>>();
    join_all(actions.iter().map(async |action| {
        for fenced in [false, true] {
            let of = fence_key(&fixture);
            if fenced {
                fixture.direct_store.fence(of).await.expect("the direct connection should store the fence");
            }
            let on = Matcher::statement("from fences").carrying(&fences::partition(of));
            let rules = fixture.always(&on, action);
            let result = within_request_timeout("a fence check", fixture.store.check_fence(of)).await;
            assert!(result.is_err(), "{action:?}, fenced {fenced}: {result:?}");
            assert!(rules.hit_count() > 0, "{action:?}: the fault was not injected");
            rules.remove();
            let expected = if fenced { FenceState::Fenced } else { FenceState::Clean };
            assert_eq!(
                within_request_timeout("a fence check", fixture.store.check_fence(of)).await,
                Ok(expected),
                "the check should succeed once the fault is removed"
            );
        }
    }))
    .await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn retried_fence_check_sees_fence() {
    let Some(fixture) = Fixture::new().await else { return };
    let faults = read_faults().into_iter().chain([Fault::Unprepared]).map(Action::Fail).collect::<Vec<_>>();
    join_all(faults.iter().map(async |action| {
        let of = fence_key(&fixture);
        fixture.direct_store.fence(of).await.expect("the direct connection should store the fence");
        let on = Matcher::statement("from fences").carrying(&fences::partition(of));
        let rules = fixture.proxies[0].once(on, action.clone());
        let result = within_request_timeout("a fence check", fixture.store.check_fence(of)).await;
        assert!(result.is_err() || result == Ok(FenceState::Fenced), "{action:?}: {result:?}");
        rules.remove_rule();
    }))
    .await;
}

/// Covers both statements: the insert of an absent row and the update of an existing one.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn cas_without_definite_response_is_unknown() {
    let Some(fixture) = Fixture::new().await else { return };
    let answers = swap_faults()
        .into_iter()
        .flat_map(|fault| [(Action::Fail(fault), false), (Action::ForwardThenFail(fault), true)]);
    let silences = [(Action::DropRequest, false), (Action::DropResponse, true)];
    for (action, lands) in answers.chain(silences) {
        for before in [None, Some(Bytes::from_static(b"before"))] {
            let key = (fixture.unique_key("claim"), Bytes::from_static(b"c"));
            if let Some(before) = before.clone() {
                let won =
                    fixture.direct_store.compare_and_set(Table::Config, key.clone(), None, before).await;
                assert_eq!(
                    won,
                    Ok(SwapOutcome::Won),
                    "the compare-and-set succeeds on the direct connection"
                );
            }
            let on = Matcher::statement(" config ").carrying(&key.0);
            let rules = fixture.always(&on, &action);
            let mine = Bytes::from_static(b"mine");
            let claim =
                fixture.store.compare_and_set(Table::Config, key.clone(), before.clone(), mine.clone());
            let result = within_request_timeout("a compare-and-set", claim).await;
            assert!(matches!(result, Err(WriteError::Unknown(_))), "{action:?}: {result:?}");
            assert_eq!(rules.hit_count(), 1, "{action:?}: the request must not be retried");
            rules.remove();
            let stored_value =
                fixture.rows(Table::Config, &key.0).await.into_iter().next().map(|row| row.value);
            let expected = if lands { Some(mine) } else { before };
            assert_eq!(stored_value, expected, "{action:?}: unexpected stored value");
        }
    }
}
