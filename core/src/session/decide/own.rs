//! A flow of one's own, carried out: which step comes next, what it does on entry, and what ends it. At rest it stands in a step that waits,
//! and whether that one is over is told by the state alone: conditions and texts are evaluated only where the session goes on.

use std::collections::BTreeMap;

use super::{Case, check};
use crate::center::Label;
use crate::center::flow::steps::{Ask, CLOSED, Call, Flow, Line, Mail, Pause, Say, Set, Step, Verb};
use crate::session::content::{Content, Rich};
use crate::session::event::{CloseWhy, Entered, Notice, StepState, What};
use crate::session::outside::{self, DATA};
use crate::session::{Phase, Rules, Session};
use crate::words::typed::fold;
use crate::words::{AgentId, Audience, PartyId, Role, Time};

/// How long a question stands after the chat, unless it says otherwise.
const SURVEY: u64 = 600_000;
/// How long a system outside may take, unless the step says otherwise: while somebody waits, and after the chat.
const CALL: (u64, u64) = (10_000, 43_200_000);

/// What a flow of one's own does next.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Move {
    /// Go on behind the step that it stands at.
    On,
    /// The conversation is with agents: rest in this step.
    Rest(usize),
    /// The agent is gone: in line again.
    Again,
    /// The chat is over and wrapped up: in line for whoever sees to the rest.
    FollowUp,
    /// An agent talks now: the bot goes.
    Relieve,
    /// The step is over.
    Done(&'static str),
}

/// Where a session stands in a flow of its own.
#[derive(Clone, Copy)]
pub(super) struct Standing<'a> {
    pub(super) name: &'a str,
    pub(super) flow: &'a Flow,
    /// The step; `None` before the first.
    pub(super) place: Option<usize>,
}

