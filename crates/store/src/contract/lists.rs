//! The active list and the wake-up list (rule 20): late deletes, dormancy, marks and tombstones. A list's
//! *mark* is the stored position at which its reads start.

use holdfast_base::limits;
use holdfast_base::types::{JournalId, Time};

use super::owner::{Opened, land};
use super::{Answered as _, Case, bodies};
use crate::reading;

/// An evicted owner's late delete does not unlist a journal that its successor has loaded (trace F15).
pub async fn late_delete(case: &Case) {
    let id = case.session(1);
    let mut first = case.owner(1);
    first.open(&id).await.answered();
    assert_eq!(first.say(&id, &[b"a"]).await, Ok(true));
    // Makes the journal dormant, but delays the delete of its active-list row.
    let (_, wake) = first.drowse(&id, Time(1_000)).await.answered();
    assert!(land(&*case.rows, wake).await);
    assert_eq!(first.check_fence().await, Ok(true));
    let late = first.unlist(&id);
    let (mut second, _) = case.after(&first, 2, &id).await;
    assert_eq!(second.list().await, Ok(vec![id.clone()]), "the journal is still listed");
    assert_eq!(second.say(&id, &[b"b"]).await, Ok(true));
    assert!(land(&*case.rows, late).await);
    let (mut third, _) = case.after(&second, 3, &id).await;
    assert_eq!(
        third.list().await,
        Ok(vec![id.clone()]),
        "the late delete must not remove the second owner's row"
    );
    assert_eq!(third.known(&id), bodies(&["a", "b"]));
}

/// A journal that repeatedly becomes dormant and wakes, within and across epochs, is always on one of the
/// lists.
pub async fn wake_and_sleep(case: &Case) {
    let id = case.session(1);
    let other = case.session(2);
    let mut owner = case.owner(1);
    for id in [&id, &other] {
        owner.open(id).await.answered();
        assert_eq!(owner.say(id, &[b"a"]).await, Ok(true));
    }
    for round in 1..=4_u32 {
        let due = Time(u64::from(round) * 1_000);
        assert_eq!(owner.sleep(&id, due).await, Ok(true));
        let mut next = case.owner(round + 1);
        next.fence(owner.incarnation()).await.answered();
        assert_eq!(next.list().await, Ok(vec![other.clone()]), "a dormant journal is not on the active list");
        assert_eq!(next.due(due).await, Ok(vec![(due, id.clone())]), "a dormant journal has a wake-up");
        next.open(&id).await.answered();
        assert_eq!(next.say(&id, &[b"more"]).await, Ok(true));
        let woken = next.woken(due, &id);
        assert!(land(&*case.rows, vec![woken]).await);
        let mut listed = next.list().await.answered();
        listed.sort();
        assert_eq!(listed, [id.clone(), other.clone()], "a woken journal is listed again");
        assert_eq!(next.due(due).await, Ok(vec![]), "a woken journal has no wake-up");
        owner = next;
    }
    assert!(matches!(owner.open(&other).await, Ok(Opened::Journal(_))), "the untouched journal still exists");
}

/// The wake-up list's mark never hides a pending wake-up, even if an evicted owner's clock was ahead.
pub async fn wake_up_marks(case: &Case) {
    let id = case.session(1);
    let mut first = case.owner(1);
    first.open(&id).await.answered();
    assert_eq!(first.say(&id, &[b"a"]).await, Ok(true));
    // This owner's clock is far ahead, and the write of its mark is delayed.
    assert_eq!(first.due(Time(9_000)).await, Ok(vec![]));
    let late = first.mark_wakeups(Time(9_000));
    let (mut second, _) = case.after(&first, 2, &id).await;
    second.take(&id);
    second.store(&id).await;
    assert_eq!(second.sleep(&id, Time(5_000)).await, Ok(true));
    assert!(land(&*case.rows, vec![late]).await);
    let mut third = case.owner(3);
    third.fence(second.incarnation()).await.answered();
    assert_eq!(
        third.due(Time(6_000)).await,
        Ok(vec![(Time(5_000), id.clone())]),
        "the late mark must not hide the wake-up"
    );
    third.open(&id).await.answered();
    assert_eq!(third.say(&id, &[b"b"]).await, Ok(true));
    let woken = third.woken(Time(5_000), &id);
    let mark = third.mark_wakeups(Time(6_000));
    assert!(land(&*case.rows, vec![woken, mark]).await);
    // A clock that is behind can produce a wake-up time before the mark. Such a wake-up is postponed to the
    // mark.
    assert_eq!(third.sleep(&id, Time(100)).await, Ok(true));
    let mut fourth = case.owner(4);
    fourth.fence(third.incarnation()).await.answered();
    assert_eq!(fourth.due(Time(7_000)).await, Ok(vec![(Time(6_000), id)]));
}

/// After many journals have ended, a read of the active list skips their tombstones, and still returns every
/// open journal exactly once.
pub async fn many_ends(case: &Case, full: bool) {
    let ends: u64 = if full { 100_000 } else { 4_000 };
    let mut owner = case.owner(1);
    assert_eq!(owner.list().await, Ok(vec![]));
    let old: Vec<_> = (1..=30).map(|number| case.session(number)).collect();
    for id in &old {
        owner.open(id).await.answered();
        assert_eq!(owner.say(id, &[b"a"]).await, Ok(true));
    }
    let mut marks = 0;
    for chunk in 0..ends / 100 {
        let ids: Vec<JournalId> = (0..100).map(|n| case.session(1_000 + chunk * 100 + n)).collect();
        owner.pass_through(&ids).await;
        for _ in 0..100 {
            let (anew, rows) = owner.tend();
            assert!(land(&*case.rows, rows).await);
            assert_eq!(owner.check_fence().await, Ok(true));
            let none = anew.is_empty();
            owner.settle(anew).await;
            if none {
                break;
            }
        }
        if let Some(mark) = owner.mark_active() {
            assert!(land(&*case.rows, vec![mark]).await);
            marks += 1;
        }
    }
    let tombstones = u64::try_from(limits::LIST_TOMBSTONES).expect("the limit should fit in a u64");
    assert!(
        marks >= (ends - tombstones) / tombstones / 2,
        "the mark moved only {marks} times for {ends} journals"
    );
    let active = reading::active(&*case.rows, case.shard).await.answered();
    assert!(active.mark.k > 0, "the read should start after the tombstones");
    let mut next = case.owner(2);
    next.fence(owner.incarnation()).await.answered();
    let mut listed = next.list().await.answered();
    listed.sort();
    let mut expected = old.clone();
    expected.sort();
    assert_eq!(listed, expected, "every open journal is listed exactly once");
}
