//! The `poison` scenario: corrupts the journal of one conversation (the canary) and causes three takeovers.
//! Only the canary may be quarantined.

use anyhow::{Context as _, ensure};
use holdfast_testkit::api::{Api, Customer, items};
use holdfast_testkit::cassandra::cql::Consistency;
use holdfast_testkit::cluster::plan::NodeSlot;
use holdfast_testkit::cluster::ready;
use serde_json::{Value, json};

use super::clock::unix_now;
use super::round::Round;
use super::{Scene, snapshots};
use crate::drill::observe::owners::{Owners, session_shard};
use crate::report::Bound;

const TAKEOVERS: u32 = 3;

struct Canary(Customer);

impl Scene {
    /// Corrupts a new canary's journal, and repeatedly kills the canary's owner.
    pub(super) fn run_poison(&mut self, round: &mut Round) -> anyhow::Result<()> {
        let slot = self.cluster().plan.nodes.first().copied().context("the cluster has no nodes")?;
        let canary = Canary::create(slot)?;
        let (status, body) = canary.send(slot, "before")?;
        ensure!(matches!(status, 200 | 201), "the canary cannot send: {status} {body}");
        let row = canary.corrupt_journal(self)?;
        let shard = session_shard(&canary.0.session).context("the canary's session id is invalid")?;
        for _ in 0..TAKEOVERS {
            let ops = self.cluster().plan.nodes.first().context("the cluster has no nodes")?.ops();
            let owner = Owners::fetch(ops, &self.admin_key)?
                .owner(shard)
                .context("the canary's shard has no owner")?;
            self.cluster().node(owner)?.kill()?;
            self.cluster().start(owner)?;
            ready::wait_until_settled(self.cluster())?;
            round.victims.push(owner);
        }
        let (status, text) = canary.send(slot, "after")?;
        let quarantined: f64 = snapshots(self.cluster())
            .iter()
            .map(|(_, snapshot)| snapshot.sum("holdfast_sessions_quarantined", ""))
            .sum();
        let is_rejected = status == 503 && text["code"] == "quarantined";
        round.add_measurement(
            "sends rejected as quarantined",
            f64::from(u8::from(is_rejected)),
            ("", Bound::AtLeast(1.0)),
        );
        let read = canary.event_count(slot)?;
        round.add_measurement(
            "readable events of the quarantined session",
            read as f64,
            ("", Bound::AtLeast(2.0)),
        );
        let others = quarantined - f64::from(round.number);
        round.add_measurement("other quarantined sessions", others, ("", Bound::AtMost(0.0)));
        round.add_measurement("bytes in the undecodable row", row as f64, ("", Bound::None));
        round.fault_window.to = unix_now();
        Ok(())
    }
}

impl Canary {
    fn create(slot: NodeSlot) -> anyhow::Result<Self> {
        let body = json!({ "service": "default", "nick": "Canary" });
        Api::direct(slot.public(), "").create_session(&body, None).map(Self)
    }

    fn send(&self, slot: NodeSlot, id: &str) -> anyhow::Result<(u16, Value)> {
        let path = format!("/v1/sessions/{}/messages", self.0.session);
        let message = json!({ "id": id, "text": "One moment." });
        Api::direct(slot.public(), &self.0.token).request(&path, Some(&message))
    }

    fn event_count(&self, slot: NodeSlot) -> anyhow::Result<usize> {
        let path = format!("/v1/sessions/{}/events?from=0&limit=100", self.0.session);
        Ok(items(&Api::direct(slot.public(), &self.0.token).get(&path)?["events"]).len())
    }

    /// Appends a well-formed row with an undecodable event, and returns the row's length. The row has the
    /// next seq in the same epoch, so the next owner treats the row as part of the journal.
    fn corrupt_journal(&self, scene: &Scene) -> anyhow::Result<usize> {
        // The partition key of the first 1,024 events: `s`, the session id, and segment 0.
        let partition = format!("0x73{}00000000", self.0.session.replace('-', ""));
        let mut store = scene.cluster().plan.store.connect()?;
        let table = scene.cluster().plan.store.qualified_table("journal");
        let read = format!("SELECT position FROM {table} WHERE segment = {partition}");
        let rows = store.run(&read, Consistency::One)?;
        // A position is the epoch and the seq, eight bytes each. In hex, text order equals numeric order.
        let last = rows.iter().flatten().max().context("the canary has no journal")?;
        let (epoch, seq) = last.split_at_checked(16).context("a position must be 16 bytes")?;
        let seq = u64::from_str_radix(seq, 16)?;
        let event = b"no event of any release";
        // The row starts with its version, 1, followed by a CBOR map. Key 0 holds the watermark (the last seq
        // that the writer had published), and key 1 holds the event.
        let mut body = vec![0x01, 0xa2, 0x00, 0x1b];
        body.extend(seq.to_be_bytes());
        body.extend([0x01, 0x40 | u8::try_from(event.len())?]);
        body.extend(event);
        let hex = hex::encode(&body);
        let put = format!(
            "INSERT INTO {table} (segment, position, body) VALUES ({partition}, 0x{epoch}{:016x}, 0x{hex})",
            seq + 1
        );
        store.run(&put, Consistency::Quorum)?;
        Ok(body.len())
    }
}