impl Session {
    /// The flow of one's own that the session goes through; `None` when it is the one that every service has, or the configuration has
    /// lost the step that it stood at.
    pub(super) fn standing<'a>(&self, rules: &Rules<'a>) -> Option<Standing<'a>> {
        let name = match &self.flow {
            None => rules.service.flow.as_ref()?,
            Some(at) => &at.own.as_ref()?.flow,
        };
        let (name, flow) = rules.center.flows.get_key_value(name)?;
        let place = match &self.flow {
            None => None,
            Some(at) => Some(flow.find(&at.step)?),
        };
        Some(Standing { name, flow, place })
    }

    /// The step that it stands at, entered and not left.
    pub(crate) fn own_step<'a>(&self, rules: &Rules<'a>) -> Option<&'a Step> {
        let begun = self.flow.as_ref().is_some_and(|at| at.begun);
        let standing = self.standing(rules).filter(|_| begun)?;
        standing.flow.steps.get(standing.place?)
    }

    /// What follows from the state; `None` waits for an event or a deadline.
    pub(super) fn own_move(&self, standing: Standing<'_>, rules: &Rules<'_>) -> Option<Move> {
        let Standing { flow, place, .. } = standing;
        let Some(place) = place else {
            // An agent has written first.
            if self.phase == Phase::Online && self.served_but(None) {
                return flow.rest(0).map(Move::Rest);
            }
            return (self.phase == Phase::Offline || self.has_customer()).then_some(Move::On);
        };
        let step = &flow.steps[place];
        let begun = self.flow.as_ref().is_some_and(|at| at.begun) && !step.verb.is_instant();
        if self.phase == Phase::Offline {
            if !flow.is_after(place) || !begun {
                return Some(Move::On);
            }
            return match &step.verb {
                Verb::Ask(_) if self.surveyed().is_none() => Some(Move::Done("left")),
                Verb::Queue(_) => self.follow_up_move(rules),
                Verb::Wait(Pause::WrapUp) => self.line.work.is_none().then_some(Move::Done("done")),
                _ => None,
            };
        }
        if !self.has_customer() {
            return None;
        }
        let is_queue = begun && matches!(step.verb, Verb::Queue(_));
        let with_agents = self.served_but(None)
            || self.line.waiting
            || self.line.offer.is_some()
            || self.line.work.is_some();
        match (with_agents, is_queue) {
            (true, false) => flow.rest(place).map(Move::Rest),
            (true, true) if self.served_but(None) && self.own_bot().is_some() => Some(Move::Relieve),
            (true, true) => self.is_line_gone(rules).then_some(Move::Done("timeout")),
            (false, true) => Some(Move::Again),
            // Somebody has sent the bot away.
            (false, false) if begun && matches!(step.verb, Verb::Bot(_)) => {
                self.own_bot().is_none().then_some(Move::Done("failed"))
            }
            (false, false) => (!begun).then_some(Move::On),
        }
    }

    /// Whether it waits in a queue that was taken out of the configuration.
    pub(super) fn is_line_gone(&self, rules: &Rules<'_>) -> bool {
        let place = self.line.place.as_ref().filter(|_| self.line.waiting && self.line.offer.is_none());
        place.is_some_and(|place| !rules.center.queues.contains_key(&place.queue))
    }

    /// The customer around whom the chat ended: they may still answer.
    fn surveyed(&self) -> Option<PartyId> {
        let customer = self.past.iter().rev().find(|gone| gone.role == Role::Customer)?;
        customer.until.is_none().then_some(customer.id)
    }

    /// Whether this party may answer what is asked after the chat.
    pub(super) fn is_surveyed(&self, party: PartyId, rules: &Rules<'_>) -> bool {
        let asks = || matches!(self.own_step(rules), Some(Step { verb: Verb::Ask(_), .. }));
        self.phase == Phase::Offline && self.surveyed() == Some(party) && asks()
    }

    /// When the step ends by itself, and with which result.
    pub(crate) fn own_due(&self, rules: &Rules<'_>) -> Option<(Time, &'static str)> {
        let step = self.own_step(rules)?;
        let since = self.flow.as_ref()?.own.as_ref()?.since;
        match &step.verb {
            Verb::Ask(_) => {
                let usual = (self.phase == Phase::Offline).then_some(SURVEY);
                step.within.or(usual).map(|millis| (since.plus(millis), "timeout"))
            }
            Verb::Queue(_) if self.phase == Phase::Offline => {
                self.follow_up_due(step, since).map(|at| (at, "timeout"))
            }
            // An open offer is let run out first.
            Verb::Queue(_) => {
                let waits = self.line.waiting && self.line.offer.is_none() && !self.served_but(None);
                let within = step.within.unwrap_or(rules.service.timers.longest_wait);
                waits.then(|| (self.line.wait_from.plus(within), "timeout"))
            }
            Verb::Bot(_) => step.within.map(|millis| (since.plus(millis), "timeout")),
            Verb::Call(_) | Verb::Mail(_) => {
                let usual = if self.phase == Phase::Offline { CALL.1 } else { CALL.0 };
                Some((since.plus(step.within.unwrap_or(usual)), "timeout"))
            }
            Verb::Wait(Pause::For(millis)) => Some((since.plus(*millis), "done")),
            Verb::Wait(Pause::WrapUp) | Verb::Pass | Verb::Say(_) | Verb::Set(_) | Verb::Close(_) => None,
        }
    }

    /// When those who wait in line are told something again.
    pub(super) fn announce_due(&self, rules: &Rules<'_>) -> Option<Time> {
        let Some(Step { verb: Verb::Queue(line), .. }) = self.own_step(rules) else { return None };
        let waits = self.line.waiting && self.line.offer.is_none() && !line.announce.0.is_empty();
        let at = self.flow.as_ref().filter(|_| waits)?;
        let told = at.said_at.max(at.own.as_ref()?.since).max(self.line.wait_from);
        Some(told.plus(line.every))
    }
}

impl<'a> Case<'a> {
    /// Lets the flow of one's own go on.
    pub(super) fn go_on(&mut self, next: Move) {
        match next {
            Move::Done(result) => self.end_step(result),
            Move::On => self.advance(),
            Move::FollowUp => self.queue_follow_up(),
            Move::Relieve => self.bot_leaves(),
            Move::Rest(place) => {
                self.bot_leaves();
                if let Some(standing) = self.state.standing(self.rules) {
                    self.push_entered(standing, place, Entered::default());
                }
            }
            Move::Again => {
                self.say(&self.rules.service.texts.again);
                if let Some(Step { verb: Verb::Queue(line), .. }) = self.state.own_step(self.rules) {
                    self.line_up(line);
                }
            }
        }
    }

    /// The step that it stands at is over.
    pub(super) fn end_step(&mut self, result: &str) {
        self.bot_leaves();
        let asks = self.state.own_step(self.rules).is_some_and(|step| matches!(step.verb, Verb::Ask(_)));
        let step = self.state.flow.as_ref().map(|at| at.step.clone()).unwrap_or_default();
        self.at_step_for(seen(asks), step, StepState::Done(result.to_owned()));
    }

