//! A private CA, and the certificates that it signs.

use std::time::{Duration, SystemTime};

use anyhow::Context as _;
use rcgen::{
    BasicConstraints, CertificateParams, CertifiedIssuer, DnType, IsCa, Issuer, KeyIdMethod, KeyPair,
    KeyUsagePurpose,
};

/// A new CA. It does not expire, so a renewal never changes what the machines trust.
pub(super) fn new_authority() -> anyhow::Result<CertifiedIssuer<'static, KeyPair>> {
    Ok(CertifiedIssuer::self_signed(authority_params(), new_key()?)?)
}

/// The CA that [`new_authority`] created with this key. `key_id` is its certificate's subject key identifier.
pub(super) fn issuer(key: KeyPair, key_id: &[u8]) -> Issuer<'static, KeyPair> {
    let mut params = authority_params();
    params.key_identifier_method = KeyIdMethod::PreSpecified(key_id.to_vec());
    Issuer::new(params, key)
}

/// Existing CAs have this name, and renewed certificates must refer to it.
fn authority_params() -> CertificateParams {
    let mut params = CertificateParams::default();
    params.is_ca = IsCa::Ca(BasicConstraints::Constrained(0));
    params.key_usages = vec![KeyUsagePurpose::KeyCertSign];
    params.distinguished_name.push(DnType::CommonName, "Holdfast cluster CA");
    params
}

/// A new key and its certificate for these host names or addresses, in PEM. The certificate is valid from
/// 1975, so a wrong clock does not reject it.
pub(super) fn issue_certificate(
    names: &[String],
    issuer: &Issuer<'_, KeyPair>,
    days: u32,
) -> anyhow::Result<(String, String)> {
    let mut params = CertificateParams::new(names)?;
    let name = names.first().context("a certificate needs a name")?;
    params.distinguished_name.push(DnType::CommonName, name.as_str());
    params.use_authority_key_identifier_extension = true;
    #[expect(clippy::disallowed_methods, reason = "other programs check certificates against the real clock")]
    let now = SystemTime::now();
    params.not_after = (now + Duration::from_hours(24) * days).into();
    let key = new_key()?;
    Ok((key.serialize_pem(), params.signed_by(&key, issuer)?.pem()))
}

fn new_key() -> Result<KeyPair, rcgen::Error> {
    KeyPair::generate_for(&rcgen::PKCS_ECDSA_P256_SHA256)
}
