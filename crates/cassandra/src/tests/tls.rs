//! Tests certificate verification in TLS handshakes. Like the Cassandra driver, the test client identifies
//! the server only by its IP address.

use std::path::{Path, PathBuf};
use std::sync::Arc;

use rustls::pki_types::pem::PemObject as _;
use rustls::pki_types::{CertificateDer, PrivateKeyDer, ServerName};
use rustls::server::WebPkiClientVerifier;
use rustls::{RootCertStore, ServerConfig};
use tokio_rustls::{TlsAcceptor, TlsConnector};

use crate::connect::tls::client_config;
use crate::options::Tls;

struct SelfSignedFiles {
    chain: PathBuf,
    key: PathBuf,
}

fn self_signed(directory: &Path, file: &str, name: &str) -> SelfSignedFiles {
    let made = rcgen::generate_simple_self_signed(vec![name.to_owned()]).expect("a valid certificate");
    let (chain, key) = (directory.join(format!("{file}.pem")), directory.join(format!("{file}.key")));
    std::fs::write(&chain, made.cert.pem()).expect("the file should be writable");
    std::fs::write(&key, made.signing_key.serialize_pem()).expect("the file should be writable");
    SelfSignedFiles { chain, key }
}

fn read(pair: &SelfSignedFiles) -> (CertificateDer<'static>, PrivateKeyDer<'static>) {
    let chain = CertificateDer::from_pem_file(&pair.chain).expect("a valid certificate");
    (chain, PrivateKeyDer::from_pem_file(&pair.key).expect("a valid private key"))
}

fn server(own: &SelfSignedFiles, clients: Option<&SelfSignedFiles>) -> ServerConfig {
    let provider = Arc::new(rustls::crypto::aws_lc_rs::default_provider());
    let builder = ServerConfig::builder_with_provider(provider.clone());
    let builder = builder.with_safe_default_protocol_versions().expect("supported TLS versions");
    let builder = match clients {
        None => builder.with_no_client_auth(),
        Some(clients) => {
            let mut roots = RootCertStore::empty();
            roots.add(read(clients).0).expect("a valid root certificate");
            let verifier = WebPkiClientVerifier::builder_with_provider(Arc::new(roots), provider);
            builder.with_client_cert_verifier(verifier.build().expect("a valid client verifier"))
        }
    };
    let (chain, key) = read(own);
    builder.with_single_cert(vec![chain], key).expect("the key should match the certificate")
}

async fn handshake_succeeds(server: ServerConfig, tls: &Tls) -> bool {
    let (near, far) = tokio::io::duplex(64 << 10);
    let connector = TlsConnector::from(client_config(tls).expect("the TLS files should be valid"));
    let name = ServerName::IpAddress(std::net::IpAddr::from([127, 0, 0, 1]).into());
    let acceptor = TlsAcceptor::from(Arc::new(server));
    let (client, server) = tokio::join!(connector.connect(name, near), acceptor.accept(far));
    client.is_ok() && server.is_ok()
}

#[tokio::test]
async fn only_trusted_certificates_are_accepted() {
    let directory = tempfile::tempdir().expect("a temporary directory");
    let by_address = self_signed(directory.path(), "address", "127.0.0.1");
    let by_name = self_signed(directory.path(), "name", "cassandra-1.example");
    let us = self_signed(directory.path(), "us", "holdfast");
    let trust = |ca: &SelfSignedFiles, any_name| Tls {
        ca_file: ca.chain.clone(),
        identity: None,
        skip_host_name_check: any_name,
    };
    assert!(
        handshake_succeeds(server(&by_address, None), &trust(&by_address, false)).await,
        "a trusted certificate with a matching address is accepted"
    );
    assert!(
        !handshake_succeeds(server(&by_name, None), &trust(&by_name, false)).await,
        "a name mismatch is rejected"
    );
    assert!(
        handshake_succeeds(server(&by_name, None), &trust(&by_name, true)).await,
        "any_name accepts a name mismatch"
    );
    assert!(
        !handshake_succeeds(server(&by_name, None), &trust(&by_address, true)).await,
        "any_name still rejects an untrusted certificate"
    );
    assert!(
        !handshake_succeeds(server(&by_address, None), &trust(&by_name, false)).await,
        "an untrusted certificate is rejected even if its address matches"
    );

    let asks = || server(&by_address, Some(&us));
    assert!(
        !handshake_succeeds(asks(), &trust(&by_address, false)).await,
        "the server requires a client certificate"
    );
    let known = Tls { identity: Some((us.chain.clone(), us.key.clone())), ..trust(&by_address, false) };
    assert!(handshake_succeeds(asks(), &known).await, "the client certificate is accepted");
}

#[test]
fn an_error_names_the_unusable_file() {
    let directory = tempfile::tempdir().expect("a temporary directory");
    let missing = directory.path().join("missing.pem");
    let error =
        client_config(&Tls { ca_file: missing, ..Tls::default() }).expect_err("no such file").to_string();
    assert!(error.contains("missing.pem"), "{error}");
    let empty = directory.path().join("empty.pem");
    std::fs::write(&empty, "").expect("the file should be writable");
    let error = client_config(&Tls { ca_file: empty, ..Tls::default() })
        .expect_err("an empty file should be rejected")
        .to_string();
    assert!(error.contains("empty.pem") && error.contains("no certificate"), "{error}");
}
