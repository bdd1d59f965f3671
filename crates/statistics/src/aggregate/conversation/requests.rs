//! Received and resolved conversations and first replies, on all channels. The session's definition of a
//! waiting customer decides what is a request and what answers it.

use holdfast_domain::session::SPAM_KEY;
use holdfast_domain::session::event::{Actor, Event};

use super::Tracker;
use super::ledger::Cell;
use crate::reports::Measure;

impl<'a> Tracker<'a> {
    pub(super) fn track_requests(&mut self, event: &Event, by: &'a Actor) {
        let sender = self.sender(by);
        let agent = sender.name.filter(|_| sender.is_human_staff());
        let author = Cell { queue: self.queue, agent, bot: None };
        self.requests.observe(&self.session, event, self.settings.service(), author);
    }

    /// The other party of a forward is not a customer.
    pub(super) fn is_forward(&self) -> bool {
        self.init.channel.as_ref().is_some_and(|origin| origin.forwarded_from.is_some())
    }

    /// Runs after the latest event, because an answer may still be lost and the conversation may be spam.
    /// `last` has its last queue, agent and bot.
    pub(super) fn count_requests(&mut self, last: Cell<'a>) {
        let history = &self.requests;
        let closed = self.closed.map(|(at, _)| at);
        self.ledger.at(self.started, Cell::default()).add(Measure::Classified, 1);
        if let Some(at) = closed {
            self.ledger.at(at, last).add(Measure::Classified, 1);
        }
        if self.is_forward() || self.session.data().contains_key(SPAM_KEY) {
            return;
        }
        if let Some(at) = history.received_at(&self.session) {
            let agent = self.inbox.assignee.or(last.agent);
            self.ledger.at(at, Cell { agent, ..last }).add(Measure::Received, 1);
        }
        if let Some((since, answer)) = history.first_request_at().zip(history.first_reply(&self.session)) {
            let vector = self.ledger.at(answer.at, answer.author);
            vector.add(Measure::FirstReplies, 1);
            self.settings
                .reply_time(answer.author.queue, since, answer.at)
                .add_to(vector, Measure::FirstReplyTime);
        }
        if let Some(at) = closed.filter(|_| history.is_answered()) {
            let agent = history.standing_answers().next_back().and_then(|answer| answer.author.agent);
            self.ledger.at(at, Cell { agent, ..last }).add(Measure::Resolved, 1);
        }
    }
}
