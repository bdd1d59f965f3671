//! What an input makes happen: the one entry, who the caller is, and the scratch copy on which the consequences of a
//! decision are worked out. A plain message never needs that copy. Never changes the session itself.

mod chat;
mod custom_flow;
#[cfg(feature = "next")]
mod next;
pub(super) mod outcome;
pub(super) mod presence;
mod routing;
mod settle;
mod timers;

use std::borrow::Cow;

use self::chat::messages;
use crate::center::StaffRole;
use crate::session::event::{Actor, Event, EventKind};
use crate::session::input::{Act, ActRequest, Input};
use crate::session::properties::AfterClose;
use crate::session::sanitize::{mask, validate};
use crate::session::{
    Decision, DecisionContext, Draft, Hidden, Phase, Presence, Present, Receipt, Refusal, Session,
    TemplateFailure,
};
use crate::types::{AgentId, Audience, PartyId, Role, Time};

/// What a caller counts as.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Rank {
    Customer,
    Agent,
    Supervisor,
    Bot,
    /// Integrations, the system and the flow.
    Program,
}

/// Who asks, looked up once.
struct Caller<'a> {
    by: Actor,
    here: Option<&'a Present>,
    agent: Option<&'a AgentId>,
    rank: Rank,
}

/// A decision in the making.
struct DecisionBuilder<'a> {
    state: Cow<'a, Session>,
    rules: &'a DecisionContext<'a>,
    now: Time,
    drafts: Vec<Draft>,
    receipt: Receipt,
    template_failures: Vec<TemplateFailure>,
}

impl Session {
    /// What the input makes happen. The events are for the worker to place, store and apply; this session is unchanged.
    /// [`Input::Clock`] fires what came due, however long ago, and mends what was torn.
    ///
    /// # Errors
    /// A domain refusal: nothing happens, and the same input is refused again unless something else changes first.
    pub fn decide(
        &self,
        presence: &mut Presence,
        input: &Input,
        rules: &DecisionContext<'_>,
        now: Time,
    ) -> Result<Decision, Refusal> {
        let now = now.max(self.last_at);
        match input {
            Input::Request(ask) => self.ask(presence, ask, rules, now),
            Input::Agent(from) => Ok(self.hear_agent(from, rules, now)),
            Input::Clock => Ok(self.tick(presence, rules, now)),
        }
    }

    fn ask(
        &self,
        presence: &mut Presence,
        ask: &ActRequest,
        rules: &DecisionContext<'_>,
        now: Time,
    ) -> Result<Decision, Refusal> {
        if self.changes_nothing(ask) {
            return Ok(Decision::default());
        }
        let ask = validate::bounded(ask)?;
        let (ask, found) = mask::ask(&ask, rules.masks);
        let ask = &*ask;
        let mut decision = if let Some(case) = self.answer_after_chat(ask, rules, now)? {
            case.close_out()
        } else if let Act::Create { birth, customer, text } = &ask.act {
            let mut case = DecisionBuilder::new(self, rules, now);
            case.create(&ask.by, birth, customer.as_deref(), text.as_deref())?;
            case.close_out()
        } else {
            let caller = self.caller(&ask.by, rules)?;
            self.gate(&caller, &ask.act, rules)?;
            if let Some(here) = caller.here {
                presence.seen(here.party.id, now);
            }
            messages::spend(presence, &caller, &ask.act, rules.service.rate, now)?;
            self.act(&caller, ask, rules, now)?
        };
        if let Some(first) = decision.drafts.first_mut() {
            first.id = Some(ask.id.clone());
        }
        decision.masked = found.places();
        found.tell(&mut decision.drafts);
        Ok(decision)
    }

    /// Whether a message may answer what a flow of one's own asks: it is the customer's, and was written when the question was seen.
    fn may_answer(&self, ask: &ActRequest, rules: &DecisionContext<'_>) -> bool {
        let Some(own) = self.flow.as_ref().and_then(|at| at.own.as_ref()) else { return false };
        let Actor::Party(party) = ask.by else { return false };
        let is_customer = self.find(party).is_none_or(|here| here.party.role == Role::Customer);
        matches!(ask.act, Act::Send { audience: Audience::All, .. })
            && is_customer
            && ask.after.is_none_or(|after| after > own.seq)
            && self.own_step(rules).is_some()
    }

