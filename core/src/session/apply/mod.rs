//! What each event does to the state. Total over every event ever written: it never refuses and never panics, whatever
//! order the events come in, because an old journal must open under every later release.

use std::collections::{BTreeMap, VecDeque};

use crate::limits;
use crate::session::content::Rich;
use crate::session::event::{
    Actor, AfterLeave, Event, EventKind, LeaveReason, Notice, OfferEnd, Party, ReservationCommand, StepState,
    Target,
};
use crate::session::outbound::BOT_TURNS;
use crate::session::{
    BotAt, Ended, Entry, FlowAt, Offer, OwnStep, Past, Phase, Present, QueueEntry, Session, SharedFile, Work,
};
use crate::types::file::FileId;
use crate::types::{AgentId, Audience, PartyId, ReservationId, Role, Seq, Time};

impl Session {
    /// Makes the event so.
    pub fn apply(&mut self, event: &Event) {
        self.seq = event.seq;
        self.last_at = self.last_at.max(event.at);
        self.after_leave = AfterLeave::Keep;
        match &event.what {
            EventKind::Created(birth) => {
                let mut birth = birth.clone();
                self.data = std::mem::take(&mut birth.data);
                self.birth = Some(Box::new(birth));
                self.born_at = event.at;
                self.last_talk = event.at;
                self.phase = Phase::Online;
            }
            EventKind::Joined(_) | EventKind::Left { .. } | EventKind::Away(_) | EventKind::Back(_) => {
                self.apply_stay(event)
            }
            EventKind::Message { rich, .. } => {
                self.tally.messages += 1;
                self.ask_customer(event, rich.as_deref());
                self.hear(event);
                self.turn_to_bot(event);
            }
            EventKind::Notice(notice) => self.apply_notice(event, notice),
            EventKind::Data { set, removed } => {
                self.data.extend(set.iter().map(|(key, value)| (key.clone(), value.clone())));
                self.data.retain(|key, _| !removed.contains(key));
            }
            EventKind::Step { step, state } => self.apply_step(event, step, state),
            EventKind::Queued { .. }
            | EventKind::Offered { .. }
            | EventKind::OfferEnded { .. }
            | EventKind::Assigned { .. }
            | EventKind::Concluded { .. }
            | EventKind::Transferred(_)
            | EventKind::Settled { .. } => self.apply_line(event),
            EventKind::Disposition { code } => self.tally.disposition = Some(code.clone()),
            EventKind::Note { .. } | EventKind::Unknown(_) => {}
            EventKind::FileGone { file, .. } => self.files.retain(|shared| shared.seq != *file),
            EventKind::IdleAlert { closes_at } => {
                self.idle.alerted_twice = self.idle_closes.replace(*closes_at).is_some()
            }
            EventKind::Closed { why } => {
                self.phase = self.phase.max(Phase::Offline);
                self.closed = Some(Ended { at: event.at, why: *why });
                self.line.waiting = false;
                self.idle_closes = None;
            }
            EventKind::Stopped { .. } => {
                self.phase = Phase::Stopped;
                self.stopped = Some((event.at, event.seq));
                self.line.waiting = false;
            }
        }
    }

    fn apply_step(&mut self, event: &Event, step: &str, state: &StepState) {
        let nick = self.customer_nick().to_owned();
        let before = self.flow.take();
        let said_at = before.as_ref().map_or(Time(0), |at| at.said_at);
        let own = match state {
            StepState::Begun => None,
            StepState::Entered(entered) => {
                self.idle.alert_after = entered.idle_alert_after.or(self.idle.alert_after);
                self.idle.close_after = entered.idle_close_after.or(self.idle.close_after);
                if entered.prefer.is_some() {
                    self.line.prefer.clone_from(&entered.prefer);
                }
                let (flow, seq, request) = (entered.flow.clone(), event.seq, entered.request.clone());
                let bot = entered.bot.clone().map(|name| BotAt {
                    name,
                    party: PartyId(self.next_party),
                    turns: VecDeque::from([Seq(event.seq.0.saturating_add(1))]),
                    since: event.at,
                });
                Some(Box::new(OwnStep {
                    flow,
                    seq,
                    since: event.at,
                    result: before.and_then(|at| at.own).map(|own| own.result).unwrap_or_default(),
                    nick,
                    request,
                    bot,
                    repeats: 0,
                }))
            }
            StepState::Done(result) => before.and_then(|at| at.own).map(|own| {
                // The wait for an agent after the chat takes nothing from the time of the steps below.
                if self.phase == Phase::Offline && self.line.waiting {
                    self.last_talk = event.at;
                }
                // Whoever leaves such a step is not sought for any more.
                self.line.waiting = false;
                self.line.changed = event.seq;
                Box::new(OwnStep { result: result.clone(), bot: None, request: BTreeMap::new(), ..*own })
            }),
        };
        let begun = !matches!(state, StepState::Done(_));
        self.flow = Some(FlowAt { step: step.to_owned(), begun, said: false, said_at, own });
    }

