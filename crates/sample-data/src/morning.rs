//! A dozen inbox conversations in different states. They lie in the past, so they are stored as the journals
//! of an earlier owner, which the node then takes over.
//!
//! A paragraph of `morning.txt` is one conversation: `CHANNEL | NAME | EMAIL | SUBJECT`, and then lines of
//! `MINUTES_AGO AUTHOR TEXT`. An agent's text may be a command.
//!
//! If the configuration has a mailbox named `email`, that channel's conversations are real ones, which it
//! continues. Replies in the others are only recorded as sent.

use std::collections::BTreeMap;

use holdfast_base::types::{AgentId, Audience, JournalId, MessageId, Seq, SessionId, Time};
use holdfast_config::center::messaging::ChannelKind;
use holdfast_domain::contact::ChannelAddress;
use holdfast_domain::session::event::{
    Actor, ChannelEvent, ChannelEventKind, ChannelMessage, ChannelOrigin, DeliveryOutcome, DeliveryRecorded,
    Park, SessionInit, TagChange, TransferTo,
};
use holdfast_domain::session::input::{Act, ActRequest, Input};
use holdfast_domain::session::{DecisionContext, Presence, Session, email};
use holdfast_domain::stored::encode_event;
use holdfast_shard_api::{Principal, StaffRouter};
use holdfast_store::addresses::AddressBook;
use holdfast_store::contacts::Hasher;
use holdfast_store::journal::row::StoredEvent;
use holdfast_store::journal::{Epoch, claim};
use holdfast_store::rows::{Batch, Mutation, ReadError};

use crate::configuration::DEMO_UNIT;
use crate::plan::{DAY, MINUTE};
use crate::{SAMPLE_KEY, SampleError};

/// The tables that [`fill_inbox`] needs in addition to the demo's.
pub const INBOX_CENTER: &str = include_str!("../morning.toml");
const SCRIPT: &str = include_str!("../morning.txt");
const SERVICE: &str = "care";
/// Below the epoch of every real owner.
const SAMPLE_EPOCH: Epoch = Epoch::new(0, 1);
const TIMERS_PER_LINE_MAX: usize = 16;

fn invalid(error: impl std::fmt::Display) -> SampleError {
    SampleError::Configuration(format!("morning.txt: {error}"))
}

/// Adds the conversations to a node whose configuration includes [`INBOX_CENTER`].
pub async fn fill_inbox(router: &dyn StaffRouter) -> Result<(), SampleError> {
    let source = router.journals();
    for script in SCRIPT.split("\n\n") {
        let (id, mutations) = generate(router, script)?;
        source.rows().write(Batch { mutations }).await?;
        // The read makes the owner claim and list the journal.
        let principal = Principal::in_units(Actor::System, vec![DEMO_UNIT.to_owned()]);
        router.summary(principal, id).await.map_err(|error| ReadError(error.to_string()))?;
    }
    Ok(())
}

fn generate(router: &dyn StaffRouter, script: &str) -> Result<(SessionId, Vec<Mutation>), SampleError> {
    let center = router.center();
    let runtime = router.journals().runtime();
    let service = center.services.get(SERVICE).ok_or_else(|| invalid("its service is missing"))?;
    let masks = center.masks_of(service);
    let end = runtime.now();
    let mut lines = script.lines();
    let header: Vec<_> = lines.next().unwrap_or_default().split(" | ").collect();
    let mailbox_id = mailbox_session_id(router, &header);
    let id = mailbox_id.unwrap_or_else(|| {
        SessionId(uuid::Builder::from_random_bytes(runtime.random().to_be_bytes()).into_uuid().into_bytes())
    });
    let mut thread = Thread {
        context: DecisionContext {
            service,
            service_queue: &center.queues[&service.queue],
            is_service_open: true,
            hours_ended_at: Time(0),
            restored_at: None,
            is_staffed: true,
            others_waiting: 0,
            center: &center,
            queues: &(),
            masks: &masks,
        },
        session: Session::new(id),
        presence: Presence::starting_at(Time(0)),
        now: Time(0),
        rows: vec![claim::first_claim(&JournalId::Session(id), SAMPLE_EPOCH)],
    };
    for line in lines {
        let [minutes, author, text] = line.splitn(3, ' ').collect::<Vec<_>>()[..] else {
            return Err(invalid(line));
        };
        thread.fire_timers_until(Time(end.0 - minutes.parse::<u64>().map_err(invalid)? * MINUTE))?;
        let text = text.replace("\\n", "\n");
        match author {
            "customer" => thread.receive(&header, text, mailbox_id.is_some())?,
            agent => {
                thread.act(Actor::Staff(AgentId(agent.to_owned())), parse_agent_act(&text, thread.now))?
            }
        }
        while let Some(next) = thread.session.next_send() {
            let sent = DeliveryRecorded::new(next.target, next.message_seq, DeliveryOutcome::Sent);
            thread.act(Actor::System, Act::RecordDelivery(sent))?;
        }
    }
    thread.fire_timers_until(end)?;
    Ok((id, thread.rows))
}

