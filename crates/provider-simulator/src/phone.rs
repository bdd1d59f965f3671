//! A customer's phone: turns an action into its provider's webhooks, and shows what arrived.

use std::time::Duration;

use anyhow::{Context as _, bail};

use crate::providers::{Input, InputMeta, smpp};
use crate::world::{Thread, World, now_ms};
use crate::{Action, File, Kind, Message, Simulator, Status, Webhook};

/// One customer on one channel.
#[derive(Clone)]
pub struct Phone {
    simulator: Simulator,
    kind: Kind,
    number: u32,
    age: Duration,
}

impl Phone {
    pub(crate) fn new(simulator: Simulator, kind: Kind, number: u32) -> Self {
        simulator.world().thread(kind, number);
        Self { simulator, kind, number, age: Duration::ZERO }
    }

    /// Its channel.
    pub fn kind(&self) -> Kind {
        self.kind
    }

    /// Its address, as the provider writes it.
    pub fn address(&self) -> String {
        self.with_thread(|thread| thread.address.clone())
    }

    /// Whether this is one of its addresses. On WhatsApp it has two.
    pub fn has_address(&self, address: &str) -> bool {
        self.kind.provider().addresses(self.number).iter().any(|own| own == address)
    }

    /// The same phone, whose actions happened `age` ago. This closes reply windows without waiting.
    #[must_use]
    pub fn backdated(&self, age: Duration) -> Self {
        Self { age, ..self.clone() }
    }

    /// From now on, WhatsApp names this customer only by the business-scoped id.
    pub fn hide_number(&self) {
        self.with_thread(|thread| thread.hides_number = true);
    }

    /// The messages of both directions, oldest first.
    pub fn messages(&self) -> Vec<Message> {
        self.with_thread(|thread| thread.messages.clone())
    }

    /// The messages that arrived from the business, oldest first.
    pub fn received(&self) -> Vec<Message> {
        let arrived = |message: &Message| message.from_business && message.status != Status::Failed;
        self.messages().into_iter().filter(arrived).collect()
    }

    /// Whether the business is shown as typing.
    pub fn sees_typing(&self) -> bool {
        self.with_thread(|thread| thread.typing_until > now_ms())
    }

    /// [`Self::send`] for a text.
    pub async fn send_text(&self, text: &str) -> String {
        self.send(Action::text(text)).await
    }

    /// [`Self::try_send`] for tests, which panics on an error.
    pub async fn send(&self, action: Action) -> String {
        self.try_send(action).await.unwrap_or_else(|error| panic!("{error:#}"))
    }

    /// Performs an action, and returns its id once Holdfast has acknowledged it. Fails if the channel has no
    /// such action, or if the provider gives up.
    pub async fn try_send(&self, action: Action) -> anyhow::Result<String> {
        let webhooks = self.perform(&action)?;
        self.deliver(&webhooks).await?;
        Ok(webhooks.last().map(|webhook| webhook.message_id.clone()).unwrap_or_default())
    }

    /// Performs an action, but leaves its webhook to [`Simulator::post`]. Panics if it causes none.
    pub fn webhook(&self, action: Action) -> Webhook {
        let last = self.perform(&action).and_then(|mut all| all.pop().context("the action has no webhook"));
        last.unwrap_or_else(|error| panic!("{error:#}"))
    }

    /// Like [`Self::webhook`], for an action with several: a long text over SMPP has one for each part.
    pub fn webhooks(&self, action: Action) -> Vec<Webhook> {
        self.perform(&action).unwrap_or_else(|error| panic!("{error:#}"))
    }

    pub(crate) async fn deliver(&self, webhooks: &[Webhook]) -> anyhow::Result<()> {
        for webhook in webhooks {
            let result = self.simulator.deliver(webhook).await;
            let status = if result.is_ok() { Status::Delivered } else { Status::Failed };
            self.with_thread(|thread| {
                if let Some(message) =
                    thread.message_mut(&webhook.message_id).filter(|own| own.status == Status::Sent)
                {
                    message.status = status;
                }
            });
            match result {
                Ok(()) => {}
                Err(Some(status)) => bail!("Holdfast responded to {} with {status}", self.kind.name()),
                Err(None) => bail!("Holdfast did not respond to {}", self.kind.name()),
            }
        }
        Ok(())
    }

