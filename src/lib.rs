//! # Holdfast
//!
//! A highly available contact-center chat server: *an acknowledged message is never lost, duplicated or
//! reordered, and failover is automatic.*
//!
//! `docs/architecture.md` maps the code, `docs/protocol.md` defines the ownership
//! protocol, and `docs/promises.md` lists the guarantees with their tests.
//!
//! ## Modules, in reading order
//!
//! | Module | Purpose |
//! |---|---|
//! | [`codec`] | The row format of stored data and peer messages, and its derive macros |
//! | [`types`], [`text`], [`limits`], [`metrics`] | Shared types, limits and metrics |
//! | [`masking`] | Finds sensitive values in text |
//! | [`center`] | The contact center's configuration: units, services, queues, agents, hours |
//! | [`contact`] | Identifiers and profiles of returning customers, and the rules that match and merge them |
//! | [`flow`] | The steps that a service runs for a conversation |
//! | [`session`] | The conversation's state machine: `decide` and `apply` |
//! | [`agent`] | An agent's working day, as its own journal |
//! | [`routing`] | The matchmaker, which offers conversations to agents |
//! | [`runtime`] | The only source of time, randomness and tasks |
//! | [`store`] | The storage trait, the embedded store, the journal protocol and codecs |
//! | [`shard`] | Shard workers, the router to a journal's owner, and cluster membership |
//! | [`cassandra`] | The storage trait on Apache Cassandra |
//! | [`files`] | Storage, virus scanning and expiry of uploaded files |
//! | [`decisions`] | The log of changes that a restore must not undo |
//! | [`json`] | The public JSON types and errors |
//! | `scenes` | Runs flows on a simulated clock, for `holdfast flow test` and the console |
//! | [`outbound`] | Bots, webhooks and email |
//! | [`edge`] | The API: HTTP, WebSocket, tokens and pages |
//! | [`tools`] | `load`, `check` and `drill`, which use only the public API |
//! | [`node`] | The process: settings, listeners, startup, shutdown and operations |
//!
//! A module imports only those above it, which `tests/tidy/arrows.rs` enforces. [`masking`] to [`routing`] are
//! pure: no I/O, clock, randomness or async. Everything above [`cassandra`] is the crate `holdfast-core`, so
//! that changing a page or a setting does not rebuild it. `holdfast-cluster` replicates shard ownership.
//!
//! ## The path of a message
//!
//! A handler in [`edge`] passes it to the [`shard::api::SessionRouter`], which sends it to the owner of the
//! session's shard and retries at the next owner after a failover. The owner's worker lets [`session`] decide,
//! writes the event through [`store::rows`], and checks that it has not been evicted ([`shard::fence`]). Only
//! then does it acknowledge the message and publish the event.

pub mod cassandra;
pub mod decisions;
pub mod edge;
pub mod files;
pub mod json;
pub mod node;
pub mod outbound;
mod scenes;

pub use holdfast_core::{
    agent, center, codec, contact, flow, limits, masking, metrics, routing, runtime, session, shard, store,
    text, types,
};
pub use holdfast_tools as tools;
