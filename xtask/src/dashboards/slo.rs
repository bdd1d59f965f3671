//! The service level objectives (SLOs). `cargo xtask dashboards write` generates Prometheus rules from these
//! objectives. The rules record error ratios over several windows, and alert when errors use up the error
//! budget too fast.

use std::fmt::Write as _;

/// An objective for the share of good events over 30 days.
struct Slo {
    /// The value of the `slo` label on the objective's recording rules.
    name: &'static str,
    /// The name of the objective's alerts. The runbook has a heading with the same name.
    alert: &'static str,
    summary: &'static str,
    /// The share of events that must be good.
    objective: f64,
    total_counter: &'static str,
    good_counter: &'static str,
    /// An alert fires only if the number of bad events exceeds this value, regardless of the error ratio.
    tolerated_errors: u32,
    /// Whether the on-call engineer is paged when errors use up the error budget very quickly.
    is_paging: bool,
}

/// All objectives. The queries match a histogram's `le` label in two forms, such as `1` and `1.0`, because
/// the formatting of whole numbers depends on the Prometheus version.
const ALL: [Slo; 4] = [
    Slo {
        name: "sends",
        alert: "HoldfastSendsNotAcknowledged",
        summary: "Sends are failing and clients have to retry them.",
        objective: 0.999,
        total_counter: r#"holdfast_send_seconds_count{drill="", outcome!="refused"}"#,
        good_counter: r#"holdfast_send_seconds_count{drill="", outcome="ok"}"#,
        tolerated_errors: 20,
        is_paging: true,
    },
    Slo {
        name: "latency",
        alert: "HoldfastSendsSlow",
        summary: "Acknowledgements take longer than half a second.",
        objective: 0.995,
        total_counter: r#"holdfast_send_seconds_count{drill="", outcome="ok"}"#,
        good_counter: r#"holdfast_send_seconds_bucket{drill="", outcome="ok", le="0.5"}"#,
        tolerated_errors: 20,
        is_paging: true,
    },
    Slo {
        name: "takeover",
        alert: "HoldfastTakeoversSlow",
        summary: "Failovers take longer than one second.",
        objective: 0.95,
        total_counter: r#"holdfast_takeover_seconds_count{drill="", phase="read"}"#,
        good_counter: r#"holdfast_takeover_seconds_bucket{drill="", phase="read", le=~"1|1.0"}"#,
        tolerated_errors: 0,
        // A slow takeover is over before anyone could react.
        is_paging: false,
    },
    Slo {
        name: "queue",
        alert: "HoldfastCustomersWaitLong",
        summary: "Customers wait more than a minute for an agent, or abandon the queue.",
        objective: 0.9,
        total_counter: r#"holdfast_queue_wait_seconds_count{queue!="drill"}"#,
        good_counter: r#"holdfast_queue_wait_seconds_bucket{queue!="drill", outcome="answered", le=~"60|60.0"}"#,
        tolerated_errors: 5,
        // Long waits are a staffing problem that the on-call engineer cannot fix.
        is_paging: false,
    },
];

/// The burn-rate alerts. Each has a short window, a long window, a burn rate, and a flag that marks urgent
/// alerts. At a rate of 1, the error budget lasts 30 days. A rate of 14.4 uses 2% of the budget in an hour, a
/// rate of 6 uses 5% in six hours, a rate of 3 uses 10% in a day, and a rate of 1 uses 10% in three days.
const BURN_RATE_ALERTS: [(&str, &str, f64, bool); 4] =
    [("5m", "1h", 14.4, true), ("30m", "6h", 6.0, true), ("2h", "1d", 3.0, false), ("6h", "3d", 1.0, false)];

/// `QUICK_WINDOWS` windows are evaluated at the default interval, and `SLOW_WINDOWS` windows every two
/// minutes.
const QUICK_WINDOWS: [&str; 5] = ["5m", "30m", "1h", "2h", "6h"];
const SLOW_WINDOWS: [&str; 3] = ["1d", "3d", "30d"];

/// The number of samples per long window for measuring coverage. Coverage is the fraction of the window that
/// has data. Alerts that page an engineer multiply the error ratio by the coverage, so that one bad minute in
/// a new cluster does not count as a bad hour.
const COVERAGE_SAMPLES: u32 = 60;

const SUM_BY_CLUSTER: &str = "sum by (namespace, job)";

pub fn rule_file_text() -> String {
    let mut out = String::from(
        "# Service level objectives (SLOs) and error budget burn-rate alerts.\n# Generated from \
         xtask/src/dashboards/slo.rs by `cargo xtask dashboards write`.\ngroups:\n",
    );
    for (group, windows, interval) in
        [("quick", &QUICK_WINDOWS[..], None), ("slow", &SLOW_WINDOWS[..], Some("2m"))]
    {
        let _ = writeln!(out, "  - name: holdfast-slo-{group}");
        if let Some(interval) = interval {
            let _ = writeln!(out, "    interval: {interval}");
        }
        out.push_str("    rules:\n");
        for slo in &ALL {
            windows.iter().for_each(|window| slo.write_ratio_rules(&mut out, window));
        }
    }
    out.push_str("  - name: holdfast-slo-alerts\n    rules:\n");
    for slo in &ALL {
        slo.write_budget_rules(&mut out);
        slo.write_alerts(&mut out);
    }
    out
}

