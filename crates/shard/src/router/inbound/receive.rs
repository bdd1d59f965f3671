//! The steps of receiving one event: the flags, the conversation, and then the rows that follow from it. A
//! redelivery repeats whatever step failed.

use holdfast_base::types::{SessionId, Time};
use holdfast_domain::contact::{Change, ChangeRequest, ContactRequest, IdentifierPolicy};
use holdfast_domain::session::email;
use holdfast_domain::session::event::ChannelEventKind;
use holdfast_shard_api::RequestError;
use holdfast_shard_api::messaging::inbound::{
    AddressFlags, DropReason, InboundAck, InboundEvent, InboundKind, InboundReceipt,
};
use holdfast_shard_api::request::Request;
use holdfast_store::addresses::{AddressRows, LatestSession, event_id};

use super::consent::{self, ConsentSignal};
use super::email::UNMATCHED;
use super::parent::Parent;
use super::thread::Submission;
use super::{CUSTOMER_ADDRESSES_MAX, Inbox};

/// The sender of an event, or the recipient of a message that it reports on.
struct Customer {
    addresses: Vec<String>,
    /// Their rows, followed by those of previous addresses.
    rows: Vec<AddressRows>,
    flags: AddressFlags,
}

impl Inbox {
    pub(super) async fn receive(&self, mut event: InboundEvent) -> Result<InboundAck, RequestError> {
        event.addresses.retain(|address| self.parse_address(address).is_some());
        event.addresses.truncate(CUSTOMER_ADDRESSES_MAX);
        if let InboundKind::Echo { correlation: Some(id), .. }
        | InboundKind::Receipt(InboundReceipt { correlation: Some(id), .. }) = event.kind
        {
            return self.amend_one(id.session, &self.submission(event)).await;
        }
        if event.addresses.is_empty() {
            return Ok(InboundAck::Dropped(DropReason::Rejected));
        }
        let previous =
            if let InboundKind::AddressChanged { previous } = &event.kind { &previous[..] } else { &[] };
        let rows = self.read_address_rows(&[&event.addresses[..], previous].concat()).await?;
        let flags = AddressFlags::from_rows(&rows, self.node.runtime.now());
        let customer = Customer { addresses: event.addresses.clone(), rows, flags };
        let opt_out = self.opt_out_of(&event.kind);
        let is_blockable = is_blockable(&event.kind);
        let mut submission = self.submission(event);
        submission.event.opted_out = customer.flags.opted_out;
        submission.event.consent_changed_at = consent::last_consent_at(&customer.rows);
        // A start keyword is an ordinary message unless it ends an opt-out, or did so when it first arrived.
        let is_signal = |opted_out: &bool| {
            let is_known =
                customer.rows.iter().any(|rows| rows.flags.consent_signal_ids.contains(&submission.id.0));
            let is_keyword = matches!(submission.event.kind, ChannelEventKind::Message(_));
            *opted_out || customer.flags.opted_out || is_known || !is_keyword
        };
        if let Some(opted_out) = opt_out.filter(is_signal) {
            self.receive_signal(customer, submission, opted_out).await
        } else if is_blockable && customer.flags.block.is_some() {
            Ok(InboundAck::Dropped(DropReason::Blocked))
        } else if submission.event.kind.starts_session() {
            self.receive_message(customer, submission).await
        } else {
            self.receive_change(customer, &submission).await
        }
    }

    /// Whether the event opts out (true) or in (false).
    fn opt_out_of(&self, kind: &InboundKind) -> Option<bool> {
        match kind {
            InboundKind::OptOut => Some(true),
            InboundKind::OptIn => Some(false),
            InboundKind::Message(message) if self.kind.is_sms() => {
                consent::parse_opt_out(&message.text, self.kind)
            }
            _ => None,
        }
    }

    async fn receive_signal(
        &self,
        mut customer: Customer,
        mut submission: Submission,
        opted_out: bool,
    ) -> Result<InboundAck, RequestError> {
        let signal = ConsentSignal { id: &submission.id, opted_out, at: self.time_of(&submission) };
        self.store_signal(&mut customer.rows, &signal).await?;
        let event = &mut submission.event;
        event.opted_out = customer.rows.iter().any(|rows| rows.flags.opted_out);
        event.consent_changed_at = consent::last_consent_at(&customer.rows);
        (event.kind, event.reply_address) = (ChannelEventKind::Consent, String::new());
        let start = self.start_cursor(&customer.rows).ok_or(RequestError::Unknown)?;
        Ok(match self.amend(start.current, &submission).await?.0 {
            stored @ InboundAck::Stored(_) => stored,
            InboundAck::Duplicate(_) | InboundAck::Dropped(_) => InboundAck::Stored(None),
        })
    }

