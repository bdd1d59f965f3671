//! Makes a reply one decision, with its files and steps. The first event of an email has the envelope.

use holdfast_base::types::{AgentId, Audience, Seq};
use holdfast_config::center::messaging::Channel;
use holdfast_text::email::is_recipient;

use super::delivery::QUEUED_MESSAGES_MAX;
use crate::contact::ChannelAddress;
use crate::session::content::RichPart;
use crate::session::decide::{Caller, DecisionBuilder, Privilege};
use crate::session::email::{CC_ADDRESSES_MAX, SUBJECT_KEY, split_addresses};
use crate::session::event::{
    AfterSending, ChannelEvent, ChannelEventKind, CompleteAs, Envelope, EventKind, MessageMeta, Notice, Park,
    UnparkReason, WholeEmail,
};
use crate::session::input::{Act, ActRequest};
use crate::session::state::messaging::moderation::RETRACTIONS_MAX;
use crate::session::state::messaging::sending::ChannelSender;
use crate::session::{DecisionContext, Draft, Rejection, Session};

const NOT_EMAIL: Rejection =
    Rejection::Malformed { field: "email", requirement: "needs an email conversation" };

impl Session {
    /// The author of a whole reply. An agent who may take a queued web chat sends it a bulk reply as a program
    /// does, without joining, so that it keeps its queue position.
    fn reply_author<'a>(
        &'a self,
        request: &'a ActRequest,
        whole: &WholeEmail,
        rules: &DecisionContext<'_>,
    ) -> Result<Caller<'a>, Rejection> {
        let caller = self.caller(&request.by, rules)?;
        let may_take = |(agent, queue): (&AgentId, &str)| {
            rules.center.is_team_member(agent, self.unit())
                && (caller.privilege == Privilege::Supervisor || rules.center.allows_pull(agent, queue))
        };
        let is_in_queue = whole.is_bulk
            && rules.features().has_inbox
            && self.channel().is_none()
            && caller.present.is_none()
            && caller.agent.zip(self.queue()).is_some_and(may_take);
        Ok(if is_in_queue { Caller { privilege: Privilege::Program, ..caller } } else { caller })
    }

    /// The envelope of an outgoing email, without the number of its parts.
    fn outgoing_envelope(
        &self,
        requested: &Envelope,
        rules: &DecisionContext<'_>,
    ) -> Result<Envelope, Rejection> {
        let target = &self.channel_target().filter(|_| self.is_on_email()).ok_or(NOT_EMAIL)?.target;
        let mailbox = rules.center.configured_channel(&target.name).and_then(Channel::mailbox);
        let mut count = 0;
        for (field, list) in [("cc", &requested.cc), ("bcc", &requested.bcc)] {
            count += split_addresses(list).count();
            if count > CC_ADDRESSES_MAX
                || !split_addresses(list).all(is_recipient)
                || !rules.masks.mask(list).matched_rules.is_empty()
            {
                let requirement =
                    "must be email addresses that no masking rule hides, at most 10 in `cc` and `bcc`";
                return Err(Rejection::Malformed { field, requirement });
            }
        }
        let is_hidden =
            |address: &&str| !split_addresses(&requested.cc).any(|it| it.eq_ignore_ascii_case(address));
        let bcc: Vec<&str> = split_addresses(&requested.bcc).filter(is_hidden).collect();
        Ok(Envelope {
            from: mailbox.ok_or(Rejection::NoChannel)?.address().to_owned(),
            to: rules.masks.mask(ChannelAddress::split_email(&target.address).0).text.into_owned(),
            cc: self.cleaned_recipients(&requested.cc),
            bcc: self.cleaned_recipients(&bcc.join(",")),
            subject: self.data.get(SUBJECT_KEY).cloned().unwrap_or_default(),
            signature: requested.signature.clone(),
            quotes_history: requested.quotes_history,
            ..Envelope::default()
        })
    }

    /// The text and the files, each under the rules of a separate message, and then what else they cause.
    fn email_drafts(
        &self,
        caller: &Caller<'_>,
        message: (&str, Option<&RichPart>, Option<Seq>),
        email: &WholeEmail,
        rules: &DecisionContext<'_>,
    ) -> Result<(Vec<Draft>, Option<Draft>), Rejection> {
        let mut drafts = Vec::new();
        if !message.0.is_empty() || email.files.is_empty() {
            drafts = self.decide_message(caller, message, Audience::All)?.drafts;
        }
        for file in &email.files {
            if !matches!(file, Notice::File { .. }) {
                return Err(Rejection::NotAllowed);
            }
            drafts.extend(self.decide_notice(caller, file, Audience::All, rules)?.drafts);
        }
        let (mut returns, parts): (Vec<Draft>, Vec<Draft>) =
            drafts.into_iter().partition(|draft| matches!(draft.kind, EventKind::Returned(_)));
        let is_staff = caller.privilege != Privilege::Customer
            && self.sender_kind(&caller.by) != ChannelSender::Automatic;
        if !is_staff || parts.iter().any(|part| part.audience != Audience::All) {
            return Err(Rejection::NotAllowed);
        }
        // Its last parts would otherwise fail alone.
        let queued = self.messaging.delivery.outbox.as_ref().map_or(0, |outbox| outbox.queue.len());
        if queued + parts.len() > QUEUED_MESSAGES_MAX {
            return Err(Rejection::TooLarge { field: "waiting messages", limit: QUEUED_MESSAGES_MAX as u64 });
        }
        Ok((parts, returns.pop()))
    }

    /// The events of the whole email that starts with this one; `None` if it is part of none.
    pub(super) fn email_parts(&self, seq: Seq) -> Result<Option<Vec<Seq>>, Rejection> {
        let Some(outbox) = self.messaging.delivery.outbox.as_deref() else { return Ok(None) };
        let queued = outbox.queue.iter().find(|it| it.message_seq == seq).map(|it| it.email_range);
        match queued.or_else(|| outbox.find(seq).map(|it| it.email_range)).flatten() {
            None => Ok(None),
            Some((first, last)) if first == seq => Ok(Some((first.0..=last.0).map(Seq).collect())),
            Some(_) => Err(Rejection::Malformed {
                field: "seq",
                requirement: "must be the first event of its email",
            }),
        }
    }
}

