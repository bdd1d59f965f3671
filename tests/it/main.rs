//! End-to-end tests. They run the real binary as a process, and use its listeners as clients do.

mod access;
mod admin;
mod api;
mod bad;
mod cost;
mod crash;
mod disclosure;
mod encryption;
mod files;
mod gms;
mod knowledge;
mod listeners;
mod messaging;
mod metrics;
mod proxy;
mod released;
mod reports;
mod restore;
mod support;
mod text;
mod typed;
