//! Every request is stopped after each of its writes, and a successor takes over. The evicted directory's
//! remaining writes arrive after the successor has responded.

use std::collections::BTreeMap;
use std::pin::pin;

use futures_util::future::{Either, select};
use holdfast_base::types::{ContactId, MessageId};
use holdfast_domain::contact::{
    Change, ChangeRequest, ContactRequest, DirectoryResponse, Edit, NewItem, SessionFacts,
};
use holdfast_shard_api::request::Request;
use holdfast_store::rows::doubles::Fault;

use super::{TestNode, UNIT, email, identify_request, phone};
use crate::tests::harness::{run_process, session};

/// Contacts `a` (session 1) and `b` (session 2), `c` (session 3) merged into `b`, and the unlinked session 4.
struct Setup {
    owner: TestNode,
    a: ContactId,
    b: ContactId,
    c: ContactId,
    first: SessionFacts,
    unlinked: SessionFacts,
    /// Session 5, which has the address of `b`.
    mistyped: SessionFacts,
}

impl Setup {
    async fn new() -> Self {
        let owner = TestNode::new().await;
        let first = owner.create_session(1, &[email("a"), phone(1)]).await;
        let a = owner.identify(identify_request(first.clone())).await.contact;
        let b = owner.create_and_identify(2, &[email("b")]).await.contact;
        let c = owner.create_and_identify(3, &[email("c")]).await.contact;
        owner
            .change("setup", Change::Merge { contact: b, from: c, chosen_attributes: BTreeMap::new() })
            .await
            .unwrap();
        let unlinked = owner.create_session(4, &[]).await;
        let mistyped = owner.create_session(5, &[email("b")]).await;
        owner.identify(identify_request(mistyped.clone())).await;
        Self { owner, a, b, c, first, unlinked, mistyped }
    }
}

/// Everything that readers see, without ids, which differ between stores.
async fn visible_state(owner: &TestNode) -> Vec<String> {
    let reader = owner.node.router.contacts();
    let mut lines = Vec::new();
    let mut contacts = Vec::new();
    for number in 1..=5 {
        let link = reader.resolved_link(session(number)).await.unwrap();
        lines.push(format!("{number} is verified: {}", link.as_ref().is_some_and(|link| link.verified)));
        contacts.push(owner.contact(link.map_or(session(number).into(), |link| link.contact)).await);
    }
    for identifier in [email("a"), email("b"), email("c"), email("d"), phone(1), phone(2)] {
        let mut found = owner.search(std::slice::from_ref(&identifier), None).await;
        lines.push(format!("{} finds {}", identifier.value, found.len()));
        found.sort_by_key(|contact| contact.identifiers()[0].value.clone());
        contacts.extend(found);
    }
    for contact in contacts {
        let values: Vec<String> = contact.identifiers().into_iter().map(|held| held.value).collect();
        let notes: Vec<String> =
            reader.notes(&contact).await.unwrap().into_iter().map(|note| note.text).collect();
        let history = owner.history(contact.id()).await;
        lines.push(format!(
            "{values:?} {:?} {notes:?} {history:?} {}",
            contact.attributes(),
            contact.members().len()
        ));
    }
    lines
}

async fn perform(owner: &TestNode, request: &ContactRequest) -> Option<DirectoryResponse> {
    let response = owner.node.router.send(Request::Contact(Box::new(request.clone()))).await;
    response.ok().map(|response| response.into_contact().unwrap())
}

fn by_staff(change: Change) -> ContactRequest {
    ContactRequest::Change(ChangeRequest { author: "agent:ann".into(), id: MessageId("r".into()), change })
}

fn assert_succeeded(outcome: Option<DirectoryResponse>) {
    assert!(
        matches!(
            outcome,
            Some(
                DirectoryResponse::Identified(_)
                    | DirectoryResponse::Written(_)
                    | DirectoryResponse::Erased(_)
            )
        ),
        "{outcome:?}"
    );
}

/// Asserts that a retry at the successor gives the same result as an uninterrupted request.
fn assert_retry_completes(request: impl Fn(&Setup) -> ContactRequest) {
    run_process(async {
        let whole = Setup::new().await;
        let before = visible_state(&whole.owner).await;
        assert_succeeded(perform(&whole.owner, &request(&whole)).await);
        let expected = visible_state(&whole.owner).await;
        assert_ne!(before, expected, "the request has an effect");
        for writes in 0.. {
            let setup = Setup::new().await;
            let old = &setup.owner;
            let request = request(&setup);
            old.faulty_rows.fault_after_writes(writes, Fault::Hold);
            let first = pin!(perform(old, &request));
            let Either::Right(((), first)) = select(first, pin!(old.faulty_rows.wait_until_held())).await
            else {
                return assert!(writes > 0);
            };
            let new = old.successor().await;
            assert_succeeded(perform(&new, &request).await);
            assert_eq!(visible_state(&new).await, expected, "stopped after {writes} writes");
            old.faulty_rows.release().await;
            assert_eq!(first.await, None, "an evicted directory acknowledges nothing");
            assert_eq!(visible_state(&new).await, expected, "late writes after {writes}");
            assert_succeeded(perform(&new, &request).await);
            assert_eq!(visible_state(&new).await, expected, "a second retry after {writes} writes");
        }
    });
}

