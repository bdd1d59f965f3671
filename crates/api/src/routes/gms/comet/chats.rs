//! Conversations over CometD. A client publishes messages to perform the same operations as over REST, and
//! the server pushes the conversation's events to the client. Retries reuse the request's id, so an act is
//! never duplicated.

use std::net::IpAddr;
use std::sync::Arc;
use std::time::Duration;

use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::types::Seq;
use holdfast_domain::session::event::{Event, EventKind, LeaveReason};
use holdfast_domain::session::rejection::Rejection;
use holdfast_shard_api::RequestError;
use serde_json::{Value, json};

use super::clients::Client;
use crate::http::paging::{self, SMALL_PAGE_BYTES};
use crate::policy::follow::{Follower, SessionUpdate};
use crate::policy::{ApiState, IdempotencyHeader};
use crate::routes::RouteState;
use crate::routes::gms::answer::GmsResponse;
use crate::routes::gms::chat::Chat;
use crate::routes::gms::events::{self, Message, VisibleParties};
use crate::routes::gms::form::Form;
use crate::routes::gms::operations::{self, Operation};
use crate::routes::gms::position;

/// How long the server retries an operation with an unknown outcome, in nanoseconds. CometD clients do not
/// retry operations themselves.
const RETRY_FOR_NANOS: u64 = 8_000_000_000;
const RETRY_DELAY: Duration = Duration::from_millis(250);

/// A client and the Bayeux channel of its chat.
#[derive(Clone)]
pub struct ClientChannel {
    pub client: Arc<Client>,
    pub channel: String,
}

impl ClientChannel {
    fn send(&self, response: &GmsResponse) {
        self.client.enqueue(json!({"channel": self.channel, "data": response}).to_string());
    }
}

/// Handles a message that a client published to a service's channel.
pub async fn publish(
    state: &Arc<ApiState>,
    channel: &ClientChannel,
    service: &str,
    data: &Value,
    address: Option<IpAddr>,
) {
    let form = match Form::from_comet_data(data) {
        Ok(form) => form,
        Err(problem) if data["operation"] == "requestChat" => {
            return channel.send(&GmsResponse::default().rejected(&problem));
        }
        Err(problem) => return channel.send(&GmsResponse::default().rejected_in_chat(&problem)),
    };
    let operation = form.get("operation").unwrap_or_default().to_owned();
    let key = IdempotencyHeader(Some(state.random_id().0));
    if operation == "requestChat" {
        return match create_with_retry(state, service, &form, address, key).await {
            Ok((chat, response)) => {
                channel.send(&response);
                follow(state, channel, chat, response.next_position, false);
            }
            Err(problem) => channel.send(&GmsResponse::default().rejected(&problem)),
        };
    }
    let chat = match Chat::authenticate(state, form.get("secureKey")) {
        Ok(chat) => chat,
        Err(problem) => return channel.send(&GmsResponse::default().rejected(&problem)),
    };
    handle_chat_operation(state, channel, chat, &operation, form, key).await;
}

async fn handle_chat_operation(
    state: &Arc<ApiState>,
    channel: &ClientChannel,
    chat: Chat,
    operation: &str,
    mut form: Form,
    key: IdempotencyHeader,
) {
    let from = form.position().and_then(|position| u64::try_from(position).ok());
    if operation == "requestNotifications" {
        if form.userdata().next().is_some() {
            // Clients resend or update their userdata with this operation, and expect no response to the
            // update.
            let _ = operations::perform(state, &chat, Operation::UpdateData, &form, &key).await;
        }
        return follow(state, channel, chat, from.unwrap_or(1), true);
    }
    let Some(operation) = Operation::parse(operation) else {
        return channel.send(&chat.empty_response(from.unwrap_or(1)).rejected(&Code::NotFound.into()));
    };
    let reads = matches!(operation, Operation::Refresh | Operation::FileLimits | Operation::File);
    if !reads {
        if !channel.client.is_subscribed_to(chat.session) {
            let from = match from {
                Some(from) => from,
                None => chat.current_state(state).await.map_or(1, |response| response.next_position),
            };
            follow(state, channel, chat.clone(), from, false);
        }
        form.clear_position();
    }
    match perform_with_retry(state, &chat, operation, &form, &key).await {
        Ok(response) if reads => channel.send(&response),
        Ok(response) if operation == Operation::Disconnect => {
            // If the customer left a message for an agent to answer later, the conversation stays open after
            // the disconnect. No event will then tell the client that the chat has ended, so send the
            // response directly.
            if !chat.current_state(state).await.is_ok_and(|now| now.chat_ended) {
                channel.client.cancel_chat(chat.session);
                channel.send(&response);
            }
        }
        // The client receives the resulting event through its subscription.
        Ok(_) => {}
        Err(problem) => channel.send(&chat.empty_response(from.unwrap_or(1)).rejected(&problem)),
    }
}

