//! What a peer may request: a node anything, an edge only what customers do. An edge is assumed to be
//! compromised, so it may act as a customer and as nobody else.

use std::collections::BTreeMap;
use std::sync::Arc;

use holdfast_base::types::file::FileId;
use holdfast_base::types::{Audience, Role};
use holdfast_config::center::Center;
use holdfast_domain::session::Head;
use holdfast_domain::session::event::{Actor, Event, EventKind, Notice, Party, TargetKind};
use holdfast_domain::session::input::{Act, ActRequest};
use holdfast_shard_api::request::{Request, Response};
use holdfast_shard_api::staffing::Staffing;
use holdfast_shard_api::wire::StreamRequest;
use holdfast_shard_api::{Delivery, Principal, Summary};

/// The kind of peer that sent a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PeerRights {
    Node,
    Edge,
}

/// A request that an edge may not make; holds the metric's label.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Denied(pub &'static str);

impl PeerRights {
    /// Authorizes a request. An edge does not know units, so a new session gets the unit of its service here.
    pub(crate) fn authorize_request(self, request: &mut Request, center: &Center) -> Result<(), Denied> {
        if self == Self::Node {
            return Ok(());
        }
        match request {
            Request::Change { principal, request: act_request, .. } => {
                self.authorize_act(principal, act_request)?;
                let Act::Create { init, .. } = &mut act_request.act else { return Ok(()) };
                let service = center.services.get(&init.service);
                let service = service.filter(|service| service.anonymous || init.signed_subject.is_some());
                init.unit.clone_from(&service.ok_or(Denied("service"))?.unit);
                Ok(())
            }
            Request::Page { principal, .. } | Request::Summary { principal, .. } => {
                require_customer(principal)
            }
            Request::QueuePosition { .. } | Request::Reopen { .. } | Request::Continue { .. } => Ok(()),
            Request::ChangeAgent { .. } | Request::AgentSummary { .. } => Err(Denied("agent")),
            Request::QueueStats | Request::WaitReport { .. } => Err(Denied("queues")),
            Request::Contact(_) => Err(Denied("contact")),
            Request::AwaitRecovery { .. } => Err(Denied("recovered")),
            Request::PublishedRows { .. } => Err(Denied("journal")),
            Request::Import(_) | Request::Erase(_) | Request::PurgeSearch => Err(Denied("journal")),
            Request::ProbeStore | Request::Health => Err(Denied("store")),
            Request::Overview => Err(Denied("overview")),
        }
    }

    /// Authorizes a note. Only journals and the matchmaker send notes, and an edge has neither.
    pub(crate) fn authorize_note(self) -> Result<(), Denied> {
        if self == Self::Node { Ok(()) } else { Err(Denied("note")) }
    }

    pub(crate) fn authorize_stream(self, open: &StreamRequest) -> Result<(), Denied> {
        match (self, open) {
            (Self::Node, _) => Ok(()),
            (Self::Edge, StreamRequest::Session { principal, .. }) => require_customer(principal),
            (Self::Edge, StreamRequest::Agent { .. }) => Err(Denied("agent")),
        }
    }

    /// The part of a response that the peer may see.
    #[must_use]
    pub fn filter_response(self, response: Response) -> Response {
        match response {
            Response::Summary(summary) => Response::Summary(Box::new(self.filter_summary(*summary))),
            Response::Page(mut page) => {
                page.events.iter_mut().for_each(|event| self.redact(event));
                Response::Page(page)
            }
            Response::Receipt(_)
            | Response::Agent(_)
            | Response::Position(..)
            | Response::WaitReport(_)
            | Response::Queues(_)
            | Response::Contact(_)
            | Response::Imported(_)
            | Response::Done
            | Response::Health(_)
            | Response::Erased(_)
            | Response::PublishedRows(_)
            | Response::Overview(_)
            | Response::Reopened { .. } => response,
        }
    }

    /// The part of a stream's delivery that the peer may see.
    #[must_use]
    pub fn filter_delivery(self, mut delivery: Delivery) -> Delivery {
        if let Delivery::Event { event, .. } = &mut delivery {
            self.redact(event);
        }
        delivery
    }

    /// Customers see `Queued`, but its requirements name the contact's previous agent, skills and queues.
    fn redact(self, event: &mut Arc<Event>) {
        if self == Self::Edge
            && matches!(event.kind, EventKind::Queued { requirements: Some(_), .. })
            && let EventKind::Queued { requirements, .. } = &mut Arc::make_mut(event).kind
        {
            *requirements = None;
        }
    }

    /// The summary that the peer may see. An edge gets nothing that only staff know about the customer.
    fn filter_summary(self, summary: Summary) -> Summary {
        if self == Self::Node {
            return summary;
        }
        let subject_hash = summary.identity_hash();
        let Summary {
            head,
            parties,
            seq,
            position,
            files_sent,
            awaits_answer,
            reply_outlook,
            address_hash,
            ..
        } = summary;
        let head = Head {
            unit: String::new(),
            contact_attributes: BTreeMap::new(),
            signed_subject: None,
            email_links: None,
            agents: Vec::new(),
            disposition: None,
            last_agent: None,
            contact_id: None,
            contact_verified: false,
            parking: None,
            // The customer finds the reply through it.
            follow_up: head.follow_up.filter(|entry| entry.replied_in.is_some()),
            tags: Vec::new(),
            missed_deadlines: 0,
            inbox: None,
            unseen_mentions: Vec::new(),
            excerpt: None,
            undelivered: Vec::new(),
            ..head
        };
        let parties = parties.into_iter().map(|party| Party { agent: None, ..party }).collect();
        Summary {
            head,
            parties,
            seq,
            staffing: Staffing::default(),
            position,
            wait_s: None,
            data: BTreeMap::new(),
            files_sent,
            awaits_answer,
            reply_outlook,
            recipient: None,
            address_hash,
            subject_hash,
        }
    }

