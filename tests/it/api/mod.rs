//! The API as customers and staff use it. Tests of bad input are in `bad`.

mod access;
mod center;
mod cluster;
mod content;
mod decisions;
mod flows;
mod live;
mod normalization;
pub mod outbound;
mod pages;
mod provider;
mod responses;
mod snapshots;
mod staff;
mod talk;
