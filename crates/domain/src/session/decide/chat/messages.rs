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
    pub(in crate::session::decide) fn message(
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

    pub(in crate::session::decide) fn notice(
        &self,
        caller: &Caller<'_>,
        notice: &Notice,
        audience: Audience,
        rules: &DecisionContext<'_>,
    ) -> Result<Decision, Rejection> {
        self.check_may_share(caller, notice, rules)?;
        validate::notice(notice)?;
        let audience = self.effective_audience(caller, audience)?;
        if let Notice::Read(seq) = notice {
            let here = caller.here.ok_or(Rejection::NotInSession)?;
            if *seq > self.seq {
                return Err(Rejection::Malformed {
                    field: "read",
                    wants: "names something that has not been said yet",
                });
            }
            if *seq <= here.read_seq {
                return Ok(Decision::default());
            }
        }
        Ok(caller.decision_with_event(audience, EventKind::Notice(notice.clone())))
    }

    pub(in crate::session::decide) fn typing(
        &self,
        caller: &Caller<'_>,
        on: bool,
        preview: Option<&str>,
        rules: &DecisionContext<'_>,
    ) -> Result<Decision, Rejection> {
        let party = caller.typing_party().ok_or(Rejection::NotInSession)?;
        validate::check_preview(preview.unwrap_or_default())?;
        let ephemeral = TypingSignal {
            party,
            agent: caller.agent.filter(|_| caller.here.is_none()).cloned(),
            audience: self.effective_audience(caller, Audience::All)?,
            is_typing: on,
            preview: preview.filter(|_| rules.service.typing_preview).map(str::to_owned),
        };
        Ok(Decision { ephemeral: vec![ephemeral], ..Decision::default() })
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
            if !may_write_key(caller.rank, key) {
                return Err(Rejection::WrongNamespace);
            }
        }
        validate::check_userdata(&self.data, set, remove)?;
        let mut decision = Decision::default();
        for (shared, audience) in [(true, Audience::All), (false, Audience::Staff)] {
            let audience = if caller.is_visible_to_customer() { audience } else { caller.staff_audience() };
            if let Some(what) = self.data_change(set, remove, shared) {
                decision.drafts.extend(caller.decision_with_event(audience, what).drafts);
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
        let of = |key: &str| is_customer_visible_key(key) == shared;
        let removed: Vec<String> =
            remove.iter().filter(|key| of(key) && self.data.contains_key(*key)).cloned().collect();
        let set: BTreeMap<String, String> = set
            .iter()
            .filter(|(key, value)| of(key) && !remove.contains(key) && self.data.get(*key) != Some(value))
            .map(|(key, value)| (key.clone(), value.clone()))
            .collect();
        (!set.is_empty() || !removed.is_empty()).then_some(EventKind::UserdataChanged { set, removed })
    }

    /// Whether the caller may edit the interaction: parties, supervisors and programs, the assigned agent,
    /// and after the close any agent who served it.
    pub(in crate::session::decide) fn check_may_edit(&self, caller: &Caller<'_>) -> Result<(), Rejection> {
        if caller.here.is_some() || caller.can_act_for_others() || caller.is_inbox_member {
            return Ok(());
        }
        let agent = caller.agent.ok_or(Rejection::NotInSession)?;
        let assigned = self.line.work.as_ref().is_some_and(|work| work.agent == *agent);
        let served = self.phase >= Phase::Offline && self.has_served(agent);
        if assigned || served { Ok(()) } else { Err(Rejection::NotInSession) }
    }

    /// The requested audience, narrowed to the caller's own.
    fn effective_audience(&self, caller: &Caller<'_>, asked: Audience) -> Result<Audience, Rejection> {
        if caller.here.is_none() && caller.rank != Privilege::Program && !caller.is_inbox_member {
            return Err(Rejection::NotInSession);
        }
        match asked {
            Audience::Nobody => Err(Rejection::NotAllowed),
            Audience::Only(party) => self.check_may_whisper(caller, party).map(|()| asked),
            Audience::Staff | Audience::Supervisors if caller.rank == Privilege::Customer => {
                Err(Rejection::NotAllowed)
            }
            Audience::All | Audience::Staff | Audience::Supervisors => {
                // An agent without a party is hidden from the customer.
                let absent = if caller.is_inbox_member { Audience::Staff } else { Audience::All };
                let own = caller.here.map_or(absent, |here| here.party.audience);
                Ok(narrower(own, asked))
            }
        }
    }

    fn check_may_whisper(&self, caller: &Caller<'_>, to: PartyId) -> Result<(), Rejection> {
        let target = &self.find(to).ok_or(Rejection::NoParty)?.party;
        let own = caller.here.map_or(Audience::All, |here| here.party.audience);
        let hidden = target.audience != Audience::All;
        match own {
            // A customer must not learn of a hidden party.
            _ if caller.rank == Privilege::Customer && hidden => Err(Rejection::NoParty),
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
        self.here.map(|here| here.party.id).or(self.is_inbox_member.then_some(PartyId(0)))
    }

    /// A decision with one event of the caller. A party that was away is back.
    fn decision_with_event(&self, audience: Audience, what: EventKind) -> Decision {
        let mut drafts = Vec::with_capacity(1);
        drafts.push(Draft {
            by: self.by.clone(),
            audience,
            request_id: None,
            what,
            hidden: MaskedParts::default(),
        });
        if let Some(here) = self.here.filter(|here| here.away.is_some()) {
            let what = EventKind::Returned(here.party.id);
            let audience = here.party.audience;
            let hidden = MaskedParts::default();
            drafts.push(Draft { by: Actor::System, audience, request_id: None, what, hidden });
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
    let Some(party) = caller.typing_party().filter(|_| caller.here.is_none_or(PresentParty::is_person))
    else {
        return Ok(());
    };
    if matches!(act, Act::Typing { on: true, .. }) && caller.is_visible_to_customer() {
        presence.typed_at = Some(now);
    }
    presence.consume_rate_limit(party, rate, now, bucket)
}

pub(in crate::session::decide) fn may_write_key(rank: Privilege, key: &str) -> bool {
    match key.split_once('.') {
        Some(("customer", name)) => !name.is_empty(),
        Some(("staff", name)) => rank != Privilege::Customer && !name.is_empty(),
        Some(("system", name)) => rank == Privilege::Program && !name.is_empty(),
        _ => false,
    }
}

const fn narrower(own: Audience, asked: Audience) -> Audience {
    match (own, asked) {
        (Audience::Supervisors, _) | (_, Audience::Supervisors) => Audience::Supervisors,
        (Audience::Staff, _) | (_, Audience::Staff) => Audience::Staff,
        _ => Audience::All,
    }
}
