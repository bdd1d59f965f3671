//! Tests the output and the health check of `cluster status` with a sample report.

use super::*;
use crate::ops::cluster::{Node, Phase, Raft, Report, Shard, Store, Takeover};

fn node(name: &str, state: &str, shards: usize) -> Node {
    Node {
        name: name.into(),
        incarnation: 9,
        state: state.into(),
        zone: "a".into(),
        peer: format!("{name}:7083"),
        votes: true,
        shards,
        level: 1,
        link: (name != "n1").then(|| "connected".to_owned()),
        ..Node::default()
    }
}

fn report() -> Report {
    let shard = |(shard, owner): (u16, Option<&str>)| Shard {
        shard,
        owner: owner.map(Into::into),
        epoch: format!("1.{shard}"),
    };
    let mut nodes = vec![node("n1", "up", 2), node("n2", "draining", 1), node("n3", "gone", 0)];
    nodes[0].leads = true;
    nodes[1].lag = Some(3);
    nodes[1].health =
        Some(crate::ops::cluster::Health { store_ms: 302, stall_ms: 1, loss_percent: 0, slow: true });
    nodes[2].ended = Some("port_refuses".into());
    nodes[2].link = None;
    let raft = Raft { term: 4, leader: Some("n1".into()), applied: 51, last_log: 51, ..Raft::default() };
    let phase = |(phase, ms): (&str, f64)| Phase { phase: phase.into(), ms };
    let takeover = Takeover {
        what: "takeover".into(),
        node: "n3".into(),
        incarnation: 7,
        why: Some("port_refuses".into()),
        found_here: true,
        at: 1_000,
        shards: 3,
        gained: 2,
        sessions: 40,
        phases: [("deposed", 3.5), ("read", 20.0)].map(phase).into(),
    };
    Report {
        node: "n1".into(),
        release: "1".into(),
        at: 13_000,
        generation: 1,
        level: 1,
        raft,
        nodes,
        shards: [(2, Some("n1")), (3, Some("n1")), (5, Some("n2"))].map(shard).into(),
        edges: 2,
        cluster: String::new(),
        store: None,
        takeovers: vec![takeover],
    }
}

#[test]
fn a_report_is_rendered_as_a_table() {
    assert_eq!(
        table::render(&report()),
        "\
generation 1, level 1: Raft leader n1, term 4; n1 has applied entry 51; edges connected to n1: 2

NODE  STATE                ROLE    SHARDS  INCARNATION  ZONE  LINK       LAG  PEER     STORE MS  STALL MS  LOSS %
n1    up                   leader       2            9  a     (self)       -  n1:7083         -         -       -
n2    draining (slow)      voter        1            9  a     connected    3  n2:7083       302         1       0
n3    gone (port refuses)  voter        0            9  a     -            -  n3:7083         -         -       -

3 shards on 2 nodes; epochs 1.2 to 1.5

recent takeovers (failovers) and handovers seen by n1, newest first
 12 s ago  n3 was evicted (port refuses): this node took over 2 of its 3 shards, with 40 sessions
           deposed 3.5 ms · read 20 ms
"
    );
}

#[test]
fn problems_are_highlighted_and_fail_the_status() {
    let mut report = report();
    assert!(is_serving(&report));
    report.shards[0].owner = None;
    report.raft.leader = None;
    report.raft.failed = Some("the disk is full".into());
    assert!(!is_serving(&report));
    let text = table::render(&report);
    for loud in ["Raft leader NONE", "1 WITHOUT AN OWNER", "RESTART THE NODE: the disk is full"] {
        assert!(text.contains(loud), "{loud}: {text}");
    }
}

#[test]
fn a_report_round_trips_through_json() {
    let text = serde_json::to_string(&report()).expect("JSON");
    assert_eq!(parse_report(&text).expect("read"), report());
    assert!(parse_report("{}").is_err());
}

#[test]
fn a_store_outage_fails_the_status() {
    let store = Store { error: Some("no quorum".into()), ..Store::default() };
    let report = Report { store: Some(store), ..report() };
    assert!(!is_serving(&report) && table::render(&report).contains("store: UNAVAILABLE TO n1: no quorum"));
}