async fn create_with_retry(
    state: &Arc<ApiState>,
    service: &str,
    form: &Form,
    address: Option<IpAddr>,
    key: IdempotencyHeader,
) -> Result<(Chat, GmsResponse), Problem> {
    let began = state.runtime.monotonic_nanos();
    loop {
        match operations::create_chat(state, service, form, address, key.clone()).await {
            Err(problem) if should_retry(state, &problem, began) => state.runtime.sleep(RETRY_DELAY).await,
            done => return done,
        }
    }
}

async fn perform_with_retry(
    state: &Arc<ApiState>,
    chat: &Chat,
    operation: Operation,
    form: &Form,
    key: &IdempotencyHeader,
) -> Result<GmsResponse, Problem> {
    let began = state.runtime.monotonic_nanos();
    loop {
        match operations::perform(state, chat, operation, form, key).await {
            Err(problem) if should_retry(state, &problem, began) => state.runtime.sleep(RETRY_DELAY).await,
            done => return done,
        }
    }
}

fn should_retry(state: &ApiState, problem: &Problem, began: u64) -> bool {
    let is_late = state.runtime.monotonic_nanos().saturating_sub(began) > RETRY_FOR_NANOS;
    problem.code.spec().status == 503 && !is_late && !state.streams.has_ended()
}

/// Pushes a conversation's events to the client, starting at position `from`. With `notify_if_empty`, the
/// first notification is sent even without events.
fn follow(state: &Arc<ApiState>, channel: &ClientChannel, chat: Chat, from: u64, notify_if_empty: bool) {
    let Some(stop) = channel.client.subscribe(chat.session) else {
        return channel.send(&chat.empty_response(from).rejected(&Code::TooMany.into()));
    };
    let state = Arc::clone(state);
    let channel = channel.clone();
    let runtime = Arc::clone(&state.runtime);
    runtime.spawn(Box::pin(async move {
        let session = chat.session;
        tokio::select! {
            biased;
            () = stop.cancelled() => return,
            () = channel.client.account.clone().scope(push_events(&state, &channel, &chat, from, notify_if_empty)) => {}
            () = channel.client.expired(&state) => RouteState::get_or_init(&state).comet_clients.remove(&channel.client),
            // This node is draining. The client must handshake again at another node.
            () = state.streams.requests.wait_for_turn(&*state.runtime, state.runtime.random()) => {
                RouteState::get_or_init(&state).comet_clients.remove(&channel.client);
            }
        }
        channel.client.end_chat(session, &stop);
    }));
}

