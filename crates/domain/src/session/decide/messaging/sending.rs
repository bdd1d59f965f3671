//! The rules for sending on a channel: reply windows, quotas, opt-outs, templates and loops. A request that
//! breaks them is rejected. Nobody would receive the rejection of a flow's message, so that one is replaced by
//! its step's template, or stored with the reason why the channel skips it.

use holdfast_base::limits;
use holdfast_base::types::{Audience, Seq, Time};
use holdfast_config::center::messaging::Channel;
use holdfast_config::center::templates::escape_markdown;

use crate::session::content::{RichPart, Template};
use crate::session::decide::{Caller, DecisionBuilder, Privilege};
use crate::session::event::{
    AUTOMATIC_MESSAGE_RATE_MAX, Actor, EventKind, HOUR_MS, MessageMeta, Notice, UndeliveredReason,
};
use crate::session::state::messaging::sending::ChannelSender;
use crate::session::{Decision, DecisionContext, Rejection, Session};

impl Session {
    /// Decides a message, which may be a template.
    pub(in crate::session::decide) fn decide_send(
        &self,
        caller: &Caller<'_>,
        (text, rich, reply_to): (&str, Option<&RichPart>, Option<Seq>),
        audience: Audience,
        rules: &DecisionContext<'_>,
        now: Time,
    ) -> Result<Decision, Rejection> {
        let Some(RichPart::Template(requested)) = rich else {
            let decision = self.decide_message(caller, (text, rich, reply_to), audience)?;
            return self.check_channel_rules(decision, rules, now);
        };
        if caller.privilege == Privilege::Customer {
            return Err(Rejection::NotAllowed);
        }
        let (text, template) = self.fill_template(requested, rules, now)?;
        let mut decision = self.decide_message(caller, (&text, None, reply_to), audience)?;
        let Some(draft) = decision.drafts.first_mut() else { return Ok(decision) };
        if self.channel_sender(&draft.by, draft.audience, &draft.kind).is_none() {
            return Err(Rejection::Malformed {
                field: "template",
                requirement: "can be sent only to the customer",
            });
        }
        if let EventKind::Message { rich, .. } = &mut draft.kind {
            *rich = Some(Box::new(RichPart::Template(template)));
        }
        self.check_channel_rules(decision, rules, now)
    }

    pub(in crate::session::decide) fn check_channel_rules(
        &self,
        decision: Decision,
        rules: &DecisionContext<'_>,
        now: Time,
    ) -> Result<Decision, Rejection> {
        if let Some(draft) = decision.drafts.first()
            && self.channel_sender(&draft.by, draft.audience, &draft.kind).is_some()
        {
            let is_template = draft.kind.is_template();
            self.require_sendable(&draft.by, is_template, rules, now)?;
        }
        Ok(decision)
    }

    /// Rejects a request to send message `seq` again. Only the latest template is known to be one.
    pub(super) fn require_resendable(
        &self,
        by: &Actor,
        seq: Seq,
        rules: &DecisionContext<'_>,
        now: Time,
    ) -> Result<(), Rejection> {
        self.require_sendable(by, seq == self.messaging.sending.last_template_seq, rules, now)
    }

    pub(super) fn require_sendable(
        &self,
        by: &Actor,
        is_template: bool,
        rules: &DecisionContext<'_>,
        now: Time,
    ) -> Result<(), Rejection> {
        match self.check_sending(self.sender_kind(by), is_template, rules, now) {
            Ok(()) => Ok(()),
            Err(UndeliveredReason::OptedOut) => Err(Rejection::OptedOut),
            Err(UndeliveredReason::AutomaticLimit) => {
                Err(Rejection::TooFast { retry_ms: self.automatic_pause_ms(now).unwrap_or(0) })
            }
            Err(_) => Err(Rejection::ReplyWindowClosed),
        }
    }

    fn automatic_pause_ms(&self, now: Time) -> Option<u64> {
        if self.is_on_email() {
            self.automatic_email_pause_ms(now)
        } else {
            self.send_history().automatic_pause_ms(AUTOMATIC_MESSAGE_RATE_MAX, now)
        }
    }

    fn check_sending(
        &self,
        sender: ChannelSender,
        is_template: bool,
        rules: &DecisionContext<'_>,
        now: Time,
    ) -> Result<(), UndeliveredReason> {
        let history = self.send_history();
        if self.is_opted_out() {
            return Err(UndeliveredReason::OptedOut);
        }
        if sender == ChannelSender::Automatic && self.automatic_pause_ms(now).is_some() {
            return Err(UndeliveredReason::AutomaticLimit);
        }
        let window = self.channel_settings(rules).and_then(Channel::reply_window).filter(|_| !is_template);
        window.map_or(Ok(()), |window| history.check_window(window, sender == ChannelSender::Agent, now))
    }

