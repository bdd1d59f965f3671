//! A story is a sequence of requests with the responses that a release gave. The current response may contain
//! more than the recorded response, but must not lack or change any recorded value.

mod compare;
mod differences;

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::process::Command;

use holdfast::addresses::Addresses;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

use self::compare::{check_compatible, json_type};
use super::{mail, receiver};
use crate::support::http::{HttpResponse, http_request};
use crate::support::node::{self, API_KEY, NodePlan};
use crate::support::wait::{WAIT_TIMEOUT, until_within};

/// The file that maps secret names to their values. A stored configuration refers to URLs by secret name, so
/// that the configuration contains no port number.
pub const SECRETS_FILE: &str = "secrets.json";
/// The story that runs after the store has been archived. If a release has this file, the test node for that
/// release runs with a decision log.
pub const DECISIONS_STORY: &str = "decided.jsonl";
const LOG_VARIABLE: &str = "HOLDFAST_DECISION_LOG__URL";

pub type SavedValues = BTreeMap<String, Value>;

/// The folders of all releases, oldest first.
pub fn releases() -> Vec<PathBuf> {
    let here = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/released");
    let entries = std::fs::read_dir(here).expect("a folder").map(|entry| entry.expect("an entry").path());
    let mut releases: Vec<PathBuf> = entries.filter(|path| path.is_dir()).collect();
    releases.sort();
    assert!(!releases.is_empty());
    releases
}

pub fn read(folder: &Path, file: &str) -> String {
    std::fs::read_to_string(folder.join(file)).unwrap_or_else(|error| panic!("{file}: {error}"))
}

/// The initial saved values of every story: only the API key.
pub fn initial_values() -> SavedValues {
    SavedValues::from([("key".to_owned(), API_KEY.into())])
}

/// Returns [`initial_values`], plus the values that were saved with a release's archived store.
pub fn saved_values(folder: &Path) -> SavedValues {
    let kept: SavedValues = serde_json::from_str(&read(folder, "names.json")).expect("names");
    kept.into_iter().chain(initial_values()).collect()
}

/// Writes to `file` only the ids (strings of 36 characters) and the values whose name begins with `saved_`.
/// Other values, such as tokens, may expire before a later test reads the file.
pub fn save_values(file: &Path, mut saved: SavedValues) {
    saved.retain(|name, value| {
        name.starts_with("saved_") || value.as_str().is_some_and(|text| text.len() == 36)
    });
    std::fs::write(file, serde_json::to_string_pretty(&saved).expect("JSON")).expect("a file");
}

/// Archives a directory without the node's lock file and address file.
pub fn pack(archive: &Path, directory: &Path) {
    let mut tar = Command::new("tar");
    tar.args(["--exclude=./lock", "--exclude=./addresses.json", "-czf"]).arg(archive);
    assert!(tar.arg("-C").arg(directory).arg(".").status().expect("cannot run tar").success());
}

pub fn extract(archive: &Path, directory: &Path) {
    std::fs::create_dir_all(directory).expect("cannot create the directory");
    let mut tar = Command::new("tar");
    tar.arg("-xzf").arg(archive).arg("-C").arg(directory);
    assert!(tar.status().expect("cannot run tar").success());
}

pub fn decision_log_path(data: &Path) -> PathBuf {
    data.with_file_name("decisions")
}

/// Runs `holdfast store restore` for a stopped node.
pub async fn restore(data: &Path, variables: &[(&str, String)]) {
    let mut command = store_command(data, &["restore"], variables);
    command.env(LOG_VARIABLE, decision_log_path(data));
    let output = node::run(command).await;
    assert!(output.status.success(), "{output:?}");
}

/// A subcommand of `holdfast store`, with the directories of the node that has this data directory.
pub fn store_command(data: &Path, arguments: &[&str], variables: &[(&str, String)]) -> Command {
    let mut command = node::holdfast();
    command.arg("store").args(arguments).current_dir(data.parent().expect("a parent"));
    command.env("HOLDFAST_STORE__DIRECTORY", data).envs(variables.iter().cloned());
    if decision_log_path(data).exists() {
        command.env(LOG_VARIABLE, decision_log_path(data));
    }
    command
}

