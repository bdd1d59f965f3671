//! The messages that a push notification or a resume email is about.

use holdfast_base::types::{PartyId, Role, Seq};
use holdfast_domain::session::REMOVED_EMAIL_KEY;
use holdfast_domain::session::event::{Actor, Event, EventKind, Notice, TargetKind};
use holdfast_domain::session::outbound::{EntryKind, TranscriptEntry};
use holdfast_shard_api::messaging::delivery::Notification;

/// The customer who is notified. The session gives every push and email target a party.
pub(crate) fn notified_customer(notification: &Notification) -> PartyId {
    notification.target.party.unwrap_or(PartyId(0))
}

/// All unread messages, files and URLs from others, without those that were retracted or deleted. It is empty
/// if earlier notifications covered all of them.
pub(crate) fn entries(notification: &Notification) -> Vec<TranscriptEntry> {
    let Notification { events, sent_seq, session: conversation, target, .. } = notification;
    // What went to a wrong address does not count.
    let is_corrected =
        target.kind == TargetKind::Email && conversation.data().contains_key(REMOVED_EMAIL_KEY);
    let covered = if is_corrected { conversation.last_emailed_seq() } else { *sent_seq };
    let removed = removed_seqs(notification);
    let own = Actor::Party(notified_customer(notification));
    let unread = events.iter().filter(|event| event.by != own && !removed.contains(&event.seq));
    let entries: Vec<_> = unread.filter_map(|event| entry(notification, event)).collect();
    if entries.last().is_some_and(|latest| latest.seq > covered) { entries } else { Vec::new() }
}

/// The messages that were retracted, and the files that were deleted.
pub(super) fn removed_seqs(notification: &Notification) -> Vec<Seq> {
    let removes = |event: &Event| match &event.kind {
        EventKind::MessageDeleted(deleted) => Some(deleted.seq),
        EventKind::FileDeleted { file_seq, .. } => Some(*file_seq),
        _ => None,
    };
    notification.events.iter().filter_map(|event| removes(event)).collect()
}

fn entry(notification: &Notification, event: &Event) -> Option<TranscriptEntry> {
    let (text, kind) = match &event.kind {
        EventKind::Message { text, rich, .. } => (text, EntryKind::Message(rich.clone())),
        EventKind::Notice(Notice::Url(url)) => (url, EntryKind::Url),
        EventKind::Notice(Notice::File { name, bytes, mime, .. }) => {
            (name, EntryKind::File { bytes: *bytes, mime: mime.clone() })
        }
        _ => return None,
    };
    let party = if let Actor::Party(party) = event.by { Some(party) } else { None };
    let author = party.and_then(|party| notification.authors.get(&party));
    let (role, nick) =
        author.map_or((Role::System, String::new()), |author| (author.role, author.nick.clone()));
    Some(TranscriptEntry { seq: event.seq, at: event.at, party, role, nick, text: text.clone(), kind })
}