    /// The text and the stored form of a template, with defaults in place of empty values.
    fn fill_template(
        &self,
        requested: &Template,
        rules: &DecisionContext<'_>,
        now: Time,
    ) -> Result<(String, Template), Rejection> {
        let channel = self.channel_settings(rules).ok_or(Rejection::NoChannel)?;
        let template = channel.templates.get(&requested.key).ok_or(Rejection::NoTemplate)?;
        if requested.values.len() > template.placeholder_count() {
            let wants = "must not outnumber the template's placeholders";
            return Err(Rejection::Malformed { field: "values", requirement: wants });
        }
        let context = self.template_context(rules, now);
        let value = |at: usize| {
            let given = requested.values.get(at).map(|value| Template::collapse_whitespace(value));
            let default = || {
                let rendered = Template::collapse_whitespace(&context.render(template.values.get(at)?).ok()?);
                // Collapsing may have joined the parts of a sensitive value.
                Some(rules.masks.mask(&rendered).text.into_owned())
            };
            given.filter(|value| !value.is_empty()).or_else(default).filter(|value| !value.is_empty())
        };
        let values: Option<Vec<String>> = (0..template.placeholder_count()).map(value).collect();
        let wants = "must fill every placeholder whose default is missing or empty";
        let values = values.ok_or(Rejection::Malformed { field: "values", requirement: wants })?;
        let text = template.fill(&values.iter().map(|value| escape_markdown(value)).collect::<Vec<_>>());
        if text.len() > limits::TEXT_BYTES {
            return Err(Rejection::TooLarge { field: "text", limit: limits::TEXT_BYTES as u64 });
        }
        let name = template.name.clone();
        let language = template.language.clone();
        Ok((text, Template { key: requested.key.clone(), values, name, language }))
    }

    pub(in crate::session::decide) fn quote_meta(
        &self,
        reply_to: Option<Seq>,
    ) -> Result<Option<Box<MessageMeta>>, Rejection> {
        match reply_to {
            None => Ok(None),
            Some(seq) if seq == Seq(0) || seq > self.seq => Err(Rejection::Malformed {
                field: "reply_to",
                requirement: "must be the seq of an earlier message",
            }),
            Some(_) => Ok(Some(Box::new(MessageMeta { reply_to, ..MessageMeta::default() }))),
        }
    }

    /// The time of an idle alert that is planned for `at`: an hour before the reply window closes, if the
    /// customer would otherwise not get it and the silence has begun by then.
    pub(in crate::session::decide) fn idle_alert_time(&self, at: Time, rules: &DecisionContext<'_>) -> Time {
        let window = self.channel_settings(rules).and_then(Channel::reply_window);
        let end = window.and_then(|window| self.send_history().window_end(window, false));
        let early = end.filter(|end| at >= *end).map(|end| Time(end.0.saturating_sub(HOUR_MS)));
        // A customer who waits for the agent's first reply is not idle, and is requeued instead.
        let is_unanswered = self.deadlines.is_unanswered_since_assignment && self.assignment().is_some();
        early.filter(|early| *early > self.last_activity_at && !is_unanswered).unwrap_or(at)
    }

    /// Whether the provider bills each message.
    pub(in crate::session::decide) fn is_on_paid_channel(&self, rules: &DecisionContext<'_>) -> bool {
        self.channel_settings(rules).is_some_and(Channel::is_paid)
    }

    fn channel_settings<'a>(&self, rules: &DecisionContext<'a>) -> Option<&'a Channel> {
        rules.center.configured_channel(&self.channel()?.name)
    }
}

impl DecisionBuilder<'_> {
    /// The event as it is stored. Only an automatic message that may not go to the channel changes.
    pub(in crate::session::decide) fn fit_to_channel(
        &self,
        by: &Actor,
        audience: Audience,
        what: EventKind,
    ) -> EventKind {
        if self.state.channel_sender(by, audience, &what) != Some(ChannelSender::Automatic) {
            return what;
        }
        let is_template = what.is_template();
        let Err(mut reason) =
            self.state.check_sending(ChannelSender::Automatic, is_template, self.rules, self.now)
        else {
            return what;
        };
        if matches!(reason, UndeliveredReason::ReplyWindowClosed | UndeliveredReason::QuotaExceeded)
            && let Some(requested) = self.unsent_step_template()
        {
            match self.state.fill_template(&requested, self.rules, self.now) {
                Ok((text, template)) => {
                    return EventKind::Message {
                        text,
                        rich: Some(Box::new(RichPart::Template(template))),
                        meta: None,
                    };
                }
                Err(_) => reason = UndeliveredReason::TemplateRejected,
            }
        }
        let meta = Some(Box::new(MessageMeta { skip_reason: Some(reason), ..MessageMeta::default() }));
        if let EventKind::Message { text, rich, .. } = what {
            EventKind::Message { text, rich, meta }
        } else if let EventKind::Notice(Notice::Url(text)) = what {
            // A notice has no place for the reason.
            EventKind::Message { text, rich: None, meta }
        } else {
            what
        }
    }

    /// The current step's template, unless the step has already sent it or the message is the idle alert's.
    fn unsent_step_template(&self) -> Option<Template> {
        let key = self.state.custom_step(self.rules)?.template.clone()?;
        let entered = self.state.flow.as_ref()?.custom_step.as_ref()?.entered_seq;
        // The flow may have joined between the alert and its text.
        let is_alert =
            self.drafts.iter().rev().take(2).any(|draft| matches!(draft.kind, EventKind::IdleAlert { .. }));
        let is_unused = self.state.messaging.sending.last_template_seq < entered;
        (is_unused && !is_alert).then(|| Template { key, ..Template::default() })
    }
}
