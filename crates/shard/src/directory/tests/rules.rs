//! What an uninterrupted directory does.

use std::collections::BTreeMap;

use futures_util::future::join_all;
use holdfast_base::types::{AgentId, ContactId, Seq, Time};
use holdfast_domain::contact::{
    Change, ChangeResult, ContactError, ContactTagChange, Edit, Identifier, IdentifyRequest, NewItem,
    SessionFacts,
};
use holdfast_store::changes::{FeedScan, ListWalk, MonthlyList, Subject};
use holdfast_store::contacts::HistoryQuery;

use super::{TestNode, UNIT, email, eventually, identify_request, phone};
use crate::tests::harness::{run_process, session};

fn merge(contact: ContactId, from: ContactId) -> Change {
    Change::Merge { contact, from, chosen_attributes: BTreeMap::new() }
}

fn rename(contact: ContactId, version: u64, name: &str) -> Change {
    Change::Edit {
        contact,
        version,
        edit: Edit { set: BTreeMap::from([("name".into(), name.into())]), ..Edit::default() },
    }
}

#[test]
fn concurrent_conversations_of_one_customer_share_one_contact() {
    run_process(async {
        let owner = TestNode::new().await;
        let mut conversations = Vec::new();
        for number in 1..=20 {
            conversations.push(owner.create_session(number, &[email("a"), phone(number)]).await);
        }
        let results =
            join_all(conversations.into_iter().map(|one| owner.identify(identify_request(one)))).await;
        assert!(results.iter().all(|result| result.contact == results[0].contact));
        assert_eq!(owner.contact(results[0].contact).await.identifiers().len(), 21);
        let expected: Vec<String> = (1..=20).rev().map(|number: u8| number.to_string()).collect();
        assert_eq!(owner.history(results[0].contact).await, expected);
    });
}

#[test]
fn a_widely_shared_phone_still_selects_one_contact() {
    run_process(async {
        let owner = TestNode::new().await;
        for number in 1..=30 {
            owner.create_and_identify(number, &[email(&number.to_string()), phone(0)]).await;
        }
        let first = owner.create_and_identify(31, &[phone(0)]).await.contact;
        assert_eq!(owner.create_and_identify(32, &[phone(0)]).await.contact, first);
        assert_eq!(owner.history(first).await, ["32", "31"]);
        let reader = owner.node.router.contacts();
        let contact = owner.contact(first).await;
        assert!(reader.duplicates(&contact, &[UNIT.into()]).await.unwrap().len() >= 8);
        assert_eq!(reader.duplicates(&contact, &["other".into()]).await.unwrap(), []);
    });
}

#[test]
fn an_anonymous_conversation_gets_rows_only_when_staff_edit_it() {
    run_process(async {
        let owner = TestNode::new().await;
        let reader = owner.node.router.contacts();
        let own = ContactId::from(session(1));
        assert_eq!(owner.create_and_identify(1, &[]).await.contact, own);
        assert_eq!(owner.history(own).await, ["1"]);
        let conflict = ContactError::VersionConflict { current: 1 };
        assert_eq!(owner.change("stale", rename(own, 7, "Kim Lee")).await, Err(conflict.into()));
        assert_eq!((reader.link(session(1)).await, reader.profile(own).await), (Ok(None), Ok(None)));

        assert_eq!(owner.change("name", rename(own, 1, "Kim Lee")).await.unwrap().version, 2);
        assert_eq!(owner.history(own).await, ["1"]);
        assert_eq!(owner.search(&[], Some("LEE")).await, [owner.contact(own).await]);
        assert_eq!(owner.change("name", rename(own, 1, "Kim")).await, Err(ContactError::IdReused.into()));
        owner.change("fix", rename(own, 2, "Kim Li")).await.unwrap();
        assert_eq!(owner.search(&[], Some("lee")).await, []);
    });
}

