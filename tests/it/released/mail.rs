//! Minimal IMAP and SMTP servers for stories. `POST /inbox` delivers an email, which is a JSON string, and
//! `GET /sent` returns the `Message-ID` of the last email to each recipient, by the address's local part.
//! `GET /text` returns all sent emails. `POST /fault` takes `"downloads"`, which fails the download of
//! attachments, or `"search"`, after which an email is found only by its UID. `POST /hook` serves as a
//! webhook and as an OAuth token endpoint, and adds its body to the text. `GET /rating` returns the `token`
//! of the last rating link.

use std::collections::BTreeMap;
use std::future::ready;
use std::io::{self, BufRead as _, BufReader, Write as _};
use std::net::{SocketAddr, TcpListener, TcpStream};
use std::sync::Arc;

use axum::routing::{get, post};
use parking_lot::Mutex;

use super::story::{SavedValues, start_receiver};

const TOKEN_RESPONSE: &str = r#"{"access_token":"access","expires_in":3600,"refresh_token":"replaced"}"#;

#[derive(Default)]
struct Mail {
    /// By UID.
    inbox: BTreeMap<u32, String>,
    last_uid: u32,
    sent: BTreeMap<String, String>,
    text: String,
    fault: String,
}

/// Starts the servers, and adds their URLs as `imap`, `smtp` and `mail`.
pub fn start(saved: &mut SavedValues) {
    let mail = Arc::new(Mutex::new(Mail::default()));
    saved.insert("imap".into(), format!("imap://{}?tls=none", listen(mail.clone(), serve_imap)).into());
    saved.insert("smtp".into(), format!("smtp://{}?tls=none", listen(mail.clone(), serve_smtp)).into());
    let outbox = mail.clone();
    let texts = mail.clone();
    let faulty = mail.clone();
    let hooked = mail.clone();
    let rated = mail.clone();
    let rating = move || ready(serde_json::json!({"token": rating_token(&rated.lock().text)}).to_string());
    let text = move || ready(texts.lock().text.clone());
    let fault = move |body: String| {
        faulty.lock().fault = serde_json::from_str(&body).expect("a JSON string");
        ready(())
    };
    let hook = move |body: String| {
        hooked.lock().text.push_str(&body);
        ready(TOKEN_RESPONSE)
    };
    let sent = move || ready(serde_json::to_string(&outbox.lock().sent).expect("JSON"));
    let deliver = move |body: String| {
        let mut mail = mail.lock();
        mail.last_uid += 1;
        let uid = mail.last_uid;
        mail.inbox.insert(uid, serde_json::from_str(&body).expect("a JSON string"));
        ready(())
    };
    let routes = axum::Router::new().route("/inbox", post(deliver)).route("/sent", get(sent));
    let routes = routes.route("/text", get(text)).route("/fault", post(fault)).route("/rating", get(rating));
    let url = start_receiver(routes.route("/hook", post(hook)));
    saved.insert("mail".into(), url.trim_end_matches('/').into());
}

/// `emails` is in the quoted-printable encoding.
fn rating_token(emails: &str) -> Option<String> {
    let decoded = emails.replace("=\n", "").replace("=3D", "=");
    Some(decoded.rsplit_once("rate=")?.1.split_once('&')?.0.to_owned())
}

#[expect(clippy::disallowed_methods, reason = "the threads end with the test's process")]
fn listen(mail: Arc<Mutex<Mail>>, serve: fn(&TcpStream, &Mutex<Mail>) -> io::Result<()>) -> SocketAddr {
    let listener = TcpListener::bind("127.0.0.1:0").expect("a port");
    let address = listener.local_addr().expect("an address");
    std::thread::spawn(move || {
        for stream in listener.incoming().map_while(Result::ok) {
            let mail = mail.clone();
            std::thread::spawn(move || serve(&stream, &mail));
        }
    });
    address
}

