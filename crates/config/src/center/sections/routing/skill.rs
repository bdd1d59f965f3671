//! `[skill.NAME]`, and the keys that give or require skills.

use std::collections::BTreeMap;

use crate::center::reader::formats::{Integer, Map, TITLE};
use crate::center::reader::{Format, Input, Requirement, Section};

/// The highest level of a skill. The lowest is 1.
pub const SKILL_LEVEL_MAX: u8 = 5;
const REQUIRED_SKILLS_MAX: usize = 8;

/// Levels from 1 to [`SKILL_LEVEL_MAX`], by skill.
pub type SkillLevels = BTreeMap<String, u8>;

/// A skill.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
pub struct Skill {
    /// Display name. By default the name of the table.
    #[key(TITLE)]
    pub title: Option<String>,
}

pub(in crate::center) fn skill_levels() -> impl Format<Value = SkillLevels> {
    Map(Integer(1..=SKILL_LEVEL_MAX).refine(require_skill))
}

/// The skills that a conversation requires, with levels in the given format.
pub(in crate::center) fn required_skills<F: Format>(
    level: F,
) -> impl Format<Value = BTreeMap<String, F::Value>> {
    Map(level.refine(require_skill)).refine(|skills, input| {
        if skills.len() > REQUIRED_SKILLS_MAX {
            input.error(format!("must require at most {REQUIRED_SKILLS_MAX} skills"));
        }
        Some(skills)
    })
}

fn require_skill<T>(level: T, input: &mut Input<'_>) -> Option<T> {
    input.require(Requirement::NamedTable { section: "skill", name: input.name.to_owned() });
    Some(level)
}
