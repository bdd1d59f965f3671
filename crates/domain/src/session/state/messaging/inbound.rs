//! The state of what the channel has reported, and the rules that say which conversation of a thread takes an
//! event. They need no configuration, so they also apply to an archived conversation.

use holdfast_base::codec::Row;
use holdfast_base::types::{PartyId, Seq, SessionId, Time};

use crate::session::event::{ChannelEvent, ChannelEventKind, Redirect, Reopened};
use crate::session::{Phase, Rejection, Session};

pub(crate) const DEFAULT_NICK: &str = "Customer";
/// Milliseconds by which the provider's clock may be ahead of ours.
const CLOCK_SKEW_MS: u64 = 5 * 60_000;
/// Milliseconds for which a provider that states no time is assumed to redeliver.
const UNTIMED_REDELIVERY_WINDOW_MS: u64 = 3_600_000;
/// Milliseconds after a message for which its receipt is expected: the providers' 72 hours, and a margin for
/// their retries.
const RECEIPT_WINDOW_MS: u64 = 7 * 24 * 3_600_000;
/// The most recent messages with an unknown outcome that an echo is compared with.
const UNCONFIRMED_MESSAGES_MAX: usize = 16;

#[derive(Clone, Debug, Default, PartialEq, Eq, Row)]
pub(crate) struct InboundState {
    #[store(1)]
    pub(crate) channel_party: Option<PartyId>,
    #[store(2)]
    pub(crate) is_superseded: bool,
    /// Whether typed text can still answer the latest question.
    #[store(3)]
    pub(crate) is_question_open: bool,
    #[store(4, default)]
    pub(crate) consent_changed_at: Time,
}

impl Session {
    /// The customer who writes on the channel. No client may act or read as this party.
    #[must_use]
    pub const fn channel_party(&self) -> Option<PartyId> {
        self.messaging.inbound.channel_party
    }

    /// Whether the name in the customer's profile would be used.
    #[must_use]
    pub fn needs_channel_nick(&self) -> bool {
        let here = self.channel_party().and_then(|party| self.present_party(party));
        self.phase == Phase::NotCreated || here.is_some_and(|here| here.party.nick == DEFAULT_NICK)
    }

    /// Whether the chat is open and the channel's customer is in it.
    pub(crate) fn is_open_on_channel(&self) -> bool {
        self.phase == Phase::Online
            && self.channel_party().is_some_and(|party| self.present_party(party).is_some())
    }

    /// Whether it will never accept a message again, so that a later conversation may exist.
    pub(crate) fn is_final_on_channel(&self) -> bool {
        self.messaging.inbound.is_superseded || self.phase == Phase::Stopped
    }

    /// The messages that an echo without a known id may repeat: those with a request whose outcome is unknown.
    #[must_use]
    pub fn echo_candidates(&self, event: &ChannelEvent) -> Vec<Seq> {
        let (ChannelEventKind::Echo { correlation: None, .. }, Some(outbox)) =
            (&event.kind, &self.messaging.delivery.outbox)
        else {
            return Vec::new();
        };
        let may_be_echoed = |until: Time| {
            !self.is_on_email() && event.provider_sent_at.is_none_or(|at| at <= until.plus(CLOCK_SKEW_MS))
        };
        let unconfirmed =
            outbox.tracked.iter().rev().filter(|it| it.latest_accepted_at.is_some_and(may_be_echoed));
        unconfirmed.map(|tracked| tracked.message_seq).take(UNCONFIRMED_MESSAGES_MAX).collect()
    }

    /// Checks that an event whose id this conversation does not know belongs here. `answers_survey` says that it
    /// fits the question which a closed conversation is asking.
    ///
    /// # Errors
    /// Where the node must turn instead.
    pub fn check_channel_event(
        &self,
        event: &ChannelEvent,
        answers_survey: bool,
        now: Time,
    ) -> Result<(), Rejection> {
        if self.phase == Phase::NotCreated && event.init.is_some() && event.kind.starts_session() {
            return Ok(());
        }
        if let Some(result) = self.check_email_event(event) {
            return result;
        }
        if self.channel().is_none_or(|channel| channel.name != event.channel) {
            return Err(Rejection::NoSession);
        }
        match self.redirect(event, answers_survey, now) {
            Some(redirect) => Err(Rejection::Redirect(Box::new(redirect))),
            None if self.phase == Phase::Stopped && !event.kind.may_follow_stop() => Err(Rejection::Stopped),
            None => Ok(()),
        }
    }

    fn redirect(&self, event: &ChannelEvent, answers_survey: bool, now: Time) -> Option<Redirect> {
        let is_last = !self.is_final_on_channel();
        let not_found = |previous| Redirect::NotFound { previous, is_last };
        let is_found = match &event.kind {
            ChannelEventKind::Message(_)
            | ChannelEventKind::Choice { .. }
            | ChannelEventKind::Echo { correlation: None, .. } => {
                let unchecked = self.predecessor_to_check(event, now).filter(|_| !event.is_thread_searched);
                return unchecked
                    .map(Redirect::CheckPrevious)
                    .or_else(|| self.merged_redirect())
                    .or_else(|| self.closed_redirect().filter(|_| !answers_survey));
            }
            ChannelEventKind::CheckOpen => return self.closed_redirect(),
            ChannelEventKind::FindDuplicate => return Some(not_found(self.predecessor_to_check(event, now))),
            ChannelEventKind::Echo { correlation: Some(_), .. } | ChannelEventKind::Supersede => true,
            ChannelEventKind::Reaction { .. }
            | ChannelEventKind::Edit { .. }
            | ChannelEventKind::Unsend { .. } => event.referenced_message.is_some(),
            ChannelEventKind::Receipt(receipt) => {
                receipt.correlation.is_some() || receipt.watermark.is_some() && is_last
            }
            ChannelEventKind::Typing { .. } | ChannelEventKind::Consent => is_last,
        };
        let is_receipt = matches!(event.kind, ChannelEventKind::Receipt(_));
        let previous =
            self.predecessor().filter(|_| !is_receipt || now < self.created_at.plus(RECEIPT_WINDOW_MS));
        (!is_found).then(|| not_found(previous))
    }

    fn continuation(&self) -> Reopened {
        self.head().continuation(&self.data)
    }

    fn merged_redirect(&self) -> Option<Redirect> {
        let into = self.merged_into()?;
        Some(Redirect::Merged { into, reopened: self.continuation(), history: self.send_history() })
    }

    fn closed_redirect(&self) -> Option<Redirect> {
        if self.is_final_on_channel() {
            let reopened = self.continuation();
            return Some(Redirect::UseSuccessor { reopened, history: self.send_history() });
        }
        (!self.is_open_on_channel()).then_some(Redirect::Closed)
    }

    /// The previous conversation of its thread.
    pub fn predecessor(&self) -> Option<SessionId> {
        Some(self.init.as_ref()?.reopened.as_ref()?.predecessor)
    }

    /// The predecessor, if the event may have been delivered for the first time before this conversation began.
    fn predecessor_to_check(&self, event: &ChannelEvent, now: Time) -> Option<SessionId> {
        let is_older = match event.provider_sent_at {
            Some(sent_at) => self.created_at.plus(CLOCK_SKEW_MS) > sent_at.min(now),
            None => self.created_at.plus(UNTIMED_REDELIVERY_WINDOW_MS) > now,
        };
        self.predecessor().filter(|_| is_older)
    }
}
