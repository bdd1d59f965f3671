//! Sends random inputs through the router, across restarts. Delivered events and summaries must stay the
//! same, and replaying the events must give the owner's state (P2, P4 and P10 in `docs/promises.md`).

use std::collections::BTreeMap;
use std::sync::Arc;

use holdfast_base::types::{AgentId, Audience, MessageId, SessionId};
use holdfast_domain::agent::event::AgentAct;
use holdfast_domain::session::Session;
use holdfast_domain::session::event::{AfterLeave, Event};
use holdfast_domain::session::input::Act;
use holdfast_shard_api::Summary;
use holdfast_store::rows::embedded::disk::{Disk, SeededRng};

use super::harness::{Clock, Node, auditor, customer, run_process, session, staff};

const SESSIONS: u64 = 5;
const AGENTS: [&str; 3] = ["ann", "ben", "sue"];

type Snapshot = BTreeMap<SessionId, (Vec<Arc<Event>>, Summary)>;

#[test]
fn delivered_events_are_unchanged_after_any_restart() {
    let mut same = 0;
    for seed in 0..12 {
        let mut rng = SeededRng::new(seed);
        let disk = Disk::new();
        let clock = Clock::new();
        let mut seen = Snapshot::new();
        for round in 0..6 {
            seen = run_process(async {
                let node = Node::start(&disk, &clock).await.unwrap();
                let found = snapshot(&node).await;
                same += assert_unchanged(&seen, &found, &format!("seed {seed}, round {round}"));
                for _ in 0..rng.below(60) {
                    send_random_input(&node, &mut rng).await;
                }
                snapshot(&node).await
            });
            disk.kill();
            clock.advance(rng.below(3) * 20_000);
        }
    }
    assert!(same > 100, "only {same} sessions had the same summary after a restart");
}

/// Sends one random input. The node may reject the input, but must respond.
async fn send_random_input(node: &Node, rng: &mut SeededRng) {
    let id = session(rng.below(SESSIONS));
    let agent = AGENTS[rng.index(3)];
    let name = format!("m{}", rng.below(40));
    let text = || format!("text {name}");
    let _ = match rng.below(14) {
        0..=1 => node.create(id).await,
        2..=4 => node.send_text(&customer(), id, (&name, None, &text())).await,
        5..=6 => node.send_text(&staff(agent), id, (&name, None, &text())).await,
        7 => node.join(agent, id, &name).await,
        8 => node.submit(&staff(agent), id, (&name, None, Act::Note { text: text() })).await,
        9 => {
            let act = Act::message(text(), Audience::Staff);
            node.submit(&staff(agent), id, (&name, None, act)).await
        }
        10 => {
            let act = if rng.one_in(2) {
                AgentAct::SignIn { device: "d".into(), capacity: 2, queues: vec!["support".into()] }
            } else {
                AgentAct::SetReady { ready: rng.one_in(2), reason: None }
            };
            node.router.act_as_agent(AgentId(agent.into()), MessageId(name), act).await
        }
        11 => match node.agent_summary(agent).await.reservations.iter().next() {
            Some((reservation, held)) => {
                let reservation = *reservation;
                let act = match rng.below(3) {
                    0 => Act::Accept { reservation },
                    1 => Act::Decline { reservation },
                    _ => Act::Conclude { disposition: Some("done".into()), note: None },
                };
                node.submit(&staff(agent), held.session, (&name, None, act)).await
            }
            None => return,
        },
        12 if rng.one_in(2) => {
            let act = Act::ChangeUserdata {
                set: BTreeMap::from([("customer.k".into(), name.clone())]),
                remove: Vec::new(),
            };
            node.submit(&customer(), id, (&name, None, act)).await
        }
        12 => node.submit(&staff(agent), id, (&name, None, Act::Leave { then: AfterLeave::Keep })).await,
        _ if rng.one_in(3) => node.submit(&customer(), id, (&name, None, Act::Close)).await,
        _ => return,
    };
}

async fn snapshot(node: &Node) -> Snapshot {
    let mut seen = Snapshot::new();
    for number in 0..SESSIONS {
        let id = session(number);
        let Ok(events) = node.events(id).await else { continue };
        let summary = node.router.summary(auditor(), id).await.unwrap();
        seen.insert(id, (events, summary));
    }
    seen
}

/// Checks that the earlier events are unchanged, and returns the number of sessions with an identical
/// summary.
fn assert_unchanged(before: &Snapshot, now: &Snapshot, at: &str) -> u32 {
    let mut same = 0;
    for (id, (events, summary)) in before {
        let (found, current) = now.get(id).unwrap_or_else(|| panic!("{at}: session {id} is gone"));
        assert!(found.starts_with(events), "{at}: {events:?} became {found:?}");
        if current.seq == summary.seq {
            let current = without_position(current);
            let summary = without_position(summary);
            assert_eq!(current, summary, "{at}");
            same += 1;
        }
        assert!(found.is_sorted_by(|one, next| one.seq < next.seq), "{at}");
        // The events were read as an auditor, who cannot see direct messages. Replay the events only if none
        // is missing.
        if found.len() as u64 == current.seq.0 {
            let mut replayed = Session::new(*id);
            found.iter().for_each(|event| replayed.apply(event));
            assert_eq!(replayed.head(), current.head, "{at}");
        }
    }
    same
}

/// Removes the queue position and the wait estimate. Both come from the matchmaker and are not stored.
fn without_position(summary: &Summary) -> Summary {
    Summary { position: None, wait_s: None, ..summary.clone() }
}
