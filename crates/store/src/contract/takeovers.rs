//! Creation, takeover, late and partial writes, fence checks and checkpoints (rules 4 to 14 and 19).

use holdfast_base::types::Seq;

use super::owner::{Opened, WriteKind, try_deliver};
use super::{Case, ExpectOk as _, bodies};
use crate::rows::FenceKey;

/// Rule 14: a new journal publishes nothing until its epoch start, active-list row and first event are
/// stored.
pub async fn first_claim(case: &Case) {
    let id = case.session(1);
    let mut owner = case.owner(1);
    assert_eq!(owner.open(&id).await, Ok(Opened::Empty));
    owner.append(&id, &[b"a"]);
    let parts: [fn(&WriteKind) -> bool; 3] = [
        |kind| matches!(kind, WriteKind::Events(..)),
        |kind| matches!(kind, WriteKind::ActiveRow(_)),
        |kind| matches!(kind, WriteKind::EpochStart),
    ];
    for part in parts {
        assert_eq!(owner.check_fence().await, Ok(true));
        assert_eq!(
            owner.published(&id),
            bodies(&[]),
            "nothing is published while the creation is partly stored"
        );
        assert!(owner.send(&id, part).await);
    }
    assert_eq!(owner.published(&id), bodies(&[]), "nothing is published before the fence check");
    assert_eq!(owner.check_fence().await, Ok(true));
    assert_eq!(owner.published(&id), bodies(&["a"]));
    assert_eq!(owner.read_active().await, Ok(vec![id]), "the new journal is on the active list");
}

/// A successor adopts all acknowledged events. It publishes those above the watermark only after its claim
/// and a fence check.
pub async fn adopts(case: &Case) {
    let id = case.session(1);
    let mut first = case.owner(1);
    first.open(&id).await.expect_ok();
    for text in ["a", "b", "c"] {
        assert_eq!(first.commit(&id, &[text.as_bytes()]).await, Ok(true));
    }
    let (mut second, opened) = case.take_over(&first, 2, &id).await;
    assert_eq!(opened, Opened::Adopted(Seq(3)));
    assert_eq!(second.known_events(&id), bodies(&["a", "b", "c"]));
    assert_eq!(
        second.published(&id),
        bodies(&["a", "b"]),
        "events up to the watermark are published immediately"
    );
    second.prepare_claim(&id);
    second.store(&id).await;
    assert_eq!(second.check_fence().await, Ok(true));
    assert_eq!(second.published(&id), bodies(&["a", "b", "c"]));
    assert_eq!(first.commit(&id, &[b"late"]).await, Ok(false), "the evicted owner finds its fence");
    assert!(first.is_fenced());
    assert_eq!(first.published(&id), bodies(&["a", "b", "c"]));
    assert_eq!(second.commit(&id, &[b"d"]).await, Ok(true));
    let (third, _) = case.take_over(&second, 3, &id).await;
    assert_eq!(third.known_events(&id), bodies(&["a", "b", "c", "d"]), "the late row must not be adopted");
}

/// A row that arrives after the successor's claim is a ghost, which no later owner adopts.
pub async fn ignores_ghost_row(case: &Case) {
    let id = case.session(1);
    let mut first = case.owner(1);
    first.open(&id).await.expect_ok();
    assert_eq!(first.commit(&id, &[b"a"]).await, Ok(true));
    first.append(&id, &[b"ghost"]);
    let (mut second, _) = case.take_over(&first, 2, &id).await;
    assert_eq!(second.commit(&id, &[b"b"]).await, Ok(true));
    first.store(&id).await;
    assert_eq!(first.check_fence().await, Ok(false));
    for number in 3..6 {
        let (mut next, opened) = case.take_over(&second, number, &id).await;
        assert_eq!(opened, Opened::Adopted(Seq(2)), "owner {number}");
        assert_eq!(next.known_events(&id), bodies(&["a", "b"]), "owner {number}");
        next.prepare_claim(&id);
        next.store(&id).await;
        assert_eq!(next.check_fence().await, Ok(true));
        second = next;
    }
}

