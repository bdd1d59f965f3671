//! Messages, notices, typing and userdata. These change neither parties nor routing, so they have no
//! consequences to work out, which keeps the common case cheap.

use std::collections::BTreeMap;

use holdfast_base::types::{Audience, PartyId, Role, Seq, Time};
use holdfast_config::center::Rate;

use crate::session::content::RichPart;
use crate::session::decide::{Caller, Privilege, validate};
use crate::session::event::{Actor, EventKind, Notice};
use crate::session::input::Act;
use crate::session::sanitize::is_customer_visible_key;
use crate::session::{
    Decision, DecisionContext, Draft, MaskedParts, Phase, Presence, PresentParty, Rejection, Session,
    TypingSignal,
};

impl Session {
    pub(in crate::session::decide) fn decide_message(
        &self,
        caller: &Caller<'_>,
        (text, rich, reply_to): (&str, Option<&RichPart>, Option<Seq>),
        audience: Audience,
    ) -> Result<Decision, Rejection> {
        validate::check_text("text", text)?;
        let rich = rich.map(|rich| self.checked_rich(rich)).transpose()?;
        let audience = self.effective_audience(caller, audience)?;
        Ok(caller.decision_with_event(
            audience,
            EventKind::Message { text: text.to_owned(), rich, meta: self.quote_meta(reply_to)? },
        ))
    }

    pub(crate) fn checked_rich(&self, rich: &RichPart) -> Result<Box<RichPart>, Rejection> {
        rich.check()?;
        if matches!(rich, RichPart::Template(_)) {
            return Err(Rejection::NotAllowed);
        }
        if let (RichPart::Answer(answer), Some(question)) = (rich, &self.question) {
            question.check(answer)?;
        }
        Ok(Box::new(rich.clone()))
    }

    pub(in crate::session::decide) fn decide_notice(
        &self,
        caller: &Caller<'_>,
        notice: &Notice,
        audience: Audience,
        rules: &DecisionContext<'_>,
    ) -> Result<Decision, Rejection> {
        self.check_may_share(caller, notice, rules)?;
        validate::check_notice(notice)?;
        let audience = self.effective_audience(caller, audience)?;
        if let Notice::Read(seq) = notice {
            let present = caller.present.ok_or(Rejection::NotInSession)?;
            if *seq > self.seq {
                return Err(Rejection::Malformed {
                    field: "read",
                    requirement: "names something that has not been said yet",
                });
            }
            if *seq <= present.read_seq {
                return Ok(Decision::default());
            }
        }
        Ok(caller.decision_with_event(audience, EventKind::Notice(notice.clone())))
    }

    pub(in crate::session::decide) fn decide_typing(
        &self,
        caller: &Caller<'_>,
        is_typing: bool,
        preview: Option<&str>,
        rules: &DecisionContext<'_>,
    ) -> Result<Decision, Rejection> {
        let party = caller.typing_party().ok_or(Rejection::NotInSession)?;
        validate::check_preview(preview.unwrap_or_default())?;
        let ephemeral = TypingSignal {
            party,
            agent: caller.agent.filter(|_| caller.present.is_none()).cloned(),
            audience: self.effective_audience(caller, Audience::All)?,
            is_typing,
            preview: preview.filter(|_| rules.service.typing_preview).map(str::to_owned),
        };
        Ok(Decision { typing_signals: vec![ephemeral], ..Decision::default() })
    }

    /// Changes in the customer's namespace are visible to all. The others are a separate event for staff.
    pub(in crate::session::decide) fn change_userdata(
        &self,
        caller: &Caller<'_>,
        set: &BTreeMap<String, String>,
        remove: &[String],
    ) -> Result<Decision, Rejection> {
        self.check_may_edit(caller)?;
        for key in set.keys().chain(remove) {
            if !may_write_key(caller.privilege, key) {
                return Err(Rejection::WrongNamespace);
            }
        }
        validate::check_userdata(&self.data, set, remove)?;
        let mut decision = Decision::default();
        for (shared, audience) in [(true, Audience::All), (false, Audience::Staff)] {
            let audience = if caller.is_visible_to_customer() { audience } else { caller.staff_audience() };
            if let Some(kind) = self.data_change(set, remove, shared) {
                decision.drafts.extend(caller.decision_with_event(audience, kind).drafts);
            }
        }
        Ok(decision)
    }

    fn data_change(
        &self,
        set: &BTreeMap<String, String>,
        remove: &[String],
        shared: bool,
    ) -> Option<EventKind> {
        let is_in_namespace = |key: &str| is_customer_visible_key(key) == shared;
        let removed: Vec<String> = remove
            .iter()
            .filter(|key| is_in_namespace(key) && self.data.contains_key(*key))
            .cloned()
            .collect();
        let set: BTreeMap<String, String> = set
            .iter()
            .filter(|(key, value)| {
                is_in_namespace(key) && !remove.contains(key) && self.data.get(*key) != Some(value)
            })
            .map(|(key, value)| (key.clone(), value.clone()))
            .collect();
        (!set.is_empty() || !removed.is_empty()).then_some(EventKind::UserdataChanged { set, removed })
    }

