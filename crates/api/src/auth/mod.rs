//! Credentials: tokens that any node can verify, API keys, passwords and signed identities. The policy uses them
//! to authenticate a request.

pub(crate) mod app_secret;
pub mod attempts;
pub mod bearer;
pub mod creations;
pub mod grant;
pub mod identity;
pub mod keys;
pub mod links;
pub mod oidc;
pub mod password;
pub mod renewal;
pub(crate) mod second_factor;
pub mod token;

#[cfg(test)]
mod attempts_tests;
#[cfg(test)]
mod creations_tests;
#[cfg(test)]
mod tests;