    async fn receive_message(
        &self,
        customer: Customer,
        mut message: Submission,
    ) -> Result<InboundAck, RequestError> {
        if let Some(source) =
            message.event.facts.remove(email::SOURCE_SESSION_FACT).and_then(|id| SessionId::parse(&id))
        {
            return Box::pin(self.receive_internal(customer, message, source)).await;
        }
        let (parents, mut quoted) = self.find_parents(&mut message).await?;
        quoted.threads.extend(self.start_cursor(&customer.rows).map(|cursor| cursor.current.thread));
        Box::pin(self.strip_removed(&mut message.event, quoted)).await?;
        if let Some(source) = parents.iter().find_map(|parent| parent.forward_source) {
            Box::pin(self.omit_source_customers(source, &mut message)).await?;
        }
        let answered = parents.first().filter(|_| !message.event.facts.contains_key(email::NO_CUSTOMER_FACT));
        let Some((forward, source)) = answered.and_then(|parent| Some((parent, parent.forward_source?)))
        else {
            return self.store_message(customer, message, &parents).await;
        };
        let id = message.id.clone();
        let is_automatic = message.event.is_automatic_reply();
        let mut acknowledged = Box::pin(self.store_in_forward(forward, &message)).await?;
        if acknowledged == UNMATCHED {
            acknowledged = self.store_message(customer, message, &parents).await?;
        }
        if let InboundAck::Stored(Some(session)) | InboundAck::Duplicate(session) = acknowledged
            && !is_automatic
        {
            self.report_answer(source, session, &id).await?;
        }
        Ok(acknowledged)
    }

    /// Stores an email that the conversation `source` of another mailbox has sent. Privacy requests stay within
    /// a unit, so the mailbox of another unit is not linked, like an outside recipient.
    async fn receive_internal(
        &self,
        customer: Customer,
        message: Submission,
        source: SessionId,
    ) -> Result<InboundAck, RequestError> {
        let Some(head) = self.summary_of(source).await?.map(|summary| summary.head) else {
            return Ok(UNMATCHED);
        };
        let acknowledged = self.return_answer(&head, &message).await?;
        if acknowledged != UNMATCHED {
            return Ok(acknowledged);
        }
        let is_linked = head.unit == self.service_and_unit(&message.event.reply_address).1;
        let copy = self.start_cursor(&customer.rows).ok_or(RequestError::Unknown)?.current.thread;
        if is_linked && !self.link_copy(&head, copy).await? {
            return Ok(UNMATCHED);
        }
        let inbox = Self { source: is_linked.then_some(source), ..self.clone() };
        inbox.store_message(customer, message, &[]).await
    }

    async fn store_message(
        &self,
        mut customer: Customer,
        mut message: Submission,
        parents: &[Parent],
    ) -> Result<InboundAck, RequestError> {
        if let Some(acknowledged) = self.divert_email(&customer.rows, &mut message, parents).await? {
            return Ok(acknowledged);
        }
        let email_id = self.citable_id(&message);
        let id = message.id.clone();
        let at = self.time_of(&message);
        let sent_at = message.event.provider_sent_at;
        // Except on SMS, a customer who writes again wants replies.
        let opts_in = customer.flags.opted_out
            && !self.kind.is_sms()
            && !matches!(message.event.kind, ChannelEventKind::Echo { .. })
            && customer.rows.iter().all(|rows| consent::may_follow_last_signal(at, &rows.flags));
        let last_consent = message.event.consent_changed_at;
        if opts_in {
            (message.event.opted_out, message.event.consent_changed_at) =
                (false, consent::next_consent_time(at, last_consent));
        }
        let mut cursor = self.start_cursor(&customer.rows).ok_or(RequestError::Unknown)?;
        let acknowledged = self.append(&mut cursor, message, &customer.addresses).await?;
        let is_after_opt_out = match acknowledged {
            InboundAck::Stored(_) => true,
            InboundAck::Duplicate(_) => sent_at > Some(last_consent),
            InboundAck::Dropped(_) => return Ok(acknowledged),
        };
        if opts_in && is_after_opt_out {
            self.store_signal(&mut customer.rows, &ConsentSignal { id: &id, opted_out: false, at }).await?;
        }
        self.point_addresses_at(&mut customer, cursor.current).await?;
        if let Some(id) = email_id {
            self.book
                .store_parent(&self.channel, &id, cursor.current.session, self.node.runtime.now())
                .await?;
        }
        Ok(acknowledged)
    }

