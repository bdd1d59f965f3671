//! An input reaches its machine: known ids are answered as before, new ones are decided, and what was decided is appended.
//! Never answers anything itself before it is published.

mod agent;
pub(super) mod senders;

use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Arc;

use self::senders::{authors, canonical, sender};
use super::center::report_template_failures;
use super::effects::shift_deadline;
use super::journal::{AfterPublish, Journals, Machine, OpenJournal, PendingInput, Trigger};
use super::publish::KnowsMore;
use super::{BUSY, Done, Key, Worker};
use crate::agent::event::AgentInput;
use crate::limits;
use crate::session::event::{Actor, Event, EventKind};
use crate::session::input::{Act, ActRequest, FromAgent, Input};
use crate::session::{Decision, Phase, Refusal, Session};
use crate::shard::api::messages::{Reply, ToAgent, ToSession};
use crate::shard::api::{Principal, Receipt, RequestError};
use crate::shard::history::idempotency;
use crate::shard::history::reading;
use crate::store::journal::ids::{IdLookup, hash};
use crate::store::rows::Refused;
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

impl Worker {
    /// Everything that comes for an open journal enters here.
    pub(super) fn input(&mut self, journal: &mut OpenJournal, what: PendingInput) {
        journal.stage.advance(Trigger::Input);
        journal.used = self.now();
        let waits = journal.stage.is_leaving() || self.must_wait(journal, &what);
        if waits || what.is_change() {
            // Whatever comes of it is shown after the claim, also a refusal.
            self.ensure_claimed(journal);
        }
        if !waits {
            return self.handle(journal, what);
        }
        if journal.held.len() >= limits::SESSION_HELD {
            return what.reject(BUSY);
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
                        || journal.held.iter().any(PendingInput::is_change)
                }
                PendingInput::Session(_) | PendingInput::Agent(_) => true,
            };
        }
        what.is_change()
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
        let (key, authors) = (journal.key(), authors(session, &who.by, &ask.by));
        journal.searching = true;
        self.wait(async move {
            let wanted = reading::Wanted { ask: &ask, authors: &authors };
            let found = reading::find_id(&*rows, &id, &chain, (after, last), &wanted).await;
            Done::Scanned(Scanned { key, who, ask, reply, found: found.map_err(|e| e.to_string()) })
        });
    }

    pub(super) fn scanned(&mut self, journals: &mut Journals, scanned: Scanned) {
        let Scanned { key, who, ask, reply, found } = scanned;
        // A journal that is searched for somebody does not leave memory.
        let Some(journal) = journals.get_open(&key) else { return };
        journal.searching = false;
        match found {
            Err(_) => reply.give(Err(RequestError::Unknown)),
            Ok(found) => self.ask_known(journal, (who, ask, reply), found),
        }
        self.release_held(journal);
        self.after_change(journal);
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
            Some(Refused::Full) => Err(RequestError::Full),
            Some(Refused::Busy) => Err(BUSY),
            Some(Refused::Closing) => Err(RequestError::Closing),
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
        let message = shift_deadline(message, journal.ahead - self.set);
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
}
