//! The fuzz targets for stored data: events, states and journal rows. Any release may have written this data.

use std::sync::LazyLock;

use bytes::Bytes;
use holdfast_base::types::{AgentId, Seq, SessionId, Time};
use holdfast_config::center::{Center, Source, parse};
use holdfast_domain::agent::event::AgentInput;
use holdfast_domain::agent::{AgentDay, DevicePresence};
use holdfast_domain::contact::{ExternalItem, Link, Note, Profile};
use holdfast_domain::session::input::Input;
use holdfast_domain::session::{DecisionContext, Presence, Session};
use holdfast_domain::stored::{
    decode_agent, decode_agent_event, decode_event, decode_head, decode_session, encode_agent,
    encode_agent_event, encode_event, encode_head, encode_session,
};
use holdfast_statistics::reports::{IntervalRow, Vector};
use holdfast_store::cluster_rows::ClusterRow;
use holdfast_store::contacts::rows::decode;
use holdfast_store::journal::checkpoint::Checkpoint;
use holdfast_store::journal::epoch_start::EpochStart;
use holdfast_store::journal::record::{RecordHead, parse_index_key, read_part};
use holdfast_store::journal::row::{StoredEvent, WriterState};
use holdfast_store::journal::{keys, lists};
use holdfast_store::rows::fences;

use super::{FuzzTarget, assert_round_trip, split_rows};

pub const READERS: [(&str, FuzzTarget); 14] = [
    ("privacy-rows", holdfast_privacy::fuzz_row),
    ("store-status", |bytes| {
        use holdfast_store::status::StoreStatus;
        if let Ok(status) = StoreStatus::from_bytes(bytes) {
            assert!(StoreStatus::from_bytes(&status.to_bytes()).is_ok_and(|again| again == status));
        }
    }),
    ("decision", |bytes| {
        use holdfast_decision_log::Decision;
        if let Ok(decision) = Decision::from_bytes(bytes) {
            assert!(Decision::from_bytes(&decision.to_bytes()).is_ok_and(|again| again == decision));
        }
    }),
    ("session-event", |bytes| {
        assert_round_trip(
            bytes,
            |bytes| decode_event(Seq(7), bytes),
            |event| encode_to_vec(|out| encode_event(event, out)),
        );
    }),
    ("session-state", |bytes| {
        assert_round_trip(bytes, decode_session, |session| encode_to_vec(|out| encode_session(session, out)));
    }),
    ("session-replay", session_replay),
    ("agent-event", |bytes| {
        let read = |bytes: &[u8]| decode_agent_event(Seq(7), bytes);
        assert_round_trip(bytes, read, |event| encode_to_vec(|out| encode_agent_event(event, out)));
    }),
    ("agent-state", |bytes| {
        assert_round_trip(bytes, decode_agent, |day| encode_to_vec(|out| encode_agent(day, out)))
    }),
    ("agent-replay", agent_replay),
    ("record-head", |bytes| {
        assert_round_trip(bytes, |bytes| decode_head(SessionId([7; 16]), bytes), encode_head)
    }),
    ("journal-rows", journal_rows),
    ("journal-keys", journal_keys),
    ("contact-rows", |bytes| {
        let _ = (decode::<Profile>(bytes).is_ok(), decode::<Link>(bytes).is_ok());
        let _ = (decode::<ExternalItem>(bytes).is_ok(), decode::<Note>(bytes).is_ok());
    }),
    ("report-rows", |bytes| {
        let _ = (Vector::decode(bytes).is_ok(), IntervalRow::decode(bytes).is_ok());
        let _ = holdfast_config_store::accounts::security::AccountSecurity::from_bytes(bytes).is_ok();
        assert_round_trip(bytes, holdfast_audit::Entry::from_bytes, holdfast_audit::Entry::to_bytes);
    }),
];

fn encode_to_vec(write: impl FnOnce(&mut Vec<u8>)) -> Vec<u8> {
    let mut out = Vec::new();
    write(&mut out);
    out
}

