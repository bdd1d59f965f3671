//! The way out: requests to systems that the configuration names, by HTTP and SMTP. Repeats what has no answer, bounds how many are under way,
//! and follows no redirect: a customer's words never decide where a request goes.

mod buttons;
mod dialogflow;
pub mod http_client;
mod lex;
mod llm;
mod mail;
mod rasa;
mod sign;
mod turn;

use std::collections::{BTreeMap, HashMap};
use std::sync::{Arc, LazyLock};
use std::time::Duration;

use parking_lot::Mutex;
use reqwest::StatusCode;
use reqwest::header::{AUTHORIZATION, HeaderMap, RETRY_AFTER};
use serde_json::{Value, json};
use tokio::sync::Semaphore;

use crate::center::flow::outside::BotProtocol;
use crate::json::bot_turn::plain;
use crate::metrics;
use crate::runtime::Runtime;
use crate::session::outside::Wish;
use crate::shard::api::outside::{Answer, Outside, Request};
use crate::store::rows::Pending;

/// Requests under way to one address, and of the node.
const AT_ONCE: (usize, usize) = (64, 1_024);
/// The longest wait for one try.
const TRY: Duration = Duration::from_secs(30);
/// Pauses between two tries: as long as it was tried so far, within these bounds.
const PAUSE: (Duration, Duration) = (Duration::from_millis(500), Duration::from_secs(600));
/// Bytes of an answer.
const ANSWER_MAX: usize = 64 * 1024;
/// After so many failures in a row a bot is left alone for a while.
const TIRED: u32 = 20;
/// How long.
const REST: Duration = Duration::from_secs(10);

/// The way out of a node.
#[derive(Clone)]
pub struct Outbound(Arc<Shared>);

struct Shared {
    runtime: Arc<dyn Runtime>,
    /// Made when somebody is asked first: most nodes ask nobody.
    client: LazyLock<reqwest::Client>,
    all: Semaphore,
    by_address: Mutex<HashMap<String, Arc<Semaphore>>>,
    bots: Mutex<HashMap<String, Health>>,
}

/// How a bot did lately.
#[derive(Clone, Copy, Debug, Default)]
struct Health {
    failures: u32,
    /// Nanoseconds of the runtime's clock.
    rests_until: u64,
}

/// What an address answered at last.
enum Reply {
    Good(StatusCode, Vec<u8>),
    Refused(StatusCode),
    Timeout,
}

impl Outbound {
    /// Opens it; nothing is connected yet.
    #[must_use]
    pub fn new(runtime: Arc<dyn Runtime>) -> Self {
        let client: LazyLock<reqwest::Client> = LazyLock::new(|| {
            let client = reqwest::Client::builder().redirect(reqwest::redirect::Policy::none());
            client.build().unwrap_or_default()
        });
        Self(Arc::new(Shared {
            runtime,
            client,
            all: Semaphore::new(AT_ONCE.1),
            by_address: Mutex::default(),
            bots: Mutex::default(),
        }))
    }
}

impl Outside for Outbound {
    fn ask(&self, request: Request) -> Pending<Answer> {
        let shared = self.0.clone();
        Box::pin(async move {
            let began = shared.runtime.monotonic();
            let to = match &request.what {
                Wish::Call { name, .. } => name.clone(),
                Wish::Turn(turn) => turn.name.clone(),
                Wish::Letter(_) => "mail".to_owned(),
            };
            let answer = shared.ask(request).await;
            let took = Duration::from_nanos(shared.runtime.monotonic().saturating_sub(began));
            let result = match &answer {
                Answer::Done(_) | Answer::Turn(..) | Answer::Later => "ok",
                Answer::Refused => "refused",
                Answer::Timeout => "timeout",
            };
            metrics::shard()
                .outside_seconds
                .with_label_values(&[to.as_str(), result])
                .observe(took.as_secs_f64());
            answer
        })
    }
}

impl Shared {
    async fn ask(&self, request: Request) -> Answer {
        match &request.what {
            Wish::Call { name, to, data, keep } => {
                let body = json!({
                    "type": "flow.call", "call": name, "session": request.session.to_string(),
                    "service": request.service, "data": data,
                });
                let reply =
                    self.post(&to.url, &to.secrets.current, (&request.id, &body), request.within).await;
                match reply {
                    Reply::Good(_, answer) => Answer::Done(kept(&answer, keep)),
                    Reply::Refused(status) => {
                        tracing::warn!(outside = name, status = status.as_u16(), "a call was refused");
                        Answer::Refused
                    }
                    Reply::Timeout => Answer::Timeout,
                }
            }
            Wish::Turn(turn) => {
                if self.rests(&turn.name) {
                    return Answer::Timeout;
                }
                let answer = match (&turn.bot.protocol, turn.said()) {
                    (BotProtocol::Webhook, _) => Some(self.turn(&request, turn).await),
                    // Other makers' bots know no invitation. It says nothing of their health.
                    (_, None) => return Answer::Turn(Vec::new(), None),
                    (BotProtocol::Llm(llm), Some(said)) => self.llm(&request, (turn, said), llm).await,
                    (BotProtocol::Rasa, Some(said)) => self.rasa(&request, (turn, said)).await,
                    (BotProtocol::Dialogflow(agent), Some(said)) => {
                        self.dialogflow(&request, (turn, said), agent).await
                    }
                    (BotProtocol::Lex(lex), Some(said)) => self.lex(&request, (turn, said), lex).await,
                };
                let answer = answer.unwrap_or(Answer::Timeout);
                self.did(&turn.name, matches!(answer, Answer::Turn(..) | Answer::Later));
                answer
            }
            Wish::Letter(letter) => self.letter(&request, letter).await,
        }
    }

