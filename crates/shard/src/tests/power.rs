//! Tests of power cuts that hit a whole node. Every event that was acknowledged or delivered must survive
//! with its seq and content (P1 and P4 in `docs/promises.md`).

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::sync::Arc;

use futures_util::future::join_all;
use holdfast_base::types::{Seq, SessionId};
use holdfast_domain::session::event::Event;
use holdfast_shard_api::{Delivery, Mailbox};
use holdfast_store::rows::embedded::disk::{Disk, SeededRng};

use super::harness::{Clock, Node, auditor, customer, run_process, session};

const SESSIONS: u64 = 6;
const POWER_CUTS_PER_DISK: u64 = 10;
const SEEDS: u64 = 22;

/// The events and acknowledgements that clients have received, across all restarts.
#[derive(Default)]
struct ClientHistory {
    /// The events that were delivered to a client, in a page or through a subscription.
    delivered: BTreeMap<(SessionId, Seq), Arc<Event>>,
    acked: BTreeMap<(SessionId, Seq), String>,
    next_message_id: u64,
}

impl ClientHistory {
    fn record_delivered(&mut self, id: SessionId, event: Arc<Event>) -> Result<(), String> {
        let before = self.delivered.insert((id, event.seq), event.clone());
        match before {
            Some(before) if before != event => {
                Err(format!("the delivered event {before:?} changed to {event:?}"))
            }
            _ => Ok(()),
        }
    }
}

/// A client that sends, reads and subscribes until the node fails.
async fn run_client(node: &Node, history: &RefCell<ClientHistory>, id: SessionId) -> Result<(), String> {
    let (mailbox, mut inbox) = Mailbox::open(256);
    if node.create(id).await.is_err() {
        return Ok(());
    }
    let _ = node.router.attach(auditor(), id, Seq(0), mailbox).await;
    loop {
        let text = {
            let mut history = history.borrow_mut();
            history.next_message_id += 1;
            format!("m{}", history.next_message_id)
        };
        let answer = node.send_text(&customer(), id, (&text, None, &text)).await;
        while let Ok(delivery) = inbox.try_recv() {
            if let Delivery::Event { event, .. } = delivery {
                history.borrow_mut().record_delivered(id, event)?;
            }
        }
        let Ok(receipt) = answer else { return Ok(()) };
        history.borrow_mut().acked.insert((id, receipt.seq), text);
        if receipt.seq.0 % 5 == 0 {
            let Ok(page) = node.router.page(auditor(), id, Seq(receipt.seq.0 - 3), 10).await else {
                return Ok(());
            };
            page.events.into_iter().try_for_each(|event| history.borrow_mut().record_delivered(id, event))?;
        }
    }
}

async fn run_until_power_cut(
    disk: &Disk,
    clock: &Arc<Clock>,
    history: &RefCell<ClientHistory>,
    accesses: u64,
) -> Result<(), String> {
    let death = Arc::new(tokio::sync::Notify::new());
    disk.on_death(death.clone());
    disk.die_after(accesses);
    let task = async {
        let Ok(node) = Node::start(disk, clock).await else { return Ok(()) };
        let clients = (0..SESSIONS).map(|number| run_client(&node, history, session(number)));
        join_all(clients).await.into_iter().collect()
    };
    tokio::select! {
        result = task => result,
        () = death.notified() => Ok(()),
    }
}

/// Restarts the node, and checks that every delivered or acknowledged event is still stored.
async fn verify_after_restart(
    disk: &Disk,
    clock: &Arc<Clock>,
    history: &RefCell<ClientHistory>,
) -> Result<(), String> {
    let node = Node::start(disk, clock).await?;
    for number in 0..SESSIONS {
        let id = session(number);
        let found = node.events(id).await.unwrap_or_default();
        for event in &found {
            history.borrow_mut().record_delivered(id, event.clone())?;
        }
        let history = history.borrow();
        let at = |seq: Seq| found.get(usize::try_from(seq.0 - 1).unwrap()).filter(|event| event.seq == seq);
        for ((_, seq), event) in history.delivered.range((id, Seq(0))..=(id, Seq(u64::MAX))) {
            if at(*seq) != Some(event) {
                return Err(format!("{event:?} was shown and is gone; there are {} events", found.len()));
            }
        }
        for ((_, seq), text) in history.acked.range((id, Seq(0))..=(id, Seq(u64::MAX))) {
            let same = at(*seq).and_then(|event| event.request_id.as_ref()).is_some_and(|id| id.0 == *text);
            if !same {
                return Err(format!(
                    "{text} was acknowledged as {seq:?} and is gone; there are {} events",
                    found.len()
                ));
            }
        }
    }
    node.store.close();
    Ok(())
}

fn run(seed: u64, cuts: u64, inject_fault: impl Fn(&Disk)) -> Result<usize, String> {
    let mut rng = SeededRng::new(seed);
    let disk = Disk::new();
    let clock = Clock::new();
    let history = RefCell::new(ClientHistory::default());
    run_process(async { Node::start(&disk, &clock).await.map(|node| node.store.close()) })?;
    disk.kill();
    inject_fault(&disk);
    for cut in 0..cuts {
        let accesses = 40 + rng.below(400);
        let at = |e| format!("seed {seed}, cut {cut}: {e}");
        run_process(run_until_power_cut(&disk, &clock, &history, accesses)).map_err(at)?;
        disk.cut_power(&mut rng);
        run_process(verify_after_restart(&disk, &clock, &history)).map_err(at)?;
        disk.kill();
    }
    let acked = history.borrow().acked.len();
    Ok(acked)
}

#[test]
fn two_hundred_power_cuts_lose_nothing_acknowledged_or_shown() {
    let acked: usize =
        (0..SEEDS).map(|seed| run(seed, POWER_CUTS_PER_DISK, |_| ()).unwrap_or_else(|e| panic!("{e}"))).sum();
    println!("{} cuts, seeds 0 to {}, {acked} messages acknowledged", SEEDS * POWER_CUTS_PER_DISK, SEEDS - 1);
    assert!(acked > 2_000, "only {acked} messages were acknowledged");
}

#[test]
fn a_disk_that_ignores_syncs_fails_the_test() {
    let found =
        (0..SEEDS).find_map(|seed| run(seed, POWER_CUTS_PER_DISK, |disk| disk.ignore_syncs(true)).err());
    println!("detected: {}", found.expect("expected data loss on a disk that ignores syncs"));
}
