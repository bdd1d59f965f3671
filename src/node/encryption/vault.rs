//! A client of the Transit secrets engine of Vault and OpenBao.

use std::time::Duration;

use holdfast_encryption::keys::{Key, WrappedKey};
use reqwest::{ClientBuilder, StatusCode, redirect};
use secrecy::zeroize::Zeroizing;
use secrecy::{ExposeSecret as _, SecretString};
use serde::Deserialize;
use serde_json::{Value, json};
use xxhash_rust::xxh3::xxh3_64;

use super::KeyError;
use super::source::read_secret;
use crate::node::config::Vault;
use crate::outbound::http_client;

const TIMEOUT: Duration = Duration::from_secs(10);
const RESPONSE_BYTES: usize = 16 * 1024;

/// One key of the engine.
pub(in crate::node) struct Transit(pub Vault);

#[derive(Default, Deserialize)]
#[serde(default)]
struct Response {
    data: Option<Data>,
    errors: Vec<String>,
}

#[derive(Deserialize)]
struct Data {
    #[serde(rename = "plaintext", alias = "ciphertext")]
    text: SecretString,
}

impl Transit {
    fn mount_and_key(&self) -> (&str, &str) {
        self.0.key.rsplit_once('/').unwrap_or(("transit", self.0.key.as_str()))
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
        let plain = self.call("decrypt", body).await?;
        Key::from_base64(plain.expose_secret())
            .ok_or_else(|| KeyError::Vault("it returned no data key".into()))
    }

    /// Status 400 means that the key does not exist or does not fit. Every other failure may be temporary.
    async fn call(&self, operation: &str, body: Value) -> Result<SecretString, KeyError> {
        let (status, Response { data, errors }) =
            self.post(operation, body).await.map_err(KeyError::Vault)?;
        let errors: Vec<&str> = errors.iter().flat_map(|error| error.split_whitespace()).collect();
        let reason = if errors.is_empty() { "no result".to_owned() } else { errors.join(" ") };
        let problem = format!("{} responded with {status}: {reason}", self.0.url);
        match data {
            Some(data) if status.is_success() => Ok(data.text),
            _ if status == StatusCode::BAD_REQUEST => Err(KeyError::Settings(problem)),
            _ => Err(KeyError::Vault(problem)),
        }
    }

    async fn post(&self, operation: &str, body: Value) -> Result<(StatusCode, Response), String> {
        let Vault { url, token_file, namespace, .. } = &self.0;
        // An agent may write or replace the token while a node waits.
        let token = read_secret(token_file)?;
        let client = http_client::build(|builder: ClientBuilder| {
            let builder = builder.timeout(TIMEOUT).redirect(redirect::Policy::none());
            if self.0.is_loopback() { builder.no_proxy() } else { builder }
        });
        let (mount, key) = self.mount_and_key();
        let path = format!("{}/v1/{mount}/{operation}/{key}", url.trim_end_matches('/'));
        let mut request = client.map_err(|error| error.to_string())?.post(path).json(&body);
        request = request.header("x-vault-token", token.trim()).header("x-vault-request", "true");
        if !namespace.is_empty() {
            request = request.header("x-vault-namespace", namespace);
        }
        let failed = |error| format!("no response from {url}: {}", http_client::describe(error));
        let (mut response, mut bytes) =
            (request.send().await.map_err(failed)?, Zeroizing::new(Vec::<u8>::new()));
        while let Some(piece) = response.chunk().await.map_err(failed)? {
            if bytes.len() + piece.len() > RESPONSE_BYTES {
                break;
            }
            bytes.extend_from_slice(&piece);
        }
        Ok((response.status(), serde_json::from_slice(&bytes).unwrap_or_default()))
    }
}
