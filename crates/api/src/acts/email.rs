//! A whole email: one multipart request, on any of the routes that write to a customer. A reply may also be a
//! chat message, and have the steps of a macro.

use std::sync::Arc;

use axum::Json;
use axum::extract::{FromRequest, Request};
use axum::response::{IntoResponse, Response};
use holdfast_api_types::acts::messaging::parse_email_address;
use holdfast_api_types::bodies::{Forward, StaffCreate};
use holdfast_api_types::content::{ContentJson, parse_rich};
use holdfast_api_types::errors::{Code, Problem};
use holdfast_api_types::responses::Written;
use holdfast_api_types::time;
use holdfast_base::limits::REQUEST_BYTES_MAX;
use holdfast_base::types::{AgentId, Seq, SessionId};
use holdfast_config::center::messaging::Channel;
use holdfast_domain::session::email::CC_ADDRESSES_MAX;
use holdfast_domain::session::event::{self, AfterSending, Envelope, TagChange};
use holdfast_domain::session::input::{Act, ActRequest};
use holdfast_text::normalize::multiline;
use serde::Deserialize;
use serde::de::DeserializeOwned;
use utoipa::ToSchema;

use crate::http::json_limits::JsonLimits;
use crate::http::{body, multipart};
use crate::policy::files::email::EmailFiles;
use crate::policy::files::with_upload_announced;
use crate::policy::{ApiState, Caller, IdempotencyHeader, Permission};
use crate::resource::Binary;

/// One message with its files. The first part is `email` on an email channel, and otherwise `message`.
#[derive(ToSchema)]
#[expect(dead_code, reason = "only a schema, because the files are streamed")]
pub(crate) struct EmailForm {
    #[schema(nullable = false)]
    email: Option<WholeEmail>,
    /// Only in a reply.
    #[schema(nullable = false)]
    message: Option<WholeEmail>,
    /// Up to 32 parts with a file name. They must come last.
    file: Option<Vec<Binary>>,
}

/// The text, recipients and options of an email.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct WholeEmail {
    /// Markdown, in which `![name](file:1)` displays the first file. It may be empty if there are files.
    text: Option<String>,
    /// Further recipients; up to ten together with `bcc`.
    cc: Option<Vec<String>>,
    /// Recipients who appear in no header.
    bcc: Option<Vec<String>>,
    /// Whether to quote the history; `true` by default.
    quote: Option<bool>,
    /// Whether to add the caller's signature, or else the mailbox's; `true` by default.
    signature: Option<bool>,
    complete: Option<EmailCompletion>,
    snooze: Option<EmailSnooze>,
    /// The name of a standard response, whose file follows the request's own.
    response: Option<String>,
    /// In a reply: the last seq that the caller has read.
    after: Option<u64>,
    /// In a reply: reject it if a colleague has replied since `after`.
    unless_answered: Option<bool>,
    /// In a reply: it assigns nobody, and also reaches a queued web chat, which keeps its position.
    bulk: Option<bool>,
    /// In a reply: tags to add.
    add_tags: Option<Vec<String>>,
    /// In a reply: tags to remove.
    remove_tags: Option<Vec<String>>,
    /// In a reply: the queue to which it then transfers the conversation.
    queue: Option<String>,
    /// In a reply: the agent to whom it then transfers the conversation.
    agent: Option<String>,
    /// In a `message`: structured content shown with the text.
    content: Option<ContentJson>,
    /// In a `message`: the seq of the message that it quotes.
    reply_to: Option<u64>,
    /// In a new conversation: the email channel.
    channel: Option<String>,
    /// In a new conversation: the customer's address.
    to: Option<String>,
    /// In a new conversation. By default the service's title.
    subject: Option<String>,
    /// In a new conversation: the customer's name.
    nick: Option<String>,
    forward: Option<Forward>,
}

/// Completes the conversation, unless the email is undone or the customer writes first.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct EmailCompletion {
    /// A disposition code of the service.
    disposition: Option<String>,
    /// A wrap-up note.
    note: Option<String>,
}

/// Snoozes the conversation, unless the email is undone.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct EmailSnooze {
    /// An RFC 3339 time up to 30 days ahead; the service's `park_for` from now by default.
    due: Option<String>,
}

pub(crate) enum JsonOrEmail<T> {
    Json(T),
    Email(Box<EmailRequest>),
}

/// An email whose files are still unread.
pub(crate) struct EmailRequest {
    state: Arc<ApiState>,
    fields: WholeEmail,
    files: EmailFiles,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum EmailRoute {
    Reply,
    Start,
    Reopen,
}

pub(crate) struct CheckedEmail {
    pub email: Box<event::WholeEmail>,
    pub files: EmailFiles,
}

impl<T: DeserializeOwned> FromRequest<Arc<ApiState>> for JsonOrEmail<T> {
    type Rejection = Problem;

