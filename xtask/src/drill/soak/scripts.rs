//! What customers and agents do in each kind of conversation.

use anyhow::{Context as _, bail, ensure};
use base64::Engine as _;
use base64::prelude::BASE64_STANDARD;
use holdfast_testkit::api::{Api, items, text};
use serde_json::{Value, json};

use super::chat::{Chat, Customer, ERASED_CANARY, INTERNAL_CANARY, day_canary};
use super::desks::Desks;
use super::{STEP_WAIT, Soak, clock, idempotency_key, library, lock, rules, shop};
use crate::drill::scene::side::bot;

const RETURNING_CUSTOMERS: u32 = 200;

pub type NamedScript = (&'static str, fn(&Scripts<'_>) -> anyhow::Result<()>);

const PARKED: NamedScript = ("parking", |scripts| scripts.park());
/// A day's customers repeat this sequence. About a third of them are parked or snoozed.
pub const SCRIPT_MIX: [NamedScript; 16] = [
    ("email", |scripts| scripts.on_channel(|number| Customer::Email(format!("c{number}@customer.test")))),
    ("bot with handover", |scripts| scripts.chat_with_bot()),
    PARKED,
    TEN_MESSAGES,
    ("WhatsApp", |scripts| scripts.on_channel(|number| Customer::WhatsApp(format!("whatsapp/{number}")))),
    PARKED,
    ("GMS", |scripts| scripts.send_and_serve(Chat::start_gms(scripts.soak, &scripts.canary())?)),
    ("transfer", |scripts| scripts.transfer()),
    PARKED,
    ("merge", |scripts| scripts.merge(&scripts.canary()).map(drop)),
    ("closed hours", |scripts| scripts.leave_message()),
    PARKED,
    ("abandoned question", |scripts| scripts.abandon()),
    ("client library", |scripts| scripts.chat_via_library()),
    ("actions", |scripts| scripts.refund(scripts.start_web_chat("refunds")?)),
    ("email threads in the inbox", |scripts| scripts.three_email_threads()),
];
/// The conversation for which `docs/runbook/store-costs.md` has a budget.
pub const TEN_MESSAGES: NamedScript = ("web chat", |scripts| scripts.ten_messages());
/// This script runs only once a day, because many bounces would correctly trigger an alert.
pub const BOUNCE: NamedScript = ("bounced email", |scripts| scripts.bounce());
/// A customer with two merged contacts, who then asks to be erased.
pub const TO_ERASE: NamedScript = ("merge", |scripts| {
    let contact = scripts.merge(ERASED_CANARY)?;
    lock(&scripts.soak.ledger).contacts_to_erase.push(contact);
    Ok(())
});

/// What happens to a conversation on the next day, in this order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum NextDayAction {
    Answer,
    Reply,
    Dismiss,
    Wake,
    Unsnooze,
    Overdue,
}

impl NextDayAction {
    pub fn name(self) -> &'static str {
        match self {
            Self::Answer => "answer to a left message",
            Self::Reply => "reply to a follow-up",
            Self::Dismiss => "dismissal of a follow-up",
            Self::Wake => "waking a parked chat",
            Self::Unsnooze => "answer in a snoozed thread",
            Self::Overdue => "reply in an overdue thread",
        }
    }
}

pub struct Scripts<'a> {
    pub soak: &'a Soak,
    pub desks: &'a Desks,
}

