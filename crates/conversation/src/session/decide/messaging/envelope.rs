//! Makes an email one decision, whose first event has the envelope.

use crate::session::decide::DecisionBuilder;
use crate::session::event::{
    ChannelEvent, ChannelEventKind, ENVELOPE_LEVEL, Envelope, EventKind, MessageMeta,
};
use crate::session::{DecisionContext, Draft};

fn has_envelopes(rules: &DecisionContext<'_>) -> bool {
    rules.has_level(ENVELOPE_LEVEL) && rules.features().inbox
}

impl DecisionBuilder<'_> {
    /// Adds the envelope of a received email to its first event. The state does not depend on it.
    pub(super) fn attach_received_envelope(&mut self, event: &ChannelEvent) {
        let (ChannelEventKind::Message(message) | ChannelEventKind::Echo { message, .. }) = &event.kind
        else {
            return;
        };
        let Some(envelope) = message.envelope.as_deref().filter(|_| has_envelopes(self.rules)) else {
            return;
        };
        let is_part = |draft: &Draft| {
            matches!(draft.what, EventKind::Note { .. })
                || draft.what.meta().is_some_and(MessageMeta::is_from_channel)
        };
        let Some(first) = self.drafts.iter().position(is_part) else { return };
        let parts = self.drafts[first..].iter().take_while(|draft| is_part(draft)).count() as u32;
        let mut envelope = Envelope { parts, probe: String::new(), ..envelope.clone() };
        envelope.admit_html(!self.state.messaging.moderation.redactions.is_empty());
        self.drafts[first].what.set_envelope(envelope);
    }
}
