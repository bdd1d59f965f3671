//! A mock SMTP server that records commands and messages.

use std::path::PathBuf;
use std::sync::Arc;

use parking_lot::Mutex;
use tokio::io::{AsyncBufReadExt as _, AsyncRead, AsyncWrite, AsyncWriteExt as _, BufReader};
use tokio::net::{TcpListener, TcpStream};
use tokio_rustls::TlsAcceptor;

use crate::support::wait::until;

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Behavior {
    /// Offers STARTTLS, and AUTH both before and after it.
    StartTls,
    /// Offers AUTH but no encryption.
    PlainOnly,
    /// Like `StartTls`, but rejects all credentials.
    RejectsLogin,
    /// Accepts connections and never replies.
    Silent,
}

#[derive(Default)]
pub struct Recording {
    /// Each command, prefixed with `tls ` or `plain `.
    pub commands: Vec<String>,
    pub messages: Vec<String>,
    /// The replies to the next `RCPT` commands, the last one first.
    pub recipient_replies: Vec<&'static str>,
    pub accepted_count: usize,
    pub closed_count: usize,
}

pub struct SmtpServer {
    pub port: u16,
    pub recording: Arc<Mutex<Recording>>,
    directory: tempfile::TempDir,
}

impl SmtpServer {
    pub async fn start(behavior: Behavior) -> Self {
        let _ = rustls::crypto::aws_lc_rs::default_provider().install_default();
        let identity = rcgen::generate_simple_self_signed(["127.0.0.1".to_owned()]).expect("a certificate");
        let key = rustls::pki_types::PrivatePkcs8KeyDer::from(identity.signing_key.serialize_der());
        let config =
            rustls::ServerConfig::builder_with_provider(rustls::crypto::aws_lc_rs::default_provider().into())
                .with_safe_default_protocol_versions()
                .expect("TLS versions")
                .with_no_client_auth()
                .with_single_cert(vec![identity.cert.der().clone()], key.into())
                .expect("a TLS configuration");
        let acceptor = TlsAcceptor::from(Arc::new(config));
        let listener = TcpListener::bind("127.0.0.1:0").await.expect("a port");
        let port = listener.local_addr().expect("an address").port();
        let server =
            Self { port, recording: Arc::default(), directory: tempfile::tempdir().expect("a directory") };
        std::fs::write(server.certificate(), identity.cert.pem()).expect("written");
        let recording = server.recording.clone();
        tokio::spawn(async move {
            while let Ok((stream, _)) = listener.accept().await {
                tokio::spawn(serve(stream, behavior, acceptor.clone(), recording.clone()));
            }
        });
        server
    }

    pub fn certificate(&self) -> PathBuf {
        self.directory.path().join("certificate.pem")
    }

    pub fn commands(&self) -> String {
        self.recording.lock().commands.join("\n")
    }

    pub async fn first_message(&self) -> String {
        until("an email", || std::future::ready(self.recording.lock().messages.first().cloned())).await
    }
}

async fn serve(
    mut stream: TcpStream,
    behavior: Behavior,
    acceptor: TlsAcceptor,
    recording: Arc<Mutex<Recording>>,
) {
    recording.lock().accepted_count += 1;
    if behavior != Behavior::Silent {
        let _ = stream.write_all(b"220 mock\r\n").await;
    }
    if serve_connection(&mut stream, "plain", behavior, &recording).await.is_some()
        && let Ok(mut stream) = acceptor.accept(stream).await
    {
        serve_connection(&mut stream, "tls", behavior, &recording).await;
    }
    recording.lock().closed_count += 1;
}

/// Returns `Some` at STARTTLS and `None` when the connection ends.
async fn serve_connection(
    stream: impl AsyncRead + AsyncWrite + Unpin,
    layer: &str,
    behavior: Behavior,
    recording: &Mutex<Recording>,
) -> Option<()> {
    let mut lines = BufReader::new(stream).lines();
    loop {
        let command = lines.next_line().await.ok()??;
        recording.lock().commands.push(format!("{layer} {command}"));
        let reply = match command.split(' ').next()? {
            "EHLO" if behavior == Behavior::PlainOnly => "250-mock\r\n250 AUTH PLAIN",
            "EHLO" => "250-mock\r\n250-STARTTLS\r\n250 AUTH PLAIN XOAUTH2",
            "STARTTLS" => "220 go ahead",
            "AUTH" if behavior == Behavior::RejectsLogin => "535 5.7.8 no login for cleo@example.com",
            "AUTH" => "235 welcome",
            "RCPT" => recording.lock().recipient_replies.pop().unwrap_or("250 ok"),
            "DATA" => {
                lines.get_mut().write_all(b"354 go ahead\r\n").await.ok()?;
                let mut message = String::new();
                while let Some(line) = lines.next_line().await.ok()?.filter(|line| line != ".") {
                    message = message + &line + "\n";
                }
                recording.lock().messages.push(message);
                "250 queued"
            }
            _ => "250 ok",
        };
        lines.get_mut().write_all(format!("{reply}\r\n").as_bytes()).await.ok()?;
        lines.get_mut().flush().await.ok()?;
        if command == "STARTTLS" {
            return Some(());
        }
    }
}
