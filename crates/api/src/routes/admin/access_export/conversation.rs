//! Splits a conversation into what its customer could see and what only staff could. Pure.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::sync::Arc;

use holdfast_api_types::event::EventJson;
use holdfast_api_types::time::Moment;
use holdfast_base::types::file::FileId;
use holdfast_base::types::{PartyId, Role, Seq, SessionId, Time};
use holdfast_domain::session::amendments::Amendments;
use holdfast_domain::session::event::{Actor, Event, EventKind, LinkKind, Notice};
use holdfast_domain::session::{Reader, Session};
use serde::Serialize;

use super::archive::safe_name;

pub(super) const JSON_END: &str = "\n  ]\n}";

/// One of the two parts of a conversation.
pub(super) struct Transcript {
    pub session: Session,
    pub is_internal: bool,
    selector: Arc<PartSelector>,
    /// The role and first name of every party.
    pub parties: BTreeMap<PartyId, (Role, String)>,
    /// The uploaded files that were not deleted, by the event that shared them.
    pub files: BTreeMap<Seq, UploadedFile>,
}

#[derive(Serialize)]
pub(super) struct UploadedFile {
    #[serde(skip)]
    pub may_have_links: bool,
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
}

struct PartSelector {
    /// `None` in a forward.
    customer: Option<Reader>,
    supervisor: Option<Reader>,
    amendments: Amendments,
    /// The events of the customer's emails that a merge has stored for staff only.
    redirected_events: BTreeSet<Seq>,
}

/// What must be known of all events before the first one is written.
#[derive(Default)]
pub(super) struct EventPrescan {
    amendments: Amendments,
    parties: BTreeMap<PartyId, (Role, String)>,
    uploads: Vec<Event>,
    deleted: BTreeSet<Seq>,
    latest_email: (Time, Range<u64>),
    /// The events of each email that became a note, with the conversation that it was meant for.
    redirected_emails: Vec<(SessionId, Range<u64>)>,
}

impl EventPrescan {
    pub(super) fn collect(&mut self, event: &Event) {
        self.amendments.collect(event);
        if let Some(envelope) = event.kind.envelope() {
            self.latest_email = (event.at, event.seq.0..event.seq.0 + u64::from(envelope.part_count));
        }
        if let EventKind::Linked(link) = &event.kind {
            let is_redirected = link.kind == LinkKind::Redirected && event.at == self.latest_email.0;
            self.redirected_emails.extend(is_redirected.then(|| (link.session, self.latest_email.1.clone())));
        } else if let EventKind::Joined(party) = &event.kind {
            self.parties.insert(party.id, (party.role, party.nick.clone()));
        } else if let EventKind::FileDeleted { file_seq, .. } = &event.kind {
            self.deleted.insert(*file_seq);
        } else if uploaded_file(event).is_some() {
            self.uploads.push(event.clone());
        }
    }

    /// The customer's transcript, and the internal one, which has all of a forward. `exported` are all
    /// conversations of the export.
    pub(super) fn split(
        self,
        session: &Session,
        is_forward: bool,
        exported: &[SessionId],
    ) -> [Transcript; 2] {
        let Self { amendments, parties, uploads, deleted, redirected_emails: redirected, .. } = self;
        let own = redirected.into_iter().filter(|(meant_for, _)| !is_forward && exported.contains(meant_for));
        let redirected = own.flat_map(|(_, events)| events.map(Seq)).collect();
        let supervisor = session.reader(&Actor::Integration(String::new()), true).ok();
        let customer = (!is_forward).then(|| customer_reader(session, &parties));
        let selector =
            Arc::new(PartSelector { customer, supervisor, amendments, redirected_events: redirected });
        [false, true].map(|is_internal| {
            let session = session.clone();
            let selector = selector.clone();
            let parties = parties.clone();
            let transcript = Transcript { session, is_internal, selector, parties, files: BTreeMap::new() };
            let kept =
                uploads.iter().filter(|event| transcript.includes(event) && !deleted.contains(&event.seq));
            Transcript { files: kept.filter_map(uploaded_file).collect(), ..transcript }
        })
    }
}

/// The first customer is the subject. An invited guest's direct messages are not theirs.
fn customer_reader(session: &Session, parties: &BTreeMap<PartyId, (Role, String)>) -> Reader {
    let first = parties.iter().find(|(_, (role, _))| *role == Role::Customer);
    let reader = first.and_then(|(party, _)| session.reader(&Actor::Party(*party), false).ok());
    reader.unwrap_or_else(|| session.webhook_reader(false))
}

fn uploaded_file(event: &Event) -> Option<(Seq, UploadedFile)> {
    let EventKind::Notice(Notice::File { file_id, name, bytes, mime, .. }) = &event.kind else { return None };
    let may_have_links = holdfast_mail::credentials::may_occur_in_type(mime);
    let path = format!("files/{}-{}", event.seq, safe_name(name));
    Some((event.seq, UploadedFile { may_have_links, path, bytes: *bytes, key: FileId::parse(file_id)?.key }))
}

impl Transcript {
    pub(super) fn folder(&self) -> String {
        let root = if self.is_internal { "internal/" } else { "" };
        let started = Moment(self.session.created_at());
        format!("{root}conversations/{:.10}_{}", started.to_string(), self.session.id())
    }

    /// The final userdata of this part. Customers see the keys that start with `customer.`, and the Cc addresses.
    pub(super) fn userdata(&self) -> BTreeMap<&str, &str> {
        let all = self.session.data().iter().map(|(key, value)| (key.as_str(), value.as_str()));
        all.filter(|(key, _)| {
            let is_shared =
                key.starts_with("customer.") || *key == holdfast_domain::session::email::REPLY_CC_KEY;
            (is_shared && self.selector.customer.is_some()) != self.is_internal
        })
        .collect()
    }

    pub(super) fn includes(&self, event: &Event) -> bool {
        let PartSelector { customer, supervisor, amendments, redirected_events: redirected } =
            &*self.selector;
        // A downloaded file names the event that announced it.
        let seq = event.kind.meta().and_then(|meta| meta.attachment_seq).unwrap_or(event.seq);
        let is_own =
            redirected.contains(&seq) || customer.as_ref().is_some_and(|reader| reader.may_see(event));
        if is_own && amendments.apply(event).is_some() {
            return !self.is_internal;
        }
        self.is_internal && supervisor.as_ref().is_some_and(|reader| reader.may_see(event))
    }

    /// An element of the array `events`, on new lines.
    pub(super) fn json_event(&self, event: &Event) -> serde_json::Result<String> {
        // The contact's data may be another person's.
        let cleared = event.without_contact_data();
        let event = cleared.as_ref().unwrap_or(event);
        let json = serde_json::to_string_pretty(&EventJson::new(event, self.is_internal))?;
        Ok(json.lines().flat_map(|line| ["\n    ", line]).collect())
    }

    /// The JSON up to the first event. [`JSON_END`] follows the last one.
    pub(super) fn json_start(&self) -> serde_json::Result<String> {
        let head = self.session.head();
        let object = serde_json::to_string_pretty(&TranscriptJson {
            session: head.id.to_string(),
            service: self.session.service(),
            started: Moment(head.started_at),
            attributes: head.contact_attributes,
            identity: head.signed_subject,
            address: self.session.channel().map(|channel| channel.address.as_str()),
            userdata: self.userdata(),
            files: self.files.iter().map(|(seq, file)| (seq.0, file)).collect(),
        })?;
        Ok(format!("{},\n  \"events\": [", object.trim_end_matches("\n}")))
    }
}
