//! Contacts: customers across conversations. These routes apply masks, the policy checks access, and
//! the contact directory stores every change.

mod block;
mod bodies;
mod directory;
mod history;
pub mod input;
mod item_search;
mod merge;
mod notes;
pub mod profile;
mod responses;
mod sessions;

use crate::resource::Routes;
pub use responses::ContactList;

pub(super) fn routes() -> Routes {
    profile::routes()
        .merge(directory::routes())
        .merge(history::routes())
        .merge(item_search::routes())
        .merge(notes::routes())
        .merge(merge::routes())
        .merge(sessions::routes())
        .merge(block::routes())
}
