//! The servers to which the node sends: one for all HTTP requests, and the mail servers.

use std::collections::BTreeMap;
use std::sync::Arc;

use axum::http::Uri;
use mail_parser::MessageParser;
use parking_lot::Mutex;
use serde_json::{Value, json};
use tokio::io::{AsyncBufReadExt as _, AsyncWriteExt as _, BufReader};
use tokio::net::{TcpListener, TcpStream};

/// A request or an email from the node. An email has the path `/`.
#[derive(Clone)]
pub struct Outbound {
    pub path: String,
    /// An address or a device, if it has one.
    pub recipient: Option<String>,
    pub text: String,
    pub html: String,
}

pub const DELETED_FOLDER: &str = "deleted";

#[derive(Clone)]
pub struct Email {
    pub folder: String,
    pub text: String,
    /// The conversation that has it, or that it reports on.
    pub conversation: Option<usize>,
    arrived_at: String,
}

impl Email {
    pub fn new(folder: &str, text: &str) -> Self {
        let arrived_at = jiff::Timestamp::now().strftime("%d-%b-%Y %H:%M:%S +0000").to_string();
        Self { folder: folder.to_owned(), text: text.replace('\n', "\r\n"), conversation: None, arrived_at }
    }
}

#[derive(Default)]
pub struct State {
    pub sent: Vec<Outbound>,
    /// An email's UID is its position, from 1.
    pub mailbox: Vec<Email>,
}

pub struct Mocks {
    pub state: Arc<Mutex<State>>,
    /// The URLs `http`, `imap` and `smtp`.
    pub urls: BTreeMap<&'static str, String>,
}

#[expect(clippy::disallowed_methods, reason = "the servers end with the test's runtime")]
pub async fn start() -> Mocks {
    let mut mocks = Mocks { state: Arc::default(), urls: BTreeMap::new() };
    for scheme in ["http", "imap", "smtp"] {
        let listener = TcpListener::bind("127.0.0.1:0").await.expect("a port");
        let address = listener.local_addr().expect("an address");
        let state = mocks.state.clone();
        if scheme == "http" {
            let handler =
                move |uri: Uri, body: String| std::future::ready(respond_http(uri.path(), body, &state));
            tokio::spawn(axum::serve(listener, axum::Router::new().fallback(handler)).into_future());
            mocks.urls.insert(scheme, format!("http://{address}"));
            continue;
        }
        mocks.urls.insert(scheme, format!("{scheme}://{address}?tls=none"));
        tokio::spawn(async move {
            while let Ok((stream, _)) = listener.accept().await {
                tokio::spawn(serve_mail(scheme, stream, state.clone()));
            }
        });
    }
    mocks
}

fn respond_http(path: &str, text: String, state: &Mutex<State>) -> axum::Json<Value> {
    let body: Value = serde_json::from_str(&text).unwrap_or_default();
    let recipient = body["channel"]["to"]["id"].as_str().or(body["deviceId"].as_str()).map(str::to_owned);
    let completion = |content: &str| json!({"choices": [{"message": {"content": content}}]});
    let response = match path {
        // The model repeats its prompt, so the caller of assist also reads what it received.
        "/model/chat/completions" => completion(&text),
        "/llm/chat/completions" => completion("One moment."),
        // The result repeats the argument that is not bound.
        "/action" => json!({"refunded": {"order": body["arguments"]["order"]}}),
        _ => json!({}),
    };
    state.lock().sent.push(Outbound { path: path.to_owned(), recipient, text, html: String::new() });
    axum::Json(response)
}

async fn serve_mail(scheme: &str, stream: TcpStream, state: Arc<Mutex<State>>) -> Option<()> {
    if scheme == "imap" { serve_imap(stream, &state).await } else { serve_smtp(stream, &state).await }
}

