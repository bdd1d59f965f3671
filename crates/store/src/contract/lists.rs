//! The active list and the wake-up list (rule 20): late deletes, dormancy, marks and tombstones. A list's
//! *mark* is the stored position at which its reads start.

use holdfast_base::limits;
use holdfast_base::types::{JournalId, Time};

use super::owner::{Opened, try_deliver};
use super::{Case, ExpectOk as _, bodies};
use crate::reading;

/// An evicted owner's late delete does not unlist a journal that its successor has loaded (trace F15).
pub async fn late_delete(case: &Case) {
    let id = case.session(1);
    let mut first = case.owner(1);
    first.open(&id).await.expect_ok();
    assert_eq!(first.commit(&id, &[b"a"]).await, Ok(true));
    // Makes the journal dormant, but delays the delete of its active-list row.
    let (_, wake) = first.prepare_wakeup(&id, Time(1_000)).await.expect_ok();
    assert!(try_deliver(&*case.rows, wake).await);
    assert_eq!(first.check_fence().await, Ok(true));
    let late = first.unlist(&id);
    let (mut second, _) = case.take_over(&first, 2, &id).await;
    assert_eq!(second.read_active().await, Ok(vec![id.clone()]), "the journal is still listed");
    assert_eq!(second.commit(&id, &[b"b"]).await, Ok(true));
    assert!(try_deliver(&*case.rows, late).await);
    let (mut third, _) = case.take_over(&second, 3, &id).await;
    assert_eq!(
        third.read_active().await,
        Ok(vec![id.clone()]),
        "the late delete must not remove the second owner's row"
    );
    assert_eq!(third.known_events(&id), bodies(&["a", "b"]));
}

/// A journal that repeatedly becomes dormant and wakes, within and across epochs, is always on one of the
/// lists.
pub async fn repeated_dormancy(case: &Case) {
    let id = case.session(1);
    let other = case.session(2);
    let mut owner = case.owner(1);
    for id in [&id, &other] {
        owner.open(id).await.expect_ok();
        assert_eq!(owner.commit(id, &[b"a"]).await, Ok(true));
    }
    for round in 1..=4_u32 {
        let due = Time(u64::from(round) * 1_000);
        assert_eq!(owner.make_dormant(&id, due).await, Ok(true));
        let mut next = case.owner(round + 1);
        next.fence(owner.incarnation()).await.expect_ok();
        assert_eq!(
            next.read_active().await,
            Ok(vec![other.clone()]),
            "a dormant journal is not on the active list"
        );
        assert_eq!(
            next.due_wakeups(due).await,
            Ok(vec![(due, id.clone())]),
            "a dormant journal has a wake-up"
        );
        next.open(&id).await.expect_ok();
        assert_eq!(next.commit(&id, &[b"more"]).await, Ok(true));
        let woken = next.delete_wakeup(due, &id);
        assert!(try_deliver(&*case.rows, vec![woken]).await);
        let mut listed = next.read_active().await.expect_ok();
        listed.sort();
        assert_eq!(listed, [id.clone(), other.clone()], "a woken journal is listed again");
        assert_eq!(next.due_wakeups(due).await, Ok(vec![]), "a woken journal has no wake-up");
        owner = next;
    }
    assert!(matches!(owner.open(&other).await, Ok(Opened::Adopted(_))), "the untouched journal still exists");
}

/// The wake-up list's mark never hides a pending wake-up, even if an evicted owner's clock was ahead.
pub async fn wake_up_marks(case: &Case) {
    let id = case.session(1);
    let mut first = case.owner(1);
    first.open(&id).await.expect_ok();
    assert_eq!(first.commit(&id, &[b"a"]).await, Ok(true));
    // This owner's clock is far ahead, and the write of its mark is delayed.
    assert_eq!(first.due_wakeups(Time(9_000)).await, Ok(vec![]));
    let late = first.mark_wakeups(Time(9_000));
    let (mut second, _) = case.take_over(&first, 2, &id).await;
    second.prepare_claim(&id);
    second.store(&id).await;
    assert_eq!(second.make_dormant(&id, Time(5_000)).await, Ok(true));
    assert!(try_deliver(&*case.rows, vec![late]).await);
    let mut third = case.owner(3);
    third.fence(second.incarnation()).await.expect_ok();
    assert_eq!(
        third.due_wakeups(Time(6_000)).await,
        Ok(vec![(Time(5_000), id.clone())]),
        "the late mark must not hide the wake-up"
    );
    third.open(&id).await.expect_ok();
    assert_eq!(third.commit(&id, &[b"b"]).await, Ok(true));
    let woken = third.delete_wakeup(Time(5_000), &id);
    let mark = third.mark_wakeups(Time(6_000));
    assert!(try_deliver(&*case.rows, vec![woken, mark]).await);
    // A clock that is behind can produce a wake-up time before the mark. Such a wake-up is postponed to the
    // mark.
    assert_eq!(third.make_dormant(&id, Time(100)).await, Ok(true));
    let mut fourth = case.owner(4);
    fourth.fence(third.incarnation()).await.expect_ok();
    assert_eq!(fourth.due_wakeups(Time(7_000)).await, Ok(vec![(Time(6_000), id)]));
}

/// After many journals have ended, a read of the active list skips their tombstones, and still returns every
/// open journal exactly once.
pub async fn skips_tombstones(case: &Case, is_full_size: bool) {
    let ended_count: u64 = if is_full_size { 100_000 } else { 4_000 };
    let mut owner = case.owner(1);
    assert_eq!(owner.read_active().await, Ok(vec![]));
    let old: Vec<_> = (1..=30).map(|number| case.session(number)).collect();
    for id in &old {
        owner.open(id).await.expect_ok();
        assert_eq!(owner.commit(id, &[b"a"]).await, Ok(true));
    }
    let mut marks = 0;
    for chunk in 0..ended_count / 100 {
        let ids: Vec<JournalId> = (0..100).map(|n| case.session(1_000 + chunk * 100 + n)).collect();
        owner.leave_tombstones(&ids).await;
        for _ in 0..100 {
            let (relisted, rows) = owner.relist_oldest();
            assert!(try_deliver(&*case.rows, rows).await);
            assert_eq!(owner.check_fence().await, Ok(true));
            let none = relisted.is_empty();
            owner.finish_relisting(relisted).await;
            if none {
                break;
            }
        }
        if let Some(mark) = owner.mark_active() {
            assert!(try_deliver(&*case.rows, vec![mark]).await);
            marks += 1;
        }
    }
    let tombstones =
        u64::try_from(limits::ACTIVE_LIST_TOMBSTONES_MAX).expect("the limit should fit in a u64");
    assert!(
        marks >= (ended_count - tombstones) / tombstones / 2,
        "the mark moved only {marks} times for {ended_count} journals"
    );
    let active = reading::active_list(&*case.rows, case.shard).await.expect_ok();
    assert!(active.mark.counter > 0, "the read should start after the tombstones");
    let mut next = case.owner(2);
    next.fence(owner.incarnation()).await.expect_ok();
    let mut listed = next.read_active().await.expect_ok();
    listed.sort();
    let mut expected = old.clone();
    expected.sort();
    assert_eq!(listed, expected, "every open journal is listed exactly once");
}
