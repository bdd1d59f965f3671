//! Takes an email to the thread that it answers, if its sender is not that thread's customer (rule I10).

use futures_util::future::try_join_all;
use holdfast_base::types::SessionId;
use holdfast_conversation::contact::ChannelAddress;
use holdfast_conversation::session::email;
use holdfast_conversation::session::event::ChannelEventKind;
use holdfast_shard_api::api::RequestError;
use holdfast_shard_api::api::messaging::inbound::Acknowledged;

use super::Inbox;
use super::email::UNMATCHED;
use super::thread::Submission;

/// A conversation that has an email which the new one refers to.
struct Parent {
    session: SessionId,
    address: String,
    topic: Option<String>,
}

impl Parent {
    fn has_customer(&self, address: &str) -> bool {
        ChannelAddress::split_email(&self.address)
            .0
            .eq_ignore_ascii_case(ChannelAddress::split_email(address).0)
    }
}

impl Inbox {
    /// The `Message-ID` by which other people's replies find this email's conversation. An email without a
    /// topic is bulk mail, whose readers are strangers to each other.
    pub(super) fn citable_id(&self, message: &Submission) -> Option<String> {
        self.book.topic()?;
        // The placeholder for an id with a reply token is in a reserved domain.
        message
            .event
            .facts
            .get(email::MESSAGE_ID)
            .filter(|id| !id.is_empty() && !id.ends_with(".invalid"))
            .cloned()
    }

    /// `None` if the email belongs in its sender's own thread.
    pub(super) async fn join_parent(
        &self,
        message: &mut Submission,
    ) -> Result<Option<Acknowledged>, RequestError> {
        let Some(named) = message.event.facts.remove(email::PARENT) else { return Ok(None) };
        let role = message.event.facts.remove(email::NO_CUSTOMER);
        let parents = self.parents(SessionId::parse(&named), message).await?;
        let recipients = message.event.data.get(email::CC).map_or("", String::as_str);
        let answered =
            parents.iter().find(|parent| email::addresses(recipients).any(|it| parent.has_customer(it)));
        if let (Some(parent), Some(email::OWN_COPY)) = (answered, role.as_deref()) {
            return self.store_echo(parent, message.clone()).await.map(Some);
        }
        let is_customer =
            role.is_none() && parents.iter().any(|parent| parent.has_customer(&message.event.address));
        let acknowledged = match parents.first() {
            Some(parent) if !is_customer => self.amend_open(parent.session, &note(message.clone())).await?,
            Some(_) | None => UNMATCHED,
        };
        Ok((acknowledged != UNMATCHED || role.is_some()).then_some(acknowledged))
    }

    /// The conversation of the reply token, and then those of the references, latest first.
    async fn parents(
        &self,
        named: Option<SessionId>,
        message: &Submission,
    ) -> Result<Vec<Parent>, RequestError> {
        let mut reads = Vec::new();
        for id in
            message.event.facts.get(email::REFERENCES).map_or("", String::as_str).split_whitespace().rev()
        {
            reads.push(self.book.parent(&self.channel, id));
        }
        let stored = try_join_all(reads).await?;
        let mut sessions: Vec<SessionId> = named.into_iter().chain(stored.into_iter().flatten()).collect();
        sessions.dedup();
        let mut parents = Vec::new();
        for session in sessions {
            let Some(summary) = self.summary_of(session).await? else { continue };
            let topic = summary.head.topic().map(str::to_owned);
            parents.extend(summary.staffing.channel.map(|state| Parent {
                session,
                address: state.address,
                topic,
            }));
        }
        Ok(parents)
    }

    async fn store_echo(&self, parent: &Parent, mut echo: Submission) -> Result<Acknowledged, RequestError> {
        let (mut inbox, addresses) = (self.clone(), [parent.address.clone()]);
        inbox.book.set_topic(parent.topic.clone());
        if let ChannelEventKind::Message(message) = echo.event.kind {
            echo.event.kind = ChannelEventKind::Echo { message, correlation: None };
        }
        (echo.event.address, echo.event.nick) = (parent.address.clone(), None);
        echo.event.data.retain(|key, _| key == email::SUBJECT);
        let rows = inbox.read(&addresses).await?;
        (echo.event.opted_out, echo.event.consent_at) =
            rows.first().map(|it| (it.flags.opted_out, it.flags.consent_at)).unwrap_or_default();
        let mut cursor = inbox.start(&rows).ok_or(RequestError::Unknown)?;
        inbox.append(&mut cursor, echo, &addresses).await
    }
}

/// The email under a line that names its sender, unless it already is a note.
fn note(mut submission: Submission) -> Submission {
    let event = &mut submission.event;
    let (address, is_verified) = ChannelAddress::split_email(&event.address);
    if !event.is_note()
        && let ChannelEventKind::Message(message) = &mut event.kind
    {
        let proof = if is_verified { "" } else { " (not verified)" };
        message.text = super::convert::clipped(format!("Email from {address}{proof}\n\n{}", message.text));
    }
    if !event.is_automatic_reply() {
        event.facts.insert(email::KIND.to_owned(), email::NOTE.to_owned());
    }
    event.is_checked = true;
    submission
}
