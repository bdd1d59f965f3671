//! The state of a conversation in the team inbox.

use holdfast_domain::session::Inbox;
use holdfast_domain::session::event::InboxChanged;
use serde::Serialize;
use utoipa::ToSchema;

use crate::time::Moment;

/// The state of a conversation in the team inbox.
#[derive(Serialize, ToSchema)]
pub struct InboxState<'a> {
    state: InboxStage,
    #[schema(required)]
    assignee: Option<&'a str>,
    /// Whether the assignee has yet to see something.
    unread: bool,
    /// Whether it is open, and has no assignee or has waited for half of its reply target.
    unattended: bool,
    /// Since when it needs an action of staff.
    #[schema(required)]
    waiting_since: Option<Moment>,
    /// When that wait reaches the reply target.
    #[schema(required)]
    reply_due: Option<Moment>,
}

#[derive(Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
enum InboxStage {
    Open,
    Snoozed,
}

impl<'a> InboxState<'a> {
    /// The current state.
    pub fn current(inbox: &'a Inbox) -> Self {
        Self {
            state: if inbox.open_since.is_some() { InboxStage::Open } else { InboxStage::Snoozed },
            assignee: inbox.assignee.as_ref().map(|agent| agent.0.as_str()),
            unread: inbox.last_unread.is_some(),
            unattended: inbox.unattended_since.is_some(),
            waiting_since: inbox.wait.map(|wait| Moment(wait.since)),
            reply_due: inbox.wait.map(|wait| Moment(wait.due_at)),
        }
    }

    /// The state after an event.
    pub fn after_change(changed: &'a InboxChanged) -> Self {
        Self {
            state: if changed.is_open { InboxStage::Open } else { InboxStage::Snoozed },
            assignee: changed.assignee.as_ref().map(|agent| agent.0.as_str()),
            unread: changed.is_unread,
            unattended: changed.is_unattended,
            waiting_since: changed.wait.map(|wait| Moment(wait.since)),
            reply_due: changed.wait.map(|wait| Moment(wait.due_at)),
        }
    }
}
