//! Reads and changes the block of a conversation's customer.

use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::types::{MessageId, Seq, SessionId, Time};
use holdfast_decision_log::Decision;
use holdfast_domain::contact::Change;
use holdfast_domain::session::event::{Actor, ChannelOrigin, EventKind};
use holdfast_domain::session::input::{Act, ActRequest};
use holdfast_domain::session::{Head, Rejection};
use holdfast_shard_api::{Principal, RequestError};
use holdfast_store::addresses::Block;

use super::contacts::errors::unavailable;
use super::conversation::own_summary;
use super::{Caller, Permission};

impl Caller {
    /// The first checks of a conversation's blocks and CRM links, which bots may use too.
    pub fn require_contact_features(&self) -> Result<(), Problem> {
        self.rights().require(Permission::ReadConversation)
    }

    /// The block that applies to a conversation's customer.
    pub async fn block_of(&self, session: SessionId) -> Result<Option<Block>, Problem> {
        self.require_contact_features()?;
        let summary = self.with_addresses(self.session_permit(session).await?.summary).await?;
        current_block(self, &summary.head).await
    }

    /// Blocks the customer for `duration_ms` milliseconds and closes the chat, or without it lifts the block.
    /// Returns the block that then applies.
    pub async fn set_block(
        &self,
        session: SessionId,
        duration_ms: Option<u64>,
    ) -> Result<Option<Block>, Problem> {
        self.require_contact_features()?;
        let event =
            self.audit_event(if duration_ms.is_some() { "customer_block" } else { "customer_unblock" });
        let until = duration_ms.map(|duration_ms| self.state.runtime.now().plus(duration_ms));
        self.state.audit_change(event.object(session), change_block(self, session, until)).await
    }
}

async fn change_block(
    caller: &Caller,
    session: SessionId,
    until: Option<Time>,
) -> Result<Option<Block>, Problem> {
    let head = caller.with_addresses(own_summary(&caller.state, caller, session).await?.0).await?.head;
    if !caller.rights().covers_record(Permission::Block, &head) {
        let detail = "Only the conversation's agents and supervisors may block or unblock its customer.";
        return Err(Problem { detail: detail.into(), ..Code::NotAllowed.into() });
    }
    if let Some(origin) = channel_origin(caller, &head).await? {
        let block = until.map(|until| Block { until, blocked_by: caller.audit_name() });
        let addresses = [vec![origin.address], origin.aliases].concat();
        caller.router.set_block(&origin.name, &addresses, block).await?;
    } else {
        let change = Change::Block { conversation: caller.router.contacts().session_facts(&head), until };
        caller.change_contact(request_id(caller), change).await.map_err(|problem| match problem.code {
            Code::NoContact => Code::NoIdentifier.into(),
            _ => problem,
        })?;
    }
    let block = current_block(caller, &head).await?;
    if until.is_some() {
        close(caller, session).await?;
        caller.dismiss_blocked(session).await?;
    }
    Ok(block)
}

async fn current_block(caller: &Caller, head: &Head) -> Result<Option<Block>, Problem> {
    let now = caller.state.runtime.now();
    if let Some(origin) = channel_origin(caller, head).await? {
        let flags = caller.router.address_flags(&origin.name, &origin.address).await?;
        return Ok(flags.block.filter(|block| block.until > now));
    }
    let reader = caller.router.contacts();
    let Some(link) = reader.link(head.id).await.map_err(unavailable)? else { return Ok(None) };
    let contact = reader.contact(link.contact).await.map_err(unavailable)?;
    let block =
        contact.as_ref().and_then(|contact| contact.active_block(&reader.session_facts(head), &link, now));
    Ok(block.map(|block| Block { until: block.until, blocked_by: block.placed_by.clone() }))
}

const fn system() -> Principal {
    Principal::from_actor(Actor::System)
}

/// The channel and address of a conversation, which only its first event holds; `None` for a web chat.
async fn channel_origin(caller: &Caller, head: &Head) -> Result<Option<ChannelOrigin>, Problem> {
    if head.channel.is_none() {
        return Ok(None);
    }
    let page = caller.state.router.page(system(), head.id, Seq(0), 1).await?;
    match page.events.first().map(|event| &event.kind) {
        Some(EventKind::Created(init)) => Ok(init.channel.as_deref().cloned()),
        _ => Err(Code::Unknown.into()),
    }
}

/// Closes the chat in the caller's name, or in the system's if the caller has left it.
async fn close(caller: &Caller, session: SessionId) -> Result<(), Problem> {
    let close_as = |principal: Principal| {
        let request =
            ActRequest { by: principal.by.clone(), id: request_id(caller), known_seq: None, act: Act::Close };
        caller.state.router.act(principal, session, request)
    };
    let mut result = close_as(caller.principal.clone()).await;
    if matches!(result, Err(RequestError::Rejected(Rejection::NotInSession | Rejection::NotAllowed))) {
        result = close_as(system()).await;
    }
    match result {
        Ok(_) | Err(RequestError::Rejected(Rejection::Closed | Rejection::Stopped)) => {}
        Err(error) => return Err(error.into()),
    }
    if let Some(log) = caller.state.decisions.get() {
        log.record(&Decision::ClosedByBlock { session }).await;
    }
    Ok(())
}

/// These requests set a state, so a client's retry needs no id of its own.
fn request_id(caller: &Caller) -> MessageId {
    MessageId(format!("block-{:032x}", caller.state.runtime.random()))
}
