//! A consumer of event webhooks, which verifies signatures and logs every accepted request.

use std::collections::HashSet;

use axum::response::Response;
use serde_json::{Value, json};

use crate::http::{Failure, Request, respond, with_header};
use crate::server::injected_failure;
use crate::world::World;
use crate::{Simulator, Target, crypto};

impl Simulator {
    /// The table `[webhook.consumer]`, to which `events` and further keys must be appended.
    pub fn consumer_toml(&self) -> String {
        let secret = crypto::standard_secret();
        format!("[webhook.consumer]\nurl = \"{}/consumer\"\nsecret = \"{secret}\"\n", self.url())
    }

    /// The `webhook-id` and body of each request that the consumer accepted, including duplicates.
    pub fn consumer_requests(&self) -> Vec<(String, Value)> {
        self.world().consumer_requests.clone()
    }

    /// The bodies that remain after the consumer has dropped known ids, in order of arrival.
    pub fn deduplicated_events(&self) -> Vec<Value> {
        let mut known = HashSet::new();
        let requests = self.consumer_requests().into_iter();
        requests.filter_map(|(id, body)| known.insert(id).then_some(body)).collect()
    }
}

/// The response, and whether the event was accepted.
pub(crate) fn handle(world: &mut World, request: &Request) -> (Response, bool) {
    if !crypto::has_standard_signature(request) {
        world.note_rejection("consumer", "invalid signature");
        return (generic_error(&Failure::Unauthorized), false);
    }
    if let Some(failure) = injected_failure(world, Target::Consumer) {
        return (generic_error(&failure), false);
    }
    world.consumer_requests.push((request.header("webhook-id").to_owned(), request.params.clone()));
    (respond(200, json!({})), true)
}

/// The response of a system that has no error codes of its own.
pub(crate) fn generic_error(failure: &Failure) -> Response {
    let response = respond(generic_status(failure), json!({"error": failure.detail()}));
    if *failure == Failure::Throttled { with_header(response, "retry-after", "1") } else { response }
}

pub(crate) fn generic_status(failure: &Failure) -> u16 {
    match failure {
        Failure::Invalid(_) | Failure::WindowClosed | Failure::QuotaExceeded => 400,
        Failure::Unauthorized => 401,
        Failure::NotFound => 404,
        Failure::Unreachable | Failure::OptedOut => 410,
        Failure::Throttled => 429,
        Failure::Unavailable => 503,
    }
}
