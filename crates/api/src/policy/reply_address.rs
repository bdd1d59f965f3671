//! Updates the address for emailed replies when staff correct a web customer's email address in the contact.

use std::collections::{BTreeMap, BTreeSet};

use holdfast_api_types::errors::Problem;
use holdfast_base::limits::RECORDS_PER_PAGE;
use holdfast_base::types::{MessageId, SessionId};
use holdfast_domain::contact::provenance::{LookupValue, ValueSource};
use holdfast_domain::contact::{Change, Contact, Edit, Identifier, IdentifierKind, IdentifierPolicy, limits};
use holdfast_domain::session::event::Actor;
use holdfast_domain::session::input::{Act, ActRequest};
use holdfast_domain::session::{REMOVED_EMAIL_KEY, RecordState, Rejection, Session};
use holdfast_shard_api::parking::Paging;
use holdfast_shard_api::{Principal, RequestError, Summary};
use holdfast_store::contacts::{HistoryEntry, HistoryQuery};
use holdfast_text::email::is_typo_of;

use super::contact_log::ContactLog;
use super::contacts::errors::unavailable;
use super::conversation::own_summary;
use super::{Caller, Permission};

const ADDRESS_KEY: &str = "customer.email";

fn emails(identifiers: &[Identifier]) -> Vec<String> {
    let emails = identifiers.iter().filter(|identifier| identifier.kind == IdentifierKind::Email);
    emails.map(|identifier| identifier.value.to_lowercase()).collect()
}

/// A contact's email addresses. An unverified address that only a customer typed may be a typo, so it is
/// included only if it equals `current`.
fn contact_emails(contact: &Contact, current: &str) -> Vec<String> {
    let is_entered = |identifier: &Identifier| {
        let is_source = |it: &ValueSource| matches!(&it.value, LookupValue::Identifier(held) if held.value == identifier.value);
        let mut sources = contact.profiles().iter().flat_map(|profile| &profile.sources);
        sources.any(|source| source.session.is_none() && is_source(source))
    };
    let mut held = contact.usable_identifiers();
    held.retain(|identifier| identifier.verified || identifier.value == current || is_entered(identifier));
    emails(&held)
}

/// The address that should replace `current`: the first that staff `stated`, or else the single `held`
/// address that `current` is a misspelling of. Otherwise `current` is kept, because it may be the customer's
/// second address.
fn replacement_address(current: &str, stated: &[String], held: &[String]) -> Option<String> {
    if stated.iter().chain(held).any(|address| address == current) {
        return None;
    }
    let mut similar = held.iter().filter(|address| is_typo_of(current, address));
    let only = similar.next().filter(|first| similar.all(|other| other == *first));
    stated.first().or(only).cloned()
}

/// A web customer's address; empty if staff have removed it.
pub(super) fn typed_address(summary: &Summary) -> Option<String> {
    let given =
        Session::reply_address(&summary.data, &summary.head.contact_attributes).map(str::to_lowercase);
    let removed = summary.data.get(REMOVED_EMAIL_KEY).map(|_| String::new());
    given.or(removed).filter(|_| summary.head.channel.is_none())
}

/// Replaces an open conversation's address, or removes it if `address` is empty.
pub(super) fn readdress_act(summary: &Summary, address: &str) -> Act {
    let mut set =
        BTreeMap::from([(REMOVED_EMAIL_KEY.to_owned(), typed_address(summary).unwrap_or_default())]);
    set.extend((!address.is_empty()).then(|| (ADDRESS_KEY.to_owned(), address.to_owned())));
    Act::ChangeUserdata { set, remove: Vec::new() }
}

#[derive(Clone, Copy)]
struct AffectedSession {
    session: SessionId,
    /// Whether the edit is known to be about this conversation's customer.
    is_certain: bool,
    /// Whether all of the contact's data is known to belong to this conversation's customer.
    owns_contact: bool,
}

