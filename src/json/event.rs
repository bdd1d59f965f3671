//! One event as JSON, for one kind of reader: customers do not see sign-in names, units or staff's userdata. Whether the
//! reader may see the event at all was decided by the owner (promise P7).

use std::collections::BTreeMap;

use serde::ser::{Serialize, SerializeMap, Serializer};

use super::content::{AnswerJson, ContentJson};
use super::enums::{
    AudienceJson, after_leave, close_why, conclude_why, gone_why, leave_reason, offer_end, role, stop_why,
};
use super::time::Moment;
use crate::session::content::Rich;
use crate::session::event::{Actor, Event, EventKind, Notice, Party, SessionInit, StepState, Target};
use crate::types::PartyId;
use crate::types::file::FileId;

/// An event as a reader of one kind sees it.
#[derive(Clone, Copy, Debug)]
pub struct EventJson<'a> {
    /// The event.
    pub event: &'a Event,
    /// Whether the reader is staff or an integration.
    pub staff: bool,
}

impl Serialize for EventJson<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let event = self.event;
        let mut map = serializer.serialize_map(None)?;
        map.serialize_entry("seq", &event.seq.0)?;
        map.serialize_entry("at", &Moment(event.at))?;
        match &event.by {
            Actor::Party(PartyId(party)) => map.serialize_entry("by", party)?,
            Actor::Staff(agent) if self.staff => map.serialize_entry("by_staff", &agent.0)?,
            Actor::Integration(name) if self.staff => map.serialize_entry("by_integration", name)?,
            Actor::Staff(_) | Actor::Integration(_) | Actor::System => {}
        }
        map.serialize_entry("audience", &AudienceJson(event.audience))?;
        map.serialize_entry("type", kind(&event.what))?;
        if let Some(id) = &event.id {
            map.serialize_entry("id", &id.0)?;
        }
        if event.masked > 0 {
            map.serialize_entry("masked", &event.masked)?;
        }
        what(&mut map, &event.what, self.staff)?;
        map.end()
    }
}

/// The word of an event's type.
#[must_use]
pub const fn kind(what: &EventKind) -> &'static str {
    match what {
        EventKind::Created(_) => "created",
        EventKind::Joined(_) => "joined",
        EventKind::Left { .. } => "left",
        EventKind::Away(_) => "away",
        EventKind::Back(_) => "back",
        EventKind::Message { .. } => "message",
        EventKind::Notice(_) => "notice",
        EventKind::Data { .. } => "data",
        EventKind::Step { .. } => "flow",
        EventKind::Queued { .. } => "queued",
        EventKind::Offered { .. } => "offered",
        EventKind::OfferEnded { .. } => "offer_ended",
        EventKind::Assigned { .. } => "assigned",
        EventKind::Concluded { .. } => "concluded",
        EventKind::Transferred(_) => "transferred",
        EventKind::Disposition { .. } => "disposition",
        EventKind::Note { .. } => "note",
        EventKind::IdleAlert { .. } => "idle_alert",
        EventKind::Closed { .. } => "closed",
        EventKind::Stopped { .. } => "stopped",
        EventKind::Settled { .. } => "settled",
        EventKind::FileGone { .. } => "file_gone",
        EventKind::Unknown(_) => "later",
    }
}

fn what<M: SerializeMap>(map: &mut M, what: &EventKind, staff: bool) -> Result<(), M::Error> {
    match what {
        EventKind::Created(birth) => created(map, birth, staff),
        EventKind::Joined(party) => map.serialize_entry("party", &PartyJson { party, staff }),
        EventKind::Left { party, reason, then } => {
            map.serialize_entry("party", &party.0)?;
            map.serialize_entry("reason", leave_reason(*reason))?;
            map.serialize_entry("then", after_leave(*then))
        }
        EventKind::Away(party) | EventKind::Back(party) => map.serialize_entry("party", &party.0),
        EventKind::Message { text, rich } => {
            map.serialize_entry("text", text)?;
            match rich.as_deref() {
                Some(Rich::Content(content)) => map.serialize_entry("content", &ContentJson::from(content)),
                Some(Rich::Attributes(attributes)) => map.serialize_entry("attributes", attributes),
                Some(Rich::Answer(answer)) => map.serialize_entry("answer", &AnswerJson::from(answer)),
                None => Ok(()),
            }
        }
        EventKind::Note { text } => map.serialize_entry("text", text),
        EventKind::Notice(notice) => self::notice(map, notice),
        EventKind::Data { set, removed } => {
            map.serialize_entry("set", set)?;
            map.serialize_entry("removed", removed)
        }
        EventKind::Disposition { code } => map.serialize_entry("code", code),
        EventKind::FileGone { file, why } => {
            map.serialize_entry("of", &file.0)?;
            map.serialize_entry("why", gone_why(*why))
        }
        EventKind::IdleAlert { closes_at } => map.serialize_entry("closes_at", &Moment(*closes_at)),
        EventKind::Closed { why } => map.serialize_entry("why", close_why(*why)),
        EventKind::Stopped { why } => map.serialize_entry("why", stop_why(*why)),
        _ => interaction(map, what),
    }
}

