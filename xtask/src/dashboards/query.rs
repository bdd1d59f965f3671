//! Finds the selectors in PromQL text and adds label matchers to each selector. This module is not a full
//! parser; `promtool` checks the syntax.

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Selector<'a> {
    /// The metric name, including a suffix such as `_count`.
    pub name: &'a str,
    /// The text between the braces.
    pub matchers: &'a str,
    /// The offset in the query just after the name. If the selector has braces, they start here.
    name_end: usize,
}

impl<'a> Selector<'a> {
    pub fn labels(self) -> impl Iterator<Item = &'a str> {
        // No label value in our queries contains a comma.
        let matchers = self.matchers.split(',').filter(|matcher| !matcher.trim().is_empty());
        matchers.map(|matcher| matcher.split(['=', '!']).next().unwrap_or_default().trim())
    }
}

/// Whether a word names a Holdfast metric, a recording rule, a process metric or Prometheus's `ALERTS`.
fn is_metric(word: &str) -> bool {
    word == "ALERTS" || ["holdfast_", "holdfast:", "process_"].iter().any(|begin| word.starts_with(begin))
}

pub fn selectors(query: &str) -> Vec<Selector<'_>> {
    let part = |c: char| c.is_ascii_alphanumeric() || c == '_' || c == ':';
    let mut found = Vec::new();
    let mut at = 0;
    while let Some(begin) = query[at..].find(part).map(|begin| at + begin) {
        let end = query[begin..].find(|c| !part(c)).map_or(query.len(), |length| begin + length);
        let name = &query[begin..end];
        let rest = &query[end..];
        at = end;
        if is_metric(name) {
            let matchers = rest.strip_prefix('{').and_then(|rest| rest.split('}').next()).unwrap_or_default();
            found.push(Selector { name, matchers, name_end: end });
            at += matchers.len();
        }
    }
    found
}

pub fn add_matchers(query: &str, labels: &str) -> String {
    let mut out = String::with_capacity(query.len() + 100);
    let mut from = 0;
    for selector in selectors(query) {
        out.push_str(&query[from..selector.name_end]);
        from = selector.name_end;
        if query[from..].starts_with('{') {
            out.push_str(&format!("{{{labels}, "));
            from += 1;
        } else {
            out.push_str(&format!("{{{labels}}}"));
        }
    }
    out.push_str(&query[from..]);
    out
}

/// Grafana's `$__rate_interval` for a scrape interval of one second.
const RATE_INTERVAL: &str = "15s";

/// Replaces Grafana's variables, as if a user had selected a cluster and a time range. `job` names the
/// cluster, and `seconds` is the length of the range.
pub fn substitute_variables(query: &str, job: &str, seconds: f64) -> String {
    let range = format!("{}s", seconds.ceil());
    let choices = [
        ("$namespace", ""),
        ("$job", job),
        ("$instance", ".*"),
        ("$__rate_interval", RATE_INTERVAL),
        ("$__range", &range),
    ];
    choices.iter().fold(query.to_owned(), |query, (name, value)| query.replace(name, value))
}

#[cfg(test)]
mod tests {
    use super::*;

    const QUERY: &str =
        "sum by (kind) (rate(holdfast_a_total{kind=~\"x|y\", le!=\"1\"}[5m])) / on (job) holdfast:b";

    #[test]
    fn metrics_are_found_with_their_labels() {
        let found = selectors(QUERY);
        assert_eq!(found.iter().map(|one| one.name).collect::<Vec<_>>(), ["holdfast_a_total", "holdfast:b"]);
        assert_eq!(found[0].labels().collect::<Vec<_>>(), ["kind", "le"]);
        assert_eq!(found[1].labels().count(), 0);
    }

    #[test]
    fn labels_are_added_to_each_selector() {
        let all = add_matchers(QUERY, "job=\"a\"");
        let expected = "sum by (kind) (rate(holdfast_a_total{job=\"a\", kind=~\"x|y\", le!=\"1\"}[5m])) / on (job) \
                      holdfast:b{job=\"a\"}";
        assert_eq!(all, expected);
    }
}
