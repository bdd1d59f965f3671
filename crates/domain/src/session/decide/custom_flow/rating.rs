//! A customer's answers after the chat, and the rating that an email asks for. The built-in survey runs as on
//! any channel, but does not send the texts that the email or the rating page shows instead.

use holdfast_base::types::{Audience, MessageId, PartyId, Seq, Time};
use holdfast_config::center::Center;
use holdfast_config::center::flow::survey;

use crate::session::decide::DecisionBuilder;
use crate::session::email::{
    ANSWERED_EMAIL_FACT, RATING_BEFORE_COMMENT_ID, RATING_CHECK_ID, RATING_COMMENT_ID, RATING_IDS,
    STARTED_BY_KEY,
};
use crate::session::event::{Actor, ChannelEvent, CloseReason, EventKind};
use crate::session::input::{Act, ActRequest};
use crate::session::sanitize::validate;
use crate::session::{DecisionContext, Rejection, Session};

impl Session {
    /// After the close, the customer may only answer the flow's question, or say goodbye.
    pub(in crate::session::decide) fn answer_after_chat<'a>(
        &'a self,
        request: &ActRequest,
        rules: &'a DecisionContext<'a>,
        now: Time,
    ) -> Result<Option<DecisionBuilder<'a>>, Rejection> {
        let (Actor::Party(party), Act::Send { text, rich, audience: Audience::All, reply_to }) =
            (&request.by, &request.act)
        else {
            return Ok(None);
        };
        if RATING_IDS.contains(&request.id.0.as_str()) {
            return self.answer_by_link(*party, &request.id, text.as_str(), rules, now).map(Some);
        }
        let answers = self.may_answer_survey(*party, rules) && self.can_be_answer(request, rules);
        let is_goodbye = rich.is_none() && self.is_expected_goodbye(*party, text, rules);
        if !answers && !is_goodbye {
            return Ok(None);
        }
        validate::check_text("text", text)?;
        let rich = rich.as_ref().map(|rich| self.checked_rich(rich)).transpose()?;
        let mut builder = DecisionBuilder::new(self, rules, now);
        let message = EventKind::Message { text: text.clone(), rich, meta: self.quote_meta(*reply_to)? };
        builder.push(request.by.clone(), Audience::All, message);
        builder.on_answer(text);
        Ok(Some(builder))
    }

    /// Decides the score or the comment from a rating page. Each answers only its own question.
    fn answer_by_link<'a>(
        &'a self,
        party: PartyId,
        id: &MessageId,
        text: &str,
        rules: &'a DecisionContext<'a>,
        now: Time,
    ) -> Result<DecisionBuilder<'a>, Rejection> {
        let step = if id.0 == RATING_COMMENT_ID { survey::COMMENT_STEP } else { survey::STARS_STEP };
        if !self.may_answer_survey(party, rules) || !self.is_at_step(step) {
            return Err(Rejection::Closed);
        }
        let mut builder = DecisionBuilder::new(self, rules, now);
        if id.0 == RATING_CHECK_ID {
            return Ok(builder);
        }
        validate::check_text("text", text)?;
        if step == survey::STARS_STEP && !self.is_valid_answer(text, rules) {
            return Err(Rejection::Malformed { field: "score", requirement: "must be from 1 to 5" });
        }
        builder.push(Actor::Party(party), Audience::All, EventKind::message(text));
        builder.drafts[0].request_id = Some(id.clone());
        builder.on_answer(text);
        builder.settle();
        // Otherwise the customer's next email would be taken for a comment.
        if id.0 != RATING_BEFORE_COMMENT_ID && builder.state.is_at_step(survey::COMMENT_STEP) {
            builder.end_step("timeout");
        }
        Ok(builder)
    }

    /// Whether the customer of an email sends this from a rating page. It is their only request, and can only
    /// answer the survey.
    pub fn is_from_rating_page(&self, request: &ActRequest) -> bool {
        RATING_IDS.contains(&request.id.0.as_str())
            && matches!(request.act, Act::Send { audience: Audience::All, .. })
            && self.is_on_email()
            && self.channel_party().is_some_and(|party| request.by == Actor::Party(party))
    }

    /// Whether a number in this message can be the score. In an email, it must answer the survey's own email:
    /// a reply may have asked for a number too.
    pub(in crate::session::decide) fn may_be_rating(&self, event: &ChannelEvent, center: &Center) -> bool {
        let custom = self.flow.as_ref().and_then(|at| at.custom_step.as_ref());
        let Some(step) = custom.filter(|custom| custom.flow == survey::FLOW_NAME) else { return true };
        if !self.is_on_email() || !self.is_at_step(survey::STARS_STEP) {
            return true;
        }
        let question = self.question().map(|question| question.seq).filter(|seq| *seq > step.entered_seq);
        question.is_some_and(|question| {
            match event.facts.get(ANSWERED_EMAIL_FACT).filter(|it| !it.is_empty()) {
                Some(cited) => self.is_cited(question, cited, center),
                None => self.may_arrive(question),
            }
        })
    }

    fn is_at_step(&self, step: &str) -> bool {
        self.flow.as_ref().is_some_and(|at| at.is_in_step && at.step == step)
    }

    /// Whether one of these messages is the survey's open question for the rating.
    pub fn asks_rating_in(&self, messages: &[Seq]) -> bool {
        self.is_at_step(survey::STARS_STEP) && self.question().is_some_and(|it| messages.contains(&it.seq))
    }

    /// Whether the email with these messages asks for the rating in place of that question.
    pub fn adds_rating_to(&self, messages: &[Seq]) -> bool {
        let last =
            || Some(self.channel_target().filter(|_| self.is_at_step(survey::STARS_STEP))?.pending_seq);
        self.completing_reply().or_else(last).is_some_and(|seq| messages.contains(&seq))
            && !self.asks_rating_in(messages)
    }

    fn completing_reply(&self) -> Option<Seq> {
        self.corrections.as_ref()?.completion.as_ref()?.plan.rating_message
    }

    /// Whether staff wrote the first email, so that the recipient has asked for nothing.
    pub(super) fn is_unsolicited_email(&self) -> bool {
        self.is_started_by_staff() && self.is_on_email()
    }

    pub(in crate::session::decide) fn is_started_by_staff(&self) -> bool {
        let is_by_staff = self.init.as_ref().is_some_and(|init| matches!(init.creator, Actor::Staff(_)));
        is_by_staff || self.data.contains_key(STARTED_BY_KEY)
    }
}

