//! The state of a session, as one reader may see it.

use std::collections::BTreeMap;

use holdfast_config::center::Center;
use holdfast_domain::session::{Reader, Session, ViewLevel};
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
        awaits_answer: session.is_asking(center),
        reply_outlook: session.reply_outlook(center),
        ..base_summary(session, reader, Staffing::for_reader_with_wait(session, reader, center))
    };
    Ok(without_addresses_for_bot(summary, reader))
}

pub(super) fn of_record(session: &Session, reader: &Reader) -> Summary {
    without_addresses_for_bot(base_summary(session, reader, Staffing::for_reader(session, reader)), reader)
}

fn base_summary(session: &Session, reader: &Reader, staffing: Staffing) -> Summary {
    Summary {
        head: session.head(),
        parties: Vec::new(),
        seq: session.seq(),
        staffing,
        position: None,
        wait_s: None,
        // Customers read their own userdata in the events.
        data: if reader.level() == ViewLevel::Customer { BTreeMap::new() } else { session.data().clone() },
        files_sent: session.files_sent(),
        awaits_answer: false,
        reply_outlook: None,
        recipient: session.recipient(reader),
        address_hash: session.address_hash(),
        subject_hash: None,
    }
}

fn without_addresses_for_bot(mut summary: Summary, reader: &Reader) -> Summary {
    if reader.is_bot() {
        reader.hide_state(&mut summary.head, &mut summary.data);
        summary.parties.iter_mut().for_each(|party| reader.mask_nick(&mut party.nick));
        summary.staffing.channel.iter_mut().for_each(|channel| channel.reply_address.clear());
        summary.recipient = None;
    }
    summary
}
