//! How acts and events are printed, in logs and in messages of a failure: what kind they are and how long, never what somebody wrote.

use std::fmt::{Debug, Formatter, Result};

use crate::session::event::{EventKind, Notice, Party, SessionInit, StepState};
use crate::session::input::Act;
use crate::session::{Ephemeral, Hidden};

/// A text of so many bytes.
struct Words<'a>(&'a str);

impl Debug for Words<'_> {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        write!(f, "{} bytes", self.0.len())
    }
}

fn perhaps(text: Option<&String>) -> Option<Words<'_>> {
    text.map(|text| Words(text))
}

impl Debug for Act {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        match self {
            Self::Create { birth, customer, text } => {
                let (customer, text) = (perhaps(customer.as_ref()), perhaps(text.as_ref()));
                f.debug_tuple("Create").field(birth).field(&customer).field(&text).finish()
            }
            Self::Join { role, nick, agent, audience, .. } => {
                f.debug_tuple("Join").field(role).field(&Words(nick)).field(agent).field(audience).finish()
            }
            Self::Send { text, rich, audience } => {
                f.debug_tuple("Send").field(&Words(text)).field(&rich.is_some()).field(audience).finish()
            }
            Self::Notice { notice, audience } => {
                f.debug_tuple("Notice").field(notice).field(audience).finish()
            }
            Self::Typing { on, preview } => {
                f.debug_tuple("Typing").field(on).field(&perhaps(preview.as_ref())).finish()
            }
            Self::Data { set, remove } => {
                f.debug_tuple("Data").field(&set.len()).field(&remove.len()).finish()
            }
            Self::Conclude { disposition, note } => {
                let (code, note) = (perhaps(disposition.as_ref()), perhaps(note.as_ref()));
                f.debug_tuple("Conclude").field(&code).field(&note).finish()
            }
            Self::Note { text } => f.debug_tuple("Note").field(&Words(text)).finish(),
            Self::Disposition { code } => f.debug_tuple("Disposition").field(&Words(code)).finish(),
            Self::Answer { keep, .. } => f.debug_tuple("Answer").field(&keep.len()).finish_non_exhaustive(),
            Self::Turn { acts, .. } => f.debug_tuple("Turn").field(&acts.len()).finish_non_exhaustive(),
            Self::Leave { then } => f.debug_tuple("Leave").field(then).finish(),
            Self::Remove { party } => f.debug_tuple("Remove").field(party).finish(),
            Self::Close => f.write_str("Close"),
            Self::Accept { reservation } => f.debug_tuple("Accept").field(reservation).finish(),
            Self::Decline { reservation } => f.debug_tuple("Decline").field(reservation).finish(),
            Self::Transfer { target } => f.debug_tuple("Transfer").field(target).finish(),
            Self::RemoveFile { file } => f.debug_tuple("RemoveFile").field(file).finish(),
        }
    }
}

impl Debug for EventKind {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        match self {
            Self::Created(birth) => f.debug_tuple("Created").field(birth).finish(),
            Self::Joined(party) => f.debug_tuple("Joined").field(party).finish(),
            Self::Left { party, reason, then } => {
                f.debug_tuple("Left").field(party).field(reason).field(then).finish()
            }
            Self::Away(party) => f.debug_tuple("Away").field(party).finish(),
            Self::Back(party) => f.debug_tuple("Back").field(party).finish(),
            Self::Message { text, rich } => {
                f.debug_tuple("Message").field(&Words(text)).field(&rich.is_some()).finish()
            }
            Self::Notice(notice) => f.debug_tuple("Notice").field(notice).finish(),
            Self::Data { set, removed } => {
                f.debug_tuple("Data").field(&set.len()).field(&removed.len()).finish()
            }
            Self::Step { step, state } => f.debug_tuple("Step").field(step).field(state).finish(),
            Self::Queued { queue, priority, since } => {
                f.debug_tuple("Queued").field(queue).field(priority).field(since).finish()
            }
            Self::Offered { reservation, agent, queue, deadline } => {
                let mut offered = f.debug_tuple("Offered");
                offered.field(reservation).field(agent).field(queue).field(deadline).finish()
            }
            Self::OfferEnded { reservation, why } => {
                f.debug_tuple("OfferEnded").field(reservation).field(why).finish()
            }
            Self::Assigned { reservation, agent } => {
                f.debug_tuple("Assigned").field(reservation).field(agent).finish()
            }
            Self::Concluded { reservation, agent, why } => {
                f.debug_tuple("Concluded").field(reservation).field(agent).field(why).finish()
            }
            Self::Transferred(target) => f.debug_tuple("Transferred").field(target).finish(),
            Self::Disposition { code } => f.debug_tuple("Disposition").field(&Words(code)).finish(),
            Self::Note { text } => f.debug_tuple("Note").field(&Words(text)).finish(),
            Self::IdleAlert { closes_at } => f.debug_tuple("IdleAlert").field(closes_at).finish(),
            Self::Closed { why } => f.debug_tuple("Closed").field(why).finish(),
            Self::Stopped { why } => f.debug_tuple("Stopped").field(why).finish(),
            Self::Settled { reservation, errand } => {
                f.debug_tuple("Settled").field(reservation).field(errand).finish()
            }
            Self::FileGone { file, why } => f.debug_tuple("FileGone").field(file).field(why).finish(),
            Self::Unknown(later) => write!(f, "Later({} bytes)", later.0.len()),
        }
    }
}

impl Debug for Notice {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        match self {
            Self::Url(url) => f.debug_tuple("Url").field(&Words(url)).finish(),
            Self::Custom { name, data } => {
                f.debug_tuple("Custom").field(&Words(name)).field(&Words(data)).finish()
            }
            Self::File { file, name, bytes, .. } => {
                f.debug_tuple("File").field(file).field(&Words(name)).field(bytes).finish()
            }
            Self::Nick(nick) => f.debug_tuple("Nick").field(&Words(nick)).finish(),
            Self::Read(seq) => f.debug_tuple("Read").field(seq).finish(),
        }
    }
}

impl Debug for StepState {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        match self {
            Self::Begun => f.write_str("Begun"),
            Self::Entered(entered) => f.debug_tuple("Entered").field(&entered.flow).finish(),
            Self::Done(result) => f.debug_tuple("Done").field(&Words(result)).finish(),
        }
    }
}

impl Debug for SessionInit {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        let (contact, data) = (self.contact.len(), self.data.len());
        let mut birth = f.debug_struct("Birth");
        birth.field("service", &self.service).field("creator", &self.creator);
        birth.field("contact", &contact).field("data", &data).finish_non_exhaustive()
    }
}

impl Debug for Party {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        let nick = Words(&self.nick);
        let mut party = f.debug_struct("Party");
        party.field("id", &self.id).field("role", &self.role).field("nick", &nick);
        party.field("agent", &self.agent).field("audience", &self.audience).finish_non_exhaustive()
    }
}

impl Debug for Ephemeral {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        let preview = perhaps(self.preview.as_ref());
        f.debug_tuple("Ephemeral")
            .field(&self.party)
            .field(&self.audience)
            .field(&self.on)
            .field(&preview)
            .finish()
    }
}

impl Debug for Hidden {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        f.debug_tuple("Hidden").field(&self.places).field(&perhaps(self.live.as_ref())).finish()
    }
}
