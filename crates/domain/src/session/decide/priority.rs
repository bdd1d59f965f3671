//! What a conversation's queue and tags mean for its rank and its reply time.

use holdfast_base::types::Audience;
use holdfast_base::types::routing::TagPriority;
use holdfast_config::center::Center;
use holdfast_config::center::integrations::BindSource;

use crate::session::decide::DecisionBuilder;
use crate::session::event::Urgency;
use crate::session::{DecisionContext, Phase, Session};

impl Session {
    /// Its own tags and its contact's. Typing another person's address adds none, and neither does another unit.
    fn effective_tag_names(&self, center: &Center) -> Vec<String> {
        let is_unanswered = self.is_started_by_staff() && !self.has_reply_confirmed_contact(center);
        let mut tags = if is_unanswered { Vec::new() } else { self.contact_tags() };
        tags.retain(|tag| center.tags.get(tag).is_some_and(|known| known.is_for(self.unit())));
        tags.extend_from_slice(&self.tags.names);
        tags
    }

    /// Unlike the right to bind an action's arguments, this outlasts a later bulk or forged email.
    fn has_reply_confirmed_contact(&self, center: &Center) -> bool {
        self.init.as_ref().is_some_and(|init| init.can_reply_confirm(center))
            && (self.has_customer_participated(BindSource::ContactId, center)
                || self.messaging.email.as_ref().is_some_and(|email| email.has_received_personal_email))
    }

    pub(super) fn highest_tag_priority(&self, center: &Center) -> Option<TagPriority> {
        let known = self
            .effective_tag_names(center)
            .into_iter()
            .filter_map(|tag| Some(TagPriority { priority: center.tags.get(&tag)?.priority, tag }));
        known.filter(|it| it.priority > 0).max()
    }

    /// The time for a reply in the inbox, in milliseconds of opening hours.
    pub(super) fn reply_target_ms(&self, rules: &DecisionContext<'_>) -> u64 {
        let queue = self.last_queue().unwrap_or(&rules.service.queue);
        let channel = self.channel().map(|channel| channel.name.as_str());
        rules.center.reply_target_ms(
            rules.service,
            channel,
            Some(queue),
            &self.effective_tag_names(rules.center),
        )
    }

    /// `None` if its queue and tags change nothing.
    pub(super) fn urgency(&self, rules: &DecisionContext<'_>) -> Option<Box<Urgency>> {
        if !rules.has_storage_level(7) {
            return None;
        }
        let center = rules.center;
        let channel = self.channel().map(|channel| channel.name.as_str());
        let default_target = center.reply_target_ms(rules.service, channel, None, &[]);
        let of_queue = self.routing.queue_entry.as_ref().map_or(0, |entry| entry.priority);
        let of_tag = self.highest_tag_priority(center);
        let queue = center.queues.get(self.last_queue().unwrap_or(&rules.service.queue));
        let urgency = Urgency {
            priority: of_queue.saturating_add(of_tag.as_ref().map_or(0, |it| it.priority)),
            top_tag: of_tag.map(|it| it.tag),
            reply_target_ms: Some(self.reply_target_ms(rules)).filter(|target| *target != default_target),
            queue_hours: queue.and_then(|queue| queue.hours.clone()),
        };
        (urgency != Urgency::default()).then(|| Box::new(urgency))
    }

    /// Whether it waits for an offer with another priority than its tags give.
    pub(super) fn has_outdated_priority(&self, rules: &DecisionContext<'_>) -> bool {
        self.phase == Phase::Online
            && self.routing.is_waiting
            && self.routing.offer.is_none()
            && self.queued_priority().1 != self.highest_tag_priority(rules.center).as_ref()
    }

    /// The priority with which it was queued, and the part that a tag gave.
    #[must_use]
    pub fn queued_priority(&self) -> (i32, Option<&TagPriority>) {
        let of_tag = self.routing.requirements.as_ref().and_then(|it| it.tag_priority.as_ref());
        let of_queue = self.routing.queue_entry.as_ref().map_or(0, |entry| entry.priority);
        (of_queue.saturating_add(of_tag.map_or(0, |it| it.priority)), of_tag)
    }
}

impl DecisionBuilder<'_> {
    /// Queues a waiting conversation again with its current priority. Its wait continues.
    pub(super) fn requeue_with_priority(&mut self) {
        let Some(entry) = self.state.routing.queue_entry.clone() else { return };
        let prefer = self.state.routing.requirements.as_ref().and_then(|it| it.preference.clone());
        let queued = self.queued_event(entry.queue, entry.priority, entry.since, prefer);
        self.push_system(Audience::Staff, queued);
    }
}

#[cfg(test)]
mod tests {
    use holdfast_base::types::{AgentId, PartyId, Seq, SessionId};
    use holdfast_config::center::{Source, parse};

    use crate::samples::session_init;
    use crate::session::Session;
    use crate::session::event::{Actor, ContactIdentified, SessionInit};

    #[test]
    fn only_a_web_chat_that_an_agent_created_lacks_its_contacts_priority() {
        let text = "unit.main.title = 'Main'\nqueue.support.unit = 'main'\n\
                    service.chat = { unit = 'main', queue = 'support' }\ntag.vip.priority = 20";
        let center = parse(&[Source { name: "center.toml", text }]).unwrap();
        for (creator, subject, expected) in [
            (Actor::Integration("shop".into()), None, Some(20)),
            (Actor::Party(PartyId(1)), Some("cleo".to_owned()), Some(20)),
            (Actor::Staff(AgentId("eve".into())), None, None),
        ] {
            let mut session = Session::new(SessionId([7; 16]));
            let init = SessionInit { creator: creator.clone(), signed_subject: subject, ..session_init() };
            let unlinked = ContactIdentified::unlinked(session.id(), Seq(0));
            let link = ContactIdentified { verified: true, tags: vec!["vip".into()], ..unlinked };
            (session.init, session.contact.identification) = (Some(init.into()), Some(link.into()));
            assert_eq!(session.highest_tag_priority(&center).map(|it| it.priority), expected, "{creator:?}");
        }
    }
}
