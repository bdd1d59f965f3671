//! Emails from others than the customer: another of our mailboxes, and a person whom we have copied.

use holdfast_base::types::{Seq, SessionId};
use holdfast_domain::session::email as keys;
use holdfast_mail::{Dmarc, Email, Kind, ReplyToken, TokenKey};
use holdfast_shard_api::messaging::inbound::InboundEvent;

use super::dmarc;
use super::origin::Origin;
use super::receive::{Arrival, Intake, ReviewReason, is_same_address};
use crate::channels::{Channels, system_principal};

impl Arrival<'_> {
    /// An agent's email from another of our mailboxes, which has that channel's reply token; `None` for any other
    /// email. Each sending conversation has a thread of its own, so that customers' emails never mix.
    pub(super) fn internal_email(&self, email: &Email) -> Option<Intake> {
        let headers = &email.headers;
        let from =
            headers.from.as_ref().filter(|it| !is_same_address(&it.address, self.mailbox.address()))?;
        let is_forged = dmarc(self.mailbox, headers) == Dmarc::Fail;
        if email.kind != Kind::Message || is_forged {
            return None;
        }
        let token = self.center.configured_channels().find_map(|(name, channel)| {
            channel.mailbox().filter(|it| is_same_address(it.address(), &from.address))?;
            TokenKey::new(&self.secret, name).latest_authentic(&email.token_candidates, None)
        })?;
        let origin = Origin {
            sender: from.clone(),
            relay_addresses: Vec::new(),
            forward: None,
            is_anonymous: false,
            is_verified: self.is_authentic(headers),
            kind: keys::KIND_UNATTENDED,
            token: None,
        };
        let mut intake = self.message_intake(email, &origin);
        let event = intake.event.as_mut()?;
        let source = SessionId(token.session).to_string();
        let topic = TokenKey::new(&self.secret, self.channel).topic(&format!("conversation {source}"));
        event
            .reply_facts
            .retain(|fact, _| fact != keys::PARENT_SESSION_FACT && fact != keys::CITED_SESSION_FACT);
        event.reply_facts.extend([
            (keys::TOPIC_FACT.to_owned(), topic.encode()),
            (keys::SOURCE_SESSION_FACT.to_owned(), source),
        ]);
        // The answer is for the colleagues, unless its author adds the customer.
        event.data.remove(keys::REPLY_CC_KEY);
        Some(Intake { review_if_unmatched: Some(ReviewReason::OwnAddress), ..intake })
    }

    pub(super) fn answered_copy(&self, email: &Email, origin: &Origin<'_>) -> Option<ReplyToken> {
        let token = TokenKey::new(&self.secret, self.channel).latest_authentic(&email.token_candidates, None);
        token.filter(|_| origin.is_verified && origin.token.is_none())
    }
}

impl Channels {
    /// Notes whether the email of this token had the sender of its answer in Cc. If that cannot be read, the
    /// sender is only suggested.
    pub(super) async fn mark_if_copied(&self, answer: &mut InboundEvent, token: ReplyToken) {
        let Some(writer) = answer.data.get(keys::ASKED_BY_KEY).filter(|it| !it.is_empty()) else { return };
        let before = Seq(u64::from(token.seq).saturating_sub(1));
        let Ok(page) = self.router.page(system_principal(), SessionId(token.session), before, 1).await else {
            return;
        };
        let Some(sent) = page.events.first() else { return };
        let cc = sent.kind.meta().and_then(|meta| meta.cc.as_deref());
        if keys::split_addresses(cc.unwrap_or_default()).any(|it| is_same_address(it, writer)) {
            answer.reply_facts.insert(
                keys::WAS_IN_CC_FACT.to_owned(),
                format!("{} {}", SessionId(token.session), sent.at.0),
            );
        }
    }
}
