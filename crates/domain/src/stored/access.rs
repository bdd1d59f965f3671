//! The stored form of revocations, identity bindings and single sign-on users.

use holdfast_base::codec::Decoded;
use holdfast_base::types::AgentId;
use holdfast_config::center::SsoUser;
use holdfast_config::center::sign_in::{IdentityBinding, Revocation};

use super::{encode, parse};

/// Encodes a list of revocations.
#[must_use]
pub fn encode_revocations(all: &[Revocation]) -> Vec<u8> {
    encode(|row| {
        row.rows(1, all.iter(), |row, revocation| {
            row.put(1, &revocation.agent);
            row.put(2, &revocation.device);
            row.put(3, &revocation.cutoff);
        });
    })
}

/// Decodes a list of revocations.
pub fn decode_revocations(bytes: &[u8]) -> Decoded<Vec<Revocation>> {
    parse(bytes)?
        .rows(1, |row| Ok(Revocation { agent: row.get(1)?, device: row.get(2)?, cutoff: row.get(3)? }))
}

/// Encodes a binding; a removed one is a row without fields.
#[must_use]
pub fn encode_binding(binding: Option<&IdentityBinding>) -> Vec<u8> {
    encode(|row| {
        if let Some(binding) = binding {
            row.put(1, &binding.issuer);
            row.put(2, &binding.subject);
        }
    })
}

/// Decodes a binding.
pub fn decode_binding(bytes: &[u8]) -> Decoded<Option<IdentityBinding>> {
    let row = parse(bytes)?;
    let Some(issuer) = row.get(1)? else { return Ok(None) };
    Ok(Some(IdentityBinding { issuer, subject: row.get(2)? }))
}

/// Encodes a single sign-on user.
#[must_use]
pub fn encode_sso_user(agent: &AgentId, user: &SsoUser) -> Vec<u8> {
    encode(|row| {
        row.put(1, agent);
        row.put(2, &user.nick);
        row.put(3, &user.provider);
        row.put(4, &user.groups);
    })
}

/// Decodes a single sign-on user.
pub fn decode_sso_user(bytes: &[u8]) -> Decoded<(AgentId, SsoUser)> {
    let row = parse(bytes)?;
    Ok((row.get(1)?, SsoUser { nick: row.get(2)?, provider: row.get(3)?, groups: row.get(4)? }))
}
