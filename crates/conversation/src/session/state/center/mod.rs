//! The state of the contact-center features, one module each.

pub(crate) mod consult;
pub(crate) mod contact;
pub(crate) mod corrections;
pub(crate) mod deadlines;
pub(crate) mod deferral;
pub(crate) mod inbox;
pub(crate) mod park;
pub(crate) mod pull;
pub(crate) mod tags;
