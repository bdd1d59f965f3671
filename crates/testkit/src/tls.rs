//! A certificate authority for tests and local clusters.

use rcgen::{
    BasicConstraints, Certificate, CertificateParams, CertifiedKey, DnType, Error, IsCa, Issuer, KeyPair,
    KeyUsagePurpose,
};

/// A certificate and its private key.
pub type Identity = CertifiedKey<KeyPair>;

/// A self-signed root.
pub struct Authority {
    issuer: Issuer<'static, KeyPair>,
    /// What clients trust.
    pub certificate: Certificate,
}

impl Authority {
    /// An authority with a new key.
    pub fn generate() -> Result<Self, Error> {
        Self::with_key(KeyPair::generate_for(&rcgen::PKCS_ECDSA_P256_SHA256)?)
    }

    /// An authority that continues an earlier one with the same key.
    pub fn with_key(key: KeyPair) -> Result<Self, Error> {
        let mut params = CertificateParams::new(Vec::new())?;
        params.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
        params.key_usages = vec![KeyUsagePurpose::KeyCertSign, KeyUsagePurpose::DigitalSignature];
        params.distinguished_name.push(DnType::CommonName, "Holdfast test authority");
        Ok(Self { certificate: params.self_signed(&key)?, issuer: Issuer::new(params, key) })
    }

    /// Its private key in PEM.
    pub fn key_pem(&self) -> String {
        self.issuer.key().serialize_pem()
    }

    /// Issues a certificate for host names and IP addresses.
    pub fn issue(&self, names: &[&str]) -> Result<Identity, Error> {
        self.sign(&CertificateParams::new(names.iter().map(|name| (*name).to_owned()).collect::<Vec<_>>())?)
    }

    /// Issues a certificate with any content.
    pub fn sign(&self, params: &CertificateParams) -> Result<Identity, Error> {
        let signing_key = KeyPair::generate_for(&rcgen::PKCS_ECDSA_P256_SHA256)?;
        Ok(Identity { cert: params.signed_by(&signing_key, &self.issuer)?, signing_key })
    }
}
