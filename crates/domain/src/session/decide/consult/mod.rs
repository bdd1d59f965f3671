//! Consults, which the customer does not see, and conferences. Each has a reservation of its own.

mod endings;
mod invitations;

pub(in crate::session::decide) use endings::ConsultMove;
