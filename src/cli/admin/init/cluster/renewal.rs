//! `renew-certificates`: replaces the certificates in the folders that `init --cluster` wrote.

use std::net::Ipv4Addr;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, ensure};
use clap::Args;
use rcgen::{Issuer, KeyPair};
use rustls::pki_types::CertificateDer;
use rustls::pki_types::pem::PemObject as _;
use x509_parser::certificate::X509Certificate;
use x509_parser::extensions::{GeneralName, ParsedExtension};
use x509_parser::parse_x509_certificate;

use super::{
    CA_KEY_FILE, CERTIFICATE_DAYS, HAPROXY_CERTIFICATE_PATH, SETTINGS_DIRECTORY, haproxy_certificate,
    machine_certificates,
};
use crate::cli::UsageError;
use crate::cli::admin::init::certificates;
use crate::cli::admin::init::files::{self, PRIVATE_MODE};
use crate::exit::Exit;

/// Copying the whole folder would undo the machine's own edits and its own HAProxy certificate. Cassandra
/// reads its certificate only at startup, and so does the node's client for Cassandra.
const INSTALL_COMMANDS: &str = "\
cd 10.0.0.1/etc
cp --parents holdfast/peer.key holdfast/peer.pem holdfast-cassandra/server.pem /etc
if openssl verify -no_check_time -trusted holdfast/ca.pem /etc/haproxy/holdfast.pem >/dev/null 2>&1; then
    cp haproxy/holdfast.pem /etc/haproxy && systemctl reload haproxy
fi
systemctl restart cassandra
timeout 15m sh -c 'until nodetool statusbinary 2>/dev/null | grep -qx running; do sleep 5; done'
systemctl restart holdfast";

/// Options of `renew-certificates`.
#[derive(Debug, Args)]
#[command(after_help = "\
Replaces the keys and certificates of each node and Cassandra server, and HAProxy's unless it is your own.
The CA stays the same, so old and new certificates work together. It prints how to install the new ones.

Example:
  holdfast renew-certificates cluster")]
pub struct Renewal {
    /// Directory with ca.key and the three machines' folders
    #[arg(value_name = "DIR", default_value = ".")]
    directory: PathBuf,
}

impl Renewal {
    /// Issues the certificates, and prints how to install them.
    pub fn run(&self) -> anyhow::Result<Exit> {
        let key_file = self.directory.join(CA_KEY_FILE);
        let key = std::fs::read_to_string(&key_file).map_err(|error| path_error(&key_file, &error))?;
        let machines = self.machine_addresses()?;
        let mut renewed = Vec::new();
        for machine in &machines {
            let folder = self.directory.join(machine.to_string());
            let (etc, ca_file) = (folder.join("etc"), folder.join(SETTINGS_DIRECTORY).join("ca.pem"));
            let ca = CertificateDer::from_pem_file(&ca_file).map_err(|error| path_error(&ca_file, &error))?;
            let (_, ca) = parse_x509_certificate(&ca).map_err(|error| path_error(&ca_file, &error))?;
            let pair = KeyPair::from_pem(&key).map_err(|error| path_error(&key_file, &error))?;
            let issuer = issuer(pair, &ca).ok_or_else(|| {
                UsageError(format!("{} is not the key of {}", key_file.display(), ca_file.display()))
            })?;
            let mut texts = Vec::from(machine_certificates(*machine, &issuer)?);
            if let Some(address) = issued_address(&etc.join(HAPROXY_CERTIFICATE_PATH), &ca) {
                texts.push((HAPROXY_CERTIFICATE_PATH, haproxy_certificate(address, &issuer)?));
            }
            for (name, text) in texts {
                let path = etc.join(name);
                path.metadata().map_err(|error| path_error(&path, &error))?;
                renewed.push((path, text));
            }
        }
        files::replace(&renewed, PRIVATE_MODE)?;
        println!("Renewed for {CERTIFICATE_DAYS} days:\n");
        for (path, _) in &renewed {
            println!("  {}", path.display());
        }
        println!("\nCopy each folder to its machine. On one machine at a time, run this as root, with that");
        println!("machine's folder in the first line:\n");
        println!("{}", INSTALL_COMMANDS.replace("10.0.0.1", &machines[0].to_string()));
        println!(
            "\nBefore the next machine, wait until `holdfast cluster status` lists three nodes as `up`."
        );
        Ok(Exit::Success)
    }

    /// The addresses that name the folders. The certificates of a forgotten machine would expire.
    fn machine_addresses(&self) -> anyhow::Result<Vec<Ipv4Addr>> {
        let context = || format!("cannot list {}", self.directory.display());
        let mut machines = Vec::new();
        for entry in self.directory.read_dir().with_context(context)? {
            machines.extend(entry.with_context(context)?.file_name().to_string_lossy().parse::<Ipv4Addr>());
        }
        let problem = format!("expected the folders of three machines, but found {}", machines.len());
        ensure!(machines.len() >= 3, path_error(&self.directory, &problem));
        machines.sort_unstable();
        Ok(machines)
    }
}

/// `None` unless the key belongs to the CA.
fn issuer(key: KeyPair, ca: &X509Certificate<'_>) -> Option<Issuer<'static, KeyPair>> {
    let key_id = ca.iter_extensions().find_map(|extension| match extension.parsed_extension() {
        ParsedExtension::SubjectKeyIdentifier(id) => Some(id.0),
        _ => None,
    })?;
    let is_its_key = *ca.public_key().subject_public_key.data == *key.public_key_raw();
    is_its_key.then(|| certificates::issuer(key, key_id))
}

fn path_error(path: &Path, problem: &dyn std::fmt::Display) -> UsageError {
    let path = path.display();
    UsageError(format!("{path}: {problem}; name a directory with all that `holdfast init --cluster` wrote"))
}

/// The shared address, if the file has a certificate of this CA for only that address. Any other one is the
/// operator's, or the self-signed one of release 0.6.0, which does not expire.
fn issued_address(file: &Path, ca: &X509Certificate<'_>) -> Option<Ipv4Addr> {
    let der = CertificateDer::from_pem_file(file).ok()?;
    let (_, certificate) = parse_x509_certificate(&der).ok()?;
    let names = certificate.subject_alternative_name().ok()??;
    match names.value.general_names[..] {
        [GeneralName::IPAddress(octets)] if certificate.issuer().as_raw() == ca.subject().as_raw() => {
            <[u8; 4]>::try_from(octets).ok().map(Ipv4Addr::from)
        }
        _ => None,
    }
}
