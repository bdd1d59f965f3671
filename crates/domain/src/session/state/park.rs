//! The state of a conversation from the time it is parked until it is assigned to an agent again.

use holdfast_base::codec::{Redacted, Row};
use holdfast_base::types::{AgentId, Seq, Time, WorkbinEntry, WorkbinId};
use holdfast_config::center::Center;

use crate::session::event::{OnDue, Parked};
use crate::session::{Inbox, Phase, Session};

#[derive(Clone, Debug, Default, PartialEq, Eq, Row)]
pub(crate) struct ParkState {
    #[store(1)]
    pub(crate) current: Option<Box<Parking>>,
    /// The last event in which a customer wrote, or that staff must likewise see before a close.
    #[store(2, default)]
    pub(crate) last_customer_seq: Seq,
    /// The customer has written, but only choices and an email address.
    #[store(110)]
    pub(crate) lacks_message: bool,
    /// A delivery to the customer failed during the latest parking.
    #[store(111)]
    pub(crate) has_delivery_failure: bool,
    #[store(112, level = 7)]
    pub(crate) before_snooze: Option<Box<BeforeSnooze>>,
    /// Whether a rule caused the latest snooze, or an undo restored it, so that it is no take by a person.
    #[store(113, level = 7)]
    pub(crate) is_snoozed_by_rule: bool,
}

/// What the current snooze of an inbox conversation has replaced, and its undo restores.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub(crate) struct BeforeSnooze {
    #[store(1)]
    pub(crate) inbox: Inbox,
    #[store(2)]
    pub(crate) earlier_snooze: Option<Parked>,
}

/// A conversation that is parked, or that has woken and has no agent yet.
#[derive(Clone, Redacted, PartialEq, Eq, Row)]
pub struct Parking {
    #[store(1)]
    #[show]
    pub stage: ParkStage,
    #[store(2)]
    pub workbin: Option<WorkbinId>,
    /// The due time or, once the conversation has woken, the time at which it woke.
    #[store(3)]
    pub due_at: Time,
    #[store(4, default)]
    #[show]
    pub on_due: OnDue,
    /// The event that parked or woke it.
    #[store(5)]
    pub seq: Seq,
    /// The customer's nickname when it was parked.
    #[store(6)]
    pub customer_nick: String,
    #[store(7)]
    pub is_woken_by_customer: bool,
    /// The end of the alert. Until then, the workbin's agent may resume the conversation before it is routed.
    #[store(8)]
    pub alert_until: Option<Time>,
}

/// How far a parked conversation is on its way back to an agent.
#[rustfmt::skip]
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub enum ParkStage {
    #[store(0)] Parked,
    /// The flow has not continued yet. A conversation stays in this stage only during an alert.
    #[store(1)] Woken,
    /// The flow has continued at `wake_step`.
    #[store(2)] InFlow,
    #[store(3)] Queued,
    /// It is open in the inbox, and in no workbin.
    #[store(4)] Open,
}

impl Parking {
    /// Whether the flow and the idle timers are paused.
    #[must_use]
    pub const fn is_paused(&self) -> bool {
        matches!(self.stage, ParkStage::Parked | ParkStage::Woken | ParkStage::Open)
    }

    /// The row that lists the conversation in its workbin.
    #[must_use]
    pub fn workbin_entry(&self) -> Option<WorkbinEntry> {
        let workbin = self.workbin.clone().filter(|_| self.is_paused())?;
        Some(WorkbinEntry { workbin, due: self.due_at, seq: self.seq, is_unread: self.is_woken_by_customer })
    }

    /// The agent whose personal workbin it was parked in.
    #[must_use]
    pub const fn workbin_agent(&self) -> Option<&AgentId> {
        match &self.workbin {
            Some(WorkbinId::Agent(agent)) => Some(agent),
            Some(WorkbinId::Group(_)) | None => None,
        }
    }

    /// Whether an agent of the conversation's unit may read and resume it.
    pub(crate) fn is_open_to(&self, agent: &AgentId) -> bool {
        matches!(self.workbin, Some(WorkbinId::Group(_))) || self.workbin_agent() == Some(agent)
    }
}

impl Session {
    /// Whether it is parked and has not woken.
    #[must_use]
    pub fn is_parked(&self) -> bool {
        self.park.current.as_ref().is_some_and(|parking| parking.stage == ParkStage::Parked)
    }

    /// Whether the conversation is parked in a workbin that its unit no longer has, such as a removed agent's
    /// workbin. All agents of the unit may then open the conversation, as in a group workbin.
    #[must_use]
    pub fn is_orphaned(&self, center: &Center) -> bool {
        let workbin = self.paused_parking().and_then(|parking| parking.workbin.as_ref());
        workbin.is_some_and(|workbin| !center.has_workbin(workbin, self.unit()))
    }

    /// The parking state, if the conversation is online and [`Parking::is_paused`] is true.
    #[must_use]
    pub fn paused_parking(&self) -> Option<&Parking> {
        self.park.current.as_deref().filter(|parking| parking.is_paused() && self.phase == Phase::Online)
    }
}
