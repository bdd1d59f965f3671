//! Tests the drill lock, and the faults of the store and the clock.

use holdfast_runtime::{SystemRuntime, system_clock};
use holdfast_store::rows::{Batch, FenceKey, FenceState, Rows, WriteError, WriteRejection};

use super::store::{FaultyStore, StoreFault, end, trouble};
use super::*;

fn holder(drill: &str, until: u64) -> Holder {
    Holder { drill: drill.to_owned(), by: "ann".to_owned(), until }
}

#[test]
fn a_drill_locks_out_others_until_its_lock_expires() {
    let held = Held::default();
    assert_eq!(held.take(0, holder("a", 10)), Ok(()));
    assert_eq!(held.take(5, holder("b", 20)), Err(holder("a", 10)));
    // A shorter fault does not shorten the lock.
    assert_eq!(held.take(5, holder("a", 7)), Ok(()));
    assert_eq!(held.take(9, holder("b", 20)), Err(holder("a", 10)));
    assert_eq!(held.take(10, holder("b", 20)), Ok(()));
    assert_eq!(held.holder(19), Some(holder("b", 20)));
    held.release();
    assert_eq!(held.take(11, holder("c", 20)), Ok(()));
}

#[test]
fn unknown_and_out_of_range_faults_are_rejected() {
    let read = |text| serde_json::from_str::<Asked>(text).map(|asked| asked.fault);
    let clock = r#"{"drill":"d","harm":{"clock":{"ahead_ms":60001}},"for_ms":1}"#;
    assert!(read(clock).expect("a fault").out_of_range().is_some());
    assert_eq!(read(r#"{"drill":"d","harm":"kill","for_ms":1}"#).expect("a fault"), Fault::Kill);
    assert!(read(r#"{"drill":"d","harm":"drown","for_ms":1}"#).is_err());
    assert!(read(r#"{"drill":"d","harm":"kill","for_ms":1,"more":1}"#).is_err());
}

#[tokio::test]
async fn a_store_fault_applies_until_it_is_cleared() {
    let runtime = SystemRuntime::start();
    let rows = FaultyStore::around(crate::temporary_store::store(), runtime.clone(), true);
    let batch = || Batch { mutations: Vec::new() };
    let of = FenceKey { generation: 1, number: 1 };
    let minute = Duration::from_secs(60);
    assert_eq!(rows.write(batch()).await, Ok(()));

    trouble(runtime.as_ref(), StoreFault::Full, minute);
    assert_eq!(rows.admits(), Some(WriteRejection::Full));
    assert_eq!(rows.write(batch()).await, Ok(()));

    trouble(runtime.as_ref(), StoreFault::Slow(Duration::from_millis(30)), minute);
    let began = runtime.monotonic();
    assert_eq!(rows.check_fence(of).await, Ok(FenceState::Clean));
    assert!(runtime.monotonic() - began >= 30_000_000);

    trouble(runtime.as_ref(), StoreFault::Silent, minute);
    assert!(matches!(rows.write(batch()).await, Err(WriteError::Unknown(_))));

    end();
    assert_eq!((rows.admits(), rows.check_fence(of).await), (None, Ok(FenceState::Clean)));
}

#[tokio::test]
async fn the_store_is_wrapped_only_if_drills_are_enabled() {
    let store: Arc<dyn Rows> = crate::temporary_store::store();
    let is_wrapped =
        |drills| !Arc::ptr_eq(&store, &FaultyStore::around(store.clone(), SystemRuntime::start(), drills));
    assert_eq!([true, false].map(is_wrapped), [true, false]);
}

#[test]
fn the_clock_is_shifted_only_if_drills_are_enabled() {
    const DAY_MS: i64 = 86_400_000;
    let is_shifted = |drills| clock::runtime(drills).now().ahead_of(system_clock()) > DAY_MS / 2;
    clock::shift(DAY_MS, Duration::from_secs(3_600));
    let during = [true, false].map(is_shifted);
    clock::shift(DAY_MS, Duration::ZERO);
    assert_eq!((during, is_shifted(true)), ([true, false], false));
}
