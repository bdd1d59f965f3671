//! The state of a session, as one reader may see it.

use std::collections::BTreeMap;

use holdfast_config::center::Center;
use holdfast_domain::session::{Level, Reader, Session};
use holdfast_shard_api::staffing::Staffing;
use holdfast_shard_api::{RequestError, Summary};

use crate::worker::journal::OpenJournal;

pub(super) fn of_journal(
    journal: &OpenJournal,
    reader: &Reader,
    center: &Center,
) -> Result<Summary, RequestError> {
    let session = journal.session().ok_or(RequestError::Closing)?;
    let parties = session.parties().map(|(party, _)| party);
    let summary = Summary {
        parties: parties.filter(|party| reader.admits(party.audience)).cloned().collect(),
        seq: if journal.gauge.is_quarantined() { journal.window.published() } else { session.seq() },
        asks: session.asks(center),
        reply: session.reply_outlook(center),
        ..base(session, reader, Staffing::with_wait(session, reader, center))
    };
    Ok(shown(summary, reader))
}

pub(super) fn of_record(session: &Session, reader: &Reader) -> Summary {
    shown(base(session, reader, Staffing::of(session, reader)), reader)
}

fn base(session: &Session, reader: &Reader, staffing: Staffing) -> Summary {
    Summary {
        head: session.head(),
        parties: Vec::new(),
        seq: session.seq(),
        staffing,
        position: None,
        wait_s: None,
        // Customers read their own userdata in the events.
        data: if reader.level() == Level::Customer { BTreeMap::new() } else { session.data().clone() },
        files: session.files_sent(),
        asks: false,
        reply: None,
        recipient: session.recipient(reader),
        address_hash: session.address_hash(),
        subject_hash: None,
    }
}

/// Removes the customer's addresses for a bot account.
fn shown(mut summary: Summary, reader: &Reader) -> Summary {
    if reader.is_bot() {
        reader.hide_state(&mut summary.head, &mut summary.data);
        summary.parties.iter_mut().for_each(|party| reader.hide_nick(&mut party.nick));
        summary.staffing.channel.iter_mut().for_each(|channel| channel.address.clear());
        summary.recipient = None;
    }
    summary
}
