//! The mailbox of a scene that begins with `channel=NAME`. It accepts every email at once.

use std::collections::BTreeMap;

use holdfast_config::center::Center;
use holdfast_domain::contact::ChannelAddress;
use holdfast_domain::session::event::{
    Actor, ChannelEvent, ChannelEventKind, ChannelMessage, ChannelOrigin, DeliveryOutcome, DeliveryRecorded,
    SessionInit,
};
use holdfast_domain::session::input::Act;
use holdfast_domain::session::{Phase, email};

use super::super::scene::{Scene, unescape_breaks};
use super::SceneRunner;

/// What all of the customer's emails have in common.
pub(super) struct Sender(ChannelEvent);

impl Sender {
    /// Reads the keys of `begin`. `None` for a web chat.
    pub(super) fn from_begin_line(
        center: &Center,
        scene: &Scene,
        init: &SessionInit,
    ) -> Result<Option<Self>, String> {
        let Some(name) = scene.begin_value("channel") else { return Ok(None) };
        if center.channels.get(name).is_none_or(|channel| channel.mailbox().is_none()) {
            return Err(format!("there is no email channel `{name}`"));
        }
        let from = scene.begin_value("from").unwrap_or("customer@example.org");
        let address = ChannelAddress::email_thread(from, scene.begin_value("verified") == Some("true"));
        let facts: &[(&str, &str)] = match scene.begin_value("sender") {
            None | Some("person") => &[(email::KIND_FACT, email::KIND_PERSONAL)],
            Some("machine") => &[(email::KIND_FACT, email::KIND_UNATTENDED), (email::MACHINE_MAIL_FACT, "")],
            Some(other) => return Err(format!("expected sender=person or sender=machine, not `{other}`")),
        };
        let origin =
            ChannelOrigin { name: name.to_owned(), address: address.clone(), ..ChannelOrigin::default() };
        let subject =
            scene.begin_value("subject").map(|subject| (email::SUBJECT_KEY.to_owned(), subject.to_owned()));
        Ok(Some(Self(ChannelEvent {
            reply_address: address,
            nick: Some(scene.begin_value("customer").unwrap_or("Customer").to_owned()),
            facts: facts.iter().map(|(fact, value)| ((*fact).to_owned(), (*value).to_owned())).collect(),
            init: Some(Box::new(SessionInit { channel: Some(Box::new(origin)), ..init.clone() })),
            is_thread_searched: true,
            data: BTreeMap::from_iter(subject),
            ..ChannelEvent::new(name, ChannelEventKind::CheckOpen)
        })))
    }
}

impl SceneRunner<'_> {
    /// Receives `NICK: words` as an email, if the nickname is the sender's.
    pub(super) fn receive_email(&mut self, line: &str) -> Option<Result<(), String>> {
        let (speaker, text) = line.split_once(": ")?;
        let mut event =
            self.email_sender.as_ref().filter(|it| it.0.nick.as_deref() == Some(speaker))?.0.clone();
        event.kind = ChannelEventKind::Message(ChannelMessage {
            text: unescape_breaks(text),
            files: Vec::new(),
            reply_to: None,
            envelope: None,
        });
        event.init.take_if(|_| self.session.phase() != Phase::NotCreated);
        Some(self.submit(Actor::System, Act::ReceiveChannelEvent(Box::new(event))))
    }

    /// Records the next outgoing email as sent, if there is one.
    pub(super) fn send_email(&mut self) -> Option<Result<(), String>> {
        let next = self.session.next_send().filter(|_| self.email_sender.is_some())?;
        let record = DeliveryRecorded::new(next.target, next.message_seq, DeliveryOutcome::Sent);
        Some(self.submit(Actor::System, Act::RecordDelivery(record)))
    }
}