    pub(crate) fn perform(&self, action: &Action) -> anyhow::Result<Vec<Webhook>> {
        let kind = self.kind;
        let mut world = self.simulator.world();
        let url = world.webhook_url(kind);
        let api_url = world.api_url(kind);
        let id = world.next_message_id(kind, self.number);
        let serial = world.next_serial();
        let file = store_file(&mut world, kind, action);
        let thread = world.thread(kind, self.number);
        let Some(input) = resolve_input(thread, action, file.as_ref())? else {
            return Ok(mark_read(kind, thread, &url));
        };
        let time = now_ms() - i64::try_from(self.age.as_millis())?;
        let event = InputMeta { thread, id: &id, serial, unix_ms: time, api_url: &api_url };
        let body = kind.provider().inbound_webhook(&event, &input);
        let body = body.with_context(|| format!("{} does not support this action", kind.title()))?;
        let bubble = bubble_for(&input).map(|message| Message { id: id.clone(), time, ..message });
        apply(thread, action, bubble);
        let bodies =
            if kind == Kind::Smpp { smpp::part_webhooks(&thread.address, &body, serial) } else { vec![body] };
        let webhook = |body| Webhook { message_id: id.clone(), body, kind, url: url.clone(), forged: false };
        Ok(bodies.into_iter().map(webhook).collect())
    }

    fn with_thread<T>(&self, use_thread: impl FnOnce(&mut Thread) -> T) -> T {
        use_thread(self.simulator.world().thread(self.kind, self.number))
    }
}

fn store_file(world: &mut World, kind: Kind, action: &Action) -> Option<File> {
    let (name, mime, data) = match action {
        Action::File { name, mime, data, .. } => (name.as_str(), mime.as_str(), data.clone()),
        Action::Voice if matches!(kind, Kind::WeChat | Kind::Twilio) => {
            ("voice.amr", "audio/amr", [&b"#!AMR\n"[..], &[0x7c; 50]].concat())
        }
        Action::Voice => ("voice.ogg", "audio/ogg", opus_silence()),
        _ => return None,
    };
    Some(world.store_file(name, mime, data.into()))
}

/// Looks up what an action refers to. `None` for reading, which causes receipts instead.
fn resolve_input<'a>(
    thread: &'a Thread,
    action: &'a Action,
    file: Option<&'a File>,
) -> anyhow::Result<Option<Input<'a>>> {
    let find = |id: &str| thread.message(id).with_context(|| format!("this phone has no message {id}"));
    let file = || file.context("the file was not stored");
    Ok(Some(match action {
        Action::Text { text, reply_to } => {
            Input::Text { text: text.clone(), quoted: reply_to.as_deref().map(find).transpose()? }
        }
        Action::File { caption, .. } => {
            Input::File { file: file()?, caption: caption.as_deref().unwrap_or_default(), voice: false }
        }
        Action::Voice => Input::File { file: file()?, caption: "", voice: true },
        Action::Location { latitude, longitude, name } => {
            Input::Location { latitude: *latitude, longitude: *longitude, name }
        }
        Action::Reaction { message, emoji } => Input::Reaction { message: find(message)?, emoji },
        Action::Edit { message, text } => Input::Edit { message: find(message)?, text },
        Action::Delete { message } => Input::Delete { message: find(message)? },
        Action::Tap { title } => {
            let mut offers = thread.messages.iter().rev().filter(|message| message.from_business);
            let tap = offers.find_map(|message| tap_input(message, title));
            tap.with_context(|| format!("this phone has no choice {title:?}"))?
        }
        Action::Read => return Ok(None),
        Action::Typing => Input::Typing,
        Action::Unknown => Input::Unknown,
        Action::Echo { text } => Input::Echo { text },
        Action::OptOut => Input::OptOut,
    }))
}

