//! Adds and removes delivery targets, and records their progress.

use crate::session::decide::{Caller, DecisionBuilder};
use crate::session::event::{DeliveryRecorded, DeliveryTarget, RemoveDeliveryTarget};
use crate::session::input::ActRequest;
use crate::session::{Decision, DecisionContext, Refusal, Session};
use crate::types::{Seq, Time};

impl Session {
    pub(super) fn record_delivery(
        &self,
        _request: &ActRequest,
        _record: &DeliveryRecorded,
        _rules: &DecisionContext<'_>,
        _now: Time,
    ) -> Result<Decision, Refusal> {
        Err(Refusal::NotAllowed)
    }
}

impl DecisionBuilder<'_> {
    pub(in crate::session::decide) fn add_delivery_target(
        &mut self,
        _caller: &Caller<'_>,
        _target: &DeliveryTarget,
    ) -> Result<(), Refusal> {
        Err(Refusal::NotAllowed)
    }

    pub(in crate::session::decide) fn remove_delivery_target(
        &mut self,
        _caller: &Caller<'_>,
        _removal: &RemoveDeliveryTarget,
    ) -> Result<(), Refusal> {
        Err(Refusal::NotAllowed)
    }

    pub(in crate::session::decide) fn resend(
        &mut self,
        _caller: &Caller<'_>,
        _seq: Seq,
    ) -> Result<(), Refusal> {
        Err(Refusal::NotAllowed)
    }
}
