//! Joining, duplicates, the scan and receipts, with a clock that the test sets and a store that can fail.

use std::collections::BTreeMap;
use std::hash::{DefaultHasher, Hash as _, Hasher as _};
use std::sync::{Mutex, MutexGuard};

use holdfast_channel_adapters::{InboundEvent, InboundKind, ReceiptStatus, ReceiptTarget, Time, sms};
use holdfast_smpp::{
    Account, Change, Concatenation, Content, Host, Inbox, Incoming, Piece, RawReceipt, ReceiptIdFormat,
    StoredRow, Unavailable,
};

use super::{BUSINESS, CUSTOMER, account};

const MINUTE: u64 = 60_000;
const HOUR: u64 = 60 * MINUTE;

#[derive(Default)]
struct State {
    now: u64,
    serial: u64,
    rows: BTreeMap<(u64, Vec<u8>), Vec<u8>>,
    cursor: Option<u64>,
    events: Vec<InboundEvent>,
    /// The number of changes and events that are stored before the node crashes.
    crash_after: Option<usize>,
}

#[derive(Default)]
struct MemoryHost(Mutex<State>);

impl MemoryHost {
    fn state(&self) -> MutexGuard<'_, State> {
        self.0.lock().expect("no panic")
    }

    fn step(&self) -> Result<MutexGuard<'_, State>, Unavailable> {
        let mut state = self.state();
        state.crash_after =
            state.crash_after.map(|left| left.checked_sub(1).ok_or(Unavailable)).transpose()?;
        Ok(state)
    }

    fn texts(&self) -> Vec<String> {
        let text = |event: &InboundEvent| match &event.kind {
            InboundKind::Message(message) => message.text.clone(),
            InboundKind::Unsupported { kind } => format!("unsupported: {kind}"),
            _ => "other".to_owned(),
        };
        self.state().events.iter().map(text).collect()
    }
}

impl Host for MemoryHost {
    fn now(&self) -> Time {
        Time(self.state().now)
    }

    fn random(&self) -> u64 {
        let mut state = self.state();
        state.serial += 1;
        state.serial
    }

    fn hash(&self, parts: &[&[u8]]) -> u128 {
        let mut hasher = DefaultHasher::new();
        parts.hash(&mut hasher);
        u128::from(hasher.finish()) << 64
    }

    fn encrypt(&self, _: &[u8], value: Vec<u8>) -> Result<Vec<u8>, Unavailable> {
        Ok(value.into_iter().map(|byte| !byte).collect())
    }

    fn decrypt(&self, key: &[u8], value: Vec<u8>) -> Option<Vec<u8>> {
        self.encrypt(key, value).ok()
    }

    async fn read(&self, hour: u64, prefix: &[u8]) -> Result<Vec<StoredRow>, Unavailable> {
        let rows = self.state().rows.clone().into_iter();
        let rows = rows.filter(|((own, key), _)| *own == hour && key.starts_with(prefix));
        Ok(rows.map(|((_, key), value)| (key, value)).collect())
    }

    async fn scan_cursor(&self) -> Result<Option<u64>, Unavailable> {
        Ok(self.state().cursor)
    }

    async fn write(&self, changes: Vec<Change>) -> Result<(), Unavailable> {
        for change in changes {
            let mut state = self.step()?;
            match change {
                Change::Put { hour, key, value } => {
                    state.cursor.get_or_insert(hour);
                    assert!(state.rows.insert((hour, key), value).is_none(), "a row is written once");
                }
                Change::Delete { hour, key } => drop(state.rows.remove(&(hour, key))),
                Change::DeleteHour(hour) => state.rows.retain(|(own, _), _| *own != hour),
                Change::AdvanceCursor(hour) => state.cursor = state.cursor.max(Some(hour)),
            }
        }
        Ok(())
    }

    async fn submit(&self, event: InboundEvent) -> Result<(), Unavailable> {
        let mut state = self.step()?;
        if state.events.iter().all(|known| known.provider_id != event.provider_id) {
            state.events.push(event);
        }
        Ok(())
    }
}

/// It is half a minute before the end of an hour.
fn inbox() -> Inbox<MemoryHost> {
    let inbox = Inbox { account: account(), host: MemoryHost::default() };
    advance_clock(&inbox, 100 * HOUR - MINUTE / 2);
    inbox
}

