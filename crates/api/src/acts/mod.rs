//! The acts that clients can request. A line of [`ACTS`] gives an act its REST route, its OpenAPI entry and
//! its WebSocket operation.

pub(crate) mod email;
mod handlers;
pub mod lookup;
pub mod ops;
mod socket;
mod staff;
#[cfg(test)]
mod tests;

use std::sync::Arc;

use axum::routing::{MethodRouter, post};
use holdfast_api_types::acts::{ActBody, complete, consult, messaging, park, pull, tags};
use holdfast_api_types::bodies;
use holdfast_api_types::errors::Problem;
use holdfast_api_types::schema::{self, Schemas};
use holdfast_domain::session::input::Act;
pub use socket::{describe_sockets, parse_frame};
pub(crate) use staff::{join_act, require_writer};
use utoipa::Path as _;
use utoipa::openapi::path::{Parameter, ParameterBuilder, ParameterIn};
use utoipa::openapi::request_body::RequestBodyBuilder;
use utoipa::openapi::{Content, HttpMethod, Paths, Ref, Required};
use utoipa_axum::router::UtoipaMethodRouter;
use utoipa_axum::routes;

use self::email::EmailForm;
use crate::http::boxed::boxed;
use crate::http::{Surface, body};
use crate::policy::ApiState;
use crate::resource::Routes;

/// Each line has the operation ID, which is also the socket's `op`; the path below `/v1/sessions/{session}/`;
/// and the summary, optionally followed by a blank line and a description.
pub const ACTS: &[ActRoute] = &[
    ActRoute {
        takes_email: true,
        ..for_everyone::<bodies::Send>(
            "send",
            "messages",
            "Send a message\n\nThe response is sent once the message is durable and published. If there is no \
             response, retry with the same ID and the same `after`.",
        )
    },
    for_everyone::<bodies::Notice>("notice", "notices", "Send a notice"),
    for_everyone::<bodies::Data>("data", "data", "Change userdata"),
    for_everyone::<bodies::Leave>("leave", "leave", "Leave the session"),
    for_everyone::<bodies::Bare>("close", "close", "End the chat"),
    for_staff::<complete::Conclude>(
        "conclude",
        "conclude",
        "Complete wrap-up\n\nCloses the chat if it is still open and no other agent is in it. Also works \
         after the customer has left.",
    ),
    for_staff::<bodies::Transfer>("transfer", "transfer", "Transfer to an agent, a queue or a flow step"),
    for_staff::<bodies::Note>("note", "notes", "Write a note"),
    for_staff::<bodies::Seen>("seen", "seen", "Clear your unread mark and mention"),
    for_staff::<bodies::Disposition>("disposition", "disposition", "Set the disposition"),
    for_staff::<consult::Consult>(
        "consult",
        "consults",
        "Invite a colleague to a consult or conference\n\nThe `seq` in the response identifies the consult.",
    ),
    for_staff::<pull::Pull>(
        "pull",
        "pull",
        "Take a conversation without an offer\n\nFrom a queue that allows it, from a workbin or, for a \
         supervisor, from another agent. The caller must be signed in and have free capacity, except in \
         the team inbox, where any agent of the unit may take it. It also undoes an `undoable` completion.",
    ),
    for_staff::<park::Park>("park", "park", "Park the conversation in a workbin"),
    for_staff::<tags::Tags>("tags", "tags", "Add and remove tags"),
];

/// Socket operations whose REST route takes its parameters from the path.
const SOCKET_ACTS: &[ActRoute] = &[
    for_staff::<consult::EndConsult>("end_consult", "", ""),
    for_staff::<messaging::Resend>("resend", "", ""),
    for_staff::<messaging::Retract>("retract", "", ""),
];

/// The routes of a listener that perform acts: those of the table, and those with other parameters.
pub fn routes(surface: Surface) -> Routes {
    let others = match surface {
        Surface::Public => Routes::new().routes(routes!(handlers::customer_typing)),
        Surface::Staff => Routes::new()
            .routes(routes!(handlers::staff_typing))
            .routes(routes!(handlers::remove))
            .routes(routes!(handlers::end_consult))
            .routes(routes!(handlers::resend))
            .routes(routes!(handlers::retract))
            .routes(routes!(handlers::accept))
            .routes(routes!(handlers::decline))
            .routes(routes!(handlers::turn)),
    };
    let acts = ACTS.iter().filter(|act| act.is_on(surface));
    acts.fold(others, |router, act| router.routes(act.route(surface)))
}

/// The act of a well-formed body, or the reason why its values are invalid.
type CheckedAct = Result<Act, Problem>;

/// A line of [`ACTS`], with the functions that depend on its body type.
#[derive(Debug)]
pub struct ActRoute {
    pub op: &'static str,
    path: &'static str,
    doc: &'static str,
    staff_only: bool,
    /// Whether staff may send a whole email instead of the JSON body.
    takes_email: bool,
    handler: fn(Surface) -> MethodRouter<Arc<ApiState>>,
    register: fn(&mut Schemas) -> String,
    parse: fn(&[u8]) -> Result<CheckedAct, Problem>,
}

const fn for_everyone<B: ActBody>(op: &'static str, path: &'static str, doc: &'static str) -> ActRoute {
    ActRoute { staff_only: false, ..for_staff::<B>(op, path, doc) }
}

const fn for_staff<B: ActBody>(op: &'static str, path: &'static str, doc: &'static str) -> ActRoute {
    ActRoute {
        op,
        path,
        doc,
        staff_only: true,
        takes_email: false,
        handler: |surface| match surface {
            Surface::Public => post(boxed(handlers::perform::<false, B>)),
            Surface::Staff => post(boxed(handlers::perform::<true, B>)),
        },
        register: schema::register::<B>,
        parse: |bytes| body::parse::<B>(bytes).map(|body| body.into_act().act),
    }
}

impl ActRoute {
    fn is_on(&self, surface: Surface) -> bool {
        surface == Surface::Staff || !self.staff_only
    }

    fn route(&self, surface: Surface) -> UtoipaMethodRouter<Arc<ApiState>> {
        let mut schemas = Schemas::new();
        let mut paths = Paths::new();
        let content = Content::new(Some(Ref::from_schema_name((self.register)(&mut schemas))));
        let mut body =
            RequestBodyBuilder::new().content("application/json", content).required(Some(Required::True));
        let mut handler = (self.handler)(surface);
        let mut operation = handlers::__path_perform::operation();
        if self.takes_email && surface == Surface::Staff {
            let form = Ref::from_schema_name(schema::register::<EmailForm>(&mut schemas));
            body = body.content("multipart/form-data", Content::new(Some(form)));
            handler = post(boxed(handlers::staff_send));
            let key = ParameterBuilder::from(Parameter::new("Idempotency-Key"))
                .parameter_in(ParameterIn::Header)
                .required(Required::False)
                .schema(Some(<String as utoipa::PartialSchema>::schema()));
            operation.parameters.get_or_insert_default().push(key.build().into());
        }
        let mut doc = self.doc.splitn(2, "\n\n").map(str::to_owned);
        operation.operation_id = Some(self.op.to_owned());
        operation.tags = Some(vec![if self.staff_only { "work" } else { "writing" }.to_owned()]);
        (operation.summary, operation.description) = (doc.next(), doc.next());
        operation.request_body = Some(body.build().into());
        let path = format!("/v1/sessions/{{session}}/{}", self.path);
        paths.add_path_operation(path, vec![HttpMethod::Post], operation);
        (schemas.into_iter().collect(), paths, handler)
    }
}