    /// Whether the caller may edit the interaction: parties, supervisors and programs, the assigned agent,
    /// and after the close any agent who served it.
    pub(in crate::session::decide) fn check_may_edit(&self, caller: &Caller<'_>) -> Result<(), Rejection> {
        if caller.present.is_some() || caller.can_act_for_others() || caller.is_inbox_member {
            return Ok(());
        }
        let agent = caller.agent.ok_or(Rejection::NotInSession)?;
        let assigned = self.routing.assignment.as_ref().is_some_and(|work| work.agent == *agent);
        let served = self.phase >= Phase::Offline && self.has_served(agent);
        if assigned || served { Ok(()) } else { Err(Rejection::NotInSession) }
    }

    /// The requested audience, narrowed to the caller's own.
    fn effective_audience(&self, caller: &Caller<'_>, requested: Audience) -> Result<Audience, Rejection> {
        if caller.present.is_none() && caller.privilege != Privilege::Program && !caller.is_inbox_member {
            return Err(Rejection::NotInSession);
        }
        match requested {
            Audience::Nobody => Err(Rejection::NotAllowed),
            Audience::Only(party) => self.check_may_whisper(caller, party).map(|()| requested),
            Audience::Staff | Audience::Supervisors if caller.privilege == Privilege::Customer => {
                Err(Rejection::NotAllowed)
            }
            Audience::All | Audience::Staff | Audience::Supervisors => {
                // An agent without a party is hidden from the customer.
                let absent = if caller.is_inbox_member { Audience::Staff } else { Audience::All };
                let own = caller.present.map_or(absent, |present| present.party.audience);
                Ok(narrower(own, requested))
            }
        }
    }

    fn check_may_whisper(&self, caller: &Caller<'_>, to: PartyId) -> Result<(), Rejection> {
        let target = &self.present_party(to).ok_or(Rejection::NoParty)?.party;
        let own = caller.present.map_or(Audience::All, |present| present.party.audience);
        let hidden = target.audience != Audience::All;
        match own {
            // A customer must not learn of a hidden party.
            _ if caller.privilege == Privilege::Customer && hidden => Err(Rejection::NoParty),
            Audience::Staff if target.role == Role::Customer => Err(Rejection::NotAllowed),
            Audience::Supervisors if target.role != Role::Supervisor => Err(Rejection::NotAllowed),
            Audience::All
            | Audience::Staff
            | Audience::Supervisors
            | Audience::Only(_)
            | Audience::Nobody => Ok(()),
        }
    }
}

impl Caller<'_> {
    /// The party that is shown as typing. Agents who have not joined an inbox conversation share party 0.
    fn typing_party(&self) -> Option<PartyId> {
        self.present.map(|present| present.party.id).or(self.is_inbox_member.then_some(PartyId(0)))
    }

    /// A decision with one event of the caller. A party that was away is back.
    fn decision_with_event(&self, audience: Audience, kind: EventKind) -> Decision {
        let mut drafts = Vec::with_capacity(1);
        drafts.push(Draft {
            by: self.by.clone(),
            audience,
            request_id: None,
            kind,
            masked_parts: MaskedParts::default(),
        });
        if let Some(present) = self.present.filter(|present| present.away_since.is_some()) {
            let kind = EventKind::Returned(present.party.id);
            let audience = present.party.audience;
            let masked_parts = MaskedParts::default();
            drafts.push(Draft { by: Actor::System, audience, request_id: None, kind, masked_parts });
        }
        Decision { drafts, ..Decision::default() }
    }
}

/// Counts a person's act against the service's rate limit; programs are not limited. Also records typing,
/// which defers the idle timers.
pub(in crate::session::decide) fn check_rate(
    presence: &mut Presence,
    caller: &Caller<'_>,
    act: &Act,
    rate: Rate,
    now: Time,
) -> Result<(), Rejection> {
    let Some(bucket) = act.properties().rate_limit else { return Ok(()) };
    let Some(party) = caller.typing_party().filter(|_| caller.present.is_none_or(PresentParty::is_person))
    else {
        return Ok(());
    };
    if matches!(act, Act::Typing { is_typing: true, .. }) && caller.is_visible_to_customer() {
        presence.typed_at = Some(now);
    }
    presence.consume_rate_limit(party, rate, now, bucket)
}

pub(in crate::session::decide) fn may_write_key(privilege: Privilege, key: &str) -> bool {
    match key.split_once('.') {
        Some(("customer", name)) => !name.is_empty(),
        Some(("staff", name)) => privilege != Privilege::Customer && !name.is_empty(),
        Some(("system", name)) => privilege == Privilege::Program && !name.is_empty(),
        _ => false,
    }
}

const fn narrower(own: Audience, requested: Audience) -> Audience {
    match (own, requested) {
        (Audience::Supervisors, _) | (_, Audience::Supervisors) => Audience::Supervisors,
        (Audience::Staff, _) | (_, Audience::Staff) => Audience::Staff,
        _ => Audience::All,
    }
}
