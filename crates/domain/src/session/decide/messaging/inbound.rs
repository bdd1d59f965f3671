//! Decides the events that a channel reports. The worker has already ruled out duplicates and resolved the
//! message that an event refers to.

use holdfast_base::limits;
use holdfast_base::types::{Audience, MessageId, PartyId, Seq, SessionId, Time};

use super::choices::ParsedMessage;
use super::email::mark_new_text;
use crate::session::content::RichPart;
use crate::session::decide::DecisionBuilder;
use crate::session::decide::language::LANGUAGE_STORAGE_LEVEL;
use crate::session::event::{
    Actor, AttachmentPending, ChannelEvent, ChannelEventKind, ChannelMessage, ChannelReceipt, CloseReason,
    DeliveryTarget, EventKind, LinkKind, MediaRef, MessageDeleted, MessageEdited, MessageMeta, Notice, OnDue,
    OptOutChanged, Parked, Reaction, ReceiptStatus, SessionLinked, extra_event_id,
};
use crate::session::input::ActRequest;
use crate::session::state::messaging::inbound::DEFAULT_NICK;
use crate::session::{Decision, DecisionContext, Phase, Rejection, Session, TypingSignal, email, language};

const NO_CONTENT: Rejection = Rejection::Malformed { field: "text", requirement: "is empty" };

impl Session {
    pub(super) fn receive_channel_event(
        &self,
        request: &ActRequest,
        event: &ChannelEvent,
        rules: &DecisionContext<'_>,
        now: Time,
    ) -> Result<Decision, Rejection> {
        if request.by != Actor::System {
            return Err(Rejection::NotAllowed);
        }
        let parsed =
            self.parse_message(event, rules).filter(|_| !event.is_automatic_reply() && !event.is_note());
        let answers_survey = !event.starts_new_topic(&self.data)
            && parsed.as_ref().is_some_and(|parsed| self.answers_survey(event, parsed, rules));
        self.check_channel_event(event, answers_survey, now)?;
        let mut builder = DecisionBuilder::new(self, rules, now);
        match (&event.kind, parsed) {
            (ChannelEventKind::Message(message), None) if event.is_note() => {
                builder.store_email_as_note(event, message)?;
            }
            (_, Some(parsed)) => builder.store_customer_message(&request.id, event, parsed)?,
            (ChannelEventKind::Message(automatic), None) => {
                builder.push_system(Audience::Staff, EventKind::note(clip_to_event(&automatic.text)));
            }
            (ChannelEventKind::Receipt(bounce), None) if self.channel().is_none() => {
                builder.record_resume_bounce(bounce)
            }
            (ChannelEventKind::Echo { message, correlation: None }, None) => {
                builder.store_external_message(&request.id, event, message)?;
            }
            (ChannelEventKind::Echo { correlation, .. }, None) => {
                let status = ReceiptStatus::Sent;
                let correlation = *correlation;
                let receipt = ChannelReceipt {
                    status,
                    message_id: None,
                    correlation,
                    watermark: None,
                    reason: None,
                    error_code: None,
                    retries_max: 0,
                };
                builder.report_receipt(event, &receipt, Some(&request.id));
            }
            (ChannelEventKind::Receipt(receipt), None) => {
                builder.report_receipt(event, receipt, receipt.message_id.as_ref());
            }
            (ChannelEventKind::Reaction { emoji, .. }, None) => builder.react(event, emoji.as_deref())?,
            (ChannelEventKind::Edit { text, .. }, None) => builder.edit(event, text)?,
            (ChannelEventKind::Unsend { .. }, None) => builder.unsend(event)?,
            (ChannelEventKind::Typing { is_typing }, None) => return Ok(self.channel_typing(*is_typing)),
            (ChannelEventKind::Consent, None) => builder.update_address(event)?,
            (ChannelEventKind::Supersede, None) => builder.supersede_session(),
            // Choices always have a reading, and a lookup is always redirected.
            (
                ChannelEventKind::Choice { .. }
                | ChannelEventKind::FindDuplicate
                | ChannelEventKind::CheckOpen,
                None,
            ) => {
                return Ok(Decision::default());
            }
        }
        builder.attach_received_envelope(event);
        if self.phase == Phase::Stopped && builder.drafts.is_empty() {
            return Err(Rejection::Stopped);
        }
        Ok(builder.finish())
    }

