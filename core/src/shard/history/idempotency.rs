//! Whether an input repeats an event's input, and what its sender gets then (promise P3). Earlier releases stored texts as they were typed,
//! so both sides are compared as they were meant. Pure.

use std::collections::BTreeMap;
use std::sync::Arc;

use crate::session::event::{Actor, Event, EventKind, Notice};
use crate::session::input::{Act, ActRequest};
use crate::session::refusal::Refusal;
use crate::shard::api::Receipt;
use crate::text::normalize::{fold, line, lines};
use crate::types::PartyId;
use crate::types::file::FileId;

/// The first result again, or a refusal when the content is another.
///
/// # Errors
/// [`Refusal::IdReused`] or, for a create, [`Refusal::AlreadyCreated`].
pub fn answer(ask: &ActRequest, event: &Event) -> Result<Receipt, Refusal> {
    if let (Act::Join { holder: Some(_), .. }, EventKind::Joined(_)) = (&ask.act, &event.what) {
        if !is_holder(ask, event) {
            return Err(Refusal::InvitationUsed);
        }
    } else if !same_content(&ask.act, event) {
        let created = matches!(ask.act, Act::Create { .. });
        return Err(if created { Refusal::AlreadyCreated } else { Refusal::IdReused });
    }
    let party = match &event.what {
        EventKind::Joined(party) => Some(party.id),
        EventKind::Created(birth) if matches!(birth.creator, Actor::Party(_)) => Some(PartyId(1)),
        _ => None,
    };
    Ok(Receipt { seq: event.seq, at: event.at, repeated: true, party, masked: event.masked })
}

/// Adds what was masked in the other events of the same input. Only the first event of an input has an id.
#[must_use]
pub fn with_masked_of(receipt: Receipt, later: impl Iterator<Item = Arc<Event>>) -> Receipt {
    let same_input = later.take_while(|event| event.id.is_none() && event.at == receipt.at);
    Receipt { masked: receipt.masked + same_input.map(|event| event.masked).sum::<u32>(), ..receipt }
}

/// Whether the invitation by which the event's party came is in the same hands. A node of the first release notes no holder: then it is a
/// repeat to the letter.
fn is_holder(ask: &ActRequest, event: &Event) -> bool {
    let (Act::Join { holder, nick, .. }, EventKind::Joined(party)) = (&ask.act, &event.what) else {
        return false;
    };
    event.id == *holder || party.holder == *holder || (party.holder.is_none() && same_line(nick, &party.nick))
}

fn same_text(one: &str, two: &str) -> bool {
    one == two || lines(one) == lines(two)
}

fn same_line(one: &str, two: &str) -> bool {
    one == two || line(one) == line(two)
}

fn same_values(one: &BTreeMap<String, String>, two: &BTreeMap<String, String>) -> bool {
    one.len() == two.len() && one.iter().all(|(key, one)| two.get(key).is_some_and(|two| same_text(one, two)))
}

fn same_notice(one: &Notice, two: &Notice) -> bool {
    let plain = |notice: &Notice| {
        let mut notice = notice.clone();
        notice.plain();
        // Release 0.2.0 stored the data with normalized line breaks.
        if let Notice::Custom { data, .. } = &mut notice {
            *data = lines(data).into_owned();
        }
        // Whoever repeats an upload sends the same bytes in another copy.
        if let Notice::File { file, .. } = &mut notice
            && let Some(id) = FileId::parse(file)
        {
            *file = FileId { key: 0, scanned: false, ..id }.to_string();
        }
        notice
    };
    one == two || plain(one) == plain(two)
}

/// Whether an act may have made an event in which something was hidden: what was typed there is not known any more.
fn same_kind(act: &Act, event: &Event) -> bool {
    match (act, &event.what) {
        (Act::Create { birth, .. }, EventKind::Created(stored)) => {
            birth.service == stored.service
                && birth.identity == stored.identity
                && birth.creator == stored.creator
        }
        (Act::Join { role, agent, .. }, EventKind::Joined(stored)) => {
            *role == stored.role && *agent == stored.agent
        }
        (Act::Notice { notice, .. }, EventKind::Notice(stored)) => {
            std::mem::discriminant(notice) == std::mem::discriminant(stored)
        }
        (Act::Data { set, .. }, EventKind::Data { set: stored, .. }) => {
            // A masked key is stored under another name, in the same namespace.
            let renamed = |key: &String| {
                let mut unmatched = set.keys().filter(|typed| !stored.contains_key(*typed));
                unmatched.any(|typed| typed.split('.').next() == key.split('.').next())
            };
            stored.len() <= set.len() && stored.keys().all(|key| set.contains_key(key) || renamed(key))
        }
        (Act::Answer { .. } | Act::Turn { .. }, _)
        | (Act::Send { .. }, EventKind::Message { .. })
        | (Act::Note { .. }, EventKind::Note { .. })
        | (Act::Disposition { .. }, EventKind::Disposition { .. })
        | (Act::Conclude { .. }, EventKind::Note { .. } | EventKind::Disposition { .. }) => true,
        _ => false,
    }
}