static DEMO_CENTER: LazyLock<Center> = LazyLock::new(|| {
    let text = include_str!("../../../config/demo.toml");
    parse(&[Source { name: "demo.toml", text }]).expect("the demo configuration must be valid")
});

/// Replays arbitrary rows as a session's journal. The resulting state must stay the same when encoded and
/// decoded, and the session must accept a clock input.
fn session_replay(bytes: &[u8]) {
    let mut session = Session::new(SessionId([7; 16]));
    for (index, row) in split_rows(bytes).enumerate() {
        if let Ok(event) = decode_event(Seq(index as u64 + 1), row) {
            session.apply(&event);
        }
    }
    let stored = encode_to_vec(|out| encode_session(&session, out));
    assert!(decode_session(&stored).is_ok_and(|read| read == session), "the state changed in a round trip");
    let _ = session.effects();
    let service = &DEMO_CENTER.services["support"];
    let queue = &DEMO_CENTER.queues["support"];
    let masks = holdfast_text::masking::Masks::default();
    let rules = DecisionContext {
        service,
        service_queue: queue,
        is_service_open: true,
        hours_ended_at: holdfast_base::types::Time(0),
        restored_at: None,
        is_staffed: true,
        others_waiting: 0,
        center: &DEMO_CENTER,
        queues: &(),
        masks: &masks,
    };
    let mut presence = Presence::starting_at(Time(0));
    let wake = session.next_wake(&presence, &rules).unwrap_or(Time(u64::MAX / 2));
    assert!(
        session.decide(&mut presence, &Input::Clock, &rules, wake).is_ok(),
        "a clock input must not be rejected"
    );
}

fn agent_replay(bytes: &[u8]) {
    let mut day = AgentDay::new(AgentId("cm-1".to_owned()), 1);
    for (index, row) in split_rows(bytes).enumerate() {
        if let Ok(event) = decode_agent_event(Seq(index as u64 + 1), row) {
            day.apply(&event);
        }
    }
    let stored = encode_to_vec(|out| encode_agent(&day, out));
    assert!(decode_agent(&stored).is_ok_and(|read| read == day), "the state changed in a round trip");
    let mut presence = DevicePresence::for_day(Time(0), &day);
    let wake = day.next_wake(&presence, Time(0)).unwrap_or(Time(u64::MAX / 2));
    let _ = day.effects(wake);
    assert!(
        day.decide(&mut presence, &AgentInput::Clock, &Center::default(), wake).is_ok(),
        "a clock input must not be rejected"
    );
}

fn journal_rows(bytes: &[u8]) {
    assert_round_trip(bytes, EpochStart::read, EpochStart::to_bytes);
    assert_round_trip(bytes, ClusterRow::read, |cluster| cluster.to_bytes().to_vec());
    if let Ok(row) = StoredEvent::read(Bytes::copy_from_slice(bytes)) {
        let known = WriterState { watermark: row.watermark, is_indexed: row.is_indexed };
        let again = StoredEvent::new(known, row.rows_left, &row.body);
        assert_eq!(StoredEvent::read(again.value.clone()), Ok(again), "the row changed in a round trip");
    }
    // These decoders are only checked for panics.
    let _ = (Checkpoint::read(bytes).is_ok(), RecordHead::read(bytes).is_ok(), read_part(bytes).is_ok());
    let _ = lists::read_mark(bytes).is_ok();
}

fn journal_keys(bytes: &[u8]) {
    assert_round_trip(bytes, keys::parse_journal, keys::journal);
    let _ = (
        keys::parse_event(bytes).is_ok(),
        keys::parse_position(bytes).is_ok(),
        keys::parse_active(bytes).is_ok(),
    );
    let _ = (keys::parse_wakeup(bytes).is_ok(), parse_index_key(bytes).is_ok());
    let _ = fences::parse(&bytes[..bytes.len().min(5)], bytes);
}
