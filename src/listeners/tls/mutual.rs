//! Mutual TLS between nodes. A node uses one certificate for both inbound and outbound connections, and
//! verifies its peers against the configured CAs. A reload affects only new connections.

use std::sync::Arc;
use std::time::SystemTime;

use holdfast_cluster::link::{DialerTls, Port};
use parking_lot::Mutex;
use rustls::pki_types::ServerName;
use rustls::server::WebPkiClientVerifier;
use rustls::{ClientConfig, RootCertStore, ServerConfig};

use super::{
    ReloadableTls, TlsError, certificates, changed_at, earliest_expiry, file_error, read_key_pair,
    report_expiry,
};
use crate::settings::PeerTls;

/// The modification times of the certificate, the key and the CA file.
type ModifiedTimes = [Option<SystemTime>; 3];

/// A node's TLS configuration for inbound and outbound peer connections.
#[derive(Debug)]
pub struct MutualTls {
    files: PeerTls,
    modified_at: Mutex<ModifiedTimes>,
    inbound: Mutex<Arc<ServerConfig>>,
    outbound: Arc<DialerTls>,
    /// The peer listener's port; `None` until the port is open. Each reload gives the port the new inbound
    /// configuration.
    port: Mutex<Option<Arc<Port>>>,
}

impl MutualTls {
    /// Loads the files.
    pub fn open(files: PeerTls) -> Result<Self, TlsError> {
        let modified_at = Mutex::new(modified_times(&files));
        let (inbound, outbound) = read(&files)?;
        let name = files.expected_name.clone().map(ServerName::try_from).transpose();
        let name = name.map_err(|error| TlsError::InvalidName(error.to_string()))?;
        let outbound = DialerTls::new(outbound, name);
        Ok(Self { files, modified_at, inbound: Mutex::new(inbound), outbound, port: Mutex::default() })
    }

    /// The current configuration for inbound connections.
    pub fn inbound(&self) -> Arc<ServerConfig> {
        self.inbound.lock().clone()
    }

    /// The configuration for outbound connections. Every reload updates the returned value.
    pub fn outbound(&self) -> Arc<DialerTls> {
        self.outbound.clone()
    }

    /// Registers the peer port, so that every reload updates the port's TLS configuration.
    pub fn register_port(&self, port: Arc<Port>) {
        port.replace_tls(self.inbound());
        *self.port.lock() = Some(port);
    }
}

impl ReloadableTls for MutualTls {
    fn reload(&self) -> Result<bool, TlsError> {
        let now = modified_times(&self.files);
        if *self.modified_at.lock() == now {
            return Ok(false);
        }
        let (inbound, outbound) = read(&self.files)?;
        *self.inbound.lock() = inbound.clone();
        self.outbound.replace(outbound);
        if let Some(port) = &*self.port.lock() {
            port.replace_tls(inbound);
        }
        *self.modified_at.lock() = now;
        Ok(true)
    }
}

fn modified_times(files: &PeerTls) -> ModifiedTimes {
    [&files.certificate, &files.key, &files.ca].map(|file| changed_at(file))
}

fn read(files: &PeerTls) -> Result<(Arc<ServerConfig>, Arc<ClientConfig>), TlsError> {
    let provider = Arc::new(rustls::crypto::aws_lc_rs::default_provider());
    let mut roots = RootCertStore::empty();
    for authority in certificates(&files.ca)? {
        roots.add(authority).map_err(|error| file_error(&files.ca, &error))?;
    }
    let roots = Arc::new(roots);
    let (chain, key) = read_key_pair(&files.certificate, &files.key)?;
    let verifier = WebPkiClientVerifier::builder_with_provider(roots.clone(), provider.clone());
    let verifier = verifier.build().map_err(|error| file_error(&files.ca, &error))?;
    let inbound =
        ServerConfig::builder_with_provider(provider.clone()).with_safe_default_protocol_versions()?;
    let inbound =
        inbound.with_client_cert_verifier(verifier).with_single_cert(chain.clone(), key.clone_key())?;
    let outbound = ClientConfig::builder_with_provider(provider).with_safe_default_protocol_versions()?;
    let expires_at = earliest_expiry(&chain);
    let outbound = outbound.with_root_certificates(roots).with_client_auth_cert(chain, key)?;
    report_expiry("peer", expires_at);
    Ok((Arc::new(inbound), Arc::new(outbound)))
}
