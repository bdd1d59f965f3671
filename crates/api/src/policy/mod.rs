//! The access policy. [`rules`] decides what staff may do; the other modules apply it, and audit reads.
//!
//! A handler has no router, store or index. It takes a `Caller` and asks it for a permit, such as a
//! `Conversation` or `Records`, whose methods reach only what the rules grant. A session's owner then
//! checks the unit, membership and the audience of each event (`session::view`).

mod actions;
mod articles;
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
mod follow_ups;
mod forward;
mod inbox;
mod inbox_counts;
mod initiator;
mod lists;
mod mailbox;
mod orphans;
mod preferences;
pub(crate) mod presence;
mod records;
mod reply_address;
mod reports;
mod roster;
pub mod rules;
mod sessions;
pub(crate) mod staff;
pub mod through;

pub(crate) use articles::ArticleEditor;
pub(crate) use boards::{Boards, board_frame, team_board_changed};
pub use caller::permits;
pub(crate) use caller::{AdminAccess, Backend, Caller};
pub(crate) use conversation::{Conversation, Read, Redactable, admit_reader};
pub(crate) use corrections::MergeRequest;
pub(crate) use follow_ups::{ListedConversation, ThreadEnd, latest_follow_up_count};
pub(crate) use forward::Forwarded;
pub(crate) use inbox::{InboxRow, InboxView};
pub(crate) use initiator::client_page;
pub use orphans::OrphanCache;
pub(crate) use records::{ListUse, Records, ScopedSearch};
pub(crate) use reports::Contributor;
pub(crate) use roster::Roster;
pub use rules::{Permission, Reach, Rights};
pub(crate) use sessions::RawRouter;
