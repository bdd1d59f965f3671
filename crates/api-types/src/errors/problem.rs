//! An error for a client, and the mapping from internal errors to it. It contains nothing that the client may
//! not know.

use std::borrow::Cow;

use holdfast_config::center::FileRejection;
use holdfast_domain::agent::AgentRejection;
use holdfast_domain::session::rejection::Rejection;
use holdfast_shard_api::RequestError;
use serde::{Serialize, Serializer};
use utoipa::ToSchema;

use super::{Code, field_messages};
use crate::Malformed;

/// An error code with the details of one occurrence.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Problem {
    pub code: Code,
    /// The message for end users.
    pub detail: Cow<'static, str>,
    pub field: Option<Cow<'static, str>>,
    /// The limit, in the field's unit.
    pub limit: Option<u64>,
    pub retry_ms: Option<u32>,
    /// Line and column of a malformed body.
    pub position: Option<(u32, u32)>,
}

impl From<Code> for Problem {
    fn from(code: Code) -> Self {
        Self {
            code,
            detail: Cow::Borrowed(code.spec().detail),
            field: None,
            limit: None,
            retry_ms: (code.spec().status == 503).then_some(1_000),
            position: None,
        }
    }
}

impl Problem {
    /// An error in one field.
    #[must_use]
    pub fn field(code: Code, field: &'static str, detail: impl Into<Cow<'static, str>>) -> Self {
        Self { field: Some(field.into()), detail: detail.into(), ..code.into() }
    }

    /// A field with an invalid value.
    #[must_use]
    pub fn malformed(field: &'static str, detail: &'static str) -> Self {
        Self::field(Code::Malformed, field, detail)
    }

    /// A field over its limit.
    #[must_use]
    pub fn too_large(field: &'static str, limit: u64) -> Self {
        let detail = field_messages::too_large(field, limit);
        Self { limit: Some(limit), ..Self::field(Code::TooLarge, field, detail) }
    }

    /// A connection has as many of something as it may. `plural_noun` is a plural.
    #[must_use]
    pub fn too_many(plural_noun: &str, limit: usize) -> Self {
        let detail = format!("A connection can have at most {limit} {plural_noun}. Close some first.");
        Self { detail: detail.into(), limit: Some(limit as u64), ..Code::TooMany.into() }
    }

    /// A temporary error.
    #[must_use]
    pub fn retry_after(code: Code, retry_ms: u64) -> Self {
        Self { retry_ms: Some(u32::try_from(retry_ms).unwrap_or(u32::MAX)), ..code.into() }
    }
}

/// An error in the format of RFC 9457. Match on `code` and `field`; the texts can change between releases.
#[derive(Serialize, ToSchema)]
#[schema(as = Problem)]
pub struct ProblemJson<'a> {
    /// `/problems/` followed by the code.
    r#type: String,
    title: &'a str,
    status: u16,
    code: Code,
    /// A message that can be shown to the end user.
    detail: &'a str,
    /// What the client should do, for developers.
    advice: &'a str,
    /// The invalid field, parameter or header.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    field: Option<&'a str>,
    /// The limit that was exceeded.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    limit: Option<u64>,
    /// Milliseconds to wait before a retry.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    retry_ms: Option<u32>,
    /// With `column`: the position of the error in a malformed body.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    line: Option<u32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    column: Option<u32>,
}

impl<'a> From<&'a Problem> for ProblemJson<'a> {
    fn from(problem: &'a Problem) -> Self {
        let spec = problem.code.spec();
        let (line, column) = problem.position.unzip();
        Self {
            r#type: format!("/problems/{}", spec.code),
            title: spec.title,
            status: spec.status,
            code: problem.code,
            detail: &problem.detail,
            advice: spec.advice,
            field: problem.field.as_deref(),
            limit: problem.limit,
            retry_ms: problem.retry_ms,
            line,
            column,
        }
    }
}

impl Serialize for Problem {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        ProblemJson::from(self).serialize(serializer)
    }
}

impl From<Malformed> for Problem {
    fn from(error: Malformed) -> Self {
        Self::malformed(error.field, error.detail)
    }
}

impl From<RequestError> for Problem {
    fn from(error: RequestError) -> Self {
        match error {
            RequestError::Rejected(rejection) => rejection.into(),
            RequestError::AgentRejected(rejection) => rejection.into(),
            RequestError::Unknown => Code::Unknown.into(),
            RequestError::Busy { retry_ms } => Self::retry_after(Code::Busy, retry_ms),
            RequestError::ReaderBehind => Self::retry_after(Code::Busy, 100),
            RequestError::StoreFull => Self::retry_after(Code::StoreFull, 5_000),
            RequestError::Quarantined => Code::Quarantined.into(),
            RequestError::Closing => Code::Closing.into(),
        }
    }
}

