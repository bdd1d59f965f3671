//! What a hold covers, and that doubt keeps data.

use bytes::Bytes;
use holdfast_base::types::{ContactId, JournalId, SessionId};
use holdfast_privacy::PrivacyError;
use holdfast_privacy::api::{ErasureStatus, NewLegalHold};
use holdfast_shard_api::background::erasure::Holds;
use holdfast_store::contacts::{Backfill, rows};
use holdfast_store::rows::Table;

use super::world::{
    World, by, center_toml, contact_erasure, contact_hold, service_hold, session_erasure, session_hold,
};

async fn are_held(world: &World, sessions: [SessionId; 4]) -> Vec<bool> {
    let checks = sessions.map(|session| world.privacy.is_held(session));
    futures_util::future::try_join_all(checks).await.unwrap()
}

#[tokio::test(start_paused = true)]
async fn a_hold_covers_a_conversation_a_service_or_all_merged_contacts() {
    let world = World::new().await;
    let ada = world.archived_chat("support", "ada").await;
    let bob = world.archived_chat("support", "bob").await;
    let cy = world.open_chat("sales", "cy").await;
    let placed = world.hold(contact_hold(world.contact_of(ada).await)).await;
    let all = [ada, bob, cy, world.archived_chat("sales", "ada").await];
    assert_eq!(are_held(&world, all).await, [true, false, false, true]);
    world.merge(world.contact_of(bob).await, world.contact_of(ada).await).await;
    assert_eq!(are_held(&world, all).await, [true, true, false, true]);
    world.privacy.release_hold(&placed.hold.id).await.unwrap();
    assert_eq!(world.privacy.release_hold(&placed.hold.id).await, Err(PrivacyError::NoHold));
    assert_eq!(are_held(&world, all).await, [false; 4]);

    world.hold(session_hold(bob)).await;
    assert_eq!(are_held(&world, all).await, [false, true, false, false]);
    world.hold(service_hold("sales")).await;
    assert_eq!(are_held(&world, all).await, [false, true, true, true]);
}

#[tokio::test(start_paused = true)]
async fn a_retry_places_one_hold_and_a_mistyped_target_none() {
    let world = World::new().await;
    let session = world.archived_chat("support", "ada").await;
    let place = async |key, hold: NewLegalHold| world.privacy.place_hold(by(key), &hold).await;
    let first = place("1", session_hold(session)).await.unwrap();
    world.wait_secs(1).await;
    assert_eq!(place("1", session_hold(session)).await.as_ref(), Ok(&first));
    assert_eq!(place("1", service_hold("sales")).await, Err(PrivacyError::KeyReused));

    assert_eq!(place("2", session_hold(SessionId([9; 16]))).await, Err(PrivacyError::NoSession));
    assert_eq!(place("2", contact_hold(ContactId([9; 16]))).await, Err(PrivacyError::NoContact));
    assert_eq!(place("2", service_hold("suport")).await, Err(PrivacyError::NoService));
    for (wrong, expected) in [
        (NewLegalHold { service: Some("sales".into()), ..session_hold(session) }, "session"),
        (NewLegalHold { session: Some("42".into()), ..session_hold(session) }, "session"),
        (NewLegalHold { reference: " ".into(), ..session_hold(session) }, "reference"),
        (NewLegalHold { reference: "ü".repeat(101), ..session_hold(session) }, "reference"),
    ] {
        assert!(
            matches!(place("2", wrong).await, Err(PrivacyError::Invalid { field, .. }) if field == expected)
        );
    }
    assert_eq!(world.privacy.holds().await.unwrap().holds, [first.hold]);
}

