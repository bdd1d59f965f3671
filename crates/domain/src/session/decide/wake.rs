//! Wakes a parked conversation, alerts its agent, and sends it back to its flow or queue.

use holdfast_base::types::routing::AgentPreference;
use holdfast_base::types::{AgentId, Audience, Seq, Time};

use crate::session::decide::DecisionBuilder;
use crate::session::event::{Actor, CloseReason, EventKind, OnDue, UnparkReason, Unparked};
use crate::session::{Decision, DecisionContext, Draft, ParkStage, Parking, Session};

#[derive(Clone, Copy, Debug)]
pub(in crate::session::decide) enum WakeMove {
    /// Unpark the conversation, because staff have taken it again or a failed reply has made it due.
    Unpark(UnparkReason),
    /// The conversation has woken without an alert, and must be routed.
    Route,
}

impl Session {
    pub(in crate::session::decide) fn wake_move(&self) -> Option<WakeMove> {
        let parking = self.paused_parking().filter(|_| self.inbox().is_none())?;
        if parking.stage == ParkStage::Woken {
            parking.alert_until.is_none().then_some(WakeMove::Route)
        } else if self.routing.assignment.is_some() {
            Some(WakeMove::Unpark(UnparkReason::Pull))
        } else if self.routing.is_waiting || self.has_serving_party_except(None) {
            Some(WakeMove::Unpark(UnparkReason::Staff))
        } else {
            self.is_due_by_failure().then_some(WakeMove::Unpark(UnparkReason::Due))
        }
    }

    /// Whether a reply failed while the conversation was in a personal workbin. Marking the failure there is
    /// not enough, because colleagues cannot see that workbin and its agent may sign out at any time.
    fn is_due_by_failure(&self) -> bool {
        self.park.has_delivery_failure
            && self.has_failed_reply()
            && self.paused_parking().and_then(Parking::workbin_agent).is_some()
    }

    /// When the parked conversation is due, or when its alert ends. The chat's other deadlines are suspended
    /// until then.
    pub(in crate::session::decide) fn park_due_at(&self) -> Option<Time> {
        self.paused_parking()
            .filter(|it| it.stage != ParkStage::Open)
            .map(|parking| parking.alert_until.unwrap_or(parking.due_at))
    }

    /// Whether the conversation came back from parking without the customer writing. In that case the
    /// customer expects no message.
    pub(in crate::session::decide) fn was_woken_by_due_time(&self) -> bool {
        let is_silent =
            |parking: &Parking| !parking.is_woken_by_customer && self.park.last_customer_seq < parking.seq;
        self.park.current.as_deref().is_some_and(is_silent)
    }

    /// Whether a fast-path decision contains a customer message that wakes this parked conversation.
    pub(in crate::session::decide) fn is_woken_by(&self, decision: &Decision) -> bool {
        self.is_parked()
            && decision.drafts.iter().any(|draft| self.is_customer_request(&draft.by, &draft.kind))
    }

    /// Extends the decision on a customer's message with the wake and its consequences.
    pub(in crate::session::decide) fn with_wake(
        &self,
        decision: Decision,
        rules: &DecisionContext<'_>,
        now: Time,
    ) -> Decision {
        let mut builder = DecisionBuilder::new(self, rules, now);
        for Draft { by, audience, kind, .. } in decision.drafts {
            builder.push(by, audience, kind);
        }
        builder.wake_by_message();
        builder.finish()
    }

    pub(in crate::session::decide) fn predecessor_agent(&self) -> Option<holdfast_base::types::AgentId> {
        let linked = || {
            self.data
                .get(crate::session::email::PREVIOUS_AGENT_KEY)
                .cloned()
                .map(holdfast_base::types::AgentId)
        };
        self.init.as_ref()?.reopened.as_ref().map_or_else(linked, |reopened| reopened.last_agent.clone())
    }

