//! `holdfast drill --watch`: the continuous canary. An anonymous customer answers a flow's questions, so no
//! agent, queue or credential is involved.

use std::time::Duration;

use anyhow::{Context as _, Result, anyhow};
use axum::Router;
use axum::routing::get;
use holdfast_base::types::MessageId;
use holdfast_base::types::synthetic::CANARY_NAME;
use holdfast_metrics::Canary;
use reqwest::{RequestBuilder, StatusCode};
use serde_json::{Value, json};
use tokio::net::TcpListener;
use tokio::signal::unix::{SignalKind, signal};

use super::args::DrillArgs;
use super::set_up::ConfigTable;
use crate::clock::{Clock, random};

/// The customer's messages. Each is a choice of a question, so the conversation needs no follow-up.
const CUSTOMER_ANSWERS: [&str; 2] = ["one", "two"];
const RETRY_AFTER: Duration = Duration::from_millis(500);
/// A hanging request leaves time for this many attempts, which a load balancer may send to other nodes.
const ATTEMPTS_PER_SESSION: u32 = 3;

/// The canary's configuration. The flow also ends a conversation that the canary has abandoned.
pub(super) fn canary_tables() -> Vec<ConfigTable> {
    let ask = |step: &str| json!({"step": step, "ask": "Still there?", "choices": CUSTOMER_ANSWERS, "within": "1m"});
    let steps = CUSTOMER_ANSWERS.into_iter().map(ask);
    let end = [json!({"step": "hold", "wait": "1m"}), json!({"step": "end", "close": "Goodbye."})];
    let service = json!({
        "unit": CANARY_NAME, "queue": CANARY_NAME, "flow": CANARY_NAME, "keep": "1h",
        "leave_message": false, "ask_rating": false, "inbox": false,
    });
    vec![
        ConfigTable::new("unit", CANARY_NAME, json!({"title": "Continuous canary"})),
        ConfigTable::new("queue", CANARY_NAME, json!({"unit": CANARY_NAME})),
        ConfigTable::new("flow", CANARY_NAME, steps.chain(end).collect()),
        ConfigTable::new("service", CANARY_NAME, service),
    ]
}

/// Holds conversations and serves their metrics, until SIGTERM or Ctrl-C.
pub(super) async fn run(args: &DrillArgs) -> Result<()> {
    let mut terminate = signal(SignalKind::terminate())?;
    let mut interrupt = signal(SignalKind::interrupt())?;
    // A pooled connection would outlive a load balancer that accepts no new ones.
    let http = reqwest::Client::builder().pool_max_idle_per_host(0).build()?;
    let listener = TcpListener::bind(args.listen).await.context("--listen")?;
    let metrics = Canary::default();
    let served = metrics.clone();
    let page = move || std::future::ready(served.scrape());
    let server = axum::serve(listener, Router::new().route("/metrics", get(page)));
    tokio::select! {
        stopped = server.into_future() => stopped?,
        () = watch(args, &http, &metrics) => {}
        _ = terminate.recv() => {}
        _ = interrupt.recv() => {}
    }
    Ok(())
}

async fn watch(args: &DrillArgs, http: &reqwest::Client, metrics: &Canary) {
    for url in args.urls.iter().cycle() {
        let next = Clock::timer(args.window());
        let conversation = Conversation { http, clock: Clock::start(), timeout: args.window() };
        let outcome = conversation.run(url.trim_end_matches('/')).await;
        if let Err(failure) = &outcome {
            eprintln!("holdfast: {url}: {failure}");
        }
        match outcome {
            Ok(()) => metrics.record_success(conversation.elapsed()),
            Err(Failure::NotSetUp) => metrics.record_missing_service(),
            Err(_) => metrics.record_failure(),
        }
        next.await;
    }
}

#[derive(Debug, thiserror::Error)]
enum Failure {
    /// A node has responded, so the address works.
    #[error("the service `{}` is missing; run `holdfast drill --set-up`", CANARY_NAME)]
    NotSetUp,
    #[error("no final response: {0:#}")]
    Unavailable(anyhow::Error),
    #[error("a request was rejected: {0} {1}")]
    Rejected(StatusCode, String),
    #[error("a response is not Holdfast's")]
    Malformed,
    #[error("conversation {0} does not have each acknowledged message once and in order")]
    BadTranscript(String),
}

struct Conversation<'a> {
    http: &'a reqwest::Client,
    clock: Clock,
    timeout: Duration,
}

impl Conversation<'_> {
    fn elapsed(&self) -> Duration {
        Duration::from_micros(self.clock.micros())
    }

    async fn run(&self, url: &str) -> Result<(), Failure> {
        let key = format!("{:032x}", random());
        let customer = json!({"service": CANARY_NAME, "nick": "Canary"});
        let create = || self.http.post(format!("{url}/v1/sessions")).header("idempotency-key", &key);
        let created = self.send(|| create().json(&customer)).await?;
        let (session, token) =
            created["session"].as_str().zip(created["token"].as_str()).ok_or(Failure::Malformed)?;
        let url = format!("{url}/v1/sessions/{session}");
        let post =
            |act: &str, body: &Value| self.http.post(format!("{url}/{act}")).bearer_auth(token).json(body);
        let id = |name: &str| format!("{name}{}", MessageId::CANARY_SUFFIX);
        let mut acknowledged = Vec::new();
        for text in CUSTOMER_ANSWERS {
            let message = json!({"id": id(text), "text": text});
            let receipt = self.send(|| post("messages", &message)).await?;
            acknowledged.push(json!([receipt["seq"], text]));
        }
        let page = self.send(|| self.http.get(format!("{url}/events?from=0")).bearer_auth(token)).await?;
        let close = json!({"id": id("close")});
        self.send(|| post("close", &close)).await?;
        let events = page["events"].as_array().into_iter().flatten();
        let own = events.filter(|event| event["type"] == "message" && event["by"] == created["party"]);
        let is_intact = own.map(|event| json!([event["seq"], event["text"]])).eq(acknowledged);
        if is_intact { Ok(()) } else { Err(Failure::BadTranscript(session.to_owned())) }
    }

    /// Retries as any client does, until the conversation's time is up.
    async fn send(&self, request: impl Fn() -> RequestBuilder) -> Result<Value, Failure> {
        let remaining = || self.timeout.saturating_sub(self.elapsed());
        loop {
            match attempt(request().timeout(remaining().min(self.timeout / ATTEMPTS_PER_SESSION))).await {
                Err(Failure::Unavailable(_)) if remaining() > 2 * RETRY_AFTER => {
                    Clock::sleep(RETRY_AFTER).await
                }
                outcome => return outcome,
            }
        }
    }
}

async fn attempt(request: RequestBuilder) -> Result<Value, Failure> {
    let unavailable = |error: reqwest::Error| Failure::Unavailable(error.into());
    let response = request.send().await.map_err(unavailable)?;
    let status = response.status();
    let body: Value = serde_json::from_str(&response.text().await.map_err(unavailable)?).unwrap_or_default();
    let code = body["code"].as_str().unwrap_or_default().to_owned();
    match status.as_u16() {
        200..=299 => Ok(body),
        404 if code == "no_service" => Err(Failure::NotSetUp),
        429 | 500.. => Err(Failure::Unavailable(anyhow!("{status} {code}"))),
        _ => Err(Failure::Rejected(status, code)),
    }
}