impl Scripts<'_> {
    fn canary(&self) -> String {
        day_canary(self.soak.clock.day())
    }

    fn count(&self, metric: &'static str) {
        lock(&self.soak.ledger).count(metric);
    }

    fn next_number(&self) -> u32 {
        lock(&self.soak.ledger).next_number()
    }

    fn start_web_chat(&self, service: &str) -> anyhow::Result<Chat> {
        let email = format!("regular{}@example.com", self.next_number() % RETURNING_CUSTOMERS);
        Chat::start_web(self.soak, service, &self.canary(), &json!({"email": email}))
    }

    fn wait_for_agent(&self, chat: &mut Chat) -> anyhow::Result<&Api> {
        let (session, agent) = self.desks.wait_for_assignment(&chat.session, &chat.words[0])?;
        chat.session = session;
        self.count("answered");
        Ok(agent)
    }

    /// An agent accepts, writes a note, and replies.
    fn accept_and_reply(&self, chat: &mut Chat) -> anyhow::Result<&Api> {
        let agent = self.wait_for_agent(chat)?;
        self.note_and_reply(chat, agent)?;
        Ok(agent)
    }

    fn note_and_reply(&self, chat: &mut Chat, agent: &Api) -> anyhow::Result<()> {
        chat.act(agent, "notes", json!({"text": format!("{INTERNAL_CANARY} {}", chat.canary)}))?;
        chat.reply(self.soak, agent)?;
        chat.verify_received(self.soak)
    }

    fn close(&self, chat: &Chat, agent: &Api) -> anyhow::Result<()> {
        chat.act(agent, "close", json!({}))?;
        self.count("closed");
        chat.act(agent, "conclude", json!({"disposition": "solved"}))
    }

    /// Sends one more question and its reply, then closes the conversation.
    fn finish(&self, mut chat: Chat, agent: &Api) -> anyhow::Result<()> {
        chat.send_as_customer(self.soak)?;
        chat.reply(self.soak, agent)?;
        chat.verify_received(self.soak)?;
        self.close(&chat, agent)?;
        self.record_end(chat);
        Ok(())
    }

    fn record_end(&self, chat: Chat) {
        lock(&self.soak.ledger).ended_by_day.entry(self.soak.clock.day()).or_default().push(chat);
    }

    fn postpone(&self, action: NextDayAction, chat: Chat) {
        lock(&self.soak.ledger).next_day_work.push((action, chat));
    }

    fn serve(&self, mut chat: Chat) -> anyhow::Result<()> {
        let agent = self.accept_and_reply(&mut chat)?;
        self.finish(chat, agent)
    }

    fn send_and_serve(&self, mut chat: Chat) -> anyhow::Result<()> {
        chat.send_as_customer(self.soak)?;
        self.serve(chat)
    }

    fn on_channel(&self, customer: fn(u32) -> Customer) -> anyhow::Result<()> {
        self.send_and_serve(Chat::new(self.soak, &self.canary(), customer))
    }

    fn ten_messages(&self) -> anyhow::Result<()> {
        let contact = json!({"name": "Kim Lee", "email": format!("new{}@example.com", self.next_number())});
        let mut chat = Chat::start_web(self.soak, "web", &self.canary(), &contact)?;
        let agent = self.wait_for_agent(&mut chat)?;
        chat.reply(self.soak, agent)?;
        for _ in 0..3 {
            chat.send_as_customer(self.soak)?;
            chat.reply(self.soak, agent)?;
        }
        self.finish(chat, agent)
    }

    fn chat_with_bot(&self) -> anyhow::Result<()> {
        let mut chat = self.start_web_chat("bot")?;
        chat.send_as_customer(self.soak)?;
        chat.words.push(chat.words[1].replace("in:", "out:"));
        chat.verify_received(self.soak)?;
        chat.web_client(self.soak)?
            .post(&chat.path("messages"), &json!({"id": "end", "text": bot::END_MESSAGE}))?;
        self.count("customer_messages");
        self.serve(chat)
    }

    /// The bot proposes a refund, which the customer confirms and an agent decides.
    fn refund(&self, mut chat: Chat) -> anyhow::Result<()> {
        shop::confirm(self.soak, &chat)?;
        let agent = self.wait_for_agent(&mut chat)?;
        shop::decide(self.soak, &chat, agent)?;
        self.note_and_reply(&mut chat, agent)?;
        self.finish(chat, agent)
    }

    fn transfer(&self) -> anyhow::Result<()> {
        let mut chat = self.start_web_chat("web")?;
        let agent = self.accept_and_reply(&mut chat)?;
        chat.act(agent, "transfer", json!({"queue": "experts"}))?;
        self.count("transfers");
        self.serve(chat)
    }

    fn park(&self) -> anyhow::Result<()> {
        let mut chat = self.start_web_chat("inbox")?;
        let agent = self.accept_and_reply(&mut chat)?;
        chat.act(agent, "park", json!({"workbin": "soak", "after": last_seq(&chat, agent)?}))?;
        self.postpone(NextDayAction::Wake, chat);
        Ok(())
    }

    fn chat_via_library(&self) -> anyhow::Result<()> {
        let mut chat = Chat::new(self.soak, &self.canary(), |_| Customer::Web(String::new()));
        let question = chat.next_text("ask");
        let mut client = library::Client::start(self.soak, chat.number, &question)?;
        chat.store_credentials(&client.read()?);
        self.count("customer_messages");
        let agent = self.accept_and_reply(&mut chat)?;
        chat.next_text("in");
        STEP_WAIT.retry("the library's answer", || chat.verify_stored(self.soak))?;
        self.count("customer_messages");
        chat.reply(self.soak, agent)?;
        self.close(&chat, agent)?;
        let words = client.read()?;
        ensure!(words == json!(chat.words), "the library has {words}, not {:?}", chat.words);
        self.record_end(chat);
        Ok(())
    }

    /// A customer writes about three subjects. One conversation is completed, one gets a whole email and is
    /// snoozed, and one is left unanswered until the next day.
    fn three_email_threads(&self) -> anyhow::Result<()> {
        let address = format!("t{}@customer.test", self.next_number());
        let start = || Chat::new(self.soak, &self.canary(), |_| Customer::InboxEmail(address.clone()));
        let mut snoozed = start();
        let agent = self.ask_in_inbox(&mut snoozed)?;
        reply_with_file_and_copies(self.soak, &mut snoozed, agent)?;
        self.count("inbox_replies");
        let mut overdue = start();
        self.ask_in_inbox(&mut overdue)?;
        self.complete_in_inbox(start())?;
        snoozed.act(agent, "park", json!({"after": last_seq(&snoozed, agent)?}))?;
        self.postpone(NextDayAction::Unsnooze, snoozed);
        STEP_WAIT.retry("the timed rule", || {
            let transcript = overdue.verify_stored(self.soak)?;
            (rules::verify(&overdue, items(&transcript["events"]))? == 1).then_some(()).context("not yet")
        })?;
        self.postpone(NextDayAction::Overdue, overdue);
        Ok(())
    }

    /// The customer writes, and an agent finds the message in the inbox.
    fn ask_in_inbox(&self, chat: &mut Chat) -> anyhow::Result<&Api> {
        chat.send_as_customer(self.soak)?;
        let word = chat.words.last().cloned().unwrap_or_default();
        if chat.session.is_empty() {
            chat.words.push(rules::auto_reply_word(chat));
        }
        let agent = self.any_agent(chat);
        let mut cursor = String::new();
        chat.session = STEP_WAIT.every(500).retry("an entry in the inbox", || {
            let page = agent.get(&format!("/v1/inbox?view=open&limit=50{cursor}"))?;
            cursor = page["cursor"].as_str().map(|next| format!("&cursor={next}")).unwrap_or_default();
            let entry =
                items(&page["entries"]).iter().find(|it| text(&it["preview"]["text"]).contains(&word));
            Ok(text(&entry.with_context(|| format!("no preview has {word}"))?["session"]).to_owned())
        })?;
        Ok(agent)
    }

    fn complete_in_inbox(&self, mut chat: Chat) -> anyhow::Result<()> {
        self.ask_in_inbox(&mut chat)?;
        self.reply_and_complete(chat)
    }

    fn reply_and_complete(&self, mut chat: Chat) -> anyhow::Result<()> {
        let agent = self.any_agent(&chat);
        self.note_and_reply(&mut chat, agent)?;
        self.count("inbox_replies");
        chat.act(agent, "conclude", json!({"disposition": "solved", "after": last_seq(&chat, agent)?}))?;
        self.count("closed");
        self.record_end(chat);
        Ok(())
    }

    fn any_agent(&self, chat: &Chat) -> &Api {
        &self.desks.agents[chat.number as usize % self.desks.agents.len()]
    }

    /// A customer leaves a message with the service of tomorrow's shift, which is closed today.
    fn leave_message(&self) -> anyhow::Result<()> {
        let chat = self.start_web_chat(clock::shift(self.soak.clock.day() + 1))?;
        STEP_WAIT.retry("the notice that the service is closed", || {
            let status = chat.web_client(self.soak)?.get(&format!("/v1/sessions/{}", chat.session))?;
            ensure!(status["reply"]["deferred"] == "closed", "the status is {status}");
            Ok(())
        })?;
        self.postpone(NextDayAction::Answer, chat);
        Ok(())
    }

    fn abandon(&self) -> anyhow::Result<()> {
        let chat = self.start_web_chat("unstaffed")?;
        chat.act(&chat.web_client(self.soak)?, "close", json!({}))?;
        self.count("closed");
        self.count("follow_ups");
        self.postpone(NextDayAction::Reply, chat);
        Ok(())
    }

    fn bounce(&self) -> anyhow::Result<()> {
        let mut chat =
            Chat::new(self.soak, &self.canary(), |number| Customer::Email(format!("c{number}@gone.test")));
        chat.send_as_customer(self.soak)?;
        let agent = self.wait_for_agent(&mut chat)?;
        chat.reply(self.soak, agent)?;
        self.close(&chat, agent)?;
        self.count("follow_ups");
        self.postpone(NextDayAction::Dismiss, chat);
        Ok(())
    }

    /// A customer chats under two addresses, and a supervisor merges the contacts. Returns the id of the
    /// merged contact. The chats of a customer who will be erased have actions.
    fn merge(&self, canary: &str) -> anyhow::Result<String> {
        let supervisor = &self.soak.supervisor;
        let visit = || {
            let is_erased = canary == ERASED_CANARY;
            let (name, service) = if is_erased { (ERASED_CANARY, "refunds") } else { ("twin", "web") };
            let email = format!("{name}.{}@example.com", self.next_number());
            let chat = Chat::start_web(self.soak, service, canary, &json!({"email": email}))?;
            let session = chat.session.clone();
            if is_erased { self.refund(chat) } else { self.serve(chat) }?;
            STEP_WAIT.retry("a new contact", || {
                let found = supervisor.get(&format!("/v1/contacts?email={email}"))?;
                let [contact] = items(&found["contacts"]) else { bail!("{email} finds {found}") };
                Ok((text(&contact["contact_id"]).to_owned(), session.clone()))
            })
        };
        let (contact, first) = visit()?;
        let (other, second) = visit()?;
        supervisor.post(&format!("/v1/contacts/{contact}/merge"), &json!({"id": other, "from": other}))?;
        STEP_WAIT.retry("the merged history", || {
            let history = supervisor.get(&format!("/v1/contacts/{contact}/history"))?.to_string();
            ensure!(history.contains(&first) && history.contains(&second), "{contact} has {history}");
            Ok(contact.clone())
        })
    }

    /// Continues one of yesterday's conversations.
    pub fn resume(&self, action: NextDayAction, chat: Chat) -> anyhow::Result<()> {
        let agent = self.any_agent(&chat);
        let entry = format!("/v1/follow-ups/{}", chat.session);
        match action {
            NextDayAction::Answer => return self.serve(chat),
            NextDayAction::Wake => return self.send_and_serve(chat),
            NextDayAction::Unsnooze => return self.complete_in_inbox(chat),
            NextDayAction::Overdue => return self.reply_and_complete(chat),
            NextDayAction::Dismiss => drop(agent.post(&format!("{entry}/dismiss"), &json!({}))?),
            NextDayAction::Reply => {
                let mut next = Chat::new(self.soak, &self.canary(), |_| chat.customer.clone());
                let body = json!({"text": next.next_text("out")});
                agent.post_idempotent(
                    &format!("{entry}/reply"),
                    &body,
                    Some(&idempotency_key(&next.message_id())),
                )?;
                self.count("agent_messages");
                next.store_credentials(
                    &chat.web_client(self.soak)?.post(&chat.path("follow-up"), &json!({}))?,
                );
                self.finish(next, agent)?;
            }
        }
        self.record_end(chat);
        Ok(())
    }
}

