//! Reads the messages and files that an email forwards, and links their conversation to the copy.

use std::collections::BTreeMap;
use std::sync::Arc;

use holdfast_api_types::bodies::{Forward, RelatedMessages};
use holdfast_api_types::errors::{Code, Problem};
use holdfast_api_types::time::Moment;
use holdfast_base::limits::EVENTS_PER_PAGE;
use holdfast_base::types::file::FileId;
use holdfast_base::types::{Audience, MessageId, Role, Seq, SessionId};
use holdfast_config::center::{FileRules, Service};
use holdfast_domain::session::amendments::Amendments;
use holdfast_domain::session::event::{Actor, Correction, Event, EventKind, Notice};
use holdfast_domain::session::input::{Act, ActRequest};
use holdfast_domain::session::{Head, email, forward};
use holdfast_files::FileCopy;
use holdfast_history::related::Relation;
use holdfast_mail::{TokenKey, credentials};
use holdfast_shard_api::Principal;

use super::files::{self, NewFile};
use super::{Caller, Permission, ReadKind};

const MESSAGES_MAX: usize = 100;

/// The content of a forward that the caller may send.
pub struct ForwardContent {
    caller: Caller,
    source: SessionId,
    /// The other forwards that it quotes.
    quoted_forwards: Vec<SessionId>,
    /// The messages, each after an empty line and a heading.
    pub text: String,
    /// The stored copy, name and size of each file.
    files: Vec<(FileCopy, String, u64)>,
}

/// A message or file as the customer sees it now.
struct SelectedMessage {
    session: SessionId,
    /// The role and the name of its sender.
    author: (Role, String),
    event: Event,
}

fn invalid_forward() -> Problem {
    Problem::malformed("forward", "`forward` must name 1 to 100 messages or files that the customer can see.")
}

fn without_credentials(text: &str) -> String {
    let mut text = text.to_owned();
    credentials::remove(&mut text);
    text
}

impl Caller {
    /// The topic of an email's subject on a channel.
    pub fn email_topic(&self, channel: &str, subject: &str) -> String {
        TokenKey::new(&self.router.secret(), channel).topic(subject).encode()
    }

    /// Reads a selection of an open conversation, for a new one in this service.
    pub async fn forward_content(
        &self,
        request: &Forward,
        service: &Service,
    ) -> Result<ForwardContent, Problem> {
        let source = SessionId::parse(&request.session).ok_or(Code::NoSession)?;
        let count =
            request.messages.len() + request.related.iter().map(|it| it.messages.len()).sum::<usize>();
        if !(1..=MESSAGES_MAX).contains(&count) || request.related.iter().any(|it| it.messages.is_empty()) {
            return Err(invalid_forward());
        }
        let conversation = self.record_permit(source, None, ReadKind::Transcript).await?;
        let head = &conversation.summary().head;
        if head.unit != service.unit {
            return Err(Problem::field(
                Code::NotAllowed,
                "channel",
                "The channel must be in the conversation's unit.",
            ));
        }
        if head.closed_at.is_some() {
            return Err(Code::SessionClosed.into());
        }
        self.require_right_to_change(source).await?;
        let mut forwarded = ForwardContent {
            caller: self.clone(),
            source,
            quoted_forwards: Vec::new(),
            text: String::new(),
            files: Vec::new(),
        };
        let mut selected = forwarded.select_related(head, &request.related).await?;
        selected.extend(forwarded.select(conversation.reader().principal, source, &request.messages).await?);
        selected.sort_by_key(|it| it.event.at);
        for message in selected {
            forwarded.add(message, service).await?;
        }
        Ok(forwarded)
    }

    /// Only a conversation's owner knows who may change it. It checks an empty change like any other, and
    /// stores nothing.
    async fn require_right_to_change(&self, session: SessionId) -> Result<(), Problem> {
        let principal = self.acting_principal(Permission::Write)?;
        let act = Act::ChangeUserdata { set: BTreeMap::new(), remove: Vec::new() };
        let request =
            ActRequest { by: principal.by.clone(), id: self.state.random_id(), known_seq: None, act };
        self.router.act(principal, session, request).await?;
        Ok(())
    }
}

impl ForwardContent {
    /// The conversation that has the originals.
    pub const fn source(&self) -> SessionId {
        self.source
    }

    pub(crate) fn files(&self) -> Vec<(FileCopy, String, u64)> {
        self.files.clone()
    }

    /// Only those conversations qualify whose erasure and redactions reach the forward.
    async fn select_related(
        &mut self,
        own: &Head,
        request: &[RelatedMessages],
    ) -> Result<Vec<SelectedMessage>, Problem> {
        let (caller, mut selected) = (self.caller.clone(), Vec::new());
        if request.is_empty() {
            return Ok(selected);
        }
        let mut related =
            caller.state.privacy(&*caller.router).related(vec![own.clone()], Relation::MAY_QUOTE).await?;
        for RelatedMessages { session, messages } in request {
            let session = SessionId::parse(session).ok_or_else(invalid_forward)?;
            let found = related.iter().position(|it| it.head.id == session && it.head.unit == own.unit);
            if related.swap_remove(found.ok_or_else(invalid_forward)?).relation == Relation::Forward {
                // A node of the previous release would not follow the link.
                if caller.state.center().level < 7 {
                    return Err(Code::LevelTooLow.into());
                }
                self.quoted_forwards.push(session);
            }
            let through = caller.session_permit(session).await.is_err().then_some(self.source);
            let conversation = caller.record_permit(session, through, ReadKind::Transcript).await?;
            selected.extend(self.select(conversation.reader().principal, session, messages).await?);
        }
        Ok(selected)
    }

