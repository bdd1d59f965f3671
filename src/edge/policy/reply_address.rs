//! Makes emailed replies follow when staff correct a web customer's address through the contact.

use super::contacts::contact_id_of;
use super::conversation::own_summary;
use super::{Caller, Permission};
use crate::contact::provenance::{Source, Value};
use crate::contact::{Change, Contact, Edit, Identifier, IdentifierKind, limits};
use crate::edge::staff::contacts::errors::unavailable;
use crate::json::errors::Problem;
use crate::session::event::FOLLOW_UP_LEVEL;
use crate::session::input::{Act, ActRequest};
use crate::session::{RecordState, Refusal, Session, WRONG_ADDRESS};
use crate::shard::api::{RequestError, Summary};
use crate::store::contacts::{HistoryEntry, HistoryQuery};
use crate::text::email::is_typo_of;
use crate::types::{MessageId, SessionId};

const ADDRESS_KEY: &str = "customer.email";

fn emails(identifiers: &[Identifier]) -> Vec<String> {
    let emails = identifiers.iter().filter(|one| one.kind == IdentifierKind::Email);
    emails.map(|one| one.value.to_lowercase()).collect()
}

/// A contact's addresses. One that a customer only typed may itself be the typo, so it counts only if it is `current`.
fn held_emails(contact: &Contact, current: &str) -> Vec<String> {
    let is_entered = |one: &Identifier| {
        let is_source = |it: &Source| matches!(&it.value, Value::Identifier(held) if held.value == one.value);
        let mut sources = contact.profiles().iter().flat_map(|profile| &profile.sources);
        sources.any(|source| source.conversation.is_none() && is_source(source))
    };
    let mut held = contact.usable_identifiers();
    held.retain(|one| one.verified || one.value == current || is_entered(one));
    emails(&held)
}

/// The address that staff `stated`, or else the only `held` one of which `current` is a typo. Any other
/// current address may be the customer's second one.
fn replacement(current: &str, stated: &[String], held: &[String]) -> Option<String> {
    if stated.iter().chain(held).any(|address| address == current) {
        return None;
    }
    let mut similar = held.iter().filter(|address| is_typo_of(current, address));
    let only = similar.next().filter(|first| similar.all(|other| other == *first));
    stated.first().or(only).cloned()
}

/// A web customer's address; empty if staff have removed it.
fn typed_address(summary: &Summary) -> Option<String> {
    let given = Session::reply_address(&summary.data, &summary.head.contact).map(str::to_lowercase);
    let removed = summary.data.get(WRONG_ADDRESS).map(|_| String::new());
    given.or(removed).filter(|_| summary.head.channel.is_none())
}

/// The address after an edit, if that changes it; empty if none is left. `is_certain` is whether the edit
/// describes this conversation's customer.
fn edited_address(current: &str, contact: &Contact, edit: &Edit, is_certain: bool) -> Option<String> {
    let (added, removed) = (emails(&edit.add_identifiers), emails(&edit.remove_identifiers));
    let mut held = held_emails(contact, current);
    held.retain(|address| !removed.contains(address));
    held.extend_from_slice(&added);
    let is_removed = removed.iter().any(|it| it == current) && !added.iter().any(|it| it == current);
    let stated = match (is_removed, &held[..]) {
        // Staff added the right address first.
        (true, [_]) => held.clone(),
        _ if is_removed || current.is_empty() => added,
        _ => Vec::new(),
    };
    replacement(current, &stated, &held).filter(|_| is_certain).or_else(|| is_removed.then(String::new))
}

impl Caller {
    /// Follows the linking of a conversation by `stated` identifiers, or to a contact.
    pub(super) async fn redirect_after_link(
        &self,
        id: &MessageId,
        summary: &Summary,
        stated: &[Identifier],
        contact: Option<&Contact>,
    ) -> Result<(), Problem> {
        if self.shared.center().level < FOLLOW_UP_LEVEL || !self.shared.center().can_email() {
            return Ok(());
        }
        let summary = self.with_corrected_address(summary.clone()).await?;
        let Some(current) = typed_address(&summary) else { return Ok(()) };
        let held = contact.map(|contact| held_emails(contact, &current)).unwrap_or_default();
        match replacement(&current, &emails(stated), &held) {
            Some(address) => self.redirect(id, &summary, address).await,
            None => Ok(()),
        }
    }

