//! The connection test of an email channel: both logins, moving, sender authentication, and the right to
//! send.

use std::time::Duration;

use futures_util::future::join;
use holdfast_channel_adapters::{CheckReport, ErrorClass, FailureReason, Finding};
use holdfast_config::center::messaging::Mailbox;
use holdfast_mail::{AuthenticationResults, Dmarc, Email, Headers, TrustedServer};

use super::imap::{Connection, timed_out};
use super::{dmarc, trusted_server};
use crate::channels::Channels;
use crate::email::AttemptProgress;
use crate::email::channel::{self, ParentEmail, ReplyEmail};
use crate::{Failure, Shared};

/// Less than the limit of the whole check, so that the error names the server.
const SERVER_TIMEOUT: Duration = Duration::from_secs(11);
/// The latest emails of each folder whose headers are read, and the bytes that are read of each.
const SAMPLED_EMAILS: usize = 3;
const SAMPLE_BYTES: usize = 32 << 10;
pub(super) const TEST_SUBJECT: &str = "Holdfast connection test";

impl Channels {
    pub(in crate::channels) async fn check_mailbox(
        &self,
        mailbox: &Mailbox,
    ) -> Result<CheckReport, FailureReason> {
        let shared = self.shared()?;
        // Unboxed, these futures are copied into each caller's frame, which overflows a debug build's stack.
        let imap = self.timeout(SERVER_TIMEOUT, Box::pin(self.check_imap(mailbox)));
        let smtp = self.timeout(SERVER_TIMEOUT, Box::pin(self.check_smtp(&shared, mailbox)));
        let (imap, smtp) = join(imap, smtp).await;
        let mut findings = imap.ok_or_else(timed_out)??;
        findings.insert(1, smtp.ok_or_else(|| channel::classify_failure(Failure::NoResponse))??);
        Ok(CheckReport { findings, templates: Vec::new() })
    }

    async fn check_smtp(&self, shared: &Shared, mailbox: &Mailbox) -> Result<Finding, FailureReason> {
        let signed_in = Finding::passed("The SMTP server accepted the connection and any configured login.");
        if !channel::needs_test_email(mailbox) {
            return channel::check(shared, mailbox).await.map(|()| signed_in);
        }
        let mut email = ReplyEmail {
            to: mailbox.address().to_owned(),
            token: format!("{:032x}", self.runtime.random()),
            parent: ParentEmail {
                subject: TEST_SUBJECT.to_owned(),
                is_missing: true,
                ..ParentEmail::default()
            },
            ..ReplyEmail::default()
        };
        email.body.push_plain("This email tests that the account may send. You can delete it.".to_owned());
        match channel::send(shared, mailbox, email, &mut AttemptProgress::default()).await {
            Ok(()) => Ok(Finding::passed("The SMTP server accepted a test email to the mailbox itself.")),
            // A relay may serve only outside recipients.
            Err(reason)
                if matches!(reason.class, ErrorClass::RecipientUnreachable | ErrorClass::ContentRejected) =>
            {
                Ok(signed_in)
            }
            Err(reason) => Err(reason),
        }
    }

    async fn check_imap(&self, mailbox: &Mailbox) -> Result<Vec<Finding>, FailureReason> {
        let mut imap = Connection::open(self.shared()?, mailbox).await?;
        imap.create_folders(mailbox).await?;
        let moving = check_moving(&mut imap, mailbox, self.runtime.random()).await?;
        let mut samples: Vec<Headers> = Vec::new();
        for folder in [&mailbox.folder, &mailbox.processed_folder] {
            imap.select(folder).await?;
            for uid in imap.search("ALL").await?.into_iter().rev().take(SAMPLED_EMAILS) {
                let raw = imap.try_fetch(uid, 0..SAMPLE_BYTES).await?;
                samples.extend(raw.map(|raw| Email::read(&raw, usize::MAX).headers));
            }
        }
        // The test's own email has no results.
        samples.retain(|headers| !headers.subject.ends_with(TEST_SUBJECT));
        let filter = check_dmarc_failures(mailbox, &samples);
        let results: Vec<_> = samples.into_iter().map(|headers| headers.authentication).collect();
        let authentication = check_authentication(trusted_server(mailbox), &results);
        let findings = [Finding::passed("The IMAP server accepted the login."), moving, authentication];
        Ok(findings.into_iter().chain(filter).collect())
    }
}

/// Moves an email of its own through the three folders, and deletes it.
async fn check_moving(
    imap: &mut Connection,
    mailbox: &Mailbox,
    random: u128,
) -> Result<Finding, FailureReason> {
    let id = format!("{random:032x}@holdfast.invalid");
    let email = format!(
        "From: {}\r\nMessage-ID: <{id}>\r\nSubject: {TEST_SUBJECT}\r\n\r\nTest\r\n",
        mailbox.address()
    );
    imap.append_old(&mailbox.folder, &email).await?;
    let mut folders = vec![&mailbox.folder, &mailbox.review_folder, &mailbox.processed_folder];
    folders.dedup();
    for (index, folder) in folders.iter().enumerate() {
        imap.select(folder).await?;
        let uids = imap.search(&format!("HEADER Message-ID \"{id}\"")).await?;
        if uids.is_empty() {
            let fix = "Check that no rule or other program moves email in this mailbox, and test again.";
            return Ok(Finding::failed(format!("A test email was not found in the folder {folder}."), fix));
        }
        match folders.get(index + 1) {
            Some(next) => imap.move_to(&uids, next).await?,
            None => imap.delete(&uids).await?,
        }
    }
    Ok(Finding::passed("A test email was moved to the review and the processed folder, and deleted."))
}

/// A single failure is more likely a forgery.
fn check_dmarc_failures(mailbox: &Mailbox, samples: &[Headers]) -> Option<Finding> {
    let failures = samples.iter().filter(|headers| dmarc(mailbox, headers) == Dmarc::Fail).count();
    (!mailbox.behind_filter && failures > 1 && 2 * failures > samples.len()).then(|| {
        Finding::failed(
            "Most recent email fails the DMARC check, and is treated as forged.",
            "If email passes a filter before your mail server, set `behind_filter`.",
        )
    })
}

fn check_authentication(trusted: TrustedServer<'_>, samples: &[Option<AuthenticationResults>]) -> Finding {
    let is_host = |name: &str| {
        name.len() < 256 && name.bytes().all(|it| it.is_ascii_alphanumeric() || b".-_".contains(&it))
    };
    let advice = match samples.iter().flatten().next().map(|results| results.server.as_deref()) {
        Some(Some(name)) if is_host(name) => {
            format!("If {name} is your mail server, enter it as `authentication_server`.")
        }
        Some(None) => "If the mailbox is at Microsoft 365, set `microsoft_authentication`.".to_owned(),
        Some(Some(_)) | None => {
            "Let your mail server check DMARC, and enter its name as `authentication_server`.".to_owned()
        }
    };
    if trusted == TrustedServer::None {
        Finding::passed(format!("Sender authentication is off, so all senders are unverified. {advice}"))
    } else if samples.is_empty() {
        Finding::passed("Sender authentication was not checked, because the mailbox has no email yet.")
    } else if samples.iter().flatten().any(|results| results.is_from(trusted)) {
        Finding::passed("Recent email has the authentication results of your mail server.")
    } else {
        Finding::failed("No recent email has the authentication results of the configured server.", advice)
    }
}
