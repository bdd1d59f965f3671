//! Adds the tables that drills and the continuous canary need to the configuration. It uses the console's
//! edits, which name only what they change, never carry a stored secret, and fail after a concurrent change.

use std::fmt::Write as _;
use std::time::Duration;

use anyhow::{Context as _, Result, bail, ensure};
use holdfast_base::types::synthetic::{CANARY_NAME, DRILL_NAME};
use reqwest::{RequestBuilder, StatusCode};
use secrecy::{ExposeSecret as _, SecretString};
use serde_json::{Value, json};

use super::args::DrillArgs;
use crate::clock::Clock;

const ATTEMPTS_MAX: usize = 10;
const RETRY_AFTER: Duration = Duration::from_millis(300);
/// The node hashes passwords and estimates retention before it responds.
const RESPONSE_TIMEOUT: Duration = Duration::from_secs(30);

pub(super) struct ConfigTable {
    section: &'static str,
    name: String,
    /// Values by TOML key; for a flow, a list of such steps.
    keys: Value,
    /// It also replaces the password of an existing agent.
    password: Option<String>,
}

impl ConfigTable {
    pub(super) fn new(section: &'static str, name: &str, keys: Value) -> Self {
        Self { section, name: name.to_owned(), keys, password: None }
    }

    pub(super) fn with_password(self, password: &str) -> Self {
        Self { password: Some(password.to_owned()), ..self }
    }

    pub(super) fn toml(&self) -> String {
        let Self { section, name, keys, .. } = self;
        let (header, tables) = match keys {
            Value::Array(steps) => (format!("[[{section}.{name}]]"), steps.as_slice()),
            _ => (format!("[{section}.{name}]"), std::slice::from_ref(keys)),
        };
        let mut text = String::new();
        for table in tables {
            let _ = writeln!(text, "\n{header}");
            for (key, value) in table.as_object().into_iter().flatten() {
                let _ = writeln!(text, "{key} = {value}");
            }
        }
        text
    }

    fn to_edit(&self, exists: bool) -> Option<Value> {
        let mut edit = json!({"section": self.section, "name": self.name, "password": self.password});
        if exists {
            return self.password.is_some().then_some(edit);
        }
        edit["create"] = true.into();
        if self.keys.is_array() {
            edit["toml"] = self.toml().into();
        } else {
            edit["set"] = self.keys.clone();
        }
        Some(edit)
    }
}

/// The failures after which the configuration is read again.
#[derive(Debug, thiserror::Error)]
#[error("{0}")]
struct TemporaryFailure(String);

struct Editor {
    http: reqwest::Client,
    url: String,
    key: SecretString,
}

/// Adds those of `tables` that are missing, in one version.
pub(super) async fn add_missing_tables(args: &DrillArgs, tables: &[ConfigTable]) -> Result<()> {
    let editor = Editor {
        http: reqwest::Client::builder().timeout(RESPONSE_TIMEOUT).build()?,
        url: format!("{}/v1/admin/config", args.ops.trim_end_matches('/')),
        key: args.key()?,
    };
    let mut added = editor.add(tables).await;
    for _ in 1..ATTEMPTS_MAX {
        if !added.as_ref().is_err_and(anyhow::Error::is::<TemporaryFailure>) {
            break;
        }
        Clock::sleep(RETRY_AFTER).await;
        added = editor.add(tables).await;
    }
    added.context("cannot add the test conversations' configuration")
}

impl Editor {
    async fn add(&self, tables: &[ConfigTable]) -> Result<()> {
        let overview = self.send(self.http.get(&self.url)).await?;
        let version = overview.and_then(|overview| overview["version"].as_u64());
        let version = version.with_context(|| format!("{} has no configuration version", self.url))?;
        let mut edits = Vec::new();
        for table in tables {
            let ConfigTable { section, name, keys, .. } = table;
            let stored = self.send(self.http.get(format!("{}/{section}/{name}", self.url))).await?;
            ensure!(
                stored.as_ref().is_none_or(|stored| stored["values"]["unit"] == keys["unit"]),
                "{section}.{name} belongs to another unit; the names `{DRILL_NAME}` and `{CANARY_NAME}` are for tests"
            );
            edits.extend(table.to_edit(stored.is_some()));
        }
        if edits.is_empty() {
            return Ok(());
        }
        let request = self.http.post(format!("{}/changes", self.url)).header("if-match", version);
        let changed = self.send(request.json(&json!({"edits": edits, "note": "holdfast drill"}))).await?;
        changed.map(drop).context("the node cannot edit its configuration")
    }

    /// The response's body, or `None` for 404.
    async fn send(&self, request: RequestBuilder) -> Result<Option<Value>> {
        let response = request.bearer_auth(self.key.expose_secret()).send().await?;
        let status = response.status();
        let body: Value = serde_json::from_str(&response.text().await?).unwrap_or_default();
        let problem = format!("{status}: {}", body["detail"].as_str().unwrap_or_default());
        match status {
            StatusCode::OK => Ok(Some(body)),
            StatusCode::NOT_FOUND => Ok(None),
            StatusCode::PRECONDITION_FAILED
            | StatusCode::TOO_MANY_REQUESTS
            | StatusCode::SERVICE_UNAVAILABLE => Err(TemporaryFailure(problem).into()),
            _ if body["code"] == "config_read_only" => bail!(
                "admin.console is read-only; add the output of `holdfast drill --set-up --plan` for the \
                 continuous canary, or of `holdfast drill --canaries` for drills, to your own files"
            ),
            _ => bail!(problem),
        }
    }
}
