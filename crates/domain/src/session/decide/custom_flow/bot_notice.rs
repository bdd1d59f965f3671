//! With `announce_bots`, tells the customer that a bot is automated. The flow sends the notice, so that it
//! counts neither as the bot's answer nor as its miss.

use holdfast_base::types::{Audience, PartyId, Role};
use holdfast_config::center::ServiceText;
use holdfast_config::center::integrations::BotProtocol;

use crate::session::decide::DecisionBuilder;
use crate::session::input::BotAct;
use crate::session::{DecisionContext, Phase, Session};

impl Session {
    /// Whether the customer is already talking with another bot, and has met no person since.
    fn follows_another_bot(&self, new: PartyId) -> bool {
        let past = self.past_parties.iter().map(|past| (past.id, past.role, past.audience));
        let present = self.present.iter().map(|here| (here.party.id, here.party.role, here.party.audience));
        let mut visible = past.chain(present).filter(|(id, _, to)| *id != new && *to == Audience::All);
        let last = visible.rfind(|(_, role, _)| matches!(role, Role::Agent | Role::Supervisor | Role::Bot));
        last.is_some_and(|(_, role, _)| role == Role::Bot)
    }

    /// Whether the flow's bot answers one email from the articles, and leaves the next one to staff.
    fn bot_answers_once(&self, rules: &DecisionContext<'_>) -> bool {
        let at = self.flow.as_ref().and_then(|at| at.custom_step.as_ref()?.bot.as_ref());
        let bot = at.and_then(|at| rules.center.bot(&at.name, rules.service));
        bot.is_some_and(|bot| matches!(bot.protocol, BotProtocol::Knowledge(_)))
            && self.is_on_email()
            && self.is_bound_for_inbox(rules)
    }
}

impl DecisionBuilder<'_> {
    /// Announces a party that has just joined, if it is a visible bot. A flow's bot may leave an email
    /// unanswered, so there the notice waits for its reply.
    pub(in crate::session::decide) fn announce_joined_bot(&mut self, party: PartyId) {
        let state = &self.state;
        let is_bot = state
            .present_party(party)
            .is_some_and(|here| here.party.role == Role::Bot && here.party.audience == Audience::All);
        if is_bot
            && !(state.is_on_email() && state.flow_bot_party() == Some(party))
            && !state.follows_another_bot(party)
        {
            self.announce_bot();
        }
    }

    /// Each email is read on its own, so each reply of a flow's bot begins with the notice.
    pub(super) fn announce_emailing_bot(&mut self, acts: &[BotAct]) {
        let actions = &self.rules.center.actions;
        let writes = |act: &BotAct| match act {
            BotAct::SendText(_) | BotAct::SendContent(..) => true,
            BotAct::Propose(asked) => {
                actions.get(&asked.action).is_some_and(|action| action.confirm.is_some())
            }
            BotAct::SetUserdata(_) | BotAct::ChangeTags(_) => false,
        };
        if self.state.is_on_email() && acts.iter().any(writes) {
            self.announce_bot();
        }
    }

    fn announce_bot(&mut self) {
        if self.state.phase == Phase::Online && self.rules.center.announces_bots(self.rules.service) {
            let mut text = self.render_service_text(ServiceText::Automated);
            if self.state.bot_answers_once(self.rules) {
                text = format!("{text} {}", self.render_service_text(ServiceText::ReplyForTeam));
            }
            self.send_notice(ServiceText::Automated, &text);
        }
    }
}
