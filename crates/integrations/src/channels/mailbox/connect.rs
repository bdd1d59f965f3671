//! Opens an IMAP connection, encrypts it and signs in.

use std::fmt::Debug;
use std::io;
use std::sync::Arc;

use async_imap::error::Error;
use async_imap::{Authenticator, Client, Session};
use holdfast_channel_adapters::{ErrorClass, FailureReason};
use holdfast_config::center::messaging::Mailbox;
use reqwest::Url;
use rustls::pki_types::ServerName;
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::net::TcpStream;
use tokio_rustls::TlsConnector;

use crate::Shared;
use crate::channels::smpp::tls_config;
use crate::email::{Auth, channel};

pub(super) trait Transport: AsyncRead + AsyncWrite + Debug + Send + Sync + Unpin {}

impl<T: AsyncRead + AsyncWrite + Debug + Send + Sync + Unpin> Transport for T {}

pub(super) type Stream = Box<dyn Transport>;

/// The first response of a SASL mechanism. A further challenge is an error report, and gets an empty one.
struct Sasl(String);

impl Authenticator for Sasl {
    type Response = String;

    fn process(&mut self, _: &[u8]) -> String {
        std::mem::take(&mut self.0)
    }
}

pub(super) async fn sign_in(shared: &Shared, mailbox: &Mailbox) -> Result<Session<Stream>, FailureReason> {
    let login = channel::imap_login(mailbox).map_err(channel::classify_failure)?;
    let mut client = connect(&mailbox.imap).await?;
    let result = match login {
        Auth::None => return Err(login_rejected()),
        Auth::Password { user, password } if password.is_ascii() => client.login(user, password).await,
        Auth::Password { user, password } => {
            client.authenticate("PLAIN", Sasl(format!("\0{user}\0{password}"))).await
        }
        Auth::Bearer { user, grant } => loop {
            let token = shared.smtp_tokens.get(shared, &grant).await.map_err(channel::classify_failure)?;
            let response = Sasl(format!("user={user}\x01auth=Bearer {}\x01\x01", token.value));
            let result = client.authenticate("XOAUTH2", response).await;
            if result.is_err() {
                shared.smtp_tokens.clear(&grant);
            }
            match result {
                // It may have been revoked, and a new one may work.
                Err((Error::No(_), same)) if token.was_cached => client = same,
                result => break result,
            }
        },
    };
    result.map_err(|(error, _)| {
        if matches!(error, Error::No(_) | Error::Bad(_)) { login_rejected() } else { connection_lost(error) }
    })
}

async fn connect(url: &str) -> Result<Client<Stream>, FailureReason> {
    let url = Url::parse(url).map_err(|_| unavailable("the URL is invalid"))?;
    let host = url.host_str().unwrap_or_default().trim_matches(['[', ']']);
    let is_implicit = url.scheme() == "imaps";
    let port = url.port().unwrap_or(if is_implicit { 993 } else { 143 });
    let socket = TcpStream::connect((host, port)).await.map_err(unavailable)?;
    socket.set_nodelay(true).map_err(unavailable)?;
    let mut stream: Stream = Box::new(socket);
    if is_implicit {
        stream = encrypt(host, stream).await.map_err(unavailable)?;
    }
    let mut client = Client::new(stream);
    client.read_response().await.map_err(connection_lost)?;
    if is_implicit || url.query() == Some("tls=none") {
        return Ok(client);
    }
    let upgrade = client.run_command_and_check_ok("STARTTLS", None).await;
    upgrade.map_err(|_| unavailable("it does not offer STARTTLS, which is required"))?;
    Ok(Client::new(encrypt(host, client.into_inner()).await.map_err(unavailable)?))
}

async fn encrypt(host: &str, stream: Stream) -> io::Result<Stream> {
    let name = ServerName::try_from(host.to_owned()).map_err(io::Error::other)?;
    let encrypted = TlsConnector::from(Arc::new(tls_config())).connect(name, stream).await?;
    Ok(Box::new(encrypted))
}

pub(super) fn unavailable(cause: impl std::fmt::Display) -> FailureReason {
    FailureReason::new(ErrorClass::Transient, format!("The IMAP server is unavailable: {cause}."))
        .with_fix("Check `imap`, the firewall and the server's certificate.")
}

/// The library's errors quote what the server sent, which may be an email.
pub(super) fn connection_lost<E>(_: E) -> FailureReason {
    unavailable("the connection ended, or a response was invalid")
}

pub(super) fn login_rejected() -> FailureReason {
    FailureReason::new(ErrorClass::AuthExpired, "The IMAP server rejected the login.").with_fix(
        "Check the user name and the credentials, and that the account may use IMAP for this mailbox.",
    )
}
