//! Erasure requests, from the preview to the recheck.

use std::sync::atomic::Ordering::SeqCst;

use bytes::Bytes;
use holdfast_base::types::{JournalId, SessionId};
use holdfast_domain::contact::Change;
use holdfast_history::threads::successor_id as thread_successor;
use holdfast_privacy::api::ErasureStatus::{Complete, Partial, Running};
use holdfast_privacy::api::NewErasure;
use holdfast_privacy::{JobEvent, PrivacyError};
use holdfast_runtime::Runtime;
use holdfast_store::contacts::Hasher;
use holdfast_store::journal::keys;
use holdfast_store::journal::record::part_key;
use holdfast_store::rows::Table;

use super::world::{
    DAY_MS, World, by, center_toml, contact_erasure, contact_hold, session_erasure, session_hold,
};

#[tokio::test(start_paused = true)]
async fn a_request_erases_what_was_confirmed_and_nothing_else() {
    let world = World::new().await;
    let webhook = "[webhook.crm]\nurl = 'https://crm.example.com'\nevents = ['closed']\nservices = ['sales']\n\
                   secret = 'whsec_MDEyMzQ1Njc4OWFiY2RlZjAxMjM0NTY3ODlhYmNkZWY='\n\
                   [mcp.shop]\nurl = 'https://shop.example.com'\n\
                   [action.refund]\ndescription = 'Refunds'\nmcp = 'shop'\nunits = ['demo']";
    let closed = world.archived_chat("support", "ada").await;
    world.wait_secs(1).await;
    let excluded = world.archived_chat("support", "ada").await;
    world.wait_secs(1).await;
    let merged = world.open_chat("sales", "ada2").await;
    let other = world.archived_chat("support", "bob").await;
    let contact = world.contact_of(closed).await;
    world.merge(contact, world.contact_of(merged).await).await;
    world
        .change_contact(Change::AddNote { contact, unit: "demo".into(), text: "a private note".into() })
        .await;
    world.configure(center_toml(webhook, "residual_period = '45d'")).await;

    let new = NewErasure { exclude: vec![excluded.to_string()], ..contact_erasure(contact) };
    let preview = world.privacy.preview(&new).await.unwrap();
    let listed = preview.conversations.iter().map(|one| (one.session.clone(), one.open, one.excluded));
    let expected = [(merged, true, false), (excluded, false, true), (closed, false, false)];
    assert_eq!(
        listed.collect::<Vec<_>>(),
        expected.map(|(id, open, excluded)| (id.to_string(), open, excluded))
    );
    assert_eq!((preview.count, preview.contacts.len()), (2, 2));
    let id = world.request_erasure(new).await;
    let later = world.archived_chat("support", "ada").await;
    assert_eq!(world.privacy.certificate(&id).await, Err(PrivacyError::NoCertificate));

    let _job = world.start_job();
    let erasure = world.wait_for_status(&id, Complete).await;
    assert_eq!(
        world.are_erased([closed, merged, excluded, later, other]).await,
        [true, true, false, false, false]
    );
    assert!(
        !world.has_contact(contact).await
            && !world.contains_text("ada2")
            && !world.contains_text("a private note")
    );
    assert!(world.contains_text("secret of bob"));
    let statement = world.certificate_payload(&id).await;
    assert_eq!((statement.conversations, statement.excluded_conversations), (2, 1));
    assert_eq!(
        (statement.residual_period.as_deref(), &statement.integrations[..]),
        (Some("45d"), &["mcp.shop".to_owned(), "webhook.crm".to_owned()][..])
    );
    assert!(statement.events >= 6 && statement.search_pending.is_empty(), "{statement:?}");
    world.wait_secs(30).await;
    assert_eq!(*world.ports.finalized.lock(), [closed, merged].map(JournalId::Session).into());
    assert_eq!(*world.ports.events.lock(), [JobEvent::Certified(Box::new(erasure))]);
    assert_eq!(world.ports.purges.load(SeqCst), 1);
}

