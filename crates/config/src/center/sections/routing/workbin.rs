//! `[workbin.NAME]`: a shared list of parked conversations.

use holdfast_base::types::WorkbinId;

use crate::center::reader::Section;
use crate::center::reader::formats::{Reference, TITLE};
use crate::center::{Center, StaffRole};

/// A group workbin.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
pub struct Workbin {
    /// The unit whose agents may snooze conversations in it and resume them.
    #[key(Reference("unit"), required)]
    pub unit: String,
    /// Display name. By default the name of the table.
    #[key(TITLE)]
    pub title: Option<String>,
}

impl Center {
    /// Whether conversations of this unit can be parked in the workbin.
    #[must_use]
    pub fn has_workbin(&self, workbin: &WorkbinId, unit: &str) -> bool {
        self.workbin_units(workbin).iter().any(|own| own == unit)
    }

    /// The units of a workbin; none if it does not exist. Only an account with the role agent has one.
    #[must_use]
    pub fn workbin_units(&self, workbin: &WorkbinId) -> &[String] {
        match workbin {
            WorkbinId::Group(name) => self.workbins.get(name).map(|group| std::slice::from_ref(&group.unit)),
            WorkbinId::Agent(id) => {
                let agent = self.agents.get(id).filter(|agent| agent.roles.contains(&StaffRole::Agent));
                agent.map(|agent| agent.units.as_slice())
            }
        }
        .unwrap_or_default()
    }
}
