//! The client's TLS configuration. Each new driver session rereads the certificate and key files, and
//! therefore picks up renewed certificates. The server's certificate chain is always verified.

use std::path::Path;
use std::sync::Arc;

use rustls::client::WebPkiServerVerifier;
use rustls::client::danger::{HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier};
use rustls::pki_types::pem::PemObject as _;
use rustls::pki_types::{CertificateDer, PrivateKeyDer, ServerName, UnixTime};
use rustls::{CertificateError, ClientConfig, DigitallySignedStruct, Error, RootCertStore, SignatureScheme};

use super::ConnectError;
use crate::options::Tls;

pub(crate) fn client_config(tls: &Tls) -> Result<Arc<ClientConfig>, ConnectError> {
    let provider = Arc::new(rustls::crypto::aws_lc_rs::default_provider());
    let mut roots = RootCertStore::empty();
    for certificate in read_certificates(&tls.ca_file)? {
        roots.add(certificate).map_err(|e| tls_error(&tls.ca_file, &e))?;
    }
    if roots.is_empty() {
        return Err(tls_error(&tls.ca_file, &"the file contains no certificate"));
    }
    let verifier = WebPkiServerVerifier::builder_with_provider(Arc::new(roots), provider.clone()).build();
    let verifier = verifier.map_err(|e| tls_error(&tls.ca_file, &e))?;
    let builder = ClientConfig::builder_with_provider(provider).with_safe_default_protocol_versions();
    let builder = builder.map_err(|e| tls_error(&tls.ca_file, &e))?;
    let builder = if tls.skip_host_name_check {
        builder.dangerous().with_custom_certificate_verifier(Arc::new(AnyHostNameVerifier(verifier)))
    } else {
        builder.with_webpki_verifier(verifier)
    };
    let config = match &tls.identity {
        None => builder.with_no_client_auth(),
        Some((chain, key)) => {
            let private = PrivateKeyDer::from_pem_file(key).map_err(|e| tls_error(key, &e))?;
            let ours = builder.with_client_auth_cert(read_certificates(chain)?, private);
            ours.map_err(|e| tls_error(chain, &e))?
        }
    };
    Ok(Arc::new(config))
}

fn read_certificates(path: &Path) -> Result<Vec<CertificateDer<'static>>, ConnectError> {
    let all = CertificateDer::pem_file_iter(path).map_err(|e| tls_error(path, &e))?;
    all.collect::<Result<Vec<_>, _>>().map_err(|e| tls_error(path, &e))
}

fn tls_error(path: &Path, detail: &dyn std::fmt::Display) -> ConnectError {
    ConnectError::Tls { name: path.display().to_string(), detail: detail.to_string() }
}

/// Ignores a host name mismatch. The inner verifier checks the name last, so it reports a mismatch only if
/// the certificate chain is valid.
#[derive(Debug)]
struct AnyHostNameVerifier(Arc<WebPkiServerVerifier>);

impl ServerCertVerifier for AnyHostNameVerifier {
    fn verify_server_cert(
        &self,
        end_entity: &CertificateDer<'_>,
        intermediates: &[CertificateDer<'_>],
        server_name: &ServerName<'_>,
        ocsp_response: &[u8],
        now: UnixTime,
    ) -> Result<ServerCertVerified, Error> {
        match self.0.verify_server_cert(end_entity, intermediates, server_name, ocsp_response, now) {
            Err(Error::InvalidCertificate(
                CertificateError::NotValidForName | CertificateError::NotValidForNameContext { .. },
            )) => Ok(ServerCertVerified::assertion()),
            other => other,
        }
    }

    fn verify_tls12_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signed: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        self.0.verify_tls12_signature(message, certificate, signed)
    }

    fn verify_tls13_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signed: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        self.0.verify_tls13_signature(message, certificate, signed)
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        self.0.supported_verify_schemes()
    }
}