#[tokio::test(start_paused = true)]
async fn a_request_needs_the_current_count_and_is_accepted_once() {
    let world = World::new().await;
    let session = world.archived_chat("support", "ada").await;
    let other = world.archived_chat("support", "bob").await;
    let new = NewErasure { confirmed_count: Some(1), ..contact_erasure(world.contact_of(session).await) };
    let send = async |key, new: &NewErasure| world.privacy.request_erasure(by(key), new).await;
    for (wrong, expected) in [
        (NewErasure { confirmed_count: None, ..new.clone() }, "confirmed_count"),
        (NewErasure { reference: None, ..new.clone() }, "reference"),
        (NewErasure { session: Some(session.to_string()), ..new.clone() }, "contact_id"),
        (NewErasure { exclude: vec![other.to_string()], ..new.clone() }, "exclude"),
        (
            NewErasure {
                exclude: vec![other.to_string()],
                confirmed_count: Some(0),
                ..session_erasure(other)
            },
            "exclude",
        ),
    ] {
        assert!(
            matches!(send("1", &wrong).await, Err(PrivacyError::Invalid { field, .. }) if field == expected)
        );
    }
    world.archived_chat("support", "ada").await;
    assert_eq!(send("1", &new).await, Err(PrivacyError::CountChanged { confirmed: 1, count: 2 }));

    let new = NewErasure { confirmed_count: Some(2), ..new };
    let _job = world.start_job();
    world.wait_secs(5).await;
    let id = send("1", &new).await.unwrap().id;
    let accepted = world.clock.now();
    let finished = world.wait_for_status(&id, Complete).await;
    assert!(world.clock.now().since(accepted) <= 2_000);
    assert_eq!(send("1", &new).await.as_ref(), Ok(&finished));
    assert_eq!(
        send("1", &NewErasure { confirmed_count: Some(1), ..session_erasure(other) }).await,
        Err(PrivacyError::KeyReused)
    );
    assert_eq!(world.privacy.erasures(None).await.unwrap().erasures, [finished]);
}

#[tokio::test(start_paused = true)]
async fn a_request_for_a_conversation_covers_its_thread_past_erased_ones_and_keeps_the_contact() {
    let world = World::new().await;
    let first = world.archived_chat("support", "ada").await;
    let hasher = Hasher::new(&world.router.secret());
    let second = thread_successor(&hasher, first);
    let third = thread_successor(&hasher, second);
    world.create(second, "support", "ada").await;
    world.create(third, "support", "ada").await;
    let contact = world.contact_of(first).await;
    let _job = world.start_job();
    let exclude = vec![first.to_string(), third.to_string()];
    world
        .wait_for_status(
            &world.request_erasure(NewErasure { exclude, ..session_erasure(first) }).await,
            Complete,
        )
        .await;
    assert_eq!(world.are_erased([first, second, third]).await, [false, true, false]);
    assert_eq!(world.privacy.preview(&session_erasure(second)).await, Err(PrivacyError::SessionErased));

    assert_eq!(
        world.wait_for_status(&world.request_erasure(session_erasure(first)).await, Complete).await.erased,
        2
    );
    assert!(world.has_contact(contact).await);
}

#[tokio::test(start_paused = true)]
async fn holds_make_a_request_partial_until_they_are_released() {
    let world = World::new().await;
    let free = world.archived_chat("support", "ada").await;
    let held = world.open_chat("support", "ada").await;
    let contact = world.contact_of(free).await;
    let holds = [world.hold(contact_hold(contact)).await, world.hold(session_hold(held)).await];
    assert!(world.privacy.preview(&contact_erasure(contact)).await.unwrap().contact_held);
    let id = world.request_erasure(contact_erasure(contact)).await;
    let _job = world.start_job();
    let erasure = world.wait_for_status(&id, Partial).await;
    assert_eq!((erasure.erased, erasure.held, erasure.contact_held), (0, 2, true));
    assert!(world.has_contact(contact).await);

    world.privacy.release_hold(&holds[0].hold.id).await.unwrap();
    world.clock.wait_until("a second certificate", async || world.erasure(&id).await.certificates == 2).await;
    let statement = world.certificate_payload(&id).await;
    assert_eq!((statement.status, statement.conversations, statement.held_conversations), (Partial, 1, 1));
    assert!(!statement.contact_held && !world.has_contact(contact).await);
    assert!(world.proof(JournalId::Session(held)).await.is_none(), "a held conversation is not even ended");

    let unrelated = world.hold(session_hold(world.archived_chat("sales", "bob").await)).await;
    world.privacy.release_hold(&unrelated.hold.id).await.unwrap();
    world.wait_secs(5).await;
    world.privacy.release_hold(&holds[1].hold.id).await.unwrap();
    assert_eq!(world.wait_for_status(&id, Complete).await.certificates, 3);
    assert!(!world.contains_text("ada@") && !world.contains_text("secret of ada"));
}

