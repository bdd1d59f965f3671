//! Reports, exports and search through the staff API.

mod export;
mod figures;
mod overview;
mod record;
mod search;
pub mod support;
