//! Takes an email to the thread that it answers, if its sender is not proven to be that thread's customer
//! (rule I10).

use futures_util::future::try_join_all;
use holdfast_base::types::SessionId;
use holdfast_domain::contact::ChannelAddress;
use holdfast_domain::session::event::ChannelEventKind;
use holdfast_domain::session::{Head, Rejection, email};
use holdfast_shard_api::messaging::inbound::InboundAck;
use holdfast_shard_api::{RequestError, Summary};

use super::Inbox;
use super::email::UNMATCHED;
use super::removed::QuoteSources;
use super::thread::Submission;

/// A conversation that has an email which the new one refers to.
pub(super) struct Parent {
    pub(super) session: SessionId,
    pub(super) address: String,
    pub(super) topic: Option<String>,
    pub(super) forward_source: Option<SessionId>,
}

impl Parent {
    fn from_summary(Summary { head, staffing, .. }: Summary) -> Option<Self> {
        let (topic, source) = (head.topic().map(str::to_owned), head.forwarded_from());
        Some(Self {
            session: head.id,
            address: staffing.channel?.reply_address,
            topic,
            forward_source: source,
        })
    }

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
            .get(email::MESSAGE_ID_FACT)
            .filter(|id| !id.is_empty() && !id.ends_with(".invalid"))
            .cloned()
    }

    /// `None` if the email belongs in its sender's own thread.
    pub(super) async fn join_parent(
        &self,
        message: &mut Submission,
        parents: &[Parent],
    ) -> Result<Option<InboundAck>, RequestError> {
        if message.event.facts.remove(email::PARENT_SESSION_FACT).is_none() {
            return Ok(None);
        }
        let role = message.event.facts.remove(email::NO_CUSTOMER_FACT);
        let recipients = message.event.data.get(email::CC_KEY).map_or("", String::as_str);
        let answered = parents
            .iter()
            .find(|parent| email::split_addresses(recipients).any(|it| parent.has_customer(it)));
        if let (Some(parent), Some(email::OWN_COPY)) = (answered, role.as_deref()) {
            return self.store_echo(parent, message.clone()).await.map(Some);
        }
        let is_verified = |address: &str| ChannelAddress::split_email(address).1;
        let sender = &message.event.reply_address;
        let is_own =
            |it: &Parent| it.has_customer(sender) && (is_verified(sender) || !is_verified(&it.address));
        let is_customer = role.is_none() && parents.iter().any(is_own);
        let acknowledged = match parents.first() {
            Some(parent) if !is_customer => {
                self.amend_open(parent.session, &into_note(message.clone())).await?
            }
            Some(_) | None => UNMATCHED,
        };
        Ok((acknowledged != UNMATCHED || role.is_some()).then_some(acknowledged))
    }

    /// The conversation of the reply token. If the email may join another person's thread, those of its
    /// references follow, latest first. An answer to an erased conversation loses its quote.
    pub(super) async fn find_parents(
        &self,
        message: &mut Submission,
    ) -> Result<(Vec<Parent>, QuoteSources), RequestError> {
        let cited = message.event.facts.remove(email::CITED_SESSION_FACT);
        let facts = &message.event.facts;
        let named = cited
            .as_ref()
            .or_else(|| facts.get(email::PARENT_SESSION_FACT))
            .and_then(|id| SessionId::parse(id));
        let may_join = facts.contains_key(email::PARENT_SESSION_FACT);
        let references = facts.get(email::REFERENCES_FACT).filter(|_| may_join || named.is_none());
        let mut reads = Vec::new();
        for id in references.map_or("", String::as_str).split_whitespace().rev() {
            reads.push(self.book.parent(&self.channel, id));
        }
        let stored = try_join_all(reads).await?;
        let mut sessions: Vec<SessionId> = named.into_iter().chain(stored.into_iter().flatten()).collect();
        sessions.dedup();
        let (mut parents, mut quoted) = (Vec::new(), QuoteSources::default());
        for session in sessions {
            match self.summary_or_rejection(session).await? {
                Ok(summary) => {
                    quoted.threads.insert(summary.head.thread_id());
                    parents
                        .extend(Parent::from_summary(summary).filter(|_| may_join || named == Some(session)));
                }
                Err(Rejection::Erased) => {
                    let stub =
                        self.node.contact_reader().stub(session).await.map_err(|_| RequestError::Unknown)?;
                    quoted.threads.extend(stub.as_ref().map(Head::thread_id));
                    let erased = self.node.fingerprints().read_erased(session).await;
                    // After retention, staff need the quote as context. Release 0.6.0 left no row to tell by.
                    let is_old = stub.is_some_and(|stub| self.node.has_expired(&stub));
                    let erased = erased.map_err(|_| RequestError::Unknown)?;
                    let Some(erased) = erased.filter(|it| !(it.is_empty() && is_old)) else { continue };
                    quoted.erased_content.extend(erased);
                    if parents.is_empty() {
                        message.event.remove_quote();
                    }
                }
                // A restored backup may lack it, while the decision log has what was removed from it.
                Err(_) => {
                    quoted.threads.insert(session);
                }
            }
        }
        Ok((parents, quoted))
    }

    /// `None` if the conversation does not exist, was erased or is not on a channel.
    pub(super) async fn read_parent(&self, session: SessionId) -> Result<Option<Parent>, RequestError> {
        Ok(self.summary_of(session).await?.and_then(Parent::from_summary))
    }

    async fn store_echo(&self, parent: &Parent, mut echo: Submission) -> Result<InboundAck, RequestError> {
        if let ChannelEventKind::Message(message) = echo.event.kind {
            echo.event.kind = ChannelEventKind::Echo { message, correlation: None };
        }
        echo.event.nick = None;
        echo.event.data.retain(|key, _| key == email::SUBJECT_KEY);
        self.append_to(parent, echo).await
    }

    /// Appends an email to the parent's thread, whose address then gets the replies.
    pub(super) async fn append_to(
        &self,
        parent: &Parent,
        mut message: Submission,
    ) -> Result<InboundAck, RequestError> {
        let mut inbox = self.clone();
        let addresses = [parent.address.clone()];
        inbox.book.set_topic(parent.topic.clone());
        let rows = inbox.read_address_rows(&addresses).await?;
        let event = &mut message.event;
        event.reply_address.clone_from(&parent.address);
        event.is_thread_searched = false;
        event.facts.remove(email::PARENT_SESSION_FACT);
        (event.opted_out, event.consent_changed_at) =
            rows.first().map(|it| (it.flags.opted_out, it.flags.consent_at)).unwrap_or_default();
        let mut cursor = inbox.start_cursor(&rows).ok_or(RequestError::Unknown)?;
        let acknowledged = inbox.append(&mut cursor, message, &addresses).await?;
        if !matches!(acknowledged, InboundAck::Dropped(_)) {
            inbox.store_latest(&rows, &addresses, cursor.current).await?;
        }
        Ok(acknowledged)
    }
}

/// The email under a line that names its sender, unless it already is a note.
pub(super) fn into_note(mut submission: Submission) -> Submission {
    let event = &mut submission.event;
    let (address, is_verified) = ChannelAddress::split_email(&event.reply_address);
    if !event.is_note()
        && let ChannelEventKind::Message(message) = &mut event.kind
    {
        let proof = if is_verified { "" } else { " (not verified)" };
        message.text = super::convert::clipped(format!("Email from {address}{proof}\n\n{}", message.text));
    }
    if !event.is_automatic_reply() {
        event.facts.insert(email::KIND_FACT.to_owned(), email::KIND_NOTE.to_owned());
    }
    event.is_thread_searched = true;
    submission
}
