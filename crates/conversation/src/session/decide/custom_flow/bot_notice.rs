//! With `announce_bots`, tells the customer that a bot is automated. The flow sends the notice, so that it
//! counts neither as the bot's answer nor as its miss.

use holdfast_base::types::{Audience, PartyId, Role};
use holdfast_config::center::ServiceText;

use crate::session::decide::DecisionBuilder;
use crate::session::input::BotAct;
use crate::session::{Phase, Session};

impl Session {
    /// Whether the customer is already talking with another bot, and has met no person since.
    fn follows_bot(&self, new: PartyId) -> bool {
        let past = self.past.iter().map(|past| (past.id, past.role, past.audience));
        let present = self.present.iter().map(|here| (here.party.id, here.party.role, here.party.audience));
        let mut visible = past.chain(present).filter(|(id, _, to)| *id != new && *to == Audience::All);
        let last = visible.rfind(|(_, role, _)| matches!(role, Role::Agent | Role::Supervisor | Role::Bot));
        last.is_some_and(|(_, role, _)| role == Role::Bot)
    }
}

impl DecisionBuilder<'_> {
    /// Announces a party that has just joined, if it is a visible bot. A flow's bot may leave an email
    /// unanswered, so there the notice waits for its reply.
    pub(in crate::session::decide) fn announce_joined_bot(&mut self, party: PartyId) {
        let state = &self.state;
        let is_bot = state
            .find(party)
            .is_some_and(|here| here.party.role == Role::Bot && here.party.audience == Audience::All);
        if is_bot && !(state.is_on_email() && state.flow_bot() == Some(party)) && !state.follows_bot(party) {
            self.announce_bot();
        }
    }

    /// Each email is read on its own, so each reply of a flow's bot begins with the notice.
    pub(super) fn announce_emailing_bot(&mut self, acts: &[BotAct]) {
        let actions = &self.rules.center.actions;
        let writes = |act: &BotAct| match act {
            BotAct::Say(_) | BotAct::Show(..) => true,
            BotAct::Propose(asked) => {
                actions.get(&asked.action).is_some_and(|action| action.confirm.is_some())
            }
            BotAct::Set(_) | BotAct::Tags(_) => false,
        };
        if self.state.is_on_email() && acts.iter().any(writes) {
            self.announce_bot();
        }
    }

    fn announce_bot(&mut self) {
        if self.state.phase == Phase::Online && self.rules.center.announces_bots(self.rules.service) {
            self.say_service_text(ServiceText::Automated);
        }
    }
}
