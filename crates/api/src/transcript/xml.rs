//! The transcript XML of classic chat servers: `newParty`, `message`, `notice` and `partyLeft`. Events
//! without an element, such as flow steps and assignments, are omitted. Characters that XML forbids become
//! U+FFFD.

#![deny(clippy::wildcard_enum_match_arm)]

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::io;

use holdfast_api_types::content::{AnswerJson, ContentJson};
use holdfast_api_types::time::Moment;
use holdfast_base::types::{Audience, PartyId, Role, SessionId, Time};
use holdfast_domain::session::content::RichPart;
use holdfast_domain::session::event::{
    Actor, AfterLeave, Event, EventKind, LeaveReason, Notice, Party, SessionInit,
};
use quick_xml::events::BytesText;
use quick_xml::{ElementWriter, Writer};

type Out<'a> = Writer<&'a mut Vec<u8>>;

/// The state of one XML transcript.
#[derive(Debug)]
pub struct Xml {
    session: SessionId,
    started: Time,
    /// Userdata of the creation, for the first customer's element.
    initial_userdata: BTreeMap<String, String>,
}

impl Xml {
    /// A transcript of a session with this start time.
    #[must_use]
    pub fn new(session: SessionId, started: Option<Time>) -> Self {
        Self { session, started: started.unwrap_or_default(), initial_userdata: BTreeMap::new() }
    }

    /// Writes the XML declaration and opens the root element.
    pub fn begin(&self, out: &mut Vec<u8>) {
        let head = format!(
            "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<chatTranscript startAt=\"{}\" sessionId=\"{}\">\n",
            Moment(self.started),
            self.session
        );
        out.extend_from_slice(head.as_bytes());
    }

    /// Writes an event, if the format has an element for it.
    pub fn write_event(&mut self, out: &mut Vec<u8>, event: &Event, is_staff: bool) {
        let before = out.len();
        if self.write_element(&mut Writer::new(&mut *out), event, is_staff).is_err() {
            // Writing to memory does not fail, but never leave half an element.
            out.truncate(before);
        } else if out.len() > before {
            out.push(b'\n');
        }
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "other events have no element")]
    fn write_element(&mut self, xml: &mut Out<'_>, event: &Event, is_staff: bool) -> io::Result<()> {
        let common = CommonAttributes::new(event, self.started);
        match &event.kind {
            EventKind::Created(init) => {
                self.initial_userdata = visible_userdata(init, is_staff);
                Ok(())
            }
            EventKind::Joined(party) => {
                let is_customer = party.role == Role::Customer;
                let data =
                    if is_customer { std::mem::take(&mut self.initial_userdata) } else { BTreeMap::new() };
                new_party(xml, &common, party, (is_staff, &data))
            }
            EventKind::Message { text, rich, .. } => {
                let message = common.open_element(xml, "message", common.by).write_inner_content(|xml| {
                    text_element(xml, "msgText", &[], text)?;
                    write_userdata(xml, &rich_as_json(rich.as_deref()))
                });
                message.map(drop)
            }
            EventKind::Notice(notice) => self::notice(xml, &common, notice),
            EventKind::FileDeleted { file_seq, .. } => common.notice(
                xml,
                "SYS_COMMAND",
                "file-deleted",
                &[("file-event".into(), file_seq.to_string())].into(),
            ),
            EventKind::IdleAlert { .. } => common.notice(xml, "IDLE_CONTROL_ALERT", "", &BTreeMap::new()),
            EventKind::Left { party, reason, then } => party_left(xml, &common, *party, (*reason, *then)),
            EventKind::MessageDeleted(deleted) => {
                let name = if deleted.retracted { "message-retracted" } else { "message-unsent" };
                let data = [("message-event".into(), deleted.seq.to_string())].into();
                common.notice(xml, "SYS_COMMAND", name, &data)
            }
            _ => Ok(()),
        }
    }
}

/// The attributes that every element has.
struct CommonAttributes {
    by: Option<PartyId>,
    time_shift_secs: u64,
    visibility: &'static str,
    receiver: Option<PartyId>,
    event_id: u64,
}

