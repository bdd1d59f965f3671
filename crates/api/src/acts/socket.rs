//! Acts as WebSocket operations: parsing them, and describing all frames in OpenAPI.

use std::collections::BTreeMap;

use holdfast_api_types::bodies;
use holdfast_api_types::errors::Problem;
use holdfast_api_types::frames::{
    CustomerServerFrame, Frame, Op, StaffOp, StaffServerFrame, StreamPayload, Text,
};
use holdfast_api_types::schema::{self, Schemas};
use holdfast_domain::session::input::Act;
use serde::Deserialize;
use serde_json::json;
use serde_json::value::RawValue;
use utoipa::PartialSchema as _;
use utoipa::openapi::extensions::Extensions;
use utoipa::openapi::{
    AllOfBuilder, Content, ObjectBuilder, OneOfBuilder, OpenApi, Ref, RefOr, Schema, Type,
};

use super::{ACTS, ActRoute, SOCKET_ACTS};
use crate::http::Surface;

/// The fields that every act's frame has, beside those of its body.
#[derive(Deserialize)]
struct Envelope<'a> {
    op: String,
    #[serde(borrow)]
    id: Option<Text<'a>>,
    session: Option<Text<'a>>,
    after: Option<u64>,
}

/// Parses a frame that [`Frame`] rejected as the REST body of one of `acts`, and returns its envelope with
/// the act. `None` means that the first error stands.
pub fn parse_frame<'a>(
    acts: &[ActRoute],
    surface: Surface,
    text: &'a str,
) -> Option<(Frame<'a>, Result<Act, Problem>)> {
    let Envelope { op, id, session, after } = serde_json::from_str(text).ok()?;
    let route = acts.iter().chain(SOCKET_ACTS).find(|act| act.op == op && act.is_on(surface))?;
    let mut fields: BTreeMap<String, &RawValue> = serde_json::from_str(text).ok()?;
    fields.retain(|name, _| !["op", "id", "session", "after"].contains(&name.as_str()));
    let act = match (route.parse)(&serde_json::to_vec(&fields).ok()?) {
        Ok(act) => act,
        Err(_) if serde_json::from_value::<Op>(op.into()).is_ok() => return None,
        // The position refers to the body without its envelope.
        Err(problem) => Err(Problem { position: None, ..problem }),
    };
    Some((Frame { op: Op::Body, id, session, after, ..Frame::default() }, act))
}

/// Adds the schemas of events, frames and SSE payloads to a finished document, and refers to the frames from
/// the WebSocket route.
pub fn describe_sockets(document: &mut OpenApi, surface: Surface) {
    let schemas = &mut document.components.get_or_insert_default().schemas;
    let (server, client) = match surface {
        Surface::Public => (schema::register::<CustomerServerFrame<'_>>(schemas), "CustomerClientFrame"),
        Surface::Staff => (schema::register::<StaffServerFrame<'_>>(schemas), "StaffClientFrame"),
    };
    schema::register::<StreamPayload<'_>>(schemas);
    let operations = client_frames(schemas, surface);
    schemas.insert(client.to_owned(), operations);
    for (union, suffix) in [("Event", "Event"), (&server, "Frame"), (client, "Op")] {
        schema::name_variants(schemas, union, suffix);
    }
    let responses = document.paths.paths.values_mut().filter_map(|item| item.get.as_mut());
    for response in responses.filter_map(|get| get.responses.responses.get_mut("101")) {
        let RefOr::T(response) = response else { continue };
        response.description = format!("A WebSocket. The server sends `{server}`, the client `{client}`.");
        let content = Content::new(Some(Ref::from_schema_name(&server)));
        response.content.insert("application/json".to_owned(), content.into());
        response.extensions =
            Some(Extensions::from_iter([("x-client-frame", json!(Ref::from_schema_name(client)))]));
    }
}

/// The union of all operations. One with a REST body has that body's fields.
fn client_frames(schemas: &mut Schemas, surface: Surface) -> RefOr<Schema> {
    let is_staff = surface == Surface::Staff;
    let frame = |op: &str, body: RefOr<Schema>, has_session: bool| {
        let string = || ObjectBuilder::new().schema_type(Type::String);
        let mut envelope =
            ObjectBuilder::new().property("op", string().enum_values(Some([op]))).required("op");
        if has_session {
            envelope = envelope.property("session", string()).required("session");
        }
        AllOfBuilder::new().item(body).item(envelope)
    };
    let ping = ObjectBuilder::new().description(Some("Request a `pong` frame."));
    let mut union = OneOfBuilder::new()
        .description(Some(
            "A frame from the client, identified by `op`. A write gets an `ack` or `refused` frame.",
        ))
        .item(frame("ping", ping.into(), false))
        .item(frame("typing", bodies::Typing::schema(), is_staff));
    for act in ACTS.iter().chain(SOCKET_ACTS).filter(|act| act.is_on(surface)) {
        let body = (act.register)(schemas);
        union = union.item(frame(act.op, schemas[&body].clone(), is_staff));
    }
    if is_staff {
        union = union.item(frame("join", bodies::StaffJoin::schema(), true));
        union = union.item(frame("state", bodies::State::schema(), false)).item(StaffOp::schema());
    }
    union.into()
}
