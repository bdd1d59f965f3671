//! SMS over SMPP 3.4, as the client (ESME) of an SMS center.
//!
//! Workspace dependencies: only `channel-adapters`. Start at `bind/`.
//!
//! | Type | Purpose |
//! |---|---|
//! | [`Account`] | The channel's adapter; encodes text as [`Segment`]s and reads receipts |
//! | [`Bind`] | One transceiver connection, which reconnects until it is stopped |
//! | [`Inbox`] | Joins the parts of long messages and recognizes duplicates, in rows that a [`Host`] stores |
//!
//! Types that hold an address, a text or a password do not implement `Debug`.

mod account;
mod address;
mod bind;
mod inbox;
mod incoming;
mod receipt;
mod status;
mod text;

pub use account::{Account, ReceiptIdFormat};
pub use bind::{Bind, Listener, Settings, Timing, fuzzed};
pub use inbox::{Change, Host, Inbox, StoredRow};
pub use incoming::{Concatenation, Content, Incoming, Piece};
pub use receipt::RawReceipt;
pub use text::{Alphabet, Segment};

/// Something may not have been stored, so the SMS center must deliver it again.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("the store or the conversation's owner is unavailable")]
pub struct Unavailable;
