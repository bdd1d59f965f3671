//! What leaves the process: calls to bots, webhooks, mail servers and providers ([`outbound`]), the public
//! [`json`] types, uploaded [`files`], and the log of [`decisions`] that a restore must not undo.
//!
//! It imports the layers up to `shard-api` and the feature crates, but not `shard`. Start at [`outbound`].
//!
//! | Topic | Location |
//! |---|---|
//! | API errors; WebSocket frames and close codes | `json/errors/`; `json/frames/` |
//! | Which fields of an event clients see | `json/event/`; for Genesys clients, `json/gms/events.rs` |
//! | The JSON Schema of `center.toml` | `json/center_schema.rs` |
//! | Retries; rate limits and circuit breakers | `outbound/retry.rs`; `outbound/delivery/` |
//! | A request to a provider | `adapters.rs`, `jobs.rs` and `transport.rs` in `outbound/channels/` |
//! | The consequences of a provider's error | `outbound/channels/send.rs` |
//! | Channel set-up | `outbound/channels/setup/` |
//! | Polling a mailbox; an email's author and thread | `outbound/channels/mailbox/` |
//! | Bots; what a model receives | `outbound/bots/`; `outbound/knowledge/`, `outbound/model/` |
//! | Who is notified of new work, and when | `outbound/digest/` |

pub mod outbound;

// The derive macros expand to `crate::codec`.
use holdfast_base::codec;
