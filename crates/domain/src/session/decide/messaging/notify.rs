//! Decides which devices and which email address are notified, and what a customer who goes away has seen.

use std::collections::BTreeMap;

use holdfast_base::types::{PartyId, Role, Seq, Time};
use holdfast_text::email;

use crate::contact::is_placeholder;
use crate::session::decide::presence::STILL_CONNECTED;
use crate::session::decide::{Caller, DecisionBuilder, Privilege};
use crate::session::event::{
    Actor, DeliveryTarget, EventKind, RemoveDeliveryTarget, TargetId, TargetKind, TargetRemoval,
};
use crate::session::input::Act;
use crate::session::state::messaging::notify::{PUSH_PAYLOAD_DETAIL, REMOVED_EMAIL_KEY};
use crate::session::{
    Decision, DecisionContext, Deferral, Phase, Presence, PresentParty, Rejection, Session,
};

const PUSH_TARGETS_MAX: usize = 3;

/// How the email target must change to match the service and the customer's address.
pub(in crate::session::decide) enum EmailTargetChange {
    Set(PartyId, String),
    Remove(TargetId),
}

impl Session {
    /// Decides a customer's request to remove a device or to unsubscribe. It is accepted after the close too,
    /// while the last notification may be waiting.
    pub(super) fn stop_notifying(
        &self,
        by: &Actor,
        removal: &RemoveDeliveryTarget,
        rules: &DecisionContext<'_>,
        now: Time,
    ) -> Result<Decision, Rejection> {
        let party = match (self.phase, by) {
            (Phase::NotCreated, _) => return Err(Rejection::NoSession),
            (Phase::Stopped, _) => return Err(Rejection::Stopped),
            (Phase::Online | Phase::Offline, Actor::Party(party)) => *party,
            (Phase::Online | Phase::Offline, Actor::Staff(_) | Actor::Integration(_) | Actor::System) => {
                return Err(Rejection::NotAllowed);
            }
        };
        let is_named = |target: &DeliveryTarget| {
            target.notifies(party) && target.kind == removal.kind && target.device == removal.device
        };
        let Some(state) = self.targets().find(|state| is_named(&state.target)) else {
            return Ok(Decision::default());
        };
        let mut builder = DecisionBuilder::new(self, rules, now);
        builder.remove_target(state.id, TargetRemoval::CustomerRequest);
        Ok(builder.finish())
    }

    pub(in crate::session::decide) fn next_email_target_change(
        &self,
        rules: &DecisionContext<'_>,
    ) -> Option<EmailTargetChange> {
        self.email_target_change(rules, false)
    }

    /// `is_reply_next` tells that an agent who does not join is about to reply.
    pub(super) fn email_target_change(
        &self,
        rules: &DecisionContext<'_>,
        is_reply_next: bool,
    ) -> Option<EmailTargetChange> {
        if self.phase == Phase::Offline {
            return self.email_correction_after_close();
        }
        let emails = self.messaging.notify.email.as_deref();
        // A node that cannot read the mail server's secret must not remove the target.
        let service = rules.service;
        // The target must exist before the customer goes away, so that what they have seen is known.
        let may_miss_reply = || {
            let is_due = is_reply_next
                || service.asynchronous.enabled && !self.needs_message()
                || self.has_serving_party_except(None);
            (emails.is_some() || is_due && rules.center.can_email(self.service()))
                && rules.features().leave_message
        };
        let is_enabled = service.asynchronous.resume_email
            || may_miss_reply()
            || self.is_left_message() && (emails.is_some() || self.can_email_reply(rules.center));
        if self.phase != Phase::Online || !is_enabled && emails.is_none() {
            return None;
        }
        // Staff were told that their follow-up waits in the widget, so no email may fail and list it again.
        let is_widget_only =
            self.deferral() == Some(Deferral::CustomerAway) && rules.center.lacks_resume_links(service);
        let is_wanted = is_enabled
            && !is_widget_only
            && self.channel().is_none()
            && !emails.is_some_and(|it| it.is_unsubscribed);
        // The address never passes to a guest who stays after its owner has left.
        let mut customers =
            self.present.iter().map(|present| &present.party).filter(|it| it.role == Role::Customer);
        let customer = customers.find(|customer| emails.is_none_or(|emails| emails.party == customer.id));
        let wanted = customer.filter(|_| is_wanted).and_then(|it| Some((it.id, self.email_address()?)));
        match (wanted, emails.and_then(|emails| self.target(emails.target))) {
            (Some((_, address)), Some(state)) if state.target.address == address => None,
            // A guest can write the address too, and its resume link would make them the customer.
            (Some((party, address)), _) if !self.has_had_guest() => {
                Some(EmailTargetChange::Set(party, address.to_owned()))
            }
            (_, state) => state.map(|state| EmailTargetChange::Remove(state.id)),
        }
    }

