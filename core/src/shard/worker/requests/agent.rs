//! Passes inputs to the state machine of an agent's day, and appends the resulting events.

use std::collections::BTreeMap;
use std::panic::{AssertUnwindSafe, catch_unwind};

use crate::agent::event::{AgentAct, AgentInput};
use crate::agent::{AgentDraft, AgentReceipt, AgentRefusal};
use crate::shard::api::messages::{Reply, ToAgent, ToMatchmaker};
use crate::shard::api::{Receipt, RequestError};
use crate::shard::history::reading::HeldBefore;
use crate::shard::worker::Worker;
use crate::shard::worker::journal::{AfterPublish, Machine, OpenJournal};
use crate::store::journal::ids::{IdLookup, hash};
use crate::types::Seq;

impl Worker {
    pub(super) fn agent_input(&mut self, journal: &mut OpenJournal, what: ToAgent) {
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
        if journal.window.last() == Seq(0) && matches!(act, AgentAct::SignIn { .. }) {
            self.begin_day(journal, BTreeMap::new());
        }
        let before = journal.window.last();
        let result = self.decide_agent(journal, &input);
        let seq = if journal.window.last() > before { before.next() } else { before };
        let receipt = Receipt { seq, at: self.time_of(journal), repeated: false, party: None, masked: 0 };
        let result = result.map(|_| receipt).map_err(RequestError::AgentRefused);
        self.reply_when_published(journal, AfterPublish::Reply(reply, result));
    }

    pub(super) fn decide_agent(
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
    pub(crate) fn begin_day(&mut self, journal: &mut OpenJournal, held: HeldBefore) {
        let now = self.time_of(journal);
        let Machine::Agent(day, _) = &journal.machine else { return };
        let what = day.open_event(held);
        self.append_agent(journal, vec![AgentDraft { id: None, what }], now);
        self.note_day(journal);
    }
}
