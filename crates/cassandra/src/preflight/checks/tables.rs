//! Checks for table options that differ from the schema.

use super::super::expected;
use super::super::facts::{Facts, TableOptions};
use super::super::finding::{Finding, Severity};
use super::join_truncated;

pub(super) fn run(facts: &Facts) -> [Finding; 4] {
    [ttl(facts), read_repair(facts), gc_grace(facts), compaction(facts)]
}

/// One description for each table that deviates. `describe` receives the actual and the declared options.
fn deviations(
    facts: &Facts,
    describe: impl Fn(&TableOptions, &TableOptions) -> Option<String>,
) -> Vec<String> {
    let expected = expected::declared_tables();
    let both = facts.tables.iter().filter_map(|(name, actual)| Some((name, actual, expected.get(name)?)));
    both.filter_map(|(name, actual, declared)| Some(format!("{name} {}", describe(actual, declared)?)))
        .collect()
}

fn finding(
    code: &'static str,
    severity: Severity,
    tables: &[String],
    effect: &str,
    ok_message: &str,
) -> Finding {
    if tables.is_empty() {
        return Finding::ok(code, ok_message);
    }
    Finding::new(code, severity, format!("{}: {effect}", join_truncated(tables)))
}

fn ttl(facts: &Facts) -> Finding {
    let tables = deviations(facts, |actual, declared| {
        (actual.ttl_secs != declared.ttl_secs)
            .then(|| format!("has default_time_to_live = {}", actual.ttl_secs))
    });
    let effect = "rows would expire, including fences and acknowledged messages";
    finding("ttl", Severity::Refuse, &tables, effect, "no table has a default TTL")
}

fn read_repair(facts: &Facts) -> Finding {
    let tables = deviations(facts, |actual, declared| {
        let same = actual.read_repair.eq_ignore_ascii_case(&declared.read_repair);
        (!same).then(|| format!("has read_repair = '{}'", actual.read_repair))
    });
    let effect = "the guarantees still hold, but a row that was read once may be missing from the next read \
         until a repair";
    finding("read_repair", Severity::Warn, &tables, effect, "matches the schema")
}

fn gc_grace(facts: &Facts) -> Finding {
    let tables = deviations(facts, |actual, declared| {
        let differs = actual.gc_grace_secs != declared.gc_grace_secs;
        differs.then(|| {
            format!("has gc_grace_seconds = {} instead of {}", actual.gc_grace_secs, declared.gc_grace_secs)
        })
    });
    let effect =
        "a longer period makes takeovers read more tombstones; a shorter one lets deleted rows reappear";
    finding("gc_grace", Severity::Warn, &tables, effect, "matches the schema")
}

/// Warns about time-window compaction. It groups rows by write timestamp, and Holdfast's timestamps are not
/// clock times.
fn compaction(facts: &Facts) -> Finding {
    let tables = deviations(facts, |actual, declared| {
        let windows =
            actual.compaction == "TimeWindowCompactionStrategy" && actual.compaction != declared.compaction;
        windows.then(|| format!("has {}", actual.compaction))
    });
    let effect = "write timestamps are not clock times, so nothing would ever be purged";
    finding(
        "compaction",
        Severity::Warn,
        &tables,
        effect,
        "no table uses time-window compaction unexpectedly",
    )
}