/// Sends the stored events page by page, and then sends live events until the chat ends.
async fn push_events(
    state: &Arc<ApiState>,
    channel: &ClientChannel,
    chat: &Chat,
    mut from: u64,
    mut notify_if_empty: bool,
) {
    let mut rest = None;
    loop {
        let read = if let Some(page) = rest.take() {
            Ok(page)
        } else {
            // A long transcript is read only as fast as the client consumes it.
            channel.client.caught_up().await;
            chat.page(state, position::last_seen_seq(from)).await
        };
        let mut page = match read {
            Ok(page) => page,
            // The position is beyond the restored journal, so send the whole transcript again.
            Err(RequestError::Rejected(Rejection::LostInRestore)) if from > 1 => {
                from = 1;
                continue;
            }
            Err(error) => {
                let problem = Problem::from(error);
                if problem.code.spec().status != 503 {
                    return channel.send(&chat.empty_response(from).rejected(&problem));
                }
                state.runtime.sleep(RETRY_DELAY).await;
                continue;
            }
        };
        // Split the page, because a socket's buffer grows to fit the largest frame and never shrinks.
        rest = paging::split_off(&mut page, SMALL_PAGE_BYTES);
        let (messages, next) = events::page_messages(&page, chat.party, from, state.runtime.now());
        let chat_ended = !page.has_more && chat.is_over(&page);
        if notify_if_empty || chat_ended || !messages.is_empty() {
            channel.send(&GmsResponse { messages, chat_ended, ..chat.empty_response(next) });
            notify_if_empty = false;
        }
        from = next;
        if chat_ended {
            return;
        }
        if !page.has_more {
            drop(page.events);
            let subscription = Subscription { parties: VisibleParties(page.parties), from, has_ended: false };
            let follower = Follower::new(Arc::clone(state), chat.principal(), chat.session, page.next);
            return subscription.run(state, channel, chat, follower).await;
        }
    }
}

/// The state of a subscription that has sent all stored events and now forwards live events.
struct Subscription {
    parties: VisibleParties,
    from: u64,
    has_ended: bool,
}

impl Subscription {
    async fn run(
        mut self,
        state: &Arc<ApiState>,
        channel: &ClientChannel,
        chat: &Chat,
        mut follower: Follower,
    ) {
        while !self.has_ended {
            let messages = match follower.next().await {
                Ok(SessionUpdate::Events(events)) => self.event_messages(&events, chat, state),
                Ok(SessionUpdate::Typing { party, is_typing, .. }) => {
                    self.parties.set_typing(party, is_typing);
                    let last = position::last_seen_seq(self.from);
                    self.typing_messages(last, chat, state)
                }
                Ok(SessionUpdate::Ended { should_resume: resume }) => {
                    self.has_ended = !resume;
                    if resume {
                        return RouteState::get_or_init(state).comet_clients.remove(&channel.client);
                    }
                    Vec::new()
                }
                Err(error) => {
                    let problem = Problem::from(error);
                    if problem.code.spec().status != 503 {
                        return channel.send(&chat.empty_response(self.from).rejected(&problem));
                    }
                    state.runtime.sleep(RETRY_DELAY).await;
                    continue;
                }
            };
            if self.has_ended || !messages.is_empty() {
                channel.send(&GmsResponse {
                    messages,
                    chat_ended: self.has_ended,
                    ..chat.empty_response(self.from)
                });
            }
        }
    }

    fn event_messages(&mut self, events: &[Arc<Event>], chat: &Chat, state: &ApiState) -> Vec<Message> {
        let mut messages = Vec::new();
        for event in events {
            self.parties.apply(event);
            messages.extend(self.parties.to_message(event));
            self.has_ended |= ends_chat(event, chat);
        }
        if let Some(last) = events.last() {
            messages.extend(self.typing_messages(last.seq, chat, state));
        }
        messages
    }

    fn typing_messages(&mut self, last: Seq, chat: &Chat, state: &ApiState) -> Vec<Message> {
        let typing =
            position::typing_update(self.from, last, self.parties.typing_party(chat.party).is_some());
        self.from = typing.next_position;
        let shown =
            typing.entry.map(|shown| self.parties.typing_message(chat.party, shown, state.runtime.now()));
        shown.into_iter().collect()
    }
}

fn ends_chat(event: &Event, chat: &Chat) -> bool {
    match &event.kind {
        EventKind::Closed { .. } | EventKind::Stopped { .. } => true,
        EventKind::Left { party, reason, .. } => *party == chat.party && *reason != LeaveReason::ChatClosed,
        _ => false,
    }
}
