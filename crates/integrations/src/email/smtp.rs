//! One SMTP exchange on a connection of its own. The retry loop bounds its duration, and cancelling it closes
//! the connection.

use std::error::Error as _;
use std::time::Duration;

use lettre::transport::smtp::Error;
use lettre::transport::smtp::authentication::{Credentials, Mechanism};
use lettre::transport::smtp::client::{AsyncSmtpConnection, TlsParameters};
use lettre::transport::smtp::commands::{Data, Mail, Rcpt};
use lettre::transport::smtp::extension::{Extension, MailBodyParameter, MailParameter};
use lettre::{Address, Message};

use super::server::{Server, Tls};
use crate::{CONNECT_TIMEOUT, Failure, Shared};

pub(crate) const STAGE_AUTH: &str = "AUTH";
/// The stage from `MAIL FROM` to the end of the data.
const STAGE_MESSAGE: &str = "the message";
/// The stage of a further recipient. Errors are logged, so it has no address.
const STAGE_CC: &str = "a Cc recipient";
/// The stages of rejections that only an administrator can end.
pub(super) const STAGE_DENIED_SENDER: &str =
    "the message, because the account may not send from this address";
pub(super) const STAGE_RESTRICTED: &str = "the message, because the provider has restricted the account";
/// The stage of a rejection that applies to every email of the account.
pub(super) const STAGE_QUOTA: &str = "the message, because of a limit of the sending account";
/// How Exchange, Postfix, Amazon SES and others say that the login may not use `from`.
const DENIED_SENDER_PHRASES: [&str; 7] = [
    "sendasdenied",
    "not owned by",
    "address is not verified",
    "verified sender",
    "permissions to send as",
    "not allowed to send as",
    "sender address is not allowed",
];
/// Time for the reply to `QUIT`, which does not affect the result.
const QUIT_TIMEOUT: Duration = Duration::from_secs(1);

pub(super) struct Login {
    pub(super) mechanisms: &'static [Mechanism],
    pub(super) credentials: Credentials,
}

/// How far an attempt has got. It outlasts a timeout of the attempt.
#[derive(Default)]
pub(crate) struct AttemptProgress {
    /// Whether a Cc recipient is skipped after a temporary error too. The caller sets it.
    pub is_last_try_for_cc: bool,
    /// Whether the attempt ended with such an error.
    pub has_deferred_cc: bool,
    pub skipped_cc: Vec<String>,
    /// Whether an address needs SMTPUTF8, which the server lacks.
    pub lacks_utf8: bool,
    pub may_be_sent: bool,
}

/// Without a message, it only connects and signs in.
pub(super) async fn deliver(
    shared: &Shared,
    server: &Server,
    login: Option<Login>,
    message: Option<&Message>,
    progress: &mut AttemptProgress,
) -> Result<(), Failure> {
    let mut connection = connect(server).await?;
    let offers_tls = connection.can_starttls();
    match server.tls {
        Tls::StartTlsRequired if !offers_tls => {
            return Err(Failure::invalid_request(
                "the SMTP server does not offer STARTTLS, which is required",
            ));
        }
        Tls::StartTlsRequired | Tls::Opportunistic if offers_tls => {
            start_tls(&mut connection, server).await?
        }
        Tls::BestEffort if offers_tls && start_tls(&mut connection, server).await.is_err() => {
            connection = connect(server).await?;
        }
        Tls::Implicit | Tls::StartTlsRequired | Tls::Opportunistic | Tls::BestEffort | Tls::Off => {}
    }
    if let Some(Login { mechanisms, credentials }) = login {
        let mut result = connection.auth(mechanisms, &credentials).await;
        // Gmail rejects a token with a challenge, which the library does not answer.
        if connection.server_info().get_auth_mechanism(mechanisms) == Some(Mechanism::Xoauth2)
            && result.as_ref().is_err_and(Error::is_client)
        {
            result = connection.command("\r\n").await.and(result);
        }
        result.map_err(|error| to_failure(STAGE_AUTH, &error))?;
    }
    if let Some(message) = message {
        let content = message.formatted();
        begin_message(&mut connection, message, content.is_ascii(), progress).await?;
        progress.may_be_sent = true;
        connection.message(&content).await.map_err(|error| to_failure(STAGE_MESSAGE, &error))?;
    }
    shared.timeout(QUIT_TIMEOUT, connection.quit()).await;
    Ok(())
}

/// The commands before the content.
async fn begin_message(
    connection: &mut AsyncSmtpConnection,
    message: &Message,
    is_ascii: bool,
    progress: &mut AttemptProgress,
) -> Result<(), Failure> {
    let envelope = message.envelope();
    let mut parameters = Vec::new();
    let needs_utf8 =
        envelope.to().iter().chain(envelope.from()).any(|address| !address.to_string().is_ascii());
    for (is_needed, extension, parameter) in [
        (needs_utf8, Extension::SmtpUtfEight, MailParameter::SmtpUtfEight),
        (!is_ascii, Extension::EightBitMime, MailParameter::Body(MailBodyParameter::EightBitMime)),
    ] {
        if is_needed && !connection.server_info().supports_feature(extension) {
            progress.lacks_utf8 = extension == Extension::SmtpUtfEight;
            return Err(Failure::InvalidRequest(format!(
                "SMTP, {STAGE_MESSAGE}: the server does not support {extension}"
            )));
        }
        parameters.extend(is_needed.then_some(parameter));
    }
    let failed = |error: Error| to_failure(STAGE_MESSAGE, &error);
    if let Err(error) = connection.command(Mail::new(envelope.from().cloned(), parameters)).await {
        // So far the server knows only the sender. 530 asks for a login.
        return Err(match failed(error) {
            Failure::Smtp { status: status @ 550..=554, code, stage: STAGE_MESSAGE } => {
                Failure::Smtp { status, code, stage: STAGE_DENIED_SENDER }
            }
            other => other,
        });
    }
    for (index, recipient) in envelope.to().iter().enumerate() {
        match connection.command(Rcpt::new(recipient.clone(), Vec::new())).await {
            Ok(_) => {}
            Err(error) if index == 0 => return Err(failed(error)),
            Err(error) => progress.skip_cc(recipient, to_failure(STAGE_CC, &error))?,
        }
    }
    connection.command(Data).await.map(drop).map_err(failed)
}