    async fn from_request(request: Request, state: &Arc<ApiState>) -> Result<Self, Problem> {
        let Some(boundary) = multipart::boundary(request.headers()) else {
            return body::read_json(request, REQUEST_BYTES_MAX).await.map(Self::Json);
        };
        let (json, files) = Box::pin(EmailFiles::read(state.clone(), boundary, request.into_body())).await?;
        let fields = body::decode(json.as_bytes(), true, JsonLimits::DEFAULT)?;
        Ok(Self::Email(Box::new(EmailRequest { state: state.clone(), fields, files })))
    }
}

impl WholeEmail {
    fn check_route(&self, route: EmailRoute, is_chat: bool) -> Result<(), Problem> {
        let given = [
            ("message", EmailRoute::Reply, is_chat),
            ("add_tags", EmailRoute::Reply, self.add_tags.is_some()),
            ("remove_tags", EmailRoute::Reply, self.remove_tags.is_some()),
            ("queue", EmailRoute::Reply, self.queue.is_some()),
            ("agent", EmailRoute::Reply, self.agent.is_some()),
            ("bulk", EmailRoute::Reply, self.bulk.is_some()),
            ("after", EmailRoute::Reply, self.after.is_some()),
            ("unless_answered", EmailRoute::Reply, self.unless_answered.is_some()),
            ("channel", EmailRoute::Start, self.channel.is_some()),
            ("to", EmailRoute::Start, self.to.is_some()),
            ("subject", EmailRoute::Start, self.subject.is_some()),
            ("nick", EmailRoute::Start, self.nick.is_some()),
            ("forward", EmailRoute::Start, self.forward.is_some()),
        ];
        let misplaced = given.into_iter().find(|(_, own, is_given)| *is_given && *own != route);
        misplaced.map_or(Ok(()), |(field, ..)| {
            Err(Problem::malformed(field, "This route does not take this field."))
        })
    }

    fn check_medium(&self, is_chat: bool) -> Result<(), Problem> {
        let given = [
            ("cc", false, self.cc.is_some()),
            ("bcc", false, self.bcc.is_some()),
            ("quote", false, self.quote.is_some()),
            ("signature", false, self.signature.is_some()),
            ("content", true, self.content.is_some()),
            ("reply_to", true, self.reply_to.is_some()),
        ];
        let misplaced =
            given.into_iter().find(|(_, needs_chat, is_given)| *is_given && *needs_chat != is_chat);
        let detail =
            if is_chat { "Only `email` takes this field." } else { "Only `message` takes this field." };
        misplaced.map_or(Ok(()), |(field, ..)| Err(Problem::malformed(field, detail)))
    }

    /// Its steps, in a reply without envelope and files.
    fn take_steps(&mut self, is_chat: bool) -> Result<event::WholeEmail, Problem> {
        let [add, remove] = [self.add_tags.take(), self.remove_tags.take()].map(Option::unwrap_or_default);
        let tags =
            Some(TagChange { add, remove, ..TagChange::default() }).filter(|it| *it != TagChange::default());
        let (queue, agent) = (self.queue.take(), self.agent.take().map(AgentId));
        Ok(event::WholeEmail {
            is_chat,
            tags,
            queue,
            agent,
            after_sending: self.take_after_sending()?,
            ..event::WholeEmail::default()
        })
    }

    fn envelope(&self) -> Result<Envelope, Problem> {
        let [cc, bcc] = [&self.cc, &self.bcc].map(|list| list.as_deref().unwrap_or_default());
        if cc.len() + bcc.len() > CC_ADDRESSES_MAX {
            let field = if bcc.is_empty() { "cc" } else { "bcc" };
            return Err(Problem::malformed(field, "`cc` and `bcc` must have at most 10 addresses together."));
        }
        let has_quote = self.quote != Some(false);
        Ok(Envelope {
            cc: parse_address_list("cc", cc)?,
            bcc: parse_address_list("bcc", bcc)?,
            quotes_history: has_quote,
            ..Envelope::default()
        })
    }

