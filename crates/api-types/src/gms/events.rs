//! Converts events to transcript entries of the GMS (Genesys Mobile Services) API. Events without a GMS type
//! are omitted, because an entry of an unknown type makes some clients discard the whole response.

use std::borrow::Cow;
use std::collections::BTreeMap;

use holdfast_base::types::{PartyId, Role, Seq, Time};
use holdfast_domain::session::content::{Content, Item, RichKind, RichPart};
use holdfast_domain::session::event::{Actor, CloseReason, Event, EventKind, Notice};
use holdfast_shard_api::{EventPage, PartyInfo};
use serde::Serialize;
use serde_json::{Value, json};

use super::{attributes, position};

/// The name of a custom notice that was sent through the GMS API. The notice's data is a JSON object with the
/// fields `message` and `eventAttributes`.
pub const CUSTOM_NOTICE_NAME: &str = "gms";

/// One entry of a transcript.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Message {
    /// The entry's position in the transcript.
    pub index: u64,
    #[serde(rename = "type")]
    kind: &'static str,
    utc_time: u64,
    from: Author,
    #[serde(skip_serializing_if = "Option::is_none")]
    text: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    message_type: Option<Cow<'static, str>>,
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    user_data: BTreeMap<&'static str, String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    event_attributes: Option<Value>,
}

#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
struct Author {
    nickname: String,
    participant_id: u32,
    #[serde(rename = "type")]
    kind: &'static str,
}

/// The participants that this client may see.
#[derive(Clone, Debug, Default)]
pub struct VisibleParties(pub Vec<PartyInfo>);

impl VisibleParties {
    /// Whether `party` has left or is unknown. Always false if the list of participants is empty.
    pub fn is_absent(&self, party: PartyId) -> bool {
        !self.0.is_empty() && !self.0.iter().any(|info| info.party == party && info.is_present)
    }

    /// A participant other than `reader` who is typing.
    pub fn typing_party(&self, reader: PartyId) -> Option<&PartyInfo> {
        self.0.iter().find(|info| info.is_typing && info.party != reader)
    }

    /// Updates the list when a participant joins, leaves or changes their nickname.
    pub fn apply(&mut self, event: &Event) {
        match (&event.kind, &event.by) {
            (EventKind::Joined(party), _) => {
                let (party, role, nick) = (party.id, party.role, party.nick.clone());
                self.0.retain(|info| info.party != party);
                self.0.push(PartyInfo { party, role, nick, is_present: true, is_typing: false });
            }
            (EventKind::Left { party, .. }, _) => self.update(*party, |info| {
                info.is_present = false;
                info.is_typing = false;
            }),
            (EventKind::Message { .. }, Actor::Party(party)) => self.set_typing(*party, false),
            (EventKind::Notice(Notice::NickChanged(nick)), Actor::Party(party)) => {
                self.update(*party, |info| info.nick.clone_from(nick));
            }
            _ => {}
        }
    }

    /// Records that a party started or stopped typing.
    pub fn set_typing(&mut self, party: PartyId, on: bool) {
        self.update(party, |info| info.is_typing = on);
    }

    fn update(&mut self, party: PartyId, change: impl FnOnce(&mut PartyInfo)) {
        if let Some(info) = self.0.iter_mut().find(|info| info.party == party) {
            change(info);
        }
    }

    /// Returns the author of an entry, and whether the author is a bot. Of the parties that the list lacks, party 1
    /// is the customer and any other is an agent.
    fn author(&self, by: &Actor) -> (Author, bool) {
        let Actor::Party(party) = by else {
            return (Author { nickname: "System".into(), participant_id: 0, kind: "External" }, false);
        };
        let info = self.0.iter().find(|info| info.party == *party);
        let role = info.map_or(if party.0 == 1 { Role::Customer } else { Role::Agent }, |info| info.role);
        let nickname = info.map_or_else(|| "Agent".into(), |info| info.nick.clone());
        let kind = match role {
            Role::Customer => "Client",
            Role::Agent | Role::Bot => "Agent",
            Role::Supervisor => "Supervisor",
            Role::Flow | Role::System => "External",
        };
        (Author { nickname, participant_id: party.0, kind }, role == Role::Bot)
    }

    fn new_message(
        &self,
        index: u64,
        at: Time,
        by: &Actor,
        kind: &'static str,
        text: Option<String>,
    ) -> Message {
        let (from, is_bot) = self.author(by);
        let bot = || json!({"GCTI_SYSTEM": {"party-info": {"style": "BOT"}}});
        Message {
            index,
            kind,
            utc_time: at.0,
            from,
            text,
            message_type: None,
            user_data: BTreeMap::new(),
            event_attributes: is_bot.then(bot),
        }
    }

