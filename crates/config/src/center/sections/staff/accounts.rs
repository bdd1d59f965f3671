//! `[accounts]`: how staff sign in and are notified.

use holdfast_base::limits;
use holdfast_base::types::AgentId;
use holdfast_text::normalize::fold_name;

use super::agent::Agent;
use super::roles::StaffRole;
use crate::center::reader::Section;
use crate::center::reader::formats::{Choice, Flag, secret};
use crate::center::sections::Center;
use crate::center::sections::integrations::credentials::check_url;
use crate::center::sections::messaging::formats::base_url;
use crate::center::values::Secret;

const SECOND_FACTOR_RULES: [(&str, SecondFactorRule); 3] = [
    ("optional", SecondFactorRule::Optional),
    ("admins", SecondFactorRule::Admins),
    ("all", SecondFactorRule::All),
];

/// How staff sign in and are notified.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
pub struct AccountRules {
    /// Who must use an authenticator app in addition to their password, from their next sign-in on. It does
    /// not apply to bots, API keys and single sign-on.
    #[key(Choice(&SECOND_FACTOR_RULES))]
    pub second_factor: SecondFactorRule,
    /// Where staff open Holdfast, such as `https://desk.example.com`. Links in emails start with it. Staff
    /// need it and a mail server to reset their passwords.
    #[key(base_url())]
    pub staff_url: Option<String>,
    /// One sign-in serves all tabs of a browser until it is closed. Otherwise each tab has its own,
    /// which ends with the tab; that is safer on shared computers.
    #[key(Flag)]
    pub share_sign_in: bool,
    /// Emails agents the numbers of their new unread, mentioned and unattended conversations, at most every
    /// 15 minutes. It needs a mail server.
    #[key(Flag)]
    pub notify: bool,
    /// Lets agents get push notifications of assignments and mentions, through the browser vendor's
    /// service. They have no chat text or customer data.
    #[key(Flag)]
    pub staff_push: bool,
    /// The URL of a Slack incoming webhook, which gets the numbers of everyone's new work.
    #[key(secret(limits::URL_BYTES, check_url), empty_if_unavailable)]
    pub slack_url: Option<Secret>,
    /// The URL of a Microsoft Teams workflow's webhook, which gets the numbers of everyone's new work.
    #[key(secret(limits::URL_BYTES, check_url), empty_if_unavailable)]
    pub teams_url: Option<Secret>,
    /// Encrypts the stored secrets of authenticator apps. Use at least 32 random characters in a secret file,
    /// so that backups do not contain the key.
    #[key(secret(limits::SERVICE_TEXT_BYTES, check_key), empty_if_unavailable)]
    pub encryption_key: Option<Secret>,
    /// The key that is being replaced. An account moves to the new key when it next uses its app.
    #[key(secret(limits::SERVICE_TEXT_BYTES, check_key), empty_if_unavailable)]
    pub previous_encryption_key: Option<Secret>,
}

/// Who must have a second factor.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum SecondFactorRule {
    #[default]
    Optional,
    Admins,
    /// Everyone except bots.
    All,
}

impl Center {
    /// Whether this agent needs a second factor to sign in with a password.
    #[must_use]
    pub fn requires_second_factor(&self, agent: &Agent) -> bool {
        match self.accounts.as_ref().map(|rules| rules.second_factor).unwrap_or_default() {
            SecondFactorRule::Optional => false,
            SecondFactorRule::Admins => agent.roles.contains(&StaffRole::Admin),
            SecondFactorRule::All => !agent.is_bot,
        }
    }

    /// The configured URL of the staff pages, without a trailing slash.
    #[must_use]
    pub fn staff_url(&self) -> Option<&str> {
        self.accounts.as_ref()?.staff_url.as_deref()
    }

    /// The agent with this sign-in name, or else the only one with this email address.
    #[must_use]
    pub fn account(&self, typed: &str) -> Option<(&AgentId, &Agent)> {
        let address = fold_name(typed);
        let has_address =
            |agent: &Agent| agent.email.as_ref().is_some_and(|email| email.to_lowercase() == address);
        // Always compares every address, so that the time does not reveal a match.
        let matches: Vec<_> = self.agents.iter().filter(|(_, agent)| has_address(agent)).collect();
        self.agent(typed).or(matches.first().copied().filter(|_| matches.len() == 1))
    }
}

impl Agent {
    /// Where the account's emails go: `email`, or else the sign-in name if it is an address.
    #[must_use]
    pub fn email_address<'a>(&'a self, name: &'a AgentId) -> Option<&'a str> {
        self.email.as_deref().or_else(|| check_email(&name.0).is_ok().then_some(name.0.as_str()))
    }
}

fn check_key(key: &str) -> Result<(), &'static str> {
    let expected = "must have at least 32 characters; generate it with `openssl rand -base64 32`";
    if key.len() >= 32 { Ok(()) } else { Err(expected) }
}

pub(super) fn check_email(text: &str) -> Result<(), &'static str> {
    let is_part =
        |part: &str| !part.is_empty() && !part.contains(|c: char| c.is_whitespace() || "@<>,;\"".contains(c));
    match text.split_once('@') {
        Some((local, domain)) if is_part(local) && is_part(domain) => Ok(()),
        _ => Err("must be one email address, such as ann@example.com"),
    }
}
