//! Fills in the variables of a line.

use std::future::ready;
use std::sync::LazyLock;

use holdfast_mail::credentials::Credential;
use jiff::{SignedDuration, Timestamp};
use mail_parser::MessageParser;
use regex::Regex;
use serde_json::{Value, json};

use super::lines::RequestTemplate;
use super::oracle::TABLE;
use super::run::Run;
use crate::support::http::http_request;
use crate::support::wait::until;

const CUSTOMERS: usize = 2;
/// Events that every reader of a conversation receives, and at which a socket can therefore stop.
const STREAMED_EVENTS: [&str; 4] = ["joined", "message", "message_deleted", "closed"];
/// Links and pictures in Markdown and in HTML.
const MARKUP_SAMPLE: &str = "[bank](https://elsewhere.example/a) ![bank](https://elsewhere.example/b.png) \
    <a href='https://elsewhere.example/c'>bank</a> <img src='https://elsewhere.example/d.png'>";
const DAY: SignedDuration = SignedDuration::from_hours(24);

/// A line whose variables are filled in, and what they stood for.
#[derive(Default)]
pub struct FilledRequest {
    pub text: String,
    pub conversation: Option<usize>,
    /// The words that it writes, with their kind of content.
    pub words: Vec<(usize, String)>,
    /// The words of the events that it names.
    pub selected_words: Vec<usize>,
    /// The text of that event, if it is one.
    pub selected_text: Option<String>,
    /// The position in the mailbox of the email that it releases.
    pub released_email: Option<usize>,
    pub is_unverified: bool,
    pub address: Option<String>,
    pub cc: Option<String>,
    pub colleague: Option<String>,
}

impl Run {
    /// `None` if a variable has no value, such as `{seq.file}` in a conversation without files.
    pub async fn fill_in(
        &mut self,
        line: &RequestTemplate,
        conversation: Option<usize>,
    ) -> Option<FilledRequest> {
        static VARIABLE: LazyLock<Regex> =
            LazyLock::new(|| Regex::new(r"\{([a-z_.]+)\}").expect("a pattern"));
        // The options after `covers` name routes, whose braces are not variables.
        let text = line.text.split(" | covers").next().unwrap_or_default();
        let mut filled = FilledRequest { conversation, ..FilledRequest::default() };
        let mut end = 0;
        for found in VARIABLE.find_iter(text) {
            let value = self.variable_value(found.as_str().trim_matches(['{', '}']), &mut filled).await?;
            filled.text.extend([&text[end..found.start()], &value]);
            end = found.end();
        }
        filled.text += &text[end..];
        Some(filled)
    }

    async fn variable_value(&mut self, name: &str, filled: &mut FilledRequest) -> Option<String> {
        let step = self.operations.len();
        Some(match name {
            "address" => self.address(filled),
            "bcc" => {
                let address = format!("{}@example.org", self.plant_word(name, filled));
                filled.cc.insert(address).clone()
            }
            _ if TABLE.rows.iter().any(|row| row == name) => self.plant_word(name, filled),
            // It is not in the table, and only the log and the metrics are searched for it.
            "unlogged" => self.plant_word(name, filled),
            "supplier" => {
                filled.address.insert(format!("supplier{}@example.org", self.random_below(2))).clone()
            }
            "cc" => filled.cc.insert(format!("copy{step}@example.org")).clone(),
            "colleague" => {
                filled.colleague.insert(if self.actor == "ann" { "ben" } else { "ann" }.to_owned()).clone()
            }
            "id" => format!("id-{step}"),
            "headers" | "headers.unverified" => self.headers(name != "headers", filled),
            "identity" => signed_identity(filled.conversation.unwrap_or(self.model.conversations.len())),
            "markup" => MARKUP_SAMPLE.to_owned(),
            "review_id" => self.releasable_email_id(filled)?,
            "redacted_text" => self.last_redacted.clone()?.replace('\n', " "),
            "period" => format!(
                "from={}&to={}",
                (Timestamp::now() - DAY).strftime("%F"),
                (Timestamp::now() + DAY).strftime("%F")
            ),
            "erasure" => self.last_erasure.clone()?,
            "run" => {
                let request = http_request("POST", &format!("{}/v1/admin/records/runs", self.node.ops_url()));
                let run =
                    request.bearer(&self.tokens["observer"]).json(&json!({"action": "export"})).send().await;
                run.ok_json()["run"].as_str()?.to_owned()
            }
            // It stays, because the reader repeats the request for each file or email.
            "each_file" | "each_html" => format!("{{{name}}}"),
            _ => return self.conversation_value(name, filled).await,
        })
    }

