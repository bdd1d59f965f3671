//! The link to a contact.
