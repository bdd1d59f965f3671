//! The size of a run, and the days of its faults. Days count from 1.

use std::fmt;
use std::ops::Range;
use std::time::Duration;

use super::Args;

pub const TOMBSTONE_GRACE_DAYS: u32 = 10;
pub const FULL_PRELOAD: u32 = 100_000;

pub struct Schedule {
    pub days: u32,
    pub day_length: Duration,
    pub conversations: u32,
    pub desks: u32,
    pub preload: u32,
    pub servers: u8,
    pub is_short: bool,
}

impl Schedule {
    pub fn from_args(args: &Args) -> Self {
        let (days, seconds, conversations, preload, servers) =
            if args.short { (6, 30, 60, 2_000, 1) } else { (30, 120, 300, FULL_PRELOAD, 3) };
        let conversations = args.conversations.unwrap_or(conversations);
        Self {
            days: args.days.unwrap_or(days),
            day_length: Duration::from_secs(args.day_seconds.unwrap_or(seconds)),
            conversations,
            desks: conversations.div_ceil(6),
            preload: args.preload.unwrap_or(preload),
            servers: args.cassandra.unwrap_or(servers),
            is_short: args.short,
        }
    }

    /// The length of the preloaded history: 36 months, or less in proportion to a smaller preload. It is also
    /// the history's retention period, so one day of it expires each day.
    pub fn history_days(&self) -> u32 {
        (self.preload.min(FULL_PRELOAD) * 1_095).div_ceil(FULL_PRELOAD)
    }

    pub fn is_kill_day(&self, day: u32) -> bool {
        if self.is_short { day == self.days / 2 } else { day % 7 == 3 }
    }

    pub fn replaces_volume(&self, day: u32) -> bool {
        !self.is_short && day % 7 == 4
    }

    /// A restore restarts every node, so none happens between the weeks whose memory is compared.
    pub fn is_restore_day(&self, day: u32) -> bool {
        if self.is_short { day == self.days / 2 + 1 } else { day == 1 || day == self.days }
    }

    /// The days on which a Cassandra server is down: 15 to 25 of 30.
    pub fn outage_days(&self) -> Range<u32> {
        if self.is_short || self.servers < 3 { 0..0 } else { (self.days / 2).max(2)..self.days * 5 / 6 + 1 }
    }

    pub fn is_repair_day(&self, day: u32) -> bool {
        day.is_multiple_of(7) && !self.outage_days().contains(&day)
    }

    pub fn is_fault_free(&self, day: u32) -> bool {
        !self.is_kill_day(day) && !self.replaces_volume(day) && !self.outage_days().contains(&day)
    }
}

impl fmt::Display for Schedule {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { days, day_length, conversations, desks, preload, servers, .. } = self;
        write!(f, "{days} days of {day_length:?} with {conversations} customers and {desks} desks, ")?;
        write!(f, "{preload} preloaded conversations, {servers} Cassandra server(s)")
    }
}

#[cfg(test)]
pub(super) mod tests {
    use clap::Parser as _;

    use super::*;
    use crate::Task;

    pub fn schedule(options: &[&str]) -> Schedule {
        let Task::Soak(args) = Task::parse_from(["xtask", "soak"].iter().chain(options)) else { panic!() };
        Schedule::from_args(&args)
    }

    fn faults(schedule: &Schedule) -> [usize; 3] {
        let kinds = [Schedule::is_kill_day, Schedule::replaces_volume, Schedule::is_restore_day];
        kinds.map(|happens| (1..=schedule.days).filter(|day| happens(schedule, *day)).count())
    }

    #[test]
    fn the_full_run_has_weekly_faults_and_the_short_one_a_kill_and_a_restore() {
        assert_eq!(faults(&schedule(&[])), [4, 4, 2]);
        assert!(schedule(&[]).outage_days().len() > TOMBSTONE_GRACE_DAYS as usize);
        assert_eq!(faults(&schedule(&["--short"])), [1, 0, 1]);
    }

    #[test]
    fn all_servers_are_up_for_every_backup() {
        for days in 2..=365 {
            let schedule = Schedule { days, ..schedule(&[]) };
            assert!(!schedule.outage_days().any(|day| schedule.is_restore_day(day)), "{days}");
        }
    }
}
