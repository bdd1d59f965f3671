//! An input reaches its machine: known ids are answered as before, new ones are decided, and what was decided is appended.
//! Never answers anything itself before it is published.

use std::collections::BTreeMap;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Arc;

use super::center::report_template_failures;
use super::journal::{AfterPublish, Leaving, Machine, OpenJournal, PendingInput, sender};
use super::open::{authors, canonical, key_of, refuse};
use super::publish::KnowsMore;
use super::{Done, Key, Worker};
use crate::agent::event::AgentInput;
use crate::agent::{AgentReceipt, AgentRefusal};
use crate::limits;
use crate::session::event::{Actor, Event, EventKind};
use crate::session::input::{Act, ActRequest, FromAgent, Input};
use crate::session::{Decision, Phase, Refusal, Session};
use crate::shard::api::messages::{Reply, ToAgent, ToMatchmaker, ToSession};
use crate::shard::api::{Principal, Receipt, RequestError};
use crate::shard::history::idempotency;
use crate::shard::history::reading;
use crate::store::journal::ids::{IdLookup, hash};
use crate::types::{AgentId, Seq, Time};

/// A request with who asks and where the answer goes.
type Asked = (Principal, ActRequest, Reply);

/// What a search for an old message id found.
pub(super) struct Scanned {
    key: Key,
    who: Principal,
    ask: ActRequest,
    reply: Reply,
    found: Result<Option<Arc<Event>>, String>,
}

/// What the window of ids knows of an input.
fn known(journal: &OpenJournal, session: &Session, ask: &ActRequest, after: Option<Seq>) -> IdLookup {
    let sender = sender(&canonical(session, &ask.by));
    let mut known = ask.ids().map(|id| journal.ids.look_up(hash(&sender, &id.0), after));
    let first = known.next().unwrap_or(IdLookup::New);
    if matches!(first, IdLookup::Perhaps(_)) {
        return first;
    }
    known.find(|known| matches!(known, IdLookup::Perhaps(_))).unwrap_or(first)
}

/// Whether an input may change its journal.
fn changes(what: &PendingInput) -> bool {
    match what {
        PendingInput::Session(what) => matches!(what, ToSession::Act(..) | ToSession::Agent(..)),
        PendingInput::Agent(what) => {
            matches!(what, ToAgent::Act(..) | ToAgent::Errand(..) | ToAgent::Reserve(..) | ToAgent::Told(..))
        }
    }
}

impl Worker {
    /// Everything that comes for an open journal enters here.
    pub(super) fn input(&mut self, journal: &mut OpenJournal, what: PendingInput) {
        if journal.leaving == Leaving::GoingDormant {
            journal.leaving = Leaving::No;
        }
        journal.used = self.now();
        let waits = matches!(journal.leaving, Leaving::Unlisting | Leaving::Archiving)
            || self.must_wait(journal, &what);
        if waits || changes(&what) {
            // Whatever comes of it is shown after the claim, also a refusal.
            self.ensure_claimed(journal);
        }
        if !waits {
            return self.handle(journal, what);
        }
        if journal.held.len() >= limits::SESSION_HELD {
            return refuse(what, RequestError::Busy { retry_ms: limits::REPEAT_AFTER });
        }
        journal.held.push_back(what);
    }

    /// Gives an input to its machine.
    pub(super) fn handle(&mut self, journal: &mut OpenJournal, what: PendingInput) {
        match what {
            PendingInput::Session(what) => self.session_input(journal, what),
            PendingInput::Agent(what) => self.agent_input(journal, what),
        }
    }