fn interaction<M: SerializeMap>(map: &mut M, what: &EventKind) -> Result<(), M::Error> {
    match what {
        EventKind::Step { step, state } => {
            map.serialize_entry("step", step)?;
            match state {
                StepState::Begun | StepState::Entered(_) => map.serialize_entry("state", "begun"),
                StepState::Done(result) => {
                    map.serialize_entry("state", "done")?;
                    map.serialize_entry("result", result)
                }
            }
        }
        EventKind::Queued { queue, priority, since } => {
            map.serialize_entry("queue", queue)?;
            map.serialize_entry("priority", priority)?;
            map.serialize_entry("since", &Moment(*since))
        }
        EventKind::Offered { reservation, agent, queue, deadline } => {
            map.serialize_entry("reservation", &format_args!("{reservation}"))?;
            map.serialize_entry("agent", &agent.0)?;
            map.serialize_entry("queue", queue)?;
            map.serialize_entry("deadline", &Moment(*deadline))
        }
        EventKind::OfferEnded { reservation, why } => {
            map.serialize_entry("reservation", &format_args!("{reservation}"))?;
            map.serialize_entry("why", offer_end(*why))
        }
        EventKind::Assigned { reservation, agent } => {
            map.serialize_entry("reservation", &format_args!("{reservation}"))?;
            map.serialize_entry("agent", &agent.0)
        }
        EventKind::Concluded { reservation, agent, why } => {
            map.serialize_entry("reservation", &format_args!("{reservation}"))?;
            map.serialize_entry("agent", &agent.0)?;
            map.serialize_entry("why", conclude_why(*why))
        }
        EventKind::Transferred(Target::Agent(agent)) => {
            map.serialize_entry("to", &BTreeMap::from([("agent", &agent.0)]))
        }
        EventKind::Transferred(Target::Queue(queue)) => {
            map.serialize_entry("to", &BTreeMap::from([("queue", queue)]))
        }
        // Bookkeeping between journals has no reader, and the rest is written by the caller.
        _ => Ok(()),
    }
}

fn created<M: SerializeMap>(map: &mut M, birth: &SessionInit, staff: bool) -> Result<(), M::Error> {
    map.serialize_entry("service", &birth.service)?;
    if staff {
        map.serialize_entry("unit", &birth.unit)?;
        map.serialize_entry("contact", &birth.contact)?;
        if let Some(identity) = &birth.identity {
            map.serialize_entry("identity", identity)?;
        }
        return map.serialize_entry("data", &birth.data);
    }
    let own: BTreeMap<_, _> = birth.data.iter().filter(|(key, _)| key.starts_with("customer.")).collect();
    map.serialize_entry("data", &own)
}

fn notice<M: SerializeMap>(map: &mut M, notice: &Notice) -> Result<(), M::Error> {
    match notice {
        Notice::Url(url) => {
            map.serialize_entry("kind", "url")?;
            map.serialize_entry("url", url)
        }
        Notice::Custom { name, data } => {
            map.serialize_entry("kind", "custom")?;
            map.serialize_entry("name", name)?;
            map.serialize_entry("data", data)
        }
        Notice::File { file, name, bytes, mime } => {
            map.serialize_entry("kind", "file")?;
            map.serialize_entry("file", file)?;
            map.serialize_entry("name", name)?;
            map.serialize_entry("bytes", bytes)?;
            map.serialize_entry("mime", mime)?;
            // Such a file is had by `GET …/files/{seq}`; others lie where `file` says.
            if let Some(id) = FileId::parse(file) {
                map.serialize_entry("here", &true)?;
                map.serialize_entry("scanned", &id.scanned)?;
            }
            Ok(())
        }
        Notice::Nick(nick) => {
            map.serialize_entry("kind", "nick")?;
            map.serialize_entry("nick", nick)
        }
        Notice::Read(seq) => {
            // Not "seq": that is the event's own.
            map.serialize_entry("kind", "read")?;
            map.serialize_entry("read", &seq.0)
        }
    }
}

/// A party as a reader of one kind sees it.
#[derive(Clone, Copy, Debug)]
pub struct PartyJson<'a> {
    /// The party.
    pub party: &'a Party,
    /// Whether the reader is staff or an integration.
    pub staff: bool,
}

impl Serialize for PartyJson<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let party = self.party;
        let mut map = serializer.serialize_map(None)?;
        map.serialize_entry("party", &party.id.0)?;
        map.serialize_entry("role", role(party.role))?;
        map.serialize_entry("nick", &party.nick)?;
        if self.staff {
            if let Some(agent) = &party.agent {
                map.serialize_entry("agent", &agent.0)?;
            }
            map.serialize_entry("audience", &AudienceJson(party.audience))?;
        }
        map.end()
    }
}