impl AttemptProgress {
    /// Returns the failure unless the email goes to the others anyway. 421 closes the connection.
    fn skip_cc(&mut self, recipient: &Address, failure: Failure) -> Result<(), Failure> {
        if failure.status().is_none_or(|status| status == 421) {
            return Err(failure);
        }
        if failure.is_transient() && !self.is_last_try_for_cc {
            self.has_deferred_cc = true;
            return Err(failure);
        }
        self.skipped_cc.push(recipient.to_string());
        Ok(())
    }
}

async fn connect(server: &Server) -> Result<AsyncSmtpConnection, Failure> {
    let tls = (server.tls == Tls::Implicit).then(|| tls_parameters(server)).transpose()?;
    let address = (server.host.as_str(), server.port);
    AsyncSmtpConnection::connect_tokio1(address, Some(CONNECT_TIMEOUT), &server.ehlo_name, tls, None)
        .await
        .map_err(|error| to_failure("the connection", &error))
}

async fn start_tls(connection: &mut AsyncSmtpConnection, server: &Server) -> Result<(), Failure> {
    let parameters = tls_parameters(server)?;
    connection.starttls(parameters, &server.ehlo_name).await.map_err(|error| to_failure("STARTTLS", &error))
}

fn tls_parameters(server: &Server) -> Result<TlsParameters, Failure> {
    TlsParameters::new(server.host.clone()).map_err(|error| to_failure("TLS", &error))
}

/// Whether the recipient's address was rejected, and not the sender, the content or relaying (RFC 3463).
pub(super) fn is_bounce(failure: &Failure) -> bool {
    let Failure::Smtp { status, code, stage: STAGE_MESSAGE } = failure else { return false };
    match code.as_deref() {
        Some(code) => is_bad_address_code(code),
        None => matches!(status, 550 | 551 | 553),
    }
}

pub(crate) fn is_bad_address_code(code: &str) -> bool {
    matches!(code, "5.1.1" | "5.1.2" | "5.1.3" | "5.1.6" | "5.1.10" | "5.2.1")
}

/// Whether the sender has reached a limit, and not the recipient's mailbox or this email's size.
fn is_sender_quota(status: u16, code: Option<&str>, text: &str) -> bool {
    let has_any = |words: &[&str]| words.iter().any(|word| text.contains(word));
    match code {
        Some("5.4.5" | "5.1.90" | "5.7.232" | "5.7.233" | "5.7.705") => true,
        // Exchange Online: the daily limit, and a mailbox that is full of sent copies.
        Some("5.2.0" | "5.2.2") if status == 554 => {
            !has_any(&["recipient address", "invalid", "size", "corrupt", "spam", "virus"])
        }
        _ => {
            has_any(&["quota", "limit", "too many m", "too many e"])
                && has_any(&[
                    "sending",
                    "sender",
                    "daily",
                    "hour",
                    "per day",
                    "outbound",
                    "rate limit",
                    "ratelimit",
                ])
                && !has_any(&["size", "receiv"])
        }
    }
}

/// The stage of a rejection that applies to every email of the account. `text` is in lower case.
fn account_fault_stage(status: u16, code: Option<&str>, text: &str) -> Option<&'static str> {
    let has_any = |words: &[&str]| status >= 500 && words.iter().any(|word| text.contains(word));
    if matches!(code, Some("5.2.252" | "5.7.60")) || has_any(&DENIED_SENDER_PHRASES) {
        Some(STAGE_DENIED_SENDER)
    } else if matches!(code, Some("5.7.501" | "5.7.502" | "5.7.503" | "5.7.708" | "5.7.750"))
        || has_any(&["outboundspamexception", "bad outbound sender", "accountsuspend"])
    {
        Some(STAGE_RESTRICTED)
    } else {
        is_sender_quota(status, code, text).then_some(STAGE_QUOTA)
    }
}

/// A reply's text can quote the recipient, so only its codes are kept.
fn to_failure(stage: &'static str, error: &Error) -> Failure {
    let detail = error.source().map(ToString::to_string).unwrap_or_default();
    if let Some(status) = error.status() {
        let is_code = |word: &&str| {
            word.len() <= 9 && word.split('.').map(|part| part.parse::<u16>().is_ok()).eq([true; 3])
        };
        let code = detail.split_whitespace().next().filter(is_code).map(str::to_owned);
        // The server has accepted the account for the first recipient, so a Cc recipient's error is its own.
        let fault = account_fault_stage(status.into(), code.as_deref(), &detail.to_lowercase())
            .filter(|_| !matches!(stage, STAGE_AUTH | STAGE_CC));
        Failure::Smtp { status: status.into(), code, stage: fault.unwrap_or(stage) }
    } else if error.is_client() {
        Failure::InvalidRequest(format!("SMTP, {stage}: {detail}"))
    } else if error.is_response() {
        Failure::Unavailable(format!("SMTP, {stage}: the reply is incomplete or invalid"))
    } else {
        Failure::Unavailable(format!("SMTP, {stage}: {detail}"))
    }
}
