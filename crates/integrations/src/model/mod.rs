//! The client of `[model.NAME]`. Each feature has its own permits and circuit breaker, so agent assist and
//! indexing cannot starve bots. Prompts, replies and query vectors are neither logged nor kept.

pub(super) mod chat;
pub(super) mod extra;
pub(super) mod markers;
mod reasoning;
pub(super) mod responses;
pub(super) mod server;

use std::sync::Arc;
use std::time::Duration;

use holdfast_config::center::Center;
use holdfast_config::center::integrations::Model;
use holdfast_knowledge::vectors::Vector;
use serde_json::{Value, json};

use self::chat::History;
use self::server::ModelServer;
use crate::health::Kind;
use crate::retry::{Call, Destination};
use crate::{Failure, HTTP_CONCURRENCY, Outbound};

const ASSIST_CONCURRENCY: usize = 16;

/// What a request is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Feature {
    /// The embedding of a question to the bot.
    BotLookup,
    Answer,
    /// The embedding of an agent's search.
    AgentSearch,
    Draft,
    Summary,
    Translation,
    Indexing,
}

impl Feature {
    /// Its metric label, its concurrency, and the attempts of one request. Every feature has a fallback, which
    /// more retries would only delay.
    const fn spec(self) -> (&'static str, usize, u32) {
        match self {
            Self::BotLookup => ("lookup", HTTP_CONCURRENCY, 1),
            Self::Answer => ("answer", HTTP_CONCURRENCY, 2),
            Self::AgentSearch => ("search", ASSIST_CONCURRENCY, 1),
            Self::Draft => ("draft", ASSIST_CONCURRENCY, 2),
            Self::Summary => ("summary", ASSIST_CONCURRENCY, 2),
            Self::Translation => ("translation", ASSIST_CONCURRENCY, 2),
            Self::Indexing => ("indexing", 1, 1),
        }
    }
}

/// One feature's access to one model.
#[derive(Clone)]
pub struct Client {
    outbound: Outbound,
    destination: Arc<Destination>,
    label: &'static str,
    pub model: Model,
    pub timeout: Duration,
}

impl Outbound {
    /// A client for a model of this configuration; `None` without a name, or if its secrets are unreadable.
    pub fn model_client(&self, center: &Center, name: Option<&String>, feature: Feature) -> Option<Client> {
        let (name, model) = center.models.get_key_value(name?)?;
        let (label, concurrency, attempts) = feature.spec();
        let create =
            || Arc::new(Destination::new(Kind::Model, name, concurrency).with_attempts_max(attempts));
        let destination =
            self.0.model_destinations.lock().entry((feature, name.clone())).or_insert_with(create).clone();
        let timeout = Duration::from_millis(model.answer_within);
        Some(Client { outbound: self.clone(), destination, label, model: model.clone(), timeout })
    }

    /// Makes one request of the kind for which a model is configured, past its circuit breakers.
    pub async fn test_model(&self, center: &Center, name: &str) -> Result<&'static str, Failure> {
        let client = self.model_client(center, Some(&name.to_owned()), Feature::Indexing);
        let client =
            client.ok_or_else(|| Failure::invalid_request("this node cannot read the secret files"))?;
        let destination = Arc::new(Destination::for_test(Kind::Model, name));
        let client = Client { destination, label: "test", ..client };
        if center.knowledge.as_ref().is_some_and(|settings| settings.embeddings.as_deref() == Some(name)) {
            client.embed(&["Hello".to_owned()]).await?;
            return Ok("The model returned an embedding.");
        }
        client.complete("Reply with one word.".to_owned(), vec![("user", "Hello".to_owned())]).await?;
        Ok("The model responded to a test message.")
    }
}

impl Client {
    /// The model's reply, without its reasoning.
    pub async fn complete(&self, system: String, history: History) -> Result<String, Failure> {
        let body = json!({ "model": self.model.model, "messages": chat::messages(system, history) });
        let parse = |json: &Value| match chat::completion_text(json)?.trim() {
            "" => Err(Failure::EmptyResponse("the completion has no text")),
            text => Ok(text.to_owned()),
        };
        self.request(chat::COMPLETIONS_PATH, body, parse).await
    }

    /// One vector for each text.
    pub async fn embed(&self, texts: &[String]) -> Result<Vec<Vector>, Failure> {
        let body = json!({ "model": self.model.model, "input": texts });
        let count = texts.len();
        let invalid = || Failure::invalid_response("`data` must have one embedding for each input");
        let parse = move |json: &Value| Vector::from_response(json, count).ok_or_else(invalid);
        self.request("/embeddings", body, parse).await
    }

    async fn request<T: Send>(
        &self,
        path: &str,
        body: Value,
        parse: impl Fn(&Value) -> Result<T, Failure> + Send + Sync,
    ) -> Result<T, Failure> {
        let body = chat::with_request_fields(body, &self.model.request);
        let call = Call { shared: &self.outbound.0, destination: &self.destination, timeout: self.timeout };
        let attempt = || async {
            let json = self.attempt(path, &body).await?;
            parse(&json)
        };
        let result = call.retry_with_breaker(attempt).await;
        if let Err(failure) = &result {
            call.record_health(Err(failure));
            tracing::warn!(
                outside = self.destination.name,
                status = failure.status(),
                error = %failure,
                "model request failed"
            );
        }
        let outcome = if result.is_ok() { "ok" } else { "failed" };
        holdfast_metrics::knowledge().model_requests.with_label_values(&[self.label, outcome]).inc();
        result
    }

    async fn attempt(&self, path: &str, body: &Value) -> Result<Value, Failure> {
        let Model { url, key, key_header, .. } = &self.model;
        let server = ModelServer { shared: &self.outbound.0, url, key, key_header: key_header.as_deref() };
        let json = if path == chat::COMPLETIONS_PATH {
            server.complete(body).await?
        } else {
            server.send(path, body).await?
        };
        for (kind, field) in [("input", "prompt_tokens"), ("output", "completion_tokens")] {
            let tokens = json["usage"][field].as_u64().unwrap_or_default();
            holdfast_metrics::knowledge().model_tokens.with_label_values(&[self.label, kind]).inc_by(tokens);
        }
        Ok(json)
    }
}