    /// Follows a stored edit. If this fails, the client's retry completes it.
    pub async fn redirect_after_edit(
        &self,
        id: &MessageId,
        contact: &Contact,
        edit: &Edit,
    ) -> Result<(), Problem> {
        let changed = [emails(&edit.add_identifiers), emails(&edit.remove_identifiers)].concat();
        // With `through`, the new address also moves the conversation out of another person's contact.
        let matters = edit.through.is_some() || self.shared.center().can_email();
        if changed.is_empty() || !matters || self.shared.center().level < FOLLOW_UP_LEVEL {
            return Ok(());
        }
        for (session, is_certain) in self.edited_conversations(contact, edit).await? {
            let summary = match own_summary(&self.shared, self, session).await {
                Ok((summary, _)) => self.with_corrected_address(summary).await?,
                // The caller may not read it, or it was erased.
                Err(problem) if problem.code.spec().status < 500 => continue,
                Err(problem) => return Err(problem),
            };
            let current = typed_address(&summary);
            if let Some(address) = current.and_then(|it| edited_address(&it, contact, edit, is_certain)) {
                self.redirect(id, &summary, address).await?;
            }
        }
        Ok(())
    }

    /// The conversation through which an edit is made, or else the contact's latest ones, and whether the edit
    /// surely describes the customer of each. Different names may be two people who typed the same address.
    async fn edited_conversations(
        &self,
        contact: &Contact,
        edit: &Edit,
    ) -> Result<Vec<(SessionId, bool)>, Problem> {
        if let Some(session) = edit.through {
            let linked = contact_id_of(&*self.router, session).await.ok();
            return Ok(linked
                .and_then(|id| contact.profile(id))
                .map(|_| (session, true))
                .into_iter()
                .collect());
        }
        let query =
            HistoryQuery { units: self.who.units.clone(), limit: limits::RECENT, cursor: None, items: false };
        let page = self.router.contacts().history(contact, &query).await.map_err(unavailable)?;
        let profiles = contact.profiles().iter();
        let is_one_person = profiles.map(|profile| profile.names.len()).all(|names| names <= 1);
        let conversation = |entry| match entry {
            HistoryEntry::Conversation { head, verified } => Some((head.id, verified || is_one_person)),
            HistoryEntry::Item(_) => None,
        };
        Ok(page.entries.into_iter().filter_map(conversation).collect())
    }

    /// Sets a conversation's address once per request `id`, or removes it if `address` is empty.
    async fn redirect(&self, id: &MessageId, summary: &Summary, address: String) -> Result<(), Problem> {
        let Ok(who) = self.acting(Permission::Write) else { return Ok(()) };
        let hash = self.shared.signer.derive("reply address", &[id.0.as_str()]);
        let (id, session) = (MessageId(format!("address-{hash:032x}")), summary.head.id);
        if summary.head.state != RecordState::Closed {
            let (entry, remove) = if address.is_empty() {
                ((WRONG_ADDRESS.to_owned(), typed_address(summary).unwrap_or_default()), Vec::new())
            } else {
                ((ADDRESS_KEY.to_owned(), address.clone()), vec![WRONG_ADDRESS.to_owned()])
            };
            let act = Act::Data { set: [entry].into(), remove };
            let request = ActRequest { by: who.by.clone(), id: id.clone(), after: None, act };
            match self.router.ask(who, session, request).await {
                Ok(_) => return Ok(()),
                Err(RequestError::Refused(Refusal::Stopped)) => {}
                // The change of the contact stands, and a retry would be rejected too.
                Err(RequestError::Refused(error)) => {
                    tracing::warn!(%session, ?error, "cannot change the address for replies");
                    return Ok(());
                }
                Err(error) => return Err(error.into()),
            }
        }
        let conversation = self.router.contacts().conversation(&summary.head);
        self.change_contact(id, Change::ReplyAddress { conversation, address }).await.map(drop)
    }

    /// A stopped conversation's userdata is final, so its link holds a later correction.
    pub(super) async fn with_corrected_address(&self, mut summary: Summary) -> Result<Summary, Problem> {
        let is_final = summary.head.state == RecordState::Closed;
        let Some(old) = typed_address(&summary).filter(|_| is_final) else { return Ok(summary) };
        let link = self.router.contacts().link(summary.head.id).await.map_err(unavailable)?;
        let Some(address) = link.and_then(|link| link.reply_address).filter(|it| *it != old) else {
            return Ok(summary);
        };
        if let Some(customer) = &mut summary.recipient {
            // A bounce or an unsubscription concerned the old address.
            customer.has_email = !address.is_empty();
            (customer.has_bounced, customer.has_email_failed) = (false, false);
        }
        if address.is_empty() {
            summary.data.insert(WRONG_ADDRESS.to_owned(), old);
        } else {
            summary.data.remove(WRONG_ADDRESS);
            summary.data.insert(ADDRESS_KEY.to_owned(), address);
        }
        Ok(summary)
    }
}
