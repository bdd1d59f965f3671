//! The permit to create a tag, which is the only change of the configuration that needs no admin.

use std::sync::Arc;

use holdfast_api_types::errors::{Code, Problem};
use holdfast_shard_api::StaffRouter;

use super::{Caller, Permission, Reach};

/// Where a caller may create tags.
pub struct TagCreator {
    /// Stores the new version of the configuration.
    pub router: Arc<dyn StaffRouter>,
    /// The units of a new tag; empty for all.
    pub new_tag_units: Vec<String>,
}

impl Caller {
    /// The permit to create tags.
    pub fn tag_creator(&self) -> Result<TagCreator, Problem> {
        let units = match self.rights().reach(Permission::CreateTags) {
            Reach::All => Vec::new(),
            Reach::Unit if !self.units().is_empty() => self.units().to_vec(),
            Reach::Unit | Reach::Open | Reach::Own | Reach::Held | Reach::No => {
                return Err(Code::NotAllowed.into());
            }
        };
        Ok(TagCreator { router: self.router.clone(), new_tag_units: units })
    }
}
