//! Contacts are erased with their members, notes and items.

use std::collections::BTreeMap;
use std::pin::pin;

use futures_util::future::{Either, select};
use holdfast_base::types::{ContactId, MessageId, SessionId, Time};
use holdfast_domain::contact::{
    Change, ChangeRequest, ChangeResult, ContactErasure, ContactError, IdentifyRequest, NewItem,
};
use holdfast_shard_api::contacts::DirectoryError;
use holdfast_store::changes::{ChangeState, FeedScan, Subject};
use holdfast_store::rows::Table;
use holdfast_store::rows::doubles::Fault;

use super::{CANARY, Owner};
use crate::directory::tests::{email, identify};
use crate::tests::harness::run_process;

/// A contact with one member. The conversations `held` and `excluded` are not erased.
struct Setup {
    owner: Owner,
    contact: ContactId,
    member: ContactId,
    held: SessionId,
    excluded: SessionId,
}

impl Owner {
    async fn change(&self, id: &str, change: Change) -> Result<ChangeResult, DirectoryError> {
        let request = ChangeRequest { author: "agent:ann".into(), id: MessageId(id.into()), change };
        self.node.router.change_contact(request).await
    }
}

impl Setup {
    async fn new() -> Self {
        let owner = Owner::new().await;
        let unit = || "demo".to_owned();
        let (held, contact) = owner.create_with_contact(1, &[("email", "a@example.com")]).await;
        let (excluded, member) = owner.create_with_contact(2, &[("email", "b@example.com")]).await;
        let kind = "call".into();
        let title = CANARY.into();
        let item = NewItem { unit: unit(), kind, at: None, title, text: None, url: None };
        let chosen_attributes = BTreeMap::from([("plan".to_owned(), CANARY.to_owned())]);
        let changes = [
            Change::AddNote { contact: member, unit: unit(), text: CANARY.into() },
            Change::AddItem { identifiers: vec![email("b"), email(CANARY)], item },
            Change::Merge { contact, from: member, chosen_attributes },
        ];
        for (number, change) in changes.into_iter().enumerate() {
            owner.change(&number.to_string(), change).await.unwrap();
        }
        assert!(owner.store.tables_containing(CANARY).await.len() >= 3);
        Self { owner, contact, member, held, excluded }
    }

    fn request(&self) -> ContactErasure {
        ContactErasure {
            contact: self.member,
            held_sessions: vec![self.held],
            unused_since: None,
            excluded_before: None,
        }
    }

    async fn assert_erased(&self, owner: &Owner, when: &str) {
        let reader = owner.node.router.contacts();
        assert_eq!(owner.store.tables_containing(CANARY).await, [], "{when}");
        assert!(!owner.store.tables_containing("example.com").await.contains(&Table::Contacts), "{when}");
        for prefix in [b"k", b"x", b"n", b"i", b"a"] {
            assert_eq!(owner.store.count_live_rows(Table::Contacts, prefix).await, 0, "{when}");
        }
        for id in [self.contact, self.member] {
            assert_eq!(reader.contact(id).await, Ok(None), "{when}");
            assert_eq!(owner.eraser.has_contact_remnants(id, vec![self.held]).await, Ok(false), "{when}");
        }
        let linked = async |session| reader.link(session).await.unwrap().unwrap().contact;
        assert_eq!(
            (linked(self.held).await, linked(self.excluded).await),
            (self.contact, self.excluded.into())
        );
        let now = owner.clock.runtime().now();
        let mut scan = FeedScan::new(now.shifted(-60_000), now.plus(1_000));
        let mut changes = Vec::new();
        while !scan.is_finished() {
            changes.extend(scan.next(&*owner.store.rows, 1_000).await.unwrap());
        }
        let mut items = changes.iter().filter(|change| matches!(change.subject, Subject::Item(_)));
        assert!(items.any(|change| change.state == ChangeState::Erased), "{when}");
    }
}