#[tokio::test(start_paused = true)]
async fn a_hold_says_when_it_comes_too_late() {
    let world = World::new().await;
    let session = world.archived_chat("support", "ada").await;
    let other = world.archived_chat("support", "bob").await;
    world.ports.stuck_journals.lock().insert(JournalId::Session(session));
    let id = world.request_erasure(session_erasure(session)).await;
    let _job = world.start_job();
    world.clock.wait_until("a failure", async || world.erasure(&id).await.last_error.is_some()).await;
    for hold in
        [session_hold(session), contact_hold(world.contact_of(session).await), service_hold("support")]
    {
        assert_eq!(world.hold(hold).await.already_erasing, [session.to_string()]);
    }
    assert!(world.hold(session_hold(other)).await.already_erasing.is_empty());

    world.ports.stuck_journals.lock().clear();
    world.wait_for_status(&id, ErasureStatus::Complete).await;
    let late = world.privacy.place_hold(by("late"), &session_hold(session)).await;
    assert_eq!(late, Err(PrivacyError::SessionErased));
    assert_eq!(world.privacy.is_held(session).await, Ok(false));
}

#[tokio::test(start_paused = true)]
async fn nothing_is_erased_while_the_holds_cannot_be_read() {
    let world = World::new().await;
    let sessions = [world.archived_chat("sales", "ada").await, world.archived_chat("support", "bob").await];
    world.request_erasure(session_erasure(sessions[0])).await;
    world.configure(center_toml("keep = '1s'", "retention_delay = '0s'")).await;
    let key = (Bytes::from_static(b"state"), Bytes::new());
    let intact = world.store.table(Table::Privacy).remove(&key).map(|(_, value)| value);
    world.store.damage(Table::Privacy, &key, Some(Bytes::from_static(b"\x01junk")));
    let _job = world.start_job();
    world.wait_secs(30).await;
    assert_eq!(world.are_erased(sessions).await, [false; 2]);
    assert!(world.privacy.is_held(sessions[0]).await.is_err());

    world.store.damage(Table::Privacy, &key, intact);
    world.clock.wait_until("both erasures", async || world.are_erased(sessions).await == [true; 2]).await;
}

#[tokio::test(start_paused = true)]
async fn an_unlinked_conversation_is_kept_while_it_may_belong_to_a_held_contact() {
    let world = World::new().await;
    let held = world.archived_chat("sales", "ada").await;
    let unlinked = world.archived_chat("support", "bob").await;
    let contact = world.contact_of(held).await;
    world.hold(contact_hold(contact)).await;
    let partition = holdfast_store::journal::keys::journal(&JournalId::Session(unlinked));
    world.store.damage(Table::RecordHeads, &(partition.into(), Bytes::from_static(b"contact")), None);
    let finished = world.router.contacts().backfill().await.unwrap().unwrap();
    let running = Backfill { is_finished: false, stamp: finished.stamp + 1, ..finished.clone() };
    world.store.apply(rows::put_backfill(&running));
    assert_eq!(world.privacy.preview(&contact_erasure(contact)).await, Err(PrivacyError::BackfillRunning));

    world.configure(center_toml("keep = '1s'", "retention_delay = '0s'")).await;
    world.wait_secs(2).await;
    let _job = world.start_job();
    assert_eq!((world.finished_pass().await.failed, world.are_erased([unlinked]).await), (1, [false]));
    world.store.apply(rows::put_backfill(&Backfill { stamp: running.stamp + 1, ..finished }));
    assert_eq!((world.run_pass().await.failed, world.are_erased([unlinked]).await), (0, [true]));
}

#[tokio::test(start_paused = true)]
async fn more_than_a_thousand_holds_apply_on_every_node() {
    let world = World::new().await;
    let ada = world.archived_chat("support", "ada").await;
    let other_node = holdfast_privacy::Privacy::new(world.router.journals(), &world.router.secret());
    for number in 0..1_000 {
        other_node.place_hold(by(&number.to_string()), &service_hold("sales")).await.unwrap();
    }
    assert!(!world.privacy.is_held(ada).await.unwrap());
    let last = other_node.place_hold(by("last"), &session_hold(ada)).await.unwrap().hold;
    assert!(world.privacy.is_held(ada).await.unwrap());
    let holds = world.privacy.holds().await.unwrap().holds;
    assert_eq!((holds.len(), &holds[0]), (1_001, &last));
    world.privacy.release_hold(&last.id).await.unwrap();
    assert!(!other_node.is_held(ada).await.unwrap());
}
