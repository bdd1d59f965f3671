//! The `silent` scenario: a shard owner is killed while no client sends anything. Offers must still expire,
//! idle timers must still fire, and waiting customers must still be offered to agents. The drill makes no
//! request while these timers are pending, because a request could load a session and thereby hide a lost
//! timer.

mod late;
pub mod people;

use std::time::Duration;

use anyhow::Context as _;
use holdfast_testkit::cluster::control::Cluster;
use holdfast_testkit::cluster::ready;
use holdfast_testkit::wait::pause;

use super::observe::owners::{Owners, session_shard};
use super::observe::window::{Percentiles, Span};
use super::scenario::Scenario;
use super::scene::clock::{micros, unix_now};
use super::scene::round::Round;
use super::scene::{phases, snapshots, who};
use crate::report::Bound;
use late::{TIMER_DELAY_MS_MAX, TimerDelays};
use people::{Clients, IDLE_ALERT_MS};

pub use people::write_center;

/// The number of conversations that go idle after an agent has accepted them.
const IDLE_SESSIONS: u32 = 60;
/// The number of waiting customers whose offers no agent accepts.
const WAITING_CUSTOMERS: u32 = 120;
/// The length of the measurement window, which starts with the kill. All measured timers are due within this
/// time.
const WINDOW: Duration = Duration::from_secs(18);
/// The time from the first idle alert to the kill. With this delay, timers are due before, during and after
/// the failover.
const KILL_DELAY: Duration = Duration::from_millis(700);

/// Runs one round: creates the conversations, kills an owner, and reads the timers' delays from the stored
/// events.
pub fn run_round(cluster: &Cluster, key: &str, number: u32) -> anyhow::Result<Round> {
    ready::wait_until_settled(cluster)?;
    let before = snapshots(cluster);
    let victims = who::victims(Scenario::Silent, number, &before);
    let victim = *victims.first().context("no node to kill")?;
    let survivor = cluster.nodes().find(|node| node.slot.number != victim).context("no survivor")?.slot;
    let clients = Clients::sign_in_all(survivor, number)?;
    let idle = clients.accepted_sessions(IDLE_SESSIONS)?;
    let from = unix_now();
    clients.send_last_messages(&idle)?;
    let waiting = clients.queue_customers(WAITING_CUSTOMERS)?;
    let owners = Owners::fetch(survivor.ops(), key)?;
    let kill_at = from + IDLE_ALERT_MS * 1_000 + micros(KILL_DELAY);
    pause(Duration::from_micros(kill_at.saturating_sub(unix_now())));
    let at = unix_now();
    let mut round = Round::new(Scenario::Silent, number, victims, Span { from, to: at }, at);
    cluster.node(victim)?.kill()?;
    pause(WINDOW);
    round.fault_window.to = round.fault_window.from + micros(WINDOW);
    let mut delays = TimerDelays::new(round.fault_window);
    for session in idle.iter().chain(&waiting) {
        let owner = session_shard(session).and_then(|shard| owners.owner(shard));
        delays.add_session(session, &clients.events(session)?, owner == Some(victim))?;
    }
    delays.overdue.iter().for_each(|label| eprintln!("    {label}"));
    clients.close(&waiting)?;
    add_measurements(&mut round, &delays);
    cluster.start_all()?;
    ready::wait_until_settled(cluster)?;
    (round.owners_before, round.settled_at) = (owners, unix_now());
    round.phase_increases = phases::phase_increases(&before, &snapshots(cluster));
    Ok(round)
}

fn add_measurements(round: &mut Round, delays: &TimerDelays) {
    for (label, values) in &delays.by_kind {
        for (whose, is_victims) in [("of the killed owner", true), ("of others", false)] {
            let of = values.iter().filter(|(own, _)| *own == is_victims);
            let spread = Percentiles::of(of.map(|(_, delays)| *delays));
            let bound = if spread.count > 0 { Bound::AtMost(TIMER_DELAY_MS_MAX) } else { Bound::None };
            round.add_measurement(format!("{label} {whose}, count"), spread.count as f64, ("", Bound::None));
            if spread.count > 0 {
                round.add_measurement(format!("{label} {whose}, max delay"), spread.max, ("ms late", bound));
            }
        }
    }
    round.add_measurement("timers that never fired", delays.missing_count as f64, ("", Bound::AtMost(0.0)));
}
