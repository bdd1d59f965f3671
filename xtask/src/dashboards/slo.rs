//! What is promised to people, as objectives, and the rules of Prometheus that are made of each: how many were missed over
//! several windows, and alerts when a month's budget of misses is used too fast. Written by `cargo xtask dashboards write`.

use std::fmt::Write as _;

/// A promise that is kept for a share of all cases, over 30 days.
struct Slo {
    /// The label `slo` of everything that is recorded for it.
    name: &'static str,
    /// Of its alerts; a heading of the runbook.
    alert: &'static str,
    /// What the alert says.
    summary: &'static str,
    /// The share that must be good.
    objective: f64,
    /// What counts at all; a counter.
    all: &'static str,
    /// What counts as good.
    good: &'static str,
    /// So many misses are an accident and call nobody, whatever their share is.
    accidents: u32,
    /// Whether somebody is woken when the budget is used very fast.
    wakes: bool,
}

/// Bounds of buckets are chosen by both ways in which releases of Prometheus write them: 1 and 1.0.
const ALL: [Slo; 4] = [
    Slo {
        name: "sends",
        alert: "HoldfastSendsNotAcknowledged",
        summary: "Sends are failing and clients have to retry them.",
        objective: 0.999,
        all: r#"holdfast_send_seconds_count{drill="", outcome!="refused"}"#,
        good: r#"holdfast_send_seconds_count{drill="", outcome="ok"}"#,
        accidents: 20,
        wakes: true,
    },
    Slo {
        name: "latency",
        alert: "HoldfastSendsSlow",
        summary: "Acknowledgements take longer than half a second.",
        objective: 0.995,
        all: r#"holdfast_send_seconds_count{drill="", outcome="ok"}"#,
        good: r#"holdfast_send_seconds_bucket{drill="", outcome="ok", le="0.5"}"#,
        accidents: 20,
        wakes: true,
    },
    Slo {
        name: "takeover",
        alert: "HoldfastTakeoversSlow",
        summary: "Failovers take longer than one second.",
        objective: 0.95,
        all: r#"holdfast_takeover_seconds_count{drill="", phase="read"}"#,
        good: r#"holdfast_takeover_seconds_bucket{drill="", phase="read", le=~"1|1.0"}"#,
        accidents: 0,
        // It is over before anybody is awake.
        wakes: false,
    },
    Slo {
        name: "queue",
        alert: "HoldfastCustomersWaitLong",
        summary: "Customers wait more than a minute for an agent, or abandon the queue.",
        objective: 0.9,
        all: r#"holdfast_queue_wait_seconds_count{queue!="drill"}"#,
        good: r#"holdfast_queue_wait_seconds_bucket{queue!="drill", outcome="answered", le=~"60|60.0"}"#,
        accidents: 5,
        // More agents are a matter of the next hour, not of whoever keeps the machines.
        wakes: false,
    },
];

/// How fast a budget may be used: seen over a short and a long window, so many times faster than what lasts 30 days.
/// 14.4 uses a fiftieth of it in an hour, 6 a twentieth in six hours, 3 a tenth in a day, 1 a tenth in three days.
const BURNS: [(&str, &str, f64, bool); 4] =
    [("5m", "1h", 14.4, true), ("30m", "6h", 6.0, true), ("2h", "1d", 3.0, false), ("6h", "3d", 1.0, false)];

/// What Prometheus evaluates as often as everything else, and what it evaluates every two minutes.
const QUICK: [&str; 5] = ["5m", "30m", "1h", "2h", "6h"];
const SLOW: [&str; 3] = ["1d", "3d", "30d"];

/// Looks at whether a cluster was there, within each window. Of a young one nothing is known of most of a window, and one bad minute
/// of five is not one of an hour: nobody is woken for what would not wake them a week later.
const LOOKS: u32 = 60;

/// A cluster is what has one namespace and one job.
const BY: &str = "sum by (namespace, job)";

/// The file of rules.
pub fn rules() -> String {
    let mut out = String::from(
        "# Service level objectives (SLOs) and error budget burn-rate alerts.\n# Generated from \
         xtask/src/dashboards/slo.rs by `cargo xtask dashboards write`.\ngroups:\n",
    );
    for (group, windows, interval) in [("quick", &QUICK[..], None), ("slow", &SLOW[..], Some("2m"))] {
        let _ = writeln!(out, "  - name: holdfast-slo-{group}");
        if let Some(interval) = interval {
            let _ = writeln!(out, "    interval: {interval}");
        }
        out.push_str("    rules:\n");
        for slo in &ALL {
            windows.iter().for_each(|window| slo.record(&mut out, window));
        }
    }
    out.push_str("  - name: holdfast-slo-alerts\n    rules:\n");
    for slo in &ALL {
        slo.budget(&mut out);
        slo.alerts(&mut out);
    }
    out
}