fn last_seq(chat: &Chat, agent: &Api) -> anyhow::Result<Value> {
    Ok(agent.get(&format!("/v1/sessions/{}", chat.session))?["seq"].take())
}

/// Sends the agent's next message, which is also the content of the file, and checks every recipient's copy.
pub fn reply_with_file_and_copies(soak: &Soak, chat: &mut Chat, agent: &Api) -> anyhow::Result<()> {
    let Customer::InboxEmail(to) = chat.customer.clone() else { bail!("{} is not a thread", chat.session) };
    let [cc, bcc] =
        ["cc", INTERNAL_CANARY].map(|name| format!("{name}.{}.{}@customer.test", chat.number, chat.canary));
    let message = chat.next_text("out");
    lock(&soak.ledger).count("agent_messages");
    let email = json!({"text": message, "cc": [cc], "bcc": [bcc]});
    let part = "--form\r\nContent-Disposition: form-data; name=";
    let form =
        format!("{part}email\r\n\r\n{email}\r\n{part}file; filename=a.txt\r\n\r\n{message}\r\n--form--\r\n");
    let key = idempotency_key(&chat.message_id());
    let headers = [("idempotency-key", key.as_str()), ("content-type", "multipart/form-data; boundary=form")];
    agent.post_text(&chat.path("messages"), &headers, &form)?;
    chat.verify_received(soak)?;

    let parts = [format!("\nCc: {cc}\n"), format!("\n{}\n", BASE64_STANDARD.encode(&message))];
    STEP_WAIT.retry("the copies of a whole email", || {
        let mut counts = Vec::new();
        for address in [&to, &cc, &bcc] {
            let mut copies = soak.mail.emails_to(address)?;
            copies.retain(|copy| copy.contains(&message));
            for copy in &copies {
                ensure!(parts.iter().all(|part| copy.contains(part)), "{address} lacks a part: {copy}");
                ensure!(*address == bcc || !copy.contains(INTERNAL_CANARY), "{address} sees the Bcc: {copy}");
            }
            counts.push(copies.len());
        }
        ensure!(counts == [counts[0]; 3], "To, Cc and Bcc have {counts:?} copies of {message}");
        Ok(())
    })
}
