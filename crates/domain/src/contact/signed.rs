//! The identifiers that a signed identity states beside its subject. A conversation keeps them as userdata in a
//! namespace that no client, flow or bot can write.

use std::collections::BTreeMap;

use holdfast_config::center::Center;

use super::{Identifier, IdentifierKind, IdentifierPolicy};

/// The userdata key of a signed customer number.
pub const CUSTOMER_NUMBER_KEY: &str = "signed.customer";
/// The userdata key of a signed email address.
pub const EMAIL_KEY: &str = "signed.email";
/// The userdata key of a signed phone number.
pub const PHONE_KEY: &str = "signed.phone";

/// Starts the message id of a creation with such keys. An edge of an earlier release forwards any key that a
/// client sends, but never derives such an id.
pub const MESSAGE_ID_PREFIX: &str = "signed-";

const KEYS: [(&str, IdentifierKind); 3] = [
    (CUSTOMER_NUMBER_KEY, IdentifierKind::CustomerNumber),
    (EMAIL_KEY, IdentifierKind::Email),
    (PHONE_KEY, IdentifierKind::Phone),
];

/// Whether a userdata key holds a signed identifier.
#[must_use]
pub fn is_signed_key(key: &str) -> bool {
    KEYS.iter().any(|(known, _)| *known == key)
}

/// The key of a signed identifier in a service that does not trust it. Bots do not receive this namespace.
#[must_use]
pub fn untrusted_key(key: &str) -> String {
    key.replacen("signed.", "staff.claimed_", 1)
}

/// Whether a userdata key holds such an identifier.
#[must_use]
pub fn is_untrusted_key(key: &str) -> bool {
    KEYS.iter().any(|(known, _)| untrusted_key(known) == key)
}

/// The signed identifiers in this userdata, whether they are trusted or not.
#[must_use]
pub fn signed_identifiers(policy: &IdentifierPolicy<'_>, data: &BTreeMap<String, String>) -> Vec<Identifier> {
    let read = |(key, kind): (&str, IdentifierKind)| {
        let value = data.get(key).or_else(|| data.get(&untrusted_key(key)))?;
        Identifier::normalize(kind, value, policy.phone_region()).ok()
    };
    KEYS.into_iter().filter_map(read).collect()
}

/// Replaces typed identifiers with the signed ones of the same kind, and keeps the strongest first.
pub fn replace_typed_with_signed(
    center: &Center,
    policy: &IdentifierPolicy<'_>,
    data: &BTreeMap<String, String>,
    all: &mut Vec<Identifier>,
) {
    for (key, kind) in KEYS {
        if let Some(identifier) = data.get(key).and_then(|value| policy.parse(kind, value).ok()) {
            all.retain(|typed| typed.kind != kind);
            all.push(Identifier { verified: true, ..identifier });
        }
    }
    let order = &center.contact_rules().identify;
    all.sort_by_key(|identifier| {
        order.iter().position(|kind| IdentifierKind::from(*kind) == identifier.kind)
    });
}
