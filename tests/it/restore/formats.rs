//! The stored forms of the status row, of decisions and of holds.

use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use holdfast_base::types::{ContactId, MessageId, PartyId, Seq, SessionId, Time};
use holdfast_decision_log::{
    Backlog, ContactChange, Decision, DecisionLog, LogLocation, LoggedTable, Redaction, RowChange,
};
use holdfast_domain::contact::EntryId;
use holdfast_domain::session::event::{CharRange, TargetId, TargetKind};
use holdfast_files::backend::open_directory;
use holdfast_runtime::SystemRuntime;
use holdfast_store::reading;
use holdfast_store::rows::doubles::MemoryRows;
use holdfast_store::rows::embedded::{self, Options};
use holdfast_store::rows::{Mutation, Rows as _, Table};
use holdfast_store::status::{LostPeriod, StatusCell, StoreStatus};

use super::story::get;
use crate::support::node::NodePlan;

fn golden(name: &str) -> Vec<u8> {
    let mut lines = include_str!("../../golden/restore_v1.hex").lines();
    let hex = lines.find_map(|line| line.strip_prefix(name)?.strip_prefix(' ')).expect("a line");
    (0..hex.len()).step_by(2).map(|at| u8::from_str_radix(&hex[at..at + 2], 16).expect("a byte")).collect()
}

#[test]
fn the_status_row_and_decisions_keep_their_format() {
    let backed_up_at = Some(Time(8));
    let repaired_at = Some(Time(9));
    let mut status = StoreStatus { changed_at: Time(1), backed_up_at, repaired_at, ..StoreStatus::default() };
    status.begin_restore([1; 32], LostPeriod { from: Time(2), to: Time(3) }, false);
    status.customer_keys.rotate([2; 32], Time(4), 2);
    assert_eq!(status.to_bytes().to_vec(), golden("status"));

    let [partition, clustering, value] = ["p", "c", "v"].map(Bytes::from);
    let change = RowChange {
        table: LoggedTable::Privacy,
        partition,
        clustering,
        value,
        previous_fingerprint: Some(5),
    };
    let (session, ranges) = (SessionId([3; 16]), vec![CharRange { start: 1, end: 2 }]);
    let redaction = Redaction {
        session,
        seq: Seq(2),
        at: Time(3),
        fields: vec!["t".into()],
        ranges,
        thread: None,
        fingerprints: Default::default(),
        merged: Vec::new(),
    };
    for (name, decision) in [
        ("started", Decision::Started { node: "n".into(), traces: Vec::new() }),
        ("row-changed", Decision::RowChanged { change }),
        ("redacted", Decision::Redacted { redaction }),
        ("unsubscribed", Decision::Unsubscribed { session, kind: TargetKind::Email, target: TargetId(2) }),
    ] {
        assert_eq!(decision.to_bytes(), golden(name), "{name}");
    }
}

#[test]
fn removals_and_contact_changes_keep_their_format() {
    let session = SessionId([3; 16]);
    let member = ContactId([3; 16]);
    let word = || "a".to_owned();
    let key = u128::from_be_bytes([3; 16]);
    let words = || vec![word()];
    let of_contact = |change| Decision::ContactChanged { contact: member, author: word(), change };
    for (name, decision) in [
        (
            "unsent",
            Decision::Unsent {
                session,
                channel: word(),
                id: MessageId("i".into()),
                target: MessageId("o".into()),
            },
        ),
        ("party-removed", Decision::PartyRemoved { session, party: PartyId(2) }),
        ("closed-by-block", Decision::ClosedByBlock { session }),
        (
            "file-removed",
            Decision::FileRemoved {
                session,
                seq: Seq(2),
                key,
                thread: None,
                fingerprints: Bytes::new(),
                merged: Vec::new(),
            },
        ),
        (
            "removed",
            of_contact(ContactChange::Removed { attributes: words(), identifiers: words(), tags: words() }),
        ),
        ("note-deleted", of_contact(ContactChange::NoteDeleted { note: EntryId(key) })),
        ("merged", of_contact(ContactChange::Merged { member })),
        ("split", of_contact(ContactChange::Split { member })),
        ("readdressed", of_contact(ContactChange::Readdressed { session, address_hash: String::new() })),
        ("linked", of_contact(ContactChange::Linked { session })),
        (
            "blocked",
            of_contact(ContactChange::Blocked { unit: word(), visitor: word(), until: Some(Time(2)) }),
        ),
    ] {
        assert_eq!(decision.to_bytes(), golden(name), "{name}");
    }
}

#[tokio::test]
async fn erasure_traces_keep_their_format_and_are_restored_below_level_7() {
    let directory = tempfile::tempdir().unwrap();
    let location = LogLocation::new(open_directory(directory.path()).unwrap().0, "");
    // Without a router, the log assumes the lower level.
    let log = DecisionLog::new(location, false, Arc::new(MemoryRows::default()), SystemRuntime::start());
    let entries = log.open(&[1; 32], StatusCell::default());
    let table = Table::ChannelAddresses;
    let [partition, clustering, value] = ["p", "c", "v"].map(Bytes::from);
    log.record_erasure(vec![Mutation::Put { table, partition, clustering, value, timestamp: 5 }]).await;
    log.flush_within(Duration::from_secs(30)).await;

    let backup = MemoryRows::default();
    let backlog = Backlog::read(&entries, &backup, Time(0)).await.unwrap();
    let logged = *backlog.decisions().first().expect("an entry");
    assert_eq!(logged.to_bytes(), golden("erased-at-level-6"));
    let Decision::Started { traces, .. } = logged else { panic!("release 0.6.0 must know the variant") };
    let erased = Decision::Erased { traces: traces.clone() };
    assert_eq!(erased.to_bytes(), golden("erased"));
    assert!(Decision::from_bytes(&golden("erased")).is_ok_and(|read| read == erased));

    backlog.restore_rows(&backup).await.unwrap();
    let restored = reading::partition(&backup, table, Bytes::from("p"), Bytes::new()).await.unwrap();
    assert_eq!(restored[0].value, "v");
}

#[tokio::test]
async fn a_stored_hold_row_is_read() {
    let plan = NodePlan::new();
    let rows = embedded::open(Options::new(plan.data_dir())).unwrap();
    for (revision, name) in [(1_u64, "hold-in-thread"), (2, "hold-placed")] {
        let key = (Bytes::from("holds"), Bytes::copy_from_slice(&revision.to_be_bytes()));
        rows.compare_and_set(Table::Privacy, key, None, golden(name).into()).await.unwrap();
    }
    rows.close();
    drop(rows);
    let node = plan.start().await;
    assert_eq!(get(&node, "admin/holds").await.ok_json()["holds"][0]["service"], "s");
}
