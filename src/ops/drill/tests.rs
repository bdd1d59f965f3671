//! Tests the drill lock, and the faults of the store and the clock.

use holdfast_runtime::{SystemRuntime, system_clock};
use holdfast_store::rows::{Batch, FenceKey, FenceState, Rows, WriteError, WriteRejection};

use super::store::{FaultyStore, StoreFault, clear, inject};
use super::*;

fn holder(drill: &str, until: u64) -> LockHolder {
    LockHolder { drill: drill.to_owned(), by: "ann".to_owned(), expires_at_nanos: until }
}

#[test]
fn a_drill_locks_out_others_until_its_lock_expires() {
    let held = DrillLock::default();
    assert_eq!(held.acquire(0, holder("a", 10)), Ok(()));
    assert_eq!(held.acquire(5, holder("b", 20)), Err(holder("a", 10)));
    // A shorter fault does not shorten the lock.
    assert_eq!(held.acquire(5, holder("a", 7)), Ok(()));
    assert_eq!(held.acquire(9, holder("b", 20)), Err(holder("a", 10)));
    assert_eq!(held.acquire(10, holder("b", 20)), Ok(()));
    assert_eq!(held.holder(19), Some(holder("b", 20)));
    held.release();
    assert_eq!(held.acquire(11, holder("c", 20)), Ok(()));
}

#[test]
fn unknown_and_out_of_range_faults_are_rejected() {
    let read = |text| serde_json::from_str::<DrillRequest>(text).map(|asked| asked.fault);
    let clock = r#"{"drill":"d","harm":{"clock":{"ahead_ms":60001}},"for_ms":1}"#;
    assert!(read(clock).expect("a fault").range_error().is_some());
    assert_eq!(read(r#"{"drill":"d","harm":"kill","for_ms":1}"#).expect("a fault"), Fault::Kill);
    assert!(read(r#"{"drill":"d","harm":"drown","for_ms":1}"#).is_err());
    assert!(read(r#"{"drill":"d","harm":"kill","for_ms":1,"more":1}"#).is_err());
}

#[tokio::test]
async fn a_store_fault_applies_until_it_is_cleared() {
    let runtime = SystemRuntime::start();
    let rows = FaultyStore::wrap_if_enabled(crate::temporary_store::store(), runtime.clone(), true);
    let batch = || Batch { mutations: Vec::new() };
    let of = FenceKey { generation: 1, number: 1 };
    let minute = Duration::from_secs(60);
    assert_eq!(rows.write(batch()).await, Ok(()));

    inject(runtime.as_ref(), StoreFault::Full, minute);
    assert_eq!(rows.input_rejection(), Some(WriteRejection::Full));
    assert_eq!(rows.write(batch()).await, Ok(()));

    inject(runtime.as_ref(), StoreFault::Slow(Duration::from_millis(30)), minute);
    let began = runtime.monotonic_nanos();
    assert_eq!(rows.check_fence(of).await, Ok(FenceState::Clean));
    assert!(runtime.monotonic_nanos() - began >= 30_000_000);

    inject(runtime.as_ref(), StoreFault::Unresponsive, minute);
    assert!(matches!(rows.write(batch()).await, Err(WriteError::Unknown(_))));

    clear();
    assert_eq!((rows.input_rejection(), rows.check_fence(of).await), (None, Ok(FenceState::Clean)));
}

#[tokio::test]
async fn the_store_is_wrapped_only_if_drills_are_enabled() {
    let store: Arc<dyn Rows> = crate::temporary_store::store();
    let is_wrapped = |drills| {
        !Arc::ptr_eq(&store, &FaultyStore::wrap_if_enabled(store.clone(), SystemRuntime::start(), drills))
    };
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
