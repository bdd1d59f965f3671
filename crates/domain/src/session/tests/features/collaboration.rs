//! The script verbs of consults and pulls, and the invariants that the property test checks for them.

use std::collections::BTreeSet;

use holdfast_base::types::{
    AgentId, Audience, ConsultMode, MessageId, PartyId, ReservationId, ReservationPurpose, ReservationTerms,
    Seq,
};

use crate::session::event::{
    Actor, Consult, ConsultTarget, EventKind, Pull, PullReservation, ReservationCommand, TransferTo,
};
use crate::session::input::{Act, ActRequest, FromAgent, Input};
use crate::session::tests::{Harness, assert_retry_is_recognized};
use crate::session::{OpenConsult, Phase, Rejection};
use crate::stored::{decode_session, encode_session};

/// Script lines that the property test adds to its own. Some entries combine several steps into a sequence
/// that random choice would rarely produce.
pub const COLLABORATION_LINES: &[&str] = &[
    "eve consults adam",
    "eve confers adam",
    "eve consults support",
    "sam confers billing",
    "eve consults adam\n+0ms adam invited\n+0ms adam helps",
    "eve confers adam\n+0ms adam invited\n+0ms adam helps",
    "eve confers sam\n+0ms sam invited\n+0ms sam helps",
    "adam consults eve\n+0ms eve invited\n+0ms eve helps",
    "adam invited",
    "adam helps",
    "adam refuses",
    "adam unavailable",
    "adam quits",
    "adam says hm",
    "adam transfers billing",
    "eve dismisses",
    "eve hands adam",
    "sam hands adam",
    "adam pulls",
    "sam pulls",
    "sam pulls eve",
];

impl Harness {
    /// Sends an act as the handling node does: if the session rejects it with `NeedsCapacity`, retries it
    /// with a capacity reservation.
    pub fn request_with_capacity(&mut self, by: Actor, act: Act) {
        let id = MessageId(format!("capacity-{}", self.session.seq()));
        let first =
            Input::Request(ActRequest { by: by.clone(), id: id.clone(), known_seq: None, act: act.clone() });
        let decided = self.session.decide(&mut self.presence.clone(), &first, &self.context(), self.now);
        if !matches!(decided, Err(Rejection::NeedsCapacity(_))) {
            return self.input(&first);
        }
        let reservation = PullReservation { id: self.fresh_reservation(), deadline: self.now.plus(10_000) };
        let before = self.events.len();
        let act = act.with_capacity(Some(reservation));
        self.input(&Input::Request(ActRequest { by, id, known_seq: None, act }));
        assert_retry_is_recognized(&first, &self.events[before]);
    }

    fn fresh_reservation(&self) -> ReservationId {
        ReservationId(1_000_000 + u128::from(self.session.seq().0))
    }

    /// Runs a script line if `verb` is a collaboration verb, and returns whether it is.
    pub fn run_collaboration_verb(&mut self, who: &str, verb: &str, word: &str) -> bool {
        let by = self.by(who);
        let agent = AgentId(who.into());
        let other = AgentId(word.into());
        let own = self.session.colleagues().filter(|colleague| colleague.agent == agent).last();
        let reservation = own.map_or(ReservationId(0), |colleague| colleague.reservation);
        let act = match verb {
            "consults" => self.invitation(other, ConsultMode::Consult),
            "confers" => self.invitation(other, ConsultMode::Conference),
            "helps" => Act::Accept { reservation },
            "refuses" => Act::Decline { reservation },
            "dismisses" => Act::EndConsult {
                consult_seq: self.session.consults().first().map_or(Seq(0), |it| it.request_seq),
            },
            "pulls" => {
                Act::Pull(Pull { expected_agent: (!word.is_empty()).then_some(other), ..Pull::default() })
            }
            "hands" => Act::Transfer { target: TransferTo::Agent(other) },
            "sends" => {
                Act::Transfer { target: TransferTo::Step { step: word.into(), returns_to_agent: true } }
            }
            "invited" | "unavailable" | "quits" => {
                let message = self.journal_message(verb, agent, reservation);
                message.into_iter().for_each(|message| self.input(&Input::Agent(message)));
                return true;
            }
            _ => return false,
        };
        self.request_with_capacity(by, act);
        true
    }

