//! End-to-end tests. They run the real binary as a process, and connect to its listeners as clients would.

mod access;
mod actions;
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
