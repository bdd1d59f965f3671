//! Tests of files that are still at the provider.

use holdfast_base::types::file::FileId;
use holdfast_base::types::{Audience, Seq};
use holdfast_config::center::Files;

use crate::session::event::{
    Actor, AttachmentFailed, AttachmentFailure, AttachmentPending, AttachmentStored, Event, EventKind,
    MediaRef, MessageMeta, Notice,
};
use crate::session::input::Act;
use crate::session::tests::{Harness, StartState};
use crate::session::{Effect, Phase};
use crate::stored as codec;

/// A served conversation whose customer has sent this many files, and their events.
fn with_pending_files(count: usize) -> (Harness, Vec<Seq>) {
    let mut play = Harness::at(StartState::Served);
    let seqs = (0..count).map(|_| add_pending(&mut play)).collect();
    (play, seqs)
}

fn add_pending(play: &mut Harness) -> Seq {
    let media = MediaRef { location: "media-1".into(), ..MediaRef::default() };
    let kind =
        EventKind::AttachmentPending(Box::new(AttachmentPending { media, meta: MessageMeta::default() }));
    let seq = play.session.seq().next();
    let by = play.by("customer");
    let event =
        Event { seq, at: play.now, by, audience: Audience::All, request_id: None, masked_count: 0, kind };
    play.session.apply(&event);
    play.events.push(event);
    seq
}

fn stored_act(attachment_seq: Seq, mime: &str) -> Act {
    let file_id = FileId { key: attachment_seq.0.into(), sha256: [1; 32], is_scanned: true }.to_string();
    let name = "photo.jpg".to_owned();
    let mime = mime.to_owned();
    Act::AttachmentStored(Box::new(AttachmentStored { attachment_seq, file_id, name, bytes: 10, mime }))
}

fn unavailable_act(attachment_seq: Seq) -> Act {
    Act::AttachmentFailed(AttachmentFailed {
        attachment_seq,
        reason: AttachmentFailure::Unavailable,
        exceeded_limit_bytes: None,
    })
}

fn downloads(play: &Harness) -> Vec<Seq> {
    let effects = play.session.effects().into_iter();
    effects
        .filter_map(|effect| if let Effect::Download(seq) = effect.effect { Some(seq) } else { None })
        .collect()
}

fn failures(play: &Harness) -> Vec<(Seq, AttachmentFailure)> {
    let failure = |event: &Event| match &event.kind {
        EventKind::AttachmentFailed(failed) => Some((failed.attachment_seq, failed.reason)),
        _ => None,
    };
    play.events.iter().filter_map(failure).collect()
}

fn rejection_notice_count(play: &Harness) -> usize {
    let is_notice = |event: &&Event| matches!(&event.kind, EventKind::Message { text, .. } if text.contains("could not accept your file"));
    play.events.iter().filter(is_notice).count()
}

#[test]
fn two_files_are_downloaded_at_once_and_the_next_owner_resumes() {
    let (mut play, seqs) = with_pending_files(3);
    assert_eq!(downloads(&play), seqs[..2]);
    play.submit(Actor::System, stored_act(seqs[1], "image/jpeg"));
    let notice = play.events.last().unwrap();
    let EventKind::Notice(Notice::File { meta: Some(meta), .. }) = &notice.kind else {
        panic!("no file notice")
    };
    assert_eq!((&notice.by, meta.attachment_seq), (&play.by("customer"), Some(seqs[1])));
    play.take_over();
    assert_eq!(downloads(&play), [seqs[0], seqs[2]]);
    let mut checkpoint = Vec::new();
    codec::encode_session(&play.session, &mut checkpoint);
    assert_eq!(codec::decode_session(&checkpoint).unwrap(), play.session);
}

#[test]
fn only_the_first_result_of_the_system_counts() {
    let (mut play, seqs) = with_pending_files(1);
    play.submit(play.by("crm"), stored_act(seqs[0], "image/jpeg"));
    play.submit(play.by("customer"), stored_act(seqs[0], "image/jpeg"));
    assert_eq!(downloads(&play), seqs);
    play.submit(Actor::System, stored_act(seqs[0], "image/jpeg"));
    let last = play.session.seq();
    play.submit(Actor::System, stored_act(seqs[0], "image/png"));
    play.submit(Actor::System, unavailable_act(seqs[0]));
    assert_eq!((play.session.seq(), play.session.files_sent().count), (last, 1));
}

#[test]
fn the_file_rules_apply_and_an_album_gets_one_notice() {
    let (mut play, seqs) = with_pending_files(3);
    play.service.files = Some(Files { count: Some(1), ..Files::default() });
    for (seq, mime) in seqs.iter().zip(["text/html", "image/png", "image/png"]) {
        play.submit(Actor::System, stored_act(*seq, mime));
    }
    assert_eq!(
        failures(&play),
        [(seqs[0], AttachmentFailure::TypeNotAllowed), (seqs[2], AttachmentFailure::NotAllowed)]
    );
    assert_eq!(rejection_notice_count(&play), 1);
    let later = add_pending(&mut play);
    play.submit(Actor::System, stored_act(later, "image/png"));
    assert_eq!(rejection_notice_count(&play), 2);
    let output = |event: &EventKind| matches!(event, EventKind::Message { text, .. } if text.ends_with("conversation: 1"));
    assert!(play.events.iter().any(|event| output(&event.kind)), "the last notice names the limit");
}

#[test]
fn a_failed_download_asks_for_the_file_again_unless_the_service_has_its_own_text() {
    for own in [None, Some("Please call us.")] {
        let (mut play, seqs) = with_pending_files(1);
        if let Some(own) = own {
            play.service.texts.file_rejected = own.into();
        }
        play.submit(Actor::System, unavailable_act(seqs[0]));
        let transcript = play.transcript();
        assert!(transcript.contains(own.unwrap_or("Please send it again.")), "{transcript}");
    }
}

#[test]
fn pending_attachments_are_bounded() {
    let (mut play, seqs) = with_pending_files(131);
    play.submit(Actor::System, stored_act(seqs[0], "image/png"));
    assert_eq!(failures(&play), [seqs[129], seqs[130]].map(|seq| (seq, AttachmentFailure::NotAllowed)));
}

#[test]
fn a_closed_conversation_stops_once_its_files_are_settled_or_at_post_max() {
    for is_downloaded in [true, false] {
        let (mut play, seqs) = with_pending_files(1);
        play.submit(play.by("eve"), Act::Conclude { disposition: None, note: None });
        play.script("+1s journals answer");
        assert_eq!(play.session.phase(), Phase::Offline);
        if is_downloaded {
            play.submit(Actor::System, stored_act(seqs[0], "image/png"));
            assert_eq!(play.session.files_sent().count, 1);
        }
        play.script("+999999s clock");
        assert_eq!(play.session.phase(), Phase::Stopped);
        assert_eq!((failures(&play).len(), rejection_notice_count(&play)), (usize::from(!is_downloaded), 0));
    }
}
