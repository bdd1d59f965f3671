//! The sections that define staff and their access.

pub mod accounts;
pub mod agent;
pub mod api_key;
pub mod roles;
pub mod sign_in;
pub mod unit;
