//! Revocations and identity bindings as stored bytes. Field numbers never change their meaning.

use super::fields::{DecodeError, Fields, Writer};
use crate::center::sign_in::{Binding, Revocation};
use crate::types::{AgentId, Time};

const VERSION: u8 = 1;

const REVOCATIONS: u64 = 1;
const AGENT: u64 = 1;
const DEVICE: u64 = 2;
const CUTOFF: u64 = 3;

const ISSUER: u64 = 1;
const SUBJECT: u64 = 2;

/// Encodes a list of revocations.
#[must_use]
pub fn encode_revocations(all: &[Revocation]) -> Vec<u8> {
    let mut out = Vec::new();
    Writer::row(VERSION, &mut out, |row| {
        row.rows(REVOCATIONS, all.iter(), |row, one| {
            row.str(AGENT, &one.agent.0);
            if let Some(device) = &one.device {
                row.str(DEVICE, device);
            }
            row.u64(CUTOFF, one.cutoff.0);
        });
    });
    out
}

/// Decodes a list of revocations.
///
/// # Errors
/// The bytes are damaged or from a later release.
pub fn decode_revocations(bytes: &[u8]) -> Result<Vec<Revocation>, DecodeError> {
    let one = |row: &Fields<'_>| {
        Ok(Revocation {
            agent: AgentId(row.str(AGENT)?),
            device: row.opt_str(DEVICE)?,
            cutoff: Time(row.u64(CUTOFF)?),
        })
    };
    Fields::read(VERSION, bytes)?.rows(REVOCATIONS)?.iter().map(one).collect()
}

/// Encodes a binding; a removed one is a row without fields.
#[must_use]
pub fn encode_binding(binding: Option<&Binding>) -> Vec<u8> {
    let mut out = Vec::new();
    Writer::row(VERSION, &mut out, |row| {
        if let Some(binding) = binding {
            row.str(ISSUER, &binding.issuer);
            row.str(SUBJECT, &binding.subject);
        }
    });
    out
}

/// Decodes a binding.
///
/// # Errors
/// The bytes are damaged or from a later release.
pub fn decode_binding(bytes: &[u8]) -> Result<Option<Binding>, DecodeError> {
    let row = Fields::read(VERSION, bytes)?;
    let Some(issuer) = row.opt_str(ISSUER)? else { return Ok(None) };
    Ok(Some(Binding { issuer, subject: row.str(SUBJECT)? }))
}
