//! Sends transcripts, resume emails and the replies of email channels.

pub(super) mod channel;
mod message;
pub(super) mod oauth;
pub(super) mod resume;
mod server;
mod smtp;
mod staff;
pub(super) mod template;

use std::collections::BTreeMap;
use std::time::Duration;

use holdfast_config::center::integrations::Mail;
use holdfast_domain::session::outbound::TranscriptEmail;
use holdfast_shard_api::outbound::OutboundResult;
use lettre::message::{Mailbox, Message};
use lettre::transport::smtp::authentication::{Credentials, Mechanism};

pub(super) use self::server::Auth;
use self::server::Server;
pub use self::server::punycode_address;
use self::smtp::Login;
pub(super) use self::smtp::{AttemptProgress, STAGE_AUTH, is_bad_address_code};
use crate::{Failure, RequestContext, Shared};

const SMTP_EXCHANGE_TIMEOUT: Duration = Duration::from_secs(120);

pub(super) async fn send(
    context: &RequestContext<'_>,
    email: &TranscriptEmail,
) -> Result<OutboundResult, Failure> {
    let from = sender(&email.smtp)?;
    let server = Server::new(&email.smtp, &from.email)?;
    let message = message::build(&context.request.id, from, email)?;
    context.retry(SMTP_EXCHANGE_TIMEOUT, || attempt(context.shared, &server, Some(&message))).await?;
    Ok(OutboundResult::Done(BTreeMap::new()))
}

/// Connects and signs in, and sends nothing.
pub(super) async fn check(shared: &Shared, mail: &Mail) -> Result<(), Failure> {
    attempt(shared, &Server::new(mail, &sender(mail)?.email)?, None).await
}

fn sender(mail: &Mail) -> Result<Mailbox, Failure> {
    mail.from.parse().map_err(|_| Failure::invalid_request("`from` is not a valid email address"))
}

async fn attempt(shared: &Shared, server: &Server, message: Option<&Message>) -> Result<(), Failure> {
    exchange(shared, server, message, &mut AttemptProgress::default()).await
}

async fn exchange(
    shared: &Shared,
    server: &Server,
    message: Option<&Message>,
    progress: &mut AttemptProgress,
) -> Result<(), Failure> {
    let login = |mechanisms: &'static [Mechanism], user: &str, secret: &str| {
        Some(Login { mechanisms, credentials: Credentials::new(user.to_owned(), secret.to_owned()) })
    };
    match &server.auth {
        Auth::None => smtp::deliver(shared, server, None, message, progress).await,
        Auth::Password { user, password } => {
            smtp::deliver(
                shared,
                server,
                login(&[Mechanism::Plain, Mechanism::Login], user, password),
                message,
                progress,
            )
            .await
        }
        Auth::Bearer { user, grant } => {
            let token = shared.smtp_tokens.get(shared, grant).await?;
            let login = login(&[Mechanism::Xoauth2], user, &token.value);
            let outcome = smtp::deliver(shared, server, login, message, progress).await;
            if let Err(failure @ Failure::Smtp { stage: smtp::STAGE_AUTH, .. }) = &outcome {
                shared.smtp_tokens.clear(grant);
                if token.was_cached {
                    // It may have been revoked, and a new one may work.
                    return Err(Failure::Unavailable(failure.to_string()));
                }
            }
            outcome
        }
    }
}