impl CommonAttributes {
    fn new(event: &Event, started: Time) -> Self {
        let (visibility, receiver) = match event.audience {
            Audience::All | Audience::Nobody => ("ALL", None),
            Audience::Staff => ("INT", None),
            Audience::Supervisors => ("VIP", None),
            Audience::Only(party) => ("ALL", Some(party)),
        };
        let by = if let Actor::Party(party) = event.by { Some(party) } else { None };
        Self {
            by,
            time_shift_secs: event.at.since(started) / 1_000,
            visibility,
            receiver,
            event_id: event.seq.0,
        }
    }

    fn open_element<'x, 'o>(
        &self,
        xml: &'x mut Out<'o>,
        name: &'x str,
        user: Option<PartyId>,
    ) -> ElementWriter<'x, &'o mut Vec<u8>> {
        let receiver = self.receiver.map(|party| user_id(Some(party)));
        xml.create_element(name)
            .with_attribute(("userId", user_id(user).as_str()))
            .with_attribute(("timeShift", self.time_shift_secs.to_string().as_str()))
            .with_attribute(("visibility", self.visibility))
            .with_attribute(("eventId", self.event_id.to_string().as_str()))
            .with_attributes(receiver.as_deref().map(|receiver| ("receiverId", receiver)))
    }

    fn notice(
        &self,
        xml: &mut Out<'_>,
        kind: &str,
        text: &str,
        data: &BTreeMap<String, String>,
    ) -> io::Result<()> {
        let notice = self.open_element(xml, "notice", self.by).write_inner_content(|xml| {
            text_element(xml, "noticeText", &[("noticeType", kind)], text)?;
            write_userdata(xml, data)
        });
        notice.map(drop)
    }
}

fn user_id(party: Option<PartyId>) -> String {
    party.map_or_else(String::new, |party| format!("{:016X}", party.0))
}

fn visible_userdata(init: &SessionInit, is_staff: bool) -> BTreeMap<String, String> {
    let is_visible = |key: &str| is_staff || key.starts_with("customer.");
    init.data
        .iter()
        .filter(|(key, _)| is_visible(key))
        .map(|(key, value)| (key.clone(), value.clone()))
        .collect()
}

fn new_party(
    xml: &mut Out<'_>,
    common: &CommonAttributes,
    party: &Party,
    extra: (bool, &BTreeMap<String, String>),
) -> io::Result<()> {
    let (is_staff, data) = extra;
    let (user, protocol) = match party.role {
        Role::Customer => ("CLIENT", "FLEX"),
        Role::Agent | Role::Bot => ("AGENT", "BASIC"),
        Role::Supervisor => ("SUPERVISOR", "BASIC"),
        Role::Flow => ("EXTERNAL", "ESP"),
        Role::System => ("SYSTEM", "NONE"),
    };
    // Customers do not see sign-in names.
    let person = party.agent.as_ref().filter(|_| is_staff).map_or("", |agent| agent.0.as_str());
    common.open_element(xml, "newParty", Some(party.id)).write_inner_content(|xml| {
        xml.create_element("userInfo")
            .with_attribute(("personId", person))
            .with_attribute(("userNick", replace_invalid_chars(&party.nick).as_ref()))
            .with_attribute(("userType", user))
            .with_attribute(("protocolType", protocol))
            .with_attribute(("timeZoneOffset", "0"))
            .write_empty()?;
        if party.role == Role::Bot {
            return write_userdata(
                xml,
                &BTreeMap::from([("GCTI_Chat_PartyStyle".to_owned(), "BOT".to_owned())]),
            );
        }
        write_userdata(xml, data)
    })?;
    Ok(())
}

/// The structured part of a message as JSON, because the format has no elements for it.
fn rich_as_json(rich: Option<&RichPart>) -> BTreeMap<String, String> {
    let json = match rich {
        Some(RichPart::Content(content)) => ("content", serde_json::to_string(&ContentJson::from(content))),
        Some(RichPart::Answer(answer)) => ("answer", serde_json::to_string(&AnswerJson::from(answer))),
        Some(RichPart::Attributes(attributes)) => return attributes.clone(),
        Some(RichPart::Template(template)) => return [("template".to_owned(), template.key.clone())].into(),
        None => return BTreeMap::new(),
    };
    BTreeMap::from([(json.0.to_owned(), json.1.unwrap_or_default())])
}