    /// The event as a transcript entry; `None` if the event has no GMS type.
    pub fn to_message(&self, event: &Event) -> Option<Message> {
        let (kind, party, text) = entry_parts(&event.kind)?;
        let party = party.map(Actor::Party);
        let by = party.as_ref().unwrap_or(&event.by);
        let mut message =
            self.new_message(position::of_event(event.seq), event.at, by, kind, text.map(str::to_owned));
        match &event.kind {
            EventKind::Message { text, rich, .. } => {
                let (kind, sent) = attributes::type_and_attributes(rich.as_deref());
                message.message_type = Some(kind);
                message.event_attributes = sent.or(message.event_attributes);
                if let Some(RichPart::Content(content)) = rich.as_deref() {
                    message.add_quick_replies(text, content);
                }
            }
            EventKind::Notice(Notice::File { name, bytes, .. }) => {
                let size = bytes.to_string();
                message.user_data = BTreeMap::from([
                    ("file-id", event.seq.to_string()),
                    ("file-name", name.clone()),
                    ("file-size", size),
                ]);
            }
            EventKind::FileDeleted { file_seq, .. } => {
                message.user_data = BTreeMap::from([("file-id", file_seq.to_string())]);
            }
            EventKind::Notice(Notice::Custom { name, data }) if name == CUSTOM_NOTICE_NAME => {
                message.restore_custom_notice(data)
            }
            _ => {}
        }
        Some(message)
    }

    /// Builds the entry that reports the start or end of typing. The server does not record who stopped
    /// typing, so an entry for the end of typing names the agent or supervisor who joined last.
    pub fn typing_message(&self, reader: PartyId, (index, is_started): (u64, bool), at: Time) -> Message {
        let serves =
            |info: &&PartyInfo| info.is_present && matches!(info.role, Role::Agent | Role::Supervisor);
        let typist =
            self.typing_party(reader).or_else(|| self.0.iter().rev().find(serves)).map(|info| info.party);
        let kind = if is_started { "TypingStarted" } else { "TypingStopped" };
        self.new_message(index, at, &Actor::Party(typist.unwrap_or(PartyId(0))), kind, None)
    }

    /// Builds the entry that reports the limits on file uploads to a client. This entry has no transcript
    /// position of its own, so it reuses the position of the last event.
    pub fn file_limits_message(
        &self,
        last: Seq,
        at: Time,
        user_data: BTreeMap<&'static str, String>,
    ) -> Message {
        let text = Some("file-client-cfg-get".into());
        Message {
            user_data,
            ..self.new_message(position::of_event(last), at, &Actor::System, "Notice", text)
        }
    }
}

/// Returns the GMS type, the party and the text of an event's entry. The party is `None` if the entry is
/// attributed to the event's author.
fn entry_parts(kind: &EventKind) -> Option<(&'static str, Option<PartyId>, Option<&str>)> {
    Some(match kind {
        EventKind::Joined(party) => ("ParticipantJoined", Some(party.id), None),
        EventKind::Left { party, .. } => ("ParticipantLeft", Some(*party), None),
        EventKind::Message { text, .. } => ("Message", None, Some(text)),
        EventKind::Notice(Notice::Url(url)) => ("PushUrl", None, Some(url)),
        EventKind::Notice(Notice::NickChanged(_)) => ("NicknameUpdated", None, None),
        EventKind::Notice(Notice::Custom { data, .. }) => ("CustomNotice", None, Some(data)),
        EventKind::Notice(Notice::File { .. }) => ("FileUploaded", None, None),
        EventKind::FileDeleted { .. } => ("FileDeleted", None, None),
        // These two entries have no text, because the flow sends the text as a separate message.
        EventKind::IdleAlert { .. } => ("IdleAlert", None, Some("")),
        EventKind::Closed { reason: CloseReason::Idle, .. } => ("IdleClose", None, Some("")),
        _ => return None,
    })
}

impl Message {
    /// Adds quick replies in the format of GMS chat widgets. For other structured content, clients show the
    /// message's text.
    fn add_quick_replies(&mut self, text: &str, content: &Content) {
        if content.kind != RichKind::QuickReplies {
            return;
        }
        let reply = |item: &Item| json!({"id": item.id, "type": "quick-reply", "action": "message", "text": item.title});
        let replies: Vec<Value> = content.items.iter().map(reply).collect();
        let shown =
            json!({"type": "Structured", "text": text, "contentType": "quick-replies", "content": replies});
        let attributes = self.event_attributes.get_or_insert_with(|| json!({}));
        attributes["structured-content"] = json!({"genesys-chat": {"content": shown.to_string()}});
    }

    fn restore_custom_notice(&mut self, data: &str) {
        let Ok(Value::Object(mut sent)) = serde_json::from_str(data) else { return };
        self.text = sent.get("message").and_then(Value::as_str).map(str::to_owned);
        self.event_attributes = sent.remove("eventAttributes").or(self.event_attributes.take());
    }
}

/// Converts a page of events to GMS entries. Also returns the position that the client should ask for next.
pub fn page_messages(page: &EventPage, reader: PartyId, from: u64, now: Time) -> (Vec<Message>, u64) {
    let parties = VisibleParties(page.parties.clone());
    let mut messages: Vec<Message> =
        page.events.iter().filter_map(|event| parties.to_message(event)).collect();
    if page.has_more {
        return (messages, position::next_after(page.next));
    }
    let typing = position::typing_update(from, page.next, parties.typing_party(reader).is_some());
    messages.extend(typing.entry.map(|shown| parties.typing_message(reader, shown, now)));
    (messages, typing.next_position)
}
