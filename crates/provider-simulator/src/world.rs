//! The state of all simulated systems.

use std::collections::HashMap;

use bytes::Bytes;
use serde_json::Value;

use crate::faults::Faults;
use crate::providers::{customer_at, smpp};
use crate::push::DeviceState;
use crate::{File, Kind, Message, Target};

const REJECTIONS_MAX: usize = 1_000;

pub(crate) struct World {
    pub url: String,
    pub node_urls: Vec<String>,
    pub faults: Faults,
    pub rejections: Vec<String>,
    /// The consumer's requests as `webhook-id` and body, including duplicates.
    pub consumer_requests: Vec<(String, Value)>,
    pub devices: Vec<DeviceState>,
    /// The secret of Telegram's last `setWebhook`, and its URL and update types.
    pub telegram_webhook: Option<(String, Value)>,
    pub sms_center: smpp::SmsCenter,
    threads: HashMap<(Kind, u32), Thread>,
    numbers_by_address: HashMap<(Kind, String), u32>,
    files: HashMap<String, File>,
    token_generations: HashMap<Target, u32>,
    /// Ids start from the clock, so that they stay unique when the simulator restarts.
    id_base: u64,
    serial: u64,
    next_node: usize,
}

/// The messages between one phone and one account.
#[derive(Default)]
pub(crate) struct Thread {
    pub number: u32,
    pub address: String,
    pub messages: Vec<Message>,
    /// Whether WhatsApp shows only the business-scoped id.
    pub hides_number: bool,
    pub opted_out: bool,
    pub last_inbound_at: Option<i64>,
    pub replies_since_inbound: u32,
    pub typing_until: i64,
}

impl Thread {
    pub(crate) fn name(&self) -> String {
        format!("Customer {}", self.number)
    }

    pub(crate) fn message(&self, id: &str) -> Option<&Message> {
        self.messages.iter().rfind(|message| message.id == id)
    }

    pub(crate) fn message_mut(&mut self, id: &str) -> Option<&mut Message> {
        self.messages.iter_mut().rfind(|message| message.id == id)
    }

    pub(crate) fn wrote_within(&self, hours: i64) -> bool {
        self.last_inbound_at.is_some_and(|time| now_ms() - time < hours * 3_600_000)
    }
}

impl World {
    pub(crate) fn new(url: String, seed: u64) -> Self {
        Self {
            url,
            node_urls: Vec::new(),
            faults: Faults::new(seed),
            rejections: Vec::new(),
            consumer_requests: Vec::new(),
            devices: Vec::new(),
            telegram_webhook: None,
            sms_center: smpp::SmsCenter::default(),
            threads: HashMap::new(),
            numbers_by_address: HashMap::new(),
            files: HashMap::new(),
            token_generations: HashMap::new(),
            id_base: now_ms().unsigned_abs(),
            serial: 0,
            next_node: 0,
        }
    }

    pub(crate) fn api_url(&self, kind: Kind) -> String {
        if kind == Kind::Smpp { self.sms_center.url.clone() } else { format!("{}/{}", self.url, kind.name()) }
    }

    pub(crate) fn webhook_url(&self, kind: Kind) -> String {
        format!("{}/channels/{}", self.url, kind.name())
    }

    /// Where a request for this URL goes: to the next node if it is below the public URL.
    pub(crate) fn route(&mut self, url: &str) -> Option<String> {
        let Some(path) = url.strip_prefix(&self.url).filter(|path| path.starts_with('/')) else {
            return crate::http::is_loopback(url).then(|| url.to_owned());
        };
        self.next_node = (self.next_node + 1).checked_rem(self.node_urls.len())?;
        Some(format!("{}{path}", self.node_urls[self.next_node]))
    }

    pub(crate) fn next_serial(&mut self) -> u64 {
        self.serial += 1;
        self.id_base * 1_000 + self.serial
    }

    pub(crate) fn next_message_id(&mut self, kind: Kind, number: u32) -> String {
        let position = self.id_base / 1_000 % 1_000_000_000 + self.thread(kind, number).messages.len() as u64;
        kind.provider().message_id(self.next_serial(), position)
    }

    /// A phone's thread, which is created on first use.
    pub(crate) fn thread(&mut self, kind: Kind, number: u32) -> &mut Thread {
        self.threads.entry((kind, number)).or_insert_with(|| {
            let addresses = kind.provider().addresses(number);
            self.numbers_by_address.extend(addresses.iter().map(|address| ((kind, address.clone()), number)));
            Thread { number, address: addresses[0].clone(), ..Thread::default() }
        })
    }

    pub(crate) fn threads(&mut self, kind: Kind) -> impl Iterator<Item = &mut Thread> {
        self.threads.iter_mut().filter(move |((own, _), _)| *own == kind).map(|(_, thread)| thread)
    }

    pub(crate) fn thread_at(&mut self, kind: Kind, address: &str) -> Option<&mut Thread> {
        let known = self.numbers_by_address.get(&(kind, address.to_owned())).copied();
        let number = known.or_else(|| customer_at(kind, address))?;
        Some(self.thread(kind, number))
    }

    pub(crate) fn store_file(&mut self, name: &str, mime: &str, data: Bytes) -> File {
        let file = File { id: self.next_serial().to_string(), name: name.into(), mime: mime.into(), data };
        self.files.insert(file.id.clone(), file.clone());
        file
    }

    pub(crate) fn file(&mut self, id: &str) -> Option<&mut File> {
        self.files.get_mut(id)
    }

    pub(crate) fn access_token(&self, target: impl Into<Target>) -> String {
        format!("access-token-{}", self.token_generations.get(&target.into()).unwrap_or(&0))
    }

    pub(crate) fn expire_token(&mut self, target: impl Into<Target>) {
        *self.token_generations.entry(target.into()).or_default() += 1;
    }

    pub(crate) fn note_rejection(&mut self, system: &str, reason: &str) {
        if self.rejections.len() < REJECTIONS_MAX {
            self.rejections.push(format!("{system}: {reason}"));
        }
    }
}

pub(crate) fn now_ms() -> i64 {
    jiff::Timestamp::now().as_millisecond()
}
