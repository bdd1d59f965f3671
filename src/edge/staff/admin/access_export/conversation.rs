//! Splits a conversation into what its customer could see and what only staff could. Pure.

use std::collections::{BTreeMap, BTreeSet};

use serde::Serialize;

use super::archive::safe_name;
use crate::json::event::EventJson;
use crate::json::time::Moment;
use crate::session::amendments::Amendments;
use crate::session::event::{Actor, Event, EventKind, Notice};
use crate::session::{Reader, Session};
use crate::shard::api::background::Journal;
use crate::types::file::FileId;
use crate::types::{PartyId, Role, Seq, SessionId};

/// One of the two parts of a conversation.
pub(super) struct Transcript {
    pub session: Session,
    pub is_internal: bool,
    pub events: Vec<Event>,
    /// The role and first name of every party.
    pub parties: BTreeMap<PartyId, (Role, String)>,
    /// The uploaded files that were not deleted, by the event that shared them.
    pub files: BTreeMap<Seq, UploadedFile>,
}

#[derive(Serialize)]
pub(super) struct UploadedFile {
    /// Relative to the transcript's folder.
    pub path: String,
    pub bytes: u64,
    #[serde(skip)]
    pub key: u128,
}

#[derive(Serialize)]
struct TranscriptJson<'a> {
    session: String,
    service: &'a str,
    started: Moment,
    /// What the customer or their provider supplied at the start.
    attributes: BTreeMap<String, String>,
    identity: Option<String>,
    address: Option<&'a str>,
    userdata: BTreeMap<&'a str, &'a str>,
    files: BTreeMap<u64, &'a UploadedFile>,
    events: Vec<EventJson<'a>>,
}

/// The customer's transcript, and the internal one.
pub(super) fn split(id: SessionId, journal: Journal<Event>) -> [Transcript; 2] {
    let session = journal.replay(id);
    let (mut amendments, mut parties, mut deleted) =
        (Amendments::default(), BTreeMap::new(), BTreeSet::new());
    for event in &journal.events {
        amendments.collect(event);
        if let EventKind::Joined(party) = &event.what {
            parties.insert(party.id, (party.role, party.nick.clone()));
        } else if let EventKind::FileGone { file, .. } = &event.what {
            deleted.insert(*file);
        }
    }
    let customer = customer_reader(&session, &parties);
    let (visible, mut internal): (Vec<_>, Vec<_>) = journal
        .events
        .into_iter()
        .partition(|event| customer.may_see(event) && amendments.apply(event).is_some());
    let supervisor = session.reader(&Actor::Integration(String::new()), true).ok();
    internal.retain(|event| supervisor.as_ref().is_some_and(|reader| reader.may_see(event)));
    [(false, visible), (true, internal)].map(|(is_internal, events)| {
        let files =
            events.iter().filter(|event| !deleted.contains(&event.seq)).filter_map(uploaded).collect();
        Transcript { session: session.clone(), is_internal, events, parties: parties.clone(), files }
    })
}

/// The first customer is the subject. An invited guest's direct messages are not theirs.
fn customer_reader(session: &Session, parties: &BTreeMap<PartyId, (Role, String)>) -> Reader {
    let first = parties.iter().find(|(_, (role, _))| *role == Role::Customer);
    let reader = first.and_then(|(party, _)| session.reader(&Actor::Party(*party), false).ok());
    reader.unwrap_or_else(|| session.webhook_reader(false))
}

fn uploaded(event: &Event) -> Option<(Seq, UploadedFile)> {
    let EventKind::Notice(Notice::File { file, name, bytes, .. }) = &event.what else { return None };
    let path = format!("files/{}-{}", event.seq, safe_name(name));
    Some((event.seq, UploadedFile { path, bytes: *bytes, key: FileId::parse(file)?.key }))
}

impl Transcript {
    /// Its folder in the archive.
    pub(super) fn folder(&self) -> String {
        let (root, started) =
            (if self.is_internal { "internal/" } else { "" }, Moment(self.session.born_at()));
        format!("{root}conversations/{:.10}_{}", started.to_string(), self.session.id())
    }

    /// The final userdata of this part. Customers see the keys that start with `customer.`.
    pub(super) fn userdata(&self) -> BTreeMap<&str, &str> {
        let all = self.session.data().iter().map(|(key, value)| (key.as_str(), value.as_str()));
        all.filter(|(key, _)| key.starts_with("customer.") != self.is_internal).collect()
    }

    pub(super) fn json(&self) -> serde_json::Result<Vec<u8>> {
        let head = self.session.head();
        serde_json::to_vec_pretty(&TranscriptJson {
            session: head.id.to_string(),
            service: self.session.service(),
            started: Moment(head.started),
            attributes: head.contact,
            identity: head.identity,
            address: self.session.channel().map(|channel| channel.address.as_str()),
            userdata: self.userdata(),
            files: self.files.iter().map(|(seq, file)| (seq.0, file)).collect(),
            events: self.events.iter().map(|event| EventJson::new(event, self.is_internal)).collect(),
        })
    }
}