    fn apply_stay(&mut self, event: &Event) {
        match &event.what {
            EventKind::Joined(party) => {
                self.next_party = self.next_party.max(party.id.0.saturating_add(1));
                self.customer_seen |= party.role == Role::Customer;
                self.present.retain(|here| here.party.id != party.id);
                self.present.push(Present {
                    party: party.clone(),
                    since: event.at,
                    away: None,
                    read: Seq(0),
                });
                if party.role != Role::Flow {
                    self.stir(event);
                }
            }
            EventKind::Left { party, reason, then } => {
                let ended = matches!(reason, LeaveReason::Closed | LeaveReason::Idle);
                self.depart(*party, (!ended).then_some(event.seq));
                let is_theirs =
                    |at: &mut FlowAt| at.own.as_mut().map(|own| own.bot.take_if(|bot| bot.party == *party));
                let _ = self.flow.as_mut().and_then(is_theirs);
                if *reason == LeaveReason::Own {
                    self.after_leave = *then;
                }
            }
            EventKind::Away(party) => self.with(*party, |here| here.away = Some(event.at)),
            EventKind::Back(party) => self.with(*party, |here| here.away = None),
            _ => {}
        }
    }

    fn with(&mut self, party: PartyId, change: impl FnOnce(&mut Present)) {
        if let Some(here) = self.present.iter_mut().find(|here| here.party.id == party) {
            change(here);
        }
    }

    fn depart(&mut self, party: PartyId, until: Option<Seq>) {
        let Some(at) = self.present.iter().position(|here| here.party.id == party) else { return };
        let gone = self.present.remove(at).party;
        if self.past.len() >= limits::PAST_PARTIES {
            self.past.pop_front();
        }
        let Party { id, role, agent, audience, .. } = gone;
        self.past.push_back(Past { id, role, agent, audience, until });
    }

    fn apply_notice(&mut self, event: &Event, notice: &Notice) {
        if let Notice::File { file, bytes, .. } = notice
            && FileId::parse(file).is_some()
        {
            self.share(event, *bytes);
        }
        let Actor::Party(party) = event.by else { return self.hear(event) };
        match notice {
            // A client tells by itself what it has shown: that is no sign of a person.
            Notice::Read(seq) => {
                self.with(party, |here| here.read = here.read.max(*seq));
                if let Some(bot) = self.bot().filter(|bot| bot.party == party) {
                    bot.turns.retain(|turn| turn > seq);
                    bot.since = event.at;
                }
            }
            Notice::Nick(nick) => {
                self.with(party, |here| here.party.nick.clone_from(nick));
                self.hear(event);
            }
            Notice::Url(_) | Notice::Custom { .. } | Notice::File { .. } => self.hear(event),
        }
    }

    /// A question to the customer is the open one until the next.
    fn ask_customer(&mut self, event: &Event, rich: Option<&Rich>) {
        if let Some(Rich::Content(content)) = rich
            && matches!(event.audience, Audience::All | Audience::Only(_))
            && let Some(question) = content.question(event.seq)
        {
            self.question = Some(Box::new(question));
        }
    }

    fn share(&mut self, event: &Event, bytes: u64) {
        if self.files.len() >= limits::SESSION_FILES {
            self.files.pop_front();
        }
        let is_customers = matches!(event.by, Actor::Party(party) if !self.is_of_staff(party));
        let (by, audience) = (event.by.clone(), event.audience);
        self.files.push_back(SharedFile { seq: event.seq, by, audience, bytes, is_customers });
    }

    /// Somebody said something. The flow's own words do not count as life, but are remembered for its step.
    fn hear(&mut self, event: &Event) {
        let flow = match event.by {
            Actor::Party(party) => self.find(party).is_some_and(|here| here.party.role == Role::Flow),
            Actor::System => true,
            Actor::Staff(_) | Actor::Integration(_) => false,
        };
        if !flow {
            self.stir(event);
        } else if let Some(at) = &mut self.flow {
            if let Some(own) = at.own.as_mut().filter(|_| at.said && self.idle_closes.is_none()) {
                own.repeats = own.repeats.saturating_add(1);
            }
            (at.said, at.said_at) = (true, event.at);
        }
    }