    /// A signed request with a JSON body, repeated until it has an answer.
    async fn post(&self, url: &str, secret: &str, (id, body): (&str, &Value), within: Duration) -> Reply {
        let body = body.to_string();
        self.repeat(url, within, |client, now| {
            let (at, signature) = (now / 1_000, sign::sign(secret, id, now / 1_000, &body));
            client
                .post(url)
                .header("content-type", "application/json")
                .header("webhook-id", id)
                .header("webhook-timestamp", at)
                .header("webhook-signature", signature)
                .body(body.clone())
        })
        .await
    }

    /// Sends until there is an answer, or the time has passed.
    async fn repeat(
        &self,
        url: &str,
        within: Duration,
        make: impl Fn(&reqwest::Client, u64) -> reqwest::RequestBuilder,
    ) -> Reply {
        let began = self.runtime.monotonic();
        let elapsed = || Duration::from_nanos(self.runtime.monotonic().saturating_sub(began));
        let place = self.place(url);
        loop {
            let left = within.saturating_sub(elapsed());
            if left.is_zero() {
                return Reply::Timeout;
            }
            let request = make(&self.client, self.runtime.now().0).timeout(left.min(TRY));
            let answer = {
                let (Ok(_own), Ok(_all)) = (place.acquire().await, self.all.acquire().await) else {
                    return Reply::Timeout;
                };
                read(request).await
            };
            let mut pause = elapsed().clamp(PAUSE.0, PAUSE.1);
            match answer {
                Ok((status, _, body)) if status.is_success() => return Reply::Good(status, body),
                Ok((status, wait, _)) if is_passing(status) => pause = wait.unwrap_or(pause).max(PAUSE.0),
                Ok((status, ..)) => return Reply::Refused(status),
                Err(error) => tracing::debug!(error = %error.without_url(), "a request is repeated"),
            }
            self.runtime.sleep(pause.min(within.saturating_sub(elapsed()))).await;
        }
    }

    /// A request in somebody else's words, with their answer; `None` when the bot has failed.
    async fn speak(&self, url: &str, headers: HeaderMap, body: &Value, within: Duration) -> Option<Value> {
        let body = body.to_string();
        let make = |client: &reqwest::Client, _| {
            let request = client.post(url).header("content-type", "application/json").body(body.clone());
            request.headers(headers.clone())
        };
        match self.repeat(url, within, make).await {
            Reply::Good(_, answer) => serde_json::from_slice(&answer).ok(),
            Reply::Refused(status) => {
                tracing::warn!(status = status.as_u16(), "a bot refused its turn");
                None
            }
            Reply::Timeout => None,
        }
    }

    fn place(&self, url: &str) -> Arc<Semaphore> {
        let address = reqwest::Url::parse(url).ok().map(|url| url.origin().ascii_serialization());
        let mut all = self.by_address.lock();
        all.entry(address.unwrap_or_default()).or_insert_with(|| Arc::new(Semaphore::new(AT_ONCE.0))).clone()
    }

    fn rests(&self, bot: &str) -> bool {
        let known = self.bots.lock().get(bot).copied().unwrap_or_default();
        known.rests_until > self.runtime.monotonic()
    }

    fn did(&self, bot: &str, well: bool) {
        let mut bots = self.bots.lock();
        let health = bots.entry(bot.to_owned()).or_default();
        health.failures = if well { 0 } else { health.failures + 1 };
        if health.failures >= TIRED {
            tracing::warn!(outside = bot, "a bot fails again and again, and is left alone for 10 s");
            let rest = u64::try_from(REST.as_nanos()).unwrap_or(u64::MAX);
            *health = Health { failures: 0, rests_until: self.runtime.monotonic().saturating_add(rest) };
        }
    }
}

/// The header of a key; none of an empty one.
fn bearer(key: &str) -> HeaderMap {
    let value = format!("Bearer {key}").parse().ok().filter(|_| !key.is_empty());
    value.map(|value| (AUTHORIZATION, value)).into_iter().collect()
}

/// Whether another try may have another answer.
fn is_passing(status: StatusCode) -> bool {
    status.is_server_error() || status.is_redirection() || matches!(status.as_u16(), 408 | 425 | 429)
}

async fn read(request: reqwest::RequestBuilder) -> reqwest::Result<(StatusCode, Option<Duration>, Vec<u8>)> {
    let mut answer = request.send().await?;
    let wait = answer.headers().get(RETRY_AFTER).and_then(|wait| wait.to_str().ok()?.parse().ok());
    let (status, mut body) = (answer.status(), Vec::new());
    while let Some(part) = answer.chunk().await? {
        if body.len() + part.len() > ANSWER_MAX {
            // No answer to us is that long: it is read as none.
            return Ok((StatusCode::PAYLOAD_TOO_LARGE, None, Vec::new()));
        }
        body.extend_from_slice(&part);
    }
    Ok((status, wait.map(Duration::from_secs), body))
}

/// The values of an answer that a flow keeps.
fn kept(answer: &[u8], keep: &BTreeMap<String, String>) -> BTreeMap<String, String> {
    let answer: Value = serde_json::from_slice(answer).unwrap_or_default();
    let find = |path: &String| {
        let found = path.split('.').try_fold(&answer, |value, key| match value {
            Value::Array(all) => all.get(key.parse::<usize>().ok()?),
            other => other.get(key),
        });
        found.map(plain).unwrap_or_default()
    };
    keep.iter().map(|(key, path)| (key.clone(), find(path))).collect()
}