fn same_content(act: &Act, event: &Event) -> bool {
    if event.masked > 0 {
        return same_kind(act, event);
    }
    match (act, &event.what) {
        (Act::Send { text, rich, audience }, EventKind::Message { text: stored, rich: kept }) => {
            // Where not all nodes could read it yet, the text alone was kept.
            same_text(text, stored)
                && (rich == kept || kept.is_none())
                && (*audience == event.audience || event.audience != crate::types::Audience::All)
        }
        (Act::Notice { notice, .. }, EventKind::Notice(stored)) => same_notice(notice, stored),
        (Act::Data { set, remove }, EventKind::Data { set: stored_set, removed }) => {
            stored_set.iter().all(|(key, value)| set.get(key).is_some_and(|own| same_text(own, value)))
                && removed.iter().all(|key| remove.contains(key))
        }
        (Act::Create { birth, .. }, EventKind::Created(stored)) => {
            birth.service == stored.service
                && same_values(&birth.contact, &stored.contact)
                && same_values(&birth.data, &stored.data)
                && birth.identity == stored.identity
                && birth.creator == stored.creator
        }
        // Staff's nicknames come from the configuration, which may have changed since.
        (Act::Join { role, agent, nick, .. }, EventKind::Joined(stored)) => {
            *role == stored.role
                && *agent == stored.agent
                && (agent.is_some() || same_line(nick, &stored.nick))
        }
        (Act::Note { text }, EventKind::Note { text: stored }) => same_text(text, stored),
        (Act::Disposition { code }, EventKind::Disposition { code: stored }) => fold(code) == fold(stored),
        (Act::Transfer { target }, EventKind::Transferred(stored)) => target == stored,
        (Act::Accept { reservation }, EventKind::Assigned { reservation: stored, .. })
        | (Act::Decline { reservation }, EventKind::OfferEnded { reservation: stored, .. }) => {
            reservation == stored
        }
        (Act::RemoveFile { file }, EventKind::FileGone { file: stored, .. }) => file == stored,
        (Act::Remove { party }, EventKind::Left { party: stored, .. }) => party == stored,
        // What came too late changed nothing, and what was in time came of one answer.
        (Act::Answer { .. } | Act::Turn { .. }, _) => true,
        // The first event of these may be any of several, and their content is in what follows.
        (Act::Leave { .. }, EventKind::Left { .. })
        | (Act::Close, EventKind::Closed { .. })
        | (Act::Transfer { .. }, EventKind::Concluded { .. })
        | (
            Act::Conclude { .. },
            EventKind::Concluded { .. }
            | EventKind::Disposition { .. }
            | EventKind::Note { .. }
            | EventKind::Closed { .. }
            | EventKind::Left { .. },
        ) => true,
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::session::event::Party;
    use crate::types::{Audience, MessageId, Role, Seq, Time};

    fn event(what: EventKind) -> Event {
        let id = Some(MessageId("invited-1".into()));
        Event { seq: Seq(3), at: Time(9), by: Actor::System, audience: Audience::All, id, masked: 0, what }
    }

    fn ask(act: Act) -> ActRequest {
        ActRequest { by: Actor::System, id: MessageId("invited-1".into()), after: None, act }
    }

    #[test]
    fn what_the_first_release_stored_as_it_was_typed_is_repeated() {
        let stored = event(EventKind::said("Rue 12\r\nLyon"));
        for (text, same) in [("Rue 12\r\nLyon", true), ("Rue 12\nLyon", true), ("Rue 12 Lyon", false)] {
            let send = ask(Act::say(text, Audience::All).plain());
            assert_eq!(answer(&send, &stored).is_ok(), same, "{text:?}");
        }
        let stored = event(EventKind::Disposition { code: "R\u{fc}ckruf".into() });
        assert!(answer(&ask(Act::Disposition { code: "ru\u{308}ckruf ".into() }), &stored).is_ok());
    }

    #[test]
    fn what_was_masked_is_repeated_as_it_was_typed() {
        let stored = |masked| Event { masked, ..event(EventKind::said("************1111")) };
        let send = ask(Act::say("4111111111111111", Audience::All));
        assert!(answer(&send, &stored(1)).is_ok());
        assert_eq!(answer(&send, &stored(0)), Err(Refusal::IdReused), "somebody typed the stars");
        assert_eq!(
            answer(&ask(Act::Note { text: "4111111111111111".into() }), &stored(1)),
            Err(Refusal::IdReused)
        );
    }

    #[test]
    fn an_invitation_stays_in_one_hand() {
        let joined = |holder: Option<&str>| {
            let holder = holder.map(|holder| MessageId(holder.into()));
            let (role, audience) = (Role::Customer, Audience::All);
            event(EventKind::Joined(Party {
                id: PartyId(1),
                role,
                nick: "Kim".into(),
                agent: None,
                audience,
                holder,
            }))
        };
        let join = |holder: &str, nick: &str| {
            let (role, audience) = (Role::Customer, Audience::All);
            let holder = Some(MessageId(holder.into()));
            ask(Act::Join { role, nick: nick.into(), agent: None, audience, holder })
        };
        assert_eq!(
            answer(&join("kim", "Kimberley"), &joined(Some("kim"))).map(|got| got.party),
            Ok(Some(PartyId(1)))
        );
        assert_eq!(answer(&join("lou", "Kim"), &joined(Some("kim"))), Err(Refusal::InvitationUsed));
        // A node of the first release wrote it.
        assert!(answer(&join("kim", "Kim"), &joined(None)).is_ok());
        assert_eq!(answer(&join("lou", "Lou"), &joined(None)), Err(Refusal::InvitationUsed));
    }
}
