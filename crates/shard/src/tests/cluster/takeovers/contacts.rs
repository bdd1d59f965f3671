//! Identifies contacts through every node while the directory's node is cut off and evicted. The result must
//! be the same as if a single thread had made the decisions in their stored order.

use std::collections::BTreeMap;
use std::sync::atomic::AtomicU64;
use std::sync::atomic::Ordering::SeqCst;

use futures_util::future::{join, join_all};
use holdfast_base::types::{ContactId, Time};
use holdfast_domain::contact::{Contact, Identifier, IdentifyRequest, SessionFacts, matching};
use holdfast_shard_api::StaffRouter;
use holdfast_shard_api::contacts::DirectoryError;
use holdfast_shard_api::place::shard_of_directory;
use xxhash_rust::xxh3::xxh3_64;

use super::super::fleet::SHARDS;
use super::super::{run_test, start_fleet};
use crate::directory::tests::{email, identify, phone};
use crate::tests::harness::session;

const CONVERSATIONS: u64 = 240;
const CALLERS: u64 = 24;

/// The identifiers of one of 48 people: their email address, their family's phone number, or both.
fn identifiers(number: u64) -> Vec<Identifier> {
    let random = xxh3_64(&number.to_be_bytes());
    let mail = email(&(random % 48).to_string());
    let family = phone(random % 48 / 3);
    match (random >> 32) % 3 {
        0 => vec![mail],
        1 => vec![family],
        _ => vec![mail, family],
    }
}

async fn identify_with_retries(router: &dyn StaffRouter, number: u64) -> ContactId {
    let session = session(number);
    let unit = "demo".into();
    let identifiers = identifiers(number);
    let conversation = SessionFacts { session, unit, started_at: Time(number), identifiers, name: None };
    loop {
        match identify(
            router,
            IdentifyRequest {
                conversation: conversation.clone(),
                reopened_session: None,
                author: None,
                tags: None,
            },
        )
        .await
        {
            Ok(result) => return result.contact,
            Err(DirectoryError::Request(_)) => tokio::task::yield_now().await,
            Err(DirectoryError::Rejected(error)) => panic!("{number}: {error}"),
        }
    }
}

/// Asserts that replaying the decisions serially selects the same contact each time.
fn assert_serializable(decisions: BTreeMap<u128, (u64, ContactId)>) {
    let mut contacts: Vec<Contact> = Vec::new();
    for (number, linked) in decisions.into_values() {
        let identifiers = identifiers(number);
        match matching::select(&identifiers, &contacts).map(|found| found.profile) {
            Some(expected) => assert_eq!(linked, expected, "conversation {number}"),
            None => {
                assert!(
                    contacts.iter().all(|contact| contact.id() != linked),
                    "{number} needs a new contact"
                );
                contacts.push(matching::create(linked, &identifiers[0]));
            }
        }
        let contact = contacts.iter_mut().find(|contact| contact.id() == linked).unwrap();
        matching::add_identifiers(contact, linked, &identifiers, false);
    }
}

#[test]
fn concurrent_identifications_under_a_takeover_equal_a_serial_replay() {
    run_test(async {
        let (fleet, _store, members) = start_fleet(&["a", "b", "c"]).await;
        let owner = fleet.owner(shard_of_directory(SHARDS)).unwrap();
        let (lost, others): (Vec<_>, Vec<_>) = members.iter().partition(|member| member.name == owner);
        let done = &AtomicU64::new(0);
        let others = &others;
        let callers = join_all((0..CALLERS).map(|caller| async move {
            let mut acknowledged = Vec::new();
            for number in (caller..CONVERSATIONS).step_by(CALLERS as usize) {
                acknowledged.push((
                    number,
                    identify_with_retries(&*others[caller as usize % 2].router, number).await,
                ));
                done.fetch_add(1, SeqCst);
            }
            acknowledged
        }));
        let takeover = async {
            while done.load(SeqCst) < CALLERS {
                tokio::task::yield_now().await;
            }
            lost[0].store_link().set_partitioned(true);
            lost[0].set_partitioned(true);
            fleet.evict(&owner);
        };
        let (acknowledged, ()) = join(callers, takeover).await;
        let reader = others[0].router.contacts();
        let mut decisions = BTreeMap::new();
        for (number, contact) in acknowledged.into_iter().flatten() {
            let link = reader.link(session(number)).await.unwrap().expect("an acknowledged link is stored");
            assert_eq!(link.contact, contact);
            decisions.insert(link.decision_position, (number, contact));
        }
        assert_eq!(decisions.len() as u64, CONVERSATIONS);
        let epochs =
            [decisions.keys().next(), decisions.keys().next_back()].map(|position| position.unwrap() >> 64);
        assert!(epochs[0] < epochs[1], "both directories decided");
        assert_serializable(decisions);
    });
}
