//! Generates a self-signed TLS certificate for a local Cassandra cluster. The files are stored in the
//! cluster's folder.

use std::path::PathBuf;
use std::process::{Command, Stdio};

use anyhow::{Context as _, ensure};

use super::settings::ClusterLayout;

/// The keystore's password. Java requires a password, but the value is not secret.
const KEYSTORE_PASSWORD: &str = "holdfast-dev";

/// The PEM certificate that clients must trust.
pub fn certificate(layout: ClusterLayout) -> PathBuf {
    layout.folder().join("tls").join("ca.pem")
}

fn keystore(layout: ClusterLayout) -> PathBuf {
    layout.folder().join("tls").join("server.p12")
}

/// Generates the key and a certificate for all addresses of the cluster. Does nothing if the certificate
/// exists.
pub fn ensure_certificate(layout: ClusterLayout) -> anyhow::Result<()> {
    if certificate(layout).is_file() {
        return Ok(());
    }
    std::fs::create_dir_all(layout.folder().join("tls"))?;
    let addresses: Vec<String> = (1..=3).map(|node| format!("ip:{}", layout.ip(node))).collect();
    let san = format!("san=dns:localhost,{}", addresses.join(","));
    let mut make = keytool(layout);
    make.args(["-genkeypair", "-keyalg", "EC", "-groupname", "secp256r1", "-validity", "365"]);
    run(make.args(["-dname", "CN=holdfast-dev", "-ext", &san]))?;
    run(keytool(layout).args(["-exportcert", "-rfc", "-file"]).arg(certificate(layout)))
}

fn keytool(layout: ClusterLayout) -> Command {
    let next_to_java = super::artifacts::find_java().map(|java| java.with_file_name("keytool"));
    let mut keytool =
        Command::new(next_to_java.filter(|tool| tool.is_file()).unwrap_or_else(|| "keytool".into()));
    keytool.args(["-storetype", "PKCS12", "-storepass", KEYSTORE_PASSWORD, "-alias", "server", "-keystore"]);
    keytool.arg(keystore(layout));
    keytool
}

fn run(keytool: &mut Command) -> anyhow::Result<()> {
    let result = keytool.stdin(Stdio::null()).output().context("keytool cannot be run")?;
    ensure!(result.status.success(), "keytool failed: {}", String::from_utf8_lossy(&result.stdout));
    Ok(())
}

/// The TLS section of `cassandra.yaml`.
pub fn yaml(layout: ClusterLayout) -> String {
    let keystore = std::path::absolute(keystore(layout)).unwrap_or_else(|_| keystore(layout));
    format!(
        "client_encryption_options:\n  enabled: true\n  optional: false\n  keystore: \"{}\"\n  keystore_password: \
         {KEYSTORE_PASSWORD}\n  store_type: PKCS12\n",
        keystore.display()
    )
}
