//! The one definition of a waiting customer (promise P14): they wait since their oldest request that no standing
//! answer follows. Requests stay in the fold after they are answered, because the answer may still be lost.
//! `follow_up` classifies the events, and every list, deadline and verdict reads the result.

pub(super) mod history;

use std::collections::{BTreeMap, VecDeque};

use holdfast_base::codec::Row;
use holdfast_base::types::{Seq, Time};

use crate::session::input::Act;

/// The userdata key with which the system starts a wait, or passes one on to an open conversation. It is not kept.
pub(super) const RETURNED_WAIT_KEY: &str = "system.returned_wait";
/// The requests and answers that are remembered. Beyond that, the oldest answer is final.
const TURNS_MAX: usize = 64;

#[rustfmt::skip]
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub(super) enum TurnKind {
    /// The customer wrote something that needs an answer.
    #[store(0)] Request,
    /// The customer was passed on to an agent.
    #[store(1)] Handover,
    #[store(2)] AskedToWait,
    #[store(3)] PersonAnswer,
    #[store(4)] BotAccountAnswer,
    #[store(5)] FlowBotAnswer,
    #[store(6)] ApiKeyAnswer,
}

/// Why a message of ours does not stand.
#[rustfmt::skip]
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub(super) enum LossReason {
    /// It was canceled, retracted or skipped, or turned out not to be an answer.
    #[store(0)] Withdrawn,
    /// It failed, bounced or was never seen. It may still arrive.
    #[store(1)] Undelivered,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
struct Turn {
    #[store(1)]
    kind: TurnKind,
    /// The message; 0 for a request that cannot be unsent.
    #[store(2, default)]
    seq: Seq,
    #[store(3)]
    at: Time,
    #[store(4)]
    loss: Option<LossReason>,
    /// For a request: only an agent's answer counts.
    #[store(5)]
    needs_agent: bool,
    /// For a program's answer: the customer has confirmed it.
    #[store(6)]
    is_confirmed: bool,
    /// For a request: it is machine mail, which a close dismisses.
    #[store(7)]
    is_machine: bool,
}

/// Which unconfirmed answers of programs count.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum AnswerTrust {
    All,
    ApiKeys,
    None,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Wait {
    pub since: Time,
    /// False if every request has an answer that could not be delivered.
    pub is_unanswered: bool,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Row)]
#[store(reserved(8, 9))]
pub(crate) struct Waits {
    /// Set when the first customer joins. A checkpoint of 0.5.0 or earlier lacks it.
    #[store(1)]
    pub(super) is_tracked: bool,
    #[store(2)]
    turns: VecDeque<Turn>,
    #[store(3, default)]
    pub(super) forgotten_up_to: Seq,
    #[store(4)]
    pub(super) has_request: bool,
    #[store(5)]
    pub(super) customer_wrote_at: Option<Time>,
    /// The earliest start of a live chat's deadline. `None` before its queue entry.
    #[store(6)]
    pub(super) deadline_counts_from: Option<Time>,
    #[store(7)]
    pub(super) missed_deadline_start: Option<Time>,
    #[store(10)]
    pub(super) has_closed_waiting: bool,
    /// Whether the fold also decides after the close, as it does from level 6 on.
    #[store(11)]
    pub(super) outlives_close: bool,
}

/// The act with which the system moves a wait from an earlier conversation of the thread into the open one.
pub fn return_wait_act(since: Time) -> Act {
    Act::ChangeUserdata { set: returned_wait_data(since), remove: Vec::new() }
}

pub(super) fn returned_wait_data(since: Time) -> BTreeMap<String, String> {
    BTreeMap::from([(RETURNED_WAIT_KEY.to_owned(), since.0.to_string())])
}

