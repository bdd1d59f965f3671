//! Which agent works on the session: reservations, offers, transfers, wrap-up and follow-up work.

mod assignment;
mod follow_up;
pub(in crate::session) mod request;
mod reservations;