    /// Whether the input must wait: for the claim, for room, or for its elders who wait.
    fn must_wait(&self, journal: &OpenJournal, what: &PendingInput) -> bool {
        if matches!(
            what,
            PendingInput::Session(ToSession::Detach(_)) | PendingInput::Agent(ToAgent::Detach(_))
        ) {
            return false;
        }
        if !Self::is_claimed(journal) {
            return match what {
                PendingInput::Session(ToSession::Query(who, query)) => {
                    !super::read::has_nothing_new_for(journal, who, query)
                }
                // Own events follow the claim at once (rule 7), and every answer waits for it. Who knows more than was adopted waits, too.
                PendingInput::Session(ToSession::Act(_, ask, _)) => {
                    ask.after.is_some_and(|after| after > journal.window.last())
                        || !Self::takes_inputs(journal)
                        || journal.held.iter().any(changes)
                }
                PendingInput::Session(_) | PendingInput::Agent(_) => true,
            };
        }
        changes(what)
            && !journal.gauge.is_quarantined()
            && (!Self::takes_inputs(journal) || !journal.held.is_empty())
    }

    /// Whether a change may be decided now: there is room, and no older one is being searched for.
    pub(super) fn takes_inputs(journal: &OpenJournal) -> bool {
        journal.window.has_room() && !journal.searching
    }

    fn session_input(&mut self, journal: &mut OpenJournal, what: ToSession) {
        match what {
            ToSession::Act(who, ask, reply) => self.ask(journal, who, ask, reply),
            ToSession::Query(who, query) => self.query(journal, who, query),
            ToSession::Agent(agent, message) => self.hear_agent(journal, agent, message),
            ToSession::Detach(mailbox) => self.detach(journal, &mailbox),
        }
    }

    // -- sessions --

    fn ask(&mut self, journal: &mut OpenJournal, who: Principal, ask: ActRequest, reply: Reply) {
        let Machine::Session(session, _) = &journal.machine else { return };
        if journal.gauge.is_quarantined() {
            return reply.give(Err(RequestError::Quarantined));
        }
        if let Err(refusal) = Self::admit(journal, &who) {
            return self.reply_when_published(journal, AfterPublish::Reply(reply, Err(refusal)));
        }
        if ask.after.is_some_and(|after| after > journal.window.last()) {
            return self.refuse_who_knows_more(journal, KnowsMore::Asks(reply));
        }
        let ask = ActRequest { act: ask.act.plain(), ..ask };
        match known(journal, session, &ask, ask.after) {
            IdLookup::New => self.ask_new(journal, ask, reply),
            IdLookup::Perhaps(seq) => match Self::event_at(journal, seq) {
                Some(event) => self.ask_known(journal, (who, ask, reply), Some(event)),
                None => self.search(journal, (who, ask, reply), Seq(seq.0 - 1), seq),
            },
            IdLookup::Before(after) => {
                let last = Seq(journal.ids.first().0 - 1);
                self.search(journal, (who, ask, reply), after, last);
            }
        }
    }

    /// What needs no machine to be refused: a stranger's unit.
    fn admit(journal: &OpenJournal, who: &Principal) -> Result<(), RequestError> {
        let Some(session) = journal.session() else { return Err(RequestError::Closing) };
        if session.phase() != Phase::Unborn && !super::read::in_units(session, who) {
            return Err(Refusal::NoSession.into());
        }
        Ok(())
    }

    /// Rule 9: the rows between are read, along the chain only, before the id is taken for new.
    fn search(&mut self, journal: &mut OpenJournal, (who, ask, reply): Asked, after: Seq, last: Seq) {
        let Machine::Session(session, _) = &journal.machine else { return };
        let (rows, id, chain) = (self.shared.rows.clone(), journal.id.clone(), journal.chain.clone());
        let (key, authors) = (key_of(&journal.id), authors(session, &who.by, &ask.by));
        journal.searching = true;
        self.wait(async move {
            let wanted = reading::Wanted { ask: &ask, authors: &authors };
            let found = reading::find_id(&*rows, &id, &chain, (after, last), &wanted).await;
            Done::Scanned(Scanned { key, who, ask, reply, found: found.map_err(|e| e.to_string()) })
        });
    }

    pub(super) fn scanned(&mut self, scanned: Scanned) {
        let Scanned { key, who, ask, reply, found } = scanned;
        // A journal that is searched for somebody does not leave memory.
        self.with(&key, |worker, journal| {
            journal.searching = false;
            match found {
                Err(_) => reply.give(Err(RequestError::Unknown)),
                Ok(found) => worker.ask_known(journal, (who, ask, reply), found),
            }
            worker.release_held(journal);
            worker.after_change(journal);
        });
    }

