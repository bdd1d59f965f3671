//! Interprets the `[mail]` settings: where to connect, how to encrypt and how to authenticate.

use holdfast_config::center::integrations::Mail;
use lettre::Address;
use lettre::transport::smtp::extension::ClientId;
use percent_encoding::percent_decode_str;
use reqwest::Url;

use super::oauth::Grant;
use crate::Failure;

pub(super) struct Server {
    pub(super) host: String,
    pub(super) port: u16,
    pub(super) tls: Tls,
    pub(super) ehlo_name: ClientId,
    pub(super) auth: Auth,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Tls {
    /// TLS from the first byte.
    Implicit,
    StartTlsRequired,
    /// STARTTLS if the server offers it.
    Opportunistic,
    /// Like `Opportunistic`, but unencrypted if the handshake fails: internal relays often have a self-signed
    /// certificate.
    BestEffort,
    Off,
}

pub(crate) enum Auth {
    None,
    Password { user: String, password: String },
    Bearer { user: String, grant: Grant },
}

impl Server {
    pub(super) fn new(mail: &Mail, sender: &Address) -> Result<Self, Failure> {
        let invalid =
            || Failure::invalid_request("invalid SMTP URL; percent-encode special characters in a password");
        let url = Url::parse(mail.smtp.trim()).map_err(|_| invalid())?;
        let decode =
            |text: &str| percent_decode_str(text).decode_utf8().map(String::from).map_err(|_| invalid());
        let user = match (&mail.username, url.username()) {
            (Some(name), _) => name.clone(),
            (None, "") => sender.to_string(),
            (None, name) => decode(name)?,
        };
        let auth = match (&mail.oauth, mail.password.as_deref(), url.password()) {
            (Some(client), _, _) => {
                Auth::Bearer { user, grant: Grant { client: client.clone(), refresh_token: None } }
            }
            (None, Some(password), _) => Auth::Password { user, password: password.to_owned() },
            (None, None, Some(password)) => Auth::Password { user, password: decode(password)? },
            (None, None, None) => Auth::None,
        };
        let option = url.query_pairs().find(|(name, _)| name == "tls").map(|(_, value)| value);
        let (tls, default_port) = match (url.scheme(), option.as_deref()) {
            ("smtps", _) => (Tls::Implicit, 465),
            ("smtp", None) => (Tls::BestEffort, 25),
            ("smtp", Some("none")) => (Tls::Off, 25),
            ("smtp", Some("opportunistic")) => (Tls::Opportunistic, 587),
            ("smtp", Some("required")) => (Tls::StartTlsRequired, 587),
            _ => return Err(invalid()),
        };
        let has_credentials = !matches!(auth, Auth::None);
        let may_be_unencrypted = matches!(tls, Tls::BestEffort | Tls::Opportunistic);
        let client_name = match url.path().trim_matches('/') {
            "" => punycode_domain(sender.domain()),
            name => name.to_owned(),
        };
        Ok(Self {
            host: url.host_str().ok_or_else(invalid)?.trim_matches(['[', ']']).to_owned(),
            port: url.port().unwrap_or(default_port),
            tls: if has_credentials && may_be_unencrypted { Tls::StartTlsRequired } else { tls },
            ehlo_name: ClientId::Domain(client_name),
            auth,
        })
    }
}

pub(super) fn punycode_domain(domain: &str) -> String {
    let url = Url::parse(&format!("http://{domain}")).ok();
    url.as_ref().and_then(Url::domain).unwrap_or(domain).to_owned()
}

/// Converts the domain of an email address to Punycode.
pub fn punycode_address(address: &str) -> String {
    match address.rsplit_once('@') {
        Some((local, domain)) if !domain.is_ascii() => format!("{local}@{}", punycode_domain(domain)),
        Some(_) | None => address.to_owned(),
    }
}
