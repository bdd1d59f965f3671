//! Secrets in the configuration: literal values and `file:NAME` references. The caller reads the files.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::ops::Deref;

use super::integrations::{Bot, BotProtocol, Mail, SigningSecrets};
use super::{Center, Parsed};

/// The prefix of a reference.
pub(super) const REFERENCE: &str = "file:";

/// Validates the value of a secret. The error says what is expected and never contains the value.
pub(super) type Check = fn(&str) -> Result<(), &'static str>;

/// The content of each secret file, or why it cannot be read.
pub type SecretFiles = BTreeMap<String, Result<Secret, String>>;

/// A secret. It dereferences to its value, which is empty for a reference that is not resolved. It has no
/// `Display`, and `Debug` omits the value.
#[derive(Clone, Default)]
pub struct Secret {
    value: String,
    reference: Option<(String, Check)>,
}

impl Secret {
    pub(super) fn reference(name: &str, check: Check) -> Self {
        Self { value: String::new(), reference: Some((name.to_owned(), check)) }
    }

    /// The name of the file, if this is a reference.
    #[must_use]
    pub fn file(&self) -> Option<&str> {
        self.reference.as_ref().map(|(name, _)| name.as_str())
    }

    /// Whether there is a value or a reference.
    pub(super) fn is_set(&self) -> bool {
        self.reference.is_some() || !self.value.is_empty()
    }

    /// Without surrounding whitespace.
    pub(super) fn trimmed(self) -> Self {
        Self { value: self.value.trim().to_owned(), ..self }
    }

    fn resolve(&mut self, files: &SecretFiles) -> Result<(), String> {
        let Some((name, check)) = &self.reference else { return Ok(()) };
        let value = match files.get(name) {
            Some(Ok(value)) => value,
            Some(Err(why)) => return Err(format!("the secret file `{name}` {why}")),
            None => return Err(format!("the secret file `{name}` was not read")),
        };
        check(value).map_err(|why| format!("the secret file `{name}` is invalid: its content {why}"))?;
        self.value.clone_from(&value.value);
        Ok(())
    }
}

impl Deref for Secret {
    type Target = str;

    fn deref(&self) -> &str {
        &self.value
    }
}

impl From<String> for Secret {
    fn from(value: String) -> Self {
        Self { value, reference: None }
    }
}

impl From<&str> for Secret {
    fn from(value: &str) -> Self {
        value.to_owned().into()
    }
}

impl PartialEq for Secret {
    fn eq(&self, other: &Self) -> bool {
        self.value == other.value && self.file() == other.file()
    }
}

impl Eq for Secret {}

impl fmt::Debug for Secret {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.file() {
            Some(name) => write!(f, "Secret({REFERENCE}{name})"),
            None => f.write_str("Secret(redacted)"),
        }
    }
}

/// Whether `name` is a valid name of a secret file: the characters of a Kubernetes Secret key, so no path
/// separator, and no leading dot, which excludes `..` and the `..data` link of Kubernetes.
#[must_use]
pub fn is_secret_file_name(name: &str) -> bool {
    (1..=253).contains(&name.len())
        && !name.starts_with('.')
        && name.bytes().all(|b| b.is_ascii_alphanumeric() || b"-_.".contains(&b))
}

impl Center {
    /// The names of all referenced files.
    pub fn secret_files(&mut self) -> BTreeSet<String> {
        let mut names = BTreeSet::new();
        self.retain_secrets(|_, secret| {
            names.extend(secret.file().map(str::to_owned));
            true
        });
        names
    }

    /// Resolves all references and returns the error for each key that cannot be resolved. Such a key fails
    /// closed: see [`Self::retain_secrets`].
    pub fn resolve_secrets(&mut self, files: &SecretFiles) -> BTreeMap<String, String> {
        let mut errors = BTreeMap::new();
        self.retain_secrets(|key, secret| {
            secret.resolve(files).map_err(|why| errors.insert(key, why)).is_ok()
        });
        errors
    }

    /// For a version stored below level 3: `file:NAME` was a literal value when it was applied, and remains
    /// one.
    pub fn treat_references_as_literals(&mut self) {
        self.retain_secrets(|_, secret| {
            if let Some(name) = secret.file() {
                *secret = format!("{REFERENCE}{name}").into();
            }
            true
        });
    }

    /// Visits every secret with its key. When `usable` returns false, whatever depends on the secret is
    /// disabled.
    fn retain_secrets(&mut self, mut usable: impl FnMut(String, &mut Secret) -> bool) {
        for (name, service) in &mut self.services {
            service.identity_key.take_if(|key| !usable(format!("service.{name}.identity_key"), key));
        }
        // The provider stays, because removing it would lift `passwords = "admins"`. Its secret stays empty,
        // so the code exchange fails.
        for (name, provider) in &mut self.sign_in {
            if let Some(secret) = &mut provider.secret {
                usable(format!("sign_in.{name}.secret"), secret);
            }
        }
        let mut all_usable = |table: String, secrets: Vec<(&str, &mut Secret)>| {
            let results = secrets.into_iter().map(|(key, secret)| usable(format!("{table}.{key}"), secret));
            results.filter(|usable| !usable).count() == 0
        };
        self.bots.retain(|name, bot| all_usable(format!("bot.{name}"), of_bot(bot)));
        self.webhooks.retain(|name, to| {
            all_usable(format!("webhook.{name}"), of_endpoint(&mut to.url, &mut to.secrets))
        });
        self.mail.take_if(|mail| !all_usable("mail".to_owned(), of_mail(mail)));
    }
}

type Keyed<'a> = Vec<(&'static str, &'a mut Secret)>;

fn of_endpoint<'a>(url: &'a mut Secret, signing: &'a mut SigningSecrets) -> Keyed<'a> {
    let mut secrets = vec![("url", url), ("secret", &mut signing.current)];
    secrets.extend(signing.previous.as_mut().map(|previous| ("previous_secret", previous)));
    secrets
}

fn of_bot(bot: &mut Bot) -> Keyed<'_> {
    let mut secrets = of_endpoint(&mut bot.url, &mut bot.secrets);
    match &mut bot.protocol {
        BotProtocol::Webhook | BotProtocol::Rasa => {}
        BotProtocol::Llm(llm) => secrets.push(("key", &mut llm.key)),
        BotProtocol::Dialogflow(agent) => {
            secrets.push(("private_key_id", &mut agent.private_key_id));
            secrets.push(("private_key", &mut agent.private_key));
        }
        BotProtocol::Lex(lex) => {
            secrets.push(("access_key_id", &mut lex.access_key_id));
            secrets.push(("secret_access_key", &mut lex.secret_access_key));
            secrets.extend(lex.session_token.as_mut().map(|token| ("session_token", token)));
        }
    }
    secrets
}

fn of_mail(mail: &mut Mail) -> Keyed<'_> {
    let mut secrets = vec![("smtp", &mut mail.smtp)];
    secrets.extend(mail.password.as_mut().map(|password| ("password", password)));
    secrets.extend(mail.oauth.as_mut().map(|client| ("oauth_client_secret", &mut client.client_secret)));
    secrets
}

/// The texts may hold literal secrets.
impl fmt::Debug for Parsed {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Parsed")
            .field("center", &self.center)
            .field("warnings", &self.warnings)
            .finish_non_exhaustive()
    }
}