/// The start of the wait, if this userdata is that of [`return_wait_act`]. Masking must leave it intact.
pub(super) fn parse_returned_wait(key: &str, value: &str) -> Option<Time> {
    // Milliseconds have 13 digits until the year 2286.
    (key == RETURNED_WAIT_KEY && value.len() <= 13).then(|| value.parse().ok().map(Time))?
}

impl Turn {
    const fn is_request(&self) -> bool {
        matches!(self.kind, TurnKind::Request | TurnKind::Handover | TurnKind::AskedToWait)
    }

    const fn is_by_person(&self) -> bool {
        matches!(self.kind, TurnKind::AskedToWait | TurnKind::PersonAnswer)
    }

    const fn is_by_program(&self) -> bool {
        matches!(self.kind, TurnKind::BotAccountAnswer | TurnKind::FlowBotAnswer | TurnKind::ApiKeyAnswer)
    }

    /// Whether it is an answer that counts, provided that it stands.
    fn is_answer(&self, trust: AnswerTrust) -> bool {
        let is_trusted =
            trust == AnswerTrust::All || trust == AnswerTrust::ApiKeys && self.kind == TurnKind::ApiKeyAnswer;
        self.kind == TurnKind::PersonAnswer || self.is_by_program() && (self.is_confirmed || is_trusted)
    }
}

impl Waits {
    /// The positions of the requests that no standing answer follows, newest first, each with whether an
    /// undelivered answer follows it.
    fn open_requests(&self, trust: AnswerTrust) -> impl Iterator<Item = (usize, bool)> {
        let ends_all = move |turn: &Turn| {
            let is_agents = matches!(turn.kind, TurnKind::PersonAnswer | TurnKind::BotAccountAnswer);
            is_agents && turn.loss.is_none() && turn.is_answer(trust)
        };
        let mut has_bot_answer = false;
        let mut has_undelivered = false;
        let latest = self.turns.iter().enumerate().rev().take_while(move |(_, turn)| !ends_all(turn));
        latest.filter_map(move |(position, turn)| {
            if turn.is_answer(trust) {
                has_bot_answer |= turn.loss.is_none();
                has_undelivered |= turn.loss == Some(LossReason::Undelivered);
            }
            let is_open = turn.is_request() && turn.loss.is_none() && (turn.needs_agent || !has_bot_answer);
            is_open.then_some((position, has_undelivered))
        })
    }

    pub(super) fn wait(&self, trust: AnswerTrust) -> Option<Wait> {
        let waits = self.open_requests(trust).map(|(position, has_undelivered)| Wait {
            since: self.turns[position].at,
            is_unanswered: !has_undelivered,
        });
        waits.reduce(Wait::merged_with)
    }

    /// The oldest request that no standing message of a person follows. Deadlines count from it.
    pub(super) fn silent_since(&self) -> Option<Time> {
        let latest = self.turns.iter().rev().take_while(|turn| !turn.is_by_person() || turn.loss.is_some());
        latest.filter(|turn| turn.is_request() && !turn.is_by_person()).map(|turn| turn.at).min()
    }

    /// The time of the latest standing message of a person.
    pub(super) fn replied_at(&self) -> Option<Time> {
        self.turns.iter().rfind(|turn| turn.is_by_person() && turn.loss.is_none()).map(|turn| turn.at)
    }

    /// Whether any answer was written and not withdrawn.
    pub(super) fn has_answer(&self, trust: AnswerTrust) -> bool {
        self.forgotten_up_to > Seq(0)
            || self.turns.iter().any(|turn| turn.is_answer(trust) && turn.loss != Some(LossReason::Withdrawn))
    }

    /// Whether a person's answer was written and not withdrawn.
    pub(super) fn has_person_answer(&self) -> bool {
        self.turns
            .iter()
            .any(|turn| turn.kind == TurnKind::PersonAnswer && turn.loss != Some(LossReason::Withdrawn))
    }

    pub(super) fn was_asked_to_wait(&self) -> bool {
        self.turns.iter().any(|turn| turn.kind == TurnKind::AskedToWait)
    }