    /// The agent whom a woken or reopened conversation waits for in its first queue.
    pub(in crate::session::decide) fn returning_preference(
        &self,
        rules: &DecisionContext<'_>,
    ) -> Option<AgentPreference> {
        let previous = self.predecessor_agent();
        let agent = match self.park.current.as_deref() {
            Some(parking) if parking.stage == ParkStage::Queued => None,
            Some(parking) => parking.workbin_agent().or_else(|| self.last_human_agent()),
            None if self.routing.queue_entry.is_some() || self.routing.is_transferred => None,
            None => previous.as_ref(),
        }?;
        let duration = rules.service.asynchronous.wake_prefer_for;
        let applies = duration > 0 && rules.center.agents.contains_key(agent);
        applies.then(|| AgentPreference { agent: agent.clone(), duration_ms: duration })
    }
}

impl DecisionBuilder<'_> {
    pub(in crate::session::decide) fn perform_wake(&mut self, next: WakeMove) {
        match next {
            WakeMove::Unpark(reason) => self.unpark(&Actor::System, reason),
            WakeMove::Route => self.route_woken(),
        }
    }

    /// Wakes the parked conversation because the customer wrote, and alerts the workbin's agent.
    pub(in crate::session::decide) fn wake_by_message(&mut self) {
        let alert_for = self.rules.service.asynchronous.alert_for;
        let agent = self
            .state
            .paused_parking()
            .and_then(Parking::workbin_agent)
            .filter(|_| self.state.inbox().is_none());
        let alerts = alert_for > 0 && agent.is_some_and(|agent| self.rules.center.agents.contains_key(agent));
        let alert_until = alerts.then(|| self.now.plus(alert_for));
        self.push_system(
            Audience::Staff,
            EventKind::Unparked(Unparked { reason: UnparkReason::CustomerMessage, alert_until }),
        );
    }

    /// Ends the parking without an alert, if the conversation is parked.
    pub(in crate::session::decide) fn unpark(&mut self, by: &Actor, reason: UnparkReason) {
        if self.state.is_parked() {
            self.push(
                by.clone(),
                Audience::Staff,
                EventKind::Unparked(Unparked { reason, alert_until: None }),
            );
        }
    }

    pub(in crate::session::decide) fn on_park_due(&mut self) {
        match self.state.paused_parking().map(|parking| (parking.stage == ParkStage::Woken, parking.on_due)) {
            None => {}
            Some((true, _)) => self.route_woken(),
            Some((false, OnDue::Route)) => self.unpark(&Actor::System, UnparkReason::Due),
            Some((false, OnDue::Close)) => self
                .push_system(Audience::All, EventKind::Closed { reason: CloseReason::Idle, verdict: None }),
        }
    }

    /// The alerted agent is signed out, so the conversation does not wait for them.
    pub(in crate::session::decide) fn on_alert_missed(&mut self, agent: &AgentId, alert: Seq) {
        let is_current = |parking: &Parking| {
            parking.stage == ParkStage::Woken
                && parking.seq == alert
                && parking.workbin_agent() == Some(agent)
        };
        if self.state.paused_parking().is_some_and(is_current) {
            self.route_woken();
        }
    }

    fn route_woken(&mut self) {
        let by_customer = self.state.paused_parking().is_some_and(|parking| parking.is_woken_by_customer);
        // After a failed reply, skip the flow's wake step. The flow would assume that the due time had come,
        // and remind a customer who never got the reply.
        let needs_agent = self.state.is_due_by_failure();
        if !needs_agent && self.enter_wake_step(if by_customer { "message" } else { "due" }) {
            return;
        }
        // If the conversation is about to be deferred for the first time, the deferral sends the closed
        // notice, so do not send it here.
        let will_defer = self.rules.features().leave_message && self.state.deferral().is_none();
        if by_customer && !self.state.flow_environment(self.rules).is_service_open && !will_defer {
            self.promise_reply();
        }
        let entry = self.state.routing.queue_entry.as_ref();
        let (queue, priority) =
            match entry.filter(|entry| self.rules.center.queues.contains_key(&entry.queue)) {
                Some(entry) => (entry.queue.clone(), entry.priority),
                None => (self.rules.service.queue.clone(), self.rules.service_queue.priority),
            };
        self.enqueue_keeping_wait(queue, priority);
    }
}