    /// The consequences of what the customer has said.
    fn answered(&self, decision: Decision, rules: &DecisionContext<'_>, now: Time) -> Decision {
        let mut case = DecisionBuilder::new(self, rules, now);
        let mut said = None;
        for Draft { by, audience, what, .. } in decision.drafts {
            if let EventKind::Message { text, .. } = &what {
                said = Some(text.clone());
            }
            case.push(by, audience, what);
        }
        said.iter().for_each(|text| case.hear_answer(text));
        case.close_out()
    }

    /// After the chat its customer may still say one thing: the answer to what the flow asks.
    fn answer_after_chat<'a>(
        &'a self,
        ask: &ActRequest,
        rules: &'a DecisionContext<'a>,
        now: Time,
    ) -> Result<Option<DecisionBuilder<'a>>, Refusal> {
        let (Actor::Party(party), Act::Send { text, rich, audience: Audience::All }) = (&ask.by, &ask.act)
        else {
            return Ok(None);
        };
        if !self.is_surveyed(*party, rules) || !self.may_answer(ask, rules) {
            return Ok(None);
        }
        validate::text("text", text)?;
        let rich = rich.as_ref().map(|rich| self.beside(rich, rules)).transpose()?.flatten();
        let mut case = DecisionBuilder::new(self, rules, now);
        case.push(ask.by.clone(), Audience::All, EventKind::Message { text: text.clone(), rich });
        case.hear_answer(text);
        Ok(Some(case))
    }

    /// Acts that change who is here or whose work it is, with all that follows from them.
    fn act(
        &self,
        caller: &Caller<'_>,
        ask: &ActRequest,
        rules: &DecisionContext<'_>,
        now: Time,
    ) -> Result<Decision, Refusal> {
        // For acts that change neither parties nor routing. They skip `settle` and the copy of the state, unless
        // they answer the flow's question.
        let direct = |decision: Decision| {
            #[cfg(feature = "next")]
            let decision = next::beside(decision);
            if self.may_answer(ask, rules) { self.answered(decision, rules, now) } else { decision }
        };
        let mut case = DecisionBuilder::new(self, rules, now);
        match &ask.act {
            Act::Send { text, rich, audience } => {
                return self.message(caller, text, rich.as_deref(), *audience, rules).map(direct);
            }
            Act::Notice { notice, audience } => {
                return self.notice(caller, notice, *audience, rules).map(direct);
            }
            Act::Typing { on, preview } => return self.typing(caller, *on, preview.as_deref()).map(direct),
            Act::Data { set, remove } => return self.change_data(caller, set, remove).map(direct),
            Act::Join { role, nick, agent, audience, holder } => {
                let who = (nick.as_str(), agent.as_ref(), holder.as_ref());
                case.join(caller, *role, who, *audience)?;
            }
            Act::Leave { then } => case.leave(caller, *then)?,
            Act::Remove { party } => case.remove(caller, *party)?,
            Act::Close => case.close(caller)?,
            Act::Accept { reservation } => case.accept(caller, *reservation)?,
            Act::Decline { reservation } => case.decline(caller, *reservation)?,
            Act::Conclude { disposition, note } => {
                case.conclude(caller, disposition.as_deref(), note.as_deref())?;
            }
            Act::Transfer { target } => case.transfer(caller, target)?,
            Act::Note { text } => case.note(caller, text)?,
            Act::Disposition { code } => case.disposition(caller, code)?,
            Act::Answer { seq, result, keep } => case.hear_outside(caller, (*seq, result), keep)?,
            Act::Turn { party, seq, acts, done } => {
                case.hear_bot(caller, (*party, *seq), acts, done.as_deref())?;
            }
            Act::RemoveFile { file } => case.remove_file(caller, *file)?,
            // Decided earlier, because it has no caller yet.
            Act::Create { .. } => {}
        }
        Ok(case.close_out())
    }

    /// Leaving after one has left, and closing what is closed, is done already.
    fn changes_nothing(&self, ask: &ActRequest) -> bool {
        let was_here = match &ask.by {
            Actor::Party(party) => party.0 > 0 && party.0 < self.next_party && self.find(*party).is_none(),
            Actor::Staff(agent) => {
                self.party_of(agent).is_none()
                    && self.past.iter().any(|gone| gone.agent.as_ref() == Some(agent))
            }
            Actor::Integration(_) | Actor::System => false,
        };
        let is_closed = self.phase >= Phase::Offline && (was_here || !matches!(ask.by, Actor::Party(_)));
        matches!(ask.act, Act::Leave { .. } if was_here) || matches!(ask.act, Act::Close if is_closed)
    }

    fn caller<'a>(&'a self, by: &'a Actor, rules: &DecisionContext<'_>) -> Result<Caller<'a>, Refusal> {
        if self.phase == Phase::Unborn {
            return Err(Refusal::NoSession);
        }
        match by {
            Actor::Party(party) => {
                let here = self.find(*party).ok_or_else(|| self.gone(*party))?;
                Ok(Caller::present(here))
            }
            Actor::Staff(agent) => {
                let here = self.present.iter().rfind(|here| here.party.agent.as_ref() == Some(agent));
                Ok(here.map_or_else(|| Caller::outside(by, agent, rules), Caller::present))
            }
            Actor::Integration(_) | Actor::System => {
                Ok(Caller { by: by.clone(), here: None, agent: None, rank: Rank::Program })
            }
        }
    }

    /// Why a party that is not here is refused.
    const fn gone(&self, party: PartyId) -> Refusal {
        match self.phase {
            Phase::Stopped => Refusal::Stopped,
            Phase::Offline if party.0 < self.next_party => Refusal::Closed,
            Phase::Unborn | Phase::Online | Phase::Offline => Refusal::NotInSession,
        }
    }

    /// After the close only staff and programs go on, and only with what belongs to the interaction.
    fn gate(&self, caller: &Caller<'_>, act: &Act, rules: &DecisionContext<'_>) -> Result<(), Refusal> {
        match self.phase {
            Phase::Stopped => Err(Refusal::Stopped),
            Phase::Offline if matches!(caller.rank, Rank::Customer | Rank::Bot) => Err(Refusal::Closed),
            Phase::Offline => match act.properties().after_close {
                AfterClose::Allowed => Ok(()),
                AfterClose::DuringFollowUp if self.follows_up(rules) => Ok(()),
                AfterClose::DuringFollowUp | AfterClose::Rejected => Err(Refusal::Closed),
            },
            Phase::Unborn | Phase::Online => Ok(()),
        }
    }
}

