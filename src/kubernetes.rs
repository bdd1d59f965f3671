//! A client for the Kubernetes API, with the credentials of the pod's service account.

use std::path::PathBuf;
use std::time::Duration;

use anyhow::Context as _;
use holdfast_base::limits;
use parking_lot::Mutex;
use reqwest::{Method, RequestBuilder};

const SERVICE_ACCOUNT_DIR: &str = "/var/run/secrets/kubernetes.io/serviceaccount";

/// The core API of the pod's namespace.
pub(crate) struct NamespaceClient {
    /// The CA bundle and the client built from it. Kubernetes rotates the bundle.
    client: Mutex<(Vec<u8>, reqwest::Client)>,
    url: String,
    account_dir: PathBuf,
}

impl NamespaceClient {
    pub(crate) fn in_cluster() -> anyhow::Result<Self> {
        let env_var = |name: &str| {
            let value = std::env::var(name).ok().filter(|value| !value.is_empty());
            value.with_context(|| format!("this is not a Kubernetes pod: {name} is missing"))
        };
        let host = env_var("KUBERNETES_SERVICE_HOST")?;
        let host = if host.contains(':') { format!("[{host}]") } else { host };
        Self::with_server(
            &format!("https://{host}:{}", env_var("KUBERNETES_SERVICE_PORT")?),
            SERVICE_ACCOUNT_DIR.into(),
        )
    }

    /// Uses the API server at this URL, and the credentials in the directory `account_dir`.
    pub(crate) fn with_server(server: &str, account_dir: PathBuf) -> anyhow::Result<Self> {
        let read = |name: &str| {
            let file = account_dir.join(name);
            std::fs::read(&file).with_context(|| format!("{} is missing", file.display()))
        };
        let authorities = read("ca.crt")?;
        let namespace = String::from_utf8(read("namespace")?).context("cannot read the namespace name")?;
        let client = Mutex::new((authorities.clone(), build_client(&authorities)?));
        Ok(Self { client, url: format!("{server}/api/v1/namespaces/{}", namespace.trim()), account_dir })
    }

    /// An authenticated request. It rereads the token and the CA bundle, because Kubernetes rotates both.
    pub(crate) async fn request(&self, method: Method, path: &str) -> anyhow::Result<RequestBuilder> {
        let token = tokio::fs::read_to_string(self.account_dir.join("token"))
            .await
            .context("cannot read the service account token")?;
        let authorities = tokio::fs::read(self.account_dir.join("ca.crt"))
            .await
            .context("cannot read the CA certificates")?;
        let mut cached = self.client.lock();
        if cached.0 != authorities {
            *cached = (authorities.clone(), build_client(&authorities)?);
        }
        Ok(cached.1.request(method, format!("{}/{path}", self.url)).bearer_auth(token.trim()))
    }
}

fn build_client(authorities: &[u8]) -> anyhow::Result<reqwest::Client> {
    let client = reqwest::Client::builder()
        // The API server is inside the cluster, so ignore HTTPS_PROXY.
        .no_proxy()
        .tls_certs_only(reqwest::Certificate::from_pem_bundle(authorities)?)
        .timeout(Duration::from_millis(limits::KUBERNETES_TIMEOUT_MS));
    Ok(client.build()?)
}