    /// Whether the conversation has neither a request, even an inherited one, nor an answer.
    pub(super) fn is_unused(&self) -> bool {
        self.turns.is_empty() && self.forgotten_up_to == Seq(0)
    }

    /// Whether something was written, and all of it was taken back.
    pub(super) fn is_withdrawn(&self) -> bool {
        !self.turns.is_empty()
            && self.forgotten_up_to == Seq(0)
            && self.turns.iter().all(|turn| turn.loss == Some(LossReason::Withdrawn))
    }

    pub(super) fn remembers_request(&self) -> bool {
        self.turns.iter().any(Turn::is_request)
    }

    pub(super) fn push(&mut self, kind: TurnKind, seq: Seq, at: Time) {
        if self.turns.len() >= TURNS_MAX {
            self.forget_oldest();
        }
        self.has_request |= kind == TurnKind::Request;
        let needs_agent = matches!(kind, TurnKind::Handover | TurnKind::AskedToWait);
        self.turns.push_back(Turn {
            kind,
            seq,
            at,
            loss: None,
            needs_agent,
            is_confirmed: false,
            is_machine: false,
        });
    }

    pub(super) fn mark_machine_mail(&mut self, seq: Seq) {
        self.turns.iter_mut().filter(|turn| turn.seq == seq).for_each(|turn| turn.is_machine = true);
    }

    /// Whether machine mail has arrived, and nobody else has asked, answered or promised anything.
    pub(super) fn has_only_machine_mail(&self) -> bool {
        self.forgotten_up_to == Seq(0)
            && !self.turns.is_empty()
            && self.turns.iter().all(|turn| turn.is_machine)
    }

    /// Adds a request that has no message, and that only an agent can answer.
    pub(super) fn add_agent_request(&mut self, at: Time) {
        self.push(TurnKind::Request, Seq(0), at);
        self.turns.back_mut().into_iter().for_each(|turn| turn.needs_agent = true);
    }

    /// Adds a request of an earlier conversation, whose answer was lost. If a later answer follows it, a new wait
    /// starts instead, so that staff learn of the loss. So does one that is returned as of now.
    pub(super) fn inherit_request(&mut self, since: Time, now: Time) {
        if since >= now {
            return self.add_agent_request(now);
        }
        if self.forgotten_up_to == Seq(0) {
            self.add_agent_request(since);
            self.turns.rotate_right(1);
        }
        if self.wait(AnswerTrust::All).is_none() {
            self.add_agent_request(now);
        }
    }

    /// Makes the oldest standing answer of a person final. Without one, the oldest request takes the place of the
    /// turn that follows it.
    fn forget_oldest(&mut self) {
        let answer =
            self.turns.iter().position(|turn| turn.kind == TurnKind::PersonAnswer && turn.loss.is_none());
        if let Some(position) = answer {
            self.forgotten_up_to = self.turns[position].seq;
            self.turns.drain(..=position);
            return;
        }
        let open = self.open_requests(AnswerTrust::None).last().map_or(0, |(position, _)| position);
        if open > 0 {
            self.turns.pop_front();
        } else if let (Some(next), Some(first)) = (self.turns.remove(1), self.turns.front_mut()) {
            first.seq = Seq(0);
            first.needs_agent |= next.needs_agent;
            first.is_machine &= next.is_machine;
        }
    }

    /// From now on, only an agent can end the wait. One starts if none runs.
    pub(super) fn hand_over(&mut self, at: Time) {
        let open: Vec<_> = self.open_requests(AnswerTrust::All).collect();
        open.iter().for_each(|(position, _)| self.turns[*position].needs_agent = true);
        if open.is_empty() || self.silent_since().is_none() {
            self.push(TurnKind::Handover, Seq(0), at);
        }
    }

