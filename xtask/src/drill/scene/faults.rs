//! What is done to the nodes. Never judges.

use std::time::Duration;

use anyhow::Context as _;
use holdfast_testkit::cluster::look::Look;
use holdfast_testkit::cluster::ready;
use holdfast_testkit::wait::{now, pause};

use super::Scene;
use super::clock::unix;
use super::hog::Hog;
use super::round::Round;
use crate::drill::scenario::{BETWEEN, STOPPED, Scenario};
use crate::report::Bound;

/// Between two looks at a node that was just woken.
const BLINK: Duration = Duration::from_millis(2);
/// How long a node that was woken is looked at.
const AWAKE: Duration = Duration::from_secs(5);

impl Scene {
    /// Does it.
    pub fn act(&mut self, round: &mut Round) -> anyhow::Result<()> {
        match round.scenario {
            Scenario::KillFollower
            | Scenario::KillLeader
            | Scenario::TwoInARow
            | Scenario::AddressOwner
            | Scenario::AddressEdge => self.kill(round),
            Scenario::Stop | Scenario::AddressEdgeStop => self.stop(round),
            Scenario::ZoneKill => self.kill_zone(round),
            Scenario::ZoneStop => self.stop_zone(round),
            Scenario::StoreHangs => self.hang_store(round),
            Scenario::Wiped => self.wipe(round),
            Scenario::Poison => self.poison(round),
            Scenario::RestartAll => self.restart_all(round),
            Scenario::Rolling => self.rolling(round),
            Scenario::Upgrade => self.upgrade(round),
            Scenario::AddRemove => self.add_remove(round),
            Scenario::Busy => self.busy(round),
            Scenario::CutPeers | Scenario::CutStore | Scenario::AddressEdgeCut => self.cut(round),
            Scenario::Silent | Scenario::FullLoad | Scenario::Crowd => {
                anyhow::bail!("this scenario uses its own clients")
            }
        }
    }

    fn kill(&mut self, round: &mut Round) -> anyhow::Result<()> {
        for (index, victim) in round.victims.clone().into_iter().enumerate() {
            if index > 0 {
                pause(BETWEEN);
            }
            self.cluster().node(victim)?.kill()?;
        }
        self.watch(round)?;
        self.let_pass(round)?;
        self.cluster().start_all()
    }

    fn stop(&mut self, round: &mut Round) -> anyhow::Result<()> {
        let victim = *round.victims.first().context("no node to stop")?;
        let before = self.cluster().node(victim)?.look()?;
        let began = now();
        self.cluster().node(victim)?.stop()?;
        self.watch(round)?;
        self.play.wait(STOPPED.saturating_sub(began.elapsed()))?;
        self.cluster().node(victim)?.go_on()?;
        if let Some(woken) = self.woken(victim, &before)? {
            round.fact(
                "acknowledgements by a resumed node before it saw its eviction",
                woken,
                ("", Bound::None),
            );
        }
        Ok(())
    }

    /// What a node that was woken acknowledges until it knows that it had been deposed. One that was on its way when the node
    /// was stopped may be among them.
    fn woken(&mut self, victim: u8, before: &Look) -> anyhow::Result<Option<f64>> {
        let (began, mut acknowledged) = (now(), None);
        while began.elapsed() < AWAKE {
            self.play.alive()?;
            let Ok(look) = self.cluster().node(victim)?.look() else { continue };
            let grown = |name: &str| look.sum(name, "") - before.sum(name, "");
            if grown("holdfast_lives_ended_total") > 0.0 {
                // It may have ended that life before the first look.
                return Ok(acknowledged.or(Some(0.0)));
            }
            acknowledged = Some(grown("holdfast_sends_acknowledged_total"));
            pause(BLINK);
        }
        Ok(acknowledged)
    }

    fn restart_all(&mut self, round: &mut Round) -> anyhow::Result<()> {
        self.cluster().kill_all()?;
        self.cluster().start_all()?;
        ready::wait(self.cluster())?;
        round.served = Some(unix());
        Ok(())
    }

    /// Each node in turn ends in order and starts again.
    pub(super) fn rolling(&mut self, round: &mut Round) -> anyhow::Result<()> {
        let before = self.term();
        for number in round.victims.clone() {
            self.cluster().node(number)?.end()?;
            self.cluster().start(number)?;
            ready::wait(self.cluster())?;
        }
        round.fault.to = unix();
        // Each may have led, and has handed that on.
        let most = Bound::Most(round.victims.len() as f64);
        round.fact("elections", self.term() - before, ("", most));
        Ok(())
    }

    fn term(&self) -> f64 {
        self.looks().iter().map(|(_, look)| look.sum("holdfast_raft_term", "")).fold(0.0, f64::max)
    }

    fn add_remove(&mut self, round: &mut Round) -> anyhow::Result<()> {
        let added = self.guard.0.add()?;
        round.victims.push(added);
        ready::wait(self.cluster())?;
        self.guard.0.remove(added)?;
        ready::wait(self.cluster())?;
        round.fault.to = unix();
        Ok(())
    }

    fn busy(&mut self, round: &mut Round) -> anyhow::Result<()> {
        let cores = std::thread::available_parallelism().map_or(1, usize::from);
        // A look begins the count of the longest gap anew.
        let _ = self.looks();
        let hogs: Vec<Hog> = (0..cores).map(|_| Hog::start()).collect::<Result<_, _>>()?;
        self.let_pass(round)?;
        drop(hogs);
        let gaps = self.looks();
        let gaps = gaps.iter().map(|(_, look)| look.sum("holdfast_beat_gap_microseconds", "") / 1e3);
        round.fact("longest heartbeat gap", gaps.fold(0.0, f64::max), ("ms", Bound::None));
        Ok(())
    }
}
