//! What differs for email: folded text, repeated pictures, and bounces of resume emails.

use std::ops::Range;

use holdfast_base::types::Audience;
use holdfast_config::center::ServiceText;
use holdfast_config::center::messaging::Channel;

use crate::contact::ChannelAddress;
use crate::session::decide::DecisionBuilder;
use crate::session::event::{
    ChannelEvent, ChannelReceipt, DeliveryOutcome, DeliveryRecorded, DeliveryTarget, EventKind, MediaRef,
    TargetKind,
};
use crate::session::{Deferral, Rejection, email};

impl DecisionBuilder<'_> {
    /// Adds the delivery target of a new conversation on a channel. An email to a web service that is not
    /// asynchronous is deferred, as if the customer had left a message in the chat.
    pub(super) fn add_channel_target(&mut self, channel: &str, address: &str) -> Result<(), Rejection> {
        let target = DeliveryTarget::new(TargetKind::Channel, channel, address);
        self.add_target(DeliveryTarget { party: self.state.channel_party(), ..target })?;
        if self.state.is_on_email()
            && ChannelAddress::email_service(address).is_some()
            && !self.rules.service.asynchronous.enabled
        {
            self.mark_deferred(Deferral::CustomerAway);
        }
        Ok(())
    }

    /// Sends a text of the service. An email gets at most one acknowledgement, and no notice about agents or
    /// the queue. A suppressed text is still stored, with the audience `Nobody`, because the flow waits for
    /// its event.
    pub(in crate::session::decide) fn send_notice(&mut self, which: ServiceText, text: &str) {
        use ServiceText::{Again, ClosedReply, Closing, Greeting, Nobody, Unavailable};
        let is_unsuitable = matches!(which, Again | Closing | Nobody | Unavailable)
            || matches!(which, ClosedReply | Greeting) && self.state.has_emailed_before(self.now);
        if is_unsuitable && !text.trim().is_empty() && self.state.is_on_email() {
            self.push_as_flow(Audience::Nobody, EventKind::message(text));
        } else {
            self.send_as_flow(text);
        }
    }

    /// Copies an email channel's `send_delay` into the target's details. Other targets are returned
    /// unchanged.
    pub(super) fn with_send_delay(&self, mut target: DeliveryTarget) -> DeliveryTarget {
        let mailbox = self.rules.center.configured_channel(&target.name).and_then(Channel::mailbox);
        if let Some(mailbox) = mailbox.filter(|_| target.kind == TargetKind::Channel) {
            target
                .details
                .entry(email::SEND_DELAY_DETAIL.to_owned())
                .or_insert_with(|| mailbox.send_delay.to_string());
        }
        target
    }

    /// Filters out the inline pictures that the conversation already has. If the email has no text, all files
    /// are kept.
    pub(super) fn without_known_pictures(&self, text: &str, files: &[MediaRef]) -> Vec<MediaRef> {
        let state = self.state.messaging.email.as_deref().filter(|_| !text.trim().is_empty());
        let is_known = |file: &MediaRef| {
            state
                .zip(file.details.get(email::PICTURE_HASH_DETAIL))
                .is_some_and(|(state, hash)| state.picture_hashes.contains(hash))
        };
        files.iter().filter(|file| !is_known(file)).cloned().collect()
    }

    pub(super) fn record_resume_bounce(&mut self, bounce: &ChannelReceipt) {
        let Some(target) = self.state.messaging.notify.email.as_ref().map(|emails| emails.target) else {
            return;
        };
        let failed = DeliveryRecorded::new(target, self.state.last_emailed_seq(), DeliveryOutcome::Failed);
        self.record_delivery(
            DeliveryRecorded { reason: bounce.reason, error_code: bounce.error_code.clone(), ..failed },
            None,
        );
    }
}

/// Copies the marked ranges of an email's text, such as the new text, to the messages that the text was split
/// into.
pub(super) fn mark_new_text(events: &mut [EventKind], source: &ChannelEvent, text: &str) {
    for (lines, chars) in email::RANGE_FACTS {
        source.fact_byte_range(lines, text).iter().for_each(|bytes| mark_range(events, chars, bytes));
    }
}

/// `new` is a byte range of the whole text, which was split across `events`. Stores the part of that range
/// that falls in each message as a character range, under the key `fact`.
fn mark_range(events: &mut [EventKind], fact: &str, new: &Range<usize>) {
    let mut offset = 0;
    for event in events {
        let EventKind::Message { text, meta: Some(meta), .. } = event else { continue };
        let chars = |byte: usize| text[..byte.saturating_sub(offset).min(text.len())].chars().count();
        meta.facts.insert(fact.to_owned(), email::format_range(&(chars(new.start)..chars(new.end))));
        offset += text.len();
    }
}
