//! Applies the events of the chat: parties, messages and notices.

use holdfast_base::limits;
use holdfast_base::types::file::FileId;
use holdfast_base::types::{Audience, PartyId, Role, Seq};

use crate::session::content::RichPart;
use crate::session::event::{Actor, AfterLeave, Event, LeaveReason, Notice, Party};
use crate::session::{PastParty, PresentParty, Session, SharedFile, email};

impl Session {
    pub(super) fn apply_joined(&mut self, event: &Event, party: &Party) {
        self.next_party_id = self.next_party_id.max(party.id.0.saturating_add(1));
        self.has_had_customer |= party.role == Role::Customer;
        self.present.retain(|present| present.party.id != party.id);
        self.present.push(PresentParty {
            party: party.clone(),
            joined_at: event.at,
            away_since: None,
            read_seq: Seq(0),
        });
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
        if let Some(at) = self.present.iter().position(|present| present.party.id == party) {
            let Party { id, role, agent, audience, .. } = self.present.remove(at).party;
            if self.past_parties.len() >= limits::PAST_PARTIES_MAX {
                self.past_parties.pop_front();
            }
            let chat_ended = matches!(reason, LeaveReason::ChatClosed | LeaveReason::Idle);
            self.past_parties.push_back(PastParty {
                id,
                role,
                agent,
                audience,
                readable_until: (!chat_ended).then_some(event.seq),
                late_read_seq: Seq(0),
                late_receipts: 0,
            });
        }
        if let Some(custom) = self.flow.as_mut().and_then(|at| at.custom_step.as_mut()) {
            custom.bot.take_if(|bot| bot.party == party);
        }
        if reason == LeaveReason::Requested {
            self.after_leave = then;
        }
    }

    pub(super) fn apply_message(&mut self, event: &Event, rich: Option<&RichPart>) {
        self.totals.message_count += u64::from(event.audience != Audience::Nobody || !self.is_on_email());
        self.record_question(event, rich);
        self.record_activity(event);
        if event.kind.unfolded_text().is_some() {
            self.queue_bot_turn(event);
        }
    }

    pub(super) fn update_party(&mut self, party: PartyId, change: impl FnOnce(&mut PresentParty)) {
        if let Some(present) = self.present.iter_mut().find(|present| present.party.id == party) {
            change(present);
        }
    }

    pub(super) fn apply_notice(&mut self, event: &Event, notice: &Notice) {
        if let Notice::File { file_id, bytes, .. } = notice
            && FileId::parse(file_id).is_some()
        {
            self.record_file(event, *bytes);
        }
        let Actor::Party(party) = event.by else { return self.record_activity(event) };
        let is_signature =
            event.kind.meta().is_some_and(|meta| meta.facts.contains_key(email::SIGNATURE_FILE_DETAIL));
        if matches!(notice, Notice::File { .. }) && !is_signature {
            self.queue_bot_turn(event);
        }
        match notice {
            // Clients send read receipts automatically, so they are not activity.
            Notice::Read(seq) => {
                self.update_party(party, |present| present.read_seq = present.read_seq.max(*seq));
                if let Some(past) = self.past_parties.iter_mut().find(|past| past.id == party) {
                    past.late_read_seq = past.late_read_seq.max(*seq);
                    past.late_receipts = past.late_receipts.saturating_add(1);
                }
                if let Some(bot) = self.step_bot().filter(|bot| bot.party == party) {
                    bot.pending_turns.retain(|turn| turn > seq);
                    bot.turn_started_at = event.at;
                }
            }
            Notice::NickChanged(nick) => {
                self.update_party(party, |present| present.party.nick.clone_from(nick));
                self.record_activity(event);
            }
            Notice::Url(_) | Notice::Custom { .. } | Notice::File { .. } => self.record_activity(event),
        }
    }

    /// A question to the customer stays open until the next one.
    fn record_question(&mut self, event: &Event, rich: Option<&RichPart>) {
        if let Some(RichPart::Content(content)) = rich
            && matches!(event.audience, Audience::All | Audience::Only(_))
            && let Some(question) = content.question(event.seq)
        {
            self.question = Some(Box::new(question));
        }
    }

    fn record_file(&mut self, event: &Event, bytes: u64) {
        if self.files.len() >= limits::SESSION_FILES_MAX {
            self.files.pop_front();
        }
        let is_from_customer = matches!(event.by, Actor::Party(party) if !self.is_staff_party(party));
        let by = event.by.clone();
        let audience = event.audience;
        self.files.push_back(SharedFile { seq: event.seq, by, audience, bytes, is_from_customer });
    }

    /// The flow's own messages do not reset the idle timer, but are recorded for its step.
    fn record_activity(&mut self, event: &Event) {
        let is_from_flow = match event.by {
            Actor::Party(party) => {
                self.present_party(party).is_some_and(|present| present.party.role == Role::Flow)
            }
            Actor::System => true,
            Actor::Staff(_) | Actor::Integration(_) => false,
        };
        if !is_from_flow {
            self.reset_idle(event);
        } else if let Some(at) = &mut self.flow {
            if let Some(custom) =
                at.custom_step.as_mut().filter(|_| at.has_sent_message && self.idle_close_at.is_none())
            {
                custom.repeated_messages = custom.repeated_messages.saturating_add(1);
            }
            (at.has_sent_message, at.last_sent_at) = (true, event.at);
        }
    }
}
