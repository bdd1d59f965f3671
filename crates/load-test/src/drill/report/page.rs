//! The report as a self-contained HTML page, with a chart of the run.

use std::fmt::Write as _;

use holdfast_drill_analysis::chart::{FaultBand, escape, render};
use holdfast_drill_analysis::history::History;
use holdfast_drill_analysis::window::Span;

use super::{Report, prose, recovery_ms};

const STYLE: &str = "body{font:15px/1.5 system-ui,sans-serif;margin:2rem auto;max-width:64rem;padding:0 1rem;\
    color:#1c2733}h2{font-size:1.15rem;margin:2rem 0 .5rem}table{border-collapse:collapse;width:100%}\
    td,th{padding:.3rem .8rem .3rem 0;text-align:left;border-bottom:1px solid #d8dee4}\
    th+td{overflow-wrap:anywhere}td.n{font-variant-numeric:tabular-nums}\
    header{border-left:6px solid;padding:.1rem 1.2rem;background:#f6f8fa;color:#9a6700}\
    header p{color:#1c2733}.passed{color:#1a7f37}.failed{color:#c0392b}svg{width:100%;height:auto}";

const METHOD_HTML: &str = "<h2>Method</h2>\n<p>The drill held test conversations on the running cluster, injected \
    each fault, and compared what was sent with what was received and stored. A <i>pause</i> lasts from a \
    message's intended send time to its acknowledgement. The <i>p99 pause</i> is the pause that 99 % of the \
    conversations never exceeded. The <i>baseline</i> is the p99 pause before the fault. A conversation is \
    <i>affected</i> if its owner or its customer's connection was on a targeted node.</p>\n<p>To verify the \
    evidence, compare the output of <code>sha256sum history.jsonl</code> with the checksum above, and run \
    <code>holdfast check history.jsonl</code>. The cluster's audit log records the faults that the nodes \
    injected.</p>\n";

/// Renders the report as HTML.
pub fn render_html(report: &Report, history: &History) -> String {
    let word = report.outcome().label();
    let mut page = format!(
        "<!doctype html>\n<html lang=\"en\"><meta charset=\"utf-8\"><title>Failover drill at {}</title>\
         <style>{STYLE}</style>\n<header class={word}><h1>Failover drill: {word}</h1><p>{}</p></header>\n\
         <h2>What was tested</h2>\n<table>\n",
        escape(&report.began_at),
        escape(&prose::result_text(report))
    );
    for (label, fact) in prose::facts(report) {
        // Writing to a String does not fail.
        let _ = writeln!(page, "<tr><th>{label}<td>{}", escape(&fact));
    }
    let untested: Vec<_> = prose::untested(report).iter().map(|line| escape(line)).collect();
    let _ =
        writeln!(page, "</table>\n<h2>What was not tested</h2>\n<ul><li>{}</ul>", untested.join("\n<li>"));
    for scenario in &report.scenarios {
        let lines: Vec<_> = prose::scenario_text(report, *scenario).iter().map(|line| escape(line)).collect();
        let _ = writeln!(
            page,
            "<h2>{}</h2>\n<ul><li>{}</ul>",
            escape(&scenario.description()),
            lines.join("\n<li>")
        );
    }
    let marks: Vec<FaultBand> = report.rounds.iter().map(|measured| fault_band(&measured.round)).collect();
    let picture = render(
        "pause of each message over time; red: from the fault until full recovery",
        &history.customer_messages,
        &marks,
    );
    let _ = writeln!(page, "<h2>Pauses seen by clients</h2>\n{picture}");
    write_rounds(&mut page, report);
    page + METHOD_HTML
}

fn fault_band(round: &super::super::round::Round) -> FaultBand {
    let span = Span { from: round.fault_window.from, to: round.last_unhealthy_at };
    FaultBand { span, label: format!("{} {}", round.scenario.name(), round.number) }
}

fn write_rounds(page: &mut String, report: &Report) {
    page.push_str(
        "<table><tr><th>scenario<th>node<th>baseline ms<th>affected ms<th>others ms<th>failed \
         requests<th>recovery ms<th>failover phases on the slowest node, ms\n",
    );
    for measured in &report.rounds {
        let round = &measured.round;
        let [baseline, affected, others] = measured.pauses();
        let steps: Vec<String> =
            round.takeover_phases.iter().map(|(step, ms)| format!("{step} {ms:.0}")).collect();
        let _ = writeln!(
            page,
            "<tr><td>{} {}<td>{}<td class=n>{}<td class=n>{}<td class=n>{}<td class=n>{}<td class=n>{:.0}<td>{}",
            round.scenario.name(),
            round.number,
            escape(&round.victims.join(", ")),
            baseline,
            affected,
            others,
            measured.failed_requests(),
            recovery_ms(measured),
            escape(&steps.join(" · "))
        );
    }
    page.push_str(
        "</table>\n<p>Pauses are median/p99/max of each conversation's longest pause, measured from the \
         intended send time.</p>\n",
    );
}
