//! An error for a client, and the mapping from internal errors to it. It contains nothing that the client may
//! not know.

use std::borrow::Cow;

use serde::ser::{Serialize, SerializeMap, Serializer};

use super::{Code, field_messages};
use crate::agent::AgentRefusal;
use crate::center::FileRefusal;
use crate::json::Malformed;
use crate::session::refusal::Refusal;
use crate::shard::api::RequestError;

/// An error code with the details of one occurrence.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Problem {
    /// The kind of error.
    pub code: Code,
    /// The message for end users.
    pub detail: Cow<'static, str>,
    /// The field's name in the request.
    pub field: Option<Cow<'static, str>>,
    /// The limit, in the field's unit.
    pub limit: Option<u64>,
    /// Milliseconds to wait before a retry.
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

    /// A temporary error.
    #[must_use]
    pub fn retry_after(code: Code, retry_ms: u64) -> Self {
        Self { retry_ms: Some(u32::try_from(retry_ms).unwrap_or(u32::MAX)), ..code.into() }
    }

    /// Writes its fields into a map that is being serialized.
    pub fn fields<M: SerializeMap>(&self, map: &mut M) -> Result<(), M::Error> {
        let row = self.code.spec();
        map.serialize_entry("type", &format_args!("/problems/{}", row.code))?;
        map.serialize_entry("title", row.title)?;
        map.serialize_entry("status", &row.status)?;
        map.serialize_entry("code", row.code)?;
        map.serialize_entry("detail", &self.detail)?;
        map.serialize_entry("advice", row.advice)?;
        if let Some(field) = &self.field {
            map.serialize_entry("field", field)?;
        }
        if let Some(limit) = self.limit {
            map.serialize_entry("limit", &limit)?;
        }
        if let Some(wait) = self.retry_ms {
            map.serialize_entry("retry_ms", &wait)?;
        }
        if let Some((line, column)) = self.position {
            map.serialize_entry("line", &line)?;
            map.serialize_entry("column", &column)?;
        }
        Ok(())
    }
}

impl Serialize for Problem {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut map = serializer.serialize_map(None)?;
        self.fields(&mut map)?;
        map.end()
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
            RequestError::Refused(refusal) => refusal.into(),
            RequestError::AgentRefused(refusal) => refusal.into(),
            RequestError::Unknown => Code::Unknown.into(),
            RequestError::Busy { retry_ms } => Self::retry_after(Code::Busy, retry_ms),
            RequestError::Behind => Self::retry_after(Code::Busy, 100),
            RequestError::Full => Self::retry_after(Code::StoreFull, 5_000),
            RequestError::Quarantined => Code::Quarantined.into(),
            RequestError::Closing => Code::Closing.into(),
        }
    }
}

impl From<AgentRefusal> for Problem {
    fn from(refusal: AgentRefusal) -> Self {
        let code = match refusal {
            AgentRefusal::Malformed { field, wants } => {
                return Self::field(Code::Malformed, field, field_messages::malformed(field, wants));
            }
            AgentRefusal::TooManyDevices { .. } => Code::TooMany,
            AgentRefusal::NotOpen | AgentRefusal::Ended | AgentRefusal::NotSignedIn => Code::NotSignedIn,
            AgentRefusal::NotReady
            | AgentRefusal::AtCapacity
            | AgentRefusal::BadDeadline
            | AgentRefusal::Over
            | AgentRefusal::Conflict => Code::AgentState,
        };
        if code == Code::NotSignedIn {
            return code.into();
        }
        Self { detail: format!("That is not possible now: {refusal}.").into(), ..code.into() }
    }
}

impl From<FileRefusal> for Problem {
    fn from(refusal: FileRefusal) -> Self {
        let (code, limit) = match refusal {
            FileRefusal::Off => (Code::FilesDisabled, None),
            FileRefusal::Type => (Code::FileType, None),
            FileRefusal::NoAgent => (Code::NoAgentYet, None),
            FileRefusal::TooMany { limit } => (Code::TooManyFiles, Some(limit)),
            FileRefusal::TooLarge { limit } => (Code::FileTooLarge, Some(limit)),
            FileRefusal::Together { limit } => (Code::FilesFull, Some(limit)),
        };
        Self { limit, detail: field_messages::file(refusal), ..code.into() }
    }
}

impl From<Refusal> for Problem {
    fn from(refusal: Refusal) -> Self {
        let code = match refusal {
            Refusal::TooLarge { field, limit } => return Self::too_large(field, limit),
            Refusal::Malformed { field, wants } => {
                return Self::field(Code::Malformed, field, field_messages::malformed(field, wants));
            }
            Refusal::File(why) => return why.into(),
            Refusal::NoFile => Code::NoFile,
            Refusal::TooFast { retry_ms } => return Self::retry_after(Code::TooFast, retry_ms),
            Refusal::NoSession => Code::NoSession,
            Refusal::AlreadyCreated => Code::CreationKeyReused,
            Refusal::NotInSession => Code::NotInSession,
            Refusal::NotAllowed => Code::NotAllowed,
            Refusal::Closed => Code::SessionClosed,
            Refusal::Stopped => Code::SessionStopped,
            Refusal::IdReused => Code::MessageIdReused,
            Refusal::WrongNamespace => Code::WrongNamespace,
            Refusal::NoParty => Code::NoParty,
            Refusal::NoOffer => Code::OfferEnded,
            Refusal::NotAssigned => Code::NotAssigned,
            Refusal::NoTarget => Code::NoTarget,
            Refusal::NoDisposition => Code::NoDisposition,
            Refusal::Stale { .. } => Code::Behind,
            Refusal::Rewound => Code::Rewound,
            Refusal::InvitationUsed => Code::InvitationUsed,
        };
        code.into()
    }
}
