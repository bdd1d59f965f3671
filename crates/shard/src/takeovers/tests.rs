//! Scenario tests of the takeover log: map changes, worker progress, and when an entry is reported.

use holdfast_base::limits;
use holdfast_base::types::Time;
use holdfast_ownership::{
    Addresses, Command, Epoch, Incarnation, Join, Map, Nonce, Outcome, Reason, Shard, apply,
};

use super::collected::{ClockReading, Takeovers};
use super::*;

const SHARDS: u16 = 6;

/// An ownership map, and the index of its last applied command.
struct MapFixture {
    map: Map,
    index: u64,
}

impl MapFixture {
    fn new() -> Self {
        let mut fixture = Self { map: Map::default(), index: 0 };
        fixture.apply_command(&Command::Found { generation: 1, shards: SHARDS });
        fixture
    }

    fn apply_command(&mut self, command: &Command) -> Outcome {
        self.index += 1;
        apply(&mut self.map, command, self.index).expect("the map should accept the command")
    }

    fn join(&mut self, name: &str) -> Incarnation {
        let nonce = Nonce(u128::from(self.index));
        let addresses = Addresses::default();
        let join = Join { node: name.into(), addresses, zone: String::new(), level: 1, nonce };
        match self.apply_command(&Command::Join(join)) {
            Outcome::Joined(incarnation) => incarnation,
            other => panic!("{other:?}"),
        }
    }

    fn evict(&mut self, incarnation: Incarnation) {
        self.apply_command(&Command::Evict { incarnation, reason: Reason::PortRefuses });
    }

    fn transfer(&mut self, shard: Shard, to: Incarnation) {
        let held = self.map.ownership(shard).expect("it exists");
        let by = held.owner.expect("the shard should have an owner");
        self.apply_command(&Command::Release { shard, epoch: held.epoch, by, to: Some(to) });
    }

    fn shards_of(&self, incarnation: Incarnation) -> Vec<(Shard, Epoch)> {
        self.map.owned_by(incarnation).collect()
    }

    /// Three nodes with two shards each.
    fn with_three_nodes() -> (Self, [Incarnation; 3]) {
        let mut fixture = Self::new();
        let incarnations = ["a", "b", "c"].map(|name| fixture.join(name));
        for (shard, to) in [(2, 1), (3, 1), (4, 2), (5, 2)] {
            fixture.transfer(Shard(shard), incarnations[to]);
        }
        (fixture, incarnations)
    }
}

fn at(millis: u64) -> ClockReading {
    ClockReading { time: Time(1_000_000 + millis), monotonic: Duration::from_millis(millis) }
}

fn millis(phase: Option<Duration>) -> Option<u128> {
    phase.map(|since| since.as_millis())
}

fn record_map(log: &mut Takeovers, fixture: &MapFixture, me: Incarnation, when: u64) {
    log.record_map(&Arc::new(fixture.map.clone()), Some(me), at(when));
}

#[test]
fn a_takeover_has_all_its_phases() {
    let (mut fixture, [a, _, c]) = MapFixture::with_three_nodes();
    let mut log = Takeovers::default();
    record_map(&mut log, &fixture, a, 0);
    log.record_suspicion(c, at(100));
    fixture.evict(c);
    let lost = fixture.shards_of(a).split_off(2);
    record_map(&mut log, &fixture, a, 103);
    let [(shard, epoch)] = lost[..] else { panic!("one of two shards comes here: {lost:?}") };
    log.record_fenced(shard, epoch, at(108));
    assert!(log.take_finished(at(109)).is_empty(), "workers have not reported");
    log.record_list_read(shard, epoch, 7, at(120));
    assert!(log.take_finished(at(121)).is_empty(), "nothing was acknowledged");
    log.record_first_ack(shard, epoch, at(150));
    log.record_first_ack(shard, epoch, at(170));

    let logged = log.take_finished(at(171));
    let [entry] = &logged[..] else { panic!("{logged:?}") };
    assert_eq!(
        (entry.kind, entry.former_owner.0.as_str(), entry.incarnation),
        (TakeoverKind::Takeover, "c", c)
    );
    assert_eq!((entry.reason, entry.is_detected_here), (Some(Reason::PortRefuses), true));
    assert_eq!((entry.moved_shards, entry.gained_shards, entry.sessions), (2, 1, 7));
    assert_eq!(entry.began_at, at(100).time);
    let Phases { map_updated: deposed, fenced, lists_read: read, first_ack: acknowledged } = entry.phases;
    let phases = [deposed, fenced, read, acknowledged].map(millis);
    assert_eq!(phases, [Some(3), Some(8), Some(20), Some(50)]);
    assert!(log.take_finished(at(99_999)).is_empty(), "each entry is logged once");
}

#[test]
fn a_phase_ends_with_its_last_shard() {
    let (mut fixture, [a, b, c]) = MapFixture::with_three_nodes();
    let mut log = Takeovers::default();
    record_map(&mut log, &fixture, a, 0);
    fixture.evict(b);
    fixture.evict(c);
    record_map(&mut log, &fixture, a, 10);
    let gained = fixture.shards_of(a).split_off(2);
    assert_eq!(gained.len(), 4);
    let phases = |log: &Takeovers, incarnation| {
        let entries = log.entries();
        let entry =
            entries.iter().find(|entry| entry.incarnation == incarnation).expect("the entry should exist");
        (millis(entry.phases.fenced), millis(entry.phases.lists_read))
    };
    for (step, (shard, epoch)) in gained.iter().enumerate() {
        log.record_fenced(*shard, *epoch, at(20 + step as u64));
    }
    assert_eq!(phases(&log, c).1, None);
    for (step, (shard, epoch)) in gained.iter().enumerate() {
        log.record_list_read(*shard, *epoch, 1, at(40 + step as u64));
    }
    let last_b = phases(&log, b);
    let last_c = phases(&log, c);
    assert_eq!(last_b, (Some(11), Some(31)), "the second of four");
    assert_eq!(last_c, (Some(13), Some(33)), "the last of four");
}

