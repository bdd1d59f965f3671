//! The SMTP side of an email channel: its login, and one attempt to send a reply.

use holdfast_base::types::{Seq, SessionId, Time};
use holdfast_channel_adapters::{ErrorClass, FailureReason, OutgoingFile};
use holdfast_config::center::messaging::Mailbox;
use holdfast_config::center::{Center, Service};
use holdfast_domain::session::content::RichPart;
use holdfast_mail::{REMOVED_MESSAGE_ID, ReplyToken, ServiceHash, Thread};
use lettre::message::header::{ContentTransferEncoding, ContentType};
use lettre::message::{Attachment, Body, Message, MultiPart, SinglePart};

use super::server::{Auth, Server};
use super::{AttemptProgress, SMTP_EXCHANGE_TIMEOUT, STAGE_AUTH, exchange, message, sender, smtp, template};
use crate::{Failure, Shared};

/// A longer subject without spaces could exceed the length of a line.
const SUBJECT_CHARS_MAX: usize = 500;

#[derive(Clone, Default)]
pub(crate) struct ReplyEmail {
    pub to: String,
    pub token: String,
    pub parent: ParentEmail,
    /// All further recipients.
    pub cc: Vec<String>,
    /// Those of them who appear in no header.
    pub bcc: Vec<String>,
    pub body: template::Body,
    pub files: Vec<(OutgoingFile, Vec<u8>)>,
    pub by_agent: bool,
}

impl ReplyEmail {
    /// Adds the file at this position of a whole email: inside the HTML if that displays it, or else attached.
    pub(crate) fn add_file(&mut self, position: usize, file: OutgoingFile, content: Vec<u8>) -> Option<()> {
        let id = format!("file-{position}@holdfast");
        let source = format!("src=\"cid:{id}\"");
        if self.body.html_paragraphs.iter().any(|paragraph| paragraph.contains(&source)) {
            let sized = format!("{source}{}", template::width_attribute(&content));
            self.body
                .html_paragraphs
                .iter_mut()
                .for_each(|paragraph| *paragraph = paragraph.replace(&source, &sized));
            self.body.inline_pictures.push(file_part(
                Attachment::new_inline_with_name(id, file.name),
                &file.mime,
                content,
            )?);
        } else {
            self.files.push((file, content));
        }
        Some(())
    }
}

/// Any encoding but Base64 would change the line breaks of a text file.
fn file_part(attachment: Attachment, mime: &str, content: Vec<u8>) -> Option<SinglePart> {
    let body = Body::new_with_encoding(content, ContentTransferEncoding::Base64).ok()?;
    Some(attachment.body(body, ContentType::parse(mime).ok()?))
}

/// The email that it answers. Any of the values may be empty.
#[derive(Clone, Default)]
pub(crate) struct ParentEmail {
    pub subject: String,
    pub message_id: String,
    /// Separated by spaces.
    pub references: String,
    /// Whether we began the thread, and nobody has answered yet.
    pub is_missing: bool,
}

pub(crate) fn reply_token(
    thread: Thread,
    service: Option<&str>,
    session: SessionId,
    seq: Seq,
    at: Time,
) -> ReplyToken {
    let [seq, issued] = [seq.0, at.0 / 1_000].map(|number| u32::try_from(number).unwrap_or(u32::MAX));
    ReplyToken {
        thread,
        session: session.0,
        seq,
        issued_unix_secs: issued,
        service: service.map(ServiceHash::from_name),
        topic: None,
    }
}

/// The template of a service's emails, which name the mailbox's sender.
pub(crate) fn brand(
    center: &Center,
    service: &Service,
    mailbox: &Mailbox,
    language: &str,
) -> template::Brand {
    template::Brand::new(center, service, language, sender(&mailbox.mail).ok().and_then(|from| from.name))
}