fn advance_clock(inbox: &Inbox<MemoryHost>, milliseconds: u64) {
    inbox.host.state().now += milliseconds;
}

fn incoming(content: Content) -> Incoming {
    Incoming { source: CUSTOMER.to_owned(), destination: BUSINESS.to_owned(), content }
}

fn whole_message(data_coding: u8, bytes: &[u8]) -> Incoming {
    incoming(Content::Message(Piece { data_coding, bytes: bytes.to_vec(), concatenation: None }))
}

/// A text in UCS-2, cut after every two code units.
fn ucs2_parts(text: &str) -> Vec<Incoming> {
    let bytes = sms::encode_ucs2(text);
    let total = bytes.chunks(4).len() as u8;
    let part = |(number, bytes): (u8, &[u8])| {
        let concatenation = Some(Concatenation { reference: 7, total, number });
        incoming(Content::Message(Piece { data_coding: 8, bytes: bytes.to_vec(), concatenation }))
    };
    (1..).zip(bytes.chunks(4)).map(part).collect()
}

#[tokio::test]
async fn an_identical_message_is_a_duplicate_for_sixty_seconds() {
    let inbox = inbox();
    for (delay, text) in [(0, "yes"), (1, "no"), (MINUTE - 2, "yes"), (1, "yes")] {
        advance_clock(&inbox, delay);
        inbox.receive(&whole_message(0, text.as_bytes())).await.unwrap();
    }
    inbox.receive(&Incoming { source: "15559990000".to_owned(), ..whole_message(0, b"yes") }).await.unwrap();
    assert_eq!(inbox.host.texts(), ["yes", "no", "yes", "yes"]);
    assert!(inbox.host.state().rows.values().all(Vec::is_empty), "a short message is never stored in a row");
}

#[tokio::test]
async fn each_data_coding_is_decoded() {
    let inbox = inbox();
    let cases: [(u8, &[u8]); 6] =
        [(0, b"\0\x1b\x65"), (3, b"\xe9"), (8, b"\x04\x16"), (0xF1, b"\x05"), (4, b"\x01"), (0, b"")];
    for (data_coding, bytes) in cases {
        inbox.receive(&whole_message(data_coding, bytes)).await.unwrap();
    }
    assert_eq!(inbox.host.texts(), ["@€", "é", "Ж", "é", "unsupported: data coding 4", "unsupported: empty"]);
}

#[tokio::test]
async fn the_stored_layout_of_a_part_never_changes() {
    let inbox = inbox();
    inbox.receive(&ucs2_parts("abc")[1]).await.unwrap();
    let rows = inbox.host.state().rows.clone();
    let ((hour, key), value) = rows.first_key_value().unwrap();
    // The kind, 16 bytes of hash, the arrival time and 8 random bytes.
    assert_eq!((*hour, key[0], key.len()), (99, 1, 33));
    assert_eq!(key[17..25], 359_970_000_u64.to_be_bytes());
    // The version, data coding, reference, total, number, sender and content.
    let expected = [b"\x01\x08\x00\x07\x02\x02", CUSTOMER.as_bytes(), b"\x00\x00c"].concat();
    assert_eq!(inbox.host.decrypt(key, value.clone()), Some(expected));
}

#[tokio::test]
async fn parts_are_joined_in_any_order_and_across_hours_before_decoding() {
    let inbox = inbox();
    let parts = ucs2_parts("a📦bcd");
    for index in [2, 0, 0, 1, 1, 2] {
        inbox.receive(&parts[index]).await.unwrap();
        advance_clock(&inbox, MINUTE / 3);
    }
    advance_clock(&inbox, 11 * MINUTE);
    inbox.scan().await.unwrap();
    assert_eq!(inbox.host.texts(), ["a📦bcd"]);
    assert!(inbox.host.state().rows.values().all(Vec::is_empty), "the parts are deleted");
}

