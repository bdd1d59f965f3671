//! How questions and replies change who has the last word.

use holdfast_base::types::Seq;
use holdfast_config::center::flow::steps::ANSWERED;

use super::bots::BotAnswer;
use super::wording::Wording;
use super::{Exchange, HANDED_OVER, UNANSWERED_RESULTS};
use crate::session::event::{AttachmentFailure, Event, EventKind};

impl Exchange {
    pub(super) fn ask(&mut self, seq: Seq, wording: Wording) {
        self.is_single = self.pending.is_none();
        self.pending = self.pending.max(Some(wording));
        self.has_asked |= wording > Wording::Goodbye;
        (self.written, self.replies) = (seq, 0);
    }

    pub(super) fn reply(&mut self, is_agents: bool) {
        (self.pending, self.has_reply) = (None, true);
        self.replies = self.replies.saturating_add(1);
        self.has_agent_reply |= is_agents;
        self.awaits_agent &= !is_agents;
        self.file = self.file.filter(|_| !is_agents);
    }

    pub(super) fn expects_answer(&self) -> bool {
        self.pending >= Some(Wording::Statement)
            || self.is_on_hold
            || self.awaits_agent
            || self.lacks_bot_answer()
    }

    pub(super) fn lacks_bot_answer(&self) -> bool {
        self.has_asked && self.bot.answer == Some(BotAnswer::Missing) || self.bot.has_missed_request(false)
    }

    /// Whether the event reports that a customer's file could not be downloaded. No bot can have answered it.
    pub(super) fn loses_file(&self, event: &Event) -> bool {
        matches!(&event.what, EventKind::AttachmentFailed(failed)
            if failed.why == AttachmentFailure::Unavailable && Some(failed.attachment) <= self.file)
    }

    /// A choice is no question, and neither is a typed answer after a reply, as in a survey. Any other typed
    /// answer may be one. Returns whether the latest message only answered the flow.
    pub(super) fn end_question(&mut self, result: &str) -> bool {
        let is_consumed = match result {
            ANSWERED => self.has_reply && self.pending < Some(Wording::Question),
            choice => !UNANSWERED_RESULTS.contains(&choice),
        };
        if let Some(requests) = self.bot.requests.as_mut().filter(|_| !UNANSWERED_RESULTS.contains(&result)) {
            requests.consume(result != ANSWERED);
        }
        self.pending.take_if(|_| is_consumed && self.is_single);
        self.is_handed_over |= result == HANDED_OVER;
        is_consumed
    }
}
