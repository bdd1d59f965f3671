//! The part of the router that needs a [`Principal`]. A customer's comes from their token, and that of staff
//! from the policy.

use std::sync::Arc;

use holdfast_base::types::{Seq, SessionId};
use holdfast_config::center::Center;
use holdfast_domain::session::event::{Actor, CapacityDemand};
use holdfast_domain::session::input::ActRequest;
use holdfast_mail::credentials;
use holdfast_shard_api::access::Access;
use holdfast_shard_api::request::{FirstMessage, Request};
use holdfast_shard_api::{
    BoxFuture, EventPage, Mailbox, Principal, Receipt, RequestError, SessionRouter, Summary, capacity,
};

use super::{ApiState, Customer};

pub(super) type Reply<T> = BoxFuture<Result<T, RequestError>>;

/// Declares methods that call the same method of `self.0`.
macro_rules! forward {
    ($(fn $name:ident($($argument:ident: $kind:ty),*) $(-> $result:ty)?;)+) => {$(
        pub fn $name(&self, $($argument: $kind),*) $(-> $result)? {
            self.0.$name($($argument),*)
        }
    )+};
}
pub(super) use forward;

/// See [`SessionRouter`] for the methods.
#[derive(Clone, Copy)]
pub struct Sessions<'a>(&'a Arc<dyn SessionRouter>);

impl ApiState {
    /// The active configuration.
    #[must_use]
    pub fn center(&self) -> Arc<Center> {
        self.router.center()
    }

    pub(crate) const fn sessions(&self) -> Sessions<'_> {
        Sessions(&self.router)
    }
}

impl<'a> Sessions<'a> {
    forward! {
        fn center_changed(known: u64) -> BoxFuture<()>;
        fn access() -> Option<&'a Access>;
        fn attach(principal: Principal, session: SessionId, from: Seq, to: Mailbox) -> Reply<Seq>;
        fn detach(session: SessionId, to: &Mailbox);
        fn stream_ended(session: SessionId, to: &Mailbox);
        fn page(principal: Principal, session: SessionId, from: Seq, limit: usize) -> Reply<EventPage>;
        fn summary(principal: Principal, session: SessionId) -> Reply<Summary>;
    }

    /// See [`SessionRouter::act`].
    pub fn act(&self, principal: Principal, session: SessionId, request: ActRequest) -> Reply<Receipt> {
        self.0.act(principal, session, without_credentials(request))
    }

    /// See [`SessionRouter::submit`].
    pub fn submit(
        &self,
        principal: Principal,
        session: SessionId,
        request: ActRequest,
        reply: (Mailbox, u64),
    ) {
        self.0.submit(principal, session, without_credentials(request), reply);
    }

    /// See [`capacity::perform_act`].
    pub async fn perform(
        self,
        principal: Principal,
        session: SessionId,
        request: ActRequest,
    ) -> Result<Receipt, RequestError> {
        capacity::perform_act(&**self.0, principal, session, without_credentials(request)).await
    }

    /// See [`capacity::complete_act`].
    pub fn resolve_capacity(
        self,
        principal: Principal,
        session: SessionId,
        request: ActRequest,
        demand: CapacityDemand,
    ) -> Reply<Receipt> {
        let router = Arc::clone(self.0);
        Box::pin(async move { capacity::complete_act(&*router, principal, session, request, demand).await })
    }

    /// Starts an unverified conversation from a customer's closed one.
    pub async fn continue_closed(
        self,
        customer: &Customer,
        mut first_message: FirstMessage,
    ) -> Result<(SessionId, Receipt), RequestError> {
        credentials::remove(&mut first_message.text);
        self.0
            .send(Request::Continue { session: customer.session, party: customer.party, first_message })
            .await?
            .into_reopened()
    }

    /// Starts the next conversation of a customer's thread.
    pub async fn reopen(self, customer: &Customer) -> Result<(SessionId, Receipt), RequestError> {
        self.0
            .send(Request::Reopen { session: customer.session, party: customer.party })
            .await?
            .into_reopened()
    }
}

/// Staff must not read a link that a customer pastes. Staff and their programs send links on purpose.
fn without_credentials(mut request: ActRequest) -> ActRequest {
    match request.by {
        Actor::Party(_) | Actor::System => request.act.edit_texts(credentials::remove),
        Actor::Staff(_) | Actor::Integration(_) => {}
    }
    request
}
