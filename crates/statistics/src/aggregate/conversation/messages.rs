//! Volume and response times.

use holdfast_base::types::{Audience, Role, Time};
use holdfast_domain::session::event::{Actor, Event, EventKind, Notice};

use super::Tracker;
use super::ledger::Cell;
use super::parties::Sender;
use crate::reports::Measure;

/// Who is waiting for whose message.
#[derive(Default)]
pub(super) struct ReplyState {
    /// The customer's oldest message that nobody has answered.
    customer_unanswered_at: Option<Time>,
    /// The oldest agent message that the customer has not answered.
    agent_unanswered_at: Option<Time>,
    /// Since when an agent who is still in the chat has been waiting for the customer.
    agent_waits_since: Option<Time>,
    first_message_at: Option<Time>,
    /// Whether an agent has written since the customer's first message.
    has_answered_message: bool,
    /// Whether an agent has written since the first queue entry.
    pub has_answered_entry: bool,
    pub wrote_to_bot: bool,
}

impl ReplyState {
    /// Somebody other than an agent has dealt with the customer's messages.
    pub(super) const fn mark_answered(&mut self) {
        self.customer_unanswered_at = None;
    }
}

impl<'a> Tracker<'a> {
    pub(super) fn count_volume(&mut self, event: &Event, by: &'a Actor) {
        let (messages, characters) = if let EventKind::Message { text, .. } = &event.kind {
            (1, text.chars().count() as u64)
        } else {
            (0, 0)
        };
        let files = u64::from(matches!(event.kind, EventKind::Notice(Notice::File { .. })));
        let masked = u64::from(event.masked_count);
        if messages + files + masked == 0 {
            return;
        }
        let sender = self.sender(by);
        let mut cell = Cell { queue: self.queue, ..Cell::default() };
        let measures = match sender.role {
            Role::Customer => {
                self.facts.customer_characters += characters;
                [Measure::CustomerMessages, Measure::CustomerFiles, Measure::CustomerMaskedValues]
            }
            Role::Agent | Role::Supervisor => {
                self.facts.agent_characters += characters;
                cell.agent = sender.name;
                [Measure::AgentMessages, Measure::AgentFiles, Measure::AgentMaskedValues]
            }
            Role::Bot => {
                cell.bot = sender.name;
                [Measure::BotMessages, Measure::BotFiles, Measure::BotMaskedValues]
            }
            Role::Flow | Role::System => {
                [Measure::SystemMessages, Measure::SystemFiles, Measure::SystemMaskedValues]
            }
        };
        let vector = self.ledger.at(self.event_time, cell);
        for (measure, count) in measures.into_iter().zip([messages, files, masked]) {
            vector.add(measure, count);
        }
        if let Some(party) = self.parties.totals_of(&event.by) {
            party.messages += messages;
            party.characters += characters;
            party.files += files;
            party.masked_values += masked;
        }
        if let Some(engagement) = self.engagements.find_by_sender(sender) {
            engagement.record.messages += messages;
            engagement.record.files += files;
        }
    }

    /// Measures the responses between the customer and staff while the chat is open.
    pub(super) fn on_content(&mut self, event: &Event, by: &'a Actor) {
        if self.closed.is_some() || !is_content(&event.kind) {
            return;
        }
        let sender = self.sender(by);
        let reaches_customer = match event.audience {
            Audience::All => true,
            Audience::Only(party) => self.parties.is_customer(party),
            Audience::Staff | Audience::Supervisors | Audience::Nobody => false,
        };
        if sender.role == Role::Customer {
            self.on_customer_message();
        } else if reaches_customer && sender.is_visible_staff() {
            self.on_agent_message(sender);
        } else if reaches_customer && sender.role == Role::Bot {
            // On a channel, the customer's first message always precedes the bot.
            self.replies.wrote_to_bot |= self.replies.customer_unanswered_at.take().is_some();
        } else if event.kind.meta().is_some_and(|meta| meta.is_sent_externally) {
            self.replies.mark_answered();
        }
    }

    fn on_customer_message(&mut self) {
        self.end_agent_wait();
        let exchange = &mut self.replies;
        exchange.customer_unanswered_at.get_or_insert(self.event_time);
        exchange.first_message_at.get_or_insert(self.event_time);
        exchange.wrote_to_bot |= self.engagements.has_bot();
        self.facts.customer_reply_time +=
            exchange.agent_unanswered_at.take().map_or(0, |since| self.event_time.since(since));
    }

    pub(super) fn end_agent_wait(&mut self) {
        if let Some(since) = self.replies.agent_waits_since.take() {
            self.facts.agent_wait_time += self.event_time.since(since);
        }
    }

    fn on_agent_message(&mut self, sender: Sender<'a>) {
        let now = self.event_time;
        let exchange = &mut self.replies;
        let (settings, queue) = (&self.settings, self.queue);
        let vector = self.ledger.at(now, Cell { queue: self.queue, agent: sender.name, bot: None });
        let mut count = |(responses, time), since| {
            let elapsed = settings.reply_time(queue, since, now);
            vector.add(responses, 1);
            elapsed.add_to(vector, time);
            elapsed
        };
        exchange.agent_unanswered_at.get_or_insert(now);
        exchange.agent_waits_since.get_or_insert(now);
        self.facts.until_first_reply.get_or_insert(now.since(self.started));
        if let Some(since) = self.waits.first_started_at().filter(|_| !exchange.has_answered_entry) {
            exchange.has_answered_entry = true;
            count((Measure::FirstResponses, Measure::FirstResponseTime), since);
        }
        if let Some(since) = exchange.first_message_at.filter(|_| !exchange.has_answered_message) {
            exchange.has_answered_message = true;
            count((Measure::MessageFirstResponses, Measure::MessageFirstResponseTime), since);
        }
        let unanswered = exchange.customer_unanswered_at.take();
        self.facts.customer_wait_time += unanswered.map_or(0, |since| now.since(since));
        if self.session.inbox().is_some() {
            self.inbox.agent = sender.name;
            return;
        }
        let Some(engagement) = self.engagements.find_by_sender(sender) else { return };
        let record = &mut engagement.record;
        if std::mem::take(&mut engagement.owes_first_response) {
            let elapsed =
                count((Measure::AgentFirstResponses, Measure::AgentFirstResponseTime), record.started);
            record.first_response_time = Some(elapsed.clock_ms);
        }
        if let Some(since) = unanswered {
            let elapsed = count((Measure::Responses, Measure::ResponseTime), since.max(record.started));
            elapsed.add_to(vector, Measure::LongestResponse);
            record.responses += 1;
            record.response_time += elapsed.clock_ms;
        }
    }
}

/// Whether the event is a message, a link or a file. A channel's file counts when it is announced.
fn is_content(kind: &EventKind) -> bool {
    if matches!(kind, EventKind::Notice(Notice::File { .. })) {
        return kind.meta().is_none_or(|meta| meta.attachment_seq.is_none());
    }
    matches!(
        kind,
        EventKind::Message { .. } | EventKind::Notice(Notice::Url(_)) | EventKind::AttachmentPending(_)
    )
}
