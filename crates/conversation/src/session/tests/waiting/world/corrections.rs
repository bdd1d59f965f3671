//! Completions that can be undone, reopening without a message, and both sides of a merge.

use holdfast_base::types::{MessageId, Seq, SessionId, Time};

use super::{ANSWER, Entry, Kind, World, file};
use crate::session::Phase;
use crate::session::event::*;
use crate::session::input::{Act, ActRequest, Input};

const OTHER: SessionId = SessionId([9; 16]);

impl World {
    pub(super) fn complete_later(&mut self, pick: usize) {
        let outcome = [CompleteAs::Done, CompleteAs::Spam, CompleteAs::Done, CompleteAs::Dismissed][pick % 4];
        let before = self.play.session.seq();
        self.staff(Act::Correct(Correction::Complete {
            disposition: None,
            note: None,
            outcome,
            reply_after: None,
        }));
        self.note_dismissal(before);
    }

    /// A completion dismisses the customer when it closes the conversation, which may be later.
    pub(super) fn note_dismissal(&mut self, before: Seq) {
        // The system dismisses only machine mail, which excuses no request.
        let mut events =
            self.play.events.iter().filter(|event| event.seq > before && event.by != Actor::System);
        if events.any(|event| matches!(event.what, EventKind::FollowUpResolved(_))) {
            self.resolve_earlier(false);
            self.note(Kind::Dismissal, Seq(0), true);
        }
    }

    pub(super) fn undo(&mut self) {
        if self.play.session.completion().is_some() {
            let before = self.play.session.seq();
            self.staff(Act::Pull(Pull::default()));
            for event in self.play.events.iter().filter(|event| event.seq > before) {
                if let EventKind::MessageDeleted(deleted) = &event.what {
                    self.oracle.take_back((self.earlier.len(), deleted.seq));
                }
            }
        }
    }

    /// The oracle knows only the text, whose fate the file shares.
    pub(super) fn send_email(&mut self, pick: usize) {
        let before = self.play.session.seq();
        let then = match pick % 4 {
            0 => Some(AfterSending::Complete { disposition: None, note: None }),
            1 => Some(AfterSending::Snooze { due: None }),
            _ => None,
        };
        let email = Some(Box::new(WholeEmail { files: vec![file()], then, ..WholeEmail::default() }));
        let text = ANSWER.into();
        let reply = Act::Reply { text, rich: None, reply_to: None, cc: None, is_unguarded: true, email };
        self.has_snoozed |= self.staff(reply) && pick % 4 == 1;
        self.note_reply(before, Some(ANSWER), Kind::Answer);
        self.note_dismissal(before);
    }

    pub(super) fn reopen(&mut self) {
        let is_member = self.play.center.is_team_member(&self.worker(), "main");
        if self.play.session.phase() <= Phase::Online || !is_member {
            return;
        }
        let birth = Box::new(self.continue_thread());
        let nick = "Ann".into();
        let text = String::new();
        let start = StartOnChannel {
            birth,
            nick,
            text,
            rich: None,
            reservation: None,
            is_follow_up: true,
            email: None,
        };
        let reopen = Correction::Reopen { start: Box::new(start), tags: Vec::new() };
        assert!(self.staff(Act::Correct(reopen)), "{}", self.play.output);
        self.is_connected = self.setup.channel.is_some();
        let resolved = FollowUpResolved { replied_in: Some(self.play.session.id()), is_other_thread: false };
        let previous = self.earlier.last_mut().expect("the reopened conversation");
        previous.ask(Actor::System, Act::ResolveFollowUp(resolved));
    }

    /// The customer's other email is merged into this one. It arrived after the previous step, and may be answered.
    pub(super) fn merge_in(&mut self, pick: usize) {
        let waiting_since = (!pick.is_multiple_of(4)).then(|| Time(self.play.now.0 - 500));
        let link = Linked { session: OTHER, kind: LinkKind::MergedFrom, waiting_since };
        if self.staff(Act::Correct(Correction::Link(link)))
            && let Some(at) = waiting_since
        {
            let key = (self.earlier.len(), Seq(0));
            self.oracle.entries.push(Entry {
                kind: Kind::Request,
                at,
                key,
                exists: true,
                is_taken_back: false,
            });
        }
    }

    /// The wait leaves this thread, which is like a dismissal.
    pub(super) fn merge_away(&mut self) {
        let waiting_since = self.play.session.waiting_since(&self.play.service);
        let before = self.play.session.seq();
        let act = Act::Correct(Correction::Merge(Merge { into: OTHER, waiting_since, is_dry_run: false }));
        let by = Actor::Staff(self.worker());
        let id = MessageId(format!("merge-{before}"));
        self.play.input(&Input::Request(ActRequest { by, id, after: Some(before), act }));
        if self.play.session.seq() > before && waiting_since.is_some() {
            self.resolve_earlier(false);
            self.note(Kind::Dismissal, Seq(0), true);
        }
    }
}
