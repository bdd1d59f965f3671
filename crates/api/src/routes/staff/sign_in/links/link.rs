//! The link with which an agent chooses a password, and its email. A link is not stored: its key is derived from
//! the account's password hash, so it ends when the password changes.

use holdfast_base::types::{AgentId, Time};
use holdfast_config::center::Agent;
use holdfast_config::center::integrations::Mail;
use holdfast_domain::session::outbound::TranscriptEmail;
use holdfast_mail::credentials::Credential;

use super::super::profile::StaffLanguage;
use crate::policy::ApiState;

const HOUR_MS: u64 = 3_600_000;

#[derive(Clone, Copy)]
pub(super) enum Purpose {
    Invitation,
    Reset,
}

impl Purpose {
    /// In milliseconds. The emails state it too.
    pub(super) const fn lifetime_ms(self) -> u64 {
        match self {
            Self::Invitation => 7 * 24 * HOUR_MS,
            Self::Reset => HOUR_MS,
        }
    }

    const fn texts(self, language: StaffLanguage) -> [&'static str; 3] {
        match (self, language) {
            (Self::Invitation, StaffLanguage::En) => [
                "Your invitation to Holdfast",
                "You are invited to your team's support desk. Open this link to choose a password:",
                "The link works once and expires in 7 days.",
            ],
            (Self::Invitation, StaffLanguage::De) => [
                "Ihre Einladung zu Holdfast",
                "Ihr Support-Team lädt Sie ein. Öffnen Sie diesen Link, um ein Passwort zu wählen:",
                "Der Link funktioniert einmal und läuft in 7 Tagen ab.",
            ],
            (Self::Reset, StaffLanguage::En) => [
                "Reset your Holdfast password",
                "Open this link to choose a new password:",
                "The link works once and expires in 1 hour. If you did not ask for it, ignore this email.",
            ],
            (Self::Reset, StaffLanguage::De) => [
                "Ihr Holdfast-Passwort zurücksetzen",
                "Öffnen Sie diesen Link, um ein neues Passwort zu wählen:",
                "Der Link funktioniert einmal und läuft in 1 Stunde ab. Wenn Sie ihn nicht angefordert haben, \
                 ignorieren Sie diese E-Mail.",
            ],
        }
    }
}

pub(super) struct Link<'a> {
    pub agent: &'a AgentId,
    pub account: &'a Agent,
    pub generation: u64,
    pub expires: Time,
}

impl Link<'_> {
    /// Passes what the key is derived from, besides the staff signing key and the expiry time.
    fn with_key_inputs<T>(&self, run: impl FnOnce(&[&str]) -> T) -> T {
        let generation = self.generation.to_string();
        let address = self.account.email_address(self.agent).unwrap_or_default();
        run(&[self.agent.0.as_str(), self.account.effective_password_hash(), address, generation.as_str()])
    }

    fn key(&self, state: &ApiState) -> String {
        self.with_key_inputs(|parts| state.signer.sign_detached(Credential::Account, parts, self.expires))
    }

    /// A link survives the overlap of a key rotation, but not a restore.
    pub(super) fn accepts_key(&self, state: &ApiState, key: &str) -> bool {
        self.with_key_inputs(|parts| {
            state.signer.verify_detached(key, Credential::Account, parts, self.expires)
        })
    }

    /// The key is in the fragment, which browsers send neither to proxies nor as a referrer.
    pub(super) fn url(&self, state: &ApiState, base: &str) -> String {
        let name: String = form_urlencoded::byte_serialize(self.agent.0.as_bytes()).collect();
        format!("{base}/#account={name}&expires={}&key={}", self.expires.0, self.key(state))
    }

    /// `None` without a mail server or an address.
    pub(super) fn build_email(
        &self,
        mail: Option<&Mail>,
        url: &str,
        purpose: Purpose,
        language: StaffLanguage,
    ) -> Option<TranscriptEmail> {
        let [subject, opening, closing] = purpose.texts(language);
        let (hello, label) = match language {
            StaffLanguage::En => ("Hello", "Your sign-in name"),
            StaffLanguage::De => ("Guten Tag", "Ihr Anmeldename"),
        };
        let nick = &self.account.nick;
        let name = &self.agent.0;
        Some(TranscriptEmail {
            smtp: mail?.clone(),
            to: self.account.email_address(self.agent)?.to_owned(),
            subject: subject.to_owned(),
            intro: format!("{hello} {nick},\n\n{opening}\n\n{url}\n\n{closing}\n\n{label}: {name}"),
            transcript: Vec::new(),
        })
    }
}