pub fn storage_level(folder: &Path) -> u32 {
    let name = folder.file_name().and_then(|name| name.to_str()).expect("a name");
    name.split('-').nth(1).map_or(1, |level| level.parse().expect("format-LEVEL"))
}

/// The plan for a node with a release's configuration, secrets and decision log.
pub fn plan(folder: &Path) -> NodePlan {
    let plan = plan_with_receiver(folder, receiver::routes());
    if !folder.join(DECISIONS_STORY).exists() {
        return plan;
    }
    let log = decision_log_path(&plan.data_dir());
    plan.env(LOG_VARIABLE, log.to_str().expect("UTF-8"))
}

/// Like [`plan`], except that the node has the default decision log and sends its deliveries to `routes`.
pub fn plan_with_receiver(folder: &Path, routes: axum::Router) -> NodePlan {
    let plan = NodePlan::new();
    // Exactly the file that its stores began with.
    std::fs::write(plan.data_dir().with_file_name("center.toml"), read(folder, "center.toml"))
        .expect("a file");
    if !folder.join(SECRETS_FILE).exists() {
        return plan;
    }
    let secrets: BTreeMap<String, String> =
        serde_json::from_str(&read(folder, SECRETS_FILE)).expect("secrets");
    let directory = plan.data_dir().with_file_name("secrets");
    let receiver = start_receiver(routes);
    std::fs::create_dir(&directory).expect("a directory");
    for (name, value) in secrets {
        std::fs::write(directory.join(name), value.replace("{receiver}", &receiver)).expect("a file");
    }
    plan.env("HOLDFAST_SECRETS__DIRECTORY", directory.to_str().expect("UTF-8"))
}

/// Starts an HTTP server with these routes, and returns its URL.
#[expect(clippy::disallowed_methods, reason = "the server ends with the test's runtime")]
pub fn start_receiver(routes: axum::Router) -> String {
    let listener = std::net::TcpListener::bind("127.0.0.1:0").expect("a port");
    let url = format!("http://{}/", listener.local_addr().expect("an address"));
    listener.set_nonblocking(true).expect("a non-blocking socket");
    let listener = tokio::net::TcpListener::from_std(listener).expect("a runtime");
    tokio::spawn(async move { axum::serve(listener, routes).await });
    url
}

/// One request and its recorded response.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Exchange {
    /// The target: the `public`, `staff` or `ops` listener, or the mock `mail` servers.
    pub to: String,
    /// The method and path. `{name}` is replaced with a saved value.
    pub ask: String,
    /// The name of the saved bearer token.
    #[serde(rename = "as", skip_serializing_if = "String::is_empty")]
    pub who: String,
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub headers: BTreeMap<String, String>,
    #[serde(skip_serializing_if = "Value::is_null")]
    pub body: Value,
    /// The name of a file to send as the body. The file is in the release's directory.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub file: String,
    /// The request is repeated until the response contains this string, either as a JSON path or as text.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub until: String,
    /// The values to save from the response: a name and a JSON path for each value.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub keep: BTreeMap<String, String>,
    /// The response fields to record; an empty list means all fields. Set this list if the other fields vary
    /// between runs.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub only: Vec<String>,
    /// The date from which the request is skipped, because the request uses a conversation that expires.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub before: String,
    pub status: u16,
    /// The expected JSON, in which `~string`, `~number` and so on match any value of that type. For a text
    /// response, this is the expected beginning of the text.
    #[serde(skip_serializing_if = "Value::is_null")]
    pub answer: Value,
}

