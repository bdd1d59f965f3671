//! Unfinished work that must continue after `holdfast store copy`, on the embedded store and on Cassandra.

use std::fs;
use std::future::ready;
use std::path::Path;
use std::process::{Command, Stdio};

use serde_json::{Value, json};
use tokio::io::{AsyncBufReadExt as _, BufReader};

use super::smtp_server::SmtpServer;
use super::story::{get, post, text};
use super::support::customer::texts;
use super::support::http::http_request;
use super::support::node::{API_KEY, NodePlan, center, holdfast, run};
use super::support::wait::until;
use super::support::{Agent, Customer, Node};

/// Every file contains it.
pub const FILE_PHRASE: &str = "a confidential line. ";
pub const ENCRYPTION_SETTINGS: &str = "encryption.key_file = 'store.key'\n";

/// A node with an inbox and resume emails.
pub fn plan(smtp: &SmtpServer) -> NodePlan {
    NodePlan::new().center(&format!(
        "{}[service.inbox]\nunit = 'demo'\nqueue = 'support'\nasync = true\ninbox = true\n\
         [service.later]\nunit = 'demo'\nqueue = 'support'\nasync = true\nresume_email = true\n\
         timers = {{ absent_after = '1s' }}\n[mail]\nsmtp = 'smtp://127.0.0.1:{}?tls=none'\n\
         from = 'chat@example.com'\n[messaging]\npublic_url = 'https://chat.example.com'\n",
        center(),
        smtp.port
    ))
}

/// Writes a node's `holdfast.toml`, with absolute paths so that another node's command can read it.
pub fn configure(home: &Path, settings: &str) {
    fs::write(home.join("store.key"), "BwcHBwcHBwcHBwcHBwcHBwcHBwcHBwcHBwcHBwcHBwc=").expect("written");
    let settings = settings.replace("store.key", &home.join("store.key").display().to_string());
    let text = format!(
        "store.directory = '{}/data'\ndecision_log.url = '{0}/decisions'\n{settings}",
        home.display()
    );
    fs::write(home.join("holdfast.toml"), text).expect("written");
}

pub async fn empty_target_node(settings: &str) -> Node {
    let mut node = NodePlan::new().without_center().start().await;
    node.kill();
    fs::remove_dir_all(node.data_dir()).expect("removed");
    configure(node.scratch_dir(), settings);
    node
}

fn command(from: &Node, to: &Node) -> Command {
    let mut command = holdfast();
    command.args(["store", "copy", "--from"]).arg(from.scratch_dir().join("holdfast.toml"));
    command.current_dir(to.scratch_dir());
    command
}

pub async fn expect_copy(from: &Node, to: &Node, code: i32, expected: &str) {
    let output = run(command(from, to)).await;
    let text = String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned();
    assert!(output.status.code() == Some(code) && text.contains(expected), "{}\n{text}", output.status);
}

/// Kills the copy when it reports `stage`, and checks that no node starts on its target.
pub async fn interrupt_copy(from: &Node, to: &mut Node, stage: &str) {
    let mut command = tokio::process::Command::from(command(from, to));
    let mut child = command.stderr(Stdio::piped()).kill_on_drop(true).spawn().expect("started");
    let mut lines = BufReader::new(child.stderr.take().expect("a pipe")).lines();
    let mut seen = String::new();
    while !seen.contains(stage) {
        seen += &lines.next_line().await.expect("a line").unwrap_or_else(|| panic!("it ended: {seen}"));
    }
    child.kill().await.expect("killed");
    to.spawn();
    assert!(!to.wait_for_exit().await.success() && to.log().contains("is unfinished"), "{}", to.log());
}

/// Spans several encrypted chunks, and two parts in the store.
fn attachment() -> String {
    FILE_PHRASE.repeat(60_000)
}

async fn download(node: &Node, customer: &Customer, seq: &Value) -> String {
    let link = customer.request("GET", &format!("/files/{seq}")).send().await.ok_json();
    http_request("GET", &format!("{}{}", node.public_url(), text(&link["url"]))).send().await.text
}

async fn wait_for_email(smtp: &SmtpServer, words: &str) -> String {
    let find = || {
        let all = smtp.recording.lock().messages.clone();
        let mut decoded = all.iter().map(|it| it.replace("=\n", "").replace("=3D", "="));
        ready(decoded.find(|it| it.contains(words)))
    };
    until(words, find).await
}

async fn wait_until_listed(agent: &Agent, list: &str, session: &str) {
    until(list, || async { agent.request("GET", list).send().await.text.contains(session).then_some(()) })
        .await;
}

