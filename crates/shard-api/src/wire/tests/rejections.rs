//! Generators and samples of rejections and errors.

use std::sync::LazyLock;

use holdfast_base::codec::interned::intern;
use holdfast_base::types::{AgentId, Seq, SessionId};
use holdfast_config::center::FileRejection;
use holdfast_domain::agent::AgentRejection;
use holdfast_domain::session::Rejection;
use holdfast_domain::session::event::{CapacityDemand, Redirect, Reopened, SendHistory};
use holdfast_store::journal::Epoch;
use proptest::prelude::*;
use proptest::sample::select;

use super::kinds;
use crate::RequestError;
use crate::wire::PeerError;

/// Interned before the damage tests fill the interner up to its limit.
static INTERNED_TEXTS: LazyLock<Vec<&'static str>> = LazyLock::new(|| {
    ["text", "nick", "data key", "wants 1 or more characters and no control characters", ""]
        .map(|text| intern(text, "lost"))
        .to_vec()
});

pub(super) fn interned_texts() -> &'static [&'static str] {
    &INTERNED_TEXTS
}

/// The name of a rejection's variant as a suffix, such as `-file-too-many`.
pub(super) fn kebab_name(rejection: &impl std::fmt::Debug) -> String {
    let printed = format!("{rejection:?}");
    let letters = printed.chars().take_while(|c| *c != ' ').filter(char::is_ascii_alphabetic);
    letters.map(|c| if c.is_uppercase() { format!("-{}", c.to_lowercase()) } else { c.to_string() }).collect()
}

kinds!(why_kind, WHYS, PeerError, {
    PeerError::Rejected(RequestError::Rejected(_)) => "refused",
    PeerError::Rejected(RequestError::AgentRejected(_)) => "agent-refused",
    PeerError::Rejected(RequestError::Unknown) => "unknown",
    PeerError::Rejected(RequestError::Busy { .. }) => "busy",
    PeerError::Rejected(RequestError::StoreFull) => "full",
    PeerError::Rejected(RequestError::ReaderBehind) => "behind",
    PeerError::Rejected(RequestError::Quarantined) => "quarantined",
    PeerError::Rejected(RequestError::Closing) => "closing",
    PeerError::NotOwner { .. } => "not-owner",
    PeerError::Stale { .. } => "stale",
});

pub(super) fn rejections() -> Vec<Rejection> {
    let demand = CapacityDemand {
        agent: AgentId("ann".into()),
        queue: "support".into(),
        weight: 2,
        overload_allowance: 1,
    };
    let field = interned_texts()[0];
    let requirement = interned_texts()[3];
    vec![
        Rejection::NoSession,
        Rejection::AlreadyCreated,
        Rejection::NotInSession,
        Rejection::NotAllowed,
        Rejection::Closed,
        Rejection::Stopped,
        Rejection::IdReused,
        Rejection::TooLarge { field, limit: 32_768 },
        Rejection::Malformed { field, requirement },
        Rejection::WrongNamespace,
        Rejection::NoParty,
        Rejection::NoOffer,
        Rejection::NotAssigned,
        Rejection::UnknownTarget,
        Rejection::NoDisposition,
        Rejection::TooFast { retry_ms: 250 },
        Rejection::StaleOwner { known_seq: Seq(12) },
        Rejection::LostInRestore,
        Rejection::InvitationUsed,
        Rejection::File(FileRejection::Disabled),
        Rejection::File(FileRejection::TooMany { limit: 5 }),
        Rejection::File(FileRejection::TooLarge { limit: 1 << 20 }),
        Rejection::File(FileRejection::TotalTooLarge { limit: 1 << 21 }),
        Rejection::File(FileRejection::TypeNotAllowed),
        Rejection::File(FileRejection::NoAgent),
        Rejection::NoFile,
        Rejection::LevelTooLow { required: 3 },
        Rejection::AlreadyAssigned,
        Rejection::AlreadyInvited,
        Rejection::NoConsult,
        Rejection::NotAsync,
        Rejection::UnreadMessages,
        Rejection::AlreadyAnswered,
        Rejection::AlreadyClosed,
        Rejection::SessionOpen,
        Rejection::ReopenExpired,
        Rejection::NoTag,
        Rejection::NeedsCapacity(Box::new(demand)),
        Rejection::ReplyWindowClosed,
        Rejection::OptedOut,
        Rejection::NoChannel,
        Rejection::NoTemplate,
        Rejection::NoMessage,
        Rejection::NotFailed,
        Rejection::RetractExpired,
        Rejection::AlreadySent,
        Rejection::NoIdentifier,
        Rejection::Erased,
        Rejection::Redirect(Box::new(Redirect::UseSuccessor {
            reopened: Reopened::new(SessionId([1; 16]), SessionId([2; 16])),
            history: SendHistory { sent_since_inbound: 2, ..SendHistory::default() },
        })),
        Rejection::NoAction,
        Rejection::InvalidArguments { problem: "a".into() },
        Rejection::ActionOpen,
        Rejection::ActionUnresolved,
        Rejection::NoProposal,
        Rejection::UploadRunning,
    ]
}