impl Slo {
    fn misses(&self) -> f64 {
        1.0 - self.objective
    }

    fn rule(&self, out: &mut String, record: &str, expr: &str) {
        let _ = writeln!(out, "      - record: {record}\n        labels: {{slo: {}}}", self.name);
        let _ = writeln!(out, "        expr: |-\n          {expr}");
    }

    /// The share of misses over a window; where an alert asks for them, their number, and how much of the window is known.
    fn record(&self, out: &mut String, window: &str) {
        let (all, good) = (self.all, self.good);
        let ratio = format!("1 - {BY} (rate({good}[{window}]))\n            / {BY} (rate({all}[{window}]))");
        self.rule(out, &format!("holdfast:slo_errors:ratio_rate{window}"), &ratio);
        if BURNS.iter().any(|(_, long, ..)| *long == window) {
            let count =
                format!("{BY} (increase({all}[{window}]))\n            - {BY} (increase({good}[{window}]))");
            self.rule(out, &format!("holdfast:slo_errors:increase{window}"), &count);
        }
        if self.wakes && BURNS.iter().any(|(_, long, ..)| *long == window) {
            let known = format!(
                "count_over_time(holdfast:slo_errors:ratio_rate5m{{slo=\"{}\"}}[{window}:{}s]) / {LOOKS}",
                self.name,
                seconds(window) / LOOKS
            );
            self.rule(out, &format!("holdfast:slo_known:ratio{window}"), &known);
        }
    }

    /// For dashboards: how fast the budget is used, and what is left of it.
    fn budget(&self, out: &mut String) {
        let (name, misses) = (self.name, short(self.misses()));
        let of =
            |window: &str| format!("holdfast:slo_errors:ratio_rate{window}{{slo=\"{name}\"}} / {misses}");
        self.rule(out, "holdfast:slo_burn:rate1h", &of("1h"));
        self.rule(out, "holdfast:slo_budget:left30d", &format!("1 - {}", of("30d")));
    }

    fn alerts(&self, out: &mut String) {
        let (urgent, later): (Vec<_>, Vec<_>) = BURNS
            .iter()
            // More than everything cannot be missed.
            .filter(|(_, _, factor, _)| factor * self.misses() < 1.0)
            .partition(|(.., urgent)| *urgent && self.wakes);
        for (severity, burns) in [("critical", urgent), ("warning", later)] {
            if burns.is_empty() {
                continue;
            }
            let conditions: Vec<String> =
                burns.iter().map(|(short, long, factor, _)| self.burns((short, long), *factor)).collect();
            let _ = writeln!(out, "      - alert: {}\n        expr: |-", self.alert);
            let _ = writeln!(out, "          {}", conditions.join("\n          or\n          "));
            if self.wakes {
                // The alert for the cause, such as a store outage, fires first.
                out.push_str("        for: 1m\n");
            }
            let _ = writeln!(out, "        labels: {{severity: {severity}, slo: {}}}", self.name);
            let _ = writeln!(out, "        annotations:\n          summary: {}", self.summary);
            let _ = writeln!(
                out,
                "          description: '{{{{ $labels.job }}}} recently missed the objective for {{{{ $value | humanizePercentage }}}} of events; the 30-day error budget is {}.'",
                percent(self.misses())
            );
            let _ =
                writeln!(out, "          runbook_url: docs/runbook/alerts.md#{}", self.alert.to_lowercase());
        }
    }

    /// Over both windows, and not by accident.
    fn burns(&self, (quick, long): (&str, &str), factor: f64) -> String {
        let (name, bound) = (self.name, short(factor * self.misses()));
        let of = |record: &str| format!("holdfast:{record}{{slo=\"{name}\"}}");
        let known =
            if self.wakes { format!(" * {}", of(&format!("slo_known:ratio{long}"))) } else { String::new() };
        format!(
            "({} > {bound}\n            and {}{known} > {bound}\n            and {} > {})",
            of(&format!("slo_errors:ratio_rate{quick}")),
            of(&format!("slo_errors:ratio_rate{long}")),
            of(&format!("slo_errors:increase{long}")),
            self.accidents
        )
    }
}

/// Of a window as Prometheus writes it.
fn seconds(window: &str) -> u32 {
    let (count, unit) = window.split_at(window.len() - 1);
    let unit = if unit == "d" { 86_400 } else { 3_600 };
    count.parse::<u32>().expect("a number of days or hours") * unit
}

/// Without the noise of binary fractions.
fn short(number: f64) -> String {
    ((number * 1e6).round() / 1e6).to_string()
}

fn percent(share: f64) -> String {
    format!("{}%", short(share * 100.0))
}