    /// An event may carry this id: answer as before, refuse another content, or go on when it is somebody else's.
    fn ask_known(&mut self, journal: &mut OpenJournal, (who, ask, reply): Asked, event: Option<Arc<Event>>) {
        let Machine::Session(session, _) = &journal.machine else { return };
        let authors = authors(session, &who.by, &ask.by);
        // The window knows by its hash whose id it is, also of a stay that the session has forgotten.
        let known = known(journal, session, &ask, None);
        let same_sender =
            |event: &Event| authors.contains(&event.by) || known == IdLookup::Perhaps(event.seq);
        match event.filter(|event| ask.is_of(event) && same_sender(event)) {
            None => self.ask_new(journal, ask, reply),
            Some(event) => {
                let later = (event.seq.0 + 1..).map_while(|seq| Self::event_at(journal, Seq(seq)));
                let result = idempotency::answer(&ask, &event).map_err(RequestError::from);
                let result = result.map(|receipt| idempotency::with_masked_of(receipt, later));
                let at = event.seq.max(journal.window.published());
                let due = AfterPublish::Reply(reply, result);
                if event.seq > journal.window.published() {
                    let place = journal.due.partition_point(|(due_at, _)| *due_at <= at);
                    journal.due.insert(place, (at, due));
                } else {
                    self.reply_when_published(journal, due);
                }
            }
        }
    }

    /// A full store takes nothing new; what it holds already is answered all the same.
    fn has_space(&self) -> Result<(), RequestError> {
        match self.shared.rows.admits() {
            None => Ok(()),
            Some(crate::store::rows::Refused::Full) => Err(RequestError::Full),
            Some(crate::store::rows::Refused::Busy) => {
                Err(RequestError::Busy { retry_ms: limits::REPEAT_AFTER })
            }
            Some(crate::store::rows::Refused::Closing) => Err(RequestError::Closing),
        }
    }

    fn ask_new(&mut self, journal: &mut OpenJournal, mut ask: ActRequest, reply: Reply) {
        if let Err(error) = self.has_space() {
            return self.reply_when_published(journal, AfterPublish::Reply(reply, Err(error)));
        }
        let now = self.time_of(journal);
        if let Machine::Session(session, presence) = &mut journal.machine {
            let party = match &ask.by {
                Actor::Party(party) if session.phase() == Phase::Online => Some(*party),
                Actor::Staff(agent) => session.party_of(agent),
                Actor::Party(_) | Actor::Integration(_) | Actor::System => None,
            };
            party.into_iter().for_each(|party| presence.seen(party, now));
        }
        if let Act::Create { birth, .. } = &mut ask.act {
            birth.config = self.shared.centers.current().version;
        }
        match self.decide(journal, &Input::Request(ask), now) {
            Err(error) => self.reply_when_published(journal, AfterPublish::Reply(reply, Err(error))),
            Ok(decision) => {
                self.hint(journal, &decision);
                let party = match decision.receipt {
                    crate::session::Receipt::Joined { party } => Some(party),
                    crate::session::Receipt::None => None,
                };
                if matches!(decision.drafts.first(), Some(draft) if matches!(draft.what, EventKind::Message { .. }))
                {
                    self.set_right(journal);
                }
                let now = self.time_of(journal);
                let (seq, at) = self.append_session(journal, decision.drafts, now);
                let receipt = Receipt { seq, at, repeated: false, party, masked: decision.masked };
                self.reply_when_published(journal, AfterPublish::Reply(reply, Ok(receipt)));
            }
        }
    }

    /// A session whose clock was behind comes to the true time when somebody speaks and nothing else is timed. One that is ahead cannot:
    /// its time goes on at its pace, to its end.
    fn set_right(&self, journal: &mut OpenJournal) {
        let by = self.set - journal.ahead;
        if let Machine::Session(session, presence) = &mut journal.machine
            && by > limits::CLOCK_NEAR.cast_signed()
            && session.is_at_ease()
        {
            presence.moved(by);
            journal.ahead = self.set;
        }
    }

