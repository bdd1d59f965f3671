//! Contacts: which values identify a customer, which contact they select, and how staff edit, merge and split
//! contacts. Pure. `shard::directory` applies these rules, and `store::contacts` holds the rows.
//!
//! | Module | Purpose |
//! |---|---|
//! | `identifier`, `policy` | Normalized identifiers; which attributes yield them under a configuration |
//! | `reading`, `placeholder` | The reader of written identifiers; values that identify nobody |
//! | `address` | A customer's address on a messaging channel |
//! | `names`, `search` | The stored form and the exact words of a name; which contacts a search term matches |
//! | `profile` | The stored values: profile, link, note and item |
//! | `view` | A [`Contact`]: a profile together with the profiles that were merged into it |
//! | [`matching`], [`scope`] | Selects the contact for a set of identifiers; the units in which a request looks |
//! | `coincidence` | Whether two people typed the same number by chance |
//! | [`provenance`], `withdrawal` | Where each value came from; what leaves a profile with a conversation |
//! | [`replaced`] | Identifiers that a customer typed and then corrected |
//! | [`signed`], [`disclosure`] | Identifiers in a signed identity; what a proof opens, and which tags a flow sees |
//! | [`edit`], [`merge`] | Changes to profiles |
//! | [`import`] | Which copies from another store replace stored ones |
//! | `request`, `validate` | What the directory is asked, with its results and errors; the checks of input |

mod address;
pub mod attribute_sources;
mod block;
pub mod coincidence;
pub mod disclosure;
pub mod edit;
mod identifier;
pub mod import;
mod joiners;
pub mod limits;
pub mod matching;
pub mod merge;
pub mod names;
mod placeholder;
mod policy;
mod profile;
pub mod provenance;
mod reading;
pub mod replaced;
mod request;
pub mod scope;
mod search;
pub mod signed;
mod survival;
#[cfg(test)]
mod tests;
mod validate;
mod view;
pub mod withdrawal;

pub use address::ChannelAddress;
pub use block::ContactBlock;
pub use edit::ContactRow;
pub use identifier::{Identifier, IdentifierKind, InvalidIdentifier};
pub use placeholder::{SharedNumbers, is_placeholder};
pub use policy::{IdentifierPolicy, search_identifiers};
pub use profile::{AppliedRequest, EntryId, ExternalItem, Link, MatchDecision, Member, Note, Profile, Year};
pub use reading::{ParseWarning, ParsedIdentifier};
pub use request::{
    Change, ChangeRequest, ChangeResult, ContactErasure, ContactError, ContactRequest, ContactTagChange,
    DirectoryResponse, Edit, ErasureResult, Identification, IdentifyRequest, NewItem, SessionFacts,
};
pub use search::Probe;
pub use search::{KeyKind, SearchKey, SearchTerm};
pub use view::Contact;

/// The attribute that holds a customer's name.
pub const NAME_ATTRIBUTE: &str = "name";
