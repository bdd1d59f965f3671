//! Archiving (rule 16), rewritten records and erasure, including their interruption after any step.

use holdfast_base::types::{JournalId, Seq};

use super::owner::{Opened, try_deliver};
use super::{Case, ExpectOk as _, bodies};
use crate::erasure::{Inventory, Marker, Stub};
use crate::journal::record::{part_key, read_part};
use crate::journal::{Epoch, keys, lists, record};
use crate::rows::{Mutation, Slice, Table};

/// The record holds all published events, archiving deletes the journal, and a late write does not revive it.
pub async fn archiving_is_final(case: &Case) {
    let id = case.session(1);
    let mut owner = case.owner(1);
    owner.open(&id).await.expect_ok();
    let big = vec![b'x'; 700_000];
    for body in [&b"a"[..], &big, &big, b"end"] {
        assert_eq!(owner.commit(&id, &[body]).await, Ok(true));
    }
    let late_writes: Vec<_> = owner.writes(&id).iter().flat_map(|write| write.mutations.clone()).collect();
    let proof = owner.write_record(&id).await.expect_ok();
    assert_eq!((proof.part_count, proof.last_seq), (2, Seq(4)));
    assert_eq!(record_events(case, &id, proof.part_count).await, [&b"a"[..], &big, &big, b"end"]);
    owner.delete_journal(&id, proof.last_seq).await;
    assert!(owner.unlist_archived(&id).await);
    let mut next = case.owner(2);
    next.fence(owner.incarnation()).await.expect_ok();
    assert_eq!(next.read_active().await, Ok(vec![]), "the journal is removed from the active list");
    assert_eq!(next.open(&id).await, Ok(Opened::Archived(proof.clone())));
    let read = next.read_heads(&id).await.expect_ok();
    assert!(read.epoch_starts.is_empty() && read.checkpoint.is_none(), "only the record remains");
    // A retry that arrives after archiving. The store may keep its rows, but the record takes precedence
    // (rule 17).
    assert!(try_deliver(&*case.rows, late_writes).await);
    assert_eq!(next.open(&id).await, Ok(Opened::Archived(proof)));
}

/// A redaction replaces a part of a record, although stored parts are otherwise immutable.
pub async fn rewritten_part(case: &Case) {
    let id = case.session(1);
    let mut owner = case.owner(1);
    owner.open(&id).await.expect_ok();
    assert_eq!(owner.commit(&id, &[b"secret"]).await, Ok(true));
    let proof = owner.write_record(&id).await.expect_ok();
    for (counter, body) in [(1, b"***ret"), (2, b"******")] {
        rewrite(case, &id, 1, counter, body).await;
        assert_eq!(record_events(case, &id, proof.part_count).await, [body]);
    }
}

/// A rewritten record part is not overwritten by a delayed write from the archiver or from an evicted owner.
/// This is required only of a store that several nodes share: the embedded one has no late writes, and keeps
/// no timestamps here.
pub async fn late_writes_lose_to_a_rewrite(case: &Case) {
    let id = case.session(1);
    let mut owner = case.owner(1);
    owner.open(&id).await.expect_ok();
    assert_eq!(owner.commit(&id, &[b"secret"]).await, Ok(true));
    rewrite(case, &id, 2, 1, b"***ret").await;
    owner.write_record(&id).await.expect_ok();
    assert_eq!(record_events(case, &id, 1).await, [b"***ret"], "the archiver must not undo the rewrite");
    rewrite(case, &id, 3, 1, b"******").await;
    rewrite(case, &id, 2, 9, b"***re*").await;
    assert_eq!(record_events(case, &id, 1).await, [b"******"], "an evicted owner must not undo the rewrite");
}

async fn rewrite(case: &Case, id: &JournalId, epoch: u32, counter: u32, body: &[u8]) {
    let stamp = lists::stamp(Epoch::new(case.first_generation, epoch), counter);
    let part = record::rewrite_part(id, 1, &[(Seq(1), body.to_vec().into())], stamp);
    assert!(try_deliver(&*case.rows, vec![part]).await);
}

