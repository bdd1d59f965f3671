//! Parses the table options in this binary's schema, so that the checks can detect an operator's changes.

use std::collections::BTreeMap;

use super::facts::TableOptions;
use crate::schema::steps;

/// The declared options of every table, by table name.
#[must_use]
pub fn declared_tables() -> BTreeMap<String, TableOptions> {
    parse(steps::FULL_SCHEMA_CQL)
}

/// Parses the options of every `CREATE TABLE` statement in a CQL script.
#[must_use]
pub fn parse(text: &str) -> BTreeMap<String, TableOptions> {
    steps::split_statements(text).iter().filter_map(|statement| parse_table(statement)).collect()
}

fn parse_table(statement: &str) -> Option<(String, TableOptions)> {
    let words: Vec<&str> = statement.split_whitespace().collect();
    let rest = words.strip_prefix(&["CREATE", "TABLE"][..])?;
    let rest = rest.strip_prefix(&["IF", "NOT", "EXISTS"][..]).unwrap_or(rest);
    let name = rest.first()?.split('(').next()?.rsplit('.').next()?.to_owned();
    let normalized = words.join(" ");
    let with = normalized.split_once(") WITH ").map_or("", |(_, with)| with);
    let mut options = TableOptions::default();
    for part in with.split(" AND ") {
        let Some((option, value)) = part.split_once('=') else { continue };
        let value = value.trim();
        match option.trim() {
            "default_time_to_live" => options.ttl_secs = value.parse().unwrap_or(0),
            "gc_grace_seconds" => options.gc_grace_secs = value.parse().unwrap_or(0),
            "read_repair" => options.read_repair = value.trim_matches('\'').to_owned(),
            "compaction" => options.compaction = compaction_class(value).unwrap_or(options.compaction),
            _ => {}
        }
    }
    Some((name, options))
}

/// Extracts the unqualified class name from `{'class': 'X', …}`.
fn compaction_class(map: &str) -> Option<String> {
    let (_, rest) = map.split_once("'class'")?;
    let value = rest.split('\'').nth(1)?;
    Some(value.rsplit('.').next().unwrap_or(value).to_owned())
}