    fn channel_typing(&self, is_typing: bool) -> Decision {
        let party = self.channel_party().filter(|_| self.is_open_on_channel());
        let typing = party.map(|party| TypingSignal {
            party,
            agent: None,
            audience: Audience::All,
            is_typing,
            preview: None,
        });
        Decision { typing_signals: typing.into_iter().collect(), ..Decision::default() }
    }
}

impl DecisionBuilder<'_> {
    fn store_customer_message(
        &mut self,
        id: &MessageId,
        event: &ChannelEvent,
        parsed: ParsedMessage<'_>,
    ) -> Result<(), Rejection> {
        let ParsedMessage { text, files, answer, flow_text } = parsed;
        // The first message cannot answer a question that the flow has yet to ask.
        let may_answer = self.state.phase != Phase::NotCreated && self.state.paused_parking().is_none();
        let by = Actor::Party(self.open_on_channel(&Actor::Party(PartyId(1)), event)?);
        self.update_profile(event);
        let meta = MessageMeta { reply_address: Some(event.reply_address.clone()), ..meta_of(event) };
        let reply = self.state.parse_channel_confirmation(event, answer.as_ref(), self.rules.center);
        let rich = answer.map(|answer| Box::new(RichPart::Answer(answer)));
        let mut events = message_events(&text, rich, &self.without_known_pictures(&text, files), meta);
        mark_new_text(&mut events, event, &text);
        self.push_content(&by, id, events)?;
        if let Some(reply) = reply {
            self.on_confirmation_reply(reply);
        } else if self.state.is_parked() {
            self.wake_by_message();
        } else if may_answer && !flow_text.trim().is_empty() {
            self.on_answer(clip_to_event(&flow_text));
        }
        Ok(())
    }

    /// Stores what the business sent through another application. Nobody waits for a reply, so a conversation
    /// that it creates is parked.
    fn store_external_message(
        &mut self,
        id: &MessageId,
        event: &ChannelEvent,
        message: &ChannelMessage,
    ) -> Result<(), Rejection> {
        let is_new = self.state.phase == Phase::NotCreated;
        self.open_on_channel(&Actor::System, event)?;
        let by = Actor::Integration(event.channel.clone());
        let meta = meta_of(event);
        let meta = MessageMeta { is_sent_externally: true, ..meta };
        let mut events = message_events(&message.text, None, &message.files, meta);
        mark_new_text(&mut events, event, &message.text);
        self.push_content(&by, id, events)?;
        if is_new && self.state.is_on_email() {
            self.store_userdata(event.data.clone());
        }
        if is_new {
            let due_at = self.now.plus(self.rules.service.asynchronous.park_for);
            self.park_as(&Actor::System, Parked { workbin: None, due_at, on_due: OnDue::Close });
        }
        Ok(())
    }

    /// Stores another person's email and its files for staff only. In a forward's thread, it may start a
    /// conversation.
    fn store_email_as_note(
        &mut self,
        event: &ChannelEvent,
        message: &ChannelMessage,
    ) -> Result<(), Rejection> {
        if self.state.phase == Phase::NotCreated {
            self.open_on_channel(&Actor::System, event)?;
            self.store_userdata(event.data.clone());
            self.start_in_inbox();
        }
        let meta = MessageMeta { is_sent_externally: true, ..MessageMeta::default() };
        for what in message_events(&message.text, None, &message.files, meta) {
            if let EventKind::Message { text, .. } = what {
                self.push_system(Audience::Staff, EventKind::note(text));
            } else if let EventKind::AttachmentPending(mut pending) = what {
                pending.media.details.insert(email::STAFF_FILE_DETAIL.to_owned(), String::new());
                self.push(
                    Actor::Integration(event.channel.clone()),
                    Audience::Staff,
                    EventKind::AttachmentPending(pending),
                );
            }
        }
        self.suggest_reply_recipients(event);
        self.await_answer_to_customer(event);
        let meant_for = event.facts.get(email::INTENDED_SESSION_FACT).and_then(|id| SessionId::parse(id));
        if let Some(session) = meant_for {
            let link = SessionLinked { session, kind: LinkKind::Redirected, waiting_since: Some(self.now) };
            self.push_system(Audience::Staff, EventKind::Linked(link));
        }
        self.flag_for_staff();
        Ok(())
    }

    /// Creates the conversation if necessary, brings its opt-out up to date, and returns the customer.
    fn open_on_channel(&mut self, creator: &Actor, event: &ChannelEvent) -> Result<PartyId, Rejection> {
        if let Some(init) = event.init.as_deref().filter(|_| self.state.phase == Phase::NotCreated) {
            let nick = profile_nick(event).unwrap_or_else(|| DEFAULT_NICK.to_owned());
            self.create_session(creator, init, Some(&nick), None)?;
            self.add_channel_target(&event.channel, &event.reply_address)?;
        }
        if self.state.channel().is_none() {
            return self.state.resume_email_party().ok_or(Rejection::NoParty);
        }
        self.update_opt_out(event);
        self.state.channel_party().ok_or(Rejection::NoParty)
    }

    /// Stores the name of a customer who has none yet, and the entry point.
    fn update_profile(&mut self, event: &ChannelEvent) {
        let nick = profile_nick(event).filter(|_| self.state.needs_channel_nick());
        if let Some((party, nick)) = self.state.channel_party().zip(nick) {
            self.push(Actor::Party(party), Audience::All, EventKind::Notice(Notice::NickChanged(nick)));
        }
        let mut data = event.data.clone();
        data.get_mut(email::ASKED_BY_KEY).into_iter().for_each(String::clear);
        if self.state.known_language().is_some() || !self.rules.has_storage_level(LANGUAGE_STORAGE_LEVEL) {
            data.remove(language::LOCALE_KEY);
        }
        self.store_userdata(data);
    }

    /// An event that was overtaken by an opt-out or opt-in carries outdated flags, which are ignored.
    fn update_opt_out(&mut self, event: &ChannelEvent) {
        let ChannelEvent { opted_out, consent_changed_at: consent_at, .. } = *event;
        if opted_out != self.state.is_opted_out()
            && consent_at >= self.state.messaging.inbound.consent_changed_at
        {
            self.push_system(
                Audience::Staff,
                EventKind::OptOutChanged(OptOutChanged { opted_out, consent_changed_at: consent_at }),
            );
        }
    }

    /// Applies a change of the opt-out, and the profile and new address if the event has them.
    fn update_address(&mut self, event: &ChannelEvent) -> Result<(), Rejection> {
        self.update_opt_out(event);
        if self.state.is_open_on_channel() {
            self.update_profile(event);
        }
        let current = self.state.channel_target().filter(|_| !event.reply_address.is_empty());
        if let Some(target) = current.map(|current| current.target.clone()) {
            self.add_target(DeliveryTarget { address: event.reply_address.clone(), ..target })?;
        }
        Ok(())
    }

    /// Adds the events of one provider message. The first has its id, so that quotes and duplicates find it.
    fn push_content(&mut self, by: &Actor, id: &MessageId, events: Vec<EventKind>) -> Result<(), Rejection> {
        if events.is_empty() {
            return Err(NO_CONTENT);
        }
        for (index, what) in events.into_iter().enumerate() {
            self.push(by.clone(), Audience::All, what);
            if let Some(draft) = self.drafts.last_mut() {
                draft.request_id = Some(if index == 0 { id.clone() } else { extra_event_id(id, index) });
            }
        }
        Ok(())
    }

    fn report_receipt(&mut self, event: &ChannelEvent, receipt: &ChannelReceipt, id: Option<&MessageId>) {
        self.on_channel_receipt(receipt, id.map(|id| (event.provider_id.as_str(), id)));
    }

    fn react(&mut self, event: &ChannelEvent, emoji: Option<&str>) -> Result<(), Rejection> {
        let by = self.state.channel_party().map(Actor::Party).ok_or(Rejection::NoParty)?;
        let seq = event.referenced_message.ok_or(Rejection::NoMessage)?.seq;
        let emoji = emoji.filter(|emoji| !emoji.is_empty()).map(str::to_owned);
        let is_reply = emoji.is_some();
        self.push(by, Audience::All, EventKind::Reaction(Reaction { seq, emoji }));
        if is_reply && self.state.is_parked() {
            self.wake_by_message();
        }
        Ok(())
    }

    fn edit(&mut self, event: &ChannelEvent, text: &str) -> Result<(), Rejection> {
        let (by, seq, _) = self.referenced_customer_message(event)?;
        if text.trim().is_empty() {
            return Err(NO_CONTENT);
        }
        let edited = MessageEdited { seq, text: clip_to_event(text).to_owned() };
        self.push(by, Audience::All, EventKind::MessageEdited(edited));
        Ok(())
    }

    /// Deletes the message with its caption and all of its files.
    fn unsend(&mut self, event: &ChannelEvent) -> Result<(), Rejection> {
        let (by, first, following) = self.referenced_customer_message(event)?;
        for seq in (first.0..=first.0 + u64::from(following)).map(Seq) {
            let deleted = MessageDeleted { seq, retracted: false };
            self.push(by.clone(), Audience::All, EventKind::MessageDeleted(deleted));
        }
        Ok(())
    }

    /// The customer, their message that the event refers to, and the number of its further events.
    fn referenced_customer_message(&self, event: &ChannelEvent) -> Result<(Actor, Seq, u32), Rejection> {
        let message = event
            .referenced_message
            .filter(|message| message.is_from_customer)
            .ok_or(Rejection::NotAllowed)?;
        let party = self.state.channel_party().ok_or(Rejection::NoParty)?;
        Ok((Actor::Party(party), message.seq, message.extra_events))
    }

    /// Ends the survey, so that no message can be accepted both here and in the next conversation.
    fn supersede_session(&mut self) {
        if self.state.is_open_on_channel() || self.state.is_final_on_channel() {
            return;
        }
        if self.state.phase == Phase::Online {
            // Staff removed the customer.
            self.push_system(
                Audience::All,
                EventKind::Closed { reason: CloseReason::NoPartiesLeft, verdict: None },
            );
        }
        self.push_system(Audience::Staff, EventKind::Superseded);
    }
}

