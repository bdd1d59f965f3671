//! One conversation on any channel. Each message has a unique word, `KIND:CONVERSATION:POSITION`,
//! by which the transcript and the customer's device are compared with what was sent.

use anyhow::{Context as _, ensure};
use holdfast_testkit::api::{Api, items, text};
use serde_json::{Value, json};

use super::{STEP_WAIT, Soak, idempotency_key, lock, rules};
use crate::drill::channels::received_words;

/// The canary in staff notes, Bcc addresses and the results of actions, which no customer may receive.
pub const INTERNAL_CANARY: &str = "qzinternal";
pub const ERASED_CANARY: &str = "qzerased";

/// The canary in the other conversations that start on a day.
pub fn day_canary(day: u32) -> String {
    format!("qzday{day}x")
}

/// The customer's channel, with their token or address.
#[derive(Clone)]
pub enum Customer {
    Web(String),
    Gms(String),
    WhatsApp(String),
    Email(String),
    /// Email to the team inbox, where an address can have several open conversations.
    InboxEmail(String),
}

#[derive(Clone)]
pub struct Chat {
    pub number: u32,
    /// Empty on a messaging channel until an agent has accepted it.
    pub session: String,
    pub customer: Customer,
    pub canary: String,
    /// The words of both sides, in order.
    pub words: Vec<String>,
}

impl Chat {
    /// Counts a conversation that is about to start. `customer` gets its number.
    pub fn new(soak: &Soak, canary: &str, customer: impl FnOnce(u32) -> Customer) -> Self {
        let mut ledger = lock(&soak.ledger);
        ledger.count("started");
        *ledger.canary_counts.entry(canary.to_owned()).or_default() += 1;
        let number = ledger.next_number();
        Self {
            number,
            session: String::new(),
            customer: customer(number),
            canary: canary.to_owned(),
            words: Vec::new(),
        }
    }

    pub fn start_web(soak: &Soak, service: &str, canary: &str, contact: &Value) -> anyhow::Result<Self> {
        let mut chat = Self::new(soak, canary, |_| Customer::Web(String::new()));
        let body =
            json!({"service": service, "nick": "Kim", "contact": contact, "text": chat.next_text("ask")});
        chat.store_credentials(&soak.public.post_idempotent(
            "/v1/sessions",
            &body,
            Some(&idempotency_key(&chat.message_id())),
        )?);
        lock(&soak.ledger).count("customer_messages");
        Ok(chat)
    }

    /// Takes the session and the web customer's token from a response.
    pub fn store_credentials(&mut self, created: &Value) {
        self.session = text(&created["session"]).to_owned();
        self.customer = Customer::Web(text(&created["token"]).to_owned());
    }

    pub fn start_gms(soak: &Soak, canary: &str) -> anyhow::Result<Self> {
        let mut chat = Self::new(soak, canary, |_| Customer::Gms(String::new()));
        let created = chat.post_form(soak, "", "nickname=Kim")?;
        chat.session = text(&created["chatId"]).to_owned();
        chat.customer = Customer::Gms(text(&created["secureKey"]).to_owned());
        Ok(chat)
    }

    fn post_form(&self, soak: &Soak, path: &str, form: &str) -> anyhow::Result<Value> {
        let path = format!("/genesys/2/chat/web{path}");
        let key = idempotency_key(&self.message_id());
        let headers = [("content-type", "application/x-www-form-urlencoded"), ("idempotency-key", &key)];
        STEP_WAIT.until("a GMS response", || {
            let body: Value =
                serde_json::from_str(&soak.public.call("POST", &path, (&headers, Some(form)))?.body)?;
            // 1 asks the client to retry.
            ensure!(body["statusCode"] == 0 || body["statusCode"] == 1, "POST {path}: {body}");
            Ok((body["statusCode"] == 0).then_some(body))
        })
    }

    /// An id that changes with each message.
    pub fn message_id(&self) -> String {
        format!("{}-{}", self.number, self.words.len())
    }

    pub fn path(&self, route: &str) -> String {
        format!("/v1/sessions/{}/{route}", self.session)
    }

    /// Records the next message, and returns its text.
    pub fn next_text(&mut self, kind: &str) -> String {
        let word = format!("{kind}:{}:{}", self.number, self.words.len());
        self.words.push(word.clone());
        format!("{word} {}", self.canary)
    }

    pub fn act(&self, client: &Api, act: &str, mut body: Value) -> anyhow::Result<()> {
        body["id"] = format!("{act}-{}", self.message_id()).into();
        client.act(&self.session, act, &body)
    }

    pub fn web_client(&self, soak: &Soak) -> anyhow::Result<Api> {
        let Customer::Web(token) = &self.customer else {
            anyhow::bail!("{} is not a web chat", self.session)
        };
        Ok(soak.public.with_key(token))
    }

    pub fn send_as_customer(&mut self, soak: &Soak) -> anyhow::Result<()> {
        let message = self.next_text("in");
        lock(&soak.ledger).count("customer_messages");
        match &self.customer {
            Customer::Web(_) => self.act(&self.web_client(soak)?, "messages", json!({"text": message})),
            Customer::Gms(key) => {
                let form = format!("secureKey={key}&message={}", message.replace(' ', "+"));
                self.post_form(soak, &format!("/{}/send", self.session), &form).map(drop)
            }
            Customer::WhatsApp(phone) => {
                let action = json!({"type": "text", "text": message});
                soak.simulator.request_text(&format!("phones/{phone}"), Some(&action)).map(drop)
            }
            Customer::Email(address) => self.send_email(soak, (address, "help"), "Subject: Order", &message),
            Customer::InboxEmail(address) => {
                let headers = soak.mail.thread_headers(address, self.number)?;
                self.send_email(soak, (address, "tickets"), &headers, &message)
            }
        }
    }

