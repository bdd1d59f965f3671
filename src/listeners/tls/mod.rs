//! TLS certificates that are reloaded when their files change. If the new files are invalid, the old
//! certificate stays active. [`Tls`] is for a listener, and [`MutualTls`] is for the links between nodes.

mod mutual;

use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::SystemTime;

use arc_swap::ArcSwap;
pub use mutual::MutualTls;
use parking_lot::Mutex;
use rustls::ServerConfig;
use rustls::pki_types::pem::PemObject as _;
use rustls::pki_types::{CertificateDer, PrivateKeyDer};
use tokio_rustls::TlsAcceptor;

/// Why a certificate cannot be used.
#[derive(Debug, thiserror::Error)]
pub enum TlsError {
    /// A file cannot be read, or is not valid PEM.
    #[error("{file}: {problem}")]
    File { file: PathBuf, problem: String },
    #[error("the certificate and key cannot be used together: {0}")]
    KeyMismatch(#[from] rustls::Error),
    /// `tls_name` is not a valid server name.
    #[error("tls_name: {0}")]
    InvalidName(String),
}

/// A TLS configuration that can be reloaded from its files.
pub trait ReloadableTls: Send + Sync {
    /// Reloads the files if they have changed, and returns whether a new configuration is now active.
    fn reload(&self) -> Result<bool, TlsError>;
}

/// The modification times of the certificate and the key.
type ModifiedTimes = (Option<SystemTime>, Option<SystemTime>);

/// The TLS configuration of one listener.
#[derive(Debug)]
pub struct Tls {
    listener: &'static str,
    certificate: PathBuf,
    key: PathBuf,
    config: ArcSwap<ServerConfig>,
    modified_at: Mutex<ModifiedTimes>,
}

impl Tls {
    /// Loads the certificate and the key.
    pub fn open(listener: &'static str, certificate: &Path, key: &Path) -> Result<Self, TlsError> {
        let modified_at = Mutex::new(modified_times(certificate, key));
        let config = ArcSwap::from(read(listener, certificate, key)?);
        Ok(Self { listener, certificate: certificate.into(), key: key.into(), config, modified_at })
    }

    /// An acceptor with the current certificate.
    pub(super) fn acceptor(&self) -> TlsAcceptor {
        TlsAcceptor::from(self.config.load_full())
    }
}

impl ReloadableTls for Tls {
    fn reload(&self) -> Result<bool, TlsError> {
        let now = modified_times(&self.certificate, &self.key);
        if *self.modified_at.lock() == now {
            return Ok(false);
        }
        self.config.store(read(self.listener, &self.certificate, &self.key)?);
        *self.modified_at.lock() = now;
        Ok(true)
    }
}

fn modified_times(certificate: &Path, key: &Path) -> ModifiedTimes {
    (changed_at(certificate), changed_at(key))
}

fn changed_at(path: &Path) -> Option<SystemTime> {
    std::fs::metadata(path).and_then(|metadata| metadata.modified()).ok()
}

fn read(listener: &'static str, certificate: &Path, key: &Path) -> Result<Arc<ServerConfig>, TlsError> {
    let (chain, private) = read_key_pair(certificate, key)?;
    let expires_at = earliest_expiry(&chain);
    let builder = ServerConfig::builder_with_provider(rustls::crypto::aws_lc_rs::default_provider().into());
    let mut config = builder
        .with_safe_default_protocol_versions()?
        .with_no_client_auth()
        .with_single_cert(chain, private)?;
    report_expiry(listener, expires_at);
    config.alpn_protocols = vec![b"http/1.1".to_vec()];
    Ok(Arc::new(config))
}

/// The earliest expiry among the certificates of a chain, in Unix seconds.
fn earliest_expiry(chain: &[CertificateDer<'_>]) -> Option<i64> {
    let read = chain.iter().filter_map(|one| x509_parser::parse_x509_certificate(one).ok());
    read.map(|(_, one)| one.validity().not_after.timestamp()).min()
}

fn report_expiry(listener: &'static str, expires_at: Option<i64>) {
    if let Some(expires_at) = expires_at {
        holdfast_metrics::listeners().certificate_expiry.with_label_values(&[listener]).set(expires_at);
    }
}

fn file_error(file: &Path, problem: &dyn std::fmt::Display) -> TlsError {
    TlsError::File { file: file.into(), problem: problem.to_string() }
}

fn certificates(file: &Path) -> Result<Vec<CertificateDer<'static>>, TlsError> {
    let all: Vec<CertificateDer<'static>> = CertificateDer::pem_file_iter(file)
        .and_then(Iterator::collect)
        .map_err(|error| file_error(file, &error))?;
    if all.is_empty() { Err(file_error(file, &"contains no certificate")) } else { Ok(all) }
}

type ChainAndKey = (Vec<CertificateDer<'static>>, PrivateKeyDer<'static>);

fn read_key_pair(certificate: &Path, key: &Path) -> Result<ChainAndKey, TlsError> {
    let chain = certificates(certificate)?;
    let private = PrivateKeyDer::from_pem_file(key).map_err(|error| file_error(key, &error))?;
    Ok((chain, private))
}
