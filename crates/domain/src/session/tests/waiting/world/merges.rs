//! Both sides of a merge. The other conversation is played too, and the writes are those of the API.

use holdfast_base::types::{MessageId, SessionId, Time};

use super::super::THREAD_ORDER_SLACK_MS;
use super::{Kind, Step, World};
use crate::session::event::*;
use crate::session::input::{Act, ActRequest, Input};
use crate::session::tests::Harness;
use crate::session::{Session, return_wait_act};

pub(super) const OTHER_SESSION: SessionId = SessionId([9; 16]);

/// Returns whether the act was accepted.
fn submit_correction(play: &mut Harness, by: &str, correction: Correction) -> bool {
    let after = Some(play.session.seq());
    let id = MessageId(format!("merge-{}", play.session.seq()));
    let output = play.output.len();
    play.input(&Input::Request(ActRequest {
        by: play.by(by),
        id,
        known_seq: after,
        act: Act::Correct(correction),
    }));
    !play.output[output..].contains("refused")
}

fn merge(source: &mut Harness, target: &mut Harness) -> bool {
    let waiting_since = source.session.waiting_since(&source.service);
    let merge = Merge { into: target.session.id(), waiting_since, is_dry_run: true };
    let link = SessionLinked { session: source.session.id(), kind: LinkKind::MergedFrom, waiting_since };
    submit_correction(source, "sam", Correction::Merge(merge))
        && submit_correction(target, "sam", Correction::Link(link))
        && submit_correction(source, "sam", Correction::Merge(Merge { is_dry_run: false, ..merge }))
}

impl World {
    /// The customer's other email, which arrived after the previous step.
    fn merge_partner(&self, is_answered: bool) -> Self {
        let mut partner = Self::new(self.setup);
        (partner.latest.session, partner.latest.now) =
            (Session::new(OTHER_SESSION), Time(self.latest.now.0 - 500));
        partner.perform(Step::Ask, 0);
        if is_answered {
            [Step::Take, Step::Answer, Step::Deliver].into_iter().for_each(|step| partner.perform(step, 1));
        }
        partner.advance_ms(500);
        partner
    }

    pub(super) fn merge_in(&mut self, variant: usize) {
        if self.setup.channel != Some("mail") {
            return;
        }
        let mut partner = self.merge_partner(variant.is_multiple_of(4));
        if merge(&mut partner.latest, &mut self.latest) {
            partner.oracle.wait().latest.into_iter().for_each(|at| self.record_at(Kind::Request, at));
            self.merged_sessions.push(partner.latest);
        }
    }

    /// The wait leaves this thread, which is like a dismissal.
    pub(super) fn merge_away(&mut self) {
        if self.setup.channel != Some("mail") {
            return;
        }
        let mut target = self.merge_partner(true).latest;
        let expected = self.oracle.wait().latest.filter(|_| self.has_nothing_to_send());
        let was_waiting = self.latest.session.waiting_since(&self.latest.service).is_some();
        if merge(&mut self.latest, &mut target) {
            let moved = target.session.waiting_since(&target.service);
            let has_moved =
                |latest: Time| moved.is_some_and(|since| since.since(latest) <= THREAD_ORDER_SLACK_MS);
            assert!(
                expected.is_none_or(has_moved),
                "the target lacks the wait\n{}",
                self.latest.transcript()
            );
            if was_waiting {
                self.resolve_earlier(false);
                self.record_at(Kind::Dismissal, self.latest.now);
            }
        }
    }

    /// The answer in a merged conversation bounces, and its owner passes the wait on to the target.
    pub(super) fn bounce_merged_answer(&mut self) {
        let Some(mut source) =
            self.merged_sessions.pop_if(|_| self.latest.session.head().can_take_over_wait())
        else {
            return;
        };
        let answer = source.events.iter().rfind(|event| event.kind.main_text() == Some(super::ANSWER));
        let Some(failure) = answer.map(|answer| self.failure_of(answer.seq)) else { return };
        let before = source.session.seq();
        source.now = self.latest.now;
        source.submit(Actor::System, Act::ReceiveChannelEvent(Box::new(failure)));
        let entry = source.session.late_follow_up(before).expect("a failed answer is listed").clone();
        assert!(self.act(Actor::System, return_wait_act(entry.waiting_since)), "{}", self.latest.output);
        let resolved = FollowUpResolved { replied_in: Some(self.latest.session.id()), is_other_thread: true };
        let (id, act) = (MessageId("wait".into()), Act::ResolveFollowUp(resolved));
        source.input(&Input::Request(ActRequest {
            by: Actor::System,
            id,
            known_seq: Some(entry.listed_seq),
            act,
        }));
        assert!(source.session.open_follow_up().is_none(), "the moved wait is still listed");
        // It is like the thread's first request, unless a later answer follows that.
        self.record_at(Kind::PossibleRequest, entry.waiting_since);
        if self.oracle.wait().latest.is_none() && self.has_nothing_to_send() {
            self.record_at(Kind::Request, self.latest.now);
        }
    }
}
