//! The configurations in which a history is played.

use holdfast_config::center::{Source, parse};

use crate::session::event::HOUR_MS;
use crate::session::tests::Harness;

pub const REPLY_TARGET_MS: u64 = 2 * HOUR_MS;
pub const LIVE_DEADLINE_MS: u64 = 30_000;
const CENTER: &str = r#"
unit.main.title = "Main"
queue.support.unit = "main"
messaging.public_url = "https://chat.example.com"
service.chat = { unit = "main", queue = "support", async = true }
bot.faq.url = "https://example.com/faq"
bot.faq.secret = "whsec_AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA"
bot.faq.answer_within = "2m"
bot.faq.actions = ["credit", "refund", "cancel"]
webhook.shop = { url = "https://example.com/shop", secret = "whsec_AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA" }
action.credit = { description = "Credit", webhook = "shop", units = ["main"], approve_if = "false" }
action.refund = { description = "Refund", webhook = "shop", units = ["main"], approve_if = "true" }
action.cancel = { description = "Cancel", webhook = "shop", units = ["main"], confirm = "Cancel the order?" }
flow.main = [{ step = "robin", bot = "faq" }, { step = "agent", queue = "support" }]
channel.sms = { kind = "twilio", service = "chat", account_sid = "AC1", auth_token = "file:a", from = "+15550100123" }
[channel.mail]
kind = "email"
service = "chat"
from = "Shop <help@example.com>"
imap = "imaps://mail.example.com"
smtp = "smtp://mail.example.com:587"
password = "file:a"
since = "2027-03-01T09:00:00Z"
[agent]
eve = { nick = "Eve", units = ["main"], roles = ["agent"], password_hash = "$argon2id$v=19$m=1$c2FsdA$b25l" }
adam = { nick = "Adam", units = ["main"], roles = ["agent"], password_hash = "$argon2id$v=19$m=1$c2FsdA$b25l" }
[rule]
parcel = { when = "message", words = ["parcel"], set = { "staff.topic" = "parcel" }, say = "Good day." }
thanks = { when = "message", words = ["thanks"], snooze = "1h" }
share = { when = "entered", assign = ["eve", "adam"] }
relieve = { when = "unattended", assign = ["eve", "adam"] }
late = { when = "overdue", queue = "support", mention = ["adam"], say = "Sorry." }
"#;

#[derive(Clone, Copy, Debug)]
#[expect(clippy::struct_excessive_bools, reason = "independent switches")]
pub struct Setup {
    /// `None` for the web.
    pub channel: Option<&'static str>,
    pub has_bot: bool,
    pub has_inbox: bool,
    pub is_async: bool,
    pub takes_messages: bool,
    pub has_rules: bool,
}

pub fn new_harness(setup: Setup) -> Harness {
    static PARSED: std::sync::LazyLock<holdfast_config::center::Center> =
        std::sync::LazyLock::new(|| parse(&[Source { name: "center.toml", text: CENTER }]).unwrap());
    let mut play = Harness::new();
    let center = &mut play.center;
    (center.channels, center.flows) = (PARSED.channels.clone(), PARSED.flows.clone());
    center.bots = PARSED.bots.clone();
    center.actions = PARSED.actions.clone();
    if setup.channel == Some("mail") {
        center.messaging = PARSED.messaging.clone();
    }
    if setup.has_rules {
        center.rules = PARSED.rules.clone();
    }
    let service = &mut play.service;
    if setup.is_async {
        service.timers = PARSED.services["chat"].timers.clone();
    }
    service.flow = setup.has_bot.then(|| "main".into());
    service.greeting = Some("Welcome".into());
    service.asynchronous.enabled = setup.is_async;
    service.features.inbox = Some(setup.has_inbox);
    service.features.leave_message = Some(setup.takes_messages);
    service.features.ask_rating = Some(true);
    (service.reply_target, service.retract_within) = (Some(REPLY_TARGET_MS), HOUR_MS);
    (service.deadlines.first_reply, service.deadlines.next_reply) =
        (Some(LIVE_DEADLINE_MS), Some(LIVE_DEADLINE_MS));
    play
}

/// The channels `sms` and `mail`.
pub fn channels() -> std::collections::BTreeMap<String, holdfast_config::center::messaging::Channel> {
    parse(&[Source { name: "center.toml", text: CENTER }]).unwrap().channels
}