impl<'a> Caller<'a> {
    fn present(here: &'a Present) -> Self {
        let rank = match here.party.role {
            Role::Customer => Rank::Customer,
            Role::Agent => Rank::Agent,
            Role::Supervisor => Rank::Supervisor,
            Role::Bot if here.is_bot_agent() => Rank::Agent,
            Role::Bot => Rank::Bot,
            Role::Flow | Role::System => Rank::Program,
        };
        Self { by: Actor::Party(here.party.id), here: Some(here), agent: here.party.agent.as_ref(), rank }
    }

    fn outside(by: &Actor, agent: &'a AgentId, rules: &DecisionContext<'_>) -> Self {
        let roles = rules.center.agents.get(agent).map_or(&[][..], |agent| &agent.roles);
        let rank = if roles.contains(&StaffRole::Supervisor) { Rank::Supervisor } else { Rank::Agent };
        Self { by: by.clone(), here: None, agent: Some(agent), rank }
    }

    /// Whether the caller may act for others: move them, close, send on.
    const fn manages(&self) -> bool {
        matches!(self.rank, Rank::Supervisor | Rank::Program)
    }

    /// Whether the customer sees this caller.
    fn open(&self) -> bool {
        self.here.is_none_or(|here| here.party.audience == Audience::All)
    }

    /// The audience of what staff do for staff: a silent supervisor stays silent.
    fn staff_audience(&self) -> Audience {
        match self.here.map(|here| here.party.audience) {
            Some(Audience::Supervisors) => Audience::Supervisors,
            _ => Audience::Staff,
        }
    }
}

impl<'a> DecisionBuilder<'a> {
    fn new(state: &'a Session, rules: &'a DecisionContext<'a>, now: Time) -> Self {
        let (drafts, template_failures) = (Vec::new(), Vec::new());
        Self { state: Cow::Borrowed(state), rules, now, drafts, receipt: Receipt::None, template_failures }
    }

    /// Lets something happen, on the scratch copy.
    fn push(&mut self, by: Actor, audience: Audience, what: EventKind) {
        let state = self.state.to_mut();
        let event = Event { seq: state.seq.next(), at: self.now, by, audience, id: None, masked: 0, what };
        state.apply(&event);
        let Event { by, audience, id, what, .. } = event;
        self.drafts.push(Draft { by, audience, id, what, hidden: Hidden::default() });
    }

    fn system(&mut self, audience: Audience, what: EventKind) {
        self.push(Actor::System, audience, what);
    }

    /// Works out what follows and hands the decision over.
    fn close_out(mut self) -> Decision {
        self.settle();
        let Self { drafts, receipt, template_failures, .. } = self;
        Decision { drafts, receipt, template_failures, ..Decision::default() }
    }
}
