//! Makes emailed replies follow when staff correct a web customer's address through the contact.

use super::contacts::{contact_id_of, find_contact};
use super::conversation::own_summary;
use super::{Caller, Permission};
use crate::contact::provenance::{Source, Value};
use crate::contact::{Contact, Edit, Identifier, IdentifierKind};
use crate::edge::staff::contacts::errors::unavailable;
use crate::json::errors::Problem;
use crate::session::event::FOLLOW_UP_LEVEL;
use crate::session::input::{Act, ActRequest};
use crate::session::{RecordState, Session};
use crate::shard::api::Summary;
use crate::text::email::is_typo_of;
use crate::types::{MessageId, SessionId};

const ADDRESS_KEY: &str = "customer.email";

/// A conversation's new address, to be set once the contact has been changed.
pub struct AddressChange {
    session: SessionId,
    address: String,
}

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

impl Caller {
    fn emailed_address(&self, summary: &Summary) -> Option<String> {
        self.typed_address(summary).filter(|_| self.shared.center().can_email())
    }

    fn typed_address(&self, summary: &Summary) -> Option<String> {
        let applies = self.shared.center().level >= FOLLOW_UP_LEVEL && summary.head.channel.is_none();
        Session::reply_address(&summary.data, &summary.head.contact)
            .filter(|_| applies)
            .map(str::to_lowercase)
    }

    /// What follows from linking a conversation by `stated` identifiers, or to a contact.
    pub(super) fn address_after_link(
        &self,
        summary: &Summary,
        stated: &[Identifier],
        contact: Option<&Contact>,
    ) -> Option<AddressChange> {
        let current = self.emailed_address(summary)?;
        let held = contact.map(|contact| held_emails(contact, &current)).unwrap_or_default();
        let address = replacement(&current, &emails(stated), &held)?;
        (summary.head.state != RecordState::Closed)
            .then_some(AddressChange { session: summary.head.id, address })
    }

    /// What follows from an edit for the conversation through which it is made.
    pub async fn address_after_edit(&self, contact: &Contact, edit: &Edit) -> Option<AddressChange> {
        let (added, removed) = (emails(&edit.add_identifiers), emails(&edit.remove_identifiers));
        let session = edit.through.filter(|_| !added.is_empty() || !removed.is_empty())?;
        let (summary, _) = own_summary(&self.shared, self, session).await.ok()?;
        // Also without a mail server, because the new address moves the conversation out of another person's contact.
        let current = self.typed_address(&summary)?;
        let linked = contact_id_of(&*self.router, session).await.ok()?;
        contact.profile(linked)?;
        let mut held = held_emails(contact, &current);
        held.retain(|address| !removed.contains(address));
        held.extend_from_slice(&added);
        let stated = if removed.contains(&current) { added } else { Vec::new() };
        let address = replacement(&current, &stated, &held)?;
        (summary.head.state != RecordState::Closed).then_some(AddressChange { session, address })
    }

    /// Sets the address once per request `id`. The contact has already changed, so a failure is only logged.
    pub async fn redirect_replies(&self, id: &MessageId, change: Option<AddressChange>) {
        let Some(AddressChange { session, address }) = change else { return };
        let Ok(who) = self.acting(Permission::Write) else { return };
        let id = MessageId(format!(
            "address-{:032x}",
            self.shared.signer.derive("reply address", &[id.0.as_str()])
        ));
        let act = Act::Data { set: [(ADDRESS_KEY.to_owned(), address)].into(), remove: Vec::new() };
        let request = ActRequest { by: who.by.clone(), id, after: None, act };
        if let Err(error) = self.router.ask(who, session, request).await {
            tracing::warn!(%session, ?error, "cannot change the address for replies");
        }
    }

    /// A closed conversation's userdata is final, so a follow-up takes the correction from its verified contact.
    pub(super) async fn with_corrected_address(&self, mut summary: Summary) -> Result<Summary, Problem> {
        let Some(current) = self.emailed_address(&summary) else { return Ok(summary) };
        let link = self.router.contacts().link(summary.head.id).await.map_err(unavailable)?;
        let Some(link) = link.filter(|link| link.verified) else { return Ok(summary) };
        let contact = find_contact(&*self.router, link.contact).await?;
        let held = contact.map(|contact| held_emails(&contact, &current)).unwrap_or_default();
        if let Some(address) = replacement(&current, &[], &held) {
            summary.data.insert(ADDRESS_KEY.to_owned(), address);
        }
        Ok(summary)
    }
}
