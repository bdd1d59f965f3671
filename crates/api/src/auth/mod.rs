//! Authentication: tokens that any node can verify, API keys, passwords and signed identities. An agent's
//! rights are read from the configuration on every request, so changes apply immediately.

pub mod access;
pub(crate) mod app_secret;
pub mod attempts;
pub mod bearer;
pub mod callers;
pub mod creations;
pub mod identity;
pub mod keys;
pub mod links;
pub mod oidc;
pub mod password;
pub(crate) mod second_factor;
pub mod token;

#[cfg(test)]
mod attempts_tests;
#[cfg(test)]
mod creations_tests;
#[cfg(test)]
mod tests;

pub use crate::policy::staff::{Staff, authenticate, by_token};
pub use callers::{Customer, Event, Party, Session};