    /// Enters the next step whose condition holds. At the end the chat is closed, and once it is, the rest is as in every service.
    fn advance(&mut self) {
        let Some(standing) = self.state.standing(self.rules) else { return };
        let (flow, is_online) = (standing.flow, self.state.phase == Phase::Online);
        let mut next = match standing.place {
            place if !is_online && !place.is_some_and(|place| flow.is_after(place)) => flow.find(CLOSED),
            None => Some(0),
            Some(place) => {
                let own = self.state.flow.as_ref().filter(|at| !at.begun).and_then(|at| at.own.as_ref());
                flow.after(place, own.map_or("", |own| &own.result))
            }
        };
        while let Some(place) = next {
            if is_online && flow.is_after(place) {
                next = None;
                break;
            }
            if self.holds(&flow.steps[place]) {
                break;
            }
            next = Some(place + 1).filter(|next| *next < flow.steps.len());
        }
        match next {
            Some(place) => self.enter_step(standing, place),
            None if is_online => self.system(Audience::All, What::Closed { why: CloseWhy::Flow }),
            None => self.at_step_for(Audience::Staff, "post-process".to_owned(), StepState::Begun),
        }
    }

    fn holds(&self, step: &Step) -> bool {
        let Some(condition) = &step.condition else { return true };
        self.state.names(self.rules, self.now).holds(condition).unwrap_or(false)
    }

    /// The text that a template makes; empty when it fails.
    fn text(&self, template: &str) -> String {
        self.state.names(self.rules, self.now).text(template).unwrap_or_default()
    }

    fn words(&self, label: &Label) -> String {
        self.text(label.text([self.state.language()]))
    }

    fn push_entered(&mut self, standing: Standing<'_>, place: usize, entered: Entered) {
        let entered = Entered { flow: standing.name.to_owned(), ..entered };
        let step = &standing.flow.steps[place];
        let audience = seen(matches!(step.verb, Verb::Ask(_)));
        self.at_step_for(audience, step.name.clone(), StepState::Entered(Box::new(entered)));
    }

    fn enter_step(&mut self, standing: Standing<'a>, place: usize) {
        let step: &'a Step = &standing.flow.steps[place];
        let mut entered = Entered::default();
        match &step.verb {
            Verb::Set(set) => {
                entered.idle_alert_after = set.idle_alert_after;
                entered.idle_close_after = set.idle_close_after;
            }
            Verb::Queue(line) => {
                entered.prefer = self.preferred(line);
                entered.bot.clone_from(&line.bot);
            }
            Verb::Bot(bot) => entered.bot = Some(bot.clone()),
            Verb::Call(call) => entered.request = self.call(call),
            Verb::Mail(mail) => entered.request = self.letter(mail),
            _ => {}
        }
        let bot = entered.bot.clone();
        self.push_entered(standing, place, entered);
        if let Some(bot) = bot {
            self.let_in(&bot);
        }
        match &step.verb {
            Verb::Pass | Verb::Wait(_) | Verb::Bot(_) | Verb::Call(_) | Verb::Mail(_) => {}
            Verb::Say(say) => self.tell(say),
            Verb::Set(set) => self.set(set),
            Verb::Ask(_) if self.state.phase == Phase::Offline && self.state.surveyed().is_none() => {}
            Verb::Ask(ask) => self.put_question(ask),
            Verb::Queue(_) if self.state.phase == Phase::Offline => {}
            Verb::Queue(line) => self.queue_up(line),
            Verb::Close(said) => {
                let text = self.words(said);
                self.say(&text);
                self.system(Audience::All, What::Closed { why: CloseWhy::Flow });
            }
        }
    }

    fn let_in(&mut self, bot: &str) {
        let nick = self.rules.center.bots.get(bot).map_or_else(|| bot.to_owned(), |bot| bot.nick.clone());
        let party = self.newcomer(Role::Bot, nick, None, Audience::All);
        self.system(Audience::All, What::Joined(party));
    }

    fn call(&self, call: &Call) -> BTreeMap<String, String> {
        let values = call.send.iter().map(|(key, value)| (format!("{DATA}{key}"), self.text(value)));
        values.chain([(outside::CALL.to_owned(), call.to.clone())]).collect()
    }

    fn letter(&self, mail: &Mail) -> BTreeMap<String, String> {
        let (to, subject, text) = (self.text(&mail.to), self.words(&mail.subject), self.words(&mail.text));
        [(outside::MAIL, to), ("subject", subject), ("text", text)]
            .map(|(key, is)| (key.to_owned(), is))
            .into()
    }

    fn tell(&mut self, say: &Say) {
        let text = self.words(&say.text);
        let audience = if say.to_staff { Audience::Staff } else { Audience::All };
        if !text.trim().is_empty() && check::text("text", &text).is_ok() {
            self.by_flow(audience, What::said(text));
        }
        let url = say.url.as_ref().map(|url| Notice::Url(self.text(url)));
        if let Some(notice) = url.filter(|notice| check::notice(notice).is_ok()) {
            self.by_flow(audience, What::Notice(notice));
        }
    }

