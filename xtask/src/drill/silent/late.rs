//! Computes the delay of each timer from the timestamps in the events. Pure.

use std::collections::BTreeMap;

use anyhow::Context as _;
use serde_json::Value;

use super::people::{IDLE_ALERT_MS, LAST_MESSAGE_ID, OFFER_TIMEOUT_MS};
use crate::drill::observe::logs::parse_timestamp;
use crate::drill::observe::window::{Span, UnixMicros};

/// A margin in microseconds. A timer counts as missing only if it was due more than this margin plus
/// [`OFFER_TIMEOUT_MS`] before the end of the measurement window. A later timer may still fire after the window.
const MISSING_MARGIN_US: UnixMicros = 2_000_000;

pub const TIMER_DELAY_MS_MAX: f64 = 1_000.0;

#[derive(Debug)]
pub struct TimerDelays {
    window: Span,
    /// The measurements for each kind of timer. A measurement is a pair: whether the killed node owned the
    /// session, and the delay in milliseconds.
    pub by_kind: BTreeMap<&'static str, Vec<(bool, f64)>>,
    /// The number of timers that were due well within the window, but never fired.
    pub missing_count: usize,
    /// A message for each timer that exceeded the permitted delay.
    pub overdue: Vec<String>,
}

impl TimerDelays {
    /// Measures the timers that fire within `window`.
    pub fn new(window: Span) -> Self {
        Self { window, by_kind: BTreeMap::new(), missing_count: 0, overdue: Vec::new() }
    }

    /// Measures the timers in one session's events. `is_victim_owned` is true if the killed node owned the
    /// session.
    pub fn add_session(
        &mut self,
        session: &str,
        events: &[Value],
        is_victim_owned: bool,
    ) -> anyhow::Result<()> {
        // The deadline of each pending timer.
        let mut due: BTreeMap<&'static str, UnixMicros> = BTreeMap::new();
        for event in events {
            let at = parse_time(&event["at"])?;
            match event["type"].as_str().unwrap_or_default() {
                "message" if event["id"] == LAST_MESSAGE_ID => {
                    due.insert("idle alert", at + IDLE_ALERT_MS * 1_000);
                }
                "idle_alert" => {
                    self.record_delay("idle alert", &mut due, at, is_victim_owned, session);
                    due.insert("idle close", parse_time(&event["closes_at"])?);
                }
                "closed" => self.record_delay("idle close", &mut due, at, is_victim_owned, session),
                "offered" => {
                    self.record_delay("next offer", &mut due, at, is_victim_owned, session);
                    due.insert("offer's end", parse_time(&event["deadline"])?);
                }
                "offer_ended" if event["why"] == "timed_out" => {
                    self.record_delay("offer's end", &mut due, at, is_victim_owned, session);
                    due.insert("next offer", at);
                }
                "offer_ended" => {
                    due.remove("offer's end");
                }
                _ => {}
            }
        }
        let end = self.window.to.saturating_sub(MISSING_MARGIN_US + OFFER_TIMEOUT_MS * 1_000);
        self.missing_count += due.values().filter(|due| **due < end).count();
        Ok(())
    }

    fn record_delay(
        &mut self,
        timer: &'static str,
        due: &mut BTreeMap<&str, UnixMicros>,
        at: UnixMicros,
        is_victim_owned: bool,
        session: &str,
    ) {
        let Some(due) = due.remove(timer) else { return };
        // Timers that fired before the fault are irrelevant.
        if self.window.contains(at) {
            let late = at.saturating_sub(due) as f64 / 1e3;
            self.by_kind.entry(timer).or_default().push((is_victim_owned, late));
            if late > TIMER_DELAY_MS_MAX {
                let after = at.saturating_sub(self.window.from) / 1_000;
                self.overdue
                    .push(format!("{session}: {timer} {late:.0} ms late, {after} ms after the fault"));
            }
        }
    }
}

fn parse_time(value: &Value) -> anyhow::Result<UnixMicros> {
    value.as_str().and_then(parse_timestamp).with_context(|| format!("invalid timestamp: {value}"))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn at(second: u64, milli: u64) -> String {
        format!("1970-01-01T00:00:{second:02}.{milli:03}Z")
    }

    #[test]
    fn a_delay_is_measured_from_the_deadline() {
        let mut late = TimerDelays::new(Span { from: 2_000_000, to: 40_000_000 });
        let events = [
            json!({ "type": "offered", "at": at(1, 0), "deadline": at(4, 0) }),
            json!({ "type": "offer_ended", "why": "timed_out", "at": at(4, 250) }),
            json!({ "type": "offered", "at": at(4, 300), "deadline": at(7, 300) }),
        ];
        late.add_session("s", &events, true).unwrap();
        assert_eq!(late.by_kind["offer's end"], [(true, 250.0)]);
        assert_eq!(late.by_kind["next offer"], [(true, 50.0)]);
        assert_eq!(late.missing_count, 1, "the end of the second offer must count as missing");
    }

    #[test]
    fn idle_time_is_measured_from_the_last_message() {
        let mut late = TimerDelays::new(Span { from: 0, to: 40_000_000 });
        let alert = 1 + IDLE_ALERT_MS / 1_000;
        let events = [
            json!({ "type": "message", "id": LAST_MESSAGE_ID, "at": at(1, 0) }),
            json!({ "type": "idle_alert", "at": at(alert, 20), "closes_at": at(alert + 4, 0) }),
            json!({ "type": "closed", "at": at(alert + 4, 700) }),
        ];
        late.add_session("s", &events, false).unwrap();
        let of = |timer| (false, late.by_kind[timer][0].1) == late.by_kind[timer][0];
        assert!(of("idle alert") && of("idle close"));
        assert_eq!((late.by_kind["idle alert"][0].1, late.by_kind["idle close"][0].1), (20.0, 700.0));
        assert_eq!(late.missing_count, 0);
    }
}