impl Slo {
    fn error_budget(&self) -> f64 {
        1.0 - self.objective
    }

    fn write_rule(&self, out: &mut String, record: &str, expr: &str) {
        let _ = writeln!(out, "      - record: {record}\n        labels: {{slo: {}}}", self.name);
        let _ = writeln!(out, "        expr: |-\n          {expr}");
    }

    /// Records the error ratio over a window. For an alert's long window, also records the error count and
    /// the coverage.
    fn write_ratio_rules(&self, out: &mut String, window: &str) {
        let all = self.total_counter;
        let good = self.good_counter;
        let ratio = format!(
            "1 - {SUM_BY_CLUSTER} (rate({good}[{window}]))\n            / {SUM_BY_CLUSTER} (rate({all}[{window}]))"
        );
        self.write_rule(out, &format!("holdfast:slo_errors:ratio_rate{window}"), &ratio);
        if BURN_RATE_ALERTS.iter().any(|(_, long, ..)| *long == window) {
            let count = format!(
                "{SUM_BY_CLUSTER} (increase({all}[{window}]))\n            - {SUM_BY_CLUSTER} (increase({good}[{window}]))"
            );
            self.write_rule(out, &format!("holdfast:slo_errors:increase{window}"), &count);
        }
        if self.is_paging && BURN_RATE_ALERTS.iter().any(|(_, long, ..)| *long == window) {
            let coverage = format!(
                "count_over_time(holdfast:slo_errors:ratio_rate5m{{slo=\"{}\"}}[{window}:{}s]) / {COVERAGE_SAMPLES}",
                self.name,
                window_secs(window) / COVERAGE_SAMPLES
            );
            self.write_rule(out, &format!("holdfast:slo_known:ratio{window}"), &coverage);
        }
    }

    /// Records the burn rate and the remaining budget, for the dashboards.
    fn write_budget_rules(&self, out: &mut String) {
        let name = self.name;
        let error_budget = format_rounded(self.error_budget());
        let of = |window: &str| {
            format!("holdfast:slo_errors:ratio_rate{window}{{slo=\"{name}\"}} / {error_budget}")
        };
        self.write_rule(out, "holdfast:slo_burn:rate1h", &of("1h"));
        self.write_rule(out, "holdfast:slo_budget:left30d", &format!("1 - {}", of("30d")));
    }

    fn write_alerts(&self, out: &mut String) {
        let (urgent, later): (Vec<_>, Vec<_>) = BURN_RATE_ALERTS
            .iter()
            // Omit burn rates that would need an error ratio of 100% or more.
            .filter(|(_, _, factor, _)| factor * self.error_budget() < 1.0)
            .partition(|(.., urgent)| *urgent && self.is_paging);
        for (severity, burns) in [("critical", urgent), ("warning", later)] {
            if burns.is_empty() {
                continue;
            }
            let conditions: Vec<String> = burns
                .iter()
                .map(|(short, long, factor, _)| self.burn_condition(short, long, *factor))
                .collect();
            let _ = writeln!(out, "      - alert: {}\n        expr: |-", self.alert);
            let _ = writeln!(out, "          {}", conditions.join("\n          or\n          "));
            if self.is_paging {
                // Delay this alert, so that the alert for the root cause, such as a store outage, fires
                // first.
                out.push_str("        for: 1m\n");
            }
            let _ = writeln!(out, "        labels: {{severity: {severity}, slo: {}}}", self.name);
            let _ = writeln!(out, "        annotations:\n          summary: {}", self.summary);
            let _ = writeln!(
                out,
                "          description: '{{{{ $labels.job }}}} recently missed the objective for {{{{ $value | humanizePercentage }}}} of events; the 30-day error budget is {}.'",
                percent(self.error_budget())
            );
            let _ =
                writeln!(out, "          runbook_url: docs/runbook/alerts.md#{}", self.alert.to_lowercase());
        }
    }

    /// The alert condition: the burn rate exceeds `factor` in both windows, and the error count exceeds
    /// `tolerated_errors`.
    fn burn_condition(&self, quick: &str, long: &str, factor: f64) -> String {
        let name = self.name;
        let bound = format_rounded(factor * self.error_budget());
        let of = |record: &str| format!("holdfast:{record}{{slo=\"{name}\"}}");
        let coverage = if self.is_paging {
            format!(" * {}", of(&format!("slo_known:ratio{long}")))
        } else {
            String::new()
        };
        format!(
            "({} > {bound}\n            and {}{coverage} > {bound}\n            and {} > {})",
            of(&format!("slo_errors:ratio_rate{quick}")),
            of(&format!("slo_errors:ratio_rate{long}")),
            of(&format!("slo_errors:increase{long}")),
            self.tolerated_errors
        )
    }
}

fn window_secs(window: &str) -> u32 {
    let (count, unit) = window.split_at(window.len() - 1);
    let unit = if unit == "d" { 86_400 } else { 3_600 };
    count.parse::<u32>().expect("a window must be a number of days or hours") * unit
}

/// Rounds to six decimals, to hide floating-point error.
fn format_rounded(number: f64) -> String {
    ((number * 1e6).round() / 1e6).to_string()
}

fn percent(share: f64) -> String {
    format!("{}%", format_rounded(share * 100.0))
}
