//! The keys that are derived from one shared secret: one for the handshake's proofs, and one for the TLS
//! session that follows it.

use std::error::Error;
use std::sync::Arc;

use aws_lc_rs::hmac;
use aws_lc_rs::signature::Ed25519KeyPair;
use rustls::client::Resumption;
use rustls::pki_types::{PrivateKeyDer, PrivatePkcs8KeyDer, ServerName};
use rustls::server::WebPkiClientVerifier;
use rustls::version::TLS13;
use rustls::{ClientConfig, RootCertStore, ServerConfig, Side};
use tokio_rustls::{TlsAcceptor, TlsConnector};
use tokio_util::either::Either;

use super::{HelloError, Proof};
use crate::link::wire::{Wire, unauthenticated_wire};

const CERTIFICATE_NAME: &str = "peer.holdfast.invalid";
/// No transcript begins with this text, so no proof reveals the TLS key.
const TLS_KEY_LABEL: &[u8] = b"\0holdfast peer tls key";

/// Every holder of the secret derives the same certificate, presents it, and trusts no other.
#[derive(Debug)]
pub(crate) struct Key {
    pub(super) proof_key: hmac::Key,
    client: ClientConfig,
    server: ServerConfig,
}

impl Key {
    pub(super) fn derive(secret: &[u8]) -> Self {
        let proof_key = hmac::Key::new(hmac::HMAC_SHA256, secret);
        let seed = hmac::sign(&proof_key, TLS_KEY_LABEL);
        let (client, server) = tls_configs(seed.as_ref()).expect("any 32 bytes are an Ed25519 key");
        Self { proof_key, client, server }
    }

    /// Starts TLS, unless the connection has it already. Both sides name the handshake's last `proof` as their
    /// application protocol, so a session cannot be spliced onto another handshake.
    pub(super) async fn encrypt(&self, wire: Wire, proof: &Proof, side: Side) -> Result<Wire, HelloError> {
        let socket = match wire.into_inner() {
            Either::Left(socket) => socket,
            tls @ Either::Right(_) => return Ok(unauthenticated_wire(tls)),
        };
        let tls = if side == Side::Client {
            let mut config = self.client.clone();
            config.alpn_protocols = vec![proof.to_vec()];
            let name = ServerName::try_from(CERTIFICATE_NAME).expect("the name is valid");
            TlsConnector::from(Arc::new(config)).connect(name, socket).await?.into()
        } else {
            let mut config = self.server.clone();
            config.alpn_protocols = vec![proof.to_vec()];
            TlsAcceptor::from(Arc::new(config)).accept(socket).await?.into()
        };
        Ok(unauthenticated_wire(Either::Right(tls)))
    }
}

fn tls_configs(seed: &[u8]) -> Result<(ClientConfig, ServerConfig), Box<dyn Error>> {
    let key = Ed25519KeyPair::from_seed_unchecked(seed)?.to_pkcs8v1()?;
    let key = PrivatePkcs8KeyDer::from(key.as_ref().to_vec());
    let signer = rcgen::KeyPair::from_pkcs8_der_and_sign_algo(&key, &rcgen::PKCS_ED25519)?;
    let mut params = rcgen::CertificateParams::new([CERTIFICATE_NAME.to_owned()])?;
    // Other releases must derive the same issuer, whatever the library's default is.
    params.distinguished_name = rcgen::DistinguishedName::new();
    params.distinguished_name.push(rcgen::DnType::CommonName, CERTIFICATE_NAME);
    let certificate = params.self_signed(&signer)?.der().clone();
    let mut roots = RootCertStore::empty();
    roots.add(certificate.clone())?;
    let (roots, key) = (Arc::new(roots), PrivateKeyDer::from(key));

    let provider = Arc::new(rustls::crypto::aws_lc_rs::default_provider());
    let mut client = ClientConfig::builder_with_provider(provider.clone())
        .with_protocol_versions(&[&TLS13])?
        .with_root_certificates(roots.clone())
        .with_client_auth_cert(vec![certificate.clone()], key.clone_key())?;
    client.resumption = Resumption::disabled();
    let verifier = WebPkiClientVerifier::builder_with_provider(roots, provider.clone()).build()?;
    let mut server = ServerConfig::builder_with_provider(provider)
        .with_protocol_versions(&[&TLS13])?
        .with_client_cert_verifier(verifier)
        .with_single_cert(vec![certificate], key)?;
    server.send_tls13_tickets = 0;
    Ok((client, server))
}
