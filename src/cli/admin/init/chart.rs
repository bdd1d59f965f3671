//! `holdfast chart`: the steps that the Helm chart runs before its pods start.

use std::collections::BTreeMap;
use std::time::Duration;

use anyhow::{Context as _, bail};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use clap::{Args, Subcommand};
use holdfast_runtime::SystemRuntime;
use reqwest::{Method, StatusCode};
use serde_json::{Map, Value, json};
use tokio::net::TcpStream;

use super::{ENCRYPTION_KEY_FILE, certificates, secrets};
use crate::cli::remote::block_on;
use crate::exit::Exit;
use crate::kubernetes::NamespaceClient;

/// Nothing renews the certificates of a trial.
const CERTIFICATE_DAYS: u32 = 3650;
/// Short enough to type, and 96 random bits.
const GENERATED_PASSWORD_CHARS: usize = 24;
/// The time from one attempt to the next, also if the first hangs.
const CONNECT_INTERVAL: Duration = Duration::from_secs(2);
const CONNECT_ATTEMPTS: u32 = 300;

type SecretEntries = Vec<(&'static str, String)>;

/// The subcommands of `chart`.
#[derive(Debug, Subcommand)]
pub enum Command {
    /// Create the missing Secrets in this pod's namespace. An existing Secret is never read or changed.
    Secrets(Secrets),
    /// Wait until servers accept connections. Kubernetes would wait minutes before it retries a failed step.
    Wait {
        /// The servers
        #[arg(value_name = "HOST:PORT", required = true)]
        addresses: Vec<String>,
    },
}

/// Options of `chart secrets`.
#[derive(Debug, Args)]
pub struct Secrets {
    /// The labels and annotations of each Secret
    #[arg(long, value_name = "JSON", value_parser = parse_object)]
    metadata: Map<String, Value>,
    /// A Secret with the password of the demo's agents
    #[arg(long, value_name = "SECRET")]
    password: Option<String>,
    /// A Secret with an API key and its hash
    #[arg(long, value_name = "SECRET")]
    key: Option<String>,
    /// A Secret with the key for authenticator secrets
    #[arg(long, value_name = "SECRET")]
    accounts_key: Option<String>,
    /// A Secret with a certificate for this host name, from a new CA that signs nothing else
    #[arg(long, value_name = "SECRET=HOST", value_parser = parse_secret_host)]
    certificate: Vec<(String, String)>,
}

fn parse_object(typed: &str) -> Result<Map<String, Value>, serde_json::Error> {
    serde_json::from_str(typed)
}

fn parse_secret_host(typed: &str) -> Result<(String, String), &'static str> {
    let (secret, host) = typed.split_once('=').ok_or("expected SECRET=HOST")?;
    Ok((secret.to_owned(), host.to_owned()))
}

/// Runs a subcommand of `chart`.
pub fn run(command: &Command) -> anyhow::Result<Exit> {
    match command {
        Command::Secrets(options) => block_on(options.create_missing(&NamespaceClient::in_cluster()?))?,
        Command::Wait { addresses } => addresses.iter().try_for_each(|address| block_on(wait(address)))?,
    }
    Ok(Exit::Success)
}

impl Secrets {
    fn generate(&self) -> anyhow::Result<Vec<(&String, SecretEntries)>> {
        let mut all = Vec::new();
        if let Some(name) = &self.password {
            let mut password = secrets::random_hex()?;
            password.truncate(GENERATED_PASSWORD_CHARS);
            let agents = format!("ann {password}\nben {password}\n");
            all.push((name, vec![("password", password), ("agents", agents)]));
        }
        if let Some(name) = &self.key {
            let (key, hash) = secrets::new_key()?;
            all.push((name, vec![("key", key), ("sha256", hash)]));
        }
        if let Some(name) = &self.accounts_key {
            all.push((name, vec![(ENCRYPTION_KEY_FILE, secrets::random_hex()?)]));
        }
        for (name, host) in &self.certificate {
            let authority = certificates::new_authority()?;
            let (key, certificate) =
                certificates::issue_certificate(std::slice::from_ref(host), &authority, CERTIFICATE_DAYS)?;
            // Cassandra reads both from one file.
            let both = ("server.pem", format!("{key}{certificate}"));
            all.push((
                name,
                vec![("ca.crt", authority.pem()), ("tls.crt", certificate), ("tls.key", key), both],
            ));
        }
        Ok(all)
    }