    fn email_correction_after_close(&self) -> Option<EmailTargetChange> {
        let emails = self
            .messaging
            .notify
            .email
            .as_deref()
            .filter(|it| it.skips_wait && self.data.contains_key(REMOVED_EMAIL_KEY))?;
        let address = self.email_address().filter(|_| self.may_email_customer())?;
        let is_set = self.target(emails.target).is_some_and(|state| state.target.address == address);
        (!is_set).then(|| EmailTargetChange::Set(emails.party, address.to_owned()))
    }

    /// A disconnected customer who misses a message or this reply, but is not marked as away yet, and the
    /// last event that they were handed. No timer marks them after the close, so nothing would notify them.
    pub(in crate::session::decide) fn unreached_customer(
        &self,
        act: &Act,
        presence: &Presence,
        rules: &DecisionContext<'_>,
        now: Time,
    ) -> Option<(PartyId, Seq)> {
        let is_reply = matches!(act, Act::Reply { .. }) && !act.is_contentless_reply();
        self.messaging.notify.customers.iter().find_map(|customer| {
            let present =
                self.present_party(customer.party).filter(|present| present.away_since.is_none())?;
            let last_sent_seq = presence.last_sent_seq(customer.party);
            let is_gone = presence.disconnected_since(customer.party, present.joined_at)? <= now;
            let applies =
                || rules.features().leave_message || presence.background_until(customer.party) > Time(0);
            (is_gone
                && (is_reply || customer.last_message_seq > last_sent_seq.max(present.read_seq))
                && applies())
            .then_some((customer.party, last_sent_seq))
        })
    }

    /// When a party's absence began; `None` while it is connected. A background connection counts only up to
    /// a message of which the customer must be notified.
    pub(in crate::session::decide) fn absent_since(
        &self,
        present: &PresentParty,
        presence: &Presence,
    ) -> Option<Time> {
        let party = present.party.id;
        let quiet = presence.disconnected_since(party, present.joined_at)?;
        let shown = presence.last_sent_seq(party).max(present.read_seq);
        let has_missed_message =
            self.notified_customer(party).is_some_and(|it| it.last_message_seq > it.seen_seq.max(shown));
        let mut until = presence.background_until(party);
        if has_missed_message && self.can_be_notified(party) {
            until = until.min(self.last_activity_at);
        }
        (until != STILL_CONNECTED).then(|| quiet.max(until))
    }

    /// Whether a later conversation may email the first customer.
    pub(in crate::session) fn may_email_customer(&self) -> bool {
        let is_unsubscribed = self.messaging.notify.email.as_ref().is_some_and(|it| it.is_unsubscribed);
        self.email_address().is_some() && !is_unsubscribed && !self.has_had_guest()
    }

    pub(in crate::session) fn has_had_guest(&self) -> bool {
        let present = self.present.iter().map(|here| here.party.role);
        let roles = present.chain(self.past_parties.iter().map(|gone| gone.role));
        roles.filter(|role| *role == Role::Customer).count() > 1
    }

    pub(in crate::session) fn email_address(&self) -> Option<&str> {
        self.customer_email().filter(|_| !self.has_email_bounced())
    }

    /// The customer's email address, even if it has bounced.
    pub(crate) fn customer_email(&self) -> Option<&str> {
        Self::reply_address(&self.data, &self.init.as_ref()?.contact_attributes)
    }