#[tokio::test(start_paused = true)]
async fn a_request_without_final_statistics_stays_open_and_blocks_no_other() {
    let world = World::new().await;
    let sessions = [world.archived_chat("support", "ada").await, world.archived_chat("support", "bob").await];
    world.ports.stuck_journals.lock().insert(JournalId::Session(sessions[0]));
    let stuck = world.request_erasure(session_erasure(sessions[0])).await;
    let other = world.request_erasure(session_erasure(sessions[1])).await;
    let _job = world.start_job();
    world.wait_for_status(&other, Complete).await;
    world.wait_secs(30).await;
    let erasure = world.erasure(&stuck).await;
    assert_eq!(
        (erasure.status, erasure.certificates, world.are_erased(sessions).await),
        (Running, 0, [false, true])
    );
    assert!(erasure.last_error.unwrap().contains("final statistics"));

    world.ports.stuck_journals.lock().clear();
    assert_eq!(world.wait_for_status(&stuck, Complete).await.last_error, None);
}

#[tokio::test(start_paused = true)]
async fn a_contact_that_is_merged_in_after_the_confirmation_is_not_erased() {
    let world = World::new().await;
    let ada = world.contact_of(world.archived_chat("support", "ada").await).await;
    let bob = world.contact_of(world.archived_chat("support", "bob").await).await;
    let id = world.request_erasure(contact_erasure(ada)).await;
    world.merge(ada, bob).await;
    let _job = world.start_job();
    world.clock.wait_until("a failure", async || world.erasure(&id).await.last_error.is_some()).await;
    assert!(world.erasure(&id).await.last_error.unwrap().contains(&format!("merged with {bob}")));

    world.change_contact(Change::Split { contact: ada, member: bob }).await;
    world.wait_for_status(&id, Complete).await;
    assert!(!world.has_contact(ada).await && world.has_contact(bob).await);
}

#[tokio::test(start_paused = true)]
async fn the_check_is_repeated_after_a_day_and_erases_late_writes() {
    let world = World::new().await;
    let sessions = [world.archived_chat("support", "ada").await, world.archived_chat("support", "bob").await];
    let clean = world.request_erasure(session_erasure(sessions[0])).await;
    let late = world.request_erasure(session_erasure(sessions[1])).await;
    let job = world.start_job();
    world.wait_for_status(&late, Complete).await;
    let key = (keys::journal(&JournalId::Session(sessions[1])).into(), part_key(7));
    world.store.damage(Table::Records, &key, Some(Bytes::from_static(b"a late write")));
    world.wait_secs(120).await;
    assert!(world.contains_text("a late write") && world.erasure(&clean).await.rechecked_at.is_none());

    drop(job);
    world.clock.skip_ms(DAY_MS);
    let _job = world.start_job();
    world.clock.wait_until("the recheck", async || world.erasure(&late).await.certificates == 2).await;
    let clean = world.erasure(&clean).await;
    assert!(!world.contains_text("a late write") && clean.rechecked_at.is_some() && clean.certificates == 1);
}

#[tokio::test(start_paused = true)]
async fn a_large_request_erases_fifty_conversations_a_second_and_lists_are_paged() {
    let world = World::new().await;
    for number in 0..51 {
        world.privacy.erase_imported(vec![SessionId([number; 16])]).await.unwrap();
    }
    let first = world.privacy.erasures(None).await.unwrap();
    let second = world.privacy.erasures(first.cursor.as_deref()).await.unwrap();
    assert_eq!((first.erasures.len(), second.erasures.len(), second.cursor), (50, 1, None));
    assert!(world.privacy.erasures(Some("x")).await.is_err());

    let world = World::new().await;
    world.privacy.erase_imported((0..=200).map(|number| SessionId([number; 16])).collect()).await.unwrap();
    let id = world.privacy.erasures(None).await.unwrap().erasures.remove(0).id;
    let began = world.clock.now();
    let _job = world.start_job();
    assert_eq!(world.wait_for_status(&id, Complete).await.erased, 201);
    assert!((4_000..=5_000).contains(&world.clock.now().since(began)));
}
