//! # The conversation core
//!
//! Sessions, agents, routing, the journal and its shards. The crate `holdfast` builds a server from this and
//! documents all modules.
//!
//! This crate knows no client wire format, process settings or remote server. Storage, consensus and requests
//! reach it through traits: [`store::rows::Rows`], [`shard::membership`] and [`shard::api`].

pub mod agent;
pub mod center;
pub mod codec;
pub mod contact;
pub mod flow;
pub mod limits;
pub mod masking;
pub mod metrics;
pub mod routing;
pub mod runtime;
pub mod session;
pub mod shard;
pub mod store;
pub mod text;
pub mod types;
