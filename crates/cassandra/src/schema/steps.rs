//! The migration steps: numbered CQL files that are embedded in the binary.
//!
//! A released step never changes. A header line `-- needs: N` means that, once the step is applied, only
//! releases that know step N can run. Without that line, every release can.

use xxhash_rust::xxh3::xxh3_64;

const KEYSPACE_PLACEHOLDER: &str = "${keyspace}";

/// The complete schema, as documentation. A test checks that the steps produce it.
pub const FULL_SCHEMA_CQL: &str = include_str!(concat!(env!("CQL_FOLDER"), "/schema.cql"));

pub(super) const STEPS_TABLE_CQL: &str = include_str!(concat!(env!("CQL_FOLDER"), "/runner.cql"));

/// One migration step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Step {
    /// Counted from 1, without a gap.
    pub number: u32,
    pub name: &'static str,
    pub cql: &'static str,
}

/// Every step, in order.
pub const STEPS: &[Step] = &[
    Step {
        number: 1,
        name: "first_tables",
        cql: include_str!(concat!(env!("CQL_FOLDER"), "/steps/0001_first_tables.cql")),
    },
    Step {
        number: 2,
        name: "contacts_and_workbins",
        cql: include_str!(concat!(env!("CQL_FOLDER"), "/steps/0002_contacts_and_workbins.cql")),
    },
    // A mock step of a later release, for upgrade and rollback tests.
    #[cfg(feature = "next")]
    Step {
        number: 3,
        name: "of_a_later_release",
        cql: "CREATE TABLE IF NOT EXISTS ${keyspace}.later (id blob PRIMARY KEY);",
    },
];

impl Step {
    /// Its statements, in order.
    #[must_use]
    pub fn statements(&self) -> Vec<String> {
        split_statements(self.cql)
    }

    /// The minimum schema version (a step number) that a release must support after this step is applied.
    #[must_use]
    pub fn min_version(&self) -> u32 {
        let header = self.cql.lines().find_map(|line| line.strip_prefix("-- needs:"));
        header.and_then(|number| number.trim().parse().ok()).unwrap_or(0)
    }

    /// A hash of the statements that ignores comments and whitespace.
    #[must_use]
    pub fn digest(&self) -> String {
        let normalized: Vec<String> = self
            .statements()
            .iter()
            .map(|statement| statement.split_whitespace().collect::<Vec<_>>().join(" "))
            .collect();
        format!("{:016x}", xxh3_64(normalized.join(";").as_bytes()))
    }
}

/// Splits a CQL script at unquoted semicolons, and removes its comments.
#[must_use]
pub fn split_statements(text: &str) -> Vec<String> {
    let mut found = vec![String::new()];
    for line in text.lines() {
        let mut quoted = false;
        let mut before = None;
        for c in line.chars() {
            match c {
                '\'' => quoted = !quoted,
                '-' if !quoted && before == Some('-') => {
                    found.last_mut().map(String::pop);
                    break;
                }
                ';' if !quoted => {
                    found.push(String::new());
                    before = None;
                    continue;
                }
                _ => {}
            }
            if let Some(last) = found.last_mut() {
                last.push(c);
            }
            before = Some(c);
        }
        if let Some(last) = found.last_mut() {
            last.push('\n');
        }
    }
    found
        .iter()
        .map(|statement| statement.trim().to_owned())
        .filter(|statement| !statement.is_empty())
        .collect()
}

/// Substitutes the keyspace's name in a statement.
#[must_use]
pub fn with_keyspace(statement: &str, keyspace: &str) -> String {
    statement.replace(KEYSPACE_PLACEHOLDER, keyspace)
}

/// A short form for progress messages, such as `CREATE TABLE journal`.
#[must_use]
pub fn headline(statement: &str) -> String {
    let normalized = statement
        .replace(&format!("{KEYSPACE_PLACEHOLDER}."), "")
        .replace("IF NOT EXISTS ", "")
        .replace("IF EXISTS ", "");
    normalized.split_whitespace().take(3).collect::<Vec<_>>().join(" ")
}
