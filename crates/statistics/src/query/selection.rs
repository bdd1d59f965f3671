//! Which vectors a query counts, and which rollups cover them.

use std::collections::{BTreeMap, BTreeSet};

use crate::reports::{Dimension, Dimensions};

/// The dimensions other than the unit, starting with those whose values usually match the fewest quarter hours.
const DIMENSIONS_BY_SELECTIVITY: [Dimension; 7] = [
    Dimension::Agent,
    Dimension::Bot,
    Dimension::Tag,
    Dimension::Queue,
    Dimension::Service,
    Dimension::Channel,
    Dimension::MissedDeadline,
];

/// What a query counts and how it is grouped.
#[derive(Clone, Debug, Default)]
pub struct Selection {
    /// Only vectors of these units count. This is the access check.
    pub units: BTreeSet<String>,
    /// A vector must have one of each filter's values, but all of the tags. No set is empty.
    pub filters: BTreeMap<Dimension, BTreeSet<String>>,
    /// The dimension to group by. Vectors without a value in it do not count.
    pub group_by: Option<Dimension>,
    /// The values of `of` that get rows; empty for all.
    pub group_ids: BTreeSet<String>,
}

/// The rollups that contain everything that a selection counts.
#[derive(Clone, Copy, Debug)]
pub(super) struct RollupSource<'a> {
    pub dimension: Dimension,
    /// `None` for all values.
    pub values: Option<&'a BTreeSet<String>>,
    /// Whether they contain nothing else, and nothing twice.
    pub is_exact: bool,
}

impl Selection {
    fn uses_dimension(&self, dimension: Dimension) -> bool {
        self.group_by == Some(dimension) || self.filters.contains_key(&dimension)
    }

    fn uses_conversation_totals(&self) -> bool {
        self.uses_dimension(Dimension::Tag) || self.uses_dimension(Dimension::MissedDeadline)
    }

    fn ids_of(&self, dimension: Dimension) -> Option<&BTreeSet<String>> {
        (self.group_by == Some(dimension) && !self.group_ids.is_empty()).then_some(&self.group_ids)
    }

    /// Whether one value passes both its dimension's filter and the ids.
    pub(super) fn admits(&self, dimension: Dimension, value: &str) -> bool {
        let is_in = |values: Option<&BTreeSet<String>>| values.is_none_or(|values| values.contains(value));
        is_in(self.filters.get(&dimension)) && is_in(self.ids_of(dimension))
    }

    pub(super) fn admits_unit(&self, unit: &str) -> bool {
        self.units.contains(unit) && self.admits(Dimension::Unit, unit)
    }

    /// The ids of the rows in which a vector counts, which is the empty string without `of`.
    pub(super) fn groups_of<'a>(&self, dimensions: &'a Dimensions) -> Vec<&'a str> {
        let passes = |(dimension, wanted): (&Dimension, &BTreeSet<String>)| match dimension {
            Dimension::Tag => wanted.iter().all(|tag| dimensions.tags.contains(tag)),
            _ => dimensions.values(*dimension).iter().any(|value| wanted.contains(value)),
        };
        let counts = dimensions.is_conversation_total() == self.uses_conversation_totals()
            && self.units.contains(&dimensions.unit)
            && self.filters.iter().all(passes);
        match self.group_by {
            _ if !counts => Vec::new(),
            None => vec![""],
            Some(of) => {
                let values = dimensions.values(of).iter().map(String::as_str);
                values.filter(|value| self.group_ids.is_empty() || self.group_ids.contains(*value)).collect()
            }
        }
    }

    pub(super) fn rollup_source(&self) -> RollupSource<'_> {
        let values = |dimension| self.filters.get(&dimension).or_else(|| self.ids_of(dimension));
        let named =
            || DIMENSIONS_BY_SELECTIVITY.into_iter().filter(|dimension| self.uses_dimension(*dimension));
        let usable = || named().filter(|each| each.is_multivalued() == self.uses_conversation_totals());
        let narrowed = usable().find(|dimension| values(*dimension).is_some());
        let dimension = narrowed.or_else(|| usable().next()).unwrap_or(Dimension::Unit);
        // Rollups do not record which values of a multivalued dimension occurred together.
        let needs_combinations = dimension.is_multivalued()
            && (values(dimension).is_some_and(|values| values.len() > 1)
                || self.group_by == Some(dimension) && self.filters.contains_key(&dimension));
        RollupSource {
            dimension,
            values: values(dimension),
            is_exact: named().count() <= 1 && !needs_combinations,
        }
    }
}