/// A question whose choices are consecutive numbers, without a line for each. `None` for any other message.
pub(crate) fn rating_sentence(text: &str, rich: Option<&RichPart>) -> Option<String> {
    let Some(RichPart::Content(content)) = rich else { return None };
    let numbers =
        content.items.iter().map(|item| item.title.parse::<u8>().ok().filter(|_| item.text.is_none()));
    let numbers: Vec<u8> = numbers.collect::<Option<_>>()?;
    let first = *numbers.first()?;
    let last = *numbers.last()?;
    let question =
        text.lines().filter(|line| line.contains(char::is_alphabetic)).collect::<Vec<_>>().join("\n");
    let is_named = [first, last].iter().all(|number| question.contains(&number.to_string()));
    let scale = if is_named { String::new() } else { format!(" ({first}-{last})") };
    numbers.into_iter().eq(first..=last).then(|| question + &scale)
}

pub(super) fn smtp_server(mailbox: &Mailbox) -> Result<Server, Failure> {
    let mut server = Server::new(&mailbox.mail, &sender(&mailbox.mail)?.email)?;
    if let Auth::Bearer { grant, .. } = &mut server.auth {
        grant.refresh_token.clone_from(&mailbox.oauth_refresh_token);
    }
    Ok(server)
}

/// The login for IMAP, which by default is that for SMTP.
pub(crate) fn imap_login(mailbox: &Mailbox) -> Result<Auth, Failure> {
    let user = mailbox.imap_user().to_owned();
    Ok(match (mailbox.imap_password.as_deref(), smtp_server(mailbox)?.auth) {
        (Some(password), _) => Auth::Password { user, password: password.to_owned() },
        (None, Auth::Password { password, .. }) => Auth::Password { user, password },
        (None, Auth::Bearer { grant, .. }) => Auth::Bearer { user, grant },
        (None, Auth::None) => Auth::None,
    })
}

/// Whether the server may accept the login and still reject its email, as Exchange does after the data.
pub(crate) fn needs_test_email(mailbox: &Mailbox) -> bool {
    let Ok(Server { host, auth, .. }) = smtp_server(mailbox) else { return false };
    let has_other_login = match auth {
        Auth::Password { user, .. } | Auth::Bearer { user, .. } => {
            !user.eq_ignore_ascii_case(mailbox.address())
        }
        Auth::None => false,
    };
    has_other_login
        || mailbox.microsoft_authentication
        || [".office365.com", ".outlook.com"].iter().any(|domain| host.ends_with(domain))
}

/// Sends a reply, without the Cc recipients whom the server does not take.
pub(crate) async fn send(
    shared: &Shared,
    mailbox: &Mailbox,
    mut reply: ReplyEmail,
    progress: &mut AttemptProgress,
) -> Result<(), FailureReason> {
    progress.skipped_cc.extend(reply.cc.extract_if(.., |it| it.parse::<lettre::Address>().is_err()));
    if reply.to.is_ascii() && reply.cc.iter().any(|it| !it.is_ascii()) {
        let result = attempt(shared, mailbox, Some(reply.clone()), progress).await;
        if !progress.lacks_utf8 {
            return result;
        }
        progress.skipped_cc.extend(reply.cc.extract_if(.., |it| !it.is_ascii()));
    }
    attempt(shared, mailbox, Some(reply), progress).await
}

/// Only connects and signs in.
pub(crate) async fn check(shared: &Shared, mailbox: &Mailbox) -> Result<(), FailureReason> {
    attempt(shared, mailbox, None, &mut AttemptProgress::default()).await
}

async fn attempt(
    shared: &Shared,
    mailbox: &Mailbox,
    reply: Option<ReplyEmail>,
    progress: &mut AttemptProgress,
) -> Result<(), FailureReason> {
    let server = smtp_server(mailbox).map_err(classify_failure)?;
    let needs_utf8 = reply.as_ref().is_some_and(|reply| !reply.to.is_ascii());
    let unsendable = |failure| FailureReason {
        class: ErrorClass::ContentRejected,
        fix: None,
        ..classify_failure(failure)
    };
    let message = reply.map(|reply| build_message(mailbox, reply)).transpose().map_err(unsendable)?;
    let result =
        shared.timeout(SMTP_EXCHANGE_TIMEOUT, exchange(shared, &server, message.as_ref(), progress)).await;
    result.unwrap_or(Err(Failure::NoResponse)).map_err(|failure| {
        if progress.may_be_sent && failure.status().is_none() {
            FailureReason::new(ErrorClass::UnknownOutcome, "The SMTP server did not confirm the email.")
        } else if needs_utf8 && matches!(failure, Failure::InvalidRequest(_)) {
            unsendable(failure)
        } else {
            classify_failure(failure)
        }
    })
}

