//! Golden tests of the stored format of record heads (conversation summaries).

use std::collections::BTreeMap;

use holdfast_base::types::{AgentId, Seq, SessionId, Time};

use super::assert_golden;
use crate::session::{Head, RecordState};
use crate::stored::{decode_head, encode_head};

fn full_head() -> Head {
    Head {
        id: SessionId([7; 16]),
        seq: Seq(9),
        state: RecordState::Closed,
        service: "chat".into(),
        unit: "main".into(),
        config_version: 7,
        contact_attributes: BTreeMap::from([("email".into(), "ann@example.org".into())]),
        signed_subject: Some("sub-1".into()),
        agents: vec![AgentId("eve".into()), AgentId("sam".into())],
        started_at: Time(1_000),
        closed_at: Some(Time(2_000)),
        last_event_at: Time(2_500),
        disposition: Some("solved".into()),
        message_count: 6,
        queue: None,
        last_agent: None,
        contact_id: None,
        contact_verified: false,
        thread: None,
        parking: None,
        tags: Vec::new(),
        missed_deadlines: 0,
        inbox: None,
        waiting_since: None,
        has_unknown_action: false,
        unseen_mentions: Vec::new(),
        excerpt: None,
        language: None,
        undelivered: Vec::new(),
        channel: None,
        email_links: None,
        follow_up: None,
        erased: false,
    }
}

fn minimal_head() -> Head {
    Head {
        seq: Seq(1),
        state: RecordState::New,
        contact_attributes: BTreeMap::new(),
        signed_subject: None,
        agents: Vec::new(),
        closed_at: None,
        last_event_at: Time(1_000),
        disposition: None,
        message_count: 0,
        ..full_head()
    }
}

#[test]
fn heads_match_their_golden_lines() {
    let queued = Head { queue: Some("support".into()), ..minimal_head() };
    let heads = [("full", full_head()), ("small", minimal_head()), ("queued", queued)];
    assert_golden("record_head_v1.hex", &heads, encode_head, |row| decode_head(full_head().id, row));
}
