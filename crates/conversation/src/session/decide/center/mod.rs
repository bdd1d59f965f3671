//! Decides the acts and timers of the contact-center features, one module each.

pub(super) mod consult;
pub(super) mod contact;
pub(super) mod deadlines;
mod erasure;
mod follow_up;
pub(super) mod park;
pub(super) mod pull;
pub(super) mod tags;
pub(super) mod wake;
