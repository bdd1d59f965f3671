//! Acts that need an agent's capacity: a pull, a warm transfer, and a consult with a named agent.
//!
//! The session checks the request and replies with [`Rejection::NeedsCapacity`]. The node that handles the
//! request then asks the agent's journal, and sends the act again under the same id. Every step is
//! idempotent, so a client's retry may start over on any node.
//!
//! A reservation that the session does not use is left to the journal's overdue check. It cannot be released
//! here, because a retry of the same request may be about to use it.

use holdfast_base::types::SessionId;
use holdfast_domain::agent::event::Pull;
use holdfast_domain::session::Rejection;
use holdfast_domain::session::event::{CapacityDemand, PullReservation};
use holdfast_domain::session::input::{Act, ActRequest};

use crate::request::Request;
use crate::{Principal, Receipt, RequestError, SessionRouter};

/// Performs any act, with all three steps if it needs them.
///
/// # Errors
/// The rejection of the session or of the agent's journal, or an unknown outcome.
pub async fn perform_act(
    router: &dyn SessionRouter,
    principal: Principal,
    session: SessionId,
    request: ActRequest,
) -> Result<Receipt, RequestError> {
    if !request.act.may_need_capacity() {
        return router.act(principal, session, request).await;
    }
    match router.act(principal.clone(), session, request.clone()).await {
        Err(RequestError::Rejected(Rejection::NeedsCapacity(demand))) => {
            Box::pin(complete_act(router, principal, session, request, *demand)).await
        }
        result => result,
    }
}

/// The second and third step of a request for which the session has stated its demand.
///
/// # Errors
/// As for [`perform_act`].
pub async fn complete_act(
    router: &dyn SessionRouter,
    principal: Principal,
    session: SessionId,
    request: ActRequest,
    demand: CapacityDemand,
) -> Result<Receipt, RequestError> {
    let CapacityDemand { agent, queue, weight, overload_allowance: allowance } = demand;
    let reservation = if matches!(request.act, Act::Consult(_)) {
        // The session makes the reservation itself, once it has stored the request.
        router.send(Request::AgentSummary { agent }).await?.into_agent()?.check_capacity(session, weight)?;
        None
    } else {
        let pull =
            Pull { session, request_id: request.id.clone(), queue, weight, overload_allowance: allowance };
        let (id, deadline) = router.reserve_pull(agent, pull).await?;
        Some(PullReservation { id, deadline })
    };
    router
        .act(principal, session, ActRequest { act: request.act.with_capacity(reservation), ..request })
        .await
}
