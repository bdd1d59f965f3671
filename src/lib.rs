//! # Holdfast
//!
//! A highly available contact-center chat server: *an acknowledged message is never lost, never duplicated and never reordered, and no
//! person has to do anything for a conversation to go on.*
//!
//! `docs/architecture.md` has the picture, a takeover, where to find what, and how to add something; `docs/protocol.md` the rules by
//! which one owner follows the other.
//!
//! ## Modules, in reading order
//!
//! | module | what it is | what it never does |
//! |---|---|---|
//! | [`words`] | the nouns that all modules share | behave |
//! | [`limits`], [`metrics`] | bounds and metrics | decide |
//! | [`center`] | what the contact center is: units, services, queues, agents, hours | read a file or the store |
//! | [`flow`] | what a service does with a conversation, step by step | IO, clock, chance; it knows the center only |
//! | [`session`] | the conversation: `decide` and `apply` | IO, clock, chance, async |
//! | [`agent`] | an agent's working day, as a journal of its own | as above |
//! | [`routing`] | who is offered what: the matchmaker | as above; it stores nothing |
//! | [`runtime`] | the one way to clock, chance, tasks and waiting | decide anything |
//! | [`store`] | `rows`, the port, with the embedded store; `journal`, the protocol's rules; `codec`, bytes | know chat (rows), do IO (journal) |
//! | [`shard`] | one worker for each shard; the router to whichever node owns a journal; a node's membership | know a client's wire format |
//! | [`cassandra`] | the port `rows` on Apache Cassandra | know a rule of the protocol |
//! | [`files`] | the bytes of files that people send each other: where they lie, scanning, sweeping | decide who may have one |
//! | [`json`] | JSON types shared by the API and outbound requests | check more than the shape |
//! | [`outbound`] | requests to bots, webhooks and the SMTP server | decide what follows from a response |
//! | [`edge`] | HTTP, WebSocket, tokens, refusals, pages | keep anything that matters |
//! | [`node`] | a process: configuration, listeners, start and stop, operations | know chat |
//! | [`tools`] | `load`, `check`, `drill`: the proof that people run | reach inside: they use the public API |
//!
//! Each uses only what stands above it; `tests/tidy/arrows.rs` checks that. All above [`cassandra`] is a crate of its own, `holdfast-core`: whoever changes a
//! page or a setting does not wait for it to be built again. Who owns which shard is agreed in `holdfast-cluster`, which knows nothing of chat.
//!
//! ## A message, from a customer to an agent's screen
//!
//! A handler of [`edge`] gives it to the [`shard::api::SessionRouter`], which asks the owner of the session's shard, on this node or another, and the next one if
//! that is gone. The owner's worker lets [`session`] decide, writes the event through [`store::rows`], makes sure that no later owner is there ([`shard::fence`]), and only
//! then answers the customer and shows the event to everybody who follows.
//!
//! ## The promises
//!
//! P1 acked means durable · P2 total order, no gaps · P3 exactly once · P4 no ghosts · P5 one owner acks · P6 nobody
//! must act · P7 visibility holds on every path · P8 masked is masked · P9 capacity is a promise · P10 replay is
//! truth · P11 everything is bounded · P12 deploys are silent. `docs/promises.md` names the tests that try to break them.

pub mod cassandra;
pub mod edge;
pub mod files;
pub mod json;
pub mod node;
pub mod outbound;
pub mod tools;

pub use holdfast_core::{
    agent, center, flow, limits, masking, metrics, routing, runtime, session, shard, store, words,
};
