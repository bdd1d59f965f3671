//! The API as its clients use it: delivery, and what staff do. Never its refusals: those are in `bad`.

mod access;
mod center;
mod cluster;
mod content;
mod decisions;
mod flows;
mod live;
mod meant;
pub mod outbound;
mod pages;
mod provider;
mod responses;
mod snapshots;
mod staff;
mod talk;