fn tap_input<'a>(message: &'a Message, title: &str) -> Option<Input<'a>> {
    match message.choices.iter().find(|choice| choice.title == title) {
        Some(choice) => Some(Input::Tap { message, choice }),
        None => Some(Input::Text { text: message.menu_number(title)?.to_string(), quoted: None }),
    }
}

fn bubble_for(input: &Input<'_>) -> Option<Message> {
    let bubble = |text: &str| Message { text: text.to_owned(), ..Message::default() };
    Some(match input {
        Input::Text { text, quoted } => Message { quoted: quoted.map(|own| own.id.clone()), ..bubble(text) },
        Input::File { file, caption, .. } => Message { file: Some((*file).clone()), ..bubble(caption) },
        Input::Location { name, .. } => bubble(&format!("Location: {name}")),
        Input::Tap { choice, .. } => bubble(&choice.title),
        Input::Unknown => bubble("A new kind of message"),
        Input::Echo { text } => Message { from_business: true, status: Status::Read, ..bubble(text) },
        Input::Reaction { .. }
        | Input::Edit { .. }
        | Input::Delete { .. }
        | Input::Typing
        | Input::OptOut => {
            return None;
        }
    })
}

fn apply(thread: &mut Thread, action: &Action, bubble: Option<Message>) {
    if let Some(message) = bubble.as_ref().filter(|message| !message.from_business) {
        thread.last_inbound_at = thread.last_inbound_at.max(Some(message.time));
        (thread.replies_since_inbound, thread.opted_out) = (0, false);
    }
    thread.messages.extend(bubble);
    thread.opted_out |= matches!(action, Action::OptOut);
    let (Action::Reaction { message, .. } | Action::Edit { message, .. } | Action::Delete { message }) =
        action
    else {
        return;
    };
    let Some(message) = thread.message_mut(message) else { return };
    match action {
        Action::Reaction { emoji, .. } => {
            message.reaction = Some(emoji.clone()).filter(|own| !own.is_empty())
        }
        Action::Edit { text, .. } => (message.text, message.edits) = (text.clone(), message.edits + 1),
        _ => message.deleted = true,
    }
}

fn mark_read(kind: Kind, thread: &mut Thread, url: &str) -> Vec<Webhook> {
    let mut webhooks = Vec::new();
    for index in 0..thread.messages.len() {
        let message = &thread.messages[index];
        if message.from_business && message.status == Status::Delivered {
            webhooks.extend(kind.receipt_webhook(thread, message, Ok(Status::Read), url));
            thread.messages[index].status = Status::Read;
        }
    }
    webhooks
}

/// An Ogg Opus stream (RFC 7845) of 50 silent frames.
fn opus_silence() -> Vec<u8> {
    let head = b"OpusHead\x01\x01\0\0\x80\xbb\0\0\0\0\0";
    let tags = b"OpusTags\0\0\0\0\0\0\0\0";
    let frames = [&b"\xf8\xff\xfe"[..]; 50];
    [ogg_page(0, 2, 0, &[head]), ogg_page(1, 0, 0, &[tags]), ogg_page(2, 4, 48_000, &frames)].concat()
}

fn ogg_page(sequence: u32, flags: u8, samples: u64, packets: &[&[u8]]) -> Vec<u8> {
    let mut page = [&b"OggS\0"[..], &[flags], &samples.to_le_bytes(), &[1, 0, 0, 0]].concat();
    page.extend(sequence.to_le_bytes());
    page.extend([0, 0, 0, 0, packets.len() as u8]);
    page.extend(packets.iter().map(|packet| packet.len() as u8));
    page.extend(packets.concat());
    let shift = |crc: u32, _| if crc >> 31 == 1 { (crc << 1) ^ 0x04c1_1db7 } else { crc << 1 };
    let crc = page.iter().fold(0, |crc: u32, byte| (0..8).fold(crc ^ (u32::from(*byte) << 24), shift));
    page[22..26].copy_from_slice(&crc.to_le_bytes());
    page
}
