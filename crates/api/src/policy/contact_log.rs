//! Logs the contact changes that remove data, block a visitor or affect which contact a conversation belongs
//! to, and replays them after a restore. A replay does not check permissions or legal holds, because the
//! original change passed those checks.

use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::types::{ContactId, SessionId};
use holdfast_decision_log::{ContactChange, Decision, report_loss};
use holdfast_domain::contact::{
    Change, ChangeRequest, ChangeResult, Contact, ContactError, Edit, Identifier, SessionFacts, limits,
};
use holdfast_domain::session::event::Actor;
use holdfast_domain::session::input::ActRequest;
use holdfast_domain::session::{RecordState, Rejection};
use holdfast_shard_api::background::supplied::read_supplied_facts;
use holdfast_shard_api::contacts::DirectoryError;
use holdfast_shard_api::{Principal, RequestError, StaffRouter};
use holdfast_store::contacts::{Hasher, HistoryEntry, HistoryQuery};
use holdfast_store::rows::ReadError;

use super::ApiState;
use super::contacts::errors::{directory_problem, unavailable};
use super::contacts::notify_session;
use super::reply_address::{readdress_act, typed_address};

/// The changes of one author.
pub struct ContactLog<'a> {
    pub state: &'a ApiState,
    pub router: &'a dyn StaffRouter,
    pub author: &'a str,
}

