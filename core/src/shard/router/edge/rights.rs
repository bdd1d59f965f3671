//! What may be asked of this node: by other nodes everything, by an edge what a customer's router asks. Everything that an edge
//! sends is looked at as if a thief had the edge: it may speak as a customer and as nobody else. Never waits.

use std::collections::BTreeMap;

use crate::center::Center;
use crate::session::Head;
use crate::session::event::{Actor, Notice, Party};
use crate::session::input::{Act, ActRequest};
use crate::shard::api::request::Request;
use crate::shard::api::{Principal, Summary};
use crate::shard::wire::Open;
use crate::types::file::FileId;
use crate::types::{Audience, Role};

/// Who asks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PeerRights {
    /// A node of the cluster.
    Node,
    /// An edge.
    Edge,
}

/// What was asked for by an edge, and is not done for one; the label of the metric.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Denied(pub &'static str);

impl PeerRights {
    /// Whether a request is answered. What an edge need not know, it does not say: the unit of a new session is the service's.
    pub(in crate::shard) fn request(self, request: &mut Request, center: &Center) -> Result<(), Denied> {
        if self == Self::Node {
            return Ok(());
        }
        match request {
            Request::Change { who, ask, .. } => {
                self.ask(who, ask)?;
                let Act::Create { birth, .. } = &mut ask.act else { return Ok(()) };
                let service = center.services.get(&birth.service);
                let service = service.filter(|service| service.anonymous || birth.identity.is_some());
                birth.unit.clone_from(&service.ok_or(Denied("service"))?.unit);
                Ok(())
            }
            Request::Page { who, .. } | Request::Summary { who, .. } => customer(who),
            Request::QueuePosition { .. } => Ok(()),
            Request::ChangeAgent { .. } | Request::AgentSummary { .. } => Err(Denied("agent")),
            Request::QueueStats => Err(Denied("queues")),
            Request::Recovered { .. } => Err(Denied("recovered")),
            Request::StoreAnswers => Err(Denied("store")),
            Request::Overview => Err(Denied("overview")),
        }
    }

    /// Whether notes are taken: journals and the matchmaker speak by them, and none is on an edge.
    pub(in crate::shard) fn note(self) -> Result<(), Denied> {
        if self == Self::Node { Ok(()) } else { Err(Denied("note")) }
    }

    /// Whether a stream is served.
    pub(in crate::shard) fn open(self, open: &Open) -> Result<(), Denied> {
        match (self, open) {
            (Self::Node, _) => Ok(()),
            (Self::Edge, Open::Session { who, .. }) => customer(who),
            (Self::Edge, Open::Agent { .. }) => Err(Denied("agent")),
        }
    }

    /// How a session stands, as far as whoever asks needs it: an edge shows none of what staff know of the person.
    pub(in crate::shard) fn shown(self, summary: Summary) -> Summary {
        if self == Self::Node {
            return summary;
        }
        let Summary { head, parties, seq, position, files, asks, .. } = summary;
        let head = Head {
            unit: String::new(),
            contact: BTreeMap::new(),
            identity: None,
            agents: Vec::new(),
            disposition: None,
            ..head
        };
        let parties = parties.into_iter().map(|party| Party { agent: None, ..party }).collect();
        Summary { head, parties, seq, position, data: BTreeMap::new(), files, asks }
    }

    /// Whether a change may be asked for, up a stream as well as by a call. That the party is a customer's is known only where
    /// the session is: its owner takes no party's word but a customer's.
    pub(in crate::shard) fn ask(self, who: &Principal, ask: &ActRequest) -> Result<(), Denied> {
        if self == Self::Node {
            return Ok(());
        }
        if ask.by != who.by {
            return Err(Denied("who"));
        }
        match &ask.act {
            // The right of whoever invited: the customer has no party yet.
            Act::Join { role: Role::Customer, agent: None, audience: Audience::All, .. } => {
                if who.by == Actor::System && is_plain(who) { Ok(()) } else { Err(Denied("who")) }
            }
            Act::Create { birth, customer: Some(_), .. } if birth.creator == ask.by => customer(who),
            // Only a node takes the bytes of a file, and says that it has them.
            Act::Notice { notice: Notice::File { file, .. }, .. } if FileId::is_claimed(file) => {
                Err(Denied("file"))
            }
            Act::Send { .. }
            | Act::Notice {
                notice:
                    Notice::Url(_)
                    | Notice::Custom { .. }
                    | Notice::File { .. }
                    | Notice::Nick(_)
                    | Notice::Read(_),
                ..
            }
            | Act::Typing { .. }
            | Act::Data { .. }
            | Act::Leave { .. }
            | Act::Close => customer(who),
            Act::Create { .. }
            | Act::Join { .. }
            | Act::Remove { .. }
            | Act::Accept { .. }
            | Act::Decline { .. }
            | Act::Conclude { .. }
            | Act::Transfer { .. }
            | Act::Note { .. }
            | Act::Disposition { .. }
            | Act::RemoveFile { .. }
            | Act::Answer { .. }
            | Act::Turn { .. } => Err(Denied("act")),
        }
    }
}

fn customer(who: &Principal) -> Result<(), Denied> {
    if matches!(who.by, Actor::Party(_)) && is_plain(who) { Ok(()) } else { Err(Denied("who")) }
}

fn is_plain(who: &Principal) -> bool {
    who.roles.is_empty() && who.units.is_empty()
}