#[test]
fn a_contact_is_erased_and_its_id_is_never_used_again() {
    run_process(async {
        let setup = Setup::new().await;
        let Setup { owner, contact, member, held, .. } = &setup;
        assert_eq!(owner.eraser.has_contact_remnants(*contact, vec![*held]).await, Ok(true));
        let erased = owner.eraser.erase_contact(setup.request()).await.unwrap();
        assert_eq!(
            (erased.emptied_profiles, erased.erased_notes, erased.erased_items),
            (vec![*contact, *member], 1, 1)
        );
        setup.assert_erased(owner, "at once").await;
        let note = Change::AddNote { contact: *contact, unit: "demo".into(), text: CANARY.into() };
        assert_eq!(owner.change("late", note).await, Err(ContactError::NoContact.into()));
        assert_ne!(owner.create_with_contact(3, &[("email", "a@example.com")]).await.1, *contact);

        // The hold is released.
        assert_eq!(owner.eraser.has_contact_remnants(*contact, Vec::new()).await, Ok(true));
        let reader = owner.node.router.contacts();
        let conversation = reader.session_facts(&reader.head(*held).await.unwrap().unwrap());
        owner.stop_and_erase(*held).await.unwrap();
        assert_eq!(owner.eraser.has_contact_remnants(*contact, Vec::new()).await, Ok(false));
        let late = IdentifyRequest {
            conversation: conversation.clone(),
            reopened_session: None,
            author: None,
            tags: None,
        };
        assert_eq!(identify(&*owner.node.router, late).await.unwrap().stamp, 0);
        let relink = Change::Relink { conversation, contact: None, identifiers: vec![email(CANARY)] };
        assert_eq!(owner.change("relink", relink).await, Err(ContactError::NoContact.into()));
        assert_eq!(reader.stored_head_and_link(*held).await.unwrap().1, None);
    });
}

#[test]
fn a_contact_erasure_that_is_interrupted_after_any_write_is_completed() {
    for writes in 0.. {
        let was_interrupted = run_process(async {
            let setup = Setup::new().await;
            let old = &setup.owner;
            old.connection.fault_after_writes(writes, Fault::Hold);
            let first = old.eraser.erase_contact(setup.request());
            if let Either::Left((result, _)) = select(first, pin!(old.connection.wait_until_held())).await {
                result.unwrap();
                return false;
            }
            let new = old.successor().await;
            assert_eq!(new.eraser.erase_contact(setup.request()).await.unwrap().emptied_profiles.len(), 2);
            setup.assert_erased(&new, &format!("after {writes} writes")).await;
            old.connection.release().await;
            setup.assert_erased(&new, &format!("late writes after {writes}")).await;
            true
        });
        if !was_interrupted {
            return assert!(writes > 10, "only {writes} writes were interrupted");
        }
    }
}

#[test]
fn retention_erases_only_an_unchanged_contact_without_conversations() {
    run_process(async {
        let Setup { owner, contact, member, held, excluded } = Setup::new().await;
        let reader = owner.node.router.contacts();
        let now = owner.clock.runtime().now();
        let past = now.shifted(-60_000);
        let future = now.plus(60_000);
        let expire = async |since: Time| {
            let request = ContactErasure {
                contact,
                held_sessions: Vec::new(),
                unused_since: Some(since),
                excluded_before: None,
            };
            owner.eraser.erase_contact(request).await.unwrap().emptied_profiles
        };
        let is_due = async |before| {
            reader.changed_before(contact.0[0], None, before).await.unwrap().0.contains(&contact)
        };
        assert_eq!((is_due(past).await, is_due(future).await), (false, true));
        for conversation in [held, excluded] {
            assert_eq!(expire(future).await, []);
            owner.stop_and_erase(conversation).await.unwrap();
        }
        assert_eq!(expire(past).await, []);
        assert!(owner.store.tables_containing(CANARY).await.len() >= 3, "nothing was deleted");
        assert_eq!(expire(future).await, [contact, member]);
        assert_eq!((owner.store.tables_containing(CANARY).await, is_due(future).await), (Vec::new(), false));
    });
}

#[test]
fn retention_keeps_a_contact_whose_item_is_newer_than_its_profile() {
    run_process(async {
        let Setup { owner, contact, member, held, excluded } = Setup::new().await;
        for conversation in [held, excluded] {
            owner.stop_and_erase(conversation).await.unwrap();
        }
        let at = owner.clock.runtime().now().plus(30_000);
        let unit = "demo".into();
        let kind = "call".into();
        let title = "called".into();
        let item = NewItem { unit, kind, at: Some(at), title, text: None, url: None };
        owner.change("recent", Change::AddItem { identifiers: vec![email("b")], item }).await.unwrap();
        for (since, erased) in [(at, Vec::new()), (at.plus(1), vec![contact, member])] {
            let request = ContactErasure {
                contact,
                held_sessions: Vec::new(),
                unused_since: Some(since),
                excluded_before: None,
            };
            assert_eq!(owner.eraser.erase_contact(request).await.unwrap().emptied_profiles, erased);
        }
    });
}
