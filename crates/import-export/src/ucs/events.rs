//! Turns a Genesys chat transcript into the events of a finished conversation.

use std::collections::BTreeMap;

use holdfast_base::limits;
use holdfast_base::types::{Audience, PartyId, Role, Time};
use holdfast_domain::contact::is_placeholder;
use holdfast_domain::session::event::{
    Actor, AfterLeave, CloseReason, EventKind, LeaveReason, Notice, Party,
};
use holdfast_text::normalize::multiline;

use super::contact::{identifier_kind, take_contact_attributes};
use super::xml::{Body, Entry, Transcript};
use super::{Dropped, Settings, Summary, session_id};
use crate::ImportedRecord;
use crate::convert::journal::{Journal, split_text};
use crate::convert::userdata::{Items, drop_secrets};

const GENESYS_SESSION_KEY: &str = "ucs.session_id";

struct Builder<'a> {
    settings: &'a Settings,
    journal: Journal<'a>,
    party_by_user_id: BTreeMap<String, Party>,
    close_reason: CloseReason,
}

/// Converts one transcript. `columns` are the contact columns of a CSV row. If a column and an item of the
/// customer's userdata have the same key, the column wins.
pub(super) fn to_record(
    transcript: Transcript,
    columns: Items,
    settings: &Settings,
    summary: &mut Summary,
) -> ImportedRecord {
    let Transcript { session, started, mut entries } = transcript;
    let is_customer = |entry: &Entry| matches!(&entry.body, Body::Party { user_type, .. } if role_of(user_type, false) == Role::Customer);
    let creator =
        if entries.first().is_some_and(is_customer) { Actor::Party(PartyId(1)) } else { Actor::System };
    let customer = entries.iter_mut().find(|entry| is_customer(entry));
    let mut items = customer.map(|entry| std::mem::take(&mut entry.data)).unwrap_or_default();
    for (key, value) in columns {
        // A placeholder in an identifier column does not override a value from the transcript.
        if !(items.contains_key(&key) && identifier_kind(&key).is_some() && is_placeholder(&value)) {
            items.insert(key, value);
        }
    }
    let journal = Journal::new(session_id(&session), started, summary);
    let mut builder = Builder {
        settings,
        journal,
        party_by_user_id: BTreeMap::new(),
        close_reason: CloseReason::NoPartiesLeft,
    };
    builder.create(session, creator, items);
    for entry in entries {
        let offset = u64::try_from(entry.offset_seconds).unwrap_or(0).saturating_mul(1_000);
        builder.journal.advance_to(Time(started.0.saturating_add(offset)));
        builder.add(entry);
    }
    builder.journal.finish(builder.close_reason)
}

/// Maps a Genesys user type to a role. An unknown type maps to the system role, so that the party is never
/// counted as a person.
fn role_of(user_type: &str, is_bot: bool) -> Role {
    match user_type.to_ascii_uppercase().as_str() {
        "CLIENT" => Role::Customer,
        "AGENT" if is_bot => Role::Bot,
        "AGENT" => Role::Agent,
        "SUPERVISOR" => Role::Supervisor,
        "EXTERNAL" => Role::Flow,
        _ => Role::System,
    }
}

/// Maps a Genesys visibility to an audience. An unknown visibility maps to the narrowest audience.
fn audience_of(name: &str) -> Audience {
    match name.to_ascii_uppercase().as_str() {
        "ALL" => Audience::All,
        "INT" => Audience::Staff,
        _ => Audience::Supervisors,
    }
}