impl Exchange {
    /// Whether the response may be stale at first, so that the request must be repeated until the response
    /// matches the recording. Records, record lists and the state `stopped` are updated asynchronously after
    /// a conversation ends. Workbins and histories show each conversation's stored summary (its head). A
    /// shard's new owner starts to serve requests before updating those summaries.
    fn may_lag(&self) -> bool {
        let has_heads = self.ask.starts_with("GET /v1/workbins/") || self.ask.ends_with("/history");
        let is_list = (self.ask.starts_with("GET /v1/records?") && self.answer["records"].is_array())
            || (has_heads && self.answer["entries"].is_array());
        let is_archived = self.ask.starts_with("GET /v1/records/") && self.answer["state"] == "closed";
        is_list || is_archived || (self.ask.starts_with("GET ") && self.answer["state"] == "stopped")
    }

    /// If this request's recorded response is `session_stopped`, returns a GET request to repeat until the
    /// session has stopped. A session first closes, and stops only after the agent's journal confirms that
    /// the agent is no longer reserved for the session. Before that confirmation, this request would get the
    /// response for a closed session instead.
    fn precondition(&self) -> Option<Self> {
        let (session, _) = self.ask.strip_prefix("POST ")?.rsplit_once('/')?;
        (self.answer["code"] == "session_stopped").then(|| Self {
            to: self.to.clone(),
            who: self.who.clone(),
            ask: format!("GET {session}/transcript"),
            answer: serde_json::json!({"state": "stopped"}),
            ..Self::default()
        })
    }
}

#[derive(Clone, Debug)]
pub struct Story {
    folder: PathBuf,
    pub exchanges: Vec<Exchange>,
}

/// Each request that was not skipped, with the status and body of its response.
pub struct Responses(Vec<(Exchange, u16, Value)>, PathBuf);

impl Story {
    /// Reads a story from a release's directory, with the [`differences`] of this build.
    pub fn read(folder: &Path, file: &str) -> Self {
        let text = read(folder, file);
        let lines = text
            .lines()
            .map(|line| serde_json::from_str(line).unwrap_or_else(|e| panic!("{file}: {e}: {line}")));
        Self { folder: folder.to_owned(), exchanges: differences::apply(folder, file, lines.collect()) }
    }

    /// Clears the recorded responses, so that the story can be recorded for a new release. Otherwise, a
    /// request that is repeated until its response matches (see [`Exchange::may_lag`]) would time out, because
    /// the old recording has timestamps from the previous release's store.
    pub fn without_responses(mut self) -> Self {
        self.exchanges.iter_mut().for_each(|line| line.answer = Value::Null);
        self
    }

    /// Sends the requests in order.
    pub async fn run(&self, node: &Addresses, saved: &mut SavedValues) -> Responses {
        let today = node_time(node).await.to_string();
        if !saved.contains_key("mail") && self.exchanges.iter().any(|line| line.to == "mail") {
            mail::start(saved);
        }
        let mut responses: Vec<(Exchange, u16, Value)> = Vec::new();
        for line in &self.exchanges {
            if !line.before.is_empty() && today >= line.before {
                eprintln!("\n!!! LEFT OUT: the request {} expired on {}\n", line.ask, line.before);
                continue;
            }
            if let Some(read) = line.precondition() {
                self.run_exchange(&read, node, saved).await;
            }
            if let Some((previous, 200, signed_in)) = responses.last()
                && (previous.ask.as_str(), line.ask.as_str()) == ("POST /v1/sign-in", "POST /v1/sessions")
                && let Some(session) = saved.get("s").and_then(Value::as_str)
            {
                wait_until_staffed(node, signed_in["token"].as_str().expect("a token"), session).await;
            }
            let (status, answer) = self.run_exchange(line, node, saved).await;
            responses.push((line.clone(), status, answer));
        }
        Responses(responses, self.folder.clone())
    }