impl From<AgentRejection> for Problem {
    fn from(rejection: AgentRejection) -> Self {
        let code = match rejection {
            AgentRejection::Malformed { field, requirement } => {
                return Self::field(Code::Malformed, field, field_messages::malformed(field, requirement));
            }
            AgentRejection::LevelTooLow { .. } => return Code::LevelTooLow.into(),
            AgentRejection::TooManyDevices { .. } | AgentRejection::TooMuchWork { .. } => Code::TooMany,
            AgentRejection::AtCapacity => return Code::AtCapacity.into(),
            AgentRejection::Over => return Code::OfferEnded.into(),
            AgentRejection::NotOpen | AgentRejection::Ended | AgentRejection::NotSignedIn => {
                Code::NotSignedIn
            }
            AgentRejection::NotReady | AgentRejection::BadDeadline | AgentRejection::Conflict => {
                Code::AgentState
            }
        };
        if code == Code::NotSignedIn {
            return code.into();
        }
        Self { detail: format!("That is not possible now: {rejection}.").into(), ..code.into() }
    }
}

impl From<FileRejection> for Problem {
    fn from(rejection: FileRejection) -> Self {
        let (code, limit) = match rejection {
            FileRejection::Disabled => (Code::FilesDisabled, None),
            FileRejection::TypeNotAllowed => (Code::FileType, None),
            FileRejection::NoAgent => (Code::NoAgentYet, None),
            FileRejection::TooMany { limit } => (Code::TooManyFiles, Some(limit)),
            FileRejection::TooLarge { limit } => (Code::FileTooLarge, Some(limit)),
            FileRejection::TotalTooLarge { limit } => (Code::FilesFull, Some(limit)),
        };
        Self { limit, detail: field_messages::file_rejected(rejection), ..code.into() }
    }
}

impl From<Rejection> for Problem {
    fn from(rejection: Rejection) -> Self {
        let code = match rejection {
            Rejection::TooLarge { field, limit } => return Self::too_large(field, limit),
            Rejection::Malformed { field, requirement } => {
                return Self::field(Code::Malformed, field, field_messages::malformed(field, requirement));
            }
            Rejection::File(why) => return why.into(),
            Rejection::NoFile => Code::NoFile,
            Rejection::TooFast { retry_ms } => return Self::retry_after(Code::TooFast, retry_ms),
            Rejection::NoSession => Code::NoSession,
            Rejection::AlreadyCreated => Code::CreationKeyReused,
            Rejection::NotInSession => Code::NotInSession,
            Rejection::NotAllowed => Code::NotAllowed,
            Rejection::Closed => Code::SessionClosed,
            Rejection::Stopped => Code::SessionStopped,
            Rejection::IdReused => Code::MessageIdReused,
            Rejection::WrongNamespace => Code::WrongNamespace,
            Rejection::NoParty => Code::NoParty,
            Rejection::NoOffer => Code::OfferEnded,
            Rejection::NotAssigned => Code::NotAssigned,
            Rejection::UnknownTarget => Code::NoTarget,
            Rejection::NoDisposition => Code::NoDisposition,
            Rejection::StaleOwner { .. } => Code::Behind,
            Rejection::LevelTooLow { .. } => Code::LevelTooLow,
            Rejection::AlreadyAssigned => Code::AlreadyAssigned,
            Rejection::AlreadyInvited => Code::AlreadyInvited,
            Rejection::NoConsult => Code::NoConsult,
            Rejection::NeedsCapacity(_) | Rejection::Redirect(_) => Code::Unknown,
            Rejection::NotAsync => Code::NotAsync,
            Rejection::UnreadMessages => Code::UnreadMessages,
            Rejection::AlreadyAnswered => Code::AlreadyAnswered,
            Rejection::AlreadyClosed => Code::AlreadyClosed,
            Rejection::SessionOpen => Code::SessionOpen,
            Rejection::ReopenExpired => Code::ReopenExpired,
            Rejection::NoTag => Code::NoTag,
            Rejection::ReplyWindowClosed => Code::ReplyWindowClosed,
            Rejection::OptedOut => Code::OptedOut,
            Rejection::NoChannel => Code::NoChannel,
            Rejection::NoTemplate => Code::NoTemplate,
            Rejection::NoMessage => Code::NoMessage,
            Rejection::NotFailed => Code::NotFailed,
            Rejection::RetractExpired => Code::RetractExpired,
            Rejection::AlreadySent => Code::AlreadySent,
            Rejection::NoIdentifier => Code::NoIdentifier,
            Rejection::Erased => Code::SessionErased,
            Rejection::LostInRestore => Code::Rewound,
            Rejection::InvitationUsed => Code::InvitationUsed,
            Rejection::NoAction => Code::NoAction,
            Rejection::InvalidArguments { problem } => {
                return Self::field(Code::InvalidArguments, "arguments", problem);
            }
            Rejection::ActionOpen => Code::ActionOpen,
            Rejection::UploadRunning => Code::UploadRunning,
            Rejection::ActionUnresolved => Code::ActionUnresolved,
            Rejection::NoProposal => Code::NoProposal,
        };
        code.into()
    }
}
