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

use super::observe::owners::{Owners, shard};
use super::observe::window::{Percentiles, Span};
use super::scenario::Scenario;
use super::scene::clock::{micros, unix};
use super::scene::round::Round;
use super::scene::{phases, snapshots, who};
use crate::report::Bound;
use late::{LATE, Late};
use people::{ALERT_MS, Desk};

pub use people::center;

/// The number of conversations that go idle after an agent has accepted them.
const IDLE: u32 = 60;
/// The number of waiting customers whose offers no agent accepts.
const WAITING: u32 = 120;
/// The length of the measurement window, which starts with the kill. All measured timers are due within this
/// time.
const WINDOW: Duration = Duration::from_secs(18);
/// The time from the first idle alert to the kill. With this delay, timers are due before, during and after
/// the failover.
const KILL_DELAY: Duration = Duration::from_millis(700);

/// Runs one round: creates the conversations, kills an owner, and reads the timers' delays from the stored
/// events.
pub fn round(cluster: &Cluster, key: &str, number: u32) -> anyhow::Result<Round> {
    ready::wait(cluster)?;
    let before = snapshots(cluster);
    let victims = who::victims(Scenario::Silent, number, &before);
    let victim = *victims.first().context("no node to kill")?;
    let survivor = cluster.nodes().find(|node| node.slot.number != victim).context("no survivor")?.slot;
    let desk = Desk::open(survivor, number)?;
    let idle = desk.talks(IDLE)?;
    let from = unix();
    desk.words(&idle)?;
    let waiting = desk.line(WAITING)?;
    let owners = Owners::fetch(survivor.ops(), key)?;
    let kill_at = from + ALERT_MS * 1_000 + micros(KILL_DELAY);
    pause(Duration::from_micros(kill_at.saturating_sub(unix())));
    let at = unix();
    let mut round = Round::new((Scenario::Silent, number), victims, (Span { from, to: at }, at));
    cluster.node(victim)?.kill()?;
    pause(WINDOW);
    round.fault.to = round.fault.from + micros(WINDOW);
    let mut late = Late::new(round.fault);
    for session in idle.iter().chain(&waiting) {
        let owner = shard(session).and_then(|shard| owners.owner(shard));
        late.read(session, &desk.events(session)?, owner == Some(victim))?;
    }
    late.overdue.iter().for_each(|what| eprintln!("    {what}"));
    desk.close(&waiting)?;
    add_facts(&mut round, &late);
    cluster.start_all()?;
    ready::wait(cluster)?;
    (round.owners, round.settled) = (owners, unix());
    round.phases = phases::phases(&before, &snapshots(cluster));
    Ok(round)
}

fn add_facts(round: &mut Round, late: &Late) {
    for (what, values) in &late.found {
        for (whose, is_victims) in [("of the killed owner", true), ("of others", false)] {
            let of = values.iter().filter(|(own, _)| *own == is_victims);
            let spread = Percentiles::of(of.map(|(_, late)| *late));
            let bound = if spread.count > 0 { Bound::Most(LATE) } else { Bound::None };
            round.fact(format!("{what} {whose}, count"), spread.count as f64, ("", Bound::None));
            if spread.count > 0 {
                round.fact(format!("{what} {whose}, max delay"), spread.max, ("ms late", bound));
            }
        }
    }
    round.fact("timers that never fired", late.missing as f64, ("", Bound::Most(0.0)));
}