impl DecisionBuilder<'_> {
    /// The last message of a person's email that no owner can have sent yet, and that only the customer gets.
    fn reply_to_carry_rating(&self) -> Option<Seq> {
        let state = &self.state;
        // Without links the customer types the score, which could also answer the reply.
        let has_links = state.is_on_email() && self.rules.center.public_url().is_some();
        if !has_links || state.automatic_email_pause_ms(self.now).is_some() {
            return None;
        }
        let outbox = state.messaging.delivery.outbox.as_deref()?;
        let joined = state.joined_messages(self.rules.center).map_or(0, |further| further.len());
        let started = if outbox.head_progress.is_email_started { 1 + joined } else { 0 };
        let last = outbox.queue.back().filter(|_| outbox.queue.len() > started)?;
        (last.author_hash.is_some() && last.cc_hash.is_none() && last.send_position == last.message_seq)
            .then_some(last.message_seq)
    }

    /// That message, if closing the conversation now would start the survey.
    pub(in crate::session::decide) fn reply_before_survey(&self, by: Actor) -> Option<Seq> {
        let reply = self.reply_to_carry_rating()?;
        let mut closed = DecisionBuilder::new(&self.state, self.rules, self.now);
        closed.push(by, Audience::All, EventKind::Closed { reason: CloseReason::Requested, verdict: None });
        closed.settle();
        closed.state.is_at_step(survey::STARS_STEP).then_some(reply)
    }

    /// Whether the flow is in the survey, and the customer gets its text in a reply or on the rating page.
    pub(in crate::session::decide) fn is_survey_shown_elsewhere(&self) -> bool {
        let Some(at) = self.state.flow.as_ref().filter(|at| survey::step_text(&at.step).is_some()) else {
            return false;
        };
        if at.step == survey::STARS_STEP {
            return self.state.completing_reply().or_else(|| self.reply_to_carry_rating()).is_some();
        }
        let id = self.drafts.first().and_then(|draft| draft.request_id.as_ref());
        id.is_some_and(|id| RATING_IDS.contains(&id.0.as_str()))
    }
}
