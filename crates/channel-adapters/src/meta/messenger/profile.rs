//! Looks up a customer's name, which the webhooks of Messenger and Instagram lack.

use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};

use super::{Messenger, Network, USER_REF_PREFIX};
use crate::json::LenientJson;
use crate::meta::success_body;
use crate::{FailureReason, InboundEvent, InboundKind, Outcome, Profile, Response, Step};

impl Messenger {
    /// Ends with an event that has only the profile of the message's sender.
    pub(super) fn fetch_profile(
        &self,
        message: &InboundEvent,
        responses: &[Response],
    ) -> Result<Step, FailureReason> {
        let Some(sender) = message.addresses.first().filter(|it| !it.value.starts_with(USER_REF_PREFIX))
        else {
            return Ok(Step::Done(Outcome::Finished));
        };
        let Some(response) = responses.first() else {
            let fields = match self.network {
                Network::Facebook => "name,first_name,last_name",
                Network::Instagram => "name,username",
            };
            let id = utf8_percent_encode(&sender.value, NON_ALPHANUMERIC);
            return Ok(Step::Request(self.get(&format!("{id}?fields={fields}"))));
        };
        let found = success_body(response)?;
        let joined = format!("{} {}", found["first_name"].text(), found["last_name"].text());
        let name =
            found["name"].non_blank().or_else(|| Some(joined.trim().to_owned()).filter(|it| !it.is_empty()));
        let profile = Profile { name, username: found["username"].non_blank(), ..Profile::default() };
        let event = InboundEvent { profile, kind: InboundKind::Profile, ..message.clone() };
        Ok(Step::Done(Outcome::Resolved(Box::new(event))))
    }
}
