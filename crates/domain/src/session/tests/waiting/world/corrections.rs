//! Completions that can be undone, whole emails, and reopening without a message.

use holdfast_base::types::Seq;

use super::{ANSWER, Kind, World, file_notice};
use crate::session::Phase;
use crate::session::event::*;
use crate::session::input::Act;

const PROMISE: &str = "I will get back to you.\n\n![shot.png](file:1)";

impl World {
    pub(super) fn complete_later(&mut self, variant: usize) {
        let outcome =
            [CompleteAs::Done, CompleteAs::Spam, CompleteAs::Done, CompleteAs::Dismissed][variant % 4];
        let before = self.latest.session.seq();
        self.act_as_agent(Act::Correct(Correction::Complete {
            disposition: None,
            note: None,
            outcome,
            reply_after: None,
        }));
        self.record_dismissal(before);
    }

    /// A completion dismisses the customer when it closes the conversation, which may be later.
    pub(super) fn record_dismissal(&mut self, before: Seq) {
        // The system dismisses only machine mail, which excuses no request.
        let mut events =
            self.latest.events.iter().filter(|event| event.seq > before && event.by != Actor::System);
        if events.any(|event| matches!(event.kind, EventKind::FollowUpResolved(_))) {
            self.resolve_earlier(false);
            self.record(Kind::Dismissal, Seq(0), true);
        }
    }

    pub(super) fn undo(&mut self) {
        if self.latest.session.completion().is_some() {
            let before = self.latest.session.seq();
            self.act_as_agent(Act::Pull(Pull::default()));
            for event in self.latest.events.iter().filter(|event| event.seq > before) {
                if let EventKind::MessageDeleted(deleted) = &event.kind {
                    self.oracle.retract((self.earlier.len(), deleted.seq));
                }
            }
        }
    }

    /// The oracle knows only the text, whose fate the files share.
    pub(super) fn send_email(&mut self, variant: usize) {
        let before = self.latest.session.seq();
        let after_sending = match variant % 4 {
            0 => Some(AfterSending::Complete { disposition: None, note: None }),
            1 => Some(AfterSending::Snooze { due: None }),
            _ => None,
        };
        let email = Some(Box::new(WholeEmail {
            files: vec![file_notice(), file_notice()],
            after_sending,
            ..WholeEmail::default()
        }));
        let (text, kind) = if variant % 3 == 2 { (PROMISE, Kind::Promise) } else { (ANSWER, Kind::Answer) };
        let reply = Act::Reply {
            text: text.into(),
            rich: None,
            reply_to: None,
            cc: None,
            ignores_collision: true,
            email,
        };
        self.has_snoozed |= self.act_as_agent(reply) && variant % 4 == 1;
        self.record_reply(before, Some(text), kind);
        self.record_dismissal(before);
    }

    /// It also reaches a queued web chat.
    pub(super) fn reply_in_bulk(&mut self) {
        let before = self.latest.session.seq();
        let is_chat = self.setup.channel != Some("mail");
        let email = Some(Box::new(WholeEmail { is_chat, is_bulk: true, ..WholeEmail::default() }));
        let text = ANSWER.into();
        self.latest.center.queues.values_mut().for_each(|queue| queue.pull = true);
        self.act_as_agent(Act::Reply {
            text,
            rich: None,
            reply_to: None,
            cc: None,
            ignores_collision: true,
            email,
        });
        self.record_reply(before, Some(ANSWER), Kind::Answer);
    }

    pub(super) fn reopen(&mut self) {
        let is_member = self.latest.center.is_team_member(&self.current_agent(), "main");
        if self.latest.session.phase() <= Phase::Online || !is_member {
            return;
        }
        let init = Box::new(self.continue_thread());
        let nick = "Ann".into();
        let text = String::new();
        let start = StartOnChannel {
            init,
            customer_nick: nick,
            text,
            rich: None,
            reservation: None,
            is_follow_up: true,
            email: None,
        };
        let reopen = Correction::Reopen { start: Box::new(start), tags: Vec::new() };
        assert!(self.act_as_agent(Act::Correct(reopen)), "{}", self.latest.output);
        self.is_connected = self.setup.channel.is_some();
        let resolved =
            FollowUpResolved { replied_in: Some(self.latest.session.id()), is_other_thread: false };
        let previous = self.earlier.last_mut().expect("the reopened conversation");
        previous.submit(Actor::System, Act::ResolveFollowUp(resolved));
    }
}
