//! What the `crowd` scenario measures besides pauses: how late timers fire, and how long desks are offline.

use std::net::SocketAddr;
use std::path::Path;
use std::time::Duration;

use anyhow::Context as _;
use holdfast_testkit::http::probe;
use holdfast_testkit::wait::pause;

use super::Scene;
use super::clock::{micros, unix_now};
use super::round::Round;
use crate::bench::center::desks::{self, Desks};
use crate::drill::observe::logs::parse_timestamp;
use crate::drill::observe::window::UnixMicros;
use crate::drill::silent::people::{self, Clients, IDLE_ALERT_MS, LAST_MESSAGE_ID};
use crate::report::Bound;

/// Conversations without a connected client, whose idle alerts are due just after the fault.
const TIMER_SESSIONS: u32 = 45;
/// From an alert to the close. A slow setup must not end them.
const ALERT_TO_CLOSE_MS: u64 = 60_000;
const SIGN_IN_SETTLE_TIME: Duration = Duration::from_secs(10);
/// Polling more often would take CPU time from the takeover.
const POLL_INTERVAL: Duration = Duration::from_millis(250);
const TIMER_LIMIT: (&str, Bound) = ("ms", Bound::AtMost(5_000.0));
const DESK_LIMIT: (&str, Bound) = ("ms", Bound::AtMost(10_000.0));

/// The tables to add to `center.toml`. The desks serve an empty queue.
pub fn configuration(binary: &Path, count: usize) -> anyhow::Result<String> {
    let agents = desks::configuration(count, "load", |_| "desks".to_owned());
    Ok(format!(
        "\n{}\n[queue.desks]\nunit = \"load\"\n\n{agents}",
        people::tables(binary, ALERT_TO_CLOSE_MS)?
    ))
}

/// The desks and timers of one round.
pub struct Probes {
    desks: Option<Desks>,
    agent: Clients,
    sessions: Vec<String>,
    first_due: UnixMicros,
}

impl Probes {
    pub fn time_to_first_timer(&self) -> Duration {
        Duration::from_micros(self.first_due.saturating_sub(unix_now()))
    }

    /// Adds the delay of the latest timer, by the times in the events.
    pub fn add_timer_delay(&self, round: &mut Round) -> anyhow::Result<()> {
        let mut latest = 0.0_f64;
        for session in &self.sessions {
            let events = self.agent.events(session)?;
            let time = |key: &str, value: &str| {
                let mut since = events.iter().skip_while(|event| event["id"] != LAST_MESSAGE_ID);
                parse_timestamp(since.find(|event| event[key] == value)?["at"].as_str()?)
            };
            let due = time("id", LAST_MESSAGE_ID).context("an acknowledged message is missing")?
                + IDLE_ALERT_MS * 1_000;
            let fired = time("type", "idle_alert");
            latest = latest.max(fired.map_or(f64::INFINITY, |at| at.saturating_sub(due) as f64 / 1e3));
        }
        round.add_measurement("longest delay of a timer", latest, TIMER_LIMIT);
        Ok(())
    }
}

impl Scene {
    /// Desks sign in for each round, because a failover leaves them on the surviving nodes.
    pub(super) fn start_probes(&self) -> anyhow::Result<Probes> {
        let nodes = &self.cluster().plan.nodes;
        let staff: Vec<_> = nodes.iter().map(|slot| slot.staff()).collect();
        let desks = (self.crowd_desks > 0).then(|| Desks::start(&staff, self.crowd_desks)).transpose()?;
        if desks.is_some() {
            pause(SIGN_IN_SETTLE_TIME);
        }
        let agent = Clients::sign_in_accepting_agent(*nodes.first().context("a cluster has a node")?)?;
        let sessions = agent.accepted_sessions(TIMER_SESSIONS)?;
        let first_due = unix_now() + IDLE_ALERT_MS * 1_000;
        agent.send_last_messages(&sessions)?;
        Ok(Probes { desks, agent, sessions, first_due })
    }

    /// Kills the victim, and restarts it after the window.
    pub(super) fn kill_in_crowd(&mut self, round: &mut Round, probes: &mut Probes) -> anyhow::Result<()> {
        let victim = *round.victims.first().context("no node to kill")?;
        let survivors = self.cluster().plan.nodes.iter().filter(|slot| slot.number != victim);
        let survivors: Vec<_> = survivors.map(|slot| slot.ops()).collect();
        self.cluster().node(victim)?.kill()?;
        let from = round.fault_window.from;
        let mut all_read = 0;
        let mut was_reading = true;
        while unix_now() < from + micros(round.scenario.window(self.window)) {
            self.load.wait(POLL_INTERVAL)?;
            let is_reading = !survivors.iter().copied().all(has_recovered_sessions);
            if std::mem::replace(&mut was_reading, is_reading) || is_reading {
                all_read = unix_now() - from;
            }
        }
        // The probes are the newest conversations, which are read first. This covers the timers of all others.
        round.add_measurement("until every journal is read", all_read as f64 / 1e3, TIMER_LIMIT);
        if let Some(figures) = probes.desks.take().map(|desks| desks.totals()) {
            round.add_measurement(
                "longest outage of a desk",
                figures.longest_outage.as_secs_f64() * 1e3,
                DESK_LIMIT,
            );
            round.add_measurement(
                "desks online",
                figures.online as f64,
                ("", Bound::AtLeast(self.crowd_desks as f64)),
            );
        }
        self.cluster().start_all()
    }
}

fn has_recovered_sessions(ops: SocketAddr) -> bool {
    probe(ops, "/metrics", None).is_ok_and(|page| page.body.contains("\nholdfast_sessions_recovering 0\n"))
}
