//! The keys of an email channel.

use holdfast_base::limits;
use holdfast_base::types::Time;
use holdfast_text::email;

use super::channel::start_of_day;
use crate::center::integrations::Mail;
use crate::center::reader::formats::{Duration, Flag, List, MINUTE_MS, SECOND_MS, TITLE, Text, secret};
use crate::center::reader::{Section, Table};
use crate::center::sections::integrations::credentials::{
    CREDENTIAL_BYTES_MAX, check_line, secret_token, token,
};
use crate::center::values::Secret;

/// A mailbox that is read over IMAP and answered over SMTP. Durations are milliseconds.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
#[section(validate)]
pub struct Mailbox {
    /// The IMAP server, such as `imaps://imap.example.com`. `imap://` requires STARTTLS, unless the URL ends with
    /// `?tls=none`.
    #[key(Text(limits::URL_BYTES).check(check_imap_url), required)]
    pub imap: String,
    /// The SMTP server, the mailbox's address, and the login for both servers.
    #[key(flatten)]
    pub mail: Mail,
    /// Email that arrived before this day or time stays untouched, such as `"2027-03-01"` (UTC) or
    /// `"2027-03-01T09:00:00+01:00"`.
    #[key(TITLE.check(check_day_or_time), required)]
    pub since: String,
    /// The text below every reply. `{{ agent }}` stands for the name of the agent who wrote it.
    #[key(Text(limits::SERVICE_TEXT_BYTES), group = Basics)]
    pub signature: Option<String>,
    /// The name in your mail server's `Authentication-Results` header, such as `mx.google.com`.
    /// Without it or `microsoft_authentication`, all senders are unverified.
    #[key(token(limits::URL_BYTES), group = Basics)]
    pub authentication_server: Option<String>,
    /// Trusts the `Authentication-Results` header of Microsoft 365, which has no server name.
    #[key(Flag, group = Basics)]
    pub microsoft_authentication: bool,
    /// Email passes a filter such as Mimecast before your mail server checks it. A failed DMARC check then makes
    /// the sender unverified, not forged.
    #[key(Flag)]
    pub behind_filter: bool,
    /// The OAuth refresh token, as Gmail requires. Without it, the client credentials grant is used.
    #[key(secret_token(CREDENTIAL_BYTES_MAX))]
    pub oauth_refresh_token: Option<Secret>,
    /// The user name for IMAP, if it differs from the one for SMTP.
    #[key(Text(limits::URL_BYTES))]
    pub imap_username: Option<String>,
    /// The password for IMAP, if SMTP has another login or none.
    #[key(secret(CREDENTIAL_BYTES_MAX, check_line))]
    pub imap_password: Option<Secret>,
    /// The addresses of contact forms. Without a `Reply-To`, a line such as `Email:` names the customer.
    #[key(List(TITLE.check(check_address)))]
    pub forms: Vec<String>,
    /// Replies go to the original sender when anyone in your domain forwards an email, not only an agent. Switch it
    /// off for an internal help desk.
    #[key(Flag, on_for_new)]
    pub colleague_forwards: bool,
    /// The folder that is read.
    #[key(TITLE.check(check_folder), default = "INBOX")]
    pub folder: String,
    /// The folder to which stored email is moved. It is created if necessary.
    #[key(TITLE.check(check_folder), default = "Processed")]
    pub processed_folder: String,
    /// The folder for email that a person must check. It is created if necessary.
    #[key(TITLE.check(check_folder), default = "Review")]
    pub review_folder: String,
    /// How often the mailbox is checked for new email.
    #[key(Duration(100..=5 * MINUTE_MS), default = 10 * SECOND_MS)]
    pub poll_every: u64,
    /// How long a reply waits for further messages and files, which are sent in the same email.
    #[key(Duration(0..=MINUTE_MS), default = 10 * SECOND_MS)]
    pub send_delay: u64,
}

impl Mailbox {
    /// The user name for IMAP.
    #[must_use]
    pub fn imap_user(&self) -> &str {
        self.imap_username.as_deref().or(self.mail.username.as_deref()).unwrap_or(self.address())
    }