pub(crate) fn classify_failure(failure: Failure) -> FailureReason {
    let of = |class| FailureReason::new(class, format!("{failure}."));
    let reason = match &failure {
        Failure::NoOAuthToken(_) if failure.is_transient() => {
            of(ErrorClass::Transient).with_fix("Check `oauth_token_url`.")
        }
        // The class of account faults that alert at once and are retried.
        Failure::Smtp { stage: smtp::STAGE_QUOTA, .. } => of(ErrorClass::AuthExpired)
            .with_fix("Wait until the sending quota resets or have it raised, and delete sent copies if the mailbox is full."),
        Failure::Smtp { stage: smtp::STAGE_DENIED_SENDER, .. } => of(ErrorClass::AuthExpired)
            .with_fix("Allow the login to send as `from`. At Microsoft 365, grant it SendAs with Add-RecipientPermission."),
        Failure::Smtp { stage: smtp::STAGE_RESTRICTED, .. } => of(ErrorClass::AuthExpired)
            .with_fix("Have the provider unblock the account. Microsoft 365 lists it under Restricted entities."),
        _ if failure.is_transient() => {
            of(ErrorClass::Transient).with_fix("Check `smtp`, the firewall and the server's certificate.")
        }
        Failure::NoOAuthToken(_) => of(ErrorClass::AuthExpired)
            .with_fix("Check `oauth_client_id`, `oauth_client_secret` and `oauth_refresh_token`."),
        Failure::Smtp { stage: STAGE_AUTH, .. } | Failure::Smtp { status: 530, .. } => {
            of(ErrorClass::AuthExpired).with_fix("Check the credentials, and that the account may use SMTP.")
        }
        _ if smtp::is_bounce(&failure) => of(ErrorClass::RecipientUnreachable),
        Failure::Smtp { .. } => of(ErrorClass::ContentRejected),
        _ => of(ErrorClass::ConfigError).with_fix("Check `smtp` and `from`."),
    };
    FailureReason { code: failure.status().map(|status| status.to_string()), ..reason }
}

fn build_message(mailbox: &Mailbox, reply: ReplyEmail) -> Result<Message, Failure> {
    let from = sender(&mailbox.mail)?;
    let parent = &reply.parent;
    let ids = |list: &str| -> Vec<String> {
        list.split_whitespace().filter(|id| *id != REMOVED_MESSAGE_ID).map(|id| format!("<{id}>")).collect()
    };
    // Mail programs take the last reference for the parent.
    let references = [
        ids(&parent.references),
        vec![message::token_reference(&reply.token, &from)],
        ids(&parent.message_id),
    ];
    // The recipient would decode an encoded word in the subject's text.
    let subject: String = parent.subject.replace("=?", "= ?").chars().take(SUBJECT_CHARS_MAX).collect();
    let prefix = if parent.is_missing { "" } else { "Re: " };
    let mut builder = message::addressed(&reply.token, from, &reply.to, &format!("{prefix}{subject}"))?
        .references(references.concat().join(" "));
    if let Some(id) = ids(&parent.message_id).pop() {
        builder = builder.in_reply_to(id);
    }
    for address in &reply.cc {
        let is_hidden = reply.bcc.contains(address);
        let address = address
            .parse::<lettre::Address>()
            .map_err(|_| Failure::invalid_request("a Cc recipient is not a valid email address"))?;
        let recipient = message::with_ascii_domain(address.into());
        // The library drops the Bcc header once it has made the SMTP envelope.
        builder = if is_hidden { builder.bcc(recipient) } else { builder.cc(recipient) };
    }
    if !reply.by_agent {
        builder = builder.raw_header(message::auto_submitted_header("auto-replied"));
    }
    let invalid = || Failure::invalid_request("cannot build the email");
    let mut parts = reply.body.alternatives();
    if !reply.files.is_empty() {
        parts = MultiPart::mixed().multipart(parts);
    }
    for (file, content) in reply.files {
        parts =
            parts.singlepart(file_part(Attachment::new(file.name), &file.mime, content).ok_or_else(invalid)?);
    }
    builder.multipart(parts).map_err(|_| invalid())
}