fn meta_of(event: &ChannelEvent) -> MessageMeta {
    let mut facts = event.facts.clone();
    facts.retain(|fact, _| {
        fact != email::ANSWERED_EMAIL_FACT && email::RANGE_FACTS.iter().all(|(lines, _)| fact != lines)
    });
    if let Some(quoted) = event.kind.referenced_id().filter(|_| event.referenced_message.is_none()) {
        facts.insert(MessageMeta::QUOTED_ID_FACT.to_owned(), quoted.0.clone());
    }
    MessageMeta {
        provider_id: Some(event.provider_id.clone()),
        provider_sent_at: event.provider_sent_at,
        reply_to: event.referenced_message.map(|quoted| quoted.seq),
        facts,
        ..MessageMeta::default()
    }
}

/// The name in the customer's profile. Masking may have made it longer.
fn profile_nick(event: &ChannelEvent) -> Option<String> {
    let nick = event.nick.as_deref()?.trim();
    (!matches!(nick, "" | DEFAULT_NICK)).then(|| nick.chars().take(limits::NICK_CHARS).collect())
}

/// The events of one provider message: its text in pieces that fit an event, and then its files.
fn message_events(
    text: &str,
    mut rich: Option<Box<RichPart>>,
    files: &[MediaRef],
    mut meta: MessageMeta,
) -> Vec<EventKind> {
    let mut next_meta = || {
        let current = meta.clone();
        meta.reply_to = None;
        meta.facts.remove(MessageMeta::QUOTED_ID_FACT);
        current
    };
    let mut events = Vec::new();
    let mut rest = if text.trim().is_empty() { "" } else { text };
    while !rest.is_empty() {
        let (piece, after) = rest.split_at(clip_to_event(rest).len());
        let meta = Some(Box::new(next_meta()));
        events.push(EventKind::Message { text: piece.to_owned(), rich: rich.take(), meta });
        rest = after;
    }
    for media in files.iter().cloned() {
        events.push(EventKind::AttachmentPending(Box::new(AttachmentPending { media, meta: next_meta() })));
    }
    events
}

fn clip_to_event(text: &str) -> &str {
    &text[..text.floor_char_boundary(limits::TEXT_BYTES)]
}