#[test]
fn a_takeover_by_other_nodes_is_logged_immediately() {
    let (mut fixture, [_, b, _]) = MapFixture::with_three_nodes();
    let mut log = Takeovers::default();
    log.record_map(&Arc::new(fixture.map.clone()), None, at(0));
    fixture.evict(b);
    log.record_map(&Arc::new(fixture.map.clone()), None, at(5));
    let logged = log.take_finished(at(5));
    assert_eq!(logged.len(), 1, "{logged:?}");
    assert_eq!(
        (logged[0].incarnation, logged[0].moved_shards, logged[0].gained_shards, logged[0].is_detected_here),
        (b, 2, 0, false)
    );
    assert_eq!(millis(logged[0].phases.map_updated), Some(0));
}

#[test]
fn an_idle_takeover_is_logged_after_a_timeout() {
    let (mut fixture, [a, _, c]) = MapFixture::with_three_nodes();
    let mut log = Takeovers::default();
    record_map(&mut log, &fixture, a, 0);
    fixture.evict(c);
    record_map(&mut log, &fixture, a, 10);
    assert!(log.take_finished(at(limits::TAKEOVER_LOG_WAIT_MS + 9)).is_empty());
    let logged = log.take_finished(at(limits::TAKEOVER_LOG_WAIT_MS + 10));
    assert_eq!(logged.len(), 1);
    assert_eq!(logged[0].phases.first_ack, None);
}

#[test]
fn shards_that_are_handed_over_one_by_one_are_one_entry() {
    let (mut fixture, [a, b, _]) = MapFixture::with_three_nodes();
    let mut log = Takeovers::default();
    record_map(&mut log, &fixture, a, 0);
    fixture.transfer(Shard(2), a);
    record_map(&mut log, &fixture, a, 10);
    let shard = Shard(2);
    let epoch = fixture.map.ownership(Shard(2)).expect("it exists").epoch;
    log.record_fenced(shard, epoch, at(11));
    log.record_list_read(shard, epoch, 3, at(12));
    fixture.transfer(Shard(3), a);
    record_map(&mut log, &fixture, a, 20);
    let entries = log.entries();
    assert_eq!(entries.len(), 1, "{entries:?}");
    assert_eq!(
        (entries[0].kind, entries[0].incarnation, entries[0].gained_shards),
        (TakeoverKind::HandOver, b, 2)
    );
    assert_eq!(entries[0].phases.lists_read, None, "the second shard is not read");
    log.record_first_ack(shard, epoch, at(30));
    assert!(log.take_finished(at(40)).is_empty(), "another shard may come");
    assert_eq!(log.take_finished(at(20 + limits::HANDOVER_GROUPING_MS)).len(), 1);

    fixture.transfer(Shard(2), b);
    record_map(&mut log, &fixture, a, 9_000);
    fixture.transfer(Shard(2), a);
    record_map(&mut log, &fixture, a, 9_010);
    assert_eq!(log.entries().len(), 2, "much later it is another one");
}

#[test]
fn a_shard_that_moved_on_does_not_delay_the_entry() {
    let (mut fixture, [a, b, _]) = MapFixture::with_three_nodes();
    let mut log = Takeovers::default();
    record_map(&mut log, &fixture, a, 0);
    fixture.transfer(Shard(2), a);
    fixture.transfer(Shard(3), a);
    record_map(&mut log, &fixture, a, 10);
    let epoch = |fixture: &MapFixture, shard| fixture.map.ownership(shard).expect("it exists").epoch;
    let gone = epoch(&fixture, Shard(2));
    fixture.transfer(Shard(2), b);
    record_map(&mut log, &fixture, a, 20);
    log.record_list_read(Shard(2), gone, 9, at(21));
    log.record_list_read(Shard(3), epoch(&fixture, Shard(3)), 2, at(22));
    let entry = &log.entries()[0];
    assert_eq!((millis(entry.phases.lists_read), entry.sessions), (Some(12), 2));
}

#[test]
fn a_withdrawn_suspicion_is_forgotten_and_the_log_is_bounded() {
    let (mut fixture, [a, ..]) = MapFixture::with_three_nodes();
    let mut log = Takeovers::default();
    record_map(&mut log, &fixture, a, 0);
    for round in 0..limits::OWNER_CHANGES_KEPT_MAX as u64 + 9 {
        let incarnation = fixture.join("d");
        record_map(&mut log, &fixture, a, round * 100);
        log.record_suspicion(incarnation, at(round * 100 + 1));
        log.drop_suspicion(incarnation);
        fixture.evict(incarnation);
        fixture.apply_command(&Command::Fenced { incarnation });
        record_map(&mut log, &fixture, a, round * 100 + 50);
    }
    let entries = log.entries();
    assert_eq!(entries.len(), limits::OWNER_CHANGES_KEPT_MAX);
    assert!(entries.iter().all(|entry| !entry.is_detected_here));
}
