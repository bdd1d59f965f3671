//! Translates rustls errors into messages that tell an operator what to fix.

use std::io;

use rustls::{CertificateError, Error};

/// Why the TLS handshake with a peer failed.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum TlsFault {
    #[error("this node has a certificate and the other does not: all nodes need one, its key and tls_ca")]
    PeerLacksTls,
    #[error("the other node has a certificate and this one does not: all nodes need one, its key and tls_ca")]
    PeerRequiresTls,
    #[error("the other node's certificate is not signed by a CA in this node's tls_ca")]
    UnknownIssuer,
    #[error("the other node's certificate has expired or is not valid yet: renew it, and compare the clocks")]
    Expired,
    #[error(
        "the other node's certificate does not name the host at which it was reached: issue it for that name or address, or set tls_name"
    )]
    NameMismatch,
    #[error("the other side presented no certificate")]
    NoCertificate,
    /// The peer sent a TLS alert; only its own log has the details.
    #[error("the other node rejected this node's certificate ({0}): see its log")]
    Rejected(String),
    #[error("TLS failed: {0}")]
    Other(String),
}

impl TlsFault {
    /// Extracts the TLS failure from an I/O error. Returns `None` for a plain connection error.
    pub(crate) fn from_io_error(error: &io::Error) -> Option<Self> {
        let error = error.get_ref()?.downcast_ref::<Error>()?;
        Some(match error {
            Error::InvalidCertificate(why) => Self::of_certificate(why),
            Error::NoCertificatesPresented => Self::NoCertificate,
            Error::AlertReceived(alert) => Self::Rejected(format!("{alert:?}")),
            // The peer sent something other than TLS.
            Error::InvalidMessage(_) => Self::PeerLacksTls,
            other => Self::Other(other.to_string()),
        })
    }

    fn of_certificate(error: &CertificateError) -> Self {
        match error {
            // rustls reports a bad signature if the issuer has the same name as a trusted CA but a different
            // key.
            CertificateError::UnknownIssuer | CertificateError::BadSignature => Self::UnknownIssuer,
            CertificateError::Expired
            | CertificateError::ExpiredContext { .. }
            | CertificateError::NotValidYet
            | CertificateError::NotValidYetContext { .. } => Self::Expired,
            CertificateError::NotValidForName | CertificateError::NotValidForNameContext { .. } => {
                Self::NameMismatch
            }
            other => Self::Other(format!("the other node's certificate: {other}")),
        }
    }
}