    /// An answer is as verified as the first email of its conversation.
    fn headers(&mut self, is_unverified: bool, filled: &mut FilledRequest) -> String {
        filled.is_unverified = is_unverified
            || filled.conversation.is_some_and(|index| self.model.conversations[index].is_unverified);
        let (address, name) = (self.address(filled), self.plant_word("name", filled));
        format!(
            "Authentication-Results: mx.shop.example; dmarc={} header.from={}\\nFrom: {name} <{address}>\\n\
             To: help@shop.example\\nMessage-ID: <{}@example.com>\\nMIME-Version: 1.0\\n",
            if filled.is_unverified { "none" } else { "pass" },
            address.rsplit('@').next().unwrap_or_default(),
            self.operations.len(),
        )
    }

    async fn conversation_value(&mut self, name: &str, filled: &mut FilledRequest) -> Option<String> {
        let index = filled.conversation?;
        let conversation = &self.model.conversations[index];
        let public = || conversation.events.iter().filter(|event| event["audience"] == "all");
        Some(match name {
            "session" => conversation.session.clone(),
            "contact" => conversation.contact().to_owned(),
            "related" => {
                let all =
                    self.model.conversations.iter().filter(|other| other.contact() == conversation.contact());
                self.pick(&all.map(|other| other.session.clone()).collect::<Vec<_>>())?
            }
            "mergeable" => {
                let others = self.model.conversations.iter().enumerate().filter(|(other, it)| {
                    let tags = self.model.tags(*other);
                    *other != index
                        && !it.is_erased
                        && it.contact() == conversation.contact()
                        && tags.contains(&"open")
                        && tags.contains(&"email")
                });
                self.pick(&others.map(|(_, other)| other.session.clone()).collect::<Vec<_>>())?
            }
            "last_seq" => conversation.events.last()?["seq"].to_string(),
            "last_public_seq" => public()
                .rfind(|event| STREAMED_EVENTS.iter().any(|kind| event["type"] == *kind))?["seq"]
                .to_string(),
            // The latest messages and files that the customer can see.
            "public_seqs" => {
                let posts = public().filter(|event| event["type"] == "message" || event["kind"] == "file");
                // The words of a file are found by its name, which may be redacted.
                let posts = posts.filter(|event| event["kind"] != "file" || !self.words_of(event).is_empty());
                let posts: Vec<Value> = posts.rev().take(4).cloned().collect();
                filled.selected_words = posts.iter().flat_map(|event| self.words_of(event)).collect();
                posts
                    .iter()
                    .map(|event| event["seq"].to_string())
                    .reduce(|all, seq| format!("{seq},{all}"))?
            }
            "in_reply_to" => self.in_reply_to(index, self.subject_word(index)?).unwrap_or_default(),
            "in_reply_to_sent" => {
                let subject = self.subject_word(index)?;
                until("our email", || ready(self.in_reply_to(index, subject))).await
            }
            "rating_token" => {
                let marker = format!("session={}&rate=", conversation.session);
                let find = || {
                    let state = self.mocks.state.lock();
                    let rest = state.sent.iter().find_map(|sent| sent.text.split_once(&marker))?.1;
                    rest.split('&').next().map(str::to_owned)
                };
                if self.is_scripted { until("a rating link", || ready(find())).await } else { find()? }
            }
            "same_subject" => {
                filled.words.push((self.subject_word(index)?, "subject".to_owned()));
                let data = conversation.events.iter().flat_map(|event| [&event["data"], &event["set"]]);
                data.into_iter().find_map(|data| data["customer.subject"].as_str())?.to_owned()
            }
            "count.session" => self.erasure_count(json!({"session": conversation.session})).await?,
            "count.contact" => self.erasure_count(json!({"contact_id": conversation.contact()})).await?,
            // As a mail program quotes it, with one word in each line.
            "quoted_message" => format!(">> {}", self.message(index, filled)?.replace([' ', '\n'], "\\n>> ")),
            "message_text" => self.message(index, filled)?.replace('\n', " "),
            "bounce" => self.bounce_parts(index).await?,
            _ => return self.select_event(name.strip_prefix("seq.").expect(name), index, filled),
        })
    }

    /// The header that answers our latest email with this subject, if we have sent one.
    fn in_reply_to(&self, index: usize, subject: usize) -> Option<String> {
        let (state, address) = (self.mocks.state.lock(), self.model.conversations[index].addresses.first());
        let mut ours = state.sent.iter().filter(|sent| sent.recipient.as_ref() == address);
        let email = ours.rfind(|sent| sent.text.contains(&self.model.words[subject].text))?;
        Some(format!("In-Reply-To: <{}>\\n", MessageParser::default().parse(&email.text)?.message_id()?))
    }

    fn message(&mut self, index: usize, filled: &mut FilledRequest) -> Option<String> {
        self.select_event("message", index, filled)?;
        filled.selected_text.clone()
    }

    /// The word in a conversation's subject, unless it is redacted.
    pub fn subject_word(&self, index: usize) -> Option<usize> {
        let data =
            self.model.conversations[index].events.iter().flat_map(|event| [&event["data"], &event["set"]]);
        let subject = data.into_iter().find_map(|data| data["customer.subject"].as_str())?;
        self.model.words_in(subject).pop_first()
    }