#[test]
fn new_conversations_follow_their_member_through_a_split() {
    run_process(async {
        let owner = TestNode::new().await;
        let a = owner.create_and_identify(1, &[email("a")]).await.contact;
        let b = owner.create_and_identify(2, &[email("b")]).await.contact;
        owner.change("merge", merge(a, b)).await.unwrap();
        assert_eq!(owner.create_and_identify(3, &[email("b")]).await.contact, a);
        assert_eq!(owner.history(b).await, ["3", "2", "1"]);
        assert_eq!(owner.change("again", merge(b, a)).await, Err(ContactError::SameContact.into()));

        owner.change("split", Change::Split { contact: a, member: b }).await.unwrap();
        owner.change("merge", merge(a, b)).await.expect("a late retry, which changes nothing");
        assert_eq!(owner.history(a).await, ["1"]);
        assert_eq!(owner.history(b).await, ["3", "2"]);
        let unknown = ContactId([9; 16]);
        for member in [b, unknown] {
            let rejected = owner.change("other", Change::Split { contact: a, member }).await;
            assert_eq!(rejected, Err(ContactError::NotMerged.into()));
        }
        assert_eq!(owner.change("other", merge(a, unknown)).await, Err(ContactError::NoContact.into()));
    });
}

#[test]
fn previous_is_the_latest_served_conversation_of_the_unit() {
    run_process(async {
        let owner = TestNode::new().await;
        assert_eq!(owner.create_and_identify(1, &[email("a")]).await.previous, None);
        owner.node.accept_offer("ann", session(1)).await;
        let reader = owner.node.router.contacts();
        eventually(async || reader.head(session(1)).await.unwrap().filter(|head| !head.agents.is_empty()))
            .await;
        for number in 2..=9 {
            let previous = owner.create_and_identify(number, &[email("a")]).await.previous.unwrap();
            assert_eq!((previous.session, previous.agent), (session(1), AgentId("ann".into())));
            let elsewhere = SessionFacts {
                unit: "other".into(),
                ..owner.create_session(100 + number, &[email("a")]).await
            };
            assert_eq!(owner.identify(identify_request(elsewhere)).await.previous, None);
        }
        assert_eq!(
            owner.create_and_identify(10, &[email("a")]).await.previous,
            None,
            "it is not among the last 8"
        );
    });
}

#[test]
fn a_verified_customer_learns_nothing_of_someone_who_typed_the_same_address() {
    run_process(async {
        let owner = TestNode::new().await;
        let signed = [Identifier::identity("shop", "7"), email("a")];
        let contact = owner.create_and_identify(1, &signed).await.contact;
        assert_eq!(owner.create_and_identify(2, &[email("a")]).await.contact, contact);
        owner.node.accept_offer("ann", session(2)).await;
        let reader = owner.node.router.contacts();
        eventually(async || reader.head(session(2)).await.unwrap().filter(|head| !head.agents.is_empty()))
            .await;
        assert!(owner.create_and_identify(3, &[email("a")]).await.previous.is_some());
        assert_eq!(owner.create_and_identify(4, &signed).await.previous, None);
    });
}

#[test]
fn a_flow_changes_tags_once_and_only_through_a_verified_link() {
    run_process(async {
        let owner = TestNode::new().await;
        let tagging = |conversation: &SessionFacts, tag: &str| IdentifyRequest {
            tags: Some(ContactTagChange { seq: Seq(5), add: vec![tag.into()], remove: Vec::new() }),
            ..identify_request(conversation.clone())
        };
        let signed = owner.create_session(1, &[Identifier::identity("shop", "7"), email("a")]).await;
        let result = owner.identify(tagging(&signed, "vip")).await;
        assert_eq!((result.verified, result.tags), (true, vec!["vip".to_owned()]));
        let typed = owner.create_session(2, &[email("a")]).await;
        assert_eq!(owner.identify(tagging(&typed, "fraud")).await.tags, ["vip"]);

        let edit = Edit { remove_tags: vec!["vip".into()], ..Edit::default() };
        owner.change("untag", Change::Edit { contact: result.contact, version: 2, edit }).await.unwrap();
        assert!(owner.identify(tagging(&signed, "vip")).await.tags.is_empty());
    });
}

