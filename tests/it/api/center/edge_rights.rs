//! What a node sends to an edge, which is assumed to be compromised.

use std::sync::Arc;

use holdfast_base::types::routing::{AgentPreference, Requirements};
use holdfast_base::types::{AgentId, Audience, Seq, SessionId, Time};
use holdfast_domain::session::Phase;
use holdfast_domain::session::event::{Actor, Event, EventKind};
use holdfast_shard::router::edge::PeerRights;
use holdfast_shard_api::request::Response;
use holdfast_shard_api::{Delivery, EventPage};

fn queued_event(requirements: Option<Box<Requirements>>) -> Arc<Event> {
    let kind = EventKind::Queued { queue: "support".into(), priority: 0, since: Time(1), requirements };
    let by = Actor::System;
    let audience = Audience::All;
    Arc::new(Event { seq: Seq(3), at: Time(1), by, audience, request_id: None, masked_count: 0, kind })
}

fn page(event: Arc<Event>) -> Response {
    let (events, parties) = (vec![event], Vec::new());
    Response::Page(EventPage { events, next: Seq(3), has_more: false, phase: Phase::Online, parties })
}

#[test]
fn an_edge_does_not_learn_the_previous_agent_from_a_queued_event() {
    let preference = Some(AgentPreference { agent: AgentId("ann".into()), duration_ms: 1_000 });
    let stored = queued_event(Some(Box::new(Requirements { preference, ..Requirements::default() })));
    for (rights, expected) in [(PeerRights::Edge, queued_event(None)), (PeerRights::Node, stored.clone())] {
        let Response::Page(read) = rights.filter_response(page(stored.clone())) else { panic!("not a page") };
        let live =
            rights.filter_delivery(Delivery::Event { session: SessionId([1; 16]), event: stored.clone() });
        let Delivery::Event { event, .. } = live else { panic!("not an event") };
        assert_eq!((&read.events[0], &event), (&expected, &expected), "{rights:?}");
    }
}
