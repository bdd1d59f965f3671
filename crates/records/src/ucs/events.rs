//! Turns a transcript into the events of a finished conversation.
//!
//! A transcript has no routing, so no event names a queue. An agent with a sign-in name is assigned as if they
//! had pulled the conversation, which lists it under their name without counting an offer or a wait.

use std::collections::BTreeMap;

use holdfast_base::limits;
use holdfast_base::text::normalize::{line, lines};
use holdfast_base::types::{AgentId, Audience, PartyId, ReservationId, Role, Seq, SessionId, Time, Via};
use holdfast_conversation::contact::is_placeholder;
use holdfast_conversation::session::event::{
    Actor, AfterLeave, CloseWhy, ConcludeWhy, Event, EventKind, GoneWhy, LeaveReason, Notice, Party,
    ReservationCommand, SessionInit, StopWhy,
};

use super::userdata::{Userdata, drop_secrets, identifier_kind, take_contact};
use super::xml::{Body, Entry, Items, Transcript};
use super::{Dropped, Settings, Summary, session_id};
use crate::Conversation;

/// The userdata key that holds the id in Genesys.
const SESSION_KEY: &str = "ucs.session_id";

struct Builder<'a> {
    settings: &'a Settings,
    summary: &'a mut Summary,
    id: SessionId,
    events: Vec<Event>,
    now: Time,
    /// The latest party of each `userId`.
    users: BTreeMap<String, Party>,
    present: BTreeMap<PartyId, Audience>,
    joined: u32,
    assigned: Option<(PartyId, AgentId, ReservationId)>,
    data: Userdata,
    close: CloseWhy,
}

/// `columns` take the place of the customer's userdata with the same keys.
pub(super) fn conversation(
    transcript: Transcript,
    columns: Items,
    settings: &Settings,
    summary: &mut Summary,
) -> Conversation {
    let Transcript { session, started, mut entries } = transcript;
    let is_customer = |entry: &Entry| matches!(&entry.body, Body::Party { user_type, .. } if role(user_type, false) == Role::Customer);
    let creator =
        if entries.first().is_some_and(is_customer) { Actor::Party(PartyId(1)) } else { Actor::System };
    let customer = entries.iter_mut().find(|entry| is_customer(entry));
    let mut items = customer.map(|entry| std::mem::take(&mut entry.data)).unwrap_or_default();
    for (key, value) in columns {
        // A placeholder does not replace what the transcript knows.
        if !(items.contains_key(&key) && identifier_kind(&key).is_some() && is_placeholder(&value)) {
            items.insert(key, value);
        }
    }
    let mut builder = Builder {
        settings,
        summary,
        id: session_id(&session),
        events: Vec::new(),
        now: started,
        users: BTreeMap::new(),
        present: BTreeMap::new(),
        joined: 0,
        assigned: None,
        data: Userdata::default(),
        close: CloseWhy::Empty,
    };
    builder.create(session, creator, items);
    for entry in entries {
        let offset = u64::try_from(entry.seconds).unwrap_or(0).saturating_mul(1_000);
        builder.now = builder.now.max(Time(started.0.saturating_add(offset)));
        builder.add(entry);
    }
    builder.finish()
}

/// An unknown type is the system, so that it never counts as a person.
fn role(user_type: &str, is_bot: bool) -> Role {
    match user_type.to_ascii_uppercase().as_str() {
        "CLIENT" => Role::Customer,
        "AGENT" if is_bot => Role::Bot,
        "AGENT" => Role::Agent,
        "SUPERVISOR" => Role::Supervisor,
        "EXTERNAL" => Role::Flow,
        _ => Role::System,
    }
}

/// An unknown visibility is the narrowest one.
fn visibility(name: &str) -> Audience {
    match name.to_ascii_uppercase().as_str() {
        "ALL" => Audience::All,
        "INT" => Audience::Staff,
        _ => Audience::Supervisors,
    }
}