    fn set(&mut self, set: &Set) {
        let values = set.data.iter().map(|(key, value)| (key.clone(), self.text(value)));
        let values: BTreeMap<String, String> = values.collect();
        self.keep(values);
        if let Some(code) = &set.disposition {
            let code = self.text(code);
            if check::name("disposition", &code, crate::limits::NAME_CHARS).is_ok() {
                self.system(Audience::Staff, What::Disposition { code });
            }
        }
    }

    /// Keeps userdata; what is empty is removed. What does not fit is left out: nobody is there who could mend it.
    pub(super) fn keep(&mut self, values: BTreeMap<String, String>) {
        for shared in [true, false] {
            let of = |key: &str| key.starts_with("customer.") == shared;
            let data = &self.state.data;
            let set: BTreeMap<String, String> = values
                .iter()
                .filter(|(key, value)| of(key) && !value.is_empty() && data.get(*key) != Some(value))
                .map(|(key, value)| (key.clone(), value.clone()))
                .collect();
            let removed: Vec<String> = values
                .iter()
                .filter(|(key, value)| of(key) && value.is_empty() && data.contains_key(*key))
                .map(|(key, _)| key.clone())
                .collect();
            let fits = check::data(data, &set, &removed).is_ok();
            if fits && !(set.is_empty() && removed.is_empty()) {
                let audience = if shared { Audience::All } else { Audience::Staff };
                self.system(audience, What::Data { set, removed });
            }
        }
    }

    fn put_question(&mut self, ask: &Ask) {
        let mut text = self.words(&ask.text);
        let content =
            Content::quick_replies(ask.choices.iter().map(|choice| (choice.clone(), choice.clone())));
        let rich = (!ask.choices.is_empty()).then(|| Box::new(Rich::Content(content)));
        let can_show = rich.as_ref().is_some_and(|rich| rich.check().is_ok());
        if rich.is_some() {
            // Whoever cannot show choices reads them.
            text.push('\n');
            text.push_str(&ask.choices.join("\n"));
        }
        self.by_flow(Audience::All, What::Message { text, rich: rich.filter(|_| can_show) });
    }

    fn preferred(&self, line: &Line) -> Option<AgentId> {
        let name = self.text(line.prefer.as_deref()?);
        self.rules.center.agent(name.trim()).map(|(agent, _)| agent.clone())
    }

    /// Waits in line, unless the queue is full: who has waited before is never turned away.
    fn queue_up(&mut self, line: &Line) {
        let full = self.rules.center.queues.get(&line.queue).is_none_or(|queue| {
            self.state.line.place.is_none() && self.rules.queues.queue(&line.queue).0 >= queue.limit
        });
        if full {
            return self.end_step("full");
        }
        self.line_up(line);
        self.announce();
    }

    fn line_up(&mut self, line: &Line) {
        let usual = self.rules.center.queues.get(&line.queue).map_or(0, |queue| queue.priority);
        self.wait_in(line.queue.clone(), self.priority(line).unwrap_or(usual));
    }

    /// The priority that a step names.
    pub(super) fn priority(&self, line: &Line) -> Option<i32> {
        self.text(line.priority.as_deref()?).trim().parse().ok()
    }

    /// Tells those who wait in line how it stands.
    pub(super) fn announce(&mut self) {
        let Some(step) = self.state.own_step(self.rules) else { return };
        let Verb::Queue(line) = &step.verb else { return };
        let text = self.words(&line.announce);
        self.say(&text);
    }

    /// The same when its time has come; an event is made in any case, so that the next one is later.
    pub(super) fn announce_again(&mut self) {
        let before = self.drafts.len();
        self.announce();
        if self.drafts.len() == before
            && let Some(standing) = self.state.standing(self.rules)
            && let Some(place) = standing.place
        {
            self.push_entered(standing, place, Entered::default());
        }
    }

    /// The customer has said something: perhaps it answers what the flow asks.
    pub(super) fn hear_answer(&mut self, text: &str) {
        let Some(Step { verb: Verb::Ask(ask), .. }) = self.state.own_step(self.rules) else { return };
        let chosen = ask.choices.iter().find(|choice| fold(choice) == fold(text));
        let (result, answer) = match chosen {
            Some(choice) => (choice.as_str(), choice.as_str()),
            None if ask.choices.is_empty() => ("answered", text),
            None => return self.end_step("other"),
        };
        if let Some(key) = &ask.save {
            self.keep(BTreeMap::from([(key.clone(), answer.to_owned())]));
        }
        self.end_step(result);
    }
}

/// Who learns where the flow stands: customers only whether it asks them something.
const fn seen(asks: bool) -> Audience {
    if asks { Audience::All } else { Audience::Staff }
}