    async fn erasure_count(&self, target: Value) -> Option<String> {
        let preview =
            self.observer_request("POST", "/v1/admin/erasures?dry_run=true").json(&target).send().await;
        preview.json()["count"].as_u64().map(|count| count.to_string())
    }

    /// `{seq.CONTENT}` is the first event that has a random word of that kind, or in a scene the latest word.
    fn select_event(&mut self, content: &str, index: usize, filled: &mut FilledRequest) -> Option<String> {
        let mut candidates: Vec<(usize, Value)> = Vec::new();
        for event in &self.model.conversations[index].events {
            for word in self.words_of(event) {
                let is_new = candidates.iter().all(|(known, _)| *known != word);
                // A forwarded file's content is not a text of its event.
                let is_same_kind = (self.model.words[word].content == "file") == (content == "file");
                if is_new && is_same_kind && self.model.content_in(word, index) == Some(content) {
                    candidates.push((word, event.clone()));
                }
            }
        }
        let (word, event) = if self.is_scripted { candidates.pop()? } else { self.pick(&candidates)? };
        (filled.selected_words, filled.selected_text) =
            (vec![word], event["text"].as_str().map(str::to_owned));
        Some(event["seq"].to_string())
    }

    /// The words in an event and, if it is a file, in the files of the same operation.
    fn words_of(&self, event: &Value) -> Vec<usize> {
        let mut words: Vec<usize> = self.model.words_in(&event.to_string()).into_iter().collect();
        if let Some(name) = words.first().filter(|_| event["kind"] == "file") {
            let step = self.model.words[*name].step;
            let all = self.model.words.iter().enumerate();
            words.extend(
                all.filter(|(_, word)| word.step == step && word.content == "file").map(|(index, _)| index),
            );
        }
        words
    }

    /// From now on, each new conversation is of one customer, who has none yet.
    pub fn use_new_customer(&mut self) {
        self.customer_addresses = vec![self.new_address()];
    }

    fn new_address(&mut self) -> String {
        format!("{}@example.com", self.plant_word("address", &mut FilledRequest::default()))
    }

    /// The address of the conversation's customer, or of a random one.
    fn address(&mut self, filled: &mut FilledRequest) -> String {
        while self.customer_addresses.len() < if self.is_scripted { 1 } else { CUSTOMERS } {
            let address = self.new_address();
            self.customer_addresses.push(address);
        }
        if filled.address.is_none() {
            let own = filled.conversation.map(|index| self.model.conversations[index].addresses[0].clone());
            filled.address = own.or_else(|| self.pick(&self.customer_addresses.clone()));
        }
        filled.address.clone().expect("an address")
    }

    /// A new word of this kind of content, in the text that it needs around it.
    fn plant_word(&mut self, content: &str, filled: &mut FilledRequest) -> String {
        let number = self.model.words.len();
        let word = match content {
            "card_number" => card_number(number),
            "credential" => fake_token(self.pick(Credential::ALL).expect("a kind"), number),
            "link_in_a_file" => fake_token(
                self.pick(&[Credential::Emailed, Credential::Resume, Credential::Unsubscribe])
                    .expect("a kind"),
                number,
            ),
            // A shorter word would appear by chance in Base64.
            _ => format!("qq{number:04}x"),
        };
        filled.words.push((self.model.add_word(&word, content, self.operations.len()), content.to_owned()));
        if content == "link_in_a_file" {
            format!("https://chat.example.com/chat#resume={word}")
        } else {
            word
        }
    }
}

fn signed_identity(conversation: usize) -> String {
    let claims = json!({"sub": format!("customer-{conversation}"), "exp": 9_999_999_999_u64});
    let key = jsonwebtoken::EncodingKey::from_secret(b"the shop signs its identities with this key");
    jsonwebtoken::encode(&jsonwebtoken::Header::default(), &claims, &key.expect("a key")).expect("a token")
}

/// A token with the shape of a real one. The node recognizes tokens by their shape.
fn fake_token(kind: Credential, number: usize) -> String {
    let expires = (Timestamp::now() + DAY).as_millisecond().unsigned_abs();
    kind.issue(expires, |bytes| {
        bytes.extend(number.to_be_bytes());
        bytes.resize(kind.min_bytes(), 0x5a);
    })
}

/// A Visa number with a valid check digit.
fn card_number(number: usize) -> String {
    let digits = format!("45567375{number:07}");
    let weighted = digits
        .bytes()
        .zip([2, 1].into_iter().cycle())
        .map(|(digit, weight)| u32::from(digit - b'0') * weight);
    let sum: u32 = weighted.map(|product| product / 10 + product % 10).sum();
    format!("{digits}{}", (10 - sum % 10) % 10)
}