pub(super) fn agent_rejections() -> Vec<AgentRejection> {
    let field = interned_texts()[1];
    let requirement = interned_texts()[3];
    vec![
        AgentRejection::NotOpen,
        AgentRejection::Ended,
        AgentRejection::NotSignedIn,
        AgentRejection::NotReady,
        AgentRejection::AtCapacity,
        AgentRejection::BadDeadline,
        AgentRejection::Over,
        AgentRejection::Conflict,
        AgentRejection::TooManyDevices { limit: 8 },
        AgentRejection::Malformed { field, requirement },
        AgentRejection::LevelTooLow { required: 3 },
        AgentRejection::TooMuchWork { limit: 16 },
    ]
}

pub(super) fn peer_errors() -> Vec<PeerError> {
    let rejected = rejections().into_iter().map(RequestError::Rejected);
    let agent_refused = agent_rejections().into_iter().map(RequestError::AgentRejected);
    let others = [
        RequestError::Unknown,
        RequestError::Busy { retry_ms: 1_000 },
        RequestError::StoreFull,
        RequestError::ReaderBehind,
        RequestError::Quarantined,
        RequestError::Closing,
    ];
    let between = [PeerError::NotOwner { epoch: Epoch::new(3, 7) }, PeerError::Stale { seq: Seq(41) }];
    rejected.chain(agent_refused).chain(others).map(PeerError::Rejected).chain(between).collect()
}

pub(super) fn agent_rejection() -> impl Strategy<Value = AgentRejection> {
    let texts = (select(interned_texts()), select(interned_texts()));
    prop_oneof![
        4 => select(agent_rejections()),
        1 => any::<usize>().prop_map(|limit| AgentRejection::TooManyDevices { limit }),
        1 => texts.prop_map(|(field, wants)| AgentRejection::Malformed { field, requirement: wants }),
    ]
}

fn rejection() -> impl Strategy<Value = Rejection> {
    let texts = (select(interned_texts()), select(interned_texts()));
    let limit = (select(interned_texts()), any::<u64>());
    prop_oneof![
        4 => select(rejections()),
        1 => limit.prop_map(|(field, limit)| Rejection::TooLarge { field, limit }),
        1 => texts.prop_map(|(field, wants)| Rejection::Malformed { field, requirement: wants }),
        1 => any::<u64>().prop_map(|retry_ms| Rejection::TooFast { retry_ms }),
        1 => any::<u64>().prop_map(|known| Rejection::StaleOwner { known_seq: Seq(known) }),
    ]
}

pub(super) fn peer_error() -> impl Strategy<Value = PeerError> {
    prop_oneof![
        3 => select(peer_errors()),
        3 => rejection().prop_map(|rejection| PeerError::Rejected(RequestError::Rejected(rejection))),
        2 => agent_rejection().prop_map(|reason| PeerError::Rejected(RequestError::AgentRejected(reason))),
        1 => any::<u64>().prop_map(|retry_ms| PeerError::Rejected(RequestError::Busy { retry_ms })),
        1 => any::<u64>().prop_map(|epoch| PeerError::NotOwner { epoch: Epoch(epoch) }),
        1 => any::<u64>().prop_map(|seq| PeerError::Stale { seq: Seq(seq) }),
    ]
}

#[test]
fn peer_errors_convert_to_safe_client_errors() {
    let error = RequestError::from(PeerError::NotOwner { epoch: Epoch(1) });
    assert_eq!(error, RequestError::Unknown, "the request may have been stored");
    assert_eq!(
        RequestError::from(PeerError::Stale { seq: Seq(4) }),
        RequestError::Rejected(Rejection::StaleOwner { known_seq: Seq(4) })
    );
    assert_eq!(RequestError::from(PeerError::Rejected(RequestError::StoreFull)), RequestError::StoreFull);
}
