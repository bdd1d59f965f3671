//! Decides the read receipt of a customer who is no longer in the conversation, so that their other devices
//! learn of it.

use holdfast_base::types::{Audience, Role, Seq, Time};

use crate::session::decide::DecisionBuilder;
use crate::session::event::{Actor, EventKind, Notice};
use crate::session::input::{Act, ActRequest};
use crate::session::{Decision, DecisionContext, Session};

/// Late receipts of one customer. Further ones are acknowledged, but not stored.
const LATE_RECEIPTS_MAX: u32 = 8;

impl Session {
    /// `None` for any other request, and for a receipt that names no event.
    pub(super) fn decide_late_read(
        &self,
        request: &ActRequest,
        rules: &DecisionContext<'_>,
        now: Time,
    ) -> Option<Decision> {
        let (Actor::Party(party), Act::Notice { notice: Notice::Read(seq), audience: Audience::All }) =
            (&request.by, &request.act)
        else {
            return None;
        };
        let is_event = (Seq(1)..=self.seq).contains(seq);
        let customer = self
            .past_parties
            .iter()
            .find(|gone| is_event && gone.id == *party && gone.role == Role::Customer)?;
        if *seq <= customer.late_read_seq || customer.late_receipts >= LATE_RECEIPTS_MAX {
            return Some(Decision::default());
        }
        let mut builder = DecisionBuilder::new(self, rules, now);
        builder.push(request.by.clone(), Audience::All, EventKind::Notice(Notice::Read(*seq)));
        Some(builder.finish())
    }
}
