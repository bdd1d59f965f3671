//! Export, and replay on a restored copy of the store.

use holdfast_privacy::api::ErasureStatus::{Complete, Partial};
use holdfast_privacy::api::PrivacyRecord;
use holdfast_privacy::export_file::{self, FileError};
use holdfast_privacy::{RestoreMode, Restored};
use holdfast_runtime::Runtime;
use holdfast_store::status::{RestorePhase, StoreStatus};

use super::world::{World, contact_erasure, service_hold, session_erasure, session_hold};

async fn export(world: &World) -> String {
    let page = world.privacy.export(None).await.unwrap();
    assert_eq!(page.cursor, None);
    export_file::write(&page.records).unwrap()
}

async fn restore(world: &World, records: &[PrivacyRecord], mode: RestoreMode) -> Vec<Restored> {
    let mut outcomes = Vec::new();
    for record in records {
        outcomes.push(world.privacy.restore(record, mode).await.unwrap());
        assert!(world.privacy.contains(record).await.unwrap());
    }
    outcomes
}

#[tokio::test(start_paused = true)]
async fn a_replay_restores_holds_and_erases_what_the_backup_brought_back() {
    let world = World::new().await;
    let erased = world.archived_chat("support", "ada").await;
    let held = world.archived_chat("support", "ada").await;
    let other = world.archived_chat("support", "bob").await;
    let contact = world.contact_of(erased).await;
    let backup = world.store.copy();
    let newer = world.archived_chat("support", "ada").await;
    world.hold(session_hold(held)).await;
    let id = world.request_erasure(contact_erasure(contact)).await;
    let job = world.start_job();
    world.wait_for_status(&id, Partial).await;
    let records = export_file::read(&export(&world).await).unwrap();
    let clock = world.clock.clone();
    let original = world.privacy.certificate(&id).await.unwrap().certificate;
    drop(job);
    world.stop().await;

    let world = World::on(clock, backup).await;
    let _job = world.start_job();
    assert!(world.has_contact(contact).await && !world.privacy.contains(&records[1]).await.unwrap());
    assert_eq!(restore(&world, &records, RestoreMode::Replay).await, [Restored::Added; 2]);
    let replayed = world.wait_for_status(&id, Partial).await;
    assert_eq!(world.are_erased([erased, newer, held, other]).await, [true, true, false, false]);
    assert!(!world.has_contact(contact).await);
    assert_eq!(world.privacy.certificate(&id).await.unwrap().earlier, [original]);

    let mut conflicting = records[0].clone();
    conflicting.hold.as_mut().unwrap().session = Some(other.to_string());
    assert!(world.privacy.restore(&conflicting, RestoreMode::Replay).await.is_err());
    assert_eq!(restore(&world, &records, RestoreMode::SkipExisting).await, [Restored::Unchanged; 2]);
    assert_eq!(
        restore(&world, &records, RestoreMode::Replay).await,
        [Restored::Unchanged, Restored::Repeated]
    );
    assert_eq!(world.wait_for_status(&id, Partial).await, replayed);
}

/// The rows are those that release 0.6.0 logs: the request and the holds.
#[tokio::test(start_paused = true)]
async fn a_restore_repeats_a_partial_erasure_without_its_traces_unless_the_holds_are_ambiguous() {
    for is_first_hold_released in [false, true] {
        let world = World::new().await;
        let erased = world.archived_chat("support", "ada").await;
        let held = world.archived_chat("support", "ada").await;
        let backup = world.store.copy();
        let newer = world.archived_chat("support", "ada").await;
        let first_hold = world.hold(session_hold(held)).await.hold.id;
        let id = world.request_erasure(contact_erasure(world.contact_of(erased).await)).await;
        let job = world.start_job();
        world.wait_for_status(&id, Partial).await;
        drop(job);
        world.wait_secs(1).await;
        world.hold(service_hold("support")).await;
        if is_first_hold_released {
            world.privacy.release_hold(&first_hold).await.unwrap();
        }
        let records = export_file::read(&export(&world).await).unwrap();
        let clock = world.clock.clone();
        world.stop().await;

        let world = World::on(clock, backup).await;
        let now = world.clock.now();
        let begin = |status: &mut StoreStatus| {
            (status.phase, status.restored_at) = (RestorePhase::Replaying, Some(now));
        };
        world.router.journals().status().update(&*world.store, now, begin).await.unwrap();
        restore(&world, &records, RestoreMode::Replay).await;
        let _job = world.start_job();
        let replayed = world.wait_for_status(&id, Partial).await;
        assert_eq!(world.are_erased([erased, newer, held]).await, [!is_first_hold_released, true, false]);

        // Its emails up to this time are dropped when they are read again.
        let stub = world.router.contacts().stub(newer).await.unwrap().unwrap();
        let requested_at: jiff::Timestamp = replayed.requested_at.parse().unwrap();
        assert_eq!(stub.last_event_at.0.cast_signed(), requested_at.as_millisecond());
    }
}

#[tokio::test(start_paused = true)]
async fn an_export_is_read_only_if_it_is_whole() {
    let world = World::new().await;
    let session = world.archived_chat("support", "ada").await;
    let held = world.archived_chat("support", "bob").await;
    world.hold(session_hold(held)).await;
    let id = world.request_erasure(session_erasure(session)).await;
    let _job = world.start_job();
    world.wait_for_status(&id, Complete).await;
    let text = export(&world).await;
    let [header, hold, request] = text.lines().collect::<Vec<_>>()[..] else { panic!("{text}") };
    let read = |lines: &[&str]| export_file::read(&lines.join("\r\n"));
    assert_eq!(read(&[header, "", request, hold, ""]), Ok(export_file::read(&text).unwrap()));

    assert_eq!(read(&[header, request]), Err(FileError::Incomplete { kind: "holds", expected: 1, found: 0 }));
    assert_eq!(read(&[hold, request]), Err(FileError::NotAnExport));
    assert_eq!(
        read(&[&header.replace("\"version\":1", "\"version\":2")]),
        Err(FileError::UnsupportedVersion(2))
    );
    let other_list = request.replace(&format!("[\"{session}\"]"), &format!("[\"{held}\"]"));
    let with_contact = request.replace("\"contacts\":[]", &format!("\"contacts\":[\"{held}\"]"));
    for damaged in [&request[..100], &other_list, &with_contact, "{}"] {
        assert!(
            matches!(read(&[header, hold, damaged]), Err(FileError::InvalidLine { line: 3, .. })),
            "{damaged}"
        );
    }
}
