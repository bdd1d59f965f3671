//! The contact-center features, one module each.

pub(super) mod collaboration;
mod consult;
mod contact;
mod deadlines;
mod erasure;
mod language;
mod park;
mod pull;
mod routing;
mod tags;
