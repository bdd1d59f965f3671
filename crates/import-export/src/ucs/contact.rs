//! The userdata keys that describe the customer.

use holdfast_domain::contact::{IdentifierKind, NAME_ATTRIBUTE};

use super::Summary;
use crate::convert::userdata::{Items, clean_attribute};

pub(super) const EMAIL: &str = "EmailAddress";
pub(super) const PHONE: &str = "PhoneNumber";
pub(super) const FIRST_NAME: &str = "FirstName";
pub(super) const LAST_NAME: &str = "LastName";
pub(super) const CUSTOMER_NUMBER: &str = "CustomerNumber";

pub(super) fn take_contact_attributes(items: &mut Items, summary: &mut Summary) -> Items {
    let mut take = |key: &str| clean_attribute(identifier_kind(key), &items.remove(key)?, summary);
    let name = [take(FIRST_NAME), take(LAST_NAME)].into_iter().flatten().collect::<Vec<_>>().join(" ");
    let attributes = [
        ("customer", take(CUSTOMER_NUMBER)),
        ("email", take(EMAIL)),
        ("phone", take(PHONE)),
        (NAME_ATTRIBUTE, Some(name)),
    ];
    let present = attributes.into_iter().filter_map(|(key, value)| Some((key.to_owned(), value?)));
    present.filter(|(_, value)| !value.is_empty()).collect()
}

pub(super) fn identifier_kind(key: &str) -> Option<IdentifierKind> {
    match key {
        CUSTOMER_NUMBER => Some(IdentifierKind::CustomerNumber),
        EMAIL => Some(IdentifierKind::Email),
        PHONE => Some(IdentifierKind::Phone),
        _ => None,
    }
}
