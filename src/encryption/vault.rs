//! A client of the Transit secrets engine of Vault and OpenBao, and of their Kubernetes auth method.

use std::time::Duration;

use holdfast_encryption::keys::{Key, WrappedKey};
use holdfast_integrations::http_client;
use reqwest::{Client, ClientBuilder, StatusCode, redirect};
use secrecy::zeroize::Zeroizing;
use secrecy::{ExposeSecret as _, SecretString};
use serde::Deserialize;
use serde_json::{Value, json};
use xxhash_rust::xxh3::xxh3_64;

use super::KeyError;
use super::source::read_secret;
use crate::settings::Vault;

const TIMEOUT: Duration = Duration::from_secs(10);
const RESPONSE_BYTES_MAX: usize = 16 * 1024;

pub(crate) struct TransitKey {
    pub vault: Vault,
    /// The role to sign in with. Without one, the token file holds a Vault token.
    pub role: Option<String>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Response {
    data: Option<Data>,
    auth: Option<Auth>,
    errors: Vec<String>,
}

#[derive(Deserialize)]
struct Auth {
    client_token: SecretString,
}

#[derive(Deserialize)]
struct Data {
    #[serde(rename = "plaintext", alias = "ciphertext")]
    text: SecretString,
}

impl TransitKey {
    fn mount_and_key(&self) -> (&str, &str) {
        self.vault.key.rsplit_once('/').unwrap_or(("transit", self.vault.key.as_str()))
    }

    pub(super) fn name(&self) -> String {
        let (mount, key) = self.mount_and_key();
        format!("vault:{mount}/{key}")
    }

    pub(super) async fn wrap(&self, data_key: &Key) -> Result<WrappedKey, KeyError> {
        let body = json!({"plaintext": data_key.to_base64().expose_secret()});
        let wrapped = self.call("encrypt", body).await?.expose_secret().as_bytes().to_vec();
        // A token that may only encrypt would leave a copy that no node can use.
        if self.unwrap_key(&wrapped).await?.fingerprint() != data_key.fingerprint() {
            return Err(KeyError::Vault("it decrypted the data key incorrectly".into()));
        }
        // The suffix distinguishes the versions of a key, and keys with the same name on two servers.
        let name = format!("{}:{:08x}", self.name(), xxh3_64(&wrapped) >> 32);
        Ok(WrappedKey { name, wrapped: wrapped.into() })
    }

    pub(super) async fn unwrap_key(&self, wrapped: &[u8]) -> Result<Key, KeyError> {
        let body = json!({"ciphertext": String::from_utf8_lossy(wrapped)});
        let plaintext = self.call("decrypt", body).await?;
        Key::from_base64(plaintext.expose_secret())
            .ok_or_else(|| KeyError::Vault("it returned no data key".into()))
    }

    /// Status 400 means that the key does not exist or does not fit. Every other failure may be temporary.
    async fn call(&self, operation: &str, body: Value) -> Result<SecretString, KeyError> {
        let client = http_client::build(|builder: ClientBuilder| {
            let builder = builder.timeout(TIMEOUT).redirect(redirect::Policy::none());
            if self.vault.is_loopback() { builder.no_proxy() } else { builder }
        });
        let client = client.map_err(|error| KeyError::Vault(error.to_string()))?;
        let token = self.token(&client).await.map_err(KeyError::Vault)?;
        let (mount, key) = self.mount_and_key();
        let result = self.post(&client, &format!("{mount}/{operation}/{key}"), Some(&token), body).await;
        if self.role.is_some() {
            // Otherwise every check would leave a lease in Vault. If this fails, the token expires by itself.
            let _ = self.post(&client, "auth/token/revoke-self", Some(&token), json!({})).await;
        }
        let (status, Response { data, errors, .. }) = result.map_err(KeyError::Vault)?;
        match data {
            Some(data) if status.is_success() => Ok(data.text),
            _ if status == StatusCode::BAD_REQUEST => {
                Err(KeyError::SettingsMismatch(self.describe(status, &errors)))
            }
            _ => Err(KeyError::Vault(self.describe(status, &errors))),
        }
    }

    /// Nothing is cached: an agent or Kubernetes may replace the file, and a check must do what a start does.
    async fn token(&self, client: &Client) -> Result<SecretString, String> {
        let file = read_secret(&self.vault.token_file)?;
        let Some(role) = &self.role else { return Ok(file.trim().into()) };
        let (mount, name) = role.rsplit_once('/').unwrap_or(("kubernetes", role.as_str()));
        let body = json!({"role": name, "jwt": file.trim()});
        match self.post(client, &format!("auth/{mount}/login"), None, body).await? {
            (status, Response { auth: Some(auth), .. }) if status.is_success() => Ok(auth.client_token),
            (status, Response { errors, .. }) => Err(format!(
                "cannot sign in with the role {mount}/{name}: {}",
                self.describe(status, &errors)
            )),
        }
    }

    fn describe(&self, status: StatusCode, errors: &[String]) -> String {
        let words: Vec<&str> = errors.iter().flat_map(|error| error.split_whitespace()).collect();
        let reason = if words.is_empty() { "no result".to_owned() } else { words.join(" ") };
        format!("{} responded with {status}: {reason}", self.vault.url)
    }

    async fn post(
        &self,
        client: &Client,
        path: &str,
        token: Option<&SecretString>,
        body: Value,
    ) -> Result<(StatusCode, Response), String> {
        let Vault { url, namespace, .. } = &self.vault;
        let mut request = client.post(format!("{}/v1/{path}", url.trim_end_matches('/'))).json(&body);
        request = request.header("x-vault-request", "true");
        if let Some(token) = token {
            request = request.header("x-vault-token", token.expose_secret());
        }
        if !namespace.is_empty() {
            request = request.header("x-vault-namespace", namespace);
        }
        let failed = |error| format!("no response from {url}: {}", http_client::describe_error(error));
        let mut response = request.send().await.map_err(failed)?;
        let mut bytes = Zeroizing::new(Vec::<u8>::new());
        while let Some(piece) = response.chunk().await.map_err(failed)? {
            if bytes.len() + piece.len() > RESPONSE_BYTES_MAX {
                break;
            }
            bytes.extend_from_slice(&piece);
        }
        Ok((response.status(), serde_json::from_slice(&bytes).unwrap_or_default()))
    }
}
