//! Reports, exports and search through the staff API.

mod figures;
mod search;
mod support;