    /// The bot that the flow lets talk.
    fn bot(&mut self) -> Option<&mut BotAt> {
        self.flow.as_mut()?.own.as_mut()?.bot.as_mut()
    }

    /// What a person says to everybody is a turn of the bot.
    fn turn_to_bot(&mut self, event: &Event) {
        let Actor::Party(party) = event.by else { return };
        let is_person = self.find(party).is_some_and(Present::is_person);
        if let Some(bot) = self.bot().filter(|_| is_person && event.audience == Audience::All) {
            if bot.turns.is_empty() {
                bot.since = event.at;
            }
            // One more than it may leave open tells that it has failed.
            if bot.turns.len() <= BOT_TURNS {
                bot.turns.push_back(event.seq);
            }
        }
    }

    /// Starts the silence anew.
    const fn stir(&mut self, event: &Event) {
        self.last_talk = event.at;
        self.idle_closes = None;
    }

    fn apply_line(&mut self, event: &Event) {
        match &event.what {
            EventKind::Queued { queue, priority, since } => {
                if !self.line.waiting {
                    self.line.wait_from = event.at;
                    self.line.avoid.clear();
                }
                self.line.place =
                    Some(QueueEntry { queue: queue.clone(), priority: *priority, since: *since });
                self.line.waiting = matches!(self.phase, Phase::Online | Phase::Offline);
                self.line.changed = event.seq;
                self.stir(event);
            }
            EventKind::Offered { reservation, agent, deadline, .. } => {
                let (reservation, deadline) = (*reservation, *deadline);
                self.line.offer = Some(Offer { reservation, agent: agent.clone(), deadline });
            }
            EventKind::OfferEnded { reservation, why } => self.end_offer(event, *reservation, *why),
            EventKind::Assigned { reservation, agent } => {
                self.line.offer = None;
                self.line.waiting = false;
                self.line.prefer = None;
                self.line.avoid.clear();
                self.line.work = Some(Work { reservation: *reservation, agent: agent.clone() });
                self.serve(agent);
                self.send(event, *reservation, agent.clone(), ReservationCommand::Engage);
                self.stir(event);
            }
            EventKind::Concluded { reservation, agent, .. } => {
                if self.line.work.as_ref().is_some_and(|work| work.reservation == *reservation) {
                    self.line.work = None;
                }
                self.send(event, *reservation, agent.clone(), ReservationCommand::Release);
            }
            EventKind::Transferred(target) => {
                self.line.sent = true;
                self.line.prefer = match target {
                    Target::Agent(agent) => Some(agent.clone()),
                    Target::Queue(_) => None,
                };
            }
            EventKind::Settled { reservation, errand } => {
                self.line.outbox.retain(|entry| (entry.reservation, entry.errand) != (*reservation, *errand));
            }
            _ => {}
        }
    }

    fn end_offer(&mut self, event: &Event, reservation: ReservationId, why: OfferEnd) {
        let Some(offer) = self.line.offer.take_if(|offer| offer.reservation == reservation) else { return };
        self.line.changed = event.seq;
        if self.line.prefer.as_ref() == Some(&offer.agent) {
            self.line.prefer = None;
        }
        if matches!(why, OfferEnd::Declined | OfferEnd::TimedOut) {
            self.line.avoid.retain(|agent| *agent != offer.agent);
            self.line.avoid.push(offer.agent.clone());
            if self.line.avoid.len() > limits::AVOIDED_AGENTS {
                self.line.avoid.remove(0);
            }
        }
        self.send(event, reservation, offer.agent, ReservationCommand::Release);
    }

    /// A later errand about the same reservation takes the place of the earlier: released is released.
    fn send(
        &mut self,
        event: &Event,
        reservation: ReservationId,
        agent: AgentId,
        errand: ReservationCommand,
    ) {
        self.line.outbox.retain(|entry| entry.reservation != reservation);
        self.line.outbox.push(Entry { reservation, agent, errand, seq: event.seq });
        if errand == ReservationCommand::Release && !self.line.ended.contains(&reservation) {
            if self.line.ended.len() >= limits::ENDED_RESERVATIONS {
                self.line.ended.pop_front();
            }
            self.line.ended.push_back(reservation);
        }
    }

    fn serve(&mut self, agent: &AgentId) {
        if self.tally.agents.len() < limits::PAST_PARTIES && !self.tally.agents.contains(agent) {
            self.tally.agents.push(agent.clone());
        }
    }
}
