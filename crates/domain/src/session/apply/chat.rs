//! Applies the events of the chat: parties, messages and notices.

use holdfast_base::limits;
use holdfast_base::types::file::FileId;
use holdfast_base::types::{Audience, PartyId, Role, Seq};

use crate::session::content::Rich;
use crate::session::event::{Actor, AfterLeave, Event, LeaveReason, Notice, Party};
use crate::session::{Past, Present, Session, SharedFile, email};

impl Session {
    pub(super) fn apply_joined(&mut self, event: &Event, party: &Party) {
        self.next_party = self.next_party.max(party.id.0.saturating_add(1));
        self.customer_seen |= party.role == Role::Customer;
        self.present.retain(|here| here.party.id != party.id);
        self.present.push(Present { party: party.clone(), since: event.at, away: None, read: Seq(0) });
        if party.role != Role::Flow {
            self.reset_idle(event);
        }
    }

    pub(super) fn apply_left(
        &mut self,
        event: &Event,
        party: PartyId,
        reason: LeaveReason,
        then: AfterLeave,
    ) {
        if let Some(at) = self.present.iter().position(|here| here.party.id == party) {
            let Party { id, role, agent, audience, .. } = self.present.remove(at).party;
            if self.past.len() >= limits::PAST_PARTIES {
                self.past.pop_front();
            }
            let chat_ended = matches!(reason, LeaveReason::Closed | LeaveReason::Idle);
            self.past.push_back(Past {
                id,
                role,
                agent,
                audience,
                until: (!chat_ended).then_some(event.seq),
                late_read: Seq(0),
                late_receipts: 0,
            });
        }
        if let Some(own) = self.flow.as_mut().and_then(|at| at.own.as_mut()) {
            own.bot.take_if(|bot| bot.party == party);
        }
        if reason == LeaveReason::Own {
            self.after_leave = then;
        }
    }

    pub(super) fn apply_message(&mut self, event: &Event, rich: Option<&Rich>) {
        self.tally.messages += u64::from(event.audience != Audience::Nobody || !self.is_on_email());
        self.record_question(event, rich);
        self.record_activity(event);
        if event.what.new_text().is_some() {
            self.queue_bot_turn(event);
        }
    }

    pub(super) fn update_party(&mut self, party: PartyId, change: impl FnOnce(&mut Present)) {
        if let Some(here) = self.present.iter_mut().find(|here| here.party.id == party) {
            change(here);
        }
    }

    pub(super) fn apply_notice(&mut self, event: &Event, notice: &Notice) {
        if let Notice::File { file, bytes, .. } = notice
            && FileId::parse(file).is_some()
        {
            self.record_file(event, *bytes);
        }
        let Actor::Party(party) = event.by else { return self.record_activity(event) };
        let is_signature =
            event.what.meta().is_some_and(|meta| meta.facts.contains_key(email::SIGNATURE_FILE));
        if matches!(notice, Notice::File { .. }) && !is_signature {
            self.queue_bot_turn(event);
        }
        match notice {
            // Clients send read receipts automatically, so they are not activity.
            Notice::Read(seq) => {
                self.update_party(party, |here| here.read = here.read.max(*seq));
                if let Some(gone) = self.past.iter_mut().find(|gone| gone.id == party) {
                    gone.late_read = gone.late_read.max(*seq);
                    gone.late_receipts = gone.late_receipts.saturating_add(1);
                }
                if let Some(bot) = self.bot().filter(|bot| bot.party == party) {
                    bot.turns.retain(|turn| turn > seq);
                    bot.since = event.at;
                }
            }
            Notice::Nick(nick) => {
                self.update_party(party, |here| here.party.nick.clone_from(nick));
                self.record_activity(event);
            }
            Notice::Url(_) | Notice::Custom { .. } | Notice::File { .. } => self.record_activity(event),
        }
    }

    /// A question to the customer stays open until the next one.
    fn record_question(&mut self, event: &Event, rich: Option<&Rich>) {
        if let Some(Rich::Content(content)) = rich
            && matches!(event.audience, Audience::All | Audience::Only(_))
            && let Some(question) = content.question(event.seq)
        {
            self.question = Some(Box::new(question));
        }
    }

    fn record_file(&mut self, event: &Event, bytes: u64) {
        if self.files.len() >= limits::SESSION_FILES {
            self.files.pop_front();
        }
        let is_customers = matches!(event.by, Actor::Party(party) if !self.is_of_staff(party));
        let by = event.by.clone();
        let audience = event.audience;
        self.files.push_back(SharedFile { seq: event.seq, by, audience, bytes, is_customers });
    }

    /// The flow's own messages do not reset the idle timer, but are recorded for its step.
    fn record_activity(&mut self, event: &Event) {
        let flow = match event.by {
            Actor::Party(party) => self.find(party).is_some_and(|here| here.party.role == Role::Flow),
            Actor::System => true,
            Actor::Staff(_) | Actor::Integration(_) => false,
        };
        if !flow {
            self.reset_idle(event);
        } else if let Some(at) = &mut self.flow {
            if let Some(own) = at.own.as_mut().filter(|_| at.has_sent && self.idle_closes.is_none()) {
                own.repeats = own.repeats.saturating_add(1);
            }
            (at.has_sent, at.sent_at) = (true, event.at);
        }
    }
}
