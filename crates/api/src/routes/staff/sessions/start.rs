//! Starts a conversation on a channel, as the next one in the thread of the customer's address.

use std::sync::Arc;

use axum::http::header::LOCATION;
use axum::response::{IntoResponse, Response};
use holdfast_api_types::acts::{messaging, required};
use holdfast_api_types::bodies::StaffCreate;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::types::{MessageId, SessionId};
use holdfast_config::center::Center;
use holdfast_config::center::messaging::{Channel, ChannelKind};
use holdfast_domain::contact::{ChannelAddress, IdentifierPolicy, InvalidIdentifier};
use holdfast_domain::session::Rejection;
use holdfast_domain::session::email::REPLY_CC_KEY;
use holdfast_domain::session::event::{ChannelOrigin, Correction, Reopened, SessionInit, StartOnChannel};
use holdfast_domain::session::input::{Act, ActRequest};
use holdfast_shard_api::messaging::inbound::{ChannelInbox, ThreadState};
use holdfast_shard_api::{Principal, Receipt, RequestError};
use holdfast_text::normalize::fold_name;
use holdfast_text::phone;

use super::compose::{self, ThreadChoice};
use super::invitation_response;
use crate::acts::email::{CheckedEmail, EmailRequest, EmailRoute};
use crate::policy::files::email::EmailFiles;
use crate::policy::{ApiState, Caller, ForwardContent, IdempotencyHeader, Permission};

pub(super) const fn is_for_channel(body: &StaffCreate) -> bool {
    let StaffCreate { channel, to, text, template, values, subject, cc, forward, .. } = body;
    channel.is_some()
        || to.is_some()
        || text.is_some()
        || template.is_some()
        || values.is_some()
        || subject.is_some()
        || cc.is_some()
        || forward.is_some()
}

pub(super) async fn create_on_channel(
    state: &Arc<ApiState>,

    caller: Caller,
    key: &IdempotencyHeader,
    mut body: StaffCreate,
    email: Option<EmailRequest>,
) -> Result<Response, Problem> {
    let principal = caller.acting_principal(Permission::Write)?;
    let center = state.center();
    let name = required("channel", body.channel.clone())?;
    let (channel, unit) = find_channel(&center, &principal, &name)?;
    let mut address = normalized_address(&center, channel, &required("to", body.to.clone())?)?;
    let outgoing = match email {
        Some(email) => Some(email.prepare(&caller, EmailRoute::Start, Some(&name)).await?),
        None => None,
    };
    let thread = compose::prepare_email(&caller, &center, &name, channel, &mut address, &mut body).await?;
    let start = parse_start(body, channel, unit, &principal)?;
    let mut request = StartRequest {
        state,
        principal,
        id: key.message_id(state, None)?,
        may_be_retry: key.0.is_some(),
        start,
        waiting_since: None,
        reopened_tags: None,
        files: None,
    };
    if let Some(mut outgoing) = outgoing {
        // The decision stores the Cc addresses without the Bcc.
        request.start.init.data.remove(REPLY_CC_KEY);
        outgoing.files.copied_files.extend(thread.forward.iter().flat_map(ForwardContent::files));
        request.set_email(outgoing);
    }
    let started = request.start_on_channel(caller.inbox(unit)?, &name, channel, &address, &thread).await?;
    if let (StartOutcome::New(session, _), Some(forward)) = (&started, &thread.forward)
        && request.files.is_none()
        && let Err(problem) = forward.copy_files(&request.principal, *session).await
    {
        return Ok(error_with_session(*session, problem));
    }
    Ok(started.response(state))
}

/// The channel and its unit. A channel of another unit does not exist for the caller.
fn find_channel<'a>(
    center: &'a Center,
    principal: &Principal,
    name: &str,
) -> Result<(&'a Channel, &'a str), Problem> {
    let found = center.configured_channel(name).and_then(|channel| {
        let unit = &center.services.get(&channel.service)?.unit;
        principal.units.contains(unit).then_some((channel, unit.as_str()))
    });
    found.ok_or_else(|| Problem { field: Some("channel".into()), ..Code::NoChannel.into() })
}