    /// Asks the machine. A panic quarantines this session and nothing else (design §6).
    pub(super) fn decide(
        &mut self,
        journal: &mut OpenJournal,
        input: &Input,
        now: Time,
    ) -> Result<Decision, RequestError> {
        let Machine::Session(session, presence) = &mut journal.machine else {
            return Err(RequestError::Closing);
        };
        let service = match input {
            Input::Request(ActRequest { act: Act::Create { birth, .. }, .. }) => birth.service.clone(),
            Input::Request(_) | Input::Agent(_) | Input::Clock => session.service().to_owned(),
        };
        let begins = session.phase() == Phase::Unborn;
        let Some(place) = self.shared.centers.place(&service, begins, self.today()) else {
            return Err(Refusal::Malformed { field: "service", wants: "names an unknown service" }.into());
        };
        let rules = self.rules(&place, journal.ahead);
        let decided = catch_unwind(AssertUnwindSafe(|| session.decide(presence, input, &rules, now)));
        match decided {
            Ok(result) => Ok(result.inspect(|decision| report_template_failures(session, decision))?),
            Err(_) => {
                self.quarantine(journal, &"the state machine panicked on an input");
                Err(RequestError::Quarantined)
            }
        }
    }

    /// Shows what is never stored, at once.
    fn hint(&mut self, journal: &mut OpenJournal, decision: &Decision) {
        let now = self.time_of(journal);
        let Machine::Session(session, presence) = &mut journal.machine else { return };
        presence.shown(decision, now);
        let session = session.id();
        for ephemeral in &decision.ephemeral {
            let preview: Option<Arc<str>> = ephemeral.preview.as_deref().map(Arc::from);
            for follower in &journal.followers {
                let Some(reader) = follower.reader.as_ref().filter(|reader| reader.may_hear(ephemeral))
                else {
                    continue;
                };
                let preview = if reader.may_preview() { preview.clone() } else { None };
                follower.to.put(crate::shard::api::Delivery::Typing {
                    session,
                    party: ephemeral.party,
                    on: ephemeral.on,
                    preview,
                });
            }
        }
    }

    fn hear_agent(&mut self, journal: &mut OpenJournal, agent: AgentId, message: FromAgent) {
        let now = self.time_of(journal);
        let (reservation, told) = super::archive::denial(&message);
        let message = match message {
            FromAgent::Reserved { reservation, agent, queue, deadline } => {
                let deadline = deadline.moved(journal.ahead - self.set);
                FromAgent::Reserved { reservation, agent, queue, deadline }
            }
            other => other,
        };
        if journal.gauge.is_quarantined() {
            return;
        }
        if journal.window.last() == Seq(0) {
            // Nothing was ever stored under this id: whatever is asked about it is denied, after a fence check.
            return self.reply_when_published(journal, AfterPublish::Told(agent, reservation, told));
        }
        if let Ok(decision) = self.decide(journal, &Input::Agent(message), now) {
            self.append_session(journal, decision.drafts, now);
            if let Some(told) = decision.told {
                self.reply_when_published(journal, AfterPublish::Told(agent, reservation, told));
            }
        }
    }

    /// The clock's input: deadlines that have come.
    pub(super) fn tick(&mut self, journal: &mut OpenJournal) {
        let now = self.time_of(journal);
        if journal.gauge.is_quarantined() || !journal.window.has_room() {
            return;
        }
        match &mut journal.machine {
            Machine::Session(..) => {
                self.report_overdue_bot(journal, now);
                if let Ok(decision) = self.decide(journal, &Input::Clock, now) {
                    if !decision.drafts.is_empty() {
                        crate::metrics::shard().timers_fired_total.inc();
                    }
                    self.append_session(journal, decision.drafts, now);
                }
            }
            Machine::Agent(..) => {
                // The clock asks for nothing, so nobody waits for its answer.
                let _ = self.decide_agent(journal, &AgentInput::Clock);
            }
        }
    }

    // -- agents --