/// The new reply address after an edit: `None` if it is unchanged, and empty if no address is left.
fn edited_address(
    current: &str,
    contact: &Contact,
    edit: &Edit,
    affected: AffectedSession,
) -> Option<String> {
    let added = emails(&edit.add_identifiers);
    let removed = emails(&edit.remove_identifiers);
    let mut held = contact_emails(contact, current);
    held.retain(|address| !removed.contains(address));
    held.extend_from_slice(&added);
    let is_removed = removed.iter().any(|it| it == current) && !added.iter().any(|it| it == current);
    let mut stated = if is_removed || current.is_empty() { added } else { Vec::new() };
    if is_removed {
        // Staff may have added the right address, or merged its contact, before they removed the wrong one.
        let mut own = contact.usable_identifiers();
        let is_added = |identifier: &Identifier| contact.first_typist(identifier) == Some(affected.session);
        let owns_contact = affected.owns_contact
            || edit.remove_identifiers.iter().any(is_added) && contact.names().len() <= 1;
        own.retain(|identifier| {
            !removed.contains(&identifier.value) && (owns_contact || is_added(identifier))
        });
        stated.extend(sole_email(&own));
    }
    replacement_address(current, &stated, &held)
        .filter(|_| affected.is_certain)
        .or_else(|| is_removed.then(String::new))
}

fn sole_email(identifiers: &[Identifier]) -> Option<String> {
    let mut all = emails(identifiers);
    all.pop().filter(|_| all.is_empty())
}

impl Caller {
    /// Updates the reply address after staff link a conversation, either by `stated` identifiers or to
    /// `contact`.
    pub(super) async fn readdress_after_link(
        &self,
        id: &MessageId,
        summary: &Summary,
        stated: &[Identifier],
        contact: Option<&Contact>,
    ) -> Result<(), Problem> {
        if !self.state.center().can_email(&summary.head.service) {
            return Ok(());
        }
        let summary = self.with_corrected_address(summary.clone()).await?;
        let Some(current) = typed_address(&summary) else { return Ok(()) };
        let held = contact.map(|contact| contact_emails(contact, &current)).unwrap_or_default();
        let mut stated = emails(stated);
        if let Some(address) = contact.and_then(|contact| sole_email(&contact.usable_identifiers()))
            && self.is_confirmed(&current).await?
        {
            stated.push(address);
        }
        match replacement_address(&current, &stated, &held) {
            Some(address) => self.readdress_thread(id, &summary, address).await,
            None => Ok(()),
        }
    }

    /// Whether an address is known to belong to an existing contact. If so, it is not a second address of a
    /// different customer.
    async fn is_confirmed(&self, address: &str) -> Result<bool, Problem> {
        let parsed = IdentifierPolicy::new(&self.state.center(), None).parse(IdentifierKind::Email, address);
        let Ok(identifier) = parsed else { return Ok(false) };
        let holders = self.router.contacts().holders(&[identifier]).await.map_err(unavailable)?;
        let visible = holders.iter().filter(|holder| holder.is_visible_in(&self.principal.units));
        Ok(visible.flat_map(|holder| contact_emails(holder, "")).any(|held| held == address))
    }

    /// Updates reply addresses after a contact edit has been stored. If this fails, the client's retry
    /// completes the update.
    pub async fn readdress_after_edit(
        &self,
        id: &MessageId,
        contact: &Contact,
        edit: &Edit,
    ) -> Result<(), Problem> {
        let changed = [emails(&edit.add_identifiers), emails(&edit.remove_identifiers)].concat();
        // With `via_session`, the new address also moves the conversation out of another person's contact.
        let center = self.state.center();
        let is_relevant = edit.via_session.is_some() || center.mail.is_some() || center.has_mailbox();
        if changed.is_empty() || !is_relevant {
            return Ok(());
        }
        for affected in self.affected_sessions(contact, edit).await? {
            let summary = match own_summary(&self.state, self, affected.session).await {
                Ok((summary, _)) => self.with_corrected_address(summary).await?,
                // The caller may not read it, or it was erased.
                Err(problem) if problem.code.spec().status < 500 => continue,
                Err(problem) => return Err(problem),
            };
            let current = typed_address(&summary);
            if let Some(address) = current.and_then(|it| edited_address(&it, contact, edit, affected)) {
                self.readdress_thread(id, &summary, address).await?;
            }
        }
        Ok(())
    }

