//! Reads `permissions.toml`, which applies the manual's permission table to the scene.

use std::collections::{BTreeMap, BTreeSet};

use serde::Deserialize;

/// A subject of the scene, and a kind of data about it.
pub type Canary = (String, String);

/// A list of names for each name in a list.
type Grants = BTreeMap<String, String>;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Permissions {
    sets: BTreeMap<String, String>,
    /// By rule: callers and their subjects.
    rules: BTreeMap<String, Grants>,
    /// By caller: kinds and their subjects.
    sees: BTreeMap<String, Grants>,
    /// By rule: further kinds and subjects, which only its operations show.
    reveals: BTreeMap<String, Grants>,
    /// By rule: the subjects of `agent` with team reading.
    team_rules: Grants,
    #[serde(skip)]
    pub has_team_reading: bool,
}

impl Permissions {
    pub fn read() -> Self {
        toml::from_str(&super::script::read("permissions.toml")).expect("permissions")
    }

    pub fn with_team_reading(mut self) -> Self {
        for (rule, subjects) in &self.team_rules {
            self.rules.get_mut(rule).expect(rule).insert("agent".into(), subjects.clone());
        }
        self.sees.insert("agent".into(), self.sees["team_agent"].clone());
        Self { has_team_reading: true, ..self }
    }

    /// The words of a list, with each set replaced by its members.
    pub fn expand<'a>(&'a self, list: &'a str) -> Vec<&'a str> {
        let members = |word: &'a str| self.sets.get(word).map_or_else(|| vec![word], |set| self.expand(set));
        list.split_whitespace().flat_map(members).collect()
    }

    fn pairs(&self, grants: Option<&Grants>) -> BTreeSet<(String, String)> {
        let mut pairs = BTreeSet::new();
        for (keys, subjects) in grants.into_iter().flatten() {
            for key in self.expand(keys) {
                pairs.extend(self.expand(subjects).into_iter().map(|subject| (subject.into(), key.into())));
            }
        }
        pairs
    }

    pub fn permits(&self, rule: &str, caller: &str, subject: &str) -> bool {
        self.rules.get(rule).expect(rule).iter().any(|(callers, subjects)| {
            self.expand(callers).contains(&caller)
                && (subjects == "*" || self.expand(subjects).contains(&subject))
        })
    }

    pub fn visible_to(&self, caller: &str) -> BTreeSet<Canary> {
        self.pairs(self.sees.get(caller))
    }

    pub fn revealed_by(&self, rule: &str) -> BTreeSet<Canary> {
        self.pairs(self.reveals.get(rule))
    }
}
