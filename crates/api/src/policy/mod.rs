//! The access policy. [`rules`] decides what staff may do; the other modules apply it, and audit reads.
//!
//! A handler has no router, store or index. It takes a `Caller` and asks it for a permit, such as a
//! `SessionPermit` or `RecordScope`, whose methods reach only what the rules grant. A session's owner then
//! checks the unit, membership and the audience of each event (`session::view`).
//!
//! | Module | Purpose |
//! |---|---|
//! | `state` | [`ApiState`], whose router is private to the policy |
//! | [`request`], `staff`, `caller` | Authenticate a request; an agent's rights come from the active configuration |
//! | [`access`], `recipient` | Decide when the access of an open stream or a link ends |
//! | `audit` | Records actions |
//! | [`files`] | Uploads and downloads; `relay.rs` passes them through an edge |
//! | [`stream`], [`follow`] | Events by page, long poll and SSE |
//! | The others | One kind of data each, with its permit |

pub mod access;
mod actions;
mod articles;
pub mod audit;
mod backlog;
mod blocks;
mod boards;
mod caller;
pub mod contact_log;
pub(crate) mod contacts;
mod conversation;
mod corrections;
mod current;
mod cursors;
mod email_html;
mod envelopes;
pub mod files;
pub mod follow;
mod follow_ups;
mod forward;
pub mod ids;
mod inbox;
mod inbox_counts;
mod initiator;
mod lists;
mod mailbox;
mod orphans;
mod preferences;
pub(crate) mod presence;
mod privacy;
pub mod recipient;
pub(crate) mod records;
mod reply_address;
pub(crate) mod reports;
pub mod request;
mod roster;
pub mod rules;
pub mod search;
mod sessions;
pub(crate) mod staff;
mod state;
pub mod stream;
mod tags;
pub mod through;

pub(crate) use articles::ArticleEditor;
pub(crate) use backlog::tally::Backlog;
pub(crate) use boards::view::OverviewIndex;
pub(crate) use boards::{BoardFeed, Boards, board_frame, team_board_changed};
pub use caller::require_permission;
pub(crate) use caller::{AdminAccess, Backend, Caller, MaintenanceAccess, require_maintenance};
pub use conversation::replay_suppression;
pub(crate) use conversation::{ReadKind, RedactPermit, SessionPermit, admit_reader};
pub(crate) use corrections::MergeRequest;
pub(crate) use follow_ups::{FollowUpPermit, ThreadEnd, latest_follow_up_count};
pub(crate) use forward::ForwardContent;
pub use ids::IdempotencyHeader;
pub(crate) use inbox::{InboxRow, InboxView};
pub(crate) use inbox_counts::InboxCounts;
pub(crate) use initiator::client_page;
pub use orphans::OrphanCache;
pub use privacy::privacy;
pub(crate) use records::{ListPurpose, RecordScope, ScopedSearch};
pub(crate) use reports::Contributor;
pub use request::{ClientAddress, Customer, PartyPath, SeqPath, SessionPath};
pub(crate) use roster::Roster;
pub use rules::{Permission, Reach, Rights};
pub use staff::{Staff, authenticate, authenticate_token};
pub use state::{ApiState, AuditLine, AuditSink, Streams};