impl DecisionBuilder<'_> {
    pub(in crate::session::decide) fn push_whole_reply(
        &mut self,
        request: &ActRequest,
    ) -> Result<(), Rejection> {
        let Act::Reply { text, rich, reply_to, email: Some(email), .. } = &request.act else { return Ok(()) };
        let stays_unassigned = email.is_bulk && self.state.inbox().is_some_and(|it| it.assignee.is_none());
        let first = if request.act.is_contentless_reply() {
            Some(self.state.seq.next())
        } else if email.is_chat {
            Some(self.push_as_chat_messages(request, (text, rich.as_deref(), *reply_to), email)?)
        } else {
            self.push_email(request)?
        };
        if stays_unassigned {
            self.unassign_replier();
        }
        self.apply_tags_and_transfers(request, email)?;
        self.apply_after_sending(request, first)
    }

    /// Adds the parts as ordinary messages, and returns the first.
    fn push_as_chat_messages(
        &mut self,
        request: &ActRequest,
        message: (&str, Option<&RichPart>, Option<Seq>),
        whole: &WholeEmail,
    ) -> Result<Seq, Rejection> {
        if self.state.is_on_email() {
            return Err(Rejection::Malformed {
                field: "message",
                requirement: "must be `email` in this conversation",
            });
        }
        // An absent customer is emailed only what follows their delivery target.
        if whole.is_bulk
            && let Some(next) = self.state.email_target_change(self.rules, true)
        {
            self.change_email_target(next);
        }
        let caller = self.state.reply_author(request, whole, self.rules)?;
        let (parts, returned) = self.state.email_drafts(&caller, message, whole, self.rules)?;
        let (first, position) = (self.state.seq.next(), self.drafts.len());
        for draft in parts.into_iter().chain(returned) {
            if self.state.channel_sender(&draft.by, draft.audience, &draft.kind).is_some() {
                self.state.require_sendable(&draft.by, false, self.rules, self.now)?;
            }
            self.push(draft.by, draft.audience, draft.kind);
        }
        self.drafts[position].request_id = Some(request.id.clone());
        Ok(first)
    }

    /// Tags and transfers the conversation, under the rules of the separate acts.
    fn apply_tags_and_transfers(
        &mut self,
        request: &ActRequest,
        whole: &WholeEmail,
    ) -> Result<(), Rejection> {
        if let Some(change) = &whole.tags {
            let state = Session::clone(&self.state);
            self.change_tags(&state.reply_author(request, whole, self.rules)?, change)?;
        }
        for target in whole.transfers() {
            self.settle();
            let state = Session::clone(&self.state);
            let caller = state.caller(&request.by, self.rules)?;
            self.unpark(&caller.by, UnparkReason::Staff);
            // A consultant's capacity can be reserved only for a transfer by itself.
            self.transfer(&caller, &target).map_err(|rejection| {
                if matches!(rejection, Rejection::NeedsCapacity(_)) {
                    Rejection::UnknownTarget
                } else {
                    rejection
                }
            })?;
        }
        Ok(())
    }

    /// Adds the request's whole email, if it has one, and returns its first event.
    pub(super) fn push_email(&mut self, request: &ActRequest) -> Result<Option<Seq>, Rejection> {
        let Some((text, email)) = request.act.whole_email() else { return Ok(None) };
        let caller = self.state.caller(&request.by, self.rules)?;
        let envelope = self.state.outgoing_envelope(&email.envelope, self.rules)?;
        let (mut parts, returned) =
            self.state.email_drafts(&caller, (text, None, None), email, self.rules)?;
        self.state.require_sendable(&caller.by, false, self.rules, self.now)?;
        let is_person = self.state.sender_kind(&caller.by) == ChannelSender::Agent;
        let cc_change = if is_person { self.state.remember_cc(&envelope.cc)? } else { None };
        let count = parts.len() as u32;
        if let Some(first) = parts.first_mut() {
            if let EventKind::Message { meta, .. } | EventKind::Notice(Notice::File { meta, .. }) =
                &mut first.kind
            {
                meta.get_or_insert_default().cc = Some(envelope.cc.clone()).filter(|cc| !cc.is_empty());
            }
            first.kind.set_envelope(Envelope { part_count: count, ..envelope });
        }
        let (first, position) = (self.state.seq.next(), self.drafts.len());
        for draft in parts.into_iter().chain(returned).chain(cc_change) {
            self.push(draft.by, draft.audience, draft.kind);
        }
        self.drafts[position].request_id = Some(request.id.clone());
        Ok(Some(first))
    }

    /// Completes or snoozes the conversation as the email that starts with `first` asks.
    pub(super) fn apply_after_sending(
        &mut self,
        request: &ActRequest,
        first: Option<Seq>,
    ) -> Result<(), Rejection> {
        let then = request.act.whole_email().and_then(|(_, email)| email.after_sending.as_ref());
        let Some((then, first)) = then.zip(first) else { return Ok(()) };
        if request.known_seq.is_some_and(|after| self.state.park.last_customer_seq > after) {
            return Err(Rejection::UnreadMessages);
        }
        self.settle();
        let state = Session::clone(&self.state);
        let caller = state.caller(&request.by, self.rules)?;
        match then {
            AfterSending::Complete { disposition, note } => {
                let before = Some(Seq(first.0 - 1));
                self.complete(&caller, disposition.as_deref(), note.as_deref(), CompleteAs::Done, before)
            }
            AfterSending::Snooze { due } => {
                self.park(&caller, &Park { due_at: *due, ..Park::default() }, None)
            }
        }
    }

    /// Cancels all parts of an email, and a snooze that followed it. A retraction also ends a completion.
    pub(super) fn undo_email(&mut self, caller: &Caller<'_>, parts: &[Seq]) -> Result<(), Rejection> {
        let Some(first) = parts.first().copied() else { return Ok(()) };
        let is_next = self.state.next_send().is_some_and(|next| next.message_seq == first);
        if !self.state.is_message_queued(first) || is_next && !self.state.has_unstarted_email() {
            return Err(Rejection::AlreadySent);
        }
        if self.state.messaging.moderation.retractions.len() >= RETRACTIONS_MAX {
            return Err(Rejection::RetractExpired);
        }
        for part in parts {
            self.cancel_delivery(caller, *part)?;
        }
        if self.state.inbox().is_some()
            && self.state.paused_parking().is_some_and(|parking| parking.seq > first)
        {
            self.unpark(&caller.named_actor(), UnparkReason::Pull);
        }
        Ok(())
    }

    /// Adds the envelope of a received email to its first event. The state does not depend on it.
    pub(super) fn attach_received_envelope(&mut self, event: &ChannelEvent) {
        let (ChannelEventKind::Message(message) | ChannelEventKind::Echo { message, .. }) = &event.kind
        else {
            return;
        };
        let Some(envelope) = message.envelope.as_deref() else {
            return;
        };
        let is_part = |draft: &Draft| {
            matches!(draft.kind, EventKind::Note { .. })
                || draft.kind.meta().is_some_and(MessageMeta::is_from_channel)
        };
        let Some(first) = self.drafts.iter().position(is_part) else { return };
        let part_count = self.drafts[first..].iter().take_while(|draft| is_part(draft)).count() as u32;
        let mut envelope = Envelope { part_count, html_probe_text: String::new(), ..envelope.clone() };
        envelope.omit_unstorable_html(!self.state.messaging.moderation.redactions.is_empty());
        self.drafts[first].kind.set_envelope(envelope);
    }
}