    /// No Secret depends on another, so the next run completes an interrupted one.
    async fn create_missing(&self, namespace: &NamespaceClient) -> anyhow::Result<()> {
        for (name, entries) in self.generate()? {
            let data: BTreeMap<_, _> =
                entries.into_iter().map(|(key, value)| (key, STANDARD.encode(value))).collect();
            let mut metadata = self.metadata.clone();
            metadata.insert("name".to_owned(), json!(name));
            let secret = json!({"apiVersion": "v1", "kind": "Secret", "metadata": metadata, "data": data});
            let response = namespace.request(Method::POST, "secrets").await?.json(&secret).send().await;
            let response = response.context("cannot reach the Kubernetes API server")?;
            match response.status() {
                StatusCode::CONFLICT => println!("Kept the Secret {name}"),
                status if status.is_success() => println!("Created the Secret {name}"),
                status => {
                    let details: Value = response.json().await.unwrap_or_default();
                    let message = details["message"].as_str().unwrap_or_default();
                    bail!("cannot create the Secret {name}: {status} {message}");
                }
            }
        }
        Ok(())
    }
}

async fn wait(address: &str) -> anyhow::Result<()> {
    println!("Waiting for {address}");
    let runtime = SystemRuntime::start();
    for _ in 0..CONNECT_ATTEMPTS {
        tokio::select! {
            Ok(_) = TcpStream::connect(address) => return Ok(()),
            () = runtime.sleep(CONNECT_INTERVAL) => {}
        }
    }
    bail!("{address} accepts no connections")
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use clap::Parser as _;
    use parking_lot::Mutex;

    use super::*;
    use crate::cli::{self, Cli};

    fn options(more: &str) -> Secrets {
        let line = format!(r#"holdfast chart secrets --metadata={{"labels":{{"team":"chat"}}}} {more}"#);
        let cli::Command::Chart(Command::Secrets(options)) = Cli::parse_from(line.split(' ')).command else {
            panic!("{line} is another command");
        };
        options
    }

    #[tokio::test]
    async fn only_missing_secrets_are_created_and_a_rejection_is_reported() {
        // Another test may have installed it already.
        let _ = rustls::crypto::aws_lc_rs::default_provider().install_default();
        let folder = tempfile::tempdir().expect("a temporary directory");
        for (file, text) in [("ca.crt", ""), ("namespace", "chat"), ("token", "secret")] {
            std::fs::write(folder.path().join(file), text).expect("the file should be writable");
        }
        let stored = Arc::<Mutex<BTreeMap<String, Value>>>::default();
        let known = stored.clone();
        let create = axum::routing::post(async move |axum::Json(secret): axum::Json<Value>| {
            let name = secret["metadata"]["name"].as_str().expect("a name").to_owned();
            if name == "denied" {
                return (StatusCode::FORBIDDEN, r#"{"message": "exceeded quota"}"#);
            }
            let is_new = *known.lock().entry(name).or_insert_with(|| secret.clone()) == secret;
            (if is_new { StatusCode::CREATED } else { StatusCode::CONFLICT }, "{}")
        });
        let socket = tokio::net::TcpListener::bind("127.0.0.1:0").await.expect("a port should be free");
        let address = socket.local_addr().expect("the socket should be bound").to_string();
        let app = axum::Router::new().route("/api/v1/namespaces/chat/secrets", create);
        SystemRuntime::start()
            .spawn(Box::pin(async move { axum::serve(socket, app).await.expect("it serves") }));
        wait(&address).await.expect("the mock accepts connections");
        let namespace = NamespaceClient::with_server(&format!("http://{address}"), folder.path().into())
            .expect("a client");

        options("--password=a").create_missing(&namespace).await.expect("the first run");
        let first = stored.lock()["a"].clone();
        let all =
            options("--password=a --key=b --accounts-key=c --certificate=d=x.test --certificate=e=x.test");
        all.create_missing(&namespace).await.expect("the second run");
        let stored = stored.lock().clone();
        assert_eq!((stored.len(), &stored["a"]), (5, &first));
        assert_eq!(first["metadata"], json!({"name": "a", "labels": {"team": "chat"}}));
        let text = |name: &str, key: &str| {
            let bytes = STANDARD.decode(stored[name]["data"][key].as_str().expect(key)).expect("Base64");
            String::from_utf8(bytes).expect("text")
        };
        assert!(text("a", "agents").starts_with(&format!("ann {}\n", text("a", "password"))));
        assert_eq!(text("d", "server.pem"), text("d", "tls.key") + &text("d", "tls.crt"));
        assert_ne!(text("d", "ca.crt"), text("e", "ca.crt"));

        let denied = options("--key=denied").create_missing(&namespace).await.expect_err("it is rejected");
        assert!(denied.to_string().contains("403 Forbidden exceeded quota"), "{denied}");
    }
}