/// The id under which a configured mailbox looks for the conversation of this header.
fn mailbox_session_id(router: &dyn StaffRouter, header: &[&str]) -> Option<SessionId> {
    let &[channel, _, address, ..] = header else { return None };
    router.center().channels.get(channel)?.mailbox()?;
    let book = AddressBook::new(router.journals().rows(), Hasher::new(&router.secret()));
    Some(book.first_session(channel, &ChannelAddress::new(ChannelKind::Email, address)?))
}

fn parse_agent_act(text: &str, now: Time) -> Act {
    let (command, rest) = text.split_once(' ').unwrap_or_default();
    let argument = rest.to_owned();
    match command {
        "/assign" => Act::Transfer { target: TransferTo::Agent(AgentId(argument)) },
        "/tag" => Act::ChangeTags(TagChange { add: vec![argument], ..TagChange::default() }),
        "/snooze" => {
            Act::Park(Park { due_at: Some(now.plus(2 * DAY)), note: Some(argument), ..Park::default() })
        }
        "/complete" => Act::Conclude { disposition: Some(argument), note: None },
        "/mention" => {
            let (agent, text) = rest.split_once(' ').unwrap_or_default();
            Act::Mention { text: text.to_owned(), agents: vec![AgentId(agent.to_owned())] }
        }
        _ => Act::message(text, Audience::All),
    }
}

fn string_map<const N: usize>(entries: [(&str, &str); N]) -> BTreeMap<String, String> {
    entries.map(|(key, value)| (key.to_owned(), value.to_owned())).into()
}

struct Thread<'a> {
    context: DecisionContext<'a>,
    session: Session,
    presence: Presence,
    now: Time,
    rows: Vec<Mutation>,
}

impl Thread<'_> {
    fn receive(&mut self, header: &[&str], text: String, is_real: bool) -> Result<(), SampleError> {
        let &[channel, name, address, ..] = header else { return Err(invalid("a header is incomplete")) };
        let sender = if is_real { address.to_owned() } else { format!("sample-{address}") };
        let facts =
            if is_real { string_map([(email::KIND_FACT, email::KIND_PERSONAL)]) } else { BTreeMap::new() };
        let origin =
            ChannelOrigin { name: channel.to_owned(), address: sender.clone(), ..ChannelOrigin::default() };
        let init = Box::new(SessionInit {
            service: SERVICE.to_owned(),
            unit: DEMO_UNIT.to_owned(),
            config_version: self.context.center.version,
            contact_attributes: string_map([("name", name), ("email", address)]),
            signed_subject: None,
            creator: Actor::System,
            data: header
                .get(3)
                .map(|subject| string_map([(email::SUBJECT_KEY, *subject)]))
                .unwrap_or_default(),
            reopened: None,
            has_excerpt: false,
            channel: (channel != "web").then(|| Box::new(origin)),
        });
        let is_new = self.session.seq() == Seq(0);
        let nick = Some(name.to_owned());
        let act = if init.channel.is_some() {
            let kind = ChannelEventKind::Message(ChannelMessage { text, ..ChannelMessage::default() });
            Act::ReceiveChannelEvent(Box::new(ChannelEvent {
                reply_address: sender,
                provider_id: self.now.0.to_string(),
                nick,
                facts,
                init: is_new.then_some(init),
                ..ChannelEvent::new(channel, kind)
            }))
        } else {
            self.presence = Presence::starting_at(self.now);
            Act::Create { init, customer_nick: nick, first_message: Some(text) }
        };
        self.act(Actor::System, act)?;
        self.act(
            Actor::System,
            Act::ChangeUserdata { set: string_map([(SAMPLE_KEY, "yes")]), remove: Vec::new() },
        )
    }

    fn fire_timers_until(&mut self, until: Time) -> Result<(), SampleError> {
        for _ in 0..TIMERS_PER_LINE_MAX {
            let due = self.session.next_wake(&self.presence, &self.context);
            let Some(due) = due.filter(|due| *due <= until) else { break };
            self.now = self.now.max(due);
            self.apply_input(&Input::Clock)?;
        }
        self.now = until;
        Ok(())
    }

    fn act(&mut self, by: Actor, act: Act) -> Result<(), SampleError> {
        let seq = self.session.seq();
        let id = MessageId(format!("sample-{}", seq.0));
        let after = Some(seq);
        self.apply_input(&Input::Request(ActRequest { by, id, known_seq: after, act }))
    }

    fn apply_input(&mut self, input: &Input) -> Result<(), SampleError> {
        let decision =
            self.session.decide(&mut self.presence, input, &self.context, self.now).map_err(invalid)?;
        let id = JournalId::Session(self.session.id());
        for draft in decision.drafts {
            let event = draft.into_event(self.session.seq().next(), self.now);
            let mut body = Vec::new();
            self.session.apply(&event);
            encode_event(&event, &mut body);
            self.rows.push(claim::put_event(
                &id,
                SAMPLE_EPOCH,
                event.seq,
                &StoredEvent::new(Seq(0), 0, &body),
            ));
        }
        Ok(())
    }
}
