//! The effects that make a standard response a macro. The server only stores them. The desk applies them with
//! ordinary requests, so that permissions and collision checks hold.

use holdfast_base::types::AgentId;
use holdfast_config::center::{Center, PARK_FOR_MAX_MS};
use holdfast_domain::session::event::TAGS_MAX;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

const SNOOZE_HOURS_MAX: u64 = PARK_FOR_MAX_MS / 3_600_000;

/// What a macro does to the conversation after its text is sent, in this order.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = ResponseEffects)]
pub struct Effects {
    /// The tags to add.
    #[serde(default)]
    pub add_tags: Vec<String>,
    /// The tags to remove.
    #[serde(default)]
    pub remove_tags: Vec<String>,
    /// The queue to transfer it to.
    pub queue: Option<String>,
    /// The agent to transfer it to.
    pub agent: Option<String>,
    /// The last step.
    pub then: Option<ResponseEnding>,
    /// How long to snooze it; by default the service's `park_for`.
    pub snooze_hours: Option<u32>,
}

/// The last step of a macro.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum ResponseEnding {
    Complete,
    Snooze,
}

impl ResponseEnding {
    /// Its value in the document.
    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::Complete => "complete",
            Self::Snooze => "snooze",
        }
    }
}

impl Effects {
    /// Whether the response is only a text.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        *self == Self::default()
    }

    pub(crate) fn non_empty(&self) -> Option<Self> {
        (!self.is_empty()).then(|| self.clone())
    }

    /// The keys of the tags, the queue and the agent that it needs and this configuration lacks.
    pub(crate) fn missing_references(&self, center: &Center) -> Vec<String> {
        let tags = self.add_tags.iter().filter(|tag| !center.tags.contains_key(*tag));
        let queue = self.queue.iter().filter(|queue| !center.queues.contains_key(*queue));
        let is_gone =
            |agent: &&String| center.agents.get(&AgentId((*agent).clone())).is_none_or(|it| it.disabled);
        let agent = self.agent.iter().filter(is_gone).map(|agent| format!("agent.{agent}"));
        tags.map(|tag| format!("tag.{tag}"))
            .chain(queue.map(|queue| format!("queue.{queue}")))
            .chain(agent)
            .collect()
    }

    /// Rejects contradictions. The desk checks the names, because the configuration changes independently.
    pub(crate) fn check(&self) -> Result<(), String> {
        let assignees = self.queue.iter().chain(&self.agent).count();
        let mut names = self.add_tags.iter().chain(&self.remove_tags).chain(&self.queue).chain(&self.agent);
        let is_invalid = |hours: u32| {
            self.then != Some(ResponseEnding::Snooze) || hours == 0 || u64::from(hours) > SNOOZE_HOURS_MAX
        };
        if self.add_tags.len().max(self.remove_tags.len()) > TAGS_MAX {
            Err(format!("a response can add or remove at most {TAGS_MAX} tags"))
        } else if names.any(|name| name.trim().is_empty()) {
            Err("the name of a tag, queue or agent is empty".to_owned())
        } else if self.add_tags.iter().any(|tag| self.remove_tags.contains(tag)) {
            Err("a response cannot add and remove the same tag".to_owned())
        } else if assignees > 1 {
            Err("a response can assign to a queue or to an agent, but not to both".to_owned())
        } else if assignees > 0 && self.then == Some(ResponseEnding::Complete) {
            Err("a response cannot both assign and complete a conversation".to_owned())
        } else if self.snooze_hours.is_some_and(is_invalid) {
            Err(format!("`snooze_hours` must be 1 to {SNOOZE_HOURS_MAX}, and requires `then = \"snooze\"`"))
        } else {
            Ok(())
        }
    }
}