impl Builder<'_> {
    fn push(&mut self, by: Actor, audience: Audience, what: EventKind) -> Seq {
        let seq = Seq(self.events.len() as u64 + 1);
        self.events.push(Event { seq, at: self.now, by, audience, id: None, masked: 0, what });
        seq
    }

    fn create(&mut self, session: String, creator: Actor, mut items: Items) {
        drop_secrets(&mut items, self.settings, self.summary);
        let contact = take_contact(&mut items, self.summary);
        items.remove(SESSION_KEY);
        let mut data = self.data.set([(SESSION_KEY.to_owned(), session)].into(), self.summary);
        data.extend(self.data.set(items, self.summary));
        let init = SessionInit {
            service: self.settings.service.clone(),
            unit: String::new(),
            config: 0,
            contact,
            identity: None,
            creator: creator.clone(),
            data,
            reopened: None,
            channel: None,
            has_excerpt: false,
        };
        self.push(creator, Audience::All, EventKind::Created(init));
    }

    fn add(&mut self, entry: Entry) {
        let sender = self.users.get(&entry.user).cloned();
        let audience = self.audience(&entry, sender.as_ref());
        let Entry { user, mut data, body, .. } = entry;
        match body {
            Body::Party { person, nick, user_type, is_bot } => {
                data.remove("GCTI_Chat_PartyStyle");
                self.join(user, (role(&user_type, is_bot), audience), &person, &nick);
            }
            Body::Message(text) => self.message(sender.as_ref(), audience, &text),
            Body::Notice { notice_type, text } => {
                let notice = self.notice(&notice_type, &text, &mut data);
                notice.into_iter().for_each(|notice| self.push_notice(sender.as_ref(), audience, notice));
            }
            Body::Left { code, asker } => self.leave(sender.as_ref(), code, asker.as_deref()),
        }
        // All staff can read userdata.
        if !matches!(audience, Audience::All | Audience::Staff) {
            return data.keys().for_each(|_| self.summary.count(Dropped::HiddenData));
        }
        drop_secrets(&mut data, self.settings, self.summary);
        let set = self.data.set(data, self.summary);
        if !set.is_empty() {
            self.push(Actor::System, Audience::Staff, EventKind::Data { set, removed: Vec::new() });
        }
    }

    fn audience(&self, entry: &Entry, sender: Option<&Party>) -> Audience {
        let own = sender.map_or(Audience::All, |party| party.audience);
        let visible = entry.visibility.as_deref().map_or(own, visibility);
        let is_content = matches!(entry.body, Body::Message(_) | Body::Notice { .. });
        match entry.receiver.as_ref().filter(|_| is_content).map(|user| self.users.get(user)) {
            None => visible,
            Some(Some(receiver)) if receiver.role == Role::Customer && visible != Audience::All => visible,
            Some(Some(receiver)) => Audience::Only(receiver.id),
            Some(None) => Audience::Supervisors,
        }
    }

    fn actor(&mut self, sender: Option<&Party>) -> Actor {
        if sender.is_none() {
            self.summary.count(Dropped::Sender);
        }
        sender.map_or(Actor::System, |party| Actor::Party(party.id))
    }

    /// One line of at most `chars` characters.
    fn name(&mut self, text: &str, chars: usize) -> String {
        let text = line(text.trim());
        if text.chars().count() > chars {
            self.summary.count(Dropped::ExcessText);
        }
        text.chars().take(chars).collect()
    }

    fn join(&mut self, user: String, (role, audience): (Role, Audience), person: &str, nick: &str) {
        if self.users.get(&user).is_some_and(|party| self.present.contains_key(&party.id)) {
            return self.summary.count(Dropped::UnknownElement);
        }
        let is_staff = matches!(role, Role::Agent | Role::Supervisor);
        let agent = self.settings.agents.get(person).filter(|_| is_staff).cloned();
        if is_staff && agent.is_none() && !person.is_empty() {
            self.summary.unmapped_agents.insert(holdfast_spreadsheet::shorten(person));
        }
        self.joined += 1;
        let nick = self.name(nick, limits::NICK_CHARS);
        let party = Party { id: PartyId(self.joined), role, nick, agent, audience, holder: None };
        self.assign(&party);
        self.push(Actor::Party(party.id), audience, EventKind::Joined(party.clone()));
        self.present.insert(party.id, audience);
        self.users.insert(user, party);
    }

    /// Assigns the conversation to a visible agent, if nobody has it.
    fn assign(&mut self, party: &Party) {
        let serves = party.role == Role::Agent && party.audience == Audience::All && self.assigned.is_none();
        let Some(agent) = party.agent.clone().filter(|_| serves) else { return };
        let reservation = ReservationId(u128::from_be_bytes(self.id.0) ^ u128::from(party.id.0));
        let via = if self.present.contains_key(&party.id) { Via::Promoted } else { Via::Pull };
        self.assigned = Some((party.id, agent.clone(), reservation));
        self.push(
            Actor::Staff(agent.clone()),
            Audience::Staff,
            EventKind::Assigned { reservation, agent, via },
        );
    }

    fn conclude(&mut self, party: PartyId) {
        let Some((_, agent, reservation)) = self.assigned.take_if(|(holder, ..)| *holder == party) else {
            return;
        };
        let concluded = EventKind::Concluded { reservation, agent: agent.clone(), why: ConcludeWhy::Done };
        self.push(Actor::Staff(agent), Audience::Staff, concluded);
        let settled = EventKind::Settled { reservation, errand: ReservationCommand::Release };
        self.push(Actor::System, Audience::Nobody, settled);
    }

    fn message(&mut self, sender: Option<&Party>, audience: Audience, text: &str) {
        if text.trim().is_empty() {
            return self.summary.count(Dropped::EmptyMessage);
        }
        // An agent who stays after the assigned one has left takes over by writing.
        if let Some(party) =
            sender.filter(|party| audience == Audience::All && self.present.contains_key(&party.id))
        {
            self.assign(party);
        }
        let (by, text) = (self.actor(sender), lines(text));
        let mut rest = &*text;
        while !rest.is_empty() {
            let (part, next) = rest.split_at(rest.floor_char_boundary(limits::TEXT_BYTES));
            self.push(by.clone(), audience, EventKind::message(part));
            rest = next;
        }
    }

    /// Takes the items that the notice uses out of `data`.
    fn notice(&mut self, notice_type: &str, text: &str, data: &mut Items) -> Option<Notice> {
        let (kind, word) = (notice_type.to_ascii_uppercase(), text.trim());
        let is_url = ["https://", "http://"].iter().any(|scheme| word.starts_with(scheme))
            && word.len() <= limits::URL_BYTES
            && !word.contains(|c: char| c.is_whitespace() || c.is_control());
        Some(match kind.as_str() {
            _ if kind.contains("TYPING") => {
                self.summary.count(Dropped::Typing);
                data.clear();
                return None;
            }
            "USER_PUSHED_URL" if is_url => Notice::Url(word.to_owned()),
            "USER_UPDATE_NICK" if !word.is_empty() => Notice::Nick(self.name(word, limits::NICK_CHARS)),
            "SYS_COMMAND" if word == "file-uploaded" => {
                let file = std::mem::take(data);
                let item = |key: &str, default| file.get(key).map_or(default, String::as_str);
                Notice::File {
                    file: "ucs".to_owned(),
                    name: self.name(item("file-name", "file"), limits::NAME_CHARS),
                    bytes: item("file-size", "").parse().unwrap_or(0),
                    mime: self.name(item("mime-type", "application/octet-stream"), limits::NAME_CHARS),
                    meta: None,
                }
            }
            _ => {
                let name = self.name(if kind.is_empty() { "NOTICE" } else { &kind }, limits::NICK_CHARS);
                let mut data = lines(text).into_owned();
                let kept = data.floor_char_boundary(limits::TEXT_BYTES - name.len());
                if kept < data.len() {
                    self.summary.count(Dropped::ExcessText);
                }
                data.truncate(kept);
                Notice::Custom { name, data }
            }
        })
    }

    fn push_notice(&mut self, sender: Option<&Party>, audience: Audience, notice: Notice) {
        let (by, is_file) = (self.actor(sender), matches!(notice, Notice::File { .. }));
        let file = self.push(by, audience, EventKind::Notice(notice));
        if is_file {
            self.summary.count(Dropped::FileContent);
            self.push(Actor::System, audience, EventKind::FileGone { file, why: GoneWhy::Rule });
        }
    }

    fn leave(&mut self, sender: Option<&Party>, code: Option<u32>, asker: Option<&str>) {
        let Some(party) = sender.filter(|party| self.present.remove(&party.id).is_some()) else {
            return self.summary.count(Dropped::UnknownElement);
        };
        let (reason, then) = match code {
            Some(1) => (LeaveReason::Own, AfterLeave::CloseIfNoAgent),
            Some(2) => (LeaveReason::Own, AfterLeave::Close),
            Some(3 | 6 | 8) => (LeaveReason::Absent, AfterLeave::Keep),
            Some(4) => (LeaveReason::Removed, AfterLeave::Keep),
            Some(5) => (LeaveReason::Closed, AfterLeave::Keep),
            Some(7) => (LeaveReason::Idle, AfterLeave::Keep),
            Some(_) | None => (LeaveReason::Own, AfterLeave::Keep),
        };
        if reason == LeaveReason::Idle {
            self.close = CloseWhy::Idle;
        } else if then == AfterLeave::Close {
            self.close = CloseWhy::AfterLeave;
        }
        let by = match reason {
            LeaveReason::Own => Some(party.id),
            LeaveReason::Removed => asker.and_then(|user| self.users.get(user)).map(|asker| asker.id),
            LeaveReason::Absent | LeaveReason::Closed | LeaveReason::Idle | LeaveReason::Transferred => None,
        };
        let left = EventKind::Left { party: party.id, reason, then };
        self.push(by.map_or(Actor::System, Actor::Party), party.audience, left);
        self.conclude(party.id);
    }

    fn finish(mut self) -> Conversation {
        self.push(Actor::System, Audience::All, EventKind::Closed { why: self.close, verdict: None });
        for (party, audience) in std::mem::take(&mut self.present) {
            let left = EventKind::Left { party, reason: LeaveReason::Closed, then: AfterLeave::Keep };
            self.push(Actor::System, audience, left);
            self.conclude(party);
        }
        self.push(Actor::System, Audience::Staff, EventKind::Stopped { why: StopWhy::Done });
        Conversation { id: self.id, events: self.events }
    }
}
