//! Reads the fold in `waiting`, and adds what depends on the configuration: the form's question, and whether a
//! program's answer needs confirmation.

use holdfast_base::types::Time;
use holdfast_config::center::{FieldKind, Service};

use super::bots::BotAnswer;
use crate::session::event::{Actor, CloseReason, CloseVerdict};
use crate::session::waiting::{AnswerTrust, Wait};
use crate::session::{DecisionContext, Deferral, Phase, Session};

/// Form fields that hold a question, whatever their kind. Genesys clients send `subject`.
const QUESTION_FIELDS: [&str; 3] = ["subject", "question", "message"];

impl Session {
    /// Since when the customer of an open chat has been waiting for an answer.
    #[must_use]
    pub fn waiting_since(&self, service: &Service) -> Option<Time> {
        let wait = self.wait(service, self.reply_trust(false)).filter(|_| self.phase == Phase::Online);
        wait.map(|wait| wait.since)
    }

    /// On email, in the inbox and after a promise, the customer relies on a person.
    pub(in crate::session) fn reply_trust(&self, is_promised: bool) -> AnswerTrust {
        if is_promised || self.inbox.current.is_some() || self.is_on_email() {
            AnswerTrust::None
        } else {
            AnswerTrust::All
        }
    }

    /// The wait without the form's question, which the verdict adds to the fold at the close.
    pub(in crate::session) fn wait_without_form(&self) -> Option<Wait> {
        self.waits.wait(self.reply_trust(false)).filter(|_| !self.follow_up.dialog.is_customer_removed)
    }

    pub(in crate::session) fn wait(&self, service: &Service, trust: AnswerTrust) -> Option<Wait> {
        let form = self
            .has_open_form_question(service, trust)
            .then_some(Wait { since: self.created_at, is_unanswered: true });
        let wait = self.waits.wait(trust).into_iter().chain(form).reduce(Wait::merged_with);
        wait.filter(|_| !self.follow_up.dialog.is_customer_removed)
    }

    /// Whether the customer has asked for something, and waits.
    pub(in crate::session) fn awaits_answer(&self, service: &Service) -> bool {
        self.waiting_since(service).is_some() && self.has_asked(service)
    }

    fn has_asked(&self, service: &Service) -> bool {
        // Staff who continue a thread with a promise refer to an earlier request.
        self.waits.has_request
            || self.predecessor().is_some() && self.waits.was_asked_to_wait()
            || self.has_form_question(service, |_| true)
    }

    /// Whether the customer relies on a person's later reply, so that a bot's answer needs their confirmation.
    pub(in crate::session) fn is_reply_promised(&self, rules: &DecisionContext<'_>) -> bool {
        let service = rules.service;
        let features = rules.features();
        // Outside opening hours the widget's form makes the promise, before the conversation exists.
        let is_closed = || {
            let hours = rules.center.hours_of(service).filter(|_| self.first_human_reply().is_none());
            !rules.is_service_open || hours.is_some_and(|hours| !hours.is_open(self.created_at))
        };
        if features.leave_message {
            // The wording of an external bot may have been misread as an answer.
            let bot = &self.follow_up.dialog.bot;
            let is_doubtful = bot.answer.is_some() && !self.has_searched_articles();
            let may_be_evaded = bot.requests.as_ref().is_some_and(|it| it.may_be_evaded(bot.answer));
            !rules.is_staffed
                || self.was_promised_reply()
                || is_doubtful && (may_be_evaded || self.may_email_customer())
                || is_closed()
        } else {
            service.asynchronous.enabled && self.channel().is_none() && is_closed()
        }
    }

    /// Whether the chat announced a later reply, and no person has sent one.
    fn was_promised_reply(&self) -> bool {
        self.first_human_reply().is_none()
            && self.deferral().is_some_and(|reason| reason != Deferral::CustomerAway)
    }

    /// Whether the customer waits for an answer. A left message is handed over only once, because a removed
    /// queue can lead back to the same question.
    pub(in crate::session) fn needs_handover(&self, service: &Service, is_promised: bool) -> bool {
        !(self.was_handed_over() && self.deferral().is_some())
            && self.unanswered_since(&Actor::System, CloseReason::Idle, service, is_promised).is_some()
    }

    /// The verdict if `by` closes the chat now. An undelivered answer is listed for that reason instead.
    pub(in crate::session) fn close_verdict(
        &self,
        by: &Actor,
        reason: CloseReason,
        rules: &DecisionContext<'_>,
    ) -> CloseVerdict {
        let since = self.unanswered_since(by, reason, rules.service, self.is_reply_promised(rules));
        since.map_or(CloseVerdict::AnsweredSoFar, CloseVerdict::UnansweredSince)
    }

    /// The start of the wait that a close would leave unanswered. `is_promised` is [`Self::is_reply_promised`].
    fn unanswered_since(
        &self,
        by: &Actor,
        reason: CloseReason,
        service: &Service,
        is_promised: bool,
    ) -> Option<Time> {
        let trust = match self.reply_trust(is_promised) {
            AnswerTrust::None if matches!(by, Actor::Integration(_)) => AnswerTrust::ApiKeys,
            trust @ (AnswerTrust::All | AnswerTrust::ApiKeys | AnswerTrust::None) => trust,
        };
        let wait = self.wait(service, trust).filter(|wait| wait.is_unanswered && self.has_asked(service));
        // After a promise, a choice or an address is a request to be contacted. A flow that closes has served it.
        let wants_contact = if self.was_promised_reply() {
            self.waits.has_request && self.channel().is_none() || self.may_email_customer()
        } else {
            is_promised && self.waits.has_request && reason != CloseReason::Flow && self.may_email_customer()
        };
        let is_ignored = wants_contact
            && !self.waits.has_answer(AnswerTrust::All)
            && !self.follow_up.dialog.is_customer_removed;
        wait.map(|wait| wait.since)
            .or(is_ignored.then(|| self.waits.customer_wrote_at.unwrap_or(self.created_at)))
    }

    fn has_open_form_question(&self, service: &Service, trust: AnswerTrust) -> bool {
        let bot = &self.follow_up.dialog.bot;
        // Reopening copies the form. If its question was still open, the wait is inherited instead.
        if self.waits.has_person_answer() || self.waits.forgotten_up_to.0 > 0 || self.is_reopened_silently() {
            false
        } else if !self.waits.has_answer(trust) || bot.answer == Some(BotAnswer::Missing) {
            self.has_form_question(service, |_| true)
        } else {
            // The built-in bot does not read the form.
            let requests = bot.requests.as_ref().filter(|_| self.has_searched_articles());
            requests.is_some_and(|requests| {
                self.has_form_question(service, |text| !requests.has_all_words_of(text))
            })
        }
    }

    pub(in crate::session) fn has_form_question(
        &self,
        service: &Service,
        is_open: impl Fn(&str) -> bool,
    ) -> bool {
        let long = service.fields.iter().filter(|field| field.kind == FieldKind::Multiline);
        let mut names = long.map(|field| field.name.as_str()).chain(QUESTION_FIELDS);
        let is_filled = |name| {
            self.data
                .get(&format!("customer.{name}"))
                .is_some_and(|value| !value.trim().is_empty() && is_open(value))
        };
        self.has_had_customer && !self.is_on_email() && names.any(is_filled)
    }
}
