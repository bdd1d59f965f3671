//! The fuzz targets for stored data: events, states and journal rows. Any release may have written this data.

use std::sync::LazyLock;

use bytes::Bytes;
use holdfast_base::types::{AgentId, Seq, SessionId, Time};
use holdfast_config::center::{Center, Source, parse};
use holdfast_domain::agent::event::AgentInput;
use holdfast_domain::agent::{AgentDay, DevicePresence};
use holdfast_domain::contact::{Item, Link, Note, Profile};
use holdfast_domain::session::input::Input;
use holdfast_domain::session::{DecisionContext, Presence, Session};
use holdfast_domain::stored::{
    decode_agent, decode_agent_event, decode_event, decode_head, decode_session, encode_agent,
    encode_agent_event, encode_event, encode_head, encode_session,
};
use holdfast_statistics::reports::{IntervalRow, Vector};
use holdfast_store::cluster_rows::Cluster;
use holdfast_store::contacts::rows::decode;
use holdfast_store::journal::checkpoint::Checkpoint;
use holdfast_store::journal::epoch_start::EpochStart;
use holdfast_store::journal::record::{RecordHead, parse_index_key, read_part};
use holdfast_store::journal::row::{Stored, WriterState};
use holdfast_store::journal::{keys, lists};
use holdfast_store::rows::fences;

use super::{Reader, same, several};

pub const READERS: [(&str, Reader); 14] = [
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
        same(bytes, |bytes| decode_event(Seq(7), bytes), |event| written(|out| encode_event(event, out)));
    }),
    ("session-state", |bytes| {
        same(bytes, decode_session, |session| written(|out| encode_session(session, out)));
    }),
    ("session-replay", session_replay),
    ("agent-event", |bytes| {
        let read = |bytes: &[u8]| decode_agent_event(Seq(7), bytes);
        same(bytes, read, |event| written(|out| encode_agent_event(event, out)));
    }),
    ("agent-state", |bytes| same(bytes, decode_agent, |day| written(|out| encode_agent(day, out)))),
    ("agent-replay", agent_replay),
    ("record-head", |bytes| same(bytes, |bytes| decode_head(SessionId([7; 16]), bytes), encode_head)),
    ("journal-rows", journal_rows),
    ("journal-keys", journal_keys),
    ("contact-rows", |bytes| {
        let _ = (decode::<Profile>(bytes).is_ok(), decode::<Link>(bytes).is_ok());
        let _ = (decode::<Item>(bytes).is_ok(), decode::<Note>(bytes).is_ok());
    }),
    ("report-rows", |bytes| {
        let _ = (Vector::decode(bytes).is_ok(), IntervalRow::decode(bytes).is_ok());
        let _ = holdfast_config_store::accounts::security::AccountSecurity::from_bytes(bytes).is_ok();
        same(bytes, holdfast_audit::Entry::from_bytes, holdfast_audit::Entry::to_bytes);
    }),
];

fn written(write: impl FnOnce(&mut Vec<u8>)) -> Vec<u8> {
    let mut out = Vec::new();
    write(&mut out);
    out
}

/// The demo configuration.
static CENTER: LazyLock<Center> = LazyLock::new(|| {
    let text = include_str!("../../../config/demo.toml");
    parse(&[Source { name: "demo.toml", text }]).expect("the demo configuration must be valid")
});

/// Replays arbitrary rows as a session's journal. The resulting state must stay the same when encoded and
/// decoded, and the session must accept a clock input.
fn session_replay(bytes: &[u8]) {
    let mut session = Session::new(SessionId([7; 16]));
    for (place, row) in several(bytes).enumerate() {
        if let Ok(event) = decode_event(Seq(place as u64 + 1), row) {
            session.apply(&event);
        }
    }
    let stored = written(|out| encode_session(&session, out));
    assert!(decode_session(&stored).is_ok_and(|read| read == session), "the state changed in a round trip");
    let _ = session.effects();
    let service = &CENTER.services["support"];
    let queue = &CENTER.queues["support"];
    let masks = holdfast_text::masking::Masks::default();
    let rules = DecisionContext {
        service,
        queue,
        open: true,
        closed_at: holdfast_base::types::Time(0),
        restored_at: None,
        staffed: true,
        waiting: 0,
        center: &CENTER,
        queues: &(),
        masks: &masks,
    };
    let mut presence = Presence::opened(Time(0));
    let wake = session.next_wake(&presence, &rules).unwrap_or(Time(u64::MAX / 2));
    assert!(
        session.decide(&mut presence, &Input::Clock, &rules, wake).is_ok(),
        "a clock input must not be rejected"
    );
}

fn agent_replay(bytes: &[u8]) {
    let mut day = AgentDay::new(AgentId("cm-1".to_owned()), 1);
    for (place, row) in several(bytes).enumerate() {
        if let Ok(event) = decode_agent_event(Seq(place as u64 + 1), row) {
            day.apply(&event);
        }
    }
    let stored = written(|out| encode_agent(&day, out));
    assert!(decode_agent(&stored).is_ok_and(|read| read == day), "the state changed in a round trip");
    let mut presence = DevicePresence::opened(Time(0), &day);
    let wake = day.next_wake(&presence, Time(0)).unwrap_or(Time(u64::MAX / 2));
    let _ = day.effects(wake);
    assert!(
        day.decide(&mut presence, &AgentInput::Clock, &Center::default(), wake).is_ok(),
        "a clock input must not be rejected"
    );
}

fn journal_rows(bytes: &[u8]) {
    same(bytes, EpochStart::read, EpochStart::bytes);
    same(bytes, Cluster::read, |cluster| cluster.bytes().to_vec());
    if let Ok(row) = Stored::read(Bytes::copy_from_slice(bytes)) {
        let known = WriterState { watermark: row.watermark, is_listed: row.is_listed };
        let again = Stored::new(known, row.rows_left, &row.body);
        assert_eq!(Stored::read(again.value.clone()), Ok(again), "the row changed in a round trip");
    }
    // These decoders are only checked for panics.
    let _ = (Checkpoint::read(bytes).is_ok(), RecordHead::read(bytes).is_ok(), read_part(bytes).is_ok());
    let _ = lists::read_mark(bytes).is_ok();
}

fn journal_keys(bytes: &[u8]) {
    same(bytes, keys::parse_journal, keys::journal);
    let _ = (
        keys::parse_event(bytes).is_ok(),
        keys::parse_place(bytes).is_ok(),
        keys::parse_active(bytes).is_ok(),
    );
    let _ = (keys::parse_wakeup(bytes).is_ok(), parse_index_key(bytes).is_ok());
    let _ = fences::parse(&bytes[..bytes.len().min(5)], bytes);
}
