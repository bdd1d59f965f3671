//! How questions and replies change who has the last word.

use holdfast_base::types::Seq;
use holdfast_config::center::flow::steps::ANSWERED_RESULT;

use super::bots::BotAnswer;
use super::wording::Wording;
use super::{DialogState, HANDED_OVER_RESULT, UNANSWERED_RESULTS};
use crate::session::event::{AttachmentFailure, Event, EventKind};

impl DialogState {
    pub(super) fn on_customer_message(&mut self, seq: Seq, wording: Wording) {
        self.has_single_pending = self.pending_wording.is_none();
        self.pending_wording = self.pending_wording.max(Some(wording));
        self.has_asked |= wording > Wording::Goodbye;
        (self.last_customer_seq, self.replies_since_customer) = (seq, 0);
    }

    pub(super) fn on_reply(&mut self, is_from_agent: bool) {
        (self.pending_wording, self.has_reply) = (None, true);
        self.replies_since_customer = self.replies_since_customer.saturating_add(1);
        self.has_agent_reply |= is_from_agent;
        self.awaits_agent &= !is_from_agent;
        self.unanswered_file = self.unanswered_file.filter(|_| !is_from_agent);
    }

    pub(super) fn expects_answer(&self) -> bool {
        self.pending_wording >= Some(Wording::Statement)
            || self.is_on_hold
            || self.awaits_agent
            || self.lacks_bot_answer()
    }

    pub(super) fn lacks_bot_answer(&self) -> bool {
        self.has_asked && self.bot.answer == Some(BotAnswer::Missing) || self.bot.has_missed_request(false)
    }

    /// Whether the event reports that a customer's file could not be downloaded. No bot can have answered it.
    pub(super) fn is_file_download_failure(&self, event: &Event) -> bool {
        matches!(&event.kind, EventKind::AttachmentFailed(failed)
            if failed.reason == AttachmentFailure::Unavailable && Some(failed.attachment_seq) <= self.unanswered_file)
    }

    /// A choice is no question, and neither is a typed answer after a reply, as in a survey. Any other typed
    /// answer may be one. Returns whether the latest message only answered the flow.
    pub(super) fn end_question(&mut self, result: &str) -> bool {
        let is_consumed = match result {
            ANSWERED_RESULT => self.has_reply && self.pending_wording < Some(Wording::Question),
            choice => !UNANSWERED_RESULTS.contains(&choice),
        };
        if let Some(requests) = self.bot.requests.as_mut().filter(|_| !UNANSWERED_RESULTS.contains(&result)) {
            requests.discard_if_flow_answer(result != ANSWERED_RESULT);
        }
        self.pending_wording.take_if(|_| is_consumed && self.has_single_pending);
        self.is_handed_over |= result == HANDED_OVER_RESULT;
        is_consumed
    }
}
