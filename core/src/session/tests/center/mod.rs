//! The contact-center features, one module each.

mod consult;
mod contact;
mod deadlines;
mod park;
mod pull;
mod tags;