/// An owner that finds a record completes the deletion, wherever its predecessor stopped.
pub async fn resumes_deletion(case: &Case) {
    for steps in 0..3_u32 {
        let id = case.session(u64::from(steps));
        let mut owner = case.owner(2 * steps + 1);
        owner.open(&id).await.expect_ok();
        assert_eq!(owner.commit(&id, &[b"a"]).await, Ok(true));
        assert_eq!(owner.commit(&id, &[b"end"]).await, Ok(true));
        let proof = owner.write_record(&id).await.expect_ok();
        let (segments, heads) = record::delete_journal(&id, proof.last_seq);
        if steps > 0 {
            assert!(try_deliver(&*case.rows, segments).await);
        }
        if steps > 1 {
            assert!(try_deliver(&*case.rows, vec![heads]).await);
        }
        let mut next = case.owner(2 * steps + 2);
        next.fence(owner.incarnation()).await.expect_ok();
        let listed = next.read_active().await.expect_ok().contains(&id);
        assert!(listed, "after {steps} steps, the journal must stay listed for the next owner");
        assert_eq!(next.open(&id).await, Ok(Opened::Archived(proof.clone())), "after {steps} steps");
        next.delete_journal(&id, proof.last_seq).await;
        assert!(next.unlist_archived(&id).await);
        assert!(!next.read_active().await.expect_ok().contains(&id));
        assert_eq!(next.open(&id).await, Ok(Opened::Archived(proof.clone())));
        assert_eq!(record_events(case, &id, proof.part_count).await, bodies(&["a", "end"]));
    }
}

/// Erased is a final state: once the marker is stored, every owner finds it, despite deletes and late writes.
pub async fn erasure_is_final(case: &Case) {
    let (id, late_writes) = erase_in_steps(case).await;
    let marker = Marker { event_count: 2, file_count: 0 };
    assert!(try_deliver(&*case.rows, late_writes).await);
    assert_eq!(case.owner(3).open(&id).await, Ok(Opened::Erased(marker)));
    let inventory = Inventory::read(&*case.rows, &id).await.expect_ok();
    assert!(try_deliver(&*case.rows, inventory.deletes()).await);
    assert_eq!(Inventory::read(&*case.rows, &id).await.expect_ok().remnants(), []);
}

/// An evicted owner's late writes restore no row. This is required only of a store that several nodes share.
pub async fn late_writes_lose_to_an_erasure(case: &Case) {
    let (id, late_writes) = erase_in_steps(case).await;
    assert!(try_deliver(&*case.rows, late_writes).await);
    assert_eq!(Inventory::read(&*case.rows, &id).await.expect_ok().remnants(), []);
}

/// Erases a conversation that has both its journal and its record. Returns its id, and writes of its first
/// owner that the caller can deliver late.
async fn erase_in_steps(case: &Case) -> (JournalId, Vec<Mutation>) {
    let id = case.session(1);
    let JournalId::Session(session) = id else { unreachable!("`session` always returns a session id") };
    let mut owner = case.owner(1);
    owner.open(&id).await.expect_ok();
    assert_eq!(owner.commit(&id, &[b"secret"]).await, Ok(true));
    assert_eq!(owner.commit(&id, &[b"end"]).await, Ok(true));
    let proof = owner.write_record(&id).await.expect_ok();
    let stamp = lists::stamp(Epoch::new(case.first_generation, 1), 1);
    let mut late_writes: Vec<_> =
        owner.writes(&id).iter().flat_map(|write| write.mutations.clone()).collect();
    late_writes.retain(|write| matches!(write, Mutation::Put { table: Table::Journal | Table::Heads, .. }));
    late_writes.push(record::rewrite_part(&id, 1, &[(Seq(1), "secret".into())], stamp));
    late_writes.extend([proof.put(&id), record::put_head(&id, b"secret".to_vec(), stamp)]);

    let inventory = Inventory::read(&*case.rows, &id).await.expect_ok();
    let marker = inventory.record_marker.expect("the record should be stored");
    for step in [marker.put(&id), Stub::default().put(session)].into_iter().chain(inventory.deletes()) {
        assert!(try_deliver(&*case.rows, vec![step]).await);
        assert_eq!(case.owner(2).open(&id).await, Ok(Opened::Erased(marker)));
    }
    assert_eq!(Inventory::read(&*case.rows, &id).await.expect_ok().remnants(), []);
    (id, late_writes)
}

async fn record_events(case: &Case, id: &JournalId, parts: u32) -> Vec<Vec<u8>> {
    let mut all = Vec::new();
    for part in 1..=parts {
        let slice = Slice {
            table: Table::Records,
            partition: keys::journal(id).into(),
            from: part_key(part),
            to: Some(part_key(part + 1)),
            limit: 1,
            bytes_max: usize::MAX,
            reverse: false,
        };
        let page = case.rows.read(slice).await.expect_ok();
        let events = read_part(&page.rows[0].value).expect("the record part should decode");
        all.extend(events.into_iter().map(|(_, body)| body));
    }
    all
}