    fn take_after_sending(&mut self) -> Result<Option<AfterSending>, Problem> {
        match (self.complete.take(), self.snooze.take()) {
            (None, None) => Ok(None),
            (Some(EmailCompletion { disposition, note }), None) => {
                Ok(Some(AfterSending::Complete { disposition, note }))
            }
            (None, Some(EmailSnooze { due })) => {
                let invalid = || Problem::malformed("due", "`due` must be an RFC 3339 time.");
                let due = due.map(|due| time::parse(&due).ok_or_else(invalid)).transpose()?;
                Ok(Some(AfterSending::Snooze { due }))
            }
            (Some(_), Some(_)) => {
                Err(Problem::malformed("snooze", "`snooze` cannot be combined with `complete`."))
            }
        }
    }
}

fn parse_address_list(field: &'static str, addresses: &[String]) -> Result<String, Problem> {
    Ok(addresses.iter().map(|it| parse_email_address(field, it)).collect::<Result<Vec<_>, _>>()?.join(", "))
}

impl EmailRequest {
    /// The normalized text; empty if it is blank.
    pub(crate) fn text(&self) -> String {
        let text = multiline(self.fields.text.as_deref().unwrap_or_default());
        if text.trim().is_empty() { String::new() } else { text.into_owned() }
    }

    /// The body that starts the same conversation. Its `cc` includes the Bcc, which decides the thread too.
    pub(crate) fn to_create_body(&self) -> StaffCreate {
        let WholeEmail { channel, to, subject, nick, forward, cc, bcc, .. } = &self.fields;
        StaffCreate {
            service: None,
            channel: channel.clone(),
            to: to.clone(),
            text: Some(self.text()),
            template: None,
            values: None,
            subject: subject.clone(),
            cc: Some(cc.iter().chain(bcc).flatten().cloned().collect()),
            forward: forward.clone(),
            nick: nick.clone(),
            contact: None,
            data: None,
            invite: None,
        }
    }

    /// Checks the fields, and adds the signature for this channel.
    pub(crate) async fn prepare(
        mut self,
        caller: &Caller,
        route: EmailRoute,
        channel: Option<&str>,
    ) -> Result<CheckedEmail, Problem> {
        let center = self.state.center();
        let is_chat = self.files.is_chat;
        self.fields.check_route(route, is_chat)?;
        self.fields.check_medium(is_chat)?;
        let mut email = self.fields.take_steps(is_chat)?;
        if let Some(agent) = &mut email.agent
            && let Some((known, _)) = center.agent(&agent.0)
        {
            agent.clone_from(known);
        }
        // A node of the previous release would ignore them.
        let has_steps = email.tags.is_some() || email.transfers().next().is_some();
        if center.level < 7 && (is_chat || has_steps) {
            return Err(Code::LevelTooLow.into());
        }
        email.is_bulk = self.fields.bulk == Some(true) && center.level >= 7;
        if !is_chat {
            let mailbox = channel.and_then(|name| center.configured_channel(name)).and_then(Channel::mailbox);
            let (channel, mailbox) = channel
                .zip(mailbox)
                .ok_or_else(|| Problem::malformed("email", "An email needs an email channel."))?;
            email.envelope = self.fields.envelope()?;
            if self.fields.signature != Some(false) {
                email.envelope.signature = caller.signature(channel, mailbox).await?;
            }
        }
        if let Some(response) = self.fields.response.as_deref() {
            self.files.copied_files.push(caller.response_file(response).await?);
        }
        self.files.inline_pictures = holdfast_domain::session::email::inline_file_numbers(&self.text());
        self.files.is_on_channel = channel.is_some();
        Ok(CheckedEmail { email: Box::new(email), files: self.files })
    }

    /// Sends it in an open conversation.
    pub(crate) async fn reply(
        mut self,
        caller: Caller,
        session: SessionId,
        key: IdempotencyHeader,
    ) -> Result<Response, Problem> {
        let (state, text) = (self.state.clone(), self.text());
        let (after, is_unguarded) = (self.fields.after.map(Seq), self.fields.unless_answered != Some(true));
        let (rich, reply_to) = (parse_rich(self.fields.content.take(), None)?, self.fields.reply_to.map(Seq));
        let principal = caller.acting_principal(Permission::Write)?;
        let id = key.message_id(&state, None)?;
        let summary = state.sessions().summary(principal.clone(), session).await?;
        let CheckedEmail { mut email, files } =
            self.prepare(&caller, EmailRoute::Reply, summary.head.channel.as_deref()).await?;
        let storing = files.store(&principal, session, &summary.head.service);
        let attached = if files.is_uploading() {
            with_upload_announced(&state, &principal, session, &id, storing).await
        } else {
            storing.await
        }?;
        email.files.clone_from(&attached.notices);
        let act = Act::Reply {
            text,
            rich,
            reply_to,
            cc: None,
            ignores_collision: is_unguarded,
            email: Some(email),
        };
        let request = ActRequest { by: principal.by.clone(), id: id.clone(), known_seq: after, act };
        let result = state.sessions().perform(principal, session, request).await;
        attached.keep_or_delete(&result).await;
        Ok(Json(Written::new(&id, None, &result?)).into_response())
    }
}
