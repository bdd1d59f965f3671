//! Generates the certificates for mutual TLS in a local cluster: a test CA, and one certificate per process.

use std::os::unix::fs::OpenOptionsExt as _;
use std::path::{Path, PathBuf};

use anyhow::Context as _;
use rcgen::KeyPair;

use crate::tls::Authority;

/// The TLS files of one process.
#[derive(Debug, Clone)]
pub struct TlsFiles {
    pub certificate: PathBuf,
    pub key: PathBuf,
    pub ca: PathBuf,
}

impl TlsFiles {
    fn new(folder: &Path, name: &str) -> Self {
        let file = |name: String| folder.join(name);
        Self {
            certificate: file(format!("{name}.pem")),
            key: file(format!("{name}.key")),
            ca: file("ca.pem".into()),
        }
    }

    /// The environment variables that configure a process to use these files.
    pub fn env_vars(&self) -> [(&'static str, &Path); 3] {
        [
            ("HOLDFAST_LISTEN__PEER__TLS_CERTIFICATE", &self.certificate),
            ("HOLDFAST_LISTEN__PEER__TLS_KEY", &self.key),
            ("HOLDFAST_LISTEN__PEER__TLS_CA", &self.ca),
        ]
    }
}

/// Returns the TLS files for a process that listens on the loopback address. Generates any missing files.
pub fn ensure(folder: &Path, name: &str) -> anyhow::Result<TlsFiles> {
    ensure_for(folder, name, &["127.0.0.1", "localhost"])
}

/// Like [`ensure`], but issues the certificate for `hosts`, which are host names or IP addresses.
pub fn ensure_for(folder: &Path, name: &str, hosts: &[&str]) -> anyhow::Result<TlsFiles> {
    std::fs::create_dir_all(folder)?;
    let files = TlsFiles::new(folder, name);
    let ca_key = folder.join("ca.key");
    if !files.ca.is_file() {
        let authority = Authority::generate()?;
        write_private(&ca_key, &authority.key_pem())?;
        write_private(&files.ca, &authority.certificate.pem())?;
    }
    if !files.certificate.is_file() {
        let key = std::fs::read_to_string(&ca_key).context("cannot read the CA key")?;
        let issued = Authority::with_key(KeyPair::from_pem(&key)?)?.issue(hosts)?;
        write_private(&files.key, &issued.signing_key.serialize_pem())?;
        write_private(&files.certificate, &issued.cert.pem())?;
    }
    Ok(files)
}

/// Writes a file that only its owner can read.
pub fn write_private(file: &Path, text: &str) -> anyhow::Result<()> {
    use std::io::Write as _;
    let opened = std::fs::File::options().create(true).write(true).truncate(true).mode(0o600).open(file);
    opened
        .and_then(|mut file| file.write_all(text.as_bytes()))
        .with_context(|| format!("cannot write {}", file.display()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn existing_certificates_are_reused() {
        let folder = std::env::temp_dir().join(format!("holdfast-xtask-tls-{}", std::process::id()));
        let read = |file: &Path| std::fs::read_to_string(file).unwrap();
        let first = ensure(&folder, "n1").unwrap();
        let ca = read(&first.ca);
        let own = read(&first.certificate);
        let other = ensure(&folder, "n2").unwrap();
        assert_eq!(read(&ensure(&folder, "n1").unwrap().certificate), own);
        assert_eq!(read(&other.ca), ca);
        assert_ne!(read(&other.certificate), own);
        std::fs::remove_dir_all(folder).unwrap();
    }
}
