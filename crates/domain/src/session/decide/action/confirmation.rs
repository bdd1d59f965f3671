//! Asks the customer to confirm an action, and reads the answer. No bot takes part in either.

use holdfast_base::types::{Audience, PartyId, Seq, Time};
use holdfast_config::center::{Center, ServiceText};
use holdfast_text::matching::{Match, match_choice};

use crate::session::content::{Answer, Content, Question, RichPart};
use crate::session::decide::DecisionBuilder;
use crate::session::event::{
    ActionEnd, ActionOutcome, ActionStep, Actor, ChannelEvent, ChannelEventKind, EventKind, Notice,
};
use crate::session::input::ActRequest;
use crate::session::{ActionStage, Decision, DecisionContext, Draft, OpenAction, Presence, Session, email};

const CONFIRM_CHOICE_ID: &str = "confirm";
const DECLINE_CHOICE_ID: &str = "decline";
/// Milliseconds by which a provider's time of a message may be too early.
const SENT_AT_TOLERANCE_MS: u64 = 2_000;

#[derive(Clone, Copy)]
pub(in crate::session::decide) enum ConfirmationReply {
    Yes,
    /// A yes from a client that may not have got the question.
    UnverifiedYes,
    No,
    Other,
}

impl ConfirmationReply {
    fn from_answer(answer: &Answer) -> Self {
        match answer.picked_ids.as_slice() {
            [id] if id == CONFIRM_CHOICE_ID => Self::Yes,
            [id] if id == DECLINE_CHOICE_ID => Self::No,
            _ => Self::Other,
        }
    }
}

/// Matching ignores punctuation, but "yes?" is no consent.
fn is_question(text: &str) -> bool {
    text.contains(['?', '？', '؟'])
}

impl OpenAction {
    /// Follows the yes of a repeated question. Only a customer who has seen that question knows it.
    fn confirmation_code(&self) -> String {
        format!(" {}", 100 + self.proposal_seq.0)
    }
}

impl Session {
    /// The question of the open confirmation, while the customer can answer it.
    pub(super) fn confirmation_question(&self) -> Option<&Question> {
        let open = self.open_action().filter(|open| open.stage == ActionStage::Confirmation)?;
        let (_, asked) = open
            .confirmation_message
            .filter(|_| self.is_bot_awaiting_action() && self.paused_parking().is_none())?;
        self.question().filter(|question| question.seq == asked && self.may_arrive(asked))
    }

    pub(in crate::session::decide) fn may_arrive(&self, message: Seq) -> bool {
        self.channel().is_none()
            || self.is_message_queued(message)
            || self.accepted_send_position(message).is_some()
    }

    /// Whether `cited`, which a received email answers, is the email with this message.
    pub(in crate::session::decide) fn is_cited(&self, message: Seq, cited: &str, center: &Center) -> bool {
        // A reply can overtake the record that its email was sent.
        let is_joined = || self.joined_messages(center).is_some_and(|joined| joined.contains(&message));
        let sending = self.next_send().filter(|next| next.message_seq == message || is_joined());
        let position = self.accepted_send_position(message).or(sending.map(|next| next.send_position));
        position.is_some_and(|position| cited == format!("{} {}", self.id, position.0))
    }

    /// The position of the request in which the provider accepted a message, unless that has failed since.
    fn accepted_send_position(&self, message: Seq) -> Option<Seq> {
        let tracked = self.messaging.delivery.outbox.as_ref()?.find(message)?;
        tracked.follows_watermarks().then(|| tracked.joined_to.unwrap_or(tracked.send_position))
    }

    /// Whether a typed message can be the answer to this question. One that cites a message answers only that.
    fn may_answer_question(&self, event: &ChannelEvent, question: Seq, center: &Center) -> bool {
        if let Some(cited) = event.facts.get(email::ANSWERED_EMAIL_FACT) {
            return self.is_cited(question, cited, center);
        }
        if event.kind.referenced_id().is_some() {
            return event.referenced_message.is_some_and(|quoted| quoted.seq == question);
        }
        let follows =
            |asked| event.provider_sent_at.is_none_or(|sent| sent.plus(SENT_AT_TOLERANCE_MS) >= asked);
        self.accepted_send_position(question).is_some() && self.last_asked_at().is_some_and(follows)
    }

    /// When the question was asked, if typed text can only refer to it.
    fn last_asked_at(&self) -> Option<Time> {
        Some(self.open_action().filter(|open| !open.is_interrupted)?.confirmation_message?.0)
    }