    fn send_email(&self, soak: &Soak, route: (&str, &str), headers: &str, body: &str) -> anyhow::Result<()> {
        soak.mail.send(route, &self.message_id(), headers, body, soak.clock.now())?;
        // An email has no acknowledgement. The first one shows as an offer, or in the inbox.
        if !self.session.is_empty() {
            STEP_WAIT.retry("an email to be stored", || self.verify_stored(soak))?;
        }
        Ok(())
    }

    /// Sends the agent's next message.
    pub fn reply(&mut self, soak: &Soak, agent: &Api) -> anyhow::Result<()> {
        let message = self.next_text("out");
        lock(&soak.ledger).count("agent_messages");
        self.act(agent, "messages", json!({"text": message}))
    }

    /// Waits until the customer has every reply, once and in order, and checks that they have no staff note.
    pub fn verify_received(&self, soak: &Soak) -> anyhow::Result<()> {
        let sent: Vec<_> =
            self.words.iter().map(String::as_str).filter(|word| word.starts_with("out:")).collect();
        let last = sent.last().context("no reply was sent")?;
        let seen = STEP_WAIT.until(&format!("the delivery of {last} in {}", self.session), || {
            Ok(Some(self.customer_view(soak)?).filter(|seen| seen.contains(last)))
        })?;
        ensure!(!seen.contains(INTERNAL_CANARY), "the customer of {} received internal text", self.session);
        let received: Vec<_> = seen.split([' ', '"', '\n']).filter(|word| word.starts_with("out:")).collect();
        if received == sent {
            return Ok(());
        }
        STEP_WAIT.retry("a duplicate to be marked", || {
            let received = without_marked_duplicates(&received, items(&self.verify_stored(soak)?["events"]));
            ensure!(received == sent, "the customer of {} has {received:?}, not {sent:?}", self.session);
            Ok(())
        })
    }

    /// Everything that the customer's device has.
    fn customer_view(&self, soak: &Soak) -> anyhow::Result<String> {
        Ok(match &self.customer {
            Customer::Web(_) => self.web_client(soak)?.get(&self.path("events?from=0"))?.to_string(),
            Customer::Gms(key) => {
                let form = format!("secureKey={key}&transcriptPosition=1");
                self.post_form(soak, &format!("/{}/refresh", self.session), &form)?.to_string()
            }
            Customer::WhatsApp(phone) => received_words(&soak.simulator, phone)?.join(" "),
            Customer::Email(address) => soak.mail.emails_to(address)?.concat(),
            Customer::InboxEmail(address) => {
                let emails = soak.mail.emails_to(address)?;
                let reply = format!("out:{}:", self.number);
                let own =
                    emails.iter().filter(|email| email.contains(&reply) || email.contains(INTERNAL_CANARY));
                // The HTML part repeats the text, and the quote repeats earlier replies.
                let texts: String = own.filter_map(|email| email.split("text/html").next()).collect();
                texts.replace("> out:", "> ")
            }
        })
    }

    pub fn transcript_path(&self) -> String {
        format!("/v1/records/{}/transcript", self.session)
    }

    /// Returns the transcript, which must have every message once and in order, and each rule's effects once.
    pub fn verify_stored(&self, soak: &Soak) -> anyhow::Result<Value> {
        let transcript = soak.supervisor.get(&self.transcript_path())?;
        let messages = items(&transcript["events"]).iter().filter(|event| event["type"] == "message");
        let stored: Vec<_> = messages.map(first_word).filter(|word| word.contains(':')).collect();
        ensure!(stored == self.words, "{} has {stored:?}, not {:?}", self.session, self.words);
        if matches!(self.customer, Customer::InboxEmail(_)) {
            rules::verify(self, items(&transcript["events"]))?;
        }
        Ok(transcript)
    }
}

fn first_word(event: &Value) -> &str {
    text(&event["text"]).split(' ').next().unwrap_or_default()
}

/// After a failover, a channel may send a reply again if it marks it as possibly duplicated.
fn without_marked_duplicates<'a>(received: &[&'a str], events: &[Value]) -> Vec<&'a str> {
    let is_marked = |message: &&Value| {
        events.iter().any(|event| event["of"] == message["seq"] && event["possibly_duplicated"] == true)
    };
    let marked: Vec<_> = events.iter().filter(is_marked).map(first_word).collect();
    let mut received = received.to_vec();
    received.dedup_by(|one, other| one == other && marked.contains(one));
    received
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_marked_reply_may_arrive_twice() {
        let mark = json!({"seq": 3, "of": 1, "possibly_duplicated": true});
        let events = [json!({"seq": 1, "text": "a x"}), json!({"seq": 2, "text": "b x"}), mark];
        assert_eq!(without_marked_duplicates(&["a", "a", "b", "b"], &events), ["a", "b", "b"]);
    }
}