impl Builder<'_> {
    fn create(&mut self, session: String, creator: Actor, mut items: Items) {
        drop_secrets(&mut items, &self.settings.dropped_key_parts, self.journal.summary);
        let contact = take_contact_attributes(&mut items, self.journal.summary);
        items.remove(GENESYS_SESSION_KEY);
        let mut data = self.journal.set_data([(GENESYS_SESSION_KEY.to_owned(), session)].into());
        data.extend(self.journal.set_data(items));
        self.journal.create(&self.settings.service, creator, contact, data, None);
    }

    fn add(&mut self, entry: Entry) {
        let sender = self.party_by_user_id.get(&entry.user).cloned();
        let audience = self.audience(&entry, sender.as_ref());
        let Entry { user, mut data, body, .. } = entry;
        match body {
            Body::Party { person_id, nick, user_type, is_bot } => {
                data.remove("GCTI_Chat_PartyStyle");
                self.join(user, role_of(&user_type, is_bot), audience, &person_id, &nick);
            }
            Body::Message(text) => self.push_message(sender.as_ref(), audience, &text),
            Body::Notice { notice_type, text } => {
                let notice = self.convert_notice(&notice_type, &text, &mut data);
                notice.into_iter().for_each(|notice| self.push_notice(sender.as_ref(), audience, notice));
            }
            Body::Left { code, requester_id } => self.leave(sender.as_ref(), code, requester_id.as_deref()),
        }
        // All staff can read userdata, so drop the data of an entry that only some staff may see.
        if !matches!(audience, Audience::All | Audience::Staff) {
            return data.keys().for_each(|_| self.journal.summary.count_dropped(Dropped::HiddenData));
        }
        drop_secrets(&mut data, &self.settings.dropped_key_parts, self.journal.summary);
        let set = self.journal.set_data(data);
        if !set.is_empty() {
            self.journal.push(
                Actor::System,
                Audience::Staff,
                EventKind::UserdataChanged { set, removed: Vec::new() },
            );
        }
    }

    fn audience(&self, entry: &Entry, sender: Option<&Party>) -> Audience {
        let own = sender.map_or(Audience::All, |party| party.audience);
        let visible = entry.visibility.as_deref().map_or(own, audience_of);
        let is_content = matches!(entry.body, Body::Message(_) | Body::Notice { .. });
        match entry.receiver.as_ref().filter(|_| is_content).map(|user| self.party_by_user_id.get(user)) {
            None => visible,
            Some(Some(receiver)) if receiver.role == Role::Customer && visible != Audience::All => visible,
            Some(Some(receiver)) => Audience::Only(receiver.id),
            Some(None) => Audience::Supervisors,
        }
    }

    fn actor(&mut self, sender: Option<&Party>) -> Actor {
        if sender.is_none() {
            self.journal.summary.count_dropped(Dropped::UnjoinedSender);
        }
        sender.map_or(Actor::System, |party| Actor::Party(party.id))
    }

    fn join(&mut self, user: String, role: Role, audience: Audience, person: &str, nick: &str) {
        if self.party_by_user_id.get(&user).is_some_and(|party| self.journal.is_present(party)) {
            return self.journal.summary.count_dropped(Dropped::UnknownElement);
        }
        let is_staff = matches!(role, Role::Agent | Role::Supervisor);
        let agent = self.settings.agents_by_person_id.get(person).filter(|_| is_staff).cloned();
        if is_staff && agent.is_none() && !person.is_empty() {
            self.journal.summary.unmapped_agents.insert(holdfast_spreadsheet::shorten(person));
        }
        self.party_by_user_id.insert(user, self.journal.join(role, audience, nick, agent));
    }

    fn push_message(&mut self, sender: Option<&Party>, audience: Audience, text: &str) {
        if text.trim().is_empty() {
            return self.journal.summary.count_dropped(Dropped::EmptyMessage);
        }
        // If the assigned agent has left, the conversation is assigned to the next agent who writes to the
        // customer.
        if let Some(party) =
            sender.filter(|party| audience == Audience::All && self.journal.is_present(party))
        {
            self.journal.assign(party);
        }
        let by = self.actor(sender);
        let text = multiline(text);
        for part in split_text(&text, str::len) {
            self.journal.push(by.clone(), audience, EventKind::message(part));
        }
    }

    /// Converts a Genesys notice, and removes the notice's own items from `data`. Returns `None` for a typing
    /// notice.
    fn convert_notice(&mut self, notice_type: &str, text: &str, data: &mut Items) -> Option<Notice> {
        let kind = notice_type.to_ascii_uppercase();
        let word = text.trim();
        let is_url = ["https://", "http://"].iter().any(|scheme| word.starts_with(scheme))
            && word.len() <= limits::URL_BYTES
            && !word.contains(|c: char| c.is_whitespace() || c.is_control());
        Some(match kind.as_str() {
            _ if kind.contains("TYPING") => {
                self.journal.summary.count_dropped(Dropped::Typing);
                data.clear();
                return None;
            }
            "USER_PUSHED_URL" if is_url => Notice::Url(word.to_owned()),
            "USER_UPDATE_NICK" if !word.is_empty() => {
                Notice::NickChanged(self.journal.one_line_name(word, limits::NICK_CHARS))
            }
            "SYS_COMMAND" if word == "file-uploaded" => {
                let file = std::mem::take(data);
                let item = |key: &str, default| file.get(key).map_or(default, String::as_str);
                Notice::File {
                    file_id: "ucs".to_owned(),
                    name: self.journal.one_line_name(item("file-name", "file"), limits::NAME_CHARS),
                    bytes: item("file-size", "").parse().unwrap_or(0),
                    mime: self
                        .journal
                        .one_line_name(item("mime-type", "application/octet-stream"), limits::NAME_CHARS),
                    meta: None,
                }
            }
            _ => {
                let name = self
                    .journal
                    .one_line_name(if kind.is_empty() { "NOTICE" } else { &kind }, limits::NICK_CHARS);
                let mut data = multiline(text).into_owned();
                let kept = data.floor_char_boundary(limits::TEXT_BYTES - name.len());
                if kept < data.len() {
                    self.journal.summary.count_dropped(Dropped::ExcessText);
                }
                data.truncate(kept);
                Notice::Custom { name, data }
            }
        })
    }

    fn push_notice(&mut self, sender: Option<&Party>, audience: Audience, notice: Notice) {
        let by = self.actor(sender);
        let is_file = matches!(notice, Notice::File { .. });
        let file = self.journal.push(by, audience, EventKind::Notice(notice));
        if is_file {
            self.journal.mark_file_deleted(file, audience);
        }
    }

    fn leave(&mut self, sender: Option<&Party>, code: Option<u32>, asker: Option<&str>) {
        let Some(party) = sender.filter(|party| self.journal.is_present(party)) else {
            return self.journal.summary.count_dropped(Dropped::UnknownElement);
        };
        let (reason, then) = match code {
            Some(1) => (LeaveReason::Requested, AfterLeave::CloseIfNoAgent),
            Some(2) => (LeaveReason::Requested, AfterLeave::Close),
            Some(3 | 6 | 8) => (LeaveReason::Absent, AfterLeave::Keep),
            Some(4) => (LeaveReason::Removed, AfterLeave::Keep),
            Some(5) => (LeaveReason::ChatClosed, AfterLeave::Keep),
            Some(7) => (LeaveReason::Idle, AfterLeave::Keep),
            Some(_) | None => (LeaveReason::Requested, AfterLeave::Keep),
        };
        if reason == LeaveReason::Idle {
            self.close_reason = CloseReason::Idle;
        } else if then == AfterLeave::Close {
            self.close_reason = CloseReason::AfterLeave;
        }
        let by = match reason {
            LeaveReason::Requested => Some(party.id),
            LeaveReason::Removed => {
                asker.and_then(|user| self.party_by_user_id.get(user)).map(|asker| asker.id)
            }
            LeaveReason::Absent | LeaveReason::ChatClosed | LeaveReason::Idle | LeaveReason::Transferred => {
                None
            }
        };
        self.journal.leave(party.id, by.map_or(Actor::System, Actor::Party), reason, then);
    }
}
