//! The report as a page of its own, with a picture of the run; it loads nothing from elsewhere. Pure.

use std::fmt::Write as _;

use holdfast_pauses::chart::{Mark, escape, render};
use holdfast_pauses::history::History;
use holdfast_pauses::window::Span;

use super::{Report, after};

const STYLE: &str = "body{font:15px/1.5 system-ui,sans-serif;margin:2rem auto;max-width:80rem;padding:0 1rem;color:#1c2733}\
    table{border-collapse:collapse;margin:1rem 0}td,th{padding:.3rem .8rem;text-align:left;border-bottom:1px solid #d8dee4}\
    td.n{text-align:right;font-variant-numeric:tabular-nums}.ok{color:#1a7f37}.bad{color:#c0392b;font-weight:600}\
    svg{width:100%;height:auto;border:1px solid #d8dee4}";

/// The page.
pub fn page(report: &Report, history: &History) -> String {
    let (class, word) = if report.is_passed() { ("ok", "passed") } else { ("bad", "FAILED") };
    let mut page = format!(
        "<!doctype html>\n<html lang=\"en\"><meta charset=\"utf-8\"><title>Drill at \
         {0}</title><style>{STYLE}</style>\n<h1>Drill at {0}: <span class=\"{class}\">{word}</span></h1>\n",
        escape(&report.began)
    );
    let words = report.broken.iter().chain(report.verdict.as_ref().map(|(_, words)| words));
    for words in words {
        // Writing to a String does not fail.
        let _ = writeln!(page, "<p>{}</p>", escape(words));
    }
    promises(&mut page, report);
    let marks: Vec<Mark> = report.rounds.iter().map(|measured| mark(&measured.round)).collect();
    let picture = render(
        "pause of each message over time; red: from the fault until full recovery",
        &history.messages,
        &marks,
    );
    let _ = writeln!(page, "<h2>Pauses seen by clients</h2>\n{picture}");
    rounds(&mut page, report);
    page
}

fn mark(round: &super::super::round::Round) -> Mark {
    let span = Span { from: round.fault.from, to: round.settled };
    Mark { span, label: format!("{} {}", round.scenario.name(), round.number) }
}

fn promises(page: &mut String, report: &Report) {
    page.push_str("<table><tr><th>check<th>measured<th>limit<th>\n");
    for one in &report.findings {
        let (class, word) = if one.holds() { ("ok", "ok") } else { ("bad", "MISSED") };
        let _ = writeln!(
            page,
            "<tr><td>{}<td class=n>{:.0} {unit}<td class=n>{:.0} {unit}<td class={class}>{word}",
            escape(&one.what),
            one.found,
            one.most,
            unit = one.unit
        );
    }
    page.push_str("</table>\n");
}

fn rounds(page: &mut String, report: &Report) {
    page.push_str(
        "<table><tr><th>scenario<th>node<th>baseline ms<th>affected ms<th>others ms<th>failed \
         requests<th>recovery ms<th>failover phases on the slowest node, ms\n",
    );
    for measured in &report.rounds {
        let (round, [baseline, affected, others]) = (&measured.round, measured.pauses());
        let steps: Vec<String> = round.steps.iter().map(|(step, ms)| format!("{step} {ms:.0}")).collect();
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
            after(measured),
            escape(&steps.join(" · "))
        );
    }
    page.push_str(
        "</table>\n<p>Pauses are median/p99/max of each conversation's longest pause, measured from the \
         intended send time.</p>\n",
    );
}