    /// Authorizes an act, from a call or a stream. Only the session's owner knows whether the party is a
    /// customer, and it rejects any other party.
    pub(crate) fn authorize_act(self, principal: &Principal, request: &ActRequest) -> Result<(), Denied> {
        if self == Self::Node {
            return Ok(());
        }
        if request.by == principal.by {
            Self::authorize_edge_act(principal, request)
        } else {
            Err(Denied("who"))
        }
    }

    fn authorize_edge_act(principal: &Principal, request: &ActRequest) -> Result<(), Denied> {
        let is_upload = FileId::has_upload_prefix;
        match &request.act {
            // An invited customer has no party yet, and acts with the inviter's authority.
            Act::Join { role: Role::Customer, agent: None, audience: Audience::All, .. } => {
                let is_allowed = principal.by == Actor::System && is_unprivileged(principal);
                if is_allowed { Ok(()) } else { Err(Denied("who")) }
            }
            Act::Create { init, customer_nick: Some(_), .. }
                if init.creator == request.by && init.reopened.is_none() && init.channel.is_none() =>
            {
                require_customer(principal)
            }
            // Only the node that received an upload may announce it.
            Act::Notice { notice: Notice::File { file_id, .. }, .. } if is_upload(file_id) => {
                Err(Denied("file"))
            }
            Act::Send { .. }
            | Act::Reply { .. }
            | Act::Notice {
                notice:
                    Notice::Url(_)
                    | Notice::Custom { .. }
                    | Notice::File { .. }
                    | Notice::NickChanged(_)
                    | Notice::Read(_),
                ..
            }
            | Act::Typing { .. }
            | Act::ChangeUserdata { .. }
            | Act::Leave { .. }
            | Act::Close => require_customer(principal),
            Act::AddDeliveryTarget(target) if target.kind == TargetKind::Push => require_customer(principal),
            Act::RemoveDeliveryTarget(it) if is_notification(it.kind) => require_customer(principal),
            Act::Create { .. }
            | Act::Join { .. }
            | Act::RemoveParty { .. }
            | Act::Accept { .. }
            | Act::Decline { .. }
            | Act::Conclude { .. }
            | Act::Transfer { .. }
            | Act::Note { .. }
            | Act::Mention { .. }
            | Act::Dismiss { .. }
            | Act::Correct(_)
            | Act::Action(_)
            | Act::MarkSeen
            | Act::Assign { .. }
            | Act::UploadStatus { .. }
            | Act::GuardedNotice { .. }
            | Act::Disposition { .. }
            | Act::RemoveFile { .. }
            | Act::Identified(_)
            | Act::Consult(_)
            | Act::EndConsult { .. }
            | Act::Pull(_)
            | Act::Park(_)
            | Act::ChangeTags(_)
            | Act::AddDeliveryTarget(_)
            | Act::RemoveDeliveryTarget(_)
            | Act::RecordDelivery(_)
            | Act::Resend { .. }
            | Act::ReceiveChannelEvent(_)
            | Act::AttachmentStored(_)
            | Act::AttachmentFailed(_)
            | Act::Retract { .. }
            | Act::Redact { .. }
            | Act::StartOnChannel(_)
            | Act::ResolveFollowUp(_)
            | Act::StopForErasure
            | Act::StepResponse { .. }
            | Act::BotTurn { .. } => Err(Denied("act")),
        }
    }
}

fn require_customer(principal: &Principal) -> Result<(), Denied> {
    if matches!(principal.by, Actor::Party(_)) && is_unprivileged(principal) {
        Ok(())
    } else {
        Err(Denied("who"))
    }
}

const fn is_notification(kind: TargetKind) -> bool {
    matches!(kind, TargetKind::Push | TargetKind::Email)
}

fn is_unprivileged(principal: &Principal) -> bool {
    principal.roles.is_empty() && (principal.units.is_empty() || principal.is_in_background)
}

#[cfg(test)]
mod tests {
    use holdfast_base::types::{MessageId, PartyId};
    use holdfast_domain::session::event::DeliveryTarget;

    use super::*;

    fn is_allowed(by: Actor, act: Act) -> bool {
        let principal = Principal::from_actor(by.clone());
        PeerRights::Edge
            .authorize_act(&principal, &ActRequest { by, id: MessageId("m".into()), known_seq: None, act })
            .is_ok()
    }

    #[test]
    fn an_edge_may_manage_a_customers_devices_but_not_act_for_a_channel() {
        let customer = || Actor::Party(PartyId(1));
        for (name, act) in holdfast_domain::samples::messaging::acts() {
            assert!(!is_allowed(Actor::System, act.clone()), "{name}");
            // The session rejects a customer's template.
            let is_customers = ["send-template", "add-target", "remove-target"].contains(&name);
            assert_eq!(is_allowed(customer(), act), is_customers, "{name}");
        }
        for kind in [TargetKind::Channel, TargetKind::Webhook, TargetKind::Email] {
            let target = Box::new(DeliveryTarget::new(kind, "name", "address"));
            assert!(!is_allowed(customer(), Act::AddDeliveryTarget(target)), "{kind:?}");
        }
    }
}