impl ContactLog<'_> {
    /// Logs a stored change that concerns the contact `survivor`.
    pub(super) async fn record(&self, change: &Change, survivor: ContactId) {
        let Some(log) = self.state.decisions.get().filter(|log| log.is_active()) else { return };
        let Ok(entries) = self.entries(change, survivor).await else {
            return report_loss("a changed contact cannot be read");
        };
        for (contact, change) in entries {
            log.record(&Decision::ContactChanged { contact, author: self.author.to_owned(), change }).await;
        }
    }

    async fn entries(
        &self,
        change: &Change,
        survivor: ContactId,
    ) -> Result<Vec<(ContactId, ContactChange)>, ReadError> {
        let reader = self.router.contacts();
        let logged = match change {
            Change::Merge { from, .. } => {
                return Ok(vec![(survivor, ContactChange::Merged { member: *from })]);
            }
            Change::Split { member, .. } => {
                return Ok(vec![(survivor, ContactChange::Split { member: *member })]);
            }
            Change::Relink { conversation, .. } => {
                let session = conversation.session;
                let profile = reader.link(session).await?.map_or(survivor, |link| link.contact);
                return Ok(vec![(profile, ContactChange::Linked { session })]);
            }
            Change::SetReplyAddress { conversation, address } => {
                let session = conversation.session;
                let address_hash = self.address_hash(session, address);
                return Ok(vec![(survivor, ContactChange::Readdressed { session, address_hash })]);
            }
            Change::Edit { edit, .. } if removes_data(edit) => ContactChange::Removed {
                attributes: edit.remove.clone(),
                identifiers: edit
                    .remove_identifiers
                    .iter()
                    .map(|identifier| self.identifier_hash(identifier, &identifier.scope))
                    .collect(),
                tags: edit.remove_tags.clone(),
            },
            Change::DeleteNote { note, .. } => ContactChange::NoteDeleted { note: *note },
            Change::Block { conversation, until } => {
                let is_verified = reader.link(conversation.session).await?.is_some_and(|link| link.verified);
                let unit = conversation.unit.clone();
                let visitor = self.visitor_key(conversation, is_verified);
                ContactChange::Blocked { unit, visitor, until: *until }
            }
            Change::Edit { .. }
            | Change::FindOrCreate { .. }
            | Change::AddNote { .. }
            | Change::AddNoteViaSession { .. }
            | Change::AddItem { .. }
            | Change::ImportRow(_) => return Ok(Vec::new()),
        };
        // Log the change for each merged profile, because a backup may contain only some of them.
        let contact = reader.contact(survivor).await?;
        Ok(contact.iter().flat_map(Contact::profiles).map(|profile| (profile.id, logged.clone())).collect())
    }

    fn identifier_hash(&self, identifier: &Identifier, scope: &str) -> String {
        let parts = [identifier.kind.name(), scope, identifier.value.as_str()].map(str::as_bytes);
        format!("{:032x}", Hasher::new(&self.router.secret()).hash("logged identifier", &parts))
    }

    fn address_hash(&self, session: SessionId, address: &str) -> String {
        let address = address.to_lowercase();
        let parts = [session.0.as_slice(), address.as_bytes()];
        format!("{:032x}", Hasher::new(&self.router.secret()).hash("logged reply address", &parts))
    }

    /// A key that identifies the visitor behind a conversation. Two conversations of a contact have the same
    /// key if blocking through either has the same effect.
    fn visitor_key(&self, conversation: &SessionFacts, is_verified: bool) -> String {
        match conversation.identifiers.iter().find(|identifier| identifier.verified) {
            _ if is_verified => "verified".to_owned(),
            Some(identity) => self.identifier_hash(identity, &identity.scope),
            None => "anonymous".to_owned(),
        }
    }

    /// Replays a logged change, skipping the parts that refer to data missing from the restored store.
    pub async fn replay(&self, id: ContactId, logged: &ContactChange) -> Result<(), Problem> {
        let found = self.router.contacts().contact(id).await.map_err(unavailable)?;
        let change = match (logged, found) {
            (ContactChange::Linked { session }, found) => {
                return self.link(*session, found.map(|_| id)).await;
            }
            (ContactChange::Readdressed { session, address_hash }, _) => {
                return self.remove_superseded_address(*session, address_hash).await;
            }
            (_, None) => return Ok(()),
            (ContactChange::Removed { attributes, identifiers, tags }, Some(contact)) => {
                let mut remove_identifiers = contact.identifiers();
                remove_identifiers.retain(|held| {
                    [held.scope.as_str(), ""]
                        .into_iter()
                        .any(|scope| identifiers.contains(&self.identifier_hash(held, scope)))
                });
                let remove = attributes.clone();
                let remove_tags = tags.clone();
                let edit = Edit { remove, remove_identifiers, remove_tags, ..Edit::default() };
                if !removes_data(&edit) {
                    return Ok(());
                }
                Change::Edit { contact: id, version: contact.version(), edit }
            }
            (ContactChange::NoteDeleted { note }, Some(_)) => Change::DeleteNote { contact: id, note: *note },
            (ContactChange::Merged { member }, Some(_)) => Change::Merge {
                contact: id,
                from: *member,
                chosen_attributes: std::collections::BTreeMap::new(),
            },
            (ContactChange::Split { member }, Some(_)) => Change::Split { contact: id, member: *member },
            (ContactChange::Blocked { unit, visitor, until }, Some(contact)) => {
                let Some(conversation) = self.find_visitor_session(&contact, unit, visitor).await? else {
                    return Ok(());
                };
                Change::Block { conversation, until: *until }
            }
        };
        self.apply(change).await.map(drop)
    }

    async fn remove_superseded_address(&self, session: SessionId, new_hash: &str) -> Result<(), Problem> {
        let system = || Principal::from_actor(Actor::System);
        let summary = match self.router.summary(system(), session).await {
            Err(RequestError::Rejected(_)) => return Ok(()),
            summary => summary?,
        };
        let is_superseded = |it: String| !it.is_empty() && self.address_hash(session, &it) != new_hash;
        if !typed_address(&summary).is_some_and(is_superseded) {
            return Ok(());
        }
        if summary.head.state != RecordState::Closed {
            let act = readdress_act(&summary, "");
            let request = ActRequest { by: Actor::System, id: self.state.random_id(), known_seq: None, act };
            match self.router.act(system(), session, request).await {
                Err(RequestError::Rejected(Rejection::Stopped)) => {}
                result => return result.map(drop).map_err(Problem::from),
            }
        }
        let conversation = self.router.contacts().session_facts(&summary.head);
        self.apply(Change::SetReplyAddress { conversation, address: String::new() }).await.map(drop)
    }

    /// Finds any recent conversation of this visitor. The conversation that led to the block is usually
    /// missing, because it is newer than the backup.
    async fn find_visitor_session(
        &self,
        contact: &Contact,
        unit: &str,
        visitor: &str,
    ) -> Result<Option<SessionFacts>, Problem> {
        let (reader, units) = (self.router.contacts(), vec![unit.to_owned()]);
        let query = HistoryQuery {
            units,
            limit: limits::HISTORY_ENTRIES_PER_PAGE,
            cursor: None,
            include_items: false,
        };
        let page = reader.history(contact, &query).await.map_err(unavailable)?;
        Ok(page.entries.into_iter().find_map(|entry| {
            let HistoryEntry::Conversation { head, verified } = entry else { return None };
            let conversation = reader.session_facts(&head);
            (self.visitor_key(&conversation, verified) == visitor).then_some(conversation)
        }))
    }

    /// Relinks a conversation to `contact`. If `contact` is `None`, the conversation is moved from its wrong
    /// contact to a new one.
    async fn link(&self, session: SessionId, contact: Option<ContactId>) -> Result<(), Problem> {
        let reader = self.router.contacts();
        let (head, link) = reader.head_and_link(session).await.map_err(unavailable)?;
        let Some(head) = head.filter(|_| contact.is_some() || link.is_some()) else { return Ok(()) };
        let conversation =
            read_supplied_facts(&*self.router.journals(), &reader, &head).await.map_err(|_| Code::Unknown)?;
        let written = self.apply(Change::Relink { conversation, contact, identifiers: Vec::new() }).await?;
        match written.and_then(|written| written.link).filter(|_| head.state != RecordState::Closed) {
            Some(link) => notify_session(self.state, session, link).await,
            None => Ok(()),
        }
    }

    /// Applies a change. Returns `None` if the store already has the change, or lacks a contact that it
    /// refers to.
    async fn apply(&self, change: Change) -> Result<Option<ChangeResult>, Problem> {
        use ContactError::{NoContact, NotMerged, SameContact, VersionConflict};
        let request = ChangeRequest { author: self.author.to_owned(), id: self.state.random_id(), change };
        match self.router.change_contact(request).await {
            Ok(written) => Ok(Some(written)),
            Err(DirectoryError::Rejected(NoContact | NotMerged | SameContact)) => Ok(None),
            Err(DirectoryError::Rejected(VersionConflict { .. })) => Err(Code::Unknown.into()),
            Err(error) => Err(directory_problem(error)),
        }
    }
}

fn removes_data(edit: &Edit) -> bool {
    !(edit.remove.is_empty() && edit.remove_identifiers.is_empty() && edit.remove_tags.is_empty())
}
