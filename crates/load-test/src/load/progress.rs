//! Shows a progress bar on a terminal, and periodic lines otherwise.

use std::io::IsTerminal;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use indicatif::{ProgressBar, ProgressStyle};

use super::run::{Counts, Run};
use crate::clock::Clock;

/// Redraws until it is dropped.
pub(super) async fn show(run: Arc<Run>) {
    let terminal = std::io::stderr().is_terminal();
    let every = if terminal { Duration::from_millis(200) } else { Duration::from_secs(10) };
    let bar = ProgressBar::new(run.sessions.len() as u64);
    if let Ok(style) = ProgressStyle::with_template("{bar:30} {pos}/{len} conversations  {msg}") {
        bar.set_style(style);
    }
    let mut before = 0;
    loop {
        Clock::sleep(every).await;
        let acked = run.counts.acked.load(Ordering::Relaxed);
        let rate = (acked - before) as f64 / every.as_secs_f64();
        before = acked;
        let done = run.counts.sessions_done.load(Ordering::Relaxed);
        let line = status_line(&run, acked, rate);
        if terminal {
            bar.set_position(done);
            bar.set_message(line);
        } else {
            eprintln!("{done}/{} conversations  {line}", run.sessions.len());
        }
    }
}

/// The summary line for second connections. A client opens one when its first connection is unresponsive.
pub(super) fn second_connections_line(counts: &Counts) -> String {
    let opened = &counts.second_opened;
    let used = &counts.second_used;
    format!(
        "second connections: opened {}, used {}",
        opened.load(Ordering::Relaxed),
        used.load(Ordering::Relaxed)
    )
}

fn status_line(run: &Run, acked: u64, rate: f64) -> String {
    let counts = &run.counts;
    let repeated = counts.retried.load(Ordering::Relaxed);
    let reconnects = counts.reconnected.load(Ordering::Relaxed);
    let opened = counts.second_opened.load(Ordering::Relaxed);
    let last_error =
        counts.last_rejection.lock().clone().map(|r| format!(", last error: {r}")).unwrap_or_default();
    format!(
        "{acked} acknowledged, {rate:.0}/s, {repeated} retried, {reconnects} reconnects, {opened} second \
         connections{last_error}"
    )
}