/// An open, a snoozed and an unanswered conversation, and what their customers hold.
pub struct UnfinishedWork {
    round: &'static str,
    open: Customer,
    file_seq: Value,
    resume_token: String,
    snoozed: Customer,
    follow_up: String,
    ann_token: String,
}

impl UnfinishedWork {
    pub async fn begin(node: &Node, smtp: &SmtpServer, round: &'static str) -> Self {
        let start = async |service: &str, name: &str| {
            let contact = json!({"email": format!("{name}.{round}@example.com")});
            Customer::create_with(node, &json!({"service": service, "text": "Help", "contact": contact}))
                .await
        };
        let ann = Agent::sign_in(node, "ann").await;
        let open = start("later", "open").await;
        let answer = format!("Answer {round}");
        post(node, &format!("sessions/{}/messages", open.session), json!({"text": answer})).await.ok_json();

        let snoozed = start("inbox", "snoozed").await;
        post(node, &format!("sessions/{}/park", snoozed.session), json!({"workbin": "agent:ann"}))
            .await
            .ok_json();
        wait_until_listed(&ann, "/v1/inbox?view=parked", &snoozed.session).await;

        let unanswered = start("support", "unanswered").await;
        unanswered.request("POST", "/leave").json(&json!({})).send().await.ok_json();
        wait_until_listed(&ann, "/v1/follow-ups", &unanswered.session).await;

        fs::write(node.scratch_dir().join("terms.txt"), FILE_PHRASE).expect("written");
        let responses = "[response.terms]\ntext = 'Our terms'\nfile = 'terms.txt'\n";
        fs::write(node.scratch_dir().join("responses.toml"), responses).expect("written");
        assert!(node.run_cli(&["responses", "apply", "responses.toml"]).await.status.success());

        let email = wait_for_email(smtp, &answer).await;
        let link = email.lines().find_map(|line| Some(line.split_once("&resume=")?.1)).expect("a link");
        let link = link.split(['"', '>', ' ']).next().unwrap_or_default().to_owned();
        // A request would delay the email, because the customer then counts as present.
        let upload = open.request("POST", "/files?name=notes.txt").text(attachment());
        let file_seq = upload.send().await.ok_json()["seq"].take();
        Self {
            round,
            open,
            file_seq,
            resume_token: link,
            snoozed,
            follow_up: unanswered.session,
            ann_token: ann.token,
        }
    }

    /// Continues each conversation on the copy, with the tokens from before.
    pub async fn assert_continues(&self, node: &Node, smtp: &SmtpServer) {
        let [open, snoozed] = [&self.open, &self.snoozed]
            .map(|old| Customer::existing(node, &old.session, old.party, &old.token));
        let ann = Agent::with_token(node, &self.ann_token);
        open.send("after", "Still there?").await.ok_json();
        let answer = format!("Answer {}", self.round);
        let texts = texts(&open.events().await);
        assert!(texts.contains(&answer) && texts.contains(&"Still there?".into()), "{texts:?}");
        assert!(download(node, &open, &self.file_seq).await == attachment());
        let url = format!("{}/v1/sessions/{}/resume", node.public_url(), open.session);
        assert_eq!(
            http_request("POST", &url).json(&json!({"token": self.resume_token})).send().await.ok_json()["party"],
            open.party
        );
        let url =
            format!("{}/v1/sessions/{}/response-files?response=terms&id=t", node.staff_url(), open.session);
        let sent = http_request("POST", &url).bearer(API_KEY).send().await.ok_json();
        assert_eq!(download(node, &open, &sent["seq"]).await, FILE_PHRASE);

        wait_until_listed(&ann, "/v1/inbox?view=parked", &snoozed.session).await;
        snoozed.send("after", "Any news?").await.ok_json();
        let path = format!("sessions/{}", snoozed.session);
        until("the wake-up", || async {
            (get(node, &path).await.json()["queue"]["state"] == "waiting").then_some(())
        })
        .await;

        wait_until_listed(&ann, "/v1/follow-ups", &self.follow_up).await;
        let late = format!("Late reply {}", self.round);
        let reply = ann.request("POST", &format!("/v1/follow-ups/{}/reply", self.follow_up));
        reply.header("Idempotency-Key", self.round).json(&json!({"text": late})).send().await.ok_json();
        wait_for_email(smtp, &late).await;

        until("the search index", || async {
            get(node, "records?q=news").await.text.contains(&snoozed.session).then_some(())
        })
        .await;
        assert!(node.run_cli(&["store", "verify"]).await.status.success());
    }
}
