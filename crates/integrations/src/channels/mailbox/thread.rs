//! The thread of a received email: its topic, the Cc addresses of the reply, and whether it may
//! belong in another person's thread. No I/O.

use holdfast_base::types::SessionId;
use holdfast_domain::contact::ChannelAddress;
use holdfast_domain::session::email as keys;
use holdfast_mail::{Dmarc, Email, Headers, Kind, REMOVED_MESSAGE_ID, Thread, TokenKey, Topic};
use holdfast_shard_api::messaging::inbound::{InboundEvent, InboundKind, InboundMessage};

use super::origin::Origin;
use super::receive::{Arrival, Intake, ReviewReason, is_same_address, present_entries};
use super::{dmarc, trusted_server};
use crate::email::punycode_address;

impl Arrival<'_> {
    pub(super) fn with_thread_facts(
        &self,
        mut event: InboundEvent,
        email: &Email,
        origin: &Origin<'_>,
    ) -> InboundEvent {
        let key = TokenKey::new(&self.secret, self.channel);
        let headers = &email.headers;
        let cited = origin.token.or_else(|| key.latest_authentic(&email.token_candidates, None));
        event.reply_facts.extend(present_entries([
            (keys::TOPIC_FACT, origin.token.and_then(|token| token.topic).map(Topic::encode)),
            (keys::CITED_SESSION_FACT, cited.map(|token| SessionId(token.session).to_string())),
        ]));
        let spam = if headers.is_spam() { "true" } else { "" };
        event.data.insert(keys::SPAM_SUSPECTED_KEY.to_owned(), spam.to_owned());
        event.data.extend(crate::channels::incoming::locale_userdata(headers.language.as_deref()));
        let is_forged = dmarc(self.mailbox, headers) == Dmarc::Fail;
        let is_bulk = origin.kind == keys::KIND_UNATTENDED && email.kind != Kind::Message;
        let is_direct = !is_forged && origin.relay_addresses.is_empty() && origin.forward.is_none();
        if origin.token.is_none() {
            let subject = origin.forward.map_or(&headers.subject, |forward| &forward.subject);
            let parent = key
                .latest_authentic(&email.token_candidates, None)
                .map(|token| SessionId(token.session).to_string());
            let may_join = is_direct
                && !headers.references.is_empty()
                && (!origin.is_anonymous || self.is_own(&origin.sender.address));
            event.reply_facts.extend(present_entries([
                (keys::TOPIC_FACT, (!is_forged && !is_bulk).then(|| key.topic(subject).encode())),
                (keys::PARENT_SESSION_FACT, may_join.then(|| parent.unwrap_or_default())),
            ]));
        }
        // Everyone in Cc has this token, so the reply cannot continue the verified thread as its customer's.
        if let Some(token) =
            origin.token.filter(|it| it.thread == Thread::VerifiedWithCc && !origin.is_verified)
        {
            event.reply_facts.extend(present_entries([(
                keys::PARENT_SESSION_FACT,
                is_direct.then(|| SessionId(token.session).to_string()),
            )]));
        }
        let ours = self.own_recipients(headers);
        let cc = recipients(headers).filter(|it| {
            !ours.contains(it) && self.is_person(headers, it) && !is_same_address(it, &origin.sender.address)
        });
        let cc_max = if origin.is_verified && is_direct && !is_bulk { keys::CC_ADDRESSES_MAX } else { 0 };
        event.data.extend(present_entries([
            (keys::REPLY_CC_KEY, Some(cc.take(cc_max).collect::<Vec<_>>().join(", "))),
            (keys::WRITTEN_TO_KEY, Some(ours.join(", ").to_lowercase())),
        ]));
        let address = &origin.sender.address;
        let may_ask = origin.kind == keys::KIND_PERSONAL && !self.is_staff(address);
        let writer = if may_ask { punycode_address(address) } else { String::new() };
        event.data.insert(keys::ASKED_BY_KEY.to_owned(), writer);
        event
    }

    /// The recipients that are this mailbox or, by the best evidence, an alias of it.
    fn own_recipients<'e>(&self, headers: &'e Headers) -> Vec<&'e str> {
        let is_delivered = |address: &str| headers.delivered_to.iter().any(|it| is_same_address(it, address));
        let mut ours: Vec<&str> =
            recipients(headers).filter(|it| self.is_own(it) || is_delivered(it)).collect();
        if ours.is_empty() {
            let likely = recipients(headers).find(|it| self.is_own_domain(it) && !self.is_staff(it));
            ours.extend(likely.or_else(|| recipients(headers).next()));
        }
        ours
    }

    /// A reply that somebody sent from our address in a mail program; `None` for any other email.
    pub(super) fn external_reply(&self, email: &Email, origin: &Origin<'_>) -> Option<Intake> {
        let headers = &email.headers;
        if !self.is_own(&origin.sender.address)
            || email.kind != Kind::Message
            || headers.message_id.as_deref() == Some(REMOVED_MESSAGE_ID)
        {
            return None;
        }
        let mut event = self
            .message_intake(email, origin)
            .event
            .filter(|event| event.reply_facts.contains_key(keys::PARENT_SESSION_FACT))?;
        let is_authentic = self.is_authentic(headers);
        event.addresses = vec![ChannelAddress::email_thread(&origin.sender.address, is_authentic)];
        event.reply_facts.insert(
            keys::NO_CUSTOMER_FACT.to_owned(),
            if is_authentic { keys::OWN_COPY } else { "" }.to_owned(),
        );
        event.data.insert(
            keys::CC_KEY.to_owned(),
            recipients(headers).map(punycode_address).collect::<Vec<_>>().join(", "),
        );
        Some(Intake {
            event: Some(event),
            review_if_unmatched: Some(ReviewReason::OwnAddress),
            ..Intake::default()
        })
    }

    /// Whether an email from our own address is ours. Servers do not authenticate what their own users submit.
    /// Anything else may be a customer's forgery.
    pub(super) fn is_authentic(&self, headers: &Headers) -> bool {
        headers.authentication.is_none() && self.mailbox.authenticates_senders()
            || headers.is_from_own_organization(trusted_server(self.mailbox))
            || dmarc(self.mailbox, headers) == Dmarc::Pass
    }

    /// The bounce of an email with Cc fails it only if it is about the customer. Other recipients get a note,
    /// whose text `describe_bounce` writes.
    pub(super) fn with_cc_bounces(&self, email: &Email, receipt: Option<InboundEvent>) -> Intake {
        let key = TokenKey::new(&self.secret, self.channel);
        let token = key
            .latest_authentic(&email.token_candidates, None)
            .filter(|token| matches!(token.thread, Thread::VerifiedWithCc | Thread::UnverifiedWithCc));
        let (customer, others): (Vec<&str>, Vec<&str>) =
            email.failed_recipients.iter().map(String::as_str).partition(|it| {
                key.latest_authentic(&email.token_candidates, Some(&punycode_address(it))).is_some()
            });
        let Some(token) = token.filter(|_| receipt.is_some() && !others.is_empty()) else {
            return Intake { event: receipt, ..Intake::default() };
        };
        let note = Some(InboundEvent {
            addresses: vec![self.mailbox.address().to_owned()],
            reply_facts: present_entries([
                (keys::KIND_FACT, Some(keys::KIND_NOTE.to_owned())),
                (keys::PARENT_SESSION_FACT, Some(SessionId(token.session).to_string())),
                (keys::NO_CUSTOMER_FACT, Some(String::new())),
            ]),
            ..self.new_event(email, InboundKind::Message(InboundMessage::default()))
        });
        let (event, note) = if customer.is_empty() { (note, None) } else { (receipt, note) };
        let bounced = Some((token, others.into_iter().map(str::to_owned).collect()));
        Intake {
            event,
            staff_note: note,
            cc_bounce: bounced,
            review_if_unmatched: Some(ReviewReason::UnknownBounce),
            ..Intake::default()
        }
    }
}

fn recipients(headers: &Headers) -> impl Iterator<Item = &str> {
    headers.to.iter().chain(&headers.cc).map(String::as_str)
}