    /// Whether a trusted server reports DMARC results.
    #[must_use]
    pub const fn authenticates_senders(&self) -> bool {
        self.authentication_server.is_some() || self.microsoft_authentication
    }

    fn validate(&self, table: &mut Table<'_>) {
        let has_oauth = self.mail.oauth.is_some();
        if !has_oauth && !table.has("password") && !table.has("imap_password") {
            table
                .input_at("password")
                .error("is required, unless `imap_password` or `oauth_client_id` is set");
        }
        if !has_oauth && self.oauth_refresh_token.is_some() {
            table.input_at("oauth_refresh_token").error("requires `oauth_client_id`");
        }
        if self.microsoft_authentication && self.authentication_server.is_some() {
            table
                .input_at("authentication_server")
                .error("cannot be combined with `microsoft_authentication`");
        }
        for (key, name) in
            [("processed_folder", &self.processed_folder), ("review_folder", &self.review_folder)]
        {
            if name.eq_ignore_ascii_case(&self.folder) {
                table.input_at(key).error("must differ from `folder`");
            }
        }
    }

    /// The signature for an agent, whose name is empty in an automatic email.
    #[must_use]
    pub fn signature_for(&self, agent: &str) -> Option<String> {
        let mut text = self.signature.as_ref()?.replace("{{agent}}", "{{ agent }}");
        // Emphasis around nothing would show its markers.
        for marker in ["*", "*", "*", "_", "_"].into_iter().filter(|_| agent.is_empty()) {
            text = text.replace(&format!("{marker}{{{{ agent }}}}{marker}"), "{{ agent }}");
        }
        let mut pieces: Vec<&str> = text.split("{{ agent }}").collect();
        for piece in pieces.iter_mut().skip(1).filter(|_| agent.is_empty()) {
            *piece = piece.trim_start_matches([' ', ',', '|', '-', '–', '—', '·', '/']);
        }
        Some(pieces.join(agent).trim().to_owned()).filter(|text| !text.is_empty())
    }

    /// The mailbox's address, without its display name.
    #[must_use]
    pub fn address(&self) -> &str {
        email::bare_address(&self.mail.from)
    }

    /// The time that `since` names.
    #[must_use]
    pub fn since_time(&self) -> Time {
        parse_day_or_time(&self.since).unwrap_or(Time(u64::MAX))
    }
}

pub(in crate::center) fn parse_day_or_time(text: &str) -> Option<Time> {
    if !text.contains(':') {
        return start_of_day(text);
    }
    // IMAP states whole seconds.
    u64::try_from(text.parse::<jiff::Timestamp>().ok()?.as_second())
        .ok()
        .map(|seconds| Time(seconds * SECOND_MS))
}

pub(in crate::center) fn check_day_or_time(text: &str) -> Result<(), &'static str> {
    parse_day_or_time(text)
        .map(drop)
        .ok_or("must be a day such as \"2027-03-01\", or a time such as \"2027-03-01T09:00:00Z\"")
}

fn check_imap_url(url: &str) -> Result<(), &'static str> {
    let plain = || url.strip_prefix("imap://").map(|rest| rest.trim_end_matches("?tls=none"));
    let host = url.strip_prefix("imaps://").or_else(plain).unwrap_or_default().trim_end_matches('/');
    let valid = !host.is_empty() && !host.contains(['/', '@', '?', '#', ' ']);
    if valid {
        Ok(())
    } else {
        Err("must be a URL without credentials, such as \"imaps://imap.example.com\"")
    }
}

fn check_address(address: &str) -> Result<(), &'static str> {
    if email::is_recipient(address) { Ok(()) } else { Err("must be an address such as \"form@example.com\"") }
}

fn check_folder(name: &str) -> Result<(), &'static str> {
    let valid = name.chars().all(|c| matches!(c, ' '..='~') && !"\"\\%*".contains(c));
    if valid { Ok(()) } else { Err("must be ASCII text without quotes, backslashes, `%` and `*`") }
}