/// A partly stored claim publishes nothing, and does not obstruct the next owner.
pub async fn torn_claim(case: &Case) {
    let only: [fn(&WriteKind) -> bool; 3] =
        [|kind| matches!(kind, WriteKind::EpochStart), |kind| matches!(kind, WriteKind::Tail(_)), |_| false];
    for (number, part) in (0_u32..).zip(only) {
        let id = case.session(u64::from(number));
        let base = number * 4;
        let mut first = case.owner(base + 1);
        first.open(&id).await.expect_ok();
        assert_eq!(first.commit(&id, &[b"a"]).await, Ok(true));
        // This event is stored but never acknowledged, so it is above the watermark.
        first.append(&id, &[b"b"]);
        first.store(&id).await;
        let (mut torn, opened) = case.take_over(&first, base + 2, &id).await;
        assert_eq!(opened, Opened::Adopted(Seq(2)));
        torn.append(&id, &[b"c"]);
        torn.send(&id, part).await;
        torn.send(&id, |kind| matches!(kind, WriteKind::ActiveRow(_) | WriteKind::Events(..))).await;
        assert_eq!(torn.check_fence().await, Ok(true));
        assert_eq!(torn.published(&id), bodies(&["a"]), "a partial claim publishes no adopted event");
        let (mut next, _) = case.take_over(&torn, base + 3, &id).await;
        let known = next.known_events(&id);
        let epoch_start = if number == 0 { bodies(&["a", "b", "c"]) } else { bodies(&["a", "b"]) };
        assert_eq!(known, epoch_start, "an epoch's rows are adopted only if its epoch start is stored");
        assert_eq!(next.commit(&id, &[b"d"]).await, Ok(true));
        torn.store(&id).await;
        assert_eq!(torn.check_fence().await, Ok(false));
        let (last, _) = case.take_over(&next, base + 4, &id).await;
        let expected: Vec<_> = known.into_iter().chain(bodies(&["d"])).collect();
        assert_eq!(last.known_events(&id), expected, "the rest of the claim arrives late and has no effect");
    }
}

/// Rule 6: a partly stored decision is dropped entirely.
pub async fn torn_decision(case: &Case) {
    let id = case.session(1);
    let mut first = case.owner(1);
    first.open(&id).await.expect_ok();
    assert_eq!(first.commit(&id, &[b"a"]).await, Ok(true));
    first.append(&id, &[b"b", b"c", b"d"]);
    let decided = first.writes(&id).last().expect("a write should be prepared").mutations.clone();
    assert!(try_deliver(&*case.rows, decided[..2].to_vec()).await);
    let (mut second, opened) = case.take_over(&first, 2, &id).await;
    assert_eq!(opened, Opened::Adopted(Seq(1)));
    assert_eq!(second.commit(&id, &[b"e"]).await, Ok(true));
    assert!(try_deliver(&*case.rows, decided).await);
    let (third, _) = case.take_over(&second, 3, &id).await;
    assert_eq!(third.known_events(&id), bodies(&["a", "e"]));
}

/// Rule 7: a journal that is reopened in the same epoch is not claimed again.
pub async fn one_claim_per_epoch(case: &Case) {
    let id = case.session(1);
    let mut first = case.owner(1);
    first.open(&id).await.expect_ok();
    assert_eq!(first.commit(&id, &[b"a"]).await, Ok(true));
    let (mut second, _) = case.take_over(&first, 2, &id).await;
    assert_eq!(second.commit(&id, &[b"b"]).await, Ok(true));
    assert_eq!(second.open(&id).await, Ok(Opened::Adopted(Seq(2))));
    assert_eq!(second.published(&id), bodies(&["a", "b"]), "this epoch has already published these events");
    assert_eq!(second.commit(&id, &[b"c"]).await, Ok(true));
    assert!(
        second
            .writes(&id)
            .iter()
            .all(|write| !matches!(write.kind, WriteKind::EpochStart | WriteKind::Tail(_))),
        "the journal must not be claimed twice in one epoch"
    );
    let (third, _) = case.take_over(&second, 3, &id).await;
    assert_eq!(third.known_events(&id), bodies(&["a", "b", "c"]));
}

