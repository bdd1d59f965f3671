//! HTTP requests for creating sessions, signing in and reading transcripts. Like a real client, the load
//! generator retries each request at the next node until the response is final.

use std::time::Duration;

use anyhow::{Result, bail, ensure};
use serde::Deserialize;
use serde_json::json;

use super::super::options::Credential;
use super::super::run::Run;
use super::super::strew::canary;
use crate::clock::Clock;
use holdfast_base::limits::{LOAD_CREATE_TIMEOUT, LOAD_RECONNECT_BACKOFF, LOAD_RECONNECT_BACKOFF_MAX};

/// An account that was just added reaches the other nodes within a second or so.
const NEW_ACCOUNT_DELAY: Duration = Duration::from_secs(3);

/// A created session.
#[derive(Debug, Deserialize)]
pub(in super::super) struct CreatedSession {
    pub session: String,
    pub token: String,
}

#[derive(Deserialize)]
struct SignedIn {
    token: String,
}

/// An agent's profile.
#[derive(Deserialize)]
struct AgentProfile {
    capacity: Option<u32>,
}

pub(in super::super) struct FinalResponse {
    pub status: u16,
    body: String,
}

impl Run {
    /// Creates the session of conversation `number`. Retries use the same key, so they cannot create a second
    /// session.
    pub async fn create_session(&self, number: usize) -> Result<CreatedSession> {
        let mut body = json!({
            "service": self.options.service,
            "nick": self.nick(number),
            "data": { "customer.load": number.to_string() },
        });
        if self.options.plants_canaries {
            body["contact"] = json!({"account": canary(number + 1), "mail": canary(number + 2)});
            body["data"]["customer.card"] = canary(number).into();
        }
        let key = format!("{}-{number}", self.secret);
        let response = self
            .retry_until_final(&self.options.urls, number, |base| {
                let request = self.http.post(format!("{base}/v1/sessions"));
                request.header("idempotency-key", &key).json(&body).timeout(LOAD_CREATE_TIMEOUT)
            })
            .await?;
        ensure!(
            response.status == 201 || response.status == 200,
            "session creation was rejected: {}",
            response.describe()
        );
        Ok(serde_json::from_str(&response.body)?)
    }

    /// Signs an agent in, and returns the token.
    pub async fn sign_in(&self, credential: &Credential, index: usize) -> Result<String> {
        let body = json!({ "agent": credential.agent, "password": credential.password, "device": self.name });
        let build_request = |base: &str| self.http.post(format!("{base}/v1/sign-in")).json(&body);
        let mut response = self.retry_until_final(&self.options.staff_urls, index, build_request).await?;
        if response.status == 401 {
            Clock::sleep(NEW_ACCOUNT_DELAY).await;
            response = self.retry_until_final(&self.options.staff_urls, index, build_request).await?;
        }
        ensure!(response.status == 200, "agent {} cannot sign in: {}", credential.agent, response.describe());
        Ok(serde_json::from_str::<SignedIn>(&response.body)?.token)
    }

    /// An agent's capacity, if the server reports it.
    pub async fn agent_capacity(&self, token: &str, index: usize) -> Option<u32> {
        let build_request = |base: &str| self.http.get(format!("{base}/v1/agents/me")).bearer_auth(token);
        let response = self.retry_until_final(&self.options.staff_urls, index, build_request).await.ok()?;
        serde_json::from_str::<AgentProfile>(&response.body).ok()?.capacity
    }

    /// Sets an agent to `not_ready` at the end of the run, so that no real customer is routed to that agent.
    pub(crate) async fn set_unavailable(&self, token: &str, index: usize) {
        let body = json!({ "id": format!("not-ready-{}", self.name), "state": "not_ready" });
        let set =
            |base: &str| self.http.post(format!("{base}/v1/agents/me/state")).bearer_auth(token).json(&body);
        match self.retry_until_final(&self.options.staff_urls, index, set).await {
            Ok(response) if response.status < 300 => {}
            Ok(response) => self.counts.record_rejection("an agent's status", &response.describe()),
            Err(error) => self.counts.record_rejection("an agent's status", &error.to_string()),
        }
    }

    /// A transcript as JSON, from the first of `paths` that returns status 200; `None` if none does.
    pub async fn fetch_transcript(&self, urls: &[String], paths: &[String], token: &str) -> Option<String> {
        for path in paths {
            let read = |base: &str| self.http.get(format!("{base}{path}")).bearer_auth(token);
            match self.retry_until_final(urls, 0, read).await {
                Ok(response) if response.status == 200 => return Some(response.body),
                Ok(response) => self.counts.record_rejection("a transcript", &response.describe()),
                Err(_) => {}
            }
        }
        None
    }

    /// Tries the nodes in turn, with backoff, until one gives a final response.
    pub async fn retry_until_final(
        &self,
        urls: &[String],
        first: usize,
        build_request: impl Fn(&str) -> reqwest::RequestBuilder,
    ) -> Result<FinalResponse> {
        let deadline = self.now() + super::super::part::micros(self.options.stall_timeout);
        let mut wait = LOAD_RECONNECT_BACKOFF;
        for attempt in 0.. {
            let request = build_request(self.url(urls, first, attempt));
            if let Ok(response) = request.send().await {
                let status = response.status().as_u16();
                let body = response.text().await;
                match body {
                    Ok(body) if !matches!(status, 429 | 500 | 502..=504) => {
                        return Ok(FinalResponse { status, body });
                    }
                    Ok(body) => {
                        self.counts.record_rejection("a request", &FinalResponse { status, body }.describe())
                    }
                    Err(_) => {}
                }
            }
            if self.now() > deadline {
                break;
            }
            self.sleep_with_jitter(wait).await;
            wait = (wait * 2).min(LOAD_RECONNECT_BACKOFF_MAX);
        }
        bail!("no response from {} within {:?}", urls.join(", "), self.options.stall_timeout)
    }
}

impl FinalResponse {
    /// The status and error for diagnostics. It omits the rest of the body, which may hold chat text.
    pub fn describe(&self) -> String {
        #[derive(Default, Deserialize)]
        #[serde(default)]
        struct Problem {
            code: String,
            detail: String,
        }
        let problem: Problem = serde_json::from_str(&self.body).unwrap_or_default();
        format!("{} {} {}", self.status, problem.code, problem.detail)
    }
}
