//! Samples of the requests to the contact directory, and of its responses.

use std::collections::BTreeMap;

use holdfast_base::codec::Peer;
use holdfast_base::codec::golden::assert_covers;
use holdfast_base::types::{ContactId, DisclosedContact, MessageId, PreviousSession, Seq, Time};
use holdfast_domain::contact::{
    Change, ChangeRequest, ChangeResult, ContactErasure, ContactError, ContactRequest, ContactRow,
    ContactTagChange, DirectoryResponse, Edit, EntryId, ErasureResult, Identification, Identifier,
    IdentifyRequest, NewItem, SessionFacts,
};

use super::leaves::{SESSION, ann};
use crate::request::{Request, Response};

const CONTACT: ContactId = ContactId([3; 16]);

fn identifiers() -> Vec<Identifier> {
    vec![Identifier::identity("shop", "sub-1")]
}

fn conversation() -> SessionFacts {
    let name = Some("Kim".into());
    SessionFacts {
        session: SESSION,
        unit: "main".into(),
        started_at: Time(9),
        identifiers: identifiers(),
        name,
    }
}

fn changes() -> Vec<(&'static str, Change)> {
    let contact = CONTACT;
    let other = ContactId([4; 16]);
    let unit = || "main".to_owned();
    let values = || BTreeMap::from([("plan".to_owned(), "gold".to_owned())]);
    let edit = Edit {
        set: values(),
        remove: vec!["cart".into()],
        add_identifiers: identifiers(),
        remove_identifiers: identifiers(),
        add_tags: vec!["a".into()],
        remove_tags: vec!["b".into()],
        via_session: None,
    };
    let item = NewItem {
        unit: unit(),
        kind: "call".into(),
        at: Some(Time(9)),
        title: "called".into(),
        text: Some("hello".into()),
        url: Some("https://example.org".into()),
    };
    vec![
        (
            "contact-create",
            Change::FindOrCreate { identifiers: identifiers(), attributes: values(), unit: unit() },
        ),
        ("contact-edit", Change::Edit { contact, version: 2, edit }),
        (
            "contact-add-note-through",
            Change::AddNoteViaSession { contact, unit: unit(), text: "hello".into(), via_session: SESSION },
        ),
        ("contact-add-note", Change::AddNote { contact, unit: unit(), text: "hello".into() }),
        ("contact-delete-note", Change::DeleteNote { contact, note: EntryId(5) }),
        ("contact-merge", Change::Merge { contact, from: other, chosen_attributes: values() }),
        ("contact-split", Change::Split { contact, member: other }),
        (
            "contact-relink",
            Change::Relink { conversation: conversation(), contact: Some(contact), identifiers: Vec::new() },
        ),
        ("contact-add-item", Change::AddItem { identifiers: identifiers(), item }),
        (
            "contact-reply-address",
            Change::SetReplyAddress { conversation: conversation(), address: "a".into() },
        ),
        ("contact-block", Change::Block { conversation: conversation(), until: Some(Time(9)) }),
        (
            "contact-import-row",
            Change::ImportRow(ContactRow { identifiers: identifiers(), attributes: values(), unit: unit() }),
        ),
    ]
}

fn errors() -> Vec<(&'static str, ContactError)> {
    vec![
        ("contact-missing", ContactError::NoContact),
        ("contact-same", ContactError::SameContact),
        ("contact-not-merged", ContactError::NotMerged),
        ("contact-conflict", ContactError::VersionConflict { current: 3 }),
        ("contact-too-large", ContactError::TooLarge { field: "set", limit: 32 }),
        ("contact-malformed", ContactError::Malformed { field: "text", requirement: "must not be empty" }),
        ("contact-id-reused", ContactError::IdReused),
        ("contact-level", ContactError::LevelTooLow),
        ("contact-ambiguous", ContactError::Ambiguous),
    ]
}

pub(super) fn requests() -> Vec<(&'static str, Request)> {
    let tags = Some(ContactTagChange { seq: Seq(7), add: vec!["a".into()], remove: vec!["b".into()] });
    let identify =
        IdentifyRequest { conversation: conversation(), reopened_session: Some(SESSION), author: None, tags };
    let changes = changes().into_iter().map(|(name, change)| {
        (
            name,
            ContactRequest::Change(ChangeRequest {
                author: "key:crm".into(),
                id: MessageId("c-1".into()),
                change,
            }),
        )
    });
    let erasure = ContactErasure {
        contact: CONTACT,
        held_sessions: vec![SESSION],
        unused_since: Some(Time(9)),
        excluded_before: None,
    };
    let all = changes.chain([
        ("contact-identify", ContactRequest::Identify(identify)),
        ("contact-unlink", ContactRequest::Unlink(SESSION)),
        ("contact-withdraw", ContactRequest::Withdraw(conversation())),
        ("contact-redact", ContactRequest::Redact(conversation())),
        ("contact-erase", ContactRequest::Erase(erasure)),
    ]);
    all.map(|(name, request)| (name, Request::Contact(Box::new(request)))).collect()
}

pub(super) fn responses() -> Vec<(&'static str, Response)> {
    let previous = Some(PreviousSession { session: SESSION, agent: ann(), at: Time(9) });
    let disclosure = Some(Box::new(DisclosedContact { previous: previous.clone(), tags: vec!["b".into()] }));
    let link = Identification {
        is_blocked: false,
        disclosure: None,
        is_manually_chosen: false,
        language: None,
        contact: CONTACT,
        verified: true,
        previous,
        tags: vec!["a".into()],
        stamp: 11,
    };
    let written = ChangeResult {
        contact: CONTACT,
        version: 3,
        was_created: true,
        added_entry: Some(EntryId(5)),
        link: Some(link.clone()),
    };
    let results = [
        ("contact-disclosed", DirectoryResponse::Identified(Identification { disclosure, ..link.clone() })),
        ("contact-identified", DirectoryResponse::Identified(link)),
        ("contact-written", DirectoryResponse::Written(written)),
        (
            "contact-erased",
            DirectoryResponse::Erased(ErasureResult {
                emptied_profiles: vec![CONTACT],
                erased_notes: 1,
                erased_items: 2,
            }),
        ),
    ];
    let all =
        errors().into_iter().map(|(name, error)| (name, DirectoryResponse::Rejected(error))).chain(results);
    all.map(|(name, outcome)| (name, Response::Contact(Box::new(outcome)))).collect()
}

#[test]
fn every_variant_has_a_sample() {
    assert_covers::<Peer, Change>(changes().iter().map(|(_, change)| change));
    assert_covers::<Peer, ContactError>(errors().iter().map(|(_, error)| error));
}