    fn agent_input(&mut self, journal: &mut OpenJournal, what: ToAgent) {
        match what {
            ToAgent::Act(id, act, reply) => self.ask_agent(journal, AgentInput::Request { id, act }, reply),
            ToAgent::Errand(session, input) => {
                let answer = self.decide_agent(journal, &input);
                if let Ok(AgentReceipt::Answer(message)) = answer {
                    self.reply_when_published(journal, AfterPublish::Answer(session, message));
                }
            }
            ToAgent::Reserve(reservation, input) => match self.reserve(journal, input) {
                Ok(_) => self.reply_when_published(journal, AfterPublish::Reserved(reservation)),
                Err(refusal) => {
                    self.tell_matchmaker(ToMatchmaker::Answered(reservation, Err(refusal)));
                }
            },
            ToAgent::Told(reservation, answer) => {
                let _ = self.decide_agent(journal, &AgentInput::Told { reservation, answer });
            }
            ToAgent::Summary(reply) => self.agent_summary(journal, reply),
            ToAgent::Attach(device, to, reply) => self.attach_agent(journal, device, to, reply),
            ToAgent::Detach(mailbox) => self.detach(journal, &mailbox),
        }
    }

    fn ask_agent(&mut self, journal: &mut OpenJournal, input: AgentInput, reply: Reply) {
        let AgentInput::Request { id, act } = &input else { return };
        if let IdLookup::Perhaps(seq) = journal.ids.look_up(hash("", &id.0), None) {
            // The caller's ids are drawn anew for each request, so a repeat is the same request.
            let receipt = Receipt { seq, at: self.time_of(journal), repeated: true, party: None, masked: 0 };
            return self.reply_when_published(journal, AfterPublish::Reply(reply, Ok(receipt)));
        }
        if journal.window.last() == Seq(0) && matches!(act, crate::agent::event::AgentAct::SignIn { .. }) {
            self.begin_day(journal, BTreeMap::new());
        }
        let before = journal.window.last();
        let result = self.decide_agent(journal, &input);
        let seq = if journal.window.last() > before { before.next() } else { before };
        let receipt = Receipt { seq, at: self.time_of(journal), repeated: false, party: None, masked: 0 };
        let result = result.map(|_| receipt).map_err(RequestError::AgentRefused);
        self.reply_when_published(journal, AfterPublish::Reply(reply, result));
    }

    fn decide_agent(
        &mut self,
        journal: &mut OpenJournal,
        input: &AgentInput,
    ) -> Result<AgentReceipt, AgentRefusal> {
        let now = self.time_of(journal);
        let Machine::Agent(day, presence) = &mut journal.machine else { return Err(AgentRefusal::Ended) };
        if journal.gauge.is_quarantined() {
            return Err(AgentRefusal::Ended);
        }
        let decided = catch_unwind(AssertUnwindSafe(|| day.decide(presence, input, now)));
        let Ok(decision) = decided else {
            self.quarantine(journal, &"the agent state machine panicked on an input");
            return Err(AgentRefusal::Ended);
        };
        let decision = decision?;
        self.append_agent(journal, decision.drafts, now);
        Ok(decision.receipt)
    }

    /// A proposal's deadline is by the time of day, as everything is that one journal says to another.
    fn reserve(
        &mut self,
        journal: &mut OpenJournal,
        mut input: AgentInput,
    ) -> Result<AgentReceipt, AgentRefusal> {
        if let AgentInput::Reserve { deadline, .. } = &mut input {
            *deadline = deadline.moved(journal.ahead - self.set);
        }
        self.decide_agent(journal, &input)
    }

    /// Event 1 of an agent's day, with what the day before still held.
    pub(super) fn begin_day(
        &mut self,
        journal: &mut OpenJournal,
        held: crate::shard::history::reading::HeldBefore,
    ) {
        let now = self.time_of(journal);
        let Machine::Agent(day, _) = &journal.machine else { return };
        let what = day.open_event(held);
        self.append_agent(journal, vec![crate::agent::AgentDraft { id: None, what }], now);
        self.note_day(journal);
    }
}
