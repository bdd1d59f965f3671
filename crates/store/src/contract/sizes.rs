//! Long journals and large events: segment boundaries, paging and checkpoints (rules 6 and 19).

use holdfast_base::types::{JournalId, Seq};

use super::owner::{Opened, Owner, try_deliver};
use super::{Case, ExpectOk as _};
use crate::journal::epoch_start::Chain;
use crate::journal::keys::EVENTS_PER_SEGMENT;
use crate::reading;

/// Takeovers just before, at and after a segment boundary, with and without a checkpoint.
pub async fn across_segments(case: &Case) {
    let borders = [
        EVENTS_PER_SEGMENT - 2,
        EVENTS_PER_SEGMENT - 1,
        EVENTS_PER_SEGMENT,
        EVENTS_PER_SEGMENT + 1,
        2 * EVENTS_PER_SEGMENT + 1,
    ];
    for (base, last) in (0_u32..).step_by(4).zip(borders) {
        let id = case.session(last);
        let mut owner = case.owner(base + 1);
        owner.open(&id).await.expect_ok();
        append_up_to(&mut owner, &id, last / 2).await;
        let (mut owner, _) = case.take_over(&owner, base + 2, &id).await;
        append_up_to(&mut owner, &id, last).await;
        let (mut next, opened) = case.take_over(&owner, base + 3, &id).await;
        assert_eq!(opened, Opened::Adopted(Seq(last)));
        let texts: Vec<_> = (1..=last).map(event_body).collect();
        assert!(next.known_events(&id) == texts, "without a checkpoint, all events should be read");
        next.prepare_claim(&id);
        next.store(&id).await;
        assert_eq!(next.check_fence().await, Ok(true));
        assert!(try_deliver(&*case.rows, vec![next.checkpoint(&id)]).await);
        assert_eq!(next.commit(&id, &[&event_body(last + 1)]).await, Ok(true));
        let (last_owner, opened) = case.take_over(&next, base + 4, &id).await;
        assert_eq!(opened, Opened::Adopted(Seq(last + 1)));
        assert_eq!((last_owner.checkpoint_seq(&id), last_owner.rows_read(&id)), (Some(Seq(last)), 1));
    }
}

/// Events of 1 MiB each, which take several pages to read.
pub async fn big_events(case: &Case) {
    let id = case.session(1);
    let mut owner = case.owner(1);
    owner.open(&id).await.expect_ok();
    for n in 0..6_u8 {
        let body: Vec<u8> = (0..1 << 20)
            .map(|at| n ^ u8::try_from(at % 251).expect("a value below 251 fits in a u8"))
            .collect();
        assert_eq!(owner.commit(&id, &[&body]).await, Ok(true));
    }
    let (mut next, opened) = case.take_over(&owner, 2, &id).await;
    assert_eq!(opened, Opened::Adopted(Seq(6)));
    assert!(next.known_events(&id) == owner.published(&id), "the successor adopts every event unchanged");
    next.prepare_claim(&id);
    next.store(&id).await;
    assert_eq!(next.check_fence().await, Ok(true));
    assert!(
        next.published(&id) == owner.published(&id),
        "the events are unchanged after the claim rewrites them"
    );
}

/// A long journal is opened from its checkpoint, and read back page by page.
pub async fn long_journal(case: &Case, is_full_size: bool) {
    let last = if is_full_size { 100_000 } else { 5_000 };
    let id = case.session(1);
    let mut owner = case.owner(1);
    owner.open(&id).await.expect_ok();
    append_up_to(&mut owner, &id, last - 100).await;
    assert!(try_deliver(&*case.rows, vec![owner.checkpoint(&id)]).await);
    append_up_to(&mut owner, &id, last).await;
    let (next, opened) = case.take_over(&owner, 2, &id).await;
    assert_eq!((opened, next.rows_read(&id)), (Opened::Adopted(Seq(last)), 100));
    let chain: Chain = vec![(owner.epoch(), Seq(last))];
    let mut at = Seq(0);
    while at < Seq(last) {
        let page =
            reading::published_events(&*case.rows, &id, &chain, (at, Seq(last)), 500).await.expect_ok();
        for (seq, stored) in page {
            assert_eq!(
                (seq, &stored.body[..]),
                (at.next(), &event_body(seq.0)[..]),
                "wrong or missing event"
            );
            at = seq;
        }
    }
}

/// Writes a journal of `bytes` in events of 32 KiB, takes it over from its checkpoint, reads it back and
/// archives it.
pub async fn large_journal(case: &Case, bytes: u64) {
    const EVENT_BYTES: usize = 32 * 1024;
    let id = case.session(1);
    let last = bytes.div_ceil(EVENT_BYTES as u64);
    let mut owner = case.owner(1);
    owner.open(&id).await.expect_ok();
    let body = |seq: u64| [&seq.to_be_bytes()[..], &vec![b'x'; EVENT_BYTES - 8]].concat();
    while owner.last_seq(&id).0 < last {
        let at = owner.last_seq(&id).0;
        let bodies: Vec<_> = (at + 1..=last.min(at + 8)).map(body).collect();
        let bodies: Vec<&[u8]> = bodies.iter().map(Vec::as_slice).collect();
        assert_eq!(owner.commit(&id, &bodies).await, Ok(true));
        owner.forget_published(&id);
    }
    assert!(try_deliver(&*case.rows, vec![owner.checkpoint(&id)]).await);
    let (mut next, opened) = case.take_over(&owner, 2, &id).await;
    assert_eq!((opened, next.rows_read(&id)), (Opened::Adopted(Seq(last)), 0));
    next.prepare_claim(&id);
    next.store(&id).await;
    assert_eq!(next.check_fence().await, Ok(true));
    let proof = next.write_record(&id).await.expect_ok();
    assert_eq!(proof.last_seq, Seq(last));
    next.delete_journal(&id, proof.last_seq).await;
    assert_eq!(next.open(&id).await, Ok(Opened::Archived(proof)));
}

async fn append_up_to(owner: &mut Owner, id: &JournalId, last: u64) {
    while owner.last_seq(id).0 < last {
        let from = owner.last_seq(id).0;
        let texts: Vec<_> = (from + 1..=last.min(from + 100)).map(event_body).collect();
        let bodies: Vec<&[u8]> = texts.iter().map(Vec::as_slice).collect();
        assert_eq!(owner.commit(id, &bodies).await, Ok(true));
    }
}

fn event_body(seq: u64) -> Vec<u8> {
    format!("event {seq}").into_bytes()
}
