//! The rules that need no pattern. Each finds places in a folded text and changes nothing.

pub(super) mod card;
pub(super) mod iban;
pub(super) mod national;
pub(super) mod phone;
pub(super) mod security_code;
