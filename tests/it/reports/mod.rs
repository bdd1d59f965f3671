//! Reports, exports and search through the staff API.

mod figures;
mod record;
mod search;
mod support;
