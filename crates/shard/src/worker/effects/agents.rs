//! A session's invitations and alerts, which go straight to one agent's journal. Their times are converted
//! to the wall clock.

use holdfast_base::types::{AgentId, Alert, Invitation, Role};
use holdfast_domain::agent::event::{AgentInput, WorkbinAlert};
use holdfast_shard_api::messages::ToAgent;

use crate::worker::Worker;
use crate::worker::journal::{NoteContent, NoteTopic, OpenJournal};

impl Worker {
    pub(super) fn invite(&mut self, journal: &mut OpenJournal, agent: &AgentId, mut invitation: Invitation) {
        let Some(session) = journal.session().map(|session| session.id()) else { return };
        if self.should_send(journal, NoteTopic::Invite(invitation.reservation), NoteContent::Once) {
            invitation.deadline = invitation.deadline.moved(self.clock_offset - journal.clock_offset);
            let input = AgentInput::Invite { session, invitation };
            self.services.local_shards.notify_agent(agent, ToAgent::Command(session, input));
        }
    }

    pub(super) fn alert(&mut self, journal: &mut OpenJournal, agent: &AgentId, mut alert: Alert) {
        if !self.should_send(journal, NoteTopic::Alert(alert.seq, agent.clone()), NoteContent::Once) {
            return;
        }
        let Some(session) = journal.session() else { return };
        alert.until = alert.until.moved(self.clock_offset - journal.clock_offset);
        let customer = session.parties().find(|(party, _)| party.role == Role::Customer);
        let nick = customer.map(|(party, _)| party.nick.clone());
        let input = AgentInput::Alert(WorkbinAlert { session: session.id(), alert, nick });
        self.services.local_shards.notify_agent(agent, ToAgent::Command(session.id(), input));
    }
}
