//! What happens around the open conversation: changes of accounts, failures in the previous one, and housekeeping.

use holdfast_base::types::{AgentId, Audience, Role, Seq};

use super::{ANSWER, Kind, World};
use crate::session::event::*;
use crate::session::input::Act;
use crate::session::return_wait;

impl World {
    pub(super) fn assign_by_job(&mut self, pick: usize) {
        let agent = AgentId(["eve", "adam"][pick % 2].into());
        self.act(Actor::System, Act::Assign { agent, listed: self.play.session.seq() });
    }

    /// The assignee goes away, is disabled, moves to another unit, or has returned.
    pub(super) fn change_account(&mut self, pick: usize) {
        let Some(agent) = self.play.session.inbox_assignee().cloned() else { return };
        let account = self.play.center.agents.get_mut(&agent).expect("an account");
        let days = ["2999-01-01", "2999-01-01", "1970-01-02"];
        account.away_until = days.get(pick % 5).map(|day| (*day).to_owned());
        account.disabled = pick % 5 == 3;
        account.units = vec![if pick % 5 == 4 { "other" } else { "main" }.into()];
    }

    pub(super) fn failure_of(&self, seq: Seq) -> ChannelEvent {
        self.channel_event(ChannelEventKind::Receipt(ChannelReceipt {
            status: ReceiptStatus::Failed,
            of: None,
            correlation: Some(Correlation { seq, part: 0 }),
            watermark: None,
            reason: None,
            code: None,
            retries: 0,
        }))
    }

    /// A person's last answer in the previous conversation fails, and its owner passes the wait on.
    pub(super) fn fail_earlier(&mut self) {
        let Some(position) = self.earlier.len().checked_sub(1) else { return };
        let answer = self.oracle.entries.iter().rfind(|it| it.key.0 == position && it.kind == Kind::Answer);
        let Some(key) = answer.filter(|it| it.exists && self.setup.channel.is_some()).map(|it| it.key) else {
            return;
        };
        let failure = Act::ReceiveChannelEvent(Box::new(self.failure_of(key.1)));
        let previous = &mut self.earlier[position];
        if previous.session.open_follow_up().is_some() || !self.play.session.head().can_show_wait() {
            return;
        }
        previous.now = self.play.now;
        let before = previous.session.seq();
        previous.ask(Actor::System, failure);
        if previous.session.seq() == before {
            return;
        }
        let since = previous.session.late_follow_up(before).expect("a failed answer is listed").since;
        let resolved = FollowUpResolved { replied_in: Some(self.play.session.id()), is_other_thread: false };
        previous.ask(Actor::System, Act::ResolveFollowUp(resolved));
        assert!(self.act(Actor::System, return_wait(since)), "{}", self.play.output);
        self.oracle.find(key).for_each(|entry| entry.exists = false);
    }

    /// Acts that must neither start nor end a wait.
    pub(super) fn housekeep(&mut self, pick: usize) {
        let adam = AgentId("adam".into());
        let last = self.play.session.seq();
        let redaction = MessageRedacted { seq: Seq(3), ranges: Vec::new(), field: None, state: Vec::new() };
        let target = ConsultTarget::Agent(adam.clone());
        let acts = [
            Act::Note { text: ANSWER.into() },
            Act::Mention { text: ANSWER.into(), agents: vec![adam] },
            Act::say(ANSWER, Audience::Staff),
            Act::Typing { on: true, preview: Some(ANSWER.into()) },
            Act::Data { set: [("agent.order".into(), pick.to_string())].into(), remove: Vec::new() },
            Act::Disposition { code: "solved".into() },
            Act::Tags(TagChange { add: vec!["late".into()], ..TagChange::default() }),
            Act::Seen,
            Act::Correct(Correction::LateNote { text: ANSWER.into() }),
            Act::Correct(Correction::LateTags(TagChange {
                add: vec!["late".into()],
                ..TagChange::default()
            })),
            Act::Consult(Consult {
                target,
                mode: holdfast_base::types::ConsultMode::Consult,
                note: None,
                checked: false,
            }),
            Act::EndConsult { consult: self.play.session.consults().first().map_or(last, |it| it.seq) },
            Act::RemoveFile { file: self.play.session.files.back().map_or(last, |file| file.seq) },
            Act::Redact { redaction, audience: Audience::All },
            Act::Join {
                role: Role::Agent,
                nick: "EVE".into(),
                agent: Some(self.worker()),
                audience: Audience::Staff,
                holder: None,
            },
        ];
        self.staff(acts[pick % acts.len()].clone());
    }
}
