//! All that can be said no with, at random and as samples; the texts of refusals are kept once and up to a bound.

use std::sync::LazyLock;

use proptest::prelude::*;
use proptest::sample::select;

use super::kinds;
use crate::agent::AgentRefusal;
use crate::center::FileRefusal;
use crate::session::Refusal;
use crate::shard::api::RequestError;
use crate::shard::wire::PeerError;
use crate::shard::wire::parts::interned::{KEPT_BYTES, KEPT_TEXTS, Kept, keep};
use crate::store::journal::Epoch;
use crate::types::Seq;

/// Kept before any test damages them: each damaged one is a text of its own, and their number is bounded.
static TEXTS: LazyLock<Vec<&'static str>> = LazyLock::new(|| {
    ["text", "nick", "data key", "wants 1 or more characters and no control characters", ""]
        .map(|text| keep(text, "lost"))
        .to_vec()
});

pub(super) fn known() -> &'static [&'static str] {
    &TEXTS
}

kinds!(refusal_kind, REFUSALS, Refusal, {
    Refusal::NoSession => "no-session",
    Refusal::AlreadyCreated => "already-created",
    Refusal::NotInSession => "not-in-session",
    Refusal::NotAllowed => "not-allowed",
    Refusal::Closed => "closed",
    Refusal::Stopped => "stopped",
    Refusal::IdReused => "id-reused",
    Refusal::TooLarge { .. } => "too-large",
    Refusal::Malformed { .. } => "malformed",
    Refusal::WrongNamespace => "wrong-namespace",
    Refusal::NoParty => "no-party",
    Refusal::NoOffer => "no-offer",
    Refusal::NotAssigned => "not-assigned",
    Refusal::NoTarget => "no-target",
    Refusal::NoDisposition => "no-disposition",
    Refusal::TooFast { .. } => "too-fast",
    Refusal::Stale { .. } => "stale",
    Refusal::Rewound => "rewound",
    Refusal::InvitationUsed => "invitation-used",
    Refusal::File(FileRefusal::Off) => "file-off",
    Refusal::File(FileRefusal::TooMany { .. }) => "file-too-many",
    Refusal::File(FileRefusal::TooLarge { .. }) => "file-too-large",
    Refusal::File(FileRefusal::Together { .. }) => "file-together",
    Refusal::File(FileRefusal::Type) => "file-type",
    Refusal::File(FileRefusal::NoAgent) => "file-no-agent",
    Refusal::NoFile => "no-file",
});

kinds!(agent_refusal_kind, AGENT_REFUSALS, AgentRefusal, {
    AgentRefusal::NotOpen => "not-open",
    AgentRefusal::Ended => "ended",
    AgentRefusal::NotSignedIn => "not-signed-in",
    AgentRefusal::NotReady => "not-ready",
    AgentRefusal::AtCapacity => "at-capacity",
    AgentRefusal::BadDeadline => "bad-deadline",
    AgentRefusal::Over => "over",
    AgentRefusal::Conflict => "conflict",
    AgentRefusal::TooManyDevices { .. } => "too-many-devices",
    AgentRefusal::Malformed { .. } => "malformed",
});

kinds!(why_kind, WHYS, PeerError, {
    PeerError::Refused(RequestError::Refused(_)) => "refused",
    PeerError::Refused(RequestError::AgentRefused(_)) => "agent-refused",
    PeerError::Refused(RequestError::Unknown) => "unknown",
    PeerError::Refused(RequestError::Busy { .. }) => "busy",
    PeerError::Refused(RequestError::Full) => "full",
    PeerError::Refused(RequestError::Behind) => "behind",
    PeerError::Refused(RequestError::Quarantined) => "quarantined",
    PeerError::Refused(RequestError::Closing) => "closing",
    PeerError::NotOwner { .. } => "not-owner",
    PeerError::Stale { .. } => "stale",
});

/// One of each.
pub(super) fn refusals() -> Vec<Refusal> {
    let (field, wants) = (known()[0], known()[3]);
    vec![
        Refusal::NoSession,
        Refusal::AlreadyCreated,
        Refusal::NotInSession,
        Refusal::NotAllowed,
        Refusal::Closed,
        Refusal::Stopped,
        Refusal::IdReused,
        Refusal::TooLarge { field, limit: 32_768 },
        Refusal::Malformed { field, wants },
        Refusal::WrongNamespace,
        Refusal::NoParty,
        Refusal::NoOffer,
        Refusal::NotAssigned,
        Refusal::NoTarget,
        Refusal::NoDisposition,
        Refusal::TooFast { retry_ms: 250 },
        Refusal::Stale { known: Seq(12) },
        Refusal::Rewound,
        Refusal::InvitationUsed,
        Refusal::File(FileRefusal::Off),
        Refusal::File(FileRefusal::TooMany { limit: 5 }),
        Refusal::File(FileRefusal::TooLarge { limit: 1 << 20 }),
        Refusal::File(FileRefusal::Together { limit: 1 << 21 }),
        Refusal::File(FileRefusal::Type),
        Refusal::File(FileRefusal::NoAgent),
        Refusal::NoFile,
    ]
}