    /// The conversation through which an edit is made, or else the contact's latest conversations. These
    /// could belong to two people who typed the same address, unless they form one thread or all have the
    /// same customer name.
    async fn affected_sessions(
        &self,
        contact: &Contact,
        edit: &Edit,
    ) -> Result<Vec<AffectedSession>, Problem> {
        let reader = self.router.contacts();
        if let Some(session) = edit.via_session {
            let link = reader.link(session).await.map_err(unavailable)?;
            let link = link.filter(|link| contact.profile(link.contact).is_some());
            return Ok(link
                .iter()
                .map(|it| AffectedSession { session, is_certain: true, owns_contact: it.verified })
                .collect());
        }
        let query = HistoryQuery {
            units: self.principal.units.clone(),
            limit: limits::RECENT_SESSIONS_MAX,
            cursor: None,
            include_items: false,
        };
        let mut found = Vec::new();
        let mut customers = BTreeSet::new();
        for entry in reader.history(contact, &query).await.map_err(unavailable)?.entries {
            let HistoryEntry::Conversation { head, verified } = entry else { continue };
            let name =
                reader.link(head.id).await.map_err(unavailable)?.and_then(|link| link.supplied_values?.name);
            customers.insert(name.map(|name| name.to_lowercase()).ok_or(head.thread.unwrap_or(head.id)));
            found.push((head.id, verified));
        }
        let affected = |(session, verified): (SessionId, bool)| {
            let is_certain = verified || customers.len() == 1;
            AffectedSession { session, is_certain, owns_contact: is_certain }
        };
        Ok(found.into_iter().map(affected).collect())
    }

    /// Changes the address in a conversation and in the others of its thread, which are the same customer's. The
    /// conversation itself is last, so that a retry still finds the old address.
    async fn readdress_thread(
        &self,
        id: &MessageId,
        summary: &Summary,
        address: String,
    ) -> Result<(), Problem> {
        let Ok(principal) = self.acting_principal(Permission::Write) else { return Ok(()) };
        let system = || Principal::from_actor(Actor::System);
        let own = &summary.head;
        let paging = Paging { limit: RECORDS_PER_PAGE, cursor: None };
        let mut others = self.router.thread(own.thread.unwrap_or(own.id), paging).await?.heads;
        others.retain(|(session, _)| *session != own.id);
        for (session, _) in others.split_off(others.len().saturating_sub(limits::RECENT_SESSIONS_MAX)) {
            let other = self.router.summary(system(), session).await?;
            if typed_address(&other) == typed_address(summary) {
                self.set_address(system(), id, &other, address.clone()).await?;
            }
        }
        self.set_address(principal, id, summary, address).await
    }

    /// Sets a conversation's address once per request `id`, or removes it if `address` is empty.
    async fn set_address(
        &self,
        principal: Principal,
        id: &MessageId,
        summary: &Summary,
        address: String,
    ) -> Result<(), Problem> {
        let hash = self.state.signer.derive("reply address", &[id.0.as_str()]);
        let id = MessageId(format!("address-{hash:032x}"));
        let session = summary.head.id;
        let act = readdress_act(summary, &address);
        let conversation = self.router.contacts().session_facts(&summary.head);
        let change = Change::SetReplyAddress { conversation, address };
        if summary.head.state != RecordState::Closed {
            let request = ActRequest { by: principal.by.clone(), id: id.clone(), known_seq: None, act };
            match self.router.act(principal, session, request).await {
                Err(RequestError::Rejected(Rejection::Stopped)) => {}
                // Do not fail the request: the contact change is already stored, and a retry would be
                // rejected too.
                Err(RequestError::Rejected(error)) => {
                    tracing::warn!(%session, ?error, "cannot change the address for replies");
                    return Ok(());
                }
                // An unknown outcome is logged too, because a retry may find nothing left to change.
                result => {
                    let author = self.audit_name();
                    let log = ContactLog { state: &self.state, router: &*self.router, author: &author };
                    log.record(&change, summary.head.contact_id.unwrap_or_else(|| session.into())).await;
                    return result.map(drop).map_err(Problem::from);
                }
            }
        }
        self.change_contact(id, change).await.map(drop)
    }

    /// Applies any later address correction to `summary`. A stopped conversation's userdata cannot change, so
    /// the correction is stored in its contact link.
    pub(super) async fn with_corrected_address(&self, mut summary: Summary) -> Result<Summary, Problem> {
        if summary.may_have_reply_address() {
            let link = self.router.contacts().link(summary.head.id).await.map_err(unavailable)?;
            link.and_then(|link| link.reply_address).into_iter().for_each(|it| summary.set_reply_address(it));
        }
        Ok(summary)
    }
}
