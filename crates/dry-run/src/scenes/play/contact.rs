//! The contact directory of a scene, which responds at once with what the scene says about the customer.

use holdfast_base::types::{AgentId, ContactId, PreviousSession, Seq, SessionId};
use holdfast_config::center::Center;
use holdfast_domain::session::event::{Actor, ContactIdentified};
use holdfast_domain::session::input::Act;

use super::super::scene::{Scene, parse_pairs};
use super::SceneRunner;

const PREVIOUS_SESSION_AGE_MS: u64 = 24 * 3_600_000;

#[derive(Debug, Default)]
pub(super) struct Contact {
    /// How often the scene has linked the customer; 0 if they have no contact.
    link_count: u64,
    verified: bool,
    previous: Option<AgentId>,
    tags: Vec<String>,
}

impl Contact {
    /// Reads the `link.` keys of `begin`. A signed identity gives a verified link.
    pub(super) fn from_begin_line(center: &Center, scene: &Scene) -> Result<Self, String> {
        let own =
            |(key, value): &(String, String)| Some((key.strip_prefix("link.")?.to_owned(), value.clone()));
        let values: Vec<_> = scene.begin_pairs.iter().filter_map(own).collect();
        let verified = scene.begin_value("identity").is_some();
        Self { link_count: (verified || !values.is_empty()).into(), verified, ..Self::default() }
            .with_values(center, values)
    }

    fn with_values(mut self, center: &Center, values: Vec<(String, String)>) -> Result<Self, String> {
        for (key, value) in values {
            match key.as_str() {
                "verified" => {
                    self.verified = value.parse().map_err(|_| "expected verified=true or =false")?
                }
                "previous" => {
                    let (agent, _) =
                        center.agent(&value).ok_or_else(|| format!("there is no agent `{value}`"))?;
                    self.previous = Some(agent.clone());
                }
                "tags" => self.tags = value.split(',').map(str::to_owned).collect(),
                _ => return Err(format!("unknown key `{key}`; expected one of verified, previous, tags")),
            }
        }
        match self.tags.iter().find(|tag| !center.tags.contains_key(*tag)) {
            Some(tag) => Err(format!("there is no tag `{tag}`")),
            None => Ok(self),
        }
    }
}

impl SceneRunner<'_> {
    /// `contact identified previous=ann`: staff link the conversation to a contact, which verifies it.
    pub(super) fn link_contact(&mut self, text: &str) -> Result<(), String> {
        let linked =
            Contact { link_count: self.contact.link_count + 1, verified: true, ..Contact::default() };
        self.contact = linked.with_values(self.center, parse_pairs(text)?)?;
        self.send_link(self.session.seq())
    }

    /// Responds to the session's request, and stores its changes to the contact's tags.
    pub(super) fn respond_to_identify(&mut self, covered_seq: Seq) -> Result<(), String> {
        if self.session.has_verified_contact() {
            self.contact.tags = self.session.contact_tags();
        }
        self.send_link(covered_seq)
    }

    fn send_link(&mut self, covered_seq: Seq) -> Result<(), String> {
        let Contact { link_count: stamp, verified, previous, tags } = &self.contact;
        let at = holdfast_base::types::Time(self.started_at.0.saturating_sub(PREVIOUS_SESSION_AGE_MS));
        let previous =
            previous.clone().map(|agent| PreviousSession { session: SessionId([6; 16]), agent, at });
        let contact_id = ContactId::from(self.session.id());
        let link = ContactIdentified {
            contact_id,
            verified: *verified,
            previous,
            tags: tags.clone(),
            covered_seq,
            stamp: *stamp,
            is_blocked: false,
            disclosure: None,
            is_manually_chosen: false,
            language: None,
        };
        self.submit(Actor::System, Act::Identified(link.into()))
    }
}
