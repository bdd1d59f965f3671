//! Converts between addresses as conversations store them and SMPP's type of number (TON), numbering plan (NPI)
//! and digits.

use rusmpp::values::{Npi, Ton};

/// Marks a national number that would otherwise be read as an international one, whose replies would reach a
/// stranger.
const NATIONAL_PREFIX: &str = "national:";

/// The stored form of an address in a PDU.
pub(crate) fn from_pdu(ton: Ton, address: &str) -> String {
    let is_ambiguous = ton == Ton::National && looks_international(address);
    if is_ambiguous { format!("{NATIONAL_PREFIX}{address}") } else { address.to_owned() }
}

/// The fields of a PDU for a stored address.
pub(crate) fn to_pdu(address: &str) -> (Ton, Npi, &str) {
    let digits = without_prefix(address);
    match digits {
        _ if !is_number(digits) => (Ton::Alphanumeric, Npi::Unknown, address),
        _ if address.starts_with(NATIONAL_PREFIX) => (Ton::National, Npi::Isdn, digits),
        _ if address.starts_with('+') || looks_international(digits) => {
            (Ton::International, Npi::Isdn, digits)
        }
        _ if digits.starts_with('0') => (Ton::Unknown, Npi::Isdn, digits),
        _ => (Ton::NetworkSpecific, Npi::Unknown, digits),
    }
}

pub(crate) fn without_prefix(address: &str) -> &str {
    address.strip_prefix(NATIONAL_PREFIX).or_else(|| address.strip_prefix('+')).unwrap_or(address)
}

fn is_number(text: &str) -> bool {
    text.bytes().all(|byte| byte.is_ascii_digit())
}

fn looks_international(text: &str) -> bool {
    is_number(text) && text.len() >= 8 && !text.starts_with('0')
}