#[test]
fn an_interrupted_identification_is_completed() {
    for identifiers in [[email("d"), phone(1)], [email("c"), phone(2)]] {
        assert_retry_completes(|setup| {
            ContactRequest::Identify(identify_request(SessionFacts {
                identifiers: identifiers.to_vec(),
                ..setup.unlinked.clone()
            }))
        });
    }
}

#[test]
fn an_interrupted_correction_is_completed() {
    let correct = |conversation: &SessionFacts, name| {
        let identifiers = vec![email(name)];
        ContactRequest::Identify(identify_request(SessionFacts { identifiers, ..conversation.clone() }))
    };
    assert_retry_completes(|setup| correct(&setup.first, "d"));
    for name in ["a", "d"] {
        assert_retry_completes(|setup| correct(&setup.mistyped, name));
    }
}

#[test]
fn an_interrupted_edit_is_completed() {
    let edit = Edit {
        set: BTreeMap::from([("plan".into(), "gold".into())]),
        add_identifiers: vec![phone(2)],
        remove_identifiers: vec![email("c")],
        ..Edit::default()
    };
    assert_retry_completes(|setup| {
        by_staff(Change::Edit { contact: setup.b, version: 2, edit: edit.clone() })
    });
    assert_retry_completes(|_| {
        by_staff(Change::Edit { contact: session(4).into(), version: 1, edit: edit.clone() })
    });
}

#[test]
fn an_interrupted_merge_or_split_is_completed() {
    let merge = |contact, from| by_staff(Change::Merge { contact, from, chosen_attributes: BTreeMap::new() });
    assert_retry_completes(|setup| merge(setup.a, setup.c));
    assert_retry_completes(|setup| merge(setup.a, session(4).into()));
    assert_retry_completes(|setup| by_staff(Change::Split { contact: setup.b, member: setup.c }));
}

#[test]
fn an_interrupted_relink_is_completed() {
    let relink = |setup: &Setup, contact, identifiers| {
        by_staff(Change::Relink { conversation: setup.first.clone(), contact, identifiers })
    };
    assert_retry_completes(|setup| relink(setup, Some(setup.b), Vec::new()));
    assert_retry_completes(|setup| relink(setup, None, vec![email("d")]));
}

#[test]
fn an_interrupted_withdrawal_is_completed() {
    assert_retry_completes(|setup| ContactRequest::Withdraw(setup.first.clone()));
}

#[test]
fn an_interrupted_note_or_item_is_added_once() {
    assert_retry_completes(|setup| {
        by_staff(Change::AddNote { contact: setup.c, unit: UNIT.into(), text: "VIP".into() })
    });
    let item = NewItem {
        unit: UNIT.into(),
        kind: "call".into(),
        at: None,
        title: "call".into(),
        text: None,
        url: None,
    };
    assert_retry_completes(|_| {
        by_staff(Change::AddItem { identifiers: vec![email("d")], item: item.clone() })
    });
}

/// The successor acknowledges the rows as it found them, and the request that was under way is never retried.
#[test]
fn late_writes_do_not_replace_what_the_successor_acknowledged() {
    let removal = Edit { remove_identifiers: vec![email("a")], ..Edit::default() };
    let requests: [&dyn Fn(&Setup) -> Change; 3] = [
        &|setup| Change::Edit { contact: setup.a, version: 1, edit: removal.clone() },
        &|setup| Change::Relink {
            conversation: setup.first.clone(),
            contact: Some(setup.b),
            identifiers: Vec::new(),
        },
        &|setup| Change::Merge { contact: setup.b, from: setup.a, chosen_attributes: BTreeMap::new() },
    ];
    for request in requests {
        run_process(async {
            let setup = Setup::new().await;
            let old = &setup.owner;
            let request = by_staff(request(&setup));
            let expected = visible_state(old).await;
            old.faulty_rows.fault_after_writes(0, Fault::Hold);
            let first = pin!(perform(old, &request));
            let Either::Right(((), first)) = select(first, pin!(old.faulty_rows.wait_until_held())).await
            else {
                panic!("the request writes nothing");
            };
            let new = old.successor().await;
            assert_eq!(new.identify(identify_request(setup.first.clone())).await.contact, setup.a);
            old.faulty_rows.release().await;
            assert_eq!(first.await, None);
            assert_eq!(visible_state(&new).await, expected);
        });
    }
}