fn write_userdata(xml: &mut Out<'_>, data: &BTreeMap<String, String>) -> io::Result<()> {
    if data.is_empty() {
        return Ok(());
    }
    xml.create_element("userData").write_inner_content(|xml| {
        for (key, value) in data {
            text_element(xml, "item", &[("key", key), ("type", "string")], value)?;
        }
        Ok(())
    })?;
    Ok(())
}

fn notice(xml: &mut Out<'_>, common: &CommonAttributes, notice: &Notice) -> io::Result<()> {
    let (kind, text, data) = match notice {
        Notice::Url(url) => ("USER_PUSHED_URL", url.as_str(), BTreeMap::new()),
        Notice::Custom { name, data } => {
            ("USER_CUSTOM", data.as_str(), BTreeMap::from([("name".to_owned(), name.clone())]))
        }
        Notice::NickChanged(nick) => ("USER_UPDATE_NICK", nick.as_str(), BTreeMap::new()),
        Notice::File { file_id, name, bytes, mime, .. } => {
            let data =
                [("file-id", file_id.clone()), ("file-name", name.clone()), ("mime-type", mime.clone())];
            let mut data: BTreeMap<_, _> =
                data.into_iter().map(|(key, value)| (key.to_owned(), value)).collect();
            data.insert("file-size".to_owned(), bytes.to_string());
            ("SYS_COMMAND", "file-uploaded", data)
        }
        // The format has no read receipts.
        Notice::Read(_) => return Ok(()),
    };
    common.notice(xml, kind, text, &data)
}

fn party_left(
    xml: &mut Out<'_>,
    common: &CommonAttributes,
    party: PartyId,
    departure: (LeaveReason, AfterLeave),
) -> io::Result<()> {
    let (code, text) = match departure {
        (LeaveReason::Requested, AfterLeave::Keep) => (None, "left by own wish"),
        (LeaveReason::Requested, AfterLeave::CloseIfNoAgent) => {
            (Some("1"), "left with request to close if no agents")
        }
        (LeaveReason::Requested, AfterLeave::Close) => (Some("2"), "left with request to close forcedly"),
        (LeaveReason::Absent, _) => (Some("3"), "left due to disconnect"),
        (LeaveReason::Removed | LeaveReason::Transferred, _) => (Some("4"), "removed by another participant"),
        (LeaveReason::ChatClosed, _) => (Some("5"), "removed by server: the chat is closed"),
        (LeaveReason::Idle, _) => (Some("7"), "removed due to inactivity"),
    };
    let asker = user_id(common.by.or(Some(party)));
    let element =
        common.open_element(xml, "partyLeft", Some(party)).with_attribute(("askerId", asker.as_str()));
    element.write_inner_content(|xml| {
        let code = code.map(|code| [("code", code)]);
        text_element(xml, "reason", code.as_ref().map_or(&[], |code| code.as_slice()), text)
    })?;
    Ok(())
}

fn text_element(xml: &mut Out<'_>, name: &str, attributes: &[(&str, &str)], text: &str) -> io::Result<()> {
    let mut element = xml.create_element(name);
    for (key, value) in attributes {
        element = element.with_attribute((*key, replace_invalid_chars(value).as_ref()));
    }
    // The escape keeps a carriage return, which every parser would otherwise turn into a line feed.
    element.write_text_content(BytesText::new(&replace_invalid_chars(
        &holdfast_mail::credentials::without_stored_links(text),
    )))?;
    Ok(())
}

/// Replaces characters that XML 1.0 forbids. Inputs have no control characters, but may have U+FFFE or
/// U+FFFF.
fn replace_invalid_chars(text: &str) -> Cow<'_, str> {
    let is_allowed =
        |c: char| matches!(c, '\t' | '\n' | '\r') || (c >= ' ' && !matches!(c, '\u{fffe}' | '\u{ffff}'));
    if text.chars().all(is_allowed) {
        return Cow::Borrowed(text);
    }
    Cow::Owned(text.chars().map(|c| if is_allowed(c) { c } else { '\u{fffd}' }).collect())
}
