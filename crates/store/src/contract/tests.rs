//! Runs the contract on the embedded store, and shows that disabling a rule breaks a guarantee.

use std::sync::Arc;

use holdfast_base::types::{Seq, Time};

use super::owner::{Opened, WriteKind};
use super::{Case, Fixture, bodies, run_all};
use crate::rows::embedded::disk::Disk;
use crate::rows::embedded::{Options, open_at};

async fn fixture() -> Fixture {
    let options = Options {
        reserve_bytes: 0,
        cache_bytes: 16 << 20,
        on_fatal: Arc::new(|_| ()),
        ..Options::new("unused")
    };
    let store = open_at(Box::new(Disk::new()), options).unwrap();
    Fixture::reserve(store, false).await
}

#[tokio::test]
async fn the_embedded_store_passes_the_journal_contract() {
    run_all(&fixture().await).await;
}

#[tokio::test]
async fn runs_on_the_same_store_are_isolated() {
    let first = fixture().await;
    let second = Fixture::reserve(first.rows.clone(), false).await;
    assert_eq!((first.run_number, second.run_number), (1, 2));
    for fixture in [first, second] {
        super::lists::late_delete(&fixture.case(9)).await;
        super::takeovers::first_claim(&fixture.case(0)).await;
    }
}

async fn case() -> Case {
    fixture().await.case(20)
}

#[tokio::test]
async fn without_fences_an_acknowledged_event_is_lost() {
    let case = case().await;
    for (rule, numbers) in [(true, [1, 2, 3]), (false, [11, 12, 13])] {
        let id = case.session(u64::from(rule));
        let [mut first, mut second, mut third] =
            numbers.map(|number| case.owner(number).with_rules(|rules| rules.fence_first = rule));
        first.open(&id).await.unwrap();
        assert_eq!(first.commit(&id, &[b"a"]).await, Ok(true));
        first.append(&id, &[b"b"]);
        second.fence(first.incarnation()).await.unwrap();
        second.open(&id).await.unwrap();
        assert_eq!(second.commit(&id, &[b"c"]).await, Ok(true));
        first.store(&id).await;
        assert_eq!(first.check_fence().await, Ok(!rule));
        third.open(&id).await.unwrap();
        assert_eq!(
            third.known_events(&id).starts_with(&first.published(&id)),
            rule,
            "published events survive only if the rule is enabled"
        );
    }
}

#[tokio::test]
async fn without_a_fence_check_an_acknowledged_event_is_lost() {
    let case = case().await;
    let id = case.session(1);
    let mut first = case.owner(1).with_rules(|rules| rules.check_fence_before_ack = false);
    first.open(&id).await.unwrap();
    first.commit(&id, &[b"a"]).await.unwrap();
    let (mut second, _) = case.take_over(&first, 2, &id).await;
    second.commit(&id, &[b"c"]).await.unwrap();
    first.commit(&id, &[b"b"]).await.unwrap();
    let (third, _) = case.take_over(&second, 3, &id).await;
    assert_eq!(first.published(&id), bodies(&["a", "b"]));
    assert_eq!(third.known_events(&id), bodies(&["a", "c"]), "b was published and then lost");
}

#[tokio::test]
async fn without_waiting_for_the_claim_an_acknowledged_event_is_lost() {
    let case = case().await;
    let id = case.session(1);
    let mut first = case.owner(1);
    first.open(&id).await.unwrap();
    first.commit(&id, &[b"a"]).await.unwrap();
    // The second owner reads before b arrives, and its epoch start is delayed (trace F3).
    first.append(&id, &[b"b"]);
    let (mut second, _) = case.take_over(&first, 2, &id).await;
    second.prepare_claim(&id);
    first.store(&id).await;
    let mut third = case.owner(3).with_rules(|rules| rules.claim_before_ack = false);
    third.fence(second.incarnation()).await.unwrap();
    third.open(&id).await.unwrap();
    assert_eq!(third.published(&id), bodies(&["a", "b"]), "b is published without a claim");
    second.send(&id, |what| matches!(what, WriteKind::EpochStart)).await;
    let (fourth, opened) = case.take_over(&third, 4, &id).await;
    assert_eq!(
        (opened, fourth.known_events(&id)),
        (Opened::Adopted(Seq(1)), bodies(&["a"])),
        "b was published and then lost"
    );
}

#[tokio::test]
async fn without_waiting_for_the_active_row_an_acknowledged_session_is_not_listed() {
    let case = case().await;
    let id = case.session(1);
    let mut first = case.owner(1).with_rules(|rules| rules.active_row_before_ack = false);
    first.open(&id).await.unwrap();
    first.append(&id, &[b"a"]);
    first.send(&id, |what| !matches!(what, WriteKind::ActiveRow(_))).await;
    assert_eq!(first.check_fence().await, Ok(true));
    assert_eq!(first.published(&id), bodies(&["a"]));
    let (mut second, _) = case.take_over(&first, 2, &id).await;
    assert_eq!(second.read_active().await, Ok(vec![]));
}

#[tokio::test]
async fn without_reading_the_record_last_an_archived_session_restarts() {
    let case = case().await;
    let id = case.session(1);
    let mut first = case.owner(1);
    first.open(&id).await.unwrap();
    first.commit(&id, &[b"a"]).await.unwrap();
    let mut second = case.owner(2).with_rules(|rules| rules.record_last = false);
    second.fence(first.incarnation()).await.unwrap();
    let early = second.read_record(&id).await.unwrap();
    let proof = first.write_record(&id).await.unwrap();
    first.unlist_archived(&id).await;
    first.delete_journal(&id, proof.last_seq).await;
    let mut read = second.read_heads(&id).await.unwrap();
    second.read_segments(&id, &mut read).await.unwrap();
    let late = second.read_record(&id).await.unwrap();
    assert_eq!(
        second.adopt(&id, read.clone(), early),
        Opened::Empty,
        "the archived journal is mistaken for a new one"
    );
    assert_eq!(second.adopt(&id, read, late), Opened::Archived(proof));
}

#[tokio::test]
async fn without_a_fence_check_before_unlisting_a_dormant_session_is_missed() {
    let case = case().await;
    for rule in [true, false] {
        let id = case.session(u64::from(rule));
        let mut first =
            case.owner(1 + u32::from(rule)).with_rules(|rules| rules.delete_after_fence_check = rule);
        first.open(&id).await.unwrap();
        first.commit(&id, &[b"a"]).await.unwrap();
        let mut second = case.owner(10 + u32::from(rule));
        second.fence(first.incarnation()).await.unwrap();
        // The evicted owner makes the session dormant between its successor's reads of the two lists.
        let due = second.due_wakeups(Time(u64::MAX)).await.unwrap();
        assert_eq!(first.make_dormant(&id, Time(1_000)).await, Ok(!rule));
        let listed = second.read_active().await.unwrap();
        let found = due.iter().any(|(_, due)| *due == id) || listed.contains(&id);
        assert_eq!(found, rule);
    }
}
