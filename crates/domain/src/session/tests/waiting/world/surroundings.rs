//! What happens around the open conversation: changes of accounts, failures in the previous one, and housekeeping.

use holdfast_base::types::{AgentId, Audience, Role, Seq};

use super::{ANSWER, Kind, World};
use crate::session::event::*;
use crate::session::input::Act;
use crate::session::return_wait_act;

impl World {
    pub(super) fn assign_by_job(&mut self, variant: usize) {
        let agent = AgentId(["eve", "adam"][variant % 2].into());
        self.act(Actor::System, Act::Assign { agent, listed_seq: self.latest.session.seq() });
    }

    /// The assignee goes away, is disabled, moves to another unit, or has returned.
    pub(super) fn change_account(&mut self, variant: usize) {
        let Some(agent) = self.latest.session.inbox_assignee().cloned() else { return };
        let account = self.latest.center.agents.get_mut(&agent).expect("an account");
        let days = ["2999-01-01", "2999-01-01", "1970-01-02"];
        account.away_until = days.get(variant % 5).map(|day| (*day).to_owned());
        account.disabled = variant % 5 == 3;
        account.units = vec![if variant % 5 == 4 { "other" } else { "main" }.into()];
    }

    pub(super) fn failure_of(&self, seq: Seq) -> ChannelEvent {
        self.channel_event(ChannelEventKind::Receipt(ChannelReceipt {
            status: ReceiptStatus::Failed,
            message_id: None,
            correlation: Some(Correlation { seq, part: 0 }),
            watermark: None,
            reason: None,
            error_code: None,
            retries_max: 0,
        }))
    }

    /// A person's last answer in the previous conversation fails, and its owner passes the wait on.
    pub(super) fn fail_previous_answer(&mut self) {
        let Some(position) = self.earlier.len().checked_sub(1) else { return };
        let answer = self.oracle.entries.iter().rfind(|it| it.key.0 == position && it.kind == Kind::Answer);
        let Some(key) =
            answer.filter(|it| it.is_visible_to_customer && self.setup.channel.is_some()).map(|it| it.key)
        else {
            return;
        };
        let failure = Act::ReceiveChannelEvent(Box::new(self.failure_of(key.1)));
        let previous = &mut self.earlier[position];
        if previous.session.open_follow_up().is_some() || !self.latest.session.head().can_take_over_wait() {
            return;
        }
        previous.now = self.latest.now;
        let before = previous.session.seq();
        previous.submit(Actor::System, failure);
        if previous.session.seq() == before {
            return;
        }
        let since = previous.session.late_follow_up(before).expect("a failed answer is listed").waiting_since;
        let resolved =
            FollowUpResolved { replied_in: Some(self.latest.session.id()), is_other_thread: false };
        previous.submit(Actor::System, Act::ResolveFollowUp(resolved));
        assert!(self.act(Actor::System, return_wait_act(since)), "{}", self.latest.output);
        self.oracle.find(key).for_each(|entry| entry.is_visible_to_customer = false);
    }

    /// Acts that must neither start nor end a wait.
    pub(super) fn run_neutral_act(&mut self, variant: usize) {
        let adam = AgentId("adam".into());
        let last = self.latest.session.seq();
        let redaction =
            MessageRedacted { seq: Seq(3), ranges: Vec::new(), field: None, state_fields: Vec::new() };
        let target = ConsultTarget::Agent(adam.clone());
        let acts = [
            Act::Note { text: ANSWER.into() },
            Act::Mention { text: ANSWER.into(), agents: vec![adam] },
            Act::message(ANSWER, Audience::Staff),
            Act::Typing { is_typing: true, preview: Some(ANSWER.into()) },
            Act::ChangeUserdata {
                set: [("agent.order".into(), variant.to_string())].into(),
                remove: Vec::new(),
            },
            Act::Disposition { code: "solved".into() },
            Act::ChangeTags(TagChange { add: vec!["late".into()], ..TagChange::default() }),
            Act::MarkSeen,
            Act::Correct(Correction::LateNote { text: ANSWER.into() }),
            Act::Correct(Correction::LateTags(TagChange {
                add: vec!["late".into()],
                ..TagChange::default()
            })),
            Act::Consult(Consult {
                target,
                mode: holdfast_base::types::ConsultMode::Consult,
                note: None,
                is_agent_available: false,
            }),
            Act::EndConsult {
                consult_seq: self.latest.session.consults().first().map_or(last, |it| it.request_seq),
            },
            Act::RemoveFile { file_seq: self.latest.session.files.back().map_or(last, |file| file.seq) },
            Act::Redact { redaction, audience: Audience::All },
            Act::Join {
                role: Role::Agent,
                nick: "EVE".into(),
                agent: Some(self.current_agent()),
                audience: Audience::Staff,
                invitation_holder: None,
            },
        ];
        self.act_as_agent(acts[variant % acts.len()].clone());
    }
}
