//! Who works in a unit's inbox, and how soon they should reply.

use holdfast_base::types::{AgentId, Time};

use crate::center::reader::formats::HOUR_MS;
use crate::center::{Agent, Center, Hours, Service, StaffRole};

/// The default reply target of emails and left messages.
const EMAIL_REPLY_TARGET_MS: u64 = 8 * HOUR_MS;
/// The default reply target on other channels.
const MESSENGER_REPLY_TARGET_MS: u64 = HOUR_MS;

impl Center {
    /// Whether this is a human agent or supervisor of the unit, and not disabled.
    #[must_use]
    pub fn is_team_member(&self, agent: &AgentId, unit: &str) -> bool {
        self.agents.get(agent).is_some_and(|known| {
            !known.is_bot
                && !known.disabled
                && known.units.iter().any(|own| own == unit)
                && known.roles.iter().any(|role| matches!(role, StaffRole::Agent | StaffRole::Supervisor))
        })
    }

    /// Whether this is a member of the unit's team who is not away.
    #[must_use]
    pub fn is_at_work(&self, agent: &AgentId, unit: &str, now: Time) -> bool {
        let returns_at = self.agents.get(agent).and_then(Agent::returns_at);
        self.is_team_member(agent, unit) && returns_at.is_none_or(|at| at <= now)
    }

    /// The time for a reply in the inbox, in milliseconds of [`Self::reply_hours`]: the channel's, else the
    /// queue's, else the service's. A tag can only shorten it.
    #[must_use]
    pub fn reply_target_ms(
        &self,
        service: &Service,
        channel: Option<&str>,
        queue: Option<&str>,
        tags: &[String],
    ) -> u64 {
        let channel = channel.and_then(|name| self.configured_channel(name));
        let default = if channel.is_some_and(|it| it.mailbox().is_none()) {
            MESSENGER_REPLY_TARGET_MS
        } else {
            EMAIL_REPLY_TARGET_MS
        };
        let of_queue = queue.and_then(|name| self.queues.get(name)?.reply_target);
        let target = channel.and_then(|it| it.reply_target).or(of_queue).or(service.reply_target);
        let of_tags = tags.iter().filter_map(|name| self.tags.get(name)?.reply_target);
        of_tags.fold(target.unwrap_or(default), u64::min)
    }

    /// The hours in which deadlines and reports count the time for a reply; `None` for all hours. A conversation
    /// that has not been queued has those of its service's queue.
    #[must_use]
    pub fn reply_hours(&self, service: &Service, queue: Option<&str>) -> Option<&Hours> {
        let of_queue = self.queues.get(queue.unwrap_or(&service.queue)).and_then(|it| it.hours.as_ref());
        self.hours.get(of_queue.or(service.hours.as_ref())?)
    }
}
