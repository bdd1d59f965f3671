//! The lines of a scene in which an agent acts. Agents always have free capacity.

use holdfast_base::types::{
    AgentId, ConsultInvitation, ConsultMode, ReservationId, ReservationPurpose, ReservationTerms, WorkbinId,
};
use holdfast_domain::session::Rejection;
use holdfast_domain::session::event::{
    Actor, Consult, ConsultTarget, OnDue, Park, Pull, PullReservation, TagChange, TransferTo,
};
use holdfast_domain::session::input::{Act, FromAgent, Input};

use super::super::scene::{parse_pairs, parse_time};
use super::SceneRunner;

const OFFER_TIMEOUT_MS: u64 = 30_000;

impl SceneRunner<'_> {
    pub(super) fn run_agent_command(&mut self, agent: AgentId, verb: &str, rest: &str) -> Result<(), String> {
        let word = (!rest.is_empty()).then(|| rest.to_owned());
        let act = match verb {
            "accepts" => Act::Accept { reservation: self.offer_to(&agent)? },
            "declines" => Act::Decline { reservation: self.offer_to(&agent)? },
            "concludes" => Act::Conclude { disposition: word, note: None },
            "transfers" => Act::Transfer { target: self.transfer_target(rest)? },
            "closes" => Act::Close,
            "consults" => self.consult_act(rest, ConsultMode::Consult),
            "invites" => self.consult_act(rest, ConsultMode::Conference),
            "cancels" => Act::EndConsult {
                consult_seq: self.session.consults().last().ok_or("no consult is open")?.request_seq,
            },
            "pulls" => Act::Pull(Pull { expected_agent: word.map(AgentId), ..Pull::default() }),
            "parks" => Act::Park(self.parse_park(rest)?),
            "tags" => Act::ChangeTags(parse_tag_change(rest)),
            _ => {
                return Err(format!(
                    "unknown action `{verb}`; expected one of accepts, declines, concludes, transfers, closes, \
                     leaves, consults, invites, cancels, pulls, parks, tags"
                ));
            }
        };
        let by = Actor::Staff(agent);
        let act = self.with_capacity(&by, act);
        self.submit(by, act)
    }

    /// Reserves capacity if the session asks for it.
    fn with_capacity(&mut self, by: &Actor, act: Act) -> Act {
        let request = self.request(by.clone(), act.clone());
        let mut presence = holdfast_domain::session::Presence::starting_at(self.now);
        let decided = self.session.decide(&mut presence, &request, &self.decision_context(), self.now);
        if !matches!(decided, Err(Rejection::NeedsCapacity(_))) {
            return act;
        }
        act.with_capacity(Some(PullReservation {
            id: self.new_reservation(),
            deadline: self.now.plus(OFFER_TIMEOUT_MS),
        }))
    }

    fn new_reservation(&mut self) -> ReservationId {
        self.last_id += 1;
        ReservationId(self.last_id.into())
    }

    /// Offers the agent an open consult, or else the conversation, and returns the offer's reservation.
    fn offer_to(&mut self, agent: &AgentId) -> Result<ReservationId, String> {
        let consults = self.session.consults();
        let mut colleagues = consults.iter().filter_map(|consult| consult.colleague.as_ref());
        if let Some(invited) =
            colleagues.find(|invited| invited.agent == *agent && invited.offer_deadline.is_some())
        {
            return Ok(invited.reservation);
        }
        let consult = consults.iter().find_map(|consult| match &consult.target {
            ConsultTarget::Queue(queue) if consult.colleague.is_none() => {
                Some((queue.as_str(), ReservationPurpose::Consult(consult.request_seq)))
            }
            _ => None,
        });
        let request = consult.or_else(|| Some((self.session.queue()?, ReservationPurpose::Offer)));
        let (queue, purpose) = request.ok_or("the customer is not in a queue")?;
        let queue = queue.to_owned();
        let terms = ReservationTerms::new(1, purpose);
        let reservation = self.new_reservation();
        let deadline = self.now.plus(OFFER_TIMEOUT_MS);
        let reserved = FromAgent::Reserved { reservation, agent: agent.clone(), queue, deadline, terms };
        self.apply_input(&Input::Agent(reserved)).map(|()| reservation)
    }

    /// A named colleague gets the offer at once.
    pub(super) fn offer_invitation(
        &mut self,
        agent: AgentId,
        invitation: ConsultInvitation,
    ) -> Result<(), String> {
        let ConsultInvitation { reservation, queue, deadline, weight, consult_seq } = invitation;
        let terms = ReservationTerms::new(weight, ReservationPurpose::Consult(consult_seq));
        self.apply_input(&Input::Agent(FromAgent::Reserved { reservation, agent, queue, deadline, terms }))
    }

    /// The agent of this name, unless a queue has the same name.
    fn colleague(&self, name: &str) -> Option<AgentId> {
        let found = self.center.agent(name).filter(|_| !self.center.queues.contains_key(name));
        found.map(|(agent, _)| agent.clone())
    }

    fn consult_act(&self, name: &str, mode: ConsultMode) -> Act {
        let target =
            self.colleague(name).map_or_else(|| ConsultTarget::Queue(name.to_owned()), ConsultTarget::Agent);
        Act::Consult(Consult { target, mode, note: None, is_agent_available: false })
    }

    fn transfer_target(&self, text: &str) -> Result<TransferTo, String> {
        if !text.contains('=') {
            return Ok(self
                .colleague(text)
                .map_or_else(|| TransferTo::Queue(text.to_owned()), TransferTo::Agent));
        }
        let mut step = String::new();
        let mut returns = true;
        for (key, value) in parse_pairs(text)? {
            match (key.as_str(), value.parse()) {
                ("step", _) => step = value,
                ("return", Ok(value)) => returns = value,
                _ => return Err(format!("expected step=NAME or return=false, not `{key}={value}`")),
            }
        }
        Ok(TransferTo::Step { step, returns_to_agent: returns })
    }

    fn parse_park(&self, options: &str) -> Result<Park, String> {
        let mut park = Park::default();
        for (key, value) in parse_pairs(options)? {
            match (key.as_str(), value.as_str(), parse_time(&value)) {
                ("workbin", name, _) => park.workbin = Some(WorkbinId::parse(name)),
                ("due", _, Some(at)) => park.due_at = Some(self.started_at.plus(at)),
                ("on_due", "route", _) => park.on_due = OnDue::Route,
                ("on_due", "close", _) => park.on_due = OnDue::Close,
                _ => {
                    return Err(format!(
                        "expected workbin=NAME, due=24:00:00 or on_due=close, not `{key}={value}`"
                    ));
                }
            }
        }
        Ok(park)
    }
}

/// `refund -urgent` adds one tag and removes another.
fn parse_tag_change(text: &str) -> TagChange {
    let mut change = TagChange::default();
    for word in text.split_whitespace() {
        match word.strip_prefix('-') {
            Some(tag) => change.remove.push(tag.to_owned()),
            None => change.add.push(word.to_owned()),
        }
    }
    change
}
