//! Both sides of a merge. The other conversation is played too, and the writes are those of the API.

use holdfast_base::types::{MessageId, SessionId, Time};

use super::super::THREAD_ORDER;
use super::{Kind, Step, World};
use crate::session::event::*;
use crate::session::input::{Act, ActRequest, Input};
use crate::session::tests::Play;
use crate::session::{Session, return_wait};

pub(super) const OTHER: SessionId = SessionId([9; 16]);

/// Returns whether the act was accepted.
fn submit(play: &mut Play, by: &str, correction: Correction) -> bool {
    let after = Some(play.session.seq());
    let id = MessageId(format!("merge-{}", play.session.seq()));
    let output = play.output.len();
    play.input(&Input::Request(ActRequest { by: play.by(by), id, after, act: Act::Correct(correction) }));
    !play.output[output..].contains("refused")
}

fn merge(source: &mut Play, target: &mut Play) -> bool {
    let waiting_since = source.session.waiting_since(&source.service);
    let merge = Merge { into: target.session.id(), waiting_since, is_dry_run: true };
    let link = Linked { session: source.session.id(), kind: LinkKind::MergedFrom, waiting_since };
    submit(source, "sam", Correction::Merge(merge))
        && submit(target, "sam", Correction::Link(link))
        && submit(source, "sam", Correction::Merge(Merge { is_dry_run: false, ..merge }))
}

impl World {
    /// The customer's other email, which arrived after the previous step.
    fn partner(&self, is_answered: bool) -> Self {
        let mut partner = Self::new(self.setup);
        (partner.play.session, partner.play.now) = (Session::new(OTHER), Time(self.play.now.0 - 500));
        partner.perform(Step::Ask, 0);
        if is_answered {
            [Step::Take, Step::Answer, Step::Deliver].into_iter().for_each(|step| partner.perform(step, 1));
        }
        partner.pass(500);
        partner
    }

    pub(super) fn merge_in(&mut self, pick: usize) {
        if self.setup.channel != Some("mail") {
            return;
        }
        let mut partner = self.partner(pick.is_multiple_of(4));
        if merge(&mut partner.play, &mut self.play) {
            partner.oracle.wait().latest.into_iter().for_each(|at| self.note_at(Kind::Request, at));
            self.merged.push(partner.play);
        }
    }

    /// The wait leaves this thread, which is like a dismissal.
    pub(super) fn merge_away(&mut self) {
        if self.setup.channel != Some("mail") {
            return;
        }
        let mut target = self.partner(true).play;
        let expected = self.oracle.wait().latest.filter(|_| self.is_settled());
        let was_waiting = self.play.session.waiting_since(&self.play.service).is_some();
        if merge(&mut self.play, &mut target) {
            let moved = target.session.waiting_since(&target.service);
            let has_moved = |latest: Time| moved.is_some_and(|since| since.since(latest) <= THREAD_ORDER);
            assert!(expected.is_none_or(has_moved), "the target lacks the wait\n{}", self.play.transcript());
            if was_waiting {
                self.resolve_earlier(false);
                self.note_at(Kind::Dismissal, self.play.now);
            }
        }
    }

    /// The answer in a merged conversation bounces, and its owner passes the wait on to the target.
    pub(super) fn fail_merged(&mut self) {
        let Some(mut source) = self.merged.pop_if(|_| self.play.session.head().can_show_wait()) else {
            return;
        };
        let answer = source.events.iter().rfind(|event| event.what.main_text() == Some(super::ANSWER));
        let Some(failure) = answer.map(|answer| self.failure_of(answer.seq)) else { return };
        let before = source.session.seq();
        source.now = self.play.now;
        source.ask(Actor::System, Act::ReceiveChannelEvent(Box::new(failure)));
        let entry = source.session.late_follow_up(before).expect("a failed answer is listed").clone();
        assert!(self.act(Actor::System, return_wait(entry.since)), "{}", self.play.output);
        let resolved = FollowUpResolved { replied_in: Some(self.play.session.id()), is_other_thread: true };
        let (id, act) = (MessageId("wait".into()), Act::ResolveFollowUp(resolved));
        source.input(&Input::Request(ActRequest { by: Actor::System, id, after: Some(entry.seq), act }));
        assert!(source.session.open_follow_up().is_none(), "the moved wait is still listed");
        // It is like the thread's first request, unless a later answer follows that.
        self.note_at(Kind::PossibleRequest, entry.since);
        if self.oracle.wait().latest.is_none() && self.is_settled() {
            self.note_at(Kind::Request, self.play.now);
        }
    }
}