#[tokio::test]
async fn the_scan_submits_an_incomplete_message_after_ten_minutes_and_deletes_old_hours() {
    let inbox = inbox();
    let first = ucs2_parts("aabbccdd");
    for part in [&first[0], &first[3]].into_iter().chain(&ucs2_parts("11223344")) {
        inbox.receive(part).await.unwrap();
    }
    advance_clock(&inbox, 10 * MINUTE - 1);
    inbox.receive(&first[1]).await.unwrap();
    inbox.scan().await.unwrap();
    assert_eq!(inbox.host.texts(), ["11223344"], "the reference was reused");
    advance_clock(&inbox, 1);
    inbox.scan().await.unwrap();
    assert_eq!(inbox.host.texts(), ["11223344", "aa[…]dd"]);
    advance_clock(&inbox, 30 * HOUR);
    inbox.scan().await.unwrap();
    assert_eq!(inbox.host.texts(), ["11223344", "aa[…]dd", "[…]bb[…]"]);
    let state = inbox.host.state();
    assert!(state.rows.keys().all(|(hour, _)| *hour == 130));
    assert_eq!(state.cursor, Some(129));
}

#[tokio::test]
async fn a_crash_at_any_step_neither_loses_nor_duplicates_a_message() {
    let mut deliveries = ucs2_parts("aabbcc");
    deliveries.push(whole_message(0, b"short"));
    for steps in 0..=12 {
        let inbox = inbox();
        inbox.host.state().crash_after = Some(steps);
        for delivery in &deliveries {
            if inbox.receive(delivery).await.is_err() {
                inbox.host.state().crash_after = None;
                advance_clock(&inbox, MINUTE - 1);
                inbox.receive(delivery).await.unwrap();
            }
        }
        assert_eq!(inbox.host.state().crash_after.take().is_some(), steps == 12, "every step is covered");
        advance_clock(&inbox, 11 * MINUTE);
        inbox.scan().await.unwrap();
        assert_eq!(inbox.host.texts(), ["aabbcc", "short"], "after {steps} steps");
    }
}

/// The message id and the status or error code; `None` if the receipt is ignored.
async fn read_receipt(receipt_ids: ReceiptIdFormat, incoming: Incoming) -> Option<(String, String)> {
    let inbox = Inbox { account: Account { receipt_ids, ..account() }, ..inbox() };
    inbox.receive(&incoming).await.expect("it is stored");
    let event = inbox.host.state().events.remove(0);
    let InboundKind::Receipt(receipt) = event.kind else { return None };
    assert_eq!(event.addresses[0].value, CUSTOMER);
    let ReceiptTarget::Message(id) = receipt.target else { return None };
    match receipt.status {
        ReceiptStatus::Failed(reason) => Some((id, reason.code?)),
        other => Some((id, format!("{other:?}"))),
    }
}

#[tokio::test]
async fn a_receipt_names_the_id_of_its_submission() {
    use ReceiptIdFormat::{Decimal, Same};
    for (ids, submitted, text, tlvs, expected) in [
        (
            Same,
            "1F",
            "id:001f sub:001 done date:2401011201 stat:DELIVRD err:000 text:Hi",
            None,
            Some("Delivered"),
        ),
        (Same, "x-Y", "id:x-Y,stat:UNDELIV,err:011,Text:stat:DELIVRD", None, Some("UNDELIV 011")),
        (Same, "1F", "id:31 stat:ENROUTE", Some(("1F", 3)), Some("EXPIRED")),
        (Decimal, "1F", "id:0000000031 stat:REJECTD", None, Some("REJECTD")),
        (Decimal, "1F", "", Some(("1F", 2)), Some("Delivered")),
        (Same, "1F", "id:1F stat:ACCEPTD", None, None),
        (Same, "1F", "id:1F text:a stat:DELIVRD", None, None),
    ] {
        let (message_id, state) = tlvs.map(|(id, state): (&str, u8)| (id.to_owned(), state)).unzip();
        let receipt = incoming(Content::Receipt(RawReceipt { text: text.to_owned(), message_id, state }));
        let id = Account { receipt_ids: ids, ..account() }.message_id(submitted);
        let expected = id.zip(expected.map(str::to_owned));
        let unswapped =
            Incoming { source: BUSINESS.to_owned(), destination: CUSTOMER.to_owned(), ..receipt.clone() };
        assert_eq!(read_receipt(ids, receipt).await, expected, "{text}");
        assert_eq!(read_receipt(ids, unswapped).await, expected, "{text}");
    }
}