async fn serve_smtp(stream: TcpStream, state: &Mutex<State>) -> Option<()> {
    let mut lines = BufReader::new(stream).lines();
    let mut recipients = Vec::new();
    let mut reply = "220 ready\r\n";
    loop {
        lines.get_mut().write_all(reply.as_bytes()).await.ok()?;
        reply = "250 ok\r\n";
        let command = lines.next_line().await.ok()??;
        recipients
            .extend(command.strip_prefix("RCPT TO:<").map(|rest| rest.trim_end_matches('>').to_owned()));
        if command == "DATA" {
            lines.get_mut().write_all(b"354 continue\r\n").await.ok()?;
            let mut email = String::new();
            // A node that is killed here has sent nothing.
            while let Some(line) = Some(lines.next_line().await.ok()??).filter(|line| line != ".") {
                email.extend([&line, "\r\n"]);
            }
            let (text, html) = decode(&email);
            let sent = |to| Outbound {
                path: "/".to_owned(),
                recipient: Some(to),
                text: text.clone(),
                html: html.clone(),
            };
            state.lock().sent.extend(recipients.drain(..).map(sent));
        }
    }
}

/// The source of an email, followed by its decoded subject and parts; and its HTML.
fn decode(source: &str) -> (String, String) {
    let email = MessageParser::default().parse(source).expect("an email");
    let parts = email.parts().filter(|part| !part.is_multipart());
    let parts: Vec<_> = parts.map(|part| String::from_utf8_lossy(&part.decoded()).into_owned()).collect();
    let text = format!("{source}\n{}\n{}", email.subject().unwrap_or_default(), parts.join("\n"));
    (text, email.body_html(0).unwrap_or_default().into_owned())
}

async fn serve_imap(stream: TcpStream, state: &Mutex<State>) -> Option<()> {
    let mut lines = BufReader::new(stream).lines();
    let mut folder = String::new();
    let mut reply = "* OK ready\r\n".to_owned();
    loop {
        lines.get_mut().write_all(reply.as_bytes()).await.ok()?;
        let line = lines.next_line().await.ok()??.replace('"', "");
        let words: Vec<&str> = line.split(' ').collect();
        reply = format!(
            "{}{} OK done\r\n",
            imap_responses(&words[1..], &mut folder, &mut state.lock()),
            words[0]
        );
    }
}

/// The untagged responses to a command.
fn imap_responses(command: &[&str], folder: &mut String, state: &mut State) -> String {
    let selected = folder.clone();
    let emails = (1..).zip(&mut state.mailbox).filter(|(_, email)| email.folder == selected);
    let is_in = |set: &str, uid: u32| set.split(',').any(|item| item.parse() == Ok(uid));
    match command {
        ["CAPABILITY"] => "* CAPABILITY IMAP4rev1 MOVE UIDPLUS\r\n".to_owned(),
        ["SELECT", name] => {
            (*name).clone_into(folder);
            "* OK [UIDVALIDITY 1] selected\r\n".to_owned()
        }
        ["UID", "SEARCH", criteria @ ..] => {
            let found = emails.filter(|(uid, _)| !matches!(criteria, [.., "UID", set] if !is_in(set, *uid)));
            format!("* SEARCH{}\r\n", found.map(|(uid, _)| format!(" {uid}")).collect::<String>())
        }
        ["UID", "MOVE" | "EXPUNGE", set, rest @ ..] => {
            let to = rest.first().copied().unwrap_or(DELETED_FOLDER);
            emails
                .filter(|(uid, _)| is_in(set, *uid))
                .for_each(|(_, email)| to.clone_into(&mut email.folder));
            String::new()
        }
        ["UID", "FETCH", set, what, ..] => {
            let range =
                what.strip_prefix("(BODY.PEEK[]<").and_then(|rest| rest.strip_suffix(">)")?.split_once('.'));
            let range: Option<(usize, usize)> =
                range.map(|(a, b)| (a.parse().expect("a start"), b.parse().expect("a length")));
            let fetched = |(uid, Email { text, arrived_at, .. }): (u32, &mut Email)| {
                // Without a range, it returns the header.
                let (start, length) =
                    range.unwrap_or_else(|| (0, text.find("\r\n\r\n").map_or(0, |at| at + 4)));
                let size = text.len();
                let part = &text[start..size.min(start + length)];
                format!(
                    "* {uid} FETCH (UID {uid} INTERNALDATE \"{arrived_at}\" RFC822.SIZE {size} BODY[]<{start}> {{{}}}\r\n{part})\r\n",
                    part.len()
                )
            };
            emails.filter(|(uid, _)| is_in(set, *uid)).map(fetched).collect()
        }
        _ => String::new(),
    }
}