/// One of each.
pub(super) fn agent_refusals() -> Vec<AgentRefusal> {
    let (field, wants) = (known()[1], known()[3]);
    vec![
        AgentRefusal::NotOpen,
        AgentRefusal::Ended,
        AgentRefusal::NotSignedIn,
        AgentRefusal::NotReady,
        AgentRefusal::AtCapacity,
        AgentRefusal::BadDeadline,
        AgentRefusal::Over,
        AgentRefusal::Conflict,
        AgentRefusal::TooManyDevices { limit: 8 },
        AgentRefusal::Malformed { field, wants },
    ]
}

/// One of each, with each refusal.
pub(super) fn whys() -> Vec<PeerError> {
    let refused = refusals().into_iter().map(RequestError::Refused);
    let agent_refused = agent_refusals().into_iter().map(RequestError::AgentRefused);
    let others = [
        RequestError::Unknown,
        RequestError::Busy { retry_ms: 1_000 },
        RequestError::Full,
        RequestError::Behind,
        RequestError::Quarantined,
        RequestError::Closing,
    ];
    let between = [PeerError::NotOwner { epoch: Epoch::new(3, 7) }, PeerError::Stale { seq: Seq(41) }];
    refused.chain(agent_refused).chain(others).map(PeerError::Refused).chain(between).collect()
}

pub(super) fn agent_refusal() -> impl Strategy<Value = AgentRefusal> {
    let texts = (select(known()), select(known()));
    prop_oneof![
        4 => select(agent_refusals()),
        1 => any::<usize>().prop_map(|limit| AgentRefusal::TooManyDevices { limit }),
        1 => texts.prop_map(|(field, wants)| AgentRefusal::Malformed { field, wants }),
    ]
}

fn refusal() -> impl Strategy<Value = Refusal> {
    let texts = (select(known()), select(known()));
    let limit = (select(known()), any::<u64>());
    prop_oneof![
        4 => select(refusals()),
        1 => limit.prop_map(|(field, limit)| Refusal::TooLarge { field, limit }),
        1 => texts.prop_map(|(field, wants)| Refusal::Malformed { field, wants }),
        1 => any::<u64>().prop_map(|retry_ms| Refusal::TooFast { retry_ms }),
        1 => any::<u64>().prop_map(|known| Refusal::Stale { known: Seq(known) }),
    ]
}

pub(super) fn why() -> impl Strategy<Value = PeerError> {
    prop_oneof![
        3 => select(whys()),
        3 => refusal().prop_map(|refusal| PeerError::Refused(RequestError::Refused(refusal))),
        2 => agent_refusal().prop_map(|refusal| PeerError::Refused(RequestError::AgentRefused(refusal))),
        1 => any::<u64>().prop_map(|retry_ms| PeerError::Refused(RequestError::Busy { retry_ms })),
        1 => any::<u64>().prop_map(|epoch| PeerError::NotOwner { epoch: Epoch(epoch) }),
        1 => any::<u64>().prop_map(|seq| PeerError::Stale { seq: Seq(seq) }),
    ]
}

#[test]
fn what_only_nodes_say_is_said_to_clients_safely() {
    let error = RequestError::from(PeerError::NotOwner { epoch: Epoch(1) });
    assert_eq!(error, RequestError::Unknown, "it may be stored all the same");
    assert_eq!(
        RequestError::from(PeerError::Stale { seq: Seq(4) }),
        RequestError::Refused(Refusal::Stale { known: Seq(4) })
    );
    assert_eq!(RequestError::from(PeerError::Refused(RequestError::Full)), RequestError::Full);
}

#[test]
fn a_text_is_kept_once_and_their_number_is_bounded() {
    let kept = Kept::new();
    let first = kept.keep("nick").unwrap();
    assert!(std::ptr::eq(first, kept.keep("nick").unwrap()));
    assert_eq!(kept.keep(&"x".repeat(KEPT_BYTES + 1)), None);
    for at in 1..KEPT_TEXTS {
        assert!(kept.keep(&format!("field {at}")).is_some());
    }
    assert_eq!(kept.keep("one too many"), None);
    assert!(std::ptr::eq(first, kept.keep("nick").unwrap()), "what is kept is found past the bound");
}
