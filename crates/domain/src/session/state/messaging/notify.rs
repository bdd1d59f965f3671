//! What customers with a push or email target have not seen, and the limits on resume emails.

use holdfast_base::codec::Row;
use holdfast_base::types::{PartyId, Seq, SessionId, Time};

use super::delivery::TargetState;
use crate::session::Session;
use crate::session::event::{DeliveryTarget, TargetId, TargetKind};

const EMAIL_INTERVAL_MS: u64 = 15 * 60_000;
/// The same before the second one, because a reply often has several messages.
const SECOND_EMAIL_DELAY_MS: u64 = 60_000;
/// Milliseconds for which an email waits for the rest of a reply that has only begun.
pub(crate) const OPENING_HOLD_MS: u64 = 120_000;
/// Resume emails until the customer returns.
const RESUME_EMAILS_MAX: u32 = 5;
/// In a push target's details: it receives each chat event instead of a notification.
pub(crate) const PUSH_PAYLOAD_DETAIL: &str = "payload";
/// In a push target's details: it receives chat events also while the customer is present.
pub const PUSH_WHILE_PRESENT_DETAIL: &str = "while_present";
/// In the details of a push target that was registered from an emailed link: the link's [`address_hash`].
pub const PUSH_RECIPIENT_DETAIL: &str = "recipient";
/// The userdata key of an address that staff removed or replaced, and that gets no more replies.
pub const REMOVED_EMAIL_KEY: &str = "customer.removed_email";

/// Binds a signed link to its recipient, without putting the address into the link.
#[must_use]
pub fn address_hash(session: SessionId, address: &str) -> u64 {
    xxhash_rust::xxh3::xxh3_64(&[session.0.as_slice(), address.to_lowercase().as_bytes()].concat())
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Row)]
pub(crate) struct NotifyState {
    /// The customers who have had a target, unless they left before the close.
    #[store(1)]
    pub(crate) customers: Vec<NotifiedCustomer>,
    /// Set once there has been an email target.
    #[store(2)]
    pub(crate) email: Option<Box<ResumeEmailState>>,
}

#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub(crate) struct NotifiedCustomer {
    #[store(1)]
    pub(crate) party: PartyId,
    /// The last event that the customer is known to have received.
    #[store(2)]
    pub(crate) seen_seq: Seq,
    /// The latest message, file or URL from others.
    #[store(3, default)]
    pub(crate) last_message_seq: Seq,
    /// The latest event of the chat, for targets that receive each one.
    #[store(4, default)]
    pub(crate) last_event_seq: Seq,
    /// It stays set when the close removes the customer, so that the last messages are still sent.
    #[store(5)]
    pub(crate) is_away: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub(crate) struct ResumeEmailState {
    /// The customer to whom the conversation's address belongs.
    #[store(1)]
    pub(crate) party: PartyId,
    #[store(2, default)]
    pub(crate) sent_while_away: u32,
    #[store(3)]
    pub(crate) last_sent_at: Option<Time>,
    #[store(4)]
    pub(crate) is_unsubscribed: bool,
    /// Set from the close or a corrected address to the next email, so that the last answer is not delayed.
    #[store(5)]
    pub(crate) skips_wait: bool,
    #[store(6)]
    pub(crate) target: TargetId,
    /// Set while an agent's latest message only opens their reply, as "Hello Tina," does.
    #[store(7, level = 7)]
    pub(crate) held_until: Option<Time>,
}

impl DeliveryTarget {
    /// Whether it is a push or email target of this customer.
    pub(crate) fn notifies(&self, party: PartyId) -> bool {
        matches!(self.kind, TargetKind::Push | TargetKind::Email) && self.party == Some(party)
    }

    /// The hash of the email address through which the target reaches the customer, directly or by a link.
    #[must_use]
    pub fn recipient_hash(&self, session: SessionId) -> Option<u64> {
        if self.kind == TargetKind::Email {
            return Some(address_hash(session, &self.address));
        }
        self.details.get(PUSH_RECIPIENT_DETAIL).filter(|_| self.kind == TargetKind::Push)?.parse().ok()
    }

    /// Whether it is a device that receives each chat event instead of a notification.
    #[must_use]
    pub fn is_payload_push(&self) -> bool {
        self.kind == TargetKind::Push && self.details.contains_key(PUSH_PAYLOAD_DETAIL)
    }

    pub(crate) fn is_pushed_while_present(&self) -> bool {
        self.is_payload_push() && self.details.contains_key(PUSH_WHILE_PRESENT_DETAIL)
    }
}

impl Session {
    pub(crate) fn notified_customer(&self, party: PartyId) -> Option<&NotifiedCustomer> {
        self.messaging.notify.customers.iter().find(|customer| customer.party == party)
    }

    /// The hash of the email address that the customer gave.
    pub fn address_hash(&self) -> Option<u64> {
        self.customer_email().map(|address| address_hash(self.id(), address))
    }

    /// Whether the party has a push or email target.
    pub(crate) fn can_be_notified(&self, party: PartyId) -> bool {
        self.targets().any(|state| state.target.notifies(party))
    }

    /// The earliest time for the next notification to a push or email target; `None` if it has none to send.
    pub(crate) fn notification_due_at(&self, state: &TargetState) -> Option<Time> {
        // A waiting email still goes to its address, unless staff have called that wrong.
        let is_bound = state.target.kind == TargetKind::Push || self.data.contains_key(REMOVED_EMAIL_KEY);
        let is_replaced = |recipient| is_bound && Some(recipient) != self.address_hash();
        if state.pending_seq <= state.sent_seq
            || state.target.recipient_hash(self.id()).is_some_and(is_replaced)
        {
            return None;
        }
        let emails =
            self.messaging.notify.email.as_deref().filter(|_| state.target.kind == TargetKind::Email);
        match emails {
            Some(emails) if emails.sent_while_away >= RESUME_EMAILS_MAX || self.has_email_bounced() => None,
            Some(emails) if !emails.skips_wait => {
                let interval =
                    if emails.sent_while_away == 1 { SECOND_EMAIL_DELAY_MS } else { EMAIL_INTERVAL_MS };
                emails.last_sent_at.map(|at| at.plus(interval)).max(emails.held_until).or(Some(Time(0)))
            }
            Some(_) | None => Some(Time(0)),
        }
    }

    /// The event after which a notification to this target starts.
    #[must_use]
    pub fn unread_after(&self, state: &TargetState) -> Seq {
        let seen = state
            .target
            .party
            .and_then(|party| self.notified_customer(party))
            .map(|customer| customer.seen_seq);
        match seen {
            Some(seen) if !state.target.is_payload_push() => seen,
            Some(seen) if !state.target.is_pushed_while_present() => seen.max(state.sent_seq),
            Some(_) | None => state.sent_seq,
        }
    }
}
