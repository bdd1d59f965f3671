//! Generators and samples of rejections and errors.

use std::sync::LazyLock;

use holdfast_base::codec::interned::intern;
use holdfast_base::types::{AgentId, Seq, SessionId};
use holdfast_config::center::FileRefusal;
use holdfast_conversation::agent::AgentRefusal;
use holdfast_conversation::session::Refusal;
use holdfast_conversation::session::event::{Demand, Redirect, Reopened, SendHistory};
use holdfast_store::store::journal::Epoch;
use proptest::prelude::*;
use proptest::sample::select;

use super::kinds;
use crate::api::RequestError;
use crate::wire::PeerError;

/// Interned before the damage tests fill the interner up to its limit.
static TEXTS: LazyLock<Vec<&'static str>> = LazyLock::new(|| {
    ["text", "nick", "data key", "wants 1 or more characters and no control characters", ""]
        .map(|text| intern(text, "lost"))
        .to_vec()
});

pub(super) fn known() -> &'static [&'static str] {
    &TEXTS
}

/// The name of a rejection's variant as a suffix, such as `-file-too-many`.
pub(super) fn kebab_name(refusal: &impl std::fmt::Debug) -> String {
    let printed = format!("{refusal:?}");
    let letters = printed.chars().take_while(|c| *c != ' ').filter(char::is_ascii_alphabetic);
    letters.map(|c| if c.is_uppercase() { format!("-{}", c.to_lowercase()) } else { c.to_string() }).collect()
}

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
    let demand = Demand { agent: AgentId("ann".into()), queue: "support".into(), weight: 2, allowance: 1 };
    let field = known()[0];
    let wants = known()[3];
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
        Refusal::LevelTooLow { required: 3 },
        Refusal::AlreadyAssigned,
        Refusal::AlreadyInvited,
        Refusal::NoConsult,
        Refusal::NotAsync,
        Refusal::UnreadMessages,
        Refusal::AlreadyAnswered,
        Refusal::AlreadyClosed,
        Refusal::SessionOpen,
        Refusal::ReopenExpired,
        Refusal::NoTag,
        Refusal::NeedsCapacity(Box::new(demand)),
        Refusal::ReplyWindowClosed,
        Refusal::OptedOut,
        Refusal::NoChannel,
        Refusal::NoTemplate,
        Refusal::NoMessage,
        Refusal::NotFailed,
        Refusal::RetractExpired,
        Refusal::AlreadySent,
        Refusal::NoIdentifier,
        Refusal::Erased,
        Refusal::Redirect(Box::new(Redirect::Continue {
            reopened: Reopened::new(SessionId([1; 16]), SessionId([2; 16])),
            history: SendHistory { sent: 2, ..SendHistory::default() },
        })),
        Refusal::NoAction,
        Refusal::InvalidArguments { problem: "a".into() },
        Refusal::ActionOpen,
        Refusal::ActionUnresolved,
        Refusal::NoProposal,
        Refusal::UploadRunning,
    ]
}

/// One of each.
pub(super) fn agent_refusals() -> Vec<AgentRefusal> {
    let field = known()[1];
    let wants = known()[3];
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
        AgentRefusal::LevelTooLow { required: 3 },
        AgentRefusal::TooMuchWork { limit: 16 },
    ]
}

/// A sample of each error, including every rejection.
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
fn peer_errors_convert_to_safe_client_errors() {
    let error = RequestError::from(PeerError::NotOwner { epoch: Epoch(1) });
    assert_eq!(error, RequestError::Unknown, "the request may have been stored");
    assert_eq!(
        RequestError::from(PeerError::Stale { seq: Seq(4) }),
        RequestError::Refused(Refusal::Stale { known: Seq(4) })
    );
    assert_eq!(RequestError::from(PeerError::Refused(RequestError::Full)), RequestError::Full);
}
