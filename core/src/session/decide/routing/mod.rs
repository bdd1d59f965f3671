//! Which agent works on the session: reservations, offers, transfers, wrap-up and follow-up work.

mod assignment;
mod follow_up;
mod reservations;
