//! Whether the customer of an open chat still expects to hear from staff.

use holdfast_config::center::{FieldKind, Service};

use super::Author;
use super::bots::BotAnswer;
use super::wording::Wording;
use crate::session::event::{Actor, CloseWhy, FOLLOW_UP_LEVEL, Verdict};
use crate::session::{DecisionContext, Deferral, Session};

/// Form fields that hold a question, whatever their kind. Genesys clients send `subject`.
const QUESTION_FIELDS: [&str; 3] = ["subject", "question", "message"];

impl Session {
    /// Whether the customer relies on a person's later reply, so that a bot's answer needs their confirmation.
    pub(in crate::session) fn is_reply_promised(&self, rules: &DecisionContext<'_>) -> bool {
        let (service, features) = (rules.service, rules.features());
        // Outside opening hours the widget's form makes the promise, before the conversation exists.
        let is_closed = || {
            let hours = rules.center.hours_of(service).filter(|_| self.first_reply().is_none());
            !rules.open || hours.is_some_and(|hours| !hours.is_open(self.born_at))
        };
        if features.leave_message {
            // The wording of an external bot may have been misread as an answer.
            let bot = &self.follow_up.exchange.bot;
            let is_doubtful = bot.answer.is_some() && !self.has_lookup();
            let may_be_evaded = bot.requests.as_ref().is_some_and(|it| it.may_be_evaded(bot.answer));
            !rules.staffed
                || self.was_told_to_wait()
                || is_doubtful && (may_be_evaded || self.may_email_customer())
                || is_closed()
        } else {
            service.asynchronous.enabled
                && self.channel().is_none()
                && (features.with_flow || service.flow.is_none())
                && rules.has_level(FOLLOW_UP_LEVEL)
                && is_closed()
        }
    }

    /// Whether the chat announced a later reply, and no person has sent one.
    fn was_told_to_wait(&self) -> bool {
        self.first_reply().is_none() && self.deferral().is_some_and(|why| why != Deferral::Reply)
    }

    /// Whether the customer waits for an answer. A left message is handed over only once, because a removed
    /// queue can lead back to the same question.
    pub(in crate::session) fn needs_handover(&self, service: &Service, is_promised: bool) -> bool {
        !(self.was_handed_over() && self.deferral().is_some())
            && self.verdict(&Actor::System, CloseWhy::Idle, service, is_promised) == Verdict::Unanswered
    }

    /// The verdict if `by` closes the chat now. `is_promised` is [`Self::is_reply_promised`].
    pub(in crate::session) fn verdict(
        &self,
        by: &Actor,
        why: CloseWhy,
        service: &Service,
        is_promised: bool,
    ) -> Verdict {
        let exchange = &self.follow_up.exchange;
        // A person who closes the chat in front of the customer ends their wait.
        let ends_hold = || self.closer(by, why) == Author::Person && self.has_customer();
        let is_on_hold = exchange.owes_reply || exchange.is_on_hold && !ends_hold();
        let has_form = self.has_form_question(service, |_| true);
        let is_bot_insufficient = match exchange.bot.answer {
            Some(BotAnswer::Missing) => is_promised || has_form || !exchange.has_only_greeted,
            Some(BotAnswer::Given) => is_promised,
            Some(BotAnswer::Confirmed) | None => false,
        };
        // After a promise, a choice or an address is a request to be contacted. A flow that closes has served it.
        let wants_contact = if self.was_told_to_wait() {
            exchange.has_asked || self.may_email_customer()
        } else {
            is_promised && exchange.has_asked && why != CloseWhy::Flow && self.may_email_customer()
        };
        let is_unanswered = exchange.pending >= Some(Wording::Statement)
            || self.has_earlier_request(service, is_promised)
            || (has_form || wants_contact) && !exchange.has_reply
            || (has_form || exchange.has_asked)
                && (exchange.awaits_agent || is_on_hold || is_bot_insufficient);
        if is_unanswered && !exchange.is_removed { Verdict::Unanswered } else { Verdict::Answered }
    }

    /// Whether a request is open that the bot's latest answer, even if confirmed, does not cover.
    fn has_earlier_request(&self, service: &Service, is_promised: bool) -> bool {
        let (bot, is_built_in) = (&self.follow_up.exchange.bot, self.has_lookup());
        let Some(requests) = bot.requests.as_ref().filter(|_| bot.answer.is_some()) else { return false };
        // The built-in bot does not read the form.
        let is_form_unread = is_built_in && self.first_reply().is_none();
        requests.has_missed(is_built_in)
            || is_promised && requests.has_unconfirmed()
            || is_form_unread && self.has_form_question(service, |text| !requests.includes(text))
    }

    fn closer(&self, by: &Actor, why: CloseWhy) -> Author {
        match why {
            CloseWhy::Asked => self.author(by),
            CloseWhy::AfterLeave => {
                self.past.back().map_or(Author::Automatic, |left| self.author(&Actor::Party(left.id)))
            }
            CloseWhy::Empty | CloseWhy::LongestWait | CloseWhy::Idle | CloseWhy::Flow => Author::Automatic,
        }
    }

    fn has_form_question(&self, service: &Service, is_open: impl Fn(&str) -> bool) -> bool {
        let long = service.fields.iter().filter(|field| field.kind == FieldKind::Long);
        let mut names = long.map(|field| field.name.as_str()).chain(QUESTION_FIELDS);
        let is_filled = |name| {
            self.data
                .get(&format!("customer.{name}"))
                .is_some_and(|value| !value.trim().is_empty() && is_open(value))
        };
        self.customer_seen && !self.is_on_email() && names.any(is_filled)
    }
}