    /// The first usable address, preferring what the customer gave most recently to what was signed.
    #[must_use]
    pub fn reply_address<'a>(
        data: &'a BTreeMap<String, String>,
        contact: &'a BTreeMap<String, String>,
    ) -> Option<&'a str> {
        let given = [
            data.get("customer.email"),
            data.get("customer.mail"),
            contact.get("email"),
            contact.get("mail"),
            data.get(crate::contact::signed::EMAIL_KEY),
        ];
        let mut addresses = given.into_iter().flatten().map(|address| email::bare_address(address));
        let address = addresses.find(|address| email::is_recipient(address) && !is_placeholder(address));
        address.filter(|address| {
            data.get(REMOVED_EMAIL_KEY).is_none_or(|wrong| *wrong != address.to_lowercase())
        })
    }
}

impl DecisionBuilder<'_> {
    /// Registers a customer's device. It replaces another with the same name or address, or else the oldest of
    /// too many.
    pub(in crate::session::decide) fn add_device(
        &mut self,
        caller: &Caller<'_>,
        requested: &DeliveryTarget,
    ) -> Result<(), Rejection> {
        let present = caller
            .present
            .filter(|_| caller.privilege == Privilege::Customer && self.state.channel().is_none());
        let is_device = requested.kind == TargetKind::Push && requested.device.is_some();
        let party = present.filter(|_| is_device).ok_or(Rejection::NotAllowed)?.party.id;
        let mut target = DeliveryTarget {
            party: Some(party),
            device: requested.device.clone(),
            details: requested.details.clone(),
            ..DeliveryTarget::new(TargetKind::Push, &requested.name, &requested.address)
        };
        let custom = self.rules.center.push.as_ref().and_then(|push| push.custom.as_ref());
        target.details.remove(PUSH_PAYLOAD_DETAIL);
        if target.name == "custom" && custom.is_some_and(|custom| custom.payload) {
            target.details.insert(PUSH_PAYLOAD_DETAIL.into(), String::new());
        }
        for id in self.state.devices_replaced_by(&target) {
            self.remove_target(id, TargetRemoval::Replaced);
        }
        self.add_target(target).map(drop)
    }

    pub(in crate::session::decide) fn change_email_target(&mut self, next: EmailTargetChange) {
        match next {
            EmailTargetChange::Set(party, address) => {
                let target = DeliveryTarget::new(TargetKind::Email, "", address);
                // There is always room: besides it, a web chat has at most four webhooks and three devices.
                let _ = self.add_target(DeliveryTarget { party: Some(party), ..target });
            }
            EmailTargetChange::Remove(id) if self.state.has_email_bounced() => {
                self.remove_target(id, TargetRemoval::Gone)
            }
            EmailTargetChange::Remove(id) => self.remove_target(id, TargetRemoval::Unconfigured),
        }
    }

    /// `last_sent_seq` is the last event that this owner handed to the party. After a takeover only the read
    /// marker is known.
    pub(in crate::session::decide) fn mark_away(&mut self, party: PartyId, last_sent_seq: Seq) {
        let read = self.state.present_party(party).map_or(Seq(0), |present| present.read_seq);
        let seen_seq = self.state.can_be_notified(party).then(|| last_sent_seq.max(read).min(self.state.seq));
        self.push_party_event(party, EventKind::Away { party, seen_seq });
    }
}

impl Session {
    fn devices_replaced_by(&self, new: &DeliveryTarget) -> Vec<TargetId> {
        let is_updated =
            |old: &DeliveryTarget| (old.party, &old.name, &old.device) == (new.party, &new.name, &new.device);
        let is_duplicate = |old: &DeliveryTarget| {
            old.party == new.party
                && (old.device == new.device || (&old.name, &old.address) == (&new.name, &new.address))
        };
        let others = self
            .targets()
            .filter(|state| state.target.kind == TargetKind::Push && !is_updated(&state.target));
        let (duplicates, kept): (Vec<_>, Vec<_>) = others.partition(|state| is_duplicate(&state.target));
        let oldest = &kept[..kept.len().saturating_sub(PUSH_TARGETS_MAX - 1)];
        duplicates.iter().chain(oldest).map(|state| state.id).collect()
    }
}