    /// Reads the request of a web customer. `None` if it has no effect, like a button of an earlier question.
    pub(in crate::session::decide) fn parse_confirmation_reply(
        &self,
        request: &ActRequest,
        decision: &Decision,
        presence: &Presence,
    ) -> Option<ConfirmationReply> {
        let question = self.confirmation_question()?;
        let Draft { by, kind, .. } = decision.drafts.first().filter(|it| it.audience == Audience::All)?;
        if !self.is_customer_request(by, kind) {
            return None;
        }
        let EventKind::Message { text, rich, .. } = kind else {
            return matches!(kind, EventKind::Notice(Notice::File { .. } | Notice::Url(_)))
                .then_some(ConfirmationReply::Other);
        };
        let reply = if let Some(answer) = rich.as_deref().and_then(RichPart::answer) {
            (answer.question_seq == question.seq).then(|| ConfirmationReply::from_answer(answer))?
        } else {
            let mut titles: Vec<&str> = question.choices.iter().map(|(_, title)| title.as_str()).collect();
            let without_code = titles.first()?.strip_suffix(&self.open_action()?.confirmation_code());
            titles.extend(without_code);
            let is_early = request.known_seq.is_some_and(|after| after < question.seq);
            let is_delivered = request.known_seq.is_some()
                || self.first_customer().is_some_and(|party| presence.was_sent(party, question.seq));
            match match_choice(text, &titles) {
                _ if is_early || self.last_asked_at().is_none() || is_question(text) => {
                    ConfirmationReply::Other
                }
                Match::One(1) => ConfirmationReply::No,
                Match::One(0) if without_code.is_some() => ConfirmationReply::Yes,
                Match::One(_) if is_delivered => ConfirmationReply::Yes,
                Match::One(_) => ConfirmationReply::UnverifiedYes,
                Match::Ambiguous | Match::None => ConfirmationReply::Other,
            }
        };
        // An invited guest cannot agree for the customer.
        Some(if self.first_customer().map(Actor::Party).as_ref() == Some(by) {
            reply
        } else {
            ConfirmationReply::Other
        })
    }

    /// Reads a message on a channel. `answer` is its interpretation as an answer to the latest question.
    pub(in crate::session::decide) fn parse_channel_confirmation(
        &self,
        event: &ChannelEvent,
        answer: Option<&Answer>,
        center: &Center,
    ) -> Option<ConfirmationReply> {
        let question = self.confirmation_question()?.seq;
        if matches!(event.kind, ChannelEventKind::Choice { .. }) {
            return answer.map(ConfirmationReply::from_answer);
        }
        let counts = self.last_asked_at().is_some() && self.may_answer_question(event, question, center);
        Some(answer.filter(|_| counts).map_or(ConfirmationReply::Other, ConfirmationReply::from_answer))
    }

    pub(in crate::session::decide) fn with_confirmation_reply(
        &self,
        decision: Decision,
        reply: ConfirmationReply,
        rules: &DecisionContext<'_>,
        now: Time,
    ) -> Decision {
        let mut builder = DecisionBuilder::new(self, rules, now);
        for Draft { by, audience, kind, .. } in decision.drafts {
            builder.push(by, audience, kind);
        }
        builder.on_confirmation_reply(reply);
        builder.finish()
    }
}

impl DecisionBuilder<'_> {
    pub(super) fn ask_confirmation(&mut self, bot: PartyId, question: &str, code: &str) {
        let title = |which| self.rules.service.localized(which, self.state.language()).to_owned();
        let (yes, no) = (title(ServiceText::ConfirmYes) + code, title(ServiceText::ConfirmNo));
        // The last lines are for clients that cannot show buttons.
        let text = format!("{question}\n{yes}\n{no}");
        let content =
            Content::quick_replies([(CONFIRM_CHOICE_ID.to_owned(), yes), (DECLINE_CHOICE_ID.to_owned(), no)]);
        let rich = Some(Box::new(RichPart::Content(content)));
        self.push(Actor::Party(bot), Audience::All, EventKind::Message { text, rich, meta: None });
    }

    /// `None` if the question cannot be rendered any more.
    fn repeat_confirmation(&mut self) -> Option<()> {
        let open = self.state.open_action()?;
        let action = self.state.unchanged_action(self.rules)?;
        let arguments = action.check_arguments(&open.proposal.arguments).ok()?;
        let question = action.render_confirmation(&arguments, self.state.language())?.ok()?;
        let (bot, code) = (open.proposing_bot?, open.confirmation_code());
        self.ask_confirmation(bot, &question, &code);
        Some(())
    }

    pub(in crate::session::decide) fn on_confirmation_reply(&mut self, reply: ConfirmationReply) {
        let by = self.state.first_customer().map_or(Actor::System, Actor::Party);
        match reply {
            ConfirmationReply::Yes => self.step_action(by, ActionStep::Confirmed),
            ConfirmationReply::No => {
                self.end_action(by, ActionOutcome::Declined, ActionEnd::CustomerDeclined, "")
            }
            ConfirmationReply::UnverifiedYes if self.repeat_confirmation().is_some() => {}
            ConfirmationReply::UnverifiedYes | ConfirmationReply::Other => {
                self.end_action(Actor::System, ActionOutcome::Declined, ActionEnd::OtherMessage, "")
            }
        }
    }
}
