//! The request body that parks a conversation.

use holdfast_base::types::WorkbinId;
use holdfast_domain::session::event::{self, OnDue};
use holdfast_domain::session::input::Act;
use serde::Deserialize;
use utoipa::ToSchema;

use super::{ActBody, ParsedAct};
use crate::enums::OnDueJson;
use crate::errors::Problem;
use crate::time;

/// Park a conversation until the customer writes or it is due.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Park {
    /// The caller's idempotency ID for this request.
    pub id: Option<String>,
    /// The last seq that the caller has read. Parking fails if the customer has written since.
    pub after: Option<u64>,
    /// `agent:NAME` or the name of a group workbin; the agent's own by default.
    pub workbin: Option<String>,
    /// An RFC 3339 time up to 30 days ahead; the service's `park_for` from now by default.
    pub due: Option<String>,
    /// `route` by default.
    pub on_due: Option<OnDueJson>,
    /// A note for the agent who continues.
    pub note: Option<String>,
}

impl ActBody for Park {
    fn into_act(self) -> ParsedAct {
        let invalid =
            || Problem::malformed("due", "`due` must be an RFC 3339 time, such as 2030-01-31T08:00:00Z.");
        let due = self.due.map(|due| time::parse(&due).ok_or_else(invalid)).transpose();
        let workbin = self.workbin.as_deref().map(WorkbinId::parse);
        let on_due = self.on_due.map_or(OnDue::Route, Into::into);
        let note = self.note;
        let act = due.map(|due| Act::Park(event::Park { workbin, due_at: due, on_due, note }));
        ParsedAct { id: self.id, after: self.after, act }
    }
}