    fn invitation(&self, name: AgentId, mode: ConsultMode) -> Act {
        let is_agent = self.center.agents.contains_key(&name);
        let target = if is_agent { ConsultTarget::Agent(name) } else { ConsultTarget::Queue(name.0) };
        Act::Consult(Consult { target, mode, note: None, is_agent_available: false })
    }

    /// Builds the message from the agent's journal for `verb`. The message concerns the agent's reservation,
    /// or the oldest consult request that the agent could answer.
    fn journal_message(&self, verb: &str, agent: AgentId, held: ReservationId) -> Option<FromAgent> {
        let fits =
            |it: &&OpenConsult| it.colleague.is_none() && it.agent().is_none_or(|named| *named == agent);
        let waiting = self.session.consults().iter().find(fits);
        let named =
            waiting.filter(|it| it.agent().is_some()).map(|it| it.named_reservation(self.session.id()));
        Some(match verb {
            "quits" => FromAgent::SignedOut { reservation: held, agent },
            "unavailable" => FromAgent::GaveUp { reservation: named.unwrap_or(held), agent },
            _ => FromAgent::Reserved {
                reservation: named.unwrap_or_else(|| self.fresh_reservation()),
                agent,
                queue: "support".into(),
                deadline: self.now.plus(self.queue.offer_timeout),
                terms: ReservationTerms::new(
                    waiting?.weight,
                    ReservationPurpose::Consult(waiting?.request_seq),
                ),
            },
        })
    }
}

pub fn assert_consult_invariants(play: &Harness) {
    let session = &play.session;
    assert!(session.phase() == Phase::Online || session.consults().is_empty(), "{}", play.transcript());
    for consult in session.consults() {
        let Some(colleague) = consult.accepted_colleague() else { continue };
        let party = session.parties().find(|(party, _)| party.agent.as_ref() == Some(&colleague.agent));
        let audience = if consult.mode == ConsultMode::Consult { Audience::Staff } else { Audience::All };
        assert_eq!(party.map(|(party, _)| party.audience), Some(audience), "{}", play.transcript());
        assert_ne!(session.assignment().map(|(agent, _)| agent), Some(&colleague.agent));
    }
    assert_eq!(
        unreleased_reservations(play),
        reservations_in_use(play),
        "a reservation leaks\n{}",
        play.transcript()
    );
    let mut checkpoint = Vec::new();
    encode_session(session, &mut checkpoint);
    let restored = decode_session(&checkpoint).unwrap();
    assert_eq!((restored.consults(), &restored.pull), (session.consults(), &session.pull));
    let hidden = hidden_consultants(play);
    let leaks = play.events.iter().find(|event| {
        event.audience == Audience::All && matches!(event.by, Actor::Party(party) if hidden.contains(&party))
    });
    assert_eq!(leaks, None, "the customer sees a consultant");
}

fn reservations_in_use(play: &Harness) -> BTreeSet<ReservationId> {
    let session = &play.session;
    let colleagues = session.colleagues().map(|colleague| colleague.reservation);
    colleagues
        .chain(session.assignment().map(|it| it.1))
        .chain(session.current_offer().map(|it| it.1))
        .collect()
}

/// The reservations that the session has taken, and for which it has never issued a release.
fn unreleased_reservations(play: &Harness) -> BTreeSet<ReservationId> {
    let mut session = super::super::play::replay(&[]);
    let mut held = BTreeSet::new();
    for event in &play.events {
        session.apply(event);
        if let EventKind::Offered { reservation, .. } | EventKind::Assigned { reservation, .. } = &event.kind
        {
            held.insert(*reservation);
        } else if let EventKind::ConsultOffered(offered) = &event.kind {
            held.insert(offered.reservation);
        }
        held.retain(|reservation| !session.is_in_outbox(*reservation, ReservationCommand::Release));
    }
    held
}

fn hidden_consultants(play: &Harness) -> BTreeSet<PartyId> {
    let joined = play.events.iter().filter_map(|event| match &event.kind {
        EventKind::Joined(party) if party.audience == Audience::Staff => Some(party),
        _ => None,
    });
    joined.filter(|party| party.nick == "ADAM").map(|party| party.id).collect()
}