/// Rule 10: a fence check covers only the writes that were confirmed before it began.
pub async fn fence_checks(case: &Case) {
    let id = case.session(1);
    let mut owner = case.owner(1);
    owner.open(&id).await.expect_ok();
    owner.append(&id, &[b"a"]);
    owner.store(&id).await;
    let before = owner.covered_writes();
    owner.append(&id, &[b"b"]);
    owner.store(&id).await;
    assert_eq!(owner.finish_fence_check(before).await, Ok(true));
    assert_eq!(owner.published(&id), bodies(&["a"]));
    assert_eq!(owner.check_fence().await, Ok(true));
    assert_eq!(owner.published(&id), bodies(&["a", "b"]));
}

/// A generation's fence applies to all its incarnations, and to no other generation.
pub async fn generations(case: &Case) {
    let id = case.session(1);
    let mut old = case.owner_in(0, 40);
    old.open(&id).await.expect_ok();
    assert_eq!(old.commit(&id, &[b"a"]).await, Ok(true));
    let mut new = case.owner_in(2, 1);
    for generation in 0..2 {
        let whole = FenceKey { generation: case.first_generation + generation, number: 0 };
        new.fence(whole).await.expect_ok();
    }
    assert_eq!(new.open(&id).await, Ok(Opened::Adopted(Seq(1))));
    assert_eq!(
        old.commit(&id, &[b"late"]).await,
        Ok(false),
        "the generation's fence applies to the old owner"
    );
    assert_eq!(new.commit(&id, &[b"b"]).await, Ok(true), "the new generation wins despite its lower counter");
    assert_eq!(old.open(&id).await, Ok(Opened::Evicted), "the old owner should find the later epoch");
    let mut between = case.owner_in(1, 7);
    between.open(&id).await.expect_ok();
    assert_eq!(between.check_fence().await, Ok(false), "a skipped generation is fenced, too");
}

/// Rule 19: the checkpoint with the highest seq wins in any order of arrival, and one from a later epoch
/// reveals an eviction.
pub async fn checkpoints(case: &Case) {
    let id = case.session(1);
    let mut first = case.owner(1);
    first.open(&id).await.expect_ok();
    for text in ["a", "b", "c", "d"] {
        assert_eq!(first.commit(&id, &[text.as_bytes()]).await, Ok(true));
    }
    let early = first.checkpoint(&id);
    let (mut second, _) = case.take_over(&first, 2, &id).await;
    for text in ["e", "f"] {
        assert_eq!(second.commit(&id, &[text.as_bytes()]).await, Ok(true));
    }
    assert!(try_deliver(&*case.rows, vec![second.checkpoint(&id)]).await);
    assert!(try_deliver(&*case.rows, vec![early]).await, "the evicted owner's checkpoint is stored late");
    assert_eq!(second.commit(&id, &[b"g"]).await, Ok(true));
    let (third, opened) = case.take_over(&second, 3, &id).await;
    assert_eq!(opened, Opened::Adopted(Seq(7)));
    assert_eq!(third.checkpoint_seq(&id), Some(Seq(6)), "the newest checkpoint should be used");
    assert_eq!(
        (third.rows_read(&id), third.known_events(&id)),
        (1, bodies(&["g"])),
        "no event before the checkpoint is read"
    );
    assert_eq!(
        first.open(&id).await,
        Ok(Opened::Evicted),
        "a checkpoint of a later epoch reveals the eviction"
    );
}