    async fn run_exchange(&self, line: &Exchange, node: &Addresses, saved: &mut SavedValues) -> (u16, Value) {
        if line.body["code"] == "{app_code}" {
            let code = totp_code(&saved["saved_app_secret"], node_time(node).await);
            saved.insert("app_code".into(), code.into());
        }
        let attempt = || async {
            let answer = self.request(line, node, saved).await;
            let json: Value =
                serde_json::from_str(&answer.text).unwrap_or_else(|_| answer.text.clone().into());
            let is_there = !matches!(value_at(&json, &line.until), None | Some(Value::Null))
                || answer.text.contains(&line.until);
            let has_caught_up = !line.may_lag() || check_compatible(&line.answer, &json).is_ok();
            (is_there && has_caught_up).then_some((answer.status, json))
        };
        // Use a long timeout. When a release is being recorded, a request may have to wait up to a minute for
        // conversations to become dormant.
        let (status, answer) = until_within(WAIT_TIMEOUT * 4, &line.ask, attempt).await;
        for (name, path) in &line.keep {
            let kept =
                value_at(&answer, path).unwrap_or_else(|| panic!("{}: no {path} in {answer}", line.ask));
            saved.insert(name.clone(), kept.clone());
        }
        (status, answer)
    }

    async fn request(&self, line: &Exchange, node: &Addresses, saved: &SavedValues) -> HttpResponse {
        let (method, path) = line.ask.split_once(' ').expect("a method and a path");
        let base_url = match line.to.as_str() {
            "public" => node.public.as_str(),
            "staff" => node.staff.as_str(),
            "mail" => saved["mail"].as_str().expect("a URL"),
            _ => node.ops.as_str(),
        };
        let mut request = http_request(method, &format!("{base_url}{}", fill(path, saved)));
        if let Some(token) = saved.get(&line.who) {
            request = request.bearer(token.as_str().expect("a token"));
        }
        for (name, value) in &line.headers {
            request = request.header(name, &fill(value, saved));
        }
        if !line.file.is_empty() {
            request = request.text(read(&self.folder, &line.file));
        } else if !line.body.is_null() {
            let body = fill(&line.body.to_string(), saved);
            request = request.json(&serde_json::from_str(&body).expect("JSON"));
        }
        request.send().await
    }
}

impl Responses {
    /// Asserts that each request either succeeded or failed with the status in its `Exchange`.
    pub fn expect_accepted(&self) {
        for (line, status, answer) in &self.0 {
            assert!(*status < 400 || *status == line.status, "{}: {status}: {answer}", line.ask);
        }
    }

    pub fn assert_as_recorded(&self) {
        let mut mismatches = Vec::new();
        for (line, status, answer) in &self.0 {
            if *status != line.status {
                mismatches.push(format!("{}: {status} instead of {}: {answer}", line.ask, line.status));
            } else if let Err(other) = check_compatible(&line.answer, answer) {
                mismatches.push(format!("{}: {other}", line.ask));
            }
        }
        assert!(
            mismatches.is_empty(),
            "responses differ from those in {:?}:\n{}",
            self.1,
            mismatches.join("\n")
        );
    }

    /// Returns each request with the parts of its response that are the same in `self` and `other`.
    /// Concurrent events get their seqs in any order, so a seq is normally recorded as `~number`.
    /// `is_archived_store` means that the story ran on an archived store. In that case, responses keep their
    /// exact seqs, except for responses to POST requests.
    pub fn common_parts(&self, other: &Self, is_archived_store: bool) -> Vec<Exchange> {
        let alike = self.0.iter().zip(&other.0).map(|((line, status, one), (_, _, two))| {
            let mut answer = common_value(&stable_part(line, *status, one), &stable_part(line, *status, two));
            if !is_archived_store || line.ask.starts_with("POST") {
                mask_varying_fields(&mut answer);
            }
            Exchange { status: *status, answer, ..line.clone() }
        });
        alike.collect()
    }
}

