//! The connection test of an email channel: both logins, moving, and sender authentication. It sends nothing.

use std::time::Duration;

use futures_util::future::join;
use holdfast_channels::{CheckReport, Finding, Reason};
use holdfast_config::center::messaging::Mailbox;
use holdfast_mail::{AuthenticationResults, Email, TrustedServer};

use super::imap::{Connection, timed_out};
use super::trusted_server;
use crate::outbound::Failure;
use crate::outbound::channels::Channels;
use crate::outbound::email::channel;

/// Less than the limit of the whole check, so that the error names the server.
const SERVER_TIMEOUT: Duration = Duration::from_secs(11);
/// The latest emails of each folder whose headers are read, and the bytes that are read of each.
const SAMPLES: usize = 3;
const SAMPLE_BYTES: usize = 32 << 10;

impl Channels {
    pub(in crate::outbound::channels) async fn check_mailbox(
        &self,
        mailbox: &Mailbox,
    ) -> Result<CheckReport, Reason> {
        let shared = self.shared()?;
        let imap = self.timeout(SERVER_TIMEOUT, self.check_imap(mailbox));
        let (imap, smtp) =
            join(imap, self.timeout(SERVER_TIMEOUT, channel::send(&shared, mailbox, None))).await;
        let mut findings = imap.ok_or_else(timed_out)??;
        smtp.ok_or_else(|| channel::reason(Failure::NoResponse))??;
        findings
            .insert(1, Finding::passed("The SMTP server accepted the connection and any configured login."));
        Ok(CheckReport { findings, templates: Vec::new() })
    }

    async fn check_imap(&self, mailbox: &Mailbox) -> Result<Vec<Finding>, Reason> {
        let mut imap = Connection::open(self.shared()?, mailbox).await?;
        imap.create_folders(mailbox).await?;
        let moving = check_moving(&mut imap, mailbox, self.runtime.random()).await?;
        let mut samples = Vec::new();
        for folder in [&mailbox.folder, &mailbox.processed_folder] {
            imap.select(folder).await?;
            for uid in imap.search("ALL").await?.into_iter().rev().take(SAMPLES) {
                let raw = imap.try_fetch(uid, 0..SAMPLE_BYTES).await?;
                samples.extend(raw.map(|raw| Email::read(&raw, usize::MAX).headers.authentication));
            }
        }
        let authentication = check_authentication(trusted_server(mailbox), &samples);
        Ok(vec![Finding::passed("The IMAP server accepted the login."), moving, authentication])
    }
}

/// Moves an email of its own through the three folders, and deletes it.
async fn check_moving(imap: &mut Connection, mailbox: &Mailbox, random: u128) -> Result<Finding, Reason> {
    let id = format!("{random:032x}@holdfast.invalid");
    let email = format!(
        "From: {}\r\nMessage-ID: <{id}>\r\nSubject: Holdfast connection test\r\n\r\nTest\r\n",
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