    /// A bot has solved the matter after all.
    pub(super) fn cancel_handover(&mut self) {
        self.turns.retain(|turn| turn.kind != TurnKind::Handover);
        let requests = self.turns.iter_mut().filter(|turn| turn.kind == TurnKind::Request);
        requests.for_each(|turn| turn.needs_agent = false);
    }

    /// The customer's message is no request after all: it was unsent, or it answered the flow.
    pub(super) fn drop_request(&mut self, seq: Seq) {
        self.turns.retain(|turn| turn.kind != TurnKind::Request || turn.seq != seq);
    }

    /// Returns whether the message is remembered.
    pub(super) fn mark_lost(&mut self, seq: Seq, loss: LossReason) -> bool {
        let own = self.turns.iter_mut().find(|it| it.seq == seq && (it.is_by_person() || it.is_by_program()));
        own.map(|turn| turn.loss = turn.loss.filter(|it| *it == LossReason::Withdrawn).or(Some(loss)))
            .is_some()
    }

    /// Like [`Self::mark_lost`], but an answer that is no longer remembered starts a new wait.
    pub(super) fn mark_lost_or_restart(&mut self, seq: Seq, loss: LossReason, now: Time) {
        if !self.mark_lost(seq, loss) && seq <= self.forgotten_up_to && self.has_request {
            self.add_agent_request(now);
            self.push(TurnKind::PersonAnswer, seq, now);
            self.mark_lost(seq, loss);
        }
    }

    pub(super) fn restore_undelivered(&mut self, still_lost: impl Fn(Seq) -> bool) {
        for turn in &mut self.turns {
            turn.loss.take_if(|loss| *loss == LossReason::Undelivered && !still_lost(turn.seq));
        }
    }

    /// The answers since the latest request.
    fn latest_answers(&mut self) -> impl Iterator<Item = &mut Turn> {
        self.turns.iter_mut().rev().take_while(|turn| !turn.is_request())
    }

    /// The customer has not seen the answers to their latest request.
    pub(super) fn lose_latest_answers(&mut self) {
        self.latest_answers().for_each(|turn| turn.loss = turn.loss.or(Some(LossReason::Undelivered)));
    }

    /// What a program wrote since the latest request has turned out not to answer it.
    pub(super) fn reject_program_answers(&mut self) {
        let answers = self.latest_answers().filter(|turn| turn.is_by_program());
        answers.for_each(|turn| turn.loss = Some(LossReason::Withdrawn));
    }

    /// A program has answered the latest request, whether or not one of its messages read like an answer.
    pub(super) fn accept_program_answer(&mut self, kind: TurnKind, seq: Seq, at: Time) {
        if !self.latest_answers().any(|turn| turn.is_by_program() && turn.loss != Some(LossReason::Withdrawn))
        {
            self.push(kind, seq, at);
        }
    }

    pub(super) fn confirm_program_answers(&mut self) {
        self.latest_answers().for_each(|turn| turn.is_confirmed = turn.is_by_program());
    }

    /// An API key has closed the conversation, and so vouches for its answers.
    pub(super) fn confirm_api_key_answers(&mut self) {
        self.turns.iter_mut().for_each(|turn| turn.is_confirmed |= turn.kind == TurnKind::ApiKeyAnswer);
    }

    /// The thread's next conversation has taken the wait over. Answered requests stay, since their answer may fail.
    pub(super) fn transfer_to_next(&mut self) {
        let open: Vec<_> = self.open_requests(AnswerTrust::None).collect();
        for (position, _) in open {
            self.turns.remove(position);
        }
    }

    /// Staff have dismissed the wait, or another thread has taken it over.
    pub(super) fn dismiss(&mut self) {
        (self.turns, self.forgotten_up_to) = (VecDeque::new(), Seq(0));
    }
}

impl Wait {
    pub(super) fn merged_with(self, other: Self) -> Self {
        Self { since: self.since.min(other.since), is_unanswered: self.is_unanswered || other.is_unanswered }
    }
}