#[test]
fn a_link_that_staff_set_is_verified_and_inherited() {
    run_process(async {
        let owner = TestNode::new().await;
        let contact = owner.create_and_identify(1, &[email("a")]).await.contact;
        let identity = [Identifier::identity("shop", "7"), email("a")];
        let conversation = owner.create_session(2, &identity).await;
        let before = owner.identify(identify_request(conversation.clone())).await;
        assert_eq!((before.contact, before.verified), (contact, false));
        let relink = Change::Relink { conversation, contact: Some(contact), identifiers: Vec::new() };
        let after = owner.change("confirm", relink).await.unwrap().link.unwrap();
        assert!(after.verified && after.stamp > before.stamp);
        assert!(owner.create_and_identify(3, &identity).await.verified, "staff confirmed the identity");

        let reopened = IdentifyRequest {
            reopened_session: Some(session(2)),
            ..identify_request(owner.create_session(4, &[]).await)
        };
        let inherited = owner.identify(reopened).await;
        assert_eq!((inherited.contact, inherited.verified), (contact, true));
        assert_eq!(owner.history(contact).await, ["4", "3", "2", "1"]);
    });
}

#[test]
fn items_of_several_years_and_units_share_the_history() {
    run_process(async {
        let owner = TestNode::new().await;
        let add = async |title: &str, unit: &str, years: u64| {
            let at = Some(Time(1_600_000_000_000 + years * 31_536_000_000));
            let item = NewItem {
                unit: unit.into(),
                kind: "call".into(),
                at,
                title: title.into(),
                text: None,
                url: None,
            };
            owner.change(title, Change::AddItem { identifiers: vec![email("a")], item }).await
        };
        let first = add("new", UNIT, 3).await.unwrap();
        assert!(first.was_created);
        for (title, unit, years) in [("old", UNIT, 0), ("hidden", "other", 1), ("middle", UNIT, 2)] {
            assert!(!add(title, unit, years).await.unwrap().was_created);
        }
        assert_eq!(add("new", UNIT, 3).await.as_ref(), Ok(&first));
        assert_eq!(add("new", UNIT, 4).await, Err(ContactError::IdReused.into()));
        owner.create_and_identify(1, &[email("a")]).await;
        assert_eq!(owner.history(first.contact).await, ["1", "new", "middle", "old"]);
        let query = HistoryQuery { units: vec![UNIT.into()], limit: 9, cursor: None, include_items: false };
        let page = owner.node.router.contacts().history(&owner.contact(first.contact).await, &query).await;
        assert_eq!(page.unwrap().entries.len(), 1);

        let rows = &*owner.node.store;
        let now = owner.clock.runtime().now();
        let listed = ListWalk::all(MonthlyList::Items, now).next(rows, 9).await.unwrap();
        assert_eq!((listed.len(), &listed[0].subject), (4, &Subject::Item(first.added_entry.unwrap())));
        let changes = FeedScan::new(now.shifted(-600_000), now.plus(1)).next(rows, 99).await.unwrap();
        assert!(listed.iter().all(|item| changes.iter().any(|change| change.subject == item.subject)));
    });
}

#[test]
fn a_deleted_note_does_not_return_with_a_retry() {
    run_process(async {
        let owner = TestNode::new().await;
        let a = owner.create_and_identify(1, &[email("a")]).await.contact;
        let b = owner.create_and_identify(2, &[email("b")]).await.contact;
        let note = |contact, text: &str| Change::AddNote { contact, unit: UNIT.into(), text: text.into() };
        let ChangeResult { added_entry: entry, .. } = owner.change("n1", note(b, "first")).await.unwrap();
        owner.clock.advance(10);
        owner.change("n2", note(a, "second")).await.unwrap();
        owner.change("merge", merge(a, b)).await.unwrap();
        let texts = async || -> Vec<String> {
            let notes = owner.node.router.contacts().notes(&owner.contact(a).await).await.unwrap();
            notes.into_iter().map(|note| note.text).collect()
        };
        assert_eq!(texts().await, ["second", "first"]);
        owner.change("delete", Change::DeleteNote { contact: a, note: entry.unwrap() }).await.unwrap();
        assert_eq!(owner.change("n1", note(b, "first")).await.unwrap().added_entry, entry);
        assert_eq!(texts().await, ["second"]);
    });
}

#[test]
fn a_name_is_found_in_all_of_its_partitions() {
    run_process(async {
        let owner = TestNode::new().await;
        let mut ids = Vec::new();
        for number in 0..12 {
            let conversation = owner.create_session(number, &[phone(number)]).await;
            let named = SessionFacts { name: Some("Kim Lee".into()), ..conversation };
            ids.push(owner.identify(identify_request(named)).await.contact);
        }
        ids.sort();
        assert!(owner.search(&[], Some("lee")).await.iter().map(|contact| contact.id()).eq(ids));
    });
}