/// The address as the provider expects it. A phone number may be typed in any common form.
fn normalized_address(center: &Center, channel: &Channel, typed: &str) -> Result<String, Problem> {
    let kind = channel.kind();
    let typed = typed.trim();
    if ChannelAddress::new(kind, typed).is_none() {
        return Err(Problem::malformed("to", "`to` must be 1 to 320 bytes without control characters."));
    }
    if kind == ChannelKind::Email && ChannelAddress::email_service(&typed.to_ascii_lowercase()).is_some() {
        return Err(Problem::malformed("to", "`to` must not name a thread of another service."));
    }
    let is_phone = match kind {
        // A business-scoped user id starts with a country's letters and a dot.
        ChannelKind::Whatsapp => !typed.split_once('.').is_some_and(|(country, _)| {
            country.len() == 2 && country.bytes().all(|byte| byte.is_ascii_uppercase())
        }),
        ChannelKind::Open => typed.starts_with('+'),
        _ => kind.is_sms(),
    };
    if !is_phone {
        return Ok(typed.to_owned());
    }
    let region = IdentifierPolicy::new(center, Some(&channel.service)).phone_region();
    let invalid = || Problem::field(Code::Malformed, "to", format!("`to` {}.", InvalidIdentifier::Phone));
    phone::recipient(&fold_name(typed), region).ok_or_else(invalid)
}

/// The act, still without its place in the thread.
fn parse_start(
    body: StaffCreate,
    channel: &Channel,
    unit: &str,
    principal: &Principal,
) -> Result<StartOnChannel, Problem> {
    if body.service.is_some_and(|service| service != channel.service) {
        return Err(Problem::malformed("service", "`service` must be omitted, or be the channel's service."));
    }
    if body.invite == Some(true) {
        return Err(Problem::malformed("invite", "`invite` cannot be combined with `channel`."));
    }
    let rich = messaging::parse_template(body.template, body.values, body.text.is_some())?;
    if rich.is_none() && body.text.is_none() {
        return Err(Problem::malformed("text", "A conversation on a channel needs `text` or `template`."));
    }
    let init = Box::new(SessionInit {
        service: channel.service.clone(),
        unit: unit.to_owned(),
        config_version: 0,
        contact_attributes: body.contact.unwrap_or_default(),
        signed_subject: None,
        creator: principal.by.clone(),
        data: body.data.unwrap_or_default(),
        reopened: None,
        channel: None,
        has_excerpt: false,
    });
    let nick = body.nick.filter(|nick| !nick.trim().is_empty()).unwrap_or_else(|| "Customer".to_owned());
    let text = body.text.unwrap_or_default();
    let start = StartOnChannel {
        init,
        customer_nick: nick,
        text,
        rich,
        reservation: None,
        is_follow_up: false,
        email: None,
    };
    Act::StartOnChannel(Box::new(start.clone())).normalized().check_size()?;
    Ok(start)
}

async fn require_consent(
    inbox: &(dyn ChannelInbox + Sync),
    channel: &str,
    address: &str,
) -> Result<(), Problem> {
    let flags = inbox.address_flags(channel, address).await?;
    if flags.opted_out {
        return Err(Code::OptedOut.into());
    }
    let detail = "This customer is blocked, so their reply would be dropped. Lift the block first.";
    flags.block.map_or(Ok(()), |_| Err(Problem::field(Code::NotAllowed, "to", detail)))
}

pub(in crate::routes::staff) enum StartOutcome {
    New(SessionId, Receipt),
    AlreadyOpen(SessionId),
}

impl StartOutcome {
    pub(in crate::routes::staff) fn response(&self, state: &ApiState) -> Response {
        match self {
            Self::New(session, receipt) => invitation_response(state, *session, None, Some(receipt)),
            Self::AlreadyOpen(session) => {
                let detail = "This customer already has an open conversation on this channel.";
                error_with_session(*session, Problem::field(Code::SessionOpen, "to", detail))
            }
        }
    }
}

pub(in crate::routes::staff) fn error_with_session(session: SessionId, problem: Problem) -> Response {
    ([(LOCATION, format!("/v1/sessions/{session}"))], problem).into_response()
}

#[derive(Clone)]
pub(in crate::routes::staff) struct StartRequest<'a> {
    pub state: &'a ApiState,
    pub principal: Principal,
    pub id: MessageId,
    /// Whether the client chose the id.
    pub may_be_retry: bool,
    pub start: StartOnChannel,
    /// The wait of the follow-up that it replies to, which need not be the last conversation of the thread.
    pub waiting_since: Option<holdfast_base::types::Time>,
    /// Set if it reopens a conversation without a message: the tags of that one.
    pub reopened_tags: Option<Vec<String>>,
    /// Set for a whole email.
    pub files: Option<EmailFiles>,
}

