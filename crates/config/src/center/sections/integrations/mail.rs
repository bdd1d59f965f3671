//! `[mail]`: the SMTP server.

use holdfast_base::limits;

use super::credentials::{CREDENTIAL_BYTES_MAX, check_line, check_smtp_url, check_url, secret_token, token};
use crate::center::reader::formats::{Integer, TITLE, Text, secret};
use crate::center::reader::{Format, Section, Table};
use crate::center::values::Secret;

/// How email is sent.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
#[section(validate)]
pub struct Mail {
    /// The server's URL, such as `smtp://mail.example.com:587` or `smtps://mail.example.com`. It may contain
    /// credentials.
    #[key(smtp_url(), required)]
    pub smtp: Secret,
    /// The sender, such as `Shop <chat@example.com>`.
    #[key(TITLE.check(check_sender), required)]
    pub from: String,
    /// The user name. By default the one in the URL, or else the address in `from`.
    #[key(Text(limits::URL_BYTES), group = Basics)]
    pub username: Option<String>,
    /// The password. It overrides the one in the URL, and cannot be combined with OAuth.
    #[key(secret(CREDENTIAL_BYTES_MAX, check_line), group = Basics)]
    pub password: Option<Secret>,
    /// Authenticates with XOAUTH2 instead of a password.
    #[key(flatten)]
    pub oauth: Option<OAuthClient>,
    /// Maximum number of connections from each node. Exchange Online allows three per mailbox.
    #[key(Integer(1..=64), default = 3)]
    pub connections: u32,
}

/// A client for the OAuth 2.0 client credentials grant.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
pub struct OAuthClient {
    /// The token endpoint for XOAUTH2 authentication. It requires `oauth_client_id` and
    /// `oauth_client_secret`.
    #[key(Text(limits::URL_BYTES).check(check_url), name = "oauth_token_url", required)]
    pub token_url: String,
    /// The OAuth client's ID.
    #[key(token(limits::URL_BYTES), name = "oauth_client_id", required)]
    pub client_id: String,
    /// The OAuth client's secret.
    #[key(secret_token(CREDENTIAL_BYTES_MAX), name = "oauth_client_secret", required)]
    pub client_secret: Secret,
    /// The requested OAuth scope. The default is for Exchange Online.
    #[key(
        Text(limits::URL_BYTES),
        name = "oauth_scope",
        default = "https://outlook.office365.com/.default",
        always
    )]
    pub scope: String,
}

impl Mail {
    fn validate(&self, table: &mut Table<'_>) {
        if self.password.is_some() && self.oauth.is_some() {
            table.input_at("password").error("cannot be combined with `oauth_client_id`; remove one of them");
        }
    }
}

fn smtp_url() -> impl Format<Value = Secret> {
    secret(limits::URL_BYTES, check_smtp_url).warn_if(|url| url.contains('@'))
}

fn check_sender(from: &str) -> Result<(), &'static str> {
    if from.contains('@') {
        Ok(())
    } else {
        Err("must be an email address, such as \"Shop <chat@example.com>\"")
    }
}
