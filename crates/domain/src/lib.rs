//! The state machines of a conversation ([`session`]) and of an agent's working day ([`agent`]), the rules
//! for returning customers ([`contact`]), and the encoding of events and checkpoints ([`stored`]).
//!
//! It imports `text`, `base` and `config`, and has no I/O, clock or randomness. Start at [`session`],
//! which sanitizes an act, decides its events, applies them and derives their effects.
//!
//! | Topic | Location in `session/` |
//! |---|---|
//! | How a conversation ends | `decide/settle.rs` |
//! | Offer, absence and idle timers | `decide/timers.rs` |
//! | Offers, transfers, wrap-up, tiers and the preferred agent | `decide/routing/` |
//! | When a retry is a duplicate | `idempotency.rs` |
//! | Consults, pulls, parking, tags, deadlines | A file each in `event`, `state`, `apply` and `decide` |
//! | Assignees, waits and mentions of the team inbox | `decide/inbox/`, `apply/inbox.rs` |
//! | Follow-ups; leaving a message | `follow_up/`; `decide/deferral.rs` |
//! | Channel rules, deliveries, notifications | `messaging/` in `event`, `state`, `apply` and `decide` |
//! | Email conversations; Cc | `email.rs`; `decide/messaging/cc.rs` |
//! | Which events customers see | `view.rs` |
//! | Which texts are masked; redaction | `sanitize/`; `redaction/` |
//! | Flow steps, questions and bot replies | `decide/custom_flow/` |
//! | Structured messages; files | `content.rs`; `decide/chat/files.rs` |
//!
//! | Topic | Location |
//! |---|---|
//! | Capacity and external work | `load.rs`, `reserve.rs` and `external.rs` in `agent/` |
//! | Which contact a conversation gets | `reading.rs`, `policy.rs` and `matching.rs` in `contact/` |
//! | What moves with a conversation; what its flow sees | `contact/withdrawal.rs`; `contact/disclosure.rs` |
//! | Typed identifiers; blocks | `contact/scope.rs`; `contact/block.rs` |

pub mod agent;
pub mod contact;
#[cfg(any(test, feature = "test-util"))]
pub mod samples;
pub mod session;
pub mod stored;

// The derive macros expand to `crate::codec`.
use holdfast_base::codec;