    async fn receive_change(
        &self,
        mut customer: Customer,
        change: &Submission,
    ) -> Result<InboundAck, RequestError> {
        let start = self.start_cursor(&customer.rows).ok_or(RequestError::Unknown)?;
        let (acknowledged, latest) = self.amend(start.current, change).await?;
        if !matches!(change.event.kind, ChannelEventKind::Consent) {
            return Ok(acknowledged);
        }
        // The address has changed.
        self.copy_flags(&mut customer).await?;
        let Some(latest) = latest else { return Ok(acknowledged) };
        self.point_addresses_at(&mut customer, latest).await?;
        Ok(InboundAck::Stored(Some(latest.session)))
    }

    /// Points the customer's addresses at a conversation. A new address beside known ones first gets their flags
    /// and joins their contact, because its `latest` row ends the retries.
    async fn point_addresses_at(
        &self,
        customer: &mut Customer,
        latest: LatestSession,
    ) -> Result<(), RequestError> {
        let is_new = |rows: &AddressRows| rows.latest.is_none() && self.is_among(rows, &customer.addresses);
        if customer.rows.iter().any(is_new) && customer.rows.iter().any(|rows| rows.latest.is_some()) {
            self.copy_flags(customer).await?;
            self.add_to_contact(customer).await?;
        }
        self.store_latest(&customer.rows, &customer.addresses, latest).await
    }

    /// A customer keeps their opt-out and their block under a new address.
    async fn copy_flags(&self, customer: &mut Customer) -> Result<(), RequestError> {
        let AddressFlags { opted_out, block } =
            AddressFlags::from_rows(&customer.rows, self.node.runtime.now());
        let consent_at = consent::last_consent_at(&customer.rows);
        for rows in &mut customer.rows {
            let copied = self.book.change_flags(rows, |flags| {
                flags.opted_out |= opted_out;
                flags.consent_at = flags.consent_at.max(consent_at);
                flags.block = block.clone().or(flags.block.take());
            });
            copied.await?;
        }
        Ok(())
    }

    async fn add_to_contact(&self, customer: &Customer) -> Result<(), RequestError> {
        let known = customer.rows.iter().filter(|rows| rows.latest.is_some());
        let mut addresses: Vec<String> = known.map(|rows| rows.address.key().to_owned()).collect();
        addresses.extend_from_slice(&customer.addresses);
        let center = self.node.centers.current();
        let mut identifiers = Vec::new();
        IdentifierPolicy::new(&center, Some(&self.service)).add_addresses(
            &mut identifiers,
            &self.channel,
            &addresses,
        );
        if identifiers.is_empty() {
            return Ok(());
        }
        let id = event_id(&self.node.hasher, &["addresses", &self.channel, &addresses.join("\n")]);
        let change =
            Change::FindOrCreate { identifiers, attributes: Default::default(), unit: self.unit.clone() };
        let request = ChangeRequest { author: format!("channel:{}", self.channel), id, change };
        // A rejection by the directory is permanent, and must not fail the event.
        (self.send)(Request::Contact(Box::new(ContactRequest::Change(request)))).await.map(drop)
    }

    /// The provider's time, but never one in the future.
    fn time_of(&self, submission: &Submission) -> Time {
        let now = self.node.runtime.now();
        submission.event.provider_sent_at.map_or(now, |at| at.min(now))
    }
}

/// A blocked customer can still opt out and unsend, and reports about our own messages still count.
const fn is_blockable(kind: &InboundKind) -> bool {
    matches!(
        kind,
        InboundKind::Message(_)
            | InboundKind::Choice { .. }
            | InboundKind::Unsupported(_)
            | InboundKind::Reaction { .. }
            | InboundKind::Edit { .. }
            | InboundKind::Typing(_)
            | InboundKind::Profile
    )
}