impl StartRequest<'_> {
    /// Makes the first message a whole email.
    pub fn set_email(&mut self, CheckedEmail { email, files }: CheckedEmail) {
        (self.start.email, self.files) = (Some(email), Some(files));
    }

    /// Starts the next conversation in the thread of an address.
    pub async fn start_on_channel(
        &self,
        inbox: &(dyn ChannelInbox + Sync),
        name: &str,
        channel: &Channel,
        address: &str,
        thread: &ThreadChoice,
    ) -> Result<StartOutcome, Problem> {
        let mut next = match inbox.prepare_thread(name, address, thread.topic.as_deref()).await? {
            ThreadState::Open(session) => {
                return Ok(self
                    .earlier_outcome(session)
                    .await?
                    .unwrap_or(StartOutcome::AlreadyOpen(session)));
            }
            ThreadState::Next(next) => next,
        };
        let previous = next.init.reopened.as_ref().map(|reopened| reopened.predecessor);
        if let Some(previous) = previous.filter(|_| self.may_be_retry)
            && let Some(started) = self.earlier_outcome(previous).await?
        {
            return Ok(started);
        }
        if previous.is_none() && thread.topic.is_none() && !channel.kind().can_start() {
            return Err(Problem::malformed("to", "On this channel, the customer must write first."));
        }
        require_consent(inbox, name, address).await?;
        if let (Some(forward), Some(origin)) = (&thread.forward, next.init.channel.as_mut()) {
            origin.forwarded_from = Some(forward.source());
            forward.link(next.session).await?;
        }
        let started =
            self.create(next.session, next.init.reopened.clone(), next.init.channel.clone()).await?;
        if matches!(started, StartOutcome::New(..)) {
            // The row is only a shortcut: without it, the conversation is found from its predecessor.
            let _ = inbox.record_session(&next).await;
        }
        Ok(started)
    }

    /// The original result, if an earlier attempt of this request started that conversation.
    pub async fn earlier_outcome(&self, session: SessionId) -> Result<Option<StartOutcome>, Problem> {
        match self.submit(session, self.start.clone()).await {
            Ok(receipt) => Ok(Some(StartOutcome::New(session, receipt))),
            Err(RequestError::Rejected(rejection)) if rejection != Rejection::IdReused => Ok(None),
            Err(error) => Err(error.into()),
        }
    }

    /// Creates the conversation at this place of its thread.
    pub async fn create(
        &self,
        session: SessionId,
        reopened: Option<Box<Reopened>>,
        channel: Option<Box<ChannelOrigin>>,
    ) -> Result<StartOutcome, Problem> {
        let mut start = self.start.clone();
        (start.init.reopened, start.init.channel) = (reopened, channel);
        if let Some(reopened) = &mut start.init.reopened {
            reopened.waiting_since = reopened.waiting_since.into_iter().chain(self.waiting_since).min();
        }
        let mut attached = None;
        if let (Some(files), Some(email)) = (&self.files, &mut start.email) {
            let stored = Box::pin(files.store(&self.principal, session, &start.init.service)).await?;
            email.files.clone_from(&stored.notices);
            attached = Some(stored);
        }
        let result = self.submit(session, start).await;
        if let Some(attached) = attached {
            attached.keep_or_delete(&result).await;
        }
        match result {
            Err(RequestError::Rejected(Rejection::SessionOpen)) => Ok(StartOutcome::AlreadyOpen(session)),
            result => Ok(StartOutcome::New(session, result?)),
        }
    }

    async fn submit(&self, session: SessionId, start: StartOnChannel) -> Result<Receipt, RequestError> {
        let act = match self.reopened_tags.clone() {
            Some(tags) => Act::Correct(Correction::Reopen { start: Box::new(start), tags }),
            None => Act::StartOnChannel(Box::new(start)),
        };
        let request = ActRequest { by: self.principal.by.clone(), id: self.id.clone(), known_seq: None, act };
        self.state.sessions().perform(self.principal.clone(), session, request).await
    }
}