    async fn select(
        &self,
        principal: Principal,
        session: SessionId,
        seqs: &[u64],
    ) -> Result<Vec<SelectedMessage>, Problem> {
        let mut amendments = Amendments::default();
        let mut authors = BTreeMap::new();
        let mut from = Some(Seq(0));
        let mut selected: Vec<Arc<Event>> = Vec::new();
        while let Some(start) = from {
            let page = self.caller.router.page(principal.clone(), session, start, EVENTS_PER_PAGE).await?;
            from = (page.has_more && page.next > start).then_some(page.next);
            for event in page.events {
                amendments.collect(&event);
                if let EventKind::Joined(party) = &event.kind {
                    authors.insert(party.id, (party.role, party.nick.clone()));
                } else if event.audience == Audience::All && seqs.contains(&event.seq.0) {
                    selected.push(event);
                }
            }
        }
        let current =
            selected.iter().filter(|event| !amendments.is_retracted(event.seq)).filter_map(|event| {
                let author = if let Actor::Party(party) = &event.by {
                    authors.get(party).cloned().unwrap_or((Role::Customer, String::new()))
                } else {
                    (Role::Agent, String::new())
                };
                Some(SelectedMessage { session, author, event: amendments.apply(event)?.into_owned() })
            });
        Some(current.collect::<Vec<_>>()).filter(|all| all.len() == seqs.len()).ok_or_else(invalid_forward)
    }

    async fn add(&mut self, selected: SelectedMessage, service: &Service) -> Result<(), Problem> {
        let SelectedMessage { session, author: (role, author), event } = selected;
        if let EventKind::Notice(Notice::File { file_id, name, bytes, mime, .. }) = &event.kind {
            let copy = FileCopy { session, key: FileId::parse(file_id).ok_or_else(invalid_forward)?.key };
            let rules = FileRules::with_defaults(service.files.as_ref(), true);
            rules.admit_type(mime).and_then(|()| rules.admit_size(*bytes))?;
            if !files::file_store(&self.caller.state)?.is_available(copy).await? {
                return Err(Code::FileGone.into());
            }
            let name = without_credentials(name);
            self.text += &forward::quote_file(&name);
            self.files.push((copy, name, *bytes));
        } else if let EventKind::Message { text, .. } | EventKind::Notice(Notice::Url(text)) = &event.kind {
            // An email's folded quote may hold messages that were not selected.
            let new = if let EventKind::Message { .. } = event.kind {
                event.kind.unfolded_text()
            } else {
                Some(text.as_str())
            };
            let Some(text) = new else { return Ok(()) };
            // The text is stored as typed, so that redaction finds it. An earlier forward quotes a customer.
            let is_markdown = role != Role::Customer
                && matches!(event.kind, EventKind::Message { .. })
                && forward::split_remark_and_quote(text).1.is_empty();
            let mark = if is_markdown { forward::OUR_MESSAGE_MARK } else { "" };
            let day = format!("{mark}{:.10}", Moment(event.at).to_string());
            self.text +=
                &forward::quote_message(&day, &without_credentials(&author), &without_credentials(text));
        } else {
            return Err(invalid_forward());
        }
        Ok(())
    }

    /// Stores the links that erasure follows. They must precede the copy.
    pub async fn link(&self, copy: SessionId) -> Result<(), Problem> {
        let set = BTreeMap::from([(email::FORWARDED_TO_KEY.to_owned(), copy.to_string())]);
        let id = MessageId(format!("forward {copy}"));
        let act = Act::ChangeUserdata { set, remove: Vec::new() };
        let principal = Principal::from_actor(Actor::System);
        self.caller
            .router
            .act(
                principal.clone(),
                self.source,
                ActRequest { by: Actor::System, id: id.clone(), known_seq: None, act },
            )
            .await?;
        for session in &self.quoted_forwards {
            let act = Act::Correct(Correction::LinkCopy { copy });
            let request = ActRequest { by: Actor::System, id: id.clone(), known_seq: None, act };
            self.caller.router.act(principal.clone(), *session, request).await?;
        }
        Ok(())
    }

    /// Sends the files in the new conversation. A retry sends those that are missing.
    pub async fn copy_files(&self, principal: &Principal, session: SessionId) -> Result<(), Problem> {
        for (index, (copy, name, bytes)) in self.files.clone().into_iter().enumerate() {
            let id = MessageId(format!("forwarded file {index}"));
            let file = NewFile {
                principal: principal.clone(),
                session,
                id,
                after: Some(0),
                name,
                audience: Audience::All,
                length: Some(bytes),
            };
            // The file leaves the system, so it is cleaned whatever its type.
            let content = files::stream_without_links(
                files::file_store(&self.caller.state)?.clone(),
                copy,
                0,
                bytes,
                bytes,
            );
            files::upload(&self.caller.state, file, 0, content).await?;
        }
        Ok(())
    }
}
