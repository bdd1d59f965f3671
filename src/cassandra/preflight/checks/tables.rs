//! Options of the tables: what an operator may have altered since they were made.

use super::super::expected;
use super::super::facts::{Facts, TableOptions};
use super::super::finding::{Finding, Severity};
use super::list;

pub(super) fn run(facts: &Facts) -> [Finding; 4] {
    [ttl(facts), read_repair(facts), gc_grace(facts), compaction(facts)]
}

/// A sentence for each table, by its options and those that it was made with.
fn deviations(
    facts: &Facts,
    describe: impl Fn(&TableOptions, &TableOptions) -> Option<String>,
) -> Vec<String> {
    let expected = expected::tables();
    let both = facts.tables.iter().filter_map(|(name, actual)| Some((name, actual, expected.get(name)?)));
    both.filter_map(|(name, actual, declared)| Some(format!("{name} {}", describe(actual, declared)?)))
        .collect()
}

fn finding(
    code: &'static str,
    severity: Severity,
    tables: &[String],
    consequence: &str,
    ok_message: &str,
) -> Finding {
    if tables.is_empty() {
        return Finding::ok(code, ok_message);
    }
    Finding::new(code, severity, format!("{}: {consequence}", list(tables)))
}

fn ttl(facts: &Facts) -> Finding {
    let tables = deviations(facts, |actual, declared| {
        (actual.ttl != declared.ttl).then(|| format!("has default_time_to_live = {}", actual.ttl))
    });
    let consequence = "rows would expire, including fences and acknowledged messages";
    finding("ttl", Severity::Refuse, &tables, consequence, "no table has a default TTL")
}

fn read_repair(facts: &Facts) -> Finding {
    let tables = deviations(facts, |actual, declared| {
        let same = actual.read_repair.eq_ignore_ascii_case(&declared.read_repair);
        (!same).then(|| format!("has read_repair = '{}'", actual.read_repair))
    });
    let consequence = "the guarantees still hold, but a row that was read once may be missing from the next read \
         until a repair";
    finding("read_repair", Severity::Warn, &tables, consequence, "matches the schema")
}

fn gc_grace(facts: &Facts) -> Finding {
    let tables = deviations(facts, |actual, declared| {
        let differs = actual.gc_grace != declared.gc_grace;
        differs
            .then(|| format!("has gc_grace_seconds = {} instead of {}", actual.gc_grace, declared.gc_grace))
    });
    let consequence =
        "a longer period makes takeovers read more tombstones; a shorter one lets deleted rows reappear";
    finding("gc_grace", Severity::Warn, &tables, consequence, "matches the schema")
}

/// Rows carry small timestamps of their own, by which time windows sort nothing.
fn compaction(facts: &Facts) -> Finding {
    let tables = deviations(facts, |actual, declared| {
        let windows =
            actual.compaction == "TimeWindowCompactionStrategy" && actual.compaction != declared.compaction;
        windows.then(|| format!("has {}", actual.compaction))
    });
    let consequence = "write timestamps are not clock times, so nothing would ever be purged";
    finding(
        "compaction",
        Severity::Warn,
        &tables,
        consequence,
        "no table uses time-window compaction unexpectedly",
    )
}