fn serve_imap(mut stream: &TcpStream, mail: &Mutex<Mail>) -> io::Result<()> {
    stream.write_all(b"* OK ready\r\n")?;
    let mut is_inbox = true;
    for line in BufReader::new(stream).lines() {
        let line = line?;
        let words: Vec<&str> = line.split(' ').collect();
        if mail.lock().fault == "downloads" && fetch_range(&words).is_some_and(|(start, _)| start > 0) {
            break;
        }
        if let [_, "SELECT", folder] = words[..] {
            is_inbox = folder.trim_matches('"') == "INBOX";
        }
        // Every other folder is empty.
        let data = if is_inbox {
            imap_responses(&words[1..], &mut mail.lock())
        } else {
            imap_responses(&words[1..], &mut Mail::default())
        };
        stream.write_all(format!("{data}{} OK done\r\n", words[0]).as_bytes())?;
    }
    Ok(())
}

/// The start and length of a partial fetch.
fn fetch_range(command: &[&str]) -> Option<(usize, usize)> {
    let (start, length) =
        command.last()?.strip_prefix("(BODY.PEEK[]<")?.strip_suffix(">)")?.split_once('.')?;
    Some((start.parse().ok()?, length.parse().ok()?))
}

/// The untagged responses to a command.
fn imap_responses(command: &[&str], mail: &mut Mail) -> String {
    let inbox = &mut mail.inbox;
    let is_in = |set: &str, uid: u32| set.split(',').any(|item| item.parse::<u32>() == Ok(uid));
    match command {
        ["CAPABILITY"] => "* CAPABILITY IMAP4rev1 MOVE\r\n".to_owned(),
        ["SELECT", ..] => "* OK [UIDVALIDITY 1] selected\r\n".to_owned(),
        ["UID", "SEARCH", ..] if mail.fault == "search" => "* SEARCH\r\n".to_owned(),
        ["UID", "SEARCH", ..] => {
            let uids: Vec<String> = inbox.keys().map(|uid| format!(" {uid}")).collect();
            format!("* SEARCH{}\r\n", uids.concat())
        }
        ["UID", "FETCH", set, ..] => {
            let emails = inbox.iter().filter(|(uid, _)| is_in(set, **uid));
            emails.map(|(uid, email)| fetch_response(*uid, email, fetch_range(command))).collect()
        }
        ["UID", "MOVE", set, ..] => {
            inbox.retain(|uid, _| !is_in(set, *uid));
            String::new()
        }
        _ => String::new(),
    }
}

fn fetch_response(uid: u32, email: &str, range: Option<(usize, usize)>) -> String {
    let date = jiff::Timestamp::now().strftime("%d-%b-%Y %H:%M:%S +0000").to_string();
    let size = email.len();
    let attributes = format!("UID {uid} INTERNALDATE \"{date}\" RFC822.SIZE {size}");
    let (start, length) = range.unwrap_or((0, size));
    let part = &email[start..size.min(start + length)];
    format!("* {uid} FETCH ({attributes} BODY[]<{start}> {{{}}}\r\n{part})\r\n", part.len())
}

/// Rejects the recipient `unknown`.
fn serve_smtp(mut stream: &TcpStream, mail: &Mutex<Mail>) -> io::Result<()> {
    stream.write_all(b"220 ready\r\n")?;
    let mut lines = BufReader::new(stream).lines().map_while(Result::ok);
    let mut recipient = String::new();
    while let Some(line) = lines.next() {
        if let Some(address) = line.strip_prefix("RCPT TO:<") {
            recipient = address.chars().take_while(|c| *c != '@').collect();
        }
        let reply = match line.split(' ').next() {
            Some("RCPT") if recipient == "unknown" => "550 5.1.1 no such user\r\n",
            Some("DATA") => {
                stream.write_all(b"354 continue\r\n")?;
                let email: Vec<String> = lines.by_ref().take_while(|line| line != ".").collect();
                mail.lock().text.push_str(&email.join("\n"));
                let mut words = email.iter().flat_map(|line| line.split_whitespace());
                words.find(|word| word.eq_ignore_ascii_case("Message-ID:"));
                mail.lock().sent.insert(recipient.clone(), words.next().unwrap_or_default().to_owned());
                "250 queued\r\n"
            }
            Some("QUIT") => "221 bye\r\n",
            _ => "250 ok\r\n",
        };
        stream.write_all(reply.as_bytes())?;
    }
    Ok(())
}