/// Waits until the queues are marked as staffed. The node marks the queues just after responding to a
/// sign-in. A customer who arrives sooner is told that no agent is signed in. The flow that sends this notice
/// joins as a party, so later parties would get party numbers that differ from the recording.
///
/// No route exposes the staffed flag, so this function sends read requests that are handled after the
/// sign-in. It queries the agent's journal, and then the matchmaker, which matches agents with customers. The
/// matchmaker publishes the flag at the end of each batch of requests. It is queried twice, because the first
/// query may be in the same batch as the sign-in, and so be answered before the flag is published. `session`
/// is any existing conversation.
async fn wait_until_staffed(node: &Addresses, token: &str, session: &str) {
    let routing = format!("/v1/sessions/{session}/routing");
    for (path, token) in [("/v1/agents/me", token), (&routing, API_KEY), (&routing, API_KEY)] {
        let answer = http_request("GET", &format!("{}{path}", node.staff)).bearer(token).send().await;
        assert_eq!(answer.status, 200, "{path}: {}", answer.text);
    }
}

/// The time on the node's clock. A test may have set that clock back.
async fn node_time(node: &Addresses) -> jiff::Timestamp {
    let headers = http_request("GET", &format!("{}/livez", node.ops)).response_headers().await;
    let date = jiff::fmt::rfc2822::parse(headers["date"].to_str().expect("ASCII"));
    date.expect("an HTTP date").timestamp()
}

fn totp_code(secret: &Value, now: jiff::Timestamp) -> String {
    let secret = totp_rs::Secret::try_from_base32(secret.as_str().expect("a secret")).expect("Base32");
    let app = totp_rs::Builder::new().with_secret(secret).build().expect("a valid secret");
    app.generate(now.as_second().unsigned_abs()).to_string()
}

fn value_at<'a>(value: &'a Value, path: &str) -> Option<&'a Value> {
    let step = |value: &'a Value, part: &str| match value {
        Value::Array(items) => items.get(part.parse::<usize>().ok()?),
        _ => value.get(part),
    };
    path.split('.').try_fold(value, step)
}

fn fill(text: &str, saved: &SavedValues) -> String {
    saved.iter().fold(text.to_owned(), |text, (name, value)| {
        let value = value.as_str().map_or_else(|| value.to_string(), ToOwned::to_owned);
        text.replace(&format!("{{{name}}}"), &value)
    })
}

/// The part of a response that clients may rely on. For an error, that part is `code` and `field`, without
/// the message.
fn stable_part(line: &Exchange, status: u16, answer: &Value) -> Value {
    let only: Vec<&str> = match status {
        400.. => vec!["code", "field"],
        _ => line.only.iter().map(String::as_str).collect(),
    };
    match answer {
        Value::Object(fields) if !only.is_empty() => {
            let kept = fields.iter().filter(|(name, _)| only.contains(&name.as_str()));
            Value::Object(kept.map(|(name, value)| (name.clone(), value.clone())).collect())
        }
        Value::String(text) if only.is_empty() => text.lines().next().unwrap_or_default().into(),
        other => other.clone(),
    }
}

fn common_value(one: &Value, two: &Value) -> Value {
    match (one, two) {
        (Value::Object(one), Value::Object(two)) => {
            let both = one
                .iter()
                .filter_map(|(name, value)| Some((name.clone(), common_value(value, two.get(name)?))));
            Value::Object(both.collect::<Map<_, _>>())
        }
        (Value::Array(one), Value::Array(two)) => {
            one.iter().zip(two).map(|(one, two)| common_value(one, two)).collect()
        }
        _ if one == two => one.clone(),
        _ => format!("~{}", json_type(one)).into(),
    }
}

fn mask_varying_fields(answer: &mut Value) {
    match answer {
        Value::Object(fields) => fields.iter_mut().for_each(|(name, value)| match name.as_str() {
            "seq" | "next" | "idle_s" if value.is_number() => *value = "~number".into(),
            // These strings are derived from values such as `seq`, so they also vary between runs.
            "contact_stamp" | "reservation" if value.is_string() => *value = "~string".into(),
            _ => mask_varying_fields(value),
        }),
        Value::Array(items) => items.iter_mut().for_each(mask_varying_fields),
        _ => {}
    }
}
